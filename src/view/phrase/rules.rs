//! Text that appears only where an election rule can be, or is, turned off.

monscope_core::phrases! {
    RulesOffCount = "{=fault}Not Ceph{/}: {count} of the election rules are off.",

    SetGroupRules = "Election rules",
    SetDoesMajority = "An election needs a majority of the monitors.",
    SetDoesWaitForAll = "A candidate waits for every vote until its timeout.",
    SetDoesVoterGrace = "A voter waits 1 s longer than its candidate.",
    SetDoesAdmitOutsider = "An old proposal from outside the quorum starts an election.",
    CompareRuleOn = "{rule} on",
    CompareSeveralLeaders = "More than one leader is working with “{one}”, but not with “{other}”.",
    CompareConflict = "There is a conflicting commit with “{one}”, but not with “{other}”.",
    CompareSmallerQuorum = "The quorum is smaller with “{one}” than with “{other}”.",
    PracticeNeedsRules = "Practice asks about Ceph's decisions, so it is available only with every election rule \
        on.",
    CodeRuleOff = "{rule} off",
    ReasonMajorityWins = "That is a majority, so it wins immediately.",
    ReasonTooFewVotes = "It keeps waiting, because it needs {n} votes.",
    ReasonAnyVotes = "It keeps waiting, but any number of votes wins when its election timer fires.",

    VerdictSeveralLeaders = "{=fault}{number} working leaders{/}",
    VerdictQuorums = "Quorums {quorums}",
    PhaseSeveralLeaders = "Separate quorums",
    EpisodeLeadTogether = "{mons} lead",
    Conflict = "Conflicting commits: version {version} has two values.",

    ReactionFoundPeer = "{peer} answered the probe of {=strong}{mon}{/}, which then proposed itself in epoch \
        {epoch}.",
    ReactionFoundNoPeer = "{=strong}{mon}{/}'s probes found no other member, but it proposed itself anyway, in epoch \
        {epoch}.",
    ReactionWonEarly = "With {count} of {total} votes, {=strong}{mon}{/} declared victory at once, in epoch \
        {epoch}.",
    ReactionIgnoreOutsider = "{=strong}{mon}{/} ignored {peer}'s proposal, because it was behind epoch {epoch}.",
    ReactionCommitConflict = "{=strong}{mon}{/} committed an update as version {version}, but another quorum had \
        already committed a different one.",
    DetailVictoryInFlight = "{peer} had just won, but its victory message was still in flight.",
    CaptionAwaitingMore = "{=strong}{mon}{/} has {count} of {total} votes, and is waiting for {mons}.",
    EffectMajority = "With {rule} off, an election can start without a majority, and any number of votes wins at the \
        timeout.",
    EffectWaitForAll = "With {rule} off, a majority wins at once. A voter whose ack comes later is left out, and \
        calls a new election.",
    EffectVoterGrace = "With {rule} off, a voter can time out before the victory message arrives.",
    EffectAdmitOutsider = "With {rule} off, the quorum ignores a monitor that is behind, and each failed round \
        raises that monitor's epoch by only 2.",
    EndSeveralLeaders = "{mons} are each leading a working quorum.",
    EndSeparateQuorums = "The quorums have no member in common, so they can commit conflicting updates.",
    EndQuorumsDoNotProbe = "A monitor in a quorum does not probe, so the quorums do not find each other.",
    EndExitedLeader = "Exiting only makes {mon} ignore election messages, so it can still win with its own vote.",
    EndConflictRemains = "Version {version} was committed with two values. An election cannot undo that, so the \
        copies still conflict unless one has been replaced.",
    EndBehind = "The quorum is ignoring the proposals of {mons}, whose epoch is behind.",
    EndRuleNoSecondLeader = "With {rules} on, the same run has no second working leader.",
    EndRuleNoLeader = "With {rules} on, the same run has no quorum instead of several.",
    EndRuleQuorum = "With {rules} on, the same run ends in a lasting quorum of {count}.",
    EndRuleSooner = "With {rules} on, the same run reaches its lasting quorum {span} sooner.",
    EndRuleNoConflict = "With {rules} on, the same run has no conflicting commit.",
}
