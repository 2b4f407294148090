//! Parses the parameters of a URL, such as `?scenario=leader-dies&seed=7&t=12000` and `#s=…`, and the attributes of
//! `<mon-scope>`.
//!
//! An invalid value is reported, and the other options still apply.

use monscope_core::mon::Time;
use monscope_core::scenario::links::page_options::{
    Panel, find_built_in_slug, invalid_value_error, option_error, parse_choice, parse_flag, parse_monitor,
    parse_number, parse_seed, parse_theme, percent_decode, unknown_value_error,
};
use monscope_core::scenario::links::share_link;
use monscope_core::scenario::syntax::{DocError, parse_time_with_default_unit};
use monscope_core::scenario::{MAX_SAVED_TIME_US, limits};
use monscope_core::text::Lang;

use super::url_pair::UrlPair;
use super::{Mode, PageUrl, Symptom};
use crate::phrase;

/// The minimum and maximum playback speed, in thousandths of normal speed.
const SPEED_RANGE_MILLI: (u64, u64) = (10, 100_000);

/// The page's URL parameters, except `open` and `example`. The error for an unknown option suggests only these.
const OPTION_NAMES: &[&str] = &[
    "scenario", "s", "seed", "t", "events", "autoplay", "speed", "show", "panel", "mon", "event", "theme", "lang",
    "embed", "notes", "present", "src", "mode", "practice",
];

/// Whether a URL parameter is one of the page's.
pub(super) fn is_option_name(name: &str) -> bool {
    OPTION_NAMES.contains(&name) || matches!(name, "open" | "example")
}

/// The attributes of `<mon-scope>`, which have the same names as the URL parameters. The element itself reads
/// `src` and `lang`.
const ATTRIBUTES: [&str; 10] =
    ["scenario", "seed", "t", "autoplay", "speed", "show", "theme", "embed", "notes", "present"];

impl PageUrl {
    /// Reads the attributes of `<mon-scope>`. Skips the invalid ones, and returns their errors.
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

    /// Applies the pairs in order, so that the last value of a name wins.
    pub(super) fn from_pairs(pairs: &[UrlPair<'_>]) -> (Self, Vec<DocError>) {
        let mut url = Self::default();
        let mut errors = Vec::new();
        for pair in pairs {
            if is_replaced_by_fragment(pair, pairs) {
                continue;
            }
            if let Err(error) = url.set_pair(*pair) {
                errors.push(error);
            }
        }

        // Keep only one source of the scenario: its text, or else `src`, or else the name of a built-in one.
        let has_text = url.text.is_some();
        if has_text && url.src.is_some() {
            url.src = None;
            errors.push(option_error("src", phrase::LinkTwo));
        }
        if (has_text || url.src.is_some()) && url.scenario.is_some() {
            url.scenario = None;
            errors.push(option_error("scenario", phrase::LinkTwo));
        }
        (url, errors)
    }

    /// Sets one option from a URL.
    pub(super) fn set_pair(&mut self, pair: UrlPair<'_>) -> Result<(), DocError> {
        match pair.name {
            "s" => self.set_document(pair.encoded_value, !pair.is_in_fragment),
            // A shared run may have been played past the time limit that applies to scenarios.
            "t" if pair.is_in_fragment => self.set_time(&pair.value()?, MAX_SAVED_TIME_US),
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

        let message = if self.text.is_some() { phrase::LinkPartRead } else { phrase::LinkNothingRead };
        Err(option_error("s", message))
    }

    fn set_time(&mut self, value: &str, max_time_us: u64) -> Result<(), DocError> {
        let micros = parse_time_with_default_unit(value, 1_000).filter(|micros| *micros <= max_time_us);
        let micros = micros.ok_or_else(|| invalid_value_error("t", value, phrase::LinkTime))?;
        self.at = Some(Time(micros));
        Ok(())
    }

    /// Sets one option by its URL parameter or attribute name.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), DocError> {
        match name {
            "scenario" => self.scenario = Some(find_built_in_slug(value)?),
            "s" => self.text = Some(value.to_owned()),
            "seed" => self.seed = Some(parse_seed(value)?),
            "t" => return self.set_time(value, limits::TIME_MAX),
            "events" => self.events = Some(parse_count(name, value)?),
            "event" => self.event = Some(parse_count(name, value)?),
            "mon" => self.mon = Some(parse_monitor(value)?),
            "panel" => self.panel = Some(parse_side_panel(value)?),
            "speed" => {
                self.speed_milli = Some(parse_number(name, value, 1_000, SPEED_RANGE_MILLI, phrase::LinkSpeed)? as u32)
            }
            "autoplay" => self.autoplay = Some(parse_flag(name, value)?),
            "embed" => self.embed = parse_flag(name, value)?,
            "present" => self.is_presentation = parse_flag(name, value)?,
            "notes" => {
                parse_choice(name, phrase::LinkNotes, value, &["wait", "run"])?;
                self.waits_at_notes = Some(value == "wait");
            }
            "theme" => self.theme = parse_theme(value)?,
            "src" => self.src = Some(value.to_owned()),
            "mode" => self.mode = Some(Mode::parse(value)?),
            "example" => self.example = Symptom::ALL.into_iter().find(|symptom| symptom.id() == value),
            "practice" => self.opens_practice = parse_flag(name, value)?,
            "open" => self.open_token = Some(value.to_owned()),
            // An empty value selects no language, but an unsupported language selects English.
            "lang" if value.is_empty() => self.lang = None,
            "lang" => self.lang = Some(Lang::from_tag(value).unwrap_or(Lang::En)),
            "show" => return self.set_visible_panels(value),
            _ => return Err(unknown_value_error(name, phrase::LinkOption, name, OPTION_NAMES)),
        }
        Ok(())
    }

    /// Sets the panels to show. Keeps the valid names, and returns an error for the first unknown one.
    fn set_visible_panels(&mut self, value: &str) -> Result<(), DocError> {
        let mut panels = Panel::showable();
        let valid_names: Vec<&str> = panels.iter().map(|panel| panel.name()).collect();
        let names: Vec<&str> = value.split(',').map(str::trim).filter(|name| !name.is_empty()).collect();

        panels.retain(|panel| names.contains(&panel.name()));
        if !panels.is_empty() {
            self.show = Some(panels);
        }

        match names.iter().find(|name| !valid_names.contains(name)) {
            Some(name) => Err(unknown_value_error("show", phrase::LinkPart, name, &valid_names)),
            None => Ok(()),
        }
    }
}

/// Whether `pair` is in the query, and the fragment selects another scenario in place of it. The scripts of the page
/// apply the same rule to `src`.
fn is_replaced_by_fragment(pair: &UrlPair<'_>, pairs: &[UrlPair<'_>]) -> bool {
    if pair.is_in_fragment {
        return false;
    }

    let rival_names: &[&str] = match pair.name {
        "src" => &["scenario", "s"],
        "scenario" | "s" => &["src"],
        _ => return false,
    };
    pairs.iter().any(|other| other.is_in_fragment && rival_names.contains(&other.name))
}

