//! The text of the stage overlays and of a partition.

crate::phrases! {
    DocOverlay = "an overlay",
    DocReplayTooEarly = "the replay starts before the question is asked; use a time at or after the time of the \
        question",
}
