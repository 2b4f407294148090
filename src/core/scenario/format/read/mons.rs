//! Reads the monitors of a document, and resolves references to them.

use super::{for_each_action, get_non_empty, is_empty_value, read_text};
use crate::mon::release::feature::{FEATURES, RELEASES};
use crate::mon::{Features, MonId, Rank, Release, State};
use crate::scenario::format::keywords::{MON_FIELDS, MON_INTRODUCING_ACTIONS, NO_FEATURES, strip_mon_prefix};
use crate::scenario::syntax::{DocError, Node, Number, Value, shorten};
use crate::scenario::{RankOrder, addr_key, limits, rank_order};
use crate::sim::{MonSpec, Starts};
use crate::text::{LocalizedText, Phrase, phrase};

/// Resolves monitor names and initial ranks to ids.
pub struct MonResolver<'a> {
    specs: &'a [MonSpec],
    mons_by_rank: &'a [MonId],
}

impl<'a> MonResolver<'a> {
    pub(crate) const fn new(specs: &'a [MonSpec], mons_by_rank: &'a [MonId]) -> Self {
        Self { specs, mons_by_rank }
    }

    fn ids(&self) -> impl Iterator<Item = MonId> {
        (0..self.specs.len()).map(|index| MonId(index as u8))
    }

    fn names(&self) -> Vec<&'a str> {
        self.specs.iter().map(|mon| mon.name.as_str()).collect()
    }

    /// Resolves a number as an initial rank, or a string as a name.
    pub(crate) fn resolve(&self, node: &Node<'_>) -> Result<MonId, DocError> {
        if let Some(number) = node.as_number() {
            return self.resolve_rank(node, number);
        }
        let Some(name) = node.as_text() else {
            return Err(node.mismatch_error(phrase::DocMon));
        };
        self.resolve_name(node, strip_mon_prefix(name))
    }

    fn resolve_rank(&self, node: &Node<'_>, number: Number) -> Result<MonId, DocError> {
        if let Some(rank) = number.as_whole().and_then(|n| usize::try_from(n).ok())
            && let Some(id) = self.mons_by_rank.get(rank)
        {
            return Ok(*id);
        }
        let max_rank = self.mons_by_rank.len().saturating_sub(1);
        Err(node.error(phrase::DocNoRank.with("found", node.value.describe()).with("highest", max_rank as u64)))
    }

    fn resolve_name(&self, node: &Node<'_>, name: &str) -> Result<MonId, DocError> {
        self.find_by_name(name).ok_or_else(|| node.unknown_word_error(phrase::DocMonHere, name, &self.names()))
    }

    fn find_by_name(&self, name: &str) -> Option<MonId> {
        self.specs.iter().position(|mon| mon.name == name).map(|index| MonId(index as u8))
    }

    pub(crate) fn rank(&self, id: MonId) -> Rank {
        Rank(self.mons_by_rank.iter().position(|other| *other == id).unwrap_or(id.index()) as u8)
    }

    /// Resolves a list of monitors and locations to sorted ids. A location selects all of its monitors.
    pub(crate) fn resolve_mons_or_locations(&self, node: &Node<'_>) -> Result<Vec<MonId>, DocError> {
        let mut selected = Vec::new();
        for item in node.items_or_self() {
            selected.extend(self.resolve_mon_or_location(&item)?);
        }
        Ok(self.ids().filter(|id| selected.contains(id)).collect())
    }

    fn resolve_mon_or_location(&self, node: &Node<'_>) -> Result<Vec<MonId>, DocError> {
        let Some(word) = node.as_text() else {
            return Ok(vec![self.resolve(node)?]);
        };

        let mons_at_location: Vec<MonId> =
            self.ids().filter(|id| self.specs[id.index()].location.as_deref() == Some(word)).collect();
        if !mons_at_location.is_empty() {
            return Ok(mons_at_location);
        }
        if let Some(id) = self.find_by_name(strip_mon_prefix(word)) {
            return Ok(vec![id]);
        }

        let locations = self.specs.iter().filter_map(|mon| mon.location.as_deref());
        let candidates: Vec<&str> = locations.chain(self.names()).collect();
        Err(node.unknown_word_error(phrase::DocMonOrLocation, word, &candidates))
    }

    /// Resolves a list of monitors, or names separated by commas or spaces, to a bit mask indexed by `MonId`.
    pub(crate) fn resolve_mask(&self, node: &Node<'_>) -> Result<u64, DocError> {
        let mut mask = 0;
        for item in node.items_or_self() {
            let Some(text) = item.as_text() else {
                mask |= 1 << self.resolve(&item)?.index();
                continue;
            };
            for name in text.split([',', ' ']).map(strip_mon_prefix).filter(|name| !name.is_empty()) {
                mask |= 1 << self.resolve_name(&item, name)?.index();
            }
        }
        Ok(mask)
    }

    pub(crate) fn resolve_list(&self, node: &Node<'_>) -> Result<Vec<MonId>, DocError> {
        let ids: Vec<MonId> = node.items_or_self().map(|mon| self.resolve(&mon)).collect::<Result<_, _>>()?;
        if ids.is_empty() {
            return Err(node.mismatch_error(phrase::DocSomeMon));
        }
        Ok(ids)
    }
}

