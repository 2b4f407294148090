//! Saves files as browser downloads.

use js_sys::{Array, Promise};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, HtmlCanvasElement, Url, window};

/// How long an object URL stays valid, so that the browser has time to start the download.
const URL_LIFETIME_MS: i32 = 20_000;

/// Downloads `text` as a file. Returns whether the download was started.
pub(super) fn save_text(text: String, media_type: &str, file_name: &str) -> bool {
    let options = BlobPropertyBag::new();
    options.set_type(media_type);
    let Ok(blob) = Blob::new_with_str_sequence_and_options(&Array::of1(&text.into()), &options) else { return false };
    save_blob(&blob, file_name).is_some()
}

/// Downloads the canvas as a PNG. Returns whether the download was started.
pub(super) async fn save_canvas(canvas: &HtmlCanvasElement, file_name: &str) -> bool {
    let promise = Promise::new(&mut |resolve, _| {
        // If `to_blob` throws, the promise never resolves and no error is shown.
        let _ = canvas.to_blob(&resolve);
    });
    let Ok(result) = JsFuture::from(promise).await else { return false };
    let Ok(blob) = result.dyn_into::<Blob>() else { return false };
    save_blob(&blob, file_name).is_some()
}

/// Downloads `blob` as a file. Returns `None` if the download could not be started.
pub(super) fn save_blob(blob: &Blob, file_name: &str) -> Option<()> {
    let url = Url::create_object_url_with_blob(blob).ok()?;
    let link = window()?.document()?.create_element("a").ok()?;
    let link: HtmlAnchorElement = link.dyn_into().ok()?;
    link.set_href(&url);
    link.set_download(file_name);
    link.click();

    spawn_local(async move {
        sleep(URL_LIFETIME_MS).await;
        // Ignore the result, because the call fails only for an invalid URL.
        let _ = Url::revoke_object_url(&url);
    });
    Some(())
}

/// Yields to the event loop for at least `ms` milliseconds.
pub(super) async fn sleep(ms: i32) {
    let timeout = Promise::new(&mut |resolve, _| {
        if let Some(window) = window() {
            let _ = window.set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, ms);
        }
    });
    let _result = JsFuture::from(timeout).await;
}
