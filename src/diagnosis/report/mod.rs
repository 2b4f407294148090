//! Assembles the verdict, findings, monitor states and next steps into a report.
//!
//! `render` has the output formats. `prediction` uses the simulator, and no finding depends on its results.

pub mod diagnosis_line;
pub(crate) mod events;
mod prediction;
pub mod render;
mod untested;
mod verdict;

pub(crate) use prediction::{Simulator, kill_actions, restart_actions, shared_location_warnings, start_actions};
pub use verdict::QuorumSummary;

use monscope_core::scenario::{Scenario, is_placeholder_name};
use monscope_core::status_import::cluster::{ClusterView, is_monmap_outdated};
use monscope_core::text::{Lang, LocalizedText, Phrase};
use serde::Serialize;

use crate::evidence::Reading;
use crate::evidence::logs::Run;
use crate::evidence::observation::{Evidence, Fact, Observation};
use crate::evidence::warnings::format_files;
use crate::findings::cluster::Cluster;
use crate::findings::conflict::Conflict;
use crate::findings::finding::{Finding, FindingWriter, NextStep};
use crate::findings::quorum::QuorumState;
use crate::findings::rules::{COLLECT_CLUSTER_STATUS, COLLECTION_STEPS, RuleMatch, Severity};
use crate::findings::wording::{name, names};
use crate::findings::{Cause, MonitorStatus, Options, observed, rules};
use crate::phrase;
use crate::shell::Method;
use events::Event;
use prediction::Prediction;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Report {
    pub quorum: QuorumSummary,
    pub install: Method,
    pub findings: Vec<Finding>,
    /// The last known state of each monitor.
    pub monitors: Vec<MonitorStatus>,
    /// Steps for collecting more evidence, if the input shows neither a fault nor a quorum of all monitors.
    pub next: Vec<NextStep>,
    /// Simulated outage and recovery times. Empty until [`Report::predict`] is called.
    pub(crate) predictions: Vec<Prediction>,
    /// The assumptions and caveats of the diagnosis.
    pub notes: Vec<String>,
    /// The summary of the elections, and then the incidents, the most serious first.
    #[serde(skip)]
    pub(crate) events: Vec<Event>,
    /// The fsid to insert in the commands for events.
    #[serde(skip)]
    fsid: Option<String>,
    #[serde(skip)]
    pub(super) has_logs: bool,
    /// Whether the input shows a quorum of all monitors, and no fault was recognized in it.
    #[serde(skip)]
    pub shows_no_fault: bool,
}

pub fn diagnose(evidence: &Evidence, options: &Options) -> Report {
    let [report] = diagnose_for(evidence, options, [options.install.method]);
    report
}

/// Runs the rules once, and returns a report for each installation method.
pub fn diagnose_for<const N: usize>(evidence: &Evidence, options: &Options, methods: [Method; N]) -> [Report; N] {
    build_reports(evidence, options, methods, &|_| {})
}

/// Like [`diagnose_for`], but also adds the logs' events, the predictions, and notes on assumptions.
pub fn full_reports<const N: usize>(input: &Reading, options: &Options, methods: [Method; N]) -> [Report; N] {
    build_reports(&input.evidence, options, methods, &|report| {
        let scenario = input.cluster.as_ref().ok().map(|document| &document.scenario);
        report.add_predictions_and_assumptions(&input.evidence, &input.run, scenario, options.lang);
        if input.evidence.is_anonymized {
            report.add_anonymous_events(&input.run, options.lang);
        } else {
            report.add_events(&input.run, options.lang);
        }
    })
}

fn build_reports<const N: usize>(
    evidence: &Evidence,
    options: &Options,
    methods: [Method; N],
    add_details: &dyn Fn(&mut Report),
) -> [Report; N] {
    let cluster = Cluster::new(evidence);
    let matches = rules::apply(&cluster);
    let writer = FindingWriter { cluster: &cluster, evidence, options };
    let mut report = assemble_report(&matches, &writer);
    add_details(&mut report);

    methods.map(|method| {
        let mut report = report.clone();
        if method != report.install {
            let mut options = options.clone();
            options.install.method = method;
            rewrite_steps(&mut report, &matches, &FindingWriter { options: &options, ..writer });
        }
        report.note_untested_commands(options.lang);
        report
    })
}

