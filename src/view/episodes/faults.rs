//! Describes the faults in force.

use std::mem::discriminant;

use monscope_core::player::episodes::fault::Fault;
use monscope_core::sim::MonSet;
use monscope_core::text::{Lang, LocalizedText, Phrase};

use super::{MAX_LISTED_ITEMS, NameLookup, abbreviate, join_sentences, list_monitors};
use crate::phrase;
use crate::wording::action_text::{format_latency_range, format_loss};
use crate::wording::describe_clock_offset;

/// Returns a sentence for each kind of fault.
pub(crate) fn describe_faults(faults: &[Fault], name_of: NameLookup<'_>, lang: Lang) -> String {
    let sentences = faults.chunk_by(share_sentence).map(|group| describe_group(group, name_of, lang).text(lang));
    join_sentences(&abbreviate(sentences.collect(), MAX_LISTED_ITEMS, phrase::InForceMore, lang))
}

/// Returns whether one sentence can describe both faults. A fault with an amount of its own needs its own sentence.
fn share_sentence(a: &Fault, b: &Fault) -> bool {
    let has_amount = matches!(a, Fault::Loss { .. } | Fault::Latency { .. } | Fault::Clock(..));
    discriminant(a) == discriminant(b) && !has_amount
}

/// Describes one or more faults of the same kind.
fn describe_group(faults: &[Fault], name_of: NameLookup<'_>, lang: Lang) -> LocalizedText {
    let mut mons = MonSet::EMPTY;
    let mut links = Vec::new();
    for fault in faults {
        match fault {
            Fault::Down(mon) | Fault::Paused(mon) | Fault::Exited(mon) => mons.insert(*mon),
            Fault::Cut(link) | Fault::Filter(link) => {
                let connector = if link.both { "–" } else { " → " };
                links.push([name_of(link.from), connector, name_of(link.to)].concat());
            }
            _ => {}
        }
    }
    let links = abbreviate(links, MAX_LISTED_ITEMS, phrase::EpisodeMore, lang);

    let message = group_message(faults, name_of, lang);
    message.with("mons", list_monitors(mons, name_of, lang)).with("links", lang.list(&links))
}

/// Returns the sentence for a group of faults, without values for `{mons}` and `{links}`.
fn group_message(faults: &[Fault], name_of: NameLookup<'_>, lang: Lang) -> LocalizedText {
    let full_name = |mon| phrase::Mon.with("mon", name_of(mon));
    let between = |phrase: Phrase, from, to| phrase.with("from", full_name(from)).with("to", full_name(to));
    let by_count = |one: Phrase, many| LocalizedText::from(if faults.len() == 1 { one } else { many });

    match faults[0] {
        Fault::Down(_) => by_count(phrase::InForceDownOne, phrase::InForceDown),
        Fault::Paused(_) => by_count(phrase::InForcePausedOne, phrase::InForcePaused),
        Fault::Exited(_) => phrase::InForceExited.into(),
        Fault::Partition(ref sides) => {
            let sides: Vec<String> = sides.iter().map(|side| describe_side(*side, name_of, lang)).collect();
            phrase::InForcePartition.with("groups", sides.join(" | "))
        }
        Fault::Cut(_) if faults.len() > 1 => phrase::InForceCuts.into(),
        Fault::Cut(link) if link.both => between(phrase::InForceCut, link.from, link.to),
        Fault::Cut(link) => between(phrase::InForceCutOneWay, link.from, link.to),
        Fault::Filter(_) => phrase::InForceFilter.into(),
        Fault::Loss { link, share } => {
            let message = match link {
                Some((from, to)) => between(phrase::InForceLinkLoss, from, to),
                None => phrase::InForceLoss.into(),
            };
            message.with("share", format_loss(share, lang))
        }
        Fault::Latency { link, range } => {
            let message = match link {
                Some((from, to)) => between(phrase::InForceLinkLatency, from, to),
                None => phrase::InForceLatency.into(),
            };
            message.with("range", format_latency_range(range, lang))
        }
        Fault::Clock(mon, offset) => {
            phrase::InForceClock.with("mon", full_name(mon)).with("offset", describe_clock_offset(offset, lang))
        }
    }
}

/// Describes one side of a partition as `a b c`, or by its size if it is large.
fn describe_side(side: MonSet, name_of: NameLookup<'_>, lang: Lang) -> String {
    if side.len() > MAX_LISTED_ITEMS {
        return list_monitors(side, name_of, lang);
    }
    side.iter().map(name_of).collect::<Vec<_>>().join(" ")
}
