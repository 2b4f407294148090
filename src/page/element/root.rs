//! Where yew's tree begins. yew never lets go of what listens at the root of a tree, so that a root that was left is
//! used again: however many elements come and go, there are no more of them than there were elements at once.

use std::cell::{Cell, RefCell};

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;
use yew::prelude::*;
use yew::{AppHandle, Renderer};

thread_local! {
    static LEFT: RefCell<Vec<Root>> = const { RefCell::new(Vec::new()) };
    static PAGES: Cell<u32> = const { Cell::new(0) };
}

pub struct Root {
    element: HtmlElement,
    tree: AppHandle<Tree>,
}

#[derive(Clone, Default, PartialEq, Properties)]
struct TreeProps {
    page: Option<(u32, Html)>,
}

#[component]
fn Tree(props: &TreeProps) -> Html {
    let page = props.page.clone();
    page.map(|(number, content)| html! { <key={number}>{ content }</> }).unwrap_or_default()
}

impl Root {
    /// Puts a page into a container, instead of all that is in there. `None`: the document refuses to make an element.
    pub fn take(container: &HtmlElement, content: Html) -> Option<Self> {
        let number = PAGES.get();
        PAGES.set(number.wrapping_add(1));
        let props = TreeProps { page: Some((number, content)) };
        container.set_text_content(None);
        let left = LEFT.with_borrow_mut(Vec::pop);
        let root = if let Some(mut root) = left {
            root.tree.update(props);
            root
        } else {
            let element = container.owner_document()?.create_element("div").ok()?;
            element.set_class_name("root");
            Self {
                tree: Renderer::<Tree>::with_root_and_props(element.clone(), props).render(),
                element: element.unchecked_into(),
            }
        };
        container.append_child(&root.element).ok()?;
        Some(root)
    }

    pub fn leave(mut self) {
        self.element.remove();
        // What yew has not begun yet it would begin after its end: this comes after that.
        spawn_local(async move {
            self.tree.update(TreeProps::default());
            LEFT.with_borrow_mut(|left| left.push(self));
        });
    }
}
