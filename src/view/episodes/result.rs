//! Says what an episode has cost, for the caption on which a figure's step ends.

use monscope_core::player::Player;
use monscope_core::player::episodes::Episode;
use monscope_core::player::episodes::conclusion::{Conclusion, LastingQuorum};
use monscope_core::player::phases::Phases;
use monscope_core::sim::Action;
use monscope_core::text::{Lang, Line, LocalizedText};

use super::conclusion::MIN_REPORTED_OUTAGE;
use crate::phrase;
use crate::wording::names::Names;

/// Names the leader, and says how long the current episode took. Returns `None` unless it has ended in one lasting
/// quorum, because the caption of any other conclusion is its result already.
///
/// These sentences name no concept that a scenario can hide.
pub(crate) fn result_caption(phases: &Phases, player: &Player, lang: Lang) -> Option<Line> {
    let episode = phases.episodes.current(player)?;
    let conclusion = episode.conclusion?;
    let quorum = conclusion.quorum()?;
    // A total over periodic actions would keep growing.
    if episode.is_periodic || phases.followed_minority(player.world()).is_some() {
        return None;
    }

    let names = Names { player, lang };
    let opening = if quorum.monmap_size == 1 && conclusion.had_election {
        phrase::CaptionLeadingAlone
    } else if conclusion.had_election {
        phrase::ResultLeads
    } else {
        phrase::ResultStillLeads
    };
    let mut caption = opening.with("mon", names.mon(quorum.leader));
    for sentence in names.result_sentences(&episode, conclusion, quorum) {
        caption = phrase::ResultSentences.with("first", caption).with("second", sentence);
    }
    Some(caption.line(lang))
}

impl Names<'_> {
    fn result_sentences(
        &self,
        episode: &Episode<'_>,
        conclusion: &Conclusion,
        quorum: &LastingQuorum,
    ) -> Vec<LocalizedText> {
        let recovery_time = self.lang.span(conclusion.recovery_time);
        let was_blocked = conclusion.blocked >= MIN_REPORTED_OUTAGE;
        // Startup is not an outage.
        if conclusion.prior_victories == 0 {
            return if was_blocked { vec![phrase::ResultReady.with("span", recovery_time)] } else { Vec::new() };
        }

        let mut sentences = Vec::new();
        if !conclusion.joined.is_empty() {
            sentences.push(phrase::ResultJoined.with("mons", self.mons(conclusion.joined)).with("span", recovery_time));
        }
        if was_blocked {
            sentences.push(self.outage_sentence(episode, conclusion));
        }

        let has_update = episode.actions.iter().any(|entry| matches!(entry.action, Action::Commit { .. }));
        if has_update && !conclusion.has_uncommitted_request {
            let version = self.player.world().monitor(quorum.leader).store.paxos.last_committed;
            sentences.push(phrase::ResultVersion.with("version", version));
        }

        if sentences.is_empty() && !conclusion.has_uncommitted_request {
            sentences.push(phrase::ResultNotBlocked.into());
        }
        sentences
    }
}
