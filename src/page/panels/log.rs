//! The Log panel, with one line per event. The list is virtualized: only the visible rows are rendered.

use monscope_core::mon::MonId;
use monscope_core::sim::EventId;
use monscope_core::view::log::{Filter, Kinds, Log, LogLine, LogRow, line};
use monscope_core::view::wording::{Lang, Phrase};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::PanelEntry;
use super::event_details::{breakpoint_button, select_event};
use crate::page::browser::{SizeObserver, has_coarse_pointer, use_element};
use crate::page::stage::svg;
use crate::page::state::{PageHandle, RunHandle, use_page, use_run};
use crate::page::widgets::{select, toggle_group};

pub const PANEL: PanelEntry =
    PanelEntry { id: "log", title: Phrase::LogTitle, shortcut_key: "6", view: |_| html! { <LogView /> } };

/// Returns the row height in pixels, which is larger on touchscreens. Must match the style sheet.
fn row_height() -> usize {
    if has_coarse_pointer() { 44 } else { 20 }
}

/// The number of extra rows rendered above and below the viewport.
const OVERSCAN_ROWS: usize = 8;

/// The log's rows, and the run's counters `(loads, forks)` when they were built. A change in either invalidates the
/// rows.
#[derive(Default)]
struct LogCache {
    log: Log,
    version: (u32, u32),
}

impl LogCache {
    /// Appends new events, or rebuilds the log if the run or the filter has changed.
    fn update(&mut self, run: &RunHandle, filter: &Filter) {
        run.with_player(|player| {
            let version = (run.revision().loads, player.forks());
            if self.version != version || self.log.filter() != filter {
                let log = Log::new(filter.clone());
                *self = Self { log, version };
            }
            self.log.read(player.known(), player.known_marks());
        });
    }
}

/// The range of visible rows.
#[derive(Clone, Copy, PartialEq)]
struct Viewport {
    first_row: usize,
    row_count: usize,
}

