//! Passes each line of each file to the parsers for logs and status output, and combines their results.

use std::collections::{BTreeMap, BTreeSet};

use super::decode::{Problem, Sink};
use super::document::{self, Document, FoundScenario};
use super::exported_page::ExportedPageFilter;
use super::file_names::{self, KnownNames};
use super::logs::parse::mentions::restore_at_sign;
use super::logs::parse::origin::{is_comment, is_heading};
use super::logs::{Assumed, LogReader, Run, Trouble, Window};
use super::masked_copy::MaskedCopy;
use super::observation::{Evidence, Fact, Observation, Period, Source, parse_rank_placeholder};
use super::own_report::ReportFilter;
use super::prose::is_lone_sentence;
use super::reader::{Progress, Reading};
use super::status::import::hint::with_advice;
use super::status::refusal::with_next_step;
use super::status::{Outputs, scenario_evidence};
use super::status_text::StatusText;
use super::watch::Watch;
use super::{clusters, detail, install, timeline};
use crate::scenario::{DocError, Place, Scenario};
use crate::shell::Method;
use crate::text::{Arg, Phrase, Said};

/// The number of lines at the start of each file that get two extra steps: detecting how Ceph was installed, and
/// restoring `@` characters that a mailing list archive replaced.
const HEAD_LINE_COUNT: u64 = 1_000;
/// Maximum length of a log line. Longer lines are assumed to be compact JSON.
const MAX_LOG_LINE_BYTES: usize = 8_192;

/// Accumulates observations and errors from the decoded lines of all input files.
#[derive(Default)]
pub(super) struct Collector {
    pub log_reader: LogReader,
    outputs: Outputs,
    /// The first file that is a scenario.
    scenario: Option<Scenario>,
    /// The error from the first text file that could not be parsed as a cluster.
    first_parse_error: Option<DocError>,
    time_window: Window,
    current_file: OpenFile,
    pub evidence: Evidence,
    rank_by_name: BTreeMap<String, u8>,
    /// Observations whose monitor is guessed from a file or host name. Kept only if that monitor is otherwise known.
    tentative_observations: Vec<Observation>,
    /// Observations from the output of commands that a report suggested. They are kept only if other evidence mentions
    /// their monitors.
    follow_up_observations: Vec<Observation>,
    /// The file index and guessed monitor name for each file whose monitor is known only from the file name.
    guessed_monitors: Vec<(usize, String)>,
    /// The indexes of empty files that are named after a `ceph` command. These suggest a lost quorum, because the
    /// command then times out without printing anything.
    empty_output_files: Vec<usize>,
    problems: Vec<(usize, DocError)>,
    /// Errors by file index, reported only if the file yields no observations and has no other problem.
    deferred_errors: Vec<(usize, DocError)>,
    ceph_log_files: Vec<usize>,
    exported_page_files: Vec<usize>,
    /// The `ceph -w` sessions, each with its file index.
    watches: Vec<(usize, Watch)>,
    has_container_log: bool,
    has_entry_in_window: bool,
    pub masked_copy: Option<MaskedCopy>,
    pub progress: Progress,
}

/// Parsing state for the file that is being read.
#[derive(Default)]
struct OpenFile {
    line_count: u64,
    timestamped_line_count: u64,
    /// Whether any line is nonempty. Whitespace counts, because it shows that the command responded rather than hung.
    has_output: bool,
    /// The number of lines that contain more than whitespace.
    text_line_count: u64,
    has_ceph_log: bool,
    is_other_daemon_log: bool,
    /// Whether the file belongs to monscope itself, or is an image. Both can quote Ceph's messages.
    is_skipped: bool,
    /// Whether the last log entry continues on the following lines.
    is_in_multiline_entry: bool,
    /// The lines that are not entries of a Ceph log.
    status_text: StatusText,
    report_filter: ReportFilter,
    exported_page: ExportedPageFilter,
}

impl OpenFile {
    const fn is_log(&self) -> bool {
        self.has_ceph_log || 2 * self.timestamped_line_count > self.line_count
    }
}

