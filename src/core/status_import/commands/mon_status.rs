//! Parses `mon_status`, one monitor's view of its cluster, from `ceph daemon`, `ceph tell` or `ceph-deploy`.

use super::super::facts::new_observation;
use super::{ParseResult, ParsedOutput, integer_field, parse_monmap, text_field};
use crate::mon::State;
use crate::scenario::syntax::Node;
use crate::status_import::observation::{Answer, Fact, Monmap};

/// A monitor's description of itself. A value that the output lacks is empty or `None`.
struct View {
    /// The monitor's name, without the `mon.` prefix.
    mon: String,
    /// Ceph's name for the state: `probing`, `synchronizing`, `electing`, `leader` or `peon`.
    state: String,
    fsid: Option<String>,
    monmap_epoch: Option<u64>,
    election_epoch: Option<u64>,
    /// The monitors that this one can reach while there is no quorum, including itself.
    outside_quorum: Vec<String>,
}

pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let monmap = node.get("monmap")?;
    let mons = monmap.get("mons")?;
    let view = read_view(node, &monmap)?;

    // An empty monmap cannot be simulated, but is kept as evidence because it may be the monitor's problem.
    let has_members = mons.items_or_self().any(|mon| mon.get("name").is_some());
    let result = if has_members { parse_monmap(node) } else { Ok(ParsedOutput::default()) };
    Some(result.map(|output| add_view(output, view)))
}

fn read_view(node: &Node<'_>, monmap: &Node<'_>) -> Option<View> {
    let outside_quorum = match node.get("outside_quorum") {
        Some(names) => names.items_or_self().filter_map(|name| name.as_text().map(str::to_owned)).collect(),
        None => Vec::new(),
    };
    Some(View {
        mon: text_field(node, "name")?,
        state: text_field(node, "state").unwrap_or_default(),
        fsid: text_field(monmap, "fsid"),
        monmap_epoch: integer_field(monmap, "epoch"),
        election_epoch: integer_field(node, "election_epoch"),
        outside_quorum,
    })
}

/// Adds the monitor's own status to `output`, and attributes all observations to that monitor.
fn add_view(mut output: ParsedOutput, view: View) -> ParsedOutput {
    if let Some(state) = State::ALL.into_iter().find(|state| state.name() == view.state && *state != State::Down) {
        // A monitor that is out of quorum may have an outdated monmap. Report it only in the `Answer` below, as that
        // monitor's own view.
        if !state.in_quorum() {
            output.observations.retain(|observation| observation.fact == Fact::StretchMode);
        }
        let monmap = match &output.listing {
            Some(listing) => listing.monmap(),
            None => Monmap { epoch: view.monmap_epoch, fsid: view.fsid, ..Monmap::default() },
        };
        let answer = Answer { state, epoch: view.election_epoch, reached_mons: view.outside_quorum, monmap };
        output.observations.push(new_observation(Fact::Answer(answer), vec![view.mon.clone()]));
    } else {
        output.has_unknown_state = !view.state.is_empty();
    }

    for observation in &mut output.observations {
        observation.reporter = Some(view.mon.clone());
    }
    output
}
