//! Finds the election decisions of a run, and the rule behind each.

use monscope_core::mon::{Branch, Kind, MonId, Span, State, Time, Timer};
use monscope_core::player::Player;
use monscope_core::sim::{Event, EventKind};

use super::Format;
use super::choice::Choice;

/// How often a monitor is asked about one rule, at most.
pub(super) const MAX_REPEATS: usize = 3;
/// How long before an election a replay starts, at most.
const MAX_LEAD_IN: Span = Span::from_secs(60);

/// Separates the two rules that distinguish Ceph from Raft from others with the same branches and answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Case {
    Ordinary,
    /// A candidate keeps waiting although it has a majority.
    Majority,
    /// A monitor acks a second candidate in the same epoch.
    ChangedVote,
}

impl Case {
    /// `acks` are the send events of the run's acks.
    fn of(event: &Event, answer: Choice, acks: &[Event]) -> Self {
        let (votes, monitor_count) = event.vote_tally();
        let previous_ack = || acks.iter().rfind(|ack| ack.id < event.id && ack.mon == event.mon);
        let is_for_rival = |ack: &Event| ack.message_epoch == event.epoch && ack.peer != event.peer;

        match answer {
            Choice::Count if votes > monitor_count / 2 => Self::Majority,
            Choice::Ack if previous_ack().is_some_and(is_for_rival) => Self::ChangedVote,
            _ => Self::Ordinary,
        }
    }
}

/// The answer is part of a rule, because the last ack and an earlier one take the same branch.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Rule {
    pub(crate) branches: Vec<Branch>,
    pub(crate) answer: Choice,
    pub(crate) case: Case,
}

#[derive(Clone, Debug)]
pub(super) struct Decision {
    pub(crate) event: Event,
    pub(crate) rule: Rule,
}

fn is_election_input(event: &Event) -> bool {
    match event.kind {
        EventKind::Deliver => matches!(event.message, Some(Kind::Propose | Kind::Ack | Kind::Victory | Kind::Nak)),
        EventKind::Timer => event.timer == Some(Timer::Election),
        _ => false,
    }
}

fn is_election_branch(branch: &Branch) -> bool {
    let function = branch.procedure().ceph_function();
    // The prefix matches both `Elector` and `ElectionLogic`.
    let is_election_logic = function.starts_with("Elect") && !function.contains("ping");
    is_election_logic || function.ends_with("dispatch_op")
}

fn is_sent_ack(event: &Event) -> bool {
    event.kind == EventKind::Send && event.message == Some(Kind::Ack)
}

/// Returns the decisions from `start` on, up to a lesson's unanswered question. Moves the player to `start`.
pub(super) fn find_decisions(
    player: &mut Player,
    mon: Option<MonId>,
    start: Time,
    format: Format,
    max_repeats: usize,
) -> Vec<Decision> {
    seek_before(player, start);
    let mut acks: Vec<_> = player.events().iter().copied().filter(is_sent_ack).collect();
    let inputs = scan_ahead(player, mon, &mut acks);

    let mut decisions: Vec<Decision> = Vec::new();
    for Input { event, sent } in inputs {
        let branches = event.branches().filter(is_election_branch).collect();
        let answer = Choice::taken(&event, &sent);
        let case = if format == Format::WithoutCases { Case::Ordinary } else { Case::of(&event, answer, &acks) };
        let rule = Rule { branches, answer, case };

        let repeats = decisions.iter().filter(|other| other.event.mon == event.mon && other.rule == rule);
        if !rule.branches.is_empty() && repeats.count() < max_repeats {
            decisions.push(Decision { event, rule });
        }
    }
    decisions
}

/// An election message or timeout that a monitor handled.
struct Input {
    event: Event,
    /// The kinds of the messages that the monitor sent in response.
    sent: Vec<Kind>,
}

/// Returns the coming inputs of `mon`, or of all monitors, and adds the coming acks to `acks`.
fn scan_ahead(player: &Player, mon: Option<MonId>, acks: &mut Vec<Event>) -> Vec<Input> {
    let mut inputs: Vec<Input> = Vec::new();
    player.find_ahead(|event| {
        if is_sent_ack(event) {
            acks.push(*event);
        }

        let is_played = mon.is_none() || event.mon == mon;
        if is_election_input(event) && is_played && Some(event.at) != player.question_time() {
            inputs.push(Input { event: *event, sent: Vec::new() });
        } else if let Some(input) = inputs.last_mut()
            && event.cause == Some(input.event.id)
        {
            match event.kind {
                EventKind::Send => input.sent.extend(event.message),
                // A failed assertion is not a rule to learn.
                EventKind::Abort => {
                    inputs.pop();
                }
                _ => {}
            }
        }

        // Match nothing, so that the search visits every event.
        false
    });
    inputs
}

/// Returns the time of the action that preceded the monitor's latest election.
pub(super) fn latest_election_start(player: &Player, mon: Option<MonId>) -> Time {
    let mut marks = player.known_marks().iter().rev().skip_while(|mark| mark.at > player.now());
    let is_election = |mark: &&Event| {
        mark.kind == EventKind::State && mark.state == State::Electing && (mon.is_none() || mark.mon == mon)
    };
    let Some(election) = marks.find(is_election) else { return Time::ZERO };

    // The search continues backward from the election.
    let action = marks.find(|mark| mark.kind == EventKind::User);
    let earliest = election.at - MAX_LEAD_IN;
    action.map_or(earliest, |action| action.at.max(earliest))
}

fn seek_before(player: &mut Player, at: Time) {
    if at == Time::ZERO {
        player.restart();
    } else {
        player.seek(at.just_before());
    }
}

/// Moves to just before an event. Returns `false` if the event is in the middle of a simulation step.
pub(super) fn pause_before(player: &mut Player, event: &Event) -> bool {
    seek_before(player, event.at);
    while player.world().last_event() + 1 < event.id.get() {
        if player.process_next().is_none() {
            break;
        }
    }
    player.world().last_event() < event.id.get()
}
