//! Parses `ceph mon metadata`: each monitor's address and release. The output does not show which monitors are up.

use super::super::facts::observed;
use super::super::named::{Mon, Named};
use super::super::views::View;
use super::{Found, Parsed, text_of};
use crate::input::observation::Fact;
use crate::mon::Release;
use crate::scenario::syntax::Node;

pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    let mut named = Named { command: "ceph mon metadata", ..Named::default() };
    let mut views = Vec::new();
    for mon in node.items_or_one() {
        // Metadata without a `name` belongs to another kind of daemon.
        let name = text_of(&mon, "name")?;
        let addr = text_of(&mon, "addrs").or_else(|| text_of(&mon, "addr")).unwrap_or_default();
        // Other daemons have similar metadata, but their addresses have a nonzero nonce.
        if addr.split(['/', ',', ']']).skip(1).any(|nonce| !nonce.contains(':') && !["", "0"].contains(&nonce)) {
            return None;
        }
        named.is_modern |= addr.contains("v1:") || addr.contains("v2:");
        named.mons.push(Mon::new(&name, None).at(&addr));
        let version = text_of(&mon, "ceph_version");
        let release = text_of(&mon, "ceph_release").or_else(|| release_of(&version?));
        views.extend(release.map(|release| View { mon: name, release: Some(release), ..View::default() }));
    }
    if node.get("osd_data").is_some() || node.items_or_one().any(|one| one.get("osd_data").is_some()) {
        return None;
    }
    let release = |view: &View| {
        let release = Release::find(view.release.as_ref()?)?;
        Some(observed(Fact::Release(release.0), vec![view.mon.clone()]))
    };
    let releases: Vec<_> = views.iter().filter_map(release).collect();
    let found = if node.is_list() { named.finish()? } else { Ok(Parsed::default()) };
    Some(found.map(|parsed| Parsed { views, facts: [parsed.facts, releases].concat(), ..parsed }))
}

/// Extracts the release name from `ceph version 16.2.10 (45fa1a0…) pacific (stable)`.
pub(super) fn release_of(version: &str) -> Option<String> {
    let (_, rest) = version.split_once(") ")?;
    rest.split_whitespace().next().map(str::to_owned)
}
