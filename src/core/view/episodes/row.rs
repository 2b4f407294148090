//! The timeline's row of episodes: the recent ones, the current one, and those that the script has scheduled.

use crate::mon::{Span, Time};
use crate::player::Player;
use crate::player::episodes::{Episode, Episodes, RECENT_EPISODES};
use crate::scenario::{Action, Scripted};
use crate::view::inspect::fields::Names;
use crate::view::wording::{Lang, Phrase, Said};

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

impl Episodes {
    pub fn row(&self, player: &Player, has_notes: bool, lang: Lang) -> Vec<EpisodeChip> {
        let names = Names { player, lang };
        let chip = |at, kind, label: Said| EpisodeChip { at, kind, label: label.text(lang) };
        let recent = self.begun(player).rev().take(RECENT_EPISODES + 1).rev();
        let mut chips: Vec<_> = recent.map(|it| chip(it.start, ChipKind::Past, names.chip_label(&it))).collect();
        if let Some(current) = chips.last_mut() {
            current.kind = ChipKind::Current;
        }
        if self.begun(player).len() > chips.len() {
            chips.insert(0, chip(Time::ZERO, ChipKind::Past, Phrase::EpisodeStart.into()));
        }
        for (actions, is_periodic) in self.scheduled(player).take(MAX_SCHEDULED) {
            let label = names.actions_label(actions[0].at, actions, is_periodic);
            chips.push(chip(actions[0].at, ChipKind::Scheduled, Phrase::EpisodeChipScheduled.with("episode", label)));
        }
        for at in player.steps().filter(|_| has_notes) {
            let label = Phrase::EpisodeChipNote.with("at", lang.span_whole(Span(at.0)));
            chips.insert(chips.partition_point(|chip| chip.at <= at), chip(at, ChipKind::Note, label));
        }
        chips
    }
}

impl Names<'_> {
    fn chip_label(&self, episode: &Episode<'_>) -> Said {
        let label = self.actions_label(episode.start, episode.actions, episode.is_periodic);
        let conclusion = episode.conclusion.filter(|it| episode.start > Time::ZERO || it.outcome().is_stuck());
        let Some(result) = conclusion.and_then(|it| self.conclusion_label(it)) else { return label };
        Phrase::EpisodeChipResult.with("episode", label).with("result", result)
    }

    fn actions_label(&self, at: Time, actions: &[Scripted], is_periodic: bool) -> Said {
        let last_at = actions.last().filter(|_| !is_periodic).map_or(at, |entry| entry.at);
        let mut times = [at, last_at].map(|at| self.lang.span_whole(Span(at.0))).to_vec();
        times.dedup();
        let label = Phrase::EpisodeChip.with("at", times.join("–"));
        let commands = self.scripted_commands(actions, is_periodic);
        match actions {
            [] => label.with("actions", Phrase::EpisodeUnpromptedShort),
            [Scripted { at: Time::ZERO, action: Action::Boot(_), .. }] => Phrase::EpisodeStart.into(),
            _ if is_periodic => label.with("actions", Phrase::EpisodePeriodicShort.with("actions", commands)),
            _ => label.with("actions", commands),
        }
    }
}
