//! Ceph's text forms: `ceph mon dump` line by line, and `ceph mon stat` (which older releases print inside
//! `ceph status`, too).

use super::hint::instead;
use super::{ClusterState, Location, Member, strategy};
use crate::mon::{Rank, RankSet};
use crate::scenario::{Edition, addr_key};
use crate::text::{Phrase, Said};

type Found = Option<Result<ClusterState, Said>>;

/// `0: 10.0.0.1:6789/0 mon.a` and what stands around such lines.
pub(crate) fn one_dump(text: &str) -> Found {
    let mut import = ClusterState { command: "ceph mon dump", ..ClusterState::default() };
    let mut refused = None;
    for line in text.lines() {
        let line = line.trim();
        let after = |name: &str| line.strip_prefix(name)?.trim_start_matches(':').trim().split(' ').next();
        if let Some((rank, member)) = dump_line(line, &mut import) {
            if rank != import.mons.len() {
                let order = Phrase::PrintedRankOrder.with("expected", import.mons.len() as u64);
                return Some(Err(order.with("found", rank as u64)));
            }
            import.mons.push(member);
        } else if let Some(word) = after("epoch ") {
            import.monmap_epoch = import.number("epoch", word);
        } else if let Some(word) = after("election_strategy") {
            import.edition = Edition::Modern;
            match import.number("election_strategy", word).map(strategy) {
                Some(Ok(known)) => import.strategy = known,
                Some(Err(said)) => refused = Some(Err(said)),
                None => {}
            }
        } else if let Some(names) = line.strip_prefix("disallowed_leaders ") {
            names.clone_into(&mut import.disallowed);
        } else if let Some(word) = after("stretch_mode_enabled ") {
            import.stretch = import.number("stretch_mode_enabled", word) == Some(1);
        } else if let Some(name) = after("tiebreaker_mon ") {
            name.clone_into(&mut import.tiebreaker);
        } else if let Some(names) = line.strip_prefix("stretch_marked_down_mons ") {
            names.clone_into(&mut import.marked_down);
        } else if let Some(word) = after("min_mon_release ") {
            import.min_release = import.number("min_mon_release", word).unwrap_or_default();
        } else if let Some(fsid) = after("fsid ") {
            import.fsid = Some(fsid.to_owned());
        }
    }
    refused.or((!import.mons.is_empty()).then_some(Ok(import)))
}

fn dump_line(line: &str, import: &mut ClusterState) -> Option<(usize, Member)> {
    let (rank, rest) = line.split_once(": ")?;
    let rank = rank.parse().ok()?;
    let (addr, rest) = rest.split_once(" mon.")?;
    let name = rest.split([';', ' ']).next()?;
    let mut member = Member::new(name, addr.trim());
    for said in rest.split(';').skip(1) {
        let mut number = |name, word| import.number(name, word).unwrap_or_default();
        match said.trim().split_once(' ') {
            Some(("crush_location", location)) => member.location = Location::of_text(location),
            Some(("priority", word)) => member.priority = number("priority", word),
            Some(("weight", word)) => member.weight = number("weight", word),
            _ => {}
        }
    }
    Some((rank, member))
}

impl ClusterState {
    fn number(&mut self, name: &str, word: &str) -> Option<u64> {
        self.if_read(name, word.trim().parse().ok())
    }
}

/// `e1: 3 mons at {a=…,b=…,c=…}, election epoch 6, leader 0 a, quorum 0,1,2 a,b,c`
pub(crate) fn stat(text: &str) -> Found {
    let (before, rest) = text.split_once(" mons at {")?;
    let (inside, after) = rest.split_once('}')?;
    let mut import = ClusterState { command: "ceph mon stat", is_summary: true, ..ClusterState::default() };
    if after.trim_start().starts_with("removed_ranks") {
        import.edition = Edition::Modern;
    }
    if before.contains("monmap e") {
        import.command = "ceph status";
    }
    let epoch = before.rsplit('e').next()?.split(':').next()?;
    import.monmap_epoch = epoch.parse().ok();
    import.election_epoch = number_after(after, "election epoch ");
    let mut listed = Vec::new();
    for entry in split_outside_brackets(inside) {
        let Some((name, addr)) = entry.split_once('=') else {
            let found = Phrase::DocWord.with("word", entry);
            return Some(Err(Phrase::DocExpected.with("expected", Phrase::PrintedMember).with("found", found)));
        };
        listed.push(Member::new(name.trim(), addr.trim()));
    }
    if before.rsplit(' ').next().and_then(|count| count.parse().ok()).is_some_and(|count: usize| count > listed.len()) {
        return Some(Err(Phrase::PrintedCutOff.into()));
    }
    in_rank_order(&mut import, listed, after);
    Some(Ok(import))
}

/// This form is sorted by name. The quorum says who has which rank; the ranks that are left go to the others in
/// order of their addresses, as luminous gives them.
fn in_rank_order(import: &mut ClusterState, mut listed: Vec<Member>, after: &str) {
    let quorum = after.split_once("quorum ").map(|(_, quorum)| quorum);
    let mut words = quorum.unwrap_or_default().split_whitespace();
    let (ranks, names) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let mut places: Vec<Option<Member>> = vec![None; listed.len()];
    let mut set = RankSet::EMPTY;
    for (rank, name) in ranks.split(',').zip(names.split(',')) {
        let place = rank.parse::<usize>().ok().filter(|rank| *rank < places.len());
        let member = listed.iter().position(|member| member.name == name);
        let (Some(place), Some(member)) = (place, member) else {
            continue;
        };
        set.insert(Rank(place as u8));
        places[place] = Some(listed.swap_remove(member));
    }
    let key = |member: &Member| (addr_key(&member.addr), member.name.clone());
    let keys: Vec<_> = listed.iter().map(key).collect();
    listed.sort_by_cached_key(|member| keys.iter().filter(|other| **other < key(member)).count() as u64);
    let mut others = listed.into_iter();
    import.mons = places.into_iter().filter_map(|place| place.or_else(|| others.next())).collect();
    // A line that was cut off or folded has fewer names than ranks.
    import.quorum = (set.len() == ranks.split(',').count()).then_some(set);
    import.is_quorum_assumed = import.quorum.is_none();
    let disallowed = after.split_once("disallowed_leaders: {").and_then(|(_, rest)| rest.split('}').next());
    disallowed.unwrap_or_default().clone_into(&mut import.disallowed);
    let leader: Option<usize> = number_after(after, "leader ").map(|rank| rank as usize);
    if let Some(member) = leader.and_then(|leader| import.mons.get(leader)) {
        import.leader.clone_from(&member.name);
    }
    if !import.disallowed.is_empty()
        || leader.is_some_and(|leader| set.first().is_some_and(|first| first.index() != leader))
    {
        import.obstacle = Some(instead(Phrase::PrintedNotClassic.into()));
    }
    import.guess_edition();
    if import.edition == Edition::Modern {
        import.remarks.push(Phrase::PrintedGuessed.with("command", import.command));
    }
}

fn number_after(text: &str, words: &str) -> Option<u64> {
    let rest = text.split_once(words)?.1;
    rest[..rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len())].parse().ok()
}

/// Splits at commas that stand in no brackets.
fn split_outside_brackets(text: &str) -> impl Iterator<Item = &str> {
    let mut depth = 0;
    text.split(move |c| {
        match c {
            '[' => depth += 1,
            ']' => depth -= 1,
            _ => {}
        }
        c == ',' && depth == 0
    })
}
