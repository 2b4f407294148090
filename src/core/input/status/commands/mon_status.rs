//! Parses `mon_status`, one monitor's view of its cluster, from `ceph daemon`, `ceph tell` or `ceph-deploy`.

use super::super::facts::new_observation;
use super::super::import::Listing;
use super::super::views::View;
use super::{ParseResult, ParsedOutput, integer_field, parse_monmap, text_field};
use crate::input::observation::{self, Fact, Monmap};
use crate::mon::State;
use crate::scenario::syntax::Node;

pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let monmap_node = node.get("monmap")?;
    let mons = monmap_node.get("mons")?;
    let outside_quorum = node.get("outside_quorum");
    let outside_quorum = outside_quorum.iter().flat_map(|node| node.items_or_self());
    let view = View {
        mon: text_field(node, "name")?,
        // A monitor that is not in the monmap prints rank -1, which becomes `None`.
        rank: integer_field(node, "rank").and_then(|rank| u8::try_from(rank).ok()),
        state: text_field(node, "state").unwrap_or_default(),
        fsid: text_field(&monmap_node, "fsid"),
        monmap_epoch: integer_field(&monmap_node, "epoch"),
        election_epoch: integer_field(node, "election_epoch"),
        outside_quorum: outside_quorum.filter_map(|name| name.as_text().map(str::to_owned)).collect(),
        ..View::default()
    };
    // An empty monmap cannot be simulated, but is kept as evidence because it may be the monitor's problem.
    let result = if mons.items_or_self().any(|mon| mon.get("name").is_some()) {
        parse_monmap(node)
    } else {
        Ok(ParsedOutput::default())
    };
    Some(result.map(|mut output| {
        if let Some(state) = State::ALL.into_iter().find(|state| state.name() == view.state && *state != State::Down) {
            let empty_monmap = || Monmap { epoch: view.monmap_epoch, fsid: view.fsid.clone(), ..Monmap::default() };
            let monmap = output.listing.as_ref().map_or_else(empty_monmap, Listing::monmap);
            let answer = observation::Answer {
                state,
                epoch: view.election_epoch,
                reached_mons: view.outside_quorum.clone(),
                monmap,
            };
            output.observations.retain(|observation| state.in_quorum() || observation.fact == Fact::StretchMode);
            output.observations.push(new_observation(Fact::Answer(answer), vec![view.mon.clone()]));
        }
        output.observations.iter_mut().for_each(|observation| observation.reporter = Some(view.mon.clone()));
        ParsedOutput { views: vec![view], ..output }
    }))
}
