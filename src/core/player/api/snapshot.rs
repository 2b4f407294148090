//! Serializable views of the cluster state and of events, as returned by the JavaScript API. Times are in milliseconds,
//! and monitors are identified by their starting rank.

use serde::Serialize;

use crate::mon::{Branch, Kind, MonId, Monitor, Rank, RankSet, State, Time, Timer};
use crate::player::Player;
use crate::player::conditions::quorum_starting_ranks;
use crate::scenario::action_name;
use crate::sim::{Event, EventId, EventKind, Flight, LinkState, Loss, Property, all_links};
use crate::text::Lang;

/// The state of the cluster at one time. It serializes to the same JSON as the JavaScript API's snapshot.
///
/// Ranks can change with the monmap. A *starting rank* is a monitor's rank at time zero, and never changes.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Snapshot {
    /// Virtual time in milliseconds.
    pub at_ms: f64,
    /// The current rank of the leader, if its whole quorum follows it in the same epoch.
    pub leader: Option<u8>,
    /// The leader's starting rank.
    pub leader_mon: Option<u8>,
    /// The current ranks of all monitors in state `leader`, including any that lost their quorum.
    pub leaders: Vec<u8>,
    /// The current ranks in the leader's quorum; empty if there is no leader.
    pub quorum: Vec<u8>,
    /// The starting ranks of the quorum's members.
    pub quorum_mons: Vec<u8>,
    /// The highest election epoch among running monitors.
    pub epoch: u32,
    /// All monitors, indexed by [`MonId`].
    pub monitors: Vec<MonitorView>,
    /// Messages in flight, oldest first.
    pub messages: Vec<MessageView>,
    /// Link directions that are cut or are not delivering messages.
    pub links: Vec<LinkView>,
    /// Invariant violations so far.
    pub violations: Vec<ViolationView>,
}

/// A monitor in a [`Snapshot`].
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct MonitorView {
    /// The monitor's starting rank.
    pub mon: u8,
    /// The current rank, or `None` if the monitor is not in the monmap.
    pub rank: Option<u8>,
    /// The name, without `mon.`.
    pub name: String,
    /// `down`, `probing`, `synchronizing`, `electing`, `leader` or `peon`.
    pub state: &'static str,
    /// The election epoch.
    pub epoch: u32,
    /// The leader's rank, according to this monitor.
    pub leader: Option<u8>,
    /// The ranks in the quorum, according to this monitor.
    pub quorum: Vec<u8>,
    /// Whether the monitor is a candidate in an election.
    pub electing_me: bool,
    /// The rank that this monitor voted for.
    pub leader_acked: Option<u8>,
    /// The ranks that voted for this monitor.
    pub acked_me: Vec<u8>,
    /// Whether the monitor takes part in elections. `quorum exit` sets this to false.
    pub participating: bool,
    /// Whether the monitor has ever been in a quorum with a committed monmap.
    pub has_ever_joined: bool,
    /// The epoch of the monitor's monmap.
    pub monmap_epoch: u32,
    /// The last committed Paxos version.
    pub last_committed: u64,
    /// The names of the monitors that this one knows to be running and out of quorum.
    pub outside_quorum: Vec<String>,
    /// The pending timers.
    pub timers: Vec<TimerView>,
    /// Whether the process exists.
    pub up: bool,
    /// Whether the process is paused.
    pub paused: bool,
}

/// A pending timer of a monitor.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct TimerView {
    /// The timer's name.
    pub timer: &'static str,
    /// The deadline, in milliseconds of virtual time.
    pub at_ms: f64,
}

/// A message in flight.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct MessageView {
    /// The id of the send event.
    pub id: u32,
    /// The message type, such as `propose`.
    pub kind: &'static str,
    /// The sender's starting rank.
    pub from: u8,
    /// The receiver's starting rank.
    pub to: u8,
    /// The 1-based position among messages of this kind on this link.
    pub ordinal: u32,
    /// The election epoch in the message, if any.
    pub epoch: Option<u32>,
    /// The arrival time, or `None` if the message is being held back and has no delivery scheduled.
    pub due_ms: Option<f64>,
}

/// One direction of a link that is cut or is not delivering messages.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct LinkView {
    /// The sender's starting rank.
    pub from: u8,
    /// The receiver's starting rank.
    pub to: u8,
    /// Whether the link is cut.
    pub cut: bool,
    /// How the link is cut, `drop` or `reset`, or `None` if it is not cut.
    pub how: Option<&'static str>,
    /// The connection's state: `passes` (delivering), `retries` (retransmitting), `connects` (reconnecting) or `closed`
    /// (no connection attempts).
    pub state: &'static str,
    /// The time of the next retransmission or reconnection attempt, if any.
    pub retry_ms: Option<f64>,
}

