//! Parses and labels the actions, such as killing a monitor, that a reader can trigger in an embedded figure.

use monscope_core::mon::MonId;
use monscope_core::scenario::format::{read, text};
use monscope_core::scenario::syntax::DocError;
use monscope_core::scenario::{Scenario, read_change};
use monscope_core::sim::{Action, MonSpec};
use monscope_core::text::{Lang, LocalizedText};

use super::clicks::has_wildcard;
use super::spec::attribute_error;
use crate::episodes::capitalize;
use crate::phrase;
use crate::wording::action_text::{self, ActionForm};

/// How many words of an invalid action are searched for the start of a second action.
const MAX_SEARCHED_WORDS: usize = 40;

/// Splits an attribute at semicolons. An item may be wrapped over several lines.
pub(super) fn split_list(list: &str) -> impl Iterator<Item = String> {
    list.split([';', '；']).map(str::trim).filter(|item| !item.is_empty()).map(|item| item.replace(['\r', '\n'], " "))
}

/// Adds the monitors that `boot` and `add` actions introduce, as they would in the scenario itself.
pub(super) fn introduce_monitors(actions_text: &str, scenario: &mut Scenario) {
    for action in split_list(actions_text).filter(|action| !has_wildcard(action) && !lacks_separator(action)) {
        // `parse_actions` reports any error.
        if let Ok(monitors) = monitors_after(&action, scenario) {
            scenario.monitors = monitors;
        }
    }
}

fn monitors_after(action: &str, scenario: &Scenario) -> Result<Vec<MonSpec>, DocError> {
    let tree = text::parse_for(&statement(action), scenario)?;
    read::extend_monitors(&tree, &scenario.monitors)
}

pub(super) fn statement(action: &str) -> String {
    ["at 0s ", action].concat()
}

/// Returns whether the text reads as two actions.
pub(super) fn lacks_separator(action: &str) -> bool {
    let is_action = |part: &str| text::has_valid_syntax(&statement(part.trim_end_matches(',')));
    let mut spaces = action.match_indices(' ').take(MAX_SEARCHED_WORDS);
    spaces.any(|(index, _)| is_action(&action[..index]) && is_action(&action[index..]))
}

/// Parses actions that are separated by semicolons. They must name their monitors.
pub(super) fn parse_actions(
    attribute_name: &str,
    actions_text: &str,
    scenario: &Scenario,
) -> Result<Vec<Action>, DocError> {
    let mut actions = Vec::new();
    for action in split_list(actions_text) {
        if has_wildcard(&action) {
            return Err(attribute_error(attribute_name, phrase::ClickInLink));
        }
        actions.extend(parse_action(&action, scenario).map_err(|message| attribute_error(attribute_name, message))?);
    }
    Ok(actions)
}

pub(super) fn parse_action(text: &str, scenario: &Scenario) -> Result<Option<Action>, LocalizedText> {
    let change = read_change(&statement(text), scenario).map_err(|error| explain_error(&error, text, scenario))?;
    Ok(change.action().map(|(_, action)| action.clone()))
}

/// Returns the most helpful message for an action that the parser has rejected with `error`.
fn explain_error(error: &DocError, action: &str, scenario: &Scenario) -> LocalizedText {
    if lacks_separator(action) {
        return phrase::FigureNoSeparator.into();
    }
    // A monitor may be unknown because it could not be added.
    if let Err(cause) = monitors_after(action, scenario) {
        return cause.message.clone();
    }
    error.message.clone()
}

/// The text of an action's button, such as "Kill mon.a".
pub fn action_label(action: &Action, scenario: &Scenario, lang: Lang) -> String {
    let name_of = |id: &MonId| scenario.monitors.get(id.index()).map_or("?", |mon| mon.name.as_str());
    capitalize(action_text::describe_action(action, &name_of, ActionForm::Command, lang), lang)
}
