//! Applies faults and operator commands to a [`World`].

use std::sync::Arc;

use super::network::{End, Order, all_links};
use crate::mon::message::Request;
use crate::mon::monitor::Store;
use crate::mon::{Input, MonId, MonMap, Monitor, State};
use crate::sim::{
    Action, BadAction, Due, Event, EventId, EventKind, HealLink, How, Loss, Session, Starts, Trace, World,
};

impl World {
    /// Applies an action at the current time, and returns the event that records it. An action that has no effect in
    /// the current state, such as killing a stopped daemon, is still recorded.
    ///
    /// `index` is the action's index in the run's script.
    ///
    /// # Errors
    /// Fails without changing the world if the action is invalid.
    pub fn act(&mut self, action: &Action, index: u32, trace: &mut Trace) -> Result<EventId, BadAction> {
        action.check(self.monitors.len(), self.wire.session())?;
        let (mon, peer) = action.about();
        let event = self.record(Event { peer, index, ..self.draft(EventKind::User, mon) }, trace);
        if !matches!(action, Action::Boot(_)) {
            self.last_deed = Some((index, self.unwritable()));
        }
        self.checker.disturbed(event);
        self.finish_startup();
        match action {
            Action::Boot(mons) => {
                let starts = |m: &&Monitor| {
                    let process = self.process(m.id);
                    process.seat && process.starts == Starts::Up
                };
                let all: Vec<MonId> = self.monitors.iter().filter(starts).map(|m| m.id).collect();
                self.boot(if mons.is_empty() { &all } else { mons }, event, trace);
            }
            Action::Kill(mons) => self.kill(mons, End::Broken, event, trace),
            Action::KillHost(mons) => self.kill(mons, End::Silent, event, trace),
            Action::Terminate(mons) => mons.iter().for_each(|mon| self.terminate(*mon, event, trace)),
            Action::Restart(mons) => {
                self.kill(mons, End::Broken, event, trace);
                self.boot(mons, event, trace);
            }
            Action::Wipe(mons) => {
                self.kill(mons, End::Broken, event, trace);
                mons.iter().for_each(|mon| self.wipe(*mon));
                self.boot(mons, event, trace);
            }
            Action::Pause(mons) => mons.iter().for_each(|mon| self.pause(*mon, event)),
            Action::Resume(mons) => mons.iter().for_each(|mon| self.resume(*mon, trace)),
            Action::Cut { from, to, both, how } => self.cut((*from, *to, *both), *how, event, trace),
            Action::Partition { groups, how } => self.part(groups, *how, event, trace),
            Action::Filter { from, to, both, kinds } => {
                self.checker.distrust_sessions();
                self.wire.filter(*from, *to, kinds, event);
                if *both {
                    self.wire.filter(*to, *from, kinds, event);
                }
            }
            Action::Heal(link) => self.heal(*link),
            Action::Latency { link, range } => self.wire.set_latency(*link, *range),
            Action::Loss { link, share } => self.wire.set_loss(*link, *share, event),
            Action::Message { message, deed } => {
                self.checker.distrust_sessions();
                let order = Order { message: *message, deed: *deed, by: event };
                if let Some(flight) = self.wire.meddle(self.now, order, &mut self.queue) {
                    self.lose_flight(&flight, Loss::ByHand, event, trace);
                }
            }
            Action::Commit { count, mon } => {
                let first = self.next_value;
                self.next_value = first.wrapping_add(*count);
                let count = *count;
                self.ask(*mon, Request::Commit { first, count }, event, trace);
            }
            Action::Add(mon) => {
                let added = self.monitor(*mon);
                let (name, addr, site) = (added.name, added.addr, added.settings.site);
                self.ask(None, Request::Add { name, addr, site }, event, trace);
            }
            Action::Remove(mon) => self.ask(None, Request::Remove { name: self.monitor(*mon).name }, event, trace),
            Action::SetStrategy(strategy) => self.ask(None, Request::SetStrategy(*strategy), event, trace),
            Action::Disallow(mon) | Action::Allow(mon) => {
                let (name, allow) = (self.monitor(*mon).name, matches!(action, Action::Allow(_)));
                self.ask(None, Request::Disallow { name, allow }, event, trace);
            }
            Action::SetTiebreaker(mon) => {
                self.ask(None, Request::SetTiebreaker(self.monitor(*mon).name), event, trace);
            }
            Action::SetLocation { mon, location } => {
                let site = self.site(location);
                let m = &mut self.monitors[mon.index()];
                // Update the daemon's own setting too, or it would request the old location after each election.
                m.settings.site = Some(site);
                let name = m.name;
                self.ask(None, Request::SetLocation { name, site }, event, trace);
            }
            Action::DisableStretch => self.ask(None, Request::DisableStretch, event, trace),
            Action::Clock { mon, offset } => self.set_clock(*mon, *offset, event),
            Action::QuorumExit(mon) => self.command(*mon, Input::QuorumExit, event, trace),
            Action::QuorumEnter(mon) => self.command(*mon, Input::QuorumEnter, event, trace),
        }
        self.find_serving();
        self.settle();
        Ok(event)
    }

