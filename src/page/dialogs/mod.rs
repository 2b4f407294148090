//! Windows over the page, and what the page itself has to say.

pub mod export;
pub mod help;
pub mod notifications;

pub mod share;
