//! Parses the options in the page's URL: `?scenario=leader-dies&seed=7&t=12000` and `#s=…`. The element's attributes
//! have the same names and values.
//!
//! An invalid value is reported, and the other options still apply.

use super::mode::Mode;
use super::share_link;
use super::url_pair::UrlPair;
use crate::mon::{MonId, Time, named};
use crate::scenario::format::keywords::strip_mon_prefix;
use crate::scenario::format::read::check_name;
use crate::scenario::syntax::time::parse_time_with_default_unit;
use crate::scenario::syntax::{DocError, Number, Place, quoted, shorten};
use crate::scenario::{Scenario, gallery, limits};
use crate::text::Phrase;

/// The minimum and maximum playback speed, in thousandths of normal speed.
const SPEED_RANGE_MILLI: (u64, u64) = (10, 100_000);

/// The page's URL parameters, except `open` and `example`. The error for an unknown option suggests only these.
const OPTION_NAMES: &[&str] = &[
    "scenario", "s", "seed", "t", "events", "autoplay", "speed", "show", "panel", "mon", "event", "theme", "lang",
    "embed", "notes", "present", "src", "mode", "practice",
];

/// Whether a URL parameter is one of the page's.
pub(crate) fn is_option_name(name: &str) -> bool {
    OPTION_NAMES.contains(&name) || matches!(name, "open" | "example")
}

/// A part of the page that an option can show or select.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Panel {
    /// The cluster view.
    Stage,
    /// The playback controls.
    Transport,
    Timeline,
    Why,
    Inspect,
    Log,
    Sequence,
    Editor,
    Code,
}

pub const PANELS: &[(&str, Panel)] = &[
    ("stage", Panel::Stage),
    ("transport", Panel::Transport),
    ("timeline", Panel::Timeline),
    ("why", Panel::Why),
    ("inspect", Panel::Inspect),
    ("log", Panel::Log),
    ("sequence", Panel::Sequence),
    ("code", Panel::Code),
    ("editor", Panel::Editor),
];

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
pub enum Named {
    Rank(u8),
    Name(String),
}

impl Named {
    pub fn find(&self, scenario: &Scenario) -> Result<MonId, DocError> {
        let names: Vec<&str> = scenario.monitors.iter().map(|mon| mon.name.as_str()).collect();
        let unknown_mon_error = |reference: &str| unknown_value_error("mon", Phrase::DocMonHere, reference, &names);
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

/// The options from a URL or from the element's attributes. Omitted options keep their defaults.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PageOptions {
    pub scenario: Option<&'static str>,
    pub text: Option<String>,
    pub seed: Option<u64>,
    pub at: Option<Time>,
    /// The number of events played so far. Needed when several events share the time `at`, to select a position between
    /// them.
    pub events: Option<u32>,
    pub autoplay: Option<bool>,
    pub speed_milli: Option<u32>,
    pub show: Option<Vec<Panel>>,
    pub panel: Option<Panel>,
    pub mon: Option<Named>,
    pub event: Option<u32>,
    pub theme: Theme,
    pub embed: bool,
    /// Whether playback pauses at each note.
    pub waits_at_notes: Option<bool>,
    /// Whether to use presentation mode, which shows only the cluster and the note, enlarged.
    pub presents: bool,
}

/// Parses a URL's query and fragment, with or without the leading `?` and `#`. Returns the valid options, and an error
/// for each invalid one. An unknown name in the query is ignored, because it belongs to the page's host.
///
/// Parameters that have no field in [`PageOptions`], such as `src` and `mode`, are only validated.
pub fn read_url(query: &str, fragment: &str) -> (PageOptions, Vec<DocError>) {
    let mut options = PageOptions::default();
    let mut errors = Vec::new();
    let own_pairs = UrlPair::in_query(query).filter(|pair| is_option_name(pair.name));
    for pair in own_pairs.chain(UrlPair::in_fragment(fragment)) {
        if let Err(error) = options.set_pair(pair) {
            errors.push(error);
        }
    }

    if options.text.is_some() && options.scenario.is_some() {
        options.scenario = None;
        errors.push(option_error("scenario", Phrase::LinkTwo));
    }
    (options, errors)
}

/// The attributes of `<mon-scope>`, which have the same names as the URL parameters.
const ATTRIBUTES: [&str; 11] =
    ["scenario", "seed", "t", "autoplay", "speed", "show", "theme", "lang", "embed", "notes", "present"];

impl PageOptions {
    /// Reads the attributes of `<mon-scope>`. Skips the invalid ones, and returns their errors.
    #[doc(hidden)]
    pub fn from_attributes(get_attribute: &dyn Fn(&str) -> Option<String>) -> (Self, Vec<DocError>) {
        let mut options = Self::default();
        let mut errors = Vec::new();
        for name in ATTRIBUTES {
            let Some(value) = get_attribute(name) else { continue };
            if let Err(error) = options.set(name, &value) {
                errors.push(error);
            }
        }
        (options, errors)
    }

