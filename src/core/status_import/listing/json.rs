//! Reads the monmap and quorum from Ceph's JSON output, ignoring unrelated fields.

use super::{CrushLocation, Listing, Member, hint, strategy_from_number};
use crate::mon::{Edition, Rank, RankSet};
use crate::scenario::syntax::{Data, DocError, Node, Number, Value};
use crate::text::phrase;

/// What a JSON document contains: a scenario, Ceph output that lists monitors, or neither.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum JsonKind {
    Scenario,
    Monitors,
    Other,
}

pub(crate) fn classify(value: &Value) -> JsonKind {
    let node = Node::root(value);
    let has_field = |name: &str| node.get(name).is_some();
    if has_field("monscope") || has_field("monitors") || has_field("script") {
        JsonKind::Scenario
    } else if has_field("mons") || node.get("monmap").is_some_and(|monmap| monmap.get("mons").is_some()) {
        JsonKind::Monitors
    } else {
        JsonKind::Other
    }
}

/// Returns the error for JSON that lists no monitors.
pub(crate) fn no_monitors_error(value: &Value) -> DocError {
    DocError::new(value.at, hint::for_json(&Node::root(value)))
}

pub(crate) fn read_listing(doc: &Node<'_>) -> Result<Listing, DocError> {
    if doc.get("mons").is_some() {
        return read_monmap(doc, doc, "ceph mon dump");
    }
    // `ceph status` also has `quorum_names`, and differs by its `health` field.
    let command = if doc.get("quorum_names").is_some() && doc.get("health").is_none() {
        "ceph quorum_status"
    } else if doc.get("state").is_some() && doc.get("rank").is_some() {
        "ceph tell mon.X mon_status"
    } else {
        "ceph status"
    };
    read_monmap(doc, &doc.require_field("monmap")?, command)
}

fn read_monmap(doc: &Node<'_>, monmap: &Node<'_>, command: &'static str) -> Result<Listing, DocError> {
    let mut listing = Listing { command, ..Listing::default() };
    listing.monmap_epoch = listing.read_integer(monmap, "epoch");
    listing.election_epoch = listing.read_integer(doc, "election_epoch");
    read_settings(monmap, &mut listing)?;
    listing.fsid = listing.read_text(monmap, "fsid");
    if let Some(as_now) = doc.get("as_now") {
        listing.as_now = Some(as_now.bool()?);
    }
    listing.mons = read_members(&monmap.require_field("mons")?, &mut listing)?;
    read_quorum(doc, &mut listing)?;
    Ok(listing)
}

fn read_settings(monmap: &Node<'_>, listing: &mut Listing) -> Result<(), DocError> {
    if let Some(node) = monmap.get("election_strategy") {
        listing.edition = Edition::Modern;
        let strategy_number = node.read_integer(phrase::PrintedStrategy, 0, u64::from(u32::MAX))?;
        listing.strategy = strategy_from_number(strategy_number).map_err(|message| node.error(message))?;
    }

    // Some releases print this key with a trailing colon and space.
    let disallowed = listing.read_names(monmap, "disallowed_leaders: ");
    listing.disallowed_leaders = disallowed + &listing.read_names(monmap, "disallowed_leaders");
    listing.tiebreaker = listing.read_names(monmap, "tiebreaker_mon");
    listing.marked_down_mons = listing.read_names(monmap, "stretch_marked_down_mons");
    listing.min_release = listing.read_integer(monmap, "min_mon_release").unwrap_or_default();
    if let Some(node) = monmap.get("stretch_mode") {
        listing.is_stretch_mode = listing.warn_if_none("stretch_mode", node.bool().ok()).unwrap_or(false);
    }
    Ok(())
}

fn read_quorum(doc: &Node<'_>, listing: &mut Listing) -> Result<(), DocError> {
    if let Some(quorum) = doc.get("quorum") {
        let ranks = read_ranks(&quorum, listing.mons.len())?;
        listing.quorum = Some(ranks);
        listing.has_no_quorum = ranks.is_empty();
    }
    listing.leader = read_leader(doc, listing).unwrap_or_default();

    // A probing monitor has no quorum, so treat the peers that it has reached as running and the rest as down.
    let is_probing = listing.read_text(doc, "state").as_deref() == Some("probing") && listing.monmap_epoch != Some(0);
    if listing.as_now.unwrap_or(is_probing) && listing.quorum.is_none_or(RankSet::is_empty) {
        listing.quorum = Some(reached_ranks(doc, listing));
    }
    listing.quorum_age_secs = doc.get("quorum_age").and_then(|age| age.as_number()?.as_whole());
    Ok(())
}

