//! The first screen, which hides the playback controls, the timeline and the tabs until the reader needs them.
//!
//! The hidden parts are rendered as usual. `www/styles/first-screen.css` makes them invisible, and gives their room to
//! the cluster.

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::gallery;
use yew::prelude::*;

use crate::panels;
use crate::state::{Change, FirstScreen, PageHandle, RunHandle, View, use_run};

/// Returns the value of `data-first-screen`. Once the page has shown the hidden parts, in any run, they stay.
#[hook]
pub(super) fn use_first_screen(page: &PageHandle) -> Option<&'static str> {
    let has_fault = use_run(&page.run, has_fault);
    let is_shown = page.first_screen != FirstScreen::Off && shows_first_story(page);
    let needs_parts = has_fault || panels::is_expanded(page) || page.open_sheet_name().is_some();
    let is_reduced = is_shown && page.first_screen == FirstScreen::Reduced && !needs_parts;

    // The Learn list and Troubleshoot only cover the story.
    let shows_parts = page.view == View::Run && !is_reduced;
    let dispatcher = page.ui.dispatcher();
    use_effect_with(shows_parts, move |shows_parts| {
        if *shows_parts {
            dispatcher.dispatch(Change::CompleteFirstScreen);
        }
    });

    is_shown.then_some(if is_reduced { "reduced" } else { "complete" })
}

/// Whether the page shows the first story, and the reader has not left it by applying an action.
fn shows_first_story(page: &PageHandle) -> bool {
    page.view == View::Run
        && !page.is_presenting
        && page.run.story().is_followed()
        && page.run.with_player(Player::built_in).is_some_and(|entry| entry.slug == gallery::FIRST)
}

/// Whether the run has reached its first action after the boot.
fn has_fault(run: &RunHandle) -> bool {
    run.with_player(|player| {
        player.scenario().script.iter().any(|entry| entry.at > Time::ZERO && entry.at <= player.now())
    })
}
