//! Parses and executes the calls of the JavaScript API. Arguments and results are JSON-compatible values.

use serde::Serialize;

use super::snapshot::{EventView, Snapshot};
use crate::mon::Time;
use crate::player::Player;
use crate::scenario::format::read::read_action;
use crate::scenario::syntax::{DocError, Node, Position, Value};
use crate::scenario::{Scenario, limits};
use crate::sim::{Action, Event, Trace};
use crate::text::{Lang, phrase};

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

/// The filter of an `events` call. Both times are inclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventRange {
    from: Time,
    to: Time,
    /// The id of the last event to skip. Only events with a greater id are included.
    after: u32,
}

impl EventRange {
    /// Parses the argument of an `events` call.
    fn from_argument(argument: &Node<'_>) -> Result<Self, DocError> {
        argument.check_fields(phrase::CallEventsOption, &["from_ms", "to_ms", "after"])?;

        let mut range = Self { from: Time::ZERO, to: Time::MAX, after: 0 };
        if argument.get("from_ms").is_some() {
            range.from = parse_time(argument, "from_ms")?;
        }
        if argument.get("to_ms").is_some() {
            range.to = parse_time(argument, "to_ms")?;
        }
        if let Some(after) = argument.get("after") {
            range.after = after.read_integer(phrase::CallEvent, 0, u32::MAX.into())? as u32;
        }
        Ok(range)
    }

    /// Returns whether `event` precedes the range, by time or by id.
    fn starts_after(self, event: &Event) -> bool {
        event.at < self.from || event.id.get() <= self.after
    }

    /// Appends the `events` that are in range to `batch`, up to the event `last_id`. Returns whether any did not fit.
    fn fill_batch(self, batch: &mut Vec<Event>, events: &[Event], last_id: u32) -> bool {
        let events_in_range = events
            .iter()
            .skip_while(|event| self.starts_after(event))
            .take_while(|event| event.at <= self.to && event.id.get() <= last_id);
        for event in events_in_range {
            if batch.len() == MAX_EVENTS_PER_CALL {
                return true;
            }
            batch.push(*event);
        }
        false
    }
}

fn parse_time(argument: &Node<'_>, field: &'static str) -> Result<Time, DocError> {
    let micros = argument.require_field(field)?.read_micros(phrase::CallInstant, limits::TIME_MAX)?;
    Ok(Time(micros))
}

/// A range of event ids as `(start, end)`, where `start` is exclusive and `end` is inclusive.
pub type EventIdRange = (u32, u32);

/// The maximum number of events that one call returns. The caller repeats the call to get the rest.
const MAX_EVENTS_PER_CALL: usize = 10_000;

const CALL_NAMES: &[&str] = &["step", "runUntil", "apply", "seek", "events", "snapshot", "scenario"];

impl Call {
    /// Parses a call from its name and its argument object.
    ///
    /// # Errors
    /// Fails if the name is unknown or the argument is invalid. The error includes the path of the invalid field.
    pub fn read(name: &str, argument: &Value, scenario: &Scenario) -> Result<Self, DocError> {
        let node = Node::root(argument);
        let call = match name {
            "step" => Self::Step,
            "runUntil" => Self::RunUntil(parse_time(&node, "at_ms")?),
            "apply" => Self::Apply(read_action(argument, scenario)?),
            "seek" => Self::Seek(parse_time(&node, "at_ms")?),
            "events" => Self::Events(EventRange::from_argument(&node)?),
            "snapshot" => Self::Snapshot,
            "scenario" => Self::Scenario,
            _ => return Err(DocError::unknown(Position::NOWHERE, phrase::CallUnknown, name, CALL_NAMES)),
        };
        Ok(call)
    }

    /// Returns whether the call is a seek, which sends no notifications for the events that it skips.
    pub const fn is_seek(&self) -> bool {
        matches!(self, Self::Seek(_))
    }

