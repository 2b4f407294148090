//! A report in the form of the `diagnosis` line of `monscope run`.
//!
//! The findings come from [`crate::diagnosis`]. This adds simulated runs that the page can replay.

mod outside;
mod runs;
mod words;

use serde::Serialize;

use crate::diagnosis::prediction::{Simulator, shared_locations};
use crate::diagnosis::{self, Finding, Method, NextStep, Options, QuorumState, Report};
use crate::input::Evidence;
use crate::scenario::{Origin, Scenario, Strategy};
use crate::text::{Lang, Phrase};
pub use outside::{Outside, Reason};
pub use runs::{Cure, Loss, Show};
pub use words::Words;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Diagnosis {
    /// Whether the input shows a quorum. `false` does not prove that there is none.
    pub quorum: bool,
    /// If the input does not name the leader, the lowest rank under the `classic` strategy; `notes` then says so.
    pub leader: Option<String>,
    pub monitors: usize,
    /// How many monitors were heard from, and how many a quorum needs.
    pub alive: usize,
    pub needed: usize,
    /// The verdict, then the findings that `outside` does not have.
    pub says: Vec<String>,
    /// Simulated.
    pub cures: Vec<Cure>,
    pub outside: Vec<Outside>,
    /// Simulated. The leader is last.
    pub losses: Vec<Loss>,
    pub notes: Vec<String>,
    pub checks: Vec<Check>,
    /// The titles of the guides in docs/troubleshooting.md that apply.
    pub clinic: Vec<&'static str>,
    /// The findings as `monscope why` reports them, with confidence and evidence.
    pub findings: Vec<Finding>,
}

/// A next step. Its commands are separated by line breaks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Check {
    pub text: String,
    pub packages: String,
    pub cephadm: String,
    pub rook: String,
}

/// Diagnoses what a scenario records of the output that it was imported from. `None` if it was not imported.
pub fn diagnose(scenario: &Scenario, lang: Lang) -> Option<Diagnosis> {
    diagnose_input(scenario, &Evidence::of_scenario(scenario), lang)
}

/// The same, with all the evidence in the original input.
pub fn diagnose_input(scenario: &Scenario, evidence: &Evidence, lang: Lang) -> Option<Diagnosis> {
    let Origin::Ceph { down, .. } = &scenario.origin else { return None };
    let report = diagnosis::diagnose(evidence, &Options::new(evidence, lang));
    let simulator = Simulator::new(scenario);
    let summary = &report.quorum;
    let has_quorum = summary.state == QuorumState::Shown;
    let size = scenario.seats();
    let alive = if summary.members.is_empty() { size.saturating_sub(down.len()) } else { summary.members.len() };
    let needed = size / 2 + 1;
    let lowest = summary.members.first().filter(|_| scenario.strategy == Strategy::Classic);
    let leader = summary.leader.as_ref().or(lowest).cloned();

    let outside = outside::list(&report, &simulator, down, lang);
    let is_listed = |finding: &Finding| {
        finding.is_explanation
            && !finding.monitors.is_empty()
            && finding.monitors.iter().all(|name| outside.iter().any(|it| it.mon == *name))
    };
    let others = report.findings.iter().filter(|finding| !is_listed(finding)).map(|finding| finding.sentences(lang));
    let verdict = [summary.headline.clone()].into_iter().chain(summary.detail.clone());
    let shared = shared_locations(scenario, &summary.members).into_iter().map(|note| note.text(lang));
    let plan = report.restart_plan.iter().map(|plan| plan.text.clone());
    Some(Diagnosis {
        quorum: has_quorum,
        monitors: size,
        alive,
        needed,
        says: verdict.chain(others).collect(),
        cures: if has_quorum {
            Vec::new()
        } else {
            runs::cures(&simulator, &report, &outside, needed.saturating_sub(alive), lang)
        },
        losses: runs::losses(&simulator, &report, leader.as_deref(), needed, lang),
        notes: shared.chain(plan).chain(report.notes.clone()).collect(),
        checks: checks(evidence, lang),
        clinic: guides(&report).iter().map(|guide| lang.say(*guide)).collect(),
        leader,
        outside,
        findings: report.findings,
    })
}

fn checks(evidence: &Evidence, lang: Lang) -> Vec<Check> {
    let steps = |method: Method| -> Vec<NextStep> {
        let mut options = Options::new(evidence, lang);
        options.install.method = method;
        let Report { findings, next, restart_plan, .. } = diagnosis::diagnose(evidence, &options);
        let plan = restart_plan.into_iter().flat_map(|plan| plan.steps);
        let mut steps: Vec<_> = findings.into_iter().flat_map(|finding| finding.next).chain(next).chain(plan).collect();
        steps.sort_by_key(|step| step.changes_cluster);
        steps
    };
    let rows = steps(Method::Packages).into_iter().zip(steps(Method::Cephadm)).zip(steps(Method::Rook));
    let checks = rows.map(|((packages, cephadm), rook)| Check {
        text: match evidence.install.method {
            Method::Cephadm => cephadm.text,
            Method::Rook => rook.text,
            _ => packages.text,
        },
        packages: packages.commands.join("\n"),
        cephadm: cephadm.commands.join("\n"),
        rook: rook.commands.join("\n"),
    });
    checks.collect()
}

/// The guide to monmap surgery is never offered: no input proves that the other monitors are lost for good.
pub(super) fn guides(report: &Report) -> [Phrase; 3] {
    let has_skew = report.findings.iter().any(|it| it.cause.ends_with("clock_skew") || it.cause == "expired_leases");
    match report.quorum.state {
        QuorumState::Shown if has_skew => [Phrase::ClinicClockSkew, Phrase::ClinicOutside, Phrase::ClinicAgain],
        QuorumState::Shown if report.restart_plan.is_some() => {
            [Phrase::ClinicRestart, Phrase::ClinicComesAndGoes, Phrase::ClinicAgain]
        }
        QuorumState::Shown => [Phrase::ClinicOutside, Phrase::ClinicComesAndGoes, Phrase::ClinicAgain],
        QuorumState::Unstable => [Phrase::ClinicAgain, Phrase::ClinicComesAndGoes, Phrase::ClinicOutside],
        QuorumState::Lost | QuorumState::Unknown => [Phrase::ClinicTooFew, Phrase::ClinicOutside, Phrase::ClinicAgain],
    }
}
