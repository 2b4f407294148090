//! Detects election settings that leave too few monitors that are allowed to lead.

use monscope_core::mon::State;

use super::Confidence::Observed;
use super::steps::{QUERY_PEERS, READ_LOG, START_IF_DOWN, StepScope, step};
use super::{Context, Detection, Detector, FindingRole, Rule, Severity};
use crate::evidence::logs::Kind;
use crate::findings::Cause;
use crate::findings::cluster::Cluster;
use crate::findings::wording::join_names;
use crate::phrase;
use crate::shell::Command::MonDump;

pub(super) const RULES: &[Rule] = &[
    Rule::new(
        Cause::NoEligibleLeader,
        phrase::NoEligibleLeader,
        Detector::Cluster(detect_no_eligible_leader),
        &[QUERY_PEERS, START_IF_DOWN.with_scope(StepScope::Peers)],
    )
    .explains(&[Kind::NoMajority, Kind::Outside])
    .with_likely_cause(phrase::NoEligibleLeaderLikely),
    Rule::new(
        Cause::OneEligibleLeader,
        phrase::OneLeader,
        Detector::Cluster(|context| Vec::from_iter(detect_one_eligible_leader(context.cluster))),
        &[step(phrase::StepOneLeader, &[MonDump])],
    )
    .with_likely_cause(phrase::OneLeaderLikely)
    .severity(Severity::Warning)
    .role(FindingRole::Remark),
];

/// Detects a running majority that cannot form a quorum, because it has only disallowed leaders.
fn detect_no_eligible_leader<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let Some((setting, disallowed)) = cluster.disallowed_leaders() else { return Vec::new() };
    let members = cluster.monitors.iter().filter(|monitor| cluster.is_member(monitor.name) == Some(true));
    let (ineligible, eligible): (Vec<_>, Vec<_>) =
        members.partition(|monitor| disallowed.iter().any(|name| name == monitor.name));

    let mut running_disallowed = Vec::new();
    let mut evidence = Vec::new();
    for monitor in &ineligible {
        if let Some((state_evidence, _)) = monitor.out_of_quorum_state() {
            running_disallowed.push(monitor.name);
            evidence.push(state_evidence);
        }
    }
    let is_majority = 2 * running_disallowed.len() > ineligible.len() + eligible.len();
    let is_eligible_leader_electing =
        eligible.iter().any(|monitor| matches!(monitor.out_of_quorum_state(), Some((_, State::Electing))));
    if !is_majority || is_eligible_leader_electing || cluster.has_quorum() {
        return Vec::new();
    }

    // A monitor that is known to be running or faulty needs other steps than a start.
    let peers: Vec<&str> = eligible
        .iter()
        .filter(|monitor| !context.is_explained(monitor.name) && monitor.out_of_quorum_state().is_none())
        .map(|monitor| monitor.name)
        .collect();
    let eligible_names: Vec<&str> = eligible.iter().map(|monitor| monitor.name).collect();
    let detection = Detection::new(running_disallowed, Observed, evidence)
        .with_evidence([setting])
        .with("allowed", join_names(&eligible_names, phrase::ListOr));
    vec![if peers.is_empty() { detection.with_steps(&[READ_LOG]) } else { detection.with_peers(peers) }]
}

fn detect_one_eligible_leader<'a>(cluster: &Cluster<'a>) -> Option<Detection<'a>> {
    let quorum = cluster.shown_quorum()?;
    let (setting, disallowed) = cluster.disallowed_leaders()?;
    let eligible_leaders = cluster.eligible_leaders(quorum);
    // If the quorum has no spare member, any failure ends it, whichever monitors may lead.
    let tolerates_one_failure = 2 * quorum.members.len().saturating_sub(1) > quorum.size?;
    if eligible_leaders.len() != 1 || !tolerates_one_failure {
        return None;
    }

    let allowed_count = cluster.monmap?.members.iter().filter(|member| !disallowed.contains(&member.name)).count();
    let title = if allowed_count > 1 { phrase::OneLeaderInQuorum } else { phrase::OneLeader };
    Some(Detection::new(eligible_leaders, Observed, vec![setting]).with_title(title))
}
