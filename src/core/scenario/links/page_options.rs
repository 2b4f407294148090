//! Parses the options in the page's URL: `?scenario=leader-dies&seed=7&t=12000` and `#s=…`. The element's attributes
//! have the same names and values.
//!
//! An invalid value is reported, and the other options still apply.

use super::share_link;
use crate::mon::{MonId, Time, named};
use crate::scenario::format::keywords::strip_mon;
use crate::scenario::format::read::check_name;
use crate::scenario::syntax::{DocError, Number, Place, quoted, shorten};
use crate::scenario::{Scenario, gallery, limits};
use crate::text::Phrase;

const SPEED: (u64, u64) = (10, 100_000);

const NAMES: &[&str] = &[
    "scenario", "s", "seed", "t", "events", "autoplay", "speed", "show", "panel", "mon", "event", "theme", "lang",
    "embed", "notes", "present", "src", "mode",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Panel {
    Stage,
    Transport,
    Timeline,
    Why,
    Inspect,
    Log,
    Sequence,
    Editor,
}

pub const PANELS: &[(&str, Panel)] = &[
    ("stage", Panel::Stage),
    ("transport", Panel::Transport),
    ("timeline", Panel::Timeline),
    ("why", Panel::Why),
    ("inspect", Panel::Inspect),
    ("log", Panel::Log),
    ("sequence", Panel::Sequence),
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
        let (place, said) = match self {
            Self::Rank(rank) => (scenario.by_rank().get(usize::from(*rank)).copied(), rank.to_string()),
            Self::Name(name) => {
                let place = scenario.monitors.iter().position(|mon| mon.name == *name);
                (place.map(|place| MonId(place as u8)), name.clone())
            }
        };
        let names: Vec<&str> = scenario.monitors.iter().map(|mon| mon.name.as_str()).collect();
        place.ok_or_else(|| unknown("mon", Phrase::DocMonHere, &said, &names))
    }
}

/// The options from a URL or from the element's attributes. Omitted options keep their defaults.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PageOptions {
    pub scenario: Option<&'static str>,
    pub text: Option<String>,
    pub seed: Option<u64>,
    pub at: Option<Time>,
    /// The number of events played so far. Selects a position among several events at the time `at`.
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
/// for each invalid one.
pub fn read_url(query: &str, fragment: &str) -> (PageOptions, Vec<DocError>) {
    let mut options = PageOptions::default();
    let mut problems = Vec::new();
    let query = query.strip_prefix('?').unwrap_or(query);
    let fragment = fragment.strip_prefix('#').unwrap_or(fragment);
    for (part, in_fragment) in [(query, false), (fragment, true)] {
        for pair in part.split('&').filter(|pair| !pair.is_empty()) {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            let result = if name == "s" {
                options.set_document(value, !in_fragment)
            } else {
                match decode(value, !in_fragment) {
                    // A share link can point to any time in a run, even beyond the limit for scenarios.
                    Ok(value) if in_fragment && name == "t" => {
                        options.set_instant(&value, crate::scenario::SAVED_TIME_MAX)
                    }
                    Ok(value) => options.set(name, &value),
                    Err(_) => Err(problem(name, Phrase::LinkDamaged)),
                }
            };
            problems.extend(result.err());
        }
    }
    if options.text.is_some() && options.scenario.take().is_some() {
        problems.push(problem("scenario", Phrase::LinkTwo));
    }
    (options, problems)
}

impl PageOptions {
    /// Sets the document from a link. If the link is corrupt, keeps the lines before the damage and returns an error.
    fn set_document(&mut self, value: &str, plus_is_blank: bool) -> Result<(), DocError> {
        let read = if is_compressed(value) {
            share_link::unpack(value)
        } else {
            decode(value, plus_is_blank).map_err(share_link::whole_lines)
        };
        let damaged = read.is_err();
        let text = read.unwrap_or_else(|rest| rest);
        let said = if text.is_empty() { Phrase::LinkNothingRead } else { Phrase::LinkPartRead };
        self.text = (!text.is_empty()).then_some(text);
        if damaged { Err(problem("s", said)) } else { Ok(()) }
    }

    fn set_instant(&mut self, value: &str, latest: u64) -> Result<(), DocError> {
        let at = number("t", value, 1_000, (0, latest), Phrase::LinkTime)?;
        self.at = Some(Time(at));
        Ok(())
    }

