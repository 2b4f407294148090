//! Types and functions for reading input, kept for compatibility with the public API.

use super::report::timeline_findings;
use crate::diagnosis::Report;
use crate::input::document::{Document, parse_document};
use crate::input::logs::Run;
pub use crate::input::read_object;
use crate::input::reader::{Reading, read_evidence};
use crate::input::status::View;
use crate::input::{Evidence, Reader, decode_text, detect_install, mask_secret_keys};
use crate::scenario::{DocError, Scenario};
use crate::shell::{Install, Method};
use crate::text::{Lang, Said};

/// The combined result of reading all input files.
#[derive(Debug)]
#[non_exhaustive]
pub struct Input {
    pub evidence: Evidence,
    /// The cluster's history, reconstructed from the logs.
    pub run: Run,
    /// The parsed scenario, or the cluster imported from status output. An error if the input contains neither.
    pub cluster: Result<Opened, DocError>,
    /// The name of each file that was skipped or only partly read, and the reason.
    pub problems: Vec<(String, DocError)>,
}

impl Input {
    /// Returns the cluster if it came from status output rather than from a scenario.
    pub fn status(&self) -> Option<&Opened> {
        self.cluster.as_ref().ok().filter(|document| !document.found.is_empty())
    }

    /// Returns notes on how the logs' timestamps were interpreted, and which time range was analyzed.
    pub fn assumptions(&self) -> impl Iterator<Item = &Said> {
        self.run.assumptions().filter(|_| !self.run.is_empty())
    }
}

/// A parsed scenario, or a cluster imported from status output.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Opened {
    pub scenario: Scenario,
    /// The status that each monitor reported, in input order.
    pub views: Vec<View>,
    /// The Ceph commands whose output the input contains, in order and without duplicates. Empty for a scenario.
    pub found: Vec<String>,
    pub installed: Installed,
}

/// How Ceph was installed, as detected from the input. Defaults to packages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Installed {
    #[default]
    Packages,
    Cephadm,
    Rook,
}

impl From<Method> for Installed {
    fn from(method: Method) -> Self {
        match method {
            Method::Cephadm => Self::Cephadm,
            Method::Rook => Self::Rook,
            Method::Packages | Method::MicroCeph | Method::Proxmox => Self::Packages,
        }
    }
}

impl Opened {
    fn new(Document { scenario, status_outputs }: Document, install: &Install) -> Self {
        Self {
            scenario,
            views: status_outputs.views(),
            found: status_outputs.commands(),
            installed: install.method.into(),
        }
    }

    /// Extracts the evidence for a diagnosis. `name` and `bytes` must be those of the file that `self` was parsed from.
    pub fn evidence(&self, name: &str, bytes: &[u8]) -> Evidence {
        if self.found.is_empty() { Evidence::of_scenario(&self.scenario) } else { read_evidence(name, bytes) }
    }
}

/// Decodes a file, and parses it as a scenario or as status output.
pub fn open(bytes: &[u8]) -> Result<Opened, DocError> {
    open_text(&decode_text(bytes)?)
}

/// Like [`crate::input::read`], but also accepts prose and markup anywhere around the statements.
pub fn open_text(text: &str) -> Result<Opened, DocError> {
    let mut install = Install::default();
    detect_install(mask_secret_keys(text).as_deref().unwrap_or(text), &mut install);
    Ok(Opened::new(parse_document(text)?, &install))
}

impl Reader {
    pub fn finish(self) -> Input {
        let Reading { evidence, mut run, cluster, problems } = self.into_reading();
        run.findings = timeline_findings(&run);
        Input { cluster: cluster.map(|document| Opened::new(document, &evidence.install)), evidence, run, problems }
    }
}

impl Report {
    /// Adds simulated predictions, and notes on how the logs were interpreted. If the evidence is anonymized, notes
    /// that name a monitor are omitted.
    pub fn complete(&mut self, input: &Input, lang: Lang) {
        let scenario = input.cluster.as_ref().ok().map(|document| &document.scenario);
        self.add_predictions_and_assumptions(&input.evidence, &input.run, scenario, lang);
    }
}
