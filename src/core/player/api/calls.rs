//! The calls of the JavaScript API, and the DOM events that the element dispatches. Both use only plain data.

use serde::Serialize;

use super::snapshot::{EventView, Snapshot, ViolationView};
use crate::mon::Time;
use crate::player::Player;
use crate::scenario::syntax::{Node, Value};
use crate::scenario::{Action, DocError, Place, Scenario, limits, read_action, read_value};
use crate::sim::{Event, EventKind, Property, Trace};
use crate::text::{Lang, Phrase};

/// A parsed and validated API call.
#[derive(Clone, Debug, PartialEq)]
pub enum Call {
    /// Advances by one event and its immediate effects. Returns the event, or `null` if there is none.
    Step,
    /// Runs up to a time. Returns a batch of events, and whether the call must be repeated to get more.
    RunUntil(Time),
    /// Applies an action now, and returns the event that records it.
    Apply(Action),
    /// Seeks backward or forward, and returns `null`.
    Seek(Time),
    Events(EventRange),
    Snapshot,
    Scenario,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventRange {
    pub from: Time,
    pub to: Time,
    /// Only events with a greater id are included.
    pub after: u32,
}

/// A range of event ids, excluding the first and including the second.
pub type Stretch = (u32, u32);

/// The batch size at which a call stops returning further events.
const GIVEN: usize = 10_000;

const CALLS: &[&str] = &["step", "runUntil", "apply", "seek", "events", "snapshot", "scenario"];

impl Call {
    /// Parses a call from its name and its argument object.
    ///
    /// # Errors
    /// Fails if the name is unknown or the argument is invalid. The error includes the path of the invalid field.
    pub fn read(name: &str, argument: &Value, scenario: &Scenario) -> Result<Self, DocError> {
        let node = Node::root(argument);
        let instant = |name| -> Result<Time, DocError> {
            Ok(Time(node.need(name)?.micros(Phrase::CallInstant, limits::TIME_MAX)?))
        };
        let call = match name {
            "step" => Self::Step,
            "runUntil" => Self::RunUntil(instant("at_ms")?),
            "apply" => Self::Apply(read_action(argument, scenario)?),
            "seek" => Self::Seek(instant("at_ms")?),
            "events" => {
                node.only(Phrase::CallEventsOption, &["from_ms", "to_ms", "after"])?;
                let or = |name, or| if node.get(name).is_some() { instant(name) } else { Ok(or) };
                let after = node.get("after").map(|node| node.whole(Phrase::CallEvent, 0, u32::MAX.into()));
                Self::Events(EventRange {
                    from: or("from_ms", Time::ZERO)?,
                    to: or("to_ms", Time(u64::MAX))?,
                    after: after.transpose()?.unwrap_or_default() as u32,
                })
            }
            "snapshot" => Self::Snapshot,
            "scenario" => Self::Scenario,
            _ => return Err(DocError::unknown(Place::NOWHERE, Phrase::CallUnknown, name, CALLS)),
        };
        Ok(call)
    }

    /// Returns whether the call is a seek. Events that a seek skips are not announced.
    pub const fn travels(&self) -> bool {
        matches!(self, Self::Seek(_))
    }

    pub const fn looks(&self) -> bool {
        matches!(self, Self::Events(_) | Self::Snapshot | Self::Scenario)
    }
}

/// Parses a scenario that was passed as an object.
///
/// # Errors
/// Fails like [`read_value`], but without a line or column, because there is no source text.
pub fn read_object(object: &Value) -> Result<Scenario, DocError> {
    read_value(object).map_err(|error| error.at(Place::NOWHERE))
}

/// An error in the form returned to API callers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Problem {
    pub message: String,
    /// The path of the invalid field, such as `script[0].do`, or empty if no field is at fault.
    pub path: String,
    pub line: Option<u32>,
    pub column: Option<u32>,
}

impl Problem {
    pub fn new(error: &DocError, lang: Lang) -> Self {
        let place = |number: u32| (number > 0).then_some(number);
        Self {
            message: error.text(lang),
            path: error.path.clone(),
            line: place(error.line),
            column: place(error.column),
        }
    }
}

