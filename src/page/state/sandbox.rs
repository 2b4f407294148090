//! The cluster that Sandbox starts with.

pub use monscope_core::internal::SANDBOX_START;
use monscope_core::scenario::Scenario;
use monscope_core::text::{Lang, Phrase};

/// The default cluster. Like a built-in scenario, it is the same in every language, and its title is translated when it
/// is displayed.
pub fn sandbox_scenario() -> Scenario {
    Scenario { title: Lang::En.owned(Phrase::NavSandboxTitle), ..Scenario::of(5) }
}
