//! The parts of a scene that only a simulation provides: its leaders, leases, sites, addresses, roles and rules.

use monscope_core::mon::{MonId, Monitor, RulesOff, State, Strategy, Time};
use monscope_core::player::Player;
use monscope_core::scenario::{Origin, Scenario};
use monscope_core::sim::limits::Limit;
use monscope_core::sim::{World, default_addr};
use monscope_core::text::{Lang, Line, LocalizedText};

use super::label::Detail;
use super::lease_pulse::{LeaseRenewal, recent_renewals};
use crate::phrase;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Annotations {
    /// The members of the newest monmap that have a site or may not lead.
    pub members: Vec<MemberAnnotation>,
    /// The address to show for each monitor, by id. Empty unless the scenario's author has chosen addresses.
    pub addresses: Vec<String>,
    /// The leaders that have lost their majority to a later epoch.
    pub(crate) outdated_leaders: Vec<MonId>,
    /// The winners whose voters are already following another leader of the same epoch.
    pub(crate) rival_leaders: Vec<MonId>,
    pub(crate) renewals: Vec<LeaseRenewal>,
    /// Every leader that can update maps. Without the majority rule, there can be several.
    pub(crate) working_leaders: Vec<MonId>,
    /// The latest version that has been committed with two values.
    conflicting_version: Option<u64>,
    pub(crate) rules_off: RulesOff,
    /// The limit that has stopped the run, and the time at which it did.
    pub(crate) stop: Option<(Limit, Time)>,
}

/// A monitor's site and role in the monmap.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberAnnotation {
    mon: MonId,
    site: Option<String>,
    is_tiebreaker: bool,
    is_disallowed: bool,
}

impl Annotations {
    pub(super) fn from_player(player: &Player) -> Self {
        let world = player.world();
        let leaders = world.monitors().iter().filter(|monitor| is_outdated_or_rival(world, monitor));
        let (outdated_leaders, rival_leaders) =
            leaders.map(|monitor| monitor.id).partition(|id| is_outdated_leader(world, world.monitor(*id)));

        Self {
            members: annotate_members(world),
            addresses: chosen_addresses(player.scenario()),
            outdated_leaders,
            rival_leaders,
            renewals: recent_renewals(player),
            working_leaders: world.serving_leaders().map(|leader| leader.id).collect(),
            conflicting_version: world.conflicting_commit().map(|(version, _)| version),
            rules_off: world.rules_off(),
            stop: world.reached_limit().zip(player.stop_time()),
        }
    }

    /// Returns a sentence about the latest conflicting commit, if there has been one.
    pub fn conflict(&self) -> Option<LocalizedText> {
        self.conflicting_version.map(|version| phrase::Conflict.with("version", version))
    }

    pub(super) fn is_outdated(&self, mon: MonId) -> bool {
        self.outdated_leaders.contains(&mon)
    }

    pub(super) fn is_rival(&self, mon: MonId) -> bool {
        self.rival_leaders.contains(&mon)
    }

    pub(super) fn has_sites(&self) -> bool {
        self.members.iter().any(|member| member.site.is_some())
    }

    pub(super) fn site(&self, mon: MonId) -> Option<&str> {
        self.members.iter().find(|member| member.mon == mon)?.site.as_deref()
    }

    /// Returns the line of a monitor's label that says why it may not lead.
    pub(super) fn role_line(&self, mon: MonId, detail: Detail, lang: Lang) -> Option<Line> {
        let member = self.members.iter().find(|member| member.mon == mon)?;
        (member.is_tiebreaker || member.is_disallowed).then(|| member.role_line(detail, lang))
    }

    /// Returns the role line that a monitor of a stretch cluster gains when its site is marked down. Labels reserve
    /// space for it, so that the ring does not move then.
    pub(super) fn reserved_role_line(&self, mon: MonId, detail: Detail, lang: Lang) -> Option<Line> {
        let member =
            self.members.iter().find(|member| member.mon == mon && !member.is_tiebreaker && !member.is_disallowed)?;
        let is_stretched = self.members.iter().any(|member| member.is_tiebreaker);
        (is_stretched && detail <= Detail::Name).then(|| member.role_line(detail, lang))
    }
}

impl MemberAnnotation {
    fn role_line(&self, detail: Detail, lang: Lang) -> Line {
        let role = if self.is_tiebreaker {
            phrase::MemberTiebreaker
        } else if detail == Detail::Full {
            phrase::MemberDisallowed
        } else {
            phrase::MemberDisallowedTerse
        };
        phrase::MemberRole.with("role", lang.text(role)).line(lang)
    }
}

/// Returns all addresses if any is not the default, because a rank depends on the others too.
fn chosen_addresses(scenario: &Scenario) -> Vec<String> {
    let monitors = &scenario.monitors;
    let has_default_addresses = monitors.iter().enumerate().all(|(index, mon)| mon.addr == default_addr(index));
    // The addresses of a real cluster must not appear in its screenshots and exported images.
    if has_default_addresses || scenario.origin != Origin::Written {
        return Vec::new();
    }

    // Labels are narrow, so omit the usual port unless it distinguishes the monitors.
    let hosts: Option<Vec<String>> =
        monitors.iter().map(|mon| mon.addr.strip_suffix(":6789").map(str::to_owned)).collect();
    hosts.unwrap_or_else(|| monitors.iter().map(|mon| mon.addr.clone()).collect())
}

fn annotate_members(world: &World) -> Vec<MemberAnnotation> {
    let Some(map) = world.newest_map() else { return Vec::new() };
    let disallowed_ranks = map.disallowed_leaders();
    let annotations = world.members(map).map(|(rank, mon)| {
        let member = &map.members[rank.index()];
        MemberAnnotation {
            mon,
            site: member.site.and_then(|site| world.location(site)).map(str::to_owned),
            is_tiebreaker: map.rules.tiebreaker == Some(member.name),
            // The classic strategy ignores the list.
            is_disallowed: map.rules.strategy != Strategy::Classic && disallowed_ranks.contains(rank),
        }
    });
    annotations.filter(|member| member.site.is_some() || member.is_tiebreaker || member.is_disallowed).collect()
}

/// Whether a leader has lost its majority to a later epoch. A voter that has not received the victory yet is in an
/// earlier epoch, so it still counts for the winner.
fn is_outdated_leader(world: &World, leader: &Monitor) -> bool {
    has_lost_majority(world, leader, &|member| member.elector.epoch() > leader.elector.epoch())
}

/// Like [`is_outdated_leader`], but also counts the members that follow another leader of the same epoch as lost.
fn is_outdated_or_rival(world: &World, leader: &Monitor) -> bool {
    let epoch = leader.elector.epoch();
    let follows_rival = |member: &Monitor| {
        member.elector.epoch() == epoch && member.state.in_quorum() && member.leader != leader.leader
    };
    has_lost_majority(world, leader, &|member| member.elector.epoch() > epoch || follows_rival(member))
}

fn has_lost_majority(world: &World, leader: &Monitor, has_left: &dyn Fn(&Monitor) -> bool) -> bool {
    if leader.state != State::Leader {
        return false;
    }

    let members = world.members(&leader.monmap);
    let remaining = members.filter(|(rank, mon)| leader.quorum.contains(*rank) && !has_left(world.monitor(*mon)));
    // Without the majority rule, a quorum can be smaller than a majority from the start.
    remaining.count() < leader.monmap.majority().min(leader.quorum.len())
}
