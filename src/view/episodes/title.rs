//! Describes the actions of an episode or a repair.

use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::{Episode, Episodes};
use monscope_core::scenario::Scripted;
use monscope_core::sim::Action;
use monscope_core::text::Lang;

use super::{MAX_LISTED_ITEMS, abbreviate, capitalize};
use crate::phrase;
use crate::wording::action_text::{ActionForm, describe_action};
use crate::wording::names::{Names, name};

/// The number of folded repetitions that are searched for distinct actions.
const MAX_REPETITIONS_READ: usize = 64;

/// A title gives the time of an action that comes at least this much later.
const MIN_STATED_DELAY: Span = Span::from_secs(1);

impl Names<'_> {
    pub(super) fn episode_title(&self, episode: &Episode<'_>) -> String {
        let lang = self.lang;
        if episode.is_periodic {
            return phrase::EpisodePeriodic.with("actions", self.scripted_commands(episode.actions, true)).text(lang);
        }

        let mut entries = episode.actions.to_vec();
        entries.dedup_by(|next, previous| {
            let is_simultaneous = next.at.since(previous.at) < MIN_STATED_DELAY;
            next.by == previous.by && is_simultaneous && merge(&mut previous.action, &next.action)
        });

        let clauses = entries.iter().map(|entry| self.title_clause(entry, episode.start)).collect();
        let title = self.join(clauses).unwrap_or_else(|| lang.owned(phrase::EpisodeUnprompted));
        capitalize(title, lang)
    }

    fn title_clause(&self, entry: &Scripted, episode_start: Time) -> String {
        let clause = self.describe_scripted(entry);
        if entry.at.since(episode_start) < MIN_STATED_DELAY {
            return clause;
        }

        let at = self.lang.span_whole(entry.at.since(Time::ZERO));
        phrase::EpisodeLaterAction.with("action", clause).with("at", at).text(self.lang)
    }

    /// Lists actions as commands. Periodic actions are listed once each.
    pub(super) fn scripted_commands(&self, entries: &[Scripted], is_periodic: bool) -> String {
        let max_count = if is_periodic { MAX_REPETITIONS_READ } else { usize::MAX };
        let mut actions = Vec::new();
        for entry in entries.iter().take(max_count) {
            if !is_periodic || !actions.contains(&entry.action) {
                actions.push(entry.action.clone());
            }
        }
        actions.dedup_by(|next, previous| merge(previous, next));

        self.join(actions.iter().map(|action| self.command(action)).collect()).unwrap_or_default()
    }

    pub(super) fn command(&self, command: &Action) -> String {
        describe_action(command, &|mon| name(self.player, *mon), ActionForm::Command, self.lang)
    }

    /// Joins actions with semicolons, because each can contain a list of monitors.
    fn join(&self, actions: Vec<String>) -> Option<String> {
        let join = |first, second| phrase::EpisodeActions.with("first", first).with("second", second).text(self.lang);
        abbreviate(actions, MAX_LISTED_ITEMS, phrase::EpisodeMore, self.lang).into_iter().reduce(join)
    }
}

/// Describes the repair as a command, such as "Heal a–b; restart mon.c".
pub fn repair_label(episodes: &Episodes, player: &Player, lang: Lang) -> Option<String> {
    commands_label(episodes.repair(player), player, lang)
}

/// Describes actions as one command. Returns `None` if there are none.
pub(crate) fn commands_label(actions: &[Action], player: &Player, lang: Lang) -> Option<String> {
    let mut actions = actions.to_vec();
    actions.dedup_by(|next, previous| merge(previous, next));

    let names = Names { player, lang };
    let commands = actions.iter().map(|action| match action {
        Action::Loss { .. } => lang.owned(phrase::EpisodeStopLoss),
        Action::Latency { .. } => phrase::EpisodeSet.with("setting", names.command(action)).text(lang),
        _ => names.command(action),
    });
    names.join(commands.collect()).map(|label| capitalize(label, lang))
}

/// Adds the monitors of `next` to `action` if both do the same to different monitors. Returns whether it did.
fn merge(action: &mut Action, next: &Action) -> bool {
    match (action, next) {
        (Action::Kill(mons), Action::Kill(more))
        | (Action::Restart(mons), Action::Restart(more))
        | (Action::Pause(mons), Action::Pause(more))
        | (Action::Resume(mons), Action::Resume(more))
            if !more.iter().any(|mon| mons.contains(mon)) =>
        {
            mons.extend(more);
            true
        }
        _ => false,
    }
}
