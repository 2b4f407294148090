//! Reads an element's configuration from its attributes, its text content, or the page's URL.

use monscope_core::scenario::Scenario;
use monscope_core::scenario::mistakes::has_joined_lines;
use monscope_core::scenario::syntax::DocError;
use monscope_core::text::Lang;
use monscope_view::page_url::PageUrl;
use web_sys::HtmlElement;

use crate::browser::host::STANDALONE_ATTRIBUTE;
use crate::browser::{address, scripts};
use crate::phrase;

/// An element's configuration, and the errors found in it.
#[derive(Clone, Default)]
pub(crate) struct ElementConfig {
    /// The page's URL, or the equivalent of an embedded element's attributes. Its `text` is the element's scenario
    /// document.
    pub url: PageUrl,
    pub errors: Vec<DocError>,
    /// Whether this is the standalone page rather than an embedded element.
    pub standalone: bool,
}

impl ElementConfig {
    /// Reads the configuration of `host`. `document` is the scenario's text, or empty. Invalid options are skipped and
    /// recorded in `errors`.
    pub(crate) fn read(host: &HtmlElement, document: &str) -> Self {
        let standalone = host.has_attribute(STANDALONE_ATTRIBUTE);
        let (mut url, errors) = if standalone {
            address::read()
        } else {
            warn_about_joined_lines(host, document);
            let (options, errors) = PageUrl::from_attributes(&|name| host.get_attribute(name));
            (PageUrl { src: host.get_attribute("src"), ..options }, errors)
        };
        if url.text.is_none() && !document.trim().is_empty() {
            url.text = Some(document.to_owned());
        }
        Self { url, errors, standalone }
    }

    /// Whether the two configurations differ in scenario, seed or document.
    pub(crate) fn has_different_run(&self, other: &Self) -> bool {
        let (own, other) = (&self.url, &other.url);
        own.scenario != other.scenario || own.seed != other.seed || own.text != other.text
    }

    /// Returns the scenario to load. Unlike the standalone page, an embedded element does not replace an unknown one.
    pub(crate) fn scenario(&self) -> Result<Scenario, DocError> {
        match self.errors.iter().find(|error| error.path == "scenario") {
            Some(error) if !self.standalone => Err(error.clone()),
            _ => self.url.load_scenario(),
        }
    }
}

/// Warns the page's author in the console. The scenario may still be valid, but mean something else.
pub(crate) fn warn_about_joined_lines(host: &HtmlElement, text: &str) {
    if !host.has_attribute("src") && has_joined_lines(text) {
        web_sys::console::warn_2(&["monscope: ", Lang::En.text(phrase::FigureJoinedLines)].concat().into(), host);
    }
}

/// Returns the language of the nearest `lang` attribute, and loads its translations. Falls back to English if the
/// language is unsupported or its translations could not be fetched.
pub(crate) fn resolve_language(host: &HtmlElement) -> Lang {
    let lang_element = host.closest("[lang]").ok().flatten();
    let Some(lang) = lang_element.and_then(|element| Lang::from_tag(&element.get_attribute("lang")?)) else {
        return Lang::default();
    };
    let has_catalog = lang.install_catalog(|| scripts::translation_catalog(host));
    if has_catalog { lang } else { Lang::default() }
}
