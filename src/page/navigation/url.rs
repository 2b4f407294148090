//! The parameters of the standalone page's URL.

use js_sys::{decode_uri_component, encode_uri_component};
use web_sys::window;

use crate::page::browser::site;

/// Parameters that control the page's appearance. They are kept when the user opens another run or mode.
const PRESENTATION_PARAMS: [&str; 6] = ["lang", "theme", "show", "embed", "present", "speed"];

/// The `name=value` pairs of query and fragment, still percent-encoded.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Params {
    query: Vec<String>,
    fragment: Vec<String>,
}

impl Params {
    pub fn current() -> Self {
        Self::parse(&query_and_fragment().unwrap_or_default())
    }

    /// Parses `?query#fragment`; both parts are optional.
    pub fn parse(text: &str) -> Self {
        let (query, fragment) = text.split_once('#').unwrap_or((text, ""));
        let split_pairs = |part: &str| part.split('&').filter(|pair| !pair.is_empty()).map(str::to_owned).collect();
        Self { query: split_pairs(query.trim_start_matches('?')), fragment: split_pairs(fragment) }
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

    /// The URL of this page with these parameters.
    pub fn url(&self) -> String {
        site::document_url() + &self.text()
    }
}

fn param_name(pair: &str) -> &str {
    pair.split_once('=').map_or(pair, |(name, _)| name)
}

/// The query and fragment of the current URL.
pub(super) fn query_and_fragment() -> Option<String> {
    let location = window()?.location();
    Some(location.search().ok()? + &location.hash().ok()?)
}
