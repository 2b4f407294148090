//! Assigns monitors to lifelines, the vertical lines of a sequence diagram. In a narrow diagram, monitors with the same
//! role share a lifeline.

use monscope_core::mon::{Kind, MonId, State};
use monscope_core::sim::MonSet;

use super::rows::{RowContent, Sequence};

const MIN_LANE_SPACING: f32 = 50.0;
const MAX_LANE_SPACING: f32 = 180.0;

/// The number of shared lifelines: one each for voters, monitors that are down, and the rest.
const SHARED_LANE_COUNT: usize = 3;

/// Which monitors a lifeline represents: a single monitor, or all monitors in a category.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LaneRole {
    Dedicated(MonId),
    Voter,
    Down,
    Other,
}

/// One lifeline and the monitors that it represents.
#[derive(Debug)]
pub(super) struct Lane {
    pub(crate) role: LaneRole,
    pub(crate) members: Vec<MonId>,
    pub(crate) x: f32,
}

impl Lane {
    pub(crate) fn sole_member(&self) -> Option<MonId> {
        match self.members[..] {
            [member] => Some(member),
            _ => None,
        }
    }

    /// Returns the state that all members share, or `None` if their states differ. `states` is indexed by monitor ID.
    pub(crate) fn common_state(&self, states: &[State]) -> Option<State> {
        let mut member_states = self.members.iter().map(|member| states.get(member.index()).copied());
        let first_state = member_states.next()?;
        if member_states.all(|state| state == first_state) { first_state } else { None }
    }
}

#[derive(Debug)]
pub(super) struct Lanes {
    pub(crate) all: Vec<Lane>,
    pub(crate) spacing: f32,
}

impl Lanes {
    /// Spreads the lifelines between `left` and `right`, in order of rank.
    pub(crate) fn new(sequence: &Sequence, left: f32, right: f32) -> Self {
        let max_lanes = ((right - left) / MIN_LANE_SPACING) as usize + 1;
        let mut lanes = assign_lanes(sequence, max_lanes);

        // Leave extra room on the right if any lifeline is shared, because its heading is longer.
        let right = if lanes.len() < sequence.participants.len() { right - 16.0 } else { right };
        let gap_count = lanes.len().saturating_sub(1) as f32;
        let spacing = ((right - left) / gap_count.max(1.0)).min(MAX_LANE_SPACING);
        let first_x = (left + right - spacing * gap_count) / 2.0;
        for (index, lane) in lanes.iter_mut().enumerate() {
            lane.x = (first_x + spacing * index as f32).round();
        }
        Self { all: lanes, spacing }
    }

    fn lane_of(&self, monitor: MonId) -> Option<&Lane> {
        self.all.iter().find(|lane| lane.members.contains(&monitor))
    }

    pub(crate) fn x_of(&self, monitor: MonId) -> f32 {
        self.lane_of(monitor).map_or(0.0, |lane| lane.x)
    }

    pub(crate) fn is_shared(&self, monitor: MonId) -> bool {
        self.lane_of(monitor).is_some_and(|lane| lane.members.len() > 1)
    }

    /// Returns the x coordinates of the leftmost and rightmost lifelines of `monitors`.
    pub(crate) fn x_range(&self, monitors: impl IntoIterator<Item = MonId>) -> (f32, f32) {
        let positions = monitors.into_iter().map(|monitor| self.x_of(monitor));
        positions.fold((f32::MAX, f32::MIN), |(left, right), x| (left.min(x), right.max(x)))
    }
}

/// Returns the lifelines in order of rank, without their positions. If there are more than `max_lanes` monitors, only
/// the latest leading candidates get lifelines of their own.
fn assign_lanes(sequence: &Sequence, max_lanes: usize) -> Vec<Lane> {
    let mut monitors: Vec<_> = (0..sequence.participants.len()).map(|index| MonId(index as u8)).collect();
    monitors.sort_by_cached_key(|monitor| sequence.participants[monitor.index()].rank.map_or(u64::MAX, u64::from));
    let has_room_for_all = monitors.len() <= max_lanes;
    let (mut candidates, voters) = candidates_and_voters(sequence);
    candidates.truncate(max_lanes.saturating_sub(SHARED_LANE_COUNT));

    let mut lanes: Vec<Lane> = Vec::new();
    for monitor in monitors {
        let role = if has_room_for_all || candidates.contains(&monitor) {
            LaneRole::Dedicated(monitor)
        } else if voters.contains(monitor) {
            LaneRole::Voter
        } else if sequence.rows.iter().all(|row| row.states[monitor.index()] == State::Down) {
            LaneRole::Down
        } else {
            LaneRole::Other
        };
        match lanes.iter_mut().find(|lane| lane.role == role) {
            Some(lane) => lane.members.push(monitor),
            None => lanes.push(Lane { role, members: vec![monitor], x: 0.0 }),
        }
    }
    lanes
}

/// Returns the leading candidates (most recent first) and the monitors that voted for them.
fn candidates_and_voters(sequence: &Sequence) -> (Vec<MonId>, MonSet) {
    let mut candidates = Vec::new();
    let mut voters = MonSet::EMPTY;
    for row in sequence.rows.iter().rev() {
        let RowContent::Message(index) = row.content else { continue };
        let message = &sequence.messages[index];
        if !message.is_emphasized {
            continue;
        }
        if message.kind == Kind::Ack {
            voters = voters.union(message.transfers.iter().map(|transfer| transfer.from).collect());
        } else if !candidates.contains(&message.sender) {
            candidates.push(message.sender);
        }
    }
    (candidates, voters)
}
