//! The menu of overlays, and the button that heals a partition.

monscope_core::phrases! {
    OverlayMenu = "Overlays",
    OverlayMonmap = "Monmap and majority",
    OverlayPaxos = "Paxos versions",
    OverlayLeases = "Leases",
    OverlayScores = "Connection scores",
    OverlayScoresUnavailable = "Connection scores (Pacific and later)",

    HealPartition = "Heal",
}
