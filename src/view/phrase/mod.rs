//! This crate's phrases, and those of the crates below it.

pub use monscope_core::text::phrase::*;

monscope_core::phrase_tables! {
    clock,
    code,
    comparison,
    document,
    editor,
    episodes,
    figure,
    files,
    hide,
    legend,
    lesson,
    overlays,
    page,
    phases,
    practice,
    recorded,
    rules,
    run,
    sequence,
    settings,
    troubleshoot,
}
