//! The wasm entry point for `<mon-figure>`. It is a separate binary so that the linker can drop the code that only the
//! full application uses.

use js_sys::Function;
use monscope_page::{LoaderServices, MountedFigure, Run};
use wasm_bindgen::prelude::*;
use web_sys::HtmlElement;

#[wasm_bindgen]
pub struct Figure(MountedFigure);

#[wasm_bindgen]
impl Figure {
    #[wasm_bindgen(constructor)]
    pub fn new(
        host: HtmlElement,
        container: &HtmlElement,
        text: &str,
        services: LoaderServices,
        find_links: Function,
        page_url: Option<String>,
    ) -> Result<Self, JsValue> {
        MountedFigure::new(host, container, text, services, find_links, page_url).map(Self)
    }

    pub fn run(&self) -> Run {
        self.0.run()
    }

    pub fn follow(&self, link: &HtmlElement) {
        self.0.follow_link(link);
    }

    /// Call this when the links may have changed, and before `follow`.
    #[wasm_bindgen(js_name = refreshLinks)]
    pub fn refresh_links(&self) -> bool {
        self.0.refresh_links()
    }

    pub fn highlight(&self, link: Option<HtmlElement>) {
        self.0.highlight(link.as_ref());
    }

    pub fn unmount(self) {
        self.0.unmount();
    }
}

fn main() {}
