//! Rules for members of a quorum whose own evidence suggests that they have left it.

use monscope_core::mon::State;
use monscope_core::text::Phrase;

use super::Confidence::Observed;
use super::steps::{GET_CURRENT_STATUS, step};
use super::{Context, Detection, Detector, Rule};
use crate::evidence::detail::Detail;
use crate::evidence::logs::Kind;
use crate::findings::Cause;
use crate::findings::monitor::Monitor;
use crate::shell::Command::MonStatus;

pub(super) const RULES: &[Rule] = &[Rule::warning(
    Cause::LogEndsOutOfQuorum,
    Phrase::LogEndsInState,
    Detector::Monitor(detect_final_absence),
    &[step(Phrase::StepAsk, &[MonStatus]), GET_CURRENT_STATUS],
)
.explains(&[Kind::Outside, Kind::NoMajority])
.with_likely_cause(Phrase::LogEndsOutOfQuorumLikely)];

/// Whether the monitor may be in a quorum that the input shows, and no earlier rule has found that it is not.
fn is_presumed_member(context: &Context<'_, '_>, monitor: &Monitor<'_>) -> bool {
    context.cluster.has_quorum() && monitor.in_quorum != Some(false) && !context.is_explained(monitor.name)
}

fn detect_final_absence<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let observations = context.cluster.observations;
    let (line, state) = monitor.final_absence(observations)?;
    let is_unresolved = monitor.failures.iter().any(|failure| std::ptr::eq(failure.evidence, line));
    if !is_unresolved || !is_presumed_member(context, monitor) {
        return None;
    }

    let detection = Detection::for_monitor(monitor, Observed, vec![line])?.with("state", state.name());
    if state != State::Electing {
        return Some(detection);
    }

    let has_repeated = line.has_detail(&Detail::RepeatedRound);
    let title = if has_repeated { Phrase::LogEndsInRepeatedRounds } else { Phrase::LogEndsInLongElection };
    Some(detection.with_title(title).with_evidence(monitor.long_election(line, observations)))
}