    pub(super) fn boot(&mut self, mons: &[MonId], because: EventId, trace: &mut Trace) {
        // Mark every process as listening before any of them sends a message.
        let mut started = Vec::with_capacity(mons.len());
        for mon in mons {
            let process = &mut self.processes[mon.index()];
            if !process.up {
                process.up = true;
                process.since = self.now;
                started.push(*mon);
            }
        }
        for mon in &started {
            self.wire.started(*mon);
        }
        for mon in started {
            let draft = Event { cause: Some(because), ..self.draft(EventKind::Boot, Some(mon)) };
            self.handle(mon, Input::Boot, draft, trace);
        }
    }

    fn kill(&mut self, mons: &[MonId], end: End, because: EventId, trace: &mut Trace) {
        for mon in mons {
            if self.process(*mon).up {
                self.end_process(*mon, end, because, trace);
            }
        }
    }

    /// Recreates the store of a stopped monitor, seeded with its latest monmap.
    fn wipe(&mut self, mon: MonId) {
        let m = &mut self.monitors[mon.index()];
        let mut seed = MonMap::clone(m.store.latest_map());
        seed.epoch = 0;
        m.store = Store { monmap: Arc::new(seed), ..Store::default() };
        m.end();
        self.checker.disk_wiped(mon);
    }

    /// Sends SIGTERM. A paused process handles the signal when it resumes.
    fn terminate(&mut self, mon: MonId, because: EventId, trace: &mut Trace) {
        let process = &mut self.processes[mon.index()];
        if process.paused_by.is_some() {
            process.terminated_by.get_or_insert(because);
        } else {
            self.command(mon, Input::Terminate, because, trace);
        }
    }

    /// Submits a client request to `mon`. Defaults to the leader, or else to the first running monitor.
    fn ask(&mut self, mon: Option<MonId>, request: Request, because: EventId, trace: &mut Trace) {
        let leading = self.monitors.iter().filter(|m| m.state == State::Leader).max_by_key(|m| m.elector.epoch());
        let answers = |mon: &MonId| {
            let process = self.process(*mon);
            process.up && process.paused_by.is_none()
        };
        let mon =
            mon.or(self.leader()).or(leading.map(|m| m.id).filter(answers)).or_else(|| self.by_addr().find(answers));
        if let Some(mon) = mon {
            self.command(mon, Input::Request(request), because, trace);
        }
    }

    fn pause(&mut self, mon: MonId, because: EventId) {
        let process = &mut self.processes[mon.index()];
        if process.up && process.paused_by.is_none() {
            process.paused_by = Some(because);
            process.since = self.now;
            self.wire.paused(self.now, mon, true, &mut self.queue);
        }
    }

    fn resume(&mut self, mon: MonId, trace: &mut Trace) {
        let now = self.now;
        let process = &mut self.processes[mon.index()];
        let Some(by) = process.paused_by.take() else {
            return;
        };
        process.last_pause = Some((by, now));
        process.since = now;
        self.wire.paused(now, mon, false, &mut self.queue);
        let mut waiting = std::mem::take(&mut process.waiting);
        // Requeue by due time, keeping the order of ties. With messenger sessions, timers go first: a real daemon fires
        // them before it reads its sockets, even if a pending message would have canceled them.
        let timers_first = self.wire.session() == Session::Messenger;
        let last = |due: &Due| u64::from(timers_first && matches!(due, Due::Arrival { .. }));
        waiting.sort_by_cached_key(|(at, due)| last(due) << 63 | at.0);
        let terminated_by = process.terminated_by.take();
        for (at, due) in waiting {
            self.queue.push(at.max(now), due);
        }
        if let Some(because) = terminated_by {
            self.command(mon, Input::Terminate, because, trace);
        }
    }

