//! Ends a file: parses the text that is not a log, attributes observations to monitors, and records the file's errors.

use std::collections::BTreeMap;

use monscope_core::input::document::{self, FoundScenario};
use monscope_core::input::scenario_text::is_lone_sentence;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::syntax::{DocError, Position};
use monscope_core::status_import::Outputs;
use monscope_core::status_import::cluster::ClusterView;
use monscope_core::status_import::listing::hint::with_advice;
use monscope_core::status_import::observation::Source;
use monscope_core::status_import::wrapping::complete_name;
use monscope_core::text::LocalizedText;

use super::{Collector, OpenFile, own_file_warning, unusable_input_error};
use crate::evidence::file_names::FileNameHints;
use crate::evidence::observation::{Fact, Message, Observation};
use crate::evidence::{detail, file_names, install, scenario_evidence};
use crate::files::Problem;
use crate::files::encoding::error_in_exported_scenario;
use crate::phrase;

/// What has been found in the file that is ending.
struct FileResult {
    index: usize,
    observations: Vec<Observation>,
    /// The error to report if the file turns out to be of no use.
    error: Option<DocError>,
}

impl Collector {
    pub(super) fn end_file(&mut self, problem: Option<Problem>) {
        let parsed_log = self.log_reader.end_file(problem.as_ref());
        if let Some(copy) = &mut self.masked_copy {
            copy.set_problem(problem.as_ref());
        }

        let mut file = std::mem::take(&mut self.current_file);
        let index = self.evidence.files.len().saturating_sub(1);
        if file.is_skipped {
            self.problems.push((index, own_file_warning()));
            return;
        }

        if let Some(name) = parsed_log.guessed_writer {
            self.guessed_monitors.push((index, name));
        }
        if file.has_ceph_log {
            self.ceph_log_files.push(index);
        }
        self.rank_by_name.extend(parsed_log.ranks);
        self.watches.extend(parsed_log.watches.into_iter().map(|watch| (index, watch)));

        let mut result = FileResult { index, observations: parsed_log.observations, error: None };
        self.parse_remaining_text(&mut file, &mut result);

        if let Some(host) = parsed_log.host {
            self.guess_monitor(&host, &result.observations);
        }
        let path = self.evidence.files.last().cloned().unwrap_or_default();
        let hints = file_names::parse(&path);
        let is_log = file.has_ceph_log || hints.as_ref().is_some_and(|hints| hints.is_log);
        if !is_log && problem.is_none() {
            self.attribute_output(&path, hints.as_ref(), &file, &mut result);
        }

        // Report an empty file as an error unless it is a log, because log rotation leaves empty logs.
        if file.text_line_count == 0 && !is_log {
            result.error = Some(unusable_input_error(phrase::GivenEmpty));
        }
        self.record_result(result, problem_message(problem, &file));
    }

    /// Adds the file's observations and at most one error. A problem with reading the file takes precedence.
    fn record_result(&mut self, mut result: FileResult, read_problem: Option<LocalizedText>) {
        if let Some(message) = read_problem {
            self.problems.push((result.index, DocError::new(Position::NOWHERE, message)));
        } else if let Some(error) = result.error {
            self.deferred_errors.push((result.index, error));
        }
        self.evidence.observations.append(&mut result.observations);
    }

    /// Parses the scenario of an exported web page, or else the lines that are not entries of a Ceph log.
    fn parse_remaining_text(&mut self, file: &mut OpenFile, result: &mut FileResult) {
        let exported_scenario = match file.exported_page.finish().transpose() {
            Ok(exported_scenario) => exported_scenario,
            Err(error) => {
                result.error = Some(error);
                return;
            }
        };
        if file.status_text.is_too_long {
            result.error = Some(unusable_input_error(phrase::GivenLong));
            return;
        }
        if file.text_line_count == 0 || file.is_other_daemon_log {
            return;
        }

        let is_exported_page = exported_scenario.is_some();
        let text = match exported_scenario {
            Some(text) => document::mask_secret_keys(&text).unwrap_or(text),
            None => file.status_text.take(),
        };
        if is_exported_page {
            file.encoding_error = error_in_exported_scenario(&text, file.encoding_error.take());
        }
        install::detect(&text, &mut self.evidence.install);
        self.parse_document(&text, is_exported_page, file, result);
    }

