//! Summarizes which monitor leads and why, or why map updates are blocked, and what delayed the election.

use crate::mon::{Branch, MonId, Monitor, Rank, RankSet, Span, State, Time, Timer};
use crate::player::Player;
use crate::scenario::Strategy;
use crate::sim::{Event, EventKind, World};
use crate::view::gather;
use crate::view::inspect::fields::Names;
use crate::view::stage::overlay::{score_text, total_score};
use crate::view::verdict::{StartupStatus, startup_status};
use crate::view::wording::{Lang, Phrase, tenths};

/// A brief explanation of the cluster's current state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InShort {
    /// The summary, such as `mon.b leads because it has the lowest rank of those alive.`
    pub sentence: String,
    /// When the current state began, and what delayed it.
    pub more: String,
}

/// The minimum duration of a wait that is mentioned in an explanation.
pub(super) const MIN_NOTABLE_WAIT: Span = Span::from_secs(1);

/// Summarizes the cluster's state at the player's current time.
pub fn answer(player: &Player, lang: Lang) -> InShort {
    let (names, world) = (Names { player, lang }, player.world());
    let explainer = Explainer { names, world };
    match world.serving().map(|leader| world.monitor(leader)) {
        Some(leader) => {
            InShort { sentence: explainer.explain_leader(leader), more: explainer.describe_victory(leader) }
        }
        None => {
            let phrase = match startup_status(&gather(player), player.now()) {
                Some(StartupStatus::NotStarted) => Phrase::AnswerNotStarted,
                Some(StartupStatus::Electing) => Phrase::AnswerStarting,
                None => Phrase::AnswerNone,
            };
            InShort {
                sentence: phrase.with("why", explainer.blocked_reason()).text(lang),
                more: explainer.describe_outage_start(),
            }
        }
    }
}

/// Builds the sentences that explain a simulated cluster's state.
pub(super) struct Explainer<'a> {
    pub(super) names: Names<'a>,
    pub(super) world: &'a World,
}

