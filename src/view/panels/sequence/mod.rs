//! The sequence diagram of an election.
//!
//! `rounds` selects the part of the run to show, `reader` turns its events into `rows`, `labels` formats their
//! text, and `layout` arranges them on `lanes` as a display list.

mod labels;
mod lanes;
mod layout;
mod messages;
mod reader;
mod rounds;
mod rows;
#[cfg(test)]
mod tests;

pub use layout::{SequenceArea, SequenceLayout, SequenceOptions};
pub use rounds::SequenceRounds;
pub use rows::{Sequence, SequenceTarget};
