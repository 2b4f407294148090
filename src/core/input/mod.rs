//! Reads what users bring: scenarios, status output and logs, in any number of files.

mod decode;
mod document;
pub(crate) mod logs;
mod reader;
pub(crate) mod status;

pub use document::{read, read_value};
pub use reader::{Progress, Reader};