fn assemble_report(matches: &[RuleMatch<'_>], writer: &FindingWriter<'_>) -> Report {
    let FindingWriter { cluster, evidence, options } = *writer;
    let findings: Vec<Finding> = matches.iter().map(|rule_match| writer.render_finding(rule_match)).collect();
    let monitors = cluster.listed_monitors(&findings);
    let has_faults = findings.iter().any(|finding| finding.severity < Severity::Note);

    // Finding no fault means little unless the input accounts for every monitor.
    let has_full_quorum = cluster.shown_quorum().is_some_and(|quorum| quorum.size == Some(quorum.members.len()))
        && monitors.iter().all(|monitor| monitor.in_quorum != Some(false));
    let shows_no_fault = has_full_quorum && !has_faults;

    let mut report = Report {
        quorum: verdict::summarize(writer, matches, shows_no_fault),
        install: options.install.method,
        monitors: monitors.into_iter().map(|monitor| observed::monitor_status(monitor, writer, &findings)).collect(),
        findings,
        next: Vec::new(),
        predictions: Vec::new(),
        notes: Vec::new(),
        events: Vec::new(),
        fsid: writer.fsid().map(str::to_owned),
        has_logs: false,
        shows_no_fault,
    };

    let has_diagnosis = has_faults || report.is_fault_outside_monitors();
    let is_inconclusive = !has_full_quorum && (!has_diagnosis || report.quorum.has_conflict);
    if is_inconclusive || evidence.damaged_status.is_some() {
        report.next = status_query_steps(writer);
    }

    let notes = collect_notes(cluster, evidence, is_inconclusive, options);
    report.notes = notes.iter().map(|note| note.text(options.lang)).collect();
    report
}

/// Returns the member with the lowest rank, if the input names no leader and does not show stretch mode.
fn assumed_leader<'a>(cluster: &Cluster<'a>) -> Option<&'a str> {
    let quorum = cluster.shown_quorum()?;
    if quorum.leader.is_some() || cluster.is_stretch_mode() {
        return None;
    }
    Some(&quorum.members[0])
}

