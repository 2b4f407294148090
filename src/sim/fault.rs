//! Applies faults and operator commands to a [`World`].

use std::sync::Arc;

use monscope_mon::message::Request;
use monscope_mon::monitor::Store;
use monscope_mon::{Input, MonId, MonMap, State, Time};

use crate::network::{LinkEnds, SessionEnd, TamperRequest, all_links};
use crate::{
    Action, BadAction, Event, EventId, EventKind, HealLink, How, Loss, Payload, Session, Starts, Task, Trace, World,
};

impl World {
    /// Applies an action at the current time, and returns the event that records it. An action that has no effect in
    /// the current state, such as killing a stopped daemon, is still recorded.
    ///
    /// `script_index` is the action's index in the run's script.
    ///
    /// # Errors
    /// Fails without changing the world if the action is invalid.
    pub fn act(&mut self, action: &Action, script_index: u32, trace: &mut Trace) -> Result<EventId, BadAction> {
        action.check(self.monitors.len(), self.wire.session())?;
        let event = self.record_action(action, script_index, trace);

        match action {
            Action::Boot(mons) if mons.is_empty() => self.boot(&self.default_boot_mons(), event, trace),
            Action::Boot(mons) => self.boot(mons, event, trace),
            Action::Kill(mons) => self.kill(mons, SessionEnd::Broken, event, trace),
            Action::KillHost(mons) => self.kill(mons, SessionEnd::Silent, event, trace),
            Action::Terminate(mons) => {
                for mon in mons {
                    self.terminate(*mon, event, trace);
                }
            }
            Action::Restart(mons) => {
                self.kill(mons, SessionEnd::Broken, event, trace);
                self.boot(mons, event, trace);
            }
            Action::Wipe(mons) => {
                self.kill(mons, SessionEnd::Broken, event, trace);
                for mon in mons {
                    self.wipe(*mon);
                }
                self.boot(mons, event, trace);
            }
            Action::Pause(mons) => {
                for mon in mons {
                    self.pause(*mon, event);
                }
            }
            Action::Resume(mons) => {
                for mon in mons {
                    self.resume(*mon, trace);
                }
            }
            Action::Cut { from, to, both, how: cut_mode } => {
                self.cut_link((*from, *to), *cut_mode, event, trace);
                if *both {
                    self.cut_link((*to, *from), *cut_mode, event, trace);
                }
            }
            Action::Partition { groups, how: cut_mode } => self.apply_partition(groups, *cut_mode, event, trace),
            Action::Filter { from, to, both, kinds } => {
                self.checker.distrust_sessions();
                self.wire.filter(*from, *to, kinds, event);
                if *both {
                    self.wire.filter(*to, *from, kinds, event);
                }
            }
            Action::Heal(Some(link)) => self.heal_link(*link),
            Action::Heal(None) => self.heal_all_links(),
            Action::Latency { link, range } => self.wire.set_latency(*link, *range),
            Action::Loss { link, share: loss_rate } => {
                self.wire.change_loss(self.now, *link, *loss_rate, event, &mut self.queue)
            }
            Action::Message { message, op: operation } => {
                self.checker.distrust_sessions();
                let tamper_request = TamperRequest { message: *message, op: *operation, by: event };
                if let Some(lost_message) = self.wire.tamper(self.now, tamper_request, &mut self.queue) {
                    self.record_lost_message(&lost_message, Loss::Action, event, trace);
                }
            }
            Action::Commit { count, mon } => {
                let request = Request::Commit { first: self.next_commit_value, count: *count };
                self.next_commit_value = self.next_commit_value.wrapping_add(*count);
                self.submit_request(*mon, request, event, trace);
            }
            Action::Add(mon) => self.submit_request(None, self.add_request(*mon), event, trace),
            Action::Remove(mon) => {
                self.submit_request(None, Request::Remove { name: self.monitor(*mon).name }, event, trace)
            }
            Action::SetStrategy(strategy) => self.submit_request(None, Request::SetStrategy(*strategy), event, trace),
            Action::Disallow(mon) | Action::Allow(mon) => {
                let name = self.monitor(*mon).name;
                let allow = matches!(action, Action::Allow(_));
                self.submit_request(None, Request::Disallow { name, allow }, event, trace);
            }
            Action::SetTiebreaker(mon) => {
                self.submit_request(None, Request::SetTiebreaker(self.monitor(*mon).name), event, trace);
            }
            Action::SetLocation { mon, location } => self.set_location(*mon, location, event, trace),
            Action::DisableStretch => self.submit_request(None, Request::DisableStretch, event, trace),
            Action::Clock { mon, offset } => self.set_clock(*mon, *offset, event),
            Action::QuorumExit(mon) => self.run_command(*mon, Input::QuorumExit, event, trace),
            Action::QuorumEnter(mon) => self.run_command(*mon, Input::QuorumEnter, event, trace),
        }

        self.update_serving_leader();
        self.skip_to_runnable();
        Ok(event)
    }

