//! Summarizes which monitor leads and why, or why map updates are blocked, and what delayed the election.

use crate::mon::{Branch, MonId, Monitor, Rank, RankSet, Span, State, Time, Timer};
use crate::player::Player;
use crate::scenario::Strategy;
use crate::sim::{Event, EventKind, World};
use crate::text::Strings;
use crate::view::gather;
use crate::view::inspect::fields::Names;
use crate::view::stage::overlay::{score_text, total_score};
use crate::view::verdict::{Startup, startup};
use crate::view::wording::{Lang, Phrase, tenths};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InShort {
    /// The summary, such as `mon.b leads because it has the lowest rank of those alive.`
    pub sentence: String,
    /// When the current state began, and what delayed it.
    pub more: String,
}

/// Shorter waits are not mentioned.
pub(super) const LONG: Span = Span::from_secs(1);

/// Summarizes the cluster's state at the player's current time.
pub fn answer(player: &Player, lang: Lang) -> InShort {
    let (names, world) = (Names { player, lang }, player.world());
    let look = Look { names, world };
    match world.serving().map(|leader| world.monitor(leader)) {
        Some(leader) => InShort { sentence: look.leads(leader), more: look.since(leader) },
        None => {
            let phrase = match startup(&gather(player), player.now()) {
                Some(Startup::NotStarted) => Phrase::AnswerNotStarted,
                Some(Startup::Electing) => Phrase::AnswerStarting,
                None => Phrase::AnswerNone,
            };
            InShort { sentence: phrase.with("why", look.why_none()).text(lang), more: look.since_none() }
        }
    }
}

pub(super) struct Look<'a> {
    pub(super) names: Names<'a>,
    pub(super) world: &'a World,
}

