//! Reads user input: scenarios, status output and logs, in any number of files.
//!
//! ```text
//!                          +-- status -- observations, cluster to simulate
//! bytes -- decode -- lines +
//!                          +-- logs ---- observations, timeline
//! ```
//!
//! [`Reader`] runs both the status parser and the log parser, and derives further observations from the timeline. To
//! convert a single text to a scenario, use [`read`].

pub(crate) mod anonymize;
pub(crate) mod cluster;
mod clusters;
mod collector;
mod decode;
pub(crate) mod detail;
pub(crate) mod document;
mod excerpt;
pub(crate) mod exported_page;
mod file_names;
mod install;
pub mod logs;
pub(crate) mod masked_copy;
pub(crate) mod observation;
mod own_report;
pub(crate) mod prose;
pub(crate) mod reader;
pub(crate) mod source_errors;
pub(crate) mod status;
mod status_text;
pub(crate) mod timeline;
pub(crate) mod warnings;
mod watch;

pub(crate) use document::{mask_secret_keys, parse_scenario_only};
pub use document::{read, read_object, read_value};
pub use logs::{Assumed, Instant, Window};
pub use observation::Evidence;
pub use reader::{Progress, Reader};
