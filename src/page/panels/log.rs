//! The Log panel, with one line per event. The list is virtualized: only the visible rows are rendered.

use std::ops::Range;

use monscope_core::mon::MonId;
use monscope_core::player::Player;
use monscope_core::sim::EventId;
use monscope_core::text::{Lang, Phrase};
use monscope_view::panels::log::{Filter, Kinds, Log, LogLine, LogRow, line};
use monscope_view::stage::narration;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::PanelEntry;
use super::event_details::{breakpoint_button, select_event};
use crate::browser::host::set_scroll_top;
use crate::browser::keys::plain_key;
use crate::browser::{SizeObserver, has_coarse_pointer, use_element};
use crate::phrase;
use crate::stage::svg;
use crate::state::{PageHandle, RunHandle, use_page, use_run};
use crate::widgets::{select, toggle_group};

pub(super) const PANEL: PanelEntry =
    PanelEntry { id: "log", title: phrase::LogTitle, shortcut_key: "6", view: |_| html! { <LogView /> } };

/// Returns the row height in pixels, which is larger on touchscreens. Must match the style sheet.
fn row_height() -> usize {
    if has_coarse_pointer() { 44 } else { 20 }
}

/// The number of extra rows rendered above and below the viewport.
const OVERSCAN_ROWS: usize = 8;

/// The sum of the list's top and bottom padding. Must match the style sheet.
const LIST_PADDING_PX: i32 = 8;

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
            let version = (run.revision().loads, player.fork_count());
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

impl Viewport {
    /// Returns the visible rows of a list of `total_rows`, and the overscan around them.
    fn rendered_rows(self, total_rows: usize) -> Range<usize> {
        let last_start = total_rows.saturating_sub(self.row_count);
        let start = self.first_row.saturating_sub(OVERSCAN_ROWS).min(last_start);
        let end = (start + self.row_count + 2 * OVERSCAN_ROWS).min(total_rows);
        start..end
    }
}

#[component]
fn LogView() -> Html {
    let page = &use_page();
    let (last_logged, _) = use_run(&page.run, |run| (run.revision().last_logged_event, run.revision().history));
    let follow_state = use_state(|| true);
    let filter = use_filter(page);
    let viewport = use_state(|| Viewport { first_row: 0, row_count: 40 });
    let list = use_node_ref();
    let cache = use_mut_ref(LogCache::default);

    let mut cache = cache.borrow_mut();
    cache.update(&page.run, &filter);
    let keyboard_event = use_keyboard_event(page.selected_event, cache.version);
    let rows = cache.log.rows();
    let row_count = rows.len();
    let past_row_count = cache.log.rows_upto(last_logged);
    use_scroll_position(&list, &viewport, past_row_count, row_count, *follow_state);

    let lang = page.lang;
    let follow_options = [(true, lang.text(phrase::LogFollow)), (false, lang.text(phrase::LogHold))];
    let chosen_row = keyboard_event.or(page.selected_event).and_then(|event| cache.log.index_of(event));
    let cursor = chosen_row.unwrap_or(past_row_count.saturating_sub(1));
    let chosen_event = match chosen_row.map(|index| rows[index]) {
        Some(row @ LogRow::Event(_)) => row.event(),
        _ => None,
    };
    let rendered = viewport.rendered_rows(row_count);
    let row_view = RowView { page, cursor, past_row_count, last_logged };
    let visible_rows = row_view.render_range(rows, rendered.clone());

    let onscroll = on_scroll(&list, &viewport);
    let on_user_scroll = stop_following_on_scroll(&list, follow_state.setter());
    let on_select = {
        let follow_state = follow_state.setter();
        let keyboard_event = keyboard_event.setter();
        page.callback(move |page, event: EventId| {
            follow_state.set(false);
            keyboard_event.set(None);
            select_event(page, event);
        })
    };
    let set_follow = {
        let follow_state = follow_state.setter();
        Callback::from(move |is_following| follow_state.set(is_following))
    };

    html! {
        <div class="log">
            <div class="logtools">
                { toggle_group(&follow_options, *follow_state, &set_follow) }
                { breakpoint_button(page, chosen_event, "chip") }
                <span class="dim">{ count_text(&cache.log, lang) }</span>
                { filter_controls(page, &filter) }
            </div>
            <div class="loglist" ref={list.clone()} {onscroll}
                onclick={on_click(&on_select)} onkeydown={on_key(rows, cursor, &keyboard_event, &list, &on_select)}
                onwheel={on_user_scroll.reform(|event: WheelEvent| event.delta_y() < 0.0)}
                ontouchmove={on_user_scroll.reform(|_: TouchEvent| true)}
                tabindex="0" role="listbox" aria-label={lang.text(phrase::LogTitle)}
                aria-activedescendant={rendered.contains(&cursor).then(|| row_id(cursor))}>
                if row_count == 0 {
                    <p class="dim">{ lang.text(empty_message(&cache.log)) }</p>
                }
                { spacer("above", rendered.start) }
                <ol role="presentation">{ visible_rows }</ol>
                { spacer("extent", row_count) }
            </div>
        </div>
    }
}

