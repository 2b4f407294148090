//! The content of a diagram, independent of its width and language.

use std::ops::RangeInclusive;

use monscope_core::mon::{Kind, MonId, RulesOff, Span, State, Time, Timer};
use monscope_core::player::Player;
use monscope_core::player::phases::{PhaseKind, Phases};
use monscope_core::sim::{Action, EventId, MonSet};

/// A sequence diagram.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sequence {
    /// The monitors, indexed by id.
    pub(super) participants: Vec<Participant>,
    /// The rows in send order.
    pub(super) rows: Vec<Row>,
    /// All messages. Rows and groups refer to them by index.
    pub(super) messages: Vec<Message>,
    /// Monitors whose messages were left out, because they were on another side of a partition.
    pub(super) hidden_monitors: MonSet,
    pub(super) omits_earlier_rounds: bool,
    pub(super) omits_later_rounds: bool,
    /// Whether the diagram was cut off at its limit on rows or events.
    pub(super) is_truncated: bool,
    pub(super) rules_off: RulesOff,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Participant {
    pub(crate) name: String,
    /// The monitor's rank in the last winner's monmap or, without a victory, before the first row.
    pub(crate) rank: Option<u8>,
    /// The monitor's state before the first row.
    pub(crate) state: State,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Row {
    /// The first event of the simulation step that the row belongs to.
    pub(crate) event: EventId,
    pub(crate) at: Time,
    pub(crate) phase: Option<PhaseKind>,
    /// The highest epoch so far.
    pub(crate) epoch: u32,
    /// Each monitor's state after this row, which sets the style of its lifeline down to the next row.
    pub(crate) states: Vec<State>,
    pub(crate) content: RowContent,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum RowContent {
    Action(Action),
    /// A daemon exits or aborts by itself.
    Exit(MonId),
    /// A period in which no message of the election is sent or received.
    Gap {
        span: Span,
        end: GapEnd,
    },
    /// A message with its own arrow, as an index into `Sequence::messages`.
    Message(usize),
    /// Several messages summarized in one row, as indices into `Sequence::messages`.
    Group(MessageFamily, Vec<usize>),
    /// A quorum has formed: all of these monitors have accepted the leader.
    Quorum(MonSet),
}

/// The event that ends an idle period.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum GapEnd {
    /// A timer fires. For a candidate's election timer, `missing_voters` holds the monitors that have not voted for the
    /// candidate.
    Timer {
        monitor: MonId,
        timer: Timer,
        missing_voters: MonSet,
    },
    Arrival(MonId, Kind),
    Other,
}

/// A category of messages that the diagram summarizes in a single row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MessageFamily {
    Probe,
    Paxos,
    /// Proposals from, and acks to, candidates other than the leading one.
    OtherCandidates,
}

/// One arrow in the diagram. It represents a single message, a broadcast or, in a large cluster, consecutive acks to
/// one candidate.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Message {
    pub(crate) event: EventId,
    pub(crate) at: Time,
    pub(crate) kind: Kind,
    pub(crate) epoch: u32,
    pub(crate) sender: MonId,
    pub(crate) transfers: Vec<Transfer>,
    /// Whether the message is highlighted. True for victories, naks, the leading candidate's proposals and the acks to
    /// that candidate.
    pub(crate) is_emphasized: bool,
    /// The candidate's votes up to and including this row, if the candidate accepted the ack as a vote.
    pub(crate) votes: Option<Votes>,
    /// The index of the proposal that this ack answers.
    pub(crate) in_reply_to: Option<usize>,
}

/// The transmission of a message from one sender to one receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Transfer {
    pub(crate) from: MonId,
    pub(crate) to: MonId,
    pub(crate) outcome: DeliveryOutcome,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum DeliveryOutcome {
    Received,
    /// A proposal that was received, but not acked.
    Unanswered,
    Lost,
    /// Still queued or in flight when the diagram ends.
    Undelivered,
}

impl DeliveryOutcome {
    pub(crate) const fn has_arrived(self) -> bool {
        matches!(self, Self::Received | Self::Unanswered)
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Votes {
    /// The monitors that voted for the candidate, including the candidate itself.
    pub(crate) voters: MonSet,
    /// The members of the candidate's monmap.
    pub(crate) eligible_voters: MonSet,
    /// The number of votes that win at the timeout.
    pub(crate) needed: usize,
}

/// The position in the run to seek to when a diagram row is selected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SequenceTarget {
    pub at: Time,
    /// The id of the row's event or, for a gap, of the event before the gap.
    pub event: u32,
    pub is_gap: bool,
}

impl Row {
    pub(crate) const fn is_gap(&self) -> bool {
        matches!(self.content, RowContent::Gap { .. })
    }

    pub(crate) fn seek_target(&self) -> SequenceTarget {
        let at = if let RowContent::Gap { span, .. } = self.content { self.at + span / 2 } else { self.at };
        SequenceTarget { at, event: self.event.get(), is_gap: self.is_gap() }
    }
}

impl Sequence {
    pub const fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }

    /// Returns the event that identifies the row which summarizes the messages of the last such phase in `period`.
    /// Only the probes and the recovery have such a row.
    pub fn group_row(&self, kind: PhaseKind, period: &RangeInclusive<Time>) -> Option<u32> {
        let summarizes_phase = |row: &&Row| matches!(row.content, RowContent::Group(..)) && row.phase == Some(kind);
        self.rows.iter().filter(summarizes_phase).rfind(|row| period.contains(&row.at)).map(|row| row.event.get())
    }

    /// Returns the index of the row that corresponds to the current playback position.
    pub fn current_row(&self, phases: &Phases, player: &Player) -> Option<usize> {
        self.current_row_in(phases.all().get(phases.current_index(player))?.kind, player)
    }

    /// Like [`Self::current_row`], but the caller says which phase the run is in.
    pub fn current_row_in(&self, phase: PhaseKind, player: &Player) -> Option<usize> {
        let reached_rows = &self.rows[..self.reached_row_count(player)];

        // A quorum can end without another election, for example if all of its members are killed.
        if let RowContent::Quorum(members) = &reached_rows.last()?.content
            && !members.iter().any(|member| player.world().monitor(member).state.in_quorum())
        {
            return None;
        }

        // Use the phase to choose between the victory row and the first Paxos row, because both belong to the same
        // simulation step.
        if matches!(phase, PhaseKind::Victory | PhaseKind::Recover)
            && let Some(index) = reached_rows.iter().rposition(|row| row.phase == Some(phase))
        {
            return Some(index);
        }
        Some(reached_rows.len() - 1)
    }

    /// Returns the number of rows that have begun. The others are in the future.
    pub fn reached_row_count(&self, player: &Player) -> usize {
        let is_reached =
            |row: &Row| row.event.get() <= player.world().last_event() && (!row.is_gap() || row.at < player.now());
        self.rows.iter().rposition(is_reached).map_or(0, |index| index + 1)
    }
}

impl Message {
    /// Whether this message combines the acks of several monitors.
    pub(crate) fn is_merged(&self) -> bool {
        self.transfers.iter().any(|transfer| transfer.from != self.sender)
    }
}
