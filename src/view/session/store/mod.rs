//! The stored forms of a session. `docs/compatibility.md` lists their keys.

mod format_1;
mod page;
mod record;
mod tab_history;

pub use page::SavedPage;
pub use tab_history::{MAX_HISTORY_LENGTH, StoredHistory, TabHistory};

const FORMAT_VERSION: u32 = 2;
