//! Practice, in which the learner plays a monitor.

crate::phrases! {
    PracticeTitle = "Practice",
    PracticeExercise = "Be a monitor",
    PracticeSummary = "Make ten election decisions yourself.",
}
