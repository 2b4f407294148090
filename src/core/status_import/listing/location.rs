//! Parses a monitor's `crush_location`.

use crate::scenario::format::read::check_location;
use crate::scenario::syntax::Node;

/// A CRUSH location, as pairs of bucket type and bucket name.
#[derive(Clone, Default)]
pub(crate) struct CrushLocation {
    buckets: Vec<(String, String)>,
    /// Whether the location was present but in an unrecognized format.
    is_malformed: bool,
}

impl CrushLocation {
    /// Parses `{datacenter=dc1,rack=r2}`. Text output uses this format, as does JSON before Ceph 19.2.4 and 20.2.3.
    pub(super) fn from_text(input: &str) -> Self {
        let inside_braces = input.trim().trim_start_matches('{').trim_end_matches('}');
        let trim_pair = |(bucket_type, name): (&str, &str)| (bucket_type.trim().to_owned(), name.trim().to_owned());
        let buckets: Vec<_> =
            inside_braces.split([',', ' ']).filter_map(|pair| pair.split_once('=').map(trim_pair)).collect();
        Self { is_malformed: buckets.is_empty() && !inside_braces.trim().is_empty(), buckets }
    }

    /// Parses either a string in the text format, or a list of `{"key": "datacenter", "val": "dc1"}`.
    pub(super) fn from_json(node: &Node<'_>) -> Self {
        if let Some(text) = node.as_text() {
            return Self::from_text(text);
        }

        let text_field = |item: &Node<'_>, name: &str| Some(item.get(name)?.as_text()?.to_owned());
        let parse_pair = |item: Node<'_>| text_field(&item, "key").zip(text_field(&item, "val"));
        let buckets: Option<Vec<_>> = node.items().ok().and_then(|items| items.map(parse_pair).collect());
        match buckets {
            Some(buckets) => Self { buckets, is_malformed: false },
            None => Self { buckets: Vec::new(), is_malformed: true },
        }
    }

    /// Returns the name of the monitor's site. Prefers the `datacenter` bucket, by which stretch clusters are usually
    /// divided, and falls back to the first bucket.
    pub(crate) fn site(&self) -> Option<String> {
        let datacenter = self.buckets.iter().find(|(bucket_type, _)| bucket_type == "datacenter");
        let (bucket_type, name) = datacenter.or_else(|| self.buckets.first())?;
        if name.is_empty() {
            return None;
        }

        let site = if check_location(name).is_ok() { name.clone() } else { [bucket_type, "-", name].concat() };
        check_location(&site).is_ok().then_some(site)
    }

    /// Returns whether a location is present but no site can be derived from it.
    pub(crate) fn is_unusable(&self) -> bool {
        self.is_malformed || (!self.buckets.is_empty() && self.site().is_none())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::syntax::json::parse;

    #[test]
    fn derives_site_from_text_location() {
        for (input, expected_site, is_unusable) in [
            ("{datacenter=dc1}", Some("dc1"), false),
            ("{rack=r2,datacenter=dc1}", Some("dc1"), false),
            ("{rack=r2,room=x}", Some("r2"), false),
            ("{datacenter=1}", Some("datacenter-1"), false),
            ("{datacenter=mon.a}", Some("datacenter-mon.a"), false),
            ("{}", None, false),
            ("", None, false),
            ("{=}", None, true),
            ("{dc1}", None, true),
            ("{datacenter=a b}", Some("a"), false),
        ] {
            let location = CrushLocation::from_text(input);
            assert_eq!(location.site().as_deref(), expected_site, "{input}");
            assert_eq!(location.is_unusable(), is_unusable, "{input}");
        }
    }

    #[test]
    fn parses_string_and_list_json_and_rejects_other_shapes() {
        for (input, expected_site, is_unusable) in [
            (r#""{datacenter=dc1}""#, Some("dc1"), false),
            (r#"[{"key": "datacenter", "val": "dc1"}]"#, Some("dc1"), false),
            (r#"[{"key": "rack", "val": "r2"}, {"key": "datacenter", "val": "dc1"}]"#, Some("dc1"), false),
            ("[]", None, false),
            (r#"{"datacenter": "dc1"}"#, None, true),
            (r#"["datacenter=dc1"]"#, None, true),
            ("7", None, true),
        ] {
            let location = CrushLocation::from_json(&Node::root(&parse(input).expect("valid JSON")));
            assert_eq!(location.site().as_deref(), expected_site, "{input}");
            assert_eq!(location.is_unusable(), is_unusable, "{input}");
        }
    }
}
