//! The status reader of release `f725a9c`.

pub use crate::input::status::{FILE_MAX, Installed, Opened, View, open, open_text, read, read_bytes};
