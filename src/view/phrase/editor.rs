//! The editor's errors and notices.

monscope_core::phrases! {
    EditorSkipsLine = "The run skips line {lines}.",
    EditorSkipsLines = "The run skips lines {lines}.",
    EditorSkipsMany = "The run skips {count} lines.",
    EditorNoMonitors = "a scenario needs a line such as `monitors 3`",
    EditorJson = "the editor uses the text format; convert this JSON scenario",
    EditorSecret = "this line is invalid, and may contain a secret key",
    EditorRefused = "The change was not applied. Fix the errors in the Scenario tab first.",
}
