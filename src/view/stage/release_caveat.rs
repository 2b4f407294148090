//! Points out results that depend on the Ceph release.
//!
//! These are not scenario warnings: the scenario is correct, and only its run shows whether the release matters.

use monscope_core::mon::{Edition, MonId, Strategy, Time};
use monscope_core::player::Player;
use monscope_core::scenario::{Scenario, connectivity_caveat};
use monscope_core::sim::Action;
use monscope_core::text::{Lang, Phrase};

use crate::panels::inspect::mon_down::time_added;
use crate::phrase;
use crate::wording::names::Names;

/// Returns a sentence if the latest election, or its winner, could be different in another version of Ceph.
pub fn release_caveat(player: &Player, lang: Lang) -> Option<String> {
    if player.outage_causes().next_back().is_some_and(|cause| is_clock_jump(player, cause)) {
        return Some(lang.owned(phrase::CaveatClockJump));
    }
    if is_elected_by_scores(player) {
        return connectivity_caveat(player.scenario().oldest_release()).map(|caveat| lang.owned(caveat));
    }
    let leader = leader_by_address(player)?;
    Some(phrase::CaveatRankByAddress.with("mon", Names { player, lang }.mon(leader)).text(lang))
}

/// Returns the caveat for a search result in which a clock jump causes an election by `until`.
pub fn clock_jump_caveat(scenario: &Scenario, until: Time) -> Option<Phrase> {
    let changes_clock = scenario.script.iter().any(|entry| matches!(entry.action, Action::Clock { .. }));
    if !changes_clock {
        return None;
    }

    let mut player = Player::new(scenario.clone());
    player.advance_to(until);
    player.outage_causes().any(|cause| is_clock_jump(&player, cause)).then_some(phrase::CaveatClockJump)
}

/// Whether `action` sets the clock of a monitor whose timers move with it, as they do before Quincy.
fn is_clock_jump(player: &Player, action: Option<&Action>) -> bool {
    matches!(action, Some(Action::Clock { mon, .. }) if player.world().monitor(*mon).has_wall_clock_timers())
}

/// Whether the `connectivity` strategy elected the current leader after a link failed.
fn is_elected_by_scores(player: &Player) -> bool {
    let world = player.world();
    let latest_cause = player.outage_causes().next_back().flatten();
    matches!(latest_cause, Some(Action::Cut { .. } | Action::Partition { .. }))
        && world.serving().is_some_and(|leader| world.monitor(leader).monmap.rules.strategy == Strategy::Connectivity)
}

/// Returns the leader if Luminous ranked it ahead of a peon that was added to the monmap earlier.
fn leader_by_address(player: &Player) -> Option<MonId> {
    let world = player.world();
    let leader = world.monitor(world.serving()?);
    // Every release ranks the members of a cluster's first monmap by address.
    let first_monmap_epoch = player.scenario().monmap_epoch.max(1);
    if leader.edition != Edition::Luminous || leader.monmap.epoch <= first_monmap_epoch {
        return None;
    }

    let leader_added_at = time_added(player, leader.id)?;
    // A monitor that the script never added has been a member from the start.
    let was_added_earlier = |mon| time_added(player, mon).is_none_or(|added_at| added_at < leader_added_at);
    let mut members = leader.quorum.iter().filter_map(|rank| world.owner(leader.monmap.addr(rank)?));
    members.any(was_added_earlier).then_some(leader.id)
}
