//! The caption of a figure: the scenario's current note, or the caption of the current episode.

use monscope_core::scenario::ConceptSet;
use monscope_core::text::Line;
use monscope_view::figure::clip::Clip;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::{Controller, ControllerProps, use_controller};
use crate::browser::use_element;
use crate::stage::svg::line;
use crate::widgets::{translatable, with_code};

fn caption_line(controller: &Controller) -> Line {
    let clip = controller.clip();
    let caption = if controller.run.is_hurried() { Clip::hurried_caption } else { Clip::caption };
    controller.run.phases(|phases, player| caption(&clip, player, phases, controller.lang))
}

/// Returns the caption for screen readers, which also names what the scenario hides.
fn announcement(controller: &Controller) -> String {
    let clip = controller.clip();
    controller
        .run
        .phases(|phases, player| clip.caption_without(ConceptSet::EMPTY, player, phases, controller.lang).text())
}

#[component]
pub(super) fn Caption(ControllerProps { controller }: &ControllerProps) -> Html {
    let (text, error, pause_ms, announcement) = use_controller(controller, |controller| {
        // Announce the caption to screen readers only after the user has acted and playback has stopped, not at every
        // step.
        let should_announce = controller.has_reader_acted() && !controller.run.is_playing();
        let announcement = should_announce.then(|| announcement(controller));
        (caption_line(controller), controller.error(), controller.auto_pause_ms(), announcement)
    });
    let progress_bar_ref = use_node_ref();
    use_element(&progress_bar_ref, pause_ms, move |progress_bar: HtmlElement| {
        let _ = progress_bar.style().set_property("animation-duration", &format!("{}ms", pause_ms.unwrap_or(0)));
    });

    // Pass the longest note to the style sheet, which reserves room for it so that the layout does not shift when the
    // caption changes.
    let scenario = &controller.variants.specs()[controller.variants.starting_value()].scenario;
    let notes = (0..scenario.notes.len()).map(|index| scenario.note_in(index, controller.lang));
    let longest_note = notes.max_by_key(|text| text.len()).map(str::to_owned);

    html! {
        <div class="caption" part="caption" data-longest={longest_note}>
            if let Some(error) = error {
                <p key="error" role="alert">{ with_code(&error) }</p>
            } else {
                <p key="note" role="note">{ translatable(line(&text)) }</p>
            }
            <p class="aloud" role="status">{ announcement }</p>
            if pause_ms.is_some() {
                <i class="rest" ref={progress_bar_ref}></i>
            }
        </div>
    }
}
