//! Monmap changes that result from commands and join requests. Mirrors `src/mon/MonmapMonitor.cc`.

use std::sync::Arc;

use crate::mon::effect::Outcome;
use crate::mon::message::Request;
use crate::mon::monmap::{Member, NameSet, Rules};
use crate::mon::paxos::Value;
use crate::mon::{Addr, Branch, MonMap, Monitor, Name, Rank, RankSet, Release, Strategy};

impl Monitor {
    /// Returns the monmap that results from `request`, or `None` if the request is rejected or changes nothing.
    pub(super) fn changed_map(&self, request: Request, out: &mut Outcome) -> Option<MonMap> {
        match request {
            Request::Commit { .. } => None,
            Request::Join { name, addr, site } | Request::Add { name, addr, site } => {
                self.with_member(Member { site, ..Member::new(name, addr) }, out)
            }
            Request::Remove { name } => {
                let map = self.newest_map();
                // Neither the last monitor nor a stretch cluster's tiebreaker can be removed.
                let kept = map.len() < 2 || map.rules.tiebreaker == Some(name);
                if kept || !map.has_name(name) {
                    out.path.take1(Branch::RequestRemove1, name.0);
                    return None;
                }
                out.path.take1(Branch::RequestRemove2, name.0);
                Some(self.next_map(&map, |m| m.name == name))
            }
            Request::SetStrategy(strategy) => {
                let mut map = self.next_map(&self.newest_map(), |_| false);
                // Stretch mode requires the connectivity strategy.
                if map.rules.tiebreaker.is_some() && self.settings.release >= Release::SQUID {
                    out.path.take1(Branch::RequestStretch, strategy as u32);
                    return None;
                }
                map.rules.strategy = strategy;
                self.with_rules(map, out)
            }
            Request::Disallow { name, allow } => {
                let mut map = self.next_map(&self.newest_map(), |_| false);
                // Ceph changes nothing under the classic strategy, or if the monitor is not in the monmap.
                if map.rules.strategy != Strategy::Classic && map.has_name(name) {
                    let barred = map.rules.barred();
                    if allow {
                        map.rules.disallowed.remove(name);
                    } else if barred.contains(name) || barred.len() + 1 < map.len() {
                        map.rules.disallowed.insert(name);
                    } else {
                        out.path.take1(Branch::RequestLast, name.0);
                        return None;
                    }
                }
                self.with_rules(map, out)
            }
            Request::SetTiebreaker(name) => self.with_tiebreaker(name, out),
            Request::SetLocation { name, site } => {
                let mut map = self.next_map(&self.newest_map(), |_| false);
                let Some(member) = map.members.iter_mut().find(|m| m.name == name) else {
                    out.path.take1(Branch::RequestUnknown, name.0);
                    return None;
                };
                member.site = Some(site);
                self.with_rules(map, out)
            }
            Request::DisableStretch => {
                let mut map = self.next_map(&self.newest_map(), |_| false);
                if map.rules.tiebreaker.take().is_none() {
                    out.path.take(Branch::RequestNoStretch);
                    return None;
                }
                map.rules.disallowed = NameSet::EMPTY;
                map.rules.marked_down = NameSet::EMPTY;
                self.with_rules(map, out)
            }
        }
    }

    /// Returns the monmap with a new tiebreaker, which must not be at a data site. The old tiebreaker stays disallowed.
    fn with_tiebreaker(&self, name: Name, out: &mut Outcome) -> Option<MonMap> {
        let mut map = self.next_map(&self.newest_map(), |_| false);
        let Some(before) = map.rules.tiebreaker else {
            out.path.take(Branch::RequestNoStretch);
            return None;
        };
        let Some(member) = map.members.iter().find(|m| m.name == name) else {
            out.path.take1(Branch::RequestUnknown, name.0);
            return None;
        };
        if member.site.is_none() {
            out.path.take1(Branch::RequestNowhere, name.0);
            return None;
        }
        let mut beside = NameSet::EMPTY;
        for other in map.members.iter().filter(|m| m.site == member.site) {
            if other.name != name && other.name != before {
                beside.insert(other.name);
            }
        }
        if !beside.is_empty() {
            out.path.take2(Branch::RequestDataSite, name.0, map.ranks_of(beside));
            return None;
        }
        map.rules.disallowed.insert(before);
        map.rules.tiebreaker = Some(name);
        self.with_rules(map, out)
    }

    fn with_member(&self, mut member: Member, out: &mut Outcome) -> Option<MonMap> {
        let map = self.newest_map();
        let find = |of: &dyn Fn(&Member) -> bool| map.members.iter().find(|m| of(m)).copied();
        let named = find(&|m| m.name == member.name && m.addr != Addr::BLANK);
        let there = find(&|m| m.addr == member.addr);
        let moves = |m: Member| member.site.is_some() && m.site != member.site;
        let known = named.is_some_and(|named| !moves(named));
        member.site = member.site.or(there.and_then(|m| m.site));
        // In stretch mode, every monitor must have a location.
        let nowhere = map.rules.tiebreaker.is_some() && member.site.is_none();
        if known || nowhere {
            out.path.take1(Branch::RequestJoin1, member.name.0);
            return None;
        }
        out.path.take1(Branch::RequestJoin2, member.name.0);
        let mut map = self.next_map(&map, |m| m.name == member.name || m.addr == member.addr);
        map.members.push(member);
        Some(map)
    }

    fn with_rules(&self, map: MonMap, out: &mut Outcome) -> Option<MonMap> {
        let strategy = map.rules.strategy as u32;
        let old = self.newest_map();
        let rules = Rules { removed: old.rules.removed, ..map.rules };
        let same = old.rules == rules && old.members == map.members;
        if same || !self.edition.has_rules() {
            out.path.take1(Branch::RequestRules1, strategy);
            return None;
        }
        out.path.take2(Branch::RequestRules2, strategy, map.disallowed_leaders());
        Some(map)
    }

    /// Returns the newest monmap that is waiting to be committed, or else the current one.
    pub(super) fn newest_map(&self) -> Arc<MonMap> {
        let waiting = self.paxos.proposals.iter().chain(&self.paxos.new_value).rev().find_map(|value| match value {
            Value::Monmap(map) => Some(map),
            _ => None,
        });
        Arc::clone(waiting.unwrap_or(&self.monmap))
    }

    /// Returns `old` with the next epoch, and without the members that match `should_remove`.
    pub(super) fn next_map(&self, old: &MonMap, goes: impl Fn(&Member) -> bool) -> MonMap {
        let mut map = old.clone();
        map.epoch += 1;
        map.rules.removed = RankSet::EMPTY;
        map.members.clear();
        for (member, rank) in old.members.iter().zip(0..) {
            if !goes(member) {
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
    pub(super) fn queue_map(&mut self, mut map: MonMap) -> Value {
        map.sort(self.edition);
        let value = Value::Monmap(Arc::new(map));
        self.paxos.proposals.push_back(value.clone());
        value
    }
}
