//! Finds why a monitor acted, from the branches that it took and the state of its peers.

use super::step::{Contest, Decision, PeerStatus, ProbeReason, ProposalReason, Remark, StepKind};
use super::voters::VoterTracker;
use super::votes::{Advantage, Obstruction, acked_candidate, advantage, current_proposal, delay_on, obstruction};
use crate::mon::message::{Body, Probe, ProbeOp};
use crate::mon::{Branch, Kind, MonId, Monitor, RankSet, Span, State, Strategy, Time, Timer};
use crate::sim::{Event, EventKind, Flight, MonSet, Session, Share, Task, World};
use crate::text::{Phrase, phrase};

/// How far a clock jump, a pause or a slow link must move an event for a step to mention it.
const MIN_NOTABLE_SHIFT: Span = Span::from_secs(1);

/// Facts about the next timer or message that its handler will erase.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Trigger {
    /// The peers that the timer is waiting for.
    awaited: MonSet,
    /// The candidate that the monitor has acked.
    candidate: Option<MonId>,
    /// The timer's length, including any clock jump.
    length: Span,
    /// Whether the timer came due while the monitor was paused, or the message was held up.
    pub(crate) is_overdue: bool,
    /// Whether a cut held the message, however briefly.
    was_held: bool,
    /// What the trace shows to have become of that candidate.
    candidate_status: Option<PeerStatus>,
    /// Whether the timer ends the monitor's own round.
    pub(crate) ends_round: bool,
    /// Whether the message is a probe reply whose quorum includes the receiver.
    names_own_quorum: bool,
}

impl Trigger {
    pub(crate) fn peek(world: &World, voters: &VoterTracker) -> Option<Self> {
        match world.next_task()? {
            (at, Task::Timer { mon, timer, .. }) if timer != Timer::Ping => {
                Self::for_timer(at, mon, timer, world, voters)
            }
            (at, Task::Arrival { slot, .. }) => Some(Self::for_arrival(at, world.wire().in_slot(slot)?, world)),
            _ => None,
        }
    }

    fn for_timer(at: Time, mon: MonId, timer: Timer, world: &World, voters: &VoterTracker) -> Option<Self> {
        let armed = world.monitor(mon).armed(timer)?;
        Some(Self {
            awaited: world.awaited_mons(world.monitor(mon), timer).collect(),
            candidate: acked_candidate(world, mon),
            candidate_status: voters.candidate_status(mon, world),
            length: armed.length,
            is_overdue: at.since(armed.at) >= MIN_NOTABLE_SHIFT,
            ends_round: timer == Timer::Election && current_proposal(world, mon).is_some(),
            ..Self::default()
        })
    }

    fn for_arrival(at: Time, flight: &Flight, world: &World) -> Self {
        let quorum = match flight.message.body {
            Body::Probe(Probe { op: ProbeOp::Reply { quorum, .. }, .. }) => quorum,
            _ => RankSet::EMPTY,
        };
        let link = world.wire().link(flight.message.from, flight.to);
        Self {
            names_own_quorum: world.monitor(flight.to).rank.is_some_and(|rank| quorum.contains(rank)),
            was_held: link.last_cut.is_some_and(|(_, end)| flight.sent < end),
            is_overdue: at.since(flight.sent) >= MIN_NOTABLE_SHIFT,
            ..Self::default()
        }
    }

    pub(crate) fn probe_step(self, event: &Event, monitor: &Monitor) -> StepKind {
        let options = &monitor.options;
        match event.timer {
            Some(timer @ (Timer::LeaseTimeout | Timer::LeaseAck)) => {
                self.timeout_step(timer, options.mon_lease.times_milli(options.mon_lease_ack_timeout_factor))
            }
            Some(timer @ (Timer::Collect | Timer::Accept)) => {
                self.timeout_step(timer, options.mon_lease.times_milli(options.mon_accept_timeout_factor))
            }
            Some(Timer::Sync) => self.timeout_step(Timer::Sync, options.mon_sync_timeout),
            _ => StepKind::Probed(probe_reason(event)),
        }
    }

