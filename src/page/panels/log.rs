//! The Log panel, with one line per event. The list is virtualized: only the visible rows are rendered.

use monscope_core::mon::MonId;
use monscope_core::sim::EventId;
use monscope_core::view::log::{Filter, Kinds, Log, LogLine, LogRow, line};
use monscope_core::view::wording::{Lang, Phrase};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::PanelEntry;
use super::why::{show, stop_button};
use crate::page::browser::{SizeWatch, has_coarse_pointer, use_element};
use crate::page::stage::svg;
use crate::page::state::{PageHandle, RunHandle, use_page, use_run};
use crate::page::widgets::{choice, select};

pub const PANEL: PanelEntry =
    PanelEntry { id: "log", title: Phrase::LogTitle, key: "3", view: |_| html! { <LogView /> } };

/// Returns the row height in pixels, which is larger on touchscreens. Must match the style sheet.
fn row_height() -> usize {
    if has_coarse_pointer() { 44 } else { 20 }
}

/// The number of extra rows rendered above and below the viewport.
const SPARE: usize = 8;

/// The log's rows, and the load and fork counts of the run that they were built from.
#[derive(Default)]
struct Kept {
    log: Log,
    version: (u32, u32),
}

impl Kept {
    /// Appends new events, or rebuilds the log if the run or the filter has changed.
    fn follow(&mut self, run: &RunHandle, filter: &Filter) {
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
struct Sight {
    first: usize,
    shown: usize,
}

#[component]
fn LogView() -> Html {
    let page = &use_page();
    let (last_logged, _) = use_run(&page.run, |run| (run.revision().last_logged, run.revision().history));
    let lang = page.lang;
    let (follow, filter) = (use_state(|| true), use_state(Filter::default));
    let active = use_state(|| None::<usize>);
    let sight = use_state(|| Sight { first: 0, shown: 40 });
    let list = use_node_ref();
    let kept = use_mut_ref(Kept::default);
    let mut kept = kept.borrow_mut();
    kept.follow(&page.run, &filter);
    let count = kept.log.rows().len();
    let present = kept.log.rows_upto(last_logged);
    // The height changes when the style sheet loads late or the window is resized.
    let height = use_state(|| 0);
    let set_height = height.setter();
    use_element(&list, (), move |list: Element| {
        let watched = list.clone();
        SizeWatch::new(&list, move || set_height.set(watched.client_height()))
    });
    let (follows, seen) = (*follow, sight.clone());
    let deps = (present, count, follows, *height);
    use_element(&list, deps, move |list: Element| {
        if follows {
            let bottom = (present * row_height()) as i32 + 8;
            list.set_scroll_top((bottom - list.client_height()).max(0));
        }
        look_at(&list, &seen);
    });
    let onscroll = {
        let (list, sight) = (list.clone(), sight.clone());
        Callback::from(move |_: Event| {
            if let Some(list) = list.cast::<Element>() {
                look_at(&list, &sight);
            }
        })
    };
    // Stop following new events when the user scrolls up.
    let hold = {
        let (follow, list) = (follow.setter(), list.clone());
        Callback::from(move |up: bool| {
            let list = list.cast::<Element>().filter(|_| up);
            if list.is_some_and(|list| list.scroll_height() > list.client_height()) {
                follow.set(false);
            }
        })
    };
    let choose = {
        let follow = follow.setter();
        page.on(move |page, event: EventId| {
            follow.set(false);
            show(page, event);
        })
    };
    let rows = kept.log.rows();
    let at = active.unwrap_or_else(|| {
        let selected = page.event.map(|event| LogRow::Event(event.get() - 1));
        let place = selected.and_then(|event| rows.iter().position(|row| *row == event));
        place.unwrap_or(present.saturating_sub(1))
    });
    let line_at = match rows.get(at) {
        Some(row @ LogRow::Event(_)) if page.event.is_some() || active.is_some() => row.event(),
        _ => None,
    };
    let first = sight.first.saturating_sub(SPARE);
    let first = first.min(count.saturating_sub(sight.shown));
    let last = (first + sight.shown + 2 * SPARE).min(count);
    let shown = page.run.with_player(|player| {
        // Keying rows by index lets yew reuse those that stay visible.
        let row = |(place, row): (usize, &LogRow)| {
            let at = (place == at).then_some("at");
            let event = row.event();
            match row {
                LogRow::Quiet(span) => {
                    let later = (place >= present).then_some("later");
                    html! {
                        <li key={place} class={classes!("quiet", later)} aria-hidden="true">
                            <span>{ lang.span_left(*span) }</span>
                        </li>
                    }
                }
                LogRow::Earlier(_) => html! {
                    <li key={place} class={classes!("quiet", at)} role="option" id={row_id(place)}
                        data-event={event.map(|event| event.get().to_string())}>
                        <span>{ lang.say(Phrase::LogEarlier) }</span>
                    </li>
                },
                LogRow::Event(_) => {
                    let Some(event) = event.and_then(|event| player.known_event(event)) else {
                        return Html::default();
                    };
                    let later = (event.id.get() > last_logged).then_some("later");
                    let selected = page.event == Some(event.id);
                    log_row(place, &line(player, event, lang), selected, classes!(later, at))
                }
            }
        };
        (first..last).zip(&rows[first..last]).map(row).collect::<Html>()
    });
    let following = [(true, lang.say(Phrase::LogFollow)), (false, lang.say(Phrase::LogHold))];
    let set_follow = {
        let follow = follow.setter();
        Callback::from(move |value| follow.set(value))
    };
    html! {
        <div class="log">
            <div class="logtools">
                { choice(&following, *follow, &set_follow) }
                { stop_button(page, line_at, "chip") }
                <span class="dim">{ how_many(&kept.log, lang) }</span>
                { filters(page, &filter) }
            </div>
            <div class="loglist" ref={list.clone()} {onscroll}
                onclick={on_click(&choose)} onkeydown={on_key(rows, at, &active, &list, &choose)}
                onwheel={hold.reform(|event: WheelEvent| event.delta_y() < 0.0)}
                ontouchmove={hold.reform(|_: TouchEvent| true)}
                tabindex="0" role="listbox" aria-label={lang.say(Phrase::LogTitle)}
                aria-activedescendant={(first..last).contains(&at).then(|| row_id(at))}>
                if count == 0 {
                    <p class="dim">{ lang.say(nothing(&kept.log)) }</p>
                }
                { spacer("above", first) }
                <ol role="presentation">{ shown }</ol>
                { spacer("extent", count) }
            </div>
        </div>
    }
}

/// Returns the message that explains why the log has no lines.
const fn nothing(log: &Log) -> Phrase {
    if log.all() == 0 { Phrase::LogEmpty } else { Phrase::LogNothing }
}

fn row_id(place: usize) -> String {
    ["log-", &place.to_string()].concat()
}

/// Formats the line count as `127 lines`, or as `33 of 127` when filtered.
fn how_many(log: &Log, lang: Lang) -> String {
    let (n, all) = (log.lines(), log.all());
    if n == all {
        return match n {
            1 => lang.owned(Phrase::LogLine),
            n => Phrase::LogLines.with("n", u64::from(n)).text(lang),
        };
    }
    Phrase::LogSome.with("n", u64::from(n)).with("all", u64::from(all)).text(lang)
}

/// Returns a handler that selects the event of the clicked line.
fn on_click(choose: &Callback<EventId>) -> Callback<MouseEvent> {
    let choose = choose.clone();
    Callback::from(move |click: MouseEvent| {
        let target = click.target_dyn_into::<Element>();
        let row = target.and_then(|target| target.closest("[data-event]").ok()?);
        let event = row.and_then(|row| row.get_attribute("data-event")?.parse().ok());
        if let Some(event) = event {
            choose.emit(EventId(event));
        }
    })
}

/// Returns a handler that moves between lines with the navigation keys, and selects an event with Enter or Space.
fn on_key(
    rows: &[LogRow],
    at: usize,
    active: &UseStateHandle<Option<usize>>,
    list: &NodeRef,
    choose: &Callback<EventId>,
) -> Callback<KeyboardEvent> {
    let next = |from: usize, by: isize| {
        let last = rows.len().saturating_sub(1);
        let mut to = from.saturating_add_signed(by).min(last);
        while let Some(LogRow::Quiet(_)) = rows.get(to) {
            to = to.saturating_add_signed(by.signum()).min(last);
        }
        to
    };
    let page = list.cast::<Element>().map_or(10, |list| list.client_height() as isize / row_height() as isize - 1);
    let to = [
        ("ArrowUp", next(at, -1)),
        ("ArrowDown", next(at, 1)),
        ("PageUp", next(at, -page)),
        ("PageDown", next(at, page)),
        ("Home", next(0, 0)),
        ("End", next(rows.len(), 0)),
    ];
    let event = rows.get(at).and_then(LogRow::event);
    let (active, list, choose) = (active.clone(), list.clone(), choose.clone());
    Callback::from(move |key: KeyboardEvent| {
        let pressed = key.key();
        if let Some((_, to)) = to.iter().find(|(name, _)| *name == pressed) {
            active.set(Some(*to));
            if let Some(list) = list.cast::<Element>() {
                let (top, height) = ((to * row_height()) as i32, list.client_height());
                if top < list.scroll_top() {
                    list.set_scroll_top(top);
                } else if top + 2 * row_height() as i32 > list.scroll_top() + height {
                    list.set_scroll_top(top + 2 * row_height() as i32 - height);
                }
            }
        } else if let ("Enter" | " ", Some(event)) = (pressed.as_str(), event) {
            choose.emit(event);
        } else {
            return;
        }
        key.prevent_default();
    })
}

/// Updates `viewport` if the list was resized or has scrolled far enough to need new rows.
fn look_at(list: &Element, sight: &UseStateHandle<Sight>) {
    let first = list.scroll_top().max(0) as usize / row_height();
    let shown = list.client_height().max(0) as usize / row_height() + 1;
    if sight.first.abs_diff(first) >= SPARE / 2 || sight.shown != shown {
        sight.set(Sight { first, shown });
    }
}

/// Reserves the height of rows that are not rendered. A full-height spacer behind the list keeps its scroll height
/// stable during a render, without which WebKit scrolls back.
fn spacer(class: &'static str, rows: usize) -> Html {
    html! { <svg {class} width="1" height={(rows * row_height()).to_string()} aria-hidden="true"></svg> }
}

/// Renders the filters for event kind, monitor and branch.
fn filters(page: &PageHandle, filter: &UseStateHandle<Filter>) -> Html {
    let lang = page.lang;
    let change = |change: fn(&mut Filter, usize)| {
        let filter = filter.clone();
        Callback::from(move |place| {
            let mut changed = (*filter).clone();
            change(&mut changed, place);
            filter.set(changed);
        })
    };
    let on_branch = {
        let filter = filter.clone();
        Callback::from(move |event: InputEvent| {
            if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
                let branch = input.value().trim().to_owned();
                let (kinds, mon) = (filter.kinds, filter.mon);
                filter.set(Filter { kinds, mon, branch });
            }
        })
    };
    let chip = |on: bool| classes!("chip", on.then_some("act"));
    let pick = |name: Phrase, options: Vec<String>, on: usize, choose| {
        select(chip(on > 0), lang.say(name), options, on, choose)
    };
    let kinds = Kinds::ALL.map(|kinds| lang.say(kinds.phrase()).to_owned());
    let kind = Kinds::ALL.iter().position(|kinds| *kinds == filter.kinds);
    let on_kind = change(|filter, place| {
        filter.kinds = Kinds::ALL.get(place).copied().unwrap_or_default();
    });
    let mut monitors = page.full_names();
    monitors.insert(0, lang.owned(Phrase::LogAllMonitors));
    let mon = filter.mon.map_or(0, |mon| mon.index() + 1);
    let on_monitor = change(|filter, place| {
        filter.mon = place.checked_sub(1).map(|mon| MonId(mon as u8));
    });
    let branch = lang.say(Phrase::LogBranch);
    html! {
        <div class="filters">
            { pick(Phrase::LogKinds, kinds.to_vec(), kind.unwrap_or(0), on_kind) }
            { pick(Phrase::LogMonitors, monitors, mon, on_monitor) }
            <input type="search" class={chip(!filter.branch.is_empty())} placeholder={branch} aria-label={branch}
                value={filter.branch.clone()} oninput={on_branch} spellcheck="false" autocomplete="off" />
        </div>
    }
}

fn log_row(place: usize, line: &LogLine, selected: bool, state: Classes) -> Html {
    let dot = line.mon.as_ref().and_then(|(_, state)| state.map(svg::state_class));
    let (by_hand, sel) = (line.by_hand.then_some("user"), selected.then_some("sel"));
    html! {
        <li key={place} class={classes!(by_hand, sel, state)} role="option" id={row_id(place)}
            aria-selected={selected.to_string()} data-event={line.event.get().to_string()}>
            <span class="dim">{ &line.at }</span>
            <svg class={classes!("dot", dot)} width="10" height="10" viewBox="-6 -6 12 12" aria-hidden="true">
                if dot.is_some() { <circle r="4.5" /> }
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
