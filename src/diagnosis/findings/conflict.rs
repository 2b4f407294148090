//! Finds files that contradict each other.
//!
//! Status output has no timestamp. Two outputs can be ordered only by their position in one file or by their election
//! epochs. Otherwise either may be newer, so healthy output beside a failure does not prove that there is a quorum.

use monscope_core::status_import::cluster::ClusterView;
use monscope_core::status_import::observation::{Answer, parse_rank_placeholder};
use monscope_core::text::{LocalizedText, Phrase};

use super::failure::{Failure, FailureKind};
use super::monitor::{Monitor, is_check_cleared};
use super::wording::name;
use crate::evidence::observation::{Fact, Message, Observation, QuorumClaim};
use crate::phrase;

/// Two observations that cannot both be current.
pub(crate) struct Conflict<'a> {
    /// The monitor whose state is in doubt.
    pub(crate) disputed_monitor: Option<&'a str>,
    /// The monitor name to insert into `phrase`, or an empty string.
    monitor_name: &'a str,
    phrase: Phrase,
    /// The conflicting observations, with the healthy one first.
    pub(crate) sides: [&'a Observation; 2],
}

impl<'a> Conflict<'a> {
    /// Returns `None` if both sides are in the same file.
    fn new(phrase: Phrase, monitor_name: &'a str, sides: [&'a Observation; 2]) -> Option<Self> {
        let [healthy, other] = sides;
        if healthy.source.file == other.source.file {
            return None;
        }
        Some(Self { disputed_monitor: None, monitor_name, phrase, sides })
    }

    /// Marks the state of the conflict's monitor as in doubt.
    fn disputed(self) -> Self {
        Self { disputed_monitor: Some(self.monitor_name), ..self }
    }

    /// Creates a conflict between status output from two different clusters.
    pub(crate) fn between_clusters(chosen: &'a Observation, other: &'a Observation) -> Option<Self> {
        Self::new(phrase::ConflictClusters, "", [chosen, other])
    }

    /// Returns whether the failure is a missing admin socket, which may only mean that the command ran on the wrong
    /// host or outside the container.
    pub(crate) fn is_missing_socket(&self) -> bool {
        let [_, failure] = self.sides;
        failure.is_message(Message::SocketMissing)
    }

    /// Whether a named member of a quorum appears to have stopped.
    pub(crate) fn is_member_failure(&self) -> bool {
        self.phrase == phrase::ConflictMemberFailed && !self.monitor_name.is_empty() && !self.is_missing_socket()
    }

    /// Creates a conflict between output that shows a stable quorum and logs that end during an election storm.
    /// `election` is the storm's last election.
    pub(crate) fn with_storm(stable_quorum: &'a Observation, election: &'a Observation) -> Option<Self> {
        Self::new(phrase::ConflictStorm, "", [stable_quorum, election])
    }

    pub(crate) fn describe(&self, files: &[String]) -> LocalizedText {
        let [first, second] = self.sides.map(|side| files.get(side.source.file).cloned().unwrap_or_default());
        self.phrase.with("mon", name(self.monitor_name)).with("first", first).with("second", second)
    }
}

/// Removes the replies of each monitor whose state is disputed, so that no finding is based on contradictory evidence.
pub(super) fn discard_disputed_replies(conflicts: &[Conflict<'_>], monitors: &mut [Monitor<'_>]) {
    for monitor in monitors {
        if conflicts.iter().any(|conflict| conflict.disputed_monitor == Some(monitor.name)) {
            monitor.observations.retain(|observation| !is_reply(observation));
            monitor.failures.retain(|failure| !is_reply(failure.evidence));
        }
    }
}

/// Returns whether `observation` is a `mon_status` reply, a failed query, or a report that the process is stopped.
fn is_reply(observation: &Observation) -> bool {
    matches!(observation.fact, Fact::Answer(_)) || FailureKind::of(observation) == Some(FailureKind::Query)
}

