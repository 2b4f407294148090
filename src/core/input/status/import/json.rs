//! Ceph's JSON. It has many fields; only those that matter here are read.

use super::{ClusterState, Location, Member, hint, strategy};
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

pub(crate) fn state(doc: &Node<'_>) -> Result<ClusterState, DocError> {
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

fn monmap(doc: &Node<'_>, map: &Node<'_>, command: &'static str) -> Result<ClusterState, DocError> {
    let mut import = ClusterState { command, ..ClusterState::default() };
    import.monmap_epoch = import.whole(map, "epoch");
    import.election_epoch = import.whole(doc, "election_epoch");
    if let Some(node) = map.get("election_strategy") {
        import.edition = Edition::Modern;
        let number = node.whole(Phrase::PrintedStrategy, 0, u64::from(u32::MAX))?;
        import.strategy = strategy(number).map_err(|said| node.error(said))?;
    }
    // The key of some releases ends in a colon and a blank.
    let disallowed = import.names(map, "disallowed_leaders: ");
    import.disallowed = disallowed + &import.names(map, "disallowed_leaders");
    import.tiebreaker = import.names(map, "tiebreaker_mon");
    import.marked_down = import.names(map, "stretch_marked_down_mons");
    import.min_release = import.whole(map, "min_mon_release").unwrap_or_default();
    import.stretch = match map.get("stretch_mode").map(|node| node.bool()) {
        Some(Err(_)) => {
            import.unread("stretch_mode");
            false
        }
        told => told.is_some_and(|told| told.is_ok_and(|yes| yes)),
    };
    import.fsid = import.text(map, "fsid");
    import.as_now = doc.get("as_now").map(|as_now| as_now.bool()).transpose()?;
    import.mons = members(&map.need("mons")?, &mut import)?;
    if let Some(quorum) = doc.get("quorum") {
        import.quorum = Some(ranks(&quorum, import.mons.len())?);
    }
    import.no_quorum = import.quorum.is_some_and(RankSet::is_empty);
    let leads = import.text(doc, "state").as_deref() == Some("leader");
    let leader = import.text(doc, "quorum_leader_name").or_else(|| import.text(doc, "name").filter(|_| leads));
    import.leader = leader.unwrap_or_default();
    // A monitor that looks for others says whom it has found: the rest doesn't answer.
    let looks = import.text(doc, "state").as_deref() == Some("probing") && import.monmap_epoch != Some(0);
    if import.as_now.unwrap_or(looks) && import.quorum.is_none_or(RankSet::is_empty) {
        import.quorum = Some(seen(doc, &mut import));
    }
    import.quorum_age = doc.get("quorum_age").and_then(|age| age.as_number()?.as_whole());
    Ok(import)
}

impl ClusterState {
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

/// Whom a monitor without a quorum has seen, itself included.
fn seen(doc: &Node<'_>, import: &mut ClusterState) -> RankSet {
    let mut names = import.names(doc, "outside_quorum");
    names.push(',');
    names += &import.text(doc, "name").unwrap_or_default();
    let place = |name| import.mons.iter().position(|mon| mon.name == name);
    names.split(',').filter_map(place).map(|place| Rank(place as u8)).collect()
}

fn members(mons: &Node<'_>, import: &mut ClusterState) -> Result<Vec<Member>, DocError> {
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
            priority: import.whole(&mon, "priority").unwrap_or_default(),
            weight: import.whole(&mon, "weight").unwrap_or_default(),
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