    /// Sets one option from a URL.
    pub(crate) fn set_pair(&mut self, pair: UrlPair<'_>) -> Result<(), DocError> {
        match pair.name {
            "s" => self.set_document(pair.encoded_value, !pair.is_in_fragment),
            // A shared run may have been played past the time limit that applies to scenarios.
            "t" if pair.is_in_fragment => self.set_time(&pair.value()?, crate::scenario::MAX_SAVED_TIME_US),
            name => self.set(name, &pair.value()?),
        }
    }

    /// Sets the document from a link. If the link is corrupt, keeps the lines before the damage and returns an error.
    fn set_document(&mut self, value: &str, plus_is_space: bool) -> Result<(), DocError> {
        let decode_result = if is_compressed(value) {
            share_link::decompress(value)
        } else {
            percent_decode(value, plus_is_space).map_err(share_link::keep_complete_lines)
        };

        let is_corrupt = decode_result.is_err();
        let text = decode_result.unwrap_or_else(|partial_text| partial_text);
        self.text = (!text.is_empty()).then_some(text);
        if !is_corrupt {
            return Ok(());
        }

        let message = if self.text.is_some() { Phrase::LinkPartRead } else { Phrase::LinkNothingRead };
        Err(option_error("s", message))
    }

    fn set_time(&mut self, value: &str, max_time_us: u64) -> Result<(), DocError> {
        let micros = parse_time_with_default_unit(value, 1_000).filter(|micros| *micros <= max_time_us);
        let micros = micros.ok_or_else(|| invalid_value_error("t", value, Phrase::LinkTime))?;
        self.at = Some(Time(micros));
        Ok(())
    }

    /// Sets one option by its URL parameter or attribute name.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), DocError> {
        match name {
            "scenario" => self.scenario = Some(find_built_in_slug(value)?),
            "s" => self.text = Some(value.to_owned()),
            "seed" => self.seed = Some(parse_number(name, value, 1, (0, u64::MAX), Phrase::DocWholeNumber)?),
            "t" => return self.set_time(value, limits::TIME_MAX),
            "events" => self.events = Some(parse_count(name, value)?),
            "event" => self.event = Some(parse_count(name, value)?),
            "mon" => self.mon = Some(parse_monitor(value)?),
            "panel" => self.panel = Some(parse_side_panel(value)?),
            "speed" => {
                self.speed_milli = Some(parse_number(name, value, 1_000, SPEED_RANGE_MILLI, Phrase::LinkSpeed)? as u32)
            }
            "autoplay" => self.autoplay = Some(parse_flag(name, value)?),
            "embed" => self.embed = parse_flag(name, value)?,
            "present" => self.presents = parse_flag(name, value)?,
            "notes" => {
                parse_choice(name, Phrase::LinkNotes, value, &["wait", "run"])?;
                self.waits_at_notes = Some(value == "wait");
            }
            "theme" => self.theme = Theme::ALL[parse_choice(name, Phrase::LinkTheme, value, &Theme::NAMES)?],
            // Only `PageUrl` stores these.
            "mode" => _ = Mode::parse(value)?,
            "practice" => _ = parse_flag(name, value)?,
            "src" | "lang" | "open" | "example" => {}
            "show" => return self.set_visible_panels(value),
            _ => return Err(unknown_value_error(name, Phrase::LinkOption, name, OPTION_NAMES)),
        }
        Ok(())
    }

