//! Starts and stops the content of a `<mon-figure>`.

use std::rc::Rc;

use js_sys::Function;
use monscope_core::internal::{FigureSpec, FigureView};
use monscope_core::player::api::calls::Problem;
use monscope_core::scenario::DocError;
use wasm_bindgen::JsValue;
use web_sys::{Element, HtmlElement};
use yew::html;

use super::attributes::language;
use super::events::ElementEvents;
use super::exports::Run;
use super::root::Root;
use super::startup::undrawable;
use crate::page::browser::{prefers_less_motion, scripts, to_js};
use crate::page::figure::{Controller, Figure, ProseLinks};
use crate::page::stage::ring::{Marked, Ring};

/// A running figure.
pub struct MountedFigure {
    controller: Rc<Controller>,
    links: Rc<ProseLinks>,
    ring: Option<Ring>,
    events: ElementEvents,
    root: Root,
}

impl MountedFigure {
    /// Renders into `container`. `text` is the scenario, and `find_links` returns the figure's links in the prose.
    pub fn new(
        host: HtmlElement,
        container: &HtmlElement,
        text: &str,
        kit: scripts::Kit,
        find_links: Function,
        page_url: Option<String>,
    ) -> Result<Self, JsValue> {
        scripts::set(kit);
        let lang = language(&host);
        let spec = FigureSpec::parse(text, &|name| host.get_attribute(name));
        let controller = Controller::new(spec.map_err(|error| to_js(&Problem::new(&error, lang)))?, lang);
        let failure = || to_js(&undrawable(lang));
        let ring = match controller.spec.view {
            FigureView::Cluster => Some(Ring::for_figure(container, &controller.run, lang).ok_or_else(failure)?),
            FigureView::Sequence => None,
        };
        let links = ProseLinks::new(controller.clone(), find_links);
        let content = html! {
            <Figure controller={&controller} links={&links} ring={ring.clone()} {page_url}
                container={Element::from(container.clone())} />
        };
        let root = Root::take(container, content).ok_or_else(failure)?;
        let figure = Self { events: ElementEvents::new(host, &controller.run, lang), controller, links, ring, root };
        if figure.controller.spec.autoplay && !prefers_less_motion() {
            // Wait until the component reports that the figure is on screen.
            figure.controller.run.set_visible(false);
            figure.controller.play();
        }
        figure.report(&figure.links.errors());
        Ok(figure)
    }

    pub fn run(&self) -> Run {
        Run::of(&self.controller.run, self.controller.lang)
    }

    /// Runs the command of a link in the surrounding text.
    pub fn follow(&self, link: &HtmlElement) {
        self.report(self.links.follow(link).err().as_slice());
    }

    /// Highlights the monitor that a link names, or none.
    pub fn highlight(&self, link: Option<&HtmlElement>) {
        let told = link.and_then(|link| self.links.parse(link).ok()?.monitor);
        if let Some(ring) = &self.ring {
            ring.mark(Marked { told, ..Marked::default() }, self.controller.lang);
        }
    }

    pub fn unmount(self) {
        self.controller.pause();
        self.root.leave();
    }

    fn report(&self, errors: &[DocError]) {
        errors.first().into_iter().for_each(|error| self.controller.show_error(error));
        self.events.complain(errors);
    }
}
