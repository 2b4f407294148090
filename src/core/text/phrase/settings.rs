//! The name and one-line description of each setting. Ceph's options keep their own names.

crate::phrases! {
    SetNothing = "",
}
