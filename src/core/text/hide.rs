//! The text of the `hide` statement, and the wordings that avoid a hidden term.

use super::Phrase;

phrases! {
    DocConcept = "a detail to hide",
    DocHideField = "a field of `hide`",
    EditorHelpHide = "leaves out details that the notes have not explained yet",

    PlainLeads = "mon.{mon} leads",
    PlainElection = "{=tone}Election{/} in progress",
    PlainDecided = "Election {=tone}decided{/}",
    PlainBothWon = "{mons} both won",
    PlainLost = "mon.{mon} still thinks it is the leader.",
    PlainRunning = "Monitors running: {up} of {all}.",
    PlainSideCount = "{running} of {all}",
    PlainWaitTimeout = "timeout",
    PlainPhaseQuorum = "Normal",
    PlainPhaseSeveralLeaders = "Several leaders",

    PlainCaptionVoted = "The monitors are voting for {=strong}{mon}{/}.",
    PlainCaptionVotedInVain = "The monitors are voting for {=strong}{mon}{/}, which has exited and ignores them.",
    PlainCaptionWon = "{=strong}{mon}{/} has declared victory.",
    PlainCaptionWonToo = "{=strong}{mon}{/} and {other} have both declared victory.",
    PlainCaptionWonLate = "The victory of {=strong}{mon}{/} is already outdated.",
    PlainCaptionRecovering = "{=strong}{mon}{/} is bringing its voters up to date.",
    PlainCaptionCommitting = "{=strong}{mon}{/} is replicating an update.",
    PlainCaptionCommitted = "{=strong}{mon}{/} has committed an update.",
    PlainCaptionLeading = "{=strong}{mon}{/} is the leader.",
    PlainCaptionSeveralLeaders = "{mons} are each leading a group of monitors.",
    PlainCaptionBlocked = "There is no working leader, so map updates are blocked.",
    PlainCaptionMinority = "A leader needs {needed} monitors, but this side has only {count}.",
    PlainCaptionNoMajority = "A leader needs {needed} of {total} votes, but only {count} can vote.",
}