    /// Records an action's event, and notes the action in the statistics and the invariant checker.
    fn record_action(&mut self, action: &Action, script_index: u32, trace: &mut Trace) -> EventId {
        let (mon, peer) = action.targets();
        let payload = Payload::ScriptIndex(script_index);
        let draft_event = Event { peer, payload, ..self.draft_event(EventKind::User, mon) };
        let event = self.record(draft_event, trace);

        if !matches!(action, Action::Boot(_)) {
            self.last_action = Some((script_index, self.unwritable()));
        }
        self.checker.record_disruption(event);
        self.finish_startup();
        event
    }

    /// Returns the monitors that a `boot` action without arguments starts.
    fn default_boot_mons(&self) -> Vec<MonId> {
        let boots_by_default = |mon: &MonId| {
            let process = self.process(*mon);
            process.is_member && process.starts == Starts::Up
        };
        self.monitors.iter().map(|monitor| monitor.id).filter(boots_by_default).collect()
    }

    pub(super) fn boot(&mut self, mons: &[MonId], cause: EventId, trace: &mut Trace) {
        // Mark all processes as up before booting any, so that the first one's messages can reach the rest.
        let mut started_mons = Vec::with_capacity(mons.len());
        for mon in mons {
            let process = &mut self.processes[mon.index()];
            if !process.up {
                process.up = true;
                process.started_at = self.now;
                process.since = self.now;
                started_mons.push(*mon);
            }
        }
        for mon in &started_mons {
            self.wire.started(*mon);
        }

        for mon in started_mons {
            let draft_event = Event { cause: Some(cause), ..self.draft_event(EventKind::Boot, Some(mon)) };
            self.handle_input(mon, Input::Boot, draft_event, trace);
        }
    }

    fn kill(&mut self, mons: &[MonId], disconnect_kind: SessionEnd, cause: EventId, trace: &mut Trace) {
        for mon in mons {
            if self.process(*mon).up {
                self.end_process(*mon, disconnect_kind, cause, trace);
            }
        }
    }

    /// Replaces a stopped monitor's store with an empty one that holds only its latest monmap, reset to epoch 0.
    fn wipe(&mut self, mon: MonId) {
        let monitor = &mut self.monitors[mon.index()];
        let mut seed_monmap = MonMap::clone(monitor.store.latest_map());
        seed_monmap.epoch = 0;

        monitor.store = Store { monmap: Arc::new(seed_monmap), ..Store::default() };
        // Rebuild the in-memory state from the new store.
        monitor.end();
        self.checker.disk_wiped(mon);
    }

    /// Sends SIGTERM. A paused process handles the signal when it resumes.
    fn terminate(&mut self, mon: MonId, cause: EventId, trace: &mut Trace) {
        let process = &mut self.processes[mon.index()];
        if process.paused_by.is_some() {
            process.terminated_by.get_or_insert(cause);
        } else {
            self.run_command(mon, Input::Terminate, cause, trace);
        }
    }

