//! Parses Rook's monitor pods, deployments and services from `kubectl get`.

use super::super::facts::observed;
use super::super::named::{Mon, Named};
use super::{Found, Lines, Parsed, text_of};
use crate::input::observation::{Fact, Message};
use crate::scenario::syntax::Node;

const COMMAND: &str = "kubectl get";

/// Parses a table of pods, deployments or services, whose rows look like these:
///
/// - `rook-ceph-mon-a-6f5c7d8b9-x2x4z  2/2  Running  0  5d`
/// - `rook-ceph-mon-a  1/1  1  1  5d`
/// - `rook-ceph-mon-a  ClusterIP  10.96.11.231  <none>  6789/TCP,3300/TCP  5d`
pub(super) fn text(lines: &Lines<'_>) -> Option<Found> {
    let mons = lines.rows(row)?;
    Named { command: COMMAND, mons, is_quorum_assumed: true, ..Named::default() }.finish()
}

fn row(line: &str) -> Option<Mon> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let place = words.iter().position(|word| word.contains("rook-ceph-mon-"))?;
    let name = words[place].rsplit_once("rook-ceph-mon-")?.1;
    let rest = &words[place + 1..];
    let kind = rest.first()?;
    if let Some((ready, all)) = kind.split_once('/') {
        if rest.get(1)?.parse::<u8>().is_ok() {
            let runs = ready == all && all != "0";
            let is_running = (runs || all == "0").then_some(runs);
            return (!name.contains('-')).then(|| Mon { is_running, ..Mon::new(name, Some(runs)) });
        }
        let runs = ready == all && rest.get(1) == Some(&"Running");
        let is_addr = |word: &&&str| word.split('.').count() == 4 && word.parse::<std::net::Ipv4Addr>().is_ok();
        let addr = rest.iter().find(is_addr).copied().unwrap_or_default();
        // A pod can be running but not ready, and the container that fails may be a sidecar.
        let is_running = (runs || rest.get(1) != Some(&"Running")).then_some(runs);
        return Some(Mon { is_running, ..Mon::new(of_pod(name)?, Some(runs)).at(addr) });
    }
    let port = rest.get(3)?.split(['/', ':', ',']).next()?;
    let addr = rest.get(1).filter(|_| kind.ends_with("IP"))?;
    Some(Mon::new(name, None).at(&format!("{addr}:{port}")))
}

/// Strips the two generated suffixes from a pod's name. Returns `None` for a canary pod.
fn of_pod(name: &str) -> Option<&str> {
    let name = name.rsplitn(3, '-').nth(2)?;
    (!name.ends_with("-canary")).then_some(name)
}

/// Parses a pod or service, or a list of them, from JSON or YAML.
pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    let mut named = Named { command: COMMAND, is_quorum_assumed: true, ..Named::default() };
    let mut faults = Vec::new();
    let items = node.get("items");
    for item in items.as_ref().unwrap_or(node).items_or_one() {
        let meta = item.get("metadata")?;
        let name = text_of(&meta, "name").unwrap_or_default();
        let Some(name) = name.strip_prefix("rook-ceph-mon-") else { continue };
        let (spec, status) = (item.get("spec"), item.get("status"));
        if let Some(addr) = spec.as_ref().and_then(|spec| text_of(spec, "clusterIP")) {
            named.mons.push(Mon::new(name, None).at(&addr));
        } else if let (Some(name), Some(status)) = (of_pod(name), status) {
            let (is_running, fault) = container_state(&status);
            let runs = is_running.unwrap_or_else(|| text_of(&status, "phase").as_deref() == Some("Running"));
            let mon = Mon::new(name, Some(runs)).at(&text_of(&status, "podIP").unwrap_or_default());
            named.mons.push(Mon { is_running, ..mon });
            faults.extend(fault.map(|fault| observed(Fact::Message(fault, None), vec![name.to_owned()])));
        }
    }
    Some(named.finish()?.map(|parsed| Parsed { facts: [parsed.facts, faults].concat(), ..parsed }))
}

/// Returns whether the `mon` container is running, and its fault. The pod's phase stays `Running` in a crash loop.
fn container_state(status: &Node<'_>) -> (Option<bool>, Option<Message>) {
    let Some(containers) = status.get("containerStatuses") else { return (None, None) };
    let Some(mon) = containers.items_or_one().find(|it| text_of(it, "name").as_deref() == Some("mon")) else {
        return (None, None);
    };
    let reason = |state: &str, kind: &str| text_of(&mon.get(state)?.get(kind)?, "reason");
    let fault = if reason("lastState", "terminated").as_deref() == Some("OOMKilled") {
        Some(Message::OutOfMemory)
    } else {
        (reason("state", "waiting").as_deref() == Some("CrashLoopBackOff")).then_some(Message::RestartLoop)
    };
    (mon.get("state").map(|state| state.get("running").is_some()), fault)
}
