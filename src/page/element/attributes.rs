//! Reads an element's configuration from its attributes, its text content, or the page's URL.

use monscope_core::internal::install_catalog;
use monscope_core::scenario::gallery;
use monscope_core::scenario::links::page_options::{PageOptions, read_url};
use monscope_core::scenario::{self, DocError, Scenario};
use monscope_core::text::Lang;
use web_sys::{HtmlElement, window};

use crate::page::browser::scripts;
use crate::page::navigation::{Mode, Params, sandbox_scenario};
use crate::page::state::View;

/// Marks the element of the standalone page, which is configured by the URL.
const FROM_ADDRESS: &str = "from-address";

/// The supported attributes, which have the same names as the URL parameters.
const ATTRIBUTES: [&str; 11] =
    ["scenario", "seed", "t", "autoplay", "speed", "show", "theme", "lang", "embed", "notes", "present"];

/// How a story starts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Story {
    /// Paused at the first note.
    Waits,
    /// Playing up to the first note, as on the front page.
    Plays,
}

/// An element's configuration, and the errors found in it.
#[derive(Clone, Default)]
pub struct Asked {
    /// The parsed options. Their `text` is the element's scenario document.
    pub options: PageOptions,
    pub problems: Vec<DocError>,
    /// Whether this is the standalone page rather than an embedded element.
    pub standalone: bool,
    /// The mode that the URL of the standalone page names.
    pub mode: Option<Mode>,
}

impl Asked {
    /// Reads the configuration of `host`. `document` is the scenario's text, or empty. Invalid options are skipped and
    /// recorded in `errors`.
    pub fn of(host: &HtmlElement, document: &str) -> Self {
        let standalone = host.has_attribute(FROM_ADDRESS);
        let (options, problems) = if standalone {
            let location = window().map(|window| window.location());
            let part = |part: Option<Result<String, _>>| part.and_then(Result::ok).unwrap_or_default();
            let search = part(location.as_ref().map(|location| location.search()));
            let (mut options, problems) = read_url(&search, &part(location.map(|location| location.hash())));
            options.text = options.text.or_else(|| given(document));
            (options, problems)
        } else {
            of_attributes(host, document)
        };
        Self { options, problems, standalone, mode: standalone.then(|| Mode::named(&Params::current())).flatten() }
    }

    /// Whether playback starts automatically. By default, only the standalone page plays, unless it opens a paused
    /// story.
    pub fn plays(&self) -> bool {
        let by_itself = self.standalone && self.story() != Some(Story::Waits) && self.view() == View::Run;
        self.options.autoplay.unwrap_or(by_itself)
    }

    /// Returns how the story starts, or `None` if the run does not pause at its notes. A bare URL opens a story.
    pub fn story(&self) -> Option<Story> {
        let options = &self.options;
        match options.waits_at_notes {
            Some(waits) => waits.then_some(Story::Waits),
            None if !self.standalone || self.names_run() => None,
            None => match self.mode {
                None => Some(Story::Plays),
                Some(Mode::Sandbox) => None,
                Some(_) => Some(Story::Waits),
            },
        }
    }

    /// Whether an imported cluster should open as a run rather than as a report.
    pub fn wants_run(&self) -> bool {
        let PageOptions { at, panel, autoplay, presents, .. } = self.options;
        at.is_some() || panel.is_some() || autoplay == Some(true) || presents
    }

    pub fn view(&self) -> View {
        self.mode.map_or(View::Run, Mode::view)
    }

    /// Whether the URL asks for the sandbox with its default cluster.
    pub fn is_empty_sandbox(&self) -> bool {
        self.mode == Some(Mode::Sandbox) && !self.names_run()
    }

    /// Whether a built-in story may open after its startup. A free run that is shared at 0 s has no `t`, only
    /// `autoplay=0`. A page in a frame starts at 0 s like an element.
    pub fn skips_startup(&self) -> bool {
        self.standalone && !self.options.embed && self.options.autoplay != Some(false)
    }

    const fn names_run(&self) -> bool {
        self.options.scenario.is_some() || self.options.text.is_some() || self.options.at.is_some()
    }

    /// Whether the two configurations differ in scenario, seed or document.
    pub fn differs(&self, other: &Self) -> bool {
        let which = |asked: &Self| {
            let options = &asked.options;
            (options.scenario, options.seed, options.text.clone())
        };
        which(self) != which(other)
    }

    pub fn scenario(&self, lang: Lang) -> Result<Scenario, DocError> {
        let options = &self.options;
        let mut problems = self.problems.iter();
        let unknown = problems.find(|problem| problem.path == "scenario");
        if let Some(unknown) = unknown.filter(|_| !self.standalone) {
            return Err(unknown.clone());
        }
        let mut scenario = match (&options.text, options.scenario.and_then(gallery::find)) {
            (Some(text), _) => scenario::read(text)?,
            (None, Some(entry)) => entry.scenario(),
            (None, None) if self.mode == Some(Mode::Sandbox) => sandbox_scenario(lang),
            (None, None) => gallery::first(),
        };
        if let Some(seed) = options.seed {
            scenario.seed = seed;
        }
        Ok(scenario)
    }
}

/// The language of the nearest `lang` attribute, or English if that language is not supported or its catalog could
/// not be fetched.
pub fn language(host: &HtmlElement) -> Lang {
    let nearest = host.closest("[lang]").ok().flatten();
    let lang = nearest.and_then(|element| Lang::from_tag(&element.get_attribute("lang")?));
    lang.filter(|lang| install_catalog(*lang, || scripts::catalog(host))).unwrap_or_default()
}

fn of_attributes(host: &HtmlElement, document: &str) -> (PageOptions, Vec<DocError>) {
    let mut options = PageOptions::default();
    let asked = ATTRIBUTES.iter().filter_map(|name| host.get_attribute(name).map(|value| (name, value)));
    let problems = asked.filter_map(|(name, value)| options.set(name, &value).err()).collect();
    options.text = given(document);
    (options, problems)
}

fn given(document: &str) -> Option<String> {
    (!document.trim().is_empty()).then(|| document.to_owned())
}