impl Explainer<'_> {
    fn format_names(&self, mons: &[MonId]) -> String {
        let names = mons.iter().map(|mon| self.names.mon(*mon));
        self.names.lang.list(&names.collect::<Vec<_>>())
    }

    fn is_running(&self, mon: MonId) -> bool {
        let process = self.world.process(mon);
        process.up && process.paused_by.is_none()
    }

    fn are_connected(&self, a: MonId, b: MonId) -> bool {
        let is_link_up = |from, to| self.world.wire().link(from, to).cut_by.is_none();
        is_link_up(a, b) && is_link_up(b, a)
    }

    /// Returns the monitors that have `ranks` in `monitor`'s monmap.
    fn resolve_ranks(&self, monitor: &Monitor, ranks: RankSet) -> Vec<MonId> {
        let mon_at_rank = |rank| self.world.owner(monitor.monmap.addr(rank)?);
        ranks.iter().filter_map(mon_at_rank).collect()
    }

    fn explain_leader(&self, leader: &Monitor) -> String {
        let monmap = &leader.monmap;
        let lower_ranks = RankSet::below(leader.rank.map_or(0, Rank::index));
        let lower_ranked_mons = self.resolve_ranks(leader, lower_ranks);
        let disallowed_ranks = monmap.disallowed_leaders();
        let phrase = match () {
            () if monmap.len() == 1 => Phrase::AnswerOnly,
            () if monmap.rules.strategy == Strategy::Connectivity => {
                return self.explain_leader_by_score(leader, &lower_ranked_mons);
            }
            () if lower_ranked_mons.is_empty() => Phrase::AnswerLowest,
            () if lower_ranked_mons.iter().all(|mon| !self.world.process(*mon).up) => Phrase::AnswerAlive,
            () if lower_ranks.iter().all(|rank| disallowed_ranks.contains(rank)) => Phrase::AnswerAllowed,
            () => Phrase::AnswerInQuorum,
        };
        let reasons = lower_ranked_mons.iter().map(|mon| self.explain_not_leader(*mon, leader));
        let reasons = self.names.lang.list(&reasons.collect::<Vec<_>>());
        let leader_name = self.names.mon(leader.id);
        phrase.with("mon", &leader_name).with("why", &reasons).text(self.names.lang)
    }

    /// Explains the choice of leader under the connectivity strategy, using the scores shown in the cluster view.
    fn explain_leader_by_score(&self, leader: &Monitor, lower_ranked_mons: &[MonId]) -> String {
        let lang = self.names.lang;
        let eligible_mons = self.resolve_ranks(leader, difference(leader.quorum, leader.monmap.disallowed_leaders()));
        let score_of = |mon: MonId| total_score(self.world.monitor(mon)).unwrap_or_default();
        let describe_rival = |mon: &MonId| match eligible_mons.contains(mon) {
            true => Phrase::AnswerScore
                .with("mon", self.names.mon(*mon))
                .with("score", score_text(score_of(*mon)))
                .text(lang),
            false => self.explain_not_leader(*mon, leader),
        };
        let leader_score = score_of(leader.id);
        let would_win = |mon: &&MonId| {
            score_of(**mon) > leader_score || score_of(**mon) == leader_score && lower_ranked_mons.contains(mon)
        };
        let (phrase, reason) = match eligible_mons.iter().find(would_win) {
            Some(rival) => (Phrase::AnswerOutscored, describe_rival(rival)),
            None if lower_ranked_mons.is_empty() => (Phrase::AnswerConnected, String::new()),
            None => (
                Phrase::AnswerConnectedOver,
                lang.list(&lower_ranked_mons.iter().map(describe_rival).collect::<Vec<_>>()),
            ),
        };
        phrase
            .with("mon", self.names.mon(leader.id))
            .with("score", score_text(leader_score))
            .with("why", reason)
            .text(lang)
    }

    /// Explains why a lower-ranked monitor is not the leader: `mon.a is paused`.
    fn explain_not_leader(&self, mon: MonId, leader: &Monitor) -> String {
        let process = self.world.process(mon);
        let monitor = self.world.monitor(mon);
        let rank = leader.monmap.rank_of_addr(monitor.addr);
        let phrase = match () {
            () if !process.up => Phrase::AnswerDown,
            () if process.paused_by.is_some() => Phrase::AnswerPaused,
            () if !monitor.elector.participating() => Phrase::AnswerExited,
            () if rank.is_some_and(|rank| leader.quorum.contains(rank)) => Phrase::AnswerBarred,
            () if !self.are_connected(mon, leader.id) => Phrase::AnswerCut,
            () => Phrase::AnswerAway,
        };
        phrase.with("mon", self.names.mon(mon)).text(self.names.lang)
    }

    fn describe_victory(&self, leader: &Monitor) -> String {
        let player = self.names.player;
        let last_event_id = self.world.last_event();
        let is_victory = |mark: &&Event| {
            mark.kind == EventKind::Victory && mark.mon == Some(leader.id) && mark.id.get() <= last_event_id
        };
        let Some(victory) = player.known_marks().iter().rev().find(is_victory) else {
            return String::new();
        };
        let leader_changes = player.reigns();
        let current_index = leader_changes.iter().rposition(|term| term.at <= player.now());
        let last_two_terms = current_index.and_then(|current_index| {
            Some((&leader_changes[current_index], &leader_changes[current_index.checked_sub(1)?]))
        });
        // Report the preceding outage only if this victory ended it: the outage began before the victory and ended
        // shortly after.
        let preceding_outage = last_two_terms
            .filter(|(_, outage)| outage.leader.is_none() && outage.at <= victory.at)
            .filter(|(term, _)| term.at.since(victory.at) < MIN_NOTABLE_WAIT)
            .map(|(term, outage)| (outage.at, term.at.since(outage.at)))
            .filter(|(_, span)| *span >= MIN_NOTABLE_WAIT);
        let victory_time = tenths(victory.at.0);
        let Some((outage_start, span)) = preceding_outage else {
            return Phrase::AnswerSince.with("at", victory_time).text(self.names.lang);
        };
        let waits = self.names.lang.list(&self.describe_waits(victory, outage_start));
        let span = self.names.lang.span_whole(span);
        Phrase::AnswerTook.with("at", victory_time).with("span", &span).with("waits", &waits).text(self.names.lang)
    }

    /// Describes the waits between `outage_start` and a victory, in chronological order.
    fn describe_waits(&self, final_victory: &Event, outage_start: Time) -> Vec<String> {
        let player = self.names.player;
        let mut waits: Vec<(Phrase, &Event, Span)> = Vec::new();
        let mut event = final_victory;
        loop {
            let cause = event.cause.and_then(|cause| player.known_event(cause));
            let wait_start = cause.map_or(outage_start, |cause| cause.at.max(outage_start));
            let (phrase, span) = (wait_phrase(event), event.at.since(wait_start));
            match waits.iter_mut().find(|(existing, ..)| *existing == phrase) {
                Some((.., total)) => *total = *total + span,
                None => waits.push((phrase, event, span)),
            }
            match cause {
                Some(cause) if cause.at > outage_start => event = cause,
                _ => break,
            }
        }
        let notable_waits = waits.iter().rev().filter(|(.., span)| *span >= MIN_NOTABLE_WAIT);
        notable_waits
            .map(|(phrase, event, span)| {
                let span = self.names.lang.span_whole(*span);
                let mon = event.mon.map(|mon| self.names.mon(mon));
                // Look up the victory that ended this wait. With repeated elections, it may not be the final one.
                let ends_this_wait = |mark: &&Event| mark.kind == EventKind::Victory && mark.cause == Some(event.id);
                let victory = player.known_marks().iter().rev().find(ends_this_wait).unwrap_or(final_victory);
                let non_voters = match victory.mon.map(|mon| self.world.monitor(mon)) {
                    Some(monitor) => {
                        self.resolve_ranks(monitor, difference(RankSet::below(monitor.monmap.len()), victory.quorum))
                    }
                    None => Vec::new(),
                };
                phrase
                    .with("span", &span)
                    .with("mon", mon.unwrap_or_default())
                    .with("mons", self.format_names(&non_voters))
                    .with("what", self.names.deed(event))
                    .text(self.names.lang)
            })
            .collect()
    }

    fn describe_outage_start(&self) -> String {
        let since = self.world.unwritable_since();
        let Some(since) = since.filter(|since| *since > Time::ZERO) else {
            return String::new();
        };
        let action = self.names.player.unwritable_because();
        let description = action.map(|(action, _)| self.names.did(action));
        let phrase = match description {
            Some(_) => Phrase::AnswerBegan,
            None => Phrase::AnswerBeganAlone,
        };
        let description = description.unwrap_or_default();
        phrase.with("at", tenths(since.0)).with("what", &description).text(self.names.lang)
    }

    /// Explains why map updates are blocked, as a clause.
    pub(super) fn blocked_reason(&self) -> String {
        let Some(monmap) = self.world.newest_map() else {
            return String::new();
        };
        let addrs = monmap.members.iter().map(|member| member.addr);
        let members: Vec<MonId> = addrs.filter_map(|addr| self.world.owner(addr)).collect();
        let running_members: Vec<MonId> = members.iter().copied().filter(|mon| self.is_running(*mon)).collect();
        let is_participating = |mon: &MonId| self.world.monitor(*mon).elector.participating();
        let voters: Vec<MonId> = running_members.iter().copied().filter(is_participating).collect();
        let majority = monmap.majority();
        let (phrase, count) = match () {
            () if running_members.is_empty() => (Phrase::NoneRuns, 0),
            () if running_members.len() < majority => (Phrase::NoneUp, running_members.len()),
            () if voters.len() < majority => (Phrase::NoneVote, voters.len()),
            () if self.largest_component_size(&voters) < majority => (Phrase::NoneReach, 0),
            () => match self.explain_wait(&voters) {
                Some(reason) => return reason,
                None => (Phrase::NoneProbing, 0),
            },
        };
        phrase
            .with("n", count as u64)
            .with("all", monmap.len() as u64)
            .with("need", majority as u64)
            .text(self.names.lang)
    }

    /// Returns the size of the largest group of `mons` that are connected, directly or indirectly.
    fn largest_component_size(&self, mons: &[MonId]) -> usize {
        let mut unvisited = mons.to_vec();
        let mut largest_size = 0;
        while let Some(first) = unvisited.pop() {
            let mut component = vec![first];
            let mut next_index = 0;
            while let Some(mon) = component.get(next_index).copied() {
                let is_neighbor = |other: &MonId| self.are_connected(mon, *other);
                component.extend(unvisited.iter().copied().filter(is_neighbor));
                unvisited.retain(|other| !is_neighbor(other));
                next_index += 1;
            }
            largest_size = largest_size.max(component.len());
        }
        largest_size
    }

    /// Explains what a running and connected majority is still waiting for.
    fn explain_wait(&self, voters: &[MonId]) -> Option<String> {
        let monitors = || voters.iter().map(|mon| self.world.monitor(*mon));
        if let Some(leader) = monitors().find(|monitor| monitor.state == State::Leader) {
            return Some(self.explain_incomplete_quorum(leader));
        }
        if monitors().all(|monitor| monitor.state == State::Peon) {
            let peon = monitors().min_by_key(|monitor| monitor.armed(Timer::LeaseTimeout).map(|timer| timer.at.0))?;
            let leader = self.resolve_ranks(peon, peon.leader.map_or(RankSet::EMPTY, RankSet::one));
            if leader.iter().any(|mon| self.is_running(*mon) && self.are_connected(*mon, peon.id)) {
                // Report an election: the old leader is reachable but no longer leading, so it must have started one.
                let (majority, member_count) = (peon.monmap.majority() as u64, peon.monmap.len() as u64);
                return Some(
                    Phrase::NoneElecting.with("need", majority).with("all", member_count).text(self.names.lang),
                );
            }
            let leader_name = self.format_names(&leader);
            let timeout_time = tenths(peon.armed(Timer::LeaseTimeout)?.at.0);
            // Omit the expiry time if the peon has no lease, which happens when a pending write has revoked it.
            let lease_expiry_us = peon.lease_end().map_or(0, |end| end.0);
            let phrase = if lease_expiry_us == 0 { Phrase::NoneMissed } else { Phrase::NoneMissedLease };
            return Some(
                phrase
                    .with("mon", &leader_name)
                    .with("at", timeout_time)
                    .with("expiry", tenths(lease_expiry_us))
                    .text(self.names.lang),
            );
        }
        let vote_count = |monitor: &&Monitor| monitor.elector.voters().len();
        let mut electing_monitors = monitors().filter(|monitor| monitor.state == State::Electing);
        let candidate =
            electing_monitors.clone().filter(|monitor| monitor.elector.electing_me()).max_by_key(vote_count);
        let monitor = candidate.or_else(|| electing_monitors.next())?;
        let (majority, member_count) = (monitor.monmap.majority(), monitor.monmap.len());
        let mut voters = monitor.elector.voters();
        if let Some(own_rank) = monitor.rank {
            voters.insert(own_rank);
        }
        let timer =
            monitor.armed(Timer::Election).filter(|_| monitor.elector.electing_me() && voters.len() >= majority);
        let non_voter_names =
            self.format_names(&self.resolve_ranks(monitor, difference(RankSet::below(member_count), voters)));
        let phrase = match timer {
            Some(_) => Phrase::NoneWaits,
            None => Phrase::NoneElecting,
        };
        Some(
            phrase
                .with("mon", self.names.mon(monitor.id))
                .with("mons", &non_voter_names)
                .with("at", tenths(timer.map_or(0, |timer| timer.at.0)))
                .with("need", majority as u64)
                .with("all", member_count as u64)
                .text(self.names.lang),
        )
    }

    /// Explains which members of its quorum a leader is waiting for.
    fn explain_incomplete_quorum(&self, leader: &Monitor) -> String {
        let mut members = self.resolve_ranks(leader, leader.quorum);
        members.retain(|mon| *mon != leader.id);
        let is_unreachable = |mon: &MonId| !self.is_running(*mon) || !self.are_connected(*mon, leader.id);
        let unreachable_peons: Vec<MonId> = members.into_iter().filter(is_unreachable).collect();
        let phrase = if unreachable_peons.is_empty() { Phrase::NoneFollow } else { Phrase::NoneLost };
        let (leader_name, peon_names) = (self.names.mon(leader.id), self.format_names(&unreachable_peons));
        phrase.with("mon", &leader_name).with("mons", &peon_names).text(self.names.lang)
    }
}

const fn difference(set: RankSet, excluded: RankSet) -> RankSet {
    RankSet(set.0 & !excluded.0)
}

/// Returns the phrase that describes the time spent waiting for `event`.
fn wait_phrase(event: &Event) -> Phrase {
    match (event.kind, event.timer) {
        (EventKind::User, _) => Phrase::TookDeed,
        (EventKind::Timer, Some(Timer::LeaseTimeout)) => Phrase::TookLease,
        (EventKind::Timer, Some(Timer::LeaseRenew)) => Phrase::TookRenewal,
        (EventKind::Timer, Some(Timer::LeaseAck | Timer::Accept | Timer::Collect)) => Phrase::TookAnswer,
        (EventKind::Timer, Some(Timer::Probe)) => Phrase::TookProbe,
        (EventKind::Timer, Some(Timer::Election)) => match event.branch() {
            Some(Branch::Expire1 | Branch::AEnd1) => Phrase::TookVotes,
            _ => Phrase::TookElection,
        },
        (EventKind::Timer, _) => Phrase::TookTimer,
        _ => Phrase::TookMessage,
    }
}
