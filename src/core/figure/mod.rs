//! The model of `<mon-figure>`: its attributes, the part of the run that it plays, and the links that control it.

pub(crate) mod actions;
pub(crate) mod check;
mod claim;
pub(crate) mod clip;
pub(crate) mod code;
pub(crate) mod cue;
mod ending;
pub(crate) mod layout;
pub(crate) mod links;
mod mistakes;
pub(crate) mod spec;
pub(crate) mod subject;
#[cfg(test)]
mod tests;
