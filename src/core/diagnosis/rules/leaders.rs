//! Detects election settings that allow only one quorum member to be the leader.

use super::Confidence::Observed;
use super::steps::step;
use super::{Context, Detection, Detector, Role, Rule, Severity};
use crate::diagnosis::Cause;
use crate::shell::Command::MonDump;
use crate::text::Strings;

pub(super) const RULES: &[Rule] = &[Rule::new(
    Cause::OneEligibleLeader,
    Strings::OneLeader,
    Detector::Cluster(detect_one_eligible_leader),
    &[step(Strings::StepOneLeader, &[MonDump])],
)
.likely(Strings::OneLeaderLikely)
.severity(Severity::Warning)
.role(Role::Remark)];

fn detect_one_eligible_leader<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let quorum = cluster.quorum().filter(|quorum| cluster.has_quorum() && quorum.members.len() > 1);
    let detect = |quorum| {
        let eligible = cluster.eligible_leaders(quorum);
        let tolerates_one_failure = 2 * (quorum.members.len() - 1) > quorum.size?;
        let (source, disallowed) = cluster.barred_leaders()?;
        let allowed_count = cluster.monmap?.members.iter().filter(|it| !disallowed.contains(&it.name)).count();
        let title = if allowed_count > 1 { Strings::OneLeaderInQuorum } else { Strings::OneLeader };
        (eligible.len() == 1 && tolerates_one_failure)
            .then(|| Detection::new(eligible, Observed, vec![source]).with_title(title))
    };
    quorum.and_then(detect).into_iter().collect()
}