    fn timeout_step(self, timer: Timer, configured: Span) -> StepKind {
        let Self { awaited, length, .. } = self;
        let shift = length.max(configured) - length.min(configured);
        if shift < MIN_NOTABLE_SHIFT {
            StepKind::TimedOut { timer, length, awaited }
        } else {
            StepKind::TimedOutAfterJump { is_early: length < configured }
        }
    }

    pub(crate) fn proposal_reason(self, event: &Event, world: &World) -> ProposalReason {
        let reason = event.branches().find_map(|branch| {
            Some(match branch {
                Branch::Exit1 => ProposalReason::Exit,
                Branch::Enter2 => ProposalReason::Enter,
                Branch::Reply11c => ProposalReason::FoundMajority,
                Branch::Reply11cOff => ProposalReason::FoundPeer,
                Branch::ProbeTimeoutOff => ProposalReason::FoundNoPeer,
                Branch::Reply10a if self.names_own_quorum => ProposalReason::FoundOwnQuorum,
                Branch::Reply10a => ProposalReason::FoundQuorum,
                Branch::Propose6b | Branch::AClassic1b => ProposalReason::Outranks(Advantage::Rank),
                Branch::ADisallow1b | Branch::AConn6b => ProposalReason::Outranks(advantage(event, world)),
                Branch::Propose5a | Branch::APrefix2a | Branch::AConn4a => ProposalReason::Outsider,
                Branch::MonMonmap | Branch::Dispatch6 | Branch::Reply2 => ProposalReason::NewMonmap,
                Branch::Hack2 | Branch::AAck2 => ProposalReason::NewerAck,
                Branch::AConn7b2 => ProposalReason::ChangedScores,
                Branch::Expire2a | Branch::AEnd2a if self.ends_round => ProposalReason::NoMajority,
                Branch::Expire2a | Branch::AEnd2a => ProposalReason::NoVictory(self.candidate, self.length),
                Branch::Hvic4 | Branch::AClaim4 => ProposalReason::UnexpectedVictory,
                Branch::AClaim3 => ProposalReason::WeakerWinner,
                _ => return None,
            })
        });
        reason.unwrap_or(ProposalReason::Unknown)
    }

    /// Returns what the state of the cluster adds to a step.
    pub(crate) fn remarks(self, kind: StepKind, event: &Event, world: &World) -> Vec<Remark> {
        let monitor = world.monitor(event.mon.unwrap_or_default());
        let mut remarks = Vec::from_iter(self.silence_remark(event, world));

        if let StepKind::Won { quorum, contest, .. } = kind {
            remarks.extend(lost_voters_remark(monitor.id, quorum, world));
            if event.timer.is_some() {
                remarks.extend(slower_rival_remark(monitor, event.epoch_before, world));
            }
            if let Contest::Outdated(epoch) = contest {
                remarks.extend(defector_remark(monitor.id, quorum, epoch, world));
            }
        }

        if let Some(peer) = event.peer {
            remarks.extend(self.message_remark(kind, event, monitor, peer, world));
            if has_just_reconnected(monitor.id, peer, event.at, world) {
                remarks.push(Remark::Backoff);
            }
        }
        remarks
    }

