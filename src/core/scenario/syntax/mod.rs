//! The value tree with source positions, its JSON parser, and parse errors.

pub mod characters;
mod cursor;
mod error;
pub mod json;
mod node;
mod number;
mod spelling;
mod time;
mod value;

pub(crate) use cursor::Cursor;
pub use error::{DocError, Mistake, Position, quoted, shorten};
pub use node::Node;
pub use number::Number;
pub(crate) use number::has_ambiguous_comma;
pub(crate) use spelling::{closest_match, intended_word};
pub use time::{format_duration, parse_time, parse_time_with_default_unit, take_range_start, take_time};
pub use value::{DEPTH_MAX, Data, Field, Value};
