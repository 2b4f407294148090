//! The monitor and the function that a figure with `view="code"` shows.

use crate::mon::{Edition, MonId};
use crate::player::Player;
use crate::scenario::links::page_options::{parse_choice, parse_monitor};
use crate::scenario::syntax::DocError;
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
        let mon = match get_attribute("mon") {
            Some(name) => parse_monitor(name.trim())
                .and_then(|monitor| monitor.find(player.scenario()))
                .map_err(|error| error.with_path("mon".into()))?,
            None => default_monitor(player),
        };
        let function = get_attribute("function").map(|name| name.trim().to_owned());
        Ok(Self { mon, function })
    }

    pub fn check_function(&self, listings: &Listings, edition: Edition) -> Result<(), DocError> {
        if let Some(name) = &self.function {
            let known_names: Vec<_> = listings.functions(edition).map(CodeFunction::name).collect();
            parse_choice("function", Phrase::FigureFunction, name, &known_names)?;
        }
        Ok(())
    }

    /// Returns whether the monitor has called the function since `start`, an earlier position of the run.
    pub(super) fn is_called_since(&self, listings: &Listings, start: &Player, player: &Player) -> bool {
        self.latest_call(listings, player).is_some_and(|call| call.get() > start.world().last_event())
    }

    /// Returns the monitor's latest decision that called the function.
    pub fn latest_call(&self, listings: &Listings, player: &Player) -> Option<EventId> {
        let name = self.function.as_deref()?;

        let mut id = player.latest_decision(self.mon)?;
        for _ in 0..MAX_SEARCHED_DECISIONS {
            if let Some(code) = DecisionCode::new(listings, player, id, Lang::En)
                && code.functions.iter().any(|root| root.call_stack(Some(name)).is_some())
            {
                return Some(id);
            }
            id = player.decision_before(self.mon, Some(id))?.id;
        }
        None
    }
}

/// Returns the last monitor that is up. The first monitor is usually the one that a scenario or a link kills.
fn default_monitor(player: &Player) -> MonId {
    let world = player.world();
    let mut mons = (0..world.monitors().len()).map(|index| MonId(index as u8));
    mons.rfind(|mon| world.process(*mon).up).unwrap_or(MonId(0))
}
