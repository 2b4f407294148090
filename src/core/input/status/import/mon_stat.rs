//! Parses `e1: 3 mons at {a=…,b=…,c=…}, election epoch 6, leader 0 a, quorum 0,1,2 a,b,c`.
//!
//! Terminals wrap this long line inside words, and email clients between words. A line break therefore may or may not
//! replace a space, so the parser ignores spaces, and uses the monmap's names to find where a name ends.

use super::hint::with_advice;
use super::{Listing, Member};
use crate::mon::{Rank, RankSet};
use crate::scenario::{Edition, addr_key, limits};
use crate::text::{Phrase, Said};

/// Maximum length of the text before the opening brace: enough for `monmap e1000000000: 31 mons at`.
const MAX_HEADER_CHARS: usize = 32;
/// Maximum length of the joined output: enough for the largest monmap with IPv6 addresses.
const MAX_JOINED_BYTES: usize = 16 << 10;
/// Maximum total length of the labels and numbers that follow the monmap.
const MAX_TRAILER_BYTES: usize = 160;

/// Text with its whitespace removed, and the offsets at which its words ended.
#[derive(Default)]
struct JoinedText {
    text: String,
    word_ends: Vec<usize>,
}

impl JoinedText {
    /// Joins `lines`, which start at the monmap's first member. Stops once the text is long enough to include the
    /// quorum.
    fn new<'a>(lines: impl Iterator<Item = &'a str>) -> Self {
        let (mut joined, mut byte_limit) = (Self::default(), MAX_JOINED_BYTES);
        for word in lines.take(MAX_JOINED_BYTES).flat_map(|line| strip_quote_markers(line).split_whitespace()) {
            joined.text.push_str(word);
            joined.word_ends.push(joined.text.len());
            if word.contains('}') {
                byte_limit = byte_limit.min(3 * joined.text.len() + MAX_TRAILER_BYTES);
            }
            if joined.text.len() > byte_limit
                || ["monsat", "osdmap"].iter().any(|end_marker| joined.text.ends_with(end_marker))
            {
                break;
            }
        }
        joined
    }

    /// Whether a word ends before `rest`, which is a suffix of the text.
    fn is_word_boundary(&self, rest: &str) -> bool {
        rest.starts_with(',') || self.word_ends.binary_search(&(self.text.len() - rest.len())).is_ok()
    }

    /// Parses `count` comma-separated names from the start of `rest`, and returns their indices in `members`.
    fn parse_names(&self, mut rest: &str, count: usize, members: &[Member]) -> Option<Vec<usize>> {
        let mut indices = Vec::new();
        while indices.len() < count {
            let remaining_names = if indices.is_empty() { rest } else { rest.strip_prefix(',')? };
            let matches = members
                .iter()
                .enumerate()
                .filter_map(|(i, member)| Some((i, remaining_names.strip_prefix(&member.name)?)));
            let matches = matches.filter(|(index, after)| self.is_word_boundary(after) && !indices.contains(index));
            let (index, after) = matches.min_by_key(|(_, after)| after.len())?;
            indices.push(index);
            rest = after;
        }
        Some(indices)
    }

    /// Parses `0,2 a,c` into pairs of a rank and an index of `members`. `None` if it is truncated.
    fn parse_ranked_names(&self, rest: &str, members: &[Member]) -> Option<Vec<(usize, usize)>> {
        // A name can begin with digits, so try each possible end of the rank list.
        let max_ranks_length = rest.bytes().take_while(|byte| byte.is_ascii_digit() || *byte == b',').count();
        (1..=max_ranks_length).filter(|end| self.is_word_boundary(&rest[*end..])).find_map(|end| {
            let parse_rank = |text: &str| text.parse().ok().filter(|rank| *rank < members.len());
            let ranks: Vec<usize> = rest[..end].split(',').map(parse_rank).collect::<Option<_>>()?;
            let indices = self.parse_names(&rest[end..], ranks.len(), members)?;
            ranks.is_sorted_by(|previous, next| previous < next).then(|| ranks.into_iter().zip(indices).collect())
        })
    }
}

fn strip_quote_markers(line: &str) -> &str {
    line.trim_start_matches(['>', ' '])
}

