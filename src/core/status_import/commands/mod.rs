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
pub(super) mod versions;

use super::excerpt::excerpt;
use super::listing::{self, Listing};
use super::observation::{Observation, Source};
use super::summary::ListedMon;
use crate::mon::Release;
use crate::scenario::syntax::json::print;
use crate::scenario::syntax::{DocError, Node, Position};
use crate::text::phrase;

/// The parsed output of one command.
#[derive(Default)]
pub(super) struct ParsedOutput {
    pub(super) observations: Vec<Observation>,
    /// The monitors and settings needed to simulate the cluster. `None` if the output does not list all monitors.
    pub(super) listing: Option<Listing>,
    /// Whether the output shows a monitor's state, but that state was not recognized.
    pub(super) has_unknown_state: bool,
    /// The reason that this output cannot be simulated on its own. Its observations remain valid.
    pub(super) import_error: Option<DocError>,
}

impl ParsedOutput {
    /// Validates a listing and derives its observations. `locate` adds the position to an error.
    pub(super) fn from_listing(listing: Listing, locate: impl Fn(DocError) -> DocError) -> ParseResult {
        let make_error = |message| locate(DocError::new(Position::NOWHERE, message));
        listing.validate().map_err(make_error)?;
        let import_error = listing.import_error.clone().map(make_error);
        Ok(Self { observations: listing.observations(), listing: Some(listing), import_error, ..Self::default() })
    }

    fn without_listing(observations: Vec<Observation>, import_error: DocError) -> Self {
        Self { observations, import_error: Some(import_error), ..Self::default() }
    }
}

/// The result of parsing a recognized output. An error explains why the output is unusable.
pub(super) type ParseResult = Result<ParsedOutput, DocError>;

/// How to recognize one output format, and the function that parses it.
pub(super) enum OutputFormat {
    /// Matches a JSON, YAML or XML object that has these fields, or a list of such objects.
    Object(&'static [&'static str], fn(&Node<'_>) -> Option<ParseResult>),
    /// Matches a line that contains all of these strings.
    Line(&'static [&'static str], fn(&LineCursor<'_>) -> Option<ParseResult>),
}
use OutputFormat::{Line, Object};

/// The known output formats. The first match wins, so more specific formats come first.
pub(super) const FORMATS: &[(&str, OutputFormat)] = &[
    ("ceph tell mon.X mon_status", Object(&["monmap", "state", "rank"], mon_status::parse_json)),
    ("ceph report", Object(&["monmap", "monmap_last_committed"], quorum_status::parse_json)),
    ("ceph status", Object(&["monmap", "health", "quorum_names"], status::parse_json)),
    ("ceph quorum_status", Object(&["monmap", "quorum_names"], quorum_status::parse_json)),
    // Also accept `quorum` alone, because the Ceph Dashboard's API omits `quorum_names`.
    ("ceph quorum_status", Object(&["monmap", "quorum"], quorum_status::parse_json)),
    ("ceph mon dump", Object(&["mons"], mon_dump::parse_json)),
    ("pvesh get ceph/mon", Object(&["host", "name", "state"], proxmox::parse_json)),
    ("ceph mon dump", Object(&["rank", "name", "addr"], mon_dump::parse_list)),
    ("ceph mon stat", Object(&["num_mons", "quorum"], mon_stat::parse_json)),
    ("ceph health detail", Object(&["checks", "status"], health_detail::parse_json)),
    ("connection scores dump", Object(&["reports", "half_life"], connection_scores::parse_json)),
    ("ceph time-sync-status", Object(&["time_skew_status"], time_sync_status::parse_json)),
    ("ceph orch ps", Object(&["daemon_type", "daemon_id"], orch::parse_ps_json)),
    ("ceph orch ls", Object(&["service_type", "service_name"], orch::parse_ls_json)),
    ("ceph mon metadata", Object(&["name", "ceph_version"], mon_metadata::parse_json)),
    (versions::ALL_MONS, Object(&["mon"], versions::parse_json)),
    ("ceph node ls", Object(&["mon", "osd"], node_ls::parse_json)),
    ("kubectl get", Object(&["kind", "metadata"], kubectl::parse_json)),
    ("monmaptool --print", Line(&["monmaptool: monmap file"], mon_dump::parse_monmaptool)),
    ("ceph mon dump", Line(&["epoch "], mon_dump::parse_text)),
    ("ceph mon dump", Line(&["fsid ", " 0: ", " mon."], mon_dump::parse_single_line)),
    ("ceph mon dump", Line(&["0: ", " mon."], mon_dump::parse_headerless)),
    ("ceph status", Line(&["{"], mon_stat::parse_ceph_status_line)),
    ("ceph mon stat", Line(&["{"], mon_stat::parse_text)),
    ("ceph status", Line(&["mon: ", " daemon"], status::parse_text)),
    ("ceph log last", Line(&[" is new leader, mons "], log::parse_text)),
    ("ceph health detail", Line(&["(rank ", "is down (out of quorum)"], health_detail::parse_text)),
    ("ceph orch ps", Line(&["mon."], orch::parse_ps_text)),
    ("pvesh get ceph/mon", Line(&["mon.", ":"], proxmox::parse_text)),
    ("pvesh get ceph/mon", Line(&["name", "addr", "quorum", "rank"], proxmox::parse_table)),
    ("ceph orch ls", Line(&["mon ", "ago"], orch::parse_ls_text)),
    ("rook-ceph-operator", Line(&["Mons:[{Name:"], rook::parse_go_struct)),
    ("rook-ceph-mon-endpoints", Line(&["="], rook::parse_endpoints)),
    ("kubectl get", Line(&["rook-ceph-mon-"], kubectl::parse_text)),
    ("ceph dashboard", Line(&["uorum"], dashboard::parse_text)),
    ("microceph status", Line(&["MicroCeph deployment"], microceph::parse_text)),
    ("ceph_mon_metadata", Line(&["ceph_mon_metadata{"], prometheus::parse_text)),
];

/// A cursor over the lines of a text. `index` points to the line that matched an entry of `FORMATS`.
pub(super) struct LineCursor<'a> {
    pub(super) lines: &'a [&'a str],
    pub(super) index: usize,
}

