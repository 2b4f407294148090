//! The custom element around the page: what it was asked to show, and what it tells its page.

pub mod attributes;
pub mod events;
pub mod exports;
pub mod figure;
pub mod root;
pub mod startup;