#[derive(Clone, Debug, Serialize)]
#[serde(untagged)]
pub enum Answer {
    /// Serializes as `null`.
    Nothing,
    Event(Option<EventView>),
    Events(Vec<EventView>, bool),
    Snapshot(Box<Snapshot>),
    Scenario(Value),
}

/// The payload of a DOM event that the element dispatches.
#[derive(Clone, Debug, Serialize)]
#[serde(untagged)]
pub enum News {
    Events { events: Vec<EventView> },
    Victory { at_ms: f64, epoch: Option<u32>, leader: Option<u8>, leader_mon: Option<u8>, quorum: Vec<u8> },
    Violation(ViolationView),
}

impl News {
    /// Returns the name of the DOM event.
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Events { .. } => "monscope-events",
            Self::Victory { .. } => "monscope-victory",
            Self::Violation(_) => "monscope-violation",
        }
    }
}

#[doc(hidden)]
impl Player {
    /// Executes a call.
    ///
    /// # Errors
    /// Fails without changing the run if an action is invalid.
    pub fn answer(&mut self, call: Call) -> Result<Answer, DocError> {
        Ok(match call {
            Call::Step => {
                let event = self.step().and_then(|id| self.event(id));
                Answer::Event(event.map(|event| self.event_view(event)))
            }
            Call::RunUntil(at) => {
                let before = self.world().last_event();
                let most = before.saturating_add(GIVEN as u32);
                while self.next_at().is_some_and(|next| next <= at) && self.world().last_event() < most {
                    self.go_on();
                }
                let more = self.next_at().is_some_and(|next| next <= at);
                if !more {
                    self.advance_to(at);
                }
                Answer::Events(self.views(self.known_between(before, self.world().last_event())), more)
            }
            Call::Apply(action) => {
                let id = self.apply(action).map_err(|bad| DocError::new(Place::NOWHERE, bad))?;
                Answer::Event(self.event(id).map(|event| self.event_view(event)))
            }
            Call::Seek(at) => {
                // Seek until the position stops changing, so that the call returns only at the target.
                let mut last = u32::MAX;
                while last != self.world().last_event() {
                    last = self.world().last_event();
                    self.seek(at);
                }
                Answer::Nothing
            }
            Call::Events(wanted) => {
                let (events, more) = self.log(wanted);
                Answer::Events(self.views(&events), more)
            }
            Call::Snapshot => Answer::Snapshot(Box::new(self.snapshot())),
            Call::Scenario => Answer::Scenario(self.document().to_value()),
        })
    }

    /// Returns a batch of past events in `range`, and whether there are more. Evicted events are recovered by replay.
    pub(in crate::player) fn log(&self, wanted: EventRange) -> (Vec<Event>, bool) {
        let now = self.world().last_event();
        let too_early = |event: &Event| event.at < wanted.from || event.id.get() <= wanted.after;
        let take = |found: &mut Vec<Event>, events: &[Event]| {
            let events = events.iter().skip_while(|event| too_early(event));
            for event in events.take_while(|event| event.at <= wanted.to && event.id.get() <= now) {
                if found.len() == GIVEN {
                    return true;
                }
                found.push(*event);
            }
            false
        };
        let mut found = Vec::new();
        let kept = self.events();
        if self.trace.before == 0 || kept.first().is_some_and(too_early) {
            let more = take(&mut found, kept);
            return (found, more);
        }
        let frame =
            self.history.latest(|frame| frame.world.last_event() <= wanted.after || frame.world.now() < wanted.from);
        let mut past = self.replay(frame, Trace::default());
        while past.world.last_event() < now && past.now() <= wanted.to {
            let before = past.world.last_event();
            let is_over = past.go_on().is_none();
            if take(&mut found, past.trace.between(before, past.world.last_event())) {
                return (found, true);
            }
            if is_over {
                break;
            }
        }
        (found, false)
    }

    fn views(&self, events: &[Event]) -> Vec<EventView> {
        events.iter().map(|event| self.event_view(event)).collect()
    }

