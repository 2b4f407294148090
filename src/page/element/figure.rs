//! Mounts and unmounts the content of a `<mon-figure>` element.

use std::rc::Rc;

use js_sys::Function;
use monscope_core::internal::{FigureSpec, FigureView};
use monscope_core::player::api::calls::Problem;
use monscope_core::scenario::DocError;
use wasm_bindgen::JsValue;
use web_sys::{Element, HtmlElement};
use yew::html;

use super::attributes::resolve_language;
use super::events::ElementEvents;
use super::exports::Run;
use super::root::Root;
use super::startup::cannot_render_error;
use crate::page::browser::{prefers_reduced_motion, scripts, to_js};
use crate::page::figure::{Controller, Figure, ProseLinks};
use crate::page::stage::ring::{Highlights, Ring};

/// A figure that is rendered in a `<mon-figure>` element, with the state that it needs until it is unmounted.
pub struct MountedFigure {
    controller: Rc<Controller>,
    links: Rc<ProseLinks>,
    ring: Option<Ring>,
    events: ElementEvents,
    root: Root,
}

impl MountedFigure {
    /// Renders the figure into `container`. `text` is the scenario's source. `find_links` returns the links in the host
    /// page's text that control this figure.
    pub fn new(
        host: HtmlElement,
        container: &HtmlElement,
        text: &str,
        kit: scripts::Kit,
        find_links: Function,
        page_url: Option<String>,
    ) -> Result<Self, JsValue> {
        scripts::set_kit(kit);
        let lang = resolve_language(&host);
        let spec = FigureSpec::parse(text, &|name| host.get_attribute(name));
        let controller = Controller::new(spec.map_err(|error| to_js(&Problem::new(&error, lang)))?, lang);
        let make_error = || to_js(&cannot_render_error(lang));
        let ring = match controller.spec.view {
            FigureView::Cluster => Some(Ring::for_figure(container, &controller.run, lang).ok_or_else(make_error)?),
            FigureView::Sequence => None,
        };
        let links = ProseLinks::new(controller.clone(), find_links);
        let content = html! {
            <Figure controller={&controller} links={&links} ring={ring.clone()} {page_url}
                container={Element::from(container.clone())} />
        };
        let root = Root::acquire(container, content).ok_or_else(make_error)?;
        let figure = Self { events: ElementEvents::new(host, &controller.run, lang), controller, links, ring, root };
        if figure.controller.spec.autoplay && !prefers_reduced_motion() {
            // Mark the run as hidden, so that playback waits until the figure is reported to be on screen.
            figure.controller.run.set_visible(false);
            figure.controller.play();
        }
        figure.report_errors(&figure.links.errors());
        Ok(figure)
    }

    pub fn run(&self) -> Run {
        Run::from_handle(&self.controller.run, self.controller.lang)
    }

    /// Applies the actions and playback requested by `link`, a link in the host page's text.
    pub fn follow_link(&self, link: &HtmlElement) {
        self.report_errors(self.links.follow(link).err().as_slice());
    }

    /// Highlights the monitor that `link` refers to. `None` clears the highlight.
    pub fn highlight(&self, link: Option<&HtmlElement>) {
        let mentioned_mon = link.and_then(|link| self.links.parse(link).ok()?.monitor);
        if let Some(ring) = &self.ring {
            ring.set_highlights(Highlights { mentioned_mon, ..Highlights::default() }, self.controller.lang);
        }
    }

    pub fn unmount(self) {
        self.controller.pause();
        self.root.release();
    }

    fn report_errors(&self, errors: &[DocError]) {
        errors.first().into_iter().for_each(|error| self.controller.show_error(error));
        self.events.report_errors(errors);
    }
}
