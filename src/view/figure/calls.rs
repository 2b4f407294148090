//! Finds the decisions in which a monitor calls one of Ceph's functions.

use monscope_core::mon::branches::Procedure;
use monscope_core::mon::{Edition, MonId, Span, Time};
use monscope_core::player::Player;
use monscope_core::player::culprit::seconds;
use monscope_core::scenario::links::page_options::parse_monitor;
use monscope_core::scenario::syntax::{DocError, Position};
use monscope_core::scenario::{By, ConceptSet, Scenario};
use monscope_core::sim::{Event, EventId};
use monscope_core::text::{Lang, Line, LocalizedText};

use super::spec::attribute_error;
use crate::panels::code::{CodeFunction, DecisionCode, Listings, function_name};
use crate::phrase;
use crate::wording::{names_concept, note};

/// Limits the search for a function, because each decision has to be simulated again.
const MAX_SEARCHED_DECISIONS: usize = 512;

/// The Paxos functions that begin and end an election. They have no listing, so the code view shows their branches.
const PAXOS_FUNCTIONS: [Procedure; 6] = [
    Procedure::LeaseTimer,
    Procedure::LeaseAckTimer,
    Procedure::LeaderInit,
    Procedure::Collect,
    Procedure::HandleCollect,
    Procedure::HandleLast,
];

/// A function on a monitor, such as `defer on c`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CallTarget {
    pub function: &'static str,
    pub mon: MonId,
}

/// One call of a function.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FunctionCall {
    pub target: CallTarget,
    /// The input that the monitor was handling.
    pub decision: Event,
    /// The call's index among those of the decision, in the order in which they began.
    order: usize,
}

/// Where the search for a call begins.
#[derive(Clone, Copy)]
pub(super) enum SearchStart {
    /// At this time, including the events that occur at it.
    At(Time),
    AfterEvent(EventId),
    /// After this call, which includes the rest of its decision.
    AfterCall(FunctionCall),
}

impl SearchStart {
    /// Starts at the time `at`, but not before an action that the reader has applied at that instant.
    pub(super) fn since(at: Time, player: &Player) -> Self {
        let is_user_action = |event: &&Event| player.action(event).is_some_and(|entry| entry.by == By::User);
        match player.known_marks().iter().rfind(is_user_action) {
            Some(action) if action.at == at => Self::AfterEvent(action.id),
            _ => Self::At(at),
        }
    }
}

/// Returns the functions that a figure can name.
pub(super) fn function_names(edition: Edition) -> Vec<&'static str> {
    let listed_names = Listings::embedded().functions(edition).map(CodeFunction::name);
    let paxos_names = PAXOS_FUNCTIONS.map(|procedure| function_name(procedure.ceph_function()));
    listed_names.chain(paxos_names).collect()
}

/// Reads a function's name. As in `Elector::defer()`, it may have a class and parentheses.
pub(super) fn parse_function(attribute: &str, text: &str, edition: Edition) -> Result<&'static str, DocError> {
    let name = function_name(text.trim());
    let known_names = function_names(edition);
    if let Some(known_name) = known_names.iter().find(|known_name| **known_name == name) {
        return Ok(known_name);
    }

    let error = DocError::unknown(Position::NOWHERE, phrase::FigureFunction, name, &known_names);
    if error.message.contains(phrase::DocUnknownNear) {
        return Err(error.with_path(attribute.to_owned()));
    }
    // An author reads Ceph's source, which has many more functions, so even a long list helps.
    let message =
        phrase::FigureKnownFunctions.with("error", error.message.clone()).with("known", known_names.join(", "));
    Err(attribute_error(attribute, message))
}

/// Reports a function that is written with another class than the one that the figure shows, as in `Paxos::init`. The
/// figure itself ignores the class, so that a published one still plays.
pub(super) fn check_class(attribute: &str, text: &str, edition: Edition) -> Option<DocError> {
    let written = text.split_whitespace().next()?;
    let written_class = class_name(written)?;
    let name = function_name(written);

    let listed_signatures = Listings::embedded().functions(edition).map(|function| function.signature.as_str());
    let mut signatures = listed_signatures.chain(PAXOS_FUNCTIONS.map(Procedure::ceph_function));
    let class = class_name(signatures.find(|signature| function_name(signature) == name)?)?;

    // Ceph has moved functions from the first class to the second, and an article may use either name.
    let is_election_class = |class| matches!(class, "Elector" | "ElectionLogic");
    if written_class == class || (is_election_class(written_class) && is_election_class(class)) {
        return None;
    }
    let message = phrase::FigureOtherClass.with("written", [written_class, "::", name].concat());
    Some(attribute_error(attribute, message.with("function", [class, "::", name].concat())))
}

/// Returns the class in a signature such as `Elector::defer(who)`.
fn class_name(signature: &str) -> Option<&str> {
    let (path, _) = signature.split('(').next()?.rsplit_once("::")?;
    path.rsplit(':').next()
}

impl CallTarget {
    pub(super) fn parse(function: &str, mon: &str, scenario: &Scenario) -> Result<Self, DocError> {
        let function = parse_function("data-play", function, scenario.edition)?;
        let mon = parse_monitor(mon).and_then(|monitor| monitor.find(scenario));
        Ok(Self { function, mon: mon.map_err(|error| error.with_path("data-play".into()))? })
    }

    pub(super) fn has_listing(self, edition: Edition) -> bool {
        Listings::embedded().functions(edition).any(|function| function.name() == self.function)
    }

