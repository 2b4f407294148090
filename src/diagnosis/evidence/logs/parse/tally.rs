//! Folds repeated observations into one, so that memory does not grow with the length of a log.

use std::collections::BTreeMap;

use monscope_core::status_import::cluster::ClusterView;

use crate::evidence::observation::{Fact, Message, Observation, Period};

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
pub(super) struct ObservationSet {
    by_key: BTreeMap<ObservationKey, Observation>,
}

impl ObservationSet {
    pub(crate) fn add(&mut self, mut new: Observation) {
        let key = ObservationKey::new(&new);
        let Some(old) = self.by_key.get_mut(&key) else {
            if self.by_key.len() < MAX_OBSERVATIONS {
                self.by_key.insert(key, new);
            }
            return;
        };

        let is_newer = !old.is_after(&new);
        // Merge counts and periods, except for monitor states: a state's period must cover only its latest occurrence.
        if !matches!(new.fact, Fact::State(_)) {
            new.count = if is_copy(old, &new) { old.count.max(new.count) } else { old.count.saturating_add(new.count) };
            new.period = merge_periods(old.period, new.period);
            old.count = new.count;
            old.period = new.period;
        }
        if is_newer {
            *old = new;
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.by_key.is_empty()
    }

    pub(crate) fn drain(&mut self) -> impl Iterator<Item = Observation> + use<> {
        std::mem::take(&mut self.by_key).into_values()
    }
}

/// Whether `new` has already been counted in `old`. A crash report repeats recent lines with their original times.
fn is_copy(old: &Observation, new: &Observation) -> bool {
    let (Some(old_period), Some(new_period)) = (old.period, new.period) else { return false };
    let is_lifecycle_event =
        [Message::Crashed, Message::Started, Message::Terminated].iter().any(|kind| new.is_message(*kind));
    is_lifecycle_event && old_period.union(new_period) == old_period
}

/// Returns the smallest period that contains the known ones.
pub(super) fn merge_periods(a: Option<Period>, b: Option<Period>) -> Option<Period> {
    match (a, b) {
        (Some(a), Some(b)) => Some(a.union(b)),
        _ => a.or(b),
    }
}
