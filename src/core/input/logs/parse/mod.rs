//! What a line of a log says.

pub(in crate::input) mod around;
pub(in crate::input) mod commands;
pub(in crate::input) mod event;
pub(in crate::input) mod forms;
pub(in crate::input) mod found;
pub(in crate::input) mod instant;
pub(in crate::input) mod kept;
pub(in crate::input) mod names;
pub(in crate::input) mod source;
pub(in crate::input) mod stamp;
pub(in crate::input) mod timebase;
pub(in crate::input) mod writers;
