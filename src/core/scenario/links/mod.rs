//! URLs and embed snippets that contain or refer to a scenario.

pub mod embed;
pub mod page_options;
pub mod share_link;
mod snippets;
