//! `mon_status`, from `ceph daemon`, `ceph tell` or `ceph-deploy`: one monitor's view of its cluster.

use super::super::facts::observed;
use super::super::import::{self, Member};
use super::super::opened::View;
use super::{Answer, Found, map_of, text_of, whole_of};
use crate::input::observation::{self, Fact, Monmap};
use crate::mon::State;
use crate::scenario::syntax::Node;

pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    let map = node.get("monmap")?;
    let mons = map.get("mons")?;
    let names = node.get("outside_quorum");
    let names = names.iter().flat_map(|names| names.items_or_one());
    let mut view = View {
        mon: text_of(node, "name")?,
        // A monitor that is not in the monmap prints -1.
        rank: whole_of(node, "rank").and_then(|rank| u8::try_from(rank).ok()),
        state: text_of(node, "state").unwrap_or_default(),
        fsid: text_of(&map, "fsid"),
        monmap_epoch: whole_of(&map, "epoch"),
        election_epoch: whole_of(node, "election_epoch"),
        outside_quorum: names.filter_map(|name| name.as_text().map(str::to_owned)).collect(),
        ..View::default()
    };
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
    // An empty monmap describes no cluster, but may be what is wrong with the monitor.
    let found = if view.members.is_empty() { Ok(Answer::default()) } else { found };
    Some(found.map(|mut answer| {
        if let Some(state) = State::ALL.into_iter().find(|state| state.name() == view.state && *state != State::Down) {
            let empty = || Monmap { epoch: view.monmap_epoch, fsid: view.fsid.clone(), ..Monmap::default() };
            let monmap = import::state(node).map_or_else(|_| empty(), |state| state.monmap());
            let own =
                observation::Answer { state, epoch: view.election_epoch, reached: view.outside_quorum.clone(), monmap };
            answer.facts.retain(|_| state.in_quorum());
            answer.facts.push(observed(Fact::Answer(own), vec![view.mon.clone()]));
        }
        answer.facts.iter_mut().for_each(|fact| fact.reporter = Some(view.mon.clone()));
        Answer { tells_who_is_up: answer.scenario.is_some(), views: vec![view], ..answer }
    }))
}
