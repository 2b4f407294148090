//! What each command prints. A form is recognised by what stands in it, and has its own reader: one file for a command,
//! one row for each of its forms.

mod connection_scores;
mod dashboard;
mod health_detail;
mod kubectl;
mod log;
mod microceph;
mod mon_dump;
mod mon_metadata;
mod mon_stat;
mod mon_status;
mod node_ls;
mod orch;
mod prometheus;
mod proxmox;
mod quorum_status;
mod rook;
mod status;
mod time_sync_status;
pub(super) mod unplaced;

use super::import::{self, ClusterState};
use super::opened::View;
use crate::input::observation::Observation;
use crate::scenario::Scenario;
use crate::scenario::syntax::{DocError, Node, Place};
use crate::text::Phrase;

/// What one command printed.
#[derive(Clone, Debug, Default)]
pub(super) struct Answer {
    /// The cluster as this output has it; `None`: it says something of single monitors only.
    pub(super) scenario: Option<Scenario>,
    /// Does it say who is in the quorum, or runs?
    pub(super) tells_who_is_up: bool,
    /// Were addresses made up, as none are printed?
    pub(super) is_guessed: bool,
    pub(super) views: Vec<View>,
    pub(super) facts: Vec<Observation>,
    /// Why there is no scenario, although the output is informative.
    pub(super) obstacle: Option<DocError>,
}

impl Answer {
    /// `locate` adds the position to an error.
    pub(super) fn of(mut state: ClusterState, locate: impl Fn(DocError) -> DocError) -> Found {
        let (facts, tells_who_is_up) = (state.facts(), state.quorum.is_some());
        if let Some(obstacle) = state.obstacle.take() {
            return Ok(Self::without_scenario(facts, locate(DocError::new(Place::NOWHERE, obstacle))));
        }
        let scenario = import::build(unplaced::placed(state)).map_err(locate)?;
        Ok(Self { scenario: Some(scenario), tells_who_is_up, facts, ..Self::default() })
    }

    fn without_scenario(facts: Vec<Observation>, obstacle: DocError) -> Self {
        Self { facts, obstacle: Some(obstacle), ..Self::default() }
    }
}

/// An error says why this output isn't enough.
pub(super) type Found = Result<Answer, DocError>;

