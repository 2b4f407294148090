//! Exports for the report.

pub use crate::diagnosis::render::json_lines::log_lines;
pub use crate::diagnosis::render::text::{LineRole, ReportLine, report_lines};
pub use crate::diagnosis::report::{diagnose_for, full_reports};
pub use crate::input::reader::finish_reading;
pub use crate::view::case::report::findings_come_first;
