//! monscope's page: an interactive view of Ceph monitor elections.
//!
//! All election logic is in [`monscope_core`]; this crate only renders it and forwards user input. The web components
//! require the `web` feature, which Trunk enables.

#[cfg(feature = "web")]
mod page;
#[cfg(feature = "web")]
#[path = "worker/protocol.rs"]
mod protocol;

#[cfg(feature = "web")]
pub use page::{LoaderServices, Mounted, MountedFigure, Run, mount, script_params};

/// The style sheet that defines the themes. The CLI reads it to color exported images.
pub const THEME_CSS: &str = include_str!("../www/styles/monscope.css");

/// Runs the manual's Rust example as a doctest.
#[cfg(doctest)]
#[doc = include_str!("../docs/api.md")]
struct ApiManual;
