//! The known state of the cluster and its network at one instant, taken from a player or from real monitors' logs.

use monscope_core::mon::{Kind, MonId, Rank, RankSet, Span, State, Time, Timer};
use monscope_core::player::phases::Focus;
use monscope_core::scenario::{By, Concept, ConceptSet};
use monscope_core::sim::Action;

use super::annotations::Annotations;
use super::overlay::{ClusterOverlay, MonitorOverlay};

/// A snapshot of the cluster and its network, from which the cluster view is drawn.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scene {
    pub now: Time,
    pub monitors: Vec<MonScene>,
    /// The messages in flight. Messages that are waiting on the same blocked link are ordered oldest first.
    pub flights: Vec<FlightScene>,
    /// The number of messages of each kind that are omitted from `flights`, because too many are waiting on one link.
    pub omitted_flights: [u32; Kind::COUNT],
    pub cuts: Vec<(MonId, MonId)>,
    /// The message filters, as (sender, receiver, bit mask of the message kinds that are dropped).
    pub filters: Vec<(MonId, MonId, u32)>,
    /// The monitors on each side of the network partition, if there is one.
    pub groups: Vec<Vec<MonId>>,
    /// The leader that can update maps: every member of its quorum is running, connected to it and following it.
    pub leader: Option<MonId>,
    /// The time at which map updates became blocked, if they are blocked.
    pub unwritable_since: Option<Time>,
    /// The action that caused map updates to be blocked.
    pub outage_cause: Option<ActionScene>,
    /// The pairs of monitors that cannot reach each other, as reported by `leader`.
    pub splits: Vec<(MonId, MonId)>,
    /// The most recent action applied to the cluster or its network.
    pub last_action: Option<ActionScene>,
    pub overlay: ClusterOverlay,
    /// The current phase and its leading candidate. [`gather`](super::scene_of_player::gather) leaves it empty.
    pub focus: Focus,
    /// Lease renewals, outdated leaders, sites and monmap roles. Empty for a recording.
    pub annotations: Annotations,
    /// The concepts that are not drawn. The scene still has their data, for the layout and for screen readers.
    pub hidden: ConceptSet,
}

impl Scene {
    pub const fn hides(&self, concept: Concept) -> bool {
        self.hidden.contains(concept)
    }

    /// Whether moving messages of this kind are hidden. A stuck message shows a fault, and is always drawn.
    pub(crate) const fn hides_message(&self, kind: Kind) -> bool {
        match kind {
            Kind::Ack => self.hides(Concept::Votes),
            Kind::Lease | Kind::LeaseAck => self.hides(Concept::Leases),
            _ => false,
        }
    }

    /// Returns a copy that hides nothing.
    #[must_use]
    pub fn with_all_details(&self) -> Self {
        Self { hidden: ConceptSet::EMPTY, ..self.clone() }
    }

    pub fn mon(&self, id: MonId) -> Option<&MonScene> {
        self.monitors.iter().find(|monitor| monitor.id == id)
    }

    pub(super) fn mon_with_rank(&self, rank: Rank) -> Option<&MonScene> {
        self.monitors.iter().find(|mon| mon.rank == Some(rank))
    }

    /// Returns whether `mon` is a leader that can update maps.
    pub(crate) fn is_working_leader(&self, mon: MonId) -> bool {
        self.leader == Some(mon) || self.annotations.working_leaders.contains(&mon)
    }

    /// Returns how many votes win an election at the timeout.
    pub(crate) fn votes_needed(&self) -> usize {
        let member_count = self.monitors.iter().filter(|mon| mon.rank.is_some()).count();
        self.annotations.rules_off.votes_needed(member_count)
    }

    pub(super) fn name_of_rank(&self, rank: Rank) -> &str {
        self.mon_with_rank(rank).map_or("?", |mon| mon.name.as_str())
    }

    /// Returns the names of the monitors with these ranks, separated by spaces: `b c d e`.
    pub(crate) fn names_of(&self, ranks: RankSet) -> String {
        ranks.iter().map(|rank| self.name_of_rank(rank)).collect::<Vec<_>>().join(" ")
    }
}

/// An action applied to the cluster or its network, and the outage that followed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActionScene {
    pub at: Time,
    pub action: Action,
    pub by: By,
    /// How long map updates were blocked between the action and the scene's time.
    pub unwritable: Span,
}

/// A snapshot of one monitor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MonScene {
    pub id: MonId,
    /// The monitor's name, without `mon.`.
    pub name: String,
    /// The monitor's rank, or `None` if it is not in the monmap.
    pub rank: Option<Rank>,
    /// The monitor's state, if known.
    pub state: Option<State>,
    /// The monitor's election epoch, if known.
    pub epoch: Option<u32>,
    /// Whether the monitor is a candidate in the current election.
    pub electing_me: bool,
    /// The ranks that have acked this monitor, including its own, in order of arrival.
    pub acked_me: Vec<Rank>,
    pub leader_acked: Option<Rank>,
    /// The rank of the quorum's leader; `None` unless this monitor is the leader or a peon.
    pub leader: Option<Rank>,
    /// The monitor's quorum; empty unless it is the leader or a peon.
    pub quorum: RankSet,
    /// Whether the monitor takes part in elections. False after `quorum exit`.
    pub participating: bool,
    pub paused: bool,
    /// Whether Paxos is active, so that the monitor holds or may grant a lease.
    pub active: bool,
    /// While probing, the number of running monitors found outside a quorum, including this one.
    pub outside_quorum: usize,
    /// When and why the monitor went down, if it is down.
    pub down: Option<DownScene>,
    /// The armed timer that determines the monitor's next step, if any.
    pub timer: Option<TimerScene>,
    pub overlay: MonitorOverlay,
}

impl MonScene {
    /// Whether the monitor has been created: it is in the monmap or has run before.
    pub fn exists(&self) -> bool {
        const NEVER_BOOTED: DownScene = DownScene { since: Time::ZERO, killed: false };
        self.rank.is_some() || self.down != Some(NEVER_BOOTED)
    }
}

/// When and why a monitor went down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DownScene {
    pub since: Time,
    /// Whether the monitor was killed. If not, it has not booted yet or it shut itself down.
    pub killed: bool,
}

/// A snapshot of an armed timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerScene {
    pub timer: Timer,
    /// The time at which the timer fires; `None` if that is unknown or hidden.
    pub at: Option<Time>,
    /// The timer's full duration.
    pub length: Span,
}

/// A snapshot of a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FlightScene {
    /// The id of the trace event that sent the message, unique within the run.
    pub id: u32,
    pub from: MonId,
    pub to: MonId,
    pub kind: Kind,
    /// The message's election epoch; `None` for probes, which have none.
    pub epoch: Option<u32>,
    /// The time at which the message was sent or, if a cut link delayed it, at which the link was restored.
    pub sent: Time,
    /// The arrival time; `None` while the message is blocked by a cut link or a paused monitor.
    pub due: Option<Time>,
    /// How far the message had traveled when it was held, in thousandths of its path.
    pub held_at: u16,
}
