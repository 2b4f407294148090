//! The names of phases, the headlines of an election, and their controls.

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