/// Regenerates the report's next steps for the installation method in `writer`.
fn rewrite_steps(report: &mut Report, matches: &[RuleMatch<'_>], writer: &FindingWriter<'_>) {
    report.install = writer.options.install.method;
    for (finding, rule_match) in report.findings.iter_mut().zip(matches) {
        finding.next = writer.render_finding(rule_match).next;
    }
    if !report.next.is_empty() {
        report.next = status_query_steps(writer);
    }
}

/// Returns the steps that collect the cluster's status, or else `mon_status` from each monitor whose output is not in
/// the input.
fn status_query_steps(writer: &FindingWriter<'_>) -> Vec<NextStep> {
    if writer.evidence.damaged_status.is_some() {
        return writer.render_steps(&[COLLECT_CLUSTER_STATUS], &[], &[]);
    }

    let monitors_without_status: Vec<&str> = writer
        .cluster
        .monitors
        .iter()
        .filter(|monitor| !monitor.name.is_empty() && monitor.status_answer().is_none())
        .map(|monitor| monitor.name)
        .collect();
    writer.render_steps(&COLLECTION_STEPS[..1], &monitors_without_status, &[])
}

impl Report {
    /// Adds the simulator's predictions, and notes on what the log analysis assumed. If the evidence is anonymized,
    /// omits all predictions, and the notes that name a monitor.
    fn add_predictions_and_assumptions(
        &mut self,
        evidence: &Evidence,
        log_run: &Run,
        scenario: Option<&Scenario>,
        lang: Lang,
    ) {
        let may_show_names = !evidence.is_anonymized;
        if may_show_names && let Some(scenario) = scenario {
            self.predict(scenario, lang);
        }

        // Lines that are not events, such as systemd's, also give a finding its time.
        if !log_run.is_empty() || evidence.observations.iter().any(|observation| observation.period.is_some()) {
            let assumptions = log_run.assumptions().filter(|note| may_show_names || note.value("mons").is_none());
            self.notes.extend(assumptions.map(|note| note.text(lang)));
        }
    }

    /// Returns a warning if a scenario that was imported from the same input may start from an outdated quorum.
    pub fn import_warning(&self) -> Option<Phrase> {
        self.quorum.is_status_in_doubt.then_some(phrase::NoteImportOutdated)
    }

    pub(super) fn has_faults(&self) -> bool {
        self.findings.iter().any(|finding| finding.severity < Severity::Note)
    }

    /// Returns whether the only problems found are in other parts of the cluster, not in the monitors.
    pub(crate) fn is_fault_outside_monitors(&self) -> bool {
        self.findings.iter().any(|finding| finding.kind == Cause::OutsideMonitors)
            && !self.has_faults()
            && !self.quorum.has_conflict
            && matches!(self.quorum.state, QuorumState::Shown | QuorumState::Unknown)
    }

    /// Adds what the simulator predicts for `scenario`, which was imported from the same input.
    fn predict(&mut self, scenario: &Scenario, lang: Lang) {
        self.predictions = prediction::for_report(self, scenario, lang);
        if self.quorum.state == QuorumState::Shown {
            let warnings = shared_location_warnings(scenario, &self.quorum.members);
            self.notes.extend(warnings.iter().map(|warning| warning.text(lang)));
        }
    }
}

fn collect_notes(
    cluster: &Cluster<'_>,
    evidence: &Evidence,
    is_inconclusive: bool,
    options: &Options,
) -> Vec<LocalizedText> {
    let verdict = &cluster.verdict;
    let mut notes = Vec::new();

    // Also check for placeholder names, because evidence from a shared link does not set `is_anonymized`.
    if evidence.is_anonymized || cluster.monitors.iter().any(|monitor| is_placeholder_name(monitor.name)) {
        notes.push(phrase::NoteAnonymized.into());
    }

    if !evidence.unread_files.is_empty() {
        let files: Vec<&str> = evidence.unread_files.iter().map(|file| evidence.files[*file].as_str()).collect();
        notes.push(phrase::NoteUnreadFiles.with("files", format_files(&files, options.lang)));
    }
    if evidence.is_from_scenario {
        notes.push(phrase::NoteScenario.into());
    }

    // The quorum summary describes the first conflict.
    if let [_, other_conflicts @ ..] = &verdict.conflicts[..] {
        notes.extend(other_conflicts.iter().map(|conflict| conflict.describe(&evidence.files)));
        notes.push(phrase::NoteConflict.into());
        if verdict.conflicts.iter().any(Conflict::is_missing_socket) {
            notes.push(phrase::NoteMissingSocket.into());
        }
    }

    if is_inconclusive && cluster.shown_quorum().is_some_and(|quorum| quorum.size.is_none()) {
        notes.push(phrase::NoteSizeUnknown.into());
    }
    if verdict.last_quorum.as_ref().is_some_and(|quorum| is_monmap_outdated(quorum.observation, cluster.observations)) {
        notes.push(phrase::NoteOtherMonmap.into());
    }
    if evidence.is_outside_window {
        notes.push(phrase::NoteOutsideWindow.into());
    }
    notes.extend(other_cluster_note(cluster));
    notes.extend(logs_end_note(cluster, options.zone));

    // In a package installation, monitors send only errors to the journal, so the log files are needed too.
    if is_inconclusive && evidence.has_journal && matches!(options.install.method, Method::Packages | Method::Proxmox) {
        notes.push(phrase::NoteJournal.into());
    }
    if let Some(leader) = assumed_leader(cluster) {
        notes.push(phrase::NoteLeaderAssumed.with("mon", name(leader)));
    }
    notes
}

fn other_cluster_note(cluster: &Cluster<'_>) -> Option<LocalizedText> {
    let expected_fsid = cluster.fsid();
    let is_foreign_quorum = |observation: &&Observation| {
        let fsid = observation.monmap().and_then(|monmap| monmap.fsid.as_deref());
        matches!(observation.fact, Fact::Quorum(_))
            && fsid.zip(expected_fsid).is_some_and(|(actual, expected)| actual != expected)
    };
    if let Some(foreign_quorum) = cluster.observations.iter().find(is_foreign_quorum) {
        return Some(phrase::NoteOtherCluster.with("mons", names(&foreign_quorum.monitors)));
    }
    if !cluster.unrelated_monitors.is_empty() {
        return Some(phrase::NoteUnrelated.with("mons", names(&cluster.unrelated_monitors)));
    }
    None
}

/// Says when the logs end, and how any status output relates to them.
fn logs_end_note(cluster: &Cluster<'_>, zone: i64) -> Option<LocalizedText> {
    let logs_end = cluster.logs_end?;
    if !cluster.verdict.conflicts.is_empty() {
        return None;
    }

    let statuses: Vec<_> = cluster.observations.iter().filter(|observation| observation.is_status()).collect();
    let phrase = if statuses.is_empty() {
        phrase::NoteLogsEnd
    } else if statuses.iter().all(|status| status.watch_start.is_some()) {
        phrase::NoteWatch
    } else if cluster.verdict.is_status_outdated {
        phrase::NoteLogsEnd
    } else {
        phrase::NoteStatusIsNewer
    };
    Some(phrase.with("time", logs_end.in_zone(zone)))
}
