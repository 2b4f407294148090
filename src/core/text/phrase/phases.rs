//! The names of phases.

crate::phrases! {
    PhaseQuorum = "Quorum",
    PhaseBlocked = "Blocked",
    PhaseDetect = "Detect",
    PhaseProbe = "Probe",
    PhasePropose = "Propose",
    PhaseVote = "Vote",
    PhaseWait = "Wait",
    PhaseVictory = "Victory",
    PhaseRecover = "Recover",
    PhaseCommit = "Commit",
}
