//! Combines the results of all files, once the last one has ended.

use std::collections::{BTreeMap, BTreeSet};

use monscope_core::input::document::Document;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::syntax::{DocError, Position};
use monscope_core::status_import::Outputs;
use monscope_core::status_import::cluster::{ClusterView, Ranking, choose_monmap, rank_members};
use monscope_core::status_import::observation::{Monmap, Source, parse_rank_placeholder};
use monscope_core::text::Arg;

use super::{Collector, own_file_warning, unusable_input_error};
use crate::evidence::file_names::KnownNames;
use crate::evidence::leader::logged_leader;
use crate::evidence::logs::{LogReader, ReadProblem, Run};
use crate::evidence::observation::{Evidence, Fact, Message, Observation, StatusClaims};
use crate::evidence::reader::Reading;
use crate::evidence::{clusters, file_names, timeline};
use crate::phrase;
use crate::shell::Method;

impl Collector {
    pub(crate) fn finish(mut self) -> Reading {
        self.skip_exported_pages();
        self.detect_container_method();

        let mut log_run = std::mem::take(&mut self.log_reader).finish();
        correct_clocks(&mut self.evidence.observations, &log_run);
        let known_names = KnownNames::new(&self.evidence.observations, &self.guessed_monitors);
        self.evidence.observations.extend(timeline::log_observations(&log_run));

        self.mark_unknown_zones(&log_run);
        self.resolve_guessed_monitors(&known_names, &mut log_run);
        self.interpret_empty_files();
        self.confirm_tentative_observations(&known_names);
        self.add_logged_ranks(&log_run);
        self.identify_ranks(&mut log_run);
        self.add_follow_up_observations();
        for (file, watch) in &self.watches {
            watch.date_status(*file, &mut self.evidence.observations, &log_run);
        }

        // Releases, and lines that may not concern any monitor, are not enough for a report.
        let is_inconclusive = |line: &Observation| {
            line.is_unknown_warning()
                || matches!(line.fact, Fact::Release(_) | Fact::Message(Message::UnattributedStoreError, _))
        };
        if self.evidence.observations.iter().all(is_inconclusive) {
            self.evidence.observations.clear();
        }
        let problems = self.take_problems(&log_run);
        drop_status_file_remarks(&mut log_run, &self.evidence.observations);

        if let Some(files) = clusters::find_conflicting_files(&self.evidence) {
            return reject_mixed_clusters(self.evidence.files, files);
        }
        let leader = leader_from_logs(&self.evidence.observations);
        let status_scenario = self.outputs.merge_with_logs(&self.rank_by_name, leader, log_run.logged_release()).ok();
        let cluster = choose_document(status_scenario, self.outputs, self.scenario)
            .ok_or_else(|| explain_missing_cluster(self.first_parse_error, &problems));
        Reading { evidence: self.evidence, run: log_run, cluster, problems }
    }

    /// Skips the exported web pages. A page that is the only file is read like its scenario, which lacks the evidence
    /// of health checks and logs.
    fn skip_exported_pages(&mut self) {
        let Evidence { files, observations, is_from_scenario, .. } = &mut self.evidence;
        if files.len() + self.unread_names.len() > 1 {
            observations.retain(|observation| !self.exported_page_files.contains(&observation.source.file));
            self.problems.extend(self.exported_page_files.iter().map(|file| (*file, own_file_warning())));
        } else if !self.exported_page_files.is_empty() && !observations.is_empty() {
            *is_from_scenario = true;
        }
    }

    /// Tells the two container deployments apart by monitor names: Rook uses letters, and cephadm uses host names.
    fn detect_container_method(&mut self) {
        // `Packages` is the default, so any other method has been detected from the input.
        if !self.has_container_log || self.evidence.install.method != Method::Packages {
            return;
        }

        let is_host_name = |name: &String| name.len() > 2 && parse_rank_placeholder(name).is_none();
        let has_host_names =
            self.evidence.observations.iter().flat_map(|observation| &observation.monitors).any(is_host_name);
        self.evidence.install.method = if has_host_names { Method::Cephadm } else { Method::Rook };
    }

    /// Marks the journal entries whose zone was taken from a container, which says nothing about its host's.
    fn mark_unknown_zones(&mut self, log_run: &Run) {
        if self.evidence.install.method != Method::Cephadm {
            return;
        }
        for observation in &mut self.evidence.observations {
            let Source { file, line, .. } = observation.source;
            observation.is_zone_unknown = line > 0 && log_run.has_daemon_utc(file, line);
        }
    }

