//! Builds the rows of a sequence diagram by replaying the selected election rounds.

use std::collections::BTreeMap;

use super::rounds::SequenceRounds;
use super::rows::{
    DeliveryOutcome, GapEnd, Message, MessageFamily, MonitorSet, Participant, Row, RowContent, Sequence, Transfer,
    Votes,
};
use crate::mon::branches::VOTE;
use crate::mon::{Kind, MonId, RankSet, Span, State, Time, Timer};
use crate::player::Player;
use crate::player::phases::{PhaseKind, Phases};
use crate::sim::{Event, EventId, EventKind, World};

/// The minimum pause between messages that gets its own row.
const MIN_GAP_DURATION: Span = Span::from_ms(500);

/// How long the replay continues after the last row, to find out which messages arrive.
const MAX_ARRIVAL_WAIT: Span = Span::from_secs(1);

/// If a round has no known end, the replay stops after this much time without activity.
const MAX_IDLE_TIME: Span = Span::from_secs(120);

const MAX_ROWS: usize = 150;
const MAX_REPLAYED_EVENTS: u32 = 150_000;

/// The largest cluster in which every candidate's messages get their own rows. In larger ones, the non-leading
/// candidates share a row.
const MAX_MONITORS_WITH_ALL_CANDIDATES: usize = 7;
/// The largest cluster in which each ack gets its own row. In larger ones, consecutive acks to the leading candidate
/// share a row.
const MAX_MONITORS_WITH_SEPARATE_ACKS: usize = 12;

impl Sequence {
    /// Builds the diagram for `rounds` of the player's run, including future events up to the next unanswered question.
    pub fn new(player: &Player, phases: &Phases, rounds: &SequenceRounds) -> Self {
        let Some(first_phase) = rounds.phases.first() else { return Self::default() };
        let mut replay = player.replay_before(first_phase.first_event);
        let mut builder = SequenceBuilder::new(player, rounds, replay.world());
        let mut end_time = None;
        while let Some(at) =
            replay.next_at().filter(|at| rounds.question_time.is_none_or(|question_time| *at <= question_time))
        {
            let previous_event_id = replay.world().last_event();
            let is_past_last_round = rounds.to.is_some_and(|to| at > to)
                || rounds.end_event.is_some_and(|end_event| previous_event_id >= end_event);
            let has_reached_limit = builder.sequence.rows.len() >= MAX_ROWS
                || previous_event_id >= first_phase.first_event.saturating_add(MAX_REPLAYED_EVENTS);
            let is_stalled =
                rounds.end_event.is_none() && at > builder.last_activity.1.max(first_phase.start) + MAX_IDLE_TIME;
            if end_time.is_none() && (is_past_last_round || has_reached_limit || is_stalled) {
                builder.sequence.is_truncated = has_reached_limit && !is_past_last_round;
                end_time = Some(replay.now());
            }
            // Without latency, the wait could take millions of events.
            let is_too_long = previous_event_id >= first_phase.first_event.saturating_add(2 * MAX_REPLAYED_EVENTS);
            if is_too_long || end_time.is_some_and(|end_time| at > end_time + MAX_ARRIVAL_WAIT) {
                break;
            }
            replay.go_on();
            let world = replay.world();
            let events = replay.known_between(previous_event_id, world.last_event());
            let Some(trigger) = events.first() else { continue };
            // Include the step at `end_event` only if it finishes the last round with a delivery, drop or write. Any
            // other step starts the next round.
            let starts_next_round = rounds.end_event == Some(trigger.id.get())
                && !matches!(trigger.kind, EventKind::Deliver | EventKind::Drop | EventKind::Write);
            let is_shown = end_time.is_none()
                && !starts_next_round
                && trigger.id.get() >= first_phase.first_event
                && at >= rounds.from;
            builder.read_step(events, world, phases.followed_side(world), is_shown);
            if !is_shown && builder.sequence.rows.is_empty() {
                builder.reset_participants(world);
            }
        }
        builder.fill_row_states();
        builder.sequence
    }
}

/// Adds up a candidate's votes in row order. Rows are in order of sending, and acks can arrive in another order.
#[derive(Clone, Default)]
struct Tally {
    epoch: u32,
    /// The votes before the first of `acks` arrived.
    initial: Votes,
    /// The message index and the sender of each counted ack, in row order.
    acks: Vec<(usize, MonId)>,
    total: Votes,
}

