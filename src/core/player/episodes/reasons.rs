//! Finds why a monitor acted, from the branches that it took and the state of its peers.

use super::MonSet;
use super::step::{Contest, Decision, PeerStatus, ProbeReason, ProposalReason, Remark, StepKind};
use super::voters::VoterTracker;
use super::votes::{Advantage, Obstruction, acked_candidate, advantage, current_proposal, delay_on, obstruction};
use crate::mon::message::{Body, Probe, ProbeOp};
use crate::mon::{Branch, Kind, MonId, Monitor, RankSet, Span, State, Strategy, Timer};
use crate::sim::{Due, Event, EventKind, Session, Share, World};
use crate::text::Phrase;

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
    pub is_overdue: bool,
    /// Whether a cut held the message, however briefly.
    was_held: bool,
    /// What the trace shows to have become of that candidate.
    candidate_status: Option<PeerStatus>,
    /// Whether the timer ends the monitor's own round.
    pub ends_round: bool,
    /// Whether the message is a probe reply whose quorum includes the receiver.
    names_own_quorum: bool,
}

impl Trigger {
    pub fn peek(world: &World, voters: &VoterTracker) -> Option<Self> {
        match world.next_task()? {
            (at, Due::Timer { mon, timer, .. }) if timer != Timer::Ping => {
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
            (at, Due::Arrival { slot, .. }) => {
                let flight = world.wire().in_slot(slot)?;
                let quorum = match flight.message.body {
                    Body::Probe(Probe { op: ProbeOp::Reply { quorum, .. }, .. }) => quorum,
                    _ => RankSet::EMPTY,
                };
                let names_own_quorum = world.monitor(flight.to).rank.is_some_and(|rank| quorum.contains(rank));
                Some(Self {
                    names_own_quorum,
                    was_held: world
                        .wire()
                        .link(flight.message.from, flight.to)
                        .last_cut
                        .is_some_and(|(_, end)| flight.sent < end),
                    is_overdue: at.since(flight.sent) >= MIN_NOTABLE_SHIFT,
                    ..Self::default()
                })
            }
            _ => None,
        }
    }

    pub fn probe_step(self, event: &Event, monitor: &Monitor) -> StepKind {
        let (Self { awaited, length, .. }, options) = (self, &monitor.options);
        let timed_out = |timer, configured: Span| match length.0.abs_diff(configured.0) {
            shift if shift < MIN_NOTABLE_SHIFT.0 => StepKind::TimedOut { timer, length, awaited },
            _ => StepKind::TimedOutAfterJump { is_early: length < configured },
        };
        let reason = event.branches().find_map(|branch| match branch {
            Branch::MonMonmap | Branch::Dispatch6 | Branch::Reply2 => Some(ProbeReason::NewMonmap),
            Branch::PaxosGate1 => Some(ProbeReason::MissedVictory),
            Branch::Chunk5 => Some(ProbeReason::Synchronized),
            Branch::ProbeTimeout => Some(ProbeReason::Retry),
            Branch::Expire2b | Branch::AEnd2b => Some(ProbeReason::NeverJoined),
            _ => None,
        });
        match event.timer {
            Some(timer @ (Timer::LeaseTimeout | Timer::LeaseAck)) => {
                timed_out(timer, options.mon_lease.times_milli(options.mon_lease_ack_timeout_factor))
            }
            Some(timer @ (Timer::Collect | Timer::Accept)) => {
                timed_out(timer, options.mon_lease.times_milli(options.mon_accept_timeout_factor))
            }
            Some(Timer::Sync) => timed_out(Timer::Sync, options.mon_sync_timeout),
            _ if event.kind == EventKind::Boot => StepKind::Probed(ProbeReason::Started),
            _ if reason.is_none() && matches!(event.message, Some(Kind::Collect | Kind::Last)) => {
                StepKind::Probed(ProbeReason::PaxosGap)
            }
            _ => StepKind::Probed(reason.unwrap_or(ProbeReason::Unknown)),
        }
    }

    pub fn proposal_reason(self, event: &Event, world: &World) -> ProposalReason {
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
                Branch::Expire2a | Branch::AEnd2a => ProposalReason::NoVictory(self.candidate),
                Branch::Hvic4 | Branch::AClaim4 => ProposalReason::UnexpectedVictory,
                Branch::AClaim3 => ProposalReason::WeakerWinner,
                _ => return None,
            })
        });
        reason.unwrap_or(ProposalReason::Unknown)
    }

    /// Returns what the state of the cluster adds to a step.
    pub fn remarks(self, kind: StepKind, event: &Event, world: &World) -> Vec<Remark> {
        let monitor = world.monitor(event.mon.unwrap_or_default());
        let mut remarks = Vec::from_iter(self.silence_remark(event, world));
        if let StepKind::Won { quorum, .. } = kind {
            let is_lost = |voter: &MonId| !world.is_running(*voter) || world.has_cut_between(monitor.id, *voter);
            let lost: MonSet = quorum.iter().filter(|voter| *voter != monitor.id).filter(is_lost).collect();
            remarks.extend((!lost.is_empty()).then_some(Remark::LostVoters(lost)));
            let has_majority = |other: &&Monitor| {
                let is_competing = world.is_running(other.id) && other.elector.epoch() == event.epoch_before;
                is_competing && other.elector.electing_me() && other.elector.voters().len() >= other.monmap.majority()
            };
            let rival = world.monitors().iter().find(has_majority).filter(|_| event.timer.is_some());
            remarks.extend(rival.and_then(|rival| {
                let shared = world.resolve_ranks(monitor, RankSet(monitor.quorum.0 & rival.elector.voters().0));
                (!shared.is_empty()).then_some(Remark::SlowerRival(rival.id, shared))
            }));
        }
        if let StepKind::Won { quorum, contest: Contest::Outdated(epoch), .. } = kind {
            let mut defectors = quorum.iter().filter(|voter| world.monitor(*voter).elector.epoch() == epoch);
            remarks.extend(defectors.find_map(|voter| {
                Some(Remark::Peer(
                    voter,
                    PeerStatus::Follows(acked_candidate(world, voter).filter(|it| *it != monitor.id)?),
                ))
            }));
        }
        let Some(peer) = event.peer else { return remarks };
        let (wire, monmap) = (world.wire(), &monitor.monmap);
        let is_marked_down = world.resolve_ranks(monitor, monmap.ranks_of(monmap.rules.marked_down)).contains(peer);
        remarks.extend(match kind {
            StepKind::DelayedProposal { quorum_epoch: None } => {
                let epoch = world.monitor(peer).elector.epoch();
                (epoch > event.message_epoch + 2).then_some(Remark::LaterRounds(peer, epoch))
            }
            StepKind::Probed(ProbeReason::NewMonmap)
                if monitor.elector.electing_me() && monitor.armed(Timer::Election).is_none() =>
            {
                Some(Remark::AbandonedRound)
            }
            StepKind::Won { .. } if event.message == Some(Kind::Ack) && (self.is_overdue || self.was_held) => {
                Some(Remark::DelayedAck(peer))
            }
            StepKind::Proposed(reason) if world.newest_map().is_some_and(|newest| newest.epoch > monmap.epoch) => {
                matches!(reason, ProposalReason::Outranks(_)).then_some(Remark::OldMonmap)
            }
            StepKind::Proposed(_) if is_marked_down && event.message == Some(Kind::Propose) => {
                Some(Remark::MarkedDown(peer))
            }
            StepKind::Probed(ProbeReason::MissedVictory) => {
                let is_overtaken = wire
                    .flying()
                    .any(|it| (it.message.from, it.to, it.message.body.kind()) == (peer, monitor.id, Kind::Victory));
                (is_overtaken && wire.session() == Session::Lossy).then_some(Remark::Reordered)
            }
            _ => None,
        });
        let has_just_resumed =
            |from, to| wire.link(from, to).last_cut.is_some_and(|(_, at)| event.at < at + MIN_NOTABLE_SHIFT);
        if wire.session() == Session::Messenger
            && (has_just_resumed(peer, monitor.id) || has_just_resumed(monitor.id, peer))
        {
            remarks.push(Remark::Backoff);
        }
        remarks
    }

    /// Explains why the message that a timer was waiting for did not come.
    fn silence_remark(self, event: &Event, world: &World) -> Option<Remark> {
        let (mon, timer) = (event.mon?, event.timer?);
        if self.is_overdue {
            return Some(Remark::WasPaused);
        }
        let (request, kind) = match timer {
            Timer::Election if self.candidate.is_some() => (Some(Kind::Ack), Kind::Victory),
            Timer::LeaseTimeout => (None, Kind::Lease),
            Timer::LeaseAck => (Some(Kind::Lease), Kind::LeaseAck),
            Timer::Collect => (Some(Kind::Collect), Kind::Last),
            Timer::Accept => (Some(Kind::Begin), Kind::Accept),
            _ => return None,
        };
        let fault_on = |from, to, kind| {
            let is_filtered = world.wire().link(from, to).loses(kind);
            obstruction(world, from, to).or_else(|| is_filtered.then_some(Obstruction::Filtered))
        };
        let fault_with = |peer| fault_on(peer, mon, kind).or_else(|| fault_on(mon, peer, request?));
        let has_left = |peon: &MonId| {
            let monitor = world.monitor(*peon);
            let is_following = monitor.state == State::Peon && monitor.elector.epoch() == event.epoch_before;
            world.is_running(*peon) && !is_following && fault_with(*peon).is_none()
        };
        let departed: MonSet = self.awaited.iter().filter(has_left).collect();
        if event.state_before == State::Leader && !departed.is_empty() {
            return Some(Remark::LeftQuorum(departed));
        }
        // A lease that stops after a kill, a pause or a cut needs no explanation.
        let needs_remark = |peer: &MonId| {
            timer == Timer::Election || world.is_running(*peer) || world.monitor(*peer).state == State::Electing
        };
        let peer = world.monitor(self.awaited.iter().find(needs_remark)?);
        let leader = peer.leader.filter(|_| peer.state == State::Peon).and_then(|rank| peer.monmap.addr(rank));
        let followed = leader.map_or_else(|| acked_candidate(world, peer.id), |addr| world.owner(addr));
        let paxos_timer = [Timer::Collect, Timer::Accept].into_iter().find(|timer| peer.armed(*timer).is_some());
        let flights =
            world.wire().flying().filter(|it| [(mon, peer.id), (peer.id, mon)].contains(&(it.message.from, it.to)));
        let delay = flights.filter_map(|flight| Some(flight.due?.since(flight.sent))).max().unwrap_or_default();
        let is_victory_on_time = world.wire().flying().any(|it| {
            (it.message.from, it.to, it.message.body.kind()) == (peer.id, mon, Kind::Victory)
                && it.due.is_some_and(|due| due.since(it.sent) < MIN_NOTABLE_SHIFT)
        });
        let candidate_status = self.candidate_status.filter(|_| kind == Kind::Victory);
        let was_left_out = candidate_status == Some(PeerStatus::WonWithout);
        let status = match (fault_with(peer.id), followed, paxos_timer) {
            _ if !world.process(peer.id).up && was_left_out => PeerStatus::WonWithout,
            _ if !world.process(peer.id).up => PeerStatus::Down,
            _ if !world.is_running(peer.id) && followed.is_none() => PeerStatus::Paused,
            (Some(Obstruction::Cut), ..) if kind != Kind::Victory => return None,
            _ if !peer.elector.participating() => PeerStatus::Exited,
            _ if peer.state == State::Leader && !world.resolve_ranks(peer, peer.quorum).contains(mon) => {
                PeerStatus::WonWithout
            }
            (Some(Obstruction::Retransmitting), ..) => PeerStatus::Lossy,
            (Some(obstruction), ..) => PeerStatus::Unreachable(obstruction),
            _ if is_victory_on_time && kind == Kind::Victory => PeerStatus::VictoryInFlight,
            _ if candidate_status.is_some() && !was_left_out => candidate_status?,
            (_, Some(other), _) if other != mon => PeerStatus::Follows(other),
            _ if delay >= MIN_NOTABLE_SHIFT => PeerStatus::Slow(delay_on(world, peer.id, mon)),
            _ if peer.state.is_searching() => PeerStatus::Probing,
            _ if peer.elector.electing_me() => PeerStatus::Candidate(peer.elector.epoch()),
            (.., Some(timer)) if kind == Kind::Lease => {
                PeerStatus::AwaitingPaxos(world.awaited_mons(peer, timer).collect())
            }
            _ if world.wire().link(peer.id, mon).loss > Share::NONE => PeerStatus::Lossy,
            _ => return None,
        };
        Some(Remark::Peer(peer.id, status))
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
                Decision::MarkSiteDown(monitor.monmap.members.get(lost_ranks.trailing_zeros() as usize)?.site?)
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
            None => Phrase::RefusalNotMember,
            name if name == leader.newest_map().rules.tiebreaker => Phrase::RefusalTiebreaker,
            _ => Phrase::RefusalLastMonitor,
        },
        Branch::RequestJoin1 if named_member().is_some() => Phrase::RefusalAlreadyMember,
        Branch::RequestJoin1 | Branch::RequestNowhere => Phrase::RefusalNoLocation,
        Branch::RequestRules1 if !leader.edition.has_rules() => Phrase::RefusalUnsupported,
        Branch::RequestRules1 if leader.newest_map().rules.strategy == Strategy::Classic => Phrase::RefusalClassic,
        Branch::RequestRules1 => Phrase::RefusalUnchanged,
        Branch::RequestLast => Phrase::RefusalLastLeader,
        Branch::RequestStretch => Phrase::RefusalStretchStrategy,
        Branch::RequestNoStretch => Phrase::RefusalNoStretch,
        Branch::RequestUnknown => Phrase::RefusalNotMember,
        Branch::RequestDataSite => Phrase::RefusalDataSite,
        _ => return None,
    })
}

pub(super) fn victory_step(victory: &Event, trigger: &Event, winner: &Monitor, world: &World) -> StepKind {
    let quorum = world.resolve_ranks(winner, victory.quorum);
    let is_rival = |other: &&Monitor| {
        other.id != winner.id
            && (other.state, other.elector.epoch()) == (State::Leader, victory.epoch)
            && other.quorum.len() >= other.monmap.majority()
            && victory.quorum.len() >= winner.monmap.majority()
    };
    let newest_epoch =
        quorum.iter().filter(|mon| *mon != winner.id).map(|mon| world.monitor(mon).elector.epoch()).max();
    let contest = match (newest_epoch, world.monitors().iter().find(is_rival)) {
        (Some(epoch), _) if epoch > victory.epoch => Contest::Outdated(epoch),
        (_, Some(rival)) => Contest::Rival(rival.id),
        _ => Contest::Uncontested,
    };
    StepKind::Won { quorum, monmap_size: winner.monmap.len(), contest, is_immediate: trigger.timer.is_none() }
}
