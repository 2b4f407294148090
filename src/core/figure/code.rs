//! The monitor and the function that a figure with `view="code"` shows.

use std::iter::successors;

use crate::mon::{Edition, MonId};
use crate::player::Player;
use crate::scenario::DocError;
use crate::scenario::links::page_options::{parse_choice, parse_monitor};
use crate::sim::EventId;
use crate::text::{Lang, Phrase};
use crate::view::code::{CodeFunction, DecisionCode, Listings};

/// Limits the search for a function, because each decision has to be simulated again.
const MAX_SEARCHED_DECISIONS: usize = 512;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CodeSpec {
    pub mon: MonId,
    pub function: Option<String>,
}

impl CodeSpec {
    /// Reads `mon` and `function`. `player` must be past the figure's last action.
    pub(super) fn parse(get_attribute: &dyn Fn(&str) -> Option<String>, player: &Player) -> Result<Self, DocError> {
        let mut mons = (0..player.world().monitors().len()).map(|index| MonId(index as u8));
        let mon = match get_attribute("mon") {
            Some(name) => parse_monitor(name.trim()).and_then(|monitor| monitor.find(player.scenario())),
            // The first monitor is usually the one that a scenario or a link kills.
            None => Ok(mons.rfind(|mon| player.world().process(*mon).up).unwrap_or(MonId(0))),
        };
        let function = get_attribute("function").map(|name| match name.trim() {
            // A released version used this name.
            "_ms_dispatch" => "dispatch_op".to_owned(),
            name => name.to_owned(),
        });
        Ok(Self { mon: mon.map_err(|error| error.with_path("mon".into()))?, function })
    }

    pub fn check_function(&self, listings: &Listings, edition: Edition) -> Result<(), DocError> {
        let names: Vec<_> = listings.functions(edition).map(CodeFunction::name).collect();
        self.function
            .iter()
            .try_for_each(|name| parse_choice("function", Phrase::FigureFunction, name, &names).map(drop))
    }

    /// Returns whether the monitor has called the function since `start`, an earlier position of the run.
    pub(super) fn is_called_since(&self, listings: &Listings, start: &Player, player: &Player) -> bool {
        self.latest_call(listings, player).is_some_and(|call| call.get() > start.world().last_event())
    }

    /// Returns the monitor's latest decision that called the function.
    pub fn latest_call(&self, listings: &Listings, player: &Player) -> Option<EventId> {
        let name = self.function.as_deref()?;
        let has_call = |code: DecisionCode| code.functions.iter().any(|root| root.call_stack(Some(name)).is_some());
        successors(player.latest_decision(self.mon), |id| Some(player.decision_before(self.mon, Some(*id))?.id))
            .take(MAX_SEARCHED_DECISIONS)
            .find(|id| DecisionCode::new(listings, player, *id, Lang::En).is_some_and(has_call))
    }
}