impl Tally {
    fn add_ack(&mut self, message_index: usize, voter: MonId, messages: &mut [Message]) {
        self.acks.insert(self.acks.partition_point(|ack| ack.0 <= message_index), (message_index, voter));
        self.total.clone_from(&self.initial);
        for &(index, voter) in &self.acks {
            self.total.voters.insert(voter);
            messages[index].votes = Some(self.total.clone());
        }
    }
}

/// Converts simulation steps into diagram rows. A step is one triggering event and its immediate effects.
struct SequenceBuilder<'a> {
    player: &'a Player,
    rounds: &'a SequenceRounds,
    sequence: Sequence,
    /// Each monitor's state before the current step.
    states: Vec<State>,
    /// The votes that each monitor had received before the current step.
    votes: Vec<Votes>,
    /// The acks that each monitor has counted in its latest candidacy.
    tallies: Vec<Tally>,
    /// The index of the first row whose `states` have not been filled in yet.
    first_unfilled_row: usize,
    /// Each monitor's state after the step recorded in `last_activity`.
    states_after_activity: Vec<State>,
    epoch: u32,
    /// The message index and transfer index for each send event.
    transfers_by_send: BTreeMap<EventId, (usize, usize)>,
    /// The family and row index of each group that can still take more messages.
    open_groups: Vec<(MessageFamily, usize)>,
    /// The event ID and time of the latest step that added to the diagram or delivered one of its messages.
    last_activity: (Option<EventId>, Time),
    /// The epoch and members of a newly won quorum. Its row is added once every member has joined.
    pending_quorum: Option<(u32, MonitorSet)>,
}

impl<'a> SequenceBuilder<'a> {
    fn new(player: &'a Player, rounds: &'a SequenceRounds, world: &World) -> Self {
        let SequenceRounds { omits_earlier_rounds, omits_later_rounds, .. } = *rounds;
        let new_participant = |name: &String| Participant { name: name.clone(), rank: None, state: State::Down };
        let participants = player.scenario().monitors.iter().map(|spec| new_participant(&spec.name)).collect();
        let mut builder = Self {
            player,
            rounds,
            sequence: Sequence {
                participants,
                omits_earlier_rounds,
                omits_later_rounds,
                rules_off: world.rules_off(),
                ..Sequence::default()
            },
            states: world.monitors().iter().map(|monitor| monitor.state).collect(),
            votes: world.monitors().iter().map(|monitor| votes_of(world, monitor.id)).collect(),
            tallies: vec![Tally::default(); world.monitors().len()],
            first_unfilled_row: 0,
            states_after_activity: Vec::new(),
            epoch: 0,
            transfers_by_send: BTreeMap::new(),
            open_groups: Vec::new(),
            last_activity: (None, Time::ZERO),
            pending_quorum: None,
        };
        builder.reset_participants(world);
        builder
    }

    fn reset_participants(&mut self, world: &World) {
        for (participant, monitor) in self.sequence.participants.iter_mut().zip(world.monitors()) {
            participant.state = monitor.state;
            participant.rank = monitor.monmap.rank_of_addr(monitor.addr).map(|rank| rank.0);
        }
    }

    /// Takes the ranks from the winner's monmap, because adding or removing a monitor changes them.
    fn set_ranks(&mut self, world: &World, winner: MonId) {
        for (participant, monitor) in self.sequence.participants.iter_mut().zip(world.monitors()) {
            participant.rank = world.monitor(winner).monmap.rank_of_addr(monitor.addr).map(|rank| rank.0);
        }
    }

    /// Fills in `states` for all remaining rows, using the monitors' states after the latest activity.
    fn fill_row_states(&mut self) {
        self.sequence.rows[self.first_unfilled_row..]
            .iter_mut()
            .for_each(|row| row.states.clone_from(&self.states_after_activity));
        self.first_unfilled_row = self.sequence.rows.len();
    }

