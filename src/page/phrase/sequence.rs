//! The labels of the Sequence panel.

monscope_core::phrases! {
    SequenceTitle = "Sequence",
    SequenceExport = "Sequence diagram (SVG)",
    SequenceEmpty = "There has been no election yet.",
    SequenceRows = "Rows of the sequence diagram",
}
