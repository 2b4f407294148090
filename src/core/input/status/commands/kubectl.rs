//! Rook's monitors as `kubectl get` lists them: their pods or deployments, or the services that have their
//! addresses.

use super::super::named::{Mon, Named};
use super::{Found, Lines, text_of};
use crate::scenario::syntax::Node;

const COMMAND: &str = "kubectl get";

/// `rook-ceph-mon-a-6f5c7d8b9-x2x4z  2/2  Running  0  5d`,
/// `rook-ceph-mon-a  1/1  1  1  5d` (a deployment), or
/// `rook-ceph-mon-a  ClusterIP  10.96.11.231  <none>  6789/TCP,3300/TCP  5d`
pub(super) fn text(lines: &Lines<'_>) -> Option<Found> {
    let mons = lines.rows(row)?;
    Named { command: COMMAND, mons, is_quorum_assumed: true, ..Named::default() }.answer()
}

fn row(line: &str) -> Option<Mon> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let place = words.iter().position(|word| word.contains("rook-ceph-mon-"))?;
    let name = words[place].rsplit_once("rook-ceph-mon-")?.1;
    let rest = &words[place + 1..];
    let kind = rest.first()?;
    if let Some((ready, all)) = kind.split_once('/') {
        if rest.get(1)?.parse::<u8>().is_ok() {
            return (!name.contains('-')).then(|| Mon::new(name, Some(ready == all)));
        }
        let runs = ready == all && rest.get(1) == Some(&"Running");
        let is_addr = |word: &&&str| word.split('.').count() == 4 && word.parse::<std::net::Ipv4Addr>().is_ok();
        let addr = rest.iter().find(is_addr).copied().unwrap_or_default();
        return Some(Mon::new(of_pod(name)?, Some(runs)).at(addr));
    }
    let port = rest.get(3)?.split(['/', ':', ',']).next()?;
    let addr = rest.get(1).filter(|_| kind.ends_with("IP"))?;
    Some(Mon::new(name, None).at(&format!("{addr}:{port}")))
}

/// A pod's name ends in two words of its own.
fn of_pod(name: &str) -> Option<&str> {
    let name = name.rsplitn(3, '-').nth(2)?;
    (!name.ends_with("-canary")).then_some(name)
}

/// The same as JSON or YAML: one object, or a list of them.
pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    let mut named = Named { command: COMMAND, is_quorum_assumed: true, ..Named::default() };
    let items = node.get("items");
    for item in items.as_ref().unwrap_or(node).items_or_one() {
        let meta = item.get("metadata")?;
        let name = text_of(&meta, "name").unwrap_or_default();
        let Some(name) = name.strip_prefix("rook-ceph-mon-") else { continue };
        let (spec, status) = (item.get("spec"), item.get("status"));
        if let Some(addr) = spec.as_ref().and_then(|spec| text_of(spec, "clusterIP")) {
            named.mons.push(Mon::new(name, None).at(&addr));
        } else if let (Some(name), Some(status)) = (of_pod(name), status) {
            let runs = text_of(&status, "phase").as_deref() == Some("Running");
            named.mons.push(Mon::new(name, Some(runs)).at(&text_of(&status, "podIP").unwrap_or_default()));
        }
    }
    named.answer()
}
