//! Text about clock skew: the clock action, lease expiry and the leader's time checks.

monscope_core::phrases! {
    CaseWatchStory = "Watch the story",
    CaseTakeLesson = "Take the lesson",
}