    /// Returns whether the call is read-only.
    pub const fn is_read_only(&self) -> bool {
        matches!(self, Self::Events(_) | Self::Snapshot | Self::Scenario)
    }
}

/// An error in the form returned to API callers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Problem {
    message: String,
    /// The path of the invalid field, such as `script[0].do`, or empty if no field is at fault.
    path: String,
    line: Option<u32>,
    column: Option<u32>,
}

impl Problem {
    pub fn new(error: &DocError, lang: Lang) -> Self {
        let none_if_zero = |number: u32| (number > 0).then_some(number);
        Self {
            message: error.text(lang),
            path: error.path.clone(),
            line: none_if_zero(error.line),
            column: none_if_zero(error.column),
        }
    }
}

/// The result of an API call.
#[derive(Clone, Debug, Serialize)]
#[serde(untagged)]
pub enum Answer {
    /// Serializes as `null`.
    Nothing,
    Event(Option<EventView>),
    /// A batch of events, and whether more remain.
    Events(Vec<EventView>, bool),
    Snapshot(Box<Snapshot>),
    Scenario(Value),
}

#[doc(hidden)]
impl Player {
    /// Executes a call.
    ///
    /// `document` answers [`Call::Scenario`].
    ///
    /// # Errors
    /// Fails without changing the run if an action is invalid.
    pub fn answer(&mut self, call: Call, document: &dyn Fn(&Self) -> Scenario) -> Result<Answer, DocError> {
        let answer = match call {
            Call::Step => {
                let event = self.step().and_then(|id| self.event(id));
                Answer::Event(event.map(|event| self.event_view(event)))
            }
            Call::RunUntil(target_time) => self.answer_run_until(target_time),
            Call::Apply(action) => {
                let id = self.apply(action).map_err(|error| DocError::new(Position::NOWHERE, error))?;
                Answer::Event(self.event(id).map(|event| self.event_view(event)))
            }
            Call::Seek(target_time) => {
                self.seek_until_reached(target_time);
                Answer::Nothing
            }
            Call::Events(range) => {
                let (events, has_more) = self.events_in_range(range);
                Answer::Events(self.event_views(&events), has_more)
            }
            Call::Snapshot => Answer::Snapshot(Box::new(self.snapshot())),
            Call::Scenario => Answer::Scenario(document(self).to_value()),
        };
        Ok(answer)
    }

    /// Runs toward `target_time` for at most one batch of events, and returns that batch.
    fn answer_run_until(&mut self, target_time: Time) -> Answer {
        let is_step_due = |player: &Self| player.next_at().is_some_and(|next_at| next_at <= target_time);
        let previous_event_id = self.world().last_event();
        let event_limit = previous_event_id.saturating_add(MAX_EVENTS_PER_CALL as u32);
        while is_step_due(self) && self.world().last_event() < event_limit {
            self.process_next();
        }

        let has_more = is_step_due(self);
        if !has_more {
            self.advance_to(target_time);
        }

        let events = self.known_between(previous_event_id, self.world().last_event());
        Answer::Events(self.event_views(events), has_more)
    }

    /// Seeks until the position stops changing, so that the call returns only at the target.
    fn seek_until_reached(&mut self, target_time: Time) {
        loop {
            let previous_event_id = self.world().last_event();
            self.seek(target_time);
            if self.world().last_event() == previous_event_id {
                return;
            }
        }
    }

    /// Returns a batch of past events in `range`, and whether there are more. Replays the run to recover events that
    /// are no longer in memory.
    fn events_in_range(&self, range: EventRange) -> (Vec<Event>, bool) {
        let retained_events = self.events();
        let has_evicted_events = self.trace.window_offset > 0;
        let is_range_retained =
            !has_evicted_events || retained_events.first().is_some_and(|oldest| range.starts_after(oldest));
        if !is_range_retained {
            return self.replay_events_in_range(range);
        }

        let mut batch = Vec::new();
        let has_more = range.fill_batch(&mut batch, retained_events, self.world().last_event());
        (batch, has_more)
    }

