//! Errors and warnings about comparisons and `compare real` lines.

crate::phrases! {
    CompareOnlyInOne = "mon.{mon} exists in only one run, and a fault must apply to both",
    CompareNotInSecond = "the second run does not support this action, and a fault must apply to both runs",
    RealOutdated = "The scenario has changed since the real run was recorded. The changes apply only to \
        the simulation.",
    RealUnknownFormat = "The `compare real` line is not in a format that this version of monscope can read.",
    RealInvalidEvent = "Event {n} of the `compare real` line is invalid, or names a monitor that the scenario \
        does not have.",
    RealQuoted = "a recording in double quotes",
    RealCombined = "`compare real` can be combined only with `compare until`",
}
