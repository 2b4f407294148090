//! Builds the link that reproduces a run.

use std::num::NonZeroU32;

use monscope_core::internal::{Opening, PageUrl, Shared, is_local_hostname};
use monscope_core::player::Player;
use monscope_core::scenario::links::page_options::{Named, PANELS, PageOptions};
use monscope_core::sim::EventId;
use monscope_core::view::wording::Line;
use wasm_bindgen_futures::spawn_local;
use web_sys::Url;
use yew::prelude::*;

use super::{compress, shared};
use crate::page::browser::site;
use crate::page::panels;
use crate::page::state::{CODE_TAB, PageHandle, RunHandle, UiState, View};

/// Returns the URL with which the page reloads itself in another language.
pub fn reload_url(page: &PageHandle) -> PageUrl {
    let mut url = practice_url(page).unwrap_or_else(|| link_options(page, &shared(page, Opening::Now)).into());
    if url.options.text.is_some() && !page.is_editing() {
        // Unlike a recipient, the user keeps the story. The lesson's bookmark restores their answers.
        let read_scenario = if page.run.story().is_shown() { Player::as_made } else { Player::document };
        url.options.text = Some(page.run.with_player(read_scenario).to_text());
    }
    url
}

/// During Practice, returns the URL of its first question.
pub fn practice_url(page: &PageHandle) -> Option<PageUrl> {
    let options = page.run.practice(|practice, player| match practice.exercise_seed {
        Some(seed) => PageOptions { seed: Some(seed), theme: page.theme, ..PageOptions::default() },
        None => PageOptions {
            at: Some(practice.start),
            events: None,
            event: None,
            mon: practice.mon.map(|mon| Named::Rank(player.starting_rank(mon).0)),
            ..link_options(page, &shared(page, Opening::Replay))
        },
    })?;
    Some(PageUrl { opens_practice: true, ..options.into() })
}

/// Returns a link that opens `url` on the standalone page, or `None` if that page is not deployed.
pub fn page_url(standalone: bool, url: &PageUrl) -> Option<String> {
    (standalone || site::app_url().is_some()).then(|| base_url(standalone) + &url.to_fragment(None))
}

/// Returns the options that open `shared` with the sender's panels and selection.
pub fn link_options(page: &PageHandle, shared: &Shared) -> PageOptions {
    page.run.with_player(|player| {
        let (mon, event) = match page.followed.filter(|_| page.tab == CODE_TAB) {
            Some(followed) => (
                Some(followed.mon).filter(|mon| mon.index() < player.world().monitors().len()),
                followed.decision(&page.run),
            ),
            None => (page.selected_monitor(), page.selected_event),
        };
        // The selection belongs to the sender's moment.
        let (mon, event) =
            if shared.moment.is_none() && shared.scenario.has_steps() { (None, None) } else { (mon, event) };
        let to_rank = |mon| Named::Rank(player.starting_rank(mon).0);
        PageOptions {
            speed_milli: page.run.real_time_speed(),
            show: page.parts.requested_panels.clone(),
            // Omit the first panel from the link, because it opens by default.
            panel: panels::url_panel_for_id(page.tab).filter(|_| page.tab != panels::PANELS[0].id),
            mon: mon.filter(|_| page.view == View::Run).map(to_rank),
            // When two runs are compared, omit an event of the second: links can refer only to the first run.
            event: event.filter(|_| !page.for_inspected_run().run.is_second()).map(EventId::get),
            theme: page.theme,
            ..shared.options()
        }
    })
}

/// Opens the panel and selects the monitor and event that a link names. Shows an error for an unknown monitor.
pub fn apply_selection(options: &PageOptions, run: &RunHandle, ui: &mut UiState) {
    let panel = PANELS.iter().find(|(_, panel)| Some(*panel) == options.panel);
    ui.tab = panel.map_or("", |(id, _)| id);
    run.with_player(|player| {
        let mon_lookup = options.mon.as_ref().map(|mon| mon.find(player.scenario()));
        match mon_lookup.transpose() {
            Ok(mon) => ui.selected = mon,
            Err(error) => {
                let notice = ui.notice.get_or_insert_default();
                notice.is_error = true;
                notice.lines.push(Line::plain(error.text(ui.lang)));
            }
        }
        let event = options.event.and_then(NonZeroU32::new).map(EventId);
        ui.selected_event = event.filter(|event| player.event(*event).is_some());
    });
}

/// Returns the URL of the standalone page, without query or fragment.
pub(super) fn base_url(standalone: bool) -> String {
    if standalone { site::document_url() } else { site::app_url().unwrap_or_default() }
}

/// Whether an absolute URL works only on this computer.
pub fn is_local_url(url: &str) -> bool {
    Url::new(url).is_ok_and(|url| is_local_hostname(&url.hostname()))
}

/// Returns a minimal link to the current moment, for printing, if a suitable one exists.
pub fn short_link(page: &PageHandle, standalone: bool) -> Option<String> {
    let shared = shared(page, Opening::Now);
    let PageOptions { text, scenario, seed, at, .. } = shared.options();
    let mut url = PageUrl::from(PageOptions { text, scenario, seed, at, ..PageOptions::default() });
    let is_unchanged_file = standalone && page.run.src().is_some() && page.run.with_player(Player::by_hand) == 0;
    if is_unchanged_file {
        url.src = page.run.src().map(|src| src.to_string());
        url.options.text = None;
        url.options.scenario = None;
    } else if !shared.scenario.asks.is_empty() {
        // Print no link for a quiz, because the scenario text in the URL would reveal the answers.
        return None;
    }
    if site::is_on_disk() { None } else { page_url(standalone, &url) }
}

/// Returns a link that opens `url`. The scenario text in the link is uncompressed at first. The component renders again
/// with a shorter link when compression finishes.
#[hook]
pub(super) fn use_link(url: &PageUrl, base_url: &str) -> String {
    let compression_result = use_state(|| None::<(Option<String>, Vec<u8>)>);
    {
        let compression_result = compression_result.setter();
        use_effect_with(url.options.text.clone(), move |text| {
            let text = text.clone();
            spawn_local(async move {
                let bytes = compress::deflate(text.as_deref().unwrap_or_default()).await;
                compression_result.set(bytes.map(|bytes| (text, bytes)));
            });
        });
    }
    let compression_result = compression_result.as_ref().filter(|(text, _)| *text == url.options.text);
    base_url.to_owned() + &url.to_fragment(compression_result.map(|(_, bytes)| &bytes[..]))
}
