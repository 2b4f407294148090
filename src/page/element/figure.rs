//! Mounts and unmounts the content of a `<mon-figure>` element.

use std::rc::Rc;

use js_sys::{Array, Function};
use monscope_core::player::api::calls::Problem;
use monscope_core::scenario::syntax::DocError;
use monscope_view::figure::spec::FigureView;
use monscope_view::figure::variants::Variants;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::HtmlElement;
use yew::{Callback, html};

use super::attributes::{resolve_language, warn_about_joined_lines};
use super::events::ElementEvents;
use super::exports::Run;
use super::root::Root;
use super::startup::cannot_render_error;
use crate::browser::{scripts, to_js};
use crate::figure::{Controller, Figure, ProseLinks};
use crate::stage::ring::Ring;
use crate::state::RunHandle;

/// A figure that is rendered in a `<mon-figure>` element, with the state that it needs until it is unmounted.
pub struct MountedFigure {
    host: HtmlElement,
    text: String,
    find_links: Function,
    controller: Rc<Controller>,
    links: Rc<ProseLinks>,
    root: Root,
}

impl MountedFigure {
    /// Renders the figure into `container`. `text` is the scenario's source. `find_links` returns the links in the host
    /// page's text that control this figure.
    pub fn new(
        host: HtmlElement,
        container: &HtmlElement,
        text: &str,
        services: scripts::LoaderServices,
        find_links: Function,
        page_url: Option<String>,
    ) -> Result<Self, JsValue> {
        scripts::set_services(services);
        let lang = resolve_language(&host);
        warn_about_joined_lines(&host, text);

        let link_elements = call_for_elements(&find_links);
        let to_problem = |error| to_js(&Problem::new(&error, lang));
        let variants = parse_figure(&host, text, &link_elements).map_err(to_problem)?;

        let run = RunHandle::for_figure(variants.specs()[variants.starting_value()].new_player());
        let events = ElementEvents::new(host.clone(), &run, lang);
        let on_error = Callback::from(move |error| events.report_errors(&[error]));
        let controller = Controller::new(run, variants, lang, on_error);
        let make_error = || to_js(&cannot_render_error(lang));
        let ring = match controller.spec().view {
            FigureView::Cluster | FigureView::Code(_) => {
                Some(Ring::for_figure(container, &controller.run, lang).ok_or_else(make_error)?)
            }
            FigureView::Sequence => None,
        };

        let links = ProseLinks::new(controller.clone());
        links.set_elements(link_elements);
        let content = html! { <Figure controller={&controller} links={&links} {ring} {page_url} /> };
        let root = Root::acquire(container, content).ok_or_else(make_error)?;
        controller.show_errors(links.errors());
        Ok(Self { host, text: text.to_owned(), find_links, controller, links, root })
    }

    pub fn run(&self) -> Run {
        Run::from_handle(&self.controller.run, self.controller.lang)
    }

    /// Applies the actions and playback requested by `link`, a link in the host page's text.
    pub fn follow_link(&self, link: &HtmlElement) {
        self.links.follow(link);
    }

    /// Reads the links again. Returns `false` if the figure must restart, for example because they add a monitor.
    pub fn refresh_links(&self) -> bool {
        let elements = call_for_elements(&self.find_links);
        let has_steps = elements.iter().any(|link| ProseLinks::attributes(link).is_step());
        let have_changed = self.links.set_elements(elements.clone());
        // The text may be only temporarily unmounted, which should not disturb the figure.
        if !have_changed || !has_steps {
            return true;
        }
        parse_figure(&self.host, &self.text, &elements).is_ok_and(|variants| variants == self.controller.variants)
    }

    /// Highlights the monitor that `link` refers to. `None` clears the highlight.
    pub fn highlight(&self, link: Option<&HtmlElement>) {
        self.controller.set_mentioned_mon(link.and_then(|link| self.links.monitor_of(link)));
    }

    pub fn unmount(self) {
        self.controller.pause();
        self.root.release();
    }
}

fn call_for_elements(function: &Function) -> Vec<HtmlElement> {
    let elements: Array = function.call0(&JsValue::NULL).map(JsCast::unchecked_into).unwrap_or_default();
    elements.into_iter().map(JsCast::unchecked_into).collect()
}

fn parse_figure(host: &HtmlElement, text: &str, links: &[HtmlElement]) -> Result<Variants, DocError> {
    let link_attributes: Vec<_> = links.iter().map(ProseLinks::attributes).collect();
    Variants::parse(text, &|name| host.get_attribute(name), &link_attributes)
}
