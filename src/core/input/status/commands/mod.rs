//! The parsers for command output: one module per command, and one row of `FORMATS` per output format.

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

use super::import::{self, Listing};
use super::named::Mon;
use super::views::View;
use crate::input::excerpt::excerpt;
use crate::input::observation::{Observation, Source};
use crate::scenario::syntax::{DocError, Node, Place};
use crate::text::Phrase;

/// The parsed output of one command.
#[derive(Default)]
pub(super) struct Parsed {
    pub(super) facts: Vec<Observation>,
    /// The details that a simulation needs. `None` if the output does not list all monitors.
    pub(super) listing: Option<Listing>,
    pub(super) views: Vec<View>,
    /// Why this output alone cannot be simulated, although it is informative.
    pub(super) obstacle: Option<DocError>,
}

impl Parsed {
    /// Validates a listing and derives its observations. `locate` adds the position to an error.
    pub(super) fn of(listing: Listing, locate: impl Fn(DocError) -> DocError) -> Found {
        let error = |message| locate(DocError::new(Place::NOWHERE, message));
        listing.validate().map_err(error)?;
        let obstacle = listing.obstacle.clone().map(error);
        Ok(Self { facts: listing.facts(), listing: Some(listing), views: Vec::new(), obstacle })
    }

    fn without_listing(facts: Vec<Observation>, obstacle: DocError) -> Self {
        Self { facts, obstacle: Some(obstacle), ..Self::default() }
    }
}

/// The result of parsing a recognized output. An error explains why the output is unusable.
pub(super) type Found = Result<Parsed, DocError>;

pub(super) enum Form {
    /// Matches a JSON, YAML or XML object that has these fields, or a list of such objects.
    Object(&'static [&'static str], fn(&Node<'_>) -> Option<Found>),
    /// Matches a line that contains all of these strings.
    Line(&'static [&'static str], fn(&Lines<'_>) -> Option<Found>),
}
use Form::{Line, Object};

/// The known output formats. The first match wins, so more specific formats come first.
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
    ("ceph status", Line(&["{"], mon_stat::in_status)),
    ("ceph mon stat", Line(&["{"], mon_stat::text)),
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

/// The lines of a text, positioned at the line that matched a format.
pub(super) struct Lines<'a> {
    pub(super) all: &'a [&'a str],
    pub(super) at: usize,
}

impl<'a> Lines<'a> {
    pub(super) fn this(&self) -> &'a str {
        self.all[self.at]
    }

    /// Returns up to `count` lines, starting with the current one.
    pub(super) fn on(&self, count: usize) -> &'a [&'a str] {
        &self.all[self.at..self.all.len().min(self.at + count)]
    }

    /// Returns up to `count` lines before the current one, nearest first.
    pub(super) fn above(&self, count: usize) -> impl Iterator<Item = &'a str> {
        self.all[self.at.saturating_sub(count)..self.at].iter().rev().copied()
    }

    /// Returns up to `count` lines in each direction.
    fn near(&self, count: usize) -> impl Iterator<Item = &'a str> {
        self.above(count).chain(self.on(count).iter().copied())
    }

    /// Parses consecutive table rows. Returns `None` unless the current line is the first row.
    pub(super) fn rows(&self, row: impl Fn(&str) -> Option<Mon>) -> Option<Vec<Mon>> {
        const MOST: usize = 64;
        let is_first = !self.above(1).any(|line| row(line).is_some());
        let parse = |(line, text): (u64, &&str)| {
            row(text).map(|mon| Mon { row: Source { line, text: excerpt(text), ..Source::default() }, ..mon })
        };
        let rows: Vec<Mon> = (0..).zip(self.on(MOST)).map_while(parse).collect();
        (is_first && !rows.is_empty()).then_some(rows)
    }

    pub(super) fn place(&self) -> Place {
        Place { line: self.at as u32 + 1, column: 1 }
    }
}

/// Parses a JSON output that contains a complete monmap.
fn map_of(node: &Node<'_>) -> Found {
    if let Some(mons) = node.get("monmap").as_ref().unwrap_or(node).get("mons") {
        let last = mons.items_or_one().filter_map(|mon| whole_of(&mon, "rank")).max();
        if last.is_some_and(|last| last >= mons.items_or_one().count() as u64) {
            return Err(mons.error(Phrase::PrintedCutOff));
        }
    }
    let map = node.get("monmap");
    Parsed::of(import::state(node)?, |error| map.as_ref().unwrap_or(node).locate(error))
}

pub(super) fn text_of(node: &Node<'_>, name: &str) -> Option<String> {
    node.get(name)?.as_text().map(str::to_owned)
}

fn whole_of(node: &Node<'_>, name: &str) -> Option<u64> {
    node.get(name)?.as_number()?.as_whole()
}
