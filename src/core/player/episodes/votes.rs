//! Accounts for the votes of a round: follows the candidate's proposal to each peer, and the peer's ack back.

use crate::mon::message::Body;
use crate::mon::{Branch, Kind, MonId, Span, State, Strategy, Time, Timer};
use crate::player::Player;
use crate::sim::{Event, EventId, EventKind, Flight, LinkState, Loss, MonSet, Session, Share, World};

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
pub(super) struct RoundTracker {
    rounds: Vec<Round>,
}

impl RoundTracker {
    /// Records an event. `world` is the state after its simulation step.
    pub(crate) fn record(&mut self, event: &Event, world: &World) {
        let Some(mon) = event.mon else { return };
        if current_proposal(world, mon) == Some(event.id) {
            self.start_round(mon, event, world);
        }

        let Some(kind @ (Kind::Propose | Kind::Ack)) = event.message else { return };
        let Some(peer) = event.peer else { return };
        // `mon` is the receiver of a delivered message, and otherwise the sender.
        let is_delivery = event.kind == EventKind::Deliver;
        let is_at_candidate = if kind == Kind::Ack { is_delivery } else { !is_delivery };
        let (candidate, voter) = if is_at_candidate { (mon, peer) } else { (peer, mon) };
        let Some(vote) = self.vote_mut(candidate, event.message_epoch, voter) else { return };

        // A duplicate message cannot undo an ack.
        if vote.result == VoteResult::Counted || (kind == Kind::Propose && vote.result.has_acked()) {
            return;
        }
        if let Some(result) = result_of(event, kind, world) {
            vote.result = result;
            vote.event = event.id;
        }
    }

    fn start_round(&mut self, candidate: MonId, proposal: &Event, world: &World) {
        let monitor = world.monitor(candidate);
        let pending = VoteResult::Undelivered(Kind::Propose, Obstruction::InFlight);
        let votes = world.members(&monitor.monmap).map(|(_, mon)| Vote {
            mon,
            result: if mon == candidate { VoteResult::Counted } else { pending },
            event: proposal.id,
        });

        self.rounds.retain(|round| round.candidate != candidate);
        self.rounds.push(Round {
            candidate,
            proposal: proposal.id,
            start: proposal.at,
            epoch: proposal.epoch,
            monmap_size: monitor.monmap.len(),
            needed: monitor.votes_needed(),
            uses_scores: monitor.monmap.rules.strategy == Strategy::Connectivity,
            votes: votes.collect(),
        });
    }

    fn vote_mut(&mut self, candidate: MonId, epoch: u32, voter: MonId) -> Option<&mut Vote> {
        let round = self.rounds.iter_mut().find(|round| round.candidate == candidate && round.epoch == epoch)?;
        round.votes.iter_mut().find(|vote| vote.mon == voter)
    }

    /// Returns the latest round of `candidate`. No event records that a message is being held, so the state of the
    /// link and the peer completes each result.
    pub(crate) fn round(&self, candidate: MonId, world: &World) -> Option<Round> {
        let mut round = self.rounds.iter().find(|round| round.candidate == candidate)?.clone();
        let is_slow = |flight: &&Flight| {
            matches!(flight.message.body, Body::Election(_))
                && flight.due.is_some_and(|due| due >= flight.sent + MIN_SLOW_FLIGHT)
        };
        let involves_candidate = |flight: &&Flight| flight.message.from == candidate || flight.to == candidate;
        let slow_flights: Vec<&Flight> =
            world.wire().scheduled_non_pings().filter(is_slow).filter(involves_candidate).collect();

        for vote in round.votes.iter_mut().filter(|vote| vote.result != VoteResult::Counted) {
            vote.result = current_result(vote, candidate, &slow_flights, world);
        }
        Some(round)
    }
}

/// Completes the result of a vote that has not been counted with the state of the voter and the link.
fn current_result(vote: &Vote, candidate: MonId, slow_flights: &[&Flight], world: &World) -> VoteResult {
    let voter = vote.mon;
    if !world.process(voter).up {
        return VoteResult::Down;
    }

    match vote.result {
        VoteResult::HadExited if !world.monitor(voter).elector.participating() => VoteResult::Exited,
        VoteResult::Undelivered(Kind::Propose, _) if !world.is_running(voter) => VoteResult::Paused,
        VoteResult::Undelivered(kind, Obstruction::InFlight) => {
            let (from, to) = if kind == Kind::Ack { (voter, candidate) } else { (candidate, voter) };
            let is_slow = slow_flights.iter().any(|flight| flight.sent_by == vote.event);
            let obstruction = match obstruction(world, from, to) {
                Some(obstruction) => obstruction,
                None if is_slow => delay_on(world, from, to),
                None => Obstruction::InFlight,
            };
            VoteResult::Undelivered(kind, obstruction)
        }
        other => other,
    }
}

/// Returns why a message on a working link is slow.
pub(super) fn delay_on(world: &World, from: MonId, to: MonId) -> Obstruction {
    let wire = world.wire();
    let (_, max_latency) = wire.latency_of(from, to);
    if max_latency >= MIN_SLOW_FLIGHT {
        return Obstruction::SlowLink;
    }

    let link = wire.link(from, to);
    // Retransmissions can outlast the loss, so past loss counts too, unless the link has a latency of its own.
    let suggests_loss = link.loss > Share::NONE || (link.loss_by.is_some() && link.latency.is_none());
    if wire.session() == Session::Messenger && suggests_loss {
        Obstruction::Retransmitting
    } else {
        Obstruction::Delayed
    }
}

