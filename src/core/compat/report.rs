//! Released forms of the report.
