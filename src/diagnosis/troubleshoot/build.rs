//! Reads input files into a troubleshooting case or a scenario, or reports why they cannot be used.

use monscope_core::experiment::match_imported_status;
use monscope_core::input::instant::Instant;
use monscope_core::mon::{Edition, Strategy};
use monscope_core::scenario::{Origin, ReportedLeader, Scenario};
use monscope_core::text::{Lang, LocalizedText, Phrase};
use monscope_view::learn::manual::Block;
use monscope_view::source::recording::Recording;

use super::anonymize::{add_real_name, placeholder_for, with_placeholders};
use super::private::PrivateData;
use super::report::{CaseReport, ReportContext};
use super::simulations::{Simulation, cluster_key};
use super::{Case, Guide, Outcome, Variant, recording, simulations};
use crate::evidence::logs::{Run, TimeDefaults, Window, replay_scenario};
use crate::evidence::observation::Evidence;
use crate::evidence::warnings::file_warnings;
use crate::evidence::{Reader, Reading};
use crate::findings::Options;
use crate::findings::observed::has_unrelated_monitors;
use crate::phrase;
use crate::report::diagnosis_line::applicable_guides;
use crate::report::{Report, full_reports};
use crate::shell::Method;

/// The maximum number of files that the summary lists by name. Above this limit, it gives only their count.
const MAX_NAMED_FILES: usize = 4;

/// Reads the status output and logs of one cluster, and diagnoses them.
pub struct Session {
    reader: Reader,
    lang: Lang,
    /// The index of the first newly added file. Earlier files were already part of the previous diagnosis.
    first_new_file_index: usize,
    warnings: Vec<String>,
}

impl Session {
    pub fn new(time_defaults: TimeDefaults, lang: Lang) -> Self {
        let mut reader = Reader::new(time_defaults, Window::default());
        reader.keep_masked_copy();
        Self { reader, lang, first_new_file_index: 0, warnings: Vec::new() }
    }

    pub const fn reader(&mut self) -> &mut Reader {
        &mut self.reader
    }

    /// Starts a batch of files to add to those already read. The batch is refused if none of its files is usable.
    pub fn begin_new_files(&mut self) {
        self.reader.end();
        self.first_new_file_index = self.reader.file_count();
    }

    /// Adds a warning that some input was skipped or could not be read.
    pub fn warn(&mut self, warning: impl Into<LocalizedText>) {
        self.warnings.push(warning.into().text(self.lang));
    }

    /// Diagnoses the files that were read. `load_guide` returns the troubleshooting guide with the given title.
    pub fn finish(self, load_guide: impl Fn(Phrase) -> Vec<Block>) -> Outcome {
        let Self { mut reader, lang, first_new_file_index, mut warnings } = self;
        let masked_files = reader.take_masked_copy();
        let input = reader.into_reading();

        let has_no_ceph_data = input.evidence.is_empty() && input.run.is_empty();
        if has_no_ceph_data
            && let Ok(document) = &input.cluster
            && document.scenario.origin == Origin::Written
        {
            return scenario_outcome(&document.scenario, input.evidence.files.len(), lang);
        }

        let problems = describe_problems(&input, first_new_file_index, lang);
        if has_no_ceph_data || is_addition_useless(&input.evidence, first_new_file_index, &problems) {
            warnings.extend(problems);
            if warnings.is_empty() {
                warnings.push(lang.owned(phrase::RecordedNothing));
            }
            return Outcome::Refused(warnings);
        }

        let mut case = build_case(input, warnings, lang, load_guide);
        case.named.private.masked_files = masked_files;
        Outcome::Case(Box::new(case))
    }
}

fn scenario_outcome(scenario: &Scenario, file_count: usize, lang: Lang) -> Outcome {
    let mut remarks: Vec<String> = scenario.import_remarks.iter().map(|remark| remark.text(lang)).collect();
    if file_count > 1 {
        remarks.push(phrase::CaseOneScenario.with("count", file_count as u64).text(lang));
    }
    Outcome::Scenario { text: scenario.to_text(), remarks }
}

