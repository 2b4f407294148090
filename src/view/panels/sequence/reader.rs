//! Builds the rows of a sequence diagram by replaying the selected election rounds.

use std::collections::BTreeMap;

use monscope_core::mon::branches::VOTE;
use monscope_core::mon::{Kind, MonId, RankSet, Span, State, Time, Timer};
use monscope_core::player::Player;
use monscope_core::player::phases::{Phase, PhaseKind, Phases};
use monscope_core::sim::{Event, EventId, EventKind, MonSet, World};

use super::rounds::SequenceRounds;
use super::rows::{
    DeliveryOutcome, GapEnd, Message, MessageFamily, Participant, Row, RowContent, Sequence, Transfer, Votes,
};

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

        // The time after which no rows are added. The replay continues for a while, to see which messages arrive.
        let mut end_time = None;
        // Without latency, that wait could take millions of events.
        let last_allowed_event = first_phase.first_event.saturating_add(2 * MAX_REPLAYED_EVENTS);

        while let Some(at) = replay.next_at() {
            if rounds.question_time.is_some_and(|question_time| at > question_time) {
                break;
            }

            let previous_event_id = replay.world().last_event();
            if end_time.is_none()
                && let Some(ending) = builder.ending_before(at, previous_event_id, first_phase)
            {
                builder.sequence.is_truncated = ending == Ending::Truncated;
                end_time = Some(replay.now());
            }
            let has_waited_for_arrivals = end_time.is_some_and(|end_time| at > end_time + MAX_ARRIVAL_WAIT);
            if has_waited_for_arrivals || previous_event_id >= last_allowed_event {
                break;
            }

            replay.process_next();
            let world = replay.world();
            let events = replay.known_between(previous_event_id, world.last_event());
            let Some(trigger) = events.first() else { continue };

            let is_shown = end_time.is_none()
                && !starts_next_round(trigger, rounds)
                && trigger.id.get() >= first_phase.first_event
                && at >= rounds.from;
            builder.read_step(events, world, phases.followed_side(world), is_shown);
            // The lifelines start with the monitors' states just before the first row.
            if !is_shown && builder.sequence.rows.is_empty() {
                builder.reset_participants(world);
            }
        }

        builder.fill_row_states();
        builder.sequence
    }
}

/// Whether the step that begins with `trigger` is the first of the round after the selected ones. The step at
/// `end_event` still belongs to the last round if it finishes that round with a delivery, drop or write.
fn starts_next_round(trigger: &Event, rounds: &SequenceRounds) -> bool {
    rounds.end_event == Some(trigger.id.get())
        && !matches!(trigger.kind, EventKind::Deliver | EventKind::Drop | EventKind::Write)
}

