//! The last known state of the cluster, for drawing it.

use super::cluster::Cluster;
use super::monitor::Monitor;
use crate::input::Evidence;
use crate::mon::State;

pub(crate) struct ObservedMonitor {
    pub name: String,
    /// False only if a monmap is known and does not list it.
    pub is_member: bool,
    /// Whether its position in the list is its rank. Some outputs list the members in another order.
    pub is_ranked: bool,
    /// `None` if the input does not say.
    pub state: Option<State>,
    /// Whether the state follows from other output, rather than being reported.
    pub is_inferred: bool,
    pub in_quorum: Option<bool>,
    pub epoch: Option<u64>,
    /// Whether the input has its own `mon_status`.
    pub has_answered: bool,
    /// The monitors that have answered its probes, including itself.
    pub reached: Vec<String>,
}

/// The monitors that the input names, members of the monmap first.
pub(crate) fn monitors(evidence: &Evidence) -> Vec<ObservedMonitor> {
    let cluster = Cluster::new(&evidence.observations);
    let named = cluster.monitors.iter().filter(|monitor| !monitor.name.is_empty());
    named.map(|monitor| observe(monitor, &cluster)).collect()
}

/// Whether the input also has answers from another cluster.
pub(crate) fn has_unrelated(evidence: &Evidence) -> bool {
    !Cluster::new(&evidence.observations).unrelated.is_empty()
}

fn observe(monitor: &Monitor<'_>, cluster: &Cluster<'_>) -> ObservedMonitor {
    let quorum = cluster.quorum().filter(|quorum| cluster.has_quorum() && quorum.contains(monitor.name));
    let answer = monitor.answer().map(|(_, answer)| answer);
    let (state, is_inferred, epoch) = match (quorum, answer) {
        (Some(quorum), _) => {
            // The report makes the same assumption, and says so.
            let leads = quorum.leader.unwrap_or(&quorum.members[0]) == monitor.name;
            let state = if leads { State::Leader } else { State::Peon };
            let is_reported = quorum.leader.is_some() || answer.is_some_and(|answer| answer.state == state);
            (Some(state), !is_reported, quorum.epoch)
        }
        _ if monitor.is_stopped() => (Some(State::Down), false, None),
        (_, Some(answer)) => (Some(answer.state), false, answer.epoch),
        _ => (monitor.outside_state().map(|(_, state)| state), true, None),
    };
    let probing = answer.filter(|_| state == Some(State::Probing));
    ObservedMonitor {
        name: monitor.name.to_owned(),
        is_member: cluster.is_member(monitor.name) != Some(false),
        is_ranked: cluster.monmap.is_some_and(|monmap| monmap.is_ranked && monmap.member(monitor.name).is_some()),
        state,
        is_inferred,
        in_quorum: monitor.in_quorum,
        epoch,
        has_answered: answer.is_some(),
        reached: probing.map(|answer| answer.reached.clone()).unwrap_or_default(),
    }
}
