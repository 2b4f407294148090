//! What the page says of files and documents (picked, pasted, dropped, refused, exported), and of what takes its time.

use super::Phrase;

phrases! {
    // Picking, pasting.
    PickGallery = "Gallery",
    GalleryFirstSteps = "First steps",
    GalleryFailures = "Failures",
    GalleryNetworks = "Networks",
    GalleryMembership = "Membership",
    GalleryStrategies = "Strategies",
    GalleryRare = "Rare",
    PickSearch = "Search titles and notes",
    PickSearchHint = "Search {n} stories: lease, split, restart …",
    PickNone = "No story mentions this.",
    PickPaste = "go to Troubleshoot, to paste or open a file",
    PasteLabel = "Document",
    PasteFile = "Open a file …",
    PasteDrop = "Drop status output, logs or a scenario",
    BackTo = "back to “{title}”",
    NoticeBad = "The document could not be opened; the previous run stays on screen.",
    NoticeNot = "That didn't work: {what}",

    // Export.
    ExportTitle = "Export",
    ExportSvg = "Picture (SVG)",
    ExportPng = "Picture (PNG)",
    ExportMoving = "Moving picture of the run (SVG)",
    ExportSteps = "One picture for each step (ZIP)",
    ExportDrawing = "Drawing …",
    ExportTrace = "Trace up to now (JSON lines)",
    ExportScenario = "Scenario, with your actions (text)",
    ExportCopyTrace = "Copy the trace",
    ExportCopyScenario = "Copy the scenario",
    ExportCopied = "Copied.",
    ExportStopped = "The trace was not saved.",
    ExportTooLong = "The trace is too long to copy. Save it as a file instead.",
    ExportFailed = "Your browser doesn't allow this.",

    // What takes its time.
    WayTo = "Going to {to} … {percent} %",
    WayStop = "Stop here",
    WayMaking = "Writing the trace … {percent} %",
    WayGiveUp = "Stop",
    WayStopped = "Stopped at {at}, on the way to {to}.",
    LongHours = "{h} h {min} min",
    LongMinutes = "{min} min {s} s",
}
