//! The wasm module of `<mon-scope>` and of the JavaScript API.
//!
//! These functions are exported here instead of from the library. Every binary includes all of the library's
//! wasm exports, so exporting them there would link the whole application into `<mon-figure>`.

use monscope_page::{LoaderServices, Mounted, PreviewPosition, Run};
use wasm_bindgen::prelude::*;
use web_sys::{HtmlElement, ShadowRoot};

#[wasm_bindgen]
pub fn mount(
    host: HtmlElement,
    root: &ShadowRoot,
    text: &str,
    services: LoaderServices,
    preview: Option<PreviewPosition>,
) -> Result<Mounted, JsValue> {
    monscope_page::mount(host, root, text, services, preview)
}

#[wasm_bindgen(js_name = createRun)]
pub fn create_run(document: &JsValue) -> Result<Run, JsValue> {
    Run::new(document)
}

#[wasm_bindgen(js_name = scriptParams)]
pub fn script_params() -> String {
    monscope_page::script_params()
}

fn main() {}
