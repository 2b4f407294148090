//! The tabs of the Experiments sheet.

use monscope_core::text::Phrase;

use crate::phrase;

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
            Self::WhatIf => phrase::WhatIfTitle,
            Self::Compare => phrase::ExperimentCompare,
            Self::Sweep => phrase::SweepTitle,
            Self::Find => phrase::ExperimentFind,
        }
    }

    /// Returns a one-sentence description of the experiment.
    pub(crate) const fn purpose(self) -> Phrase {
        match self {
            Self::WhatIf => phrase::WhatIfHead,
            Self::Compare => phrase::ExperimentComparePurpose,
            Self::Sweep => phrase::SweepPurpose,
            Self::Find => phrase::FindPurpose,
        }
    }
}
