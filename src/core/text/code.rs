//! The Code tab, and figures that show code.

use super::Phrase;

phrases! {
    CodeTitle = "Code",
    CodeShow = "Show the code",
    CodeMonitor = "Monitor to follow",
    CodePrevious = "Previous decision",
    CodeNext = "Next decision",
    CodeNoPrevious = "No earlier decision of {mon} was found.",
    CodeNoNext = "No later decision of {mon} was found.",
    CodeNoDecision = "{mon} has made no recent decision.",
    CodeDown = "{mon} is down now.",
    CodePseudocode = "pseudocode",
    CodeCallStack = "Call stack",
    CodeCheck = "1 routine check",
    CodeChecks = "{n} routine checks",
    CodePassed = "passed",
    CodeNotRun = "not run",
    CodeNotParticipating = "{mon} would start an election now, but after “quorum exit” it is not participating, so it \
        sends no proposal.",
    CodeStarted = "{mon} has started. It does not know whether there is a quorum, so it probes the other monitors.",
    CodeAborted = "One of Ceph's assertions fails, so the process of {mon} aborts.",
    CodeAssertionFailed = "assertion failed",
}