/// Updates `viewport` when the rows or the list's height change. If `is_following`, first scrolls the latest past row
/// to the bottom of the list.
#[hook]
fn use_scroll_position(
    list: &NodeRef,
    viewport: &UseStateHandle<Viewport>,
    past_row_count: usize,
    row_count: usize,
    is_following: bool,
) {
    // Track the list's height, which changes when the style sheet loads late or the window is resized.
    let height = use_state(|| 0);
    let set_height = height.setter();
    use_element(list, (), move |list: Element| {
        let observed_list = list.clone();
        SizeObserver::new(&list, move || set_height.set(observed_list.client_height()))
    });

    let viewport = viewport.clone();
    use_element(list, (past_row_count, row_count, is_following, *height), move |list: Element| {
        if is_following {
            let bottom = (past_row_count * row_height()) as i32 + LIST_PADDING_PX;
            set_scroll_top(&list, (bottom - list.client_height()).max(0));
        }
        update_viewport(&list, &viewport);
    });
}

/// Holds the filter, which forgets its monitor if a new run does not have it.
#[hook]
fn use_filter(page: &PageHandle) -> UseStateHandle<Filter> {
    let filter = use_state_eq(Filter::default);
    let monitor_count = page.run.scene().monitors.len();
    let handle = filter.clone();
    use_effect_with(monitor_count, move |count| handle.set(handle.for_cluster(*count)));
    filter
}

/// Holds the event of the line that the navigation keys have moved to, until the selection or the run changes.
#[hook]
fn use_keyboard_event(selected_event: Option<EventId>, run_version: (u32, u32)) -> UseStateHandle<Option<EventId>> {
    let keyboard_event = use_state_eq(|| None);
    let setter = keyboard_event.setter();
    use_effect_with((selected_event, run_version), move |_| setter.set(None));
    keyboard_event
}

/// The state that determines how a row looks.
struct RowView<'a> {
    page: &'a PageHandle,
    cursor: usize,
    past_row_count: usize,
    /// The id of the latest event that is shown as having happened. It can lag behind playback.
    last_logged: u32,
}

impl RowView<'_> {
    fn render_range(&self, rows: &[LogRow], range: Range<usize>) -> Html {
        self.page.run.with_player(|player| {
            let indexed_rows = range.clone().zip(&rows[range]);
            indexed_rows.map(|(index, row)| self.render(player, index, row)).collect()
        })
    }

    /// Renders a row. Keying rows by index lets yew reuse those that stay visible.
    fn render(&self, player: &Player, index: usize, row: &LogRow) -> Html {
        let lang = self.page.lang;
        let cursor_class = (index == self.cursor).then_some("at");
        match row {
            LogRow::Quiet(span) => {
                let future_class = (index >= self.past_row_count).then_some("later");
                html! {
                    <li key={index} class={classes!("quiet", future_class)} aria-hidden="true">
                        <span>{ lang.span_left(*span) }</span>
                    </li>
                }
            }
            LogRow::Earlier(_) => html! {
                <li key={index} class={classes!("quiet", cursor_class)} role="option" id={row_id(index)}
                    data-event={row.event().map(|event| event.get().to_string())}>
                    <span>{ lang.text(phrase::LogEarlier) }</span>
                </li>
            },
            LogRow::Event(_) => {
                let Some(event) = row.event().and_then(|event| player.known_event(event)) else {
                    return Html::default();
                };
                let future_class = (event.id.get() > self.last_logged).then_some("later");
                let is_selected = self.page.selected_event == Some(event.id);
                log_row(index, &line(player, event, lang), is_selected, classes!(future_class, cursor_class))
            }
        }
    }
}

