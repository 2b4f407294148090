//! Finds the links, buttons and clicks whose actions have no effect.

use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::mistakes::ScriptState;
use monscope_core::scenario::syntax::DocError;
use monscope_core::sim::Action;
use monscope_core::text::LocalizedText;

use super::spec::{FigureSpec, attribute_error};
use crate::phrase;

/// The controls of a figure with a longer script are assumed to have an effect at some point of it.
const MAX_SEARCHED_ACTIONS: usize = 100;

/// Reports the first of a link's actions that has no effect. `start` is the position from which the link plays.
pub(super) fn check_effects(actions: &[Action], start: &Player) -> Option<DocError> {
    let mut state = ScriptState::new(start.scenario());
    for entry in start.script().iter().take_while(|entry| entry.at <= start.now()) {
        state.apply(&entry.action);
    }
    for action in actions {
        if let Some(reason) = state.apply(action) {
            return Some(attribute_error("data-do", explain(action, reason, start.scenario())));
        }
    }

    // Only the simulation knows that a monitor has exited by itself, or has left the elections.
    let is_redundant = match actions.first()? {
        // Even a monitor that is already participating calls an election.
        Action::QuorumEnter(mon) => !start.world().is_running(*mon),
        action => start.world().is_redundant(action),
    };
    is_redundant.then(|| attribute_error("data-do", phrase::FigureRedundantAction))
}

/// Reports the first button or wildcard that never has an effect. `controls` are all actions that the figure offers.
pub(super) fn check_buttons(spec: &FigureSpec, controls: &[Action]) -> Option<DocError> {
    let find_message = |action: &Action| find_useless_action(spec, std::slice::from_ref(action), controls);
    if let Some(message) = spec.actions.iter().find_map(find_message) {
        return Some(attribute_error("actions", message));
    }

    // A wildcard needs to work on only one monitor.
    let is_useless = |actions: &&[Action]| actions.iter().all(|action| find_message(action).is_some());
    let actions = spec.clicks.by_wildcard().find(is_useless)?;
    Some(attribute_error("actions", find_message(actions.first()?)?))
}

/// Explains the first of `actions` that has no effect, whenever the reader applies them and whichever `controls` they
/// have used before.
pub(super) fn find_useless_action(spec: &FigureSpec, actions: &[Action], controls: &[Action]) -> Option<LocalizedText> {
    let script = spec.scenario.timeline();
    if script.len() > MAX_SEARCHED_ACTIONS {
        return None;
    }

    let mut states = vec![ScriptState::new(&spec.scenario)];
    for entry in &script {
        let mut state = states.last()?.clone();
        state.apply(&entry.action);
        // The reader cannot act before the figure's start.
        if entry.at <= spec.from {
            states.clear();
        }
        states.push(state);
    }

    for action in actions {
        let can_have_effect = states.iter().any(|state| state.can_have_effect(action, controls));
        let reasons: Vec<LocalizedText> = states.iter_mut().filter_map(|state| state.apply(action)).collect();
        if !can_have_effect {
            return Some(explain(action, reasons.into_iter().next()?, &spec.scenario));
        }
    }
    None
}

fn explain(action: &Action, reason: LocalizedText, scenario: &Scenario) -> LocalizedText {
    phrase::MistakeNoEffect.with("action", scenario.named_action_text(action)).with("reason", reason)
}
