//! The tabs of the Experiments sheet.

use monscope_core::text::Phrase;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Experiment {
    WhatIf,
    Compare,
    Sweep,
    Find,
}

impl Experiment {
    pub const ALL: [Self; 4] = [Self::WhatIf, Self::Compare, Self::Sweep, Self::Find];

    pub const fn title(self) -> Phrase {
        match self {
            Self::WhatIf => Phrase::WhatIfTitle,
            Self::Compare => Phrase::ExperimentCompare,
            Self::Sweep => Phrase::SweepTitle,
            Self::Find => Phrase::ExperimentFind,
        }
    }

    /// Returns a one-sentence description of the experiment.
    pub const fn purpose(self) -> Phrase {
        match self {
            Self::WhatIf => Phrase::WhatIfHead,
            Self::Compare => Phrase::ExperimentComparePurpose,
            Self::Sweep => Phrase::SweepPurpose,
            Self::Find => Phrase::FindPurpose,
        }
    }
}
