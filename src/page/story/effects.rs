//! The story's side effects: timers, the element's answer event, focus and scrolling.

use gloo_timers::callback::Timeout;
use monscope_core::internal::PhaseKind;
use monscope_core::lesson::{AnswerReport, Command, Lesson, Phase, TaskStatus};
use monscope_core::view::note::reading_ms;
use wasm_bindgen::JsCast;
use web_sys::{CustomEvent, CustomEventInit, Element, ShadowRoot};
use yew::prelude::*;

use super::{StoryPosition, content};
use crate::page::browser::{SizeObserver, prefers_reduced_motion, scroll_into_view, to_js, use_element};
use crate::page::state::{PageHandle, RunHandle, use_run};
use crate::page::widgets::focus;

/// Maximum time to play toward the next step before skipping to it, because the wait could take minutes.
const MAX_STEP_PLAYBACK_MS: u32 = 12_000;
/// The time after which a story or lesson plays faster, so that it rarely has to skip.
const HURRY_AFTER_MS: u32 = 8_000;

/// Sends the commands that need no user input: going to a lesson's first step, starting a loop, and advancing on a
/// timer.
#[hook]
pub(super) fn use_playback(page: &PageHandle, position: &StoryPosition) {
    let is_lesson = page.run.story().has_questions();
    let has_next_step = matches!(position.phase, Phase::Note | Phase::Answered(_)) && !position.is_at_end();
    let has_loop = || page.run.story().with_lesson(Lesson::pending_loop).is_some() && !prefers_reduced_motion();
    let immediate_command = match position.step_index {
        _ if page.run.seek_progress().is_some() || !position.follows_script() => None,
        None if is_lesson => Some(Command::GoTo(0)),
        _ => (!position.is_advancing && has_loop()).then_some(Command::Loop),
    };
    let is_visible = use_run(&page.run, RunHandle::is_visible);
    // A story keeps the pace that its reader or its URL has chosen.
    let has_chosen_pace = page.run.real_time_speed().is_some() || page.run.clock().speed_milli() < 1_000;
    let is_approaching_step = has_next_step && position.is_advancing && !page.run.story().is_looping();
    let has_time_limit = is_approaching_step && is_visible && (is_lesson || !has_chosen_pace);
    let is_reading = has_next_step && !position.is_advancing && is_visible && !is_lesson;
    let delay_ms = if has_time_limit {
        Some(MAX_STEP_PLAYBACK_MS)
    } else if is_reading && page.auto_advance {
        Some(reading_ms(&content::note_text(page).unwrap_or_default()))
    } else {
        None
    };
    let (run, load_count) = (page.run.clone(), page.run.revision().loads);
    use_effect_with((immediate_command, load_count), {
        let run = run.clone();
        move |(command, _)| command.iter().for_each(|command| run.story().send(*command))
    });
    use_effect_with((has_time_limit, position.step_index, load_count), {
        let run = run.clone();
        move |(has_time_limit, ..)| {
            let timed_run = run.clone();
            let timer =
                has_time_limit.then(|| Timeout::new(HURRY_AFTER_MS, move || timed_run.story().set_hurrying(true)));
            move || {
                drop(timer);
                run.story().set_hurrying(false);
            }
        }
    });
    use_effect_with(matches!(position.phase, Phase::Task(_, TaskStatus::Solved)), {
        let run = run.clone();
        move |is_solved| {
            // Until a monitor detects the fault, the cluster does not show the goal: the leader still has its crown.
            let phase = || run.phases(|phases, player| phases.all()[phases.current_index(player)].kind);
            if *is_solved && phase() == PhaseKind::Detect {
                run.play_to_conclusion();
            }
        }
    });
    use_effect_with((delay_ms, has_time_limit, position.step_index, load_count), move |(delay_ms, ..)| {
        let timer = delay_ms.map(|delay_ms| Timeout::new(delay_ms, move || run.story().send(Command::Next)));
        move || drop(timer)
    });
}

pub(super) fn shadow_root(element: &Element) -> Option<ShadowRoot> {
    element.get_root_node().dyn_into().ok()
}

