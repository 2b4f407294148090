//! Describes the conclusion of an episode.

use monscope_core::mon::{ElectionRule, MonId, Span, Time};
use monscope_core::player::episodes::Episode;
use monscope_core::player::episodes::blame::Blame;
use monscope_core::player::episodes::conclusion::{
    Absence, Conclusion, EndState, LastingQuorum, LeaderReason, Obstacle, Outcome, StormCause,
};
use monscope_core::player::episodes::fault::Fault;
use monscope_core::player::episodes::rule_blame::{Improvement, RuleBlame};
use monscope_core::player::episodes::scores::Penalty;
use monscope_core::player::episodes::sync_loops::sync_loops;
use monscope_core::scenario::rule_names;
use monscope_core::sim::{MonSet, SyncSetback};
use monscope_core::text::{LocalizedText, Phrase};

use super::{MAX_LISTED_ITEMS, describe_faults, join_sentences, rule_effect};
use crate::phrase;
use crate::wording::names::{Names, name};

/// The shortest outage that is not rounded to zero.
pub(crate) const MIN_REPORTED_OUTAGE: Span = Span::from_ms(5);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConclusionText {
    pub at: Time,
    pub outcome: Outcome,
    /// The outcome in a few words, if it is decided.
    pub(crate) label: Option<String>,
    /// One sentence that states the outcome.
    pub summary: String,
    pub explanation: String,
}

impl ConclusionText {
    pub fn text(&self) -> String {
        join_sentences(&[self.summary.clone(), self.explanation.clone()])
    }
}

