//! Renders the JSON lines of `monscope run --log`. The fields are documented in `docs/logs.md`.

use monscope_core::input::instant::Instant;
use monscope_core::text::Lang;
use serde::Serialize;

use crate::evidence::logs::{Election, Kind, Outage, Run};
use crate::findings::{Cause, Confidence, Finding, NextStep, Options};
use crate::phrase;
use crate::report::Report;
use crate::report::events::{Event, timeline_monitor_names};

/// The causes that are never merged into an event's line, because scripts select them by their own `kind`.
const UNMERGED_CAUSES: [Cause; 6] =
    [Cause::Partition, Cause::Unreachable, Cause::Mtu, Cause::WrongKey, Cause::Hung, Cause::Netsplit];

/// A `finding` line of `run --log`.
#[derive(Clone, Debug, Serialize)]
struct LogFinding {
    /// The kind of timeline event, or the cause's ID if no kind corresponds to it.
    kind: &'static str,
    monitors: Vec<String>,
    text: String,
    /// When the finding began, or `None` if no log line has a timestamp.
    from: Option<String>,
    to: Option<String>,
    confidence: Confidence,
    next: Vec<NextStep>,
    /// The cause that `monscope why` reports for this finding.
    cause: Option<&'static str>,
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum JsonLine<'a> {
    Election {
        at: String,
        /// The monitors that called the election, or `null` if the logs do not say.
        called_by: Option<Vec<&'a str>>,
        reason: &'static str,
        won_by: Option<&'a str>,
        quorum: Option<Vec<&'a str>>,
        epoch: Option<u32>,
        took_ms: Option<u64>,
    },
    Outage {
        from: String,
        to: Option<String>,
    },
    Finding(LogFinding),
    Summary {
        elections: usize,
        outage_ms: u64,
        leader: Option<&'a str>,
        quorum: Option<Vec<&'a str>>,
    },
}

impl Report {
    /// Returns newline-terminated JSON lines for the elections, outages and findings, followed by the summary.
    pub fn log_lines(&self, log_run: &Run, options: &Options) -> impl Iterator<Item = String> {
        let elections = log_run.elections.iter().map(|election| election_line(log_run, election));
        let outages = log_run.outages.iter().map(outage_line);
        let findings = log_findings(self, log_run, options).into_iter().map(JsonLine::Finding);
        elections.chain(outages).chain(findings).chain([summary_line(log_run)]).map(|line| to_json_line(&line))
    }
}

/// Returns the election summary, then the causes, then the incidents. A finding is merged into the line of the event
/// that it explains, because scripts select lines by event kind.
fn log_findings(report: &Report, log_run: &Run, options: &Options) -> Vec<LogFinding> {
    let is_replaced_by_finding =
        |event: &Event| event.explained_by.iter().any(|index| kind_override(&report.findings[*index]).is_some());
    let events: Vec<&Event> = report.events.iter().filter(|event| !is_replaced_by_finding(event)).collect();
    let mut event_lines: Vec<LogFinding> = events.iter().map(|event| event_line(event, log_run, options)).collect();

    let mut cause_lines = Vec::new();
    for (index, finding) in report.findings.iter().enumerate() {
        let mut matching_lines = lines_explained_by(index, finding, &events, &mut event_lines);

        // Only the last line gets the finding's text and steps, but all of them get its cause.
        let should_merge = !UNMERGED_CAUSES.contains(&finding.kind)
            && matching_lines.iter().any(|line| names_all_monitors(line, finding));
        match matching_lines.last_mut() {
            Some(line) if should_merge => merge_finding(line, finding, options.lang),
            _ => cause_lines.push(cause_line(finding, log_run, options)),
        }
        for line in matching_lines {
            line.cause = Some(finding.cause);
        }
    }

    let mut event_lines = event_lines.into_iter();
    let mut lines = Vec::new();
    if let Some(mut summary) = event_lines.next() {
        summary.text = join_sentences(&summary.text, &report.quorum.text, options.lang);
        lines.push(summary);
    }
    lines.extend(cause_lines);
    lines.extend(event_lines);
    lines
}

/// Returns the lines of the `events` that a finding explains. A line has only one cause, so it is skipped if an earlier
/// finding has given it a different one.
fn lines_explained_by<'a>(
    finding_index: usize,
    finding: &Finding,
    events: &[&Event],
    event_lines: &'a mut [LogFinding],
) -> Vec<&'a mut LogFinding> {
    let mut lines = Vec::new();
    for (line, event) in event_lines.iter_mut().zip(events) {
        if event.explained_by.contains(&finding_index)
            && can_represent(event.episode.kind, finding)
            && line.cause.is_none_or(|cause| cause == finding.cause)
        {
            lines.push(line);
        }
    }
    lines
}

