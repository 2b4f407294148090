//! The cluster that Sandbox starts with.

use monscope_core::mon::Time;
use monscope_core::scenario::Scenario;
use monscope_core::text::{Lang, Phrase};

/// The time at which the sandbox opens, chosen to be after its first election.
pub const SANDBOX_START: Time = Time::from_ms(9_000);

pub fn sandbox_scenario(lang: Lang) -> Scenario {
    Scenario { title: lang.owned(Phrase::NavSandboxTitle), ..Scenario::of(5) }
}
