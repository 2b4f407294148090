//! Expands `paxos.leader_init()`, which has no listing, with the texts of its branches.

use monscope_core::mon::branches::Procedure;
use monscope_core::mon::{Branch, Kind, RankSet};

use super::CodeFunction;
use super::interpreter::SENT_TO;
use crate::panels::why;
use crate::panels::why::values::EventValues;

/// Attaches `leader_init` and `collect` to the lines that called them, with the messages that they sent.
pub(super) fn expand(function: &mut CodeFunction, values: &EventValues<'_>) {
    for line in function.lines.iter_mut().filter(|line| line.is_taken) {
        let procedure = match line.branches[..] {
            [Branch::WinElection5] => Some(Procedure::LeaderInit),
            [Branch::LeaderInit3] => Some(Procedure::Collect),
            _ => None,
        };
        if let Some(list) = procedure.and_then(|procedure| why::build_list_of(values, procedure)) {
            line.callee = Some(CodeFunction::from_texts(list));
        }

        let can_send_collect = procedure.is_some() || line.branches == [Branch::Collect6];
        if can_send_collect && let Some(message) = describe_collect(values) {
            line.result.push_str(&message);
        }

        if let Some(callee) = &mut line.callee {
            expand(callee, values);
        }
    }
}

/// Describes the `collect` that the new leader sent, if any: `collect → b c`.
fn describe_collect(values: &EventValues<'_>) -> Option<String> {
    let send = values.transition.steps.iter().find(|step| step.branch == Branch::Collect6)?;
    // The step's only value is the set of receivers.
    let peons = RankSet(send.values[0] as u64);
    let peon_names = values.names.format_ranks(&values.transition.after.monmap, peons);
    Some([Kind::Collect.name(), SENT_TO, &peon_names].concat())
}
