//! The story's side effects: timers, the element's answer event, focus and scrolling.

use gloo_timers::callback::Timeout;
use monscope_core::lesson::{AnswerReport, Command, Lesson};
use monscope_core::player::phases::PhaseKind;
use monscope_view::playback::PlaybackCommand;
use monscope_view::session;
use monscope_view::wording::note::reading_ms;
use web_sys::{CustomEvent, CustomEventInit, Element};
use yew::prelude::*;

use super::{StoryPosition, content};
use crate::browser::host::{focus, scroll_into_view, set_scroll_top, shadow_root};
use crate::browser::{SizeObserver, prefers_reduced_motion, to_js, use_element};
use crate::state::{PageHandle, RunHandle, use_run};

/// Maximum time to play toward the next step before skipping to it, because the wait could take minutes.
const MAX_STEP_PLAYBACK_MS: u32 = 12_000;
/// The time after which a story or lesson plays faster, so that it rarely has to skip.
const HURRY_AFTER_MS: u32 = 8_000;
/// The playback speed of real time, in thousandths.
const REAL_TIME_SPEED_MILLI: u32 = 1_000;

/// Sends the commands that need no user input: going to a lesson's first step, starting a loop, and advancing on a
/// timer.
#[hook]
pub(super) fn use_playback(page: &PageHandle, position: &StoryPosition) {
    let command = immediate_command(page, position);
    let is_visible = use_run(&page.run, RunHandle::is_visible);
    let has_time_limit = is_visible && needs_time_limit(page, position);
    let next_step_delay_ms = if has_time_limit {
        Some(MAX_STEP_PLAYBACK_MS)
    } else if is_visible && advances_after_reading(page, position) {
        Some(reading_ms(&content::note_text(page).unwrap_or_default()))
    } else {
        None
    };

    use_command(&page.run, command);
    use_hurry_timer(&page.run, position, has_time_limit);
    use_task_conclusion(&page.run, position);

    let run = page.run.clone();
    let load_count = run.revision().loads;
    use_effect_with((next_step_delay_ms, has_time_limit, position.step_index, load_count), move |(delay_ms, ..)| {
        let timer = delay_ms.map(|delay_ms| Timeout::new(delay_ms, move || run.story().send(Command::Next)));
        move || drop(timer)
    });
}

/// Returns the command that is due without a delay: going to a lesson's first step, or starting a step's loop.
fn immediate_command(page: &PageHandle, position: &StoryPosition) -> Option<Command> {
    let story = page.run.story();
    if page.run.seek_progress().is_some() || !position.follows_script() {
        return None;
    }
    if position.step_index.is_none() && story.has_questions() {
        return Some(Command::GoTo(0));
    }

    let starts_loop =
        !position.is_advancing && story.with_lesson(Lesson::pending_loop).is_some() && !prefers_reduced_motion();
    starts_loop.then_some(Command::Loop)
}

/// Whether the run is playing toward the next step, and must reach it within [`MAX_STEP_PLAYBACK_MS`].
fn needs_time_limit(page: &PageHandle, position: &StoryPosition) -> bool {
    let story = page.run.story();
    let is_approaching_step = position.can_continue() && position.is_advancing && !story.is_looping();
    // Unlike a lesson, a story keeps the pace that its reader or its URL has chosen.
    let has_chosen_pace =
        page.run.real_time_speed().is_some() || page.run.clock().speed_milli() < REAL_TIME_SPEED_MILLI;
    is_approaching_step && (story.has_questions() || !has_chosen_pace)
}

/// Whether a story is waiting at a step, and continues by itself after the time that it takes to read the note.
fn advances_after_reading(page: &PageHandle, position: &StoryPosition) -> bool {
    page.auto_advance && position.can_continue() && !position.is_advancing && !page.run.story().has_questions()
}

/// Sends `command` whenever it changes or another run is loaded.
#[hook]
fn use_command(run: &RunHandle, command: Option<Command>) {
    let run = run.clone();
    use_effect_with((command, run.revision().loads), move |(command, _)| {
        if let Some(command) = command {
            run.story().send(*command);
        }
    });
}

/// Speeds up playback once a step with a time limit has played for [`HURRY_AFTER_MS`], until that step ends.
#[hook]
fn use_hurry_timer(run: &RunHandle, position: &StoryPosition, has_time_limit: bool) {
    let run = run.clone();
    use_effect_with((has_time_limit, position.step_index, run.revision().loads), move |(has_time_limit, ..)| {
        let timed_run = run.clone();
        let start_hurrying = move || timed_run.send(session::Command::SetHurrying(true));
        let timer = has_time_limit.then(|| Timeout::new(HURRY_AFTER_MS, start_hurrying));
        move || {
            if timer.is_some() {
                run.send(session::Command::SetHurrying(false));
            }
        }
    });
}

