//! Text for `<mon-figure>`: its controls, its error messages, and the parts of the page that offer figures.

monscope_core::phrases! {
    FigureLabel = "Ceph monitor election",
    FigureReplay = "Replay",
    FigureOpen = "Open in monscope",
    FigureActions = "Actions",
    FigureFastForward = "fast-forward",
    FigurePosition = "{phase}, {time}",
    EmbedFigure = "Figure",
    EmbedApplication = "Application",
}
