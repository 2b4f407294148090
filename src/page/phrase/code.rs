//! The Code tab, and figures that show code.

monscope_core::phrases! {
    CodeTitle = "Code",
    CodeShow = "Show the code",
    CodeMonitor = "Monitor to follow",
    CodePrevious = "Previous decision",
    CodeNext = "Next decision",
    CodeNoPrevious = "No earlier decision of {mon} was found.",
    CodeNoNext = "No later decision of {mon} was found.",
    CodeNoDecision = "{mon} has made no recent decision.",
    CodeWaiting = "Waiting for {mon} to call this function.",
    CodeVariables = "Variables",
    CodeDown = "{mon} is down now.",
    CodePseudocode = "pseudocode",
    CodeCallStack = "Call stack",
    CodeCheck = "1 routine check",
    CodeChecks = "{n} routine checks",
    CodePassed = "passed",
    CodeNotRun = "not run",
    CodeAssertionFailed = "assertion failed",
}
