//! This crate's phrases, and those of the crates below it.

pub use monscope_diagnosis::phrase::*;

monscope_core::phrase_tables! {
    ceph,
    clock,
    code,
    comparison,
    document,
    editor,
    episodes,
    experiment,
    experiment_forms,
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
    troubleshoot,
}
