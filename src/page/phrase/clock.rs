//! Links from a finding to a story or lesson.

monscope_core::phrases! {
    CaseWatchStory = "Watch the story",
    CaseTakeLesson = "Take the lesson",
}
