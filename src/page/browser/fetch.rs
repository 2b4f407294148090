//! Fetches text files, from the server or from the packed scripts.

use js_sys::{Object, Promise, Reflect, global};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

use super::site::offline_loader;

#[wasm_bindgen]
extern "C" {
    /// The offline loader or the window, as in `fetchAsset` in `www/element/telling.js`.
    type Source;

    #[wasm_bindgen(method)]
    fn fetch(this: &Source, url: &str, options: &Object) -> Promise;
}

/// Fetches `url`, relative to the document. The error names the URL and the HTTP status, if there is one.
pub(crate) async fn fetch_text(url: &str) -> Result<String, String> {
    fetch_text_with_cache(url, "default").await
}

/// Like [`fetch_text`], with a value for the `cache` option of `fetch`.
pub(crate) async fn fetch_text_with_cache(url: &str, cache: &str) -> Result<String, String> {
    let source: Source = offline_loader().unwrap_or_else(|| global().into()).unchecked_into();
    let options = Object::new();
    let _ = Reflect::set(&options, &"cache".into(), &cache.into());

    let response = JsFuture::from(source.fetch(url, &options)).await.map_err(|_| url.to_owned())?;
    let response: Response = response.unchecked_into();
    if !response.ok() {
        return Err(format!("{url}: {} {}", response.status(), response.status_text()));
    }

    let text_promise = response.text().map_err(|_| url.to_owned())?;
    let text = JsFuture::from(text_promise).await.map_err(|_| url.to_owned())?;
    text.as_string().ok_or_else(|| url.to_owned())
}
