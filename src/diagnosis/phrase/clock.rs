//! Text about clock skew: the clock action, lease expiry and the leader's time checks.

monscope_core::phrases! {
    ReportSeeAlso = "see also",
    ReportSeeStory = "Run `monscope {story}` to watch a simulation. Lesson {number} of the course explains this \
        problem.",
}
