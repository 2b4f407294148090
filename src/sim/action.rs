//! Faults and operator commands that can be applied to a simulation.

use std::fmt;

use monscope_mon::{ClockOffset, Kind, MonId, Span, Strategy};

use crate::{How, Session, Share};

/// A fault or an operator command, for `Player::apply`.
///
/// Scenario scripts support more actions, such as dropping a single message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Start these daemons. An empty list starts every monitor that the scenario does not mark as down.
    Boot(Vec<MonId>),
    /// Kill these daemons. Their memory is lost; their stores remain.
    Kill(Vec<MonId>),
    /// Restart these daemons, whether or not they are running.
    Restart(Vec<MonId>),
    /// Pause these daemons, as SIGSTOP does. Their connections stay open.
    Pause(Vec<MonId>),
    /// Resume paused daemons. They handle pending messages and timers in order.
    Resume(Vec<MonId>),
    /// Restart these daemons with empty stores.
    Wipe(Vec<MonId>),
    /// Cut a link, one way (`from` to `to`) or both.
    Cut {
        from: MonId,
        to: MonId,
        both: bool,
        /// Whether the cut drops packets or resets connections. Matters only in a scenario with `session messenger`.
        how: How,
    },
    /// Cut every link between monitors of different groups; a monitor in no group keeps its links.
    Partition { groups: Vec<Vec<MonId>>, how: How },
    /// Drop all messages of the given kinds on a link, one way (`from` to `to`) or both, until it is healed.
    #[doc(hidden)]
    Filter {
        from: MonId,
        to: MonId,
        both: bool,
        /// The message kinds to drop. Replaces the link's previous filter.
        kinds: Vec<Kind>,
    },
    /// Restore one link, or all links if `None`.
    Heal(Option<HealLink>),
    /// Change how long messages take, everywhere or on the links between two monitors.
    Latency {
        link: Option<(MonId, MonId)>,
        /// The minimum and maximum latency, inclusive.
        range: (Span, Span),
    },
    /// Set the loss rate, on all links or on those between two monitors.
    #[doc(hidden)]
    Loss { link: Option<(MonId, MonId)>, share: Share },
    /// Drop, delay, duplicate or deliver one message. If the message has not been sent yet, this happens when it is
    /// sent. Has no effect if the message was already delivered or lost.
    #[doc(hidden)]
    Message { message: MessageRef, op: MessageOp },
    /// `ceph daemon mon.X quorum exit`: stop a monitor from taking part in elections.
    QuorumExit(MonId),
    /// `ceph daemon mon.X quorum enter`: let a monitor take part in elections again.
    QuorumEnter(MonId),
    /// Shut these daemons down cleanly, as SIGTERM does.
    Terminate(Vec<MonId>),
    /// Crash these daemons' hosts. Peers are not notified that the connections ended.
    KillHost(Vec<MonId>),
    /// Request `count` Paxos commits.
    Commit {
        count: u32,
        /// The monitor that receives the request; `None` picks one, preferring the leader.
        mon: Option<MonId>,
    },
    /// `ceph mon add`: add a monmap entry without starting the daemon.
    Add(MonId),
    /// `ceph mon remove`: remove a monmap entry.
    Remove(MonId),
    /// `ceph mon set election_strategy`: change the election strategy.
    #[doc(hidden)]
    SetStrategy(Strategy),
    /// `ceph mon add disallowed_leader`: prevent a monitor from leading.
    Disallow(MonId),
    /// `ceph mon rm disallowed_leader`: allow a monitor to lead again.
    Allow(MonId),
    /// `ceph mon set_new_tiebreaker`: make this monitor the stretch cluster's tiebreaker.
    SetTiebreaker(MonId),
    /// `ceph mon set_location`: assign a monitor to a site.
    SetLocation { mon: MonId, location: String },
    /// `ceph mon disable_stretch_mode`: leave stretch mode.
    DisableStretch,
    /// Set the wall clock of a monitor's host. The offset survives a restart, and can be set while the daemon is down.
    Clock { mon: MonId, offset: ClockOffset },
}

/// The link that [`Action::Heal`] restores.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HealLink {
    /// The sender.
    pub from: MonId,
    /// The receiver.
    pub to: MonId,
    /// Whether to restore the reverse direction too.
    pub both: bool,
}

/// Identifies one message of a simulation. For example, `propose 2 -> 4 #3` is the third proposal from monitor 2 to 4.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageRef {
    pub kind: Kind,
    pub from: MonId,
    pub to: MonId,
    /// The 1-based position among messages of this kind on this link.
    pub ordinal: u32,
}

/// An operation on a single message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageOp {
    Drop,
    /// Delay the message by this duration. In an ordered session, later messages wait for it.
    Delay(Span),
    Duplicate,
    /// Deliver the message immediately. In an ordered session, earlier messages are delivered too.
    Deliver,
}

impl MessageOp {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Drop => "drop",
            Self::Delay(_) => "delay",
            Self::Duplicate => "duplicate",
            Self::Deliver => "deliver",
        }
    }
}

/// The reason why an [`Action`] is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BadAction {
    /// The scenario has no such monitor.
    Unknown(MonId),
    /// Both ends of a link are the same monitor.
    SelfLink(MonId),
    /// A monitor appears twice in a partition.
    Twice(MonId),
    /// The minimum latency exceeds the maximum.
    Range,
    /// Packet loss was requested, but the scenario uses lossless sessions.
    Lossless,
    /// A message ordinal is 0, or a loss rate exceeds 100%.
    Number,
}

