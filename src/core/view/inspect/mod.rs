//! The Inspect panel: one monitor's state, and how its view of the cluster compares with the actual state.

pub mod ceph_output;
pub mod fields;
pub mod flight;
mod mon_down;

use super::draw::glyph;
use super::draw::glyph::Glyph;
use super::log::is_essential;
use super::wording::template::decimal;
use super::wording::{Lang, Line, Phrase, Role, Tone, hundredths};
use crate::mon::tracker::ConnectionTracker;
use crate::mon::{Branch, MonId, Monitor, Rank, RankSet, Span, State, Time, Timer};
use crate::player::Player;
use crate::scenario::{StateName, Strategy};
use crate::sim::{Event, EventId, EventKind};
use fields::{Field, Home, Names, timer_name};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inspect {
    /// The monitor's name, including the `mon.` prefix.
    pub name: String,
    /// The rank shown in the cluster view. Empty if the monitor is not in the monmap.
    pub rank: String,
    pub state: StateName,
    pub about: Line,
    pub beliefs: Vec<Belief>,
    pub disk: Vec<Known>,
    pub memory: Vec<Known>,
    pub timers: Vec<Countdown>,
    /// The messages in flight: incoming ones in order of arrival, then outgoing ones.
    pub wire: Vec<Coming>,
    pub wire_count: String,
    pub scores: Option<Scores>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Belief {
    pub what: &'static str,
    pub believes: String,
    /// The actual value, emphasized if it differs from the monitor's belief.
    pub truth: Line,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Known {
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
    pub left: Option<u16>,
    pub words: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Coming {
    pub icon: Glyph,
    pub words: String,
    pub branch: Option<Branch>,
    pub due: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scores {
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
pub struct Before {
    at: Time,
    fields: Vec<Field>,
}

impl Before {
    /// Takes the snapshot before an event that a monitor handled. This replays part of the run, so cache the result.
    pub fn of(player: &Player, id: EventId, lang: Lang) -> Option<Self> {
        let at = player.known_event(id)?.at;
        let watched = player.look(id)?;
        let fields = fields::fields(Names { player, lang }, &watched.before);
        Some(Self { at, fields })
    }
}

/// Returns the latest event that a monitor handled, ignoring routine traffic.
pub fn latest(player: &Player, mon: MonId) -> Option<EventId> {
    let own = |event: &&Event| event.mon == Some(mon) && event.kind.is_handled() && is_essential(event);
    let events = player.events().iter().rev().take(EVENTS_MOST);
    events.into_iter().find(own).map(|event| event.id)
}

const EVENTS_MOST: usize = 20_000;

/// Inspects a monitor at the player's current time. Fields that differ from `before` are marked as changed.
pub fn inspect(player: &Player, mon: MonId, before: Option<&Before>, lang: Lang) -> Inspect {
    let teller = Inspector { names: Names { player, lang }, m: player.world().monitor(mon), before, lang };
    let fields = teller.known();
    let home = |home: Home| {
        let own = fields.iter().filter(|(place, _)| *place == home);
        own.map(|(_, known)| known.clone()).collect()
    };
    let (wire, wire_count) = teller.wire();
    Inspect {
        name: teller.names.mon(mon),
        rank: teller.rank_words(),
        state: teller.m.state,
        about: teller.about(),
        beliefs: teller.beliefs(),
        disk: home(Home::Disk),
        memory: home(Home::Memory),
        timers: teller.timers(),
        wire,
        wire_count,
        scores: teller.scores(),
    }
}

struct Inspector<'a> {
    names: Names<'a>,
    m: &'a Monitor,
    before: Option<&'a Before>,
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
        self.m.state != State::Down
    }

    fn rank_words(&self) -> String {
        // A monitor that is down keeps its rank in the monmap.
        let seat = if self.is_up() { self.m.rank } else { self.player().world().seat_of(self.m.id) };
        seat.map_or_else(String::new, |rank| decimal(rank.0.into()))
    }

    fn about(&self) -> Line {
        let spec = self.player().scenario().monitors.get(self.m.id.index());
        let state = if self.m.elector.electing_me() && self.m.state == State::Electing {
            self.lang.say(Phrase::StateCandidate)
        } else {
            self.lang.state(self.m.state)
        };
        Phrase::InspectAbout
            .with("rank", self.rank_words())
            .with("addr", spec.map_or("", |spec| &spec.addr))
            .with("state", state)
            .toned_line(Tone::of(self.m.state), self.lang)
    }


    fn beliefs(&self) -> Vec<Belief> {
        if !self.is_up() {
            return Vec::new();
        }
        let mut beliefs = vec![self.leader(), self.quorum(), self.newest_epoch()];
        if self.m.elector.electing_me() {
            beliefs.push(self.votes());
        }
        beliefs
    }

    fn belief(&self, what: Phrase, believes: String, truth: &str, more: &str) -> Belief {
        let mut line = Line::default();
        let role = if truth == believes { Role::Plain } else { Role::Strong };
        line.push(role, truth);
        line.push(Role::Dim, more);
        Belief { what: self.lang.say(what), believes, truth: line }
    }

    fn leader(&self) -> Belief {
        let none = || self.lang.owned(Phrase::InspectNone);
        let m = self.m;
        let believed = m.leader.filter(|_| m.state.in_quorum());
        let believed = believed.and_then(|rank| self.names.rank(&m.monmap, rank));
        let leader = self.player().world().leader();
        let truth = leader.map_or_else(none, |leader| self.names.mon(leader));
        self.belief(Phrase::InspectLeader, believed.unwrap_or_else(none), &truth, "")
    }

    fn quorum(&self) -> Belief {
        let say = |m: Option<&Monitor>| match m.filter(|m| !m.quorum.is_empty()) {
            Some(m) => self.names.ranks(&m.monmap, m.quorum),
            None => self.lang.owned(Phrase::InspectNone),
        };
        let world = self.player().world();
        let leader = world.leader().map(|leader| world.monitor(leader));
        self.belief(Phrase::InspectQuorum, say(Some(self.m)), &say(leader), "")
    }

    fn newest_epoch(&self) -> Belief {
        let living = || {
            let all = self.player().world().monitors().iter();
            all.filter(|m| m.state != State::Down)
        };
        let newest = living().map(|m| m.elector.epoch()).max().unwrap_or(0);
        let own = self.m.elector.epoch();
        let at: Vec<String> = living().filter(|m| m.elector.epoch() == newest).map(|m| self.names.mon(m.id)).collect();
        let at = Phrase::InspectAt.with("mons", self.lang.list(&at)).text(self.lang);
        self.belief(
            Phrase::InspectEpoch,
            decimal(own.into()),
            &decimal(newest.into()),
            if newest == own { "" } else { &at },
        )
    }

    fn votes(&self) -> Belief {
        let m = self.m;
        let world = self.player().world();
        let voters = m.elector.voters();
        let mut moved = Vec::new();
        for rank in voters.iter().filter(|rank| Some(*rank) != m.rank) {
            let owner = m.monmap.addr(rank).and_then(|addr| world.owner(addr));
            let Some(voter) = owner.map(|owner| world.monitor(owner)) else {
                continue;
            };
            let stays = voter.elector.leader_acked() == m.rank
                && voter.elector.epoch() == m.elector.epoch()
                && voter.state == State::Electing;
            if !stays {
                moved.push(self.names.mon(voter.id));
            }
        }
        let need = m.monmap.majority() as u64;
        let with_values = |phrase: Phrase| phrase.with("votes", voters.len() as u64).with("need", need);
        let believes = with_values(Phrase::InspectVotesOf).text(self.lang);
        let kept = voters.len() - moved.len();
        let truth = if moved.is_empty() {
            believes.clone()
        } else {
            Phrase::InspectMoved.with("votes", kept as u64).with("mons", self.lang.list(&moved)).text(self.lang)
        };
        self.belief(Phrase::InspectVotes, believes, &truth, "")
    }


    fn known(&self) -> Vec<(Home, Known)> {
        let now = fields::fields(self.names, self.m);
        let ago = self.before.map(|before| self.lang.span_fine(self.now().since(before.at)));
        let ago = ago.unwrap_or_default();
        let was = |field: &Field| {
            let mut before = self.before?.fields.iter();
            let same = before.find(|b| b.home == field.home && b.name == field.name);
            same.filter(|was| was.value != field.value)
        };
        let known = |field: Field| {
            let was = was(&field);
            let note = match was {
                Some(was) => Phrase::InspectWas.with("was", &was.value).with("ago", &ago).text(self.lang),
                None if field.note.is_empty() => field.who,
                None => field.note,
            };
            (field.home, Known { name: field.name, value: field.value, note, changed: was.is_some() })
        };
        now.into_iter().map(known).collect()
    }

    fn timers(&self) -> Vec<Countdown> {
        let countdown = |timer: &Timer| {
            let armed = self.m.armed(*timer);
            let left = armed.map(|armed| armed.at.since(self.now()));
            let words = match (armed, left) {
                (Some(armed), Some(left)) => {
                    let length = self.lang.span_whole(armed.length);
                    Phrase::InspectLeft.with("left", hundredths(left.0)).with("length", &length).text(self.lang)
                }
                _ => self.lang.owned(Phrase::InspectOff),
            };
            let milli = |left: Span, length: Span| (left.0 * 1_000 / length.0.max(1)).min(1_000);
            Countdown {
                name: timer_name(*timer),
                left: armed.zip(left).map(|(armed, left)| milli(left, armed.length) as u16),
                words,
            }
        };
        let (running, idle): (Vec<Timer>, Vec<Timer>) =
            Timer::ALL.into_iter().partition(|timer| self.m.armed(*timer).is_some());
        // The other timers are listed only while they are armed.
        let usual = [Timer::Election, Timer::Probe, Timer::LeaseTimeout];
        let idle = idle.into_iter().filter(|timer| usual.contains(timer));
        let all: Vec<Timer> = running.into_iter().chain(idle).collect();
        all.iter().map(countdown).collect()
    }


    fn wire(&self) -> (Vec<Coming>, String) {
        let me = self.m.id;
        let mut flights: Vec<_> = self
            .player()
            .world()
            .wire()
            .flights()
            .filter(|flight| flight.to == me || flight.message.from == me)
            .collect();
        flights.sort_by_cached_key(|flight| {
            let own = u64::from(flight.to != me);
            own << 60 | flight.due.map_or(1 << 59, |due| due.0)
        });
        let to_me = flights.iter().filter(|flight| flight.to == me).count();
        let last = flights.iter().filter_map(|flight| flight.due).max();
        let foreseen = last.map_or_else(Vec::new, |last| self.player().foresee(last));
        let coming = |flight: &&crate::sim::network::Flight| {
            let kind = flight.message.body.kind();
            let mine = flight.to != me;
            let other = if mine { flight.to } else { flight.message.from };
            let epoch = flight.message.body.epoch().filter(|_| glyph::shows_epoch(kind));
            let epoch = epoch.map_or_else(String::new, |epoch| decimal(epoch.into()));
            let phrase = if mine { Phrase::InspectGoing } else { Phrase::InspectComing };
            let words = phrase
                .with("kind", self.lang.kind(kind))
                .with("epoch", &epoch)
                .with("mon", self.names.mon(other))
                .text(self.lang);
            let lands =
                foreseen.iter().find(|event| event.kind == EventKind::Deliver && event.cause == Some(flight.sent_by));
            let due = match flight.due {
                Some(due) => {
                    let left = self.lang.span_fine(due.since(self.now()));
                    Phrase::InspectDue.with("left", &left).text(self.lang)
                }
                None => self.lang.owned(Phrase::InspectHeld),
            };
            Coming {
                icon: glyph::of(kind),
                words: words.replace("  ", " "),
                branch: lands.and_then(Event::branch),
                due,
            }
        };
        let count = Phrase::InspectWireCount
            .with("n", to_me as u64)
            .with("mon", self.names.mon(me))
            .with("own", (flights.len() - to_me) as u64)
            .text(self.lang);
        (flights.iter().map(coming).collect(), count)
    }


    fn scores(&self) -> Option<Scores> {
        let logic = &self.m.elector.modern()?.logic;
        let tracker = &logic.peer_tracker;
        let ranks: Vec<Rank> = RankSet::below(self.m.monmap.len()).iter().collect();
        let cell = |of: &Rank, to: &Rank| {
            let report = tracker.peer_reports.get(*of)?;
            Some(Cell { score: ten_thousandths(report.score(*to)?.billionths()) as u16, alive: report.alive(*to)? })
        };
        let totals = |tracker: &ConnectionTracker| {
            let total = |rank: &Rank| ten_thousandths(tracker.total(Some(*rank)).0.billionths());
            ranks.iter().map(total).collect::<Vec<u32>>()
        };
        Some(Scores {
            decide: logic.strategy == Strategy::Connectivity,
            cells: ranks.iter().map(|of| ranks.iter().map(|to| cell(of, to)).collect()).collect(),
            live: totals(tracker),
            frozen: logic.stable_tracker.as_ref().map_or_else(Vec::new, totals),
            ranks,
        })
    }
}

pub(super) fn ten_thousandths(billionths: i64) -> u32 {
    ((billionths.max(0) + 50_000) / 100_000) as u32
}

/// Returns the monitor to inspect by default: the leader, or else the running monitor with the lowest rank.
pub fn first(player: &Player) -> MonId {
    let world = player.world();
    let rank = |m: &&Monitor| {
        let seat = world.seat_of(m.id).map_or(u8::MAX, |rank| rank.0);
        (m.state == State::Down, seat)
    };
    let lowest = || world.monitors().iter().min_by_key(rank);
    let lowest = || lowest().map_or(MonId(0), |m| m.id);
    world.leader().unwrap_or_else(lowest)
}
