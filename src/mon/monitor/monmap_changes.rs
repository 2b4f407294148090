//! Monmap changes that result from commands and join requests. Mirrors `src/mon/MonmapMonitor.cc`.

use std::sync::Arc;

use crate::effect::Outcome;
use crate::message::Request;
use crate::monmap::{Member, NameSet, Rules, Site};
use crate::paxos::Value;
use crate::{Addr, Branch, MonMap, Monitor, Name, Rank, RankSet, Release, Strategy};

impl Monitor {
    /// Whether this monitor, as the leader, would propose a new monmap in response to `request`.
    pub fn would_change_monmap(&self, request: Request) -> bool {
        self.monmap_after_request(request, &mut Outcome::default()).is_some()
    }

    /// Returns the monmap that results from `request`, or `None` if the request is rejected or changes nothing.
    pub(super) fn monmap_after_request(&self, request: Request, out: &mut Outcome) -> Option<MonMap> {
        match request {
            Request::Commit { .. } => None,
            Request::Join { name, addr, site } | Request::Add { name, addr, site } => {
                self.map_with_member(Member { site, ..Member::new(name, addr) }, out)
            }
            Request::Remove { name } => self.map_without_member(name, out),
            Request::SetStrategy(strategy) => self.map_with_strategy(strategy, out),
            Request::Disallow { name, allow } => self.map_with_permission_to_lead(name, allow, out),
            Request::SetTiebreaker(name) => self.map_with_tiebreaker(name, out),
            Request::SetLocation { name, site } => self.map_with_location(name, site, out),
            Request::DisableStretch => self.map_without_stretch_mode(out),
        }
    }

    fn map_without_member(&self, name: Name, out: &mut Outcome) -> Option<MonMap> {
        let map = self.newest_map();
        // Neither the last monitor nor a stretch cluster's tiebreaker can be removed.
        let is_unremovable = map.len() < 2 || map.rules.tiebreaker == Some(name);
        if is_unremovable || !map.has_name(name) {
            out.path.take1(Branch::RequestRemove1, name.0);
            return None;
        }

        out.path.take1(Branch::RequestRemove2, name.0);
        Some(self.next_epoch_map(&map, |member| member.name == name))
    }

    fn map_with_strategy(&self, strategy: Strategy, out: &mut Outcome) -> Option<MonMap> {
        let mut map = self.next_map();
        // Stretch mode requires the connectivity strategy, so squid and later reject this command in stretch mode.
        if map.rules.tiebreaker.is_some() && self.settings.release >= Release::SQUID {
            out.path.take1(Branch::RequestStretch, strategy as u32);
            return None;
        }

        map.rules.strategy = strategy;
        self.keep_if_changed(map, out)
    }

    fn map_with_permission_to_lead(&self, name: Name, may_lead: bool, out: &mut Outcome) -> Option<MonMap> {
        let mut map = self.next_map();
        // Ceph changes nothing under the classic strategy, or if the monitor is not in the monmap.
        if map.rules.strategy == Strategy::Classic || !map.has_name(name) {
            return self.keep_if_changed(map, out);
        }

        let disallowed = map.rules.disallowed_and_tiebreaker();
        let is_last_allowed = !disallowed.contains(name) && disallowed.len() + 1 >= map.len();
        if may_lead {
            map.rules.disallowed.remove(name);
        } else if is_last_allowed {
            out.path.take1(Branch::RequestLast, name.0);
            return None;
        } else {
            map.rules.disallowed.insert(name);
        }
        self.keep_if_changed(map, out)
    }

    fn map_with_location(&self, name: Name, site: Site, out: &mut Outcome) -> Option<MonMap> {
        let mut map = self.next_map();
        let Some(member) = map.members.iter_mut().find(|member| member.name == name) else {
            out.path.take1(Branch::RequestUnknown, name.0);
            return None;
        };

        member.site = Some(site);
        self.keep_if_changed(map, out)
    }

    fn map_without_stretch_mode(&self, out: &mut Outcome) -> Option<MonMap> {
        let mut map = self.next_map();
        if map.rules.tiebreaker.is_none() {
            out.path.take(Branch::RequestNoStretch);
            return None;
        }

        map.rules.tiebreaker = None;
        map.rules.disallowed = NameSet::EMPTY;
        map.rules.marked_down = NameSet::EMPTY;
        self.keep_if_changed(map, out)
    }