/// Returns the message that explains why the log has no lines.
const fn empty_message(log: &Log) -> Phrase {
    if log.all() == 0 { phrase::LogEmpty } else { phrase::LogNothing }
}

fn row_id(index: usize) -> String {
    ["log-", &index.to_string()].concat()
}

/// Formats the line count as `127 lines`, or as `33 of 127` when filtered.
fn count_text(log: &Log, lang: Lang) -> String {
    let count = log.lines();
    let total = log.all();
    if count != total {
        return phrase::LogSome.with("n", u64::from(count)).with("all", u64::from(total)).text(lang);
    }
    match count {
        1 => lang.owned(phrase::LogLine),
        count => phrase::LogLines.with("n", u64::from(count)).text(lang),
    }
}

fn on_scroll(list: &NodeRef, viewport: &UseStateHandle<Viewport>) -> Callback<Event> {
    let list = list.clone();
    let viewport = viewport.clone();
    Callback::from(move |_| {
        if let Some(list) = list.cast::<Element>() {
            update_viewport(&list, &viewport);
        }
    })
}

/// Returns a handler that stops following new events when the user scrolls up.
fn stop_following_on_scroll(list: &NodeRef, follow_state: UseStateSetter<bool>) -> Callback<bool> {
    let list = list.clone();
    Callback::from(move |is_upward: bool| {
        let Some(list) = list.cast::<Element>() else { return };
        if is_upward && list.scroll_height() > list.client_height() {
            follow_state.set(false);
        }
    })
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
    keyboard_event: &UseStateHandle<Option<EventId>>,
    list: &NodeRef,
    on_select: &Callback<EventId>,
) -> Callback<KeyboardEvent> {
    let rows_per_page = match list.cast::<Element>() {
        // Keep one row in view, but always move: `move_cursor` needs a direction to leave a gap.
        Some(list) => (list.client_height() as isize / row_height() as isize - 1).max(1),
        None => 10,
    };
    let target_row_by_key = [
        ("ArrowUp", move_cursor(rows, cursor, -1)),
        ("ArrowDown", move_cursor(rows, cursor, 1)),
        ("PageUp", move_cursor(rows, cursor, -rows_per_page)),
        ("PageDown", move_cursor(rows, cursor, rows_per_page)),
        ("Home", move_cursor(rows, 0, 0)),
        ("End", move_cursor(rows, rows.len(), 0)),
    ];
    let event_at = |index: usize| rows.get(index).and_then(LogRow::event);
    let target_by_key = target_row_by_key.map(|(name, index)| (name, index, event_at(index)));
    let cursor_event = event_at(cursor);

    let keyboard_event = keyboard_event.clone();
    let list = list.clone();
    let on_select = on_select.clone();
    Callback::from(move |key_event: KeyboardEvent| {
        let Some(key_name) = plain_key(&key_event) else { return };
        if let Some(&(_, target_row, target_event)) = target_by_key.iter().find(|(name, ..)| *name == key_name) {
            keyboard_event.set(target_event);
            reveal_row(&list, target_row);
            key_event.prevent_default();
        } else if let ("Enter" | " ", Some(event)) = (key_name.as_str(), cursor_event) {
            on_select.emit(event);
            key_event.prevent_default();
        }
    })
}