/// The monitor's last reply in each file, unless it is a failure that has ended.
fn last_replies<'a>(monitor: &Monitor<'a>) -> Vec<&'a Observation> {
    let answers = monitor.observations.iter().copied().filter(|observation| status_answer(observation).is_some());
    let failed_queries = monitor.failures.iter().filter(|failure| failure.kind == FailureKind::Query);
    let replies = answers.chain(failed_queries.map(|failure| failure.evidence));

    let is_last = |reply: &Observation| !replies.clone().any(|other| is_later_in_file(other, reply));
    replies.clone().filter(|reply| is_last(reply)).collect()
}

fn is_later_in_file(later: &Observation, earlier: &Observation) -> bool {
    later.source.file == earlier.source.file && later.source.line > earlier.source.line
}

fn status_answer(observation: &Observation) -> Option<&Answer> {
    if let Fact::Answer(answer) = &observation.fact { Some(answer) } else { None }
}

/// Returns a conflict if a monitor answers in one file and fails in another, or is both in and out of quorum in one
/// epoch.
pub(super) fn find_for_monitor<'a>(monitor: &Monitor<'a>) -> Option<Conflict<'a>> {
    let replies = last_replies(monitor);
    replies.iter().find_map(|first| replies.iter().find_map(|second| find_between_replies(monitor.name, first, second)))
}

fn find_between_replies<'a>(name: &'a str, first: &'a Observation, second: &'a Observation) -> Option<Conflict<'a>> {
    let first_answer = status_answer(first)?;
    let has_left = |second_answer: &Answer| {
        first_answer.state.in_quorum() && !second_answer.state.in_quorum() && first_answer.epoch == second_answer.epoch
    };

    let phrase = match status_answer(second) {
        None => phrase::ConflictFailed,
        Some(second_answer) if has_left(second_answer) => phrase::ConflictLeft,
        Some(_) => return None,
    };
    Conflict::new(phrase, name, [first, second]).map(Conflict::disputed)
}

/// Finds evidence that contradicts `quorum`. `claims` holds every quorum reported in status output, and `quorum` is the
/// newest of them.
pub(super) fn find_for_quorum<'a>(
    quorum: &QuorumClaim<'a>,
    claims: &[QuorumClaim<'a>],
    monitors: &[Monitor<'a>],
    observations: &'a [Observation],
) -> Vec<Conflict<'a>> {
    let members = assumed_members(quorum, monitors, observations);

    let mut conflicts: Vec<_> = members.iter().filter_map(|member| find_in_replies(quorum, member, claims)).collect();
    conflicts.extend(find_in_claims(quorum, claims));
    conflicts.extend(find_in_timeouts(quorum, claims, observations));
    conflicts.extend(find_in_logs(quorum, &members, observations));
    conflicts
}

fn assumed_members<'a, 'b>(
    quorum: &QuorumClaim<'_>,
    monitors: &'b [Monitor<'a>],
    observations: &[Observation],
) -> Vec<&'b Monitor<'a>> {
    // Output without a member list is assumed to include every monitor if it is healthy, or if at least half of the
    // monitors have failed, in which case any majority includes a failed monitor.
    if quorum.members.is_empty() {
        let failed_count =
            monitors.iter().filter(|monitor| last_replies(monitor).into_iter().any(is_failed_or_out_of_quorum)).count();
        let includes_all = is_healthy(quorum, observations) || 2 * failed_count >= monitors.len();
        return if includes_all { monitors.iter().collect() } else { Vec::new() };
    }

    // An unnamed monitor is known to be a member only if the quorum includes every monitor.
    let is_complete = quorum.size == Some(quorum.members.len());
    let is_member = |name: &str| if name.is_empty() { is_complete } else { quorum.contains(name) };
    monitors.iter().filter(|monitor| is_member(monitor.name)).collect()
}

