//! The network settings of a scenario.

use monscope_mon::{Span, named};

/// The latency, loss rate and delivery guarantees of the simulated network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Network {
    /// The minimum and maximum message latency, inclusive.
    pub latency: (Span, Span),
    /// The loss rate, which applies to messages in lossy sessions and to packets in messenger sessions.
    pub loss: Share,
    /// The fraction of messages that are duplicated in lossy sessions.
    pub duplicate: Share,
    pub session: Session,
}

impl Default for Network {
    fn default() -> Self {
        Self {
            latency: (Span::from_ms(1), Span::from_ms(5)),
            loss: Share::NONE,
            duplicate: Share::NONE,
            session: Session::Lossless,
        }
    }
}

/// A fraction from 0 to 1, in parts per million.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Share(pub u32);

impl Share {
    pub const NONE: Self = Self(0);
    pub const ALL: Self = Self(1_000_000);
}

named! {
    /// The delivery guarantees between two monitors.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum Session by name {
        /// Messages are ordered, held until a cut is healed, and lost when either process dies.
        #[default]
        Lossless => "lossless",
        /// Models real clusters: lost packets are retransmitted with backoff, a one-way cut stalls both directions, and
        /// peers can refuse a restarted monitor for a while.
        Messenger => "messenger",
        /// No session: each message can be lost, duplicated or reordered.
        Lossy => "lossy",
    }
}

impl Session {
    /// Returns whether the model supports a loss rate.
    pub const fn supports_loss(self) -> bool {
        !matches!(self, Self::Lossless)
    }
}

named! {
    /// How a cut link fails.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum How by name {
        /// Packets are dropped silently.
        #[default]
        Drop => "drop",
        /// The connection is reset, which both ends detect immediately.
        Reset => "reset",
    }
}
