//! Follows each monitor's state through the lines of one file.

use std::collections::BTreeMap;

use super::tally::Tally;
use crate::input::logs::Instant;
use crate::input::observation::{Fact, Observation, Period, Source};
use crate::mon::State;

/// An election that goes on logs a line every 5 s. After a longer gap it has ended: a peon does not log that.
const MAX_ELECTION_GAP_US: i64 = 15_000_000;
const MAX_MONITORS: usize = 256;

#[derive(Default)]
pub(super) struct States {
    current: BTreeMap<String, Observation>,
    /// When each monitor first synchronized since it was last in a quorum. A failed attempt returns to probing.
    sync_starts: BTreeMap<String, Instant>,
}

impl States {
    /// `source` is called only if the line is the newest of its monitor.
    pub fn see(
        &mut self,
        name: &str,
        state: State,
        at: Option<Instant>,
        source: &dyn Fn() -> Source,
        past: &mut Tally,
    ) {
        let is_full = self.current.len() >= MAX_MONITORS;
        match self.current.get_mut(name) {
            Some(known) if known.fact == Fact::State(state) && !is_new_election(known, at) => {
                if known.at() <= at {
                    known.source = source();
                }
                known.period = known.period.into_iter().chain(at.map(Period::at)).reduce(Period::union);
            }
            None if is_full => {}
            _ => {
                let mut observation = Observation::new(Fact::State(state), vec![name.to_owned()], source());
                observation.period = at.map(Period::at);
                if let (State::Synchronizing, Some(at)) = (state, at) {
                    let start = *self.sync_starts.entry(name.to_owned()).or_insert(at);
                    observation.period = Some(Period::at(start).union(Period::at(at)));
                } else if state != State::Probing {
                    self.sync_starts.remove(name);
                }
                self.current.insert(name.to_owned(), observation).into_iter().for_each(|ended| past.add(ended));
            }
        }
    }

    /// The monitor's next state is a new one, even if it has the same name.
    pub fn interrupt(&mut self, name: &str, past: &mut Tally) {
        self.current.remove(name).into_iter().for_each(|ended| past.add(ended));
    }

    pub fn finish(self, past: &mut Tally) {
        self.current.into_values().for_each(|observation| past.add(observation));
    }
}

fn is_new_election(known: &Observation, at: Option<Instant>) -> bool {
    let gap = known.period.zip(at).map(|(period, at)| at.since(period.last).max(period.first.since(at)));
    known.fact == Fact::State(State::Electing) && gap.is_some_and(|gap| gap > MAX_ELECTION_GAP_US)
}
