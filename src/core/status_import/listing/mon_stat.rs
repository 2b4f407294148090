//! Parses `e1: 3 mons at {a=…,b=…,c=…}, election epoch 6, leader 0 a, quorum 0,1,2 a,b,c`.
//!
//! Terminals wrap this long line inside words, and email clients between words. A line break therefore may or may not
//! replace a space, so the parser ignores spaces, and uses the monmap's names to find where a name ends.

use super::hint::with_advice;
use super::{Listing, Member};
use crate::mon::{Edition, Rank};
use crate::scenario::{addr_key, limits};
use crate::text::{LocalizedText, phrase};

/// Maximum length of the text before the opening brace: enough for `monmap e1000000000: 31 mons at`.
const MAX_HEADER_CHARS: usize = 32;
/// Maximum length of the joined output: enough for the largest monmap with IPv6 addresses.
const MAX_JOINED_BYTES: usize = 16 << 10;
/// Maximum total length of the labels and numbers that follow the monmap.
const MAX_TRAILER_BYTES: usize = 160;

/// The text before `mons at`.
struct Header {
    command: &'static str,
    epoch: u64,
    mon_count: usize,
}

/// A monitor that the output lists with its rank.
#[derive(Clone, Copy, PartialEq, Eq)]
struct RankedMember {
    rank: usize,
    /// The index among the members, in their printed order.
    index: usize,
}

/// Text with its whitespace removed, and the offsets at which its words ended.
#[derive(Default)]
struct JoinedText {
    text: String,
    word_ends: Vec<usize>,
    /// The index of the line that has each word.
    word_lines: Vec<u32>,
}

impl JoinedText {
    /// Joins `lines`, which start at the monmap's first member. Stops once the text is long enough to include the
    /// quorum.
    fn new<'a>(lines: impl Iterator<Item = &'a str>) -> Self {
        let mut joined = Self::default();
        let mut byte_limit = MAX_JOINED_BYTES;
        let words_of = |(index, line)| strip_quote_markers(line).split_whitespace().map(move |word| (index, word));
        for (line_index, word) in (0..).zip(lines).take(MAX_JOINED_BYTES).flat_map(words_of) {
            joined.word_lines.push(line_index);
            joined.text.push_str(word);
            joined.word_ends.push(joined.text.len());
            // The fields after the monmap mostly repeat its names, so the monmap's length limits theirs.
            if word.contains('}') {
                byte_limit = byte_limit.min(3 * joined.text.len() + MAX_TRAILER_BYTES);
            }
            let is_next_output = joined.text.ends_with("monsat") || joined.text.ends_with("osdmap");
            if is_next_output || joined.text.len() > byte_limit {
                break;
            }
        }
        joined
    }

    /// Whether a word ends before `rest`, which is a suffix of the text.
    fn is_word_boundary(&self, rest: &str) -> bool {
        rest.starts_with(',') || self.word_ends.binary_search(&(self.text.len() - rest.len())).is_ok()
    }

    /// Returns the index of the line on which the first `length` bytes of `rest` end. `rest` is a suffix of the text.
    fn line_after(&self, rest: &str, length: usize) -> u32 {
        let end = self.text.len() - rest.len() + length;
        let word_index = self.word_ends.partition_point(|word_end| *word_end < end);
        self.word_lines.get(word_index).copied().unwrap_or_default()
    }

    /// Parses `count` comma-separated names from the start of `rest`, and returns their indices in `members`.
    fn parse_names(&self, mut rest: &str, count: usize, members: &[Member]) -> Option<Vec<usize>> {
        let mut indices = Vec::new();
        while indices.len() < count {
            if !indices.is_empty() {
                rest = rest.strip_prefix(',')?;
            }
            // Take the longest matching name that is not in the list yet.
            let (index, after) = members
                .iter()
                .enumerate()
                .filter_map(|(index, member)| Some((index, rest.strip_prefix(&member.name)?)))
                .filter(|(index, after)| self.is_word_boundary(after) && !indices.contains(index))
                .min_by_key(|(_, after)| after.len())?;
            indices.push(index);
            rest = after;
        }
        Some(indices)
    }

    /// Parses `0,2 a,c`. Returns `None` if it is truncated.
    fn parse_ranked_names(&self, rest: &str, members: &[Member]) -> Option<Vec<RankedMember>> {
        // A name can begin with digits, so try each possible end of the rank list.
        let max_ranks_length = rest.bytes().take_while(|byte| byte.is_ascii_digit() || *byte == b',').count();
        for end in 1..=max_ranks_length {
            let (ranks, names) = rest.split_at(end);
            if self.is_word_boundary(names)
                && let Some(ranks) = parse_ranks(ranks, members.len())
                && let Some(indices) = self.parse_names(names, ranks.len(), members)
            {
                return Some(
                    ranks.into_iter().zip(indices).map(|(rank, index)| RankedMember { rank, index }).collect(),
                );
            }
        }
        None
    }
}

/// Parses a list of ascending ranks, such as `0,2`.
fn parse_ranks(list: &str, member_count: usize) -> Option<Vec<usize>> {
    let parse_rank = |text: &str| text.parse().ok().filter(|rank| *rank < member_count);
    let ranks: Vec<usize> = list.split(',').map(parse_rank).collect::<Option<_>>()?;
    ranks.is_sorted_by(|previous, next| previous < next).then_some(ranks)
}

fn strip_quote_markers(line: &str) -> &str {
    line.trim_start_matches(['>', ' '])
}

