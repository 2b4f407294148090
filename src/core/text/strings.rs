//! The namespace for phrases that are not part of the public API.

/// Owns the [`Phrase`](super::Phrase) constants that follow `@internal` in a `phrases!` table.
pub struct Strings;