    fn replay_events_in_range(&self, range: EventRange) -> (Vec<Event>, bool) {
        let current_event_id = self.world().last_event();
        let keyframe = self
            .history
            .latest_matching(|frame| frame.world.last_event() <= range.after || frame.world.now() < range.from);
        let mut replay = self.replay_from(keyframe, Trace::default());

        let mut batch = Vec::new();
        while replay.world.last_event() < current_event_id && replay.now() <= range.to {
            let previous_event_id = replay.world.last_event();
            let has_run_ended = replay.process_next().is_none();
            let new_events = replay.trace.between(previous_event_id, replay.world.last_event());
            let has_more = range.fill_batch(&mut batch, new_events, current_event_id);
            if has_more {
                return (batch, true);
            }
            if has_run_ended {
                break;
            }
        }
        (batch, false)
    }

    pub(super) fn event_views(&self, events: &[Event]) -> Vec<EventView> {
        events.iter().map(|event| self.event_view(event)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::api::Notification;
    use crate::player::api::json_lines::line;
    use crate::scenario::gallery;
    use crate::scenario::syntax::json;
    use crate::sim::{EventId, EventKind, Payload, Property};

    fn invoke(player: &mut Player, name: &str, argument: &str) -> Result<String, String> {
        let call = Call::read(name, &json::parse(argument).expect("JSON"), player.scenario());
        let answer = call.and_then(|call| player.answer(call, &Player::document));
        answer.map(|answer| line(&answer).trim_end().to_owned()).map_err(|error| line(&Problem::new(&error, Lang::En)))
    }

    #[test]
    fn calls_step_seek_and_export_a_reproducible_run() {
        let mut player = Player::new(gallery::first());
        let step_result = invoke(&mut player, "step", "{}").expect("`step` succeeds");
        assert!(step_result.starts_with(r#"{"id":1,"at_ms":0.0,"kind":"user""#), "{step_result}");
        let previous_event_count = player.events().len();
        let run_result = invoke(&mut player, "runUntil", r#"{"at_ms": 12000.5}"#).expect("`runUntil` succeeds");
        assert!(run_result.starts_with(&format!(r#"[[{{"id":{},"#, previous_event_count + 1)), "{run_result}");
        assert!(run_result.ends_with("],false]"), "{run_result}");
        let kill_result = invoke(&mut player, "apply", r#"{"do": "kill", "mon": "b"}"#).expect("mon.b dies");
        assert!(kill_result.contains(r#""do":"kill","action":"kill 1""#), "{kill_result}");
        let snapshot = invoke(&mut player, "snapshot", "{}").expect("a snapshot");
        assert_eq!(invoke(&mut player, "seek", r#"{"at_ms": 3}"#).as_deref(), Ok("null"));
        invoke(&mut player, "seek", r#"{"at_ms": 12000.5}"#).expect("`seek` succeeds");
        assert_eq!(invoke(&mut player, "snapshot", "{}"), Ok(snapshot.clone()));

        let document = invoke(&mut player, "scenario", "{}").expect("a document");
        assert!(document.contains(r#""mon":1,"by":"user"}"#), "{document}");
        let mut restored_player = Player::new(crate::scenario::parse(&document).expect("a valid document"));
        restored_player.advance_to(player.now());
        assert_eq!(invoke(&mut restored_player, "snapshot", "{}"), Ok(snapshot));
    }

    #[test]
    fn the_event_log_includes_evicted_events() {
        let scenario_text = "monitors 5\nevery 10s from 1s to 30000s kill 0 then restart 0 after 4s";
        let mut player = Player::new(crate::scenario::parse(scenario_text).expect("a scenario"));
        player.advance_to(Time::from_ms(30_000_000));
        let current_event_id = player.world().last_event();
        assert!(player.events().len() < current_event_id as usize, "the oldest events should have been evicted");
        let make_range =
            |from_ms, to_ms, after| EventRange { from: Time::from_ms(from_ms), to: Time::from_ms(to_ms), after };
        let (mut ids, mut has_more) = (Vec::new(), true);
        while has_more {
            let after_id = ids.last().copied().unwrap_or_default();
            let (events, batch_has_more) = player.events_in_range(make_range(0, u64::MAX / 1_000, after_id));
            ids.extend(events.iter().map(|event| event.id.get()));
            has_more = batch_has_more;
        }
        assert!(ids.iter().copied().eq(1..=current_event_id));
        let (events, has_more) = player.events_in_range(make_range(11_000, 11_000, 0));
        assert!(!has_more && events.iter().any(|event| event.kind == EventKind::User));
        assert!(events.iter().all(|event| event.at == Time::from_ms(11_000)));
        let (latest_events, _) = player.events_in_range(make_range(29_990_000, 40_000_000, 0));
        assert_eq!(latest_events.last(), player.events().last());
        player.seek(Time::from_ms(12_000));
        let (events, _) = player.events_in_range(make_range(0, 40_000_000, 0));
        assert_eq!(events.len(), player.world().last_event() as usize);
    }

    #[test]
    fn an_invalid_argument_is_reported_and_changes_nothing() {
        let mut player = Player::new(gallery::first());
        player.advance_to(Time::from_ms(12_000));
        let initial_snapshot = invoke(&mut player, "snapshot", "{}");
        for (name, argument, error_path) in [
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
            let error = invoke(&mut player, name, argument).expect_err(argument);
            assert!(error.contains(&format!(r#""path":"{error_path}""#)), "{name} {argument}: {error}");
            assert_eq!(invoke(&mut player, "snapshot", "{}"), initial_snapshot);
        }
    }

    #[test]
    fn a_victory_produces_a_notification() {
        let mut player = Player::new(gallery::first());
        player.advance_to(Time::from_ms(11_000));
        let notifications = player.notifications((0, player.events().len() as u32));
        assert_eq!(notifications[0].name(), "monscope-events");
        let detail_json = line(notifications.iter().find(|item| item.name() == "monscope-victory").expect("a victory"));
        assert!(detail_json.contains(r#""leader":0,"leader_mon":0,"quorum":[0,1,2,3,4]"#), "{detail_json}");
        assert!(player.notifications((7, 7)).is_empty());
    }

    #[test]
    fn a_victory_has_the_rank_that_the_winner_had_then() {
        let scenario = crate::scenario::parse("monitors 3\nat 5s kill a\nat 30s remove a").expect("a scenario");
        let mut player = Player::new(scenario);
        player.advance_to(Time::from_ms(60_000));
        let mut winners = Vec::new();
        for notification in player.notifications((0, player.world().last_event())) {
            if let Notification::Victory { leader_mon, leader, .. } = notification {
                winners.push((leader_mon, leader));
            }
        }
        winners.dedup();
        assert_eq!(winners, [(Some(0), Some(0)), (Some(1), Some(1)), (Some(1), Some(0))]);
    }

    #[test]
    fn a_violation_produces_a_notification() {
        let mut player = Player::new(gallery::first());
        player.advance_to(Time::from_ms(11_000));
        // No scenario causes a violation, so insert one into the trace.
        let last_event = *player.events().last().expect("at least one event");
        let id = EventId(last_event.id.0.saturating_add(1));
        let payload = Payload::Violation { property: Property::EpochMonotone, is_due_to_duplicate: false };
        player.trace.record(Event { id, kind: EventKind::Violation, payload, ..last_event });
        let notifications = player.notifications((last_event.id.get(), id.get()));
        assert_eq!(
            notifications.iter().map(Notification::name).collect::<Vec<_>>(),
            ["monscope-events", "monscope-violation"]
        );
        let (property_id, event_id) = (Property::ALL[0].id(), id.get());
        let expected_prefix = format!(r#"{{"property":"{property_id}","event":{event_id},"text":"#);
        let detail_json = line(&notifications[1]);
        assert!(detail_json.starts_with(&expected_prefix), "{detail_json}");
    }
}