    fn set_location(&mut self, mon: MonId, location: &str, cause: EventId, trace: &mut Trace) {
        let site = self.intern_site(location);
        let monitor = &mut self.monitors[mon.index()];
        // Update the daemon's own setting too, or it would request the old location after each election.
        monitor.settings.site = Some(site);

        let request = Request::SetLocation { name: monitor.name, site };
        self.submit_request(None, request, cause, trace);
    }

    pub(super) fn add_request(&self, mon: MonId) -> Request {
        let added = self.monitor(mon);
        Request::Add { name: added.name, addr: added.addr, site: added.settings.site }
    }

    /// Submits a client request to `mon`. Defaults to the leader, or else to the first running monitor.
    fn submit_request(&mut self, mon: Option<MonId>, request: Request, cause: EventId, trace: &mut Trace) {
        if let Some(mon) = mon.or_else(|| self.default_request_target()) {
            self.run_command(mon, Input::Request(request), cause, trace);
        }
    }

    pub(super) fn default_request_target(&self) -> Option<MonId> {
        if let Some(leader) = self.leader() {
            return Some(leader);
        }

        // A monitor can be in the leader state even though not all of its peons are following it.
        let leaders = self.monitors.iter().filter(|monitor| monitor.state == State::Leader);
        if let Some(latest_leader) = leaders.max_by_key(|monitor| monitor.elector.epoch())
            && self.is_running(latest_leader.id)
        {
            return Some(latest_leader.id);
        }

        self.by_addr().find(|mon| self.is_running(*mon))
    }

    fn pause(&mut self, mon: MonId, cause: EventId) {
        let process = &mut self.processes[mon.index()];
        if process.up && process.paused_by.is_none() {
            process.paused_by = Some(cause);
            process.since = self.now;
            self.wire.paused(self.now, mon, true, &mut self.queue);
        }
    }

    fn resume(&mut self, mon: MonId, trace: &mut Trace) {
        let now = self.now;
        let process = &mut self.processes[mon.index()];
        let Some(paused_by) = process.paused_by.take() else {
            return;
        };
        process.last_pause = Some((paused_by, now));
        process.since = now;
        let deferred_tasks = std::mem::take(&mut process.deferred_tasks);
        let terminated_by = process.terminated_by.take();

        self.wire.paused(now, mon, false, &mut self.queue);
        self.requeue(deferred_tasks);
        if let Some(cause) = terminated_by {
            self.run_command(mon, Input::Terminate, cause, trace);
        }
    }

    /// Requeues the timers and messages that came due during a pause, oldest first.
    ///
    /// With messenger sessions, puts all timers first: a real daemon fires its timers before it reads its sockets, even
    /// if a pending message would have canceled them.
    fn requeue(&mut self, mut deferred_tasks: Vec<(Time, Task)>) {
        let timers_first = self.wire.session() == Session::Messenger;
        deferred_tasks.sort_by_cached_key(|(due_at, task)| {
            let goes_last = timers_first && matches!(task, Task::Arrival { .. });
            // Equivalent to the key `(goes_last, due_at)`.
            u64::from(goes_last) << 63 | due_at.as_micros()
        });

        for (due_at, task) in deferred_tasks {
            self.queue.push(due_at.max(self.now), task);
        }
    }

    /// Cuts one direction of a link.
    fn cut_link(&mut self, ends: LinkEnds, cut_mode: How, cause: EventId, trace: &mut Trace) {
        let lost_messages = self.wire.cut(self.now, ends, cut_mode, cause, &mut self.queue);
        for lost_message in lost_messages {
            self.record_lost_message(&lost_message, Loss::Cut, cause, trace);
        }
    }

    fn apply_partition(&mut self, groups: &[Vec<MonId>], cut_mode: How, cause: EventId, trace: &mut Trace) {
        for (i, group) in groups.iter().enumerate() {
            for other_group in &groups[i + 1..] {
                for &a in group {
                    for &b in other_group {
                        self.cut_link((a, b), cut_mode, cause, trace);
                        self.cut_link((b, a), cut_mode, cause, trace);
                    }
                }
            }
        }
        self.partition_groups = groups.to_vec();
    }

