//! monscope's page: an interactive view of Ceph monitor elections.
//!
//! Everything that knows about elections lives in [`monscope_core`]; this crate only draws it and passes on what
//! people ask for. Its web parts are behind the feature `web`, which Trunk turns on.

#[cfg(feature = "web")]
mod page;

#[cfg(feature = "web")]
pub use page::{Kit, Mounted, Run, mount};

/// Exports for this package's own binaries. They can change in any release.
#[cfg(feature = "web")]
#[doc(hidden)]
pub mod internal {
    pub use crate::page::MountedFigure;
}

/// The style sheet that defines the themes. The CLI takes the colours of its pictures from it.
#[doc(hidden)]
pub const THEME_CSS: &str = include_str!("../www/styles/monscope.css");
