//! The namespace of phrases that are not part of the released API.

/// Owns the [`Phrase`](super::Phrase) constants that follow `@internal` in a `phrases!` table.
pub struct Strings;
