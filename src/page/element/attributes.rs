//! What an element was asked to show: by its attributes, by the text inside it, or by the address of the page.

use monscope_core::internal::install_catalog;
use monscope_core::scenario::gallery;
use monscope_core::scenario::links::page_options::{PageOptions, read_url};
use monscope_core::scenario::{self, DocError, Scenario};
use monscope_core::text::Lang;
use web_sys::{HtmlElement, window};

use crate::page::browser::scripts;
use crate::page::navigation::{Mode, Params, sandbox_scenario};
use crate::page::state::View;

/// The attribute by which the standalone page hands its own address on.
const FROM_ADDRESS: &str = "from-address";

/// The attributes an element may have, as the address's names.
const ATTRIBUTES: [&str; 11] =
    ["scenario", "seed", "t", "autoplay", "speed", "show", "theme", "lang", "embed", "notes", "present"];

/// How a run begins that waits at its notes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Story {
    /// At the first one.
    Waits,
    /// The front page plays up to the first one.
    Plays,
}

/// What was asked for, and what could not be understood of it.
#[derive(Clone, Default)]
pub struct Asked {
    /// The options; the text among them is the document that the element was given.
    pub options: PageOptions,
    pub problems: Vec<DocError>,
    /// Does the page have the window to itself?
    pub standalone: bool,
    /// The mode that the URL of the standalone page names.
    pub mode: Option<Mode>,
}

impl Asked {
    /// Reads what an element asks for. `document`: the scenario's text, if the element was given one. Whatever can't be
    /// understood is a problem to show; the rest holds.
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

    /// Does it play by itself? The standalone page does, an element on somebody's page only when told to, and so does
    /// a story that waits for its reader.
    pub fn plays(&self) -> bool {
        let by_itself = self.standalone && self.story() != Some(Story::Waits) && self.view() == View::Run;
        self.options.autoplay.unwrap_or(by_itself)
    }

    /// Does the run wait at its notes? It does where it is asked to, and at the bare address.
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

    /// Is another cluster asked for than there?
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