    /// Replaces each name that was taken from a log's file name with that of the monitor that it refers to.
    fn resolve_guessed_monitors(&mut self, known_names: &KnownNames, log_run: &mut Run) {
        let observations = &mut self.evidence.observations;
        for (file, guess) in &self.guessed_monitors {
            let name = known_names.resolve(guess);
            if name == Some(guess) {
                continue;
            }

            let uses_guess =
                |observation: &Observation| observation.source.file == *file && observation.is_about(guess);
            if name.is_none() && observations.iter().any(uses_guess) {
                self.problems.push((*file, DocError::new(Position::NOWHERE, phrase::InputUnknownName)));
            }

            file_names::reassign_monitor(observations, *file, guess, name);
            for monitor in log_run.monitors.iter_mut().filter(|monitor| monitor.name == *guess) {
                monitor.name = name.unwrap_or("?").to_owned();
            }
        }
    }

    /// Decides which empty files show that a command got no answer.
    fn interpret_empty_files(&mut self) {
        let observations = &mut self.evidence.observations;

        // Ignore a single empty file whose name matches no monitor, because it may be unrelated. Keep several, because
        // they are probably the output of unresponsive monitors, named by host.
        let is_unnamed_no_answer =
            |observation: &Observation| observation.fact == Fact::NoAnswer && observation.monitors == [""];
        if observations.iter().filter(|observation| is_unnamed_no_answer(observation)).count() == 1 {
            observations.retain(|observation| !is_unnamed_no_answer(observation));
        }

        for &file in &self.empty_output_files {
            observations.push(Observation::new(Fact::NoAnswer, Vec::new(), Source { file, ..Source::default() }));
        }
    }

    /// Adds the tentative observations about known monitors. Each replaces the observations from the same source.
    fn confirm_tentative_observations(&mut self, known_names: &KnownNames) {
        let observations = &mut self.evidence.observations;
        for mut tentative in self.tentative_observations.drain(..) {
            let guess = &tentative.monitors[0];
            let name = known_names.resolve(guess).unwrap_or(guess).to_owned();
            let mentions_monitor = |observation: &Observation| {
                observation.is_about(&name) || observation.monmap().is_some_and(|monmap| monmap.member(&name).is_some())
            };
            if observations.iter().any(mentions_monitor) {
                tentative.monitors[0] = name;
                observations.retain(|observation| observation.source != tentative.source);
                observations.push(tentative);
            }
        }
    }

    fn add_logged_ranks(&mut self, log_run: &Run) {
        for (index, monitor) in log_run.monitors.iter().enumerate() {
            let Some(rank) = monitor.rank else { continue };
            let name = timeline::monitor_name(log_run, index);
            if parse_rank_placeholder(&name).is_none() {
                self.rank_by_name.insert(name, rank);
            }
        }
    }

    /// Works out which monitor has which rank, so that the logs and the status output describe the same monitors.
    fn identify_ranks(&mut self, log_run: &mut Run) {
        let observations = &mut self.evidence.observations;
        let ranking = rank_members(observations, &self.rank_by_name);
        let mut rank_by_name = self.rank_by_name.clone();
        if let Some(ranking) = &ranking {
            add_deduced_ranks(&mut rank_by_name, ranking);
        }

        self.evidence.unranked_monitors = resolve_ranks(observations, log_run, &rank_by_name);
        if let Some(ranking) = &ranking
            && !log_run.is_empty()
        {
            log_run.complete_members(ranking);
        }
    }

    /// Adds each result of a suggested command if other evidence mentions all of its monitors. Adds none if that
    /// evidence mentions no monitor at all.
    fn add_follow_up_observations(&mut self) {
        let observations = &mut self.evidence.observations;
        let names: BTreeSet<&String> = observations.iter().flat_map(|observation| &observation.monitors).collect();
        if names.is_empty() {
            return;
        }

        self.follow_up_observations.retain(|observation| observation.monitors.iter().all(|name| names.contains(name)));
        observations.append(&mut self.follow_up_observations);
    }

    /// Returns the problems by file name, in the order of the files, with the deferred errors that still apply.
    fn take_problems(&mut self, log_run: &Run) -> Vec<(String, DocError)> {
        let mut problems = std::mem::take(&mut self.problems);

        let understood = self.evidence.observations.iter().filter(|observation| !observation.is_unknown_warning());
        let mut handled_files: BTreeSet<usize> = understood.map(|observation| observation.source.file).collect();
        handled_files.extend(problems.iter().map(|(file, _)| *file));
        // A log may have only routine lines, or none in the requested period. Report it only if nothing else explains
        // the result: no file was handled, the period is not the cause, and the timeline is empty.
        if !handled_files.is_empty() || self.evidence.is_outside_window || !log_run.is_empty() {
            handled_files.extend(&self.ceph_log_files);
        }

        problems.extend(self.deferred_errors.drain(..).filter(|(file, _)| !handled_files.contains(file)));
        problems.sort_by_key(|(file, _)| *file);
        self.list_unread_files(&problems);
        problems.into_iter().map(|(file, error)| (self.evidence.files[file].clone(), error)).collect()
    }
}

/// Applies the timeline's clock corrections to the times of the observations.
fn correct_clocks(observations: &mut [Observation], log_run: &Run) {
    for Observation { period, source, .. } in observations {
        if let Some(period) = period {
            let [first, last] =
                [period.first, period.last].map(|at| log_run.corrected_time(source.file, source.line, at));
            period.first = first.min(last);
            period.last = first.max(last);
        }
    }
}

