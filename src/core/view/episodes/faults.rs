//! Describes the faults in force.

use std::mem::discriminant;

use super::{MAX_LISTED_ITEMS, NameLookup, abbreviate, join_sentences, list_monitors};
use crate::player::episodes::MonSet;
use crate::player::episodes::fault::Fault;
use crate::view::verdict::{loss_words, range_words};
use crate::view::wording::{Lang, Phrase, Said};

/// Returns a sentence for each kind of fault.
pub(in crate::view) fn describe_faults(faults: &[Fault], name_of: NameLookup<'_>, lang: Lang) -> String {
    let shares_sentence = |a: &Fault, b: &Fault| {
        discriminant(a) == discriminant(b)
            && !matches!(a, Fault::Loss { .. } | Fault::Latency { .. } | Fault::Clock(..))
    };
    let sentences = faults.chunk_by(shares_sentence).map(|group| describe_group(group, name_of, lang).text(lang));
    join_sentences(&abbreviate(sentences.collect(), MAX_LISTED_ITEMS, Phrase::InForceMore, lang))
}

fn describe_group(faults: &[Fault], name_of: NameLookup<'_>, lang: Lang) -> Said {
    let (mut mons, mut links) = (MonSet::EMPTY, Vec::new());
    for fault in faults {
        match fault {
            Fault::Down(mon) | Fault::Paused(mon) | Fault::Exited(mon) => mons.insert(*mon),
            Fault::Cut(link) | Fault::Filter(link) => {
                links.push([name_of(link.from), if link.both { "–" } else { " → " }, name_of(link.to)].concat());
            }
            _ => {}
        }
    }
    let full_name = |mon| Phrase::Mon.with("mon", name_of(mon));
    let between = |phrase: Phrase, from, to| phrase.with("from", full_name(from)).with("to", full_name(to));
    let by_count = |one: Phrase, many| Said::from(if faults.len() == 1 { one } else { many });
    let message = match faults[0] {
        Fault::Down(_) => by_count(Phrase::InForceDownOne, Phrase::InForceDown),
        Fault::Paused(_) => by_count(Phrase::InForcePausedOne, Phrase::InForcePaused),
        Fault::Exited(_) => Phrase::InForceExited.into(),
        Fault::Partition(ref groups) => {
            let describe = |group: &MonSet| match group.len() {
                ..=MAX_LISTED_ITEMS => group.iter().map(name_of).collect::<Vec<_>>().join(" "),
                _ => list_monitors(*group, name_of, lang),
            };
            Phrase::InForcePartition.with("groups", groups.iter().map(describe).collect::<Vec<_>>().join(" | "))
        }
        Fault::Cut(_) if faults.len() > 1 => Phrase::InForceCuts.into(),
        Fault::Cut(link) if link.both => between(Phrase::InForceCut, link.from, link.to),
        Fault::Cut(link) => between(Phrase::InForceCutOneWay, link.from, link.to),
        Fault::Filter(_) => Phrase::InForceFilter.into(),
        Fault::Loss { link, share } => link
            .map_or_else(|| Phrase::InForceLoss.into(), |(from, to)| between(Phrase::InForceLinkLoss, from, to))
            .with("share", loss_words(share, lang)),
        Fault::Latency { link, range } => link
            .map_or_else(|| Phrase::InForceLatency.into(), |(from, to)| between(Phrase::InForceLinkLatency, from, to))
            .with("range", range_words(range, lang)),
        Fault::Clock(mon, offset) => {
            Phrase::InForceClock.with("mon", full_name(mon)).with("offset", lang.clock_offset(offset))
        }
    };
    let links = abbreviate(links, MAX_LISTED_ITEMS, Phrase::EpisodeMore, lang);
    message.with("mons", list_monitors(mons, name_of, lang)).with("links", lang.list(&links))
}