/// Returns whether a batch that was added to an earlier diagnosis changes nothing in the report, and either has
/// `problems` or has no files at all.
fn is_addition_useless(evidence: &Evidence, first_new_file_index: usize, problems: &[String]) -> bool {
    let is_first_batch = first_new_file_index == 0;
    let adds_evidence = evidence.observations.iter().any(|observation| observation.source.file >= first_new_file_index);
    if is_first_batch || adds_evidence {
        return false;
    }

    // Refusing the batch would leave the earlier quorum, which a later status has put in doubt.
    if evidence.damaged_status.is_some_and(|status| status.file >= first_new_file_index) {
        return false;
    }

    let has_new_files = evidence.files.len() > first_new_file_index;
    !problems.is_empty() || !has_new_files
}

/// Describes the errors in the files at index `first_file_index` and later.
fn describe_problems(input: &Reading, first_file_index: usize, lang: Lang) -> Vec<String> {
    let files = &input.evidence.files[first_file_index..];
    // If no evidence remains, include errors in earlier files too. This happens when a new file is from another
    // cluster, which causes all files to be refused.
    let should_report =
        |(file, _): &&(String, monscope_core::DocError)| input.evidence.is_empty() || files.contains(file);
    let problems: Vec<_> = input.problems.iter().filter(should_report).cloned().collect();

    match files {
        // The errors of a single new file do not need its name.
        [only_file] if problems.iter().all(|(file, _)| file == only_file) => {
            problems.iter().map(|(_, error)| error.text(lang)).collect()
        }
        _ => file_warnings(&problems, lang),
    }
}

fn build_case(
    mut input: Reading,
    warnings: Vec<String>,
    lang: Lang,
    load_guide: impl Fn(Phrase) -> Vec<Block>,
) -> Case {
    let build_reports = |input: &Reading| full_reports(input, &Options::new(&input.evidence, lang), Method::ALL);
    let reports = build_reports(&input);
    let report = &reports[0];

    // A diagnosis reads the whole input, so its evidence is anonymized in place, and then restored.
    let named_evidence = input.evidence.clone();
    let mut real_names = input.evidence.anonymize();
    let anonymous_reports = build_reports(&input);
    let anonymous_evidence = std::mem::replace(&mut input.evidence, named_evidence);

    let parts = CaseParts::new(&input, report, lang);
    let anonymous_parts = parts.anonymized(anonymous_evidence, &mut real_names);
    let mut anonymous_variant = anonymous_parts.into_variant(&input.run, &anonymous_reports, lang);
    let mut named_variant = parts.into_variant(&input.run, &reports, lang);
    named_variant.private.real_names = real_names;

    // The warnings can contain real names, so the anonymized variant says only that there are some.
    named_variant.warnings = list_warnings(&input, warnings, lang);
    if !named_variant.warnings.is_empty() {
        anonymous_variant.warnings.push(lang.owned(phrase::CaseIncomplete));
    }

    let guides = applicable_guides(report).map(|title| Guide { title: lang.owned(title), blocks: load_guide(title) });
    Case {
        method: input.evidence.install.method,
        named: named_variant,
        anonymous: anonymous_variant,
        guides: guides.into(),
    }
}

/// Returns the session's warnings, followed by those about the contents of the files.
fn list_warnings(input: &Reading, session_warnings: Vec<String>, lang: Lang) -> Vec<String> {
    let mut warnings = [session_warnings, file_warnings(&input.problems, lang)].concat();

    // Add the log parser's remarks, except for files that already have a warning in `input.problems`.
    for remark in &input.run.remarks {
        let Some(file) = remark.value("file") else { continue };
        if input.problems.iter().all(|(problem_file, _)| *file != problem_file.into()) {
            warnings.push(remark.text(lang));
        }
    }

    if has_unrelated_monitors(&input.evidence) {
        warnings.push(lang.owned(phrase::CaseMixed));
    }
    warnings
}

