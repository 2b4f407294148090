//! The `monscope` command. The library API is in the crate [`monscope_core`].

#[doc(hidden)]
pub use monscope_core as core;