    /// Returns what is notable about a step in which `monitor` handled a message from `peer`.
    fn message_remark(
        self,
        kind: StepKind,
        event: &Event,
        monitor: &Monitor,
        peer: MonId,
        world: &World,
    ) -> Option<Remark> {
        let monmap = &monitor.monmap;
        match kind {
            StepKind::DelayedProposal { quorum_epoch: None } => {
                let epoch = world.monitor(peer).elector.epoch();
                // Each round raises the epoch by two, so the sender is more than one round past this proposal.
                (epoch > event.message_epoch + 2).then_some(Remark::LaterRounds(peer, epoch))
            }
            StepKind::Probed(ProbeReason::NewMonmap) => {
                let has_lost_timer = monitor.elector.electing_me() && monitor.armed(Timer::Election).is_none();
                has_lost_timer.then_some(Remark::AbandonedRound)
            }
            StepKind::Won { .. } if event.message == Some(Kind::Ack) && (self.is_overdue || self.was_held) => {
                Some(Remark::DelayedAck(peer))
            }
            StepKind::Proposed(reason) if world.newest_map().is_some_and(|newest| newest.epoch > monmap.epoch) => {
                matches!(reason, ProposalReason::Outranks(_)).then_some(Remark::OldMonmap)
            }
            StepKind::Proposed(_) if event.message == Some(Kind::Propose) => {
                let marked_down = world.resolve_ranks(monitor, monmap.ranks_of(monmap.rules.marked_down));
                marked_down.contains(peer).then_some(Remark::MarkedDown(peer))
            }
            StepKind::Probed(ProbeReason::MissedVictory) if world.wire().session() == Session::Lossy => {
                let is_overtaken = victories_in_flight(peer, monitor.id, world).next().is_some();
                is_overtaken.then_some(Remark::Reordered)
            }
            _ => None,
        }
    }

    /// Explains why the message that a timer was waiting for did not come.
    fn silence_remark(self, event: &Event, world: &World) -> Option<Remark> {
        let mon = event.mon?;
        let timer = event.timer?;
        if self.is_overdue {
            return Some(Remark::WasPaused);
        }

        let (request, expected) = match timer {
            Timer::Election if self.candidate.is_some() => (Some(Kind::Ack), Kind::Victory),
            Timer::LeaseTimeout => (None, Kind::Lease),
            Timer::LeaseAck => (Some(Kind::Lease), Kind::LeaseAck),
            Timer::Collect => (Some(Kind::Collect), Kind::Last),
            Timer::Accept => (Some(Kind::Begin), Kind::Accept),
            _ => return None,
        };
        let candidate_status = if expected == Kind::Victory { self.candidate_status } else { None };
        let silence = Silence { world, mon, request, expected, candidate_status };

        if event.state_before == State::Leader {
            let departed: MonSet =
                self.awaited.iter().filter(|peon| silence.has_left(*peon, event.epoch_before)).collect();
            if !departed.is_empty() {
                return Some(Remark::LeftQuorum(departed));
            }
        }

        // Outside an election, the silence of a peer that is down or paused needs no explanation, unless the peer had
        // already left for an election.
        let needs_remark = |peer: &MonId| {
            timer == Timer::Election || world.is_running(*peer) || world.monitor(*peer).state == State::Electing
        };
        let peer = self.awaited.iter().find(needs_remark)?;
        let status = silence.peer_status(world.monitor(peer))?;
        Some(Remark::Peer(peer, status))
    }
}

/// A message that did not reach a monitor before its timer fired.
struct Silence<'a> {
    world: &'a World,
    mon: MonId,
    /// The monitor's own message, which the expected one would have answered.
    request: Option<Kind>,
    expected: Kind,
    /// If a victory was expected, what the trace shows to have become of the candidate.
    candidate_status: Option<PeerStatus>,
}

