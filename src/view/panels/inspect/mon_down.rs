//! The grace periods of the `MON_DOWN` health check, as in Ceph's `HealthMonitor::check_for_mon_down`.

use monscope_core::mon::{Edition, MonId, Monitor, Release, Span, Time};
use monscope_core::player::Player;
use monscope_core::sim::Action;

/// How long `MON_DOWN` is suppressed after the cluster is created (the default `mon_down_mkfs_grace`).
const MKFS_GRACE: Span = Span::from_secs(60);
/// How long `MON_DOWN` is suppressed after the leader starts (the default `mon_down_uptime_grace`).
const UPTIME_GRACE: Span = Span::from_secs(60);
/// How long `MON_DOWN` is suppressed for a newly added monitor (the default `mon_down_added_grace`).
const ADDED_GRACE: Span = Span::from_secs(180);

/// Returns whether a grace period keeps the leader of `member`'s quorum from reporting `absent_mon` as down.
pub(super) fn is_in_grace_period(player: &Player, member: &Monitor, absent_mon: MonId) -> bool {
    let world = player.world();
    let leader_id = member.leader.and_then(|rank| world.owner(member.monmap.addr(rank)?));
    let leader = leader_id.map_or(member, |leader| world.monitor(leader));
    if leader.edition != Edition::Modern {
        return false;
    }

    let cluster_created_at = player.scenario().is_new().then_some(Time::ZERO);
    let grace_periods = [
        (Release::PACIFIC, cluster_created_at, MKFS_GRACE),
        (Release::REEF, Some(leader.started), UPTIME_GRACE),
        (Release::TENTACLE, time_added(player, absent_mon).or(cluster_created_at), ADDED_GRACE),
    ];
    grace_periods.into_iter().any(|(first_release, start, duration)| {
        leader.settings.release >= first_release && start.is_some_and(|start| player.now() <= start + duration)
    })
}

/// Returns the time at which the script last added `mon` to the monmap, or `None` if it never did.
pub(crate) fn time_added(player: &Player, mon: MonId) -> Option<Time> {
    let mut is_member = player.scenario().monitors.get(mon.index())?.is_member;
    let mut added_at = None;
    for entry in &player.script()[..player.applied_action_count()] {
        let is_join_action = match &entry.action {
            Action::Add(added_mon) => *added_mon == mon,
            Action::Boot(mons) | Action::Wipe(mons) => mons.contains(&mon),
            _ => false,
        };
        if is_join_action && !is_member {
            is_member = true;
            added_at = Some(entry.at);
        }
        if entry.action == Action::Remove(mon) {
            is_member = false;
        }
    }
    added_at
}
