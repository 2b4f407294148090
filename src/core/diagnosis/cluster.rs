//! Combines the observations into one model of the cluster, for the rules to examine.

use std::collections::BTreeSet;

use super::conflict::{self, Conflict};
use super::monitor::{Monitor, is_cleared, latest};
use super::quorum::{self, Claim, Inputs, QuorumState, Verdict};
use crate::input::cluster::{choose_monmap, is_unrelated};
use crate::input::logs::{Instant, Kind};
use crate::input::observation::{Fact, Message, Monmap, Observation, unnamed_rank};

/// The limit on monitors, because corrupt input can name any number of them.
const MAX_MONITORS: usize = 64;
/// A log that ends this long before another is outdated. Logs that were collected together can end hours apart, for
/// example if their time zones differ.
const MAX_LOG_AGE_US: i64 = 24 * 3_600 * 1_000_000;

pub(super) struct Cluster<'a> {
    pub all: &'a [Observation],
    pub monmap: Option<&'a Monmap>,
    /// All known monitors, with the members of the monmap first.
    pub monitors: Vec<Monitor<'a>>,
    /// Monitors that answered for an unrelated cluster. They are not in `monitors`.
    pub unrelated: Vec<String>,
    pub verdict: Verdict<'a>,
    pub logs_end: Option<Instant>,
}

impl<'a> Cluster<'a> {
    pub fn new(all: &'a [Observation]) -> Self {
        let monmap = choose_monmap(all);
        let mut names: Vec<&str> = Vec::new();
        let members = monmap.iter().flat_map(|monmap| &monmap.members).map(|member| &member.name);
        let (foreign, own): (Vec<_>, Vec<_>) = all.iter().partition(|it| is_unrelated(it, monmap));
        let others: BTreeSet<&String> = own.iter().flat_map(|observation| &observation.monitors).collect();
        let foreign: BTreeSet<&String> = foreign.iter().flat_map(|observation| &observation.monitors).collect();
        let unrelated = foreign.difference(&others).take(MAX_MONITORS).map(|name| (*name).clone()).collect();
        for name in members.chain(others) {
            if !names.contains(&name.as_str()) && names.len() < MAX_MONITORS {
                names.push(name);
            }
        }
        let mut monitors: Vec<Monitor<'a>> = names.into_iter().map(|name| Monitor::new(name, all)).collect();
        let of_monitors = monitors.iter().filter_map(conflict::of_monitor);
        let conflicts: Vec<Conflict<'a>> = other_cluster(all, monmap).into_iter().chain(of_monitors).collect();
        conflict::set_aside(&conflicts, &mut monitors);
        let logs_end = all.iter().filter(|it| !it.is(Message::ClientTimeout)).filter_map(Observation::at).max();
        let names = monitors.iter().map(|monitor| monitor.name);
        let strays = names.filter(|name| !quorum::own_cluster_evidence(name, all).is_empty()).collect();
        let verdict = quorum::decide(&Inputs { all, monitors: &monitors, monmap, logs_end, strays }, conflicts);
        conflict::set_aside(&verdict.conflicts, &mut monitors);
        let claim = verdict.last.as_ref().filter(|claim| verdict.is_current && !claim.members.is_empty());
        for monitor in &mut monitors {
            monitor.in_quorum = match claim {
                Some(claim) if !monitor.name.is_empty() => Some(claim.contains(monitor.name)),
                _ => own_membership(monitor, all),
            };
        }
        Self { all, monmap, monitors, unrelated, verdict, logs_end }
    }