impl Sink for Collector {
    fn begin(&mut self, name: &str) {
        self.log_reader.begin_file(name);
        self.masked_copy.iter_mut().for_each(|copy| copy.begin_file(name));
        self.current_file = OpenFile {
            is_other_daemon_log: file_names::is_other_daemon_log(name),
            is_skipped: file_names::is_in_embed_folder(name),
            ..OpenFile::default()
        };
        self.evidence.files.push(name.to_owned());
    }

    fn key_masked(&mut self) {
        self.masked_copy.iter_mut().for_each(MaskedCopy::mark_key_found);
    }

    fn line(&mut self, line: &[u8]) {
        self.masked_copy.iter_mut().for_each(|copy| copy.line(line));
        let file = &mut self.current_file;
        self.progress.lines += 1;
        file.line_count += 1;
        file.has_output |= !line.is_empty();
        file.text_line_count += u64::from(!line.trim_ascii().is_empty());
        file.is_skipped |= file.line_count == 1 && line.starts_with(b"<svg ");
        if file.is_skipped || file.exported_page.should_skip(line) {
            return;
        }
        // Replace a skipped line with an empty one to preserve line numbers.
        let line = if file.report_filter.should_skip(file.line_count, line) { &[] } else { line };
        let mut restored_line = None;
        if file.line_count <= HEAD_LINE_COUNT && line.len() < MAX_LOG_LINE_BYTES {
            let text = String::from_utf8_lossy(line);
            install::detect(&text, &mut self.evidence.install);
            self.has_container_log |= install::is_container_line(&text);
            self.evidence.has_journal |= text.contains(" ceph-mon[") || text.contains(" systemd[1]: ");
            restored_line = restore_at_sign(&text);
        }
        let line = restored_line.as_ref().map_or(line, String::as_bytes);
        let entry = self.log_reader.parse_line(line);
        if file.is_other_daemon_log {
            return;
        }
        if let Some(entry) = entry.filter(|entry| entry.is_ceph_format) {
            self.has_entry_in_window |= self.time_window.contains(entry.at);
            self.evidence.is_outside_window = !self.has_entry_in_window;
        }
        match entry {
            Some(entry) if entry.is_ceph_format => {
                (file.has_ceph_log, file.is_in_multiline_entry) = (true, entry.message.ends_with(b":"))
            }
            None if file.is_in_multiline_entry && !is_heading(line) => file.is_in_multiline_entry = !line.is_empty(),
            _ => {
                file.is_in_multiline_entry &= entry.is_some();
                file.timestamped_line_count += u64::from(entry.is_some() && line.len() < MAX_LOG_LINE_BYTES);
                file.status_text.push(if is_comment(line) { b"#" } else { line }, file.line_count, file.is_log());
            }
        }
    }