fn parse_side_panel(value: &str) -> Result<Panel, DocError> {
    let tabs = Panel::tabs();
    let names: Vec<&str> = tabs.iter().map(|panel| panel.name()).collect();
    Ok(tabs[parse_choice("panel", phrase::LinkPanel, value, &names)?])
}

fn parse_count(name: &str, value: &str) -> Result<u32, DocError> {
    Ok(parse_number(name, value, 1, (0, u64::from(u32::MAX)), phrase::DocWholeNumber)? as u32)
}

/// Returns whether `value` is a compressed document, judging by whether it has only base64url characters. An
/// uncompressed document always contains `%` or `+`, which encode its whitespace.
pub(super) fn is_compressed(value: &str) -> bool {
    !value.is_empty() && value.bytes().all(|b| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'_' | b'='))
}

#[cfg(test)]
mod tests {
    use monscope_core::mon::MonId;
    use monscope_core::scenario::links::page_options::{MonRef, Theme};

    use super::*;
    use crate::page_url::AddressBar;

    fn read(query: &str, fragment: &str) -> (PageUrl, Vec<DocError>) {
        AddressBar { query, fragment, exported_page: None }.read()
    }

    fn error_messages(query: &str, fragment: &str) -> Vec<String> {
        let (_, errors) = read(query, fragment);
        errors.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn parses_valid_url() {
        let query = "?scenario=leader-dies&seed=7&t=12000.5&events=3&autoplay&speed=0.05\
                     &show=log,stage,+why&panel=log&mon=2&event=417&theme=dark&lang=en&embed=1\
                     &notes=wait&present";
        let (options, errors) = read(query, "");
        assert_eq!(errors, []);
        assert_eq!(
            options,
            PageUrl {
                scenario: Some("leader-dies"),
                text: None,
                seed: Some(7),
                at: Some(Time(12_000_500)),
                events: Some(3),
                autoplay: Some(true),
                speed_milli: Some(50),
                show: Some(vec![Panel::Stage, Panel::Why, Panel::Log]),
                panel: Some(Panel::Log),
                mon: Some(MonRef::Rank(2)),
                event: Some(417),
                theme: Theme::Dark,
                embed: true,
                waits_at_notes: Some(true),
                is_presentation: true,
                lang: Some(Lang::En),
                ..PageUrl::default()
            }
        );
        assert_eq!(read("", "#"), (PageUrl::default(), vec![]));
    }

    #[test]
    fn parses_scenario_from_fragment() {
        let fragment = "#s=title%20a%20%2B%20b%0Amonitors%203%0Anote%201s%20%22%E4%B8%80%26%22&seed=9";
        let (options, errors) = read("?theme=light", fragment);
        assert_eq!(errors, []);
        let text = "title a + b\nmonitors 3\nnote 1s \"一&\"";
        assert_eq!(options.text.as_deref(), Some(text));
        assert_eq!((options.seed, options.theme), (Some(9), Theme::Light));
        let (combined_options, errors) = read("?scenario=cold-start", fragment);
        assert_eq!((combined_options.scenario, combined_options.text.is_some()), (None, true));
        assert_eq!(errors.len(), 1);
    }

    #[test]
    fn mon_option_accepts_a_rank_or_a_name() {
        let scenario = monscope_core::input::read("monitors c b a\nranks as_listed").expect("a scenario");
        let resolve = |query| {
            let (options, errors) = read(query, "");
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
            let (options, errors) = read(&query, &fragment);
            assert_eq!(errors, [], "{query}{fragment}");
            assert_eq!(options.text.as_deref(), Some(json), "{query}{fragment}");
            assert_eq!(monscope_core::input::read(json).expect("a scenario").title, "a + b");
        }
        assert_eq!(read("?s=monitors+3%0Aseed+4", "").0.text.as_deref(), Some("monitors 3\nseed 4"));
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
        let (options, _) = read(query, "");
        assert_eq!(options.show, Some(vec![Panel::Stage]));
        assert_eq!(options.autoplay, Some(false));
        for (query, fragment) in [("?seed=%E4%B8", ""), ("?seed=%4", ""), ("", "t=%zz")] {
            let errors = error_messages(query, fragment);
            assert!(errors[0].ends_with("this part of the URL is corrupt; copy the complete URL again"), "{errors:?}");
        }
    }
}
