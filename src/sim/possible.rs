//! Decides whether an action would have an effect, without applying it.

use monscope_mon::MonId;
use monscope_mon::message::Request;

use crate::{Action, Link, World, all_links};

impl World {
    /// Whether the cluster is already in the state that `action` would put it in, or the monitor cannot perform it.
    pub fn is_redundant(&self, action: &Action) -> bool {
        let is_participating = |mon: &MonId| self.monitor(*mon).elector.participating();
        let is_intact = |(from, to)| matches!(self.wire().link(from, to), Link { cut_by: None, filter: None, .. });
        match action {
            Action::Kill(mons) | Action::KillHost(mons) | Action::Terminate(mons) => {
                !mons.iter().any(|mon| self.process(*mon).up)
            }
            Action::Pause(mons) => !mons.iter().any(|mon| self.is_running(*mon)),
            Action::Resume(mons) => mons.iter().all(|mon| self.process(*mon).paused_by.is_none()),
            Action::QuorumExit(mon) => !self.is_running(*mon) || !is_participating(mon),
            Action::QuorumEnter(mon) => !self.is_running(*mon) || is_participating(mon),
            Action::Partition { groups, .. } => self.partition() == groups,
            Action::Heal(None) => all_links(self.monitors().len()).all(is_intact),
            _ => false,
        }
    }

    /// Whether `action` would have an effect now. Unlike [`Self::is_redundant`], this also covers the commands that
    /// the monitors would reject or ignore.
    pub fn is_possible(&self, action: &Action) -> bool {
        let name_of = |mon| self.monitor(mon).name;
        match action {
            Action::Boot(mons) if !mons.is_empty() => mons.iter().any(|mon| !self.process(*mon).up),
            Action::Clock { mon, offset } => self.monitor(*mon).clock != *offset,
            Action::Commit { mon: Some(mon), .. } => self.is_running(*mon),
            Action::Add(mon) => self.would_change_monmap(self.add_request(*mon)),
            Action::Remove(mon) => self.would_change_monmap(Request::Remove { name: name_of(*mon) }),
            Action::Disallow(mon) => self.would_change_monmap(Request::Disallow { name: name_of(*mon), allow: false }),
            Action::Allow(mon) => self.would_change_monmap(Request::Disallow { name: name_of(*mon), allow: true }),
            Action::SetTiebreaker(mon) => {
                // The monitors accept the current tiebreaker too, but only to list it as a disallowed leader.
                let is_current = self.newest_map().is_some_and(|map| map.rules.tiebreaker == Some(name_of(*mon)));
                !is_current && self.would_change_monmap(Request::SetTiebreaker(name_of(*mon)))
            }
            Action::SetLocation { mon, location } => {
                self.would_change_monmap(Request::SetLocation { name: name_of(*mon), site: self.site_id(location) })
            }
            _ => !self.is_redundant(action),
        }
    }

    /// Asks the monitor that would receive `request`. Without a quorum, the change waits until there is one.
    fn would_change_monmap(&self, request: Request) -> bool {
        self.default_request_target().is_some_and(|mon| self.monitor(mon).would_change_monmap(request))
    }
}
