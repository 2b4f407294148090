//! Parses and labels the actions, such as killing a monitor, that a reader can trigger in an embedded figure.

use crate::mon::MonId;
use crate::scenario::{Action, DocError, Scenario, read_change};
use crate::text::Lang;
use crate::view::episodes::capitalize;
use crate::view::verdict::{self, Telling};

/// Parses actions that are separated by semicolons.
pub(super) fn parse_actions(
    attribute_name: &str,
    actions_text: &str,
    scenario: &Scenario,
) -> Result<Vec<Action>, DocError> {
    let mut actions = Vec::new();
    for text in actions_text.split([';', '；']).filter(|text| !text.trim().is_empty()) {
        let change = read_change(&["at 0s ", text].concat(), scenario);
        let change = change.map_err(|error| error.with_path(attribute_name.to_owned()))?;
        actions.extend(change.action().map(|(_, action)| action.clone()));
    }
    Ok(actions)
}

/// The text of an action's button, such as "Kill mon.a".
pub fn action_label(action: &Action, scenario: &Scenario, lang: Lang) -> String {
    let name_of = |id: &MonId| scenario.monitors.get(id.index()).map_or("?", |mon| mon.name.as_str());
    capitalize(verdict::action(action, &name_of, Telling::Command, lang), lang)
}