    /// Processes the events of one step. `world` is the state after them. During a partition, only messages sent by the
    /// monitors in `shown_side` are drawn.
    fn read_step(&mut self, events: &[Event], world: &World, shown_side: &[MonId], is_shown: bool) {
        let Some(trigger) = events.first() else { return };
        let is_on_shown_side = |monitor: MonId| shown_side.is_empty() || shown_side.contains(&monitor);
        if is_shown {
            let shown_monitors = world.monitors().iter().filter(|monitor| is_on_shown_side(monitor.id));
            self.epoch = shown_monitors.map(|monitor| monitor.elector.epoch()).fold(self.epoch, u32::max);
        }
        for event in events {
            match (event.kind, event.mon) {
                (EventKind::Deliver | EventKind::Drop, _) => self.read_arrival(event, trigger, is_shown),
                _ if !is_shown => {}
                (EventKind::User, _) => {
                    if let Some(script_entry) = self.player.action(event) {
                        self.add_separator_row(trigger, RowContent::Action(script_entry.action.clone()));
                    }
                }
                (EventKind::Exit | EventKind::Abort, Some(monitor)) => {
                    self.add_separator_row(trigger, RowContent::Exit(monitor));
                }
                (EventKind::Victory, Some(winner)) if is_on_shown_side(winner) => {
                    self.find_or_add_message(trigger, Kind::Victory, event.epoch, winner, winner);
                    self.set_ranks(world, winner);
                    self.pending_quorum = Some((event.epoch, mons_with_ranks(world, winner, event.quorum).collect()));
                }
                (EventKind::Send, Some(sender)) if is_drawn(event, trigger) && is_on_shown_side(sender) => {
                    self.read_send(event, trigger);
                }
                (EventKind::Send, Some(sender)) if is_drawn(event, trigger) => {
                    self.sequence.hidden_monitors.insert(sender);
                }
                _ => {}
            }
        }
        for monitor in events.iter().filter(|event| event.kind != EventKind::Send).filter_map(|event| event.mon) {
            self.states[monitor.index()] = world.monitor(monitor).state;
            self.votes[monitor.index()] = votes_of(world, monitor);
        }
        let has_joined = |epoch, member: &MonId| {
            let monitor = world.monitor(*member);
            monitor.state.in_quorum() && monitor.elector.epoch() == epoch
        };
        if let Some((_, members)) = self
            .pending_quorum
            .take_if(|(epoch, members)| is_shown && members.iter().all(|member| has_joined(*epoch, member)))
        {
            self.add_row(trigger, None, RowContent::Quorum(members));
        }
        if self.last_activity.0 == Some(trigger.id) {
            self.states_after_activity.clone_from(&self.states);
        }
    }

    fn read_arrival(&mut self, event: &Event, trigger: &Event, is_shown: bool) {
        let Some(&(message_index, transfer_index)) = event.cause.and_then(|send| self.transfers_by_send.get(&send))
        else {
            return;
        };
        let message = &mut self.sequence.messages[message_index];
        let transfer = &mut message.transfers[transfer_index];
        // Ignore duplicates of a message that has already arrived.
        if !matches!(transfer.outcome, DeliveryOutcome::Undelivered | DeliveryOutcome::Lost) {
            return;
        }
        if event.kind == EventKind::Drop {
            transfer.outcome = DeliveryOutcome::Lost;
            return;
        }
        transfer.outcome =
            if message.kind == Kind::Propose { DeliveryOutcome::Unanswered } else { DeliveryOutcome::Received };
        if message.kind == Kind::Ack && event.branches().any(|branch| branch.outcome() == VOTE) {
            let (voter, candidate, epoch) = (transfer.from, transfer.to.index(), message.epoch);
            let (tally, votes) = (&mut self.tallies[candidate], &self.votes[candidate]);
            if tally.epoch != epoch || tally.total != *votes {
                *tally = Tally { epoch, initial: votes.clone(), ..Tally::default() };
            }
            tally.add_ack(message_index, voter, &mut self.sequence.messages);
        }
        if is_shown {
            self.record_activity(trigger);
        }
    }

    fn read_send(&mut self, event: &Event, trigger: &Event) {
        let (Some(kind), Some(from), Some(to)) = (event.message, event.mon, event.peer) else { return };
        let message_index = self.find_or_add_message(trigger, kind, event.message_epoch, from, to);
        let transfers = &mut self.sequence.messages[message_index].transfers;
        self.transfers_by_send.insert(event.id, (message_index, transfers.len()));
        transfers.push(Transfer { from, to, outcome: DeliveryOutcome::Undelivered });
        if (kind, trigger.kind, trigger.message) == (Kind::Ack, EventKind::Deliver, Some(Kind::Propose))
            && let Some(&(proposal_index, transfer_index)) =
                trigger.cause.and_then(|send| self.transfers_by_send.get(&send))
        {
            self.sequence.messages[proposal_index].transfers[transfer_index].outcome = DeliveryOutcome::Received;
            self.sequence.messages[message_index].in_reply_to = Some(proposal_index);
        }
    }

