//! The facts behind a picture: what is true of cluster and network at an instant, as far as anybody knows. They may
//! come from a player, or from the logs of real monitors.

use super::overlay::{ClusterOverlay, MonitorOverlay};
use crate::mon::{Kind, MonId, Rank, RankSet, Span, Time, Timer};
use crate::player::phases::Focus;
use crate::scenario::{Action, By, StateName};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scene {
    pub now: Time,
    pub monitors: Vec<MonScene>,
    /// The messages on their way; those that a link holds are in order, oldest first.
    pub flights: Vec<FlightScene>,
    /// How many more of each kind are held, behind so many that one more can't be seen.
    pub more: [u32; Kind::COUNT],
    pub cuts: Vec<(MonId, MonId)>,
    /// The directions (from, to) in which some kinds of messages are lost, with a bit for each kind.
    pub filters: Vec<(MonId, MonId, u32)>,
    pub groups: Vec<Vec<MonId>>,
    /// The leader under which maps can be updated: its whole quorum runs, hears it, is heard and follows it.
    pub leader: Option<MonId>,
    /// Since when no map can be updated, if none can.
    pub unwritable_since: Option<Time>,
    /// What somebody did that led to it.
    pub because: Option<DeedScene>,
    /// The monitors that don't reach each other, as that leader reports it.
    pub splits: Vec<(MonId, MonId)>,
    pub last_deed: Option<DeedScene>,
    pub overlay: ClusterOverlay,
    /// The current phase and its leading candidate. [`gather`](crate::view::gather) leaves it empty.
    pub focus: Focus,
}

impl Scene {
    pub fn mon(&self, id: MonId) -> Option<&MonScene> {
        self.monitors.iter().find(|m| m.id == id)
    }

    /// The names of the monitors with these ranks: `b c d e`.
    pub(in crate::view) fn names_of(&self, ranks: RankSet) -> String {
        let name = |rank| self.monitors.iter().find(|m| m.rank == Some(rank)).map_or("?", |m| m.name.as_str());
        ranks.iter().map(name).collect::<Vec<_>>().join(" ")
    }
}

/// Something done to the cluster or its network, and what it has cost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeedScene {
    pub at: Time,
    pub action: Action,
    pub by: By,
    /// For how long no map could be updated from then to the instant of the scene.
    pub unwritable: Span,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MonScene {
    pub id: MonId,
    /// Its name, without `mon.`.
    pub name: String,
    /// Its rank; `None` outside the map.
    pub rank: Option<Rank>,
    /// `None`: nobody knows.
    pub state: Option<StateName>,
    /// `None`: nobody knows.
    pub epoch: Option<u32>,
    /// Is it a candidate of the running round?
    pub electing_me: bool,
    /// Who acked it, itself included, in order of arrival.
    pub acked_me: Vec<Rank>,
    pub leader_acked: Option<Rank>,
    /// Whom it follows, itself when it leads; only in states leader and peon.
    pub leader: Option<Rank>,
    /// The quorum it is in; empty unless leader or peon.
    pub quorum: RankSet,
    /// False after `quorum exit`.
    pub participating: bool,
    pub paused: bool,
    /// Paxos is active: it holds, or may grant, a lease.
    pub active: bool,
    /// How many monitors it knows alive outside a quorum, itself included; while probing.
    pub outside_quorum: usize,
    /// Since when and why it is down, when it is.
    pub down: Option<DownScene>,
    /// The timer that decides what it does next, if any runs.
    pub timer: Option<TimerScene>,
    pub overlay: MonitorOverlay,
}

impl MonScene {
    /// False for a monitor that the script creates later: it is not in the monmap and has never run.
    pub fn exists(&self) -> bool {
        self.rank.is_some() || self.down != Some(DownScene { since: Time::ZERO, killed: false })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DownScene {
    pub since: Time,
    /// Was it killed (else: it has not been booted yet, or it went by itself)?
    pub killed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerScene {
    pub timer: Timer,
    /// When it runs out; `None`: nobody knows, or it is not said.
    pub at: Option<Time>,
    /// How long it was when it was armed.
    pub length: Span,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FlightScene {
    /// Names it among all messages of the run: the id of its send in the trace.
    pub id: u32,
    pub from: MonId,
    pub to: MonId,
    pub kind: Kind,
    /// The election epoch it carries; `None` for probes, which carry none.
    pub epoch: Option<u32>,
    /// When it was sent (or sent on, after a heal).
    pub sent: Time,
    /// When it arrives; `None` while a cut or a pause holds it.
    pub due: Option<Time>,
    /// How far it had got when it was held, in thousandths of the way.
    pub held_at: u16,
}