impl Names<'_> {
    pub(super) fn conclusion_text(&self, episode: &Episode<'_>, conclusion: &Conclusion) -> ConclusionText {
        let lang = self.lang;
        let (summary, mut sentences) = self.describe_outcome(episode, conclusion);
        sentences.insert(0, self.describe_blame(conclusion));
        self.push_remarks(conclusion, &mut sentences);

        ConclusionText {
            at: conclusion.at,
            outcome: conclusion.outcome(),
            label: self.conclusion_label(conclusion).map(|label| label.text(lang)),
            summary: summary.text(lang),
            explanation: join_sentences(&sentences),
        }
    }

    /// Returns the sentence that states the outcome, and those that explain it.
    fn describe_outcome(&self, episode: &Episode<'_>, conclusion: &Conclusion) -> (LocalizedText, Vec<String>) {
        let lang = self.lang;
        // While faults recur, the details of an outcome hold for only part of each cycle.
        let is_cyclic = conclusion.persistent_faults.is_some();

        match &conclusion.result {
            EndState::Quorum(quorum) if is_cyclic => (self.quorum_summary(quorum, conclusion), Vec::new()),
            EndState::Quorum(quorum) => {
                (self.quorum_summary(quorum, conclusion), self.explain_quorum(quorum, episode, conclusion))
            }
            EndState::SeveralLeaders(leaders) => (
                phrase::EndSeveralLeaders.with("mons", self.mons(*leaders)),
                self.explain_several_leaders(*leaders, &conclusion.blame),
            ),
            EndState::NoQuorum(obstacle) => {
                let explanation = self.explain_obstacle(obstacle.as_ref()).text(lang);
                (phrase::EndNoQuorum.into(), vec![self.faults(&conclusion.limiting_faults), explanation])
            }
            EndState::RepeatedElections { winners, cause } => {
                let mut sentences = Vec::new();
                // If the missing wait is the only cause, the explanation would only list the winners.
                let is_explained_by_rule = cause.is_none() && self.blames_missing_wait(conclusion);
                if !is_cyclic && !is_explained_by_rule {
                    sentences.push(self.explain_storm(*winners, cause.as_ref()).text(lang));
                }
                if episode.end.is_none_or(|end| self.player.now() < end) {
                    sentences.push(self.victories_so_far(episode, conclusion));
                }
                (phrase::EndRepeated.into(), sentences)
            }
            EndState::Undecided => (phrase::EndUndecided.into(), vec![lang.owned(phrase::EndWorkLimit)]),
        }
    }

    fn victories_so_far(&self, episode: &Episode<'_>, conclusion: &Conclusion) -> String {
        let count = u64::from(self.player.world().victories() - conclusion.prior_victories);
        let elapsed = self.player.now().since(episode.start).round_up(Span::SECOND);
        phrase::EndVictories.with("n", count).with("span", self.lang.span_whole(elapsed)).text(self.lang)
    }

    /// Describes the blamed faults, and says so if the simulation has not established that they are the cause.
    fn describe_blame(&self, conclusion: &Conclusion) -> String {
        let blame = &conclusion.blame;
        let is_in_doubt = blame.established().len() < blame.faults.len() && !self.blames_missing_wait(conclusion);
        let doubt = if is_in_doubt { self.lang.text(phrase::EndUntested) } else { "" };
        join_sentences(&[self.faults(&blame.faults), doubt.to_owned()])
    }

    /// Adds the sentences that can follow any outcome.
    fn push_remarks(&self, conclusion: &Conclusion, sentences: &mut Vec<String>) {
        let lang = self.lang;
        if let Some(ends) = conclusion.stalled_link {
            sentences.push(phrase::EndStalledLink.with("mons", self.mons(ends)).text(lang));
        }
        if !conclusion.switching_monitors.is_empty() {
            let mons = self.mons(conclusion.switching_monitors);
            sentences.push(phrase::EndSwitchingMonmaps.with("mons", mons).text(lang));
        }

        sentences.extend(conclusion.sync_loops.iter().map(|&(setback, mons)| self.explain_sync_loop(setback, mons)));

        if let Some(version) = conclusion.conflicting_version {
            sentences.push(phrase::Conflict.with("version", version).text(lang));
        }
        if let Some(version) = conclusion.earlier_conflicting_version {
            sentences.push(phrase::EndConflictRemains.with("version", version).text(lang));
        }

        if let Some(blame) = conclusion.rule_blame {
            sentences.push(self.explain_rules(blame));
        } else if self.blames_missing_wait(conclusion) {
            sentences.push(rule_effect(ElectionRule::WaitForAll).text(lang));
        }

        if conclusion.has_uncommitted_request {
            sentences.push(self.explain_requests(conclusion));
        }
        if let Some(faults) = &conclusion.persistent_faults {
            sentences.extend([self.faults(faults), lang.owned(phrase::EndRecurring)]);
        }

        // Chance cannot supply a missing majority.
        let is_certain = matches!(
            conclusion.result,
            EndState::NoQuorum(Some(Obstacle::NoMajority { .. } | Obstacle::NoReachableMajority { .. }))
        );
        if conclusion.is_provisional && !is_certain {
            sentences.push(lang.owned(phrase::EndProvisional));
        }
    }

    /// Names the monitors that keep synchronizing at the player's current time, with the reasons.
    pub fn describe_sync_loops(&self) -> Vec<String> {
        let loops = sync_loops(self.player.world());
        loops.into_iter().map(|(setback, mons)| self.explain_sync_loop(setback, mons)).collect()
    }

    fn explain_sync_loop(&self, setback: SyncSetback, mons: MonSet) -> String {
        let reason = match setback {
            SyncSetback::Drift => phrase::EndSyncDrift,
            SyncSetback::Trimmed => phrase::EndSyncTrimmed,
            SyncSetback::Timeout => phrase::EndSyncTimeout,
            SyncSetback::Interrupted => phrase::EndSyncInterrupted,
        };
        let phrase = if mons.len() == 1 { phrase::EndSyncLoopOne } else { phrase::EndSyncLoop };
        phrase.with("mons", self.mons(mons)).with("reason", reason).text(self.lang)
    }

    fn explain_several_leaders(&self, leaders: MonSet, blame: &Blame) -> Vec<String> {
        let mut sentences = Vec::new();
        if let Some(leader) = leaders.iter().find(|leader| blame.faults.contains(&Fault::Exited(*leader))) {
            sentences.push(phrase::EndExitedLeader.with("mon", self.mon(leader)).text(self.lang));
        }
        sentences.push(self.lang.owned(phrase::EndSeparateQuorums));

        // Quorums that a cut separates can merge after its repair, because a delayed proposal then arrives.
        if !blame.established().iter().any(Fault::is_cut) {
            sentences.push(self.lang.owned(phrase::EndQuorumsDoNotProbe));
        }
        sentences
    }

    /// Returns whether the conclusion gives `wait_for_all` as a cause.
    fn blames_missing_wait(&self, conclusion: &Conclusion) -> bool {
        if let Some(blame) = conclusion.rule_blame {
            return blame.rules.contains(ElectionRule::WaitForAll);
        }
        // Such a run can have no lasting quorum with the rule on either, so that neither it nor a fault is blamed.
        self.player.world().rules_off().contains(ElectionRule::WaitForAll)
            && conclusion.outcome() == Outcome::RepeatedElections
            && conclusion.blame.decisive.is_empty()
    }

    fn explain_rules(&self, RuleBlame { rules, improvement }: RuleBlame) -> String {
        let comparison = match improvement {
            Improvement::NoSecondLeader { has_quorum: true } => phrase::EndRuleNoSecondLeader.into(),
            Improvement::NoSecondLeader { has_quorum: false } => phrase::EndRuleNoLeader.into(),
            Improvement::Quorum(size) => phrase::EndRuleQuorum.with("count", size as u64),
            Improvement::Sooner(gain) => phrase::EndRuleSooner.with("span", self.lang.span_left(gain)),
            Improvement::NoConflict => phrase::EndRuleNoConflict.into(),
        };

        let sentences = rules.iter().map(rule_effect).chain([comparison.with("rules", rule_names(rules))]);
        join_sentences(&sentences.map(|sentence| sentence.text(self.lang)).collect::<Vec<_>>())
    }

    fn explain_requests(&self, conclusion: &Conclusion) -> String {
        let failed = &conclusion.failed_requests;
        let mut sentences = Vec::new();
        for (phrase, indices) in [(phrase::EndRefused, &failed.refused), (phrase::EndQueued, &failed.queued)] {
            for entry in indices.iter().take(MAX_LISTED_ITEMS).filter_map(|index| self.player.script().get(*index)) {
                sentences.push(phrase.with("action", self.command(&entry.action)).text(self.lang));
            }
        }

        if sentences.is_empty() { self.lang.owned(phrase::EndUncommitted) } else { join_sentences(&sentences) }
    }

    pub(super) fn conclusion_label(&self, conclusion: &Conclusion) -> Option<LocalizedText> {
        match &conclusion.result {
            EndState::Quorum(quorum) => Some(phrase::EpisodeLeads.with("mon", self.mon(quorum.leader))),
            EndState::SeveralLeaders(leaders) => Some(phrase::EpisodeLeadTogether.with("mons", self.mons(*leaders))),
            EndState::NoQuorum(_) => Some(phrase::EpisodeNoQuorum.into()),
            EndState::RepeatedElections { .. } => Some(phrase::EpisodeRepeated.into()),
            EndState::Undecided => None,
        }
    }

    pub(super) fn conclusion_caption(&self, conclusion: &Conclusion) -> LocalizedText {
        match &conclusion.result {
            EndState::Quorum(quorum) => self.leader_caption(quorum.leader, quorum.members.len(), quorum.monmap_size),
            EndState::SeveralLeaders(leaders) => match conclusion.conflicting_version {
                Some(version) => phrase::Conflict.with("version", version),
                None => phrase::EndSeveralLeaders.with("mons", self.mons(*leaders)),
            },
            EndState::NoQuorum(obstacle) => match *obstacle {
                Some(Obstacle::NoMajority { available: MonSet::EMPTY, .. }) => phrase::EndNoVoters.into(),
                Some(Obstacle::NoMajority { available, monmap_size }) => {
                    with_counts(phrase::CaptionNoMajority, available.len(), monmap_size)
                }
                Some(Obstacle::NoReachableMajority { most, monmap_size, .. }) => {
                    with_counts(phrase::CaptionNoReachableMajority, most, monmap_size)
                }
                Some(Obstacle::NoEligibleLeader(_)) => phrase::CaptionNoEligibleLeader.into(),
                Some(Obstacle::WastedVotes { candidate, .. }) => {
                    phrase::CaptionWastedVotes.with("mon", self.mon(candidate))
                }
                _ => phrase::CaptionBlocked.into(),
            },
            EndState::RepeatedElections { cause, .. } => match *cause {
                Some(StormCause::Rivals { mons, .. }) => phrase::CaptionRivals.with("mons", self.mons(mons)),
                Some(StormCause::Outsider { mon, .. } | StormCause::MissedVictory { mon, .. }) => {
                    phrase::CaptionOutsider.with("mon", self.mon(mon))
                }
                Some(StormCause::Timeouts { mons, .. }) => phrase::EndTimeouts.with("mons", self.mons(mons)),
                None => phrase::EndRepeated.into(),
            },
            EndState::Undecided => phrase::EndUndecided.into(),
        }
    }

    fn quorum_summary(&self, quorum: &LastingQuorum, conclusion: &Conclusion) -> LocalizedText {
        let (phrase, others) =
            if conclusion.had_election { leader_reason(quorum) } else { (phrase::EndUnchanged, quorum.disallowed) };
        phrase.with("mon", self.mon(quorum.leader)).with("mons", self.mons(others))
    }

    fn explain_quorum(&self, quorum: &LastingQuorum, episode: &Episode<'_>, conclusion: &Conclusion) -> Vec<String> {
        let lang = self.lang;
        let was_blocked = conclusion.blocked >= MIN_REPORTED_OUTAGE;
        let mut sentences = Vec::new();

        let is_unaffected =
            !conclusion.had_election && !conclusion.is_provisional && !conclusion.has_uncommitted_request;
        if is_unaffected && quorum.monmap_size > 1 {
            sentences.push(lang.owned(if was_blocked { phrase::EndBriefFault } else { phrase::EndLeasesArrive }));
        }

        if matches!(quorum.reason, LeaderReason::OnlyMonitor { has_exited: true }) {
            sentences.push(lang.owned(phrase::EndExitedAlone));
        }

        let mut has_cut_lowered_score = false;
        if conclusion.had_election
            && let LeaderReason::Score(scores) = &quorum.reason
        {
            for &(penalty, mons) in scores.iter().flat_map(|scores| &scores.penalties).take(MAX_LISTED_ITEMS) {
                has_cut_lowered_score |= matches!(penalty, Penalty::Cut(_));
                sentences.push(self.explain_penalty(penalty, mons).text(lang));
            }
            if !quorum.disallowed.is_empty() {
                sentences.push(phrase::EndDisallowed.with("mons", self.mons(quorum.disallowed)).text(lang));
            }
        }

        for &(absence, mons) in &quorum.absent {
            sentences.push(self.explain_absence(absence, mons));
        }
        if !quorum.ignored.is_empty() {
            sentences.push(self.explain_ignored(quorum.ignored));
        }
        sentences.extend(self.describe_site_change(conclusion));

        // This sentence calls the cut harmless, so it would contradict a penalty for a cut.
        if quorum.has_cut_between_peons && !has_cut_lowered_score {
            sentences.push(lang.owned(phrase::EndCutBetweenPeons));
        }
        if !quorum.early_leases.is_empty() {
            sentences.push(phrase::EndEarlyLeases.with("mons", self.mons(quorum.early_leases)).text(lang));
        }
        // Startup is not an outage.
        if was_blocked && conclusion.prior_victories > 0 {
            sentences.push(self.describe_outage(episode, conclusion));
        }
        sentences
    }

    fn explain_absence(&self, absence: Absence, mons: MonSet) -> String {
        let describe = |phrase: Phrase| phrase.with("mons", self.mons(mons)).text(self.lang);
        let fault_text = |fault: fn(MonId) -> Fault| self.faults(&mons.iter().map(fault).collect::<Vec<_>>());
        match absence {
            Absence::Down => fault_text(Fault::Down),
            Absence::Paused => fault_text(Fault::Paused),
            Absence::Exited => fault_text(Fault::Exited),
            Absence::TooOld => describe(phrase::EndTooOld),
            Absence::Unreachable => describe(phrase::EndUnreachable),
            Absence::Filtered => describe(phrase::EndFiltered),
            Absence::Slow => describe(phrase::EndSlow),
            Absence::Lossy => describe(phrase::EndLossy),
            Absence::Ignored | Absence::Unknown => describe(phrase::EndAbsent),
        }
    }

    fn explain_ignored(&self, mons: MonSet) -> String {
        let admits_outsiders = !self.player.world().rules_off().contains(ElectionRule::AdmitOutsider);
        let phrase = if admits_outsiders { phrase::EndIgnored } else { phrase::EndBehind };
        phrase.with("mons", self.mons(mons)).text(self.lang)
    }

    /// Says that a stretch cluster has lost a site, or recovered one.
    fn describe_site_change(&self, conclusion: &Conclusion) -> Option<String> {
        let (phrase, site) = match conclusion.lost_site {
            Some(site) => (phrase::EndDegraded, site),
            None => (phrase::EndRecovered, conclusion.recovered_site?),
        };
        Some(phrase.with("site", self.player.world().location(site).unwrap_or_default()).text(self.lang))
    }

    pub(super) fn outage_sentence(&self, episode: &Episode<'_>, conclusion: &Conclusion) -> LocalizedText {
        let message = match conclusion.blocked_since {
            Some(at) if at < episode.start => {
                phrase::EndBlockedEarlier.with("at", self.lang.span_left(at.since(Time::ZERO)))
            }
            _ => phrase::EndBlocked.into(),
        };
        message.with("span", self.lang.span(conclusion.blocked))
    }

    fn describe_outage(&self, episode: &Episode<'_>, conclusion: &Conclusion) -> String {
        let lang = self.lang;
        let mut sentences = vec![self.outage_sentence(episode, conclusion).text(lang)];

        // A sweep shows the longest outage, so give that too.
        let longest = lang.span(conclusion.longest_blocked);
        if longest != lang.span(conclusion.blocked) {
            sentences.push(phrase::EndLongestOutage.with("span", longest).text(lang));
        }
        join_sentences(&sentences)
    }

    pub(super) fn explain_penalty(&self, penalty: Penalty, mons: MonSet) -> LocalizedText {
        let message = match penalty {
            Penalty::Cut(ends) => phrase::EndScoreCut.with("ends", self.mons(ends)),
            Penalty::BothWereCut => phrase::EndScoreBothWereCut.into(),
            Penalty::ReporterWasPaused(peer) => self.with_other(phrase::EndScoreReporterWasPaused, peer),
            Penalty::WasCut => phrase::EndScoreWasCut.into(),
            Penalty::WasDown if mons.len() == 1 => phrase::EndScoreWasDownOne.into(),
            Penalty::WasDown => phrase::EndScoreWasDown.into(),
            Penalty::WasPaused => phrase::EndScoreWasPaused.into(),
            Penalty::MissedPings(peer) => phrase::EndScoreMissedPings.with("other", self.mon(peer)),
            Penalty::Unreported => phrase::EndScoreUnreported.into(),
            Penalty::Rounding => phrase::EndScoreRounding.into(),
        };
        message.with("mons", self.mons(mons))
    }

    fn explain_obstacle(&self, obstacle: Option<&Obstacle>) -> LocalizedText {
        let Some(obstacle) = obstacle else { return phrase::EndNoWinner.into() };
        match *obstacle {
            Obstacle::NoMajority { available: MonSet::EMPTY, .. } => phrase::EndNoVoters.into(),
            Obstacle::NoMajority { available, monmap_size } => {
                with_counts(phrase::EndNoMajority, available.len(), monmap_size).with("mons", self.mons(available))
            }
            Obstacle::NoReachableMajority { most, monmap_size } => {
                with_counts(phrase::EndNoReachableMajority, most, monmap_size)
            }
            Obstacle::NoEligibleLeader(mons) => phrase::EndNoEligibleLeader.with("mons", self.mons(mons)),
            Obstacle::WastedVotes { candidate, voters } => {
                phrase::EndWastedVotes.with("mon", self.mon(candidate)).with("mons", self.mons(voters))
            }
            Obstacle::StuckProbing(mons) => phrase::EndStuckProbing.with("mons", self.mons(mons)),
            Obstacle::FilteredUpdates(leader) => phrase::EndFilteredUpdates.with("mon", self.mon(leader)),
            Obstacle::SlowVotes => phrase::EndSlowVotes.into(),
            Obstacle::Network => phrase::EndFaultyLinks.into(),
        }
    }

    fn explain_storm(&self, winners: MonSet, cause: Option<&StormCause>) -> LocalizedText {
        let with_pair = |phrase: Phrase, mon, other| phrase.with("mon", self.mon(mon)).with("other", self.mon(other));
        match cause.copied() {
            Some(StormCause::Rivals { mons }) => phrase::EndRivals.with("mons", self.mons(mons)),
            Some(StormCause::Outsider { mon, leader, is_slow }) => {
                with_pair(if is_slow { phrase::EndSlowOutsider } else { phrase::EndOutsider }, mon, leader)
            }
            Some(StormCause::MissedVictory { mon, leader }) => with_pair(phrase::EndMissedVictory, mon, leader),
            Some(StormCause::Timeouts { mons }) => phrase::EndTimeouts.with("mons", self.mons(mons)),
            None => phrase::EndWinners.with("mons", self.mons(winners)),
        }
    }

    fn faults(&self, faults: &[Fault]) -> String {
        describe_faults(faults, &|mon| name(self.player, mon), self.lang)
    }
}

