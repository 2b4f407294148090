//! Findings about keys and links between monitors.

use super::Phrase;

phrases! {
    @internal
}
