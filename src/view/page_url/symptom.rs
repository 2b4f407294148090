//! The symptoms that the `example` parameter and the Troubleshoot page offer.

use monscope_core::text::Phrase;
use serde::{Deserialize, Serialize};

use crate::phrase;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Symptom {
    StatusHangs,
    MonitorOut,
    RepeatedElections,
}

impl Symptom {
    pub const ALL: [Self; 3] = [Self::StatusHangs, Self::MonitorOut, Self::RepeatedElections];

    /// Returns the value of the `example` URL parameter that selects this symptom.
    pub(crate) const fn id(self) -> &'static str {
        match self {
            Self::StatusHangs => "no-quorum",
            Self::MonitorOut => "monitor-out",
            Self::RepeatedElections => "elections",
        }
    }

    pub const fn title(self) -> Phrase {
        match self {
            Self::StatusHangs => phrase::SymptomHangs,
            Self::MonitorOut => phrase::SymptomOut,
            Self::RepeatedElections => phrase::SymptomElections,
        }
    }
}
