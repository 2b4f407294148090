//! The metrics that experiments collect from a run.

use crate::mon::{MonId, Span};
use crate::sim::World;

/// The metrics of a run so far. They exclude the cluster's startup, unless it has never formed a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The leader of the working quorum, or `None` if map updates are blocked.
    pub leader: Option<MonId>,
    /// The number of elections that were won.
    pub elections: u32,
    /// The total time with map updates blocked.
    pub blocked: Span,
    /// The longest uninterrupted time with map updates blocked.
    pub longest_blocked: Span,
}

impl Outcome {
    pub fn of(world: &World) -> Self {
        let startup = world.startup();
        Self {
            leader: world.serving(),
            elections: startup.map_or(0, |startup| world.victories() - startup.victory_count),
            blocked: world.unwritable() - startup.unwrap_or_default().blocked_time,
            longest_blocked: world.longest_blocked_time_after_startup(),
        }
    }
}
