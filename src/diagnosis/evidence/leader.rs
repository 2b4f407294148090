//! Finds the leader of a quorum in the logs, because `ceph status` often does not name it.

use monscope_core::mon::State;
use monscope_core::status_import::cluster::{ClusterView, known_to_differ};

use super::observation::{Election, Fact, Message, Observation, QuorumClaim};

/// Returns the leader of the quorum in `status`, if the logs end with that quorum and show who leads it.
pub(crate) fn logged_leader<'a>(status: &QuorumClaim<'_>, observations: &'a [Observation]) -> Option<&'a str> {
    let log_lines = || observations.iter().filter(|line| line.period.is_some());
    let (evidence, leader) =
        log_lines().filter_map(|line| Some((line, leader_in(line)?))).max_by_key(|(line, _)| line.at())?;

    let quorums = log_lines().filter_map(Observation::quorum_claim).filter(|claim| !claim.members.is_empty());
    let last_quorum = quorums.max_by_key(|claim| claim.observation.at());
    if let Some(quorum) = &last_quorum
        && (!quorum.has_same_members(status) || known_to_differ(&quorum.epoch, &status.epoch))
    {
        return None;
    }

    // If the logs do not list the quorum, a monitor may have led an earlier one that lacked the lower ranks.
    let is_expected = last_quorum.is_some() || status.members.first().is_some_and(|first| first == leader);
    let later_lines: Vec<&Observation> = log_lines().filter(|line| line.is_after(evidence)).collect();
    let is_current = is_expected && status.contains(leader) && !may_have_changed(leader, status, &later_lines);
    is_current.then_some(leader)
}

fn leader_in(line: &Observation) -> Option<&str> {
    match &line.fact {
        Fact::Election(Election { leader, .. }) => leader.as_deref(),
        Fact::State(State::Leader) => line.monitors.first().map(String::as_str),
        _ => None,
    }
}

/// Whether the lines after the last sign of `leader` show that its term may have ended.
fn may_have_changed(leader: &str, status: &QuorumClaim<'_>, later_lines: &[&Observation]) -> bool {
    let is_about_member = |line: &Observation| line.monitors.iter().any(|name| status.contains(name));
    // A monitor that is out of quorum can call elections without ending the quorum.
    let is_outsider_electing =
        later_lines.iter().any(|line| line.fact == Fact::State(State::Electing) && !is_about_member(line));

    later_lines.iter().any(|line| match line.fact {
        Fact::Election(_) => !is_outsider_electing,
        Fact::State(State::Peon) | Fact::Message(Message::Started, _) => line.is_about(leader),
        Fact::State(_) => is_about_member(line),
        Fact::Incident(kind) => kind.is_exit() && line.is_about(leader),
        _ => false,
    })
}
