//! Text for a run reconstructed from real monitor logs.

monscope_core::phrases! {
    RecordedTitle = "Your logs",
    RecordedInLog = "observed",
    RecordedConcluded = "inferred",
    RecordedUnknown = "unknown",
    RecordedNoLeader = "Leader unknown at this time",
    RecordedLeader = "mon.{mon} leads",
    RecordedQuorumUnlisted = "Quorum exists; members unknown",
    RecordedQuorumUnstable = "{=fault}No stable quorum seen{/}",
    RecordedQuorumLost = "{=fault}No quorum{/}",
    RecordedQuorumUnknown = "Quorum unknown",
    RecordedOut = "out of quorum",
    RecordedOutShort = "out",
    RecordedInState = "{state}: {mons}",
    RecordedReach = "The outlined monitors ({mons}) can reach each other.",
    RecordedKnownAs = "{what} ({known})",
    RecordedDate = "recorded on {date}, UTC",

    RecordedLatest = "Latest state",
    RecordedWithStatus = "Includes the status output. The timeline shows only the logs.",
    RecordedMonitorOutside = "mon.{mon}, not in the monmap, {state}",
    RecordedLeaderUnknown = "Quorum exists; leader unknown",
    RecordedRunning = "running",
    // Findings on the stage. A label must fit beside a monitor on a phone.
    MarkPossible = "{label}?",
    MarkPossibleInName = ", {detail} (possible)",
    MarkPossibleLink = "Link {mon} – {peer}, possibly broken",
}
