//! The text of the `hide` statement, and the wordings that avoid a hidden term.

crate::phrases! {
    DocConcept = "a detail to hide",
    DocHideField = "a field of `hide`",
}
