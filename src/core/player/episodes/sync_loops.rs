//! Finds the monitors that keep synchronizing, and so never join the quorum.

use super::conclusion::add_to_group;
use super::forecast::longest_timeout;
use crate::mon::{MonId, State};
use crate::sim::{EventId, MonSet, SyncSetback, World};

/// Returns the monitors that are in a loop of syncs, grouped by its reason.
pub fn sync_loops(world: &World) -> Vec<(SyncSetback, MonSet)> {
    let mut groups = Vec::new();
    for mon in world.by_addr().filter(|mon| loop_event(world, *mon).is_some()) {
        add_to_group(&mut groups, world.process(mon).syncs.setback, mon);
    }
    groups
}

/// Returns the event by which all of those loops were evident, or 0 if there are none.
pub(super) fn sync_loops_evident_at(world: &World) -> u32 {
    world.by_addr().filter_map(|mon| loop_event(world, mon)).map(EventId::get).max().unwrap_or(0)
}

/// Returns whether a monitor is synchronizing, and it is too early to tell whether it will catch up.
pub(super) fn has_undecided_sync(world: &World) -> bool {
    world.by_addr().any(|mon| is_synchronizing(world, mon) && world.process(mon).syncs.loop_event.is_none())
}

fn loop_event(world: &World, mon: MonId) -> Option<EventId> {
    let event = world.process(mon).syncs.loop_event?;
    (is_synchronizing(world, mon) && can_loop_continue(world, mon)).then_some(event)
}

/// Returns false if a later fault has removed the reason for the loop, although the last sync has yet to time out.
fn can_loop_continue(world: &World, mon: MonId) -> bool {
    let is_reachable = |peer: MonId| peer != mon && world.is_running(peer) && !world.has_cut_between(mon, peer);
    match world.process(mon).syncs.setback {
        SyncSetback::Timeout => world.by_addr().any(is_reachable),
        // These need a quorum that commits updates.
        SyncSetback::Drift | SyncSetback::Trimmed | SyncSetback::Interrupted => {
            world.serving().is_some_and(is_reachable)
        }
    }
}

/// Returns whether a monitor is in a sync, or is probing between two.
fn is_synchronizing(world: &World, mon: MonId) -> bool {
    if !world.is_running(mon) {
        return false;
    }
    if world.monitor(mon).state == State::Synchronizing {
        return true;
    }
    world.process(mon).syncs.last_active.is_some_and(|at| world.now().since(at) <= longest_timeout(world))
}
