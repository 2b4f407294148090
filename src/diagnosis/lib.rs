//! Diagnoses a real Ceph cluster from status output and logs, without I/O.
//!
//! ```text
//! files --> evidence --> findings --> report --> troubleshoot
//! ```
//!
//! Each module depends only on those before it, and on [`shell`], which builds the suggested commands.
//!
//! **This crate's API is unstable.** It exists for monscope's page and CLI. Other programs should read the output of
//! `monscope why --format json`.

pub mod evidence;
pub mod files;
pub mod findings;
pub mod phrase;
pub mod report;
pub mod shell;
pub mod troubleshoot;
