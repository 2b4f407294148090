//! The URL of the standalone page, as one value. [`AddressBar`] separates it from the parameters of the page's host.
//! The attributes of `<mon-scope>` have the same names and values.

mod address_bar;
pub mod embed;
pub mod hosting;
mod mode;
mod opening;
mod print;
mod punctuation;
mod read;
mod snippets;
mod symptom;
#[cfg(test)]
mod tests;
mod url_pair;

pub use address_bar::{AddressBar, ExportedPage};
pub use mode::Mode;
pub use opening::StoryStart;
pub use symptom::Symptom;

use monscope_core::mon::Time;
use monscope_core::scenario::links::page_options::{MonRef, Panel, Theme};
use monscope_core::text::Lang;

/// Everything that the page reads from its URL, or an element from its attributes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PageUrl {
    /// The slug of a built-in scenario.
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
    pub mon: Option<MonRef>,
    pub event: Option<u32>,
    pub theme: Theme,
    pub embed: bool,
    /// Whether playback pauses at each note.
    pub waits_at_notes: Option<bool>,
    /// Whether to use presentation mode, which shows only the cluster and the note, enlarged.
    pub is_presentation: bool,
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
        Self { scenario: Some(slug), waits_at_notes: Some(true), ..Self::default() }
    }

    /// Whether the URL has a scenario, or says where to find one.
    pub const fn names_scenario(&self) -> bool {
        self.scenario.is_some() || self.text.is_some() || self.src.is_some()
    }

    /// Returns the parameters that are kept when the user opens another run or mode.
    pub fn presentation_only(self) -> Self {
        let Self { theme, show, embed, is_presentation, speed_milli, autoplay, lang, .. } = self;
        // `autoplay=0` also applies to the runs that are opened later, but `autoplay=1` only to the first.
        let autoplay = if autoplay == Some(false) { autoplay } else { None };
        Self { theme, show, embed, is_presentation, speed_milli, autoplay, lang, ..Self::default() }
    }
}