fn read_leader(doc: &Node<'_>, listing: &mut Listing) -> Option<String> {
    let is_leader = listing.read_text(doc, "state").as_deref() == Some("leader");
    if let Some(leader) = listing.read_text(doc, "quorum_leader_name") {
        return Some(leader);
    }
    let own_name = listing.read_text(doc, "name")?;
    is_leader.then_some(own_name)
}

impl Listing {
    fn read_text(&mut self, object: &Node<'_>, name: &str) -> Option<String> {
        let text = object.get(name)?.as_text().map(str::to_owned);
        self.warn_if_none(name, text)
    }

    fn read_names(&mut self, object: &Node<'_>, name: &str) -> String {
        let Some(node) = object.get(name) else {
            return String::new();
        };
        let names: Option<Vec<&str>> = node.items_or_self().map(|item| item.as_text()).collect();
        self.warn_if_none(name.trim_end_matches([':', ' ']), names).unwrap_or_default().join(",")
    }

    fn read_integer(&mut self, object: &Node<'_>, name: &str) -> Option<u64> {
        let number = object.get(name)?.as_number().and_then(Number::as_whole);
        self.warn_if_none(name, number)
    }
}

/// Returns the ranks that a monitor without a quorum has reached, including its own.
fn reached_ranks(doc: &Node<'_>, listing: &mut Listing) -> RankSet {
    let mut names = listing.read_names(doc, "outside_quorum");
    names.push(',');
    names += &listing.read_text(doc, "name").unwrap_or_default();
    let index_of = |name| listing.mons.iter().position(|mon| mon.name == name);
    names.split(',').filter_map(index_of).map(|index| Rank(index as u8)).collect()
}

fn read_members(mons: &Node<'_>, listing: &mut Listing) -> Result<Vec<Member>, DocError> {
    let Data::List(list) = &mons.value.data else {
        return Err(mons.mismatch_error(phrase::PrintedMons));
    };

    let mut members: Vec<Option<Member>> = vec![None; list.len()];
    for (index, mon) in mons.items()?.enumerate() {
        let rank = match mon.get("rank") {
            Some(rank) => rank.read_integer(phrase::DocRank, 0, list.len() as u64 - 1)? as usize,
            None => index,
        };
        if members[rank].is_some() {
            return Err(mon.error(phrase::DocTwoRanked.with("rank", rank as u64)));
        }
        members[rank] = Some(read_member(&mon, listing)?);
    }
    Ok(members.into_iter().flatten().collect())
}

fn read_member(mon: &Node<'_>, listing: &mut Listing) -> Result<Member, DocError> {
    let name = mon.require_field("name")?.text()?;
    let addr = read_address(mon)?;
    Ok(Member {
        location: mon.get("crush_location").map(|node| CrushLocation::from_json(&node)).unwrap_or_default(),
        priority: listing.read_integer(mon, "priority").unwrap_or_default(),
        weight: listing.read_integer(mon, "weight").unwrap_or_default(),
        has_versioned_addr: mon.get("public_addrs").is_some(),
        ..Member::new(name, &addr)
    })
}

fn read_address(mon: &Node<'_>) -> Result<String, DocError> {
    if let Some(addr) = read_preferred_address(mon)? {
        return Ok(addr);
    }
    match mon.get("addr").or_else(|| mon.get("public_addr")) {
        Some(addr) => Ok(addr.text()?.to_owned()),
        None => Err(mon.error(phrase::DocMissing.with("name", "addr"))),
    }
}

/// Returns the last v1 address in `public_addrs`, or else the first address.
fn read_preferred_address(mon: &Node<'_>) -> Result<Option<String>, DocError> {
    let Some(addrs) = mon.get("public_addrs") else { return Ok(None) };
    let Some(addrvec) = addrs.get("addrvec") else { return Ok(None) };

    let mut preferred_addr = None;
    for entry in addrvec.items()? {
        let Some(addr) = entry.get("addr").and_then(|addr| addr.as_text()) else { continue };
        let is_v1 = entry.get("type").is_some_and(|kind| kind.as_text() == Some("v1"));
        if is_v1 || preferred_addr.is_none() {
            preferred_addr = Some(addr.to_owned());
        }
    }
    Ok(preferred_addr)
}

fn read_ranks(quorum: &Node<'_>, mon_count: usize) -> Result<RankSet, DocError> {
    let max_rank = (mon_count as u64).saturating_sub(1);
    let mut ranks = RankSet::EMPTY;
    for item in quorum.items()? {
        let rank = item.read_integer(phrase::DocRank, 0, max_rank)?;
        ranks.insert(Rank(rank as u8));
    }
    Ok(ranks)
}