    /// Sets one option by its URL parameter or attribute name.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), DocError> {
        match name {
            "scenario" => self.scenario = Some(built_in(value)?),
            "s" => self.text = Some(value.to_owned()),
            // The page's JavaScript fetches `src`.
            "src" => {}
            "seed" => self.seed = Some(number(name, value, 1, (0, u64::MAX), Phrase::DocWholeNumber)?),
            "t" => return self.set_instant(value, limits::TIME_MAX),
            "events" => self.events = Some(count(name, value)?),
            "event" => self.event = Some(count(name, value)?),
            "mon" => self.mon = Some(named(value)?),
            "panel" => {
                let beside = &PANELS[3..];
                let names: Vec<&str> = beside.iter().map(|(name, _)| *name).collect();
                self.panel = Some(beside[one_of(name, Phrase::LinkPanel, value, &names)?].1);
            }
            "speed" => self.speed_milli = Some(number(name, value, 1_000, SPEED, Phrase::LinkSpeed)? as u32),
            "autoplay" => self.autoplay = Some(flag(name, value)?),
            "embed" => self.embed = flag(name, value)?,
            "present" => self.presents = flag(name, value)?,
            "notes" => self.waits_at_notes = Some(one_of(name, Phrase::LinkNotes, value, &["wait", "run"])? == 0),
            "theme" => self.theme = Theme::ALL[one_of(name, Phrase::LinkTheme, value, &Theme::NAMES)?],
            // The page reads these itself.
            "mode" => drop(one_of(name, Phrase::LinkMode, value, &["learn", "stories", "sandbox", "troubleshoot"])?),
            "lang" | "open" | "example" => {}
            "show" => return self.set_show(value),
            _ => return Err(unknown(name, Phrase::LinkOption, name, NAMES)),
        }
        Ok(())
    }

    /// Sets the panels to show. Keeps the valid names, and returns an error for the first unknown one.
    fn set_show(&mut self, value: &str) -> Result<(), DocError> {
        // The editor, which comes last, needs the whole page.
        let parts = &PANELS[..PANELS.len() - 1];
        let mut named = [false; PANELS.len()];
        let mut result = Ok(());
        for word in value.split(',').map(str::trim).filter(|word| !word.is_empty()) {
            if let Some(place) = parts.iter().position(|(name, _)| *name == word) {
                named[place] = true;
            } else if result.is_ok() {
                let known: Vec<&str> = parts.iter().map(|(name, _)| *name).collect();
                result = Err(unknown("show", Phrase::LinkPart, word, &known));
            }
        }
        if named.contains(&true) {
            let panels = PANELS.iter().zip(named).filter(|(_, named)| *named);
            self.show = Some(panels.map(|((_, panel), _)| *panel).collect());
        }
        result
    }
}

fn built_in(slug: &str) -> Result<&'static str, DocError> {
    match gallery::find(slug) {
        Some(entry) => Ok(entry.slug),
        None => {
            let slugs: Vec<&str> = gallery::GALLERY.iter().map(|entry| entry.slug).collect();
            Err(unknown("scenario", Phrase::LinkScenario, slug, &slugs))
        }
    }
}

/// Parses a monitor reference. A number is an initial rank, and anything else is a name.
pub(crate) fn named(value: &str) -> Result<Named, DocError> {
    let name = strip_mon(value);
    if Number::parse(value).is_none() && check_name(name).is_ok() {
        return Ok(Named::Name(name.to_owned()));
    }
    value.parse().ok().map(Named::Rank).ok_or_else(|| expected("mon", value, Phrase::DocMon))
}

fn count(name: &str, value: &str) -> Result<u32, DocError> {
    Ok(number(name, value, 1, (0, u64::from(u32::MAX)), Phrase::DocWholeNumber)? as u32)
}

/// Parses a number, multiplies it by `scale`, and checks that the result is in the inclusive range.
fn number(name: &str, value: &str, unit: u32, (lowest, highest): (u64, u64), what: Phrase) -> Result<u64, DocError> {
    let number = Number::parse(value).and_then(|number| number.scaled(unit));
    number.filter(|number| (lowest..=highest).contains(number)).ok_or_else(|| expected(name, value, what))
}

pub(crate) fn one_of(name: &str, kind: Phrase, value: &str, known: &[&str]) -> Result<usize, DocError> {
    known.iter().position(|one| *one == value).ok_or_else(|| unknown(name, kind, value, known))
}

/// Parses a boolean option. A flag without a value is on; `0` and `false` turn it off.
pub(crate) fn flag(name: &str, value: &str) -> Result<bool, DocError> {
    match value {
        "" | "1" | "true" => Ok(true),
        "0" | "false" => Ok(false),
        _ if value == name => Ok(true),
        _ => Err(expected(name, value, Phrase::DocFlag)),
    }
}

fn problem(name: &str, said: Phrase) -> DocError {
    located(name, DocError::new(Place::NOWHERE, said))
}

fn expected(name: &str, value: &str, what: Phrase) -> DocError {
    located(name, DocError::expected(Place::NOWHERE, quoted(value), what))
}

fn unknown(name: &str, kind: Phrase, value: &str, known: &[&str]) -> DocError {
    located(name, DocError::unknown(Place::NOWHERE, kind, value, known))
}

fn located(name: &str, error: DocError) -> DocError {
    error.with_path(shorten(name))
}

/// Returns whether `value` is base64url. Uncompressed text always has whitespace, which is encoded with `%` or `+`.
fn is_compressed(value: &str) -> bool {
    !value.is_empty() && value.bytes().all(|b| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'_' | b'='))
}