    /// Returns the first call from `start` on.
    pub(super) fn find(self, player: &Player, start: SearchStart) -> Option<FunctionCall> {
        if let SearchStart::AfterCall(previous) = start
            && previous.target.mon == self.mon
            && let Some(call) = self.call_in(player, previous.decision)
            && call.order > previous.order
        {
            return Some(call);
        }

        let mut player = player.copy_with_recent_events();
        let mut last_event = match start {
            SearchStart::At(Time::ZERO) => {
                player.restart();
                None
            }
            SearchStart::At(time) => {
                player.seek(time.just_before());
                None
            }
            SearchStart::AfterEvent(event) => Some(event),
            SearchStart::AfterCall(call) => Some(call.decision.id),
        };
        for _ in 0..MAX_SEARCHED_DECISIONS {
            let decision = player.decision_after(self.mon, last_event)?;
            player.advance_to(decision.at);
            if let Some(call) = self.call_in(&player, decision) {
                return Some(call);
            }
            last_event = Some(decision.id);
        }
        None
    }

    /// Returns the last call up to the position of `player`, unless that is before the event `first_event`.
    pub fn find_latest(self, player: &Player, first_event: u32) -> Option<FunctionCall> {
        let mut decision = player.decision_before(self.mon, None)?;
        for _ in 0..MAX_SEARCHED_DECISIONS {
            if decision.id.get() < first_event {
                break;
            }
            if let Some(call) = self.call_in(player, decision) {
                return Some(call);
            }
            decision = player.decision_before(self.mon, Some(decision.id))?;
        }
        None
    }

    /// Returns whether there has been a call since `start`, an earlier position of the run.
    pub(super) fn is_called_since(self, start: &Player, player: &Player) -> bool {
        self.find_latest(player, start.world().last_event() + 1).is_some()
    }

    fn call_in(self, player: &Player, decision: Event) -> Option<FunctionCall> {
        let code = DecisionCode::new(Listings::embedded(), player, decision.id, Lang::En)?;
        let mut names = Vec::new();
        for function in &code.functions {
            add_called_names(function, &mut names);
        }

        let order = names.iter().position(|name| *name == self.function)?;
        Some(FunctionCall { target: self, decision, order })
    }

    /// Explains that there is no call from `start` on, which is at the time `at`, and names the monitors that have one.
    /// `passed_call` is a call that the link would have shown if it came earlier in the text.
    pub(super) fn missing_call_error(
        self,
        player: &Player,
        start: SearchStart,
        at: Time,
        passed_call: Option<FunctionCall>,
    ) -> DocError {
        let other_mons = player.world().monitors().iter().map(|monitor| monitor.id).filter(|mon| *mon != self.mon);
        let callers = other_mons.filter(|mon| Self { mon: *mon, ..self }.find(player, start).is_some());
        let caller_names: Vec<String> = callers.map(|mon| full_name(player, mon)).collect();
        let callers_text: LocalizedText = if caller_names.is_empty() {
            phrase::FigureNoCallers.into()
        } else {
            phrase::FigureCallers.with("mons", caller_names.join(", "))
        };

        let mut message = phrase::FigureNoNextCall
            .with("mon", full_name(player, self.mon))
            .with("function", self.function)
            .with("time", rounded_seconds(at))
            .with("callers", callers_text);
        if let Some(call) = passed_call {
            message = phrase::FigureCallPassed.with("error", message).with("time", rounded_seconds(call.decision.at));
        }
        attribute_error("data-play", message)
    }
}

impl FunctionCall {
    /// Returns whether the call belongs to the monitor's latest decision, and no time has passed since.
    pub(super) fn is_current(&self, player: &Player) -> bool {
        player.now() == self.decision.at && player.latest_decision(self.target.mon) == Some(self.decision.id)
    }

    /// Names the monitor, the function and the time.
    pub(super) fn summary(&self, player: &Player, lang: Lang) -> Line {
        let text = phrase::FigureCall
            .with("mon", full_name(player, self.target.mon))
            .with("function", self.target.function)
            .with("time", rounded_seconds(self.decision.at));
        note::line(&text.text(lang))
    }

    pub(super) fn sends_collect(&self, player: &Player) -> bool {
        let collect = CallTarget { function: "collect", ..self.target };
        matches!(self.target.function, "leader_init" | "collect") && collect.call_in(player, self.decision).is_some()
    }

    /// Says what the monitor decided, and why.
    pub(super) fn explanation(&self, player: &Player, lang: Lang) -> Option<Line> {
        // Recovery starts in the decision that wins the election, whose sentence is only about the votes.
        if self.sends_collect(player) {
            return Some(phrase::FigureCollect.with("mon", full_name(player, self.target.mon)).line(lang));
        }
        DecisionCode::new(Listings::embedded(), player, self.decision.id, lang).map(|code| code.sentence)
    }

    /// Like [`Self::explanation`], but returns `None` if that names a concept in `hidden`.
    pub(super) fn explanation_without(&self, hidden: ConceptSet, player: &Player, lang: Lang) -> Option<Line> {
        let explanation = self.explanation(player, lang)?;
        if names_concept(&explanation.text(), hidden) { None } else { Some(explanation) }
    }
}

/// Adds the names of `function` and of everything that it called, if it ran.
fn add_called_names<'a>(function: &'a CodeFunction, names: &mut Vec<&'a str>) {
    if !function.lines.iter().any(|line| line.is_reached) {
        return;
    }

    names.push(function.name());
    for callee in function.lines.iter().filter_map(|line| line.callee.as_ref()) {
        add_called_names(callee, names);
    }
}

fn full_name(player: &Player, mon: MonId) -> String {
    ["mon.", &player.scenario().monitors[mon.index()].name].concat()
}

/// Formats a time to the millisecond, as the figure's clock does.
fn rounded_seconds(at: Time) -> String {
    seconds(at.round_down(Span::from_ms(1)).since(Time::ZERO))
}
