//! A pool of yew roots. yew never frees the event listeners of a root, so roots are reused. This limits their number to
//! the peak number of simultaneous elements.

use std::cell::{Cell, RefCell};

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;
use yew::prelude::*;
use yew::{AppHandle, Renderer};

use super::input::contain_input;
use crate::browser::host::UsageTracker;

thread_local! {
    static POOL: RefCell<Vec<Root>> = const { RefCell::new(Vec::new()) };
    static NEXT_KEY: Cell<u32> = const { Cell::new(0) };
}

/// A reusable yew application root and the DOM element that it renders into.
pub(super) struct Root {
    element: HtmlElement,
    app: AppHandle<Tree>,
    usage: UsageTracker,
    _listeners: [EventListener; 5],
}

#[derive(Clone, Default, PartialEq, Properties)]
struct RootContentProps {
    /// The content and a unique key that makes yew discard earlier component state. `None` while the root is pooled.
    keyed_content: Option<(u32, Html)>,
}

#[component]
fn Tree(props: &RootContentProps) -> Html {
    let keyed_content = props.keyed_content.clone();
    keyed_content.map(|(page_key, content)| html! { <key={page_key}>{ content }</> }).unwrap_or_default()
}

impl Root {
    /// Replaces the children of `container` with `content`, reusing a root if possible. Returns `None` on a DOM error.
    pub(super) fn acquire(container: &HtmlElement, content: Html) -> Option<Self> {
        let page_key = NEXT_KEY.get();
        NEXT_KEY.set(page_key.wrapping_add(1));
        let props = RootContentProps { keyed_content: Some((page_key, content)) };

        container.set_text_content(None);
        let pooled_root = POOL.with_borrow_mut(Vec::pop);
        let root = if let Some(mut root) = pooled_root {
            root.app.update(props);
            root
        } else {
            Self::create(container, props)?
        };
        container.append_child(&root.element).ok()?;
        Some(root)
    }

    fn create(container: &HtmlElement, props: RootContentProps) -> Option<Self> {
        let element = container.owner_document()?.create_element("div").ok()?;
        element.set_class_name("root");
        // See `widgets::translatable`.
        element.set_attribute("translate", "no").ok()?;
        Some(Self {
            // Its listeners must run before yew's, which may move the focus.
            usage: UsageTracker::new(&element)?,
            app: Renderer::<Tree>::with_root_and_props(element.clone(), props).render(),
            _listeners: contain_input(&element),
            element: element.unchecked_into(),
        })
    }

    pub(super) fn release(mut self) {
        self.element.remove();
        self.usage.reset();
        // Defer the cleanup, so that any pending yew render runs before the content is removed.
        spawn_local(async move {
            self.app.update(RootContentProps::default());
            POOL.with_borrow_mut(|pool| pool.push(self));
        });
    }
}
