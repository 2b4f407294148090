//! Text for opening and exporting documents, and for long-running operations.

monscope_core::phrases! {
    // Choosing or pasting a scenario.
    PickSearch = "Search titles and notes",
    PickPaste = "go to Troubleshoot to paste output or open a file",
    PasteLabel = "Document",
    PasteFile = "Open a file …",
    PasteDrop = "Drop status output, logs or a scenario",
    BackTo = "back to “{title}”",
    UnstoredRun = "Your run is not stored, because {cause}. To keep it, export it from the Share menu.",
    UnstoredDraft = "Your draft is not stored, because {cause}. Copy its text before you leave.",
    UnstoredProgress = "Your progress is not stored, because {cause}. It will be lost when you leave.",
    UnstoredRefused = "the browser's storage is full or disabled",
    UnstoredPrivate = "it may describe a real cluster",
    UnstoredEmbedded = "this simulator is part of another page",
    NoticeBad = "The scenario could not be opened because of the errors above. The previous simulation is still shown.",
    NoticeNot = "The action failed: {what}",

    // Export.
    ExportTitle = "Export",
    ExportWebPage = "Web page",
    ExportWebPageDebug = "Web page (needs trunk serve --release)",
    ExportWebPageBusy = "Preparing the web page…",
    ExportWebPageFailed = "The web page was not saved, because this file could not be loaded: {error}",
    ExportWebPageErrors = "The web page was not saved, because the course has errors. Fix them, and then export again.",
    ExportWebPageUntranslated = "These translations are missing, so their lessons do not open in those languages: \
        {files}",
    ExportWebPageAbout = "This file is an interactive simulation of a Ceph monitor election, made with monscope. If \
        it does not start after loading, save it on your computer, and open it in a recent browser with JavaScript \
        enabled. It needs no network connection. On an iPhone or iPad, open it from a website.",
    ExportWebPageLicenses = "Licenses",
    ExportOmissions = "For the web page and the scenario:",
    ExportNames = "Images and traces can show the monitor names and sites.",
    ExportSaved = "Saved {name}.",
    ExportSvg = "Image (SVG)",
    ExportPng = "Image (PNG)",
    ExportMoving = "Animation of the run (SVG)",
    ExportSteps = "One image per step (ZIP)",
    ExportDrawing = "Rendering …",
    ExportTrace = "Trace so far (JSON lines)",
    ExportScenario = "Scenario, with your actions (text)",
    ExportCopyTrace = "Copy the trace",
    ExportCopyScenario = "Copy the scenario",
    ExportCopied = "Copied.",
    ExportNoWorker = "The file was not saved, because the code that draws it failed to load or crashed. Check your \
        connection and try again, or reload the page.",
    ExportNotDrawn = "The file was not saved, because it could not be drawn: {reason}",
    ExportStopped = "The trace was not saved.",
    ExportTooLong = "The trace is too long to copy. Save it as a file instead.",
    ExportFailed = "Your browser blocked this action.",

    // Long-running operations.
    WayTo = "Seeking to {to}… {percent}%",
    WayStop = "Stop here",
    WayMaking = "Writing the trace… {percent}%",
    WayGiveUp = "Stop",
    WayStopped = "Stopped at {at}, before reaching {to}.",
    LongHours = "{h} h {min} min",
    LongMinutes = "{min} min {s} s",
}
