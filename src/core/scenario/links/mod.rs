//! Addresses, links and snippets that hold a scenario or name one.

pub mod embed;
pub mod page_options;
pub mod share_link;
pub(crate) mod snippets;
