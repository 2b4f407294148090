//! The facts of one step of an episode.

use std::mem::discriminant;

use super::scores::Penalty;
use super::votes::{Advantage, Obstruction, Round};
use crate::mon::monmap::Site;
use crate::mon::paxos::Phase as PaxosPhase;
use crate::mon::{Branch, MonId, Span, State, Strategy, Time, Timer};
use crate::sim::{Event, EventId, MonSet, World};
use crate::text::Phrase;

/// Something that a monitor did, and why. Its facts hold at `event`, whatever happens later.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub event: EventId,
    pub at: Time,
    /// A time shortly after `at`, at which the step's messages are in flight.
    pub moment: Time,
    /// The monitor that acted or, for votes, the candidate.
    pub mon: MonId,
    /// The sender of the message that the monitor handled.
    pub peer: Option<MonId>,
    pub epoch: u32,
    /// Whether the monitor raised its epoch itself, instead of keeping it or adopting that of a message.
    pub has_raised_epoch: bool,
    pub kind: StepKind,
    /// The round that the step reports on. For a new proposal, it is the round that has just failed.
    pub round: Option<Round>,
    /// Whether the step says what became of the votes in `round`.
    pub explains_votes: bool,
    pub remarks: Vec<Remark>,
    /// The index of the step that caused this one, among all observed steps.
    pub(super) cause: Option<usize>,
    pub(crate) is_listed: bool,
    /// Whether the caption changes to this step. A phase has one such step, or one for each round that starts in it.
    pub has_caption: bool,
    /// Whether playback slows down from this step on, so that its caption is never skipped.
    pub is_held: bool,
    /// When continuous playback changes to this caption, if there is time to read it.
    pub playback_start: Option<Time>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepKind {
    /// The action with this index in the script changed nothing.
    NoEffect(u32),
    /// These monitors are still in quorum, because none has detected the fault.
    Undetected(MonSet),
    /// A timeout made the monitor probe.
    TimedOut {
        timer: Timer,
        length: Span,
        awaited: MonSet,
    },
    /// A timeout made the monitor probe, but a jump of its clock had moved the timer.
    TimedOutAfterJump {
        is_early: bool,
    },
    Probed(ProbeReason),
    /// The monitor's probes have found too few monitors, including itself.
    FoundTooFew {
        found: usize,
        needed: usize,
    },
    Proposed(ProposalReason),
    /// A proposal from before the episode arrived. The step's epoch is the one that its sender has reached since.
    DelayedProposal {
        /// The epoch of the quorum, if failed rounds have taken the sender beyond it.
        quorum_epoch: Option<u32>,
    },
    /// `voters` have sent acks. `strategy` is the last voter's.
    Acked {
        voters: MonSet,
        /// The voters whose acks were sent over a link that is cut, or that drops acks.
        blocked: MonSet,
        strategy: Strategy,
        is_ignored: bool,
    },
    /// The monitor acked a delayed proposal, whose round was already over.
    AckedLate,
    /// The candidate is waiting for its timer, and no vote in flight can arrive before that.
    Waiting {
        timeout: Span,
        /// Whether it is the candidate with the most votes.
        is_strongest: bool,
        /// Whether no earlier step in the list mentions its round.
        is_round_new: bool,
    },
    /// The monitor has acked `candidate`, and no candidate is collecting votes.
    AwaitingVictory {
        candidate: MonId,
    },
    Won {
        quorum: MonSet,
        monmap_size: usize,
        contest: Contest,
        /// Whether the last ack decided the election, before the timeout.
        is_immediate: bool,
    },
    /// Counts the rounds so far that have no steps of their own.
    Folded {
        rounds: usize,
        victories: usize,
        winners: MonSet,
    },
    Recovering,
    Committing,
    Decided(Decision),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProbeReason {
    Started,
    NewMonmap,
    Synchronized,
    Retry,
    /// An election failed, and the monitor has never been in a quorum.
    NeverJoined,
    /// A Paxos message came from a later epoch.
    MissedVictory,
    /// Recovery showed that the monitor or the peer needs a sync.
    PaxosGap,
    Unknown,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProposalReason {
    Exit,
    Enter,
    FoundMajority,
    /// Without the majority rule, the peer's reply to a probe was enough.
    FoundPeer,
    /// Without the majority rule, the monitor proposed at its probe timeout.
    FoundNoPeer,
    FoundQuorum,
    /// The peer is still in the quorum that the monitor has left.
    FoundOwnQuorum,
    Outranks(Advantage),
    NewerAck,
    NewMonmap,
    /// The monitor now prefers the peer, but cannot safely change its vote.
    ChangedScores,
    /// The peer proposed from outside the quorum.
    Outsider,
    /// The election timer fired after the monitor had acked this candidate, or none, and had waited this long.
    NoVictory(Option<MonId>, Span),
    /// The election timer fired while the monitor was a candidate.
    NoMajority,
    UnexpectedVictory,
    /// The winner has a lower score than the monitor.
    WeakerWinner,
    Unknown,
}

/// A fact that connects a step to the ones before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remark {
    /// These monitors have just taken the same step.
    Likewise(MonSet),
    /// The timer came due while the monitor was paused.
    WasPaused,
    InMinority,
    /// This leader received a proposal, and left its quorum.
    SteppedDown(MonId),
    /// The first monitor's proposal was itself the answer to that of the second, a weaker candidate.
    OutrankedEarlier(MonId, MonId),
    /// The omitted proposals of these monitors reached this epoch.
    RaisedEpoch(MonSet, u32),
    /// These monitors voted for the winner, and have since stopped or been cut off from it.
    LostVoters(MonSet),
    /// Why this voter scored itself below the candidate.
    LowerScore(MonId, Penalty),
    /// The monitor judged by a monmap that has been replaced.
    OldMonmap,
    /// These voters turned the candidate down on score in an earlier round.
    ScoresChanged(MonSet),
    /// This candidate has a majority in the same epoch, but its timer has not fired. These monitors acked both.
    SlowerRival(MonId, MonSet),
    /// A new monmap cancelled the monitor's election timer.
    AbandonedRound,
    /// The omitted proposals before this one were caused by copies of the scores that disagreed.
    ScoreDisagreement,
    /// This sender of a delayed proposal has since reached this epoch.
    LaterRounds(MonId, u32),
    DelayedAck(MonId),
    /// A proposal took a long time from this sender to this receiver.
    SlowProposal(MonId, MonId),
    /// This peer's site is marked down.
    MarkedDown(MonId),
    /// The victory message is still in flight.
    Reordered,
    /// The link has only just resumed after a cut.
    Backoff,
    /// The monitor began probing before the episode.
    EarlierProbe,
    /// The time and epoch of the round's proposal, which is not listed, and the weaker candidate that it answered.
    ProposedAt(Time, u32, Option<MonId>),
    /// A new monmap is followed by an election.
    NewMonmap,
    /// The monitor cannot reach this other winner.
    Rival(MonId),
    /// These peons did not answer, because they had left the quorum.
    LeftQuorum(MonSet),
    /// Another monitor has already reached this epoch.
    MissedEpoch(u32),
    /// The state of the peer that a timer was waiting for.
    Peer(MonId, PeerStatus),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PeerStatus {
    Down,
    Paused,
    Exited,
    Unreachable(Obstruction),
    /// A message to or from it is late.
    Slow(Obstruction),
    /// The link to it has random loss.
    Lossy,
    /// It has acked this monitor, or is its peon.
    Follows(MonId),
    /// Its ack leads to these monitors, which have acked each other.
    AckCycle(MonSet),
    Probing,
    /// It is a candidate in this epoch.
    Candidate(u32),
    /// It is leading a quorum that excludes the monitor.
    WonWithout,
    /// It has sent the monitor a victory, which has not arrived.
    VictoryMissing,
    /// Like `VictoryMissing`, but the message is neither lost nor slow.
    VictoryInFlight,
    /// Its victory arrived, but the monitor had already left this epoch.
    WonEarlier(u32),
    /// It is the leader, and grants no leases until these peons answer.
    AwaitingPaxos(MonSet),
}

/// Whether a victory is in conflict with the state of other monitors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Contest {
    Uncontested,
    /// This monitor has already won the same epoch, and both have a majority.
    Rival(MonId),
    /// A voter is already in this later epoch.
    Outdated(u32),
}

/// A notable decision outside the usual course of an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    Synchronize,
    AskToJoin,
    ExitAfterNak,
    ExitAfterRemoval,
    /// The assertion at this branch failed.
    Abort(Branch),
    RejectOldPeer,
    IgnoreOtherCluster,
    IgnoreMarkedDown,
    IgnoreByScore,
    IgnoreOutsider,
    QueueRequest,
    ForwardRequest,
    /// The phrase gives the reason.
    RejectRequest(Phrase),
    CommitUpdate,
    CommitMonmap,
    /// The monitor committed a value as this version, which already had another.
    CommitConflict(u64),
    ProposeUncommitted,
    MarkSiteDown(Site),
    MarkSiteUp,
}

