//! Hides the future in the timeline while a question is open.

use monscope_core::lesson::{AnswerLabel, Command, Lesson, Phase, answer_labels};
use monscope_core::view::wording::Phrase;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::command_callback;
use crate::page::browser::{listen, use_element};
use crate::page::state::{View, use_page, use_run};

/// Covers the lanes from the playhead on. Answers that are time ranges can be clicked there.
#[component]
pub fn TimelineCover() -> Html {
    let page = &use_page();
    use_run(&page.run, |run| run.revision().redraws);
    let cover = use_node_ref();
    let labels = match page.run.story().with_lesson(Lesson::phase) {
        Phase::Question(ask_index) if page.view == View::Run => {
            page.run.with_player(|player| answer_labels(player.scenario(), ask_index, page.lang))
        }
        _ => Vec::new(),
    };
    let is_shown = page.view == View::Run && page.run.story().is_question_open();
    use_element(&cover, (is_shown, labels.clone()), {
        let labels = labels.clone();
        move |cover: Element| {
            position_ranges(&cover, &labels);
            // Stop pointer events from reaching the timeline underneath, where they would cause a seek.
            listen(&cover, &["pointerdown", "pointermove", "pointerup"], Event::stop_propagation)
        }
    });
    if !is_shown {
        return Html::default();
    }
    let has_ranges = labels.iter().any(|label| label.range.is_some());
    let render_range = |(index, label): (usize, &AnswerLabel)| {
        let text = label.range_text(page.lang)?;
        // A plain span is enough: the story panel has equivalent buttons for keyboards and screen readers.
        Some(html! { <span class="range" onclick={command_callback(page, Command::Answer(index))}>{ text }</span> })
    };
    html! {
        <div class={classes!("unseen", has_ranges.then_some("ranges"))} aria-hidden="true" ref={cover}>
            { for labels.iter().enumerate().filter_map(render_range) }
            if !labels.is_empty() { <span class="unseen-label">{ page.lang.say(Phrase::QuestionHidden) }</span> }
        </div>
    }
}

/// Positions the answer ranges on their own scale, because the timeline's scale could reveal the answer.
fn position_ranges(cover: &Element, labels: &[AnswerLabel]) {
    const RANGES_WIDTH_PERCENT: f64 = 94.0;
    let ranges = labels.iter().filter_map(|label| label.range);
    let end_us = ranges.clone().map(|(_, to)| to.0).max().unwrap_or(0).max(1);
    let to_percent = |micros: u64| format!("{:.1}%", micros as f64 / end_us as f64 * RANGES_WIDTH_PERCENT);
    let elements = std::iter::successors(cover.first_element_child(), Element::next_element_sibling);
    for ((from, to), element) in ranges.zip(elements) {
        // Set styles through the CSSOM, which a strict Content Security Policy allows.
        let style = element.unchecked_into::<HtmlElement>().style();
        let _ = style.set_property("left", &to_percent(from.0));
        let _ = style.set_property("width", &to_percent(to.0.saturating_sub(from.0)));
    }
}
