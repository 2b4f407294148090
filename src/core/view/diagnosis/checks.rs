//! Selects the commands that a diagnosis suggests.

use serde::Serialize;

use super::Case;
use crate::mon::MonId;
use crate::scenario::default_addr;
use crate::shell::{Command, Target};
use crate::text::Phrase;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Check {
    pub text: String,
    pub packages: String,
    pub cephadm: String,
    pub rook: String,
}

/// Keeps the list short in a large cluster: the commands differ only in the name.
const MAX_MONITORS: usize = 4;

/// Tells down from hung from unreachable for each monitor, then shows the follow-up steps for the first one.
pub(super) fn investigate(case: &Case<'_>, unheard: &[MonId]) -> Vec<Check> {
    let triage = [(Phrase::CheckRuns, Command::ServiceStatus), (Phrase::CheckAnswers, Command::MonStatus)];
    let follow_up = [
        (Phrase::CheckPort, Command::TestPort),
        (Phrase::CheckBefore, Command::ReadLog),
        (Phrase::CheckAllowStart, Command::AllowStart),
        (Phrase::CheckStart, Command::Start),
    ];
    [build(case, unheard, &triage), build(case, &unheard[..unheard.len().min(1)], &follow_up)].concat()
}

/// Asks each monitor for its own view, which needs no quorum.
pub(super) fn query(case: &Case<'_>, mons: &[MonId]) -> Vec<Check> {
    build(case, mons, &[(Phrase::CheckSees, Command::MonStatus)])
}

pub(super) fn guard_stop(case: &Case<'_>, mon: MonId) -> Vec<Check> {
    build(case, &[mon], &[(Phrase::CheckQuorum, Command::QuorumStatus), (Phrase::CheckStop, Command::OkToStop)])
}

pub(super) fn target<'a>(case: &'a Case<'_>, mon: MonId) -> Target<'a> {
    let spec = case.spec(mon);
    // The readers fill missing addresses with the defaults, and a command must not name an invented host.
    let may_be_invented = (0..2 * case.scenario.monitors.len()).any(|index| default_addr(index) == spec.addr);
    Target::new(&spec.name, case.scenario.fsid.as_deref(), (!may_be_invented).then_some(&spec.addr))
}

fn build(case: &Case<'_>, mons: &[MonId], steps: &[(Phrase, Command)]) -> Vec<Check> {
    let checks = mons.iter().take(MAX_MONITORS).flat_map(|&mon| {
        let target = target(case, mon);
        steps.iter().map(move |(phrase, command)| Check {
            text: phrase.with("mon", case.name(mon)).text(case.lang),
            packages: command.for_packages(&target),
            cephadm: command.for_cephadm(&target),
            rook: command.for_rook(&target),
        })
    });
    checks.collect()
}
