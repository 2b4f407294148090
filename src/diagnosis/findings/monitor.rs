//! Derives one monitor's state from the observations about it.

use monscope_core::input::instant::Instant;
use monscope_core::mon::State;
use monscope_core::status_import::cluster::ClusterView;
use monscope_core::status_import::observation::Answer;

use super::failure::Failure;
use crate::evidence::detail::Detail;
use crate::evidence::logs::Kind;
use crate::evidence::observation::{Election, Fact, Message, Observation};

const SECOND_US: i64 = 1_000_000;
/// How long a monitor must be probing or electing to be considered stuck. A healthy monitor needs a few seconds at
/// most.
const MIN_STUCK_DURATION_US: i64 = 20 * SECOND_US;
/// An election that is shorter than this may be an ordinary one.
pub(super) const MIN_LONG_ELECTION_US: i64 = 9 * SECOND_US;
/// The longest time for which a monitor keeps logging after a fatal error.
const MAX_EXIT_DELAY_US: i64 = 30 * SECOND_US;
/// The longest time for which a monitor keeps its role after it has logged a signal to stop.
const MAX_SIGNAL_DELAY_US: i64 = 2 * SECOND_US;
/// The longest time between the log lines of one startup.
const MAX_STARTUP_DURATION_US: i64 = 2 * SECOND_US;
/// The maximum number of a monitor's last errors to report as possible causes of its exit. Earlier errors get a
/// separate finding.
const MAX_LAST_ERRORS: usize = 3;

/// The log messages after which the monitor process exits.
pub(super) const FATAL_MESSAGES: &[Message] = &[
    Message::Terminated,
    Message::Crashed,
    Message::OutOfMemory,
    Message::RestartLoop,
    Message::Exited,
    Message::DiskFull,
    Message::StoreMissing,
    Message::StoreCorrupt,
    Message::StoreLocked,
    Message::StoreForbidden,
    Message::StoreUnreadable,
    Message::AddressMissing,
    Message::AddressInUse,
    Message::BindFailed,
    Message::NoAddress,
    Message::BadMonHost,
    Message::Removed,
    Message::UpgradeTooFar,
    Message::StoreBackend,
    Message::StoreFsid,
    Message::NoKeyring,
    Message::BadOption,
    Message::ContainerFailed,
];

/// What the input shows about one monitor.
pub(crate) struct Monitor<'a> {
    /// The monitor's name, or an empty string if the input does not name it.
    pub(crate) name: &'a str,
    /// The observations about this monitor.
    pub(crate) observations: Vec<&'a Observation>,
    /// The last logged election that included this monitor.
    pub(crate) last_joined_election: Option<&'a Observation>,
    /// Whether the monitor is in quorum, or `None` if the input does not say.
    pub(crate) in_quorum: Option<bool>,
    /// The failures from which the monitor is not known to have recovered, even if it is listed in the quorum.
    pub(crate) failures: Vec<Failure<'a>>,
}

impl<'a> Monitor<'a> {
    pub(crate) fn new(name: &'a str, all_observations: &'a [Observation]) -> Self {
        let is_about_monitor = |observation: &&Observation| match observation.fact {
            // Attribute these messages only to their first monitor, the receiver. The second is the sender.
            Fact::Message(Message::LeaseExpired | Message::FutureStamp, _) => observation.monitors[0] == name,
            Fact::Election(_) | Fact::Quorum(_) => false,
            _ => observation.is_about(name),
        };
        let joined_elections = all_observations
            .iter()
            .filter(|observation| matches!(observation.fact, Fact::Election(_)) && observation.is_about(name));

        Self {
            name,
            observations: all_observations.iter().filter(is_about_monitor).collect(),
            last_joined_election: latest(joined_elections),
            in_quorum: None,
            failures: Vec::new(),
        }
    }

    /// Returns a copy without the monitor's `mon_status` output.
    pub(crate) fn without_status(&self) -> Self {
        let mut observations = self.observations.clone();
        observations.retain(|observation| !matches!(observation.fact, Fact::Answer(_)));
        Self { observations, in_quorum: None, failures: Vec::new(), ..*self }
    }

