//! Text for `<mon-figure>`: its controls, its error messages, and the parts of the page that offer figures.

use super::Phrase;

phrases! {
    FigureLabel = "Ceph monitor election",
    FigureReplay = "Replay",
    FigureOpen = "Open in monscope",
    FigureActions = "Actions",
    FigureFastForward = "fast-forward",
    FigurePosition = "{phase}, {time}",
    FigureView = "a view",
    FigurePhase = "a phase",
    FigureNoScenario = "the figure has no scenario; set `scenario` or `src`, or write one inside the element",
    FigureCephOutput = "this looks like Ceph output, which a figure cannot read; use <mon-scope>",
    FigureQuestions = "a figure cannot ask questions; use <mon-scope>",
    FigureComparison = "a figure cannot compare two runs; use <mon-scope>",
    FigureForeignAttribute = "only <mon-scope> has this attribute; a figure has `from`, `to` and `view`",
    FigureEmptyRange = "must be later than `from`",
    FigureTooLate = "the run is too long for a figure; set an earlier time, or use <mon-scope>",
    FigureNoAction = "expected an action, such as `kill a`",
    FigureNoPhase = "this run has no {phase} phase",
    EmbedFigure = "Figure",
    EmbedApplication = "Application",
    PrimerTitle = "How Ceph monitors elect a leader",
    PrimerDetail = "Start here: an article with interactive figures",
}
