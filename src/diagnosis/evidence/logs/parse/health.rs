//! Extracts monitor names and values from the health checks and warnings that match a row of the message table in
//! `table.rs`.

use monscope_core::status_import::observation::{Quorum, rank_placeholder};

use super::mentions;
use super::values::{
    Attribution, KeywordMatch, ParsedMessage, first_word, for_cluster, last_named_monitor, leading_number,
    plain_message, with_value,
};
use crate::evidence::detail::FailedCheck;
use crate::evidence::observation::{Fact, Message};

/// The percentage of free space below which a monitor does not start (`mon_data_avail_crit`).
const CRITICAL_FREE_PERCENT: u32 = 5;

/// Parses the monitors listed after the keywords, as in `clock skew detected on mon.b, mon.c`.
pub(super) fn parse_mons_after(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let words = hit.after.split(';').next()?.split_whitespace();
    let name_list: Vec<&str> = words.take_while(|word| word.starts_with("mon.") || *word == "and").collect();
    Some(plain_message(message, Attribution::Monitors(mentions::prefixed_names(&name_list.join(" ")))))
}

/// Parses the monitors listed before the keywords, as in `mon c is low on …` or `mons a,b are low on …`.
pub(super) fn parse_mons_before(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    // Read backward, skipping the verb.
    let mut words = hit.before.split_whitespace().rev().skip(1);
    let name_list = words.next()?;
    let daemon_type = words.next()?;
    if !daemon_type.ends_with("mon") && !daemon_type.ends_with("mons") {
        return None;
    }
    Some(plain_message(message, Attribution::Monitors(mentions::parse_list(name_list))))
}

/// Parses the monitor named before the keywords, as in `mon.c (rank 2) addr … is down (out of quorum)`.
pub(super) fn parse_mon_before(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    Some(plain_message(message, last_named_monitor(hit.before)?))
}

/// Parses the percentage of free disk space from `mon.c has 3% avail`.
pub(super) fn parse_free_space(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let (subject, percent) = hit.before.rsplit_once(" has ")?;
    let is_critical = percent.parse::<u32>().ok()? <= CRITICAL_FREE_PERCENT;
    let message = if is_critical { Message::DiskCritical } else { message };
    Some(with_value(message, percent, last_named_monitor(subject)?))
}

/// Parses `mon.c clock skew 0.2s > max 0.05s`. Logs give a rank instead of a name, as in `2 clock skew …` or
/// `mon.2 ADDRESS clock skew …`.
pub(super) fn parse_clock_skew(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    if !hit.after.contains("> max") {
        return None;
    }
    let seconds = leading_number(hit.after)?;
    let monitor = skewed_monitor(hit.before)?;
    Some(with_value(message, seconds, Attribution::Monitors(vec![monitor])))
}

/// Returns the name of the monitor in the text before `clock skew`, or a placeholder for its rank.
fn skewed_monitor(text: &str) -> Option<String> {
    // The form `mon.c addr ADDRESS clock skew …` gives a name, and its address may have brackets. In other forms, skip
    // everything up to `[WRN]` or `;`, which can name another monitor.
    let has_address_label = text.contains("addr ");
    let subject = if has_address_label { text } else { text.rsplit([']', ';']).next()? };
    if let Some(last_word) = subject.split_whitespace().last()
        && last_word.parse::<u8>().is_ok()
    {
        return Some(rank_placeholder(last_word));
    }

    let name = mentions::prefixed_names(subject).pop()?;
    let is_rank = name.parse::<u8>().is_ok() && !has_address_label;
    Some(if is_rank { rank_placeholder(name) } else { name })
}

/// Parses the quorum from `1/3 mons down, quorum a,b` or, before Luminous, `1 mons down, quorum 0,1 a,b`.
pub(super) fn parse_mons_down(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    let counts = hit.before.rsplit(|c: char| !c.is_ascii_digit() && c != '/').next()?;
    let (down_count, stated_total) = counts.split_once('/').unwrap_or((counts, ""));
    let down_count: usize = down_count.parse().ok()?;
    let stated_total: Option<usize> = stated_total.parse().ok();

    // The old format has no total, and lists the ranks before the names.
    let names_column = if stated_total.is_some() { 0 } else { 1 };
    let members = mentions::parse_list(hit.after.split_whitespace().nth(names_column)?);
    let monitor_count = down_count.checked_add(members.len())?;

    // Reject a truncated list of members, which would otherwise look like a smaller quorum.
    let is_complete = match stated_total {
        Some(total) => total == monitor_count,
        None => first_word(hit.after).split(',').count() == members.len(),
    };
    if !is_complete {
        return None;
    }

    let quorum = Quorum {
        size: Some(monitor_count),
        is_from_health: true,
        is_log_entry: hit.is_log_entry || has_cluster_log_prefix(hit.before),
        starts_health_output: hit.line.trim_start().starts_with("HEALTH_"),
        ..Quorum::default()
    };
    Some(ParsedMessage { fact: Fact::Quorum(quorum), attribution: Attribution::Monitors(members) })
}

