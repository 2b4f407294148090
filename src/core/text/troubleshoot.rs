//! The Troubleshoot page.

use super::Phrase;

phrases! {
    TroubleshootTitle = "Troubleshoot",
}
