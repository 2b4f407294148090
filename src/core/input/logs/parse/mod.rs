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
pub(in crate::input) mod commands;
pub(super) mod entry_kind;
pub(in crate::input) mod event;
pub(in crate::input) mod event_store;
pub(super) mod header;
mod health;
pub(in crate::input) mod line_store;
mod matches;
pub(in crate::input) mod mentions;
mod monmap_dump;
pub(in crate::input) mod names;
pub(in crate::input) mod origin;
pub(in crate::input) mod parser;
mod pattern;
mod record;
mod recorder;
pub(super) mod roles;
mod states;
mod sync_loop;
mod table;
mod tally;
pub(in crate::input) mod timebase;
mod values;
mod wrapping;