impl Silence<'_> {
    /// Returns what stops the expected message from `peer`, or else the request to it.
    fn obstruction_with(&self, peer: MonId) -> Option<Obstruction> {
        if let Some(obstruction) = self.obstruction_of(self.expected, peer, self.mon) {
            return Some(obstruction);
        }
        self.obstruction_of(self.request?, self.mon, peer)
    }

    fn obstruction_of(&self, kind: Kind, from: MonId, to: MonId) -> Option<Obstruction> {
        match obstruction(self.world, from, to) {
            None if self.world.wire().link(from, to).filters_out(kind) => Some(Obstruction::Filtered),
            other => other,
        }
    }

    /// Returns whether `peon` could have answered, but is no longer in the quorum of `epoch`.
    fn has_left(&self, peon: MonId, epoch: u32) -> bool {
        let monitor = self.world.monitor(peon);
        let is_following = monitor.state == State::Peon && monitor.elector.epoch() == epoch;
        self.world.is_running(peon) && !is_following && self.obstruction_with(peon).is_none()
    }

    /// Returns why `peer` was silent, if that needs a remark.
    fn peer_status(&self, peer: &Monitor) -> Option<PeerStatus> {
        let world = self.world;
        if !world.process(peer.id).up {
            let was_left_out = self.candidate_status == Some(PeerStatus::WonWithout);
            return Some(if was_left_out { PeerStatus::WonWithout } else { PeerStatus::Down });
        }
        // If a paused peer had already chosen a monitor to follow, that choice explains its silence better.
        if !world.is_running(peer.id) && followed_by(peer, world).is_none() {
            return Some(PeerStatus::Paused);
        }

        let obstruction = self.obstruction_with(peer.id);
        // Outside an election, silence after a cut needs no explanation.
        if obstruction == Some(Obstruction::Cut) && self.expected != Kind::Victory {
            return None;
        }
        if !peer.elector.participating() {
            return Some(PeerStatus::Exited);
        }
        if peer.state == State::Leader && !world.resolve_ranks(peer, peer.quorum).contains(self.mon) {
            return Some(PeerStatus::WonWithout);
        }

        match obstruction {
            Some(Obstruction::Retransmitting) => Some(PeerStatus::Lossy),
            Some(obstruction) => Some(PeerStatus::Unreachable(obstruction)),
            None => self.reachable_peer_status(peer),
        }
    }

    /// Returns why `peer` was silent, although it is up and the link to it is working.
    fn reachable_peer_status(&self, peer: &Monitor) -> Option<PeerStatus> {
        let Self { world, mon, expected, candidate_status, .. } = *self;
        let is_on_time = |flight: &Flight| travel_time(flight).is_some_and(|time| time < MIN_NOTABLE_SHIFT);
        if expected == Kind::Victory && victories_in_flight(peer.id, mon, world).any(is_on_time) {
            return Some(PeerStatus::VictoryInFlight);
        }
        // `peer_status` has already reported `WonWithout` if the peer is still leading that quorum.
        if candidate_status.is_some_and(|status| status != PeerStatus::WonWithout) {
            return candidate_status;
        }
        if let Some(other) = followed_by(peer, world)
            && other != mon
        {
            return Some(PeerStatus::Follows(other));
        }

        if has_slow_flight_between(mon, peer.id, world) {
            return Some(PeerStatus::Slow(delay_on(world, peer.id, mon)));
        }
        if peer.state.is_searching() {
            return Some(PeerStatus::Probing);
        }
        if peer.elector.electing_me() {
            return Some(PeerStatus::Candidate(peer.elector.epoch()));
        }

        let paxos_timer = [Timer::Collect, Timer::Accept].into_iter().find(|timer| peer.armed(*timer).is_some());
        if expected == Kind::Lease
            && let Some(timer) = paxos_timer
        {
            return Some(PeerStatus::AwaitingPaxos(world.awaited_mons(peer, timer).collect()));
        }
        if world.wire().link(peer.id, mon).loss > Share::NONE {
            return Some(PeerStatus::Lossy);
        }
        None
    }
}

/// Returns the leader of a peon, or else the candidate that the monitor has acked.
fn followed_by(monitor: &Monitor, world: &World) -> Option<MonId> {
    if monitor.state == State::Peon
        && let Some(addr) = monitor.leader.and_then(|rank| monitor.monmap.addr(rank))
    {
        return world.owner(addr);
    }
    acked_candidate(world, monitor.id)
}

fn travel_time(flight: &Flight) -> Option<Span> {
    flight.due.map(|due| due.since(flight.sent))
}

fn victories_in_flight(from: MonId, to: MonId, world: &World) -> impl Iterator<Item = &Flight> {
    let flights =
        world.wire().scheduled_non_pings().filter(move |flight| flight.message.from == from && flight.to == to);
    flights.filter(|flight| flight.message.body.kind() == Kind::Victory)
}

