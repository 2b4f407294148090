//! Notices that an export is incomplete.

monscope_core::phrases! {
    // Export.
    ExportSlidesOmitted = "Only the first {most} slides were drawn. For the next ones, run \
        `monscope picture` with `--steps` and `--from {time}`.",
    ExportStartOmitted = "The run is too long to draw whole, so the animation starts at {from} and omits the first \
        fault, at {at}. To choose a period, run `monscope picture` with `--moving`, `--from` and `--to`.",
}
