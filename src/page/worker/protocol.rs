//! The messages between the page and its web worker. The worker is stateless, so each request is self-contained.
//!
//! The page includes this file too. If the worker imported it from the page's library, it would get the page's exports.

use monscope_core::experiment::{SearchSpec, SweepSpec, Tally};
use monscope_core::mon::Time;
use monscope_diagnosis::troubleshoot::Outcome;
use monscope_view::page_url::Symptom;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Request {
    /// The tag of the language to respond in, such as `en`.
    pub(crate) lang: String,
    pub(crate) job: Job,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Job {
    /// Diagnoses the files that accompany the request. A canceled job diagnoses the input read so far.
    Diagnose {
        /// The number of files that an earlier request has already diagnosed.
        known_files: usize,
    },
    /// Diagnoses a recorded example.
    Example(Symptom),
    /// Renders an animated SVG. `light` and `dark` are the color palettes of the two themes.
    Animation { run: Drawing, light: Vec<String>, dark: Vec<String> },
    /// Renders one PNG per step and returns them in a ZIP file. The file names begin with `name`.
    Slides { run: Drawing, colors: Vec<String>, name: String },
    /// Runs a sweep, and sends [`Response::Swept`] both as progress and as the result.
    Sweep { scenario: String, spec: SweepSpec },
    /// Searches for a matching run. Sends [`Response::Scanned`] as progress, and [`Response::Searched`] as the result.
    Find { scenario: String, spec: SearchSpec },
}

/// A scenario to export as images, and the font to draw it with.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Drawing {
    pub(crate) scenario: String,
    pub(crate) font: String,
    /// The font's width relative to the estimates in `draw::text_width`.
    pub(crate) text_scale: f32,
}

/// The result of a job, or one of the progress reports that precede it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Response {
    /// How much of the evidence has been read.
    Progress(Progress),
    Diagnosed(Outcome),
    File(Vec<u8>),
    /// Why the job failed or, as a progress report, why its result will be incomplete.
    Failed(String),
    /// For each variant of a sweep, the tally of the runs completed since the previous response.
    Swept(Vec<Tally>),
    /// The number of runs searched so far.
    Scanned(u32),
    Searched(SearchReport),
}

/// The final result of a [`Job::Find`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SearchReport {
    pub(crate) runs: u32,
    pub(crate) ignored_actions: usize,
    /// The run that was found, or a description of what was searched without success.
    pub(crate) found: Result<FoundRun, String>,
}

/// A search result ([`Found`](monscope_core::experiment::Found)), with its scenario and faults as text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FoundRun {
    pub(crate) scenario: String,
    pub(crate) faults: Vec<(Time, String)>,
    pub(crate) at: Time,
}

/// The progress of reading the input files of a diagnosis.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Progress {
    pub(crate) file: String,
    pub(crate) bytes_read: u64,
    pub(crate) bytes_total: u64,
}