#[component]
fn LogView() -> Html {
    let page = &use_page();
    let (last_logged, _) = use_run(&page.run, |run| (run.revision().last_logged_event, run.revision().history));
    let lang = page.lang;
    let (follow_state, filter) = (use_state(|| true), use_state(Filter::default));
    let keyboard_cursor = use_state(|| None::<usize>);
    let viewport = use_state(|| Viewport { first_row: 0, row_count: 40 });
    let list = use_node_ref();
    let cache = use_mut_ref(LogCache::default);
    let mut cache = cache.borrow_mut();
    cache.update(&page.run, &filter);
    let row_count = cache.log.rows().len();
    let past_row_count = cache.log.rows_upto(last_logged);
    // Track the list's height, which changes when the style sheet loads late or the window is resized.
    let height = use_state(|| 0);
    let set_height = height.setter();
    use_element(&list, (), move |list: Element| {
        let observed_list = list.clone();
        SizeObserver::new(&list, move || set_height.set(observed_list.client_height()))
    });
    let (is_following, viewport_handle) = (*follow_state, viewport.clone());
    let deps = (past_row_count, row_count, is_following, *height);
    use_element(&list, deps, move |list: Element| {
        if is_following {
            let bottom = (past_row_count * row_height()) as i32 + 8;
            list.set_scroll_top((bottom - list.client_height()).max(0));
        }
        update_viewport(&list, &viewport_handle);
    });
    let onscroll = {
        let (list, viewport) = (list.clone(), viewport.clone());
        Callback::from(move |_: Event| {
            if let Some(list) = list.cast::<Element>() {
                update_viewport(&list, &viewport);
            }
        })
    };
    // Stop following new events when the user scrolls up.
    let on_user_scroll = {
        let (follow_state, list) = (follow_state.setter(), list.clone());
        Callback::from(move |is_upward: bool| {
            let list = list.cast::<Element>().filter(|_| is_upward);
            if list.is_some_and(|list| list.scroll_height() > list.client_height()) {
                follow_state.set(false);
            }
        })
    };
    let on_select = {
        let follow_state = follow_state.setter();
        page.callback(move |page, event: EventId| {
            follow_state.set(false);
            select_event(page, event);
        })
    };
    let rows = cache.log.rows();
    let cursor = keyboard_cursor.unwrap_or_else(|| {
        let selected_row = page.selected_event.map(|event| LogRow::Event(event.get() - 1));
        let index = selected_row.and_then(|event| rows.iter().position(|row| *row == event));
        index.unwrap_or(past_row_count.saturating_sub(1))
    });
    let cursor_event = match rows.get(cursor) {
        Some(row @ LogRow::Event(_)) if page.selected_event.is_some() || keyboard_cursor.is_some() => row.event(),
        _ => None,
    };
    let start_row = viewport.first_row.saturating_sub(OVERSCAN_ROWS);
    let start_row = start_row.min(row_count.saturating_sub(viewport.row_count));
    let end_row = (start_row + viewport.row_count + 2 * OVERSCAN_ROWS).min(row_count);
    let visible_rows = page.run.with_player(|player| {
        // Keying rows by index lets yew reuse those that stay visible.
        let render_row = |(index, row): (usize, &LogRow)| {
            let cursor_class = (index == cursor).then_some("at");
            let event = row.event();
            match row {
                LogRow::Quiet(span) => {
                    let future_class = (index >= past_row_count).then_some("later");
                    html! {
                        <li key={index} class={classes!("quiet", future_class)} aria-hidden="true">
                            <span>{ lang.span_left(*span) }</span>
                        </li>
                    }
                }
                LogRow::Earlier(_) => html! {
                    <li key={index} class={classes!("quiet", cursor_class)} role="option" id={row_id(index)}
                        data-event={event.map(|event| event.get().to_string())}>
                        <span>{ lang.say(Phrase::LogEarlier) }</span>
                    </li>
                },
                LogRow::Event(_) => {
                    let Some(event) = event.and_then(|event| player.known_event(event)) else {
                        return Html::default();
                    };
                    let future_class = (event.id.get() > last_logged).then_some("later");
                    let is_selected = page.selected_event == Some(event.id);
                    log_row(index, &line(player, event, lang), is_selected, classes!(future_class, cursor_class))
                }
            }
        };
        (start_row..end_row).zip(&rows[start_row..end_row]).map(render_row).collect::<Html>()
    });
    let follow_options = [(true, lang.say(Phrase::LogFollow)), (false, lang.say(Phrase::LogHold))];
    let set_follow = {
        let follow_state = follow_state.setter();
        Callback::from(move |value| follow_state.set(value))
    };
    html! {
        <div class="log">
            <div class="logtools">
                { toggle_group(&follow_options, *follow_state, &set_follow) }
                { breakpoint_button(page, cursor_event, "chip") }
                <span class="dim">{ count_text(&cache.log, lang) }</span>
                { filter_controls(page, &filter) }
            </div>
            <div class="loglist" ref={list.clone()} {onscroll}
                onclick={on_click(&on_select)} onkeydown={on_key(rows, cursor, &keyboard_cursor, &list, &on_select)}
                onwheel={on_user_scroll.reform(|event: WheelEvent| event.delta_y() < 0.0)}
                ontouchmove={on_user_scroll.reform(|_: TouchEvent| true)}
                tabindex="0" role="listbox" aria-label={lang.say(Phrase::LogTitle)}
                aria-activedescendant={(start_row..end_row).contains(&cursor).then(|| row_id(cursor))}>
                if row_count == 0 {
                    <p class="dim">{ lang.say(empty_message(&cache.log)) }</p>
                }
                { spacer("above", start_row) }
                <ol role="presentation">{ visible_rows }</ol>
                { spacer("extent", row_count) }
            </div>
        </div>
    }
}

