//! Converts status output to observations. `Outputs` later adds the file and line of each.

use std::net::SocketAddr;

use super::listing::{self, Listing};
use super::observation::{Fact, Member, Monmap, Observation, Quorum, Source};
use crate::mon::{Rank, Strategy};

pub(crate) fn new_observation(fact: Fact, monitors: Vec<String>) -> Observation {
    Observation::new(fact, monitors, Source::default())
}

/// Creates a monmap member. A redacted or unassigned address is treated as unknown.
pub fn new_member(name: &str, address: &str, has_known_rank: bool) -> Member {
    let is_usable = address.parse::<SocketAddr>().is_ok_and(|address| !address.ip().is_unspecified());
    Member { name: name.to_owned(), address: is_usable.then(|| address.to_owned()), has_known_rank }
}

impl Listing {
    pub(crate) fn monmap(&self) -> Monmap {
        // Summaries omit the strategy, so it is unknown. The exception is `ceph status`, which lists the monmap only in
        // old releases that always use `classic`.
        let is_classic = (!self.is_summary || self.command == "ceph status") && self.strategy == Strategy::Classic;
        // A summary shows only the ranks of the quorum.
        let quorum = self.quorum.unwrap_or_default();
        let to_member = |(position, mon): (usize, &listing::Member)| {
            let is_in_quorum = quorum.iter().any(|rank| usize::from(rank.0) == position);
            new_member(&mon.name, &mon.addr, !self.is_summary || is_in_quorum)
        };
        Monmap {
            epoch: self.monmap_epoch,
            fsid: self.fsid.clone(),
            members: self.mons.iter().enumerate().map(to_member).collect(),
            is_classic,
            ineligible_leaders: if is_classic { Some(Vec::new()) } else { self.ineligible_leader_names() },
            min_release: u8::try_from(self.min_release).ok().filter(|release| *release > 0),
        }
    }

    /// Returns the monitors that may not lead, or `None` if the output does not show them.
    fn ineligible_leader_names(&self) -> Option<Vec<String>> {
        // Trust a summary's disallowed leaders if it lists any, as `ceph mon stat` can.
        if self.is_summary && self.disallowed_leaders.is_empty() {
            return None;
        }
        let lists = [&self.disallowed_leaders, &self.tiebreaker, &self.marked_down_mons];
        let names = lists.into_iter().flat_map(|list| list.split([',', ' '])).filter(|name| !name.is_empty());
        Some(names.map(str::to_owned).collect())
    }

    pub(super) fn observations(&self) -> Vec<Observation> {
        let mut observations = vec![self.membership_observation()];
        if self.is_stretch_mode {
            observations.push(new_observation(Fact::StretchMode, Vec::new()));
        }
        observations
    }

    fn membership_observation(&self) -> Observation {
        let ranks = self.quorum.unwrap_or_default();
        if ranks.is_empty() || self.has_no_quorum {
            return new_observation(Fact::Monmap(self.monmap()), Vec::new());
        }

        let members = self.mons.iter().enumerate().filter(|(rank, _)| ranks.contains(Rank(*rank as u8)));
        let quorum = Quorum {
            leader: (!self.leader.is_empty()).then(|| self.leader.clone()),
            size: Some(self.mons.len()),
            epoch: self.election_epoch,
            age_secs: self.quorum_age_secs,
            monmap: Some(self.monmap()),
            ..Quorum::default()
        };
        new_observation(Fact::Quorum(quorum), members.map(|(_, mon)| mon.name.clone()).collect())
    }
}
