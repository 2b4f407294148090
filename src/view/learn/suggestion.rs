//! Suggests what to try after a fault of the reader's own: a restart, a partition, and then `quorum exit`.

use std::mem::discriminant;

use monscope_core::mon::MonId;
use monscope_core::player::Player;
use monscope_core::player::episodes::Episode;
use monscope_core::player::episodes::fault::remedies;
use monscope_core::scenario::By;
use monscope_core::sim::Action;
use monscope_core::text::{Lang, Phrase};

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
        return if has_remedy_failed { None } else { with_label(remedies, leader, player, lang) };
    }

    with_label(vec![experiment], leader, player, lang)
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

fn with_label(actions: Vec<Action>, leader: MonId, player: &Player, lang: Lang) -> Option<Suggestion> {
    let about = |phrase: Phrase, mon| phrase.with("mon", phrase::Mon.with("mon", name(player, mon))).text(lang);
    // A beginner cannot read commands such as "partition a | b c" and "quorum enter mon.a".
    let label = match actions[..] {
        [Action::Partition { .. }] => about(phrase::SuggestPartition, leader),
        [Action::QuorumExit(mon)] => about(phrase::SuggestExit, mon),
        [Action::QuorumEnter(mon)] => about(phrase::SuggestEnter, mon),
        _ => commands_label(&actions, player, lang)?,
    };
    Some(Suggestion { actions, label })
}