pub(super) enum Form {
    /// An object of JSON, YAML or XML that has these fields, or a list of such objects.
    Object(&'static [&'static str], fn(&Node<'_>) -> Option<Found>),
    /// A line with all of these words in it.
    Line(&'static [&'static str], fn(&Lines<'_>) -> Option<Found>),
}
use Form::{Line, Object};

/// The first row that fits counts, so what has more fields stands above what has fewer.
pub(super) const FORMS: &[(&str, Form)] = &[
    ("ceph tell mon.X mon_status", Object(&["monmap", "state", "rank"], mon_status::json)),
    ("ceph report", Object(&["monmap", "monmap_last_committed"], quorum_status::json)),
    ("ceph status", Object(&["monmap", "health", "quorum_names"], status::json)),
    ("ceph quorum_status", Object(&["monmap", "quorum_names"], quorum_status::json)),
    // The dashboard's API leaves out the names.
    ("ceph quorum_status", Object(&["monmap", "quorum"], quorum_status::json)),
    ("ceph mon dump", Object(&["mons"], mon_dump::json)),
    ("pvesh get ceph/mon", Object(&["host", "name", "state"], proxmox::json)),
    ("ceph mon dump", Object(&["rank", "name", "addr"], mon_dump::list)),
    ("ceph mon stat", Object(&["num_mons", "quorum"], mon_stat::json)),
    ("ceph health detail", Object(&["checks", "status"], health_detail::json)),
    ("connection scores dump", Object(&["reports", "half_life"], connection_scores::json)),
    ("ceph time-sync-status", Object(&["time_skew_status"], time_sync_status::json)),
    ("ceph orch ps", Object(&["daemon_type", "daemon_id"], orch::ps_json)),
    ("ceph orch ls", Object(&["service_type", "service_name"], orch::ls_json)),
    ("ceph mon metadata", Object(&["name", "ceph_version"], mon_metadata::json)),
    ("ceph node ls", Object(&["mon", "osd"], node_ls::json)),
    ("kubectl get", Object(&["kind", "metadata"], kubectl::json)),
    ("monmaptool --print", Line(&["monmaptool: monmap file"], mon_dump::tool)),
    ("ceph mon dump", Line(&["epoch "], mon_dump::text)),
    ("ceph mon dump", Line(&["fsid ", " 0: ", " mon."], mon_dump::joined)),
    ("ceph mon dump", Line(&["0: ", " mon."], mon_dump::headless)),
    ("ceph status", Line(&["monmap e", " mons at"], mon_stat::text)),
    ("ceph mon stat", Line(&[" mons at"], mon_stat::text)),
    ("ceph status", Line(&["mon: ", " daemon"], status::text)),
    ("ceph log last", Line(&[" is new leader, mons "], log::text)),
    ("ceph health detail", Line(&["(rank ", "is down (out of quorum)"], health_detail::text)),
    ("ceph orch ps", Line(&["mon."], orch::ps_text)),
    ("pvesh get ceph/mon", Line(&["mon.", ":"], proxmox::text)),
    ("pvesh get ceph/mon", Line(&["name", "addr", "quorum", "rank"], proxmox::table)),
    ("ceph orch ls", Line(&["mon ", "ago"], orch::ls_text)),
    ("rook-ceph-operator", Line(&["Mons:[{Name:"], rook::go)),
    ("rook-ceph-mon-endpoints", Line(&["="], rook::endpoints)),
    ("kubectl get", Line(&["rook-ceph-mon-"], kubectl::text)),
    ("ceph dashboard", Line(&["uorum"], dashboard::text)),
    ("microceph status", Line(&["MicroCeph deployment"], microceph::text)),
    ("ceph_mon_metadata", Line(&["ceph_mon_metadata{"], prometheus::text)),
];

/// A text around the line that was recognised.
pub(super) struct Lines<'a> {
    pub(super) all: &'a [&'a str],
    pub(super) at: usize,
}

impl<'a> Lines<'a> {
    pub(super) fn this(&self) -> &'a str {
        self.all[self.at]
    }

    /// This line and what follows, so many in all.
    pub(super) fn on(&self, count: usize) -> &'a [&'a str] {
        &self.all[self.at..self.all.len().min(self.at + count)]
    }

    /// The lines above this one, so many at most, nearest first.
    pub(super) fn above(&self, count: usize) -> impl Iterator<Item = &'a str> {
        self.all[self.at.saturating_sub(count)..self.at].iter().rev().copied()
    }

    /// The same many lines in both directions.
    fn near(&self, count: usize) -> impl Iterator<Item = &'a str> {
        self.above(count).chain(self.on(count).iter().copied())
    }

    /// The rows of a table whose first one this line is.
    pub(super) fn rows<T>(&self, row: impl Fn(&str) -> Option<T>) -> Option<Vec<T>> {
        const MOST: usize = 64;
        let is_first = !self.above(1).any(|line| row(line).is_some());
        let rows: Vec<T> = self.on(MOST).iter().map_while(|line| row(line)).collect();
        (is_first && !rows.is_empty()).then_some(rows)
    }

    pub(super) fn place(&self) -> Place {
        Place { line: self.at as u32 + 1, column: 1 }
    }
}

/// A whole monmap in JSON.
fn map_of(node: &Node<'_>) -> Found {
    if let Some(mons) = node.get("monmap").as_ref().unwrap_or(node).get("mons") {
        let last = mons.items_or_one().filter_map(|mon| whole_of(&mon, "rank")).max();
        if last.is_some_and(|last| last >= mons.items_or_one().count() as u64) {
            return Err(mons.error(Phrase::PrintedCutOff));
        }
    }
    let map = node.get("monmap");
    Answer::of(import::state(node)?, |error| map.as_ref().unwrap_or(node).locate(error))
}

pub(super) fn text_of(node: &Node<'_>, name: &str) -> Option<String> {
    node.get(name)?.as_text().map(str::to_owned)
}

fn whole_of(node: &Node<'_>, name: &str) -> Option<u64> {
    node.get(name)?.as_number()?.as_whole()
}
