//! Reads the monmap and quorum from Ceph's JSON output, ignoring unrelated fields.

use super::{Listing, Location, Member, hint, strategy};
use crate::mon::{Rank, RankSet};
use crate::scenario::Edition;
use crate::scenario::syntax::{Data, DocError, Node, Number, Value};
use crate::text::Phrase;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Scenario,
    Monitors,
    Other,
}

pub(crate) fn recognise(value: &Value) -> Kind {
    let node = Node::root(value);
    let has = |name: &str| node.get(name).is_some();
    if has("monscope") || has("monitors") || has("script") {
        Kind::Scenario
    } else if has("mons") || node.get("monmap").is_some_and(|map| map.get("mons").is_some()) {
        Kind::Monitors
    } else {
        Kind::Other
    }
}

/// Explains JSON that lists no monitors.
pub(crate) fn refusal(value: &Value) -> DocError {
    DocError::new(value.at, hint::of_json(&Node::root(value)))
}

pub(crate) fn state(doc: &Node<'_>) -> Result<Listing, DocError> {
    if doc.get("mons").is_some() {
        return monmap(doc, doc, "ceph mon dump");
    }
    let command = if doc.get("quorum_names").is_some() && doc.get("health").is_none() {
        "ceph quorum_status"
    } else if doc.get("state").is_some() && doc.get("rank").is_some() {
        "ceph tell mon.X mon_status"
    } else {
        "ceph status"
    };
    monmap(doc, &doc.need("monmap")?, command)
}

fn monmap(doc: &Node<'_>, map: &Node<'_>, command: &'static str) -> Result<Listing, DocError> {
    let mut listing = Listing { command, ..Listing::default() };
    listing.monmap_epoch = listing.whole(map, "epoch");
    listing.election_epoch = listing.whole(doc, "election_epoch");
    if let Some(node) = map.get("election_strategy") {
        listing.edition = Edition::Modern;
        let number = node.whole(Phrase::PrintedStrategy, 0, u64::from(u32::MAX))?;
        listing.strategy = strategy(number).map_err(|said| node.error(said))?;
    }
    // Some releases print this key with a trailing colon and space.
    let disallowed = listing.names(map, "disallowed_leaders: ");
    listing.disallowed = disallowed + &listing.names(map, "disallowed_leaders");
    listing.tiebreaker = listing.names(map, "tiebreaker_mon");
    listing.marked_down = listing.names(map, "stretch_marked_down_mons");
    listing.min_release = listing.whole(map, "min_mon_release").unwrap_or_default();
    listing.stretch = match map.get("stretch_mode").map(|node| node.bool()) {
        Some(Err(_)) => {
            listing.unread("stretch_mode");
            false
        }
        told => told.is_some_and(|told| told.is_ok_and(|yes| yes)),
    };
    listing.fsid = listing.text(map, "fsid");
    listing.as_now = doc.get("as_now").map(|as_now| as_now.bool()).transpose()?;
    listing.mons = members(&map.need("mons")?, &mut listing)?;
    if let Some(quorum) = doc.get("quorum") {
        listing.quorum = Some(ranks(&quorum, listing.mons.len())?);
    }
    listing.no_quorum = listing.quorum.is_some_and(RankSet::is_empty);
    let leads = listing.text(doc, "state").as_deref() == Some("leader");
    let leader = listing.text(doc, "quorum_leader_name").or_else(|| listing.text(doc, "name").filter(|_| leads));
    listing.leader = leader.unwrap_or_default();
    // A probing monitor lists the peers that it has reached. Assume that the others are down.
    let looks = listing.text(doc, "state").as_deref() == Some("probing") && listing.monmap_epoch != Some(0);
    if listing.as_now.unwrap_or(looks) && listing.quorum.is_none_or(RankSet::is_empty) {
        listing.quorum = Some(seen(doc, &mut listing));
    }
    listing.quorum_age = doc.get("quorum_age").and_then(|age| age.as_number()?.as_whole());
    Ok(listing)
}

impl Listing {
    fn text(&mut self, of: &Node<'_>, name: &str) -> Option<String> {
        let text = of.get(name)?.as_text().map(str::to_owned);
        self.if_read(name, text)
    }

    fn names(&mut self, of: &Node<'_>, name: &str) -> String {
        let Some(node) = of.get(name) else {
            return String::new();
        };
        let names: Option<Vec<&str>> = node.items_or_one().map(|item| item.as_text()).collect();
        self.if_read(name.trim_end_matches([':', ' ']), names).unwrap_or_default().join(",")
    }

    fn whole(&mut self, of: &Node<'_>, name: &str) -> Option<u64> {
        let number = of.get(name)?.as_number().and_then(Number::as_whole);
        self.if_read(name, number)
    }
}

/// Returns the ranks that a monitor without a quorum has reached, including its own.
fn seen(doc: &Node<'_>, listing: &mut Listing) -> RankSet {
    let mut names = listing.names(doc, "outside_quorum");
    names.push(',');
    names += &listing.text(doc, "name").unwrap_or_default();
    let place = |name| listing.mons.iter().position(|mon| mon.name == name);
    names.split(',').filter_map(place).map(|place| Rank(place as u8)).collect()
}

fn members(mons: &Node<'_>, listing: &mut Listing) -> Result<Vec<Member>, DocError> {
    let Data::List(list) = &mons.value.data else {
        return Err(mons.expected(Phrase::PrintedMons));
    };
    let mut members: Vec<Option<Member>> = vec![None; list.len()];
    for (place, mon) in mons.items()?.enumerate() {
        let rank = match mon.get("rank") {
            Some(rank) => rank.whole(Phrase::DocRank, 0, list.len() as u64 - 1)? as usize,
            None => place,
        };
        if members[rank].is_some() {
            return Err(mon.error(Phrase::DocTwoRanked.with("rank", rank as u64)));
        }
        let location = mon.get("crush_location");
        members[rank] = Some(Member {
            location: location.map_or_else(Location::default, |node| Location::of_json(&node)),
            priority: listing.whole(&mon, "priority").unwrap_or_default(),
            weight: listing.whole(&mon, "weight").unwrap_or_default(),
            of_nautilus: mon.get("public_addrs").is_some(),
            ..Member::new(mon.need("name")?.text()?, &address(&mon)?)
        });
    }
    Ok(members.into_iter().flatten().collect())
}

fn address(mon: &Node<'_>) -> Result<String, DocError> {
    if let Some(addrs) = mon.get("public_addrs")
        && let Some(vector) = addrs.get("addrvec")
    {
        let text_of = |entry: &Node<'_>, name: &str| entry.get(name).and_then(|text| text.as_text().map(str::to_owned));
        let mut best = None;
        for entry in vector.items()? {
            if best.is_none() || text_of(&entry, "type").as_deref() == Some("v1") {
                best = text_of(&entry, "addr").or(best);
            }
        }
        if let Some(addr) = best {
            return Ok(addr);
        }
    }
    match mon.get("addr").or_else(|| mon.get("public_addr")) {
        Some(addr) => Ok(addr.text()?.to_owned()),
        None => Err(mon.error(Phrase::DocMissing.with("name", "addr"))),
    }
}

fn ranks(quorum: &Node<'_>, count: usize) -> Result<RankSet, DocError> {
    let mut ranks = RankSet::EMPTY;
    for rank in quorum.items()? {
        ranks.insert(Rank(rank.whole(Phrase::DocRank, 0, (count as u64).saturating_sub(1))? as u8));
    }
    Ok(ranks)
}