/// Returns the message that explains why the log has no lines.
const fn empty_message(log: &Log) -> Phrase {
    if log.all() == 0 { Phrase::LogEmpty } else { Phrase::LogNothing }
}

fn row_id(index: usize) -> String {
    ["log-", &index.to_string()].concat()
}

/// Formats the line count as `127 lines`, or as `33 of 127` when filtered.
fn count_text(log: &Log, lang: Lang) -> String {
    let (count, total) = (log.lines(), log.all());
    if count == total {
        return match count {
            1 => lang.owned(Phrase::LogLine),
            count => Phrase::LogLines.with("n", u64::from(count)).text(lang),
        };
    }
    Phrase::LogSome.with("n", u64::from(count)).with("all", u64::from(total)).text(lang)
}

/// Returns a handler that selects the event of the clicked line.
fn on_click(on_select: &Callback<EventId>) -> Callback<MouseEvent> {
    let on_select = on_select.clone();
    Callback::from(move |click: MouseEvent| {
        let target = click.target_dyn_into::<Element>();
        let row = target.and_then(|target| target.closest("[data-event]").ok()?);
        let event = row.and_then(|row| row.get_attribute("data-event")?.parse().ok());
        if let Some(event) = event {
            on_select.emit(EventId(event));
        }
    })
}

/// Returns a handler that moves between lines with the navigation keys, and selects an event with Enter or Space.
fn on_key(
    rows: &[LogRow],
    cursor: usize,
    keyboard_cursor: &UseStateHandle<Option<usize>>,
    list: &NodeRef,
    on_select: &Callback<EventId>,
) -> Callback<KeyboardEvent> {
    let move_by = |from: usize, offset: isize| {
        let last_index = rows.len().saturating_sub(1);
        let mut target_row = from.saturating_add_signed(offset).min(last_index);
        while let Some(LogRow::Quiet(_)) = rows.get(target_row) {
            target_row = target_row.saturating_add_signed(offset.signum()).min(last_index);
        }
        target_row
    };
    let rows_per_page =
        list.cast::<Element>().map_or(10, |list| list.client_height() as isize / row_height() as isize - 1);
    let target_by_key = [
        ("ArrowUp", move_by(cursor, -1)),
        ("ArrowDown", move_by(cursor, 1)),
        ("PageUp", move_by(cursor, -rows_per_page)),
        ("PageDown", move_by(cursor, rows_per_page)),
        ("Home", move_by(0, 0)),
        ("End", move_by(rows.len(), 0)),
    ];
    let event = rows.get(cursor).and_then(LogRow::event);
    let (keyboard_cursor, list, on_select) = (keyboard_cursor.clone(), list.clone(), on_select.clone());
    Callback::from(move |key_event: KeyboardEvent| {
        let key_name = key_event.key();
        if let Some((_, target_row)) = target_by_key.iter().find(|(name, _)| *name == key_name) {
            keyboard_cursor.set(Some(*target_row));
            if let Some(list) = list.cast::<Element>() {
                let (top, height) = ((target_row * row_height()) as i32, list.client_height());
                if top < list.scroll_top() {
                    list.set_scroll_top(top);
                } else if top + 2 * row_height() as i32 > list.scroll_top() + height {
                    list.set_scroll_top(top + 2 * row_height() as i32 - height);
                }
            }
        } else if let ("Enter" | " ", Some(event)) = (key_name.as_str(), event) {
            on_select.emit(event);
        } else {
            return;
        }
        key_event.prevent_default();
    })
}

/// Updates `viewport` if the list was resized or has scrolled far enough to need new rows.
fn update_viewport(list: &Element, viewport: &UseStateHandle<Viewport>) {
    let first_row = list.scroll_top().max(0) as usize / row_height();
    let row_count = list.client_height().max(0) as usize / row_height() + 1;
    if viewport.first_row.abs_diff(first_row) >= OVERSCAN_ROWS / 2 || viewport.row_count != row_count {
        viewport.set(Viewport { first_row, row_count });
    }
}