    /// Adds the status output or the scenario in `text` to `result`.
    fn parse_document(&mut self, text: &str, is_exported_page: bool, file: &OpenFile, result: &mut FileResult) {
        let (found_scenario, outputs) = document::find_or_derive_scenario(text);
        let mut observations: Vec<_> = outputs.observations(result.index).into_iter().map(Observation::from).collect();
        mark_socket_replies(&mut observations, text);
        complete_wrapped_names(&mut result.observations, &observations, text, file);
        for mut observation in detail::observe_output(text, result.index) {
            if matches!(observation.fact, Fact::StepResult(_)) {
                observation.source.line = file.status_text.file_line(observation.source.line);
                self.follow_up_observations.push(observation);
            } else {
                observations.push(observation);
            }
        }

        self.report_ignored_outputs(&outputs, file, &observations, result);
        self.track_damaged_status(&outputs, file, result.index);

        if file.status_text.has_dropped_lines && outputs.is_empty() {
            // Report the input as too long: lines were dropped, so the remaining text is not a complete document.
            result.error = Some(unusable_input_error(phrase::InputLongText));
        } else {
            match found_scenario {
                Ok(FoundScenario::Derived(_)) => {}
                Ok(FoundScenario::Written(_)) if is_lone_sentence(text) => {
                    result.error = Some(unusable_input_error(phrase::InputUnknownLine.with("count", 1_u64)));
                }
                Ok(FoundScenario::Written(_)) if file.encoding_error.is_some() => {
                    result.error.clone_from(&file.encoding_error);
                    observations.clear();
                    result.observations.clear();
                }
                Ok(FoundScenario::Written(scenario)) => {
                    if !file.has_ceph_log
                        && let Some(copy) = &mut self.masked_copy
                    {
                        copy.mark_scenario();
                    }
                    observations = self.add_scenario(scenario, is_exported_page, result.index);
                    // This error is reported only if the scenario yields no observations.
                    result.error = Some(unusable_input_error(phrase::InputScenario));
                    // Discard anything parsed as a log message, because a scenario's notes may merely quote Ceph's
                    // messages.
                    result.observations.clear();
                }
                Err(_) if file.encoding_error.is_some() && !file.is_log() && document::resembles_scenario(text) => {
                    result.error.clone_from(&file.encoding_error);
                }
                Err(parse_error) => {
                    self.first_parse_error.get_or_insert_with(|| parse_error.clone());
                    result.error = Some(explain_parse_error(parse_error, text, file, &outputs));
                }
            }
        }

        for mut observation in observations {
            observation.source.line = file.status_text.file_line(observation.source.line);
            result.observations.push(observation);
        }
        self.outputs.append(outputs);
    }

    /// Warns about each output that was ignored, if the rest of the file is used.
    fn report_ignored_outputs(
        &mut self,
        outputs: &Outputs,
        file: &OpenFile,
        observations: &[Observation],
        result: &FileResult,
    ) {
        if observations.is_empty() && result.observations.is_empty() {
            return;
        }
        for (phrase, line) in outputs.ignored_output_warnings() {
            let warning = phrase.with("line", file.status_text.file_line(line));
            self.problems.push((result.index, DocError::new(Position::NOWHERE, warning)));
        }
    }

    /// Records that a file is a scenario, and returns the observations that describe the scenario.
    fn add_scenario(&mut self, scenario: Scenario, is_exported_page: bool, file_index: usize) -> Vec<Observation> {
        let mut observations = scenario_evidence::scenario_observations(&scenario);
        for observation in &mut observations {
            observation.source.file = file_index;
        }

        if is_exported_page {
            self.exported_page_files.push(file_index);
        } else if !observations.is_empty() {
            self.evidence.is_from_scenario = true;
        }
        self.scenario.get_or_insert(scenario);
        observations
    }

