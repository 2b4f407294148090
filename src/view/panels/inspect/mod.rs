//! The Inspect panel: one monitor's state, and how its view of the cluster compares with the actual state.

pub mod ceph_output;
pub mod fields;
pub mod flight;
pub(crate) mod mon_down;

use monscope_core::mon::tracker::ConnectionTracker;
use monscope_core::mon::{Branch, MonId, Monitor, Rank, RankSet, State, Strategy, Time, Timer};
use monscope_core::player::Player;
use monscope_core::sim::{Event, EventId, EventKind, Flight};
use monscope_core::text::{Lang, Line, Phrase, Role, Tone, decimal, hundredths};

use super::log::is_essential;
use crate::draw::glyph::{self, Glyph};
use crate::phrase;
use crate::wording::names::Names;
use crate::wording::{kind_name, state_name, to_ten_thousandths};
use fields::{Storage, TrackedField, timer_name};
use flight::shown_epoch;

/// The number of recent events that are searched for a monitor's latest one.
const MAX_SCANNED_EVENTS: usize = 20_000;

/// The timers that are shown even while they are not armed.
const ALWAYS_SHOWN_TIMERS: [Timer; 3] = [Timer::Election, Timer::Probe, Timer::LeaseTimeout];

/// The contents of the Inspect panel for one monitor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inspect {
    /// The monitor's name, including the `mon.` prefix.
    pub name: String,
    /// The rank shown in the cluster view. Empty if the monitor is not in the monmap.
    pub rank: String,
    pub state: State,
    pub summary: Line,
    pub beliefs: Vec<Belief>,
    pub disk: Vec<FieldRow>,
    pub memory: Vec<FieldRow>,
    pub timers: Vec<Countdown>,
    /// The messages in flight: incoming ones in order of arrival, then outgoing ones.
    pub messages: Vec<MessageRow>,
    pub message_count: String,
    pub scores: Option<Scores>,
}

/// A row that compares the monitor's view of a value, such as the leader, with the actual value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Belief {
    pub label: &'static str,
    pub believed: String,
    /// The actual value, emphasized if it differs from the monitor's belief.
    pub actual: Line,
}

/// A row that shows one field of the monitor's state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldRow {
    pub name: &'static str,
    pub value: String,
    /// An explanation of the value, or the previous value if it has changed.
    pub note: String,
    /// Whether the monitor's latest event changed the value.
    pub changed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Countdown {
    pub name: &'static str,
    /// The remaining fraction in thousandths, or `None` if the timer is not armed.
    pub remaining: Option<u16>,
    pub text: String,
}

/// A row for a message in flight to or from the monitor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageRow {
    pub icon: Glyph,
    pub text: String,
    pub branch: Option<Branch>,
    pub due: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scores {
    /// Whether scores decide elections, as they do under the connectivity strategy.
    pub decide: bool,
    pub ranks: Vec<Rank>,
    /// The score that each rank reports for each peer, or `None` if there is no report.
    pub cells: Vec<Vec<Option<Cell>>>,
    /// The current total score of each rank, in ten-thousandths.
    pub live: Vec<u32>,
    /// The total scores frozen for the current election round. Empty if none are frozen.
    pub frozen: Vec<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    pub score: u16,
    pub alive: bool,
}

/// A snapshot of a monitor's fields before its latest event, used to show what the event changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldSnapshot {
    at: Time,
    fields: Vec<TrackedField>,
}

impl FieldSnapshot {
    /// Captures the monitor's fields as they were before it handled event `id`. This replays part of the run, so cache
    /// the result.
    pub fn of(player: &Player, id: EventId, lang: Lang) -> Option<Self> {
        let at = player.known_event(id)?.at;
        let transition = player.replay_event(id)?;
        let fields = fields::tracked_fields(Names { player, lang }, &transition.before);
        Some(Self { at, fields })
    }
}

/// Returns the latest event that a monitor handled, ignoring routine traffic.
pub fn latest(player: &Player, mon: MonId) -> Option<EventId> {
    let is_relevant = |event: &&Event| event.mon == Some(mon) && event.kind.is_handled() && is_essential(event);
    player.events().iter().rev().take(MAX_SCANNED_EVENTS).find(is_relevant).map(|event| event.id)
}