impl<'a> LineCursor<'a> {
    pub(super) fn current_line(&self) -> &'a str {
        self.lines[self.index]
    }

    /// Returns up to `count` lines, starting with the current one.
    fn lines_ahead(&self, count: usize) -> &'a [&'a str] {
        &self.lines[self.index..self.lines.len().min(self.index + count)]
    }

    /// Returns up to `count` lines before the current one, nearest first.
    fn lines_above(&self, count: usize) -> impl Iterator<Item = &'a str> {
        self.lines[self.index.saturating_sub(count)..self.index].iter().rev().copied()
    }

    /// Returns up to `count` lines in each direction.
    fn lines_around(&self, count: usize) -> impl Iterator<Item = &'a str> {
        self.lines_above(count).chain(self.lines_ahead(count).iter().copied())
    }

    /// Parses consecutive table rows. Returns `None` unless the current line is the first row, so that each table is
    /// parsed only once.
    fn parse_rows(&self, parse_row: impl Fn(&str) -> Option<ListedMon>) -> Option<Vec<ListedMon>> {
        const MAX_ROWS: usize = 64;
        if self.lines_above(1).any(|line| parse_row(line).is_some()) {
            return None;
        }

        let mut mons = Vec::new();
        for (row_index, line) in (0..).zip(self.lines_ahead(MAX_ROWS)) {
            let Some(mon) = parse_row(line) else { break };
            let row = Source { line: row_index, text: excerpt(line), ..Source::default() };
            mons.push(ListedMon { row, ..mon });
        }
        if mons.is_empty() { None } else { Some(mons) }
    }

    fn position(&self) -> Position {
        Position { line: self.index as u32 + 1, column: 1 }
    }
}

/// Parses a JSON output that contains a complete monmap.
fn parse_monmap(node: &Node<'_>) -> ParseResult {
    let nested_monmap = node.get("monmap");
    let monmap = nested_monmap.as_ref().unwrap_or(node);
    if let Some(mons) = monmap.get("mons") {
        // Ranks are consecutive from 0, so a rank beyond the end of the list means that entries are missing.
        let max_rank = mons.items_or_self().filter_map(|mon| integer_field(&mon, "rank")).max();
        if max_rank.is_some_and(|max_rank| max_rank >= mons.items_or_self().count() as u64) {
            return Err(mons.error(phrase::PrintedCutOff));
        }
    }

    ParsedOutput::from_listing(listing::read_listing(node)?, |error| monmap.attach_location(error))
}

pub(super) fn text_field(node: &Node<'_>, name: &str) -> Option<String> {
    node.get(name)?.as_text().map(str::to_owned)
}

/// Returns the row for an `item` of a JSON or YAML `output`. It quotes the item's name and the `field` with its state.
fn item_row(output: &Node<'_>, item: &Node<'_>, name: &str, field: &str) -> Source {
    let line = item.value.at.line.saturating_sub(output.value.at.line);
    Source { line: line.into(), text: excerpt(&format!("{name} ... {field}")), ..Source::default() }
}

/// Formats a field of `node` as JSON, or returns `None` if it is missing.
fn quote_field(node: &Node<'_>, name: &str) -> Option<String> {
    Some(format!("\"{name}\": {}", print(node.get(name)?.value)))
}

/// Reads the `min_mon_release` of a monmap's summary.
fn read_min_release(monmap: &Node<'_>) -> Option<Release> {
    Release::find(&text_field(monmap, "min_mon_release_name")?)
}

fn integer_field(node: &Node<'_>, name: &str) -> Option<u64> {
    node.get(name)?.as_number()?.as_whole()
}
