//! Combines a report with the timeline of the logs, for `run --log` and the page's log panel.

use serde::Serialize;

use super::finding::{Finding, NextStep, next_step};
use super::report::{Options, Report};
use super::rules::{Confidence, for_incident};
use crate::input::logs::{self, Kind, Run, Sure, When};
use crate::shell::Target;
use crate::text::Phrase;

/// The timeline's kind for each cause that it also recognizes. `true` if the rule says more, and so replaces it.
const EQUIVALENTS: &[(&str, Kind, bool)] = &[
    ("clock_skew", Kind::ClockSkew, true),
    ("leader_clock_skew", Kind::ClockSkew, true),
    ("expired_leases", Kind::LateLease, true),
    ("wrong_fsid", Kind::OtherCluster, true),
    ("broken_link", Kind::BrokenLink, false),
    ("earlier_broken_link", Kind::BrokenLink, false),
    ("crash_loop", Kind::CrashLoop, false),
    ("crashed", Kind::Crash, false),
    ("earlier_crash", Kind::Crash, false),
    ("earlier_crash", Kind::CrashLoop, false),
    ("disk_full", Kind::DiskFull, false),
    ("out_of_memory", Kind::OutOfMemory, false),
    ("earlier_out_of_memory", Kind::OutOfMemory, false),
    ("quorum_exit", Kind::QuorumExit, false),
    ("removed", Kind::Monmap, false),
    ("repeated_elections", Kind::Elections, false),
    ("slow", Kind::SlowStore, false),
    ("stopped", Kind::Shutdown, false),
    ("stopped", Kind::Stop, false),
    ("maintenance", Kind::Shutdown, false),
    ("absent", Kind::Lost, false),
    ("absent", Kind::Stop, false),
    ("flapping", Kind::ComesAndGoes, false),
    ("flapping", Kind::Stop, false),
    ("flapping", Kind::Lost, false),
    ("interruption", Kind::Stop, false),
    ("interruption", Kind::Lost, false),
    ("interruption", Kind::Freeze, false),
    ("interruption", Kind::CutOff, false),
];

fn equivalents(finding: &Finding) -> impl Iterator<Item = (Kind, bool)> {
    EQUIVALENTS.iter().filter(|(cause, ..)| *cause == finding.cause).map(|(_, kind, replaces)| (*kind, *replaces))
}

/// A `finding` line of `run --log`.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct LogFinding {
    /// A kind of the timeline, or a cause for which the timeline has none.
    pub kind: &'static str,
    pub monitors: Vec<String>,
    pub text: String,
    /// `None` if no line has a timestamp.
    pub from: Option<String>,
    pub to: Option<String>,
    pub confidence: Confidence,
    pub next: Vec<NextStep>,
}

impl Report {
    /// The findings that the timeline lacks, and the timeline's findings that they do not replace.
    pub(crate) fn merge_with<'a>(&'a self, run: &'a Run) -> (Vec<&'a Finding>, Vec<&'a logs::Finding>) {
        let is_in_timeline = |finding: &Finding, kind: Kind| {
            let is_about = |known: &logs::Finding| {
                let names = || known.monitors.iter().map(|monitor| run.name(*monitor));
                finding.monitors.iter().all(|name| names().any(|known| known == name.trim_start_matches("rank ")))
            };
            run.findings.iter().any(|known| known.kind == kind && is_about(known))
        };
        let is_new = |it: &&Finding| equivalents(it).all(|(kind, replaces)| replaces || !is_in_timeline(it, kind));
        let causes: Vec<&Finding> = self.findings.iter().filter(is_new).collect();
        let is_replaced = |kind: Kind| {
            // Expired leases are a symptom of a measured skew.
            let replaces = |own: Kind| own == kind || (own, kind) == (Kind::ClockSkew, Kind::LateLease);
            causes.iter().flat_map(|finding| equivalents(finding)).any(|(own, is_better)| is_better && replaces(own))
        };
        let incidents = run.findings.iter().filter(|finding| !is_replaced(finding.kind)).collect();
        (causes, incidents)
    }

    /// The summary of the elections, then the causes, then the incidents.
    pub fn log_findings(&self, run: &Run, options: &Options) -> Vec<LogFinding> {
        let (causes, incidents) = self.merge_with(run);
        let time = |at: logs::Instant| run.from.map(|_| at.to_string());
        let incident = |finding: &&logs::Finding| {
            let monitors: Vec<&str> = finding.monitors.iter().map(|monitor| run.name(*monitor)).collect();
            let address = |name: &str| run.monitors.iter().find(|monitor| monitor.name == name)?.address.as_deref();
            let step = for_incident(finding.kind).map(|step| next_step(&step, &monitors, &[], None, &address, options));
            LogFinding {
                kind: finding.kind.name(),
                monitors: monitors.iter().map(|name| (*name).to_owned()).collect(),
                text: finding.text.text(options.lang),
                from: time(finding.when.from),
                to: time(finding.when.to),
                confidence: match finding.is {
                    Sure::InLog => Confidence::Observed,
                    Sure::Concluded => Confidence::Inferred,
                    Sure::Unknown => Confidence::Possible,
                },
                next: step.into_iter().collect(),
            }
        };
        let cause = |finding: &&Finding| {
            let whole = When { from: run.from.unwrap_or_default(), to: run.to.unwrap_or_default() };
            let when = finding.when.as_ref().map_or(whole, |when| when.span);
            let replaced = equivalents(finding).find(|(_, replaces)| *replaces);
            LogFinding {
                kind: replaced.map_or(finding.cause, |(kind, _)| kind.name()),
                monitors: finding.monitors.iter().map(|name| name.trim_start_matches("rank ").to_owned()).collect(),
                text: finding.sentences(options.lang),
                from: time(when.from),
                to: time(when.to),
                confidence: finding.confidence,
                next: finding.next.clone(),
            }
        };
        let (summary, incidents) = incidents.split_at(incidents.len().min(1));
        summary.iter().map(incident).chain(causes.iter().map(cause)).chain(incidents.iter().map(incident)).collect()
    }
}

/// Fills in the `next` field of the timeline's findings, with one command each.
pub fn add_next_steps(run: &mut Run, install: &crate::shell::Install) {
    let Run { findings, monitors, .. } = run;
    for finding in findings {
        let (Some(step), Some(first), Some(last)) =
            (for_incident(finding.kind), finding.monitors.first(), finding.monitors.last())
        else {
            continue;
        };
        let subject = if finding.kind == Kind::BrokenLink { last } else { first };
        let (Some(first), Some(subject)) = (monitors.get(*first), monitors.get(*subject)) else { continue };
        let target = Target::new(install, &subject.name, None, subject.address.as_deref());
        let name = super::wording::name;
        let host = Phrase::ReportHost.with("mon", name(&subject.name));
        let text = step.describe(install.method, host, name(&subject.name), name(&first.name));
        let command = step.commands.iter().flat_map(|command| command.lines(&target)).next();
        finding.next =
            command.map(|command| Phrase::verbatim("{text} `{command}`").with("text", text).with("command", command));
    }
}
