//! Parses and labels the actions, such as killing a monitor, that a reader can trigger in an embedded figure.

use crate::mon::MonId;
use crate::player::Player;
use crate::scenario::{Action, DocError, Scenario, read_change};
use crate::text::Lang;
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
    let mut label = verdict::action(action, &name_of, Telling::Command, lang);
    if let Some(first_letter) = label.get_mut(..1).filter(|_| lang == Lang::En) {
        first_letter.make_ascii_uppercase();
    }
    label
}

/// Whether the cluster is already in the state that `action` would put it in, or the monitor cannot perform it.
pub fn is_redundant(action: &Action, player: &Player) -> bool {
    let world = player.world();
    let is_up = |mon: &MonId| world.process(*mon).up;
    let is_paused = |mon: &MonId| world.process(*mon).paused_by.is_some();
    let build_scene = || crate::view::Source::scene(player);
    let is_participating = |mon: &MonId| build_scene().mon(*mon).is_some_and(|mon| mon.participating);
    match action {
        Action::Kill(mons) | Action::KillHost(mons) | Action::Terminate(mons) => !mons.iter().any(is_up),
        Action::Pause(mons) => mons.iter().all(|mon| !is_up(mon) || is_paused(mon)),
        Action::Resume(mons) => !mons.iter().any(is_paused),
        Action::QuorumExit(mon) => !is_up(mon) || !is_participating(mon),
        Action::QuorumEnter(mon) => !is_up(mon) || is_participating(mon),
        Action::Partition { groups, .. } => world.partition() == groups,
        Action::Heal(None) => {
            let scene = build_scene();
            scene.cuts.is_empty() && scene.filters.is_empty() && scene.groups.is_empty()
        }
        _ => false,
    }
}
