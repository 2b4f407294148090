//! Formats ranks and sets of monitors as names.

use monscope_core::mon::monmap::MonMap;
use monscope_core::mon::{MonId, Rank, RankSet};
use monscope_core::player::Player;
use monscope_core::scenario::{By, Scripted};
use monscope_core::sim::{Action, Event};
use monscope_core::text::Lang;

use crate::phrase;
use crate::wording::action_text::{ActionForm, describe_action};

/// Returns a monitor's name without the `mon.` prefix, or `?` if the scenario has no such monitor.
pub(crate) fn name(player: &Player, mon: MonId) -> &str {
    let spec = player.scenario().monitors.get(mon.index());
    spec.map_or("?", |spec| spec.name.as_str())
}

/// Formats the monitors and actions of one run for display.
#[derive(Clone, Copy, Debug)]
pub struct Names<'a> {
    pub player: &'a Player,
    pub lang: Lang,
}

impl Names<'_> {
    pub fn mon(&self, mon: MonId) -> String {
        let name = name(self.player, mon);
        phrase::Mon.with("mon", name).text(self.lang)
    }

    /// Returns the full name of the monitor that has `rank` in `map`.
    pub(crate) fn rank(&self, map: &MonMap, rank: Rank) -> Option<String> {
        let mon = self.player.world().owner(map.addr(rank)?)?;
        Some(self.mon(mon))
    }

    /// Formats the names of the monitors with these ranks in `map`, without the `mon.` prefix: `b c d e`.
    pub(crate) fn format_ranks(&self, map: &MonMap, ranks: RankSet) -> String {
        let mon_with_rank = |rank| self.player.world().owner(map.addr(rank)?);
        self.join_short_names(ranks.iter().map(mon_with_rank))
    }

    /// Formats the quorum of a victory event as names, using the ranks that applied at that time.
    pub(crate) fn format_quorum(&self, victory: &Event) -> String {
        let can_change_ranks = |entry: &Scripted| matches!(entry.action, Action::Add(_) | Action::Remove(_));
        let scenario = self.player.scenario();
        if scenario.is_new() || self.player.script().iter().any(can_change_ranks) {
            // Looking up the winner's monmap replays part of the run, so do it only if ranks can have changed.
            let winner_snapshot = victory.cause.and_then(|cause| self.player.replay_event(cause));
            return match winner_snapshot {
                Some(winner_snapshot) => self.format_ranks(&winner_snapshot.after.monmap, victory.quorum),
                None => self.join_short_names(victory.quorum.iter().map(|_| None)),
            };
        }

        let mons_by_rank = scenario.by_rank();
        self.join_short_names(victory.quorum.iter().map(|rank| mons_by_rank.get(rank.index()).copied()))
    }

    pub(crate) fn join_short_names(&self, mons: impl Iterator<Item = Option<MonId>>) -> String {
        mons.map(|mon| mon.map_or("?", |mon| name(self.player, mon))).collect::<Vec<_>>().join(" ")
    }

    /// Returns the full name of the monitor with this index, such as `mon.a` for 0.
    pub(crate) fn name(&self, name: i64) -> String {
        u8::try_from(name).map_or_else(|_| String::new(), |mon_index| self.mon(MonId(mon_index)))
    }

    /// Describes the action behind an event as a clause: `you killed mon.a`.
    pub(crate) fn describe_action_event(&self, event: &Event) -> String {
        let script_entry = self.player.action(event);
        script_entry.map_or_else(String::new, |script_entry| self.describe_scripted(script_entry))
    }

    /// Describes a script entry in the past tense: `you killed mon.a`.
    pub(crate) fn describe_scripted(&self, script_entry: &Scripted) -> String {
        let actor = self.lang.text(match script_entry.by {
            By::User => phrase::WhoYou,
            By::Author => phrase::WhoScript,
        });
        let name_of = |id: &MonId| name(self.player, *id);
        describe_action(&script_entry.action, &name_of, ActionForm::Past { who: actor }, self.lang)
    }
}