fn has_slow_flight_between(a: MonId, b: MonId, world: &World) -> bool {
    let flights =
        world.wire().scheduled_flights().filter(|flight| [(a, b), (b, a)].contains(&(flight.message.from, flight.to)));
    flights.filter_map(travel_time).any(|time| time >= MIN_NOTABLE_SHIFT)
}

fn has_just_reconnected(a: MonId, b: MonId, now: Time, world: &World) -> bool {
    let wire = world.wire();
    let has_just_resumed = |from, to| wire.link(from, to).last_cut.is_some_and(|(_, at)| now < at + MIN_NOTABLE_SHIFT);
    wire.session() == Session::Messenger && (has_just_resumed(a, b) || has_just_resumed(b, a))
}

fn lost_voters_remark(winner: MonId, quorum: MonSet, world: &World) -> Option<Remark> {
    let is_lost = |voter: &MonId| !world.is_running(*voter) || world.has_cut_between(winner, *voter);
    let lost: MonSet = quorum.iter().filter(|voter| *voter != winner).filter(is_lost).collect();
    if lost.is_empty() { None } else { Some(Remark::LostVoters(lost)) }
}

/// Names a candidate that also has a majority in `epoch`, if it shares voters with `winner`.
fn slower_rival_remark(winner: &Monitor, epoch: u32, world: &World) -> Option<Remark> {
    let rival = world.monitors().iter().find(|other| {
        let is_competing = world.is_running(other.id) && other.elector.epoch() == epoch;
        is_competing && other.elector.electing_me() && other.elector.voters().len() >= other.monmap.majority()
    })?;
    let shared = world.resolve_ranks(winner, winner.quorum.intersection(rival.elector.voters()));
    if shared.is_empty() { None } else { Some(Remark::SlowerRival(rival.id, shared)) }
}

/// Names a member of `quorum` that has acked another candidate in the later `epoch`.
fn defector_remark(winner: MonId, quorum: MonSet, epoch: u32, world: &World) -> Option<Remark> {
    for voter in quorum.iter().filter(|voter| world.monitor(*voter).elector.epoch() == epoch) {
        if let Some(candidate) = acked_candidate(world, voter)
            && candidate != winner
        {
            return Some(Remark::Peer(voter, PeerStatus::Follows(candidate)));
        }
    }
    None
}

fn probe_reason(event: &Event) -> ProbeReason {
    if event.kind == EventKind::Boot {
        return ProbeReason::Started;
    }

    let reason = event.branches().find_map(|branch| match branch {
        Branch::MonMonmap | Branch::Dispatch6 | Branch::Reply2 => Some(ProbeReason::NewMonmap),
        Branch::PaxosGate1 => Some(ProbeReason::MissedVictory),
        Branch::Chunk5 => Some(ProbeReason::Synchronized),
        Branch::ProbeTimeout => Some(ProbeReason::Retry),
        Branch::Expire2b | Branch::AEnd2b => Some(ProbeReason::NeverJoined),
        _ => None,
    });
    match reason {
        Some(reason) => reason,
        None if matches!(event.message, Some(Kind::Collect | Kind::Last)) => ProbeReason::PaxosGap,
        None => ProbeReason::Unknown,
    }
}

