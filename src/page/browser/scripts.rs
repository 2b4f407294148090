//! What the element's script brings: where the page's files are, and who paints.

use std::cell::RefCell;

use monscope_core::text::Lang;
use wasm_bindgen::prelude::*;
use web_sys::{Blob, Element, HtmlCanvasElement, HtmlElement};

#[wasm_bindgen]
extern "C" {
    /// An object of `www/element/monscope-element.js`.
    #[derive(Clone)]
    pub type Kit;

    #[wasm_bindgen(method)]
    fn address(this: &Kit, file: &str) -> String;

    #[wasm_bindgen(method)]
    fn painter(this: &Kit, canvas: &HtmlCanvasElement, at_hand: bool) -> Option<JsValue>;

    #[wasm_bindgen(method, catch)]
    async fn open(
        this: &Kit,
        source: &JsValue,
        nameless: bool,
        at: Option<&Element>,
        lang: &str,
    ) -> Result<Opened, JsValue>;

    #[wasm_bindgen(method)]
    fn diagnose(this: &Kit, section: &HtmlElement, document: &str, show: &Closure<dyn Fn(String, f64)>);

    #[wasm_bindgen(method)]
    fn question(this: &Kit, section: &HtmlElement, playing: bool, loads: u32);

    /// What a document became.
    pub type Opened;

    /// As the page reads it; `None`: it can't be read.
    #[wasm_bindgen(method, getter)]
    pub fn document(this: &Opened) -> Option<String>;

    /// What there is to say of it.
    #[wasm_bindgen(method, getter)]
    pub fn says(this: &Opened) -> Vec<String>;

    #[wasm_bindgen(method, catch)]
    async fn make(
        this: &Kit,
        moving: bool,
        document: &str,
        name: &str,
        text: f32,
        page: &Element,
        hues: &str,
        lang: &str,
    ) -> Result<JsValue, JsValue>;
}

thread_local! {
    static KIT: RefCell<Option<Kit>> = const { RefCell::new(None) };
}

/// Takes what the script brings, before anything is asked of it.
pub fn set(kit: Kit) {
    KIT.replace(Some(kit));
}

/// The address of a file of the page; empty when nobody knows it. Tools that pack pages give files other names.
pub fn address(file: &str) -> String {
    KIT.with_borrow(|kit| kit.as_ref().map(|kit| kit.address(file))).unwrap_or_default()
}

/// Who paints on a canvas: `Painter` of `painter.js`; with `at_hand`, on this thread.
pub fn painter<T: JsCast>(canvas: &HtmlCanvasElement, at_hand: bool) -> Option<T> {
    KIT.with_borrow(|kit| Some(kit.as_ref()?.painter(canvas, at_hand)?.unchecked_into()))
}

/// Reads a text or files in whatever form they are; with neutral names if that is wanted. Logs are shown over the page
/// of which `at` is a part. `None`: what could do that can't be had.
pub async fn open(source: &JsValue, nameless: bool, at: Option<&Element>, lang: Lang) -> Option<Opened> {
    let kit = KIT.with_borrow(Clone::clone)?;
    kit.open(source, nameless, at, lang.tag()).await.ok()
}

/// Fills a part of the page with what is wrong with a cluster; `show` plays a run from an instant on.
pub fn diagnose(section: &HtmlElement, document: &str, show: &Closure<dyn Fn(String, f64)>) {
    KIT.with_borrow(|kit| kit.iter().for_each(|kit| kit.diagnose(section, document, show)));
}

/// Fills a part of the page with what a run asks now, and what is said of the answers. `loads`: which run it is.
pub fn ask(section: &HtmlElement, playing: bool, loads: u32) {
    KIT.with_borrow(|kit| kit.iter().for_each(|kit| kit.question(section, playing, loads)));
}

/// Pictures of a document's run: see `make` of `files.js`. `None`: they can't be made here.
pub async fn make(
    moving: bool,
    document: &str,
    name: &str,
    text: f32,
    page: &Element,
    hues: &str,
    lang: Lang,
) -> Option<Blob> {
    let kit = KIT.with_borrow(Clone::clone)?;
    kit.make(moving, document, name, text, page, hues, lang.tag()).await.ok()?.dyn_into().ok()
}
