//! The value tree with source positions, its JSON parser, and parse errors.

pub(crate) mod characters;
pub(crate) mod cursor;
pub(crate) mod error;
pub mod json;
pub(crate) mod node;
pub(crate) mod number;
mod spelling;
pub(crate) mod time;
pub mod value;

pub(crate) use cursor::Cursor;
pub(crate) use error::{DocError, Place, quoted, shorten};
pub(crate) use node::Node;
pub(crate) use spelling::{closest_match, intended_word};
pub(crate) use time::{format_duration, parse_time};
pub(crate) use value::{Data, Field, Number, Value};
