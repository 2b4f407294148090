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
use crate::text::Strings;

/// With more missing voters than this, they are counted instead of named.
const MAX_NAMES: usize = 3;

/// The statement that a phase's sentence makes about the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    Leading {
        mon: MonId,
        size: usize,
        total: usize,
    },
    NoneRunning {
        is_one_side: bool,
    },
    Blocked {
        is_one_side: bool,
    },
    Undetected {
        mon: MonId,
        timer: Timer,
        left: Span,
    },
    Probing {
        mon: MonId,
        count: usize,
    },
    ProbingAgain {
        mon: MonId,
        left: Span,
    },
    Synchronizing {
        mon: MonId,
    },
    Nak {
        mon: MonId,
        peer: MonId,
    },
    Proposing {
        mon: MonId,
        epoch: u32,
    },
    /// `strategy` is `None` if the monitors use different ones.
    Voting {
        mon: MonId,
        votes: usize,
        needed: usize,
        total: usize,
        strategy: Option<Strategy>,
    },
    AwaitingVotes {
        mon: MonId,
        missing: Vec<MonId>,
        left: Span,
    },
    TooFewVotes {
        mon: MonId,
        votes: usize,
        needed: usize,
        left: Span,
    },
    AwaitingVictory {
        mon: MonId,
        left: Span,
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
    Recovering {
        mon: MonId,
    },
    Committing,
}

impl Claim {
    pub fn of(player: &Player, phases: &Phases) -> Self {
        let side = phases.focus(player).side;
        let frame = Frame { player, phase: phases.all()[phases.current(player)], side: &side };
        let on_topic = match frame.phase.kind {
            PhaseKind::Quorum | PhaseKind::Blocked => None,
            PhaseKind::Detect => frame.undetected(),
            PhaseKind::Probe => frame.synchronizing().or_else(|| frame.probing()).or_else(|| frame.proposing()),
            PhaseKind::Propose => frame.nak().or_else(|| frame.proposing()).or_else(|| frame.waiting()),
            PhaseKind::Vote => frame.nak().or_else(|| frame.voting()).or_else(|| frame.waiting()),
            PhaseKind::Wait => frame.waiting(),
            PhaseKind::Victory => frame.won(),
            PhaseKind::Recover => frame.two_leaders().or_else(|| frame.recovering()),
            PhaseKind::Commit => frame.committing(),
        };
        on_topic.unwrap_or_else(|| frame.steady())
    }

