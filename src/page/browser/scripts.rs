//! Calls into the custom element's JavaScript for asset URLs, scenarios, translations, painting and background jobs.

use std::cell::RefCell;

use js_sys::Uint8Array;
use monscope_core::text::Lang;
use wasm_bindgen::prelude::*;
use web_sys::{AbortController, AbortSignal, File, HtmlCanvasElement, HtmlElement};

use crate::protocol::{Job, Request, Response};

#[wasm_bindgen]
extern "C" {
    /// The JavaScript services that `www/element/monscope-element.js` provides. For `<mon-figure>`, only `catalog` and
    /// `painter` are available.
    #[derive(Clone)]
    pub type LoaderServices;

    #[wasm_bindgen(method)]
    fn address(this: &LoaderServices, file: &str) -> String;

    #[wasm_bindgen(method)]
    fn painter(this: &LoaderServices, canvas: &HtmlCanvasElement, on_main_thread: bool) -> Option<JsValue>;

    #[wasm_bindgen(method)]
    fn catalog(this: &LoaderServices, host: &HtmlElement) -> Option<String>;

    #[wasm_bindgen(method, catch, js_name = fetchScenario)]
    async fn fetch_scenario(this: &LoaderServices, url: &str, language: &str) -> Result<JsValue, JsValue>;

    /// Runs a serialized job in the worker. Implemented by `run` in `www/workers/files.js`.
    #[wasm_bindgen(method, catch, js_name = run)]
    async fn run_job(
        this: &LoaderServices,
        request: Vec<u8>,
        files: Vec<File>,
        progress: &Closure<dyn Fn(Vec<u8>)>,
        signal: AbortSignal,
    ) -> Result<JsValue, JsValue>;
}

thread_local! {
    static SERVICES: RefCell<Option<LoaderServices>> = const { RefCell::new(None) };
}

/// Stores the JavaScript services that this module calls. Call this before any other function in the module.
pub(crate) fn set_services(services: LoaderServices) {
    SERVICES.replace(Some(services));
}

/// Returns the URL of one of the page's files, which a bundler may have renamed. Empty if the URL is unknown.
pub(crate) fn asset_url(file: &str) -> String {
    SERVICES.with_borrow(|services| services.as_ref().map(|services| services.address(file))).unwrap_or_default()
}

/// Returns the translation catalog for `host`'s language, if it has been fetched.
pub(crate) fn translation_catalog(host: &HtmlElement) -> Option<String> {
    SERVICES.with_borrow(|services| services.as_ref()?.catalog(host))
}

/// Fetches and decodes a scenario file, as the element does for `src`. The error names the URL, and any HTTP status or
/// line with invalid bytes.
pub(crate) async fn fetch_scenario(url: &str, lang: Lang) -> Result<String, String> {
    let services = SERVICES.with_borrow(Clone::clone).ok_or(url)?;
    match services.fetch_scenario(url, lang.tag()).await {
        Ok(text) => Ok(text.as_string().unwrap_or_default()),
        // The browser's own errors, such as a `TypeError` for a network failure, do not name the URL.
        Err(error) => {
            let message = error.dyn_ref::<js_sys::Error>().and_then(|error| error.message().as_string());
            Err(message.filter(|message| message.starts_with(url)).unwrap_or_else(|| url.to_owned()))
        }
    }
}

/// Creates a `Painter` (see `painter.js`) for `canvas`. Unless `on_main_thread` is set, it may run in a worker.
pub(crate) fn create_painter<T: JsCast>(canvas: &HtmlCanvasElement, on_main_thread: bool) -> Option<T> {
    SERVICES.with_borrow(|services| Some(services.as_ref()?.painter(canvas, on_main_thread)?.unchecked_into()))
}

/// Runs a job in the web worker. Aborting `controller` asks the job to finish early. Returns `None` if the worker
/// cannot be loaded or crashes.
pub(crate) async fn run_job(
    job: Job,
    files: Vec<File>,
    lang: Lang,
    controller: &AbortController,
    on_progress: impl Fn(Response) + 'static,
) -> Option<Response> {
    let services = SERVICES.with_borrow(Clone::clone)?;
    let request = postcard::to_vec(&Request { lang: lang.tag().to_owned(), job }).ok()?;
    let progress_callback = Closure::<dyn Fn(Vec<u8>)>::new(move |bytes: Vec<u8>| {
        if let Ok(progress) = postcard::from_bytes(&bytes) {
            on_progress(progress);
        }
    });

    let response = services.run_job(request, files, &progress_callback, controller.signal()).await.ok()?;
    let bytes = response.dyn_into::<Uint8Array>().ok()?.to_vec();
    postcard::from_bytes(&bytes).ok()
}