/// Decodes percent-encoding. On failure, returns the bytes before the invalid escape, or all bytes if they are not
/// UTF-8.
fn decode(text: &str, plus_is_blank: bool) -> Result<String, Vec<u8>> {
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.bytes();
    while let Some(byte) = rest.next() {
        bytes.push(match byte {
            b'%' => {
                let mut digit = || char::from(rest.next()?).to_digit(16);
                match digit().zip(digit()) {
                    Some((high, low)) => (high * 16 + low) as u8,
                    None => return Err(bytes),
                }
            }
            b'+' if plus_is_blank => b' ',
            byte => byte,
        });
    }
    String::from_utf8(bytes).map_err(std::string::FromUtf8Error::into_bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn problems(query: &str, fragment: &str) -> Vec<String> {
        let (_, problems) = read_url(query, fragment);
        problems.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn a_good_address_is_understood() {
        let query = "?scenario=leader-dies&seed=7&t=12000.5&events=3&autoplay&speed=0.05\
                     &show=log,stage,+why&panel=log&mon=2&event=417&theme=dark&lang=en&embed=1\
                     &notes=wait&present";
        let (options, problems) = read_url(query, "");
        assert_eq!(problems, []);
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
    fn a_scenario_comes_in_the_fragment() {
        let fragment = "#s=title%20a%20%2B%20b%0Amonitors%203%0Anote%201s%20%22%E4%B8%80%26%22&seed=9";
        let (options, problems) = read_url("?theme=light", fragment);
        assert_eq!(problems, []);
        let text = "title a + b\nmonitors 3\nnote 1s \"一&\"";
        assert_eq!(options.text.as_deref(), Some(text));
        assert_eq!((options.seed, options.theme), (Some(9), Theme::Light));
        let (both, problems) = read_url("?scenario=cold-start", fragment);
        assert_eq!((both.scenario, both.text.is_some()), (None, true));
        assert_eq!(problems.len(), 1);
    }

    #[test]
    fn a_monitor_is_named_by_its_rank_or_its_name() {
        let scenario = crate::scenario::read("monitors c b a\nranks as_listed").expect("a scenario");
        let meant = |query| {
            let (options, problems) = read_url(query, "");
            assert_eq!(problems, [], "{query}");
            options.mon.expect("it is named").find(&scenario).map_err(|error| error.to_string())
        };
        for query in ["?mon=1", "?mon=b", "?mon=mon.b"] {
            assert_eq!(meant(query), Ok(MonId(1)), "{query}");
        }
        let unknown = |word| format!("mon: `{word}` is not a monitor in this cluster; expected one of: c, b, a");
        assert_eq!(meant("?mon=3"), Err(unknown("3")));
        assert_eq!(meant("?mon=mon.x"), Err(unknown("x")));
        assert_eq!(
            problems("?mon=-1&mon=a%20b", ""),
            ["-1", "a b"].map(|value| { format!("mon: expected a monitor's name or initial rank, found `{value}`") })
        );
    }

    #[test]
    fn a_document_is_the_same_before_and_behind_the_hash_sign() {
        let json = r#"{ "monscope": 1, "title": "a + b", "monitors": 3 }"#;
        let plain = "%7B%20%22monscope%22%3A%201%2C%20%22title%22%3A%20%22a%20%2B%20b%22%2C%20\
                     %22monitors%22%3A%203%20%7D";
        // The same document, compressed.
        let packed = "eNqrVlDKzc8rTs4vSFWyUjDUUVAqySzJAbGVEhW0FZKUdMAKMkvyi4qBgsYKtQB6eA6C";
        for (query, fragment) in [
            (["?s=", plain].concat(), String::new()),
            (["?s=", packed].concat(), String::new()),
            (String::new(), ["#s=", plain].concat()),
            (String::new(), ["#s=", packed].concat()),
        ] {
            let (options, problems) = read_url(&query, &fragment);
            assert_eq!(problems, [], "{query}{fragment}");
            assert_eq!(options.text.as_deref(), Some(json), "{query}{fragment}");
            assert_eq!(crate::scenario::read(json).expect("a scenario").title, "a + b");
        }
        assert_eq!(read_url("?s=monitors+3%0Aseed+4", "").0.text.as_deref(), Some("monitors 3\nseed 4"));
    }

    #[test]
    fn each_bad_value_is_named_and_the_rest_holds() {
        let query = "?scenario=leader-dise&seed=-1&t=yes&speed=1e9&show=stage,lgo,lesson&theme=blue\
                     &lang=zh&embed=maybe&sped=2&autoplay=0";
        assert_eq!(
            problems(query, "#s=eJwrycxJVUgsSgUAF3wD-Q"),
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
            let problems = problems(query, fragment);
            assert!(
                problems[0].ends_with("this part of the URL is corrupt; copy the complete URL again"),
                "{problems:?}"
            );
        }
    }
}
