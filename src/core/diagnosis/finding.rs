//! Renders the results of the rules as findings, with their evidence and next steps.

use std::mem::discriminant;

use serde::{Deserialize, Serialize};

use super::Cause;
use super::cluster::Cluster;
use super::monitor::Monitor;
use super::report::Options;
use super::rules::{Confidence, Detection, FindingRole, RuleMatch, Severity, Step, StepCondition, StepScope};
use super::wording::{format_duration, names};
use crate::input::Evidence;
use crate::input::detail::Detail;
use crate::input::logs::{Kind, When};
use crate::input::observation::{Fact, Message, Observation, Period, StepResult};
use crate::shell::{Command, CommandTarget};
use crate::text::{Lang, Phrase, Said};

/// One conclusion of the diagnosis, with its evidence and next steps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Finding {
    pub cause: &'static str,
    pub severity: Severity,
    pub confidence: Confidence,
    pub monitors: Vec<String>,
    /// One line that names the monitors and the cause.
    pub title: String,
    /// Sentences that give the likely cause, after any remarks.
    pub likely: Option<String>,
    pub when: Option<Occurrence>,
    pub evidence: Vec<Quote>,
    /// The suggested next steps, with read-only steps first.
    pub next: Vec<NextStep>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub learn_more: Option<LearnMore>,
    /// Whether the finding explains why its monitors are out of quorum.
    #[serde(skip)]
    pub(crate) is_explanation: bool,
    #[serde(skip)]
    pub(crate) kind: Cause,
    /// The kinds of timeline incidents that the finding accounts for.
    #[serde(skip)]
    pub(crate) explains: &'static [Kind],
}

impl Finding {
    /// The title as a sentence.
    pub(crate) fn title_sentence(&self) -> Said {
        let mut title = self.title.clone();
        if let Some(first_letter) = title.get_mut(..1).filter(|_| !self.title.starts_with("mon.")) {
            first_letter.make_ascii_uppercase();
        }
        Phrase::ReportSentence.with("text", title)
    }

    /// Returns the title and the likely cause as one paragraph.
    pub fn sentences(&self, lang: Lang) -> String {
        let title = self.title_sentence();
        match &self.likely {
            Some(likely) => Phrase::ReportWithLikely.with("title", title).with("likely", likely).text(lang),
            None => title.text(lang),
        }
    }
}

/// The story and the lesson that explain a finding's cause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct LearnMore {
    /// The id of a built-in scenario.
    pub story: String,
    /// The name of a folder of the built-in course. It starts with the lesson's number.
    pub lesson: String,
}

impl LearnMore {
    /// Returns a hint on how to open the story and the lesson from the command line.
    pub fn text(&self, lang: Lang) -> String {
        let number = self.lesson.split('-').next().unwrap_or_default().trim_start_matches('0');
        Phrase::ReportSeeStory.with("story", self.story.as_str()).with("number", number).text(lang)
    }
}

/// When and how often a finding's evidence occurs in the logs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Occurrence {
    pub first: String,
    pub last: String,
    pub count: u32,
    /// The mean time between repetitions.
    pub period_ms: Option<u64>,
    pub text: String,
    #[serde(skip)]
    pub(crate) span: When,
}

/// A line of input that is quoted as evidence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Quote {
    pub file: String,
    /// The line number, or `None` if the file as a whole is the evidence.
    pub line: Option<u64>,
    pub text: String,
    pub count: u32,
}

impl Quote {
    /// Returns the file and line, such as `ceph-mon.c.log:212`.
    pub fn location(&self) -> String {
        self.line.map_or_else(|| self.file.clone(), |line| format!("{}:{line}", self.file))
    }

    pub fn repetitions(&self, lang: Lang) -> Option<String> {
        (self.count > 1).then(|| Phrase::ReportTimes.with("count", u64::from(self.count)).text(lang))
    }
}

/// A suggested action, with its shell commands.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct NextStep {
    pub text: String,
    pub commands: Vec<String>,
    pub changes_cluster: bool,
}

/// Converts rule matches to translated findings.
pub(super) struct FindingWriter<'a> {
    pub cluster: &'a Cluster<'a>,
    pub evidence: &'a Evidence,
    pub options: &'a Options,
}

