//! The row of episodes above the phase bar.

use monscope_view::episodes::row::{ChipKind, EpisodeChip, episode_chips};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::browser::host::set_scroll_left;
use crate::browser::{SizeObserver, use_element};
use crate::phrase;
use crate::state::{EDITOR_TAB, UpdateRate, use_page, use_run_at};

#[component]
pub(crate) fn EpisodeRow() -> Html {
    let page = &use_page();
    let lang = page.lang;
    let has_notes = page.tab == EDITOR_TAB;
    let chips = use_run_at(UpdateRate::Text, &page.run, move |run| {
        run.phases(|phases, player| episode_chips(&phases.episodes, player, has_notes, lang))
    });
    let root = use_node_ref();
    use_element(&root, chips.clone(), |row: Element| {
        let current: HtmlElement = row.query_selector("[aria-current]").ok()??.unchecked_into();
        SizeObserver::new(&row.clone(), move || center_chip(&row, &current))
    });

    let button = |&EpisodeChip { at, kind, ref label }: &EpisodeChip| {
        html! {
            <button type="button" class={(kind == ChipKind::Past).then_some("past")}
                aria-current={(kind == ChipKind::Current).then_some("true")}
                onclick={page.on_single_click(move |page| page.run.pause_at(at))}>{ label }</button>
        }
    };

    // "Start" and a single fault add nothing to the phases, and would take room from the lanes. Beside the editor,
    // the second chip can be a note.
    let min_chip_count = if has_notes { 2 } else { 3 };
    html! {
        <div class="episode-row" ref={root} role="group" hidden={chips.len() < min_chip_count}
            aria-label={lang.text(phrase::EpisodesLabel)}>
            { for chips.iter().map(button) }
        </div>
    }
}

/// Scrolls `row` so that `chip` is in the middle, or at the left edge if it is too wide.
fn center_chip(row: &Element, chip: &HtmlElement) {
    let spare_width = (row.client_width() - chip.offset_width()).max(0);
    set_scroll_left(row, chip.offset_left() - spare_width / 2);
}
