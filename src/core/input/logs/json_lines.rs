//! A run as JSON lines, for programs: `docs/logs.md` has every field.

use serde::Serialize;

use crate::input::logs::run::{Election, Finding, Outage, Run};
use crate::text::Lang;

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Line<'a> {
    Election {
        at: String,
        /// `null`: the log doesn't say.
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
    Finding {
        kind: &'static str,
        monitors: Vec<&'a str>,
        text: String,
        from: String,
        to: String,
    },
    Summary {
        elections: usize,
        outage_ms: u64,
        leader: Option<&'a str>,
        quorum: Option<Vec<&'a str>>,
    },
}

/// Elections, outages and findings, then the summary. Each ends with a line break.
pub fn lines(run: &Run, lang: Lang) -> impl Iterator<Item = String> {
    with_findings(run, run.findings.iter().map(move |finding| print(&finding_line(run, finding, lang))))
}

/// The same with other lines, made by [`finding`], in place of the timeline's findings.
pub fn with_findings(run: &Run, findings: impl Iterator<Item = String>) -> impl Iterator<Item = String> {
    let elections = run.elections.iter().map(|election| print(&election_line(run, election)));
    let outages = run.outages.iter().map(|outage| print(&outage_line(outage)));
    elections.chain(outages).chain(findings).chain(std::iter::once_with(|| print(&summary(run))))
}

pub fn finding(finding: &impl Serialize) -> String {
    print(&std::collections::BTreeMap::from([("finding", finding)]))
}

fn print(line: &impl Serialize) -> String {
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

fn finding_line<'a>(run: &'a Run, finding: &Finding, lang: Lang) -> Line<'a> {
    Line::Finding {
        kind: finding.kind.name(),
        monitors: names(run, &finding.monitors),
        text: finding.text.text(lang),
        from: finding.when.from.to_string(),
        to: finding.when.to.to_string(),
    }
}

fn summary(run: &Run) -> Line<'_> {
    let last = run.last_quorum();
    Line::Summary {
        elections: run.elections.len(),
        outage_ms: run.outage_ms(),
        leader: last.map(|(leader, _)| run.name(leader)),
        quorum: last.map(|(_, quorum)| names(run, quorum)),
    }
}