/// Why a diagram gets no more rows.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Ending {
    PastLastRound,
    /// The diagram has reached its limit on rows or events.
    Truncated,
    /// The last round has no known end, and nothing has happened for a long time.
    Stalled,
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
        let position = self.acks.partition_point(|&(index, _)| index <= message_index);
        self.acks.insert(position, (message_index, voter));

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
    /// Each monitor's state after the step of `last_activity_event`.
    states_after_activity: Vec<State>,
    /// The highest epoch so far.
    epoch: u32,
    /// The message index and transfer index for each send event.
    transfers_by_send: BTreeMap<EventId, (usize, usize)>,
    /// The family and row index of each group that can still take more messages.
    open_groups: Vec<(MessageFamily, usize)>,
    /// The trigger of the latest step that added to the diagram or delivered one of its messages.
    last_activity_event: Option<EventId>,
    last_activity_time: Time,
    /// The epoch and members of a newly won quorum. Its row is added once every member has joined.
    pending_quorum: Option<(u32, MonSet)>,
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
            last_activity_event: None,
            last_activity_time: Time::ZERO,
            pending_quorum: None,
        };
        builder.reset_participants(world);
        builder
    }

    /// Returns why the diagram ends before the step at `at`, or `None` if it continues.
    fn ending_before(&self, at: Time, previous_event_id: u32, first_phase: &Phase) -> Option<Ending> {
        let SequenceRounds { to, end_event, .. } = *self.rounds;
        if to.is_some_and(|to| at > to) || end_event.is_some_and(|end_event| previous_event_id >= end_event) {
            return Some(Ending::PastLastRound);
        }

        let last_shown_event = first_phase.first_event.saturating_add(MAX_REPLAYED_EVENTS);
        if self.sequence.rows.len() >= MAX_ROWS || previous_event_id >= last_shown_event {
            return Some(Ending::Truncated);
        }

        let idle_since = self.last_activity_time.max(first_phase.start);
        if end_event.is_none() && at > idle_since + MAX_IDLE_TIME {
            return Some(Ending::Stalled);
        }
        None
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
        for row in &mut self.sequence.rows[self.first_unfilled_row..] {
            row.states.clone_from(&self.states_after_activity);
        }
        self.first_unfilled_row = self.sequence.rows.len();
    }

    /// Processes the events of one step. `world` is the state after them. During a partition, only messages sent by the
    /// monitors in `shown_side` are drawn.
    fn read_step(&mut self, events: &[Event], world: &World, shown_side: &[MonId], is_shown: bool) {
        let Some(trigger) = events.first() else { return };
        if is_shown {
            let shown_monitors = world.monitors().iter().filter(|monitor| is_on_side(monitor.id, shown_side));
            self.epoch = shown_monitors.map(|monitor| monitor.elector.epoch()).fold(self.epoch, u32::max);
        }

        for event in events {
            if matches!(event.kind, EventKind::Deliver | EventKind::Drop) {
                self.read_arrival(event, trigger, is_shown);
            } else if is_shown {
                self.read_shown_event(event, trigger, world, shown_side);
            }
        }

        for monitor in events.iter().filter(|event| event.kind != EventKind::Send).filter_map(|event| event.mon) {
            self.states[monitor.index()] = world.monitor(monitor).state;
            self.votes[monitor.index()] = votes_of(world, monitor);
        }
        if is_shown {
            self.add_quorum_row_if_formed(trigger, world);
        }
        if self.last_activity_event == Some(trigger.id) {
            self.states_after_activity.clone_from(&self.states);
        }
    }

    /// Adds an action, an exit, a victory or a send to the diagram.
    fn read_shown_event(&mut self, event: &Event, trigger: &Event, world: &World, shown_side: &[MonId]) {
        match (event.kind, event.mon) {
            (EventKind::User, _) => {
                if let Some(script_entry) = self.player.action(event) {
                    self.add_separator_row(trigger, RowContent::Action(script_entry.action.clone()));
                }
            }
            (EventKind::Exit | EventKind::Abort, Some(monitor)) => {
                self.add_separator_row(trigger, RowContent::Exit(monitor));
            }
            (EventKind::Victory, Some(winner)) if is_on_side(winner, shown_side) => {
                // Add the message here, because a monitor that wins alone sends none.
                self.find_or_add_message(trigger, Kind::Victory, event.epoch, winner, winner);
                self.set_ranks(world, winner);
                self.pending_quorum = Some((event.epoch, mons_with_ranks(world, winner, event.quorum).collect()));
            }
            (EventKind::Send, Some(sender)) if is_drawn(event, trigger) => {
                if is_on_side(sender, shown_side) {
                    self.read_send(event, trigger);
                } else {
                    self.sequence.hidden_monitors.insert(sender);
                }
            }
            _ => {}
        }
    }

    /// Adds the row for the pending quorum once every member has joined it.
    fn add_quorum_row_if_formed(&mut self, trigger: &Event, world: &World) {
        let Some((epoch, members)) = &self.pending_quorum else { return };
        let has_joined = |member: MonId| {
            let monitor = world.monitor(member);
            monitor.state.in_quorum() && monitor.elector.epoch() == *epoch
        };
        if !members.iter().all(has_joined) {
            return;
        }

        if let Some((_, members)) = self.pending_quorum.take() {
            self.add_row(trigger, None, RowContent::Quorum(members));
        }
    }

    /// Returns the message index and transfer index of the send that a delivery or drop belongs to.
    fn transfer_of(&self, arrival: &Event) -> Option<(usize, usize)> {
        self.transfers_by_send.get(&arrival.cause?).copied()
    }

    fn read_arrival(&mut self, event: &Event, trigger: &Event, is_shown: bool) {
        let Some((message_index, transfer_index)) = self.transfer_of(event) else { return };
        let message = &mut self.sequence.messages[message_index];
        let transfer = &mut message.transfers[transfer_index];
        // Ignore duplicates of a message that has already arrived.
        if transfer.outcome.has_arrived() {
            return;
        }
        if event.kind == EventKind::Drop {
            transfer.outcome = DeliveryOutcome::Lost;
            return;
        }

        // A proposal counts as unanswered until `read_send` sees its ack.
        transfer.outcome =
            if message.kind == Kind::Propose { DeliveryOutcome::Unanswered } else { DeliveryOutcome::Received };
        if message.kind == Kind::Ack && event.branches().any(|branch| branch.outcome() == VOTE) {
            let Transfer { from: voter, to: candidate, .. } = *transfer;
            self.count_vote(message_index, voter, candidate);
        }
        if is_shown {
            self.record_activity(trigger);
        }
    }

    fn count_vote(&mut self, ack_index: usize, voter: MonId, candidate: MonId) {
        let epoch = self.sequence.messages[ack_index].epoch;
        let votes = &self.votes[candidate.index()];
        let tally = &mut self.tallies[candidate.index()];
        let is_outdated = tally.epoch != epoch || tally.total != *votes;
        if is_outdated {
            *tally = Tally { epoch, initial: votes.clone(), ..Tally::default() };
        }
        tally.add_ack(ack_index, voter, &mut self.sequence.messages);
    }

    fn read_send(&mut self, event: &Event, trigger: &Event) {
        let (Some(kind), Some(from), Some(to)) = (event.message, event.mon, event.peer) else { return };
        let message_index = self.find_or_add_message(trigger, kind, event.message_epoch, from, to);
        let transfers = &mut self.sequence.messages[message_index].transfers;
        self.transfers_by_send.insert(event.id, (message_index, transfers.len()));
        transfers.push(Transfer { from, to, outcome: DeliveryOutcome::Undelivered });

        let answers_proposal =
            kind == Kind::Ack && trigger.kind == EventKind::Deliver && trigger.message == Some(Kind::Propose);
        if answers_proposal && let Some((proposal_index, transfer_index)) = self.transfer_of(trigger) {
            self.sequence.messages[proposal_index].transfers[transfer_index].outcome = DeliveryOutcome::Received;
            self.sequence.messages[message_index].in_reply_to = Some(proposal_index);
        }
    }

    /// Returns the index of the diagram message that a send belongs to, adding the message if this is its first send.
    fn find_or_add_message(&mut self, trigger: &Event, kind: Kind, epoch: u32, sender: MonId, to: MonId) -> usize {
        if let Some(message_index) = self.find_message_in_step(trigger, kind, epoch, sender) {
            return message_index;
        }

        self.record_activity(trigger);
        let is_emphasized = match kind {
            Kind::Propose => self.is_leading_candidate(trigger, sender, epoch),
            Kind::Ack => self.is_leading_candidate(trigger, to, epoch),
            Kind::Victory | Kind::Nak => true,
            _ => false,
        };
        let shares_ack_row = kind == Kind::Ack && is_emphasized && self.states.len() > MAX_MONITORS_WITH_SEPARATE_ACKS;
        if shares_ack_row && let Some(message_index) = self.preceding_ack(epoch, to) {
            return message_index;
        }

        let message_index = self.sequence.messages.len();
        self.sequence.messages.push(Message {
            event: trigger.id,
            at: trigger.at,
            kind,
            epoch,
            sender,
            transfers: Vec::new(),
            is_emphasized,
            votes: None,
            in_reply_to: None,
        });
        self.place_message(trigger, message_index);
        message_index
    }

    /// Returns the index of a message that the current step has already added, as for an earlier part of a broadcast.
    fn find_message_in_step(&self, trigger: &Event, kind: Kind, epoch: u32, sender: MonId) -> Option<usize> {
        let newest_first = self.sequence.messages.iter().enumerate().rev();
        let (message_index, _) = newest_first
            .take_while(|(_, message)| message.event == trigger.id)
            .find(|(_, message)| message.kind == kind && message.epoch == epoch && message.sender == sender)?;
        Some(message_index)
    }

    /// Returns the index of the message in the last row other than a group, if it holds acks to `candidate` in `epoch`.
    fn preceding_ack(&self, epoch: u32, candidate: MonId) -> Option<usize> {
        let last_row = self.sequence.rows.iter().rfind(|row| !matches!(row.content, RowContent::Group(..)))?;
        let RowContent::Message(message_index) = last_row.content else { return None };

        let message = &self.sequence.messages[message_index];
        let is_matching_ack = message.kind == Kind::Ack
            && message.epoch == epoch
            && message.transfers.iter().all(|transfer| transfer.to == candidate);
        is_matching_ack.then_some(message_index)
    }

    /// Gives a new message a row of its own, or adds it to a group.
    fn place_message(&mut self, trigger: &Event, message_index: usize) {
        let Message { kind, is_emphasized, .. } = self.sequence.messages[message_index];
        let groups_other_candidates = self.states.len() > MAX_MONITORS_WITH_ALL_CANDIDATES;
        match kind {
            Kind::Probe | Kind::ProbeReply | Kind::Sync | Kind::Join => {
                self.add_to_group(trigger, MessageFamily::Probe, message_index)
            }
            Kind::Propose | Kind::Ack if !is_emphasized && groups_other_candidates => {
                self.add_to_group(trigger, MessageFamily::OtherCandidates, message_index);
            }
            Kind::Propose | Kind::Ack | Kind::Nak => {
                self.open_groups.retain(|(family, _)| *family != MessageFamily::Paxos);
                let phase = match kind {
                    Kind::Propose => Some(PhaseKind::Propose),
                    Kind::Ack if is_emphasized => Some(PhaseKind::Vote),
                    _ => None,
                };
                self.add_row(trigger, phase, RowContent::Message(message_index));
            }
            Kind::Victory => {
                self.open_groups.clear();
                self.add_row(trigger, Some(PhaseKind::Victory), RowContent::Message(message_index));
            }
            _ => self.add_to_group(trigger, MessageFamily::Paxos, message_index),
        }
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
        if let Some(&(_, row_index)) = open_group
            && let RowContent::Group(_, messages) = &mut self.sequence.rows[row_index].content
        {
            messages.push(message_index);
            return;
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
        if let Some(gap_row) = self.gap_row_before(trigger) {
            self.fill_row_states();
            self.sequence.rows.push(gap_row);
            self.open_groups.clear();
        }
        self.last_activity_event = Some(trigger.id);
        self.last_activity_time = trigger.at;
    }

    /// Returns the row for the idle period that `trigger` ends, or `None` if it is too short or would be the first row.
    fn gap_row_before(&self, trigger: &Event) -> Option<Row> {
        let previous_event = self.last_activity_event?;
        let previous_row = self.sequence.rows.last()?;
        let span = trigger.at.since(self.last_activity_time);
        if span < MIN_GAP_DURATION {
            return None;
        }

        let end = match (trigger.kind, trigger.mon, trigger.timer, trigger.message) {
            (EventKind::Timer, Some(monitor), Some(timer), _) => {
                GapEnd::Timer { monitor, timer, missing_voters: self.missing_voters(monitor, timer) }
            }
            (EventKind::Deliver, Some(monitor), _, Some(kind)) => GapEnd::Arrival(monitor, kind),
            _ => GapEnd::Other,
        };
        let phase_during_gap = self.rounds.phase_at(trigger.id.get() - 1).map(|phase| phase.kind);
        Some(Row {
            event: previous_event,
            at: self.last_activity_time,
            phase: phase_during_gap.filter(|kind| matches!(kind, PhaseKind::Detect | PhaseKind::Wait)),
            epoch: previous_row.epoch,
            states: Vec::new(),
            content: RowContent::Gap { span, end },
        })
    }

    fn missing_voters(&self, candidate: MonId, timer: Timer) -> MonSet {
        let votes = &self.votes[candidate.index()];
        if timer != Timer::Election || votes.voters.is_empty() {
            return MonSet::EMPTY;
        }
        votes.eligible_voters.difference(votes.voters)
    }

    fn add_row(&mut self, trigger: &Event, phase: Option<PhaseKind>, content: RowContent) {
        self.record_activity(trigger);

        // Fill in the states of earlier rows only now. A row shows both the sending and the arrival of a message, so
        // its states must include the effects of the arrival.
        while let Some(row) = self.sequence.rows.get_mut(self.first_unfilled_row)
            && row.event < trigger.id
        {
            row.states.clone_from(&self.states);
            self.first_unfilled_row += 1;
        }

        let row = Row { event: trigger.id, at: trigger.at, phase, epoch: self.epoch, states: Vec::new(), content };
        self.sequence.rows.push(row);
    }
}

/// Whether a monitor is on the given side of a partition. `side` is empty if there is no partition.
fn is_on_side(monitor: MonId, side: &[MonId]) -> bool {
    side.is_empty() || side.contains(&monitor)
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
