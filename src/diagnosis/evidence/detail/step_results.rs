//! Recognizes the output of `df`, `journalctl` and `ceph pg stat`, so that the report does not suggest commands that
//! the user has already run.

use std::collections::BTreeMap;

use monscope_core::status_import::excerpt::excerpt;
use monscope_core::status_import::observation::Source;

use super::text_after;
use crate::evidence::logs::parse::origin::monitor_in_heading;
use crate::evidence::observation::{Fact, Message, Observation, StepResult};

/// The lowest disk usage reported by `df` that is treated as critical. `mon_data_avail_crit` defaults to 5% free.
const MIN_CRITICAL_PERCENT: u32 = 95;

pub(super) fn observe(text: &str, file: usize) -> Vec<Observation> {
    let make_observation = |kind, monitors, line_number| {
        Observation::new(Fact::StepResult(kind), monitors, Source { file, line: line_number, ..Source::default() })
    };

    let mut observations = Vec::new();
    for (line, line_number) in text.lines().zip(1..) {
        if let Some(name) = journal_monitor(line) {
            observations.push(make_observation(StepResult::Journal, vec![name.to_owned()], line_number));
        }
    }

    if let Some(line_number) = find_clean_pgs(text) {
        observations.push(make_observation(StepResult::CleanPlacementGroups, Vec::new(), line_number));
    }

    for (name, (used_percent, source)) in parse_disk_usage(text, file) {
        observations.push(make_observation(StepResult::DiskSpace, vec![name.clone()], source.line));
        // Infer the critical disk warning here, because Ceph cannot report it without a quorum.
        if used_percent >= MIN_CRITICAL_PERCENT {
            observations.push(Observation::new(Fact::Message(Message::DiskCritical, None), vec![name], source));
        }
    }
    observations
}

/// If the line is a `journalctl` command with no pipe or redirection, returns the monitor whose journal it prints.
fn journal_monitor(line: &str) -> Option<&str> {
    let arguments = text_after(line, "journalctl ")?;
    if arguments.contains(['|', '>']) {
        return None;
    }
    monitor_in_heading(line)
}

/// Returns the line number of the last list of placement group states, if all groups in it are `active+clean`.
fn find_clean_pgs(text: &str) -> Option<u64> {
    let mut pg_count = None;
    let mut clean_line_number = None;
    for (line, line_number) in text.lines().zip(1..) {
        if let Some(count) = parse_pg_count(line) {
            pg_count = Some(count);
        }
        if let Some(states) = text_after(line, " pgs: ") {
            // Compare with the total, because the list of states may be truncated.
            let first_state = states.split([',', ';']).next().unwrap_or_default().trim();
            let is_clean = pg_count.is_some_and(|count| first_state == format!("{count} active+clean"));
            clean_line_number = is_clean.then_some(line_number);
            pg_count = None;
        }
    }
    clean_line_number
}

/// Parses the total in `pools: 3 pools, 512 pgs`, or in the `512 pgs: …` of `ceph pg stat`.
fn parse_pg_count(line: &str) -> Option<u64> {
    let (before, after) = line.split_once(" pgs")?;
    let is_total = before.contains(" pools, ") || after.starts_with(':');
    if !is_total {
        return None;
    }
    before.rsplit(' ').next()?.parse().ok()
}

/// Returns the percentage of disk space used, by monitor name, from the last `df` of each monitor's data directory.
fn parse_disk_usage(text: &str, file: usize) -> BTreeMap<String, (u32, Source)> {
    let mut usage = BTreeMap::new();
    // The two lines before `row`.
    let mut command = "";
    let mut header = "";
    for (row, line) in text.lines().zip(1..) {
        if let Some(name) = df_monitor(command)
            && header.contains(" Avail")
            && let Some(used_percent) = parse_percentage(row)
        {
            let source = Source { file, line, text: excerpt(row), summary: "df" };
            usage.insert(name.to_owned(), (used_percent, source));
        }
        command = header;
        header = row;
    }
    usage
}

/// If the line is a `df` command for a monitor's data directory, returns that monitor.
fn df_monitor(line: &str) -> Option<&str> {
    let path = text_after(line, "df ")?.split_whitespace().next_back()?;
    let rest = ["/mon/ceph-", "/mon.", "/rook/mon-"].iter().find_map(|parent| text_after(path, parent))?;
    let name = rest.split('/').next()?;
    let is_valid_name = !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    is_valid_name.then_some(name)
}

fn parse_percentage(row: &str) -> Option<u32> {
    row.split_whitespace().find_map(|word| word.strip_suffix('%')?.parse().ok())
}
