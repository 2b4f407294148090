//! The names of phases, the headlines of an election, and their controls.

use super::Phrase;

phrases! {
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
    HeadlineElection = "Election in {=tone}epoch {epoch}{/}",
    HeadlineDecided = "Election decided: {=tone}epoch {epoch}{/}",
    TallyVotes = "{=strong}mon.{mon}{/}: {votes} of {all} votes",
    PhasesLabel = "Phases",
    PhasesPrevious = "Previous election step",
    PhasesNext = "Next election step",
    PhasesHelp = "previous or next election step",
    PhasesSpeedIs = "{n} times the usual pace",
    PhasesSentence = "Current phase",
    PhasesRealTime = "Real time",
    PhasesRealTimeHint = "Play at the speed of the simulated clock instead of phase by phase",
}
