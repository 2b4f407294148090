//! `mon_status`, whoever asked: `ceph tell`, `ceph daemon`, `ceph-deploy`. One monitor says how it sees its cluster.

use super::super::opened::View;
use super::{Answer, Found, map_of, text_of, whole_of};
use crate::input::status::import::Member;
use crate::scenario::syntax::Node;

pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    let map = node.get("monmap")?;
    let mons = map.get("mons")?;
    let mut view = View {
        mon: text_of(node, "name")?,
        // One that has no seat says -1.
        rank: whole_of(node, "rank").and_then(|rank| u8::try_from(rank).ok()),
        state: text_of(node, "state").unwrap_or_default(),
        fsid: text_of(&map, "fsid"),
        monmap_epoch: whole_of(&map, "epoch"),
        election_epoch: whole_of(node, "election_epoch"),
        ..View::default()
    };
    let names = node.get("outside_quorum");
    let names = names.iter().flat_map(|names| names.items_or_one());
    view.outside_quorum = names.filter_map(|name| name.as_text().map(str::to_owned)).collect();
    let found = map_of(node);
    view.members = match &found {
        Ok(Answer { scenario: Some(scenario), .. }) => {
            scenario.monitors.iter().map(|mon| (mon.name.clone(), mon.addr.clone())).collect()
        }
        _ => {
            let addr = |mon: &Node<'_>| text_of(mon, "addr").or_else(|| text_of(mon, "public_addr"));
            let member = |mon: Node<'_>| Some((text_of(&mon, "name")?, Member::new("", &addr(&mon)?).addr));
            mons.items_or_one().filter_map(member).collect()
        }
    };
    if view.members.is_empty() {
        // It has an empty map, which is no cluster but may be what is wrong with it.
        return Some(Ok(Answer { views: vec![view], ..Answer::default() }));
    }
    Some(found.map(|answer| Answer { views: vec![view], tells_who_is_up: true, ..answer }))
}
