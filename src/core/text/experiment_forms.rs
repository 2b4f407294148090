//! The page's forms and results for sweeps and searches.

use super::Phrase;

phrases! {
    SweepTitle = "Sweep",
}