impl FindingWriter<'_> {
    pub fn render_finding(&self, (rule, detection): &RuleMatch<'_>) -> Finding {
        let plural_title = rule.plural_title.filter(|_| detection.monitors.len() > 1);
        let render = |phrase: Phrase| {
            let time = detection.last_seen.map(|at| at.in_zone(self.options.zone)).unwrap_or_default();
            let text = phrase.with("mons", names(&detection.monitors)).with("time", time);
            detection
                .template_args
                .iter()
                .fold(text, |text, (name, value)| text.with(name, value.clone()))
                .text(self.options.lang)
        };
        let lang = self.options.lang;
        let likely = detection.likely_cause.or(rule.likely_cause).map(render);
        let sentences = detection.remarks.iter().map(|remark| remark.text(lang)).chain(likely);
        Finding {
            cause: rule.cause.id(),
            kind: rule.cause,
            explains: rule.explained_incidents,
            severity: detection.severity(rule),
            confidence: detection.confidence,
            monitors: detection
                .monitors
                .iter()
                .filter(|name| !name.is_empty())
                .map(|name| (*name).to_owned())
                .collect(),
            title: render(detection.title.or(plural_title).unwrap_or(rule.title)),
            likely: sentences
                .reduce(|first, second| Phrase::ReportSentences.with("first", first).with("second", second).text(lang)),
            when: self.occurrence(detection),
            evidence: self.quotes(&detection.evidence),
            next: self.render_steps(detection.steps.unwrap_or(rule.steps), &detection.monitors, &detection.peers),
            learn_more: rule.learn_more.map(|(story, lesson)| LearnMore { story: story.into(), lesson: lesson.into() }),
            is_explanation: rule.role == FindingRole::Explanation,
        }
    }

    fn quotes(&self, evidence: &[&Observation]) -> Vec<Quote> {
        let mut quotes: Vec<Quote> = Vec::new();
        for observation in evidence {
            let quote = self.quote(observation);
            // Skip duplicate quotes, which arise because the cluster log repeats lines of the leader's log.
            let is_duplicate = |existing: &Quote| {
                existing.text == quote.text
                    && observation.period.is_some()
                    && matches!(observation.fact, Fact::Message(..))
                    || (&existing.file, existing.line) == (&quote.file, quote.line)
                        && (quote.line.is_some() && !observation.is_message(Message::ClusterCheck)
                            || existing.text == quote.text)
            };
            if !quotes.iter().any(is_duplicate) {
                quotes.push(quote);
            }
        }
        // Group the quotes by file, keeping the file with the strongest evidence first, and sort each group by line.
        let files: Vec<String> = quotes.iter().map(|quote| quote.file.clone()).collect();
        quotes.sort_by_key(|quote| (files.iter().position(|file| *file == quote.file), quote.line));
        quotes
    }

    pub fn quote(&self, observation: &Observation) -> Quote {
        let source = &observation.source;
        let text = match (&observation.fact, self.evidence.quoted_text(source)) {
            (Fact::NoAnswer, "") => self.options.lang.say(Phrase::ReportEmptyFile),
            (Fact::Message(Message::Unrecognized, _), "") => self.options.lang.say(Phrase::ReportWithheld),
            (_, text) => text,
        };
        Quote {
            file: self.evidence.files.get(source.file).cloned().unwrap_or_default(),
            line: (source.line > 0).then_some(source.line),
            text: text.to_owned(),
            count: if matches!(observation.fact, Fact::Message(..)) { observation.count } else { 1 },
        }
    }

    /// Returns when and how often a finding occurred, based on its strongest timestamped evidence and all other
    /// evidence of the same kind.
    fn occurrence(&self, detection: &Detection<'_>) -> Option<Occurrence> {
        let strongest_evidence = detection.evidence.iter().find(|observation| observation.period.is_some())?;
        let is_same_kind = |other: &&&Observation| match (&strongest_evidence.fact, &other.fact) {
            (Fact::Message(a, _), Fact::Message(b, _)) => a == b,
            (a, b) => discriminant(a) == discriminant(b),
        };
        let similar_evidence = || detection.evidence.iter().filter(is_same_kind);
        let period = similar_evidence().filter_map(|observation| observation.period).reduce(Period::union)?;
        // For a single election, report only the time at which it ended.
        let is_one_election = matches!(strongest_evidence.fact, Fact::Election(_)) && similar_evidence().count() == 1;
        let period = if is_one_election { Period::at(period.last) } else { period };
        let counts = similar_evidence().map(|observation| observation.count);
        let count = if matches!(strongest_evidence.fact, Fact::Incident(_)) { counts.sum() } else { counts.max()? };
        let mean_interval_us =
            (count > 2).then(|| period.duration_us() / i64::from(count - 1)).filter(|mean_us| *mean_us >= 1_000_000);
        let [from, to] = [period.first, period.last].map(|at| at.in_zone(self.options.zone));
        let text: Said = match mean_interval_us {
            _ if from == to => Phrase::verbatim("{from}").into(),
            Some(mean_us) => Phrase::ReportRepeated
                .with("count", u64::from(count))
                .with("span", format_duration(mean_us as f64 / 1e6)),
            None => Phrase::ReportPeriod.into(),
        };
        Some(Occurrence {
            first: period.first.to_string(),
            last: period.last.to_string(),
            count,
            period_ms: mean_interval_us.map(|mean_us| mean_us.unsigned_abs() / 1_000),
            text: text.with("from", from).with("to", to).text(self.options.lang),
            span: When { from: period.first, to: period.last },
        })
    }

    pub fn render_steps(&self, steps: &[Step], monitors: &[&str], peers: &[&str]) -> Vec<NextStep> {
        // Trust only a quorum from status output with no stopped member. Any other quorum may have ended since.
        let is_stopped_member = |monitor: &Monitor<'_>| {
            monitor.in_quorum == Some(true) && (monitor.is_stopped() || !monitor.unresolved_stops().is_empty())
        };
        let has_quorum = self.cluster.has_quorum()
            && self.cluster.quorum().is_some_and(|quorum| !quorum.is_from_log())
            && !self.cluster.monitors.iter().any(is_stopped_member);
        let address_of = |name: &str| self.cluster.address(name);
        let render = |step: &Step| {
            let mut step = *step;
            let [mut monitors, mut peers] = [monitors, peers].map(<[&str]>::to_vec);
            let step_applies = match step.condition {
                StepCondition::Always => true,
                StepCondition::WithQuorum => has_quorum,
                StepCondition::WithoutQuorum => !has_quorum,
                StepCondition::ShortenedIfOutputKnown(short_text) => {
                    let has_all_output =
                        |name: &&str| step.commands.iter().all(|command| self.has_command_output(*command, name));
                    if !monitors.is_empty() && monitors.iter().all(has_all_output) {
                        (step.text, step.commands) = (short_text, &[]);
                    }
                    true
                }
                StepCondition::UnlessOutputKnown => {
                    let targets =
                        if monitors.is_empty() || step.scope == StepScope::Peers { &mut peers } else { &mut monitors };
                    let is_cluster_wide = targets.is_empty();
                    targets.retain(|name| !step.commands.iter().all(|command| self.has_command_output(*command, name)));
                    !targets.is_empty()
                        || is_cluster_wide && !step.commands.iter().all(|command| self.has_command_output(*command, ""))
                }
            };
            step_applies.then(|| render_step(&step, &monitors, &peers, self.cluster.fsid(), &address_of, self.options))
        };
        steps.iter().filter_map(render).collect()
    }

    /// Whether the input already has the output of a command for this monitor.
    fn has_command_output(&self, command: Command, name: &str) -> bool {
        self.cluster.observations.iter().any(|observation| match (command, &observation.fact) {
            (Command::MonStatus, Fact::Answer(_)) | (Command::ServiceStatus, Fact::Process { .. }) => {
                observation.is_about(name)
            }
            // Require a log that spans some time, because a single line is only an excerpt.
            (Command::ReadLog, Fact::Log) => {
                observation.is_about(name) && observation.period.is_some_and(|period| period.duration_us() > 0)
            }
            (Command::DiskSpace, Fact::StepResult(StepResult::DiskSpace)) => observation.is_about(name),
            (Command::PlacementGroups, Fact::StepResult(StepResult::CleanPlacementGroups)) => true,
            // Require log lines after the command, which may have been pasted without its output.
            (Command::Journal, Fact::StepResult(StepResult::Journal)) if observation.is_about(name) => {
                let log_lines =
                    self.cluster.observations.iter().filter(|line| line.is_about(name) && line.period.is_some());
                log_lines
                    .map(|line| &line.source)
                    .any(|source| source.file == observation.source.file && source.line > observation.source.line)
            }
            (Command::ConnectionScores, Fact::Ping { .. }) => true,
            (Command::HealthDetail, Fact::Message(Message::OtherCheck, _)) => {
                observation.period.is_none() && observation.has_detail(&Detail::CheckHeading)
            }
            _ => false,
        })
    }
}

