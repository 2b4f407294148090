//! A live region for screen readers. It announces elections during playback, and each event when the user steps.

use monscope_core::lesson::Lesson;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_view::stage::announcements::Announcer;
use web_sys::Element;
use yew::prelude::*;

use crate::browser::now_ms;
use crate::state::{PageHandle, RunHandle, UiHandle, use_page, use_run};

/// The minimum time between announcements during playback. Changes that are outdated by then are skipped.
const MIN_ANNOUNCEMENT_INTERVAL_MS: f64 = 1_500.0;

#[derive(PartialEq, Properties)]
pub(crate) struct LiveRegionProps {
    /// Whether to stay silent until the element is focused, as it should when it autoplays in a host page.
    pub waits_for_focus: bool,
}

#[derive(Default)]
struct AnnouncerState {
    announcer: Announcer,
    text: String,
    last_announced_ms: f64,
    /// Whether announcements have started.
    is_enabled: bool,
    was_playing: bool,
    /// The run's position at the previous update.
    last_position: Position,
}

#[derive(Clone, Copy, Default, PartialEq)]
struct Position {
    time: Time,
    last_logged_event: u32,
    history_revision: u32,
}

impl Position {
    fn of(run: &RunHandle) -> Self {
        let revision = run.revision();
        Self { time: run.now(), last_logged_event: revision.last_logged_event, history_revision: revision.history }
    }
}

impl AnnouncerState {
    fn update(&mut self, run: &RunHandle, ui: &UiHandle) {
        let position = Position::of(run);
        let is_playing = run.is_playing();
        let has_history_changed = position.history_revision != self.last_position.history_revision;
        let has_stepped = !is_playing && position != self.last_position;
        let has_just_paused = !is_playing && self.was_playing;
        self.last_position = position;
        self.was_playing = is_playing;

        if run.is_recorded() {
            let scene = run.scene();
            self.text = run.with_source(|source| source.verdict(&scene, ui.lang)).headline.text();
            return;
        }

        let now = now_ms();
        let is_due = has_history_changed || now - self.last_announced_ms >= MIN_ANNOUNCEMENT_INTERVAL_MS;
        self.announcer.omits_notes = run.story().is_shown();
        let text = run.phases(|phases, player| {
            if has_stepped || has_just_paused {
                return Some(self.announcer.announce_position(player, &phases.episodes, ui.lang));
            }
            if is_playing && !is_due {
                return None;
            }
            // A paused run can progress too: in a large cluster, the analysis finishes some frames after a seek.
            self.announcer.announce_progress(player, &phases.episodes, ui.lang)
        });

        if is_note_in_column(run, is_playing) {
            // The column is a live region too.
            self.text.clear();
        } else if let Some(text) = text {
            self.text = text;
            self.last_announced_ms = now;
        }
    }
}

/// Whether the text column shows a note that describes the current moment.
fn is_note_in_column(run: &RunHandle, is_playing: bool) -> bool {
    // A story's note stays in the column while it plays toward the next one. A lesson's note does not.
    let plays_note = |lesson: &Lesson, player: &Player| {
        lesson.is_looping() || (is_playing && player.scenario().questions.is_empty() && lesson.is_between_steps(player))
    };
    let story = run.story();
    story.is_followed() && (story.step_time() == Some(run.now()) || story.with_lesson(plays_note))
}

#[component]
pub(crate) fn LiveRegion(props: &LiveRegionProps) -> Html {
    let PageHandle { run, ui } = &use_page();
    use_run(run, |run| run.revision().redraws);
    let node = use_node_ref();
    let state = use_mut_ref(AnnouncerState::default);

    let mut state = state.borrow_mut();
    if !state.is_enabled {
        state.is_enabled = !props.waits_for_focus || is_focus_in_page(&node);
    }
    if state.is_enabled {
        state.update(run, ui);
    }

    html! { <p class="aloud" role="status" ref={node}>{ state.text.clone() }</p> }
}

/// Whether the focus is anywhere in the page that contains `node`.
fn is_focus_in_page(node: &NodeRef) -> bool {
    let page_root = node.cast::<Element>().and_then(|element| element.closest(".monscope").ok()?);
    page_root.is_some_and(|root| root.matches(":focus-within") == Ok(true))
}
