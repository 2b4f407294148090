//! The messages between the page and its worker. The worker keeps no state: a request has all that its job needs.

use serde::{Deserialize, Serialize};

use super::case::{Outcome, Symptom};
use super::manual::{Section, Topic};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Request {
    /// A language tag.
    pub lang: String,
    pub job: Job,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Job {
    /// Reads the files that accompany the request. If it is cancelled, it diagnoses what it has read so far.
    Diagnose {
        /// How many of the files are already part of the case.
        known_files: usize,
    },
    /// Diagnoses a recorded example.
    Example(Symptom),
    /// Returns a section of the manual's page on the election.
    Manual(Topic),
    /// Draws an animated SVG, for light and dark pages.
    Animation { run: Drawing, light: Vec<String>, dark: Vec<String> },
    /// Draws a ZIP file with a PNG for each step. The file names begin with `name`.
    Slides { run: Drawing, colours: Vec<String>, name: String },
}

/// A run to export.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Drawing {
    pub scenario: String,
    pub font: String,
    /// The width of the font, relative to the assumed one.
    pub text_scale: f32,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Response {
    /// Any number of these precede the result.
    Progress(Progress),
    Diagnosed(Outcome),
    Section(Section),
    File(Vec<u8>),
    Failed(String),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    pub file: String,
    pub bytes_read: u64,
    pub bytes_total: u64,
}
