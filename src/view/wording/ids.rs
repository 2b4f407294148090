//! The catalog keys of the texts that `monscope-mon` defines.

use monscope_core::mon::{Branch, State};

pub fn state_text_id(state: State) -> String {
    format!("state.{}", state.name())
}

pub fn outcome_text_id(branch: Branch) -> String {
    format!("{}.outcome", branch.id())
}
