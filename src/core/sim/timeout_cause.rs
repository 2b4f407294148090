//! Finds the cause of a timeout: the first expected message lost since the timer was armed, or the fault that kept a
//! peer from responding.

use std::collections::VecDeque;

use super::world::Arming;
use crate::mon::{Kind, MonId, Monitor, RankSet, State, Timer};
use crate::sim::{EventId, World};

/// The number of recent losses to keep. Timers last only seconds, and losses are rare.
const LOSSES_MAX: usize = 256;

/// The protocol exchange that a message belongs to, used to match losses to timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Class {
    Probe,
    Election,
    Collect,
    Commit,
    Lease,
    Sync,
    Request,
    Ping,
}

impl Class {
    pub(super) const fn of(kind: Kind) -> Self {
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
pub(super) struct Lost {
    pub(super) event: EventId,
    pub(super) from: MonId,
    pub(super) to: MonId,
    pub(super) class: Class,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Losses(VecDeque<Lost>);

impl Losses {
    pub(super) fn note(&mut self, lost: Lost) {
        if self.0.len() == LOSSES_MAX {
            self.0.pop_front();
        }
        self.0.push_back(lost);
    }

    fn first_between(&self, a: MonId, b: MonId, class: Class, since: EventId) -> Option<EventId> {
        let between = |lost: &&Lost| (lost.from, lost.to) == (a, b) || (lost.from, lost.to) == (b, a);
        let mut lately = self.0.iter().filter(|lost| lost.class == class && lost.event > since);
        lately.find(between).map(|lost| lost.event)
    }
}

fn expected(m: &Monitor, timer: Timer) -> (RankSet, Class) {
    let others = m.monmap.others(m.rank);
    let without = |set: RankSet, gone: RankSet| RankSet(set.0 & !gone.0);
    let members = m.members();
    match timer {
        Timer::Probe => (others, Class::Probe),
        Timer::Election => match m.elector.leader_acked() {
            Some(leader) => (RankSet::one(leader), Class::Election),
            None => (without(others, m.elector.voters()), Class::Election),
        },
        Timer::Collect => (without(members, m.paxos.peers.iter().map(|peer| peer.peer).collect()), Class::Collect),
        Timer::Accept => (without(members, m.paxos.accepted), Class::Commit),
        Timer::Sync => {
            let provider = m.syncing.as_ref().and_then(|sync| m.monmap.rank_of_addr(sync.provider));
            (provider.map_or(RankSet::EMPTY, RankSet::one), Class::Sync)
        }
        Timer::LeaseAck => (without(members, m.paxos.acked_lease), Class::Lease),
        Timer::LeaseTimeout => (m.leader.map_or(RankSet::EMPTY, RankSet::one), Class::Lease),
        // These timers do not wait for a peer.
        Timer::LeaseRenew => (RankSet::EMPTY, Class::Lease),
        Timer::Ping => (RankSet::EMPTY, Class::Ping),
        Timer::Recovery => (RankSet::EMPTY, Class::Commit),
    }
}

/// Returns the event that explains why `timer` expired on `mon`, if any.
pub(super) fn explain(world: &World, mon: MonId, timer: Timer, armed: Arming) -> Option<EventId> {
    let m = world.monitor(mon);
    let (peers, class) = expected(m, timer);
    let ids = || peers.iter().filter_map(|rank| m.monmap.addr(rank)).filter_map(|addr| world.owner(addr));
    let lost = ids().filter_map(|peer| world.losses.first_between(mon, peer, class, armed.by));
    lost.min()
        .or_else(|| ids().find_map(|peer| world.silence_of(mon, peer, (armed.by, armed.at))))
        .or_else(|| ids().find_map(|peer| leader_waits_for(world, peer)))
        .or_else(|| ids().find_map(|peer| clock_jump(world, (mon, peer), timer, armed)))
}

/// The clock jump that made a timer fire early, or that delayed the lease that it was waiting for.
fn clock_jump(world: &World, (mon, peer): (MonId, MonId), timer: Timer, armed: Arming) -> Option<EventId> {
    let own = world.process(mon).jump.filter(|jump| jump.is_forward && jump.by > armed.by);
    // The leader's last lease may still have been in flight when its clock jumped.
    let since = world.arming(peer, Timer::LeaseRenew).map_or(armed.by, |renewal| renewal.by.min(armed.by));
    let leaders = world.process(peer).jump.filter(|jump| !jump.is_forward && jump.by > since);
    own.or(leaders.filter(|_| timer == Timer::LeaseTimeout)).map(|jump| jump.by)
}

/// Returns the fault that a leader is itself waiting on, which keeps it from granting leases.
fn leader_waits_for(world: &World, leader: MonId) -> Option<EventId> {
    if world.monitor(leader).state != State::Leader {
        return None;
    }
    [Timer::Collect, Timer::Accept, Timer::LeaseAck].into_iter().find_map(|timer| {
        let armed = world.arming(leader, timer)?;
        let m = world.monitor(leader);
        let (peers, _) = expected(m, timer);
        let mut ids = peers.iter().filter_map(|rank| m.monmap.addr(rank)).filter_map(|addr| world.owner(addr));
        ids.find_map(|peer| world.silence_of(leader, peer, (armed.by, armed.at)))
    })
}
