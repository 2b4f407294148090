//! This package provides the `monscope` command. For the Rust API, use [`monscope_core`].

// These re-exports keep code that was written for release 432a30c compiling.

#[doc(hidden)]
#[deprecated(note = "use the crate `monscope-core`")]
pub mod core {
    pub use monscope_core::*;
}

#[cfg(feature = "web")]
#[doc(hidden)]
#[deprecated(note = "use the crate `monscope-page`")]
pub mod element {
    pub use monscope_page::{Mounted, Run, mount};
}

#[cfg(feature = "web")]
#[doc(hidden)]
#[deprecated(note = "use the crate `monscope-page`")]
pub mod page {
    pub mod kit {
        pub use monscope_page::Kit;
    }
}