/// Returns what is holding up all messages on a link.
pub(super) fn obstruction(world: &World, from: MonId, to: MonId) -> Option<Obstruction> {
    let is_cut = |from, to| world.wire().link(from, to).cut_by.is_some();
    let is_stalled = world.wire().state_of(world.now(), from, to) != LinkState::Open;
    // A TCP session needs both directions.
    if is_cut(from, to) || (is_stalled && is_cut(to, from)) {
        return Some(Obstruction::Cut);
    }
    if !is_stalled {
        return None;
    }

    let is_loss_total = world.wire().link(from, to).loss == Share::ALL;
    Some(if is_loss_total { Obstruction::Retransmitting } else { Obstruction::Reconnecting })
}

/// Returns the event that began the round of `mon`, if it is a candidate.
pub(super) fn current_proposal(world: &World, mon: MonId) -> Option<EventId> {
    if world.monitor(mon).elector.electing_me() { world.timer_origin(mon, Timer::Election) } else { None }
}

/// Returns what the sending, loss or delivery of a message means for a vote. `None` if it changes nothing.
fn result_of(event: &Event, kind: Kind, world: &World) -> Option<VoteResult> {
    let link = world.wire().link(event.mon?, event.peer?);
    let obstruction = match event.loss {
        None if event.kind == EventKind::Deliver => return delivery_result(event, kind, world),
        None => Obstruction::InFlight,
        Some(Loss::PeerDown) if kind == Kind::Propose => return Some(VoteResult::WasDown),
        Some(Loss::EndDied) if link.cut_by.is_some() => Obstruction::Cut,
        Some(Loss::PeerDown | Loss::EndDied | Loss::SessionDropped | Loss::StaleSession) => Obstruction::SessionClosed,
        Some(Loss::Network) => Obstruction::Lost,
        Some(Loss::Cut) => Obstruction::Cut,
        Some(Loss::Action) if link.filters_out(kind) => Obstruction::Filtered,
        Some(Loss::Action) => Obstruction::Dropped,
    };
    Some(VoteResult::Undelivered(kind, obstruction))
}

fn delivery_result(event: &Event, kind: Kind, world: &World) -> Option<VoteResult> {
    let result = event.branches().find_map(|branch| branch_result(branch, event, kind));
    if result.is_some() || kind == Kind::Ack {
        return result;
    }
    // The proposal was valid, so the peer compared the candidates. If it acks, the ack replaces this result.
    comparison_result(event, world)
}

/// Returns the result that a branch establishes, if a monitor takes it on the delivery of a proposal or an ack.
fn branch_result(branch: Branch, event: &Event, kind: Kind) -> Option<VoteResult> {
    use Branch::*;

    if branch.counts_vote() {
        return Some(VoteResult::Counted);
    }
    Some(match branch {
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
}

/// Returns why the receiver of a valid proposal withholds its vote, assuming that it does.
fn comparison_result(delivery: &Event, world: &World) -> Option<VoteResult> {
    let voter = delivery.mon?;
    let candidate = delivery.peer?;
    if !world.process(voter).up {
        return Some(VoteResult::WasDown);
    }

    let advantage = advantage(delivery, world);
    if advantage == Advantage::Eligibility {
        return Some(VoteResult::Disallowed);
    }
    if let Some(other) = acked_candidate(world, voter)
        && other != candidate
    {
        return Some(VoteResult::VotedFor(other));
    }
    // A proposal carries the sender's rank in its own monmap.
    if advantage == Advantage::Rank && world.monmap_rank(voter) > world.monmap_rank(candidate) {
        return Some(VoteResult::OtherMonmap);
    }
    Some(VoteResult::Outranks(advantage))
}

pub(super) fn acked_candidate(world: &World, mon: MonId) -> Option<MonId> {
    let monitor = world.monitor(mon);
    let rank = monitor.elector.leader_acked()?;
    world.owner(monitor.monmap.addr(rank)?)
}

/// Returns what decided between the sender and the receiver of the proposal that was just delivered.
pub(super) fn advantage(delivery: &Event, world: &World) -> Advantage {
    let monitor = world.monitor(delivery.mon.unwrap_or_default());
    if monitor.elector.modern().is_none_or(|elector| elector.logic.strategy == Strategy::Classic) {
        return Advantage::Rank;
    }

    let sender_rank = delivery.peer.and_then(|sender| monitor.monmap.rank_of_addr(world.monitor(sender).addr));
    if sender_rank.is_some_and(|rank| monitor.monmap.disallowed_leaders().contains(rank)) {
        return Advantage::Eligibility;
    }

    match world.branch_values(Branch::AConn5) {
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
        if mon.index() >= self.world.monitors().len() {
            return None;
        }
        let proposal = current_proposal(&self.world, mon)?;

        let mut run = self.replay_before(proposal.get());
        let mut rounds = RoundTracker::default();
        while run.world.last_event() < self.world.last_event() && run.next_at().is_some() {
            run.step_without_history();
            for event in run.trace.events() {
                rounds.record(event, &run.world);
            }
        }
        rounds.round(mon, &self.world)
    }

    /// Like [`Self::replay_before`], but also replays the proposals and acks that are still awaiting a result.
    pub(super) fn replay_rounds_before(&self, event_id: u32) -> Self {
        let run = self.replay_before(event_id);
        let first_event = run.world.by_addr().filter_map(|mon| run.world.timer_origin(mon, Timer::Election)).min();
        match first_event {
            Some(event) => self.replay_before(event.get()),
            None => run,
        }
    }
}
