//! Reads the monitors of a document, and resolves references to them.

use super::{each_action, is_empty, needs_modern, text};
use crate::mon::release::feature::{FEATURES, RELEASES};
use crate::mon::{Features, MonId, Rank, Release, State};
use crate::scenario::format::keywords::{MON_FIELDS, NAMING_ACTIONS, NO_FEATURES, strip_mon};
use crate::scenario::syntax::{DocError, Node, Number, shorten};
use crate::scenario::{Edition, MonSpec, RankOrder, Starts, addr_key, limits, rank_order};
use crate::text::{Phrase, Said};

/// Resolves monitor names and initial ranks to ids.
pub struct Mons<'a> {
    list: &'a [MonSpec],
    by_rank: &'a [MonId],
}

impl<'a> Mons<'a> {
    pub const fn new(list: &'a [MonSpec], by_rank: &'a [MonId]) -> Self {
        Self { list, by_rank }
    }

    fn names(&self) -> Vec<&'a str> {
        self.list.iter().map(|mon| mon.name.as_str()).collect()
    }

    /// Resolves a number as an initial rank, or a string as a name.
    pub fn mon(&self, node: &Node<'_>) -> Result<MonId, DocError> {
        if let Some(number) = node.as_number() {
            let rank = number.as_whole().and_then(|n| usize::try_from(n).ok());
            return rank.and_then(|rank| self.by_rank.get(rank).copied()).ok_or_else(|| {
                let last = self.by_rank.len().saturating_sub(1);
                node.error(Phrase::DocNoRank.with("found", node.value.describe()).with("highest", last as u64))
            });
        }
        let Some(name) = node.as_text() else {
            return Err(node.expected(Phrase::DocMon));
        };
        let name = strip_mon(name);
        let place = self.list.iter().position(|mon| mon.name == name);
        place.map(|place| MonId(place as u8)).ok_or_else(|| node.unknown(Phrase::DocMonHere, name, &self.names()))
    }

    pub fn rank(&self, id: MonId) -> Rank {
        Rank(self.by_rank.iter().position(|other| *other == id).unwrap_or(id.index()) as u8)
    }

    /// Resolves a list of monitors and locations to sorted ids. A location selects all of its monitors.
    pub fn at_locations(&self, node: &Node<'_>) -> Result<Vec<MonId>, DocError> {
        let mut marked = vec![false; self.list.len()];
        for item in node.items_or_one() {
            let here = |mon: &MonSpec| mon.location.is_some() && mon.location.as_deref() == item.as_text();
            if self.list.iter().any(here) {
                for (mark, mon) in marked.iter_mut().zip(self.list) {
                    *mark |= here(mon);
                }
            } else {
                let known = |mon: &MonSpec| item.as_text().map(strip_mon) == Some(mon.name.as_str());
                if let Some(word) = item.as_text().filter(|_| !self.list.iter().any(known)) {
                    let places = self.list.iter().filter_map(|mon| mon.location.as_deref());
                    let all: Vec<&str> = places.chain(self.names()).collect();
                    return Err(item.unknown(Phrase::DocMonOrLocation, word, &all));
                }
                marked[self.mon(&item)?.index()] = true;
            }
        }
        let ids = (0..self.list.len()).map(|place| MonId(place as u8));
        Ok(ids.zip(marked).filter_map(|(id, mark)| mark.then_some(id)).collect())
    }

    /// Resolves a list of monitors, or names separated by commas or spaces, to a bit mask indexed by `MonId`.
    pub fn named_in(&self, node: &Node<'_>) -> Result<u64, DocError> {
        let mut all = 0;
        for item in node.items_or_one() {
            let Some(text) = item.as_text() else {
                all |= 1 << self.mon(&item)?.0;
                continue;
            };
            for name in text.split([',', ' ']).map(strip_mon).filter(|name| !name.is_empty()) {
                let place = self.list.iter().position(|mon| mon.name == name);
                let Some(place) = place else {
                    return Err(item.unknown(Phrase::DocMonHere, name, &self.names()));
                };
                all |= 1 << place;
            }
        }
        Ok(all)
    }

    pub fn mons(&self, node: &Node<'_>) -> Result<Vec<MonId>, DocError> {
        let all: Vec<MonId> = node.items_or_one().map(|mon| self.mon(&mon)).collect::<Result<_, _>>()?;
        if all.is_empty() {
            return Err(node.expected(Phrase::DocSomeMon));
        }
        Ok(all)
    }
}

