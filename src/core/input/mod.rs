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

pub mod anonymize;
mod beside_status;
mod clusters;
mod collector;
mod decode;
pub(crate) mod detail;
pub(crate) mod document;
pub mod exported_page;
mod file_names;
pub(crate) mod gaps;
mod install;
pub mod instant;
pub(crate) mod leader;
pub mod logs;
pub mod masked_copy;
pub mod observation;
mod own_report;
mod prompt;
mod reader;
mod scenario_evidence;
mod scenario_text;
pub mod source_errors;
mod status_text;
pub(crate) mod timeline;
mod timestamp;
pub mod warnings;
mod watch;

pub use decode::UNREAD_PLACEHOLDER;
pub use decode::encoding::{check_encoding, document_text, open_document};
pub use document::{Document, FILE_MAX, mask_secret_keys, parse_document, read, read_object};
pub(crate) use document::{parse_scenario_only, statements_beside_status};
pub use reader::{Progress, Reader, Reading, document_evidence};
pub use scenario_text::is_lone_sentence;
