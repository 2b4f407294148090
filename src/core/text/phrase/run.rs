//! Lists, units, actions as clauses, breakpoint errors and invariant violations.

crate::phrases! {
    // Numbers, lists and units.
    ListComma = ", ",
    ListAnd = " and ",
    Seconds = "{n} s",
    Millis = "{n} ms",

    // Caveats about the simulated release.
    SimulatedRelease = "Simulated release: {release}.",
    CaveatConnectivity = "Before Ceph 18.2.8 and 19.2.4, real monitors may elect a different leader.",

    // Actions, as clauses.
    DidBoot = "{who} started {mons}",
    DidBootAll = "{who} started the monitors",
    DidKill = "{who} killed {mons}",
    DidRestart = "{who} restarted {mons}",
    DidPause = "{who} paused {mons}",
    DidResume = "{who} resumed {mons}",
    DidWipe = "{who} wiped {mons}",
    DidCut = "{who} cut {from}–{to}",
    DidCutOneWay = "{who} cut {from} → {to}",
    DidFilter = "{who} added a message filter to the link {from}–{to}",
    DidFilterOneWay = "{who} added a message filter to the link {from} → {to}",
    DidPartition = "{who} partitioned the network: {groups}",
    DidHeal = "{who} healed all links",
    DidHealLink = "{who} healed {from}–{to}",
    DidLatency = "{who} set the network latency to {mons}",
    DidLatencyOf = "{who} set the latency of {from}–{to} to {mons}",
    DidExit = "{who} told {mons} to leave the quorum",
    DidEnter = "{who} told {mons} to rejoin the quorum",
    DidTerminate = "{who} shut down {mons}",
    DidKillHost = "{who} crashed the host of {mons}",
    DidCommit = "{who} requested {count}",
    DidAdd = "{who} requested adding {mons} to the monmap",
    DidRemove = "{who} requested the removal of {mons}",
    DidStrategy = "{who} requested the election strategy {mons}",
    DidDisallow = "{who} requested disallowing {mons} as leader",
    DidAllow = "{who} requested allowing {mons} as leader",
    DidTiebreaker = "{who} requested {mons} as the tiebreaker",
    DidLocation = "{who} requested a new location for {mons}",
    DidDisableStretch = "{who} requested disabling stretch mode",
    DidLoss = "{who} set the message loss rate to {mons}",
    DidLossOf = "{who} set the loss rate on the {from}–{to} link to {mons}",
    DidDrop = "{who} dropped {mons}",
    DidDelay = "{who} delayed {mons} by {count}",
    DidDuplicate = "{who} duplicated {mons}",
    DidDeliver = "{who} forced the immediate delivery of {mons}",

    // Errors in expectations and breakpoints.
    ExpectNever = "to expect that `{name}` is never true, use `never` instead of `false`",
    StopTooMany = "a run can have at most {most} breakpoints; remove one before you add another",
    StopLonger = "`{name}` is a duration, so the stop condition needs a threshold; for example, write `{name} >= 10s`",

    // Invariant violations.
    BrokenEpochMonotone = "its epoch decreased",
    BrokenParity = "its epoch is odd when it should be even, or vice versa",
    BrokenMajority = "its quorum differs from the set of monitors that acked it, or is not a majority",
    BrokenAcksOfTheRound = "it counted a vote that was not cast in this round",
    BrokenOneVote = "it voted for a candidate in violation of the voting rules",
    BrokenOneLeaderFollowed = "it is following a second leader in this epoch",
    BrokenOneLeaderActive = "a second leader is active in this epoch",
    BrokenOneVictory = "a second victory was declared in this epoch, even though all monitors can reach each other",
    BrokenRankOrder = "this monitor is not allowed to lead",
    BrokenCommitted = "a committed value was not accepted by the whole quorum, or has changed",
    BrokenCommittedByDuplicate = "it counted a duplicated accept message, and so committed a value before the whole \
        quorum had accepted it; Ceph's sessions never duplicate messages",
    BrokenProposalNumbers = "its proposal number belongs to another monitor, or has decreased",
    BrokenQuorumsMeet = "two quorums have no member in common",
    BrokenScores = "its scores are out of range, or have reverted to an older version",
    BrokenAssertion = "an assertion failed unexpectedly",
}
