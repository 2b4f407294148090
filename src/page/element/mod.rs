//! The Rust side of the custom elements: attributes, events, startup and the JavaScript API.

pub(super) mod attributes;
pub(super) mod events;
pub(super) mod exports;
pub(super) mod figure;
pub(super) mod input;
mod root;
pub(super) mod startup;
