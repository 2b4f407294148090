//! A case: everything that the Troubleshoot page shows about one real cluster, as plain data.
//!
//! The worker builds the case and then discards the evidence. Reading large logs again would be slow, so a case stores
//! a report for every deployment method, each with real and with anonymized names.

mod anonymize;
mod build;
mod private;
pub mod recording;
mod report;
mod simulations;

use monscope_view::learn::manual::Block;
use monscope_view::source::recording::Recording;
use serde::{Deserialize, Serialize};

use crate::shell::Method;
pub use build::Session;
pub use report::{CaseReport, Entry};
pub use simulations::{Simulation, SimulationKind, cluster_key};

/// The result of reading a set of files.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Outcome {
    Case(Box<Case>),
    /// The input was a scenario document rather than Ceph output. `text` is the scenario in the text format.
    Scenario {
        text: String,
        remarks: Vec<String>,
    },
    /// The reasons why the files cannot be used.
    Refused(Vec<String>),
}

/// The diagnosis of one real cluster, with real and with anonymized names.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Case {
    /// The deployment method that the evidence shows.
    pub method: Method,
    pub named: Variant,
    pub anonymous: Variant,
    /// The troubleshooting guides that apply.
    pub guides: Vec<Guide>,
}

/// One version of a case, with either the cluster's real names or anonymized ones.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Variant {
    /// Which files were read, and the period of the logs.
    pub summary: String,
    /// Input that was skipped or read only in part.
    pub warnings: Vec<String>,
    /// One report per deployment method, in the order of [`Method::ALL`].
    reports: [CaseReport; Method::ALL.len()],
    /// The cluster's history as reconstructed from the input, which the cluster view plays back.
    pub recording: Option<Recording>,
    /// The cluster as a scenario, in the text format.
    pub scenario: Option<String>,
    /// The [`cluster_key`] of each scenario built from this case, used to recognize simulations of this cluster.
    pub keys: Vec<String>,
    pub simulations: Vec<Simulation>,
    /// The assumptions that the simulations make.
    pub assumptions: Vec<String>,
    private: private::PrivateData,
}

impl Variant {
    pub fn report(&self, method: Method) -> &CaseReport {
        &self.reports[Method::ALL.iter().position(|other| *other == method).unwrap_or_default()]
    }
}

/// A section of `docs/troubleshooting.md`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Guide {
    pub title: String,
    blocks: Vec<Block>,
}
