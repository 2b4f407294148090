//! Injects random faults into the simulator, diagnoses what the monitors would print, and compares with the truth.
//!
//! `ORACLE=CASES[,FIRST_SEED] cargo test --test diagnosis oracle -- --nocapture` selects the cases. A run of one case
//! also prints its scenario, input and reports.

mod faults;
mod losses;
mod output;
mod truth;

use std::collections::BTreeMap;
use std::ops::Range;

use monscope_core::text::Lang;
use monscope_diagnosis::report::Report;
use monscope_test_support::cases::scaled;
use monscope_test_support::dice::Dice;

use super::{File, diagnose_files};
use faults::{Case, Fault, monitor_name};
use losses::SurvivalCache;
use truth::{Truth, is_running};

const DEFAULT_CASES: u32 = 800;
const MAX_LISTED_SEEDS: usize = 8;
const INPUT_LABELS: [&str; 2] = ["all output", "damaged output"];

/// For each kind of check, how often it was made, and the seeds for which it failed.
#[derive(Default)]
struct Tally(BTreeMap<String, (usize, Vec<u64>)>);

impl Tally {
    fn add(&mut self, kind: impl Into<String>, seed: u64, has_passed: bool) {
        let (count, failures) = self.0.entry(kind.into()).or_default();
        *count += 1;
        failures.extend((!has_passed).then_some(seed));
    }

    fn print(&self, heading: &str, failure: &str) {
        println!("{heading}");
        for (kind, (count, seeds)) in &self.0 {
            match &seeds[..seeds.len().min(MAX_LISTED_SEEDS)] {
                [] => println!("{count:>8} {kind}"),
                listed => println!("{count:>8} {kind}: {} {failure}, seeds {listed:?}", seeds.len()),
            }
        }
    }

    fn assert_at_least(&self, kind: &str, min_count: usize, min_percent: usize) {
        let (count, failed) = self.0.get(kind).map_or((0, 0), |(count, seeds)| (*count, seeds.len()));
        assert!(
            count >= min_count && (count - failed) * 100 >= count * min_percent,
            "{kind}: {failed} of {count} failed"
        );
    }
}

#[derive(Default)]
struct Results {
    cases: Tally,
    statements: Tally,
    suspicions: Tally,
    detections: Tally,
}

impl Results {
    fn run(&mut self, seed: u64, is_verbose: bool) {
        let mut dice = Dice::new(seed);
        let mut case = Case::generate(seed, &mut dice);
        for kind in case.features.iter().chain([&["no fault", "one fault", "two faults"][case.faults.len()]]) {
            self.cases.add(*kind, seed, true);
        }
        let (outputs, truth) = output::collect(&mut case, &mut dice);
        let intact: Vec<File> = outputs.iter().map(|[name, _, text]| (name.clone(), text.clone().into())).collect();
        let inputs = [intact, output::damage(outputs, &mut dice)];
        let mut survival_cache = SurvivalCache::default();
        for (input, files) in INPUT_LABELS.into_iter().zip(inputs) {
            let report = diagnose_files(&files);
            if is_verbose {
                println!("=== {input}, collected until {:?}\n{}", case.player.now(), case.player.document().to_text());
                files.iter().for_each(|(name, text)| println!("--- {name}\n{}", String::from_utf8_lossy(text)));
                println!("--- report\n{}", report.to_markdown(Lang::En));
            }
            self.statements.add(format!("verdict: {:?}", report.quorum.state), seed, truth.confirms_verdict(&report));
            if let Some((kind, is_true)) = survival_cache.check_claim(&report, &truth) {
                self.statements.add(format!("claim: {kind}"), seed, is_true);
            }
            for finding in &report.findings {
                self.statements.add(format!("finding: {}", finding.cause), seed, truth.confirms(finding));
                if let Some(is_right) = truth.confirms_suspicion(finding) {
                    self.suspicions.add(finding.cause, seed, is_right);
                }
            }
            if case.is_settled && case.features.is_empty() {
                self.record_detection(&case, &truth, &report, input, seed);
            }
        }
    }

    fn record_detection(&mut self, case: &Case, truth: &Truth, report: &Report, input: &str, seed: u64) {
        // A link that the quorum does not use can be cut without any effect.
        let has_effect = truth.states().any(|(world, it)| !it.state.in_quorum() || !is_running(world, it.id));
        match &case.faults[..] {
            [] => self.statements.add("no finding in a healthy cluster", seed, report.findings.is_empty()),
            [(fault, victims)] if has_effect => {
                let findings = report.findings.iter().filter(|it| fault.expected_causes().contains(&it.cause));
                let is_named =
                    findings.flat_map(|it| &it.monitors).any(|it| victims.iter().any(|id| monitor_name(*id) == it));
                self.detections.add(format!("{fault:?}, {input}"), seed, is_named);
            }
            _ => {}
        }
    }

    /// Requires minimum detection rates, because an empty report would pass the check for false statements.
    fn assert_coverage(&self) {
        for fault in Fault::ALL {
            // A cut link shows only in an election that happens to be under way.
            let percents = if fault == Fault::CutLink { [50, 15] } else { [90, 30] };
            for (input, percent) in INPUT_LABELS.into_iter().zip(percents) {
                self.detections.assert_at_least(&format!("{fault:?}, {input}"), 16, percent);
            }
        }
        for (kind, count) in [("cannot tolerate", 10), ("will lose quorum", 100)] {
            self.statements.assert_at_least(&format!("claim: {kind}"), count, 100);
        }
        self.suspicions.0.keys().for_each(|cause| self.suspicions.assert_at_least(cause, 1, 90));
    }
}

fn seeds() -> Range<u64> {
    let Ok(text) = std::env::var("ORACLE") else { return 0..scaled(DEFAULT_CASES).into() };
    let (count, first) = text.split_once(',').unwrap_or((&text, "0"));
    let [count, first] = [count, first].map(|it| it.parse::<u64>().expect("ORACLE=CASES or ORACLE=CASES,FIRST_SEED"));
    first..first + count
}

#[test]
fn random_faults_are_identified_without_false_statements() {
    let seeds = seeds();
    let count = seeds.end - seeds.start;
    let mut results = Results::default();
    seeds.for_each(|seed| results.run(seed, count == 1));
    results.cases.print(&format!("{count} cases, each with two reports"), "");
    results.statements.print("Statements", "FALSE");
    results.suspicions.print("Causes that a finding calls possible or probable", "absent");
    results.detections.print("Single faults that have settled", "not named");
    let failures: usize = results.statements.0.values().map(|(_, seeds)| seeds.len()).sum();
    assert!(failures == 0, "{failures} false statements; print a case with ORACLE=1,SEED");
    if count >= DEFAULT_CASES.into() {
        results.assert_coverage();
    }
}

#[test]
fn an_older_monmap_causes_no_false_statement_about_an_added_monitor() {
    let mut results = Results::default();
    [53_320, 56_128, 78_237].into_iter().for_each(|seed| results.run(seed, false));
    assert!(results.statements.0.values().all(|(_, failures)| failures.is_empty()));
}
