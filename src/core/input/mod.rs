//! Reads a user's text: a scenario, an exported web page, or status output, which `status_import` converts.

mod beside_status;
pub mod document;
pub mod exported_page;
pub mod instant;
pub mod own_report;
pub mod prompt;
pub mod scenario_text;
pub mod source_errors;
pub mod timestamp;

pub use document::{
    Document, FILE_MAX, mask_secret_keys, parse_document, parse_scenario_only, read, read_object,
    statements_beside_status,
};
pub use scenario_text::is_lone_sentence;
