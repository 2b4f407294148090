//! Parses `ceph mon metadata`: each monitor's address and release. The output does not show which monitors are up.

use super::super::facts::new_observation;
use super::super::summary::{ListedMon, Summary};
use super::versions::parse_release;
use super::{ParseResult, ParsedOutput, text_field};
use crate::mon::Release;
use crate::scenario::syntax::Node;
use crate::status_import::observation::Fact;

pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    // Reject `ceph osd metadata`, which has similar fields.
    if node.get("osd_data").is_some() || node.items_or_self().any(|item| item.get("osd_data").is_some()) {
        return None;
    }

    let mut summary = Summary { command: "ceph mon metadata", ..Summary::default() };
    let mut releases = Vec::new();
    for mon in node.items_or_self() {
        // Metadata without a `name` belongs to another kind of daemon.
        let name = text_field(&mon, "name")?;
        let addr = text_field(&mon, "addrs").or_else(|| text_field(&mon, "addr")).unwrap_or_default();
        // Reject the similar metadata of other daemons. Only a monitor's address has a nonce of 0, as in `IP:PORT/0`.
        if has_nonzero_nonce(&addr) {
            return None;
        }

        summary.is_modern |= addr.contains("v1:") || addr.contains("v2:");
        summary.mons.push(ListedMon::new(&name, None).with_addr(&addr));
        if let Some(release) = read_release(&mon) {
            releases.push(new_observation(Fact::Release(release.0), vec![name]));
        }
    }

    // Only the list form names every monitor. A single monitor's metadata contributes just its release.
    let mut result = if node.is_list() { summary.finish()? } else { Ok(ParsedOutput::default()) };
    if let Ok(output) = &mut result {
        output.observations.extend(releases);
    }
    Some(result)
}

fn has_nonzero_nonce(addr: &str) -> bool {
    let mut nonces = addr.split(['/', ',', ']']).skip(1).filter(|part| !part.is_empty() && !part.contains(':'));
    nonces.any(|nonce| nonce != "0")
}

fn read_release(mon: &Node<'_>) -> Option<Release> {
    match text_field(mon, "ceph_release") {
        Some(name) => Release::find(&name),
        None => parse_release(&text_field(mon, "ceph_version")?),
    }
}