/// Whether none of the `claims` follows `observation` in its file.
fn is_last_in_file(observation: &Observation, claims: &[QuorumClaim<'_>]) -> bool {
    !claims.iter().any(|claim| is_later_in_file(claim.observation, observation))
}

fn is_order_unknown(epoch: Option<u64>, other_epoch: Option<u64>) -> bool {
    epoch.is_none() || other_epoch.is_none()
}

/// Returns a conflict if a member of `quorum` failed to answer, or answered that it is out of quorum.
fn find_in_replies<'a>(
    quorum: &QuorumClaim<'a>,
    member: &Monitor<'a>,
    claims: &[QuorumClaim<'_>],
) -> Option<Conflict<'a>> {
    last_replies(member).into_iter().filter(|reply| is_last_in_file(reply, claims)).find_map(|reply| {
        let sides = [quorum.observation, reply];
        match status_answer(reply) {
            None => Conflict::new(phrase::ConflictMemberFailed, member.name, sides).map(Conflict::disputed),
            Some(answer) if !answer.state.in_quorum() && is_order_unknown(answer.epoch, quorum.epoch) => {
                Conflict::new(phrase::ConflictLeft, member.name, sides)
            }
            Some(_) => None,
        }
    })
}

/// Returns a conflict if another output shows a different quorum, and the epochs do not say which is newer.
fn find_in_claims<'a>(quorum: &QuorumClaim<'a>, claims: &[QuorumClaim<'a>]) -> Option<Conflict<'a>> {
    let is_conflicting = |other: &&QuorumClaim<'_>| {
        let has_other_leader = known_leader(other).zip(known_leader(quorum)).is_some_and(|(a, b)| a != b);
        let is_different = !other.has_same_members(quorum) || has_other_leader;
        let may_be_current = is_order_unknown(other.epoch, quorum.epoch) || other.epoch == quorum.epoch;
        !other.members.is_empty() && is_different && may_be_current && is_last_in_file(other.observation, claims)
    };
    claims
        .iter()
        .filter(is_conflicting)
        .find_map(|other| Conflict::new(phrase::ConflictQuorums, "", [quorum.observation, other.observation]))
}

fn find_in_timeouts<'a>(
    quorum: &QuorumClaim<'a>,
    claims: &[QuorumClaim<'_>],
    observations: &'a [Observation],
) -> Option<Conflict<'a>> {
    observations
        .iter()
        .filter(|observation| is_command_timeout(observation) && is_last_in_file(observation, claims))
        .find_map(|timeout| Conflict::new(phrase::ConflictTimeout, "", [quorum.observation, timeout]))
}

/// Whether a command that queried the whole cluster got no answer.
fn is_command_timeout(observation: &Observation) -> bool {
    match observation.fact {
        // Ignore timestamped timeouts, which are past log entries. The exception is the `ceph` command's own
        // "timed out" error, which also has a timestamp.
        Fact::Message(Message::ClientTimeout, _) => {
            observation.period.is_none() || observation.source.summary == "timed out"
        }
        Fact::NoAnswer => observation.monitors.is_empty(),
        _ => false,
    }
}

/// Returns a different quorum that is not known to be older than `quorum`. Either way the cluster has a quorum, but it
/// may not be healthy.
pub(super) fn find_rival_quorum<'a>(
    quorum: &QuorumClaim<'a>,
    claims: &[QuorumClaim<'a>],
    observations: &[Observation],
) -> Option<QuorumClaim<'a>> {
    let may_agree = |claim: &&QuorumClaim<'_>| {
        claim.members.len() == quorum.members.len()
            && claim.size.zip(quorum.size).is_none_or(|(size, current_size)| size <= current_size)
            && claim.members.iter().all(|name| quorum.contains(name) || parse_rank_placeholder(name).is_some())
    };
    let (agreeing, differing): (Vec<_>, Vec<_>) =
        claims.iter().filter(|claim| !claim.members.is_empty()).partition(may_agree);

    let is_complete = quorum.size.is_none_or(|size| size <= quorum.members.len());
    let is_rival = |claim: &&QuorumClaim<'_>| {
        let is_smaller = claim.members.len() < quorum.members.len();
        let has_recovered =
            is_smaller && claim.is_from_log() && is_check_cleared(observations, claim.observation, "MON_DOWN");
        // If a monitor is missing already, only a smaller quorum would make the diagnosis worse.
        (is_complete || is_smaller) && !has_recovered && !agreeing.iter().any(|other| other.is_newer_than(claim))
    };
    differing.into_iter().rfind(is_rival).cloned()
}