/// Validates a monitor's name, given without the `mon.` prefix.
pub fn check_name(name: &str) -> Result<(), Said> {
    check_word(name, Phrase::DocMonName)
}

fn check_word(name: &str, what: Phrase) -> Result<(), Said> {
    let good = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.' | '+');
    let short = shorten(name);
    if name.is_empty() || !name.chars().all(good) {
        Err(Phrase::DocBadName.with("name", short).with("what", what))
    } else if name.len() > limits::NAME_MAX {
        Err(Phrase::DocLongName.with("name", short).with("most", limits::NAME_MAX as u64))
    } else {
        Ok(())
    }
}

/// Validates a location. Rejects a number or a `mon.` prefix, which would parse as a reference to a monitor.
pub fn check_location(location: &str) -> Result<(), Said> {
    if Number::parse(location).is_some() || strip_mon(location) != location {
        return Err(Phrase::DocMonAsLocation.with("name", shorten(location)));
    }
    check_word(location, Phrase::DocLocation)
}

pub fn release(node: &Node<'_>) -> Result<Release, DocError> {
    let number = node.as_number().and_then(Number::as_whole);
    let found = match (number, node.as_text()) {
        (Some(number), _) => Release::find(&number.to_string()),
        (None, word) => Release::find(word.unwrap_or_default()),
    };
    match (found, node.as_text()) {
        (Some(release), _) => Ok(release),
        (None, Some(word)) => Err(node.unknown(Phrase::DocRelease, word, RELEASES)),
        (None, None) => Err(node.expected(Phrase::DocReleaseSuch)),
    }
}

pub fn refuse_releases(doc: &Node<'_>) -> Result<(), DocError> {
    for list in ["monitors", "mon"].into_iter().filter_map(|list| doc.get(list)) {
        for item in list.items_or_one() {
            if let Some(release) = item.get("release") {
                return needs_modern(&release, Edition::Luminous);
            }
        }
    }
    Ok(())
}

/// Reads the `monitors` field, adds the monitors that are introduced elsewhere, and applies the overrides in `mon`.
pub fn monitors(doc: &Node<'_>, order: RankOrder) -> Result<Vec<MonSpec>, DocError> {
    let node = doc.need("monitors")?;
    let mut list = Vec::new();
    if node.is_list() {
        for (index, item) in node.items()?.enumerate() {
            if index as u64 >= limits::MONS_MAX {
                return Err(item.error(Phrase::DocManyMons.with("most", limits::MONS_MAX)));
            }
            let monitor = listed(&item, index)?;
            if list.iter().any(|other: &MonSpec| other.name == monitor.name) {
                return Err(item.error(Phrase::DocTwoNamed.with("name", monitor.name)));
            }
            list.push(monitor);
        }
        if list.is_empty() {
            return Err(node.error(Phrase::DocNoMons));
        }
    } else {
        let count = node.whole(Phrase::DocMonsOrList, 1, limits::MONS_MAX)?;
        list.extend((0..count as usize).map(MonSpec::nth));
    }
    newcomers(doc, &mut list)?;
    if let Some(extra) = doc.get("mon") {
        single_fields(&extra, &mut list, order)?;
    }
    own_maps(doc, &mut list, order)?;
    let mut addresses: Vec<_> = list.iter().map(|mon| (addr_key(&mon.addr), &mon.name)).collect();
    let all = addresses.clone();
    addresses.sort_by_cached_key(|one| all.iter().filter(|other| *other < one).count() as u64);
    if let Some(pair) = addresses.windows(2).find(|pair| pair[0].0 == pair[1].0) {
        let [one, other] = [pair[0].1, pair[1].1].map(String::as_str);
        return Err(doc.get("mon").unwrap_or(node).error(Phrase::DocSameAddress.with("one", one).with("other", other)));
    }
    Ok(list)
}

