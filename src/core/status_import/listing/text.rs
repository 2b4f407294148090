//! Parses the text format of `ceph mon dump`.

use super::{CrushLocation, Listing, Member, strategy_from_number};
use crate::mon::Edition;
use crate::text::{LocalizedText, phrase};

/// The result of parsing a dump, or `None` if the text lists no monitors.
type DumpResult = Option<Result<Listing, LocalizedText>>;

/// Parses one dump: its header, and monitor lines such as `0: 10.0.0.1:6789/0 mon.a`.
pub(crate) fn parse_dump(text: &str) -> DumpResult {
    let mut listing = Listing { command: "ceph mon dump", ..Listing::default() };
    let mut strategy_error = None;
    for line in text.lines() {
        let line = line.trim();
        let value_after = |key: &str| line.strip_prefix(key)?.trim_start_matches(':').trim().split(' ').next();
        if let Some((rank, member)) = parse_member_line(line, &mut listing) {
            if rank != listing.mons.len() {
                let message = phrase::PrintedRankOrder.with("expected", listing.mons.len() as u64);
                return Some(Err(message.with("found", rank as u64)));
            }
            listing.mons.push(member);
        } else if listing.monmap_epoch.is_none()
            && let Some(word) = value_after("epoch ")
        {
            // Keep only the first epoch and fsid, because later ones belong to the output of another command.
            listing.monmap_epoch = listing.parse_number("epoch", word);
        } else if let Some(word) = value_after("election_strategy") {
            listing.edition = Edition::Modern;
            match listing.parse_number("election_strategy", word).map(strategy_from_number) {
                Some(Ok(strategy)) => listing.strategy = strategy,
                Some(Err(message)) => strategy_error = Some(message),
                None => {}
            }
        } else if let Some(names) = line.strip_prefix("disallowed_leaders ") {
            names.clone_into(&mut listing.disallowed_leaders);
        } else if let Some(word) = value_after("stretch_mode_enabled ") {
            listing.is_stretch_mode = listing.parse_number("stretch_mode_enabled", word) == Some(1);
        } else if let Some(name) = value_after("tiebreaker_mon ") {
            name.clone_into(&mut listing.tiebreaker);
        } else if let Some(names) = line.strip_prefix("stretch_marked_down_mons ") {
            names.clone_into(&mut listing.marked_down_mons);
        } else if let Some(word) = value_after("min_mon_release ") {
            listing.min_release = listing.parse_number("min_mon_release", word).unwrap_or_default();
        } else if let Some(fsid) = value_after("fsid ") {
            listing.fsid.get_or_insert_with(|| fsid.to_owned());
        }
    }

    if let Some(message) = strategy_error {
        return Some(Err(message));
    }
    if listing.mons.is_empty() {
        return None;
    }
    Some(Ok(listing))
}

/// Parses a line such as `0: 10.0.0.1:6789/0 mon.a` into a rank and a member. Adds any warnings to `listing`.
fn parse_member_line(line: &str, listing: &mut Listing) -> Option<(usize, Member)> {
    let (rank, rest) = line.split_once(": ")?;
    let rank = rank.parse().ok()?;
    let (addr, rest) = rest.split_once(" mon.")?;
    let name = rest.split([';', ' ']).next()?;

    let mut member = Member::new(name, addr.trim());
    for attribute in rest.split(';').skip(1) {
        let mut parse_attribute = |name, word| listing.parse_number(name, word).unwrap_or_default();
        match attribute.trim().split_once(' ') {
            Some(("crush_location", location)) => member.location = CrushLocation::from_text(location),
            Some(("priority", word)) => member.priority = parse_attribute("priority", word),
            Some(("weight", word)) => member.weight = parse_attribute("weight", word),
            _ => {}
        }
    }
    Some((rank, member))
}

impl Listing {
    fn parse_number(&mut self, name: &str, word: &str) -> Option<u64> {
        self.warn_if_none(name, word.trim().parse().ok())
    }
}