/// Dispatches `monscope-answer` on the element for each answer and solved task.
#[hook]
pub(super) fn use_answer_events(page: &PageHandle, section: &NodeRef) {
    let (run, section) = (page.run.clone(), section.clone());
    use_effect(move || {
        for report in run.story().take_answer_reports() {
            section.cast().iter().for_each(|section| dispatch_answer(section, &report));
        }
    });
}

pub(super) fn dispatch_answer(source: &Element, report: &AnswerReport) {
    let init = CustomEventInit::new();
    init.set_bubbles(true);
    init.set_composed(true);
    init.set_detail(&to_js(report));
    let event = CustomEvent::new_with_event_init_dict("monscope-answer", &init).ok();
    if let Some((root, event)) = shadow_root(source).zip(event) {
        // Dispatching fails only for an event that is already being dispatched.
        let _ = root.host().dispatch_event(&event);
    }
}

/// Sets `data-lesson` on the element while it has a lesson, which needs more height than a story.
#[hook]
pub(super) fn use_lesson_attribute(page: &PageHandle, section: &NodeRef) {
    let (run, section) = (page.run.clone(), section.clone());
    use_effect_with(run.story().has_questions(), move |_| {
        let host = section.cast::<Element>().as_ref().and_then(shadow_root).map(|root| root.host());
        let sync_attribute = move || {
            drop(host.as_ref().map(|host| host.toggle_attribute_with_force("data-lesson", run.story().has_questions())))
        };
        sync_attribute();
        // Recheck on cleanup instead of removing the attribute, so that it stays while the lesson list is shown.
        sync_attribute
    });
}

/// Whether a usable control inside `container` has the focus.
pub(super) fn has_focus(container: &Element) -> bool {
    let focused = shadow_root(container).and_then(|root| root.active_element());
    focused.is_some_and(|focused| container.contains(Some(&focused)) && !focused.matches(":disabled").unwrap_or(false))
}

/// Focuses the primary button of the story in `container`, or else the open question. Never focuses an answer, which an
/// extra key press would choose.
pub(super) fn focus_story(container: &Element) {
    let find = |selector| container.query_selector(selector).ok().flatten();
    let target = [".practice .question", ".story .primary.solid", ".story .question", ".story .primary"]
        .into_iter()
        .find_map(find);
    // Focusing alone would center the target, and scroll the cluster off a phone's screen.
    target.iter().for_each(scroll_into_view);
    focus(target);
}

/// Keeps the focus in the story when a step change removes the focused control.
#[hook]
pub(super) fn use_step_focus(page: &PageHandle, section: &NodeRef, position: &StoryPosition) {
    let had_focus = use_mut_ref(|| false);
    let step_key = (position.clone(), page.run.revision().loads);
    // Unlike an effect, a memo runs before the DOM is updated.
    use_memo(step_key.clone(), |_| *had_focus.borrow_mut() |= section.cast().as_ref().is_some_and(has_focus));
    use_element(section, step_key, move |section: Element| {
        if had_focus.take() && !has_focus(&section) {
            focus_story(&section);
        }
    });
}

/// Scrolls the text to the top at each step, or as far as needed to show the choices. Makes it focusable for keyboard
/// scrolling if it overflows.
#[hook]
pub(super) fn use_scrolling<K: PartialEq + 'static>(text: &NodeRef, step_key: K) {
    use_element(text, step_key, |text_element: Element| {
        text_element.set_scroll_top(0);
        let observed_element = text_element.clone();
        SizeObserver::new(&observed_element, move || {
            if let Ok(Some(choices)) = text_element.query_selector(".answers")
                && text_element.scroll_top() == 0
            {
                let bottom = |element: &Element| element.get_bounding_client_rect().bottom();
                text_element.set_scroll_top((bottom(&choices) - bottom(&text_element)).ceil() as i32);
            }
            let overflows = text_element.scroll_height() > text_element.client_height();
            let _ = if overflows {
                text_element.set_attribute("tabindex", "0")
            } else {
                text_element.remove_attribute("tabindex")
            };
        })
    });
}