impl StepKind {
    pub(super) const fn is_timeout(self) -> bool {
        matches!(self, Self::TimedOut { .. } | Self::TimedOutAfterJump { .. })
    }

    pub(super) const fn is_probe(self) -> bool {
        self.is_timeout() || matches!(self, Self::Probed(_))
    }

    /// Returns whether both are the same part of an election, whatever their reasons.
    pub fn resembles(self, other: Self) -> bool {
        discriminant(&self) == discriminant(&other) || (self.is_probe() && other.is_probe())
    }

    pub(super) const fn is_proposal(self) -> bool {
        matches!(self, Self::Proposed(_))
    }

    pub(super) const fn is_victory(self) -> bool {
        matches!(self, Self::Won { .. })
    }

    pub(super) const fn can_end_round(self) -> bool {
        matches!(self, Self::Won { .. } | Self::Proposed(_) | Self::Probed(_))
    }

    /// Returns whether the caption describes a state that ends. See [`Step::is_current`].
    pub(super) const fn is_state(self) -> bool {
        use StepKind::{AwaitingVictory, Committing, FoundTooFew, Recovering, Undetected, Waiting};
        matches!(
            self,
            Undetected(_) | FoundTooFew { .. } | Waiting { .. } | AwaitingVictory { .. } | Recovering | Committing
        )
    }