/// Renders an empty element as tall as `row_count` rows, in place of rows that are not rendered. One spacer spans the
/// whole list, because WebKit resets the scroll position if the height shrinks during a render.
fn spacer(class: &'static str, row_count: usize) -> Html {
    html! { <svg {class} width="1" height={(row_count * row_height()).to_string()} aria-hidden="true"></svg> }
}

/// Renders the filters for event kind, monitor and branch.
fn filter_controls(page: &PageHandle, filter: &UseStateHandle<Filter>) -> Html {
    let lang = page.lang;
    let filter_callback = |change: fn(&mut Filter, usize)| {
        let filter = filter.clone();
        Callback::from(move |index| {
            let mut new_filter = (*filter).clone();
            change(&mut new_filter, index);
            filter.set(new_filter);
        })
    };
    let on_branch_input = {
        let filter = filter.clone();
        Callback::from(move |event: InputEvent| {
            if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
                let branch = input.value().trim().to_owned();
                let (kinds, mon) = (filter.kinds, filter.mon);
                filter.set(Filter { kinds, mon, branch });
            }
        })
    };
    let chip_classes = |is_active: bool| classes!("chip", is_active.then_some("act"));
    let dropdown = |name: Phrase, options: Vec<String>, selected_index: usize, on_select| {
        select(chip_classes(selected_index > 0), lang.say(name), options, selected_index, on_select)
    };
    let kind_labels = Kinds::ALL.map(|kinds| lang.say(kinds.phrase()).to_owned());
    let kind_index = Kinds::ALL.iter().position(|kinds| *kinds == filter.kinds);
    let on_kind = filter_callback(|filter, index| {
        filter.kinds = Kinds::ALL.get(index).copied().unwrap_or_default();
    });
    let mut monitors = page.full_names();
    monitors.insert(0, lang.owned(Phrase::LogAllMonitors));
    let monitor_index = filter.mon.map_or(0, |mon| mon.index() + 1);
    let on_monitor = filter_callback(|filter, index| {
        filter.mon = index.checked_sub(1).map(|mon| MonId(mon as u8));
    });
    let branch_label = lang.say(Phrase::LogBranch);
    html! {
        <div class="filters">
            { dropdown(Phrase::LogKinds, kind_labels.to_vec(), kind_index.unwrap_or(0), on_kind) }
            { dropdown(Phrase::LogMonitors, monitors, monitor_index, on_monitor) }
            <input type="search" class={chip_classes(!filter.branch.is_empty())} placeholder={branch_label}
                aria-label={branch_label}
                value={filter.branch.clone()} oninput={on_branch_input} spellcheck="false" autocomplete="off" />
        </div>
    }
}

fn log_row(index: usize, line: &LogLine, is_selected: bool, extra_classes: Classes) -> Html {
    let dot_class = line.mon.as_ref().and_then(|(_, state)| state.map(svg::state_class));
    let (user_class, selected_class) = (line.by_hand.then_some("user"), is_selected.then_some("sel"));
    html! {
        <li key={index} class={classes!(user_class, selected_class, extra_classes)} role="option" id={row_id(index)}
            aria-selected={is_selected.to_string()} data-event={line.event.get().to_string()}>
            <span class="dim">{ &line.at }</span>
            <svg class={classes!("dot", dot_class)} width="10" height="10" viewBox="-6 -6 12 12" aria-hidden="true">
                if dot_class.is_some() { <circle r="4.5" /> }
            </svg>
            <b>{ line.mon.as_ref().map(|(name, _)| name.clone()) }</b>
            if let Some(icon) = line.icon {
                { svg::glyph(icon, "13") }
            } else {
                <i></i>
            }
            <span class="said">{ svg::line(&line.words) }</span>

        </li>
    }
}
