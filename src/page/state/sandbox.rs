//! The cluster that Sandbox starts with.

use monscope_core::mon::Time;
use monscope_core::scenario::Scenario;
use monscope_core::text::{Lang, Phrase};

/// The time at which the sandbox opens, chosen to be after its first election.
pub const SANDBOX_START: Time = Time::from_ms(9_000);

/// The default cluster. Like a built-in scenario, it is the same in every language, and its title is translated when it
/// is displayed.
pub fn sandbox_scenario() -> Scenario {
    Scenario { title: Lang::En.owned(Phrase::NavSandboxTitle), ..Scenario::of(5) }
}
