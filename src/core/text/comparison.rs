//! Two runs side by side.

use super::Phrase;

phrases! {
    CompareTitle = "Compare",
}
