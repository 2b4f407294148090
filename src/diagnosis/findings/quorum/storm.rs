//! Finds repeated elections, in the logs or in the epochs of status output.

use monscope_core::mon::State;
use monscope_core::status_import::cluster::ClusterView;

use super::{MIN_STABLE_QUORUM_AGE_SECS, MIN_STORM_ELECTIONS, SECOND_US, VerdictInputs};
use crate::evidence::observation::{Election, Fact, Observation, QuorumClaim};

/// The maximum time between the starts of consecutive elections in an election storm.
const MAX_STORM_GAP_US: i64 = 40 * SECOND_US;
const MIN_STORM_DURATION_US: i64 = 15 * SECOND_US;
/// The rise of the epoch in two elections, which are normal after a start.
const MAX_NORMAL_EPOCH_RISE: u64 = 4;

impl<'a> VerdictInputs<'a, '_> {
    /// Returns the status outputs with the lowest and the highest epoch, if too many elections separate them and the
    /// quorum has not been stable since.
    pub(super) fn find_epoch_rise(&self, newest: &QuorumClaim<'a>) -> Option<[(u64, &'a Observation); 2]> {
        let quorum_epochs = self.status_claims().iter().filter_map(|claim| Some((claim.epoch?, claim.observation)));
        // Skip probing monitors and outsiders, whose epochs may date from long before the command.
        let electing_epochs = self.observations.iter().filter_map(|status| match &status.fact {
            Fact::Answer(answer) if answer.state == State::Electing && newest.contains(&status.monitors[0]) => {
                Some((answer.epoch?, status))
            }
            _ => None,
        });
        let mut epochs: Vec<_> = quorum_epochs.chain(electing_epochs).collect();
        epochs.sort_by_key(|(epoch, _)| *epoch);

        let (first_epoch, first_status) = *epochs.first()?;
        let (last_epoch, last_status) = *epochs.last()?;
        if newest.is_from_log() || last_epoch - first_epoch <= MAX_NORMAL_EPOCH_RISE {
            return None;
        }

        let later_claims = self.status_claims().iter().filter(|claim| claim.observation.is_after(last_status));
        let age_secs = later_claims.filter_map(|claim| claim.age_secs).last().or(newest.age_secs);
        if age_secs.is_some_and(|age| age >= MIN_STABLE_QUORUM_AGE_SECS) {
            return None;
        }
        Some([(first_epoch, first_status), (last_epoch, last_status)])
    }

    pub(super) fn find_storm(&self) -> Vec<&'a Observation> {
        let Some(logs_end) = self.logs_end else { return Vec::new() };

        // Extend the storm backward from the end of the logs.
        let mut storm: Vec<&Observation> = Vec::new();
        let mut storm_start = logs_end;
        for election in self.elections().rev() {
            let Some(period) = election.period else { break };
            let is_requested = matches!(election.fact, Fact::Election(Election { is_requested: true, .. }));
            // Measure from the election's start, so that a long election without a winner is not treated as part of a
            // storm.
            if is_requested || storm_start.since(period.first) > MAX_STORM_GAP_US {
                break;
            }
            storm_start = period.first;
            storm.push(election);
        }
        storm.reverse();

        let is_long_enough = storm.len() >= MIN_STORM_ELECTIONS && logs_end.since(storm_start) >= MIN_STORM_DURATION_US;
        if is_long_enough && !has_storm_ended(&storm) { storm } else { Vec::new() }
    }
}

/// A storm is over if its last election, and no other, included every monitor that took part in the storm.
fn has_storm_ended(storm: &[&Observation]) -> bool {
    let Some((last, earlier_elections)) = storm.split_last() else { return false };
    earlier_elections.iter().all(|election| {
        election.monitors.len() < last.monitors.len() && election.monitors.iter().all(|name| last.is_about(name))
    })
}
