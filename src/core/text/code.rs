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
    CodeAborted = "One of Ceph's assertions fails, so the process of {mon} aborts.",
    CodeAssertionFailed = "assertion failed",
}
