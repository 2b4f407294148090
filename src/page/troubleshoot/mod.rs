//! Troubleshooting: symptoms, evidence and the report on a real cluster.

mod filled;
mod paste;

use web_sys::{DataTransfer, Element};
use yew::prelude::*;

use super::state::PageHandle;
pub use paste::opened;

/// The text column: the symptoms, or the report once there is evidence.
#[component]
pub fn Troubleshoot() -> Html {
    Html::default()
}

/// Says that the run is a simulation of the user's cluster, and leads back to the report.
#[component]
pub fn SimulationBanner() -> Html {
    Html::default()
}

/// Whether the run on the stage is a simulation of the user's cluster.
pub fn is_simulating(page: &PageHandle) -> bool {
    filled::is_diagnosed(page)
}

/// Keeps the case in step with the rest of the page. `App` calls it once.
#[hook]
pub fn use_case(_page: &PageHandle, _standalone: bool) {}

/// Opens files or text that were dropped or pasted on the page.
pub fn take(page: &PageHandle, data: &DataTransfer, at: Option<Element>) {
    paste::take_dropped(page, data, at);
}
