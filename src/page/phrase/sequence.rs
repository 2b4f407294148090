//! The sequence diagram: its labels, legend and text alternative.

monscope_core::phrases! {
    SequenceTitle = "Sequence",
    SequenceExport = "Sequence diagram (SVG)",
    SequenceEmpty = "There has been no election yet.",
    SequenceRows = "Rows of the sequence diagram",
}
