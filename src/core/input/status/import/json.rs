//! Reads the monmap and quorum from Ceph's JSON output, ignoring unrelated fields.

use super::{CrushLocation, Listing, Member, hint, strategy_from_number};
use crate::mon::{Rank, RankSet};
use crate::scenario::Edition;
use crate::scenario::syntax::{Data, DocError, Node, Number, Value};
use crate::text::Phrase;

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
    if let Some(node) = monmap.get("election_strategy") {
        listing.edition = Edition::Modern;
        let strategy_number = node.read_integer(Phrase::PrintedStrategy, 0, u64::from(u32::MAX))?;
        listing.strategy = strategy_from_number(strategy_number).map_err(|message| node.error(message))?;
    }
    // Some releases print this key with a trailing colon and space.
    let disallowed = listing.read_names(monmap, "disallowed_leaders: ");
    listing.disallowed_leaders = disallowed + &listing.read_names(monmap, "disallowed_leaders");
    listing.tiebreaker = listing.read_names(monmap, "tiebreaker_mon");
    listing.marked_down_mons = listing.read_names(monmap, "stretch_marked_down_mons");
    listing.min_release = listing.read_integer(monmap, "min_mon_release").unwrap_or_default();
    listing.is_stretch_mode = match monmap.get("stretch_mode").map(|node| node.bool()) {
        Some(Err(_)) => {
            listing.warn_unparsed("stretch_mode");
            false
        }
        flag => flag.is_some_and(|flag| flag.is_ok_and(|is_enabled| is_enabled)),
    };
    listing.fsid = listing.read_text(monmap, "fsid");
    listing.as_now = doc.get("as_now").map(|as_now| as_now.bool()).transpose()?;
    listing.mons = read_members(&monmap.require_field("mons")?, &mut listing)?;
    if let Some(quorum) = doc.get("quorum") {
        listing.quorum = Some(read_ranks(&quorum, listing.mons.len())?);
    }
    listing.has_no_quorum = listing.quorum.is_some_and(RankSet::is_empty);
    let is_leader = listing.read_text(doc, "state").as_deref() == Some("leader");
    let leader =
        listing.read_text(doc, "quorum_leader_name").or_else(|| listing.read_text(doc, "name").filter(|_| is_leader));
    listing.leader = leader.unwrap_or_default();
    // A probing monitor has no quorum, so treat the peers that it has reached as running and the rest as down.
    let is_probing = listing.read_text(doc, "state").as_deref() == Some("probing") && listing.monmap_epoch != Some(0);
    if listing.as_now.unwrap_or(is_probing) && listing.quorum.is_none_or(RankSet::is_empty) {
        listing.quorum = Some(reached_ranks(doc, &mut listing));
    }
    listing.quorum_age_secs = doc.get("quorum_age").and_then(|age| age.as_number()?.as_whole());
    Ok(listing)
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
        return Err(mons.mismatch_error(Phrase::PrintedMons));
    };
    let mut members: Vec<Option<Member>> = vec![None; list.len()];
    for (index, mon) in mons.items()?.enumerate() {
        let rank = match mon.get("rank") {
            Some(rank) => rank.read_integer(Phrase::DocRank, 0, list.len() as u64 - 1)? as usize,
            None => index,
        };
        if members[rank].is_some() {
            return Err(mon.error(Phrase::DocTwoRanked.with("rank", rank as u64)));
        }
        let location = mon.get("crush_location");
        members[rank] = Some(Member {
            location: location.map_or_else(CrushLocation::default, |node| CrushLocation::from_json(&node)),
            priority: listing.read_integer(&mon, "priority").unwrap_or_default(),
            weight: listing.read_integer(&mon, "weight").unwrap_or_default(),
            has_versioned_addr: mon.get("public_addrs").is_some(),
            ..Member::new(mon.require_field("name")?.text()?, &read_address(&mon)?)
        });
    }
    Ok(members.into_iter().flatten().collect())
}

fn read_address(mon: &Node<'_>) -> Result<String, DocError> {
    if let Some(addrs) = mon.get("public_addrs")
        && let Some(addrvec) = addrs.get("addrvec")
    {
        let text_field =
            |entry: &Node<'_>, name: &str| entry.get(name).and_then(|field| field.as_text().map(str::to_owned));
        let mut preferred_addr = None;
        for entry in addrvec.items()? {
            if preferred_addr.is_none() || text_field(&entry, "type").as_deref() == Some("v1") {
                preferred_addr = text_field(&entry, "addr").or(preferred_addr);
            }
        }
        if let Some(addr) = preferred_addr {
            return Ok(addr);
        }
    }
    match mon.get("addr").or_else(|| mon.get("public_addr")) {
        Some(addr) => Ok(addr.text()?.to_owned()),
        None => Err(mon.error(Phrase::DocMissing.with("name", "addr"))),
    }
}

fn read_ranks(quorum: &Node<'_>, mon_count: usize) -> Result<RankSet, DocError> {
    let mut ranks = RankSet::EMPTY;
    for rank in quorum.items()? {
        ranks.insert(Rank(rank.read_integer(Phrase::DocRank, 0, (mon_count as u64).saturating_sub(1))? as u8));
    }
    Ok(ranks)
}