    /// Returns the monmap with `name` as its tiebreaker, or `None` if that is rejected, for example because the monitor
    /// is at a site that stores data. The old tiebreaker remains a disallowed leader.
    fn map_with_tiebreaker(&self, name: Name, out: &mut Outcome) -> Option<MonMap> {
        let mut map = self.next_map();
        let Some(old_tiebreaker) = map.rules.tiebreaker else {
            out.path.take(Branch::RequestNoStretch);
            return None;
        };
        let Some(member) = map.members.iter().find(|member| member.name == name) else {
            out.path.take1(Branch::RequestUnknown, name.0);
            return None;
        };
        if member.site.is_none() {
            out.path.take1(Branch::RequestNowhere, name.0);
            return None;
        }

        let mut same_site_mons = NameSet::EMPTY;
        for other_member in map.members.iter().filter(|entry| entry.site == member.site) {
            if other_member.name != name && other_member.name != old_tiebreaker {
                same_site_mons.insert(other_member.name);
            }
        }
        if !same_site_mons.is_empty() {
            out.path.take2(Branch::RequestDataSite, name.0, map.ranks_of(same_site_mons));
            return None;
        }

        map.rules.disallowed.insert(old_tiebreaker);
        map.rules.tiebreaker = Some(name);
        self.keep_if_changed(map, out)
    }

    /// Returns the monmap with `member` added, replacing any entry with the same name or address. Returns `None` if the
    /// monitor is already listed, or lacks a required site.
    fn map_with_member(&self, mut member: Member, out: &mut Outcome) -> Option<MonMap> {
        let map = self.newest_map();
        let same_name_entry = map.members.iter().find(|entry| entry.name == member.name && entry.addr != Addr::BLANK);
        let is_already_member = same_name_entry.is_some_and(|entry| member.site.is_none() || entry.site == member.site);

        if member.site.is_none()
            && let Some(same_addr_entry) = map.members.iter().find(|entry| entry.addr == member.addr)
        {
            member.site = same_addr_entry.site;
        }

        // In stretch mode, every monitor must have a location.
        let lacks_site = map.rules.tiebreaker.is_some() && member.site.is_none();
        if is_already_member || lacks_site {
            out.path.take1(Branch::RequestJoin1, member.name.0);
            return None;
        }

        out.path.take1(Branch::RequestJoin2, member.name.0);
        let mut map = self.next_epoch_map(&map, |entry| entry.name == member.name || entry.addr == member.addr);
        map.members.push(member);
        Some(map)
    }

    /// Returns `new_map` if its rules or members differ from the newest monmap's. Always returns `None` in luminous,
    /// whose monmap has no election rules.
    fn keep_if_changed(&self, new_map: MonMap, out: &mut Outcome) -> Option<MonMap> {
        let strategy_id = new_map.rules.strategy as u32;
        let old_map = self.newest_map();
        let comparable_rules = Rules { removed: old_map.rules.removed, ..new_map.rules };
        let is_unchanged = old_map.rules == comparable_rules && old_map.members == new_map.members;
        if is_unchanged || !self.edition.has_rules() {
            out.path.take1(Branch::RequestRules1, strategy_id);
            return None;
        }

        out.path.take2(Branch::RequestRules2, strategy_id, new_map.disallowed_leaders());
        Some(new_map)
    }

    /// Returns the newest monmap that is waiting to be committed, or else the current one.
    pub fn newest_map(&self) -> Arc<MonMap> {
        let pending_values = self.paxos.new_value.iter().chain(&self.paxos.proposals);
        for value in pending_values.rev() {
            if let Value::Monmap(map) = value {
                return Arc::clone(map);
            }
        }
        Arc::clone(&self.monmap)
    }

    /// Returns the newest monmap with the next epoch, as the base for a change that removes no member.
    pub(super) fn next_map(&self) -> MonMap {
        self.next_epoch_map(&self.newest_map(), |_| false)
    }

    /// Returns `old_map` with the next epoch, and without the members that match `should_remove`.
    fn next_epoch_map(&self, old_map: &MonMap, should_remove: impl Fn(&Member) -> bool) -> MonMap {
        let mut map = old_map.clone();
        map.epoch += 1;
        map.rules.removed = RankSet::EMPTY;
        map.members.clear();

        for (member, rank) in old_map.members.iter().zip(0..) {
            if !should_remove(member) {
                map.members.push(*member);
            } else if self.edition.has_rules() {
                map.rules.removed.insert(Rank(rank));
                map.rules.disallowed.remove(member.name);
                map.rules.marked_down.remove(member.name);
            }
        }
        map
    }

    /// Appends `map` to the proposal queue, and returns its Paxos value.
    pub(super) fn queue_monmap_proposal(&mut self, mut map: MonMap) -> Value {
        map.sort(self.edition);
        let value = Value::Monmap(Arc::new(map));
        self.paxos.proposals.push_back(value.clone());
        value
    }
}
