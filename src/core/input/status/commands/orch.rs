//! Parses `ceph orch ps`, which lists cephadm's daemons, and `ceph orch ls`, which only counts them. For
//! `ceph orch ls`, the monitors' names are taken from the placement hosts.

use super::super::refusal::with_next_step;
use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult, text_field};
use crate::scenario::syntax::{DocError, Node};
use crate::text::Phrase;

const PS_COMMAND: &str = "ceph orch ps";

/// Parses rows such as `mon.host1  host1  running (5d)  3m ago  5d  500M  2048M  17.2.5  cc65afd6173a`.
pub(super) fn parse_ps_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let mons = lines.parse_rows(parse_ps_row)?;
    Summary { command: PS_COMMAND, mons, is_modern: true, is_quorum_assumed: true, ..Summary::default() }.finish()
}

fn parse_ps_row(line: &str) -> Option<ListedMon> {
    let mut words = line.trim_start().strip_prefix("mon.")?.split_whitespace();
    let (name, _host) = (words.next()?, words.next()?);
    // Skip the ports column, which some releases print before the status.
    let status = words.find(|word| !word.starts_with(['*', ':']) && !word.contains(':'))?;
    let is_up = match status {
        "running" | "starting" => true,
        "stopped" | "error" | "unknown" | "host" => false,
        _ => return None,
    };
    line.contains("ago")
        .then(|| ListedMon { is_running: parse_is_running(status), ..ListedMon::new(name, Some(is_up)) })
}

fn parse_is_running(status: &str) -> Option<bool> {
    match status {
        "running" => Some(true),
        "stopped" | "error" => Some(false),
        _ => None,
    }
}

pub(super) fn parse_ps_json(node: &Node<'_>) -> Option<ParseResult> {
    let mut mons = Vec::new();
    for daemon in node.items_or_self().filter(|daemon| text_field(daemon, "daemon_type").as_deref() == Some("mon")) {
        let state = text_field(&daemon, "status_desc");
        let is_running = state.as_deref().and_then(parse_is_running);
        mons.push(ListedMon {
            is_running,
            ..ListedMon::new(&text_field(&daemon, "daemon_id")?, state.map(|state| state == "running"))
        });
    }
    if mons.is_empty() {
        return Some(Err(node.error(with_next_step(Phrase::GivenNoMons.with("command", PS_COMMAND)))));
    }
    Summary { command: PS_COMMAND, mons, is_modern: true, is_quorum_assumed: true, ..Summary::default() }.finish()
}

/// Parses a row such as `mon    3/5  2m ago  4w  host1;host2;host3`.
pub(super) fn parse_ls_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let words: Vec<&str> = lines.current_line().split_whitespace().collect();
    let is_running_ratio = |word: &&str| {
        word.split_once('/').is_some_and(|(up, total)| up.parse::<u8>().is_ok() && total.parse::<u8>().is_ok())
    };
    if words.first() != Some(&"mon") || !words.get(1).is_some_and(is_running_ratio) {
        return None;
    }
    let hosts: Vec<&str> = words.last()?.split(';').filter(|host| !host.contains(':')).collect();
    Some(
        mons_from_hosts(&hosts)
            .unwrap_or_else(|| Err(DocError::new(lines.position(), with_next_step(Phrase::GivenCounted)))),
    )
}

pub(super) fn parse_ls_json(node: &Node<'_>) -> Option<ParseResult> {
    let is_mon = |service: &Node<'_>| text_field(service, "service_type").as_deref() == Some("mon");
    let service = node.items_or_self().find(is_mon)?;
    let hosts = service.get("placement").and_then(|placement| {
        let hosts = placement.get("hosts")?;
        Some(hosts.items_or_self().filter_map(|host| host.as_text().map(str::to_owned)).collect::<Vec<String>>())
    });
    let hosts = hosts.unwrap_or_default();
    let hosts: Vec<&str> = hosts.iter().map(String::as_str).collect();
    Some(mons_from_hosts(&hosts).unwrap_or_else(|| Err(node.error(with_next_step(Phrase::GivenCounted)))))
}

fn mons_from_hosts(hosts: &[&str]) -> Option<ParseResult> {
    if hosts.len() < 2 {
        return None;
    }
    let mons = hosts.iter().map(|host| ListedMon::new(host, None)).collect();
    Summary { command: PS_COMMAND, mons, is_modern: true, is_quorum_assumed: true, ..Summary::default() }.finish()
}
