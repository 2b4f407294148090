//! The wordings that avoid a hidden term.

monscope_core::phrases! {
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

    PlainCaptionProposed = "{=strong}{mon}{/} has proposed itself as leader.",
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
    PlainCaptionIgnoreOutsider = "{=strong}{mon}{/} ignored {peer}'s proposal, because it was out of date.",
    PlainCaptionCommittedMonmap = "{=strong}{mon}{/} has committed a new monmap.",
    PlainCaptionCommitConflict = "{=strong}{mon}{/} committed an update as version {version}, but another leader had \
        already committed a different one.",
    PlainCaptionAskToJoin = "{=strong}{mon}{/} had no matching monmap entry, so it asked for one.",
    PlainCaptionQueueRequest = "{=strong}{mon}{/} had no leader, so it queued the request.",
    PlainCaptionMarkSiteDown = "Site {site} had been silent for 20 s, so {=strong}{mon}{/} proposed a monmap that \
        marks it down.",
    PlainCaptionVoteBlocked = "{mons} voted for {=strong}{mon}{/}, but the network blocked votes from {blocked}.",
    PlainCaptionAwaitingTimer = "No vote can complete the round of {=strong}{mon}{/}, so only its {span} timer can.",
}