/// Plays on if a task is solved before a monitor has detected the fault. Until then, the cluster does not show the
/// goal: the leader still has its crown.
#[hook]
fn use_task_conclusion(run: &RunHandle, position: &StoryPosition) {
    let run = run.clone();
    use_effect_with(position.is_task_solved(), move |is_solved| {
        if !*is_solved {
            return;
        }
        let phase = run.phases(|phases, player| phases.all()[phases.current_index(player)].kind);
        if phase == PhaseKind::Detect {
            run.play(PlaybackCommand::GoToConclusion { is_animated: !prefers_reduced_motion() });
        }
    });
}

/// Dispatches `monscope-answer` on the element for each answer and solved task.
#[hook]
pub(super) fn use_answer_events(page: &PageHandle, section: &NodeRef) {
    let run = page.run.clone();
    let section = section.clone();
    use_effect(move || {
        for report in run.take_answer_reports() {
            if let Some(section) = section.cast::<Element>() {
                dispatch_answer(&section, &report);
            }
        }
    });
}

/// Dispatches `monscope-answer` on the custom element that contains `source`.
pub(super) fn dispatch_answer(source: &Element, report: &AnswerReport) {
    let init = CustomEventInit::new();
    init.set_bubbles(true);
    init.set_composed(true);
    init.set_detail(&to_js(report));

    if let Ok(event) = CustomEvent::new_with_event_init_dict("monscope-answer", &init)
        && let Some(root) = shadow_root(source)
    {
        // Dispatching fails only for an event that is already being dispatched.
        let _ = root.host().dispatch_event(&event);
    }
}

/// Sets `data-lesson` on the element while it has a lesson, which needs more height than a story.
#[hook]
pub(super) fn use_lesson_attribute(page: &PageHandle, section: &NodeRef) {
    let run = page.run.clone();
    let section = section.clone();
    use_effect_with(run.story().has_questions(), move |_| {
        let host = section.cast::<Element>().as_ref().and_then(shadow_root).map(|root| root.host());
        let sync_attribute = move || {
            if let Some(host) = &host {
                let _ = host.toggle_attribute_with_force("data-lesson", run.story().has_questions());
            }
        };
        sync_attribute();
        // Recheck on cleanup instead of removing the attribute, so that it stays while the lesson list is shown.
        sync_attribute
    });
}

/// Whether a usable control inside `container` has the focus.
pub(super) fn has_focus(container: &Element) -> bool {
    let Some(focused) = shadow_root(container).and_then(|root| root.active_element()) else { return false };
    container.contains(Some(&focused)) && !focused.matches(":disabled").unwrap_or(false)
}

/// Focuses the primary button of the story in `container`, or else the open question. Never focuses an answer, which an
/// extra key press would choose.
pub(super) fn focus_story(container: &Element) {
    let selectors = [".practice .question", ".story .primary.solid", ".story .question", ".story .primary"];
    let find = |selector| container.query_selector(selector).ok().flatten();
    let Some(target) = selectors.into_iter().find_map(find) else { return };

    // Focusing alone would center the target, and scroll the cluster off a phone's screen.
    scroll_into_view(&target);
    focus(Some(target));
}

/// Keeps the focus in the story when a step change removes the focused control.
#[hook]
pub(super) fn use_step_focus(page: &PageHandle, section: &NodeRef, position: &StoryPosition) {
    let had_focus = use_mut_ref(|| false);
    let step_key = (position.clone(), page.run.revision().loads);

    // Unlike an effect, a memo runs before the DOM is updated.
    use_memo(step_key.clone(), |_| {
        if section.cast::<Element>().is_some_and(|section| has_focus(&section)) {
            *had_focus.borrow_mut() = true;
        }
    });
    use_element(section, step_key, move |section: Element| {
        let had_focus = had_focus.replace(false);
        if had_focus && !has_focus(&section) {
            focus_story(&section);
        }
    });
}

/// Scrolls the text to the top at each step, or as far as needed to show the choices. Makes it focusable for keyboard
/// scrolling if it overflows.
#[hook]
pub(super) fn use_scrolling<K: PartialEq + 'static>(text: &NodeRef, step_key: K) {
    use_element(text, step_key, |text_element: Element| {
        set_scroll_top(&text_element, 0);
        let observed_element = text_element.clone();
        SizeObserver::new(&observed_element, move || {
            scroll_to_choices(&text_element);
            update_tab_stop(&text_element);
        })
    });
}

/// Scrolls down until the last choice is visible, unless the text has been scrolled already.
fn scroll_to_choices(text_element: &Element) {
    if let Ok(Some(choices)) = text_element.query_selector(".answers")
        && text_element.scroll_top() == 0
    {
        let bottom = |element: &Element| element.get_bounding_client_rect().bottom();
        let hidden_height = bottom(&choices) - bottom(text_element);
        set_scroll_top(text_element, hidden_height.ceil() as i32);
    }
}

fn update_tab_stop(text_element: &Element) {
    let overflows = text_element.scroll_height() > text_element.client_height();
    if overflows {
        let _ = text_element.set_attribute("tabindex", "0");
    } else {
        let _ = text_element.remove_attribute("tabindex");
    }
}