impl Look<'_> {
    fn list(&self, mons: &[MonId]) -> String {
        let names = mons.iter().map(|mon| self.names.mon(*mon));
        self.names.lang.list(&names.collect::<Vec<_>>())
    }

    fn runs(&self, mon: MonId) -> bool {
        let process = self.world.process(mon);
        process.up && process.paused_by.is_none()
    }

    fn hear_each_other(&self, a: MonId, b: MonId) -> bool {
        let open = |from, to| self.world.wire().link(from, to).cut_by.is_none();
        open(a, b) && open(b, a)
    }

    /// Returns the monitors that have `ranks` in `monitor`'s monmap.
    fn ranked(&self, m: &Monitor, ranks: RankSet) -> Vec<MonId> {
        let owner = |rank| self.world.owner(m.monmap.addr(rank)?);
        ranks.iter().filter_map(owner).collect()
    }


    fn leads(&self, leader: &Monitor) -> String {
        let map = &leader.monmap;
        let lower = RankSet::below(leader.rank.map_or(0, Rank::index));
        let passed = self.ranked(leader, lower);
        let barred = map.disallowed_leaders();
        let phrase = match () {
            () if map.len() == 1 => Phrase::AnswerOnly,
            () if map.rules.strategy == Strategy::Connectivity => return self.leads_by_score(leader, &passed),
            () if passed.is_empty() => Phrase::AnswerLowest,
            () if passed.iter().all(|mon| !self.world.process(*mon).up) => Phrase::AnswerAlive,
            () if lower.iter().all(|rank| barred.contains(rank)) => Phrase::AnswerAllowed,
            () => Phrase::AnswerInQuorum,
        };
        let why = passed.iter().map(|mon| self.passed_over(*mon, leader));
        let why = self.names.lang.list(&why.collect::<Vec<_>>());
        let mon = self.names.mon(leader.id);
        phrase.with("mon", &mon).with("why", &why).text(self.names.lang)
    }

    /// Explains the choice of leader by the connection scores that the overlay shows.
    fn leads_by_score(&self, leader: &Monitor, passed: &[MonId]) -> String {
        let lang = self.names.lang;
        let eligible = self.ranked(leader, without(leader.quorum, leader.monmap.disallowed_leaders()));
        let score = |mon: MonId| total_score(self.world.monitor(mon)).unwrap_or_default();
        let describe = |mon: &MonId| match eligible.contains(mon) {
            true => {
                Strings::AnswerScore.with("mon", self.names.mon(*mon)).with("score", score_text(score(*mon))).text(lang)
            }
            false => self.passed_over(*mon, leader),
        };
        let own = score(leader.id);
        let would_win = |mon: &&MonId| score(**mon) > own || score(**mon) == own && passed.contains(mon);
        let (phrase, why) = match eligible.iter().find(would_win) {
            Some(rival) => (Strings::AnswerOutscored, describe(rival)),
            None if passed.is_empty() => (Phrase::AnswerConnected, String::new()),
            None => (Strings::AnswerConnectedOver, lang.list(&passed.iter().map(describe).collect::<Vec<_>>())),
        };
        phrase.with("mon", self.names.mon(leader.id)).with("score", score_text(own)).with("why", why).text(lang)
    }

    /// Explains why a lower-ranked monitor is not the leader: `mon.a is paused`.
    fn passed_over(&self, mon: MonId, leader: &Monitor) -> String {
        let process = self.world.process(mon);
        let m = self.world.monitor(mon);
        let rank = leader.monmap.rank_of_addr(m.addr);
        let phrase = match () {
            () if !process.up => Phrase::AnswerDown,
            () if process.paused_by.is_some() => Phrase::AnswerPaused,
            () if !m.elector.participating() => Phrase::AnswerExited,
            () if rank.is_some_and(|rank| leader.quorum.contains(rank)) => Phrase::AnswerBarred,
            () if !self.hear_each_other(mon, leader.id) => Phrase::AnswerCut,
            () => Phrase::AnswerAway,
        };
        phrase.with("mon", self.names.mon(mon)).text(self.names.lang)
    }

    fn since(&self, leader: &Monitor) -> String {
        let player = self.names.player;
        let last = self.world.last_event();
        let is_won =
            |mark: &&Event| mark.kind == EventKind::Victory && mark.mon == Some(leader.id) && mark.id.get() <= last;
        let Some(won) = player.known_marks().iter().rev().find(is_won) else {
            return String::new();
        };
        let reigns = player.reigns();
        let now = reigns.iter().rposition(|reign| reign.at <= player.now());
        let before = now.and_then(|now| Some((&reigns[now], &reigns[now.checked_sub(1)?])));
        // Count only an outage that this victory ended: one that began before it and ended shortly after it.
        let took = before
            .filter(|(_, none)| none.leader.is_none() && none.at <= won.at)
            .filter(|(reign, _)| reign.at.since(won.at) < LONG)
            .map(|(reign, none)| (none.at, reign.at.since(none.at)))
            .filter(|(_, span)| *span >= LONG);
        let at = tenths(won.at.0);
        let Some((begun, span)) = took else {
            return Phrase::AnswerSince.with("at", at).text(self.names.lang);
        };
        let waits = self.names.lang.list(&self.waits(won, begun));
        let span = self.names.lang.span_whole(span);
        Phrase::AnswerTook.with("at", at).with("span", &span).with("waits", &waits).text(self.names.lang)
    }

    /// Describes the waits between `outage_start` and a victory, in chronological order.
    fn waits(&self, won: &Event, begun: Time) -> Vec<String> {
        let player = self.names.player;
        let mut waits: Vec<(Phrase, &Event, Span)> = Vec::new();
        let mut event = won;
        loop {
            let cause = event.cause.and_then(|cause| player.known_event(cause));
            let from = cause.map_or(begun, |cause| cause.at.max(begun));
            let (phrase, span) = (wait(event), event.at.since(from));
            match waits.iter_mut().find(|(known, ..)| *known == phrase) {
                Some((.., all)) => *all = *all + span,
                None => waits.push((phrase, event, span)),
            }
            match cause {
                Some(cause) if cause.at > begun => event = cause,
                _ => break,
            }
        }
        let long = waits.iter().rev().filter(|(.., span)| *span >= LONG);
        long.map(|(phrase, event, span)| {
            let span = self.names.lang.span_whole(*span);
            let mon = event.mon.map(|mon| self.names.mon(mon));
            // In an election storm, the wait for votes can belong to an earlier victory.
            let ended_wait = |mark: &&Event| mark.kind == EventKind::Victory && mark.cause == Some(event.id);
            let victory = player.known_marks().iter().rev().find(ended_wait).unwrap_or(won);
            let silent = match victory.mon.map(|mon| self.world.monitor(mon)) {
                Some(m) => self.ranked(m, without(RankSet::below(m.monmap.len()), victory.quorum)),
                None => Vec::new(),
            };
            phrase
                .with("span", &span)
                .with("mon", mon.unwrap_or_default())
                .with("mons", self.list(&silent))
                .with("what", self.names.deed(event))
                .text(self.names.lang)
        })
        .collect()
    }


    fn since_none(&self) -> String {
        let since = self.world.unwritable_since();
        let Some(since) = since.filter(|since| *since > Time::ZERO) else {
            return String::new();
        };
        let deed = self.names.player.unwritable_because();
        let what = deed.map(|(deed, _)| self.names.did(deed));
        let phrase = match what {
            Some(_) => Phrase::AnswerBegan,
            None => Phrase::AnswerBeganAlone,
        };
        let what = what.unwrap_or_default();
        phrase.with("at", tenths(since.0)).with("what", &what).text(self.names.lang)
    }

    /// Explains why map updates are blocked, as a clause.
    pub(super) fn why_none(&self) -> String {
        let Some(map) = self.world.newest_map() else {
            return String::new();
        };
        let addrs = map.members.iter().map(|member| member.addr);
        let all: Vec<MonId> = addrs.filter_map(|addr| self.world.owner(addr)).collect();
        let up: Vec<MonId> = all.iter().copied().filter(|mon| self.runs(*mon)).collect();
        let voting = |mon: &MonId| self.world.monitor(*mon).elector.participating();
        let voters: Vec<MonId> = up.iter().copied().filter(voting).collect();
        let need = map.majority();
        let (phrase, n) = match () {
            () if up.is_empty() => (Phrase::NoneRuns, 0),
            () if up.len() < need => (Phrase::NoneUp, up.len()),
            () if voters.len() < need => (Phrase::NoneVote, voters.len()),
            () if self.largest_side(&voters) < need => (Phrase::NoneReach, 0),
            () => match self.waits_for(&voters) {
                Some(why) => return why,
                None => (Phrase::NoneProbing, 0),
            },
        };
        phrase.with("n", n as u64).with("all", map.len() as u64).with("need", need as u64).text(self.names.lang)
    }

    /// Returns the size of the largest group of `mons` that are connected, directly or indirectly.
    fn largest_side(&self, mons: &[MonId]) -> usize {
        let mut rest = mons.to_vec();
        let mut largest = 0;
        while let Some(first) = rest.pop() {
            let mut side = vec![first];
            let mut next = 0;
            while let Some(mon) = side.get(next).copied() {
                let is_near = |other: &MonId| self.hear_each_other(mon, *other);
                side.extend(rest.iter().copied().filter(is_near));
                rest.retain(|other| !is_near(other));
                next += 1;
            }
            largest = largest.max(side.len());
        }
        largest
    }

    /// Explains what a running and connected majority is still waiting for.
    fn waits_for(&self, voters: &[MonId]) -> Option<String> {
        let monitors = || voters.iter().map(|mon| self.world.monitor(*mon));
        if let Some(leader) = monitors().find(|m| m.state == State::Leader) {
            return Some(self.not_behind(leader));
        }
        if monitors().all(|m| m.state == State::Peon) {
            let first = monitors().min_by_key(|m| m.armed(Timer::LeaseTimeout).map(|timer| timer.at.0))?;
            let leader = self.ranked(first, first.leader.map_or(RankSet::EMPTY, RankSet::one));
            if leader.iter().any(|mon| self.runs(*mon) && self.hear_each_other(*mon, first.id)) {
                // The leader is reachable, so it has left the quorum to start a new election.
                let (need, all) = (first.monmap.majority() as u64, first.monmap.len() as u64);
                return Some(Phrase::NoneElecting.with("need", need).with("all", all).text(self.names.lang));
            }
            let mon = self.list(&leader);
            let at = tenths(first.armed(Timer::LeaseTimeout)?.at.0);
            // A pending write has revoked the lease, so there is no expiry to name.
            let expiry = first.lease_end().map_or(0, |end| end.0);
            let phrase = if expiry == 0 { Phrase::NoneMissed } else { Phrase::NoneMissedLease };
            return Some(phrase.with("mon", &mon).with("at", at).with("expiry", tenths(expiry)).text(self.names.lang));
        }
        let votes = |m: &&Monitor| m.elector.voters().len();
        let mut electing = monitors().filter(|m| m.state == State::Electing);
        let candidate = electing.clone().filter(|m| m.elector.electing_me()).max_by_key(votes);
        let m = candidate.or_else(|| electing.next())?;
        let (need, all) = (m.monmap.majority(), m.monmap.len());
        let mut voters = m.elector.voters();
        if let Some(own) = m.rank {
            voters.insert(own);
        }
        let timer = m.armed(Timer::Election).filter(|_| m.elector.electing_me() && voters.len() >= need);
        let missing = self.list(&self.ranked(m, without(RankSet::below(all), voters)));
        let phrase = match timer {
            Some(_) => Phrase::NoneWaits,
            None => Phrase::NoneElecting,
        };
        Some(
            phrase
                .with("mon", self.names.mon(m.id))
                .with("mons", &missing)
                .with("at", tenths(timer.map_or(0, |timer| timer.at.0)))
                .with("need", need as u64)
                .with("all", all as u64)
                .text(self.names.lang),
        )
    }

    /// Explains which members of its quorum a leader is waiting for.
    fn not_behind(&self, leader: &Monitor) -> String {
        let mut members = self.ranked(leader, leader.quorum);
        members.retain(|mon| *mon != leader.id);
        let gone = |mon: &MonId| !self.runs(*mon) || !self.hear_each_other(*mon, leader.id);
        let gone: Vec<MonId> = members.into_iter().filter(gone).collect();
        let phrase = if gone.is_empty() { Phrase::NoneFollow } else { Phrase::NoneLost };
        let (mon, mons) = (self.names.mon(leader.id), self.list(&gone));
        phrase.with("mon", &mon).with("mons", &mons).text(self.names.lang)
    }
}

const fn without(set: RankSet, gone: RankSet) -> RankSet {
    RankSet(set.0 & !gone.0)
}

/// Returns the phrase that describes the wait that an event ended.
fn wait(event: &Event) -> Phrase {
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
