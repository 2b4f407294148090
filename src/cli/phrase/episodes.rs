//! A scenario's note in the printed episodes.

monscope_core::phrases! {
    EpisodeNote = "Note: {text}",
}
