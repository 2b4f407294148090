//! Expands `paxos.leader_init()`, which has no listing, with the texts of its branches.

use super::CodeFunction;
use super::interpreter::SENT_TO;
use crate::mon::branches::Procedure;
use crate::mon::{Branch, Kind, RankSet};
use crate::view::why::{self, values::EventValues};

/// Attaches `leader_init` and `collect` to the lines that called them, with the messages that they sent.
pub(super) fn expand(function: &mut CodeFunction, values: &EventValues<'_>) {
    let (names, leader) = (values.names, &values.transition.after);
    for line in function.lines.iter_mut().filter(|line| line.is_taken) {
        let procedure = match line.branches[..] {
            [Branch::WinElection5] => Some(Procedure::LeaderInit),
            [Branch::LeaderInit3] => Some(Procedure::Collect),
            _ => None,
        };
        if let Some(list) = procedure.and_then(|procedure| why::build_list_of(values, procedure)) {
            line.callee = Some(CodeFunction::from_texts(list));
        }
        if procedure.is_some() || line.branches == [Branch::Collect6] {
            let send = values.transition.steps.iter().find(|step| step.branch == Branch::Collect6);
            let peons = send.map(|step| names.format_ranks(&leader.monmap, RankSet(step.values[0] as u64)));
            line.result.extend(peons.map(|peons| [Kind::Collect.name(), SENT_TO, &peons].concat()));
        }
        if let Some(callee) = &mut line.callee {
            expand(callee, values);
        }
    }
}
