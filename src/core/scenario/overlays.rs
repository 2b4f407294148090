//! Overlays: optional layers of detail in the cluster view.

use crate::mon::named;

named! {
    /// A layer of detail in the cluster view. Overlays never affect the simulation.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Overlay by name {
        /// The newest monmap and its majority.
        Monmap => "monmap",
        /// Each monitor's committed and accepted versions.
        Paxos => "paxos",
        /// Whether each monitor's lease is valid.
        Leases => "leases",
        /// Connection scores between monitors. Not available for Luminous, which does not track scores.
        Scores => "scores",
    }
}

impl Overlay {
    const fn bit(self) -> u8 {
        1 << self as u8
    }
}

/// A set of overlays, stored as one bit per [`Overlay`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Overlays(u8);

impl Overlays {
    /// Returns whether `overlay` is in the set.
    pub const fn contains(self, overlay: Overlay) -> bool {
        self.0 & overlay.bit() != 0
    }

    /// Returns the set with `overlay` added, or removed if it was present.
    #[must_use]
    pub const fn toggled(self, overlay: Overlay) -> Self {
        Self(self.0 ^ overlay.bit())
    }

    /// Iterates in the order of [`Overlay::ALL`].
    pub(crate) fn iter(self) -> impl Iterator<Item = Overlay> {
        Overlay::ALL.into_iter().filter(move |overlay| self.contains(*overlay))
    }
}

impl FromIterator<Overlay> for Overlays {
    fn from_iter<I: IntoIterator<Item = Overlay>>(overlays: I) -> Self {
        Self(overlays.into_iter().fold(0, |bits, overlay| bits | overlay.bit()))
    }
}