    pub fn sentence(&self, player: &Player, lang: Lang) -> Line {
        let name = |mon: &MonId| {
            let name = player.scenario().monitors.get(mon.index()).map_or("", |spec| spec.name.as_str());
            Phrase::Mon.with("mon", name).text(lang)
        };
        let about = |phrase: Phrase, mon| phrase.with("mon", name(mon));
        // A timer that is still running never shows as zero.
        let timed =
            |phrase, mon, left: &Span| about(phrase, mon).with("left", lang.span_left(Span(left.0.max(100_000))));
        let (said, tone) = match self {
            Self::Leading { mon, total: 1, .. } => (about(Strings::ClaimLeadingAlone, mon), Tone::Leader),
            Self::Leading { mon, size, total } => (
                about(Strings::ClaimLeading, mon).with("size", *size as u64).with("total", *total as u64),
                Tone::Leader,
            ),
            Self::NoneRunning { is_one_side: false } => (Strings::ClaimNoneRunning.into(), Tone::Down),
            Self::NoneRunning { is_one_side: true } => (Strings::ClaimNoneRunningHere.into(), Tone::Down),
            Self::Blocked { is_one_side: false } => (Strings::ClaimBlocked.into(), Tone::Fault),
            Self::Blocked { is_one_side: true } => (Strings::ClaimBlockedHere.into(), Tone::Fault),
            Self::Undetected { mon, timer, left } => {
                let phrase = match timer {
                    Timer::LeaseTimeout => Strings::ClaimDetectLease,
                    Timer::LeaseAck => Strings::ClaimDetectLeaseAck,
                    _ => Strings::ClaimDetectOther,
                };
                (timed(phrase, mon, left), Tone::Fault)
            }
            Self::Probing { mon, count: 1 } => (about(Strings::ClaimProbing, mon), Tone::Probing),
            Self::Probing { count, .. } => (Strings::ClaimManyProbing.with("count", *count as u64), Tone::Probing),
            Self::ProbingAgain { mon, left } => (timed(Strings::ClaimProbingAgain, mon, left), Tone::Probing),
            Self::Synchronizing { mon } => (about(Strings::ClaimSynchronizing, mon), Tone::Sync),
            Self::Nak { mon, peer } => (about(Strings::ClaimNak, mon).with("peer", name(peer)), Tone::Fault),
            Self::Proposing { mon, epoch } => {
                (about(Strings::ClaimProposing, mon).with("epoch", u64::from(*epoch)), Tone::Electing)
            }
            Self::Voting { mon, votes, needed, total, strategy } => {
                let rule = match strategy {
                    Some(Strategy::Classic) => Strings::ClaimVoteByRank,
                    Some(Strategy::Disallow) => Strings::ClaimVoteByAllowedRank,
                    Some(Strategy::Connectivity) => Strings::ClaimVoteByScore,
                    None => Strings::ClaimVoteMixed,
                };
                let count = match votes {
                    _ if votes >= needed => {
                        about(Strings::ClaimMajority, mon).with("votes", *votes as u64).with("total", *total as u64)
                    }
                    1 => about(Strings::ClaimOwnVote, mon).with("needed", *needed as u64),
                    _ => about(Strings::ClaimVotes, mon).with("votes", *votes as u64).with("needed", *needed as u64),
                };
                let mut line = Said::from(rule).toned_line(Tone::Peon, lang);
                line.append(&count.line(lang));
                return line;
            }
            Self::AwaitingVotes { mon, missing, left } => {
                let missing = match missing.len() {
                    ..=MAX_NAMES => lang.list(&missing.iter().map(name).collect::<Vec<_>>()),
                    count => Strings::ClaimManyMissing.with("count", count as u64).text(lang),
                };
                (timed(Strings::ClaimAwaitingVotes, mon, left).with("missing", missing), Tone::Electing)
            }
            Self::TooFewVotes { mon, votes, needed, left } => (
                timed(Strings::ClaimTooFewVotes, mon, left).with("votes", *votes as u64).with("needed", *needed as u64),
                Tone::Electing,
            ),
            Self::AwaitingVictory { mon, left } => (timed(Strings::ClaimAwaitingVictory, mon, left), Tone::Electing),
            Self::Won { mon, epoch } => (about(Strings::ClaimWon, mon).with("epoch", u64::from(*epoch)), Tone::Leader),
            Self::TwoLeaders { mon, peer, epoch } => (
                about(Strings::ClaimTwoLeaders, mon).with("peer", name(peer)).with("epoch", u64::from(*epoch)),
                Tone::Leader,
            ),
            Self::Recovering { mon } => (about(Strings::ClaimRecovering, mon), Tone::Leader),
            Self::Committing => (Strings::ClaimCommitting.into(), Tone::Leader),
        };
        said.toned_line(tone, lang)
    }
}

/// The current state of the cluster, or of one side of a partition. A method returns a claim only if it holds.
struct Frame<'a> {
    player: &'a Player,
    phase: Phase,
    side: &'a [MonId],
}