    /// Sets the panels to show. Keeps the valid names, and returns an error for the first unknown one.
    fn set_visible_panels(&mut self, value: &str) -> Result<(), DocError> {
        // Exclude the editor, the last entry of `PANELS`, because it is available only in the full page.
        let selectable_panels = &PANELS[..PANELS.len() - 1];
        // Mark the panels by index, so that the result has no duplicates and is in the order of `PANELS`.
        let mut is_selected_by_index = [false; PANELS.len()];
        let mut result = Ok(());
        for panel_name in value.split(',').map(str::trim).filter(|panel_name| !panel_name.is_empty()) {
            if let Some(index) = selectable_panels.iter().position(|(name, _)| *name == panel_name) {
                is_selected_by_index[index] = true;
            } else if result.is_ok() {
                let valid_names: Vec<&str> = selectable_panels.iter().map(|(name, _)| *name).collect();
                result = Err(unknown_value_error("show", Phrase::LinkPart, panel_name, &valid_names));
            }
        }

        if is_selected_by_index.contains(&true) {
            let panels = PANELS.iter().zip(is_selected_by_index).filter(|(_, is_selected)| *is_selected);
            self.show = Some(panels.map(|((_, panel), _)| *panel).collect());
        }
        result
    }
}

fn find_built_in_slug(slug: &str) -> Result<&'static str, DocError> {
    match gallery::find(slug) {
        Some(entry) => Ok(entry.slug),
        None => {
            let slugs: Vec<&str> = gallery::GALLERY.iter().map(|entry| entry.slug).collect();
            Err(unknown_value_error("scenario", Phrase::LinkScenario, slug, &slugs))
        }
    }
}

/// Parses the name of any panel except the first three: the cluster view, the playback controls and the timeline.
fn parse_side_panel(value: &str) -> Result<Panel, DocError> {
    let side_panels = &PANELS[3..];
    let names: Vec<&str> = side_panels.iter().map(|(name, _)| *name).collect();
    let index = parse_choice("panel", Phrase::LinkPanel, value, &names)?;
    let (_, panel) = side_panels[index];
    Ok(panel)
}

/// Parses a monitor reference. A number is an initial rank, and anything else is a name.
pub(crate) fn parse_monitor(value: &str) -> Result<Named, DocError> {
    let name = strip_mon_prefix(value);
    if Number::parse(value).is_none() && check_name(name).is_ok() {
        return Ok(Named::Name(name.to_owned()));
    }
    value.parse().map(Named::Rank).map_err(|_| invalid_value_error("mon", value, Phrase::DocMon))
}

fn parse_count(name: &str, value: &str) -> Result<u32, DocError> {
    Ok(parse_number(name, value, 1, (0, u64::from(u32::MAX)), Phrase::DocWholeNumber)? as u32)
}

/// Parses a number, multiplies it by `scale`, and checks that the result is in the inclusive range.
fn parse_number(
    name: &str,
    value: &str,
    scale: u32,
    (min, max): (u64, u64),
    expected: Phrase,
) -> Result<u64, DocError> {
    let number = Number::parse(value).and_then(|number| number.scaled(scale));
    number.filter(|number| (min..=max).contains(number)).ok_or_else(|| invalid_value_error(name, value, expected))
}

pub(crate) fn parse_choice(name: &str, kind: Phrase, value: &str, choices: &[&str]) -> Result<usize, DocError> {
    choices.iter().position(|choice| *choice == value).ok_or_else(|| unknown_value_error(name, kind, value, choices))
}

