//! Former paths and methods of `sim`, kept for compatibility with release `432a30c`.

use std::borrow::Cow;

use crate::mon::Span;
use crate::scenario::Scenario;
use crate::sim::network::Wire;
use crate::sim::world::start::ToCluster;
use crate::sim::{Cluster, Event, Trace, World};

#[doc(hidden)]
#[deprecated(note = "use `sim::random`")]
pub mod chance {
    pub use crate::sim::random::{Chance, Purpose};
}

#[doc(hidden)]
#[deprecated(note = "use `sim::invariants`")]
pub mod check {
    pub use crate::sim::invariants::{Broken, Checker, Property};
}

#[doc(hidden)]
#[deprecated(note = "use `sim::timeout_cause`")]
pub mod missing {}

#[doc(hidden)]
#[deprecated(note = "use `sim::network`")]
pub mod wire {
    pub use crate::sim::network::{End, Flight, HELD_MAX, Link, LinkState, WAY, Wire};
    use crate::sim::{EventId, Loss};

    pub type LostAtOnce = (Loss, Option<EventId>);
}

#[doc(hidden)]
impl ToCluster for Scenario {
    fn to_cluster(&self) -> Cow<'_, Cluster> {
        Cow::Owned(self.cluster())
    }
}

#[doc(hidden)]
impl Trace {
    #[deprecated]
    pub const fn before(&self) -> u32 {
        self.window_offset
    }

    #[deprecated]
    pub const fn last(&self) -> u32 {
        self.last_id
    }

    #[deprecated(note = "use `Player::known_marks`")]
    pub fn marks(&self) -> &[Event] {
        &self.marks
    }
}

#[doc(hidden)]
impl World {
    #[deprecated(note = "use `longest_outage_by`")]
    pub fn longest_outage(&self) -> Span {
        self.longest_outage_by(self.now())
    }

    #[deprecated(note = "use `unwritable`, which includes the time until a failure is detected")]
    pub fn leaderless(&self) -> Span {
        self.leaderless_outages.total(self.now())
    }
}

#[doc(hidden)]
impl Wire {
    #[deprecated(note = "use `set_latency(None, range)`")]
    pub fn set_latency_everywhere(&mut self, range: (Span, Span)) {
        self.set_latency(None, range);
    }
}