    /// Returns the DOM events for a range of retained events: one for the whole batch, then one per victory or
    /// violation.
    pub fn news(&self, events: Stretch) -> Vec<News> {
        let events = self.known_between(events.0, events.1);
        if events.is_empty() {
            return Vec::new();
        }
        let views = self.views(events);
        let own = |(event, view): (&Event, &EventView)| match event.kind {
            EventKind::Victory => Some(News::Victory {
                at_ms: view.at_ms,
                epoch: view.epoch,
                leader: event.mon.and_then(|mon| self.world().monitor(mon).rank).map(|rank| rank.0),
                leader_mon: view.mon,
                quorum: view.quorum.clone(),
            }),
            EventKind::Violation => {
                Some(News::Violation(self.violation_view(event.id, *Property::ALL.get(event.index as usize)?)))
            }
            _ => None,
        };
        let alone: Vec<News> = events.iter().zip(&views).filter_map(own).collect();
        std::iter::once(News::Events { events: views }).chain(alone).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::api::json_lines::line;
    use crate::scenario::gallery;
    use crate::scenario::syntax::json;
    use crate::sim::EventId;

    fn ask(player: &mut Player, name: &str, argument: &str) -> Result<String, String> {
        let call = Call::read(name, &json::parse(argument).expect("JSON"), player.scenario());
        let answer = call.and_then(|call| player.answer(call));
        answer.map(|answer| line(&answer).trim_end().to_owned()).map_err(|error| line(&Problem::new(&error, Lang::En)))
    }

    fn object(text: &str) -> Result<Scenario, DocError> {
        read_object(&json::parse(text).expect("JSON"))
    }

    #[test]
    fn a_run_is_steered_by_calls() {
        let mut player = Player::new(gallery::first());
        let first = ask(&mut player, "step", "{}").expect("something happens");
        assert!(first.starts_with(r#"{"id":1,"at_ms":0.0,"kind":"user""#), "{first}");
        let before = player.events().len();
        let ran = ask(&mut player, "runUntil", r#"{"at_ms": 12000.5}"#).expect("it runs");
        assert!(ran.starts_with(&format!(r#"[[{{"id":{},"#, before + 1)), "{ran}");
        assert!(ran.ends_with("],false]"), "{ran}");
        let killed = ask(&mut player, "apply", r#"{"do": "kill", "mon": "b"}"#).expect("mon.b dies");
        assert!(killed.contains(r#""do":"kill","action":"kill 1""#), "{killed}");
        let seen = ask(&mut player, "snapshot", "{}").expect("it is seen");
        assert_eq!(ask(&mut player, "seek", r#"{"at_ms": 3}"#).as_deref(), Ok("null"));
        ask(&mut player, "seek", r#"{"at_ms": 12000.5}"#).expect("back again");
        assert_eq!(ask(&mut player, "snapshot", "{}"), Ok(seen.clone()));

        let document = ask(&mut player, "scenario", "{}").expect("it has a document");
        assert!(document.contains(r#""mon":1,"by":"user"}"#), "{document}");
        let mut again = Player::new(object(&document).expect("which can be read"));
        again.advance_to(player.now());
        assert_eq!(ask(&mut again, "snapshot", "{}"), Ok(seen));
    }

    #[test]
    fn the_log_is_complete_however_long_the_run() {
        let scenario = "monitors 5\nevery 10s from 1s to 30000s kill 0 then restart 0 after 4s";
        let mut player = Player::new(crate::scenario::read(scenario).expect("a scenario"));
        player.advance_to(Time::from_ms(30_000_000));
        let now = player.world().last_event();
        assert!(player.events().len() < now as usize, "not all are kept");
        let wanted =
            |from_ms, to_ms, after| EventRange { from: Time::from_ms(from_ms), to: Time::from_ms(to_ms), after };
        let (mut ids, mut more) = (Vec::new(), true);
        while more {
            let after = ids.last().copied().unwrap_or_default();
            let (events, goes_on) = player.log(wanted(0, u64::MAX / 1_000, after));
            ids.extend(events.iter().map(|event| event.id.get()));
            more = goes_on;
        }
        assert!(ids.iter().copied().eq(1..=now));
        let (some, more) = player.log(wanted(11_000, 11_000, 0));
        assert!(!more && some.iter().any(|event| event.kind == EventKind::User));
        assert!(some.iter().all(|event| event.at == Time::from_ms(11_000)));
        let (latest, _) = player.log(wanted(29_990_000, 40_000_000, 0));
        assert_eq!(latest.last(), player.events().last());
        player.seek(Time::from_ms(12_000));
        let (past, _) = player.log(wanted(0, 40_000_000, 0));
        assert_eq!(past.len(), player.world().last_event() as usize);
    }

    #[test]
    fn a_wrong_argument_is_named_and_changes_nothing() {
        let mut player = Player::new(gallery::first());
        player.advance_to(Time::from_ms(12_000));
        let before = ask(&mut player, "snapshot", "{}");
        for (name, argument, path) in [
            ("runUntil", r#"{"at_ms": "soon"}"#, "at_ms"),
            ("runUntil", "{}", "at_ms"),
            ("runUntil", r#"{"at_ms": 1e18}"#, "at_ms"),
            ("seek", r#"{"at_ms": -1}"#, "at_ms"),
            ("apply", "{}", "do"),
            ("apply", "[]", "do"),
            ("apply", r#"{"do": "kil", "mon": 0}"#, "do"),
            ("apply", r#"{"do": "kill"}"#, "mon"),
            ("apply", r#"{"do": "kill", "mon": 77}"#, "mon"),
            ("apply", r#"{"do": "cut", "from": 1, "to": 1}"#, "to"),
            ("apply", r#"{"do": "partition", "groups": [[0, 1], [1]]}"#, "groups[1][0]"),
            ("apply", r#"{"do": "loss", "loss": 0.5}"#, "loss"),
            ("events", r#"{"since": 3}"#, "since"),
            ("events", r#"{"after": 1.5}"#, "after"),
            ("dance", "{}", ""),
        ] {
            let error = ask(&mut player, name, argument).expect_err(argument);
            assert!(error.contains(&format!(r#""path":"{path}""#)), "{name} {argument}: {error}");
            assert_eq!(ask(&mut player, "snapshot", "{}"), before);
        }
    }

    #[test]
    fn a_document_without_lines_has_paths_only() {
        let error = object("{\n\"monscope\": 1, \"monitors\": 5, \"script\": [{\"at_ms\": 0, \"do\": \"kil\"}]}");
        let error = line(&Problem::new(&error.expect_err("`kil` is nothing"), Lang::En));
        let expected = concat!(
            r#"{"message":"script[0].do: `kil` is not an action; did you mean `kill`?","#,
            r#""path":"script[0].do","line":null,"column":null}"#
        );
        assert_eq!(error.trim_end(), expected);
    }

    #[test]
    fn victories_are_news() {
        let mut player = Player::new(gallery::first());
        player.advance_to(Time::from_ms(11_000));
        let news = player.news((0, player.events().len() as u32));
        assert_eq!(news[0].name(), "monscope-events");
        let detail = line(news.iter().find(|one| one.name() == "monscope-victory").expect("somebody wins"));
        assert!(detail.contains(r#""leader":0,"leader_mon":0,"quorum":[0,1,2,3,4]"#), "{detail}");
        assert!(player.news((7, 7)).is_empty());
    }

    #[test]
    fn a_broken_property_is_news() {
        let mut player = Player::new(gallery::first());
        player.advance_to(Time::from_ms(11_000));
        // No scenario causes a violation, so insert one into the trace.
        let last = *player.events().last().expect("something has happened");
        let id = EventId(last.id.0.saturating_add(1));
        player.trace.record(Event { id, kind: EventKind::Violation, index: 0, ..last });
        let news = player.news((last.id.get(), id.get()));
        assert_eq!(news.iter().map(News::name).collect::<Vec<_>>(), ["monscope-events", "monscope-violation"]);
        let (property, event) = (Property::ALL[0].id(), id.get());
        let begins = format!(r#"{{"property":"{property}","event":{event},"text":"#);
        let detail = line(&news[1]);
        assert!(detail.starts_with(&begins), "{detail}");
    }
}