/// Parses a boolean option. A flag without a value is on; `0` and `false` turn it off.
pub(crate) fn parse_flag(name: &str, value: &str) -> Result<bool, DocError> {
    match value {
        "" | "1" | "true" => Ok(true),
        "0" | "false" => Ok(false),
        // HTML allows a boolean attribute to repeat its name, as in `autoplay="autoplay"`.
        _ if value == name => Ok(true),
        _ => Err(invalid_value_error(name, value, Phrase::DocFlag)),
    }
}

pub(crate) fn option_error(name: &str, message: Phrase) -> DocError {
    with_option_name(name, DocError::new(Place::NOWHERE, message))
}

fn invalid_value_error(name: &str, value: &str, expected: Phrase) -> DocError {
    with_option_name(name, DocError::expected(Place::NOWHERE, quoted(value), expected))
}

fn unknown_value_error(name: &str, kind: Phrase, value: &str, choices: &[&str]) -> DocError {
    with_option_name(name, DocError::unknown(Place::NOWHERE, kind, value, choices))
}

fn with_option_name(name: &str, error: DocError) -> DocError {
    error.with_path(shorten(name))
}

/// Returns whether `value` is a compressed document, judging by whether it has only base64url characters. An
/// uncompressed document always contains `%` or `+`, which encode its whitespace.
fn is_compressed(value: &str) -> bool {
    !value.is_empty() && value.bytes().all(|b| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'_' | b'='))
}

/// Decodes percent-encoding. On failure, returns the bytes before the invalid escape, or all bytes if they are not
/// UTF-8.
pub(crate) fn percent_decode(text: &str, plus_is_space: bool) -> Result<String, Vec<u8>> {
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.bytes();
    while let Some(byte) = rest.next() {
        let decoded = match byte {
            b'%' => {
                let Some(high) = rest.next().and_then(hex_digit_value) else { return Err(bytes) };
                let Some(low) = rest.next().and_then(hex_digit_value) else { return Err(bytes) };
                (high * 16 + low) as u8
            }
            b'+' if plus_is_space => b' ',
            byte => byte,
        };
        bytes.push(decoded);
    }
    String::from_utf8(bytes).map_err(std::string::FromUtf8Error::into_bytes)
}