pub(super) fn render_step<'a>(
    step: &Step,
    monitors: &[&str],
    peers: &[&str],
    fsid: Option<&str>,
    address_of: &dyn Fn(&str) -> Option<&'a str>,
    options: &Options,
) -> NextStep {
    // If the finding names no monitors, it is about the whole cluster, so run the step on `peers`.
    let subjects = if monitors.is_empty() { peers } else { monitors };
    let targets = match step.scope {
        StepScope::Monitors => subjects,
        StepScope::LastMonitor => &subjects[subjects.len().saturating_sub(1)..],
        StepScope::Peers => peers,
    };
    let targets = if targets.is_empty() { &[""] } else { targets };
    let mut commands: Vec<String> = Vec::new();
    for name in targets {
        let target = CommandTarget::new(&options.install, name, fsid, address_of(name));
        for line in step.commands.iter().flat_map(|command| command.suggested_lines(&target)) {
            if !commands.contains(&line) {
                commands.push(line);
            }
        }
    }
    let host: Said = match targets {
        [""] if monitors == [""] && step.scope != StepScope::Peers => Phrase::StepOwnHost.into(),
        [""] | [_, _, ..] => Phrase::ReportEachHost.into(),
        _ => Phrase::ReportHost.with("mon", names(targets)),
    };
    let text = step.describe(options.install.method, host, names(targets), names(&subjects[..subjects.len().min(1)]));
    let changes_cluster = step.commands.iter().any(|command| command.changes_cluster());
    NextStep { text: text.text(options.lang), commands, changes_cluster }
}