    /// Returns the index of the diagram message that a send belongs to, adding the message if this is its first send.
    fn find_or_add_message(&mut self, trigger: &Event, kind: Kind, epoch: u32, sender: MonId, to: MonId) -> usize {
        let step_messages =
            self.sequence.messages.iter().enumerate().rev().take_while(|(_, message)| message.event == trigger.id);
        let mut matching_messages =
            step_messages.filter(|(_, message)| (message.kind, message.epoch, message.sender) == (kind, epoch, sender));
        if let Some((message_index, _)) = matching_messages.next() {
            return message_index;
        }
        self.record_activity(trigger);
        let monitor_count = self.states.len();
        let is_emphasized = match kind {
            Kind::Propose => self.is_leading_candidate(trigger, sender, epoch),
            Kind::Ack => self.is_leading_candidate(trigger, to, epoch),
            _ => matches!(kind, Kind::Victory | Kind::Nak),
        };
        if kind == Kind::Ack && is_emphasized && monitor_count > MAX_MONITORS_WITH_SEPARATE_ACKS {
            let last_row = self.sequence.rows.iter().rev().find(|row| !matches!(row.content, RowContent::Group(..)));
            if let Some(&Row { content: RowContent::Message(message_index), .. }) = last_row
                && let message = &self.sequence.messages[message_index]
                && (message.kind, message.epoch) == (kind, epoch)
                && message.transfers.iter().all(|transfer| transfer.to == to)
            {
                return message_index;
            }
        }
        let message_index = self.sequence.messages.len();
        let (event, at, transfers) = (trigger.id, trigger.at, Vec::new());
        let message =
            Message { event, at, kind, epoch, sender, transfers, is_emphasized, votes: None, in_reply_to: None };
        self.sequence.messages.push(message);
        match kind {
            Kind::Probe | Kind::ProbeReply | Kind::Sync | Kind::Join => {
                self.add_to_group(trigger, MessageFamily::Probe, message_index)
            }
            Kind::Propose | Kind::Ack if !is_emphasized && monitor_count > MAX_MONITORS_WITH_ALL_CANDIDATES => {
                self.add_to_group(trigger, MessageFamily::OtherCandidates, message_index);
            }
            Kind::Propose | Kind::Ack | Kind::Nak => {
                self.open_groups.retain(|(family, _)| *family != MessageFamily::Paxos);
                let phase = match kind {
                    Kind::Propose => Some(PhaseKind::Propose),
                    _ => (kind == Kind::Ack && is_emphasized).then_some(PhaseKind::Vote),
                };
                self.add_row(trigger, phase, RowContent::Message(message_index));
            }
            Kind::Victory => {
                self.open_groups.clear();
                self.add_row(trigger, Some(PhaseKind::Victory), RowContent::Message(message_index));
            }
            _ => self.add_to_group(trigger, MessageFamily::Paxos, message_index),
        }
        message_index
    }

    fn is_leading_candidate(&self, trigger: &Event, monitor: MonId, epoch: u32) -> bool {
        // While a question is unanswered, treat every candidate as leading, so that the emphasis does not reveal the
        // winner.
        let hides_outcome = self.rounds.question_time.is_some();
        let phase = self.rounds.phase_at(trigger.id.get());
        hides_outcome || phase.is_some_and(|phase| (phase.candidate, phase.epoch) == (Some(monitor), epoch))
    }

    fn add_to_group(&mut self, trigger: &Event, family: MessageFamily, message_index: usize) {
        let open_group = self.open_groups.iter().find(|(group_family, _)| *group_family == family);
        if let Some(Row { content: RowContent::Group(_, messages), .. }) =
            open_group.map(|(_, row)| &mut self.sequence.rows[*row])
        {
            return messages.push(message_index);
        }
        let phase = match (family, self.sequence.messages[message_index].kind) {
            (MessageFamily::Probe, _) => Some(PhaseKind::Probe),
            (MessageFamily::Paxos, Kind::Collect) => Some(PhaseKind::Recover),
            _ => None,
        };
        self.open_groups.push((family, self.sequence.rows.len()));
        self.add_row(trigger, phase, RowContent::Group(family, vec![message_index]));
    }

