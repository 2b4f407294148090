//! The monitor and the function that a figure with `view="code"` shows.

use super::calls::{CallTarget, parse_function};
use crate::mon::MonId;
use crate::player::Player;
use crate::scenario::links::page_options::parse_monitor;
use crate::scenario::syntax::DocError;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CodeSpec {
    pub mon: MonId,
    pub function: Option<&'static str>,
}

impl CodeSpec {
    /// Reads `mon` and `function`. `player` must be past the figure's last action.
    pub(super) fn parse(get_attribute: &dyn Fn(&str) -> Option<String>, player: &Player) -> Result<Self, DocError> {
        let scenario = player.scenario();
        let mon = match get_attribute("mon") {
            Some(name) => parse_monitor(name.trim())
                .and_then(|monitor| monitor.find(scenario))
                .map_err(|error| error.with_path("mon".into()))?,
            None => default_monitor(player),
        };
        let function = get_attribute("function").map(|name| parse_function("function", &name, scenario.edition));
        Ok(Self { mon, function: function.transpose()? })
    }

    /// Returns the calls that the figure shows, if it names a function.
    pub fn target(self) -> Option<CallTarget> {
        Some(CallTarget { function: self.function?, mon: self.mon })
    }
}

/// Returns the last monitor that is up. The first monitor is usually the one that a scenario or a link kills.
fn default_monitor(player: &Player) -> MonId {
    let world = player.world();
    let mut mons = (0..world.monitors().len()).map(|index| MonId(index as u8));
    mons.rfind(|mon| world.process(*mon).up).unwrap_or(MonId(0))
}
