//! Reads the timeline's [`Facts`] from a player's trace.

use super::Notes;
use super::facts::{Facts, Fate, Flight, Landmark, MarkKind, Step};
use super::scale::Folding;
use crate::mon::{Kind, MonId, Rank, Span, State, Timer};
use crate::player::{Player, is_mark};
use crate::scenario::{Action, By};
use crate::sim::invariants::Property;
use crate::sim::trace::MARKS_KEPT;
use crate::sim::{Event, EventId, EventKind};
use crate::view::narration::lane_count;
use crate::view::verdict::{MAX_STARTUP, Telling, action};
use crate::view::wording::{Lang, Phrase};

/// Creates empty facts for a player's run. Call [`Facts::read`] to fill them.
pub fn facts_of(player: &Player) -> Facts {
    let scenario = player.scenario();
    let (shortest, longest) = scenario.network.latency;
    let usual = Span(u64::midpoint(shortest.0, longest.0));
    let slowest = player.script().iter().map(|entry| match &entry.action {
        Action::Latency { range, .. } => range.1,
        _ => longest,
    });
    let folding = Folding::new(usual, slowest.max().unwrap_or(longest));
    let names = scenario.monitors.iter().map(|spec| spec.name.clone());
    let mut facts = Facts::new(names.collect(), folding);
    facts.created_later = (scenario.seats()..scenario.monitors.len()).map(|index| MonId(index as u8)).collect();
    facts
}

impl Facts {
    /// Reads the events added since the last call. If events that were already read have been undone, create new facts
    /// instead.
    pub fn read(&mut self, player: &Player) {
        self.read_events(player.known(), player.known_marks(), Some(player));
        self.set_lane_count(lane_count(player));
    }

    /// Outages, waits and the current time need the player, which callers of release `432a30c` do not pass.
    pub(crate) fn read_events(&mut self, known: &[Event], marks: &[Event], player: Option<&Player>) {
        if self.lasting() > self.most {
            // Start over, to drop the history that the trace itself no longer retains.
            self.clear();
        }
        let reigns = player.map(Player::reigns).unwrap_or_default();
        let begins = |reign: &crate::player::Reign| (reign.at, reign.leader.is_some());
        let writable = self.writable();
        let changed = writable.len() != reigns.len() || writable.last() != reigns.last().map(begins).as_ref();
        if changed {
            self.set_writable(reigns.iter().map(begins).collect());
        }
        let fault = player.and_then(|it| it.script().iter().find(|entry| !matches!(entry.action, Action::Boot(_))));
        self.startup_limit = fault.map_or(MAX_STARTUP, |fault| fault.at.min(MAX_STARTUP));
        let before = self.read;
        let begin = known.first().map_or(1, |first| first.id.get());
        if begin < self.begin || begin > self.read + 1 {
            // A seek has moved the retained trace to another part of the run.
            self.forget_flights(self.flights().len());
            self.read = begin - 1;
        }
        self.begin = begin;
        self.forget_before(begin);
        self.tell(marks, begin);
        for event in known.iter().skip((self.read + 1 - begin) as usize) {
            self.read = event.id.get();
            self.latest = event.at;
            self.take(event);
            if self.read > self.told {
                self.told = self.read;
                self.keep(event);
            }
        }
        self.tell(marks, u32::MAX);
        for flight in player.iter().flat_map(|player| player.world().wire().flying()) {
            if let Some(due) = flight.due {
                self.expect(flight.sent_by, due);
            }
        }
        self.settle();
        self.now = player.map_or(self.latest, Player::now);
        self.until = player.map_or(self.latest, Player::known_until);
        if let Some(player) = player.filter(|_| changed || self.read != before) {
            self.find_waits(player);
        }
        if self.most == usize::MAX {
            self.most = self.lasting() + MARKS_KEPT;
        }
    }

    /// Adds the unread marks whose event id is less than `end_id`.
    fn tell(&mut self, marks: &[Event], before: u32) {
        let new = marks.partition_point(|mark| mark.id.get() <= self.told);
        for mark in &marks[new..] {
            if mark.id.get() >= before {
                return;
            }
            self.told = mark.id.get();
            self.keep(mark);
            self.open(mark.at, mark.at);
        }
    }

    /// Records an event's message, if any, and expands the scale around activity.
    fn take(&mut self, event: &Event) {
        match event.kind {
            EventKind::Send => {
                if let (Some(from), Some(to), Some(kind)) = (event.mon, event.peer, event.message) {
                    self.send(Flight {
                        sent: event.at,
                        end: event.at + Span(self.folding().usual().0 * 2),
                        send: event.id,
                        last: event.id,
                        kind,
                        from,
                        to,
                        fate: Fate::Flying,
                    });
                }
            }
            EventKind::Deliver | EventKind::Drop => {
                let fate = match event.kind {
                    EventKind::Drop => Fate::Lost,
                    _ => Fate::Landed,
                };
                if let Some(send) = event.cause {
                    self.land(send, fate, event.at, event.id);
                }
            }
            EventKind::User => self.open(event.at, event.at),
            EventKind::Timer if event.state != event.state_before => self.open(event.at, event.at),
            _ => {}
        }
    }

