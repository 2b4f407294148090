//! The timeline's row of episodes: the recent ones, the current one, and those that the script has scheduled.

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::player::episodes::{Episode, Episodes, RECENT_EPISODES};
use monscope_core::scenario::Scripted;
use monscope_core::sim::Action;
use monscope_core::text::{Lang, LocalizedText};

use crate::phrase;
use crate::wording::names::Names;

/// The maximum number of scheduled episodes in the row.
const MAX_SCHEDULED: usize = 12;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChipKind {
    Past,
    Current,
    Scheduled,
    /// An author's note, which does not begin an episode.
    Note,
}

/// One button in the row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EpisodeChip {
    pub at: Time,
    pub kind: ChipKind,
    pub label: String,
}

pub fn episode_chips(episodes: &Episodes, player: &Player, has_notes: bool, lang: Lang) -> Vec<EpisodeChip> {
    let names = Names { player, lang };
    let chip = |at, kind, label: LocalizedText| EpisodeChip { at, kind, label: label.text(lang) };

    let recent = episodes.started(player).rev().take(RECENT_EPISODES + 1).rev();
    let mut chips: Vec<_> =
        recent.map(|episode| chip(episode.start, ChipKind::Past, names.chip_label(&episode))).collect();
    if let Some(current) = chips.last_mut() {
        current.kind = ChipKind::Current;
    }
    let omits_episodes = episodes.started(player).len() > chips.len();
    if omits_episodes {
        chips.insert(0, chip(Time::ZERO, ChipKind::Past, phrase::EpisodeStart.into()));
    }

    for (actions, is_periodic) in episodes.scheduled(player).take(MAX_SCHEDULED) {
        let at = actions[0].at;
        let label = names.actions_label(at, actions, is_periodic);
        chips.push(chip(at, ChipKind::Scheduled, phrase::EpisodeChipScheduled.with("episode", label)));
    }

    if has_notes {
        for at in player.steps() {
            let label = phrase::EpisodeChipNote.with("at", lang.span_whole(at.since(Time::ZERO)));
            let index = chips.partition_point(|chip| chip.at <= at);
            chips.insert(index, chip(at, ChipKind::Note, label));
        }
    }
    chips
}

impl Names<'_> {
    fn chip_label(&self, episode: &Episode<'_>) -> LocalizedText {
        let label = self.actions_label(episode.start, episode.actions, episode.is_periodic);
        let Some(conclusion) = episode.conclusion else { return label };

        let is_normal_startup = episode.start == Time::ZERO && !conclusion.outcome().is_stuck();
        if is_normal_startup {
            return label;
        }
        match self.conclusion_label(conclusion) {
            Some(result) => phrase::EpisodeChipResult.with("episode", label).with("result", result),
            None => label,
        }
    }

    fn actions_label(&self, at: Time, actions: &[Scripted], is_periodic: bool) -> LocalizedText {
        let last_at = match actions.last() {
            Some(last) if !is_periodic => last.at,
            _ => at,
        };
        let mut times = [at, last_at].map(|at| self.lang.span_whole(at.since(Time::ZERO))).to_vec();
        times.dedup();
        let label = phrase::EpisodeChip.with("at", times.join("–"));

        let commands = self.scripted_commands(actions, is_periodic);
        match actions {
            [] => label.with("actions", phrase::EpisodeUnpromptedShort),
            [Scripted { at: Time::ZERO, action: Action::Boot(_), .. }] => phrase::EpisodeStart.into(),
            _ if is_periodic => label.with("actions", phrase::EpisodePeriodicShort.with("actions", commands)),
            _ => label.with("actions", commands),
        }
    }
}
