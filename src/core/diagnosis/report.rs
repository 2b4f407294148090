//! The diagnosis as a whole.

use serde::{Deserialize, Serialize};

use super::cluster::Cluster;
use super::conflict::Conflict;
use super::finding::{Finding, NextStep, Quote, Writer, next_step};
use super::monitor::Monitor;
use super::prediction::{self, Prediction};
use super::quorum::QuorumState;
use super::rules::{self, COLLECT, RESTART_PLAN, Severity};
use super::tolerance::Tolerance;
use super::verdict::{self, QuorumSummary};
use super::wording::{name, names};
use crate::input::observation::{Fact, Observation};
use crate::input::{Evidence, Input};
use crate::scenario::{Scenario, is_placeholder_name};
use crate::shell::{Install, Method};
use crate::text::{Lang, Phrase, Said, Strings};

#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Options {
    pub lang: Lang,
    /// The time zone of times in sentences, in minutes east of UTC.
    pub zone: i64,
    pub install: Install,
}

impl Options {
    /// Fits the commands to the installation that the evidence shows.
    pub fn new(evidence: &Evidence, lang: Lang) -> Self {
        Self { lang, zone: 0, install: evidence.install.clone() }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Report {
    pub quorum: QuorumSummary,
    pub install: Method,
    pub findings: Vec<Finding>,
    /// The last known state of each monitor.
    pub monitors: Vec<MonitorStatus>,
    /// What to collect, if the input shows neither a quorum nor a fault.
    pub next: Vec<NextStep>,
    /// Only for a healthy cluster.
    pub restart_plan: Option<RestartPlan>,
    /// Empty until [`Report::predict`] is called.
    pub predictions: Vec<Prediction>,
    /// What was assumed.
    pub notes: Vec<String>,
    /// What was and was not checked, if no fault was found.
    #[serde(skip)]
    pub(crate) checks: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MonitorStatus {
    pub name: String,
    /// `mon.a`, or `rank 0` if the input does not name it.
    pub label: String,
    /// `None` if the input does not say.
    pub in_quorum: Option<bool>,
    pub text: String,
    pub source: Option<Quote>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RestartPlan {
    /// The leader is last.
    pub order: Vec<String>,
    pub text: String,
    /// The steps for the first monitor.
    pub steps: Vec<NextStep>,
}

pub fn diagnose(evidence: &Evidence, options: &Options) -> Report {
    let cluster = Cluster::new(&evidence.observations);
    let writer = Writer { cluster: &cluster, files: &evidence.files, options };
    let found = rules::apply(&cluster);
    let quorum = cluster.quorum().filter(|_| cluster.has_quorum());
    let tolerance = quorum.and_then(|quorum| Tolerance::of(&cluster, quorum, &found));
    let can_restart = tolerance.as_ref().is_some_and(Tolerance::allows_restart);
    let findings: Vec<Finding> = found.iter().map(|found| writer.finding(found)).collect();
    let named = || cluster.monitors.iter().filter(|monitor| !monitor.name.is_empty());
    let unasked: Vec<&str> = named().filter(|it| it.answer().is_none()).map(|it| it.name).collect();
    let has_faults = findings.iter().any(|finding| finding.severity < Severity::Note);
    let is_inconclusive = quorum.is_none() && (!has_faults || !cluster.verdict.conflicts.is_empty());
    let mut report = Report {
        quorum: verdict::summarize(&writer, tolerance),
        install: options.install.method,
        monitors: named().map(|monitor| status(monitor, &writer)).collect(),
        next: if is_inconclusive { writer.steps(&COLLECT[..1], &unasked, &[]) } else { Vec::new() },
        restart_plan: restart_plan(&writer).filter(|_| can_restart && !has_faults),
        predictions: Vec::new(),
        notes: notes(&cluster, evidence, is_inconclusive, options).iter().map(|note| note.text(options.lang)).collect(),
        checks: (quorum.is_some() && !has_faults).then(|| checks(&cluster, options.lang)),
        findings,
    };
    report.note_untested_commands(options.lang);
    report
}

/// What a report without faults has checked, and what it has not.
pub fn checks_made(report: &Report) -> Option<&str> {
    report.checks.as_deref()
}

fn checks(cluster: &Cluster<'_>, lang: Lang) -> String {
    let has_health = cluster.all.iter().any(Observation::is_health_output);
    let topics = [
        (Strings::CheckedQuorum, true),
        (Strings::CheckedHealth, has_health),
        (Strings::CheckedLogs, cluster.logs_end.is_some()),
        (Strings::CheckedPast, false),
        (Strings::CheckedStores, false),
    ];
    let list = |is_checked: bool| {
        let texts: Vec<&str> = topics.iter().filter(|it| it.1 == is_checked).map(|it| lang.say(it.0)).collect();
        texts.join(lang.say(Phrase::ListComma))
    };
    Strings::ReportChecked.with("checked", list(true)).with("unchecked", list(false)).text(lang)
}

impl Report {
    /// Adds the predictions and the assumptions about the logs. If the evidence is anonymized, it adds only the
    /// assumptions that name no monitor.
    pub fn complete(&mut self, input: &Input, lang: Lang) {
        let has_names = !input.evidence.is_anonymized;
        input.cluster.iter().filter(|_| has_names).for_each(|cluster| self.predict(&cluster.scenario, lang));
        let assumptions = input.assumptions().filter(|note| has_names || note.value("mons").is_none());
        self.notes.extend(assumptions.map(|note| note.text(lang)));
    }

    /// Whether the input shows a quorum, and nothing that is wrong.
    pub fn has_no_fault(&self) -> bool {
        !self.quorum.members.is_empty() && self.findings.iter().all(|finding| finding.severity == Severity::Note)
    }

    /// Adds what the simulator predicts for `scenario`, which was imported from the same input.
    pub fn predict(&mut self, scenario: &Scenario, lang: Lang) {
        self.predictions = prediction::for_report(self, scenario, lang);
        if self.quorum.state == QuorumState::Shown {
            self.notes
                .extend(prediction::shared_locations(scenario, &self.quorum.members).iter().map(|it| it.text(lang)));
        }
    }
}

/// The commands that collect the input for a diagnosis.
pub fn collection_steps(options: &Options) -> Vec<NextStep> {
    COLLECT.iter().map(|step| next_step(step, &[], &[], None, &|_| None, options)).collect()
}

/// The identifier of every cause that a finding can have.
pub fn causes() -> impl Iterator<Item = &'static str> {
    rules::all().map(|rule| rule.cause.id())
}

fn status(monitor: &Monitor<'_>, writer: &Writer<'_>) -> MonitorStatus {
    let Options { lang, zone, .. } = *writer.options;
    let stop = monitor.stop_evidence().first().copied().filter(|_| monitor.in_quorum != Some(true));
    let silence = monitor.find(|fact| *fact == Fact::NoAnswer);
    let quorum = writer.cluster.quorum();
    let is_disputed = writer.cluster.verdict.conflicts.iter().any(|it| it.disputed == Some(monitor.name));
    // The last line of a peon's log can be from the election that it then joined.
    let logged = monitor.logged_state().filter(|(seen, state)| {
        state.in_quorum() || monitor.in_quorum != Some(true) && seen.period.is_some() || quorum.is_none()
    });
    let (text, source): (Said, Option<&Observation>) = match (stop, monitor.answer(), silence, logged) {
        _ if is_disputed => (Strings::StatusConflict.into(), None),
        (Some(stop), ..) => (Phrase::StatusStopped.into(), Some(stop)),
        (_, Some((observation, answer)), ..) => (Phrase::verbatim(answer.state.name()).into(), Some(observation)),
        (_, _, Some(silence), _) => (Phrase::StatusSilent.into(), Some(silence)),
        (.., Some((seen, state)))
            if quorum.is_none_or(|quorum| quorum.is_logged() || monitor.in_quorum == Some(false)) =>
        {
            let text = match (monitor.stuck_state().and(seen.period), seen.at()) {
                (Some(period), _) => Phrase::StatusSince.with("time", period.first.in_zone(zone)),
                (_, Some(at)) => Phrase::StatusLogged.with("time", at.in_zone(zone)),
                _ => Phrase::verbatim("{state}").into(),
            };
            (text.with("state", state.name()), Some(seen))
        }
        _ => {
            let process = monitor.find(|fact| *fact == Fact::Process { is_running: true });
            let phrase = match monitor.in_quorum {
                _ if writer.cluster.is_member(monitor.name) == Some(false) => Phrase::StatusNoMember,
                Some(true) => Phrase::StatusInQuorum,
                Some(false) => Phrase::StatusOutOfQuorum,
                None if process.is_some() => Phrase::StatusRunning,
                None => Phrase::StatusUnknown,
            };
            (phrase.into(), quorum.map(|quorum| quorum.observation).or(process))
        }
    };
    MonitorStatus {
        name: monitor.name.to_owned(),
        label: name(monitor.name).text(lang),
        in_quorum: monitor.in_quorum,
        text: text.text(lang),
        source: source.map(|source| writer.quote(source)),
    }
}

fn restart_plan(writer: &Writer<'_>) -> Option<RestartPlan> {
    const MIN_MONITORS: usize = 3;
    let quorum = writer.cluster.quorum().filter(|quorum| writer.cluster.has_quorum() && !quorum.is_logged())?;
    let has_error = writer.cluster.health_lines().any(|line| line.source.text.contains("HEALTH_ERR"));
    if has_error || quorum.size != Some(quorum.members.len()) || quorum.members.len() < MIN_MONITORS {
        return None;
    }
    let leader = quorum.leader.unwrap_or(&quorum.members[0]);
    let peons = quorum.members.iter().map(String::as_str).filter(|member| *member != leader);
    let order: Vec<&str> = peons.chain([leader]).collect();
    Some(RestartPlan {
        text: Phrase::DiagnosisOrder.with("mons", names(&order)).text(writer.options.lang),
        steps: writer.steps(RESTART_PLAN, &order[..1], &[]),
        order: order.into_iter().map(str::to_owned).collect(),
    })
}

fn notes(cluster: &Cluster<'_>, evidence: &Evidence, is_inconclusive: bool, options: &Options) -> Vec<Said> {
    let mut notes = Vec::new();
    // A shared link has the placeholders, but not the flag.
    if evidence.is_anonymized || cluster.monitors.iter().any(|monitor| is_placeholder_name(monitor.name)) {
        notes.push(Strings::NoteAnonymized.into());
    }
    if let [_, others @ ..] = &cluster.verdict.conflicts[..] {
        notes.extend(others.iter().map(|conflict| conflict.describe(&evidence.files)));
        notes.push(Strings::NoteConflict.into());
        if cluster.verdict.conflicts.iter().any(Conflict::is_missing_socket) {
            notes.push(Strings::NoteMissingSocket.into());
        }
    }
    if evidence.is_outside_window {
        notes.push(Strings::NoteOutsideWindow.into());
    }
    if let Some(quorum) = cluster.quorum().filter(|quorum| cluster.has_quorum() && quorum.leader.is_none()) {
        notes.push(Phrase::NoteLeaderAssumed.with("mon", name(&quorum.members[0])));
    }
    let is_foreign = |it: &&Observation| {
        let fsid = it.monmap().and_then(|monmap| monmap.fsid.as_deref());
        matches!(it.fact, Fact::Quorum(_)) && fsid.zip(cluster.fsid()).is_some_and(|(own, ours)| own != ours)
    };
    if let Some(other) = cluster.all.iter().find(is_foreign) {
        notes.push(Phrase::NoteOtherCluster.with("mons", names(&other.monitors)));
    } else if !cluster.unrelated.is_empty() {
        notes.push(Phrase::NoteUnrelated.with("mons", names(&cluster.unrelated)));
    }
    let has_status = cluster.all.iter().any(Observation::is_status);
    if let Some(end) = cluster.logs_end.filter(|_| cluster.verdict.conflicts.is_empty()) {
        let phrase = if has_status { Phrase::NoteStatusIsNewer } else { Phrase::NoteLogsEnd };
        notes.push(phrase.with("time", end.in_zone(options.zone)));
    }
    // With packages, monitors send only errors to the journal.
    if is_inconclusive && evidence.has_journal && matches!(options.install.method, Method::Packages | Method::Proxmox) {
        notes.push(Phrase::NoteJournal.into());
    }
    notes
}
