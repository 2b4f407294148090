//! The text of the stage overlays and of a partition.

monscope_core::phrases! {
    OverlayMenu = "Overlays",
    OverlayMonmap = "Monmap and majority",
    OverlayPaxos = "Paxos versions",
    OverlayLeases = "Leases",
    OverlayScores = "Connection scores",
    OverlayScoresUnavailable = "Connection scores (Pacific and later)",

    HealPartition = "Heal",
}
