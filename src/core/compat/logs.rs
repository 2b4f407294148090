//! The log reader of release `f725a9c`.

pub use crate::input::logs::{
    Assumed, Clock, Election, File, Finding, Instant, Kind, Line, Mon, Outage, Reason, Run, State, Stretch, Sure,
    Trouble, Vote, When, Window, is_log, json_lines, like_this,
};
pub use crate::input::{Progress, Reader};
