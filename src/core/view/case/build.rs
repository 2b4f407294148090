//! Reads input files into a troubleshooting case or a scenario, or reports why they cannot be used.

use super::private::PrivateData;
use super::report::{CaseReport, ReportContext};
use super::simulations::{self, Simulation, cluster_key};
use super::{Block, Case, Guide, Outcome, Variant};
use crate::diagnosis::observed::has_unrelated_monitors;
use crate::diagnosis::report::full_reports;
use crate::diagnosis::{Method, Options, Report};
use crate::experiment::as_printed;
use crate::input::anonymize::format_name_mapping;
use crate::input::logs::{Run, like_this};
use crate::input::reader::Reading;
use crate::input::warnings::file_warnings;
use crate::input::{Assumed, Evidence, Reader, Window};
use crate::scenario::{Led, Origin, Scenario, placeholder_name};
use crate::text::{Lang, Phrase, Said};
use crate::view::Recording;
use crate::view::diagnosis::applicable_guides;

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
    /// Creates a session. `year` is assumed for timestamps that have none.
    pub fn new(year: i64, lang: Lang) -> Self {
        let mut reader = Reader::new(Assumed { year, zone: 0 }, Window::default());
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
    pub fn warn(&mut self, warning: impl Into<Said>) {
        self.warnings.push(warning.into().text(self.lang));
    }

    /// Diagnoses the files that were read. `load_guide` returns the troubleshooting guide with the given title.
    pub fn finish(self, load_guide: impl Fn(Phrase) -> Vec<Block>) -> Outcome {
        let Self { mut reader, lang, first_new_file_index, mut warnings } = self;
        let masked_files = reader.take_masked_copy();
        let input = reader.into_reading();
        let has_no_ceph_data = input.evidence.is_empty() && input.run.is_empty();
        if let Some(document) = input
            .cluster
            .as_ref()
            .ok()
            .filter(|document| has_no_ceph_data && document.scenario.origin == Origin::Written)
        {
            let mut remarks: Vec<String> =
                document.scenario.import_remarks.iter().map(|remark| remark.text(lang)).collect();
            if input.evidence.files.len() > 1 {
                remarks.push(Phrase::CaseOneScenario.with("count", input.evidence.files.len() as u64).text(lang));
            }
            return Outcome::Scenario { text: document.scenario.to_text(), remarks };
        }
        let adds_evidence =
            input.evidence.observations.iter().any(|observation| observation.source.file >= first_new_file_index);
        let problems = describe_problems(&input, first_new_file_index, lang);
        let has_new_files = input.evidence.files.len() > first_new_file_index;
        if has_no_ceph_data || first_new_file_index > 0 && !adds_evidence && (!problems.is_empty() || !has_new_files) {
            warnings.extend(problems);
            if warnings.is_empty() {
                warnings.push(lang.owned(Phrase::RecordedNothing));
            }
            return Outcome::Refused(warnings);
        }
        let mut case = build_case(input, warnings, lang, load_guide);
        case.named.private.masked_files = masked_files;
        Outcome::Case(Box::new(case))
    }
}

