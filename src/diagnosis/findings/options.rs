//! The choices that affect the wording of findings, but not their causes.

use monscope_core::text::Lang;

use crate::evidence::observation::Evidence;
use crate::shell::Install;

#[derive(Clone, Debug, Default)]
pub struct Options {
    pub lang: Lang,
    /// The time zone in which times are displayed, in minutes east of UTC.
    pub zone: i64,
    pub install: Install,
}

impl Options {
    /// Creates options that use the installation method detected in `evidence`, such as cephadm or Rook.
    pub fn new(evidence: &Evidence, lang: Lang) -> Self {
        Self { lang, zone: 0, install: evidence.install.clone() }
    }
}
