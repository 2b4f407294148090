//! The text of the `hide` statement, and the wordings that avoid a hidden term.

monscope_core::phrases! {
    EditorHelpHide = "leaves out details that the notes have not explained yet",
}
