//! The states of a monitor.

use crate::named;

named! {
    /// A monitor's state, with Ceph's names. `Down` means that the process is not running.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    #[repr(u8)]
    pub enum State by name {
        Down => "down",
        Probing => "probing",
        /// Copying Paxos data from a peer.
        Synchronizing => "synchronizing",
        Electing => "electing",
        Leader => "leader",
        Peon => "peon",
    }
}

impl State {
    pub const fn in_quorum(self) -> bool {
        matches!(self, Self::Leader | Self::Peon)
    }

    /// Returns whether the monitor is probing or synchronizing, and so cannot take part in elections yet.
    pub const fn is_searching(self) -> bool {
        matches!(self, Self::Probing | Self::Synchronizing)
    }
}
