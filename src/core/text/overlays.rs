//! The text of the stage overlays and of a partition.

use super::Phrase;

phrases! {
    OverlayMenu = "Overlays",
    OverlayMonmap = "Monmap and majority",
    OverlayPaxos = "Paxos versions",
    OverlayLeases = "Leases",
    OverlayScores = "Connection scores",
    OverlayScoresUnavailable = "Connection scores (Pacific and later)",
    DocOverlay = "an overlay",
    DocReplayTooEarly = "the replay starts before the question is asked; use a time at or after the time of the \
        question",
    MonmapMembers = "{=strong}monmap e{epoch}{/}: {members} · majority {=strong}{majority} of {count}{/}",
    MonmapCount = "{=strong}monmap e{epoch}{/} · majority {=strong}{majority} of {count}{/}",
    PaxosCommitted = "committed {=strong}v{version}{/}",
    PaxosAccepted = "{=tone}accepted v{version}{/}",
    LeaseValid = "lease {=tone}valid{/}",
    LeaseValidFor = "lease {=tone}valid{/} for {left}",
    LeaseExpired = "lease {=fault}expired{/}",
    LeaseTimedOut = "lease {=fault}timed out{/}",
    LeaseNone = "{=dim}no lease{/}",
    ScoreTotal = "score {=strong}{score}{/}",
    ScoreOfLink = "{link}, connection score {score}",
    OverlayInName = ", {detail}",
    ClockOffsetLabel = "clock {=fault}{offset}{/}",

    // For narrow labels.
    ClockOffsetTerse = "{=fault}{offset}{/}",
    LeaseExpiredTerse = "{=fault}expired{/}",
    LeaseTimedOutTerse = "{=fault}timed out{/}",
    PaxosCommittedTerse = "{=strong}v{version}{/}",
    PaxosAcceptedTerse = " {=tone}+v{version}{/}",
    ScoreTotalTerse = "Σ {=strong}{score}{/}",
    SideCount = "{running} of {all}: ",
    SideQuorum = "quorum",
    SideNoQuorum = "no quorum",
    SideNoMajority = "no majority",
    SideFollow = "Follow side {names} ({caption})",
    QueuedOne = "1 message queued",
    QueuedMany = "{count} messages queued",
    QueuedAtLeast = "{count}+ messages queued",
    HealPartition = "Heal",
}
