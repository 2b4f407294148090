//! Reads the monitors of a document, and resolves references to them.

use super::{for_each_action, is_empty_value, read_text, require_modern};
use crate::mon::release::feature::{FEATURES, RELEASES};
use crate::mon::{Features, MonId, Rank, Release, State};
use crate::scenario::format::keywords::{MON_FIELDS, MON_INTRODUCING_ACTIONS, NO_FEATURES, strip_mon_prefix};
use crate::scenario::syntax::{DocError, Node, Number, Value, shorten};
use crate::scenario::{Edition, MonSpec, RankOrder, Starts, addr_key, limits, rank_order};
use crate::text::{Phrase, Said};

/// Resolves monitor names and initial ranks to ids.
pub struct MonResolver<'a> {
    specs: &'a [MonSpec],
    mons_by_rank: &'a [MonId],
}

impl<'a> MonResolver<'a> {
    pub const fn new(specs: &'a [MonSpec], mons_by_rank: &'a [MonId]) -> Self {
        Self { specs, mons_by_rank }
    }

    fn names(&self) -> Vec<&'a str> {
        self.specs.iter().map(|mon| mon.name.as_str()).collect()
    }

    /// Resolves a number as an initial rank, or a string as a name.
    pub fn resolve(&self, node: &Node<'_>) -> Result<MonId, DocError> {
        if let Some(number) = node.as_number() {
            let rank = number.as_whole().and_then(|n| usize::try_from(n).ok());
            return rank.and_then(|rank| self.mons_by_rank.get(rank).copied()).ok_or_else(|| {
                let max_rank = self.mons_by_rank.len().saturating_sub(1);
                node.error(Phrase::DocNoRank.with("found", node.value.describe()).with("highest", max_rank as u64))
            });
        }
        let Some(name) = node.as_text() else {
            return Err(node.mismatch_error(Phrase::DocMon));
        };
        let name = strip_mon_prefix(name);
        let index = self.specs.iter().position(|mon| mon.name == name);
        index
            .map(|index| MonId(index as u8))
            .ok_or_else(|| node.unknown_word_error(Phrase::DocMonHere, name, &self.names()))
    }

    pub fn rank(&self, id: MonId) -> Rank {
        Rank(self.mons_by_rank.iter().position(|other| *other == id).unwrap_or(id.index()) as u8)
    }

    /// Resolves a list of monitors and locations to sorted ids. A location selects all of its monitors.
    pub fn resolve_mons_or_locations(&self, node: &Node<'_>) -> Result<Vec<MonId>, DocError> {
        let mut selected_by_id = vec![false; self.specs.len()];
        for item in node.items_or_self() {
            let is_at_location = |mon: &MonSpec| mon.location.is_some() && mon.location.as_deref() == item.as_text();
            if self.specs.iter().any(is_at_location) {
                for (is_selected, mon) in selected_by_id.iter_mut().zip(self.specs) {
                    *is_selected |= is_at_location(mon);
                }
            } else {
                let has_name = |mon: &MonSpec| item.as_text().map(strip_mon_prefix) == Some(mon.name.as_str());
                if let Some(word) = item.as_text().filter(|_| !self.specs.iter().any(has_name)) {
                    let locations = self.specs.iter().filter_map(|mon| mon.location.as_deref());
                    let candidates: Vec<&str> = locations.chain(self.names()).collect();
                    return Err(item.unknown_word_error(Phrase::DocMonOrLocation, word, &candidates));
                }
                selected_by_id[self.resolve(&item)?.index()] = true;
            }
        }
        let ids = (0..self.specs.len()).map(|index| MonId(index as u8));
        Ok(ids.zip(selected_by_id).filter_map(|(id, is_selected)| is_selected.then_some(id)).collect())
    }

    /// Resolves a list of monitors, or names separated by commas or spaces, to a bit mask indexed by `MonId`.
    pub fn resolve_mask(&self, node: &Node<'_>) -> Result<u64, DocError> {
        let mut mask = 0;
        for item in node.items_or_self() {
            let Some(text) = item.as_text() else {
                mask |= 1 << self.resolve(&item)?.0;
                continue;
            };
            for name in text.split([',', ' ']).map(strip_mon_prefix).filter(|name| !name.is_empty()) {
                let index = self.specs.iter().position(|mon| mon.name == name);
                let Some(index) = index else {
                    return Err(item.unknown_word_error(Phrase::DocMonHere, name, &self.names()));
                };
                mask |= 1 << index;
            }
        }
        Ok(mask)
    }

    pub fn resolve_list(&self, node: &Node<'_>) -> Result<Vec<MonId>, DocError> {
        let ids: Vec<MonId> = node.items_or_self().map(|mon| self.resolve(&mon)).collect::<Result<_, _>>()?;
        if ids.is_empty() {
            return Err(node.mismatch_error(Phrase::DocSomeMon));
        }
        Ok(ids)
    }
}

