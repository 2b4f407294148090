//! A report's references to stories.

monscope_core::phrases! {
    ReportSeeAlso = "see also",
    ReportSeeStory = "Run `monscope {story}` to watch a simulation. Lesson {number} of the course explains this \
        problem.",
}