    pub(crate) fn find_latest(&self, predicate: impl Fn(&Fact) -> bool) -> Option<&'a Observation> {
        latest(self.observations.iter().copied().filter(|observation| predicate(&observation.fact)))
    }

    /// Returns all messages of the given kinds, including superseded ones.
    pub(crate) fn messages(&self, kinds: &[Message]) -> Vec<&'a Observation> {
        self.observations
            .iter()
            .copied()
            .filter(|observation| kinds.iter().any(|kind| observation.is_message(*kind)))
            .collect()
    }

    /// Returns the newest message of the given kinds, even if it is superseded.
    pub(super) fn last_message(&self, kinds: &[Message]) -> Option<&'a Observation> {
        latest(self.messages(kinds).into_iter())
    }

    /// Returns the monitor's newest `mon_status` output.
    pub(crate) fn status_answer(&self) -> Option<(&'a Observation, &'a Answer)> {
        let answers = self.observations.iter().filter_map(|observation| match &observation.fact {
            Fact::Answer(answer) => Some((*observation, answer)),
            _ => None,
        });
        answers.reduce(|(newest, newest_answer), (other, other_answer)| {
            let has_higher_epoch =
                other_answer.epoch.is_some_and(|epoch| newest_answer.epoch.is_none_or(|known| epoch > known));
            // The epochs decide only if the order of the outputs is unknown.
            let is_newer = other.is_after(newest) || (!newest.is_after(other) && has_higher_epoch);
            if is_newer { (other, other_answer) } else { (newest, newest_answer) }
        })
    }

    /// Returns the last state that the monitor logged since it started.
    pub(crate) fn logged_state(&self) -> Option<(&'a Observation, State)> {
        let observation = self.find_latest(|fact| matches!(fact, Fact::State(_)))?;
        let Fact::State(state) = observation.fact else { return None };

        let last_start = self.find_latest(|fact| matches!(fact, Fact::Message(Message::Started, _)));
        if last_start.is_some_and(|start| start.is_after(observation)) {
            return None;
        }
        Some((observation, state))
    }

    /// Returns the state from `mon_status`, or else the last logged state.
    pub(crate) fn state(&self) -> Option<(&'a Observation, State)> {
        match self.status_answer() {
            Some((observation, answer)) => Some((observation, answer.state)),
            None => self.logged_state(),
        }
    }

    /// Returns the reply in which a peer reported a quorum, if the monitor is still probing and receiving replies.
    pub(crate) fn quorum_reply(&self) -> Option<&'a Observation> {
        let (_, state) = self.state()?;
        if state != State::Probing || self.is_stopped() {
            return None;
        }

        let reply = latest(self.current_messages(&[Message::QuorumReached]).into_iter())?;
        let is_recent = reply.at().map(|at| at.plus(MIN_STUCK_DURATION_US)) >= self.log_end();
        is_recent.then_some(reply)
    }

    pub(crate) fn log_end(&self) -> Option<Instant> {
        self.find_latest(|fact| *fact == Fact::Log)?.at()
    }

    /// Returns the last logged state, if it is an out-of-quorum state that has lasted longer than an election takes.
    pub(crate) fn stuck_state(&self) -> Option<(&'a Observation, State)> {
        let (observation, state) = self.logged_state()?;
        let period = observation.period?;
        let has_rejoined = self.last_joined_election.and_then(Observation::at).is_some_and(|at| at >= period.last);
        if state.in_quorum() || has_rejoined {
            return None;
        }

        // Assume that the state lasts to the end of the log, unless it is `Electing`: a monitor can become a peon
        // without logging the change.
        let end = if state == State::Electing { period.last } else { self.log_end().unwrap_or(period.last) };
        if end.since(period.first) >= MIN_STUCK_DURATION_US {
            return Some((observation, state));
        }

        let may_be_peon_by_now = state == State::Electing && period.duration_us() < MIN_LONG_ELECTION_US;
        if may_be_peon_by_now {
            return None;
        }

        // A slow-ops warning also shows that the monitor is stuck, because Ceph reports operations as slow only after
        // 30 s.
        let warnings = self.messages(&[Message::SlowOps]);
        let has_slow_ops = warnings.iter().any(|warning| warning.at().is_some_and(|at| at >= period.first));
        has_slow_ops.then_some((observation, state))
    }

    /// Returns the out-of-quorum state in which the log ends, unless it may be an ordinary election. A monitor can
    /// become a peon without logging the change, so a single round shows nothing.
    pub(crate) fn final_absence(&self, all_observations: &[Observation]) -> Option<(&'a Observation, State)> {
        let (line, state) = self.logged_state()?;
        let has_joined = self.last_joined_election.is_some_and(|election| !line.is_after(election));
        if state.in_quorum() || has_joined {
            return None;
        }
        if state != State::Electing || self.stuck_state().is_some() {
            return Some((line, state));
        }

        // An electing monitor logs a round every 5 s.
        let has_gone_quiet =
            line.at().zip(self.log_end()).is_some_and(|(at, end)| end.since(at) > MIN_STUCK_DURATION_US);
        let is_unusual =
            line.has_detail(&Detail::RepeatedRound) || self.long_election(line, all_observations).is_some();
        (is_unusual && !has_gone_quiet).then_some((line, state))
    }

    /// Returns the evidence that the election which `line` is part of has lasted for more than a moment.
    pub(crate) fn long_election<'b>(
        &self,
        line: &'b Observation,
        all_observations: &'b [Observation],
    ) -> Option<&'b Observation> {
        let start = line.period?.first;
        let is_long = |other: &Observation| other.period.is_some_and(|period| period.duration_us() >= SECOND_US);
        let shows_duration = |other: &&Observation| match other.fact {
            Fact::Election(Election { leader: None, .. }) => is_long(other),
            Fact::Incident(Kind::Outside) => other.is_about(self.name),
            _ => false,
        };

        let timeline_evidence = all_observations.iter().filter(shows_duration).find(|other| other.at() >= Some(start));
        if timeline_evidence.is_some() {
            return timeline_evidence;
        }
        is_long(line).then_some(line)
    }

    /// Returns the occurrences of these messages that newer evidence has not superseded.
    pub(crate) fn current_messages(&self, kinds: &[Message]) -> Vec<&'a Observation> {
        let mut messages = self.messages(kinds);
        messages.retain(|message| self.in_quorum != Some(true) && !self.is_superseded(message));
        messages.sort_by_key(|message| (message.source.file, message.source.line));
        messages
    }

    /// Returns the monitor's last unrecognized errors, which may explain its exit.
    pub(crate) fn last_errors(&self) -> Vec<&'a Observation> {
        let mut errors = self.current_messages(&[Message::Unrecognized]);
        errors.split_off(errors.len().saturating_sub(MAX_LAST_ERRORS))
    }

    /// Returns whether newer evidence, such as a restart or an election, makes `message` obsolete.
    pub(crate) fn is_superseded(&self, message: &Observation) -> bool {
        if self.last_joined_election.is_some_and(|election| is_later_by(election, message, 0)) {
            return true;
        }
        if FATAL_MESSAGES.iter().any(|kind| message.is_message(*kind)) {
            return self.has_run_since(message);
        }

        let has_restarted = self.last_start().is_some_and(|start| is_later_by(start, message, MAX_STARTUP_DURATION_US));
        has_restarted
            || self.logged_state().is_some_and(|(line, state)| state.in_quorum() && is_later_by(line, message, 0))
    }

    /// Returns a line that shows the monitor in a quorum after `departure`: an election, or its own state. A status of
    /// the cluster does not count, because it can list a monitor that has just stopped.
    pub(crate) fn return_after(&self, departure: &Observation) -> Option<&'a Observation> {
        if let Some(election) = self.last_joined_election
            && is_newer(election, departure)
        {
            return Some(election);
        }
        if let Some((line, answer)) = self.status_answer()
            && answer.state.in_quorum()
            && is_newer(line, departure)
        {
            return Some(line);
        }

        // A role just after an exit may still come from the old process, so require that the exit is superseded too.
        let (line, state) = self.logged_state()?;
        let has_returned =
            state.in_quorum() && is_newer(line, departure) && self.without_status().is_superseded(departure);
        has_returned.then_some(line)
    }

    fn last_start(&self) -> Option<&'a Observation> {
        self.last_message(&[Message::Started, Message::Loopback])
    }

    /// Whether the monitor has been running again since the fatal message `exit`.
    fn has_run_since(&self, exit: &Observation) -> bool {
        let later_start = self.last_start().filter(|start| start.is_after(exit));
        if exit.is_message(Message::Terminated) && (later_start.is_some() || self.has_role_after_signal(exit)) {
            return true;
        }

        // Status output has no timestamp. Treat it as newer than the message, unless the message follows it in the same
        // file and has no timestamp either. A message with a timestamp may be from an old log.
        let answer = self.find_latest(|fact| matches!(fact, Fact::Answer(_)));
        if answer.is_some_and(|answer| !exit.is_after(answer) || exit.at().is_some()) {
            return true;
        }

        let state_evidence = self.logged_state().map(|(line, _)| line);
        // A start counts only once the new process has logged a state, or a fatal error of its own.
        let has_restarted = later_start.is_some_and(|start| {
            state_evidence.is_some_and(|line| line.is_after(start))
                || self.messages(FATAL_MESSAGES).iter().any(|error| error.is_after(start))
        });
        let has_much_later_state =
            state_evidence.is_some_and(|line| line.at().is_some() && is_later_by(line, exit, MAX_EXIT_DELAY_US));
        has_restarted || has_much_later_state || self.has_service_recovered(exit)
    }

    /// A monitor leaves the quorum as soon as it handles a signal to stop, so a later role shows a restart.
    fn has_role_after_signal(&self, signal: &Observation) -> bool {
        let Some((line, state)) = self.logged_state() else { return false };
        let has_role = state.in_quorum() || line.has_detail(&Detail::AfterTimeout);
        has_role && line.at().is_some() && is_later_by(line, signal, MAX_SIGNAL_DELAY_US)
    }

    /// Returns whether the service restarted after `failure` and kept running. The systemd journal records every exit,
    /// so a start with no later exit is considered successful.
    fn has_service_recovered(&self, failure: &Observation) -> bool {
        let Some(last_start) = self.last_message(&[Message::ServiceStarted]) else { return false };

        // Compare line numbers, because the journal's timestamps and Ceph's may be in different time zones.
        let precedes_start = |observation: &Observation| {
            observation.source.file == last_start.source.file && observation.source.line < last_start.source.line
        };
        last_start.is_after(failure)
            && self.messages(FATAL_MESSAGES).into_iter().all(precedes_start)
            && self.find_latest(|fact| *fact == Fact::Process { is_running: false }).is_none()
    }

    /// Returns the newest report of a process list or a service manager.
    fn process_status(&self) -> Option<&'a Observation> {
        self.find_latest(|fact| matches!(fact, Fact::Process { .. } | Fact::NotReady { .. }))
    }

    /// Returns the evidence that the process is not running. Empty if it may be running.
    pub(crate) fn stop_evidence(&self) -> Vec<&'a Observation> {
        let process_status = self.process_status();
        let is_reported_running = process_status.is_some_and(|line| line.fact == Fact::Process { is_running: true });

        let mut evidence = self.messages(&[Message::SocketRefused]);
        evidence.extend(process_status.filter(|line| line.fact == Fact::Process { is_running: false }));
        // A status answer overrides a refused connection or a stopped process, unless that is known to be newer.
        if let Some((answer, _)) = self.status_answer() {
            evidence.retain(|observation| observation.is_after(answer));
        }

        // A running process is assumed to have restarted since any fatal message.
        if is_reported_running {
            return evidence;
        }

        for message in self.messages(FATAL_MESSAGES) {
            // Ignore a locked store or a port in use. These errors come from a duplicate process, while the original
            // keeps running.
            let is_from_duplicate_process =
                message.is_message(Message::StoreLocked) || message.is_message(Message::AddressInUse);
            if !is_from_duplicate_process && !self.is_superseded(message) {
                evidence.push(message);
            }
        }
        evidence
    }

    /// Returns the evidence of the failures in which the process may have stopped.
    pub(crate) fn unresolved_stops(&self) -> Vec<&'a Observation> {
        self.failures.iter().filter(|failure| failure.kind.is_stop()).map(|failure| failure.evidence).collect()
    }

    /// Whether the monitor is in quorum, and no evidence of a failure may be newer.
    pub(crate) fn is_healthy_member(&self) -> bool {
        self.in_quorum == Some(true) && self.failures.is_empty()
    }

    pub(crate) fn is_stopped(&self) -> bool {
        !self.stop_evidence().is_empty()
    }

    /// Returns the state of a monitor that is running but out of quorum. A state from the logs is used only if the
    /// monitor is stuck in it.
    pub(crate) fn out_of_quorum_state(&self) -> Option<(&'a Observation, State)> {
        let (observation, state) = match self.status_answer() {
            Some((observation, answer)) => (observation, answer.state),
            None => self.stuck_state()?,
        };
        if state.in_quorum() || self.in_quorum == Some(true) || self.is_stopped() {
            return None;
        }
        Some((observation, state))
    }
}