/// Validates a monitor's name, given without the `mon.` prefix.
pub fn check_name(name: &str) -> Result<(), Said> {
    check_identifier(name, Phrase::DocMonName)
}

fn check_identifier(name: &str, label: Phrase) -> Result<(), Said> {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.' | '+');
    let truncated_name = shorten(name);
    if name.is_empty() || !name.chars().all(is_allowed) {
        Err(Phrase::DocBadName.with("name", truncated_name).with("what", label))
    } else if name.len() > limits::NAME_MAX {
        Err(Phrase::DocLongName.with("name", truncated_name).with("most", limits::NAME_MAX as u64))
    } else {
        Ok(())
    }
}

/// Validates a location. Rejects a number or a `mon.` prefix, which would parse as a reference to a monitor.
pub fn check_location(location: &str) -> Result<(), Said> {
    if Number::parse(location).is_some() || strip_mon_prefix(location) != location {
        return Err(Phrase::DocMonAsLocation.with("name", shorten(location)));
    }
    check_identifier(location, Phrase::DocLocation)
}

pub fn read_release(node: &Node<'_>) -> Result<Release, DocError> {
    let number = node.as_number().and_then(Number::as_whole);
    let release = match (number, node.as_text()) {
        (Some(number), _) => Release::find(&number.to_string()),
        (None, word) => Release::find(&word.unwrap_or_default().to_ascii_lowercase()),
    };
    match (release, node.as_text()) {
        (Some(release), _) => Ok(release),
        (None, Some(word)) => Err(node.unknown_word_error(Phrase::DocRelease, word, RELEASES)),
        (None, None) => Err(node.mismatch_error(Phrase::DocReleaseSuch)),
    }
}

/// Fails if any monitor has a `release` field, which only the modern edition supports.
pub fn reject_release_fields(doc: &Node<'_>) -> Result<(), DocError> {
    for list in ["monitors", "mon"].into_iter().filter_map(|list| doc.get(list)) {
        for item in list.items_or_self() {
            if let Some(release) = item.get("release") {
                return require_modern(&release, Edition::Luminous);
            }
        }
    }
    Ok(())
}

/// Reads the `monitors` field, adds the monitors that are introduced elsewhere, and applies the overrides in `mon`.
pub fn read_monitors(doc: &Node<'_>, order: RankOrder) -> Result<Vec<MonSpec>, DocError> {
    let node = doc.require_field("monitors")?;
    let mut specs = Vec::new();
    if node.is_list() {
        for (index, item) in node.items()?.enumerate() {
            if index as u64 >= limits::MONS_MAX {
                return Err(item.error(Phrase::DocManyMons.with("most", limits::MONS_MAX)));
            }
            let monitor = read_monitor(&item, index)?;
            if specs.iter().any(|other: &MonSpec| other.name == monitor.name) {
                return Err(item.error(Phrase::DocTwoNamed.with("name", monitor.name)));
            }
            specs.push(monitor);
        }
        if specs.is_empty() {
            return Err(node.error(Phrase::DocNoMons));
        }
    } else {
        let count = node.read_integer(Phrase::DocMonsOrList, 1, limits::MONS_MAX)?;
        specs.extend((0..count as usize).map(MonSpec::nth));
    }
    add_non_members(doc, &mut specs)?;
    if let Some(overrides) = doc.get("mon") {
        apply_overrides(&overrides, &mut specs, order)?;
    }
    read_per_monitor_monmaps(doc, &mut specs, order)?;
    check_addresses(&doc.get("mon").unwrap_or(node), &specs)?;
    Ok(specs)
}

/// Returns `specs` followed by the monitors that the statements in `value` introduce.
pub fn extend_monitors(value: &Value, specs: &[MonSpec]) -> Result<Vec<MonSpec>, DocError> {
    let (doc, mut specs) = (Node::root(value), specs.to_vec());
    add_non_members(&doc, &mut specs)?;
    check_addresses(&doc, &specs)?;
    Ok(specs)
}