/// Returns the phrase that says why the leader won, and the other monitors that the phrase can name.
fn leader_reason(quorum: &LastingQuorum) -> (Phrase, MonSet) {
    let phrase = match &quorum.reason {
        LeaderReason::OnlyMonitor { .. } => phrase::EndOnlyMonitor,
        LeaderReason::LowestRank => phrase::EndLowestRank,
        LeaderReason::LowestRankInQuorum => phrase::EndLowestRankInQuorum,
        LeaderReason::LowestAllowedRank => phrase::EndLowestAllowedRank,
        LeaderReason::Score(None) => phrase::EndScore,
        LeaderReason::Score(Some(scores)) if !scores.tied.is_empty() => return (phrase::EndScoreTie, scores.tied),
        LeaderReason::Score(Some(scores)) if scores.lower.is_empty() => phrase::EndOnlyAllowed,
        LeaderReason::Score(Some(scores)) if scores.penalties.is_empty() => phrase::EndUnbeaten,
        LeaderReason::Score(Some(scores)) => return (phrase::EndHigherScore, scores.lower),
    };
    (phrase, quorum.disallowed)
}

fn with_counts(phrase: Phrase, count: usize, monmap_size: usize) -> LocalizedText {
    let majority = monmap_size as u64 / 2 + 1;
    phrase.with("count", count as u64).with("needed", majority).with("total", monmap_size as u64)
}
