//! URLs and embed snippets that contain or refer to a scenario.

pub mod embed;
pub(crate) mod hosting;
pub(crate) mod mode;
pub mod page_options;
pub mod share_link;
mod snippets;
pub(crate) mod url_pair;
