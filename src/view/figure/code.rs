//! The monitor and the function that a figure with `view="code"` shows.

use monscope_core::mon::MonId;
use monscope_core::player::Player;
use monscope_core::scenario::links::page_options::parse_monitor;
use monscope_core::scenario::syntax::DocError;

use super::calls::{CallTarget, parse_function};
use super::links::LinkAttributes;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CodeSpec {
    pub mon: MonId,
    pub function: Option<&'static str>,
    /// Without `function`, the first call in the links that has a listing. The figure opens on that listing.
    pub opening: Option<CallTarget>,
}

impl CodeSpec {
    /// Reads `mon` and `function`. `player` must be past the figure's last action.
    pub(super) fn parse(
        get_attribute: &dyn Fn(&str) -> Option<String>,
        links: &[LinkAttributes],
        player: &Player,
    ) -> Result<Self, DocError> {
        let scenario = player.scenario();
        let named_mon = get_attribute("mon").map(|name| parse_monitor(name.trim())?.find(scenario));
        let named_mon = named_mon.transpose().map_err(|error| error.with_path("mon".into()))?;
        let function = get_attribute("function").map(|name| parse_function("function", &name, scenario.edition));
        let function = function.transpose()?;

        let mut targets = links.iter().filter_map(|link| link.parse(scenario).ok()?.call_target());
        let linked = targets.find(|target| match function {
            Some(name) => target.function == name,
            None => target.has_listing(scenario.edition),
        });
        let mon = named_mon.or(linked.map(|target| target.mon)).unwrap_or_else(|| default_monitor(player));
        let opening = if function.is_none() { linked } else { None };
        Ok(Self { mon, function, opening })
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
