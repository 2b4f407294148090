//! Parses `ceph orch ps`, which lists cephadm's daemons, and `ceph orch ls`, which only counts them. For
//! `ceph orch ls`, the monitors' names are taken from the placement hosts.

use super::super::age::parse_age_secs;
use super::super::facts::new_observation;
use super::super::refusal::with_next_step;
use super::super::summary::{ListedMon, ProcessState, Summary};
use super::versions::parse_release;
use super::{LineCursor, ParseResult, integer_field, item_row, quote_field, text_field};
use crate::scenario::syntax::{DocError, Node};
use crate::status_import::observation::{Fact, Uptime};
use crate::text::phrase;

const PS_COMMAND: &str = "ceph orch ps";
const LS_COMMAND: &str = "ceph orch ls";
/// Minimum number of hosts for a placement to be read as the list of monitors.
const MIN_PLACEMENT_HOSTS: usize = 2;

/// Parses rows such as `mon.host1  host1  running (5d)  3m ago  5d  500M  2048M  17.2.5  cc65afd6173a`.
pub(super) fn parse_ps_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    summarize(PS_COMMAND, lines.parse_rows(parse_ps_row)?)
}

fn summarize(command: &'static str, mons: Vec<ListedMon>) -> Option<ParseResult> {
    Summary { command, mons, is_modern: true, is_quorum_assumed: true, ..Summary::default() }.finish()
}

fn parse_ps_row(line: &str) -> Option<ListedMon> {
    let mut words = line.trim_start().strip_prefix("mon.")?.split_whitespace();
    let name = words.next()?;
    let _host = words.next()?;
    // Skip the ports column, which some releases print before the status.
    let status = words.find(|word| !word.starts_with(['*', ':']) && !word.contains(':'))?;
    let is_up = match status {
        "running" | "starting" => true,
        // `host` is the first word of `host is offline`.
        "stopped" | "error" | "unknown" | "host" => false,
        _ => return None,
    };
    // Require the refresh time, such as `3m ago`, which distinguishes a row from other text about a monitor. A
    // daemon that has not been refreshed yet has an unknown version instead.
    if !line.contains("ago") && !line.contains("<unknown>") {
        return None;
    }

    let uptime = words.clone().next().and_then(parse_uptime);
    let release = words.find_map(parse_release);
    Some(ListedMon { process: Some(parse_state(status)), uptime, release, ..ListedMon::new(name, Some(is_up)) })
}

/// Parses the `(5d)` that follows `running`.
fn parse_uptime(word: &str) -> Option<Uptime> {
    let age = word.strip_prefix('(')?.strip_suffix(')')?;
    Some(Uptime { max_secs: parse_age_secs(age)?.end, follows_exit: false })
}

fn parse_state(status: &str) -> ProcessState {
    match status {
        "running" => ProcessState::Running,
        "stopped" | "error" => ProcessState::Stopped,
        _ => ProcessState::Unconfirmed,
    }
}

pub(super) fn parse_ps_json(node: &Node<'_>) -> Option<ParseResult> {
    let mut mons = Vec::new();
    for daemon in node.items_or_self().filter(|daemon| text_field(daemon, "daemon_type").as_deref() == Some("mon")) {
        let name = text_field(&daemon, "daemon_id")?;
        let status = text_field(&daemon, "status_desc");
        let process = status.as_deref().map(parse_state);
        let field = quote_field(&daemon, "status_desc").unwrap_or_default();
        let row = item_row(node, &daemon, &format!("mon.{name}"), &field);
        let is_up = status.map(|status| status == "running");
        let release = text_field(&daemon, "version").and_then(|version| parse_release(&version));
        mons.push(ListedMon { process, release, row, ..ListedMon::new(&name, is_up) });
    }

    if mons.is_empty() {
        return Some(Err(node.error(with_next_step(phrase::GivenNoMons.with("command", PS_COMMAND)))));
    }
    summarize(PS_COMMAND, mons)
}

/// Parses a row such as `mon    3/5  2m ago  4w  host1;host2;host3`.
pub(super) fn parse_ls_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let words: Vec<&str> = lines.current_line().split_whitespace().collect();
    let ["mon", running_ratio, ..] = words[..] else { return None };
    let (running_count, total_count) = running_ratio.split_once('/')?;
    let running_count: u8 = running_count.parse().ok()?;
    total_count.parse::<u8>().ok()?;

    // Skip the parts of the placement that are not hosts, such as `count:3` or `label:mon`.
    let hosts = words.last()?.split(';').filter(|host| !host.contains(':'));
    let mons: Vec<ListedMon> = hosts.map(|host| ListedMon::new(host, None)).collect();
    if mons.len() < MIN_PLACEMENT_HOSTS {
        return Some(Err(DocError::new(lines.position(), with_next_step(phrase::GivenCounted))));
    }
    summarize_service(mons, Some(running_count.into()))
}

/// Adds a warning if fewer monitors are running than the placement names. The output does not show which are down.
fn summarize_service(mons: Vec<ListedMon>, running_count: Option<u64>) -> Option<ParseResult> {
    let is_degraded = running_count.is_some_and(|count| count < mons.len() as u64);
    let mut result = summarize(LS_COMMAND, mons)?;
    if is_degraded && let Ok(output) = &mut result {
        output.observations.push(new_observation(Fact::TooFewRunning, Vec::new()));
    }
    Some(result)
}

pub(super) fn parse_ls_json(node: &Node<'_>) -> Option<ParseResult> {
    let is_mon = |service: &Node<'_>| text_field(service, "service_type").as_deref() == Some("mon");
    let service = node.items_or_self().find(is_mon)?;
    let mons = placed_mons(&service).unwrap_or_default();
    if mons.len() < MIN_PLACEMENT_HOSTS {
        return Some(Err(node.error(with_next_step(phrase::GivenCounted))));
    }
    let running_count = service.get("status").and_then(|status| integer_field(&status, "running"));
    summarize_service(mons, running_count)
}

fn placed_mons(service: &Node<'_>) -> Option<Vec<ListedMon>> {
    let placement = service.get("placement")?;
    let hosts = placement.get("hosts")?;
    Some(hosts.items_or_self().filter_map(|host| host.as_text()).map(|host| ListedMon::new(host, None)).collect())
}
