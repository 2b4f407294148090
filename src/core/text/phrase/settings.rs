//! The empty phrase.

crate::phrases! {
    SetNothing = "",
}