impl Frame<'_> {
    fn has(&self, mon: MonId) -> bool {
        self.side.is_empty() || self.side.contains(&mon)
    }

    /// The monitors in `state` that are neither paused nor out of elections.
    fn in_state(&self, state: State) -> impl Iterator<Item = &Monitor> {
        let world = self.player.world();
        world.monitors().iter().filter(move |monitor| {
            monitor.state == state
                && self.has(monitor.id)
                && monitor.elector.participating()
                && world.process(monitor.id).paused_by.is_none()
        })
    }

    fn time_left(&self, monitor: &Monitor, timer: Timer) -> Option<Span> {
        monitor.armed(timer).map(|armed| armed.at.since(self.player.now()))
    }

    /// The phase's candidate if it is one now, and otherwise the candidate with the most votes.
    fn candidate(&self) -> Option<&Monitor> {
        self.in_state(State::Electing).filter(|monitor| monitor.elector.electing_me()).max_by_key(|monitor| {
            let is_top = self.phase.candidate == Some(monitor.id);
            (is_top, monitor.elector.epoch(), monitor.elector.voters().len(), std::cmp::Reverse(monitor.rank))
        })
    }

    fn winner(&self) -> Option<&Monitor> {
        let is_winner = |it: &&Monitor| (Some(it.id), it.elector.epoch()) == (self.phase.candidate, self.phase.epoch);
        self.in_state(State::Leader).find(is_winner)
    }

    fn steady(&self) -> Claim {
        let (world, is_one_side) = (self.player.world(), !self.side.is_empty());
        match world.serving().filter(|leader| self.has(*leader)).map(|leader| world.monitor(leader)) {
            Some(leader) => Claim::Leading { mon: leader.id, size: leader.quorum.len(), total: leader.monmap.len() },
            None if world.monitors().iter().any(|it| self.has(it.id) && world.process(it.id).up) => {
                Claim::Blocked { is_one_side }
            }
            None => Claim::NoneRunning { is_one_side },
        }
    }

    fn undetected(&self) -> Option<Claim> {
        let (mon, timer) = self.phase.timeout?;
        Some(Claim::Undetected { mon, timer, left: self.phase.end?.since(self.player.now()) })
    }

    fn synchronizing(&self) -> Option<Claim> {
        self.in_state(State::Synchronizing).next().map(|monitor| Claim::Synchronizing { mon: monitor.id })
    }

    fn probing(&self) -> Option<Claim> {
        let mon = self.in_state(State::Probing).next()?.id;
        Some(Claim::Probing { mon, count: self.in_state(State::Probing).count() })
    }

    fn nak(&self) -> Option<Claim> {
        let mut flights = self.player.world().wire().flying();
        let nak = flights.find(|it| it.message.body.kind() == Kind::Nak && it.due.is_some() && self.has(it.to))?;
        Some(Claim::Nak { mon: nak.message.from, peer: nak.to })
    }

    fn proposing(&self) -> Option<Claim> {
        self.candidate().map(|monitor| Claim::Proposing { mon: monitor.id, epoch: monitor.elector.epoch() })
    }

    fn voting(&self) -> Option<Claim> {
        let candidate = self.candidate()?;
        let strategy_of = |it: &Monitor| it.elector.modern().map_or(Strategy::Classic, |owner| owner.logic.strategy);
        let strategy = strategy_of(candidate);
        Some(Claim::Voting {
            mon: candidate.id,
            votes: candidate.elector.voters().len(),
            needed: candidate.monmap.majority(),
            total: candidate.monmap.len(),
            strategy: self.in_state(State::Electing).all(|it| strategy_of(it) == strategy).then_some(strategy),
        })
    }

    fn waiting(&self) -> Option<Claim> {
        let acked = || {
            let monitor = self.in_state(State::Electing).find(|it| it.elector.leader_acked().is_some())?;
            Some(Claim::AwaitingVictory { mon: monitor.id, left: self.time_left(monitor, Timer::Election)? })
        };
        let probing = || {
            let next = |it: &Monitor| Some((self.time_left(it, Timer::Probe)?, it.id));
            let (left, mon) = self.in_state(State::Probing).filter_map(next).min()?;
            Some(Claim::ProbingAgain { mon, left })
        };
        self.awaiting_votes().or_else(acked).or_else(|| self.synchronizing()).or_else(probing)
    }

    fn awaiting_votes(&self) -> Option<Claim> {
        let candidate = self.candidate()?;
        let (mon, left) = (candidate.id, self.time_left(candidate, Timer::Election)?);
        let (voters, needed) = (candidate.elector.voters(), candidate.monmap.majority());
        if voters.len() < needed {
            return Some(Claim::TooFewVotes { mon, votes: voters.len(), needed, left });
        }
        let silent = candidate.monmap.others(None).iter().filter(|rank| !voters.contains(*rank));
        let missing: Vec<_> =
            silent.filter_map(|rank| self.player.world().owner(candidate.monmap.addr(rank)?)).collect();
        (!missing.is_empty()).then_some(Claim::AwaitingVotes { mon, missing, left })
    }

    fn two_leaders(&self) -> Option<Claim> {
        let (mon, epoch) = (self.winner()?.id, self.phase.epoch);
        let peer = self.in_state(State::Leader).find(|it| it.id != mon && it.elector.epoch() == epoch)?.id;
        Some(Claim::TwoLeaders { mon: mon.min(peer), peer: mon.max(peer), epoch })
    }

    fn won(&self) -> Option<Claim> {
        // The only monitor of a monmap wins without an election, and its epoch can be odd.
        let winner = self.winner().filter(|it| it.monmap.len() > 1)?;
        self.two_leaders().or(Some(Claim::Won { mon: winner.id, epoch: self.phase.epoch }))
    }

    fn recovering(&self) -> Option<Claim> {
        use PaxosPhase::{Recovering, UpdatingPrevious, WritingPrevious};
        let winner = self.winner()?;
        matches!(winner.paxos.phase, Recovering | UpdatingPrevious | WritingPrevious)
            .then_some(Claim::Recovering { mon: winner.id })
    }

    fn committing(&self) -> Option<Claim> {
        let mut flights = self.player.world().wire().flying().filter(|it| it.due.is_some() && self.has(it.to));
        let is_writing = self.in_state(State::Leader).any(|leader| leader.paxos.phase.is_writing());
        let is_update = |kind| matches!(kind, Kind::Begin | Kind::Accept | Kind::Commit | Kind::Forward | Kind::Join);
        (is_writing || flights.any(|flight| is_update(flight.message.body.kind()))).then_some(Claim::Committing)
    }
}