    /// Returns the current quorum, if its members are known.
    pub fn quorum(&self) -> Option<&Claim<'a>> {
        self.verdict.last.as_ref().filter(|claim| self.verdict.is_current && !claim.members.is_empty())
    }

    pub fn has_quorum(&self) -> bool {
        self.verdict.state == QuorumState::Shown
    }

    pub fn size(&self) -> Option<usize> {
        self.verdict.last.as_ref().and_then(|claim| claim.size).or(self.monmap.map(|monmap| monmap.members.len()))
    }

    /// Whether a monitor is in the monmap. `None` if the monmap or the monitor's name is unknown.
    pub fn is_member(&self, name: &str) -> Option<bool> {
        self.monmap.filter(|_| !name.is_empty() && unnamed_rank(name).is_none()).map(|it| it.member(name).is_some())
    }

    /// False if the monmap comes only from monitors that are out of quorum, and so may have missed a change.
    pub fn is_monmap_current(&self) -> bool {
        let epoch = self.monmap.map(|monmap| monmap.epoch);
        let mut sources = self.all.iter().filter(|it| it.monmap().is_some_and(|monmap| Some(monmap.epoch) == epoch));
        sources.any(|it| !matches!(&it.fact, Fact::Answer(answer) if !answer.state.in_quorum()))
    }

    pub fn address(&self, name: &str) -> Option<&'a str> {
        let ours =
            |monmap: &&Monmap| self.monmap.is_some_and(|ours| ours.epoch.is_none() || ours.epoch == monmap.epoch);
        let mut monmaps = self.monmap.into_iter().chain(self.all.iter().filter_map(Observation::monmap).filter(ours));
        monmaps.find_map(|monmap| monmap.member(name)?.address.as_deref())
    }

    /// Returns the disallowed leaders and the output that lists them. Only output with the current monmap is
    /// considered.
    pub fn barred_leaders(&self) -> Option<(&'a Observation, &'a [String])> {
        let ours = self.monmap?;
        let barred = |observation: &'a Observation| {
            let monmap = observation.monmap()?;
            let is_current = (ours.epoch.is_none() || monmap.epoch == ours.epoch)
                && monmap.members.iter().all(|member| ours.member(&member.name).is_some());
            Some((monmap.epoch, (observation, monmap.barred_leaders.as_deref().filter(|_| is_current)?)))
        };
        self.all.iter().filter_map(barred).max_by_key(|(epoch, _)| *epoch).map(|(_, barred)| barred)
    }

    /// The members of a quorum that are not known to be barred from leading, by rank.
    pub fn eligible_leaders(&self, quorum: &Claim<'a>) -> Vec<&'a str> {
        let barred = self.barred_leaders().map_or(&[][..], |(_, barred)| barred);
        quorum.members.iter().filter(|member| !barred.contains(member)).map(String::as_str).collect()
    }

    /// Whether the input shows stretch mode, in which connection scores decide the leader.
    pub fn is_stretched(&self) -> bool {
        self.all.iter().any(|it| it.fact == Fact::StretchMode || it.is(Message::NoLocation))
    }

    pub fn fsid(&self) -> Option<&'a str> {
        let logged = || latest(self.all.iter().filter(|it| it.is(Message::Fsid)))?.value();
        self.monmap.and_then(|monmap| monmap.fsid.as_deref()).or_else(logged)
    }

    /// The lines of status output that give the overall health, such as `HEALTH_WARN`.
    pub fn health_lines(&self) -> impl Iterator<Item = &'a Observation> {
        self.all.iter().filter(|it| matches!(it.fact, Fact::Quorum(_)) && it.source.summary == "HEALTH_")
    }

    pub fn has_outdated_log(&self, monitor: &Monitor<'_>) -> bool {
        let is_outdated =
            |own| self.monitors.iter().filter_map(Monitor::log_end).any(|end| end.since(own) > MAX_LOG_AGE_US);
        monitor.log_end().is_some_and(is_outdated)
    }

    /// Whether a logged message is among the last of the logs. A line without a timestamp always is.
    pub fn is_recent(&self, observation: &Observation, within_us: i64) -> bool {
        observation.at().zip(self.logs_end).is_none_or(|(at, end)| end.since(at) <= within_us)
    }
}

/// Returns a conflict if the input describes two clusters, since it is unclear which one to diagnose.
fn other_cluster<'a>(all: &'a [Observation], ours: Option<&'a Monmap>) -> Option<Conflict<'a>> {
    let own = all.iter().find(|it| it.monmap().zip(ours).is_some_and(|(its, ours)| std::ptr::eq(its, ours)))?;
    let is_other_quorum = |it: &Observation| {
        let fsids = it.monmap().and_then(|monmap| monmap.fsid.as_ref()).zip(ours.and_then(|it| it.fsid.as_ref()));
        matches!(it.fact, Fact::Quorum(_)) && it.monitors.len() > 1 && fsids.is_some_and(|(its, ours)| its != ours)
    };
    let mut others = all.iter().filter(|it| is_unrelated(it, ours) || is_other_quorum(it));
    others.find_map(|other| Conflict::of_clusters(own, other))
}

/// Whether a monitor is in quorum according to its own evidence. Used if no quorum lists its members.
fn own_membership(monitor: &Monitor<'_>, all: &[Observation]) -> Option<bool> {
    if monitor.is_stopped() || monitor.outside_state().is_some() {
        return Some(false);
    }
    let mark = latest(monitor.messages(&[Message::OutOfQuorum, Message::BackInQuorum]).into_iter());
    let is_over = |mark: &Observation| {
        is_cleared(all, mark, "MON_DOWN") || monitor.last_joined.is_some_and(|election| election.is_after(mark))
    };
    // The log of a killed monitor simply ends, with the monitor still in quorum.
    let losses = monitor.observations.iter().filter(|it| matches!(it.fact, Fact::Incident(Kind::Stop | Kind::Lost)));
    match monitor.state().filter(|(seen, _)| !losses.clone().any(|loss| loss.is_after(seen))) {
        Some((seen, state)) if state.in_quorum() && mark.is_none_or(|mark| !mark.is_after(seen)) => Some(true),
        _ => mark.filter(|mark| !is_over(mark)).map(|mark| mark.is(Message::BackInQuorum)),
    }
}
