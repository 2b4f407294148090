//! Reads an element's configuration from its attributes, its text content, or the page's URL.

use monscope_core::input;
use monscope_core::internal::{Practice, has_joined_lines};
use monscope_core::scenario::gallery;
use monscope_core::scenario::links::page_options::{PageOptions, read_url};
use monscope_core::scenario::{DocError, Scenario};
use monscope_core::text::{Lang, Phrase};
use web_sys::{HtmlElement, window};

use crate::page::browser::scripts;
use crate::page::navigation::{Mode, Params};
use crate::page::state::{View, sandbox_scenario};

/// The attribute that marks the standalone page's element, which reads its options from the URL.
const STANDALONE_ATTRIBUTE: &str = "from-address";

/// The initial playback state of a story (a run that pauses at each of its notes).
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StoryStart {
    /// Paused at the first note.
    Paused,
    /// Playing up to the first note, as on the front page.
    Playing,
}

/// An element's configuration, and the errors found in it.
#[derive(Clone, Default)]
pub struct ElementConfig {
    /// The parsed options. Their `text` is the element's scenario document.
    pub options: PageOptions,
    pub errors: Vec<DocError>,
    /// Whether this is the standalone page rather than an embedded element.
    pub standalone: bool,
    /// The mode requested in the URL, if any. Always `None` for an embedded element.
    pub mode: Option<Mode>,
    /// Whether the URL opens Practice. Without a run, it opens the exercise "Be a monitor".
    pub opens_practice: bool,
}

impl ElementConfig {
    /// Reads the configuration of `host`. `document` is the scenario's text, or empty. Invalid options are skipped and
    /// recorded in `errors`.
    pub fn read(host: &HtmlElement, document: &str) -> Self {
        let standalone = host.has_attribute(STANDALONE_ATTRIBUTE);
        let (options, errors) = if standalone {
            let location = window().map(|window| window.location());
            let text_or_empty = |part: Option<Result<String, _>>| part.and_then(Result::ok).unwrap_or_default();
            let query_string = text_or_empty(location.as_ref().map(|location| location.search()));
            let (mut options, errors) =
                read_url(&query_string, &text_or_empty(location.map(|location| location.hash())));
            options.text = options.text.or_else(|| non_blank(document));
            (options, errors)
        } else {
            warn_about_joined_lines(host, document);
            parse_attributes(host, document)
        };
        let params = if standalone { Params::current() } else { Params::default() };
        let opens_practice = matches!(params.get("practice").as_deref(), Some("" | "1" | "true" | "practice"));
        Self { options, errors, standalone, mode: Mode::from_params(&params), opens_practice }
    }

    /// Whether playback starts automatically. By default, only the standalone page plays, unless it opens a paused
    /// story.
    pub fn should_autoplay(&self) -> bool {
        let plays_by_default =
            self.standalone && self.story_start() != Some(StoryStart::Paused) && self.view() == View::Run;
        self.options.autoplay.unwrap_or(plays_by_default)
    }

    /// Returns how the story starts, or `None` if the run does not pause at its notes. A URL without parameters opens
    /// the default story.
    pub fn story_start(&self) -> Option<StoryStart> {
        let options = &self.options;
        match options.waits_at_notes {
            Some(should_pause) => should_pause.then_some(StoryStart::Paused),
            None if !self.standalone || self.opens_practice || self.specifies_run() => None,
            None => match self.mode {
                None => Some(StoryStart::Playing),
                Some(Mode::Sandbox) => None,
                Some(_) => Some(StoryStart::Paused),
            },
        }
    }

    /// Whether an imported cluster should open in the simulator rather than as a diagnosis report.
    pub fn prefers_run_view(&self) -> bool {
        let PageOptions { at, panel, autoplay, presents, .. } = self.options;
        at.is_some() || panel.is_some() || autoplay == Some(true) || presents
    }

    pub fn view(&self) -> View {
        self.mode.map_or(View::Run, Mode::view)
    }

    /// Whether the URL asks for the sandbox with its default cluster.
    pub fn is_empty_sandbox(&self) -> bool {
        self.mode == Some(Mode::Sandbox) && !self.specifies_run()
    }

    /// Whether a built-in story may skip the cluster's startup instead of starting at 0 s.
    ///
    /// False for embedded pages. Also false with `autoplay=0`, because a link shared at 0 s has no `t` parameter and
    /// must still open at 0 s.
    pub fn skips_startup(&self) -> bool {
        self.standalone && !self.options.embed && self.options.autoplay != Some(false)
    }

    const fn specifies_run(&self) -> bool {
        self.options.scenario.is_some() || self.options.text.is_some() || self.options.at.is_some()
    }

    /// Whether the two configurations differ in scenario, seed or document.
    pub fn has_different_run(&self, other: &Self) -> bool {
        let run_key = |config: &Self| {
            let options = &config.options;
            (options.scenario, options.seed, options.text.clone())
        };
        run_key(self) != run_key(other)
    }

    pub fn scenario(&self) -> Result<Scenario, DocError> {
        let options = &self.options;
        let mut errors = self.errors.iter();
        let scenario_error = errors.find(|error| error.path == "scenario");
        if let Some(scenario_error) = scenario_error.filter(|_| !self.standalone) {
            return Err(scenario_error.clone());
        }
        let mut scenario = match (&options.text, options.scenario.and_then(gallery::find)) {
            (Some(text), _) => input::read(text)?,
            (None, Some(entry)) => entry.scenario(),
            (None, None) if self.mode == Some(Mode::Sandbox) => sandbox_scenario(),
            (None, None) if self.opens_practice => Practice::exercise(options.seed.unwrap_or(1)),
            (None, None) => gallery::first(),
        };
        if let Some(seed) = options.seed {
            scenario.seed = seed;
        }
        Ok(scenario)
    }
}

/// Warns the page's author in the console. The scenario may still be valid, but mean something else.
pub fn warn_about_joined_lines(host: &HtmlElement, text: &str) {
    if !host.has_attribute("src") && has_joined_lines(text) {
        web_sys::console::warn_2(&["monscope: ", Lang::En.say(Phrase::FigureJoinedLines)].concat().into(), host);
    }
}

/// Returns the language of the nearest `lang` attribute, and loads its translations. Falls back to English if the
/// language is unsupported or its translations could not be fetched.
pub fn resolve_language(host: &HtmlElement) -> Lang {
    let lang_element = host.closest("[lang]").ok().flatten();
    let lang = lang_element.and_then(|element| Lang::from_tag(&element.get_attribute("lang")?));
    lang.filter(|lang| lang.install_catalog(|| scripts::translation_catalog(host))).unwrap_or_default()
}

fn parse_attributes(host: &HtmlElement, document: &str) -> (PageOptions, Vec<DocError>) {
    let (mut options, errors) = PageOptions::from_attributes(&|name| host.get_attribute(name));
    options.text = non_blank(document);
    (options, errors)
}

fn non_blank(document: &str) -> Option<String> {
    (!document.trim().is_empty()).then(|| document.to_owned())
}
