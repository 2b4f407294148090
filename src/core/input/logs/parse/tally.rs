//! Folds repeated observations into one, so that memory does not grow with the length of a log.

use std::collections::BTreeMap;

use crate::input::observation::{Fact, Message, Observation};

/// Maximum number of distinct observations. Bounds memory for damaged logs, which can name any number of monitors.
const MAX_OBSERVATIONS: usize = 2_000;

/// The identity of an observation. Observations with equal keys are merged as repetitions.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct ObservationKey {
    kind: &'static str,
    message: Option<Message>,
    detail: String,
    monitors: Vec<String>,
}

impl ObservationKey {
    fn new(observation: &Observation) -> Self {
        let (kind, message, detail) = match &observation.fact {
            Fact::Message(message @ (Message::Cleared | Message::OtherCheck), code) => {
                ("", Some(*message), code.clone().unwrap_or_default())
            }
            Fact::Message(message @ Message::Unrecognized, _) => {
                ("", Some(*message), observation.source.text.pattern())
            }
            Fact::Message(message, _) => (
                observation.source.summary,
                Some(*message),
                observation.detail.as_ref().map(|detail| detail.dedup_key()).unwrap_or_default(),
            ),
            Fact::State(state) => (state.name(), None, String::new()),
            Fact::Monmap(_) => ("monmap", None, String::new()),
            Fact::Quorum(quorum) if quorum.is_log_entry => ("quorum in a log", None, String::new()),
            Fact::Quorum(_) => ("quorum", None, String::new()),
            Fact::NoAnswer => ("no answer", None, String::new()),
            _ => ("other", None, String::new()),
        };
        Self { kind, message, detail, monitors: observation.monitors.clone() }
    }
}

/// A set of observations in which repetitions are merged and counted.
#[derive(Default)]
pub(super) struct ObservationSet(BTreeMap<ObservationKey, Observation>);

impl ObservationSet {
    pub fn add(&mut self, mut new: Observation) {
        let key = ObservationKey::new(&new);
        let is_full = self.0.len() >= MAX_OBSERVATIONS;
        let Some(old) = self.0.get_mut(&key) else {
            if !is_full {
                self.0.insert(key, new);
            }
            return;
        };
        let is_newer = !old.is_after(&new);
        // Merge counts and periods, except for monitor states: a state's period must cover only its latest occurrence.
        if !matches!(new.fact, Fact::State(_)) {
            // A crash report repeats recent lines with their original times. Do not count those copies again.
            let is_lifecycle_event =
                [Message::Crashed, Message::Started, Message::Terminated].iter().any(|kind| new.is_message(*kind));
            let is_duplicate =
                is_lifecycle_event && old.period.zip(new.period).is_some_and(|(old, new)| old.union(new) == old);
            new.count = if is_duplicate { old.count.max(new.count) } else { old.count.saturating_add(new.count) };
            new.period = old.period.into_iter().chain(new.period).reduce(|a, b| a.union(b));
            (old.count, old.period) = (new.count, new.period);
        }
        if is_newer {
            *old = new;
        }
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn drain(&mut self) -> impl Iterator<Item = Observation> + use<> {
        std::mem::take(&mut self.0).into_values()
    }
}