/// Inspects a monitor at the player's current time. Fields that differ from `snapshot` are marked as changed.
pub fn inspect(player: &Player, mon: MonId, snapshot: Option<&FieldSnapshot>, lang: Lang) -> Inspect {
    let inspector = Inspector { names: Names { player, lang }, monitor: player.world().monitor(mon), snapshot, lang };
    let fields = inspector.field_rows();
    let fields_in = |storage: Storage| {
        let matching_fields = fields.iter().filter(|(field_home, _)| *field_home == storage);
        matching_fields.map(|(_, row)| row.clone()).collect()
    };
    let (message_rows, message_count_label) = inspector.in_flight_messages();

    Inspect {
        name: inspector.names.mon(mon),
        rank: inspector.rank_label(),
        state: inspector.monitor.state,
        summary: inspector.summary(),
        beliefs: inspector.beliefs(),
        disk: fields_in(Storage::Disk),
        memory: fields_in(Storage::Memory),
        timers: inspector.timer_countdowns(),
        messages: message_rows,
        message_count: message_count_label,
        scores: inspector.scores(),
    }
}

struct Inspector<'a> {
    names: Names<'a>,
    monitor: &'a Monitor,
    snapshot: Option<&'a FieldSnapshot>,
    lang: Lang,
}

impl Inspector<'_> {
    const fn player(&self) -> &Player {
        self.names.player
    }

    fn now(&self) -> Time {
        self.player().now()
    }

    fn is_up(&self) -> bool {
        self.monitor.state != State::Down
    }

    fn rank_label(&self) -> String {
        // A stopped daemon has no rank of its own, so look it up in the newest monmap.
        let rank = if self.is_up() { self.monitor.rank } else { self.player().world().monmap_rank(self.monitor.id) };
        rank.map_or_else(String::new, |rank| decimal(rank.0.into()))
    }

    fn summary(&self) -> Line {
        let spec = self.player().scenario().monitors.get(self.monitor.id.index());
        let state = if self.monitor.elector.electing_me() && self.monitor.state == State::Electing {
            self.lang.text(phrase::StateCandidate)
        } else {
            state_name(self.monitor.state, self.lang)
        };
        phrase::InspectAbout
            .with("rank", self.rank_label())
            .with("addr", spec.map_or("", |spec| &spec.addr))
            .with("state", state)
            .toned_line(Tone::of(self.monitor.state), self.lang)
    }

    fn beliefs(&self) -> Vec<Belief> {
        if !self.is_up() {
            return Vec::new();
        }
        let mut beliefs = vec![self.leader_belief(), self.quorum_belief(), self.epoch_belief()];
        if self.monitor.elector.electing_me() {
            beliefs.push(self.votes_belief());
        }
        beliefs
    }

    /// Builds a row. `suffix` follows the actual value in dim text.
    fn build_belief(
        &self,
        label: Phrase,
        is_correct: bool,
        believed_value: String,
        actual_value: &str,
        suffix: &str,
    ) -> Belief {
        let mut line = Line::default();
        let role = if is_correct { Role::Plain } else { Role::Strong };
        line.push(role, actual_value);
        line.push(Role::Dim, suffix);
        Belief { label: self.lang.text(label), believed: believed_value, actual: line }
    }

    fn leader_belief(&self) -> Belief {
        let believed = self.believed_leader();
        let actual = self.actual_leader().map(|leader| leader.id);
        let label = |leader: Option<MonId>| {
            leader.map_or_else(|| self.lang.owned(phrase::InspectNone), |mon| self.names.mon(mon))
        };
        self.build_belief(phrase::InspectLeader, believed == actual, label(believed), &label(actual), "")
    }

    fn believed_leader(&self) -> Option<MonId> {
        // Out of quorum, the monitor's `leader` is stale.
        if !self.monitor.state.in_quorum() {
            return None;
        }
        self.owner_of(self.monitor.leader?)
    }

    /// Returns the monitor that has `rank` in this monitor's monmap.
    fn owner_of(&self, rank: Rank) -> Option<MonId> {
        self.player().world().owner(self.monitor.monmap.addr(rank)?)
    }

    /// Returns the cluster's leader. Of several, prefers the one whose quorum includes this monitor.
    fn actual_leader(&self) -> Option<&Monitor> {
        let world = self.player().world();
        let excludes_monitor =
            |leader: &&Monitor| !world.resolve_ranks(leader, leader.quorum).contains(self.monitor.id);
        world.leaders().min_by_key(excludes_monitor)
    }

    fn quorum_belief(&self) -> Belief {
        let member_names = |monitor: &Monitor| {
            (!monitor.quorum.is_empty()).then(|| self.names.format_ranks(&monitor.monmap, monitor.quorum))
        };
        let believed = member_names(self.monitor);
        let actual = self.actual_leader().and_then(member_names);

        let label = |names: Option<String>| names.unwrap_or_else(|| self.lang.owned(phrase::InspectNone));
        self.build_belief(phrase::InspectQuorum, believed == actual, label(believed), &label(actual), "")
    }

    fn epoch_belief(&self) -> Belief {
        let running_monitors = || {
            let monitors = self.player().world().monitors().iter();
            monitors.filter(|monitor| monitor.state != State::Down)
        };
        let max_epoch = running_monitors().map(|monitor| monitor.elector.epoch()).max().unwrap_or(0);
        let mons_at_max_epoch: Vec<String> = running_monitors()
            .filter(|monitor| monitor.elector.epoch() == max_epoch)
            .map(|monitor| self.names.mon(monitor.id))
            .collect();
        let suffix = phrase::InspectAt.with("mons", self.lang.list(&mons_at_max_epoch)).text(self.lang);

        let own_epoch = self.monitor.elector.epoch();
        self.build_belief(
            phrase::InspectEpoch,
            own_epoch == max_epoch,
            decimal(own_epoch.into()),
            &decimal(max_epoch.into()),
            if max_epoch == own_epoch { "" } else { &suffix },
        )
    }

    fn votes_belief(&self) -> Belief {
        let vote_count = self.monitor.elector.voters().len();
        let believed_votes = phrase::InspectVotesOf
            .with("votes", vote_count as u64)
            .with("need", self.monitor.votes_needed() as u64)
            .text(self.lang);

        let former_voters = self.former_voters();
        let actual_votes = if former_voters.is_empty() {
            believed_votes.clone()
        } else {
            phrase::InspectMoved
                .with("votes", (vote_count - former_voters.len()) as u64)
                .with("mons", self.lang.list(&former_voters))
                .text(self.lang)
        };
        self.build_belief(phrase::InspectVotes, former_voters.is_empty(), believed_votes, &actual_votes, "")
    }

    /// Names the peers whose acks the candidate has counted, but that are no longer voting for it.
    fn former_voters(&self) -> Vec<String> {
        let candidate = self.monitor;
        let mut names = Vec::new();
        for rank in candidate.elector.voters().iter().filter(|rank| Some(*rank) != candidate.rank) {
            let Some(owner) = self.owner_of(rank) else { continue };
            let voter = self.player().world().monitor(owner);
            let is_still_voter = voter.elector.leader_acked() == candidate.rank
                && voter.elector.epoch() == candidate.elector.epoch()
                && voter.state == State::Electing;
            if !is_still_voter {
                names.push(self.names.mon(voter.id));
            }
        }
        names
    }

    fn field_rows(&self) -> Vec<(Storage, FieldRow)> {
        let current_fields = fields::tracked_fields(self.names, self.monitor);
        let elapsed_text = self.snapshot.map(|before| self.lang.span_fine(self.now().since(before.at)));
        let elapsed_text = elapsed_text.unwrap_or_default();

        let to_row = |tracked: TrackedField| {
            let previous = self.snapshot.and_then(|before| tracked.changed_from(&before.fields));
            let field = tracked.field;
            let note = match previous {
                Some(previous) => {
                    phrase::InspectWas.with("was", &previous.value).with("ago", &elapsed_text).text(self.lang)
                }
                None if field.note.is_empty() => field.monitor_name,
                None => field.note,
            };
            (field.storage, FieldRow { name: field.name, value: field.value, note, changed: previous.is_some() })
        };
        current_fields.into_iter().map(to_row).collect()
    }

    fn timer_countdowns(&self) -> Vec<Countdown> {
        let is_armed = |timer: &Timer| self.monitor.armed(*timer).is_some();
        let armed_timers = Timer::ALL.into_iter().filter(is_armed);
        let idle_timers =
            Timer::ALL.into_iter().filter(|timer| !is_armed(timer) && ALWAYS_SHOWN_TIMERS.contains(timer));
        armed_timers.chain(idle_timers).map(|timer| self.countdown(timer)).collect()
    }

    fn countdown(&self, timer: Timer) -> Countdown {
        let name = timer_name(timer);
        let Some(armed) = self.monitor.armed(timer) else {
            return Countdown { name, remaining: None, text: self.lang.owned(phrase::InspectOff) };
        };

        let remaining_us = armed.at.since(self.now()).as_micros();
        let permille_left = (remaining_us * 1_000 / armed.length.as_micros().max(1)).min(1_000);
        let text = phrase::InspectLeft
            .with("left", hundredths(remaining_us))
            .with("length", self.lang.span_whole(armed.length))
            .text(self.lang);
        Countdown { name, remaining: Some(permille_left as u16), text }
    }

    /// Returns the rows for the messages to and from the monitor, and a label that counts them.
    fn in_flight_messages(&self) -> (Vec<MessageRow>, String) {
        let mon = self.monitor.id;
        let all_flights = self.player().world().wire().flights();
        let mut flights: Vec<_> = all_flights.filter(|flight| flight.to == mon || flight.message.from == mon).collect();
        flights.sort_by_cached_key(|flight| flight_sort_key(flight, mon));

        let future_events = match flights.iter().filter_map(|flight| flight.due).max() {
            Some(last_arrival_time) => self.player().upcoming_events(last_arrival_time),
            None => Vec::new(),
        };
        let rows = flights.iter().map(|flight| self.flight_row(flight, &future_events)).collect();

        let incoming_count = flights.iter().filter(|flight| flight.to == mon).count();
        let count_label = phrase::InspectWireCount
            .with("n", incoming_count as u64)
            .with("mon", self.names.mon(mon))
            .with("own", (flights.len() - incoming_count) as u64)
            .text(self.lang);
        (rows, count_label)
    }

    fn flight_row(&self, flight: &Flight, future_events: &[Event]) -> MessageRow {
        let kind = flight.message.body.kind();
        let is_outgoing = flight.to != self.monitor.id;
        let (phrase, peer) =
            if is_outgoing { (phrase::InspectGoing, flight.to) } else { (phrase::InspectComing, flight.message.from) };
        let epoch = shown_epoch(flight).map_or_else(String::new, |epoch| decimal(epoch.into()));
        let text = phrase
            .with("kind", kind_name(kind, self.lang))
            .with("epoch", &epoch)
            .with("mon", self.names.mon(peer))
            .text(self.lang);

        let delivery =
            future_events.iter().find(|event| event.kind == EventKind::Deliver && event.cause == Some(flight.sent_by));
        let arrival_text = match flight.due {
            Some(arrives_at) => {
                let remaining = self.lang.span_fine(arrives_at.since(self.now()));
                phrase::InspectDue.with("left", &remaining).text(self.lang)
            }
            None => self.lang.owned(phrase::InspectHeld),
        };

        MessageRow {
            icon: glyph::of(kind),
            // An empty epoch leaves two spaces.
            text: text.replace("  ", " "),
            branch: delivery.and_then(Event::branch),
            due: arrival_text,
        }
    }

    fn scores(&self) -> Option<Scores> {
        let logic = &self.monitor.elector.modern()?.logic;
        let tracker = &logic.peer_tracker;
        let ranks: Vec<Rank> = RankSet::below(self.monitor.monmap.len()).iter().collect();

        let score_cell = |from: &Rank, to: &Rank| {
            let report = tracker.peer_reports.get(*from)?;
            let score = to_ten_thousandths(report.score(*to)?.billionths()) as u16;
            Some(Cell { score, alive: report.alive(*to)? })
        };
        let total_scores_of = |tracker: &ConnectionTracker| -> Vec<u32> {
            let totals = ranks.iter().map(|rank| tracker.total(Some(*rank)));
            totals.map(|(score, _)| to_ten_thousandths(score.billionths())).collect()
        };

        Some(Scores {
            decide: logic.strategy == Strategy::Connectivity,
            cells: ranks.iter().map(|from| ranks.iter().map(|to| score_cell(from, to)).collect()).collect(),
            live: total_scores_of(tracker),
            frozen: logic.stable_tracker.as_ref().map_or_else(Vec::new, total_scores_of),
            ranks,
        })
    }
}

/// Orders incoming messages before outgoing ones, and each group by arrival time, with held messages last.
///
/// The key is packed into one number, because all sorts with `u64` keys share their code in the wasm.
fn flight_sort_key(flight: &Flight, mon: MonId) -> u64 {
    const OUTGOING: u64 = 1 << 60;
    const HELD: u64 = 1 << 59;

    let direction = if flight.to == mon { 0 } else { OUTGOING };
    direction | flight.due.map_or(HELD, Time::as_micros)
}

/// Returns the monitor to inspect by default: the leader, or else the running monitor with the lowest rank.
pub fn first(player: &Player) -> MonId {
    let world = player.world();
    if let Some(leader) = world.leader() {
        return leader;
    }

    let sort_key = |monitor: &&Monitor| {
        let rank = world.monmap_rank(monitor.id).map_or(u8::MAX, |rank| rank.0);
        (monitor.state == State::Down, rank)
    };
    world.monitors().iter().min_by_key(sort_key).map_or(MonId(0), |monitor| monitor.id)
}
