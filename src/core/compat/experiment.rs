//! Former paths of the items that moved to `experiment`, kept for API compatibility.

use crate::experiment::{Baseline, Recovery};
use crate::mon::Span;
use crate::scenario::Action;

pub mod trial {
    pub use crate::experiment::{Baseline as Calm, NO_LEADER_AT as NOBODY_LEADS, Recovery as Outcome};
}

pub mod what_if {
    pub use crate::experiment::{Answer, Case, RUNS, Run, WhatIf, as_printed};
}

impl Baseline {
    #[deprecated(note = "renamed to `simulate`")]
    pub fn try_out(&self, actions: &[(Span, Action)]) -> Recovery {
        self.simulate(actions)
    }
}
