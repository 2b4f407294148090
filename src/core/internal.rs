//! Exports for monscope's own page and CLI. They are outside the compatibility promise, and can change in any release.

pub use crate::text::strings::Strings;