impl fmt::Display for BadAction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unknown(MonId(mon)) => write!(f, "there is no monitor number {mon}"),
            Self::SelfLink(MonId(mon)) => write!(f, "monitor number {mon} cannot have a link to itself"),
            Self::Twice(MonId(mon)) => write!(f, "monitor number {mon} is in more than one group"),
            Self::Range => f.write_str("the minimum latency is greater than the maximum"),
            Self::Lossless => f.write_str(
                "`loss` requires `session messenger` or `session lossy`, because lossless sessions never lose \
                 messages",
            ),
            Self::Number => f.write_str(
                "a number is out of range: a message number must be at least 1, and a probability must be between 0 \
                 and 1",
            ),
        }
    }
}

impl std::error::Error for BadAction {}

#[doc(hidden)]
impl Action {
    /// Returns whether this is a `ceph mon` command, which takes effect only once a quorum has committed it.
    pub const fn requests_monmap_change(&self) -> bool {
        matches!(
            self,
            Self::Add(_)
                | Self::Remove(_)
                | Self::SetStrategy(_)
                | Self::Disallow(_)
                | Self::Allow(_)
                | Self::SetTiebreaker(_)
                | Self::SetLocation { .. }
                | Self::DisableStretch
        )
    }

    /// Validates the action for a cluster of `monitor_count` monitors with the given session model.
    ///
    /// # Errors
    /// Returns the reason why the action is invalid.
    pub fn check(&self, monitor_count: usize, session: Session) -> Result<(), BadAction> {
        if let Some(mon) = self.monitors().find(|mon| mon.index() >= monitor_count) {
            return Err(BadAction::Unknown(mon));
        }
        if let (Some(from), Some(to)) = self.targets()
            && from == to
        {
            return Err(BadAction::SelfLink(from));
        }

        match self {
            Self::Loss { share, .. } if *share > Share::ALL => Err(BadAction::Number),
            Self::Loss { share, .. } if *share > Share::NONE && !session.supports_loss() => Err(BadAction::Lossless),
            Self::Message { message, .. } if message.ordinal == 0 => Err(BadAction::Number),
            Self::Latency { range: (min, max), .. } if min > max => Err(BadAction::Range),
            Self::Partition { groups, .. } => check_disjoint(groups),
            _ => Ok(()),
        }
    }

    /// Calls `visit` on every monitor id in the action. For a link, the sender comes first.
    pub fn each_mon(&mut self, visit: &mut dyn FnMut(&mut MonId)) {
        match self {
            Self::Boot(mons)
            | Self::Kill(mons)
            | Self::Restart(mons)
            | Self::Pause(mons)
            | Self::Resume(mons)
            | Self::Wipe(mons)
            | Self::Terminate(mons)
            | Self::KillHost(mons) => mons.iter_mut().for_each(visit),
            Self::Partition { groups, .. } => groups.iter_mut().flatten().for_each(visit),
            Self::Cut { from, to, .. }
            | Self::Filter { from, to, .. }
            | Self::Heal(Some(HealLink { from, to, .. }))
            | Self::Latency { link: Some((from, to)), .. }
            | Self::Loss { link: Some((from, to)), .. }
            | Self::Message { message: MessageRef { from, to, .. }, .. } => {
                visit(from);
                visit(to);
            }
            Self::Commit { mon: Some(mon), .. }
            | Self::QuorumExit(mon)
            | Self::QuorumEnter(mon)
            | Self::Add(mon)
            | Self::Remove(mon)
            | Self::Disallow(mon)
            | Self::Allow(mon)
            | Self::SetTiebreaker(mon)
            | Self::Clock { mon, .. }
            | Self::SetLocation { mon, .. } => visit(mon),
            Self::Heal(None)
            | Self::Latency { link: None, .. }
            | Self::Loss { link: None, .. }
            | Self::Commit { mon: None, .. }
            | Self::SetStrategy(_)
            | Self::DisableStretch => {}
        }
    }

    pub fn monitors(&self) -> impl Iterator<Item = MonId> + use<> {
        let mut mons = Vec::new();
        self.clone().each_mon(&mut |mon| mons.push(*mon));
        mons.into_iter()
    }

    /// Returns the action's single target, or both ends of its link. Other actions yield `(None, None)`.
    pub fn targets(&self) -> (Option<MonId>, Option<MonId>) {
        let is_link = matches!(
            self,
            Self::Cut { .. }
                | Self::Filter { .. }
                | Self::Heal(_)
                | Self::Latency { .. }
                | Self::Loss { .. }
                | Self::Message { .. }
        );

        let mons: Vec<MonId> = self.monitors().collect();
        match mons[..] {
            [from, to] if is_link => (Some(from), Some(to)),
            [mon] if !matches!(self, Self::Partition { .. }) => (Some(mon), None),
            _ => (None, None),
        }
    }
}

/// Fails if a monitor appears twice in the groups of a partition.
fn check_disjoint(groups: &[Vec<MonId>]) -> Result<(), BadAction> {
    let mut seen_mask = 0_u64;
    for mon in groups.iter().flatten() {
        let bit = 1 << mon.0;
        if seen_mask & bit != 0 {
            return Err(BadAction::Twice(*mon));
        }
        seen_mask |= bit;
    }
    Ok(())
}
