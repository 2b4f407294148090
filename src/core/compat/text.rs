//! The text API of release `f725a9c`.
