//! Parses and prints the text and JSON formats of a scenario.

mod grammar;
pub mod keywords;
mod print;
pub mod read;
#[cfg(test)]
mod round_trip_test;
#[cfg(test)]
pub(crate) mod samples_test;
pub mod text;
pub mod usage;

pub use grammar::actions::{action_name, action_phrases};
pub(super) use grammar::find_field;
