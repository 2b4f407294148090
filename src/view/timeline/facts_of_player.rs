//! Reads the timeline's [`Facts`] from a player's trace.

use monscope_core::mon::{ElectionRule, MonId, Rank, Span, State, Time};
use monscope_core::player::{LeaderTerm, Player, is_mark};
use monscope_core::scenario::By;
use monscope_core::sim::{Action, Event, EventId, EventKind, MARKS_KEPT, World};
use monscope_core::text::Lang;

use super::Notes;
use super::facts::{Delivery, Facts, Flight, Landmark, MarkKind, Step};
use super::scale::Folding;
use crate::phrase;
use crate::stage::narration::lane_count;
use crate::stage::verdict::STARTUP_DEADLINE;
use crate::wording::action_text::{ActionForm, describe_action};
use crate::wording::reword;

/// Creates empty timeline data for a player's run. Call [`Facts::read`] to fill it.
pub fn facts_of(player: &Player) -> Facts {
    let scenario = player.scenario();
    let (min_latency, max_latency) = scenario.network.latency;
    let typical_latency = Span(u64::midpoint(min_latency.as_micros(), max_latency.as_micros()));
    let max_latencies = player.script().iter().map(|entry| match entry.action {
        Action::Latency { range: (_, scripted_max), .. } => scripted_max,
        _ => max_latency,
    });
    let folding = Folding::new(typical_latency, max_latencies.max().unwrap_or(max_latency));

    let names = scenario.monitors.iter().map(|spec| spec.name.clone()).collect();
    let mut facts = Facts::new(names, folding);
    facts.mons_created_later =
        (scenario.monmap_size()..scenario.monitors.len()).map(|index| MonId(index as u8)).collect();
    facts.allows_several_leaders = scenario.rules_off.contains(ElectionRule::Majority);
    facts
}

/// Returns the time until which the first election counts as startup. The first fault ends the startup early.
fn startup_deadline(player: &Player) -> Time {
    let first_fault = player.script().iter().find(|entry| !matches!(entry.action, Action::Boot(_)));
    first_fault.map_or(STARTUP_DEADLINE, |fault| fault.at.min(STARTUP_DEADLINE))
}

impl Facts {
    /// Reads the events added since the last call. If events that were already read have been undone, create new facts
    /// instead.
    pub fn read(&mut self, player: &Player) {
        if self.history_len() > self.max_history_len {
            // Start over, to drop the history that the trace itself no longer retains.
            self.clear();
        }

        let outages_changed = self.read_outages(player.leader_terms());
        self.startup_deadline = startup_deadline(player);

        let previously_read_id = self.last_read_id;
        self.read_trace(player.known(), player.known_marks());
        let has_new_events = self.last_read_id != previously_read_id;

        self.read_wire(player.world());
        self.settle_blocks();

        self.now = player.now();
        self.hidden = player.hidden();
        self.until = player.known_until();
        if outages_changed || has_new_events {
            self.update_waits(player);
        }

        let is_first_read = self.max_history_len == usize::MAX;
        if is_first_read {
            self.max_history_len = self.history_len() + MARKS_KEPT;
        }
        self.set_lane_count(lane_count(player));
    }

    /// Updates the times at which outages start and end. Returns whether they changed.
    fn read_outages(&mut self, leader_changes: &[LeaderTerm]) -> bool {
        let to_boundary = |change: &LeaderTerm| (change.at, change.leader.is_some());
        let boundaries = self.writable();
        let has_changed = boundaries.len() != leader_changes.len()
            || boundaries.last().copied() != leader_changes.last().map(to_boundary);
        if has_changed {
            self.set_writable(leader_changes.iter().map(to_boundary).collect());
        }
        has_changed
    }

    /// Reads the unread `events`, and the unread `marks` before and after them.
    fn read_trace(&mut self, events: &[Event], marks: &[Event]) {
        let first_id = events.first().map_or(1, |first| first.id.get());
        if first_id < self.first_event_id || first_id > self.last_read_id + 1 {
            // Discard all messages, because after a seek the trace covers a different part of the run.
            self.discard_oldest_flights(self.flights().len());
            self.last_read_id = first_id - 1;
        }
        self.first_event_id = first_id;
        self.discard_flights_before(first_id);

        self.read_marks(marks, first_id);
        let already_read_count = (self.last_read_id + 1 - first_id) as usize;
        for event in events.iter().skip(already_read_count) {
            self.last_read_id = event.id.get();
            self.last_event_time = event.at;
            self.record_activity(event);
            if self.last_read_id > self.last_history_id {
                self.last_history_id = self.last_read_id;
                self.record_history(event);
            }
        }
        self.read_marks(marks, u32::MAX);
    }

    /// Reads when the messages in flight will arrive, and which of them are blocked.
    fn read_wire(&mut self, world: &World) {
        for flight in world.wire().scheduled_flights() {
            if let Some(arrives_at) = flight.due {
                self.set_arrival_time(flight.sent_by, arrives_at);
            }
        }
        self.newly_blocked = self.find_newly_blocked(world);
    }

    fn find_newly_blocked(&self, world: &World) -> Vec<EventId> {
        let start = self.last_event_time - self.folding().blocked_threshold();
        // A link delivers in order, so it also holds everything that was sent after its oldest held message.
        let is_blocked = |flight: &&Flight| {
            let oldest = world.wire().held(flight.from, flight.to).flatten().next();
            oldest.is_some_and(|oldest| oldest.sent_by <= flight.send)
        };
        self.sent_in(start, world.now().just_after()).iter().filter(is_blocked).map(|flight| flight.send).collect()
    }