    fn end(&mut self, problem: Option<Problem>) {
        let parsed_log = self.log_reader.end_file(problem.as_ref());
        if matches!(problem, Some(Problem::Unsupported(_))) {
            self.masked_copy.iter_mut().for_each(MaskedCopy::discard_file);
        }
        let mut file = std::mem::take(&mut self.current_file);
        let file_index = self.evidence.files.len().saturating_sub(1);
        if file.is_skipped {
            return self.problems.push((file_index, own_file_warning()));
        }
        let exported_scenario = file.exported_page.finish();
        let is_exported_page = matches!(exported_scenario, Some(Ok(_)));
        let name = self.evidence.files.last().cloned().unwrap_or_default();
        let file_name = file_names::parse(&name);
        self.guessed_monitors.extend(parsed_log.guessed_writer.map(|name| (file_index, name)));
        self.ceph_log_files.extend(file.has_ceph_log.then_some(file_index));
        self.rank_by_name.extend(parsed_log.ranks);
        self.watches.extend(parsed_log.watches.into_iter().map(|watch| (file_index, watch)));
        let mut file_observations = parsed_log.observations;

        let mut error = None;
        let mut is_partly_read = matches!(problem, Some(Problem::Truncated | Problem::Damaged));
        if let Some(Err(export_error)) = &exported_scenario {
            error = Some(export_error.clone());
        } else if file.status_text.is_too_long {
            error = Some(unusable_input_error(Phrase::GivenLong));
        } else if file.text_line_count > 0 && !file.is_other_daemon_log {
            let text = match exported_scenario {
                Some(Ok(text)) => document::mask_secret_keys(&text).unwrap_or(text),
                _ => file.status_text.take(),
            };
            install::detect(&text, &mut self.evidence.install);
            let (document, outputs) = document::find_or_derive_scenario(&text);
            let mut observations = outputs.observations(file_index);
            mark_socket_replies(&mut observations, &text);
            for mut observation in detail::observe_output(&text, file_index) {
                if matches!(observation.fact, Fact::StepResult(_)) {
                    observation.source.line = file.status_text.file_line(observation.source.line);
                    self.follow_up_observations.push(observation);
                } else {
                    observations.push(observation);
                }
            }
            match document {
                // Report the input as too long: lines were dropped, so the remaining text is not a complete document.
                _ if file.status_text.has_dropped_lines && outputs.is_empty() => {
                    error = Some(unusable_input_error(Phrase::InputLongText))
                }
                Ok(FoundScenario::Written(_)) if is_lone_sentence(&text) => {
                    error = Some(unusable_input_error(Phrase::InputUnknownLine.with("count", 1_u64)));
                }
                Ok(FoundScenario::Written(scenario)) => {
                    observations = scenario_evidence::scenario_observations(&scenario);
                    observations.iter_mut().for_each(|observation| observation.source.file = file_index);
                    if is_exported_page {
                        self.exported_page_files.push(file_index);
                    } else if !observations.is_empty() {
                        self.evidence.gap = Some(Phrase::ToleranceNoEvidence);
                    }
                    error = Some(unusable_input_error(Phrase::InputScenario));
                    self.scenario.get_or_insert(scenario);
                    // Discard anything parsed as a log message, because a scenario's notes may merely quote Ceph's
                    // messages.
                    file_observations.clear();
                }
                Ok(FoundScenario::Derived(_)) => {}
                Err(parse_error) => {
                    self.first_parse_error.get_or_insert_with(|| parse_error.clone());
                    // Do not describe a log by its keywords, because it can quote anything.
                    let is_unrecognized =
                        file.is_log() && outputs.is_empty() || parse_error.said.contains(Phrase::GivenNothing);
                    let phrase =
                        if file.text_line_count == 1 { Phrase::InputUnknownLine } else { Phrase::InputUnknownLines };
                    let refusal = unusable_input_error(phrase.with("count", file.text_line_count));
                    error = Some(if is_unrecognized {
                        refusal
                    } else if outputs.is_empty() && document::only_resembles_scenario(&text) {
                        DocError::new(Place::NOWHERE, with_advice(Phrase::PrintedNeither.into()))
                    } else {
                        parse_error
                    });
                }
            }
            for (phrase, line) in
                outputs.ignored_output_warnings().filter(|_| !file_observations.is_empty() || !observations.is_empty())
            {
                let warning = phrase.with("line", file.status_text.file_line(line));
                self.problems.push((file_index, DocError::new(Place::NOWHERE, warning)));
            }
            is_partly_read |= outputs.ignored_output_warnings().next().is_some();
            self.outputs.append(outputs);
            file_observations.extend(observations.into_iter().map(|mut observation| {
                observation.source.line = file.status_text.file_line(observation.source.line);
                observation
            }));
        }
        if let Some(host) = parsed_log.host {
            let unnamed_observations = file_observations.iter().filter(|observation| observation.monitors == [""]);
            self.tentative_observations.extend(
                unnamed_observations
                    .map(|observation| Observation { monitors: vec![host.clone()], ..observation.clone() }),
            );
        }
        let is_log = file_name.as_ref().is_some_and(|file_name| file_name.is_log) || file.has_ceph_log;
        let is_empty_output = !file.has_output && !is_log && problem.is_none() && !file_names::is_standard_error(&name);
        if let Some(file_name) = file_name.filter(|_| !is_log && problem.is_none()) {
            let monitors = vec![file_name.monitor.to_owned()];
            if is_empty_output {
                let source = Source { file: file_index, ..Source::default() };
                let destination = if file_name.is_explicit_monitor {
                    &mut file_observations
                } else {
                    &mut self.tentative_observations
                };
                destination.push(Observation::new(Fact::NoAnswer, monitors.clone(), source));
            }
            let unnamed_observations = file_observations
                .iter()
                .filter(|observation| observation.monitors == [""] && !file_name.is_explicit_monitor);
            self.tentative_observations.extend(
                unnamed_observations
                    .map(|observation| Observation { monitors: monitors.clone(), ..observation.clone() }),
            );
        }
        self.empty_output_files
            .extend((is_empty_output && file_names::is_cluster_command_output(&name)).then_some(file_index));
        if is_partly_read && !file.is_other_daemon_log {
            self.evidence.gap = Some(Phrase::TolerancePartlyRead);
        }
        let problem = problem.map(|problem| match problem {
            Problem::Unsupported(message) => message,
            Problem::Truncated => Phrase::InputTruncated.into(),
            Problem::Damaged => Phrase::InputDamaged.into(),
        });
        // Report an empty file as an error unless it is a log, because log rotation leaves empty logs.
        let error =
            if file.text_line_count > 0 || is_log { error } else { Some(unusable_input_error(Phrase::GivenEmpty)) };
        match problem.or(file.report_filter.first_line_number.map(|line| Phrase::InputOwnReport.with("line", line))) {
            Some(message) => self.problems.push((file_index, DocError::new(Place::NOWHERE, message))),
            None => self.deferred_errors.extend(error.map(|error| (file_index, error))),
        }
        self.evidence.observations.append(&mut file_observations);
    }
}