/// Adds the known ranks of `ranking`. A logged rank takes precedence, because it is the one that the logs refer to.
fn add_deduced_ranks(rank_by_name: &mut BTreeMap<String, u8>, ranking: &Ranking) {
    for member in ranking.members.iter().filter(|member| member.is_known) {
        if !rank_by_name.values().any(|rank| *rank == member.rank) {
            rank_by_name.entry(member.name.clone()).or_insert(member.rank);
        }
    }
}

/// Replaces rank placeholders with monitor names, where a log or a monmap shows which monitor has the rank. Returns
/// the names whose rank is unknown.
fn resolve_ranks(
    observations: &mut [Observation],
    log_run: &mut Run,
    rank_by_name: &BTreeMap<String, u8>,
) -> Vec<String> {
    let monmaps = observations.iter().filter_map(Observation::monmap).filter(|monmap| monmap.is_in_rank_order());
    let monmap = monmaps.max_by_key(|monmap| (monmap.epoch, monmap.members.len())).cloned().unwrap_or_default();

    for index in 0..log_run.monitors.len() {
        if let Some(rank) = parse_rank_placeholder(&timeline::monitor_name(log_run, index))
            && let Some(name) = name_of_rank(rank, rank_by_name, &monmap)
            && log_run.monitors.iter().all(|monitor| monitor.name != name || !monitor.is_member())
        {
            log_run.monitors[index].name = name;
        }
    }

    let mut unranked_names = BTreeSet::new();
    for observation in observations {
        observation.rename(&mut |name| {
            if let Some(rank) = parse_rank_placeholder(name) {
                if let Some(resolved_name) = name_of_rank(rank, rank_by_name, &monmap) {
                    *name = resolved_name;
                }
            } else if !name.is_empty() && !rank_by_name.contains_key(name) && monmap.member(name).is_none() {
                unranked_names.insert(name.clone());
            }
        });
    }
    unranked_names.into_iter().collect()
}

/// Returns the only monitor that logged this rank, or else the one that has it in `monmap`.
fn name_of_rank(rank: usize, rank_by_name: &BTreeMap<String, u8>, monmap: &Monmap) -> Option<String> {
    let mut matches = rank_by_name.iter().filter(|(_, known_rank)| usize::from(**known_rank) == rank);
    match (matches.next(), matches.next()) {
        (Some((name, _)), None) => Some(name.clone()),
        _ => monmap.members.get(rank).map(|member| member.name.clone()),
    }
}

/// Drops the "not a log" remark for files that were used as status output.
fn drop_status_file_remarks(log_run: &mut Run, observations: &[Observation]) {
    let has_observations = |index| observations.iter().any(|observation| observation.source.file == index);
    let mut status_file_names = Vec::new();
    for (index, file) in log_run.files.iter().enumerate() {
        if file.problem == Some(ReadProblem::NoTimestamps) && has_observations(index) {
            status_file_names.push(Arg::from(&file.name));
        }
    }
    log_run.remarks.retain(|remark| remark.value("file").is_none_or(|file| !status_file_names.contains(file)));
}

/// Returns the leader that the logs show for the newest quorum in status output.
fn leader_from_logs(observations: &[Observation]) -> Option<&str> {
    let status = StatusClaims { observations, monmap: choose_monmap(observations) }.newest()?;
    logged_leader(&status, observations)
}

/// Prefers the cluster that status output describes to a written scenario.
fn choose_document(
    status_scenario: Option<Scenario>,
    status_outputs: Outputs,
    written_scenario: Option<Scenario>,
) -> Option<Document> {
    match status_scenario {
        Some(scenario) => Some(Document { scenario, status_outputs }),
        None => written_scenario.map(Document::from_scenario),
    }
}

fn explain_missing_cluster(first_parse_error: Option<DocError>, problems: &[(String, DocError)]) -> DocError {
    match (first_parse_error, problems.first()) {
        (Some(error), _) => error,
        (None, Some((_, problem))) => problem.clone(),
        (None, None) => unusable_input_error(phrase::GivenNothing),
    }
}

/// Returns an empty result with an error that names two files from different clusters. Their logs are already merged,
/// so none of the input can be used.
fn reject_mixed_clusters(files: Vec<String>, [first_file, second_file]: [usize; 2]) -> Reading {
    let error = DocError::new(Position::NOWHERE, phrase::InputTwoClusters.with("other", &files[first_file]));
    let mut log_run = LogReader::default().finish();
    log_run.remarks.push(phrase::LogsUnsupported.with("file", &files[second_file]).with("why", error.message.clone()));
    Reading {
        problems: vec![(files[second_file].clone(), error.clone())],
        cluster: Err(error),
        run: log_run,
        evidence: Evidence { files, ..Evidence::default() },
    }
}
