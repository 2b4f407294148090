//! The `hide` statement, with which an author leaves out what the text has not explained yet.

use super::Scenario;
use crate::mon::{Time, named};

named! {
    /// A detail of the cluster view that an author can hide. Hiding it never affects the simulation.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Concept by name {
        Epochs => "epochs",
        /// The word for a monitor's state, except "leader" and the faults "down" and "exited".
        Roles => "roles",
        /// The quorum's region and list.
        Quorum => "quorum",
        Votes => "votes",
        Timers => "timers",
        Leases => "leases",
    }
}

impl Concept {
    const fn bit(self) -> u8 {
        1 << self as u8
    }
}

/// A set of concepts, stored as one bit per [`Concept`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ConceptSet(u8);

impl ConceptSet {
    pub const EMPTY: Self = Self(0);

    pub const fn contains(self, concept: Concept) -> bool {
        self.0 & concept.bit() != 0
    }

    /// Iterates in the order of [`Concept::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Concept> {
        Concept::ALL.into_iter().filter(move |concept| self.contains(*concept))
    }
}

impl FromIterator<Concept> for ConceptSet {
    fn from_iter<I: IntoIterator<Item = Concept>>(concepts: I) -> Self {
        Self(concepts.into_iter().fold(0, |bits, concept| bits | concept.bit()))
    }
}

/// A `hide` line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hide {
    pub concepts: ConceptSet,
    /// The time at which the concepts appear. `None` hides them for the whole run.
    pub until: Option<Time>,
}

#[doc(hidden)]
impl Scenario {
    /// Returns the concepts that any `hide` line hides at `now`.
    pub fn hidden_at(&self, now: Time) -> ConceptSet {
        let active_lines = self.hide.iter().filter(|line| line.until.is_none_or(|until| now < until));
        active_lines.flat_map(|line| line.concepts.iter()).collect()
    }

    /// Returns the first time after `now` at which a `hide` line ends.
    pub fn next_reveal_time(&self, now: Time) -> Option<Time> {
        self.hide.iter().filter_map(|line| line.until).filter(|until| *until > now).min()
    }
}