fn hex_digit_value(byte: u8) -> Option<u32> {
    char::from(byte).to_digit(16)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn error_messages(query: &str, fragment: &str) -> Vec<String> {
        let (_, errors) = read_url(query, fragment);
        errors.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn parses_valid_url() {
        let query = "?scenario=leader-dies&seed=7&t=12000.5&events=3&autoplay&speed=0.05\
                     &show=log,stage,+why&panel=log&mon=2&event=417&theme=dark&lang=en&embed=1\
                     &notes=wait&present";
        let (options, errors) = read_url(query, "");
        assert_eq!(errors, []);
        assert_eq!(
            options,
            PageOptions {
                scenario: Some("leader-dies"),
                text: None,
                seed: Some(7),
                at: Some(Time(12_000_500)),
                events: Some(3),
                autoplay: Some(true),
                speed_milli: Some(50),
                show: Some(vec![Panel::Stage, Panel::Why, Panel::Log]),
                panel: Some(Panel::Log),
                mon: Some(Named::Rank(2)),
                event: Some(417),
                theme: Theme::Dark,
                embed: true,
                waits_at_notes: Some(true),
                presents: true,
            }
        );
        assert_eq!(read_url("", "#"), (PageOptions::default(), vec![]));
    }

    #[test]
    fn parses_scenario_from_fragment() {
        let fragment = "#s=title%20a%20%2B%20b%0Amonitors%203%0Anote%201s%20%22%E4%B8%80%26%22&seed=9";
        let (options, errors) = read_url("?theme=light", fragment);
        assert_eq!(errors, []);
        let text = "title a + b\nmonitors 3\nnote 1s \"一&\"";
        assert_eq!(options.text.as_deref(), Some(text));
        assert_eq!((options.seed, options.theme), (Some(9), Theme::Light));
        let (combined_options, errors) = read_url("?scenario=cold-start", fragment);
        assert_eq!((combined_options.scenario, combined_options.text.is_some()), (None, true));
        assert_eq!(errors.len(), 1);
    }

    #[test]
    fn mon_option_accepts_a_rank_or_a_name() {
        let scenario = crate::scenario::read("monitors c b a\nranks as_listed").expect("a scenario");
        let resolve = |query| {
            let (options, errors) = read_url(query, "");
            assert_eq!(errors, [], "{query}");
            options.mon.expect("the URL names a monitor").find(&scenario).map_err(|error| error.to_string())
        };
        for query in ["?mon=1", "?mon=b", "?mon=mon.b"] {
            assert_eq!(resolve(query), Ok(MonId(1)), "{query}");
        }
        let unknown_mon_message =
            |word| format!("mon: `{word}` is not a monitor in this cluster; expected one of: c, b, a");
        assert_eq!(resolve("?mon=3"), Err(unknown_mon_message("3")));
        assert_eq!(resolve("?mon=mon.x"), Err(unknown_mon_message("x")));
        assert_eq!(
            error_messages("?mon=-1&mon=a%20b", ""),
            ["-1", "a b"].map(|value| { format!("mon: expected a monitor's name or initial rank, found `{value}`") })
        );
    }

    #[test]
    fn query_and_fragment_decode_to_same_document() {
        let json = r#"{ "monscope": 1, "title": "a + b", "monitors": 3 }"#;
        let percent_encoded = "%7B%20%22monscope%22%3A%201%2C%20%22title%22%3A%20%22a%20%2B%20b%22%2C%20\
                     %22monitors%22%3A%203%20%7D";
        // The same document, compressed.
        let compressed = "eNqrVlDKzc8rTs4vSFWyUjDUUVAqySzJAbGVEhW0FZKUdMAKMkvyi4qBgsYKtQB6eA6C";
        for (query, fragment) in [
            (["?s=", percent_encoded].concat(), String::new()),
            (["?s=", compressed].concat(), String::new()),
            (String::new(), ["#s=", percent_encoded].concat()),
            (String::new(), ["#s=", compressed].concat()),
        ] {
            let (options, errors) = read_url(&query, &fragment);
            assert_eq!(errors, [], "{query}{fragment}");
            assert_eq!(options.text.as_deref(), Some(json), "{query}{fragment}");
            assert_eq!(crate::scenario::read(json).expect("a scenario").title, "a + b");
        }
        assert_eq!(read_url("?s=monitors+3%0Aseed+4", "").0.text.as_deref(), Some("monitors 3\nseed 4"));
    }

    #[test]
    fn reports_invalid_options_and_keeps_valid_ones() {
        let query = "?scenario=leader-dise&seed=-1&t=yes&speed=1e9&show=stage,lgo,lesson&theme=blue\
                     &lang=zh&embed=maybe&sped=3&sig=%zz&autoplay=0";
        assert_eq!(
            error_messages(query, "#sped=2&s=eJwrycxJVUgsSgUAF3wD-Q"),
            [
                "scenario: `leader-dise` is not a built-in scenario; did you mean `leader-dies`?",
                "seed: expected a whole number, found `-1`",
                "t: expected a time in milliseconds, up to 10 days, found `yes`",
                "speed: expected a number from 0.01 to 100, with at most three decimal places, found `1e9`",
                "show: `lgo` is not a part of the page; did you mean `log`?",
                "theme: `blue` is not a theme; expected one of: auto, light, dark",
                "embed: expected `true` or `false`, found `maybe`",
                "sped: `sped` is not a page option; did you mean `seed`?",
                "s: this URL is corrupt or incomplete, so its scenario cannot be loaded",
            ]
        );
        let (options, _) = read_url(query, "");
        assert_eq!(options.show, Some(vec![Panel::Stage]));
        assert_eq!(options.autoplay, Some(false));
        for (query, fragment) in [("?seed=%E4%B8", ""), ("?seed=%4", ""), ("", "t=%zz")] {
            let errors = error_messages(query, fragment);
            assert!(errors[0].ends_with("this part of the URL is corrupt; copy the complete URL again"), "{errors:?}");
        }
    }
}