/// Validates a monitor's name, given without the `mon.` prefix.
pub fn check_name(name: &str) -> Result<(), LocalizedText> {
    check_identifier(name, phrase::DocMonName)
}

fn check_identifier(name: &str, label: Phrase) -> Result<(), LocalizedText> {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.' | '+');
    let truncated_name = shorten(name);
    if name.is_empty() || !name.chars().all(is_allowed) {
        Err(phrase::DocBadName.with("name", truncated_name).with("what", label))
    } else if name.len() > limits::NAME_MAX {
        Err(phrase::DocLongName.with("name", truncated_name).with("most", limits::NAME_MAX as u64))
    } else {
        Ok(())
    }
}

/// Validates a location. Rejects a number or a `mon.` prefix, which would parse as a reference to a monitor.
pub fn check_location(location: &str) -> Result<(), LocalizedText> {
    if Number::parse(location).is_some() || strip_mon_prefix(location) != location {
        return Err(phrase::DocMonAsLocation.with("name", shorten(location)));
    }
    check_identifier(location, phrase::DocLocation)
}

pub(crate) fn read_release(node: &Node<'_>) -> Result<Release, DocError> {
    if let Some(word) = node.as_text() {
        let release = Release::find(&word.to_ascii_lowercase());
        return release.ok_or_else(|| node.unknown_word_error(phrase::DocRelease, word, RELEASES));
    }
    let number = node.as_number().and_then(Number::as_whole);
    let release = number.and_then(|number| Release::find(&number.to_string()));
    release.ok_or_else(|| node.mismatch_error(phrase::DocReleaseSuch))
}

/// Fails if any monitor has a `release` field, which only the modern edition supports.
pub(crate) fn reject_release_fields(doc: &Node<'_>) -> Result<(), DocError> {
    for list in ["monitors", "mon"].into_iter().filter_map(|list| doc.get(list)) {
        for item in list.items_or_self() {
            if let Some(release) = item.get("release") {
                return Err(release.error(phrase::DocNeedsModern));
            }
        }
    }
    Ok(())
}

/// Reads the `monitors` field, adds the monitors that are introduced elsewhere, and applies the overrides in `mon`.
pub(crate) fn read_monitors(doc: &Node<'_>, order: RankOrder) -> Result<Vec<MonSpec>, DocError> {
    let node = doc.require_field("monitors")?;
    let mut specs = read_members(&node)?;
    add_non_members(doc, &mut specs)?;
    if let Some(overrides) = doc.get("mon") {
        apply_overrides(&overrides, &mut specs, order)?;
    }
    read_per_monitor_monmaps(doc, &mut specs, order)?;
    check_addresses(&doc.get("mon").unwrap_or(node), &specs)?;
    Ok(specs)
}

/// Reads the members of the initial monmap, which are given as a count or as a list.
fn read_members(node: &Node<'_>) -> Result<Vec<MonSpec>, DocError> {
    if !node.is_list() {
        let count = node.read_integer(phrase::DocMonsOrList, 1, limits::MONS_MAX)?;
        return Ok((0..count as usize).map(MonSpec::nth).collect());
    }

    let mut specs: Vec<MonSpec> = Vec::new();
    for (index, item) in node.items()?.enumerate() {
        if index as u64 >= limits::MONS_MAX {
            return Err(item.error(phrase::DocManyMons.with("most", limits::MONS_MAX)));
        }
        let monitor = read_monitor(&item, index)?;
        if specs.iter().any(|other| other.name == monitor.name) {
            return Err(item.error(phrase::DocTwoNamed.with("name", monitor.name)));
        }
        specs.push(monitor);
    }
    if specs.is_empty() {
        return Err(node.error(phrase::DocNoMons));
    }
    Ok(specs)
}