    fn heal_link(&mut self, HealLink { from, to, both }: HealLink) {
        self.wire.heal(self.now, from, to, &mut self.queue);
        if both {
            self.wire.heal(self.now, to, from, &mut self.queue);
        }
    }

    fn heal_all_links(&mut self) {
        for (from, to) in all_links(self.monitors.len()) {
            self.wire.heal(self.now, from, to, &mut self.queue);
        }
        self.partition_groups.clear();
    }

    /// Delivers an operator's command to `mon`. Does nothing if the daemon is down or paused.
    fn run_command(&mut self, mon: MonId, input: Input<'_>, cause: EventId, trace: &mut Trace) {
        if !self.is_running(mon) {
            return;
        }

        let draft_event = Event { cause: Some(cause), ..self.draft_event(EventKind::Command, Some(mon)) };
        let event = self.handle_input(mon, input, draft_event, trace);

        if self.monitor(mon).elector.participating() {
            self.processes[mon.index()].exited_by = None;
        } else if matches!(input, Input::QuorumExit) {
            self.processes[mon.index()].exited_by = Some(event);
        }
    }
}

#[cfg(test)]
mod tests {
    use monscope_mon::monmap::Protocols;
    use monscope_mon::{Branch, Edition, Kind, Time};

    use super::*;
    use crate::Cluster;

    /// A daemon whose protocols differ from its monmap entry respawns and rejoins the quorum (BOOT-5b).
    #[test]
    fn a_daemon_respawns_on_a_protocol_mismatch() {
        let mut world = World::new(&Cluster::with_monitors(3, Edition::Modern));
        let mut trace = Trace::default();
        world.monitors[2].settings.protocols = Protocols::V1;
        assert!(world.act(&Action::Boot(Vec::new()), 0, &mut trace).is_ok());
        world.run_until(Time::from_ms(10_000), &mut trace);
        assert!(world.has_taken(Branch::Boot5b, Some(MonId(2))));
        let boot_events =
            trace.events().iter().filter(|event| event.kind == EventKind::Boot && event.mon == Some(MonId(2)));
        assert_eq!(boot_events.count(), 2);
        assert_eq!(world.leader(), Some(MonId(0)));
        assert_eq!(world.monitor(MonId(0)).quorum.len(), 3);
        assert_eq!(world.violations(), []);
    }

    #[test]
    fn a_filter_drops_matching_messages_until_healed() {
        let mut world = World::new(&Cluster::with_monitors(3, Edition::Luminous));
        let mut trace = Trace::default();
        let [a, b] = [MonId(0), MonId(1)];
        let filter = Action::Filter { from: a, to: b, both: false, kinds: vec![Kind::Lease] };
        let heal = Action::Heal(Some(HealLink { from: a, to: b, both: false }));
        for (index, (at_secs, action)) in [(0, Action::Boot(Vec::new())), (10, filter), (16, heal)].iter().enumerate() {
            world.run_until(Time::from_ms(at_secs * 1_000), &mut trace);
            assert!(world.act(action, index as u32, &mut trace).is_ok());
        }
        world.run_until(Time::from_ms(30_000), &mut trace);
        let events = trace.events().iter();
        let filter_event = events.clone().find(|event| event.script_index() == Some(1)).map(|event| event.id);
        let drop_events: Vec<&Event> = events.filter(|event| event.kind == EventKind::Drop).collect();
        assert!(drop_events.len() >= 2, "a lease is renewed every 3 s");
        for event in drop_events {
            assert_eq!((event.mon, event.peer), (Some(a), Some(b)));
            assert_eq!((event.message, event.related), (Some(Kind::Lease), filter_event));
            assert!(event.at < Time::from_ms(16_000));
        }
        assert_eq!(world.leader(), Some(a));
    }
}
