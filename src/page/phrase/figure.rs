//! The controls of `<mon-figure>`, and the choices of what to embed.

monscope_core::phrases! {
    FigureLabel = "Ceph monitor election",
    FigureReplay = "Replay",
    FigureOpen = "Open in monscope",
    FigureActions = "Actions",
    FigureFastForward = "fast-forward",
    FigurePosition = "{phase}, {time}",
    VaryCannotReplay = "The figure has started over, because your actions are impossible with `{setting}`: {error}",
    EmbedFigure = "Figure",
    EmbedApplication = "Application",
}