    /// Returns whether this is a proposal with a notable reason, unlike the one that follows the probes of a failover.
    pub(in crate::player) const fn is_turning_point(self) -> bool {
        use ProposalReason::{FoundMajority, FoundOwnQuorum};
        self.is_proposal() && !matches!(self, Self::Proposed(FoundMajority | FoundOwnQuorum))
    }

    pub(super) const fn is_fold(self) -> bool {
        matches!(self, Self::Folded { .. })
    }
}

impl Step {
    pub(super) const fn new(event: &Event, mon: MonId, kind: StepKind) -> Self {
        let Event { id, at, peer, epoch, epoch_before, message_epoch, .. } = *event;
        Self {
            event: id,
            at,
            moment: at,
            mon,
            peer,
            epoch,
            has_raised_epoch: epoch > epoch_before && epoch > message_epoch,
            kind,
            round: None,
            explains_votes: false,
            remarks: Vec::new(),
            cause: None,
            is_listed: false,
            has_caption: false,
            is_held: false,
            playback_start: None,
        }
    }

    /// Returns whether the step is a candidate's victory, or the timeout of its round.
    pub(super) const fn ends_round(&self) -> bool {
        self.round.is_some() && self.kind.can_end_round()
    }

    /// Returns whether the state that the step's caption describes still exists.
    pub fn is_current(&self, world: &World) -> bool {
        let monitor = world.monitor(self.mon);
        let is_electing = monitor.state == State::Electing && monitor.elector.epoch() == self.epoch;
        match self.kind {
            StepKind::Undetected(mons) => mons.iter().all(|mon| world.monitor(mon).state.in_quorum()),
            StepKind::FoundTooFew { .. } => monitor.state == State::Probing,
            StepKind::Waiting { .. } => {
                let votes = self.round.as_ref().map_or(0, |round| round.voters().len());
                is_electing && monitor.elector.electing_me() && monitor.elector.voters().len() == votes
            }
            StepKind::AwaitingVictory { .. } => is_electing && monitor.elector.leader_acked().is_some(),
            StepKind::Recovering | StepKind::Committing => {
                world.leaders().any(|leader| leader.id == self.mon) && monitor.paxos.phase != PaxosPhase::Active
            }
            // The other captions describe what has happened.
            _ => true,
        }
    }
}