    /// Adds a row and closes all open groups, so that later messages start new groups below it.
    fn add_separator_row(&mut self, trigger: &Event, content: RowContent) {
        self.record_activity(trigger);
        self.open_groups.clear();
        self.add_row(trigger, None, content);
    }

    /// Records `trigger` as the latest activity, and adds a gap row if at least `MIN_GAP_DURATION` has passed since the
    /// previous one.
    fn record_activity(&mut self, trigger: &Event) {
        let (previous_event, idle_since) = std::mem::replace(&mut self.last_activity, (Some(trigger.id), trigger.at));
        let span = trigger.at.since(idle_since);
        let (Some(event), Some(previous_row)) = (previous_event, self.sequence.rows.last()) else { return };
        if span < MIN_GAP_DURATION {
            return;
        }
        let end = match (trigger.kind, trigger.mon, trigger.timer, trigger.message) {
            (EventKind::Timer, Some(monitor), Some(timer), _) => {
                GapEnd::Timer { monitor, timer, missing_voters: self.missing_voters(monitor, timer) }
            }
            (EventKind::Deliver, Some(monitor), _, Some(kind)) => GapEnd::Arrival(monitor, kind),
            _ => GapEnd::Other,
        };
        let phase = self.rounds.phase_at(trigger.id.get() - 1).map(|phase| phase.kind);
        let phase = phase.filter(|kind| matches!(kind, PhaseKind::Detect | PhaseKind::Wait));
        let (epoch, content) = (previous_row.epoch, RowContent::Gap { span, end });
        self.fill_row_states();
        self.sequence.rows.push(Row { event, at: idle_since, phase, epoch, states: Vec::new(), content });
        self.open_groups.clear();
    }

    fn missing_voters(&self, candidate: MonId, timer: Timer) -> MonitorSet {
        let votes = &self.votes[candidate.index()];
        if timer != Timer::Election || votes.voters.is_empty() {
            return MonitorSet::new();
        }
        &votes.eligible_voters - &votes.voters
    }

    fn add_row(&mut self, trigger: &Event, phase: Option<PhaseKind>, content: RowContent) {
        self.record_activity(trigger);
        // Fill in the states of earlier rows only now. A row shows both the sending and the arrival of a message, so
        // its states must include the effects of the arrival.
        while let Some(row) = self.sequence.rows.get_mut(self.first_unfilled_row).filter(|row| row.event < trigger.id) {
            row.states.clone_from(&self.states);
            self.first_unfilled_row += 1;
        }
        let (event, at, epoch) = (trigger.id, trigger.at, self.epoch);
        self.sequence.rows.push(Row { event, at, phase, epoch, states: Vec::new(), content });
    }
}

/// Returns whether a sent message appears in the diagram. Pings, lease renewals and client requests are routine
/// traffic, and are omitted.
fn is_drawn(send: &Event, trigger: &Event) -> bool {
    match send.message {
        Some(Kind::Lease) => trigger.timer != Some(Timer::LeaseRenew),
        None | Some(Kind::LeaseAck | Kind::Ping | Kind::Forward | Kind::Route) => false,
        Some(_) => true,
    }
}

/// The monitors that have these ranks in the monmap of `owner`.
fn mons_with_ranks(world: &World, owner: MonId, ranks: RankSet) -> impl Iterator<Item = MonId> {
    let members = world.members(&world.monitor(owner).monmap);
    members.filter(move |(rank, _)| ranks.contains(*rank)).map(|(_, monitor)| monitor)
}

/// Returns the votes that a monitor has received, which are empty unless it is a candidate.
fn votes_of(world: &World, candidate: MonId) -> Votes {
    let monitor = world.monitor(candidate);
    if monitor.state != State::Electing || !monitor.elector.electing_me() {
        return Votes::default();
    }
    let eligible_voters = world.members(&monitor.monmap).map(|(_, member)| member).collect();
    Votes {
        voters: mons_with_ranks(world, candidate, monitor.elector.voters()).collect(),
        eligible_voters,
        needed: monitor.votes_needed(),
    }
}
