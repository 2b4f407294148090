//! The tabs of the Experiments sheet.

use monscope_core::text::Phrase;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Experiment {
    #[default]
    WhatIf,
    Compare,
    Sweep,
    Find,
}

impl Experiment {
    pub(crate) const ALL: [Self; 4] = [Self::WhatIf, Self::Compare, Self::Sweep, Self::Find];

    pub(crate) const fn title(self) -> Phrase {
        match self {
            Self::WhatIf => Phrase::WhatIfTitle,
            Self::Compare => Phrase::ExperimentCompare,
            Self::Sweep => Phrase::SweepTitle,
            Self::Find => Phrase::ExperimentFind,
        }
    }

    /// Returns a one-sentence description of the experiment.
    pub(crate) const fn purpose(self) -> Phrase {
        match self {
            Self::WhatIf => Phrase::WhatIfHead,
            Self::Compare => Phrase::ExperimentComparePurpose,
            Self::Sweep => Phrase::SweepPurpose,
            Self::Find => Phrase::FindPurpose,
        }
    }
}
