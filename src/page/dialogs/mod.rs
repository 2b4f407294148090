//! Modal dialogs, exports and notifications.

pub mod export;
pub mod help;
pub mod notifications;
pub mod share;
