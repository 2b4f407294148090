//! This crate's phrases, and those of the crates below it.

pub use monscope_page::phrase::*;

monscope_core::phrase_tables! {
    cli,
    comparison,
    episodes,
}