fn names_all_monitors(line: &LogFinding, finding: &Finding) -> bool {
    timeline_monitor_names(finding).all(|name| line.monitors.iter().any(|monitor| monitor == name))
}

/// Appends a finding's text and steps to an event's line. The first finding's steps replace those of the event.
fn merge_finding(line: &mut LogFinding, finding: &Finding, lang: Lang) {
    line.text = join_sentences(&line.text, &finding.sentences(lang), lang);

    let has_earlier_finding = line.cause.is_some();
    if !has_earlier_finding {
        line.next.clear();
    }
    line.next.extend_from_slice(&finding.next);
}

fn join_sentences(first: &str, second: &str, lang: Lang) -> String {
    phrase::ReportSentences.with("first", first).with("second", second).text(lang)
}

/// Returns whether `finding` may be merged into the line of an event of `kind`. Events that are only symptoms of a
/// fault are excluded.
fn can_represent(kind: Kind, finding: &Finding) -> bool {
    match kind {
        Kind::NoMajority | Kind::Outside | Kind::LeftOut | Kind::Restart | Kind::Back => false,
        Kind::Lost => !finding.is_explanation || finding.kind == Cause::Absent,
        _ => true,
    }
}

/// Returns the kind under which a cause is always reported, even if the timeline has no such event.
const fn kind_override(finding: &Finding) -> Option<Kind> {
    match finding.kind {
        Cause::ClockSkew | Cause::LeaderClockSkew => Some(Kind::ClockSkew),
        Cause::ExpiredLeases => Some(Kind::LateLease),
        Cause::WrongFsid => Some(Kind::OtherCluster),
        _ => None,
    }
}

fn event_line(event: &Event, log_run: &Run, options: &Options) -> LogFinding {
    LogFinding {
        kind: event.episode.kind.name(),
        monitors: event.monitors(log_run).into_iter().map(str::to_owned).collect(),
        text: event.text.clone(),
        from: format_timestamp(log_run, event.episode.when.from),
        to: format_timestamp(log_run, event.episode.when.to),
        confidence: event.confidence(),
        next: event.steps(log_run, options),
        cause: None,
    }
}

fn cause_line(finding: &Finding, log_run: &Run, options: &Options) -> LogFinding {
    let when = finding.when.as_ref().map_or(log_run.period(), |when| when.span);
    LogFinding {
        kind: kind_override(finding).map_or(finding.cause, Kind::name),
        monitors: timeline_monitor_names(finding).map(str::to_owned).collect(),
        text: finding.sentences(options.lang),
        from: format_timestamp(log_run, when.from),
        to: format_timestamp(log_run, when.to),
        confidence: finding.confidence,
        next: finding.next.clone(),
        cause: Some(finding.cause),
    }
}

fn format_timestamp(log_run: &Run, at: Instant) -> Option<String> {
    let has_timestamps = log_run.from.is_some();
    has_timestamps.then(|| at.to_string())
}

fn to_json_line(line: &JsonLine<'_>) -> String {
    serde_json::to_string(line).unwrap_or_default() + "\n"
}

fn monitor_names<'a>(log_run: &'a Run, indices: &[usize]) -> Vec<&'a str> {
    indices.iter().map(|index| log_run.name(*index)).collect()
}

fn election_line<'a>(log_run: &'a Run, election: &Election) -> JsonLine<'a> {
    let callers = monitor_names(log_run, &election.called_by);
    JsonLine::Election {
        at: election.at.to_string(),
        called_by: if callers.is_empty() { None } else { Some(callers) },
        reason: election.reason.name(),
        won_by: election.won_by.map(|winner| log_run.name(winner)),
        quorum: election.quorum.as_deref().map(|quorum| monitor_names(log_run, quorum)),
        epoch: election.epoch,
        took_ms: election.duration_ms(),
    }
}

fn outage_line(outage: &Outage) -> JsonLine<'_> {
    JsonLine::Outage { from: outage.from.to_string(), to: outage.to.map(|to| to.to_string()) }
}

fn summary_line(log_run: &Run) -> JsonLine<'_> {
    let last_quorum = log_run.last_quorum();
    JsonLine::Summary {
        elections: log_run.elections.len(),
        outage_ms: log_run.outage_ms(),
        leader: last_quorum.map(|(leader, _)| log_run.name(leader)),
        quorum: last_quorum.map(|(_, quorum)| monitor_names(log_run, quorum)),
    }
}
