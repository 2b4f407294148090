//! Where the page's files are: in a folder on a server or on disk, in a bundle, or inside one exported web page.

use js_sys::{Reflect, decode_uri_component, global};
use monscope_core::lesson::LessonPath;
use monscope_view::page_url::ExportedPage;
use wasm_bindgen::prelude::*;
use web_sys::window;

use super::scripts::asset_url;

/// Returns the object of `www/element/monscope-offline.js`, which exists only if that script provides the files.
pub(super) fn offline_loader() -> Option<JsValue> {
    Reflect::get(&global(), &"monscopeOffline".into()).ok().filter(JsValue::is_object)
}

/// Whether this is an exported web page, which has no manual and no files to embed.
pub(crate) fn is_single_file() -> bool {
    offline_loader().is_some_and(|loader| Reflect::get(&loader, &"isSingleFile".into()) == Ok(JsValue::TRUE))
}

/// Returns the content of the file, if this is an exported web page.
pub(crate) fn exported_page() -> Option<ExportedPage> {
    if !is_single_file() {
        return None;
    }
    let element = window()?.document()?.get_element_by_id("monscope-content")?;
    let scenario_text = decode_uri_component(element.text_content()?.trim()).map(String::from).unwrap_or_default();
    Some(ExportedPage { start: element.get_attribute("data-start")?, scenario_text, has_lesson })
}

/// Whether this is an exported web page whose course does not have the lesson at `src`.
pub(crate) fn lacks_lesson(src: &str) -> bool {
    is_single_file() && !has_lesson(src)
}

fn has_lesson(src: &str) -> bool {
    LessonPath::parse(src).is_some() && has_packed_file(src)
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = monscopeOffline, js_name = hasFile)]
    fn has_packed_file(name: &str) -> bool;
}

/// Whether the application's URL is a local path, which is private and of no use to other people.
pub(crate) fn is_on_disk() -> bool {
    offline_loader().is_some() && app_url().is_some_and(|url| !url.starts_with("http"))
}

/// Returns the prefix with which the page's files can be fetched, or `None` if a bundler has renamed them.
pub(crate) fn asset_prefix() -> Option<String> {
    const KNOWN_ASSET: &str = "monscope.sheet.txt";
    if is_single_file() {
        return Some(String::new());
    }
    asset_url(KNOWN_ASSET).strip_suffix(KNOWN_ASSET).map(str::to_owned)
}

/// Returns the URL of the folder with the manual and the elements' scripts, if there is one.
pub(crate) fn folder_url() -> Option<String> {
    if is_single_file() { None } else { asset_prefix() }
}

/// Whether the elements' scripts are on a server, from which the Embed dialog loads its preview.
pub(crate) fn can_embed() -> bool {
    folder_url().is_some() && !is_on_disk()
}

/// Whether this build has the packed script that a web page needs. Packing would slow down `trunk serve`.
pub(crate) const IS_PACKED: bool = !cfg!(debug_assertions);

/// Returns the URL of the standalone page. A bundle has none.
pub(crate) fn app_url() -> Option<String> {
    if is_single_file() { Some(document_url()) } else { Some(folder_url()? + "index.html") }
}

/// Whether the page is outside any frame. A frame shares its host's history and session storage.
pub(crate) fn is_top_level() -> bool {
    window().is_some_and(|window| window.top().ok().flatten().as_ref() == Some(&window))
}

/// Returns the URL of the current document, without query or fragment.
pub(crate) fn document_url() -> String {
    let href = window().and_then(|window| window.location().href().ok()).unwrap_or_default();
    href.split(['?', '#']).next().unwrap_or_default().to_owned()
}