/// A violated protocol invariant.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct ViolationView {
    /// The invariant's id, such as `SAFE-3`.
    pub property: &'static str,
    /// The id of the event that records the violation.
    pub event: u32,
    /// A description in English.
    pub text: &'static str,
    /// The starting rank of the monitor involved, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mon: Option<u8>,
    /// The ids of the events that caused the violation, in order.
    pub events: Vec<u32>,
    #[serde(skip)]
    invariant: Property,
    #[serde(skip)]
    is_due_to_duplicate: bool,
}

impl ViolationView {
    /// Replaces the English `text` with its translation.
    #[doc(hidden)]
    pub fn translate(&mut self, lang: Lang) {
        self.text = lang.violation(self.invariant, self.is_due_to_duplicate);
    }
}

/// A simulation event, as the API returns it.
#[derive(Clone, Debug, Serialize)]
pub struct EventView {
    id: u32,
    pub(crate) at_ms: f64,
    /// The event type: `send`, `deliver`, `drop`, `timer`, `state`, `epoch`, `victory`, `violation`, `user`, `boot`,
    /// `command`, `exit`, `abort`, `write` or `timecheck`.
    pub kind: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mon: Option<u8>,
    #[serde(skip_serializing_if = "Option::is_none")]
    peer: Option<u8>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message_epoch: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    timer: Option<&'static str>,
    /// Why the message was lost, such as `cut`.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<&'static str>,
    /// The name of the action, such as `kill`. Its JSON name is `do`, which is a keyword in Rust.
    #[serde(rename = "do", skip_serializing_if = "Option::is_none")]
    action_name: Option<&'static str>,
    /// The full action in scenario syntax, such as `partition 0 1 | 2 3 4`.
    #[serde(skip_serializing_if = "Option::is_none")]
    action: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    property: Option<&'static str>,
    /// The monitor's state after the event.
    #[serde(skip_serializing_if = "Option::is_none")]
    state: Option<&'static str>,
    /// The monitor's epoch after the event.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) epoch: Option<u32>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) quorum: Vec<u8>,
    /// The monitors in the `MON_CLOCK_SKEW` warning after this event. Set only for time checks.
    #[serde(skip_serializing_if = "Option::is_none")]
    skewed: Option<Box<[u8]>>,
    /// The last entry of `path`.
    branch: Option<&'static str>,
    /// The ids of the decision branches that the monitor took, in order.
    path: Vec<&'static str>,
    cause: Option<u32>,
    /// For a timeout or a lost message, the id of the earlier event that explains it.
    #[serde(skip_serializing_if = "Option::is_none")]
    missing: Option<u32>,
}

fn to_millis(at: Time) -> f64 {
    at.as_micros() as f64 / 1_000.0
}

fn rank_numbers(ranks: RankSet) -> Vec<u8> {
    ranks.iter().map(|rank| rank.0).collect()
}

fn rank_number(rank: Option<Rank>) -> Option<u8> {
    rank.map(|rank| rank.0)
}

fn timer_views(monitor: &Monitor) -> Vec<TimerView> {
    let to_timer_view = |timer: Timer| {
        let deadline = monitor.armed(timer)?.at;
        Some(TimerView { timer: timer.name(), at_ms: to_millis(deadline) })
    };
    Timer::ALL.into_iter().filter_map(to_timer_view).collect()
}

impl Player {
    /// Returns the current state of the cluster.
    pub fn snapshot(&self) -> Snapshot {
        let world = self.world();
        let monitors = world.monitors();
        let leader = world.leader().map(|leader| world.monitor(leader));

        Snapshot {
            at_ms: to_millis(self.now()),
            leader: leader.and_then(|monitor| rank_number(monitor.rank)),
            leader_mon: leader.map(|monitor| self.api_id(monitor.id)),
            leaders: monitors
                .iter()
                .filter(|monitor| monitor.state == State::Leader)
                .filter_map(|monitor| rank_number(monitor.rank))
                .collect(),
            quorum: leader.map_or_else(Vec::new, |monitor| rank_numbers(monitor.quorum)),
            quorum_mons: rank_numbers(quorum_starting_ranks(world)),
            epoch: monitors.iter().map(|monitor| monitor.elector.epoch()).max().unwrap_or(0),
            monitors: monitors.iter().map(|monitor| self.monitor_view(monitor.id)).collect(),
            messages: self.message_views(),
            links: self.link_views(),
            violations: world
                .violations()
                .iter()
                .map(|(event_id, property)| self.violation_view(*event_id, *property))
                .collect(),
        }
    }

    /// Describes the violation that event `id` records.
    pub(in crate::player) fn violation_view(&self, id: EventId, property: Property) -> ViolationView {
        let event = self.event(id);
        let related_event_ids = event.map_or([None, None], |event| [event.related, event.cause]);
        let is_due_to_duplicate = event.is_some_and(Event::is_due_to_duplicate);
        ViolationView {
            property: property.id(),
            event: id.get(),
            text: Lang::En.violation(property, is_due_to_duplicate),
            mon: event.and_then(|event| event.mon).map(|mon| self.api_id(mon)),
            events: related_event_ids.into_iter().flatten().map(EventId::get).collect(),
            invariant: property,
            is_due_to_duplicate,
        }
    }

