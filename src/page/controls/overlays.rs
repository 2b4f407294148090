//! The menu items that toggle the cluster view's overlays: monmap, Paxos, leases and connection scores.

use monscope_core::mon::Edition;
use monscope_core::scenario::Overlay;
use yew::prelude::*;

use crate::browser::icon;
use crate::phrase;
use crate::state::PageHandle;

/// Renders a checkbox for each overlay. Toggling one leaves the menu open, so that overlays can be compared.
pub(super) fn menu_items(page: &PageHandle) -> Html {
    let enabled_overlays = page.run.with_player(|player| player.scenario().overlays);
    let edition = page.run.with_player(|player| player.scenario().edition);

    let render_checkbox = |overlay: Overlay| {
        let is_available = overlay != Overlay::Scores || edition == Edition::Modern;
        let label = match overlay {
            Overlay::Monmap => phrase::OverlayMonmap,
            Overlay::Paxos => phrase::OverlayPaxos,
            Overlay::Leases => phrase::OverlayLeases,
            Overlay::Scores if is_available => phrase::OverlayScores,
            Overlay::Scores => phrase::OverlayScoresUnavailable,
        };
        let onclick = page.callback(move |page, event: MouseEvent| {
            // Keep the click from reaching the menu, which would close and move the focus to its button.
            event.stop_propagation();
            if is_available {
                page.toggle_overlay(overlay);
            }
        });
        html! {
            <button type="button" role="menuitemcheckbox" tabindex="-1" {onclick}
                aria-checked={(is_available && enabled_overlays.contains(overlay)).to_string()}
                aria-disabled={(!is_available).then_some("true")}>
                { icon::CHECK.view() }{ page.lang.text(label) }
            </button>
        }
    };
    Overlay::ALL.into_iter().map(render_checkbox).collect()
}
