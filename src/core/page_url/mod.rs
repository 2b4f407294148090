//! The URL of the standalone page, as one value. [`AddressBar`] separates it from the parameters of the page's host.

mod address_bar;
mod opening;
#[cfg(test)]
mod tests;

pub use address_bar::{AddressBar, ExportedPage};
pub use opening::StoryStart;

use crate::scenario::DocError;
use crate::scenario::links::mode::Mode;
use crate::scenario::links::page_options::{PageOptions, option_error, parse_flag};
use crate::scenario::links::share_link::{encode_document, join_pairs, percent_encode};
use crate::scenario::links::url_pair::UrlPair;
use crate::text::{Lang, Phrase};
use crate::view::case::Symptom;

/// Everything that the page reads from its URL.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PageUrl {
    pub options: PageOptions,
    /// The URL of a scenario file.
    pub src: Option<String>,
    pub mode: Option<Mode>,
    /// The example that Troubleshoot shows.
    pub example: Option<Symptom>,
    /// Whether Practice opens. Without a run, that is the exercise "Be a monitor".
    pub opens_practice: bool,
    /// The token with which the CLI serves the files on its command line.
    pub open_token: Option<String>,
    pub lang: Option<Lang>,
}

impl From<PageOptions> for PageUrl {
    fn from(options: PageOptions) -> Self {
        Self { options, ..Self::default() }
    }
}

impl From<Mode> for PageUrl {
    fn from(mode: Mode) -> Self {
        Self { mode: Some(mode), ..Self::default() }
    }
}

impl PageUrl {
    /// Parses `?query#fragment`, in which both parts are optional. Skips the invalid parameters.
    pub fn parse(text: &str) -> Self {
        let (query, fragment) = text.split_once('#').unwrap_or((text, ""));
        let (url, _errors) = AddressBar { query, fragment, exported_page: None }.read();
        url
    }

    /// Returns the URL of a built-in story, which pauses at each note.
    pub fn for_story(slug: &'static str) -> Self {
        PageOptions { scenario: Some(slug), waits_at_notes: Some(true), ..PageOptions::default() }.into()
    }

    /// Applies the pairs in order, so that the last value of a name wins.
    fn from_pairs(pairs: &[UrlPair<'_>]) -> (Self, Vec<DocError>) {
        let mut url = Self::default();
        let mut errors = Vec::new();
        for pair in pairs {
            if is_replaced_by_fragment(pair, pairs) {
                continue;
            }
            if let Err(error) = url.set(*pair) {
                errors.push(error);
            }
        }

        // Keep only one source of the scenario: its text, or else `src`, or else the name of a built-in one.
        let has_text = url.options.text.is_some();
        if has_text && url.src.is_some() {
            url.src = None;
            errors.push(option_error("src", Phrase::LinkTwo));
        }
        if (has_text || url.src.is_some()) && url.options.scenario.is_some() {
            url.options.scenario = None;
            errors.push(option_error("scenario", Phrase::LinkTwo));
        }
        (url, errors)
    }

    fn set(&mut self, pair: UrlPair<'_>) -> Result<(), DocError> {
        match pair.name {
            "src" => self.src = Some(pair.value()?),
            "mode" => self.mode = Some(Mode::parse(&pair.value()?)?),
            "example" => {
                let id = pair.value()?;
                self.example = Symptom::ALL.into_iter().find(|symptom| symptom.id() == id);
            }
            "practice" => self.opens_practice = parse_flag(pair.name, &pair.value()?)?,
            "open" => self.open_token = Some(pair.value()?),
            // An empty value selects no language, but an unsupported language selects English.
            "lang" if pair.encoded_value.is_empty() => self.lang = None,
            "lang" => self.lang = Some(Lang::from_tag(&pair.value()?).unwrap_or(Lang::En)),
            _ => self.options.set_pair(pair)?,
        }
        Ok(())
    }

    /// Returns the fragment with its `#`, or nothing if the URL has no parameters. `compressed` is the scenario's text,
    /// compressed with zlib.
    pub fn to_fragment(&self, compressed: Option<&[u8]>) -> String {
        with_prefix('#', &join_pairs(&self.encoded_pairs(compressed)))
    }

    fn encoded_pairs(&self, compressed: Option<&[u8]>) -> Vec<(&'static str, String)> {
        let encode = |value: &str| percent_encode(value, b"-_./");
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
        pairs.extend(self.options.told());
        if let Some(lang) = self.lang {
            pairs.push(("lang", lang.code().to_owned()));
        }

        // The scenario comes last, so that a truncated link loses as little as possible.
        if let Some(text) = &self.options.text {
            pairs.push(("s", encode_document(text, compressed)));
        }
        pairs
    }

    /// Whether the URL has a scenario, or says where to find one.
    pub const fn names_scenario(&self) -> bool {
        self.options.scenario.is_some() || self.options.text.is_some() || self.src.is_some()
    }

    /// Returns the parameters that are kept when the user opens another run or mode.
    pub fn presentation_only(self) -> Self {
        let PageOptions { theme, show, embed, presents, speed_milli, autoplay, .. } = self.options;
        // `autoplay=0` also applies to the runs that are opened later, but `autoplay=1` only to the first.
        let autoplay = if autoplay == Some(false) { autoplay } else { None };
        let options = PageOptions { theme, show, embed, presents, speed_milli, autoplay, ..PageOptions::default() };
        Self { options, lang: self.lang, ..Self::default() }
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

fn with_prefix(prefix: char, url_part: &str) -> String {
    if url_part.is_empty() { String::new() } else { format!("{prefix}{url_part}") }
}