/// Returns the scenario that was imported from Ceph output, if it can be offered as a simulation.
fn imported_scenario<'a>(input: &'a Reading, report: &Report) -> Option<&'a Scenario> {
    let scenario = &input.cluster.as_ref().ok()?.scenario;
    // Don't offer a simulation if the inputs disagree about the quorum, because it could match only one of them.
    if report.quorum.has_conflict || report.quorum.is_status_in_doubt {
        return None;
    }

    let has_logs_without_status = !input.run.is_empty() && !input.evidence.has_status();
    if scenario.origin == Origin::Written || has_logs_without_status {
        return None;
    }
    Some(scenario)
}

/// The parts of a case that contain real names and can be anonymized.
struct CaseParts {
    evidence: Evidence,
    timeline: Option<Recording>,
    /// The scenario imported from status output.
    imported_scenario: Option<Scenario>,
    log_scenario: Option<Scenario>,
    is_anonymous: bool,
}

impl CaseParts {
    fn new(input: &Reading, report: &Report, lang: Lang) -> Self {
        let log_run = &input.run;
        // If there is status output, show a timeline only for logs that contain an election. Otherwise the status is
        // more informative.
        let prefers_status = input.evidence.has_status() && log_run.elections.is_empty();
        let has_timeline = !log_run.is_empty() && !log_run.members().is_empty() && !prefers_status;

        Self {
            evidence: input.evidence.clone(),
            timeline: has_timeline.then(|| recording::from_log_run(log_run, lang)),
            imported_scenario: imported_scenario(input, report).cloned(),
            log_scenario: if has_timeline { scenario_from_logs(input, lang) } else { None },
            is_anonymous: false,
        }
    }

    /// Returns an anonymized copy that uses `evidence`, which must already be anonymized.
    ///
    /// A monitor's placeholder depends on its index in `real_names`. Monitors that are not listed there are appended.
    fn anonymized(&self, evidence: Evidence, real_names: &mut Vec<String>) -> Self {
        self.add_missing_names(real_names);
        let anonymize = |scenario: &Scenario| with_placeholders(scenario, real_names);

        let mut timeline = self.timeline.clone();
        if let Some(timeline) = &mut timeline {
            timeline.anonymize(|name| placeholder_for(name, real_names));
        }
        let imported_scenario = self.imported_scenario.as_ref().map(anonymize);
        // Keep this title, which `scenario_from_logs` generated without any names.
        let log_scenario = self
            .log_scenario
            .as_ref()
            .map(|scenario| Scenario { title: scenario.title.clone(), ..anonymize(scenario) });

        Self { evidence, timeline, imported_scenario, log_scenario, is_anonymous: true }
    }

    fn add_missing_names(&self, real_names: &mut Vec<String>) {
        let scenarios = self.imported_scenario.iter().chain(&self.log_scenario);
        let simulated_names = scenarios.flat_map(|scenario| &scenario.monitors).map(|monitor| &monitor.name);
        for name in self.timeline.iter().flat_map(|timeline| timeline.names()).chain(simulated_names) {
            add_real_name(real_names, name);
        }
    }