    /// Adds the unread marks whose event id is less than `end_id`.
    fn read_marks(&mut self, marks: &[Event], end_id: u32) {
        let first_unread = marks.partition_point(|mark| mark.id.get() <= self.last_history_id);
        for mark in &marks[first_unread..] {
            if mark.id.get() >= end_id {
                return;
            }
            self.last_history_id = mark.id.get();
            self.record_history(mark);
            self.open(mark.at, mark.at);
        }
    }

    /// Records a message's send, delivery or loss, and marks periods of activity so that they are not compressed.
    fn record_activity(&mut self, event: &Event) {
        match event.kind {
            EventKind::Send => {
                if let (Some(from), Some(to), Some(kind)) = (event.mon, event.peer, event.message) {
                    self.send(Flight {
                        sent: event.at,
                        // An estimate, until `read_wire` or the delivery supplies the real time.
                        end: event.at + self.folding().typical_latency() * 2,
                        send: event.id,
                        last: event.id,
                        kind,
                        from,
                        to,
                        delivery: Delivery::InFlight,
                    });
                }
            }
            EventKind::Deliver | EventKind::Drop => {
                let delivery = if event.kind == EventKind::Drop { Delivery::Lost } else { Delivery::Delivered };
                if let Some(send_id) = event.cause {
                    self.record_arrival(send_id, delivery, event.at, event.id);
                }
            }
            EventKind::User => self.open(event.at, event.at),
            EventKind::Timer if event.state != event.state_before => self.open(event.at, event.at),
            _ => {}
        }
    }

    /// Records a state change or a mark. These are kept for the whole run.
    fn record_history(&mut self, event: &Event) {
        let kind = match event.kind {
            EventKind::State | EventKind::Epoch => {
                let step = Step {
                    at: event.at,
                    event: event.id,
                    state: Some(event.state),
                    epoch: Some(event.epoch),
                    boots: event.state_before == State::Down,
                };
                if let Some(mon) = event.mon {
                    self.step(mon, step);
                }
                return;
            }
            EventKind::User => MarkKind::Action,
            EventKind::Victory => MarkKind::Victory,
            EventKind::Violation => MarkKind::Violation,
            EventKind::Abort | EventKind::Exit => MarkKind::End,
            _ => return,
        };
        if is_mark(event) {
            self.mark(Landmark { at: event.at, event: event.id, kind, mon: event.mon });
        }
    }
}

/// The maximum length of the list of names in a victory label. A longer list is replaced by the quorum size.
const MAX_QUORUM_CHARS: usize = 24;

/// Returns the names of an event's quorum, or `None` if ranks may have changed before the event.
fn quorum_names(player: &Player, event: &Event) -> Option<String> {
    let changes_monmap = |action: &Action| matches!(action, Action::Add(_) | Action::Remove(_));
    let mut earlier_entries = player.script().iter().take_while(|entry| entry.at <= event.at);
    let scenario = player.scenario();
    if scenario.is_new() || earlier_entries.any(|entry| changes_monmap(&entry.action)) {
        return None;
    }

    let mons_by_rank = scenario.by_rank();
    let name_of_rank = |rank: Rank| {
        let mon = mons_by_rank.get(rank.index())?;
        Some(scenario.monitors[mon.index()].name.as_str())
    };
    let names: Option<Vec<&str>> = event.quorum.iter().map(name_of_rank).collect();
    Some(names?.join(" "))
}

fn monitor_name(player: &Player, mon: MonId) -> &str {
    player.scenario().monitors.get(mon.index()).map_or("?", |spec| spec.name.as_str())
}

fn victory_label(player: &Player, event: &Event, lang: Lang) -> String {
    let names = quorum_names(player, event).filter(|names| names.len() <= MAX_QUORUM_CHARS);
    let phrase = if names.is_some() { phrase::StripLeads } else { phrase::StripLeadsMany };
    reword(phrase, player.hidden())
        .with("mon", event.mon.map_or("?", |mon| monitor_name(player, mon)))
        .with("quorum", names.unwrap_or_default())
        .with("n", event.quorum.len() as u64)
        .text(lang)
}

fn action_label(player: &Player, event: &Event, lang: Lang) -> String {
    let Some(entry) = player.action(event) else {
        return String::new();
    };
    let actor = lang.text(match entry.by {
        By::User => phrase::WhoYou,
        By::Author => phrase::WhoScript,
    });
    describe_action(&entry.action, &|mon| monitor_name(player, *mon), ActionForm::Past { who: actor }, lang)
}

impl Notes for Player {
    fn note(&self, mark: &Landmark, lang: Lang) -> String {
        let Some(event) = self.known_event(mark.event) else {
            return String::new();
        };
        match mark.kind {
            MarkKind::Victory => victory_label(self, event, lang),
            MarkKind::Action => action_label(self, event, lang),
            MarkKind::Violation => {
                let property = event.violated_property();
                let id = property.map_or("?", |property| property.id());
                phrase::MarkViolation.with("what", id).text(lang)
            }
            MarkKind::End => lang.owned(phrase::LogExits),
        }
    }
}
