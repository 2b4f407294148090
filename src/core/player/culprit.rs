//! Says what the cluster is doing instead, if a statement about it is false.

use super::Player;
use crate::mon::{MonId, Span};
use crate::scenario::Condition;
use crate::text::{Arg, LocalizedText, phrase};

/// Describes the state that the first failing condition tests or, if they are negated, the first that holds.
pub(crate) fn describe_culprit(conditions: &[Condition], is_negated: bool, player: &Player) -> LocalizedText {
    let culprit = conditions.iter().find(|condition| player.satisfies(condition) == is_negated);
    let description = culprit.and_then(|condition| describe(condition, player));
    description.unwrap_or_else(|| describe_quorum(player))
}

/// Describes the part of the state that a condition tests, unless that is the quorum.
fn describe(condition: &Condition, player: &Player) -> Option<LocalizedText> {
    let world = player.world();
    let now = player.now();
    let number = |value: u32| Arg::from(u64::from(value));
    let about = |keyword, mon| [keyword, " ", name(player, mon)].concat();

    let (subject, value): (String, Arg) = match *condition {
        Condition::State(mon, _) => (about("state", mon), world.monitor(mon).state.name().into()),
        Condition::Lease(mon, _) => {
            let state = world.monitor(mon).lease_state(now).map_or("none", |state| state.name());
            (about("lease", mon), state.into())
        }
        Condition::MonmapEpoch(mon, _) => (about("monmap_epoch", mon), number(world.monitor(mon).monmap.epoch)),
        Condition::LastCommitted(mon, _) => {
            (about("last_committed", mon), world.monitor(mon).store.paxos.last_committed.into())
        }
        Condition::Epoch(_) => {
            let highest_epoch = world.monitors().iter().map(|mon| mon.elector.epoch()).max()?;
            ("epoch".into(), number(highest_epoch))
        }
        Condition::Victories(_) => ("victories".into(), number(world.victories())),
        Condition::Outage(_) => ("outage".into(), seconds(world.longest_outage_by(now)).into()),
        Condition::Unwritable(_) => ("unwritable".into(), seconds(world.longest_unwritable_by(now)).into()),
        Condition::Messages { .. } => ("messages".into(), number(player.count_for(condition))),
        Condition::Elections { .. } | Condition::ElectionsAtLeast { .. } => {
            ("elections".into(), number(player.count_for(condition)))
        }
        Condition::Violation(_) => {
            let property_id = world.violations().first().map_or("none", |(_, property)| property.id());
            ("violation".into(), property_id.into())
        }
        Condition::ClockWarning(_) => {
            let skewed_name = world.clock_warning().first().map_or("none", |skew| name(player, skew.mon));
            ("clock_warning".into(), skewed_name.into())
        }
        Condition::BranchTaken(branch, _) => {
            let phrase =
                if player.satisfies(condition) { phrase::ClaimBranchTaken } else { phrase::ClaimBranchNotTaken };
            return Some(phrase.with("id", branch.id()));
        }
        _ => return None,
    };
    Some(phrase::ClaimValue.with("subject", subject).with("value", value))
}

fn describe_quorum(player: &Player) -> LocalizedText {
    let world = player.world();
    let Some(leader_id) = world.leader() else { return phrase::ClaimNoLeader.into() };

    let leader = world.monitor(leader_id);
    let members: Vec<&str> = world.resolve_ranks(leader, leader.quorum).iter().map(|mon| name(player, mon)).collect();
    let phrase = if world.serving().is_some() { phrase::ClaimQuorum } else { phrase::ClaimBlockedQuorum };
    phrase.with("mon", name(player, leader.id)).with("members", members.join(" "))
}

fn name(player: &Player, mon: MonId) -> &str {
    &player.scenario().monitors[mon.index()].name
}

/// Formats a duration exactly, in the syntax of a scenario.
pub fn seconds(span: Span) -> String {
    let micros = span.as_micros();
    let digits = format!("{}.{:06}", micros / 1_000_000, micros % 1_000_000);
    [digits.trim_end_matches('0').trim_end_matches('.'), "s"].concat()
}
