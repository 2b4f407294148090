//! Practice, in which the learner plays a monitor.

monscope_core::phrases! {
    PracticeStop = "Stop practicing",
    PracticeClose = "Close the results",
    PracticeShare = "Share this exercise",
    PracticeLink = "This link opens the same exercise at its first question, without your answers.",
    PracticeMissed = "Rules that you missed",
    PracticeNoneMissed = "You missed no rules.",
    PracticeRewound = "No election decision was found ahead, so this is a replay of an earlier election.",
    PracticeHint = "Hint: show the rules",
    PracticeCode = "Show the code",
    PracticeStart = "`start()` does nothing if the monitor is not participating.",
    PracticeDispatch = "`from` is the sender's rank. A monitor drops election messages while it is probing, \
        synchronizing or not participating. It also drops those from an older epoch, except proposals. A newer monmap \
        makes it probe again.",
}