    fn cut(&mut self, (from, to, both): (MonId, MonId, bool), how: How, because: EventId, trace: &mut Trace) {
        let back = both.then_some((to, from));
        for (from, to) in [(from, to)].into_iter().chain(back) {
            for flight in self.wire.cut(self.now, (from, to), how, because, &mut self.queue) {
                self.lose_flight(&flight, Loss::Cut, because, trace);
            }
        }
    }

    fn part(&mut self, groups: &[Vec<MonId>], how: How, because: EventId, trace: &mut Trace) {
        for (i, group) in groups.iter().enumerate() {
            for other in &groups[i + 1..] {
                for a in group {
                    for b in other {
                        self.cut((*a, *b, true), how, because, trace);
                    }
                }
            }
        }
        self.groups = groups.to_vec();
    }

    fn heal(&mut self, link: Option<HealLink>) {
        let now = self.now;
        if let Some(HealLink { from, to, both }) = link {
            self.wire.heal(now, from, to, &mut self.queue);
            if both {
                self.wire.heal(now, to, from, &mut self.queue);
            }
            return;
        }
        for (from, to) in all_links(self.monitors.len()) {
            self.wire.heal(now, from, to, &mut self.queue);
        }
        self.groups.clear();
    }

    fn command(&mut self, mon: MonId, input: Input<'_>, because: EventId, trace: &mut Trace) {
        let process = self.process(mon);
        if process.up && process.paused_by.is_none() {
            let draft = Event { cause: Some(because), ..self.draft(EventKind::Command, Some(mon)) };
            let event = self.handle(mon, input, draft, trace);
            let out = !self.monitor(mon).elector.participating();
            self.processes[mon.index()].exited_by = out.then_some(event);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mon::monmap::Protocols;
    use crate::mon::{Branch, Edition, Kind, Time};
    use crate::sim::Cluster;

    /// A daemon whose protocols differ from its monmap entry respawns and rejoins the quorum (BOOT-5b).
    #[test]
    fn a_process_starts_again_in_its_own_place() {
        let mut world = World::new(&Cluster::of(3, Edition::Modern));
        let mut trace = Trace::default();
        world.monitors[2].settings.protocols = Protocols::V1;
        assert!(world.act(&Action::Boot(Vec::new()), 0, &mut trace).is_ok());
        world.run_until(Time::from_ms(10_000), &mut trace);
        assert!(world.has_taken(Branch::Boot5b, Some(MonId(2))));
        let boots = trace.events().iter().filter(|event| event.kind == EventKind::Boot && event.mon == Some(MonId(2)));
        assert_eq!(boots.count(), 2);
        assert_eq!(world.leader(), Some(MonId(0)));
        assert_eq!(world.monitor(MonId(0)).quorum.len(), 3);
        assert_eq!(world.violations(), []);
    }

    #[test]
    fn a_filter_loses_kinds_of_messages_until_it_is_healed() {
        let mut world = World::new(&Cluster::of(3, Edition::Luminous));
        let mut trace = Trace::default();
        let [a, b] = [MonId(0), MonId(1)];
        let filter = Action::Filter { from: a, to: b, both: false, kinds: vec![Kind::Lease] };
        let heal = Action::Heal(Some(HealLink { from: a, to: b, both: false }));
        for (index, (second, action)) in [(0, Action::Boot(Vec::new())), (10, filter), (16, heal)].iter().enumerate() {
            world.run_until(Time::from_ms(second * 1_000), &mut trace);
            assert!(world.act(action, index as u32, &mut trace).is_ok());
        }
        world.run_until(Time::from_ms(30_000), &mut trace);
        let events = trace.events().iter();
        let by = events.clone().find(|event| event.index == 1).map(|event| event.id);
        let lost: Vec<&Event> = events.filter(|event| event.kind == EventKind::Drop).collect();
        assert!(lost.len() >= 2, "a lease is renewed every 3 s");
        for event in lost {
            assert_eq!((event.mon, event.peer), (Some(a), Some(b)));
            assert_eq!((event.message, event.missing), (Some(Kind::Lease), by));
            assert!(event.at < Time::from_ms(16_000));
        }
        assert_eq!(world.leader(), Some(a));
    }
}