/// Whether `other` is known to be newer than `line`. A log that was pasted below undated output may be older than it.
pub(super) fn is_newer(other: &Observation, line: &Observation) -> bool {
    let may_be_old_log = other.period.is_some() && line.period.is_none() && !other.updates(line);
    other.is_after(line) && !may_be_old_log
}

/// Whether `line` follows `earlier` by more than `margin_us`. Without timestamps, the order in the file decides.
fn is_later_by(line: &Observation, earlier: &Observation, margin_us: i64) -> bool {
    let exceeds_margin = line.at().zip(earlier.at()).is_none_or(|(at, earlier_at)| at.since(earlier_at) > margin_us);
    line.is_after(earlier) && exceeds_margin
}

pub(super) fn latest<'a>(observations: impl Iterator<Item = &'a Observation>) -> Option<&'a Observation> {
    observations.reduce(|newest, candidate| if newest.is_after(candidate) { newest } else { candidate })
}

/// Whether a later log line says that the health check `code` has cleared.
pub(super) fn is_check_cleared(observations: &[Observation], check: &Observation, code: &str) -> bool {
    let is_later =
        |line: &Observation| if check.watch_start.is_some() { line.updates(check) } else { line.is_after(check) };
    observations.iter().any(|line| line.clears_check(code) && is_later(line))
}
