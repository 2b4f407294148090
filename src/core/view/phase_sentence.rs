//! The sentence that describes the current phase.
//!
//! The phase only chooses the topic. Every value comes from the current state of the cluster, so that the sentence is
//! true of the frame on screen even if a fault interrupts the phase.

use super::wording::{Lang, Line, Phrase, Said, Tone};
use crate::mon::paxos::Phase as PaxosPhase;
use crate::mon::{Kind, MonId, Monitor, Span, State, Timer};
use crate::player::Player;
use crate::player::phases::{Phase, PhaseKind, Phases};
use crate::scenario::Strategy;

/// The maximum number of missing voters to list by name. Above this limit, only their count is shown.
const MAX_NAMED_VOTERS: usize = 3;

/// A fact about the cluster's current state, which is displayed as the sentence for the current phase.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    /// `mon` leads a quorum of `size` monitors, out of `total` in the monmap.
    Leading {
        mon: MonId,
        size: usize,
        total: usize,
    },
    /// No monitor is running in the cluster or, if `is_one_side`, on the displayed side of a partition.
    NoneRunning {
        is_one_side: bool,
    },
    /// Monitors are running, but no leader can commit map updates.
    Blocked {
        is_one_side: bool,
    },
    /// A fault has occurred, but `mon` will not detect it until `timer` fires.
    Undetected {
        mon: MonId,
        timer: Timer,
        remaining: Span,
    },
    /// `count` monitors are probing, including `mon`.
    Probing {
        mon: MonId,
        count: usize,
    },
    ProbingAgain {
        mon: MonId,
        remaining: Span,
    },
    Synchronizing {
        mon: MonId,
    },
    /// `mon` has rejected a proposal from `peer`, and the nak message is in flight.
    Nak {
        mon: MonId,
        peer: MonId,
    },
    Proposing {
        mon: MonId,
        epoch: u32,
    },
    /// `mon` is collecting votes. `strategy` is `None` if the monitors use different election strategies.
    Voting {
        mon: MonId,
        votes: usize,
        needed: usize,
        total: usize,
        strategy: Option<Strategy>,
    },
    /// `mon` has a majority, and is waiting for the `missing` monitors to vote or for its election timer to fire.
    AwaitingVotes {
        mon: MonId,
        missing: Vec<MonId>,
        remaining: Span,
    },
    TooFewVotes {
        mon: MonId,
        votes: usize,
        needed: usize,
        remaining: Span,
    },
    /// `mon` has voted, and is waiting for the candidate to declare victory.
    AwaitingVictory {
        mon: MonId,
        remaining: Span,
    },
    Won {
        mon: MonId,
        epoch: u32,
    },
    TwoLeaders {
        mon: MonId,
        peer: MonId,
        epoch: u32,
    },
    /// The new leader `mon` is running Paxos recovery.
    Recovering {
        mon: MonId,
    },
    Committing,
}

impl Claim {
    pub fn current(player: &Player, phases: &Phases) -> Self {
        let side = phases.focus(player).side;
        let builder = ClaimBuilder { player, phase: phases.all()[phases.current_index(player)], partition_side: &side };
        let phase_claim = match builder.phase.kind {
            PhaseKind::Quorum | PhaseKind::Blocked => None,
            PhaseKind::Detect => builder.undetected_fault_claim(),
            PhaseKind::Probe => {
                builder.sync_claim().or_else(|| builder.probe_claim()).or_else(|| builder.propose_claim())
            }
            PhaseKind::Propose => {
                builder.nak_claim().or_else(|| builder.propose_claim()).or_else(|| builder.wait_claim())
            }
            PhaseKind::Vote => builder.nak_claim().or_else(|| builder.vote_claim()).or_else(|| builder.wait_claim()),
            PhaseKind::Wait => builder.wait_claim(),
            PhaseKind::Victory => builder.victory_claim(),
            PhaseKind::Recover => builder.two_leaders_claim().or_else(|| builder.recovery_claim()),
            PhaseKind::Commit => builder.commit_claim(),
        };
        phase_claim.unwrap_or_else(|| builder.steady_claim())
    }

