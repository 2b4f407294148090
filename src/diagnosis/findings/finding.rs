//! Renders the results of the rules as findings, with their evidence and next steps.

use monscope_core::input::instant::Instant;
use monscope_core::text::{Lang, LocalizedText, Phrase};
use serde::{Deserialize, Serialize};

use super::cluster::Cluster;
use super::monitor::Monitor;
use super::rules::{Confidence, Detection, FindingRole, Rule, RuleMatch, Severity, Step, StepCondition, StepScope};
use super::wording::names;
use super::{Cause, Options, occurrence};
use crate::evidence::detail::Detail;
use crate::evidence::logs::{Kind, TimeBounds};
use crate::evidence::observation::{Evidence, Fact, Message, Observation, StepResult};
use crate::phrase;
use crate::shell::{Command, CommandTarget};

/// One conclusion of the diagnosis, with its evidence and next steps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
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
    pub(crate) learn_more: Option<LearnMore>,
    /// Whether the finding explains why its monitors are out of quorum.
    #[serde(skip)]
    pub(crate) is_explanation: bool,
    #[serde(skip)]
    pub(crate) kind: Cause,
    /// When the logs first show the cause, which can be after the start of `when`.
    #[serde(skip)]
    pub(crate) cause_start: Option<Instant>,
    /// The kinds of timeline incidents that the finding accounts for.
    #[serde(skip)]
    pub(crate) explains: &'static [Kind],
}

impl Finding {
    /// The title as a sentence.
    pub(crate) fn title_sentence(&self) -> LocalizedText {
        let mut title = self.title.clone();
        if !title.starts_with("mon.")
            && let Some(first_letter) = title.get_mut(..1)
        {
            first_letter.make_ascii_uppercase();
        }
        phrase::ReportSentence.with("text", title)
    }

    /// Returns the title and the likely cause as one paragraph.
    pub fn sentences(&self, lang: Lang) -> String {
        let title = self.title_sentence();
        match &self.likely {
            Some(likely) => phrase::ReportWithLikely.with("title", title).with("likely", likely).text(lang),
            None => title.text(lang),
        }
    }
}

/// The story and the lesson that explain a finding's cause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LearnMore {
    /// The id of a built-in scenario.
    pub story: String,
    /// The name of a folder of the built-in course. It starts with the lesson's number.
    pub lesson: String,
}

impl LearnMore {
    /// Returns a hint on how to open the story and the lesson from the command line.
    pub(crate) fn text(&self, lang: Lang) -> String {
        let number = self.lesson.split('-').next().unwrap_or_default().trim_start_matches('0');
        phrase::ReportSeeStory.with("story", self.story.as_str()).with("number", number).text(lang)
    }
}

/// When and how often a finding's fault occurs in the logs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Occurrence {
    pub(crate) first: String,
    pub last: String,
    pub count: u32,
    /// The mean time between repetitions.
    pub period_ms: Option<u64>,
    pub text: String,
    #[serde(skip)]
    pub(crate) span: TimeBounds,
}

/// A line of input that is quoted as evidence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quote {
    pub(crate) file: String,
    /// The line number, or `None` if the file as a whole is the evidence.
    pub line: Option<u64>,
    pub text: String,
    pub(crate) count: u32,
}

impl Quote {
    /// Returns the file and line, such as `ceph-mon.c.log:212`.
    pub fn location(&self) -> String {
        match self.line {
            Some(line) => format!("{}:{line}", self.file),
            None => self.file.clone(),
        }
    }

    pub fn repetitions(&self, lang: Lang) -> Option<String> {
        (self.count > 1).then(|| phrase::ReportTimes.with("count", u64::from(self.count)).text(lang))
    }
}

/// A suggested action, with its shell commands.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NextStep {
    pub text: String,
    pub commands: Vec<String>,
    pub changes_cluster: bool,
}

/// Converts rule matches to translated findings.
pub(crate) struct FindingWriter<'a> {
    pub(crate) cluster: &'a Cluster<'a>,
    pub(crate) evidence: &'a Evidence,
    pub(crate) options: &'a Options,
}

