//! Splits a URL's query and fragment into parameters.

use monscope_core::scenario::links::page_options::{option_error, percent_decode};
use monscope_core::scenario::syntax::DocError;

use super::punctuation;
use crate::phrase;

/// One `name=value` of a URL, without any punctuation that followed the URL in a sentence.
#[derive(Clone, Copy)]
pub(super) struct UrlPair<'a> {
    /// The whole pair, as the URL spells it.
    pub(crate) text: &'a str,
    pub(crate) name: &'a str,
    pub(crate) encoded_value: &'a str,
    pub(crate) is_in_fragment: bool,
}

impl<'a> UrlPair<'a> {
    pub(crate) fn in_query(query: &'a str) -> impl Iterator<Item = Self> {
        Self::split(query.strip_prefix('?').unwrap_or(query), false)
    }

    pub(crate) fn in_fragment(fragment: &'a str) -> impl Iterator<Item = Self> {
        Self::split(fragment.strip_prefix('#').unwrap_or(fragment), true)
    }

    fn split(url_part: &'a str, is_in_fragment: bool) -> impl Iterator<Item = Self> {
        url_part.split('&').filter(|text| !text.is_empty()).map(move |text| {
            // Trim every pair, because the page may since have added others after the last one.
            let (name, encoded_value) = match text.split_once('=') {
                Some(("s", document)) => ("s", punctuation::trim_document(document, !is_in_fragment)),
                Some((name, value)) => (name, punctuation::trim(value)),
                None => (punctuation::trim(text), ""),
            };
            Self { text, name, encoded_value, is_in_fragment }
        })
    }

    pub(crate) fn value(self) -> Result<String, DocError> {
        // `+` means a space only in the query. `src` is an exception, to agree with the scripts that fetch it: they use
        // `URLSearchParams`, which reads `+` as a space in the fragment too.
        let plus_is_space = !self.is_in_fragment || self.name == "src";
        percent_decode(self.encoded_value, plus_is_space).map_err(|_| option_error(self.name, phrase::LinkDamaged))
    }
}
