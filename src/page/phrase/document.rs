//! Errors in calls to the JavaScript API.

monscope_core::phrases! {
    // API calls.
    CallNumber = "expected a finite number within the supported range, found `{number}`",
    CallPlain = "expected a JSON-compatible value, found a value of type {kind}",
    CallUndrawable = "this browser could not create the elements needed to draw the cluster; try another browser",
}
