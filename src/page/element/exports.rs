//! What the custom element's JavaScript and the JavaScript API call.

use js_sys::Error;
use monscope_core::mon::Time;
use monscope_core::player::api::calls::{Answer, Call, Problem, read_object};
use monscope_core::scenario::{DocError, Place, read};
use monscope_core::view::wording::{Lang, Phrase};
use wasm_bindgen::prelude::*;
use web_sys::{HtmlElement, ShadowRoot};

use super::attributes::language;
use super::startup::Page;
use crate::page::browser::{from_js, scripts, to_js};
use crate::page::state::RunHandle;

/// A page that is running in an element's shadow root, until it is unmounted.
#[wasm_bindgen]
pub struct Mounted {
    container: HtmlElement,
    page: Page,
    /// [`Page::wish`]. A direct call from an exported method would link the application into the figure.
    wish: fn(&Page, &str),
}

/// Starts the page in `root`, the shadow root of `host`. `document` is the scenario's text, if the element was given
/// one; `kit` is what the element's script brings; `shown` is the instant of the run that a film has come to, in ms.
pub fn mount(
    host: HtmlElement,
    root: &ShadowRoot,
    document: &str,
    kit: scripts::Kit,
    shown: Option<f64>,
) -> Result<Mounted, JsValue> {
    scripts::set(kit);
    let lang = language(&host);
    let made =
        host.owner_document().ok_or_else(|| Error::new(lang.say(Phrase::PageNoDocument)))?.create_element("div")?;
    let container: HtmlElement = made.unchecked_into();
    container.set_class_name("page");
    root.append_child(&container)?;
    let page = Page::begin(host, &container, document, shown, lang).map_err(|problem| {
        container.remove();
        to_js(&problem)
    })?;
    Ok(Mounted { container, page, wish: Page::wish })
}

#[wasm_bindgen]
impl Mounted {
    pub fn run(&self) -> Run {
        Run::of(self.page.run(), self.page.lang())
    }

    /// The element's attributes have changed, or its document.
    pub fn wish(&self, document: &str) {
        (self.wish)(&self.page, document);
    }

    /// Stops the page and takes it out of the shadow root.
    pub fn unmount(self) {
        self.page.end();
        self.container.remove();
    }
}

/// Released methods that the page itself no longer calls.
#[wasm_bindgen]
impl Run {
    /// Time goes on up to the first question from that instant on, in milliseconds. Does it pass by itself?
    #[wasm_bindgen(js_name = goOn)]
    pub fn go_on(&self, from_ms: f64, plays: bool) {
        self.run.story().skip_questions_before(Time((from_ms * 1_000.0) as u64));
        self.run.set_playing(plays);
    }

    /// The author's run again, where somebody left it by acting.
    pub fn again(&self) {
        self.run.story().return_to_story();
    }

    /// Stops once this is so, which may stand in an `expect`. False: it can't.
    #[wasm_bindgen(js_name = stopWhen)]
    pub fn stop_when(&self, text: &str) -> bool {
        self.run.add_breakpoint(text).is_ok()
    }

    /// Has it stopped there?
    pub fn stopped(&self) -> bool {
        self.run.with_player(|player| player.stopped().is_some())
    }
}

/// A cluster that a program steers.
#[wasm_bindgen]
pub struct Run {
    run: RunHandle,
    /// The language of its element; English without one.
    lang: Lang,
}

impl Run {
    pub(super) fn of(run: &RunHandle, lang: Lang) -> Self {
        Self { run: run.clone(), lang }
    }

    /// A cluster of a program's own; the document is a text that somebody wrote, or an object.
    pub fn new(document: &JsValue) -> Result<Self, JsValue> {
        let scenario = match document.as_string() {
            Some(text) => read(&text),
            None => from_js(document).and_then(|object| read_object(&object)),
        };
        let run = scenario.map(|scenario| Self { run: RunHandle::single(scenario), lang: Lang::En });
        run.map_err(|error| to_js(&Problem::new(&error, Lang::En)))
    }
}

#[wasm_bindgen]
impl Run {
    /// Answers a call of the API.
    pub fn ask(&self, call: &str, argument: &JsValue) -> Result<JsValue, JsValue> {
        let read =
            from_js(argument).and_then(|it| self.run.with_player(|player| Call::read(call, &it, player.scenario())));
        let answer = read.and_then(|call| self.run.answer(call));
        let problem = |error: DocError| Problem::new(&error.at(Place::NOWHERE), self.lang);
        match answer {
            Ok(mut answer) => {
                if let Answer::Snapshot(snapshot) = &mut answer {
                    snapshot.violations.iter_mut().for_each(|violation| violation.translate(self.lang));
                }
                Ok(to_js(&answer))
            }
            Err(error) => Err(to_js(&problem(error))),
        }
    }
}
