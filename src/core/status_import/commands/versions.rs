//! Finds the monitors' release in `ceph versions`, in the output of similar commands, and in a monitor's log.

use super::super::excerpt::excerpt;
use super::super::facts::new_observation;
use super::super::observation::{Fact, Observation, Source};
use super::{ParseResult, ParsedOutput};
use crate::mon::Release;
use crate::scenario::syntax::Node;

/// The commands that list every release that the monitors run.
pub(in super::super) const ALL_MONS: &str = "ceph versions";
/// The commands that one monitor answers with its own release.
const ONE_MON: &str = "ceph version";
/// A version without its command, which may be that of a client or of another daemon.
pub(in super::super) const UNKNOWN_PROGRAM: &str = "version";

const PREFIX: &str = "ceph version ";

/// Parses `17.2.7`, or `ceph version 17.2.7 (b12291d…) quincy (stable)`. A development build has only the name.
pub(super) fn parse_release(version: &str) -> Option<Release> {
    let number = version.strip_prefix(PREFIX).unwrap_or(version).split(' ').next()?;
    if let [major, _, _, ..] = number.split('.').collect::<Vec<_>>()[..]
        && !number.contains(':')
    {
        return Release::find(major);
    }
    let (_, rest) = version.split_once(") ")?;
    Release::find(rest.split(' ').next()?)
}

/// Parses `ceph versions`, which counts the daemons of each type by version, but does not name them.
pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let versions = node.get("mon")?.value.fields().iter().filter(|field| field.name.starts_with(PREFIX));
    let releases = versions.filter_map(|field| parse_release(&field.name));
    let observations: Vec<_> = releases.map(|release| new_observation(Fact::Release(release.0), Vec::new())).collect();
    if observations.is_empty() {
        return None;
    }
    Some(Ok(ParsedOutput { observations, ..ParsedOutput::default() }))
}

/// Returns the release in the last line that a monitor logged at its start.
pub(in super::super) fn find_logged_release(text: &str) -> Option<Release> {
    let line = text.lines().rfind(|line| line.contains(", process ceph-mon, pid "))?;
    parse_release(&line[line.find(PREFIX)?..])
}

/// Finds the output of `ceph version`, `ceph mon versions` and `ceph tell mon.X version`. These are not in `FORMATS`,
/// because other programs print the same text, and only the command above it tells them apart.
pub(in super::super) fn find_releases(text: &str) -> Vec<Observation> {
    const MAX_OBSERVATIONS: usize = 100;
    if !text.contains("version") {
        return Vec::new();
    }

    let mut observations = Vec::new();
    // The last line that can say whose versions follow, and its number.
    let mut heading = ("", 0);
    let mut lines = (1..).zip(text.lines().map(str::trim)).peekable();
    while let Some((number, line)) = lines.next()
        && observations.len() < MAX_OBSERVATIONS
    {
        // `ceph tell mon.* version` puts each monitor's name before its answer.
        let named_answer = line.split_once(": ").filter(|(daemon, _)| daemon.starts_with("mon."));
        let (daemon, answer) = named_answer.unwrap_or(("", line));
        let releases = parse_answer(answer, lines.peek().map_or("", |(_, next_line)| next_line));
        if !daemon.is_empty() {
            heading = (daemon, number);
        } else if releases.is_empty() && !["", "{"].contains(&line) {
            heading = (line, number);
        }

        if !releases.is_empty()
            && let Some((summary, monitors)) = identify_subject(heading.0)
        {
            // All releases of one output have the same line number.
            let first_line = if daemon.is_empty() { heading.1 + 1 } else { number };
            let source = Source { file: 0, line: first_line, text: excerpt(line), summary };
            let observe =
                |release: Release| Observation::new(Fact::Release(release.0), monitors.clone(), source.clone());
            observations.extend(releases.into_iter().take(MAX_OBSERVATIONS).map(observe));
        }
    }
    observations
}

/// Returns the releases in a line that has only a version, as text or JSON.
fn parse_answer(line: &str, next_line: &str) -> Vec<Release> {
    let json = line.trim_start_matches(['{', ' ']);
    if json.starts_with("\"ceph version ") {
        return json.split('"').filter(|key| key.starts_with(PREFIX)).filter_map(parse_release).collect();
    }

    let is_stack_trace = next_line.starts_with("1: ");
    let is_from_ceph = line.contains(PREFIX) || line.contains("\"release\"") || next_line.starts_with("\"release\"");
    let version = match json.strip_prefix("\"version\":") {
        Some(value) if is_from_ceph => value.split('"').nth(1),
        None if line.starts_with(PREFIX) && line.ends_with(')') && !is_stack_trace => Some(line),
        _ => None,
    };
    version.and_then(parse_release).into_iter().collect()
}

/// Decides whose versions follow `heading`. Returns the kind of output, and the monitor if it is named. Returns `None`
/// for a client, another daemon, or a section of larger JSON.
fn identify_subject(heading: &str) -> Option<(&'static str, Vec<String>)> {
    let words: Vec<&str> = heading.split([' ', '\'', '"', '\\']).filter(|word| !word.is_empty()).collect();
    let has_word = |word: &str| words.contains(&word);
    let has_program = words.iter().any(|word| word.rsplit('/').next().is_some_and(|name| name.starts_with("ceph")));
    let is_query = has_program && ["version", "versions", "--version", "-v"].into_iter().any(has_word);

    if (is_query || words.len() == 1)
        && let Some(name) = words.iter().find_map(|word| word.strip_prefix("mon."))
    {
        let name = name.trim_end_matches(':');
        let is_name = !name.is_empty() && !name.contains(['*', '$']);
        return Some((ONE_MON, if is_name { vec![name.to_owned()] } else { Vec::new() }));
    }
    if is_query {
        return match words.array_windows().find(|[_, word]| word.starts_with("version"))? {
            ["mon", "versions"] => Some((ALL_MONS, Vec::new())),
            ["ceph", "version"] => Some((ONE_MON, Vec::new())),
            _ => None,
        };
    }

    let is_inside_output = heading.ends_with(['{', '[', ',']) || heading.starts_with('"');
    if is_inside_output { None } else { Some((UNKNOWN_PROGRAM, Vec::new())) }
}
