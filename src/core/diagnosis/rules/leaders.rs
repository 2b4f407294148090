//! Detects election settings that allow only one quorum member to be the leader.

use super::Confidence::Observed;
use super::steps::step;
use super::{Context, Detection, Detector, FindingRole, Rule, Severity};
use crate::diagnosis::Cause;
use crate::shell::Command::MonDump;
use crate::text::Phrase;

pub(super) const RULES: &[Rule] = &[Rule::new(
    Cause::OneEligibleLeader,
    Phrase::OneLeader,
    Detector::Cluster(detect_one_eligible_leader),
    &[step(Phrase::StepOneLeader, &[MonDump])],
)
.with_likely_cause(Phrase::OneLeaderLikely)
.severity(Severity::Warning)
.role(FindingRole::Remark)];

fn detect_one_eligible_leader<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let quorum = cluster.quorum().filter(|quorum| cluster.has_quorum() && quorum.members.len() > 1);
    let detect = |quorum| {
        let eligible_leaders = cluster.eligible_leaders(quorum);
        let tolerates_one_failure = 2 * (quorum.members.len() - 1) > quorum.size?;
        let (setting_evidence, disallowed_leaders) = cluster.disallowed_leaders()?;
        let allowed_count =
            cluster.monmap?.members.iter().filter(|member| !disallowed_leaders.contains(&member.name)).count();
        let title = if allowed_count > 1 { Phrase::OneLeaderInQuorum } else { Phrase::OneLeader };
        (eligible_leaders.len() == 1 && tolerates_one_failure)
            .then(|| Detection::new(eligible_leaders, Observed, vec![setting_evidence]).with_title(title))
    };
    quorum.and_then(detect).into_iter().collect()
}
