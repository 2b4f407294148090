//! Lists the invariants that a run has violated.

use std::collections::BTreeMap;

use monscope_core::player::Player;
use monscope_core::sim::{Event, Property};
use monscope_core::text::Lang;
use monscope_view::wording::names::Names;

use crate::phrase;

/// The first violation of each invariant, and the number of its violations. A long run's trace does not keep them.
#[derive(Default)]
pub(super) struct Violations(BTreeMap<Property, (Event, u64)>);

impl Violations {
    pub(crate) fn record(&mut self, events: &[Event]) {
        for event in events {
            let Some(property) = event.violated_property() else { continue };
            let (_, count) = self.0.entry(property).or_insert((*event, 0));
            *count += 1;
        }
    }

    /// Returns one sentence for each violated invariant.
    pub(crate) fn sentences(&self, player: &Player, lang: Lang) -> impl Iterator<Item = String> {
        self.0.iter().map(move |(property, &(first, count))| {
            let phrase = if count == 1 { phrase::CliViolation } else { phrase::CliViolations };
            phrase
                .with("what", property.id())
                .with("n", count)
                .with("mon", first.mon.map(|mon| Names { player, lang }.mon(mon)).unwrap_or_default())
                .with("at", format!("{:.3}", first.at.as_micros() as f64 / 1e6))
                .with("why", lang.violation(*property, first.is_due_to_duplicate()))
                .text(lang)
        })
    }
}