impl Collector {
    pub fn new(time_defaults: Assumed, time_window: Window) -> Self {
        Self { log_reader: LogReader::new(time_defaults, time_window), time_window, ..Self::default() }
    }

    /// Skips the exported web pages. A page that is the only file is read like its scenario.
    fn skip_exported_pages(&mut self) {
        let Evidence { files, observations, gap, .. } = &mut self.evidence;
        if files.len() > 1 {
            observations.retain(|observation| !self.exported_page_files.contains(&observation.source.file));
            self.problems.extend(self.exported_page_files.iter().map(|file| (*file, own_file_warning())));
        } else if !self.exported_page_files.is_empty() && !observations.is_empty() {
            *gap = Some(Phrase::ToleranceNoEvidence);
        }
    }

    pub fn finish(mut self) -> Reading {
        self.skip_exported_pages();
        if self.has_container_log && self.evidence.install.method == Method::Packages {
            // Tell the two container deployments apart by monitor names: Rook uses letters, and cephadm uses host
            // names.
            let is_host_name = |name: &String| name.len() > 2 && parse_rank_placeholder(name).is_none();
            let has_host_names =
                self.evidence.observations.iter().flat_map(|observation| &observation.monitors).any(is_host_name);
            self.evidence.install.method = if has_host_names { Method::Cephadm } else { Method::Rook };
        }
        let Self {
            log_reader,
            outputs: status_outputs,
            scenario,
            first_parse_error,
            mut evidence,
            mut rank_by_name,
            tentative_observations,
            mut follow_up_observations,
            guessed_monitors,
            empty_output_files,
            mut problems,
            deferred_errors,
            ..
        } = self;
        let mut log_run = log_reader.finish();
        let observations = &mut evidence.observations;
        for observation in observations.iter_mut() {
            let Source { file, line, .. } = observation.source;
            observation.period = observation.period.map(|period| {
                let clock_correction = log_run.corrected_time(file, line, period.last).since(period.last);
                Period { first: period.first.plus(clock_correction), last: period.last.plus(clock_correction) }
            });
        }
        let known_names = KnownNames::new(observations, &guessed_monitors);
        observations.extend(timeline::log_observations(&log_run));
        for (file, guessed_name) in &guessed_monitors {
            let name = known_names.resolve(guessed_name);
            if name == Some(guessed_name) {
                continue;
            }
            if name.is_none()
                && observations
                    .iter()
                    .any(|observation| observation.source.file == *file && observation.is_about(guessed_name))
            {
                problems.push((*file, DocError::new(Place::NOWHERE, Phrase::InputUnknownName)));
            }
            file_names::reassign_monitor(observations, *file, guessed_name, name);
            for monitor in log_run.monitors.iter_mut().filter(|monitor| monitor.name == *guessed_name) {
                name.unwrap_or("?").clone_into(&mut monitor.name);
            }
        }
        // Ignore a single empty file whose name matches no monitor, because it may be unrelated. Keep several, because
        // they are probably the output of unresponsive monitors, named by host.
        let is_unnamed_no_answer =
            |observation: &Observation| observation.fact == Fact::NoAnswer && observation.monitors == [""];
        if observations.iter().filter(|observation| is_unnamed_no_answer(observation)).count() == 1 {
            observations.retain(|observation| !is_unnamed_no_answer(observation));
        }
        let no_answer_observation =
            |file| Observation::new(Fact::NoAnswer, Vec::new(), Source { file, ..Source::default() });
        observations.extend(empty_output_files.into_iter().map(no_answer_observation));
        for mut observation in tentative_observations {
            let name = known_names.resolve(&observation.monitors[0]).unwrap_or(&observation.monitors[0]).to_owned();
            let mentions_monitor = |observation: &Observation| {
                observation.is_about(&name) || observation.monmap().is_some_and(|monmap| monmap.member(&name).is_some())
            };
            if observations.iter().any(mentions_monitor) {
                observation.monitors[0] = name;
                observations.retain(|existing| existing.source != observation.source);
                observations.push(observation);
            }
        }
        let logged_ranks = log_run
            .monitors
            .iter()
            .enumerate()
            .filter_map(|(index, monitor)| Some((timeline::monitor_name(&log_run, index), monitor.rank?)));
        rank_by_name.extend(logged_ranks.filter(|(name, _)| parse_rank_placeholder(name).is_none()));
        evidence.unranked_monitors = resolve_ranks(observations, &mut log_run, &rank_by_name);
        let names: BTreeSet<&String> = observations.iter().flat_map(|observation| &observation.monitors).collect();
        follow_up_observations
            .retain(|observation| !names.is_empty() && observation.monitors.iter().all(|name| names.contains(name)));
        observations.append(&mut follow_up_observations);
        for (file, watch) in &self.watches {
            watch.date_status(*file, observations, &log_run);
        }

        let understood = observations.iter().filter(|observation| !observation.is_unknown_warning());
        let mut handled_files: BTreeSet<usize> = understood.map(|observation| observation.source.file).collect();
        if handled_files.is_empty() {
            observations.clear();
        }
        handled_files.extend(problems.iter().map(|(file, _)| *file));
        // A log may have only routine lines, or none in the requested period.
        if !handled_files.is_empty() || evidence.is_outside_window || !log_run.is_empty() {
            handled_files.extend(self.ceph_log_files);
        }
        problems.extend(deferred_errors.into_iter().filter(|(file, _)| !handled_files.contains(file)));
        problems.sort_by_key(|(file, _)| *file);
        // Drop the "not a log" remark for files that were used as status output.
        let is_status_file = |file: &usize| {
            log_run.files[*file].trouble == Some(Trouble::NoLog)
                && observations.iter().any(|observation| observation.source.file == *file)
        };
        let status_file_names: Vec<Arg> =
            (0..log_run.files.len()).filter(is_status_file).map(|file| Arg::from(&log_run.files[file].name)).collect();
        log_run.remarks.retain(|remark| remark.value("file").is_none_or(|file| !status_file_names.contains(file)));

        let problems: Vec<_> =
            problems.into_iter().map(|(file, error)| (evidence.files[file].clone(), error)).collect();
        let derived_document = status_outputs.merge().ok().map(|scenario| Document { scenario, status_outputs });
        let cluster = derived_document.or(scenario.map(Document::from_scenario)).ok_or_else(|| {
            first_parse_error
                .or_else(|| Some(problems.first()?.1.clone()))
                .unwrap_or_else(|| unusable_input_error(Phrase::GivenNothing))
        });
        match clusters::find_conflicting_files(&evidence) {
            Some(files) => reject_mixed_clusters(evidence.files, files),
            None => Reading { evidence, run: log_run, cluster, problems },
        }
    }
}

