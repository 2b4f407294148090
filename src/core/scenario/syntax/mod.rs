//! The value tree with source positions, its JSON parser, and parse errors.

pub(crate) mod cursor;
pub(crate) mod error;
pub mod json;
pub(crate) mod number;
pub(crate) mod typed_value;
pub mod value;

pub(crate) use cursor::Cursor;
pub(crate) use error::{DocError, Place, nearest, quoted, shorten};
pub(crate) use number::{duration, parse_time};
pub(crate) use typed_value::Node;
pub(crate) use value::{Data, Field, Number, Value};