    /// Returns the id that the API uses for a monitor, which is its starting rank.
    fn api_id(&self, mon: MonId) -> u8 {
        self.starting_rank(mon).0
    }

    fn monitor_view(&self, mon: MonId) -> MonitorView {
        let monitor = self.world().monitor(mon);
        let process = self.world().process(mon);
        let monitor_specs = &self.scenario().monitors;
        let outside_quorum_specs =
            monitor.outside_quorum.iter().filter_map(|name| monitor_specs.get(usize::from(name.0)));

        MonitorView {
            mon: self.api_id(mon),
            // A monitor that is down has no rank of its own, so use its rank in the newest monmap.
            rank: rank_number(if process.up { monitor.rank } else { self.world().monmap_rank(mon) }),
            name: monitor_specs[mon.index()].name.clone(),
            state: monitor.state.name(),
            epoch: monitor.elector.epoch(),
            leader: rank_number(monitor.leader),
            quorum: rank_numbers(monitor.quorum),
            electing_me: monitor.elector.electing_me(),
            leader_acked: rank_number(monitor.elector.leader_acked()),
            acked_me: monitor.elector.acked_me().iter().map(|rank| rank.0).collect(),
            participating: monitor.elector.participating(),
            has_ever_joined: monitor.has_ever_joined,
            monmap_epoch: monitor.monmap.epoch,
            last_committed: monitor.store.paxos.last_committed,
            outside_quorum: outside_quorum_specs.map(|spec| spec.name.clone()).collect(),
            timers: timer_views(monitor),
            up: process.up,
            paused: process.paused_by.is_some(),
        }
    }

    fn link_views(&self) -> Vec<LinkView> {
        all_links(self.world().monitors().len()).filter_map(|(from, to)| self.faulty_link_view(from, to)).collect()
    }

    /// Describes one direction of a link, if it is cut or is not delivering messages between two processes.
    fn faulty_link_view(&self, from: MonId, to: MonId) -> Option<LinkView> {
        let world = self.world();
        let link = world.wire().link(from, to);
        let state = world.wire().state_of(self.now(), from, to);
        let is_cut = link.cut_by.is_some();
        // A monitor has no session with itself or with a stopped peer, which is not a fault of the link.
        let joins_two_processes = from != to && world.process(from).up && world.process(to).up;
        let is_stalled = joins_two_processes && state != LinkState::Open;
        if !is_cut && !is_stalled {
            return None;
        }

        let (state_name, retry_at) = match state {
            LinkState::Open => ("passes", None),
            LinkState::Retransmitting { at } => ("retries", Some(at)),
            LinkState::Broken { at: Some(at) } => ("connects", Some(at)),
            LinkState::Broken { at: None } => ("closed", None),
        };
        Some(LinkView {
            from: self.api_id(from),
            to: self.api_id(to),
            cut: is_cut,
            how: is_cut.then_some(link.how.name()),
            state: state_name,
            retry_ms: retry_at.map(to_millis),
        })
    }

    fn message_views(&self) -> Vec<MessageView> {
        let to_message_view = |flight: &Flight| MessageView {
            id: flight.sent_by.get(),
            kind: flight.message.body.kind().name(),
            from: self.api_id(flight.message.from),
            to: self.api_id(flight.to),
            ordinal: flight.ordinal,
            epoch: flight.message.body.epoch(),
            due_ms: flight.due.map(to_millis),
        };

        let mut messages: Vec<MessageView> = self.world().wire().flights().map(to_message_view).collect();
        messages.sort_by_cached_key(|message| u64::from(message.id));
        messages
    }

    #[doc(hidden)]
    pub fn event_view(&self, event: &Event) -> EventView {
        let is_transition = matches!(event.kind, EventKind::Epoch | EventKind::Victory | EventKind::State);
        let has_state = event.kind.is_handled() || is_transition;
        let is_timecheck = event.kind == EventKind::Timecheck;
        let script_entry = self.action(event);

        EventView {
            id: event.id.get(),
            at_ms: to_millis(event.at),
            kind: event.kind.name(),
            mon: event.mon.map(|mon| self.api_id(mon)),
            peer: event.peer.map(|mon| self.api_id(mon)),
            message: event.message.map(Kind::name),
            message_epoch: (event.message_epoch > 0).then_some(event.message_epoch),
            timer: event.timer.map(Timer::name),
            reason: event.loss.map(Loss::name),
            action_name: script_entry.map(|entry| action_name(&entry.action)),
            action: script_entry.map(|entry| self.scenario().action_text(&entry.action)),
            property: event.violated_property().map(Property::id),
            state: has_state.then(|| event.state.name()),
            epoch: has_state.then_some(event.epoch),
            quorum: rank_numbers(event.quorum),
            skewed: is_timecheck.then(|| event.skewed().map(|mon| self.api_id(mon)).collect()),
            branch: event.branch().map(Branch::id),
            path: event.branches().map(Branch::id).collect(),
            cause: event.cause.map(EventId::get),
            missing: event.related.map(EventId::get),
        }
    }
}
