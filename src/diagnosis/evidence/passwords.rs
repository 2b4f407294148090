//! Masks passwords with the rules of the core, quickly enough for whole logs.
//!
//! The search library is used only here, because it would add 20 kB to the download of each element.

use std::borrow::Cow;
use std::sync::LazyLock;

use aho_corasick::AhoCorasick;
use monscope_core::text::passwords;
pub(super) use monscope_core::text::passwords::{REDACTED, is_secret_name};

static MARKERS: LazyLock<AhoCorasick> =
    LazyLock::new(|| AhoCorasick::new(passwords::markers()).expect("the markers are within the automaton's limits"));

/// Like [`passwords::mask`], but needs only one pass over a text that has no marker.
pub(super) fn mask(text: &str) -> Cow<'_, str> {
    if MARKERS.is_match(text) { passwords::mask(text) } else { Cow::Borrowed(text) }
}
