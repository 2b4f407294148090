//! The text of episodes: faults in force, steps, captions and conclusions.

monscope_core::phrases! {
    EpisodeNote = "Note: {text}",
}