/// Returns `specs` followed by the monitors that the statements in `value` introduce.
pub fn extend_monitors(value: &Value, specs: &[MonSpec]) -> Result<Vec<MonSpec>, DocError> {
    let doc = Node::root(value);
    let mut specs = specs.to_vec();
    add_non_members(&doc, &mut specs)?;
    check_addresses(&doc, &specs)?;
    Ok(specs)
}

/// Checks that no two monitors have the same address. Reports the error at `node`.
fn check_addresses(node: &Node<'_>, specs: &[MonSpec]) -> Result<(), DocError> {
    let mut addresses: Vec<_> = specs.iter().map(|mon| (addr_key(&mon.addr), mon.name.as_str())).collect();
    // Sort by address, then by name. An entry's key is the number of entries that precede it in that order, because all
    // sorts with a `u64` key share one routine in the wasm.
    let unsorted_addresses = addresses.clone();
    addresses.sort_by_cached_key(|entry| unsorted_addresses.iter().filter(|other| *other < entry).count() as u64);

    for [(address, name), (next_address, next_name)] in addresses.array_windows() {
        if address == next_address {
            return Err(node.error(phrase::DocSameAddress.with("one", *name).with("other", *next_name)));
        }
    }
    Ok(())
}

/// Adds the monitors outside the initial monmap: those introduced by `add`, `boot` or a per-monitor `monmap`.
fn add_non_members(doc: &Node<'_>, specs: &mut Vec<MonSpec>) -> Result<(), DocError> {
    for_each_action(doc, &mut |action| {
        if let Some(action_name) = action.get("do").and_then(|name| name.as_text())
            && MON_INTRODUCING_ACTIONS.contains(&action_name)
        {
            add_unknown_monitors(action.get("mon"), specs)?;
        }
        Ok(())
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

/// Adds each monitor that `mons` names and `specs` lacks. Skips ranks, which can only refer to known monitors.
fn add_unknown_monitors(mons: Option<Node<'_>>, specs: &mut Vec<MonSpec>) -> Result<(), DocError> {
    for mon in mons.iter().flat_map(Node::items_or_self).filter(|mon| mon.as_text().is_some()) {
        let name = read_name(&mon)?;
        if specs.iter().any(|other| other.name == name) {
            continue;
        }
        if specs.len() as u64 >= limits::MONS_MAX {
            return Err(mon.error(phrase::DocManyWith.with("name", name).with("most", limits::MONS_MAX)));
        }
        specs.push(MonSpec { name, is_member: false, ..MonSpec::nth(specs.len()) });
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
        return Err(node.error(phrase::DocNumberAsName));
    }

    node.check_fields(phrase::DocMonField, &allowed_fields("name"))?;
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
        monitor.addr = read_address(&addr)?;
    }
    if let Some(epoch) = node.get("epoch") {
        monitor.epoch = Some(epoch.read_integer(phrase::DocStoredEpoch, 0, limits::EPOCH_MAX)? as u32);
    }
    if let Some(epoch) = node.get("monmap_epoch") {
        monitor.monmap_epoch = Some(epoch.read_integer(phrase::DocMonmapEpoch, 0, limits::EPOCH_MAX)? as u32);
    }
    if let Some(fsid) = node.get("fsid") {
        monitor.fsid = Some(read_text(&fsid, phrase::DocFsid, limits::NAME_MAX)?);
    }
    if let Some(addr) = node.get("public_addr") {
        monitor.public_addr = Some(read_text(&addr, phrase::DocAddress, limits::NAME_MAX)?);
    }
    if let Some(capable_node) = node.get("capable") {
        monitor.capable = capable_node.bool()?;
    }
    if let Some(starts) = node.get("starts") {
        monitor.starts = Starts::ALL[starts.choice_index(phrase::DocStarts, &Starts::NAMES)?];
    }
    if let Some(joined_node) = node.get("joined") {
        monitor.joined = Some(joined_node.bool()?);
    }
    if let Some(last_committed) = node.get("last_committed") {
        monitor.last_committed = Some(last_committed.read_integer(phrase::DocPaxosVersion, 0, limits::VERSION_MAX)?);
    }
    if let Some(names) = node.get("features") {
        monitor.features = read_features(&names)?.or(monitor.features);
    }
    if let Some(names) = node.get("required_features") {
        monitor.required_features = read_features(&names)?.or(monitor.required_features);
    }
    if let Some(location) = get_non_empty(node, "location") {
        monitor.location = Some(read_location(&location)?);
    }
    if let Some(priority) = node.get("priority") {
        monitor.priority = priority.read_integer(phrase::DocPriority, 0, u16::MAX.into())? as u16;
    }
    if let Some(weight) = node.get("weight") {
        monitor.weight = weight.read_integer(phrase::DocWeight, 0, u16::MAX.into())? as u16;
    }
    if let Some(state) = node.get("state") {
        monitor.state = Some(State::ALL[state.choice_index(phrase::DocState, &State::NAMES)?]);
    }
    if let Some(release) = node.get("release") {
        monitor.release = Some(read_release(&release)?);
    }
    Ok(())
}

fn read_address(node: &Node<'_>) -> Result<String, DocError> {
    let text = node.text()?;
    // `addr_key` gives an invalid address the highest IP. It ignores a nonce such as `/0`, which is not allowed here.
    let (_, ip, ..) = addr_key(text);
    if ip == u128::MAX || text.contains('/') {
        return Err(node.mismatch_error(phrase::DocAddress));
    }
    Ok(text.to_owned())
}

fn read_location(node: &Node<'_>) -> Result<String, DocError> {
    let Some(text) = node.as_text() else {
        return Err(node.mismatch_error(phrase::DocNumberAsLocation));
    };
    check_location(text).map_err(|message| node.error(message))?;
    Ok(text.to_owned())
}

/// Reads a list of feature names. Returns `None` if the list is empty, which leaves the features unspecified.
fn read_features(node: &Node<'_>) -> Result<Option<Features>, DocError> {
    if is_empty_value(node) {
        return Ok(None);
    }

    let known_names: Vec<&str> = FEATURES.iter().map(|feature| feature.name).chain([NO_FEATURES]).collect();
    let mut features = Features::NONE;
    for name in node.items_or_self() {
        let index = name.choice_index(phrase::DocFeature, &known_names)?;
        // The index of `NO_FEATURES` is past the end of `FEATURES`.
        if let Some(feature) = FEATURES.get(index) {
            features = features.or(feature.bit);
        }
    }
    Ok(Some(features))
}

/// Reads the per-monitor monmaps. They are read last, because they can refer to any monitor.
fn read_per_monitor_monmaps(doc: &Node<'_>, specs: &mut [MonSpec], order: RankOrder) -> Result<(), DocError> {
    let mons_by_rank = rank_order(specs, order);
    let mons = MonResolver::new(specs, &mons_by_rank);

    let mut maps: Vec<(MonId, Vec<MonId>)> = Vec::new();
    let mut read_map = |owner: MonId, node: &Node<'_>| {
        for name in ["seed_map", "monmap"] {
            if let Some(map) = get_non_empty(node, name) {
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
            let owner = mons.resolve(&node.require_field("mon")?)?;
            read_map(owner, &node)?;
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
    // The ranks are not known yet, so a number means a position in the list of monitors.
    let mons_in_list_order: Vec<MonId> = (0..specs.len()).map(|index| MonId(index as u8)).collect();
    for entry in overrides.items()? {
        entry.check_fields(phrase::DocMonField, &allowed_fields("mon"))?;
        if entry.get("addr").is_some() {
            apply_override(&entry, specs, &mons_in_list_order)?;
        }
    }

    let mons_by_rank = rank_order(specs, order);
    for entry in overrides.items()? {
        if entry.get("addr").is_none() {
            apply_override(&entry, specs, &mons_by_rank)?;
        }
    }

    // Reject an entry that identifies a monitor by rank if the new addresses give that monitor another rank.
    for entry in overrides.items()? {
        let mon_node = entry.require_field("mon")?;
        if entry.get("addr").is_some() && mon_node.as_number().is_some() {
            let id = MonResolver::new(specs, &mons_in_list_order).resolve(&mon_node)?;
            if mons_by_rank[id.index()] != id {
                let name = specs[id.index()].name.as_str();
                return Err(mon_node.error(phrase::DocOtherRank.with("name", name)));
            }
        }
    }
    Ok(())
}

fn apply_override(entry: &Node<'_>, specs: &mut [MonSpec], mons_by_rank: &[MonId]) -> Result<(), DocError> {
    let id = MonResolver::new(specs, mons_by_rank).resolve(&entry.require_field("mon")?)?;
    read_monitor_fields(entry, &mut specs[id.index()])
}