/// Adds the monitors outside the initial monmap: those introduced by `add`, `boot` or a per-monitor `monmap`.
fn newcomers(doc: &Node<'_>, list: &mut Vec<MonSpec>) -> Result<(), DocError> {
    each_action(doc, &mut |action| {
        let verb = action.get("do").and_then(|verb| verb.as_text());
        let mons = action.get("mon").filter(|_| verb.is_some_and(|verb| NAMING_ACTIONS.contains(&verb)));
        meet(mons, list)
    })?;
    for mons in ["monitors", "mon"].into_iter().filter_map(|mons| doc.get(mons)) {
        for of in mons.items_or_one() {
            if let Some(map) = of.get("monmap") {
                meet(of.get("mon"), list)?;
                meet(Some(map), list)?;
            }
        }
    }
    Ok(())
}

fn meet(mons: Option<Node<'_>>, list: &mut Vec<MonSpec>) -> Result<(), DocError> {
    for mon in mons.iter().flat_map(Node::items_or_one).filter(|mon| mon.as_text().is_some()) {
        let name = name(&mon)?;
        if list.iter().any(|other| other.name == name) {
            continue;
        }
        if list.len() as u64 >= limits::MONS_MAX {
            return Err(mon.error(Phrase::DocManyWith.with("name", name).with("most", limits::MONS_MAX)));
        }
        list.push(MonSpec { name, seat: false, ..MonSpec::nth(list.len()) });
    }
    Ok(())
}

fn listed(node: &Node<'_>, index: usize) -> Result<MonSpec, DocError> {
    let mut monitor = MonSpec::nth(index);
    if node.as_text().is_some() {
        monitor.name = name(node)?;
        return Ok(monitor);
    }
    if node.as_number().is_some() {
        return Err(node.error(Phrase::DocNumberAsName));
    }
    node.only(Phrase::DocMonField, &with_field("name"))?;
    monitor.name = name(&node.need("name")?)?;
    fields(node, &mut monitor)?;
    Ok(monitor)
}

fn name(node: &Node<'_>) -> Result<String, DocError> {
    let name = strip_mon(node.text()?);
    check_name(name).map_err(|said| node.error(said))?;
    Ok(name.to_owned())
}

