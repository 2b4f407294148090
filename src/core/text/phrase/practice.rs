//! The title and summary of Practice.

crate::phrases! {
    PracticeTitle = "Practice",
    PracticeExercise = "Be a monitor",
    PracticeSummary = "Make ten election decisions yourself.",
}