impl FindingWriter<'_> {
    pub(crate) fn render_finding(&self, rule_match: &RuleMatch<'_>) -> Finding {
        let (rule, detection) = rule_match;
        let default_title = match rule.plural_title {
            Some(plural_title) if detection.monitors.len() > 1 => plural_title,
            _ => rule.title,
        };
        let named_monitors = detection.monitors.iter().copied().filter(|name| !name.is_empty());

        Finding {
            cause: rule.cause.id(),
            kind: rule.cause,
            explains: rule.explained_incidents,
            severity: detection.severity(rule),
            confidence: detection.confidence,
            monitors: named_monitors.map(str::to_owned).collect(),
            title: self.fill_phrase(detection.title.unwrap_or(default_title), detection),
            likely: self.likely_text(rule, detection),
            when: occurrence::find(self.cluster, rule_match, self.options),
            cause_start: occurrence::cause_start(self.cluster, rule_match),
            evidence: self.quotes(&detection.evidence),
            next: self.render_steps(detection.steps.unwrap_or(rule.steps), &detection.monitors, &detection.peers),
            learn_more: rule.learn_more.map(|(story, lesson)| LearnMore { story: story.into(), lesson: lesson.into() }),
            is_explanation: rule.role == FindingRole::Explanation,
        }
    }

    /// Translates `phrase`, and fills its placeholders from `detection`.
    fn fill_phrase(&self, phrase: Phrase, detection: &Detection<'_>) -> String {
        let time = detection.last_seen.map(|at| at.in_zone(self.options.zone)).unwrap_or_default();
        let mut text = phrase.with("mons", names(&detection.monitors)).with("time", time);
        for (name, value) in &detection.template_args {
            text = text.with(name, value.clone());
        }
        text.text(self.options.lang)
    }

    /// Joins the remarks and the likely cause into one paragraph.
    fn likely_text(&self, rule: &Rule, detection: &Detection<'_>) -> Option<String> {
        let lang = self.options.lang;
        let mut sentences: Vec<String> = detection.remarks.iter().map(|remark| remark.text(lang)).collect();
        if let Some(likely_cause) = detection.likely_cause.or(rule.likely_cause) {
            sentences.push(self.fill_phrase(likely_cause, detection));
        }
        sentences
            .into_iter()
            .reduce(|first, second| phrase::ReportSentences.with("first", first).with("second", second).text(lang))
    }

    fn quotes(&self, evidence: &[&Observation]) -> Vec<Quote> {
        let mut quotes: Vec<Quote> = Vec::new();
        for observation in evidence {
            let quote = self.quote(observation);
            if !quotes.iter().any(|existing| is_duplicate(&quote, observation, existing)) {
                quotes.push(quote);
            }
        }

        // Group the quotes by file, keeping the file with the strongest evidence first, and sort each group by line.
        let files: Vec<String> = quotes.iter().map(|quote| quote.file.clone()).collect();
        quotes.sort_by_key(|quote| (files.iter().position(|file| *file == quote.file), quote.line));
        quotes
    }

    pub(crate) fn quote(&self, observation: &Observation) -> Quote {
        let source = &observation.source;
        let text = match (&observation.fact, self.evidence.quoted_text(source)) {
            (Fact::NoAnswer, "") => self.options.lang.text(phrase::ReportEmptyFile),
            (Fact::Message(Message::Unrecognized, _), "") => self.options.lang.text(phrase::ReportWithheld),
            (_, text) => text,
        };
        Quote {
            file: self.evidence.files.get(source.file).cloned().unwrap_or_default(),
            line: (source.line > 0).then_some(source.line),
            text: text.to_owned(),
            count: if matches!(observation.fact, Fact::Message(..)) { observation.count } else { 1 },
        }
    }

    pub(crate) fn render_steps(&self, steps: &[Step], monitors: &[&str], peers: &[&str]) -> Vec<NextStep> {
        let has_quorum = self.has_trusted_quorum();
        steps
            .iter()
            .filter_map(|step| match step.condition {
                StepCondition::Always => Some(self.render(step, monitors, peers)),
                StepCondition::WithQuorum => has_quorum.then(|| self.render(step, monitors, peers)),
                StepCondition::WithoutQuorum => (!has_quorum).then(|| self.render(step, monitors, peers)),
                StepCondition::UnlessOutputKnown => self.render_unless_output_known(step, monitors, peers),
                StepCondition::ShortenedIfOutputKnown(text) => {
                    let is_known = !monitors.is_empty() && monitors.iter().all(|name| self.has_step_output(step, name));
                    let step = if is_known { Step { text, commands: &[], ..*step } } else { *step };
                    Some(self.render(&step, monitors, peers))
                }
            })
            .collect()
    }

    /// Trusts only a quorum from status output with no stopped member. Any other quorum may have ended since.
    fn has_trusted_quorum(&self) -> bool {
        let is_stopped_member = |monitor: &Monitor<'_>| {
            monitor.in_quorum == Some(true) && (monitor.is_stopped() || !monitor.unresolved_stops().is_empty())
        };
        self.cluster.shown_quorum().is_some_and(|quorum| !quorum.is_from_log())
            && !self.cluster.monitors.iter().any(is_stopped_member)
    }

    /// Renders `step` for the targets whose output is not in the input. Returns `None` if there are none.
    fn render_unless_output_known(&self, step: &Step, monitors: &[&str], peers: &[&str]) -> Option<NextStep> {
        // Choose between the monitors and the peers as `render_step` does.
        let targets_peers = monitors.is_empty() || step.scope == StepScope::Peers;
        let targets = if targets_peers { peers } else { monitors };
        let remaining: Vec<&str> = targets.iter().copied().filter(|name| !self.has_step_output(step, name)).collect();

        let is_cluster_wide = targets.is_empty();
        let is_known = if is_cluster_wide { self.has_step_output(step, "") } else { remaining.is_empty() };
        if is_known {
            None
        } else if targets_peers {
            Some(self.render(step, monitors, &remaining))
        } else {
            Some(self.render(step, &remaining, peers))
        }
    }

    pub(crate) fn fsid(&self) -> Option<&str> {
        self.cluster.fsid().or(self.evidence.unit_fsid())
    }

    fn render(&self, step: &Step, monitors: &[&str], peers: &[&str]) -> NextStep {
        let address_of = |name: &str| self.cluster.address(name);
        render_step(step, monitors, peers, self.fsid(), &address_of, self.options)
    }

    fn has_step_output(&self, step: &Step, name: &str) -> bool {
        step.commands.iter().all(|command| self.has_command_output(*command, name))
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
            (Command::Journal, Fact::StepResult(StepResult::Journal)) => {
                observation.is_about(name) && self.has_log_lines_below(observation, name)
            }
            (Command::ConnectionScores, Fact::Ping { .. }) => true,
            (Command::HealthDetail, Fact::Message(Message::OtherCheck, _)) => {
                observation.period.is_none() && observation.has_detail(&Detail::CheckHeading)
            }
            _ => false,
        })
    }

    fn has_log_lines_below(&self, command: &Observation, name: &str) -> bool {
        self.cluster
            .observations
            .iter()
            .filter(|line| line.is_about(name) && line.period.is_some())
            .any(|line| line.source.file == command.source.file && line.source.line > command.source.line)
    }
}

