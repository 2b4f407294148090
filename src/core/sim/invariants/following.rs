//! Checks SAFE-6 and SAFE-7: each epoch has at most one active leader, which the election strategy permits.

use std::collections::VecDeque;

use super::{Look, Report, push};
use crate::mon::paxos::Phase;
use crate::mon::{MonId, Monitor, Rank, RankSet, State, Strategy};
use crate::sim::{EventId, Property};

#[derive(Clone, Copy, Debug)]
struct Deed {
    epoch: u32,
    by: MonId,
    event: EventId,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Place {
    epoch: u32,
    state: State,
    leader: Option<Rank>,
}

/// The role of a monitor that has never run.
const NOWHERE: Place = Place { epoch: 0, state: State::Down, leader: None };

#[derive(Clone, Debug, Default)]
pub(super) struct Following {
    places: Vec<Place>,
    followed: Vec<Option<(u32, Rank, EventId)>>,
    active: VecDeque<Deed>,
    won: VecDeque<Deed>,
    rounds: VecDeque<Deed>,
    /// The latest event that may have kept an election message from its receiver.
    disturbed: Option<EventId>,
}

impl Following {
    pub(super) fn new(monitors: usize) -> Self {
        Self { places: vec![NOWHERE; monitors], followed: vec![None; monitors], ..Self::default() }
    }

    pub(super) fn forget(&mut self, mon: MonId) {
        self.followed[mon.index()] = None;
    }

    pub(super) const fn disturbed(&mut self, event: EventId) {
        self.disturbed = Some(event);
    }

    pub(super) fn check(&self, look: &Look<'_>, amnesia: bool, report: &mut Report<'_>) {
        let (m, epoch) = (look.m, look.epoch());
        for (epoch, _) in look.victories().filter(|_| !look.is_alone()) {
            self.one_victory(m, epoch, report);
        }
        if look.ended || !m.state.in_quorum() {
            return;
        }
        let i = m.id.index();
        if let (State::Peon, Some((then, leader, since))) = (m.state, self.followed[i]) {
            report.unless(then != epoch || Some(leader) == m.leader, Property::OneLeaderFollowed, Some(since));
        }
        if serves(m)
            && !amnesia
            && let Some(other) = other_deed(&self.active, epoch, m.id)
        {
            report.unless(false, Property::OneLeaderActive, Some(other.event));
        }
        if place(m) != self.places[i] && !look.is_alone() {
            report.unless(order_holds(m), Property::RankOrder, None);
        }
    }

    /// Checks SAFE-6c. The world discards the violation if a fault is still in effect.
    fn one_victory(&self, m: &Monitor, epoch: u32, report: &mut Report<'_>) {
        let Some(other) = other_deed(&self.won, epoch, m.id) else {
            return;
        };
        let round = epoch.wrapping_sub(1);
        let first = self.rounds.iter().find(|deed| deed.epoch == round);
        // A round that is too old to be in `rounds` counts as disturbed.
        let undisturbed = first.is_some_and(|first| Some(first.event) > self.disturbed);
        report.unless(!undisturbed, Property::OneVictory, Some(other.event));
    }

    pub(super) fn remember(&mut self, look: &Look<'_>) {
        let (m, event) = (look.m, look.event.id);
        let deed = |epoch| Deed { epoch, by: m.id, event };
        for (epoch, _) in look.victories() {
            push(&mut self.won, deed(epoch));
        }
        // Record only the first proposal in each epoch.
        let epoch = look.epoch();
        if m.elector.electing_me() && !self.rounds.iter().any(|round| round.epoch == epoch) {
            push(&mut self.rounds, deed(epoch));
        }
        let here = place(m);
        if here != self.places[m.id.index()] {
            self.places[m.id.index()] = here;
            if let (State::Peon, Some(leader)) = (m.state, m.leader) {
                self.followed[m.id.index()] = Some((epoch, leader, event));
            }
        }
        let known = |deed: &Deed| deed.epoch == epoch && deed.by == m.id;
        if serves(m) && !self.active.iter().any(known) {
            push(&mut self.active, deed(epoch));
        }
    }
}

fn place(m: &Monitor) -> Place {
    Place { epoch: m.elector.epoch(), state: m.state, leader: m.leader }
}

fn other_deed(deeds: &VecDeque<Deed>, epoch: u32, mon: MonId) -> Option<Deed> {
    deeds.iter().rev().find(|deed| deed.epoch == epoch && deed.by != mon).copied()
}

/// Returns whether the monitor leads at least one peon and has finished its collect phase.
fn serves(m: &Monitor) -> bool {
    m.state == State::Leader && m.paxos.phase == Phase::Active && m.quorum.len() > 1
}

/// Returns whether the strategy permits this monitor's leader. The current monmap is the election's, because a new
/// monmap ends the quorum.
fn order_holds(m: &Monitor) -> bool {
    let (strategy, disallowed) = match m.monmap.rules.strategy {
        Strategy::Classic => (Strategy::Classic, RankSet::EMPTY),
        other => (other, m.monmap.disallowed_leaders()),
    };
    let (Some(me), Some(leader)) = (m.rank, m.leader) else {
        return false;
    };
    let may_lead = !disallowed.contains(leader);
    match m.state {
        State::Leader => may_lead && leader == me,
        State::Peon if strategy == Strategy::Connectivity => may_lead && leader != me,
        State::Peon => may_lead && (leader < me || disallowed.contains(me)),
        _ => true,
    }
}
