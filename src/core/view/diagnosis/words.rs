//! The labels of the diagnosis panel.

use serde::Serialize;

use crate::text::{Lang, Phrase};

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
