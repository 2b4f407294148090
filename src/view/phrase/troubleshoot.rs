//! The names of symptoms.

monscope_core::phrases! {
    // The start screen.
    SymptomHangs = "`ceph -s` hangs",
    SymptomOut = "One monitor is out of quorum",
    SymptomElections = "Repeated elections",
}
