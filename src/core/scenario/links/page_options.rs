//! The values of the options that the page's URL and the elements' attributes share, and their parsers.

use percent_encoding::percent_decode_str;

use crate::mon::{MonId, named};
use crate::scenario::format::keywords::strip_mon_prefix;
use crate::scenario::format::read::check_name;
use crate::scenario::syntax::{DocError, Number, Position, quoted, shorten};
use crate::scenario::{Scenario, gallery};
use crate::text::{Phrase, phrase};

named! {
    /// A part of the page that an option can show or select.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
    pub enum Panel by name {
        /// The cluster view.
        Stage => "stage",
        /// The playback controls.
        Transport => "transport",
        Timeline => "timeline",
        Why => "why",
        Inspect => "inspect",
        Log => "log",
        Sequence => "sequence",
        Code => "code",
        Editor => "editor",
    }
}

impl Panel {
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|panel| panel.name() == name)
    }

    /// The panels that have a tab, which the option `panel` selects.
    pub fn tabs() -> Vec<Self> {
        Self::ALL.into_iter().filter(|panel| !matches!(panel, Self::Stage | Self::Transport | Self::Timeline)).collect()
    }

    /// The parts that the option `show` accepts. The editor is available only in the full page.
    pub fn showable() -> Vec<Self> {
        Self::ALL.into_iter().filter(|panel| *panel != Self::Editor).collect()
    }
}

named! {
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum Theme by name {
        #[default]
        Auto => "auto",
        Light => "light",
        Dark => "dark",
    }
}

/// A reference to a monitor, by initial rank or by name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MonRef {
    Rank(u8),
    Name(String),
}

impl MonRef {
    pub fn find(&self, scenario: &Scenario) -> Result<MonId, DocError> {
        let names: Vec<&str> = scenario.monitors.iter().map(|mon| mon.name.as_str()).collect();
        let unknown_mon_error = |reference: &str| unknown_value_error("mon", phrase::DocMonHere, reference, &names);
        match self {
            Self::Rank(rank) => {
                let id = scenario.by_rank().get(usize::from(*rank)).copied();
                id.ok_or_else(|| unknown_mon_error(&rank.to_string()))
            }
            Self::Name(name) => {
                let index = names.iter().position(|other| other == name).ok_or_else(|| unknown_mon_error(name))?;
                Ok(MonId(index as u8))
            }
        }
    }
}

pub fn find_built_in_slug(slug: &str) -> Result<&'static str, DocError> {
    match gallery::find(slug) {
        Some(entry) => Ok(entry.slug),
        None => {
            let slugs: Vec<&str> = gallery::GALLERY.iter().map(|entry| entry.slug).collect();
            Err(unknown_value_error("scenario", phrase::LinkScenario, slug, &slugs))
        }
    }
}

pub fn parse_seed(value: &str) -> Result<u64, DocError> {
    parse_number("seed", value, 1, (0, u64::MAX), phrase::DocWholeNumber)
}

pub fn parse_theme(value: &str) -> Result<Theme, DocError> {
    Ok(Theme::ALL[parse_choice("theme", phrase::LinkTheme, value, &Theme::NAMES)?])
}

/// Parses a monitor reference. A number is an initial rank, and anything else is a name.
pub fn parse_monitor(value: &str) -> Result<MonRef, DocError> {
    let name = strip_mon_prefix(value);
    if Number::parse(value).is_none() && check_name(name).is_ok() {
        return Ok(MonRef::Name(name.to_owned()));
    }
    value.parse().map(MonRef::Rank).map_err(|_| invalid_value_error("mon", value, phrase::DocMon))
}

/// Parses a number, multiplies it by `scale`, and checks that the result is in the inclusive range.
pub fn parse_number(
    name: &str,
    value: &str,
    scale: u32,
    (min, max): (u64, u64),
    expected: Phrase,
) -> Result<u64, DocError> {
    let number = Number::parse(value).and_then(|number| number.scaled(scale));
    number.filter(|number| (min..=max).contains(number)).ok_or_else(|| invalid_value_error(name, value, expected))
}

pub fn parse_choice(name: &str, kind: Phrase, value: &str, choices: &[&str]) -> Result<usize, DocError> {
    choices.iter().position(|choice| *choice == value).ok_or_else(|| unknown_value_error(name, kind, value, choices))
}

/// Parses a boolean option. A flag without a value is on; `0` and `false` turn it off.
pub fn parse_flag(name: &str, value: &str) -> Result<bool, DocError> {
    match value {
        "" | "1" | "true" => Ok(true),
        "0" | "false" => Ok(false),
        // HTML allows a boolean attribute to repeat its name, as in `autoplay="autoplay"`.
        _ if value == name => Ok(true),
        _ => Err(invalid_value_error(name, value, phrase::DocFlag)),
    }
}

pub fn option_error(name: &str, message: Phrase) -> DocError {
    with_option_name(name, DocError::new(Position::NOWHERE, message))
}

pub fn invalid_value_error(name: &str, value: &str, expected: Phrase) -> DocError {
    with_option_name(name, DocError::expected(Position::NOWHERE, quoted(value), expected))
}

pub fn unknown_value_error(name: &str, kind: Phrase, value: &str, choices: &[&str]) -> DocError {
    with_option_name(name, DocError::unknown(Position::NOWHERE, kind, value, choices))
}

fn with_option_name(name: &str, error: DocError) -> DocError {
    error.with_path(shorten(name))
}

/// Decodes percent-encoding. On failure, returns the bytes before the invalid escape, or all bytes if they are not
/// UTF-8.
pub fn percent_decode(text: &str, plus_is_space: bool) -> Result<String, Vec<u8>> {
    // `percent_decode_str` would keep an invalid escape as text, which would hide that a link is truncated.
    let invalid_escape = text.match_indices('%').find(|(offset, _)| !starts_with_hex_byte(&text[offset + 1..]));
    let valid_len = invalid_escape.map_or(text.len(), |(offset, _)| offset);
    let valid_text = text[..valid_len].replace('+', if plus_is_space { " " } else { "+" });

    let bytes = percent_decode_str(&valid_text).collect();
    if invalid_escape.is_some() {
        return Err(bytes);
    }
    String::from_utf8(bytes).map_err(std::string::FromUtf8Error::into_bytes)
}

fn starts_with_hex_byte(text: &str) -> bool {
    matches!(text.as_bytes(), [high, low, ..] if high.is_ascii_hexdigit() && low.is_ascii_hexdigit())
}
