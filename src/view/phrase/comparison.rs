//! Text for comparing two runs side by side.

monscope_core::phrases! {
    CompareSame = "So far, both runs have about the same outcome.",
    CompareBlocked = "So far, map updates have been blocked {span} longer with “{one}” than with “{other}”.",
    CompareRepeated = "Elections keep repeating with “{one}”, but not with “{other}”.",
    CompareRepeatedOrBlocked = "Elections keep repeating with “{one}”, and there is no quorum with “{other}”.",
    CompareMoreElections = "So far, there have been more elections with “{one}” than with “{other}”.",
    CompareLeaders = "The leader is {first} with “{one}”, but {second} with “{other}”.",
    CompareOneBlocked = "Map updates are blocked with “{one}”, but not with “{other}”.",
    CompareNoLeader = "none",
    CompareUnchanged = "unchanged",
    CompareNoAction = "no action",
    CompareNumbered = "{label} (run {n})",
    CompareStopped = "The run with “{run}” stopped at {at}, at a limit of the simulator. Later times cannot be \
        compared.",
    CompareUnknown = "unknown",
    RealSimulated = "Simulated",
    RealLabel = "Real Ceph {version}",
    RealUnreadable = "The real run cannot be shown.",
    RealBlockedLonger = "So far, the real monitors have blocked map updates {span} longer than the simulated ones.",
    RealBlockedShorter = "So far, the simulated monitors have blocked map updates {span} longer than the real ones.",
    RealStarting = "The real monitors have not formed their first quorum yet.",
    RealOnlySimulatedLeader = "Only the simulated cluster has an active leader.",
    RealOnlyRealLeader = "Only the real cluster has an active leader.",
    RealLeadersDiffer = "The two clusters have different leaders.",
    RealElectionsDiffer = "So far, the two clusters have had different numbers of elections.",
    RealStatesDiffer = "Some monitors are in different states in the two clusters.",
}
