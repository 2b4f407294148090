//! Renders a report as a [`Diagnosis`].

use super::{Check, Diagnosis, SuggestedRuns, applicable_guides};
use crate::diagnosis::prediction::shared_location_warnings;
use crate::diagnosis::{Finding, Method, NextStep, QuorumState, Report};
use crate::scenario::Scenario;
use crate::text::Lang;

/// Builds the `diagnosis` JSON line that `monscope run` prints. Returns `None` if the scenario was not imported from
/// Ceph output.
///
/// `reports_by_method` holds the report with commands for packages, cephadm and Rook, in that order.
pub fn diagnosis_line(scenario: &Scenario, report: &Report, per_method: [&Report; 3], lang: Lang) -> Option<Diagnosis> {
    let SuggestedRuns { leader, alive, needed, fixes, outside, losses } = SuggestedRuns::new(scenario, report, lang)?;
    let summary = &report.quorum;
    let is_listed_in_outside = |finding: &Finding| {
        finding.is_explanation
            && !finding.monitors.is_empty()
            && finding.monitors.iter().all(|name| outside.iter().any(|it| it.mon == *name))
    };
    let other_findings =
        report.findings.iter().filter(|finding| !is_listed_in_outside(finding)).map(|finding| finding.sentences(lang));
    let verdict = [summary.headline.clone()].into_iter().chain(summary.detail.clone());
    let location_notes = shared_location_warnings(scenario, &summary.members).into_iter().map(|note| note.text(lang));
    let restart_notes = report.restart_plan.iter().map(|restart_notes| restart_notes.text.clone());
    Some(Diagnosis {
        quorum: summary.state == QuorumState::Shown,
        monitors: scenario.seats(),
        alive,
        needed,
        says: verdict.chain(other_findings).collect(),
        cures: fixes,
        losses,
        notes: location_notes.chain(restart_notes).chain(report.notes.clone()).collect(),
        checks: build_checks(per_method, report.install),
        clinic: applicable_guides(report).iter().map(|guide| lang.say(*guide)).collect(),
        leader,
        outside,
        findings: report.findings.clone(),
    })
}

fn build_checks(per_method: [&Report; 3], method: Method) -> Vec<Check> {
    let [packages, cephadm, rook] = per_method.map(|Report { findings, next, restart_plan, .. }| {
        let restart_steps = restart_plan.iter().flat_map(|restart_steps| &restart_steps.steps);
        let steps = findings.iter().flat_map(|finding| &finding.next).chain(next).chain(restart_steps);
        let mut steps: Vec<NextStep> = steps.cloned().collect();
        steps.sort_by_key(|step| step.changes_cluster);
        steps
    });
    let rows = packages.into_iter().zip(cephadm).zip(rook);
    let checks = rows.map(|((packages, cephadm), rook)| Check {
        text: match method {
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
