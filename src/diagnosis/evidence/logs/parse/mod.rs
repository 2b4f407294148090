//! Parses log files and pasted terminal output, line by line.
//!
//! ```text
//!                                                       +-- recorder -- events of the timeline
//! lines -- header, wrapping -- table -- origin, blocks -+
//!          (records)          (meaning) (source)        +-- matches, states -- observations
//! ```
//!
//! `parser` runs these steps for one file.

mod blocks;
pub(crate) mod commands;
pub(crate) mod event;
pub(crate) mod event_store;
pub(super) mod header;
mod health;
pub(crate) mod line_store;
mod matches;
pub(crate) mod mentions;
mod monmap_dump;
pub(crate) mod names;
pub(crate) mod origin;
pub(crate) mod parser;
mod pattern;
pub(crate) mod quotations;
mod record;
mod recorder;
pub(super) mod roles;
mod states;
mod sync_loop;
mod table;
mod tally;
pub(crate) mod timebase;
mod values;
mod wrapping;
