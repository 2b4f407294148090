//! Paths and signatures of earlier releases, as re-exports and thin adapters. New code must not use them.
//!
//! `#[deprecated]` on a module applies to the module and the items defined in it, but not to its re-exports.
//! `tests/released/rust` checks that the old paths compile. `docs/rust-compatibility.md` lists those that were removed.
#![allow(deprecated, reason = "the adapters use each other")]

#[doc(hidden)]
#[deprecated(note = "use `monscope_core::view`")]
pub mod frame;
#[doc(hidden)]
#[deprecated(note = "use the sort methods of slices")]
pub mod order;
#[doc(hidden)]
#[deprecated(note = "use `monscope_core::text`")]
pub mod phrase;
#[doc(hidden)]
#[deprecated(note = "use `monscope_core::player`")]
pub mod play;
#[doc(hidden)]
#[deprecated(note = "the tour is now part of `scenario::gallery::first`")]
pub mod tour;
#[doc(hidden)]
#[deprecated(note = "use `monscope_core::view::wording`")]
pub mod words;

#[doc(hidden)]
pub mod logs;
#[doc(hidden)]
pub mod paste;

// These modules need not be public, because their items are re-exported at their original paths.
mod experiment;
pub(crate) mod input;
pub(crate) mod narrators;
pub(crate) mod report;
mod retired;
pub(crate) mod scenario;
pub(crate) mod sim;
pub(crate) mod text;
pub(crate) mod views;

pub use experiment::{trial, what_if};

#[cfg(test)]
mod tests {
    use super::tour::{STOPS, decision, player};

    #[test]
    fn every_tour_stop_has_a_player() {
        for (index, stop) in STOPS.iter().enumerate() {
            assert_eq!(player(index).map(|player| player.now()), Some(stop.section.0));
        }
        assert!(player(STOPS.len()).is_none());
        assert!(player(6).as_ref().and_then(decision).is_some());
    }
}
