//! The parameters of the standalone page's URL.

use js_sys::{decode_uri_component, encode_uri_component};
use monscope_core::internal::is_option_name;
use web_sys::window;

use crate::page::browser::site;

/// Parameters that control the page's appearance. They are kept when the user opens another run or mode.
const PRESENTATION_PARAMS: [&str; 6] = ["lang", "theme", "show", "embed", "present", "speed"];

/// The `name=value` pairs of query and fragment, still percent-encoded.
///
/// An unknown name in the query belongs to the page's host, and can be a secret. It is left out here, so that it cannot
/// reach a link or the browser's storage. Only [`Self::url`] has it.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Params {
    query: Vec<String>,
    fragment: Vec<String>,
}

impl Params {
    pub fn current() -> Self {
        let hash = window().and_then(|window| window.location().hash().ok());
        Self::parse(&(current_query() + &hash.unwrap_or_default()))
    }

    /// Parses `?query#fragment`; both parts are optional.
    pub fn parse(text: &str) -> Self {
        let (query, fragment) = text.split_once('#').unwrap_or((text, ""));
        let query = split_pairs(query).filter(|pair| !is_host_pair(pair));
        Self { query: query.collect(), fragment: split_pairs(fragment).collect() }
    }

    pub fn get(&self, name: &str) -> Option<String> {
        let pair = self.query.iter().chain(&self.fragment).rfind(|pair| param_name(pair) == name)?;
        decode_uri_component(pair.split_once('=').map_or("", |(_, value)| value)).ok().map(String::from)
    }

    /// Sets a parameter in the fragment, which is never sent to a server.
    pub fn with(self, name: &str, value: &str) -> Self {
        let mut params = self.without(name);
        let value = String::from(encode_uri_component(value)).replace("%2F", "/");
        // The encoded scenario (`s`) stays last, so that a truncated link loses as little as possible.
        let scenario_index = params.fragment.iter().position(|pair| param_name(pair) == "s");
        params.fragment.insert(scenario_index.unwrap_or(params.fragment.len()), format!("{name}={value}"));
        params
    }

    /// Replaces the parameters with those of a link. Keeps `embed`, which the host of a frame has added.
    pub fn with_fragment(self, link: &str) -> Self {
        let mut params = self.filter(|pair| param_name(pair) == "embed");
        params.fragment.extend(split_pairs(link));
        params
    }

    pub fn without(self, name: &str) -> Self {
        self.filter(|pair| param_name(pair) != name)
    }

    pub fn presentation_only(self) -> Self {
        self.filter(|pair| PRESENTATION_PARAMS.contains(&param_name(pair)) || pair == "autoplay=0")
    }

    fn filter(mut self, keep: impl Fn(&str) -> bool) -> Self {
        self.query.retain(|pair| keep(pair));
        self.fragment.retain(|pair| keep(pair));
        self
    }

    /// Formats the parameters as `?query#fragment`, omitting empty parts.
    pub fn text(&self) -> String {
        let format_part = |prefix: &str, pairs: &[String]| match pairs {
            [] => String::new(),
            _ => [prefix, &pairs.join("&")].concat(),
        };
        format_part("?", &self.query) + &format_part("#", &self.fragment)
    }

    /// The URL for the address bar. It keeps the host's parameters in their order, because a signature may cover them.
    pub fn url(&self) -> String {
        let query =
            split_pairs(&current_query()).filter(|pair| is_host_pair(pair) || self.query.contains(pair)).collect();
        site::document_url() + &Self { query, fragment: self.fragment.clone() }.text()
    }
}

/// Whether the page's URL has parameters that belong to its host.
pub fn has_host_params() -> bool {
    split_pairs(&current_query()).any(|pair| is_host_pair(&pair))
}

fn is_host_pair(pair: &str) -> bool {
    !is_option_name(param_name(pair))
}

fn split_pairs(part: &str) -> impl Iterator<Item = String> {
    part.trim_start_matches('?').split('&').filter(|pair| !pair.is_empty()).map(str::to_owned)
}

fn param_name(pair: &str) -> &str {
    pair.split_once('=').map_or(pair, |(name, _)| name)
}

fn current_query() -> String {
    window().and_then(|window| window.location().search().ok()).unwrap_or_default()
}
