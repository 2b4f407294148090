//! Renders a report as a [`Diagnosis`].

use monscope_core::scenario::Scenario;
use monscope_core::text::Lang;

use super::{Check, Diagnosis, SuggestedRuns, applicable_guides};
use crate::findings::{Finding, NextStep, QuorumState};
use crate::report::{Report, shared_location_warnings};
use crate::shell::Method;

impl Diagnosis {
    /// Builds the `diagnosis` JSON line that `monscope run` prints. Returns `None` if the scenario was not imported
    /// from Ceph output.
    ///
    /// `reports_by_method` holds the report with commands for packages, cephadm and Rook, in that order.
    pub fn new(scenario: &Scenario, report: &Report, reports_by_method: [&Report; 3], lang: Lang) -> Option<Self> {
        let SuggestedRuns { leader, running_count, majority_size, fixes, out_of_quorum, member_losses } =
            SuggestedRuns::new(scenario, report, lang)?;
        let quorum_summary = &report.quorum;

        let explains_absent_monitors = |finding: &Finding| {
            finding.is_explanation
                && !finding.monitors.is_empty()
                && finding.monitors.iter().all(|name| out_of_quorum.iter().any(|absent| absent.mon == *name))
        };
        let other_findings = report
            .findings
            .iter()
            .filter(|finding| !explains_absent_monitors(finding))
            .map(|finding| finding.sentences(lang));
        let verdict = [quorum_summary.headline.clone()].into_iter().chain(quorum_summary.detail.clone());

        let location_notes =
            shared_location_warnings(scenario, &quorum_summary.members).into_iter().map(|note| note.text(lang));

        Some(Self {
            quorum: quorum_summary.state == QuorumState::Shown,
            monitors: scenario.monmap_size(),
            alive: running_count,
            needed: majority_size,
            says: verdict.chain(other_findings).collect(),
            cures: fixes,
            losses: member_losses,
            notes: location_notes.chain(report.notes.clone()).collect(),
            checks: build_checks(reports_by_method, report.install),
            clinic: applicable_guides(report).iter().map(|guide| lang.text(*guide)).collect(),
            leader,
            outside: out_of_quorum,
            findings: report.findings.clone(),
        })
    }
}

fn build_checks(reports_by_method: [&Report; 3], method: Method) -> Vec<Check> {
    let [package_steps, cephadm_steps, rook_steps] = reports_by_method.map(list_steps);
    let steps_by_method = package_steps.into_iter().zip(cephadm_steps).zip(rook_steps);
    let checks = steps_by_method.map(|((package_step, cephadm_step), rook_step)| Check {
        text: match method {
            Method::Cephadm => cephadm_step.text,
            Method::Rook => rook_step.text,
            _ => package_step.text,
        },
        packages: package_step.commands.join("\n"),
        cephadm: cephadm_step.commands.join("\n"),
        rook: rook_step.commands.join("\n"),
    });
    checks.collect()
}

/// Returns all steps that a report suggests. Those that change the cluster come last.
fn list_steps(report: &Report) -> Vec<NextStep> {
    let finding_steps = report.findings.iter().flat_map(|finding| &finding.next);
    let mut steps: Vec<NextStep> = finding_steps.chain(&report.next).cloned().collect();
    steps.sort_by_key(|step| step.changes_cluster);
    steps
}
