//! The labels and controls of episodes.

monscope_core::phrases! {
    EpisodesLabel = "Episodes",
    EpisodeDetails = "Show the details",
    EpisodeLatestEvent = "Explain the latest event",
    EpisodeBack = "Back to the steps",
    EpisodeReplay = "Replay step by step",
    EpisodeExplain = "Explain it step by step",
    EpisodeInviteTitle = "Try a fault",
    EpisodeInvite = "Click a monitor, and choose Kill. This panel then explains how the cluster reacts, step by \
        step.",
    EpisodeRepair = "In simulation, this restores a lasting quorum:",

    VotesLabel = "Votes",
    VotesRoundOver = "This round has ended.",
}
