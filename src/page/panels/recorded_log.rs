//! The events of a recording, each with its causes and the log lines that prove it.

use monscope_core::mon::Time;
use monscope_view::source::{EventRow, QuotedLine};
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::browser::host::{focus, scroll_within};
use crate::phrase;
use crate::stage::svg::provenance_mark;
use crate::state::{Change, PageHandle, UpdateRate, use_page, use_run_at};

/// The number of events listed around the playhead.
const MAX_ROWS: usize = 160;

#[component]
pub(crate) fn RecordedLog() -> Html {
    let page = &use_page();
    let lang = page.lang;
    let list = use_node_ref();
    // Rerender as often as the timeline does, so that the highlighted row keeps up with the playhead.
    use_run_at(UpdateRate::Countdown, &page.run, |run| {
        (run.revision().sources, run.with_source(|source| source.version()))
    });
    let (rows, past_row_count) = page.run.with_source(|source| source.log_rows(page.selected, MAX_ROWS, lang));
    let current_index = past_row_count.checked_sub(1);
    let current_at_ms = current_index.map(|index| rows[index].at_ms);
    use_effect_with((current_index, current_at_ms, page.selected), {
        let list = list.clone();
        move |_| reveal_current_row(&list)
    });

    let scene = page.run.scene();

    let clear_filter = {
        let list = list.clone();
        page.callback(move |page, _: MouseEvent| {
            // Move the focus to the list, because the clicked button is about to be removed.
            focus(list.cast());
            page.dispatch(Change::Select(None));
        })
    };

    html! {
        <div class="recorded-log">
            if let Some(mon) = page.selected.and_then(|id| scene.mon(id)) {
                <p class="log-filter">
                    <span>{ phrase::RecordedOnly.with("mon", &mon.name).text(lang) }</span>
                    <button type="button" class="line" onclick={clear_filter}>
                        { lang.text(phrase::RecordedAll) }
                    </button>
                </p>
            }
            if rows.is_empty() {
                <p>{ lang.text(phrase::RecordedNoEvents) }</p>
            }
            <ol ref={list} tabindex="-1" aria-label={lang.text(phrase::RecordedEvents)}>
                { for event_rows(page, &rows, current_index) }
            </ol>
        </div>
    }
}

/// Scrolls the current row into view, without scrolling the page.
fn reveal_current_row(list: &NodeRef) {
    let Some(list) = list.cast::<HtmlElement>() else { return };
    let Some(row) = list.query_selector("[aria-current]").ok().flatten() else { return };
    scroll_within(&list, &row);
}

fn event_rows(page: &PageHandle, events: &[EventRow], current_index: Option<usize>) -> impl Iterator<Item = Html> {
    let mut previous_at_ms = None;
    let mut position_in_ms = 0;
    events.iter().enumerate().map(move |(index, event)| {
        position_in_ms = if previous_at_ms == Some(event.at_ms) { position_in_ms + 1 } else { 0 };
        previous_at_ms = Some(event.at_ms);

        // Unlike the index, this key keeps the focus and open details on their row while the list moves.
        let key = format!("{}-{position_in_ms}", event.at_ms);
        event_row(page, event, key, current_index == Some(index))
    })
}

fn event_row(page: &PageHandle, event: &EventRow, key: String, is_current: bool) -> Html {
    let lang = page.lang;
    // Seek to the end of the millisecond, so that the event has already happened.
    let at = Time(event.at_ms * 1_000 + 999);
    let render_cause = |cause: &String| {
        html! { <p class="cause">{ with_code(&phrase::RecordedCause.with("what", cause).text(lang)) }</p> }
    };
    let render_log_line = |QuotedLine { file, number, text }: &QuotedLine| {
        html! { <p><span>{ format!("{file}:{number}") }</span>{ " " }<code>{ text.clone() }</code></p> }
    };
    let count_phrase = if event.lines.len() == 1 { phrase::RecordedLine } else { phrase::RecordedLines };

    html! {
        <li {key} aria-current={is_current.then_some("time")}>
            { provenance_mark(event.level, Some(lang.text(event.level.phrase()))) }
            <button type="button" onclick={page.callback(move |page, _| page.run.go_to(at))}>
                { event.clock.clone() }
            </button>
            <div>
                <p>{ with_code(&event.text) }</p>
                { for event.causes.iter().map(render_cause) }
                if !event.lines.is_empty() {
                    <details>
                        <summary>{ count_phrase.with("count", event.lines.len() as u64).text(lang) }</summary>
                        { for event.lines.iter().map(render_log_line) }
                    </details>
                }
            </div>
        </li>
    }
}

/// Shows the parts between backticks as code.
fn with_code(text: &str) -> Html {
    let render_part = |(index, part): (usize, &str)| match index % 2 {
        0 => html! { { part.to_owned() } },
        _ => html! { <code>{ part.to_owned() }</code> },
    };
    text.split('`').enumerate().map(render_part).collect()
}
