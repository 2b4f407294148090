//! The model of `<mon-figure>`: its attributes, the part of the run that it plays, and the links that control it.

pub mod actions;
pub mod calls;
pub mod check;
mod check_links;
pub mod clicks;
pub mod clip;
pub mod code;
pub mod cue;
mod effects;
mod ending;
pub mod layout;
pub mod links;
mod mistakes;
pub mod planner;
pub mod reader_actions;
pub mod results;
mod source;
pub mod spec;
pub mod subject;
#[cfg(test)]
mod tests;
pub mod variants;