/// Parses the output whose opening brace is in `lines[index]`.
pub(crate) fn parse_mon_stat(lines: &[&str], index: usize) -> Option<Result<Listing, LocalizedText>> {
    let line = lines[index];
    let brace_offset = match line.find("mons at {") {
        Some(start) => start + "mons at ".len(),
        // `mons at` may be wrapped, or on an earlier line.
        None => line.find('{')?,
    };
    let before_brace = join_preceding_text(&lines[..index], &line[..brace_offset]);
    let header = parse_header(before_brace.strip_suffix("monsat")?);

    let joined = JoinedText::new([&line[brace_offset + 1..]].into_iter().chain(lines[index + 1..].iter().copied()));
    let Some((entries, fields)) = joined.text.split_once('}') else { return Some(Err(phrase::PrintedCutOff.into())) };

    let mut listing = Listing { command: "ceph mon stat", is_summary: true, ..Listing::default() };
    if let Some(header) = &header {
        listing.command = header.command;
        listing.monmap_epoch = Some(header.epoch);
    }
    for entry in split_outside_brackets(entries) {
        let Some((name, addr)) = entry.split_once('=') else {
            let found = phrase::DocWord.with("word", entry);
            return Some(Err(phrase::DocExpected.with("expected", phrase::PrintedMember).with("found", found)));
        };
        listing.mons.push(Member::new(name, addr));
    }
    if header.is_some_and(|header| header.mon_count > listing.mons.len()) {
        return Some(Err(phrase::PrintedCutOff.into()));
    }

    // The ranks of a larger monmap may not fit a `RankSet`. `Listing::validate` rejects it later.
    if listing.mons.len() as u64 <= limits::MONS_MAX {
        parse_trailing_fields(&mut listing, &joined, fields);
    }
    Some(Ok(listing))
}

/// Returns the last `MAX_HEADER_CHARS` characters of `lines_above` and `line_start`, ignoring whitespace.
fn join_preceding_text(lines_above: &[&str], line_start: &str) -> String {
    let nearest_lines = &lines_above[lines_above.len().saturating_sub(MAX_HEADER_CHARS)..];
    let lines = nearest_lines.iter().copied().chain([line_start]);
    let chars = lines.flat_map(|line| strip_quote_markers(line).chars()).filter(|c| !c.is_whitespace());
    let reversed: String = chars.rev().take(MAX_HEADER_CHARS).collect();
    reversed.chars().rev().collect()
}

/// Parses the text before `mons at`. Whitespace is already removed: `monmap e1: 3` arrives as `monmape1:3`.
fn parse_header(header: &str) -> Option<Header> {
    let (before, epoch_and_count) = header.rsplit_once('e')?;
    let (epoch, count) = epoch_and_count.split_once(':')?;
    let command = if before.ends_with("monmap") { "ceph status" } else { "ceph mon stat" };
    Some(Header { command, epoch: epoch.parse().ok()?, mon_count: count.parse().ok()? })
}

/// Parses the quorum, leader and other fields that follow the monmap into `listing`.
fn parse_trailing_fields(listing: &mut Listing, joined: &JoinedText, fields: &str) {
    let text_after = |label: &str| fields.split_once(label).map(|(_, rest)| rest);
    let parse_ranked_field = |label: &str| joined.parse_ranked_names(text_after(label)?, &listing.mons);
    let quorum = parse_ranked_field(",quorum");
    let leader = parse_ranked_field(",leader").and_then(|members| members.first().copied());

    listing.election_epoch = text_after("electionepoch").and_then(|rest| rest.split(',').next()?.parse().ok());
    if let Some(names) = text_after("disallowed_leaders:{").and_then(|rest| rest.split('}').next()) {
        listing.disallowed_leaders = names.to_owned();
    }
    if let Some(leader) = leader {
        listing.leader = listing.mons[leader.index].name.clone();
    }
    listing.quorum = quorum.as_ref().map(|members| members.iter().map(|member| Rank(member.rank as u8)).collect());
    let quorum = quorum.unwrap_or_default();
    if let Some(rest) = text_after(",quorum") {
        // Each member has a rank and a name, with a comma after all but the last of each.
        let length_of =
            |member: &RankedMember| member.rank.to_string().len() + listing.mons[member.index].name.len() + 2;
        let length: usize = quorum.iter().map(length_of).sum();
        listing.last_row = joined.line_after(rest, length.saturating_sub(2));
    }
    sort_by_rank(&mut listing.mons, &quorum);

    // Either sign suggests a strategy other than `classic`, but the output does not show which.
    let is_lowest_rank_passed_over = leader.zip(quorum.first()).is_some_and(|(leader, first)| leader != *first);
    if is_lowest_rank_passed_over || !listing.disallowed_leaders.is_empty() {
        listing.import_error = Some(with_advice(phrase::PrintedNotClassic.into()));
    }

    // Only modern releases print this field.
    if fields.starts_with("removed_ranks") {
        listing.edition = Edition::Modern;
    }
    listing.guess_edition();
    if listing.edition == Edition::Modern {
        listing.remarks.push(phrase::PrintedGuessed.with("command", listing.command));
    }
}

/// Reorders the members from Ceph's printed order (by name) to rank order. Members that are out of quorum get the
/// remaining ranks by address, as in Luminous.
fn sort_by_rank(members: &mut Vec<Member>, quorum: &[RankedMember]) {
    let mut indices_by_rank: Vec<usize> =
        (0..members.len()).filter(|index| quorum.iter().all(|member| member.index != *index)).collect();
    indices_by_rank.sort_by_cached_key(|index| addr_key(&members[*index].addr));
    for member in quorum {
        indices_by_rank.insert(member.rank, member.index);
    }
    *members = indices_by_rank.into_iter().map(|index| members[index].clone()).collect();
}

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
