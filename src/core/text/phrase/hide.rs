//! Errors in the `hide` statement.

crate::phrases! {
    DocConcept = "a detail to hide",
    DocHideField = "a field of `hide`",
}
