//! Renders a run as a self-contained image or animation.

pub mod animation;
pub mod image;
pub mod thumbnail;
