//! Accounts for the votes of a round: follows the candidate's proposal to each peer, and the peer's ack back.

use super::MonSet;
use crate::mon::message::Body;
use crate::mon::{Branch, Kind, MonId, Span, State, Strategy, Time, Timer};
use crate::player::Player;
use crate::sim::network::{Flight, LinkState};
use crate::sim::{Event, EventId, EventKind, Loss, Session, Share, World};

/// The travel time from which a message's delay needs a reason.
const MIN_SLOW_FLIGHT: Span = Span::from_secs(1);

/// One candidate's attempt to be elected, from its proposal to its timer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Round {
    pub candidate: MonId,
    /// The event in which the candidate proposed. It identifies the round.
    pub proposal: EventId,
    pub start: Time,
    pub epoch: u32,
    pub monmap_size: usize,
    /// The number of votes that win at the timeout.
    pub needed: usize,
    pub uses_scores: bool,
    /// One for each monitor in the candidate's monmap, in rank order.
    pub votes: Vec<Vote>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Vote {
    pub mon: MonId,
    pub result: VoteResult,
    /// The last thing that happened to the proposal or the ack.
    pub event: EventId,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoteResult {
    Counted,
    Down,
    Paused,
    Exited,
    /// The peer is back, but the proposal was lost while it was down.
    WasDown,
    /// The peer is participating again, but dropped the proposal after `quorum exit`.
    HadExited,
    Probing,
    Synchronizing,
    /// The proposal or the ack has not arrived.
    Undelivered(Kind, Obstruction),
    /// The ack arrived after the candidate had exited or gone back to probing.
    AckIgnored,
    /// The peer was already in this later epoch.
    NewerEpoch(u32),
    /// The peer answered by starting a round in this epoch, without claiming to be the better candidate.
    CalledElection(u32),
    /// The peer considers itself the better candidate.
    Outranks(Advantage),
    VotedFor(MonId),
    /// The candidate may not lead.
    Disallowed,
    IgnoredByScore,
    MarkedDown,
    MissingFeature,
    /// The two have different monmaps, fsids or strategies.
    OtherMonmap,
    Unauthorized,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstruction {
    InFlight,
    /// The message is in flight, and the link's latency is high.
    SlowLink,
    /// The message is in flight behind lost packets.
    Retransmitting,
    /// The message is in flight, but slower than the link is now.
    Delayed,
    Cut,
    Reconnecting,
    Filtered,
    /// A `drop` action discarded the message.
    Dropped,
    Lost,
    SessionClosed,
}

/// Why a monitor is a better candidate than the sender of a proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Advantage {
    Rank,
    Score,
    RankAtEqualScore,
    /// Only the receiver may lead.
    Eligibility,
}

impl VoteResult {
    /// Whether the peer cannot vote for any candidate.
    pub const fn is_absence(self) -> bool {
        matches!(self, Self::Down | Self::Paused | Self::Exited)
    }

    /// Whether the cluster view already shows this result.
    pub const fn is_visible(self) -> bool {
        self.is_absence() || matches!(self, Self::Counted | Self::Undelivered(Kind::Propose, Obstruction::Cut))
    }

    pub(super) const fn has_acked(self) -> bool {
        matches!(self, Self::Counted | Self::AckIgnored | Self::Undelivered(Kind::Ack, _))
    }
}

impl Round {
    pub fn mons_where(&self, matches: &dyn Fn(VoteResult) -> bool) -> MonSet {
        self.votes.iter().filter(|vote| matches(vote.result)).map(|vote| vote.mon).collect()
    }

    pub fn voters(&self) -> MonSet {
        self.mons_where(&|result| result == VoteResult::Counted)
    }

    pub(super) fn has_same_results(&self, other: &Self) -> bool {
        let result = |vote: &Vote| (vote.mon, vote.result);
        self.candidate == other.candidate && self.votes.iter().map(result).eq(other.votes.iter().map(result))
    }
}

/// The latest round of each monitor.
#[derive(Clone, Debug, Default)]
pub(super) struct RoundTracker(Vec<Round>);

impl RoundTracker {
    /// Records an event. `world` is the state after its simulation step.
    pub fn record(&mut self, event: &Event, world: &World) {
        let Some(mon) = event.mon else { return };
        if current_proposal(world, mon) == Some(event.id) {
            let monmap = &world.monitor(mon).monmap;
            let pending = VoteResult::Undelivered(Kind::Propose, Obstruction::InFlight);
            let votes = world.members(monmap).map(|(_, peer)| Vote {
                mon: peer,
                result: if peer == mon { VoteResult::Counted } else { pending },
                event: event.id,
            });
            let (Event { id: proposal, at: start, epoch, .. }, monmap_size) = (*event, monmap.len());
            self.0.retain(|round| round.candidate != mon);
            self.0.push(Round {
                candidate: mon,
                proposal,
                start,
                epoch,
                monmap_size,
                needed: world.monitor(mon).votes_needed(),
                uses_scores: monmap.rules.strategy == Strategy::Connectivity,
                votes: votes.collect(),
            });
        }
        let (Some(kind @ (Kind::Propose | Kind::Ack)), Some(peer)) = (event.message, event.peer) else { return };
        let is_at_candidate = (kind == Kind::Ack) == (event.kind == EventKind::Deliver);
        let (candidate, voter) = if is_at_candidate { (mon, peer) } else { (peer, mon) };
        let is_current = |round: &&mut Round| (round.candidate, round.epoch) == (candidate, event.message_epoch);
        let vote = self.0.iter_mut().filter(is_current).flat_map(|round| &mut round.votes).find(|it| it.mon == voter);
        // A duplicate message cannot undo an ack.
        let is_open =
            |vote: &&mut Vote| vote.result != VoteResult::Counted && (kind == Kind::Ack || !vote.result.has_acked());
        if let Some((vote, result)) = vote.filter(is_open).zip(result_of(event, kind, world)) {
            (vote.result, vote.event) = (result, event.id);
        }
    }

    /// Returns the latest round of `candidate`. No event records that a message is being held, so the state of the
    /// link and the peer completes each result.
    pub fn round(&self, candidate: MonId, world: &World) -> Option<Round> {
        let mut round = self.0.iter().find(|round| round.candidate == candidate)?.clone();
        let is_slow = |flight: &&Flight| {
            matches!(flight.message.body, Body::Election(_)) && flight.due >= Some(flight.sent + MIN_SLOW_FLIGHT)
        };
        let slow_flights: Vec<&Flight> =
            world.wire().flying().filter(is_slow).filter(|it| [it.message.from, it.to].contains(&candidate)).collect();
        for Vote { mon, result, event } in &mut round.votes {
            *result = match *result {
                VoteResult::Counted => continue,
                _ if !world.process(*mon).up => VoteResult::Down,
                VoteResult::HadExited if !world.monitor(*mon).elector.participating() => VoteResult::Exited,
                VoteResult::Undelivered(Kind::Propose, _) if !world.is_running(*mon) => VoteResult::Paused,
                VoteResult::Undelivered(kind, Obstruction::InFlight) => {
                    let (from, to) = if kind == Kind::Ack { (*mon, candidate) } else { (candidate, *mon) };
                    let delay =
                        slow_flights.iter().any(|flight| flight.sent_by == *event).then(|| delay_on(world, from, to));
                    VoteResult::Undelivered(
                        kind,
                        obstruction(world, from, to).or(delay).unwrap_or(Obstruction::InFlight),
                    )
                }
                other => other,
            };
        }
        Some(round)
    }
}

/// Returns why a message on a working link is slow.
pub(super) fn delay_on(world: &World, from: MonId, to: MonId) -> Obstruction {
    let (wire, link) = (world.wire(), world.wire().link(from, to));
    match wire.session() {
        _ if wire.latency_of(from, to).1 >= MIN_SLOW_FLIGHT => Obstruction::SlowLink,
        Session::Messenger if link.loss > Share::NONE || link.loss_by.is_some() && link.latency.is_none() => {
            Obstruction::Retransmitting
        }
        _ => Obstruction::Delayed,
    }
}

/// Returns what is holding up all messages on a link.
pub(super) fn obstruction(world: &World, from: MonId, to: MonId) -> Option<Obstruction> {
    let is_cut = |from, to| world.wire().link(from, to).cut_by.is_some();
    let is_stalled = world.wire().state_of(world.now(), from, to) != LinkState::Passes;
    // A TCP session needs both directions.
    if is_cut(from, to) || is_stalled && is_cut(to, from) {
        return Some(Obstruction::Cut);
    }
    let is_loss_total = world.wire().link(from, to).loss == Share::ALL;
    is_stalled.then_some(if is_loss_total { Obstruction::Retransmitting } else { Obstruction::Reconnecting })
}

/// Returns the event that began the round of `mon`, if it is a candidate.
pub(super) fn current_proposal(world: &World, mon: MonId) -> Option<EventId> {
    world.timer_origin(mon, Timer::Election).filter(|_| world.monitor(mon).elector.electing_me())
}

/// Returns what the sending, loss or delivery of a message means for a vote. `None` if it changes nothing.
fn result_of(event: &Event, kind: Kind, world: &World) -> Option<VoteResult> {
    let obstruction = match event.loss {
        None if event.kind == EventKind::Deliver => return delivery_result(event, kind, world),
        None => Obstruction::InFlight,
        Some(Loss::PeerDown) if kind == Kind::Propose => return Some(VoteResult::WasDown),
        Some(Loss::EndDied) if world.wire().link(event.mon?, event.peer?).cut_by.is_some() => Obstruction::Cut,
        Some(Loss::PeerDown | Loss::EndDied | Loss::SessionDropped | Loss::StaleSession) => Obstruction::SessionClosed,
        Some(Loss::Network) => Obstruction::Lost,
        Some(Loss::Cut) => Obstruction::Cut,
        Some(Loss::ByHand) if world.wire().link(event.mon?, event.peer?).loses(kind) => Obstruction::Filtered,
        Some(Loss::ByHand) => Obstruction::Dropped,
    };
    Some(VoteResult::Undelivered(kind, obstruction))
}

fn delivery_result(event: &Event, kind: Kind, world: &World) -> Option<VoteResult> {
    use Branch::*;
    let result = event.branches().find_map(|branch| {
        Some(match branch {
            _ if branch.counts_vote() => VoteResult::Counted,
            Gate1 | Gate2 => VoteResult::Unauthorized,
            Gate3 | Dispatch1 if kind == Kind::Ack => VoteResult::AckIgnored,
            Gate3 if event.state == State::Probing => VoteResult::Probing,
            Gate3 => VoteResult::Synchronizing,
            Dispatch1 => VoteResult::HadExited,
            Dispatch2 | Dispatch3 | Dispatch5 | Dispatch6 | B2Strategy | AProp0 => VoteResult::OtherMonmap,
            Propose2 | B3Con | B3Release | Hack4 | Hack5 | B5Con | B5Mon => VoteResult::MissingFeature,
            Propose5a | APrefix2a | AConn4a | AConn7b2 => VoteResult::CalledElection(event.epoch),
            Propose5b | Propose5aOff | APrefix2b | AConn4b => VoteResult::NewerEpoch(event.epoch),
            AConn1 => VoteResult::MarkedDown,
            AConn2 => VoteResult::IgnoredByScore,
            _ => return None,
        })
    });
    if result.is_some() || kind == Kind::Ack {
        return result;
    }
    // The proposal was valid, so the peer compared the candidates. If it acks, the ack replaces this result.
    Some(match (acked_candidate(world, event.mon?), advantage(event, world)) {
        _ if !world.process(event.mon?).up => VoteResult::WasDown,
        (_, Advantage::Eligibility) => VoteResult::Disallowed,
        (Some(other), _) if Some(other) != event.peer => VoteResult::VotedFor(other),
        // A proposal carries the sender's rank in its own monmap.
        (_, Advantage::Rank) if world.seat_of(event.mon?) > world.seat_of(event.peer?) => VoteResult::OtherMonmap,
        (_, advantage) => VoteResult::Outranks(advantage),
    })
}

pub(super) fn acked_candidate(world: &World, mon: MonId) -> Option<MonId> {
    let monitor = world.monitor(mon);
    world.owner(monitor.monmap.addr(monitor.elector.leader_acked()?)?)
}

/// Returns what decided between the sender and the receiver of the proposal that was just delivered.
pub(super) fn advantage(delivery: &Event, world: &World) -> Advantage {
    let monitor = world.monitor(delivery.mon.unwrap_or_default());
    let sender_rank = delivery.peer.and_then(|sender| monitor.monmap.rank_of_addr(world.monitor(sender).addr));
    match world.branch_values(Branch::AConn5) {
        _ if monitor.elector.modern().is_none_or(|it| it.logic.strategy == Strategy::Classic) => Advantage::Rank,
        _ if sender_rank.is_some_and(|rank| monitor.monmap.disallowed_leaders().contains(rank)) => {
            Advantage::Eligibility
        }
        // The recorded scores are rounded, so a higher rank can only have won by a smaller difference.
        Some([own_score, sender_score, _]) if own_score == sender_score && monitor.rank < sender_rank => {
            Advantage::RankAtEqualScore
        }
        Some(_) => Advantage::Score,
        None => Advantage::Rank,
    }
}

impl Player {
    /// Returns the votes so far in the current round of `mon`, if it is a candidate.
    #[doc(hidden)]
    pub fn current_round(&self, mon: MonId) -> Option<Round> {
        self.world.monitors().get(mon.index())?;
        let mut run = self.replay_before(current_proposal(&self.world, mon)?.get());
        let mut rounds = RoundTracker::default();
        while run.world.last_event() < self.world.last_event() && run.next_at().is_some() {
            run.step_without_history();
            run.trace.events().iter().for_each(|event| rounds.record(event, &run.world));
        }
        rounds.round(mon, &self.world)
    }

    /// Like [`Self::replay_before`], but also replays the proposals and acks that are still awaiting a result.
    pub(super) fn replay_rounds_before(&self, event_id: u32) -> Self {
        let run = self.replay_before(event_id);
        let first_event = run.world.by_addr().filter_map(|mon| run.world.timer_origin(mon, Timer::Election)).min();
        first_event.map_or(run, |event| self.replay_before(event.get()))
    }
}