/// Parses the output whose opening brace is in `lines[index]`.
pub(crate) fn parse_mon_stat(lines: &[&str], index: usize) -> Option<Result<Listing, Said>> {
    let line = lines[index];
    let brace_offset = line.find("mons at {").map(|start| start + "mons at ".len()).or_else(|| line.find('{'))?;
    let preceding_lines =
        lines[index.saturating_sub(MAX_HEADER_CHARS)..index].iter().copied().chain([&line[..brace_offset]]);
    let preceding_chars =
        preceding_lines.flat_map(|line| strip_quote_markers(line).chars()).filter(|c| !c.is_whitespace());
    let reversed_header: String = preceding_chars.rev().take(MAX_HEADER_CHARS).collect();
    let header: String = reversed_header.chars().rev().collect();
    let header = parse_header(header.strip_suffix("monsat")?);

    let joined = JoinedText::new([&line[brace_offset + 1..]].into_iter().chain(lines[index + 1..].iter().copied()));
    let Some((entries, fields)) = joined.text.split_once('}') else { return Some(Err(Phrase::PrintedCutOff.into())) };
    let mut listing = Listing {
        command: header.map_or("ceph mon stat", |(command, ..)| command),
        monmap_epoch: header.map(|(_, epoch, _)| epoch),
        is_summary: true,
        ..Listing::default()
    };
    for entry in split_outside_brackets(entries) {
        let Some((name, addr)) = entry.split_once('=') else {
            let found = Phrase::DocWord.with("word", entry);
            return Some(Err(Phrase::DocExpected.with("expected", Phrase::PrintedMember).with("found", found)));
        };
        listing.mons.push(Member::new(name, addr));
    }
    if header.is_some_and(|(.., count)| count > listing.mons.len()) {
        return Some(Err(Phrase::PrintedCutOff.into()));
    }
    if listing.mons.len() as u64 <= limits::MONS_MAX {
        parse_trailing_fields(&mut listing, &joined, fields);
    }
    Some(Ok(listing))
}

/// Parses the text before `mons at` into `(command, epoch, monitor count)`. Whitespace is already removed:
/// `monmap e1: 3` arrives as `monmape1:3`.
fn parse_header(header: &str) -> Option<(&'static str, u64, usize)> {
    let (before, epoch_and_count) = header.rsplit_once('e')?;
    let (epoch, count) = epoch_and_count.split_once(':')?;
    let command = if before.ends_with("monmap") { "ceph status" } else { "ceph mon stat" };
    Some((command, epoch.parse().ok()?, count.parse().ok()?))
}

/// Parses the quorum, leader and other fields that follow the monmap into `listing`.
fn parse_trailing_fields(listing: &mut Listing, joined: &JoinedText, fields: &str) {
    let text_after = |label: &str| fields.split_once(label).map(|(_, rest)| rest);
    let parse_ranked_field = |label: &str| joined.parse_ranked_names(text_after(label)?, &listing.mons);
    let (quorum, leader) =
        (parse_ranked_field(",quorum"), parse_ranked_field(",leader").and_then(|pairs| pairs.first().copied()));
    listing.election_epoch = text_after("electionepoch").and_then(|rest| rest.split(',').next()?.parse().ok());
    listing.disallowed_leaders =
        text_after("disallowed_leaders:{").and_then(|rest| rest.split('}').next()).unwrap_or_default().into();
    listing.leader = leader.map(|(_, index)| listing.mons[index].name.clone()).unwrap_or_default();
    listing.quorum = quorum.as_ref().map(|pairs| pairs.iter().map(|(rank, _)| Rank(*rank as u8)).collect::<RankSet>());
    let quorum = quorum.unwrap_or_default();
    sort_by_rank(&mut listing.mons, &quorum);
    if !listing.disallowed_leaders.is_empty()
        || leader.zip(quorum.first()).is_some_and(|(leader, first)| leader != *first)
    {
        listing.import_error = Some(with_advice(Phrase::PrintedNotClassic.into()));
    }
    if fields.starts_with("removed_ranks") {
        listing.edition = Edition::Modern;
    }
    listing.guess_edition();
    if listing.edition == Edition::Modern {
        listing.remarks.push(Phrase::PrintedGuessed.with("command", listing.command));
    }
}

/// Reorders the members from Ceph's printed order (by name) to rank order. Members that are out of quorum get the
/// remaining ranks by address, as in Luminous.
fn sort_by_rank(members: &mut Vec<Member>, quorum: &[(usize, usize)]) {
    let mut indices_by_rank: Vec<usize> =
        (0..members.len()).filter(|i| quorum.iter().all(|(_, index)| index != i)).collect();
    indices_by_rank.sort_by_cached_key(|index| addr_key(&members[*index].addr));
    quorum.iter().for_each(|(rank, index)| indices_by_rank.insert(*rank, *index));
    *members = indices_by_rank.into_iter().map(|index| members[index].clone()).collect();
}

fn split_outside_brackets(text: &str) -> impl Iterator<Item = &str> {
    let mut depth = 0;
    text.split(move |c| {
        depth += i32::from(c == '[') - i32::from(c == ']');
        c == ',' && depth == 0
    })
}
