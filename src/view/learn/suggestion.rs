//! Suggests what to try after a fault of the reader's own: a restart, a partition, and then `quorum exit`.

use std::mem::discriminant;

use monscope_core::mon::MonId;
use monscope_core::player::Player;
use monscope_core::player::episodes::Episode;
use monscope_core::player::episodes::fault::remedies;
use monscope_core::scenario::By;
use monscope_core::sim::Action;
use monscope_core::text::Lang;

use crate::episodes::commands_label;
use crate::phrase;
use crate::stage::menu::cut_off;
use crate::wording::names::name;

#[derive(Clone, Debug, PartialEq)]
pub struct Suggestion {
    pub actions: Vec<Action>,
    pub label: String,
}

/// Returns what to try after `episode`, which is the current one. Returns `None` if it has not ended in a quorum, or
/// if the reader has tried everything.
pub fn suggest(episode: &Episode<'_>, player: &Player, lang: Lang) -> Option<Suggestion> {
    let leader = episode.conclusion?.quorum()?.leader;
    let experiment = untried_experiment(leader, player)?;

    // Each experiment starts from a healthy cluster, so that its result has one cause.
    let remedies = remedies(player.world());
    if !remedies.is_empty() {
        let has_remedy_failed = episode.actions.iter().any(|entry| remedies.contains(&entry.action));
        return if has_remedy_failed { None } else { as_commands(remedies, player, lang) };
    }

    if let Action::Partition { .. } = experiment {
        // The command, "partition a | b c", would need explaining.
        let label = phrase::SuggestPartition.with("mon", phrase::Mon.with("mon", name(player, leader))).text(lang);
        return Some(Suggestion { actions: vec![experiment], label });
    }
    as_commands(vec![experiment], player, lang)
}

fn untried_experiment(leader: MonId, player: &Player) -> Option<Action> {
    let is_tried = |action: &Action| {
        let mut user_entries = player.script().iter().filter(|entry| entry.by == By::User);
        user_entries.any(|entry| discriminant(&entry.action) == discriminant(action))
    };

    let mut experiments = vec![Action::Restart(vec![leader])];
    experiments.extend(cut_off(player, &[leader]));
    experiments.push(Action::QuorumExit(leader));
    experiments.into_iter().find(|action| !is_tried(action))
}

fn as_commands(actions: Vec<Action>, player: &Player, lang: Lang) -> Option<Suggestion> {
    let label = commands_label(&actions, player, lang)?;
    Some(Suggestion { actions, label })
}
