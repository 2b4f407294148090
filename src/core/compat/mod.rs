//! Paths and signatures of earlier releases, as re-exports and thin adapters. New code must not use them.

pub(crate) mod text;
