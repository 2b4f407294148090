//! Extracts observations from status output and logs, in any number of files.
//!
//! ```text
//!                 +-- the core's status_import -- observations, cluster to simulate
//! files -- lines -+
//!                 +-- logs ---------------------- observations, timeline
//! ```
//!
//! [`Reader`] runs both parsers, and derives further observations from the timeline.

pub mod anonymize;
mod clusters;
mod collector;
pub(crate) mod detail;
mod file_names;
mod install;
pub(crate) mod leader;
pub mod logs;
pub mod masked_copy;
pub mod observation;
mod passwords;
mod reader;
mod scenario_evidence;
mod status_text;
pub(crate) mod timeline;
pub mod warnings;
mod watch;

pub use file_names::is_paste;
pub use reader::{Progress, Reader, Reading, document_evidence};
