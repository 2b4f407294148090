//! URLs and embed snippets that contain or refer to a scenario.

pub mod embed;
pub(crate) mod hosting;
pub mod page_options;
pub mod share_link;
mod snippets;
