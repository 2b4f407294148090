//! The Rust side of the custom elements: attributes, events, startup and the JavaScript API.

pub mod attributes;
pub mod events;
pub mod exports;
pub mod figure;
pub mod input;
mod root;
pub mod startup;