/// Whether the text before a `MON_DOWN` summary occurs only in the cluster log, and not in `ceph health detail`.
fn has_cluster_log_prefix(text: &str) -> bool {
    // `ceph health detail` also prints `[WRN]` directly before the code, so that one does not count.
    let prefix = text.rsplit_once("[WRN] MON_DOWN: ").map_or(text, |(prefix, _)| prefix);
    ["Health check ", "Health detail: ", "overall HEALTH_", "[INF]", "[WRN]", "[ERR]"]
        .iter()
        .any(|part| prefix.contains(part))
}

fn leading_health_code(text: &str) -> String {
    text.chars().take_while(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || *c == '_').take(40).collect()
}

pub(super) fn with_check_code(_: &KeywordMatch<'_>, code: &str) -> Option<ParsedMessage> {
    Some(with_value(Message::OtherCheck, code, Attribution::Monitors(Vec::new())))
}

/// Parses `1 network partition detected`, which is how `ceph status` summarizes the `MON_NETSPLIT` health check.
pub(super) fn parse_netsplit_summary(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    if !hit.after.trim_start_matches('s').starts_with(" detected") {
        return None;
    }
    with_check_code(hit, "MON_NETSPLIT")
}

/// Parses the code of a `MON_*` health check that has no row of its own in the message table.
pub(super) fn parse_check_code(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    const CODES_WITH_OWN_ROW: [&str; 5] = ["DOWN", "CLOCK_SKEW", "DISK_LOW", "DISK_CRIT", "DISK_BIG"];
    let code = leading_health_code(hit.after);
    if CODES_WITH_OWN_ROW.contains(&code.as_str()) {
        return None;
    }

    let is_in_health_detail = hit.before.ends_with("] ") && hit.after[code.len()..].starts_with(':');
    let is_in_cluster_log = hit.before.contains("Health check") && hit.before.ends_with('(');
    let is_muted_netsplit = code == "NETSPLIT" && hit.before.contains("(muted: ");
    if is_in_health_detail || is_in_cluster_log || is_muted_netsplit {
        return with_check_code(hit, &format!("MON_{code}"));
    }
    None
}

/// Parses a health check that has no row of its own, such as `Health check failed: 1 osds down (OSD_DOWN)`.
pub(super) fn parse_cluster_check(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    // The row for slow operations covers only monitors, so those of OSDs are handled here.
    let has_own_row = hit.after.contains("(MON_") || (hit.after.contains("(SLOW_OPS") && !hit.after.contains("osd."));
    if has_own_row || FailedCheck::from_log(hit.line).is_none() {
        return None;
    }
    for_cluster(hit, message)
}

/// Accepts any warning about monitors, except a line of a health report, whose check is tracked until it clears.
pub(super) fn parse_warning(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let text = hit.after.trim_start_matches(" :");
    let is_health_report = text.starts_with("     ") || FailedCheck::is_code(first_word(text).trim_end_matches(':'));
    if is_health_report {
        return None;
    }

    let is_own_warning = hit.line.starts_with("mon.") && first_word(hit.line).contains('@');
    if is_own_warning || FailedCheck::about_monitors(text).is_some() {
        return for_cluster(hit, message);
    }
    None
}

pub(super) fn parse_unknown_location(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    with_check_code(hit, "NONEXISTENT_MON_CRUSH_LOC_STRETCH_MODE")
}

pub(super) fn parse_cleared_check(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    Some(with_value(message, &leading_health_code(hit.after), Attribution::Monitors(Vec::new())))
}

/// Parses a `HEALTH_*` status. As command output, it proves that a quorum exists. In a log, `HEALTH_OK` clears all
/// earlier checks.
pub(super) fn parse_health_status(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let status = leading_health_code(hit.after);
    if hit.is_log_entry {
        return if status == "OK" { for_cluster(hit, message) } else { None };
    }

    // Accept the status only at the start of a line, or as the value of a `health` or `status` field.
    let label = hit.before.trim_matches(|c: char| c.is_whitespace() || "\"':`".contains(c));
    let is_status_field = ["", "health", "status"].contains(&label) || label.ends_with("<status>");
    if !is_status_field || !["OK", "WARN", "ERR"].contains(&status.as_str()) {
        return None;
    }

    let starts_health_output = hit.before.trim().is_empty();
    let quorum = Quorum { is_from_health: true, starts_health_output, ..Quorum::default() };
    Some(ParsedMessage { fact: Fact::Quorum(quorum), attribution: Attribution::Monitors(Vec::new()) })
}