    /// Attributes a command's output, or the lack of it, to the monitor or command that the file is named after.
    fn attribute_output(
        &mut self,
        path: &str,
        hints: Option<&FileNameHints<'_>>,
        file: &OpenFile,
        result: &mut FileResult,
    ) {
        let is_empty_output = !file.has_output && !file_names::is_standard_error(path);
        if is_empty_output && file_names::is_cluster_command_output(path) {
            self.empty_output_files.push(result.index);
        }

        let Some(hints) = hints else { return };
        if is_empty_output {
            let source = Source { file: result.index, ..Source::default() };
            let no_answer = Observation::new(Fact::NoAnswer, vec![hints.monitor.to_owned()], source);
            if hints.is_explicit_monitor {
                result.observations.push(no_answer);
            } else {
                self.tentative_observations.push(no_answer);
            }
        }
        if !hints.is_explicit_monitor {
            self.guess_monitor(hints.monitor, &result.observations);
        }
    }

    /// Tentatively attributes the observations about an unnamed monitor to `name`.
    fn guess_monitor(&mut self, name: &str, observations: &[Observation]) {
        for observation in observations.iter().filter(|observation| observation.monitors == [""]) {
            self.tentative_observations.push(Observation { monitors: vec![name.to_owned()], ..observation.clone() });
        }
    }
}

/// Marks the quorums that came from an admin socket. For `quorum_status`, only the pasted command shows that.
fn mark_socket_replies(observations: &mut [Observation], text: &str) {
    let commands: BTreeMap<u64, &str> = (1..).zip(text.lines()).filter(|(_, line)| line.contains("ceph ")).collect();
    for Observation { fact, reporter, source, .. } in observations {
        if let Fact::Quorum(quorum) = fact {
            let command = commands.range(..=source.line).next_back().map_or("", |(_, command)| command);
            // Only a quorum from `mon_status` has a reporter. `ceph tell` requests that status over the network.
            let is_socket_mon_status = reporter.is_some() && !command.contains(" tell ");
            let is_socket_quorum_status = command.contains("daemon") && command.contains("quorum_status");
            quorum.is_from_socket = is_socket_mon_status || is_socket_quorum_status;
        }
    }
}

/// Completes the last name of each health check that may have been wrapped or cut, because the log parser reads one
/// line at a time. If the whole name is unknown, the check names no monitors.
fn complete_wrapped_names(messages: &mut [Observation], statuses: &[Observation], text: &str, file: &OpenFile) {
    let lines: Vec<&str> = text.lines().collect();
    let monmap = statuses.iter().filter_map(Observation::monmap).next_back();
    let members: Vec<String> = monmap.iter().flat_map(|monmap| &monmap.members).map(|mon| mon.name.clone()).collect();

    for message in messages {
        if (message.is_health_output() || message.is_message(Message::ClockSkew))
            && let Some(line) = file.status_text.buffer_line(message.source.line)
            && let Some(own_lines) = lines.get(line.saturating_sub(1) as usize..)
            && let Some(name) = message.monitors.pop()
        {
            let peers = [members.as_slice(), &message.monitors].concat();
            match complete_name(&name, own_lines, &peers) {
                Some(name) => message.monitors.push(name),
                None => message.monitors.clear(),
            }
        }
    }
}

/// Chooses the error to show for a text that yields no scenario.
fn explain_parse_error(parse_error: DocError, text: &str, file: &OpenFile, outputs: &Outputs) -> DocError {
    // Do not describe a log by its keywords, because it can quote anything.
    let is_unrecognized = (file.is_log() && outputs.is_empty()) || parse_error.message.contains(phrase::GivenNothing);
    if is_unrecognized {
        let phrase = if file.text_line_count == 1 { phrase::InputUnknownLine } else { phrase::InputUnknownLines };
        return unusable_input_error(phrase.with("count", file.text_line_count));
    }
    // Do not report unrelated JSON as an invalid scenario.
    if outputs.is_empty() && document::only_resembles_scenario(text) {
        return DocError::new(Position::NOWHERE, with_advice(phrase::PrintedNeither.into()));
    }
    parse_error
}

/// Returns the reason why all or part of a file was not read, if any.
fn problem_message(problem: Option<Problem>, file: &OpenFile) -> Option<LocalizedText> {
    match problem {
        Some(Problem::Unsupported(message)) => Some(message),
        Some(Problem::Truncated) => Some(phrase::InputTruncated.into()),
        Some(Problem::Damaged) => Some(phrase::InputDamaged.into()),
        None => file.report_filter.first_line_number.map(|line| phrase::InputOwnReport.with("line", line)),
    }
}