/// Returns an empty result with an error that names two files from different clusters. Their logs are already merged,
/// so none of the input can be used.
fn reject_mixed_clusters(files: Vec<String>, [first_file, second_file]: [usize; 2]) -> Reading {
    let error = DocError::new(Place::NOWHERE, Phrase::InputTwoClusters.with("other", &files[first_file]));
    let mut log_run = LogReader::default().finish();
    log_run.remarks.push(Phrase::LogsUnsupported.with("file", &files[second_file]).with("why", error.said.clone()));
    Reading {
        problems: vec![(files[second_file].clone(), error.clone())],
        cluster: Err(error),
        run: log_run,
        evidence: Evidence { files, ..Evidence::default() },
    }
}

/// Marks the quorums that came from an admin socket. For `quorum_status`, only the pasted command shows that.
fn mark_socket_replies(observations: &mut [Observation], text: &str) {
    let commands: BTreeMap<u64, &str> = (1..).zip(text.lines()).filter(|(_, line)| line.contains("ceph ")).collect();
    for Observation { fact, reporter, source, .. } in observations {
        if let Fact::Quorum(quorum) = fact {
            let command = commands.range(..=source.line).next_back().map_or("", |(_, command)| command);
            quorum.is_from_socket = reporter.is_some() && !command.contains(" tell ")
                || command.contains("daemon") && command.contains("quorum_status");
        }
    }
}

