//! Renders the JSON lines of `monscope run --log`. The fields are documented in `docs/logs.md`.

use serde::Serialize;

use crate::diagnosis::events::{Event, timeline_names};
use crate::diagnosis::{Cause, Confidence, Finding, NextStep, Options, Report};
use crate::input::logs::{Election, Instant, Kind, Outage, Run};
use crate::text::Phrase;

/// The causes that are never merged into an event's line, because existing scripts select them by their own `kind`.
const UNMERGED_CAUSES: [Cause; 6] =
    [Cause::Partition, Cause::Unreachable, Cause::Mtu, Cause::WrongKey, Cause::Hung, Cause::Netsplit];

/// A `finding` line of `run --log`.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct LogFinding {
    /// The kind of timeline event, or the cause's ID if no kind corresponds to it.
    pub kind: &'static str,
    pub monitors: Vec<String>,
    pub text: String,
    /// When the finding began, or `None` if no log line has a timestamp.
    pub from: Option<String>,
    pub to: Option<String>,
    pub confidence: Confidence,
    pub next: Vec<NextStep>,
    /// The cause that `monscope why` reports for this finding.
    cause: Option<&'static str>,
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Line<'a> {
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
    Summary {
        elections: usize,
        outage_ms: u64,
        leader: Option<&'a str>,
        quorum: Option<Vec<&'a str>>,
    },
}

/// Returns newline-terminated JSON lines for the elections, outages and findings, followed by the summary.
pub fn log_lines(report: &Report, run: &Run, options: &Options) -> impl Iterator<Item = String> {
    with_findings(run, log_findings(report, run, options).into_iter().map(|line| finding(&line)))
}

/// Returns the election summary, then the causes, then the incidents. A finding is merged into the line of the event
/// that it explains, because scripts select lines by event kind.
pub(crate) fn log_findings(report: &Report, run: &Run, options: &Options) -> Vec<LogFinding> {
    let join_sentences = |first: &str, second: &str| {
        Phrase::ReportSentences.with("first", first).with("second", second).text(options.lang)
    };
    let is_replaced = |event: &Event| event.explained_by.iter().any(|it| fixed_kind(&report.findings[*it]).is_some());
    let events: Vec<&Event> = report.events.iter().filter(|event| !is_replaced(event)).collect();
    let mut lines: Vec<LogFinding> = events.iter().map(|event| event_line(event, run, options)).collect();
    let mut cause_lines = Vec::new();
    for (index, finding) in report.findings.iter().enumerate() {
        let matching_lines = lines.iter_mut().zip(&events).filter(|(line, event)| {
            event.explained_by.contains(&index)
                && can_represent(event.episode.kind, finding)
                && line.cause.is_none_or(|cause| cause == finding.cause)
        });
        let mut matching_lines: Vec<&mut LogFinding> = matching_lines.map(|(line, _)| line).collect();
        let names_all_monitors =
            |line: &LogFinding| timeline_names(finding).all(|name| line.monitors.iter().any(|it| it == name));
        let is_covered =
            !UNMERGED_CAUSES.contains(&finding.kind) && matching_lines.iter().any(|line| names_all_monitors(line));
        let has_earlier_finding = matching_lines.last().is_some_and(|line| line.cause.is_some());
        matching_lines.iter_mut().for_each(|line| line.cause = Some(finding.cause));
        match matching_lines.last_mut().filter(|_| is_covered) {
            Some(line) => {
                line.text = join_sentences(&line.text, &finding.sentences(options.lang));
                if !has_earlier_finding {
                    line.next.clear();
                }
                line.next.extend_from_slice(&finding.next);
            }
            None => cause_lines.push(cause_line(finding, run, options)),
        }
    }
    let mut lines = lines.into_iter();
    let summary = lines.next().map(|line| LogFinding { text: join_sentences(&line.text, &report.quorum.text), ..line });
    summary.into_iter().chain(cause_lines).chain(lines).collect()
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
const fn fixed_kind(finding: &Finding) -> Option<Kind> {
    match finding.kind {
        Cause::ClockSkew | Cause::LeaderClockSkew => Some(Kind::ClockSkew),
        Cause::ExpiredLeases => Some(Kind::LateLease),
        Cause::WrongFsid => Some(Kind::OtherCluster),
        _ => None,
    }
}

fn event_line(event: &Event, run: &Run, options: &Options) -> LogFinding {
    LogFinding {
        kind: event.episode.kind.name(),
        monitors: event.monitors(run).into_iter().map(str::to_owned).collect(),
        text: event.text.clone(),
        from: timestamp(run, event.episode.when.from),
        to: timestamp(run, event.episode.when.to),
        confidence: event.confidence(),
        next: event.steps(run, options),
        cause: None,
    }
}

fn cause_line(finding: &Finding, run: &Run, options: &Options) -> LogFinding {
    let when = finding.when.as_ref().map_or(run.period(), |when| when.span);
    LogFinding {
        kind: fixed_kind(finding).map_or(finding.cause, Kind::name),
        monitors: timeline_names(finding).map(str::to_owned).collect(),
        text: finding.sentences(options.lang),
        from: timestamp(run, when.from),
        to: timestamp(run, when.to),
        confidence: finding.confidence,
        next: finding.next.clone(),
        cause: Some(finding.cause),
    }
}

fn timestamp(run: &Run, at: Instant) -> Option<String> {
    run.from.map(|_| at.to_string())
}

/// Returns JSON lines for the elections and outages, then `findings` (serialized by [`finding`]), then the summary.
pub fn with_findings(run: &Run, findings: impl Iterator<Item = String>) -> impl Iterator<Item = String> {
    let elections = run.elections.iter().map(|election| to_json_line(&election_line(run, election)));
    let outages = run.outages.iter().map(|outage| to_json_line(&outage_line(outage)));
    elections.chain(outages).chain(findings).chain(std::iter::once_with(|| to_json_line(&summary_line(run))))
}

pub fn finding(finding: &impl Serialize) -> String {
    to_json_line(&std::collections::BTreeMap::from([("finding", finding)]))
}

fn to_json_line(line: &impl Serialize) -> String {
    serde_json::to_string(line).unwrap_or_default() + "\n"
}

fn names<'a>(run: &'a Run, monitors: &[usize]) -> Vec<&'a str> {
    monitors.iter().map(|monitor| run.name(*monitor)).collect()
}

fn election_line<'a>(run: &'a Run, election: &Election) -> Line<'a> {
    Line::Election {
        at: election.at.to_string(),
        called_by: Some(names(run, &election.called_by)).filter(|callers| !callers.is_empty()),
        reason: election.reason.name(),
        won_by: election.won_by.map(|winner| run.name(winner)),
        quorum: election.quorum.as_deref().map(|quorum| names(run, quorum)),
        epoch: election.epoch,
        took_ms: election.took_ms(),
    }
}

fn outage_line(outage: &Outage) -> Line<'_> {
    Line::Outage { from: outage.from.to_string(), to: outage.to.map(|to| to.to_string()) }
}

fn summary_line(run: &Run) -> Line<'_> {
    let last_quorum = run.last_quorum();
    Line::Summary {
        elections: run.elections.len(),
        outage_ms: run.outage_ms(),
        leader: last_quorum.map(|(leader, _)| run.name(leader)),
        quorum: last_quorum.map(|(_, quorum)| names(run, quorum)),
    }
}
