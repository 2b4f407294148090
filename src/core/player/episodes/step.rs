//! The facts of one step of an episode.

use super::MonSet;
use crate::mon::paxos::Phase as PaxosPhase;
use crate::mon::{MonId, Span, State, Strategy, Time, Timer};
use crate::sim::{EventId, World};

/// Something that a monitor did, and why. Its facts hold at `event`, whatever happens later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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
    pub kind: StepKind,
    pub is_listed: bool,
    /// Whether the caption changes to this step. Each phase has at most one such step.
    pub has_caption: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepKind {
    /// The action with this index in the script changed nothing.
    NoEffect(u32),
    /// The monitor that will detect the fault has not done so yet.
    Undetected,
    /// A timeout made the monitor probe.
    TimedOut {
        timer: Timer,
        length: Span,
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
    /// `voters` have sent acks. `strategy` is the last voter's.
    Acked {
        voters: MonSet,
        /// The voters whose acks were sent over a link that is cut, or that drops acks.
        blocked: MonSet,
        strategy: Strategy,
        is_ignored: bool,
    },
    AwaitingVotes {
        votes: usize,
        missing: MonSet,
        timeout: Span,
    },
    TooFewVotes {
        votes: usize,
        needed: usize,
    },
    /// The monitor has acked `candidate`, and no candidate is collecting votes.
    AwaitingVictory {
        candidate: MonId,
    },
    Won {
        quorum: MonSet,
        monmap_size: usize,
        contest: Contest,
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
    Unknown,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProposalReason {
    Exit,
    Enter,
    FoundMajority,
    FoundQuorum,
    LowerRank,
    BetterCandidate,
    /// The peer proposed from outside the quorum.
    Outsider,
    /// The election timer fired after the monitor had acked another candidate.
    NoVictory,
    /// The election timer fired while the monitor was a candidate.
    NoMajority,
    UnexpectedVictory,
    Unknown,
}

/// Whether a victory is in conflict with the state of other monitors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Contest {
    Uncontested,
    /// This monitor has already won the same epoch.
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
    Abort,
    RejectOldPeer,
    IgnoreOtherCluster,
    IgnoreMarkedDown,
    IgnoreByScore,
    QueueRequest,
    RejectRequest,
    CommitUpdate,
    CommitMonmap,
    ProposeUncommitted,
    MarkSiteDown,
    MarkSiteUp,
}

impl Step {
    /// Returns whether the state that the step's caption describes still exists.
    pub fn is_current(&self, world: &World) -> bool {
        let monitor = world.monitor(self.mon);
        let is_electing = monitor.state == State::Electing && monitor.elector.epoch() == self.epoch;
        match self.kind {
            StepKind::Undetected => monitor.state.in_quorum(),
            StepKind::FoundTooFew { .. } => monitor.state == State::Probing,
            StepKind::AwaitingVotes { votes, .. } | StepKind::TooFewVotes { votes, .. } => {
                is_electing && monitor.elector.electing_me() && monitor.elector.voters().len() == votes
            }
            StepKind::AwaitingVictory { .. } => is_electing && monitor.elector.leader_acked().is_some(),
            StepKind::Recovering | StepKind::Committing => {
                world.leader() == Some(self.mon) && monitor.paxos.phase != PaxosPhase::Active
            }
            // The other captions describe what has happened.
            _ => true,
        }
    }
}