/// Returns the last quorum that `ceph -w` printed, if its timestamp made it lose to `quorum`, as with clock skew.
pub(super) fn find_backdated_quorum<'a>(
    quorum: &QuorumClaim<'a>,
    observations: &'a [Observation],
) -> Option<QuorumClaim<'a>> {
    let lines = observations.iter().filter(|line| line.source.file == quorum.observation.source.file);
    let is_watch_output = lines.clone().any(|line| line.watch_start.is_some());
    if !is_watch_output {
        return None;
    }

    let last = lines
        .filter_map(Observation::quorum_claim)
        .filter(|claim| !claim.members.is_empty() && !claim.is_from_health())
        .max_by_key(|claim| claim.observation.source.line)?;
    (last.is_from_log() && last.members.len() < quorum.members.len()).then_some(last)
}

fn is_failed_or_out_of_quorum(reply: &Observation) -> bool {
    status_answer(reply).is_none_or(|answer| !answer.state.in_quorum())
}

fn is_healthy(quorum: &QuorumClaim<'_>, observations: &[Observation]) -> bool {
    let file = quorum.observation.source.file;
    observations.iter().any(|observation| {
        observation.source.file == file && observation.is_health_output() && observation.has_health("HEALTH_OK")
    })
}

fn known_leader<'a>(claim: &QuorumClaim<'a>) -> Option<&'a str> {
    let uses_classic_strategy = claim.observation.monmap().is_some_and(|monmap| monmap.is_classic);
    match claim.leader {
        None if uses_classic_strategy => claim.members.first().map(String::as_str),
        leader => leader,
    }
}

/// Returns a conflict if the logs show that the quorum in status output ended, or if they end without a quorum. In all
/// other cases, status output is assumed to be newer than the logs.
fn find_in_logs<'a>(
    quorum: &QuorumClaim<'a>,
    members: &[&Monitor<'a>],
    observations: &'a [Observation],
) -> Option<Conflict<'a>> {
    let last_election = observations
        .iter()
        .filter(|observation| observation.period.is_some())
        .filter_map(Observation::quorum_claim)
        .rfind(|claim| matches!(claim.observation.fact, Fact::Election(_)));
    let epochs = quorum.epoch.zip(last_election.as_ref().and_then(|election| election.epoch));
    if epochs.is_some_and(|(status_epoch, logged_epoch)| status_epoch > logged_epoch) {
        return None;
    }

    let departures: Vec<_> =
        members.iter().filter_map(|member| find_departure(member, last_election.as_ref())).collect();
    let member_count = quorum.members.len().max(members.len());
    let lacks_majority = 2 * departures.len() >= member_count;

    // With both epochs, the status is from no later than the last logged election, so any departure contradicts it.
    // If either epoch is unknown, the exits of a minority are assumed to be older than the status.
    let departure = if epochs.is_some() || lacks_majority {
        departures.first()?
    } else {
        departures.iter().find(|departure| departure.is_stuck)?
    };
    Conflict::new(phrase::ConflictLog, departure.monitor_name, [quorum.observation, departure.evidence])
}

/// A member's exit or long absence from the quorum, according to its log.
struct Departure<'a> {
    monitor_name: &'a str,
    evidence: &'a Observation,
    is_stuck: bool,
}

/// Returns the monitor's departure since `last_election`. An exit is preferred as the evidence.
fn find_departure<'a>(monitor: &Monitor<'a>, last_election: Option<&QuorumClaim<'_>>) -> Option<Departure<'a>> {
    let is_logged_departure = |failure: &&Failure<'a>| {
        matches!(failure.kind, FailureKind::Exit | FailureKind::UnloggedRestart | FailureKind::Stuck)
            && failure.evidence.period.is_some()
            && last_election.is_none_or(|election| failure.evidence.is_after(election.observation))
    };
    let failures = || monitor.failures.iter().filter(is_logged_departure);
    let exit = failures().find(|failure| failure.kind != FailureKind::Stuck);
    let stuck = failures().find(|failure| failure.kind == FailureKind::Stuck);

    let failure = exit.or(stuck)?;
    Some(Departure { monitor_name: monitor.name, evidence: failure.evidence, is_stuck: stuck.is_some() })
}
