//! The clock action, and errors in clock offsets and lease states.

crate::phrases! {
    DocOffsetSuch = "a clock offset such as `+8s`, `-200ms` or `0s`",
    DocOffsetMillis = "a clock offset in whole milliseconds",
    DocOffsetLimit = "a clock offset of at most 1 hour in either direction",
    DocLeaseStateSuch = "`valid` or `expired`",
    DocLeaseState = "a lease state",
    DidClockAhead = "{who} set the clock on {mons} to run {count} ahead of the correct time",
    DidClockBehind = "{who} set the clock on {mons} to run {count} behind the correct time",
    DidClockCorrect = "{who} corrected the clock on {mons}",
    UndoClockAhead = "set the clock on {mons} ahead by {count}",
    UndoClockBehind = "set the clock on {mons} back by {count}",
    UndoClockCorrect = "correct the clock on {mons}",
    MenuClock = "Clock",
    RemarkTooNew = "{mons} will exit at startup: a monitor can be at most two releases newer than `min_mon_release`, \
        which is {release}. Set `min_mon_release` to a newer release.",
}