fn check_addresses(node: &Node<'_>, specs: &[MonSpec]) -> Result<(), DocError> {
    let mut addresses: Vec<_> = specs.iter().map(|mon| (addr_key(&mon.addr), &mon.name)).collect();
    let unsorted_addresses = addresses.clone();
    addresses.sort_by_cached_key(|key| unsorted_addresses.iter().filter(|other| *other < key).count() as u64);
    if let Some(pair) = addresses.windows(2).find(|pair| pair[0].0 == pair[1].0) {
        let [first_name, second_name] = [pair[0].1, pair[1].1].map(String::as_str);
        return Err(node.error(Phrase::DocSameAddress.with("one", first_name).with("other", second_name)));
    }
    Ok(())
}

/// Adds the monitors outside the initial monmap: those introduced by `add`, `boot` or a per-monitor `monmap`.
fn add_non_members(doc: &Node<'_>, specs: &mut Vec<MonSpec>) -> Result<(), DocError> {
    for_each_action(doc, &mut |action| {
        let verb = action.get("do").and_then(|verb| verb.as_text());
        let mons = action.get("mon").filter(|_| verb.is_some_and(|verb| MON_INTRODUCING_ACTIONS.contains(&verb)));
        add_unknown_monitors(mons, specs)
    })?;
    for field in ["monitors", "mon"].into_iter().filter_map(|field| doc.get(field)) {
        for entry in field.items_or_self() {
            if let Some(map) = entry.get("monmap") {
                add_unknown_monitors(entry.get("mon"), specs)?;
                add_unknown_monitors(Some(map), specs)?;
            }
        }
    }
    Ok(())
}

fn add_unknown_monitors(mons: Option<Node<'_>>, specs: &mut Vec<MonSpec>) -> Result<(), DocError> {
    for mon in mons.iter().flat_map(Node::items_or_self).filter(|mon| mon.as_text().is_some()) {
        let name = read_name(&mon)?;
        if specs.iter().any(|other| other.name == name) {
            continue;
        }
        if specs.len() as u64 >= limits::MONS_MAX {
            return Err(mon.error(Phrase::DocManyWith.with("name", name).with("most", limits::MONS_MAX)));
        }
        specs.push(MonSpec { name, seat: false, ..MonSpec::nth(specs.len()) });
    }
    Ok(())
}

fn read_monitor(node: &Node<'_>, index: usize) -> Result<MonSpec, DocError> {
    let mut monitor = MonSpec::nth(index);
    if node.as_text().is_some() {
        monitor.name = read_name(node)?;
        return Ok(monitor);
    }
    if node.as_number().is_some() {
        return Err(node.error(Phrase::DocNumberAsName));
    }
    node.check_fields(Phrase::DocMonField, &allowed_fields("name"))?;
    monitor.name = read_name(&node.require_field("name")?)?;
    read_monitor_fields(node, &mut monitor)?;
    Ok(monitor)
}

fn read_name(node: &Node<'_>) -> Result<String, DocError> {
    let name = strip_mon_prefix(node.text()?);
    check_name(name).map_err(|message| node.error(message))?;
    Ok(name.to_owned())
}

