//! This crate's phrases, and those of the crates below it.

pub use monscope_view::phrase::*;

monscope_core::phrase_tables! {
    clock,
    logs,
    paste,
    recorded,
    troubleshoot,
}
