//! The address of the standalone page.

use monscope_core::scenario::syntax::DocError;
use monscope_view::page_url::{AddressBar, PageUrl};
use web_sys::window;

use super::site;

/// Returns the page's URL, and an error for each of its invalid parameters.
pub(crate) fn read() -> (PageUrl, Vec<DocError>) {
    with_address_bar(|address_bar| address_bar.read())
}

pub(crate) fn current_url() -> PageUrl {
    let (url, _) = read();
    url
}

/// Whether the address has parameters that belong to the page's host.
pub(crate) fn has_host_params() -> bool {
    with_address_bar(|address_bar| address_bar.has_host_params())
}

/// Returns the address that opens `url` in this tab. Unlike a link, it has the host's parameters.
pub(crate) fn for_url(url: &PageUrl) -> String {
    site::document_url() + &with_address_bar(|address_bar| address_bar.rewrite(url))
}

fn with_address_bar<T>(read: impl FnOnce(&AddressBar<'_>) -> T) -> T {
    let location = window().map(|window| window.location());
    let query = location.as_ref().and_then(|location| location.search().ok()).unwrap_or_default();
    let fragment = location.and_then(|location| location.hash().ok()).unwrap_or_default();
    read(&AddressBar { query: &query, fragment: &fragment, exported_page: site::exported_page().as_ref() })
}
