//! The controls of the phase bar.

monscope_core::phrases! {
    PhasesLabel = "Phases",
    PhasesPrevious = "Previous election step",
    PhasesNext = "Next election step",
    PhasesHelp = "previous or next election step",
    PhasesSpeedIs = "{n} times the usual pace",
    PhasesSentence = "Current phase",
    PhasesRealTime = "Real time",
    PhasesRealTimeHint = "Play at the speed of the simulated clock instead of phase by phase",
}