/// Describes the errors in the files at index `first_file_index` and later.
fn describe_problems(input: &Reading, first_file_index: usize, lang: Lang) -> Vec<String> {
    let files = &input.evidence.files[first_file_index..];
    // If no evidence remains, include errors in earlier files too. This happens when a new file is from another
    // cluster, which causes all files to be refused.
    let should_report = |(file, _): &&(String, crate::DocError)| input.evidence.is_empty() || files.contains(file);
    let problems: Vec<_> = input.problems.iter().filter(should_report).cloned().collect();
    match files {
        [only_file] if problems.iter().all(|(file, _)| file == only_file) => {
            problems.iter().map(|problem| problem.1.text(lang)).collect()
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
    let diagnose = |input: &Reading| full_reports(input, &Options::new(&input.evidence, lang), Method::ALL);
    let reports = diagnose(&input);
    let report = &reports[0];
    let mut evidence = input.evidence.clone();
    let mut real_names = input.evidence.anonymize();
    let anonymous_reports = diagnose(&input);
    std::mem::swap(&mut evidence, &mut input.evidence);
    let log_run = &input.run;
    let has_status = input.evidence.has_status();
    // If there is status output, show a timeline only for logs that contain an election. Otherwise the status is more
    // informative.
    let has_timeline =
        !log_run.is_empty() && !log_run.members().is_empty() && (!has_status || !log_run.elections.is_empty());
    // Don't offer a simulation if the inputs disagree about the quorum, because it could match only one of them.
    let imported_scenario = input
        .cluster
        .as_ref()
        .ok()
        .map(|document| &document.scenario)
        .filter(|_| !report.quorum.has_conflict && !report.quorum.is_status_in_doubt);
    let imported_scenario =
        imported_scenario.filter(|scenario| scenario.origin != Origin::Written && (has_status || log_run.is_empty()));
    let parts = CaseParts {
        evidence: input.evidence.clone(),
        timeline: has_timeline.then(|| Recording::from_log_run(log_run, lang)),
        imported_scenario: imported_scenario.cloned(),
        log_scenario: has_timeline.then(|| scenario_from_logs(log_run, lang)).flatten(),
        is_anonymous: false,
    };
    let mut anonymous_variant =
        parts.anonymized(evidence, &mut real_names).into_variant(log_run, &anonymous_reports, lang);
    let mut named_variant = parts.into_variant(log_run, &reports, lang);
    named_variant.private.real_names = format_name_mapping(&real_names);
    named_variant.warnings = [warnings, file_warnings(&input.problems, lang)].concat();
    // Add the log parser's remarks, except for files that already have a warning in `input.problems`.
    let is_for_unreported_file = |remark: &&Said| {
        remark
            .value("file")
            .is_some_and(|file| input.problems.iter().all(|(problem_file, _)| *file != problem_file.into()))
    };
    named_variant
        .warnings
        .extend(log_run.remarks.iter().filter(is_for_unreported_file).map(|remark| remark.text(lang)));
    named_variant.warnings.extend(has_unrelated_monitors(&input.evidence).then(|| lang.owned(Phrase::CaseMixed)));
    anonymous_variant.warnings.extend((!named_variant.warnings.is_empty()).then(|| lang.owned(Phrase::CaseIncomplete)));
    let guides = applicable_guides(report).map(|title| Guide { title: lang.owned(title), blocks: load_guide(title) });
    Case {
        method: input.evidence.install.method,
        named: named_variant,
        anonymous: anonymous_variant,
        guides: guides.into(),
    }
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
    /// Returns an anonymized copy that uses `evidence`, which must already be anonymized.
    ///
    /// A monitor's placeholder depends on its index in `real_names`. Monitors that are not listed there are appended.
    fn anonymized(&self, evidence: Evidence, real_names: &mut Vec<String>) -> Self {
        let scenarios = self.imported_scenario.iter().chain(&self.log_scenario);
        let simulated_names = scenarios.flat_map(|scenario| &scenario.monitors).map(|monitor| &monitor.name);
        for name in self.timeline.iter().flat_map(|timeline| timeline.names()).chain(simulated_names) {
            // Skip numeric names: they are ranks, which logs use for unnamed monitors, and need no anonymizing.
            if !real_names.contains(name) && name.parse::<u8>().is_err() {
                real_names.push(name.clone());
            }
        }
        let to_placeholder = |name: &str| {
            let index = real_names.iter().position(|real_name| real_name == name);
            index.map_or(name.to_owned(), |index| placeholder_name(index, real_names))
        };
        let anonymize = |scenario: &Scenario| {
            let mut anonymous_scenario = scenario.without_names();
            anonymous_scenario
                .monitors
                .iter_mut()
                .zip(&scenario.monitors)
                .for_each(|(monitor, original)| monitor.name = to_placeholder(&original.name));
            anonymous_scenario
        };
        let mut timeline = self.timeline.clone();
        timeline.iter_mut().for_each(|timeline| timeline.anonymize(to_placeholder));
        let imported_scenario = self.imported_scenario.as_ref().map(anonymize);
        // Keep this title, which `scenario_from_logs` generated without any names.
        let log_scenario = self
            .log_scenario
            .as_ref()
            .map(|scenario| Scenario { title: scenario.title.clone(), ..anonymize(scenario) });
        Self { evidence, timeline, imported_scenario, log_scenario, is_anonymous: true }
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
        let recording = Recording::from_case(timeline, first_report, &evidence, lang);
        let status_simulations =
            imported_scenario.iter().flat_map(|scenario| simulations::from_status(scenario, first_report, lang));
        Variant {
            summary: summarize_input(&evidence.files, log_run, lang),
            warnings: Vec::new(),
            reports,
            recording,
            scenario: imported_scenario.as_ref().or(log_scenario.as_ref()).map(Scenario::to_text),
            keys: imported_scenario.iter().chain(&log_scenario).map(cluster_key).collect(),
            simulations: status_simulations
                .chain(log_scenario.iter().map(|scenario| Simulation::from_logs(scenario, lang)))
                .collect(),
            assumptions: imported_scenario
                .iter()
                .filter(|_| !is_anonymous)
                .flat_map(|scenario| list_assumptions(scenario, lang))
                .collect(),
            private: PrivateData { namespace: options.install.namespace, ..PrivateData::default() },
        }
    }
}

fn scenario_from_logs(log_run: &Run, lang: Lang) -> Option<Scenario> {
    let mut scenario = like_this(log_run)?;
    scenario.title = Phrase::LogsLikeThis.with("mons", scenario.monitors.len() as u64).text(lang);
    Some(scenario)
}

fn summarize_input(files: &[String], log_run: &Run, lang: Lang) -> String {
    let files_text = match files.len() {
        ..=MAX_NAMED_FILES => lang.list(files),
        count => Phrase::CaseFileCount.with("count", count as u64).text(lang),
    };
    let summary = match log_run.from.zip(log_run.to).filter(|_| !log_run.is_empty()) {
        Some((from, to)) => {
            let line_count: u64 = log_run.files.iter().map(|file| file.lines).sum();
            let format_time =
                |at: crate::input::Instant| if from.date() == to.date() { at.time_of_day() } else { at.date() };
            Phrase::CaseReadLogs.with("lines", line_count).with("from", format_time(from)).with("to", format_time(to))
        }
        None => Phrase::CaseRead.into(),
    };
    summary.with("files", files_text).text(lang)
}

/// Lists the ways in which the simulated cluster may differ from the real one.
fn list_assumptions(scenario: &Scenario, lang: Lang) -> Vec<String> {
    let mut remarks = scenario.import_remarks.clone();
    if let Origin::Ceph { led: Led::Mon(observed_leader), .. } = scenario.origin
        && let Some((_, simulated_leader)) = as_printed(&mut scenario.clone())
        && observed_leader != simulated_leader
    {
        let [observed_name, simulated_name] =
            [observed_leader, simulated_leader].map(|mon| format!("mon.{}", scenario.monitors[mon.index()].name));
        remarks.push(Phrase::GivenLed.with("led", observed_name).with("leads", simulated_name));
    }
    remarks.iter().map(|remark| remark.text(lang)).collect()
}
