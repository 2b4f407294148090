//! Builds the link that reproduces a run.

use std::num::NonZeroU32;

use monscope_core::mon::MonId;
use monscope_core::player::Player;
use monscope_core::scenario::links::page_options::{MonRef, Panel};
use monscope_core::sim::EventId;
use monscope_core::text::Line;
use monscope_view::page_url::PageUrl;
use monscope_view::page_url::hosting::is_local_hostname;
use monscope_view::share::{Opening, Shared};
use wasm_bindgen_futures::spawn_local;
use web_sys::Url;
use yew::prelude::*;

use super::{compress, names, shared};
use crate::browser::site;
use crate::panels;
use crate::state::{CODE_TAB, PageHandle, RunHandle, UiState, View};

/// Returns the URL with which the page reloads itself in another language.
pub(crate) fn reload_url(page: &PageHandle) -> PageUrl {
    let mut url = practice_url(page).unwrap_or_else(|| link_options(page, &shared(page, Opening::Now)));
    if url.text.is_some() && !page.is_editing() {
        // Unlike a recipient, the user keeps the story. The lesson's bookmark restores their answers.
        let read_scenario = if page.run.story().is_shown() { Player::replay_scenario } else { Player::document };
        let scenario = page.run.with_player(read_scenario);
        url.text = Some(scenario.to_text());
    }
    url
}

/// During Practice, returns the URL of its first question.
pub(crate) fn practice_url(page: &PageHandle) -> Option<PageUrl> {
    let options = page.run.practice(|practice, player| match practice.exercise_seed {
        Some(seed) => PageUrl { seed: Some(seed), theme: page.theme, ..PageUrl::default() },
        None => PageUrl {
            at: Some(practice.start),
            events: None,
            event: None,
            mon: practice.mon.map(|mon| name_in_link(player, mon)),
            ..link_options(page, &shared(page, Opening::Replay))
        },
    })?;
    Some(PageUrl { opens_practice: true, ..options })
}

/// Returns a link that opens `url` on the standalone page, or `None` if that page is not deployed.
pub(crate) fn page_url(standalone: bool, url: &PageUrl) -> Option<String> {
    let is_deployed = standalone || site::app_url().is_some();
    is_deployed.then(|| base_url(standalone) + &url.to_fragment(None))
}

/// Returns the options that open `shared` with the sender's panels and selection.
pub(crate) fn link_options(page: &PageHandle, shared: &Shared) -> PageUrl {
    page.run.with_player(|player| {
        // The selection belongs to the sender's moment.
        let opens_at_first_step = shared.moment.is_none() && shared.scenario.has_steps();
        let (mon, event) = if opens_at_first_step { (None, None) } else { selection(page, player) };
        let is_default_panel = page.tab == panels::PANELS[0].id;
        // When two runs are compared, links can refer only to events of the first run.
        let inspects_second_run = page.for_inspected_run().run.is_second();

        PageUrl {
            speed_milli: page.run.real_time_speed(),
            show: page.parts.requested_panels.clone(),
            panel: if is_default_panel { None } else { Panel::from_name(page.tab) },
            mon: if page.view == View::Run { mon.map(|mon| name_in_link(player, mon)) } else { None },
            event: if inspects_second_run { None } else { event.map(EventId::get) },
            theme: page.theme,
            ..shared.options()
        }
    })
}

/// Returns the selected monitor and event or, in the Code tab, the followed monitor and its decision.
fn selection(page: &PageHandle, player: &Player) -> (Option<MonId>, Option<EventId>) {
    match page.followed {
        Some(followed) if page.tab == CODE_TAB => {
            let is_in_run = followed.mon.index() < player.world().monitors().len();
            (is_in_run.then_some(followed.mon), followed.decision(&page.run))
        }
        _ => (page.selected_monitor(), page.selected_event),
    }
}

/// A link refers to a monitor by its starting rank, which never changes.
fn name_in_link(player: &Player, mon: MonId) -> MonRef {
    MonRef::Rank(player.starting_rank(mon).0)
}

/// Opens the panel and selects the monitor and event that a link names. Shows an error for an unknown monitor.
pub(crate) fn apply_selection(options: &PageUrl, run: &RunHandle, ui: &mut UiState) {
    ui.tab = options.panel.map_or("", Panel::name);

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
pub(crate) fn is_local_url(url: &str) -> bool {
    Url::new(url).is_ok_and(|url| is_local_hostname(&url.hostname()))
}

/// Returns a minimal link to the current moment, for printing, if a suitable one exists.
pub(crate) fn short_link(page: &PageHandle, standalone: bool) -> Option<String> {
    let shared = shared(page, Opening::Now);
    let PageUrl { text, scenario, seed, at, .. } = shared.options();
    let mut url = PageUrl { text, scenario, seed, at, ..PageUrl::default() };

    let is_unchanged_file =
        standalone && page.run.src().is_some() && page.run.with_player(Player::user_action_count) == 0;
    if is_unchanged_file {
        url.src = page.run.src().map(|src| src.to_string());
        url.text = None;
        url.scenario = None;
    } else if !shared.scenario.questions.is_empty() {
        // Print no link for a quiz, because the scenario text in the URL would reveal the answers.
        return None;
    } else if names::has_real_names(page, &shared) {
        // The URL would reveal addresses and settings that the printed image does not show.
        return None;
    }

    if site::is_on_disk() { None } else { page_url(standalone, &url) }
}

/// The scenario text of a link, and its compressed form.
struct Compressed {
    text: Option<String>,
    bytes: Vec<u8>,
}

/// Returns a link that opens `url`. The scenario text in the link is uncompressed at first. The component renders again
/// with a shorter link when compression finishes.
#[hook]
pub(super) fn use_link(url: &PageUrl, base_url: &str) -> String {
    let compressed = use_state(|| None::<Compressed>);
    {
        let compressed = compressed.setter();
        use_effect_with(url.text.clone(), move |text| {
            let text = text.clone();
            spawn_local(async move {
                let bytes = compress::deflate(text.as_deref().unwrap_or_default()).await;
                compressed.set(bytes.map(|bytes| Compressed { text, bytes }));
            });
        });
    }

    // The latest result may be that of an earlier text.
    let compressed = compressed.as_ref().filter(|compressed| compressed.text == url.text);
    base_url.to_owned() + &url.to_fragment(compressed.map(|compressed| &compressed.bytes[..]))
}
