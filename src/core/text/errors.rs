//! Findings that state the values in an error or a health check.

use super::Phrase;

phrases! {
    @internal
}
