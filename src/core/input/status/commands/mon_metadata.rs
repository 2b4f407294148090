//! Parses `ceph mon metadata`: each monitor's address and release. The output does not show which monitors are up.

use super::super::facts::new_observation;
use super::super::summary::{ListedMon, Summary};
use super::super::views::View;
use super::{ParseResult, ParsedOutput, text_field};
use crate::input::observation::Fact;
use crate::mon::Release;
use crate::scenario::syntax::Node;

pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let mut summary = Summary { command: "ceph mon metadata", ..Summary::default() };
    let mut views = Vec::new();
    for mon in node.items_or_self() {
        // Metadata without a `name` belongs to another kind of daemon.
        let name = text_field(&mon, "name")?;
        let addr = text_field(&mon, "addrs").or_else(|| text_field(&mon, "addr")).unwrap_or_default();
        // Reject the similar metadata of other daemons. Only a monitor's address has a nonce of 0, as in `IP:PORT/0`.
        if addr.split(['/', ',', ']']).skip(1).any(|nonce| !nonce.contains(':') && !["", "0"].contains(&nonce)) {
            return None;
        }
        summary.is_modern |= addr.contains("v1:") || addr.contains("v2:");
        summary.mons.push(ListedMon::new(&name, None).with_addr(&addr));
        let version = text_field(&mon, "ceph_version");
        let release = text_field(&mon, "ceph_release").or_else(|| parse_release(&version?));
        views.extend(release.map(|release| View { mon: name, release: Some(release), ..View::default() }));
    }
    if node.get("osd_data").is_some() || node.items_or_self().any(|item| item.get("osd_data").is_some()) {
        return None;
    }
    let to_observation = |view: &View| {
        let release = Release::find(view.release.as_ref()?)?;
        Some(new_observation(Fact::Release(release.0), vec![view.mon.clone()]))
    };
    let release_observations: Vec<_> = views.iter().filter_map(to_observation).collect();
    let result = if node.is_list() { summary.finish()? } else { Ok(ParsedOutput::default()) };
    Some(result.map(|parsed| ParsedOutput {
        views,
        observations: [parsed.observations, release_observations].concat(),
        ..parsed
    }))
}

/// Extracts the release name from `ceph version 16.2.10 (45fa1a0…) pacific (stable)`.
pub(super) fn parse_release(version: &str) -> Option<String> {
    let (_, rest) = version.split_once(") ")?;
    rest.split_whitespace().next().map(str::to_owned)
}
