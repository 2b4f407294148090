//! Findings about past outages and planned changes.

use super::Phrase;

phrases! {
    @internal
}