    pub fn sentence(&self, player: &Player, lang: Lang) -> Line {
        let name_of = |mon: &MonId| {
            let name = player.scenario().monitors.get(mon.index()).map_or("", |spec| spec.name.as_str());
            Phrase::Mon.with("mon", name).text(lang)
        };
        let with_mon = |phrase: Phrase, mon| phrase.with("mon", name_of(mon));
        // Show at least 0.1 s, so that a running timer is never rounded to zero.
        let with_time_left = |phrase, mon, remaining: &Span| {
            with_mon(phrase, mon).with("left", lang.span_left(Span(remaining.0.max(100_000))))
        };
        let (message, tone) = match self {
            Self::Leading { mon, total: 1, .. } => (with_mon(Phrase::ClaimLeadingAlone, mon), Tone::Leader),
            Self::Leading { mon, size, total } => (
                with_mon(Phrase::ClaimLeading, mon).with("size", *size as u64).with("total", *total as u64),
                Tone::Leader,
            ),
            Self::NoneRunning { is_one_side: false } => (Phrase::ClaimNoneRunning.into(), Tone::Down),
            Self::NoneRunning { is_one_side: true } => (Phrase::ClaimNoneRunningHere.into(), Tone::Down),
            Self::Blocked { is_one_side: false } => (Phrase::ClaimBlocked.into(), Tone::Fault),
            Self::Blocked { is_one_side: true } => (Phrase::ClaimBlockedHere.into(), Tone::Fault),
            Self::Undetected { mon, timer, remaining } => {
                let phrase = match timer {
                    Timer::LeaseTimeout => Phrase::ClaimDetectLease,
                    Timer::LeaseAck => Phrase::ClaimDetectLeaseAck,
                    _ => Phrase::ClaimDetectOther,
                };
                (with_time_left(phrase, mon, remaining), Tone::Fault)
            }
            Self::Probing { mon, count: 1 } => (with_mon(Phrase::ClaimProbing, mon), Tone::Probing),
            Self::Probing { count, .. } => (Phrase::ClaimManyProbing.with("count", *count as u64), Tone::Probing),
            Self::ProbingAgain { mon, remaining } => {
                (with_time_left(Phrase::ClaimProbingAgain, mon, remaining), Tone::Probing)
            }
            Self::Synchronizing { mon } => (with_mon(Phrase::ClaimSynchronizing, mon), Tone::Sync),
            Self::Nak { mon, peer } => (with_mon(Phrase::ClaimNak, mon).with("peer", name_of(peer)), Tone::Fault),
            Self::Proposing { mon, epoch } => {
                (with_mon(Phrase::ClaimProposing, mon).with("epoch", u64::from(*epoch)), Tone::Electing)
            }
            Self::Voting { mon, votes, needed, total, strategy } => {
                let voting_rule_phrase = match strategy {
                    Some(Strategy::Classic) => Phrase::ClaimVoteByRank,
                    Some(Strategy::Disallow) => Phrase::ClaimVoteByAllowedRank,
                    Some(Strategy::Connectivity) => Phrase::ClaimVoteByScore,
                    None => Phrase::ClaimVoteMixed,
                };
                let vote_summary = match votes {
                    _ if votes >= needed => {
                        with_mon(Phrase::ClaimMajority, mon).with("votes", *votes as u64).with("total", *total as u64)
                    }
                    1 => with_mon(Phrase::ClaimOwnVote, mon).with("needed", *needed as u64),
                    _ => with_mon(Phrase::ClaimVotes, mon).with("votes", *votes as u64).with("needed", *needed as u64),
                };
                let mut line = Said::from(voting_rule_phrase).toned_line(Tone::Peon, lang);
                line.append(&vote_summary.line(lang));
                return line;
            }
            Self::AwaitingVotes { mon, missing, remaining } => {
                let missing_text = match missing.len() {
                    ..=MAX_NAMED_VOTERS => lang.list(&missing.iter().map(name_of).collect::<Vec<_>>()),
                    count => Phrase::ClaimManyMissing.with("count", count as u64).text(lang),
                };
                (
                    with_time_left(Phrase::ClaimAwaitingVotes, mon, remaining).with("missing", missing_text),
                    Tone::Electing,
                )
            }
            Self::TooFewVotes { mon, votes, needed, remaining } => (
                with_time_left(Phrase::ClaimTooFewVotes, mon, remaining)
                    .with("votes", *votes as u64)
                    .with("needed", *needed as u64),
                Tone::Electing,
            ),
            Self::AwaitingVictory { mon, remaining } => {
                (with_time_left(Phrase::ClaimAwaitingVictory, mon, remaining), Tone::Electing)
            }
            Self::Won { mon, epoch } => {
                (with_mon(Phrase::ClaimWon, mon).with("epoch", u64::from(*epoch)), Tone::Leader)
            }
            Self::TwoLeaders { mon, peer, epoch } => (
                with_mon(Phrase::ClaimTwoLeaders, mon).with("peer", name_of(peer)).with("epoch", u64::from(*epoch)),
                Tone::Leader,
            ),
            Self::Recovering { mon } => (with_mon(Phrase::ClaimRecovering, mon), Tone::Leader),
            Self::Committing => (Phrase::ClaimCommitting.into(), Tone::Leader),
        };
        message.toned_line(tone, lang)
    }
}

