//! The building blocks of URLs and embed snippets that contain or refer to a scenario.

pub mod page_options;
pub mod share_link;
