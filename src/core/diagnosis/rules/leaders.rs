//! Election settings that make the quorum depend on one monitor.

use super::Confidence::Observed;
use super::steps::step;
use super::{Context, Detect, Detection, Role, Rule, Severity};
use crate::diagnosis::Cause;
use crate::shell::Command::MonDump;
use crate::text::Strings;

pub(super) const RULES: &[Rule] = &[Rule::new(
    Cause::OneEligibleLeader,
    Strings::OneLeader,
    Detect::Cluster(one_eligible_leader),
    &[step(Strings::StepOneLeader, &[MonDump])],
)
.likely(Strings::OneLeaderLikely)
.severity(Severity::Warning)
.role(Role::Remark)];

fn one_eligible_leader<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let quorum = cluster.quorum().filter(|quorum| cluster.has_quorum() && quorum.members.len() > 1);
    let detect = |quorum| {
        let eligible = cluster.eligible_leaders(quorum);
        let has_spare = 2 * (quorum.members.len() - 1) > quorum.size?;
        let (shown_by, barred) = cluster.barred_leaders()?;
        let allowed = cluster.monmap?.members.iter().filter(|it| !barred.contains(&it.name)).count();
        let title = if allowed > 1 { Strings::OneLeaderInQuorum } else { Strings::OneLeader };
        (eligible.len() == 1 && has_spare).then(|| Detection::about(eligible, Observed, vec![shown_by]).titled(title))
    };
    quorum.and_then(detect).into_iter().collect()
}