/// Derives claims from the current state of the cluster, or of one side of a partition. Methods that return
/// `Option<Claim>` return `None` if their claim does not hold.
struct ClaimBuilder<'a> {
    player: &'a Player,
    phase: Phase,
    /// The monitors on the displayed side of a partition. Empty if there is no partition.
    partition_side: &'a [MonId],
}

impl ClaimBuilder<'_> {
    fn is_on_shown_side(&self, mon: MonId) -> bool {
        self.partition_side.is_empty() || self.partition_side.contains(&mon)
    }

    /// Returns the monitors in `state`, except those that are paused or have left with `quorum exit`.
    fn monitors_in_state(&self, state: State) -> impl Iterator<Item = &Monitor> {
        let world = self.player.world();
        world.monitors().iter().filter(move |monitor| {
            monitor.state == state
                && self.is_on_shown_side(monitor.id)
                && monitor.elector.participating()
                && world.process(monitor.id).paused_by.is_none()
        })
    }

    fn time_left(&self, monitor: &Monitor, timer: Timer) -> Option<Span> {
        monitor.armed(timer).map(|armed_timer| armed_timer.at.since(self.player.now()))
    }

    /// Returns the candidate to describe. Prefers the one recorded in the phase, then the newest epoch, the most votes
    /// and the lowest rank.
    fn leading_candidate(&self) -> Option<&Monitor> {
        self.monitors_in_state(State::Electing).filter(|monitor| monitor.elector.electing_me()).max_by_key(|monitor| {
            let is_phase_candidate = self.phase.candidate == Some(monitor.id);
            (
                is_phase_candidate,
                monitor.elector.epoch(),
                monitor.elector.voters().len(),
                std::cmp::Reverse(monitor.rank),
            )
        })
    }

    fn winner(&self) -> Option<&Monitor> {
        let is_winner = |monitor: &&Monitor| {
            (Some(monitor.id), monitor.elector.epoch()) == (self.phase.candidate, self.phase.epoch)
        };
        self.monitors_in_state(State::Leader).find(is_winner)
    }

    /// Returns the fallback claim, which only says whether the cluster has a working leader.
    fn steady_claim(&self) -> Claim {
        let (world, is_one_side) = (self.player.world(), !self.partition_side.is_empty());
        match world.serving().filter(|leader| self.is_on_shown_side(*leader)).map(|leader| world.monitor(leader)) {
            Some(leader) => Claim::Leading { mon: leader.id, size: leader.quorum.len(), total: leader.monmap.len() },
            None if world
                .monitors()
                .iter()
                .any(|monitor| self.is_on_shown_side(monitor.id) && world.process(monitor.id).up) =>
            {
                Claim::Blocked { is_one_side }
            }
            None => Claim::NoneRunning { is_one_side },
        }
    }

    fn undetected_fault_claim(&self) -> Option<Claim> {
        let (mon, timer) = self.phase.timeout?;
        Some(Claim::Undetected { mon, timer, remaining: self.phase.end?.since(self.player.now()) })
    }

    fn sync_claim(&self) -> Option<Claim> {
        self.monitors_in_state(State::Synchronizing).next().map(|monitor| Claim::Synchronizing { mon: monitor.id })
    }

    fn probe_claim(&self) -> Option<Claim> {
        let mon = self.monitors_in_state(State::Probing).next()?.id;
        Some(Claim::Probing { mon, count: self.monitors_in_state(State::Probing).count() })
    }

    fn nak_claim(&self) -> Option<Claim> {
        let mut in_flight = self.player.world().wire().flying();
        let nak = in_flight.find(|flight| {
            flight.message.body.kind() == Kind::Nak && flight.due.is_some() && self.is_on_shown_side(flight.to)
        })?;
        Some(Claim::Nak { mon: nak.message.from, peer: nak.to })
    }

    fn propose_claim(&self) -> Option<Claim> {
        self.leading_candidate().map(|monitor| Claim::Proposing { mon: monitor.id, epoch: monitor.elector.epoch() })
    }

    fn vote_claim(&self) -> Option<Claim> {
        let candidate = self.leading_candidate()?;
        let strategy_of = |monitor: &Monitor| {
            monitor.elector.modern().map_or(Strategy::Classic, |modern_elector| modern_elector.logic.strategy)
        };
        let strategy = strategy_of(candidate);
        Some(Claim::Voting {
            mon: candidate.id,
            votes: candidate.elector.voters().len(),
            needed: candidate.monmap.majority(),
            total: candidate.monmap.len(),
            strategy: self
                .monitors_in_state(State::Electing)
                .all(|monitor| strategy_of(monitor) == strategy)
                .then_some(strategy),
        })
    }

    fn wait_claim(&self) -> Option<Claim> {
        let awaiting_victory_claim = || {
            let monitor =
                self.monitors_in_state(State::Electing).find(|monitor| monitor.elector.leader_acked().is_some())?;
            Some(Claim::AwaitingVictory { mon: monitor.id, remaining: self.time_left(monitor, Timer::Election)? })
        };
        let probe_retry_claim = || {
            let next_probe_of = |monitor: &Monitor| Some((self.time_left(monitor, Timer::Probe)?, monitor.id));
            let (remaining, mon) = self.monitors_in_state(State::Probing).filter_map(next_probe_of).min()?;
            Some(Claim::ProbingAgain { mon, remaining })
        };
        self.awaiting_votes_claim()
            .or_else(awaiting_victory_claim)
            .or_else(|| self.sync_claim())
            .or_else(probe_retry_claim)
    }

    fn awaiting_votes_claim(&self) -> Option<Claim> {
        let candidate = self.leading_candidate()?;
        let (mon, remaining) = (candidate.id, self.time_left(candidate, Timer::Election)?);
        let (voters, votes_needed) = (candidate.elector.voters(), candidate.monmap.majority());
        if voters.len() < votes_needed {
            return Some(Claim::TooFewVotes { mon, votes: voters.len(), needed: votes_needed, remaining });
        }
        let missing_ranks = candidate.monmap.others(None).iter().filter(|rank| !voters.contains(*rank));
        let missing_voters: Vec<_> =
            missing_ranks.filter_map(|rank| self.player.world().owner(candidate.monmap.addr(rank)?)).collect();
        (!missing_voters.is_empty()).then_some(Claim::AwaitingVotes { mon, missing: missing_voters, remaining })
    }

    fn two_leaders_claim(&self) -> Option<Claim> {
        let (mon, epoch) = (self.winner()?.id, self.phase.epoch);
        let peer = self
            .monitors_in_state(State::Leader)
            .find(|monitor| monitor.id != mon && monitor.elector.epoch() == epoch)?
            .id;
        Some(Claim::TwoLeaders { mon: mon.min(peer), peer: mon.max(peer), epoch })
    }

    fn victory_claim(&self) -> Option<Claim> {
        // Skip a single-monitor cluster, whose monitor becomes leader without an election and can have an odd epoch.
        let winner = self.winner().filter(|monitor| monitor.monmap.len() > 1)?;
        self.two_leaders_claim().or(Some(Claim::Won { mon: winner.id, epoch: self.phase.epoch }))
    }

    fn recovery_claim(&self) -> Option<Claim> {
        use PaxosPhase::{Recovering, UpdatingPrevious, WritingPrevious};
        let winner = self.winner()?;
        matches!(winner.paxos.phase, Recovering | UpdatingPrevious | WritingPrevious)
            .then_some(Claim::Recovering { mon: winner.id })
    }

    fn commit_claim(&self) -> Option<Claim> {
        let mut in_flight = self
            .player
            .world()
            .wire()
            .flying()
            .filter(|flight| flight.due.is_some() && self.is_on_shown_side(flight.to));
        let is_writing = self.monitors_in_state(State::Leader).any(|leader| leader.paxos.phase.is_writing());
        let is_update_message =
            |kind| matches!(kind, Kind::Begin | Kind::Accept | Kind::Commit | Kind::Forward | Kind::Join);
        (is_writing || in_flight.any(|flight| is_update_message(flight.message.body.kind())))
            .then_some(Claim::Committing)
    }
}