fn own_file_warning() -> DocError {
    DocError::new(Place::NOWHERE, Phrase::InputOwnFile)
}

fn unusable_input_error(reason: impl Into<Said>) -> DocError {
    DocError::new(Place::NOWHERE, with_next_step(reason))
}

/// Replaces rank placeholders with monitor names, where a log or a monmap shows which monitor has the rank. Returns
/// the names whose rank is unknown.
fn resolve_ranks(
    observations: &mut [Observation],
    log_run: &mut Run,
    rank_by_name: &BTreeMap<String, u8>,
) -> Vec<String> {
    let monmaps = observations.iter().filter_map(Observation::monmap).filter(|monmap| monmap.is_in_rank_order);
    let monmap = monmaps.max_by_key(|monmap| (monmap.epoch, monmap.members.len())).cloned().unwrap_or_default();
    let name_of = |rank: usize| {
        let mut names_with_rank =
            rank_by_name.iter().filter(|(_, known_rank)| usize::from(**known_rank) == rank).map(|(name, _)| name);
        let unique_name = names_with_rank.next().filter(|_| names_with_rank.next().is_none());
        unique_name.or_else(|| monmap.members.get(rank).map(|member| &member.name)).cloned()
    };
    for index in 0..log_run.monitors.len() {
        let name = parse_rank_placeholder(&timeline::monitor_name(log_run, index)).and_then(name_of);
        if let Some(name) = name.filter(|name| log_run.monitors.iter().all(|monitor| monitor.name != *name)) {
            log_run.monitors[index].name = name;
        }
    }
    let mut unranked_names = BTreeSet::new();
    for observation in observations {
        observation.rename(&mut |name| match parse_rank_placeholder(name) {
            Some(rank) => name_of(rank).into_iter().for_each(|resolved_name| *name = resolved_name),
            None if name.is_empty() || rank_by_name.contains_key(name) || monmap.member(name).is_some() => {}
            None => _ = unranked_names.insert(name.clone()),
        });
    }
    unranked_names.into_iter().collect()
}
