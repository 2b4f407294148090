//! The wasm exports behind the custom element and the JavaScript API.

use js_sys::Error;
use monscope_core::input::{read, read_object};
use monscope_core::player::api::calls::{Answer, Call, Problem};
use monscope_core::scenario::syntax::{DocError, Position};
use monscope_core::text::Lang;
use monscope_view::episodes::episode_views;
use monscope_view::playback::PlaybackCommand;
use monscope_view::session::Session;
use wasm_bindgen::prelude::*;
use web_sys::{HtmlElement, ShadowRoot};

use super::attributes::resolve_language;
use super::preview::PreviewPosition;
use super::startup::Page;
use crate::browser::{address, from_js, scripts, to_js};
use crate::phrase;
use crate::state::RunHandle;

/// A page that is running in an element's shadow root, until it is unmounted.
#[wasm_bindgen]
pub struct Mounted {
    container: HtmlElement,
    page: Page,
    /// A function pointer to [`Page::update`]. The indirection keeps the full application out of the figure's wasm
    /// module: a direct call from an exported method would link it in.
    update: fn(&Page, &str),
}

/// Starts the page in `root`, the shadow root of `host`.
///
/// `document` is the scenario's text, or empty. `services` holds the helper functions of the JavaScript loader. If a
/// `preview` has moved during loading, the run continues from there.
pub fn mount(
    host: HtmlElement,
    root: &ShadowRoot,
    document: &str,
    services: scripts::LoaderServices,
    preview: Option<PreviewPosition>,
) -> Result<Mounted, JsValue> {
    scripts::set_services(services);
    let lang = resolve_language(&host);

    let owner_document = host.owner_document().ok_or_else(|| Error::new(lang.text(phrase::PageNoDocument)))?;
    let container: HtmlElement = owner_document.create_element("div")?.unchecked_into();
    container.set_class_name("page");
    root.append_child(&container)?;

    match Page::mount(host, &container, document, preview, lang) {
        Ok(page) => Ok(Mounted { container, page, update: Page::update }),
        Err(problem) => {
            container.remove();
            Err(to_js(&problem))
        }
    }
}

/// Returns the parameters of the page's URL that the scripts need, as a fragment.
pub fn script_params() -> String {
    let mut url = address::current_url();
    url.text = None;
    url.to_fragment(None)
}

#[wasm_bindgen]
impl Mounted {
    pub fn run(&self) -> Run {
        Run::from_handle(self.page.run(), self.page.lang())
    }

    /// Updates the page after the element's attributes or document have changed.
    pub fn update(&self, document: &str) {
        (self.update)(&self.page, document);
    }

    /// Stops the page and takes it out of the shadow root.
    pub fn unmount(self) {
        self.page.unmount();
        self.container.remove();
    }
}

/// A run that is controlled through the JavaScript API.
#[wasm_bindgen]
pub struct Run {
    run: RunHandle,
    /// The language of the run's element, or English if there is no element.
    lang: Lang,
}

impl Run {
    pub(super) fn from_handle(run: &RunHandle, lang: Lang) -> Self {
        Self { run: run.clone(), lang }
    }

    /// Creates a run without an element. `document` is a scenario, as a string or an object.
    pub fn new(document: &JsValue) -> Result<Self, JsValue> {
        let scenario = match document.as_string() {
            Some(text) => read(&text),
            None => from_js(document).and_then(|object| read_object(&object)),
        };
        let scenario = scenario.map_err(|error| to_js(&Problem::new(&error, Lang::En)))?;
        Ok(Self { run: RunHandle::new(Session::headless(scenario)), lang: Lang::En })
    }

    fn answer(&self, name: &str, argument: &JsValue) -> Result<Answer, DocError> {
        let argument = from_js(argument)?;
        let call = self.run.with_player(|player| Call::read(name, &argument, player.scenario()))?;
        let mut answer = self.run.handle_call(call)?;
        if let Answer::Snapshot(snapshot) = &mut answer {
            for violation in &mut snapshot.violations {
                violation.translate(self.lang);
            }
        }
        Ok(answer)
    }
}

#[wasm_bindgen]
impl Run {
    /// Executes the API method named `method` and returns its result.
    pub fn call(&self, method: &str, argument: &JsValue) -> Result<JsValue, JsValue> {
        // Episodes are not a `Call`, because their text comes from the view layer.
        if method == "episodes" {
            self.run.play(PlaybackCommand::AnalyzeEpisodes);
            let episodes = self.run.phases(|phases, player| episode_views(&phases.episodes, player, self.lang));
            return Ok(to_js(&episodes));
        }

        match self.answer(method, argument) {
            Ok(answer) => Ok(to_js(&answer)),
            Err(error) => Err(to_js(&Problem::new(&error.at(Position::NOWHERE), self.lang))),
        }
    }
}
