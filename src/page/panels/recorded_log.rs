//! The events of a recording, each with its causes and the log lines that prove it.

use yew::prelude::*;

#[component]
pub fn RecordedLog() -> Html {
    Html::default()
}