/// Whether `quote`, which shows `observation`, adds nothing to `existing`.
fn is_duplicate(quote: &Quote, observation: &Observation, existing: &Quote) -> bool {
    let has_same_location = existing.file == quote.file && existing.line == quote.line;
    if existing.text == quote.text {
        // The cluster log repeats lines of the leader's log.
        let is_logged_message = observation.period.is_some() && matches!(observation.fact, Fact::Message(..));
        has_same_location || is_logged_message
    } else {
        // One line of health output can hold several checks, and each is quoted separately.
        has_same_location && quote.line.is_some() && !observation.is_message(Message::ClusterCheck)
    }
}

pub(crate) fn render_step<'a>(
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
    // An empty name stands for an unknown monitor, whose commands have placeholders.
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

    let is_for_unnamed_subject = monitors == [""] && step.scope != StepScope::Peers;
    let host: LocalizedText = match targets {
        [""] if is_for_unnamed_subject => phrase::StepOwnHost.into(),
        [""] | [_, _, ..] => phrase::ReportEachHost.into(),
        _ => phrase::ReportHost.with("mon", names(targets)),
    };
    let first_subject = names(&subjects[..subjects.len().min(1)]);
    let text = step.describe(options.install.method, host, names(targets), first_subject);
    let changes_cluster = step.commands.iter().any(|command| command.changes_cluster());
    NextStep { text: text.text(options.lang), commands, changes_cluster }
}
