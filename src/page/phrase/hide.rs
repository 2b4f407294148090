//! The editor's help for the `hide` statement.

monscope_core::phrases! {
    EditorHelpHide = "leaves out details that the notes have not explained yet",
}
