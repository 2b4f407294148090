//! `mon_status`, from `ceph daemon`, `ceph tell` or `ceph-deploy`: one monitor's view of its cluster.

use super::super::facts::observed;
use super::super::import::Listing;
use super::super::views::View;
use super::{Found, Parsed, map_of, text_of, whole_of};
use crate::input::observation::{self, Fact, Monmap};
use crate::mon::State;
use crate::scenario::syntax::Node;

pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    let map = node.get("monmap")?;
    let mons = map.get("mons")?;
    let names = node.get("outside_quorum");
    let names = names.iter().flat_map(|names| names.items_or_one());
    let view = View {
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
    // An empty monmap cannot be simulated, but is kept as evidence because it may be the monitor's problem.
    let found =
        if mons.items_or_one().any(|mon| mon.get("name").is_some()) { map_of(node) } else { Ok(Parsed::default()) };
    Some(found.map(|mut parsed| {
        if let Some(state) = State::ALL.into_iter().find(|state| state.name() == view.state && *state != State::Down) {
            let empty = || Monmap { epoch: view.monmap_epoch, fsid: view.fsid.clone(), ..Monmap::default() };
            let monmap = parsed.listing.as_ref().map_or_else(empty, Listing::monmap);
            let own =
                observation::Answer { state, epoch: view.election_epoch, reached: view.outside_quorum.clone(), monmap };
            parsed.facts.retain(|it| state.in_quorum() || it.fact == Fact::StretchMode);
            parsed.facts.push(observed(Fact::Answer(own), vec![view.mon.clone()]));
        }
        parsed.facts.iter_mut().for_each(|fact| fact.reporter = Some(view.mon.clone()));
        Parsed { views: vec![view], ..parsed }
    }))
}
