//! The Rust side of the custom elements: attributes, events, startup and the JavaScript API.

pub(crate) mod attributes;
pub(crate) mod events;
pub(crate) mod exports;
pub(crate) mod figure;
pub(crate) mod initial_run;
mod input;
pub(crate) mod preview;
mod root;
pub(crate) mod startup;
