//! How messages travel between monitors, as a scenario sets it.

use crate::mon::{Span, named};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Network {
    /// The shortest and the longest time a message takes, both included.
    pub latency: (Span, Span),
    /// How much of what is sent is lost: messages of a lossy session, packets of a messenger's.
    pub loss: Share,
    /// How many messages arrive twice, in lossy sessions.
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

/// A part of a whole, in millionths: from 0 to a million.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Share(pub u32);

impl Share {
    pub const NONE: Self = Self(0);
    pub const ALL: Self = Self(1_000_000);
}

named! {
    /// What a session between two monitors promises.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum Session by name {
        /// Ordered; kept during a cut and delivered after the heal; gone when an end dies.
        #[default]
        Lossless => "lossless",
        /// As real clusters do it: what a cut or a lost packet holds up is tried again and again, at ever longer
        /// intervals; one-way silence stops both ways; the peers of a restarted monitor may refuse it for a while.
        Messenger => "messenger",
        /// No session at all: every message on its own, lost, doubled or overtaken as the network has it.
        Lossy => "lossy",
    }
}

impl Session {
    /// Can something be lost in it on the way?
    pub const fn may_lose(self) -> bool {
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