pub(super) fn decision(event: &Event, monitor: &Monitor, world: &World) -> Option<Decision> {
    let changes_monmap = event.branches().any(|branch| branch == Branch::MonMonmap);
    event.branches().find_map(|branch| {
        Some(match branch {
            Branch::Reply7 | Branch::Reply8 => Decision::Synchronize,
            Branch::Reply10b => Decision::AskToJoin,
            Branch::HandleNak3 => Decision::ExitAfterNak,
            Branch::Boot5a | Branch::Preinit => Decision::ExitAfterRemoval,
            Branch::Probe1 => Decision::RejectOldPeer,
            Branch::ProbeFsid => Decision::IgnoreOtherCluster,
            Branch::AConn1 => Decision::IgnoreMarkedDown,
            Branch::AConn2 => Decision::IgnoreByScore,
            Branch::Propose5aOff => Decision::IgnoreOutsider,
            Branch::RequestWait if event.kind == EventKind::Command => Decision::QueueRequest,
            Branch::RequestForward if event.kind == EventKind::Command => Decision::ForwardRequest,
            // A joining monitor asks each peer that it probes.
            Branch::RequestJoin1 if event.kind != EventKind::Command => return None,
            Branch::CommitFinish1 if changes_monmap => Decision::CommitMonmap,
            Branch::CommitFinish1 => match world.conflicting_commit() {
                Some((version, commit)) if commit == event.id => Decision::CommitConflict(version),
                _ => Decision::CommitUpdate,
            },
            Branch::HandleLast7Previous => Decision::ProposeUncommitted,
            Branch::C5Degrade => {
                let [lost_ranks, ..] = world.branch_values(branch)?;
                let first_lost = monitor.monmap.members.get(lost_ranks.trailing_zeros() as usize)?;
                Decision::MarkSiteDown(first_lost.site?)
            }
            Branch::C5Recover => Decision::MarkSiteUp,
            _ => Decision::RejectRequest(refusal(branch, monitor, world)?),
        })
    })
}

/// Returns the reason for which a branch rejects a request.
pub(super) fn refusal(branch: Branch, leader: &Monitor, world: &World) -> Option<Phrase> {
    let named_member = || {
        let [name, ..] = world.branch_values(branch)?;
        leader.newest_map().members.iter().map(|member| member.name).find(|other| i64::from(other.0) == name)
    };
    Some(match branch {
        Branch::RequestRemove1 => match named_member() {
            None => phrase::RefusalNotMember,
            name if name == leader.newest_map().rules.tiebreaker => phrase::RefusalTiebreaker,
            _ => phrase::RefusalLastMonitor,
        },
        Branch::RequestJoin1 if named_member().is_some() => phrase::RefusalAlreadyMember,
        Branch::RequestJoin1 | Branch::RequestNowhere => phrase::RefusalNoLocation,
        Branch::RequestRules1 if !leader.edition.has_rules() => phrase::RefusalUnsupported,
        Branch::RequestRules1 if leader.newest_map().rules.strategy == Strategy::Classic => phrase::RefusalClassic,
        Branch::RequestRules1 => phrase::RefusalUnchanged,
        Branch::RequestLast => phrase::RefusalLastLeader,
        Branch::RequestStretch => phrase::RefusalStretchStrategy,
        Branch::RequestNoStretch => phrase::RefusalNoStretch,
        Branch::RequestUnknown => phrase::RefusalNotMember,
        Branch::RequestDataSite => phrase::RefusalDataSite,
        _ => return None,
    })
}

pub(super) fn victory_step(victory: &Event, trigger: &Event, winner: &Monitor, world: &World) -> StepKind {
    let quorum = world.resolve_ranks(winner, victory.quorum);
    StepKind::Won {
        quorum,
        monmap_size: winner.monmap.len(),
        contest: contest(victory, winner, quorum, world),
        is_immediate: trigger.timer.is_none(),
    }
}

fn contest(victory: &Event, winner: &Monitor, quorum: MonSet, world: &World) -> Contest {
    let voters = quorum.iter().filter(|mon| *mon != winner.id);
    if let Some(newest_epoch) = voters.map(|mon| world.monitor(mon).elector.epoch()).max()
        && newest_epoch > victory.epoch
    {
        return Contest::Outdated(newest_epoch);
    }

    let is_rival = |other: &&Monitor| {
        other.id != winner.id
            && other.state == State::Leader
            && other.elector.epoch() == victory.epoch
            && other.quorum.len() >= other.monmap.majority()
    };
    let has_majority = victory.quorum.len() >= winner.monmap.majority();
    match world.monitors().iter().find(is_rival) {
        Some(rival) if has_majority => Contest::Rival(rival.id),
        _ => Contest::Uncontested,
    }
}