fn allowed_fields(identifying_field: &'static str) -> Vec<&'static str> {
    std::iter::once(identifying_field).chain(MON_FIELDS.iter().copied()).collect()
}

fn read_monitor_fields(node: &Node<'_>, monitor: &mut MonSpec) -> Result<(), DocError> {
    if let Some(addr) = node.get("addr") {
        let text = addr.text()?;
        if addr_key(text).1 == u128::MAX || text.contains('/') {
            return Err(addr.mismatch_error(Phrase::DocAddress));
        }
        text.clone_into(&mut monitor.addr);
    }
    for (name, label, value) in [
        ("epoch", Phrase::DocStoredEpoch, &mut monitor.epoch),
        ("monmap_epoch", Phrase::DocMonmapEpoch, &mut monitor.monmap_epoch),
    ] {
        if let Some(field) = node.get(name) {
            *value = Some(field.read_integer(label, 0, limits::EPOCH_MAX)? as u32);
        }
    }
    for (name, label, value) in
        [("fsid", Phrase::DocFsid, &mut monitor.fsid), ("public_addr", Phrase::DocAddress, &mut monitor.public_addr)]
    {
        if let Some(field) = node.get(name) {
            *value = Some(read_text(&field, label, limits::NAME_MAX)?);
        }
    }
    if let Some(capable_node) = node.get("capable") {
        monitor.capable = capable_node.bool()?;
    }
    if let Some(starts) = node.get("starts") {
        monitor.starts = Starts::ALL[starts.choice_index(Phrase::DocStarts, &Starts::NAMES)?];
    }
    if let Some(joined_node) = node.get("joined") {
        monitor.joined = Some(joined_node.bool()?);
    }
    if let Some(last_committed) = node.get("last_committed") {
        monitor.last_committed = Some(last_committed.read_integer(Phrase::DocPaxosVersion, 0, limits::VERSION_MAX)?);
    }
    if let Some(names) = node.get("features") {
        monitor.features = read_features(&names)?.or(monitor.features);
    }
    if let Some(names) = node.get("required_features") {
        monitor.required_features = read_features(&names)?.or(monitor.required_features);
    }
    if let Some(location) = node.get("location").filter(|field| !is_empty_value(field)) {
        let Some(text) = location.as_text() else {
            return Err(location.mismatch_error(Phrase::DocNumberAsLocation));
        };
        check_location(text).map_err(|message| location.error(message))?;
        monitor.location = Some(text.to_owned());
    }
    for (name, label, value) in
        [("priority", Phrase::DocPriority, &mut monitor.priority), ("weight", Phrase::DocWeight, &mut monitor.weight)]
    {
        if let Some(field) = node.get(name) {
            *value = field.read_integer(label, 0, u64::from(u16::MAX))? as u16;
        }
    }
    if let Some(state) = node.get("state") {
        monitor.state = Some(State::ALL[state.choice_index(Phrase::DocState, &State::NAMES)?]);
    }
    if let Some(node) = node.get("release") {
        monitor.release = Some(read_release(&node)?);
    }
    Ok(())
}

/// Reads a list of feature names. Returns `None` if the list is empty, which leaves the features unspecified.
fn read_features(node: &Node<'_>) -> Result<Option<Features>, DocError> {
    if is_empty_value(node) {
        return Ok(None);
    }
    let known_names: Vec<&str> = FEATURES.iter().map(|feature| feature.name).chain([NO_FEATURES]).collect();
    let mut features = Features::NONE;
    for name in node.items_or_self() {
        if let Some(feature) = FEATURES.get(name.choice_index(Phrase::DocFeature, &known_names)?) {
            features = features.or(feature.bit);
        }
    }
    Ok(Some(features))
}

/// Reads the per-monitor monmaps. They are read last, because they can refer to any monitor.
fn read_per_monitor_monmaps(doc: &Node<'_>, specs: &mut [MonSpec], order: RankOrder) -> Result<(), DocError> {
    let mons_by_rank = rank_order(specs, order);
    let mut maps: Vec<(MonId, Vec<MonId>)> = Vec::new();
    let mons = MonResolver::new(specs, &mons_by_rank);
    let mut read_map = |owner: MonId, node: &Node<'_>| {
        for name in ["seed_map", "monmap"] {
            if let Some(map) = node.get(name)
                && !is_empty_value(&map)
            {
                maps.push((owner, mons.resolve_list(&map)?));
            }
        }
        Ok(())
    };
    if let Some(entries) = doc.get("monitors").filter(Node::is_list) {
        for (index, node) in entries.items()?.enumerate() {
            read_map(MonId(index as u8), &node)?;
        }
    }
    if let Some(overrides) = doc.get("mon") {
        for node in overrides.items()? {
            read_map(mons.resolve(&node.require_field("mon")?)?, &node)?;
        }
    }
    for (owner, map) in maps {
        specs[owner.index()].own_map = map;
    }
    Ok(())
}

/// Applies the per-monitor fields of `mon` lines. Entries with an address are applied first, because addresses
/// determine the ranks that the other entries refer to.
fn apply_overrides(overrides: &Node<'_>, specs: &mut [MonSpec], order: RankOrder) -> Result<(), DocError> {
    let mons_in_list_order: Vec<MonId> = (0..specs.len()).map(|index| MonId(index as u8)).collect();
    for is_address_pass in [true, false] {
        let mons_by_rank = if is_address_pass { mons_in_list_order.clone() } else { rank_order(specs, order) };
        for item in overrides.items()? {
            item.check_fields(Phrase::DocMonField, &allowed_fields("mon"))?;
            if item.get("addr").is_some() == is_address_pass {
                let id = MonResolver::new(specs, &mons_by_rank).resolve(&item.require_field("mon")?)?;
                read_monitor_fields(&item, &mut specs[id.index()])?;
            }
        }
    }
    // Reject an entry that identifies a monitor by rank if the new addresses give that monitor another rank.
    let mons_by_rank = rank_order(specs, order);
    for item in overrides.items()? {
        let mon_node = item.require_field("mon")?;
        if item.get("addr").is_some() && mon_node.as_number().is_some() {
            let id = MonResolver::new(specs, &mons_in_list_order).resolve(&mon_node)?;
            if mons_by_rank[id.index()] != id {
                let name = specs[id.index()].name.as_str();
                return Err(mon_node.error(Phrase::DocOtherRank.with("name", name)));
            }
        }
    }
    Ok(())
}
