//! Functions and labels of `view::diagnosis` that are kept for compatibility with the public API.

use serde::Serialize;

use crate::diagnosis::report::diagnose_for;
use crate::diagnosis::{Method, Options};
use crate::input::Evidence;
use crate::scenario::Scenario;
use crate::text::{Lang, Phrase};
use crate::view::diagnosis::Diagnosis;

/// Diagnoses the Ceph status recorded in an imported scenario. Returns `None` if the scenario was not imported.
pub fn diagnose(scenario: &Scenario, lang: Lang) -> Option<Diagnosis> {
    diagnose_input(scenario, &Evidence::of_scenario(scenario), lang)
}

/// Like [`diagnose`], but uses all the evidence in the original input.
pub fn diagnose_input(scenario: &Scenario, evidence: &Evidence, lang: Lang) -> Option<Diagnosis> {
    let install_methods = [evidence.install.method, Method::Packages, Method::Cephadm, Method::Rook];
    let [report, reports_by_method @ ..] = diagnose_for(evidence, &Options::new(evidence, lang), install_methods);
    Diagnosis::new(scenario, &report, reports_by_method.each_ref(), lang)
}

/// The translated labels of the diagnosis panel.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Words {
    show: &'static str,
    simulated: &'static str,
    outside: &'static str,
    losses: &'static str,
    checks: &'static str,
    installed: &'static str,
    packages: &'static str,
    copy: &'static str,
    copied: &'static str,
    clinic: &'static str,
}

impl Words {
    pub fn new(lang: Lang) -> Self {
        Self {
            show: lang.say(Phrase::DiagnosisShow),
            simulated: lang.say(Phrase::DiagnosisSimulated),
            outside: lang.say(Phrase::DiagnosisWhoIsOut),
            losses: lang.say(Phrase::DiagnosisCosts),
            checks: lang.say(Phrase::CheckTitle),
            installed: lang.say(Phrase::DiagnosisInstalled),
            packages: lang.say(Phrase::DiagnosisPackages),
            copy: lang.say(Phrase::CephCopy),
            copied: lang.say(Phrase::CephCopied),
            clinic: lang.say(Phrase::DiagnosisAtNight),
        }
    }
}