    /// Builds the named or anonymized version of the case. `reports` has one report per deployment method, and these
    /// differ only in their suggested steps.
    fn into_variant(self, log_run: &Run, reports: &[Report; Method::ALL.len()], lang: Lang) -> Variant {
        let first_report = &reports[0];
        let Self { evidence, timeline, imported_scenario, log_scenario, is_anonymous } = self;

        let context = ReportContext { log_run, recording: timeline.as_ref(), has_status: evidence.has_status() };
        let mut options = Options::new(&evidence, lang);
        let reports = reports.each_ref().map(|report| {
            options.install.method = report.install;
            CaseReport::new(report, &context, &options)
        });
        let recording = recording::from_case(timeline, first_report, &evidence, lang);

        let mut simulations = match &imported_scenario {
            Some(scenario) => simulations::from_status(scenario, first_report, lang),
            None => Vec::new(),
        };
        if let Some(scenario) = &log_scenario {
            simulations.push(Simulation::from_logs(scenario, lang));
        }
        let assumptions = match &imported_scenario {
            Some(scenario) if !is_anonymous => list_assumptions(scenario, lang),
            _ => Vec::new(),
        };

        Variant {
            summary: summarize_input(&read_files(&evidence, log_run), log_run, lang),
            warnings: Vec::new(),
            reports,
            recording,
            scenario: imported_scenario.as_ref().or(log_scenario.as_ref()).map(Scenario::to_text),
            keys: imported_scenario.iter().chain(&log_scenario).map(cluster_key).collect(),
            simulations,
            assumptions,
            private: PrivateData { namespace: options.install.namespace, ..PrivateData::default() },
        }
    }
}

fn scenario_from_logs(input: &Reading, lang: Lang) -> Option<Scenario> {
    let mut scenario = replay_scenario(&input.run)?;
    // Status output can show the strategy and the release, which logs rarely do.
    if let Ok(status) = &input.cluster
        && status.is_status()
        && [status.scenario.edition, scenario.edition] == [Edition::Modern; 2]
    {
        scenario.min_release = input.run.logged_release().or(status.scenario.min_release);
        if status.scenario.strategy == Strategy::Connectivity {
            scenario.strategy = Strategy::Connectivity;
        }
    }

    scenario.title = phrase::LogsLikeThis.with("mons", scenario.monitors.len() as u64).text(lang);
    Some(scenario)
}

/// Returns the names of the files that were read, at least in part.
fn read_files(evidence: &Evidence, log_run: &Run) -> Vec<String> {
    let mut is_read = vec![true; evidence.files.len()];
    for &index in &evidence.unread_files {
        is_read[index] = log_run.files.get(index).is_some_and(|file| file.entries > 0);
    }
    for observation in &evidence.observations {
        is_read[observation.source.file] = true;
    }

    let files = evidence.files.iter().zip(is_read);
    files.filter(|(_, is_read)| *is_read).map(|(name, _)| name.clone()).collect()
}

fn summarize_input(files: &[String], log_run: &Run, lang: Lang) -> String {
    let files_text = match files.len() {
        ..=MAX_NAMED_FILES => lang.list(files),
        count => phrase::CaseFileCount.with("count", count as u64).text(lang),
    };
    let summary = match (log_run.from, log_run.to) {
        (Some(from), Some(to)) if !log_run.is_empty() => {
            let line_count: u64 = log_run.files.iter().map(|file| file.lines).sum();
            let format_time = |at: Instant| if from.date() == to.date() { at.time_of_day() } else { at.date() };
            phrase::CaseReadLogs.with("lines", line_count).with("from", format_time(from)).with("to", format_time(to))
        }
        _ => phrase::CaseRead.into(),
    };
    summary.with("files", files_text).text(lang)
}

/// Lists the ways in which the simulated cluster may differ from the real one.
fn list_assumptions(scenario: &Scenario, lang: Lang) -> Vec<String> {
    let mut remarks = scenario.import_remarks.clone();
    if let Origin::Ceph { leader: ReportedLeader::Mon(observed_leader), .. } = scenario.origin
        && let Some((_, simulated_leader)) = match_imported_status(&mut scenario.clone())
        && observed_leader != simulated_leader
    {
        let [observed_name, simulated_name] =
            [observed_leader, simulated_leader].map(|mon| format!("mon.{}", scenario.monitors[mon.index()].name));
        remarks.push(phrase::GivenLed.with("led", observed_name).with("leads", simulated_name));
    }
    remarks.iter().map(|remark| remark.text(lang)).collect()
}
