//! Parses the text format of `ceph mon dump`.

use super::{Listing, Location, Member, strategy};
use crate::scenario::Edition;
use crate::text::{Phrase, Said};

type Found = Option<Result<Listing, Said>>;

/// Parses one dump: its header, and monitor lines such as `0: 10.0.0.1:6789/0 mon.a`.
pub(crate) fn one_dump(text: &str) -> Found {
    let mut listing = Listing { command: "ceph mon dump", ..Listing::default() };
    let mut refused = None;
    for line in text.lines() {
        let line = line.trim();
        let after = |name: &str| line.strip_prefix(name)?.trim_start_matches(':').trim().split(' ').next();
        if let Some((rank, member)) = dump_line(line, &mut listing) {
            if rank != listing.mons.len() {
                let order = Phrase::PrintedRankOrder.with("expected", listing.mons.len() as u64);
                return Some(Err(order.with("found", rank as u64)));
            }
            listing.mons.push(member);
        } else if let Some(word) = after("epoch ").filter(|_| listing.monmap_epoch.is_none()) {
            // A later epoch or fsid belongs to the output of another command.
            listing.monmap_epoch = listing.number("epoch", word);
        } else if let Some(word) = after("election_strategy") {
            listing.edition = Edition::Modern;
            match listing.number("election_strategy", word).map(strategy) {
                Some(Ok(known)) => listing.strategy = known,
                Some(Err(said)) => refused = Some(Err(said)),
                None => {}
            }
        } else if let Some(names) = line.strip_prefix("disallowed_leaders ") {
            names.clone_into(&mut listing.disallowed);
        } else if let Some(word) = after("stretch_mode_enabled ") {
            listing.stretch = listing.number("stretch_mode_enabled", word) == Some(1);
        } else if let Some(name) = after("tiebreaker_mon ") {
            name.clone_into(&mut listing.tiebreaker);
        } else if let Some(names) = line.strip_prefix("stretch_marked_down_mons ") {
            names.clone_into(&mut listing.marked_down);
        } else if let Some(word) = after("min_mon_release ") {
            listing.min_release = listing.number("min_mon_release", word).unwrap_or_default();
        } else if let Some(fsid) = after("fsid ") {
            listing.fsid.get_or_insert_with(|| fsid.to_owned());
        }
    }
    refused.or((!listing.mons.is_empty()).then_some(Ok(listing)))
}

fn dump_line(line: &str, listing: &mut Listing) -> Option<(usize, Member)> {
    let (rank, rest) = line.split_once(": ")?;
    let rank = rank.parse().ok()?;
    let (addr, rest) = rest.split_once(" mon.")?;
    let name = rest.split([';', ' ']).next()?;
    let mut member = Member::new(name, addr.trim());
    for said in rest.split(';').skip(1) {
        let mut number = |name, word| listing.number(name, word).unwrap_or_default();
        match said.trim().split_once(' ') {
            Some(("crush_location", location)) => member.location = Location::of_text(location),
            Some(("priority", word)) => member.priority = number("priority", word),
            Some(("weight", word)) => member.weight = number("weight", word),
            _ => {}
        }
    }
    Some((rank, member))
}

impl Listing {
    fn number(&mut self, name: &str, word: &str) -> Option<u64> {
        self.if_read(name, word.trim().parse().ok())
    }
}