/// Returns the row that is `offset` rows away from `from`. If that is a gap, continues in the same direction.
fn move_cursor(rows: &[LogRow], from: usize, offset: isize) -> usize {
    let last_index = rows.len().saturating_sub(1);
    let mut target_row = from.saturating_add_signed(offset).min(last_index);
    while let Some(LogRow::Quiet(_)) = rows.get(target_row) {
        target_row = target_row.saturating_add_signed(offset.signum()).min(last_index);
    }
    target_row
}

/// Scrolls just enough to show the row at `index` and the one below it.
fn reveal_row(list: &NodeRef, index: usize) {
    let Some(list) = list.cast::<Element>() else { return };
    let top = (index * row_height()) as i32;
    let bottom = top + 2 * row_height() as i32;
    let list_height = list.client_height();

    if top < list.scroll_top() {
        set_scroll_top(&list, top);
    } else if bottom > list.scroll_top() + list_height {
        set_scroll_top(&list, bottom - list_height);
    }
}

/// Updates `viewport` if the list was resized or has scrolled far enough to need new rows.
fn update_viewport(list: &Element, viewport: &UseStateHandle<Viewport>) {
    let first_row = list.scroll_top().max(0) as usize / row_height();
    // Count the partly visible row at the bottom too.
    let row_count = list.client_height().max(0) as usize / row_height() + 1;
    let has_used_half_of_overscan = viewport.first_row.abs_diff(first_row) >= OVERSCAN_ROWS / 2;
    if has_used_half_of_overscan || viewport.row_count != row_count {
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
    let kind_labels = Kinds::ALL.map(|kinds| lang.text(kinds.phrase()).to_owned());
    let kind_index = Kinds::ALL.iter().position(|kinds| *kinds == filter.kinds);
    let on_kind = on_filter_select(filter, |filter, index| {
        filter.kinds = Kinds::ALL.get(index).copied().unwrap_or_default();
    });

    // The first option stands for all monitors, so each monitor's option is at its index plus one.
    let mut monitors = page.full_names();
    monitors.insert(0, lang.owned(phrase::LogAllMonitors));
    let monitor_index = filter.mon.map_or(0, |mon| mon.index() + 1);
    let on_monitor = on_filter_select(filter, |filter, index| {
        filter.mon = index.checked_sub(1).map(|mon| MonId(mon as u8));
    });

    let branch_label = lang.text(phrase::LogBranch);
    let on_branch_input = {
        let filter = filter.clone();
        Callback::from(move |event: InputEvent| {
            if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
                let branch = input.value().trim().to_owned();
                filter.set(Filter { kinds: filter.kinds, mon: filter.mon, branch });
            }
        })
    };

    let chip_classes = |is_active: bool| classes!("chip", is_active.then_some("act"));
    let dropdown = |name: Phrase, options: Vec<String>, selected_index: usize, on_select| {
        select(chip_classes(selected_index > 0), lang.text(name), options, selected_index, on_select)
    };
    html! {
        <div class="filters">
            { dropdown(phrase::LogKinds, kind_labels.to_vec(), kind_index.unwrap_or(0), on_kind) }
            { dropdown(phrase::LogMonitors, monitors, monitor_index, on_monitor) }
            <input type="search" class={chip_classes(!filter.branch.is_empty())} placeholder={branch_label}
                aria-label={branch_label}
                value={filter.branch.clone()} oninput={on_branch_input} spellcheck="false" autocomplete="off" />
        </div>
    }
}

/// Returns a dropdown's handler, which calls `change` with the filter and the index of the chosen option.
fn on_filter_select(filter: &UseStateHandle<Filter>, change: fn(&mut Filter, usize)) -> Callback<usize> {
    let filter = filter.clone();
    Callback::from(move |index| {
        let mut new_filter = (*filter).clone();
        change(&mut new_filter, index);
        filter.set(new_filter);
    })
}

fn log_row(index: usize, line: &LogLine, is_selected: bool, extra_classes: Classes) -> Html {
    let dot_class = line.mon.as_ref().and_then(|(_, state)| state.map(narration::state_class));
    let user_class = line.is_action.then_some("user");
    let selected_class = is_selected.then_some("sel");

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
            <span class="said">{ svg::line(&line.text) }</span>
        </li>
    }
}