    /// Records a state change or a mark. These are kept for the whole run.
    fn keep(&mut self, event: &Event) {
        let kind = match event.kind {
            EventKind::State | EventKind::Epoch => {
                let step = Step {
                    at: event.at,
                    event: event.id,
                    state: Some(event.state),
                    epoch: Some(event.epoch),
                    boots: event.state_before == State::Down,
                };
                return event.mon.into_iter().for_each(|mon| self.step(mon, step));
            }
            EventKind::User => MarkKind::Deed,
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

/// If a quorum's names are longer than this in total, the label shows its size instead.
const NAMES_MOST: usize = 24;

/// Returns the names of an event's quorum, or `None` if ranks may have changed before the event.
fn quorum_names(player: &Player, event: &Event) -> Option<String> {
    let changes = |action: &Action| matches!(action, Action::Add(_) | Action::Remove(_));
    let mut before = player.script().iter().take_while(|by| by.at <= event.at);
    let scenario = player.scenario();
    if scenario.is_new() || before.any(|entry| changes(&entry.action)) {
        return None;
    }
    let by_rank = scenario.by_rank();
    let name = |rank: Rank| {
        let mon = by_rank.get(rank.index())?;
        Some(scenario.monitors[mon.index()].name.as_str())
    };
    let names: Option<Vec<&str>> = event.quorum.iter().map(name).collect();
    Some(names?.join(" "))
}

impl Notes for Player {
    fn note(&self, mark: &Landmark, lang: Lang) -> String {
        let Some(event) = self.known_event(mark.event) else {
            return String::new();
        };
        let monitors = &self.scenario().monitors;
        let name = |mon: &MonId| {
            let spec = monitors.get(mon.index());
            spec.map_or("?", |spec| spec.name.as_str())
        };
        match mark.kind {
            MarkKind::Victory => {
                let names = quorum_names(self, event).filter(|names| names.len() <= NAMES_MOST);
                let phrase = match names {
                    Some(_) => Phrase::StripLeads,
                    None => Phrase::StripLeadsMany,
                };
                phrase
                    .with("mon", event.mon.as_ref().map_or("?", name))
                    .with("quorum", names.unwrap_or_default())
                    .with("n", event.quorum.len() as u64)
                    .text(lang)
            }
            MarkKind::Deed => {
                let Some(entry) = self.script().get(event.index as usize) else {
                    return String::new();
                };
                let who = lang.say(match entry.by {
                    By::User => Phrase::WhoYou,
                    By::Author => Phrase::WhoScript,
                });
                action(&entry.action, &name, Telling::Past { who }, lang)
            }
            MarkKind::Violation => {
                let property = Property::ALL.get(event.index as usize);
                let id = property.map_or("?", |property| property.id());
                Phrase::LogViolation.with("what", id).text(lang)
            }
            MarkKind::End => lang.owned(Phrase::LogExits),
        }
    }
}

/// The maximum number of later events searched for an event's effects.
const FAR: usize = 100_000;

/// The events causally related to one event: its chain of causes, and its direct and indirect effects.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Family {
    pub members: Vec<EventId>,
}

impl Family {
    /// Collects an event's family from the retained trace. Effects are followed through the election timer only,
    /// because the other timers would connect every event to every other.
    pub fn of(player: &Player, id: EventId) -> Self {
        let at = |id: EventId| player.known_event(id);
        let mut members = Vec::new();
        let mut next = Some(id);
        while let Some(event) = next.and_then(at) {
            members.push(event.id);
            // A cause comes before what it causes.
            next = event.cause.filter(|cause| *cause < event.id);
        }
        members.reverse();
        for event in player.known_between(id.get(), u32::MAX).iter().take(FAR) {
            // Exclude the other effects of the event's ancestors.
            let own = |cause: &EventId| *cause >= id && members.binary_search(cause).is_ok();
            if follows(event) && event.cause.as_ref().is_some_and(own) {
                members.push(event.id);
            }
        }
        Self { members }
    }

    pub fn has(&self, id: EventId) -> bool {
        self.members.binary_search(&id).is_ok()
    }
}

fn follows(event: &Event) -> bool {
    match event.kind {
        EventKind::Timer => event.timer == Some(Timer::Election),
        EventKind::Send | EventKind::Deliver | EventKind::Drop => {
            !matches!(event.message, Some(Kind::Lease | Kind::LeaseAck | Kind::Ping))
        }
        _ => true,
    }
}
