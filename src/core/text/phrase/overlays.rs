//! Errors in a scenario's overlays and replays.

crate::phrases! {
    DocOverlay = "an overlay",
    DocReplayTooEarly = "the replay starts before the question is asked; use a time at or after the time of the \
        question",
}
