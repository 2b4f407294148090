//! Finds the cause of a timeout: the first expected message lost since the timer was armed, or the fault that kept a
//! peer from responding.

use std::collections::VecDeque;

use monscope_mon::{Kind, MonId, Monitor, RankSet, State, Timer};

use crate::world::ArmedTimer;
use crate::{EventId, World};

/// The number of recent message losses to keep. A short history is enough, because timers last only seconds and losses
/// are rare.
const MAX_RECENT_LOSSES: usize = 256;

/// The protocol exchange that a message belongs to, used to match losses to timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MessageClass {
    Probe,
    Election,
    Collect,
    Commit,
    Lease,
    Sync,
    Request,
    Ping,
}

impl MessageClass {
    pub(super) const fn from_kind(kind: Kind) -> Self {
        match kind {
            Kind::Probe | Kind::ProbeReply => Self::Probe,
            Kind::Propose | Kind::Ack | Kind::Victory | Kind::Nak => Self::Election,
            Kind::Collect | Kind::Last => Self::Collect,
            Kind::Begin | Kind::Accept | Kind::Commit => Self::Commit,
            Kind::Sync => Self::Sync,
            Kind::Join | Kind::Forward | Kind::Route => Self::Request,
            Kind::Lease | Kind::LeaseAck => Self::Lease,
            Kind::Ping => Self::Ping,
        }
    }
}

/// A message that was lost, or discarded by its receiver.
#[derive(Clone, Copy, Debug)]
pub(super) struct LostMessage {
    pub(super) event: EventId,
    pub(super) from: MonId,
    pub(super) to: MonId,
    pub(super) class: MessageClass,
}

#[derive(Clone, Debug, Default)]
pub(super) struct RecentLosses(VecDeque<LostMessage>);

impl RecentLosses {
    pub(super) fn record(&mut self, loss: LostMessage) {
        if self.0.len() == MAX_RECENT_LOSSES {
            self.0.pop_front();
        }
        self.0.push_back(loss);
    }

    fn first_loss_between(&self, a: MonId, b: MonId, class: MessageClass, after_event: EventId) -> Option<EventId> {
        let is_on_link = |loss: &LostMessage| (loss.from, loss.to) == (a, b) || (loss.from, loss.to) == (b, a);
        let loss = self.0.iter().find(|loss| loss.class == class && loss.event > after_event && is_on_link(loss))?;
        Some(loss.event)
    }
}

/// Returns the peers from which `timer` is still awaiting a message, and the class of that message.
fn awaited_peers(monitor: &Monitor, timer: Timer) -> (RankSet, MessageClass) {
    let peer_ranks = monitor.monmap.others(monitor.rank);
    let quorum_members = monitor.members();
    match timer {
        Timer::Probe => (peer_ranks, MessageClass::Probe),
        Timer::Election => match monitor.elector.leader_acked() {
            Some(leader) => (RankSet::one(leader), MessageClass::Election),
            None => (peer_ranks.difference(monitor.elector.voters()), MessageClass::Election),
        },
        Timer::Collect => {
            let answered = monitor.paxos.peers.iter().map(|peer| peer.peer).collect();
            (quorum_members.difference(answered), MessageClass::Collect)
        }
        Timer::Accept => (quorum_members.difference(monitor.paxos.accepted), MessageClass::Commit),
        Timer::Sync => {
            let provider = monitor.syncing.as_ref().and_then(|sync| monitor.monmap.rank_of_addr(sync.provider));
            (provider.map_or(RankSet::EMPTY, RankSet::one), MessageClass::Sync)
        }
        Timer::LeaseAck => (quorum_members.difference(monitor.paxos.acked_lease), MessageClass::Lease),
        Timer::LeaseTimeout => (monitor.leader.map_or(RankSet::EMPTY, RankSet::one), MessageClass::Lease),
        // These timers do not wait for a peer.
        Timer::LeaseRenew => (RankSet::EMPTY, MessageClass::Lease),
        Timer::Ping => (RankSet::EMPTY, MessageClass::Ping),
        Timer::Recovery | Timer::OsdGrace => (RankSet::EMPTY, MessageClass::Commit),
    }
}

impl World {
    /// Returns the peers from which a timer of `monitor` is still awaiting a message.
    pub fn awaited_mons(&self, monitor: &Monitor, timer: Timer) -> impl Iterator<Item = MonId> {
        let (mut peers, _) = awaited_peers(monitor, timer);
        if let Some(own_rank) = monitor.rank {
            peers.remove(own_rank);
        }
        mons_with_ranks(self, monitor, peers)
    }
}

/// Returns the monitors that have these ranks in the monmap of `monitor`.
fn mons_with_ranks(world: &World, monitor: &Monitor, ranks: RankSet) -> impl Iterator<Item = MonId> {
    ranks.iter().filter_map(|rank| world.owner(monitor.monmap.addr(rank)?))
}

/// Returns the event that explains why `timer` expired on `mon`, if any.
pub(super) fn find_cause(world: &World, mon: MonId, timer: Timer, armed_timer: ArmedTimer) -> Option<EventId> {
    let monitor = world.monitor(mon);
    let (peer_ranks, class) = awaited_peers(monitor, timer);
    let peers = || mons_with_ranks(world, monitor, peer_ranks);

    let first_loss_with = |peer| world.recent_losses.first_loss_between(mon, peer, class, armed_timer.armed_by);
    if let Some(loss) = peers().filter_map(first_loss_with).min() {
        return Some(loss);
    }
    if let Some(fault) = peers().find_map(|peer| world.find_silence_cause(mon, peer, armed_timer)) {
        return Some(fault);
    }
    if let Some(fault) = peers().find_map(|peer| leader_stall_cause(world, peer)) {
        return Some(fault);
    }
    peers().find_map(|peer| clock_jump_cause(world, mon, peer, timer, armed_timer))
}

/// Returns the clock change that made `timer` fire early, or that delayed the lease that the timer was waiting for.
fn clock_jump_cause(world: &World, mon: MonId, peer: MonId, timer: Timer, armed_timer: ArmedTimer) -> Option<EventId> {
    if let Some(own_jump) = world.process(mon).jump
        && own_jump.is_forward
        && own_jump.by > armed_timer.armed_by
    {
        return Some(own_jump.by);
    }
    if timer != Timer::LeaseTimeout {
        return None;
    }

    // Include jumps since the leader's last lease renewal. That lease may have been in flight when the clock jumped, in
    // which case the jump precedes this timer.
    let after_event = match world.armed_timer(peer, Timer::LeaseRenew) {
        Some(renewal) => renewal.armed_by.min(armed_timer.armed_by),
        None => armed_timer.armed_by,
    };
    let leader_jump = world.process(peer).jump?;
    let has_delayed_lease = !leader_jump.is_forward && leader_jump.by > after_event;
    has_delayed_lease.then_some(leader_jump.by)
}

/// Returns the fault that keeps a peon from answering `leader`, and so keeps `leader` from granting leases.
fn leader_stall_cause(world: &World, leader: MonId) -> Option<EventId> {
    let monitor = world.monitor(leader);
    if monitor.state != State::Leader {
        return None;
    }

    [Timer::Collect, Timer::Accept, Timer::LeaseAck].into_iter().find_map(|timer| {
        let armed_timer = world.armed_timer(leader, timer)?;
        let (peon_ranks, _) = awaited_peers(monitor, timer);
        mons_with_ranks(world, monitor, peon_ranks).find_map(|peon| world.find_silence_cause(leader, peon, armed_timer))
    })
}