fn with_field(first: &'static str) -> Vec<&'static str> {
    std::iter::once(first).chain(MON_FIELDS.iter().copied()).collect()
}

fn fields(node: &Node<'_>, monitor: &mut MonSpec) -> Result<(), DocError> {
    if let Some(addr) = node.get("addr") {
        let text = addr.text()?;
        if addr_key(text).1 == u128::MAX || text.contains('/') {
            return Err(addr.expected(Phrase::DocAddress));
        }
        text.clone_into(&mut monitor.addr);
    }
    for (name, what, value) in [
        ("epoch", Phrase::DocStoredEpoch, &mut monitor.epoch),
        ("monmap_epoch", Phrase::DocMonmapEpoch, &mut monitor.monmap_epoch),
    ] {
        if let Some(field) = node.get(name) {
            *value = Some(field.whole(what, 0, limits::EPOCH_MAX)? as u32);
        }
    }
    for (name, what, value) in
        [("fsid", Phrase::DocFsid, &mut monitor.fsid), ("public_addr", Phrase::DocAddress, &mut monitor.public_addr)]
    {
        if let Some(field) = node.get(name) {
            *value = Some(text(&field, what, limits::NAME_MAX)?);
        }
    }
    if let Some(capable) = node.get("capable") {
        monitor.capable = capable.bool()?;
    }
    if let Some(starts) = node.get("starts") {
        monitor.starts = Starts::ALL[starts.word(Phrase::DocStarts, &Starts::NAMES)?];
    }
    if let Some(joined) = node.get("joined") {
        monitor.joined = Some(joined.bool()?);
    }
    if let Some(last) = node.get("last_committed") {
        monitor.last_committed = Some(last.whole(Phrase::DocPaxosVersion, 0, limits::VERSION_MAX)?);
    }
    if let Some(names) = node.get("features") {
        monitor.features = features(&names)?.or(monitor.features);
    }
    if let Some(names) = node.get("required_features") {
        monitor.required_features = features(&names)?.or(monitor.required_features);
    }
    if let Some(location) = node.get("location").filter(|field| !is_empty(field)) {
        let Some(text) = location.as_text() else {
            return Err(location.expected(Phrase::DocNumberAsLocation));
        };
        check_location(text).map_err(|said| location.error(said))?;
        monitor.location = Some(text.to_owned());
    }
    for (name, what, value) in
        [("priority", Phrase::DocPriority, &mut monitor.priority), ("weight", Phrase::DocWeight, &mut monitor.weight)]
    {
        if let Some(field) = node.get(name) {
            *value = field.whole(what, 0, u64::from(u16::MAX))? as u16;
        }
    }
    if let Some(state) = node.get("state") {
        monitor.state = Some(State::ALL[state.word(Phrase::DocState, &State::NAMES)?]);
    }
    if let Some(node) = node.get("release") {
        monitor.release = Some(release(&node)?);
    }
    Ok(())
}

/// Reads a list of feature names. Returns `None` if the list is empty, which leaves the features unspecified.
fn features(node: &Node<'_>) -> Result<Option<Features>, DocError> {
    if is_empty(node) {
        return Ok(None);
    }
    let known: Vec<&str> = FEATURES.iter().map(|feature| feature.name).chain([NO_FEATURES]).collect();
    let mut all = Features::NONE;
    for name in node.items_or_one() {
        if let Some(feature) = FEATURES.get(name.word(Phrase::DocFeature, &known)?) {
            all = all.or(feature.bit);
        }
    }
    Ok(Some(all))
}

/// Reads the per-monitor monmaps. They are read last, because they can refer to any monitor.
fn own_maps(doc: &Node<'_>, list: &mut [MonSpec], order: RankOrder) -> Result<(), DocError> {
    let by_rank = rank_order(list, order);
    let mut found: Vec<(MonId, Vec<MonId>)> = Vec::new();
    let mons = Mons::new(list, &by_rank);
    let mut read = |of: MonId, node: &Node<'_>| {
        for name in ["seed_map", "monmap"] {
            if let Some(map) = node.get(name)
                && !is_empty(&map)
            {
                found.push((of, mons.mons(&map)?));
            }
        }
        Ok(())
    };
    if let Some(listed) = doc.get("monitors").filter(Node::is_list) {
        for (place, node) in listed.items()?.enumerate() {
            read(MonId(place as u8), &node)?;
        }
    }
    if let Some(extra) = doc.get("mon") {
        for node in extra.items()? {
            read(mons.mon(&node.need("mon")?)?, &node)?;
        }
    }
    for (of, map) in found {
        list[of.index()].own_map = map;
    }
    Ok(())
}

/// Applies the per-monitor fields of `mon` lines. Entries with an address are applied first, because addresses
/// determine the ranks that the other entries refer to.
fn single_fields(extra: &Node<'_>, list: &mut [MonSpec], order: RankOrder) -> Result<(), DocError> {
    let in_place: Vec<MonId> = (0..list.len()).map(|place| MonId(place as u8)).collect();
    for with_addr in [true, false] {
        let by_rank = if with_addr { in_place.clone() } else { rank_order(list, order) };
        for item in extra.items()? {
            item.only(Phrase::DocMonField, &with_field("mon"))?;
            if item.get("addr").is_some() == with_addr {
                let id = Mons::new(list, &by_rank).mon(&item.need("mon")?)?;
                fields(&item, &mut list[id.index()])?;
            }
        }
    }
    let by_rank = rank_order(list, order);
    for item in extra.items()? {
        let mon = item.need("mon")?;
        if item.get("addr").is_some() && mon.as_number().is_some() {
            let meant = Mons::new(list, &in_place).mon(&mon)?;
            if by_rank[meant.index()] != meant {
                let name = list[meant.index()].name.as_str();
                return Err(mon.error(Phrase::DocOtherRank.with("name", name)));
            }
        }
    }
    Ok(())
}
