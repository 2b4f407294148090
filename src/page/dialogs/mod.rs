//! Modal dialogs, exports and notifications.

pub(crate) mod export;
pub(crate) mod help;
pub(crate) mod notifications;
pub(crate) mod share;
mod unstored;
