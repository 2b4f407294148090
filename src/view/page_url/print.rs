//! Prints a [`PageUrl`] as the fragment of a URL, or as attributes.

use monscope_core::scenario::links::page_options::{MonRef, Panel, Theme};
use monscope_core::scenario::links::share_link::encode_document;
use monscope_core::scenario::syntax::Number;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use super::PageUrl;
use super::punctuation::protect_final_period;

/// The characters that are percent-encoded in a parameter's value. A relative path stays readable.
const ESCAPED_IN_VALUE: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'/');

impl PageUrl {
    /// Returns the fragment with its `#`, or nothing if the URL has no parameters. `compressed` is the scenario's text,
    /// compressed with zlib.
    pub fn to_fragment(&self, compressed: Option<&[u8]>) -> String {
        with_prefix('#', &join_pairs(&self.encoded_pairs(compressed)))
    }

    pub(super) fn encoded_pairs(&self, compressed: Option<&[u8]>) -> Vec<(&'static str, String)> {
        let encode = |value: &str| utf8_percent_encode(value, ESCAPED_IN_VALUE).to_string();
        let mut pairs = Vec::new();

        if let Some(mode) = self.mode {
            pairs.push(("mode", mode.name().to_owned()));
        }
        if let Some(example) = self.example {
            pairs.push(("example", example.id().to_owned()));
        }
        if let Some(token) = &self.open_token {
            pairs.push(("open", encode(token)));
        }
        if self.opens_practice {
            pairs.push(("practice", "1".to_owned()));
        }
        if let Some(src) = &self.src {
            pairs.push(("src", encode(src)));
        }
        pairs.extend(self.to_pairs());
        if let Some(lang) = self.lang {
            pairs.push(("lang", lang.code().to_owned()));
        }

        for (_, value) in &mut pairs {
            protect_final_period(value);
        }

        // The scenario comes last, so that a truncated link loses as little as possible.
        if let Some(text) = &self.text {
            pairs.push(("s", encode_document(text, compressed)));
        }
        pairs
    }

    /// Returns the options that select and present the run, as name-value pairs for a URL or for attributes. Omits the
    /// document, `src` and the language. An enabled flag has an empty value.
    pub fn to_pairs(&self) -> Vec<(&'static str, String)> {
        let format_number = |number: Option<u32>| number.map(|number| number.to_string());
        let format_notes_mode = |waits_at_notes: bool| String::from(if waits_at_notes { "wait" } else { "run" });
        let format_flag = |is_on: bool| String::from(if is_on { "" } else { "0" });

        let pairs = [
            ("scenario", self.scenario.map(str::to_owned)),
            ("seed", self.seed.map(|seed| seed.to_string())),
            ("t", self.at.map(|at| Number::thousandths(at.as_micros()).to_string())),
            ("events", format_number(self.events)),
            ("autoplay", self.autoplay.map(format_flag)),
            ("speed", self.speed_milli.map(|speed| Number::thousandths(speed.into()).to_string())),
            ("show", self.show.as_deref().map(format_panels)),
            ("panel", self.panel.map(|panel| panel.name().to_owned())),
            ("mon", self.mon.as_ref().map(format_monitor)),
            ("event", format_number(self.event)),
            ("theme", (self.theme != Theme::Auto).then(|| self.theme.name().to_owned())),
            ("embed", self.embed.then(String::new)),
            ("notes", self.waits_at_notes.map(format_notes_mode)),
            ("present", self.is_presentation.then(String::new)),
        ];
        pairs.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
    }
}

/// Joins names and encoded values. An empty value has no `=`.
pub(super) fn join_pairs(pairs: &[(&str, String)]) -> String {
    let mut joined = String::new();
    for (name, value) in pairs {
        let separator = if joined.is_empty() { "" } else { "&" };
        let equals_sign = if value.is_empty() { "" } else { "=" };
        joined.extend([separator, name, equals_sign, value]);
    }
    joined
}

pub(super) fn with_prefix(prefix: char, url_part: &str) -> String {
    if url_part.is_empty() { String::new() } else { format!("{prefix}{url_part}") }
}

fn format_panels(panels: &[Panel]) -> String {
    panels.iter().copied().map(Panel::name).collect::<Vec<_>>().join(",")
}

/// Formats a monitor reference. A name that looks like a number gets the `mon.` prefix.
fn format_monitor(mon: &MonRef) -> String {
    match mon {
        MonRef::Rank(rank) => rank.to_string(),
        MonRef::Name(name) if Number::parse(name).is_some() => ["mon.", name].concat(),
        MonRef::Name(name) => name.clone(),
    }
}
