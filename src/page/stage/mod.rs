//! The cluster view: the ring of monitors, links and messages, with its tooltips and input handling.

pub(crate) mod announcements;
pub(crate) mod canvas;
pub(crate) mod comparison;
mod partition;
pub(crate) mod pointer;
pub(crate) mod prose;
pub(crate) mod ring;
pub(crate) mod shape_group;
pub(crate) mod svg;
pub(crate) mod verdict;

use monscope_core::mon::MonId;
use monscope_core::text::Lang;
use monscope_view::panels::inspect::flight;
use monscope_view::source::Direction;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::browser::host::{focus, focus_without_scrolling};
use super::browser::keys::plain_key;
use super::browser::{has_coarse_pointer, local_position};
use super::state::{
    CODE_TAB, Change, FirstScreen, Menu, PageHandle, RunHandle, Tool, UiHandle, UpdateRate, View, use_page, use_run,
};
use super::widgets::{Tooltip, is_repeated_click, position_popup};
use partition::PartitionButtons;
use pointer::{PointerHandler, use_pointer_handler};
use ring::{Highlights, Ring};
use svg::line;

/// Maximum distance between the pointer and a message for the message to count as hovered.
const HOVER_RADIUS_PX: f32 = 12.0;

/// The distance between a hovered message and its tooltip.
const TOOLTIP_GAP_PX: f32 = HOVER_RADIUS_PX + 4.0;

#[derive(PartialEq, Properties)]
pub(crate) struct StageProps {
    pub ring: Ring,
    pub on_monitor_click: Callback<MonId>,
    pub on_link_click: Callback<(MonId, MonId, f32, f32)>,
}

#[component]
pub(crate) fn Stage(props: &StageProps) -> Html {
    let page = &use_page();
    use_run(&page.run, |run| run.revision().redraws);
    let PageHandle { run, ui } = page;
    let ring = &props.ring;
    let hovered_message = use_state(|| None::<u32>);
    use_ring_appearance(ring, ui);
    use_moving_tooltip(ring, run, *hovered_message);
    let pointer = use_pointer_handler(run, ring, ui);

    let cursor_class = match ui.tool {
        Tool::Select => hovered_message.map(|_| "hit"),
        Tool::Partition => Some("armed draws"),
        _ => Some("armed"),
    };
    let label = page.run_label();
    let tooltip_message = if ui.menu.is_none() { *hovered_message } else { None };

    let on_hover = {
        let hovered_message = hovered_message.clone();
        let ring = ring.clone();
        Callback::from(move |event: MouseEvent| {
            let position = stage_position(&event);
            let hit_id = position.and_then(|(x, y)| Some(ring.message_at(x, y, HOVER_RADIUS_PX)?.id));
            if *hovered_message != hit_id {
                hovered_message.set(hit_id);
            }
        })
    };
    let on_leave = {
        let hovered_message = hovered_message.clone();
        Callback::from(move |_: MouseEvent| hovered_message.set(None))
    };
    let on_down = pointer.callback(PointerHandler::on_down);
    let onpointerdown = page.callback(move |page, event: PointerEvent| {
        page.dispatch(Change::InspectSecond(page.run.is_second()));
        on_down.emit(event);
    });
    let onmousedown = page.callback(on_mouse_down);
    let onclick = on_click(props, page, &pointer, Click::Primary);
    let oncontextmenu = on_click(props, page, &pointer, Click::ContextMenu);

    html! {
        <div class={classes!("ring", run.is_second().then_some("second"), cursor_class)}
            role={label.as_ref().map(|_| "group")} aria-label={label} onmousemove={on_hover} onmouseleave={on_leave}
            {onmousedown} {onpointerdown} onpointermove={pointer.callback(PointerHandler::on_move)}
            onpointerup={pointer.callback(PointerHandler::on_up)}
            onpointercancel={pointer.callback(PointerHandler::on_cancel)} {onclick} {oncontextmenu}
            onkeydown={on_key(&props.on_monitor_click)} onfocusin={on_focus(run, ui)}>
            { Html::VRef(ring.element().clone().into()) }
            <PartitionButtons ring={ring.clone()} />
            { pointer.lasso_view() }
            { message_tooltip(tooltip_message, run, ring, ui.lang) }
        </div>
    }
}

/// Keeps the ring's highlights, language and colors up to date.
#[hook]
fn use_ring_appearance(ring: &Ring, ui: &UiHandle) {
    let mentioned_mon = if ui.tab == CODE_TAB { ui.followed.map(|followed| followed.mon) } else { None };
    let highlights = Highlights {
        selected_mon: ui.selected,
        mentioned_mon,
        picked_mons: ui.picked_mons.clone(),
        repeats_pulses: ui.first_screen == FirstScreen::Reduced && ui.view == View::Run,
    };
    use_effect({
        let ring = ring.clone();
        let lang = ui.lang;
        move || ring.set_highlights(highlights, lang)
    });

    let ring = ring.clone();
    use_effect_with((ui.theme, ui.color_revision), move |_| ring.reload_palette());
}

/// Keeps the tooltip beside the moving message.
#[hook]
fn use_moving_tooltip(ring: &Ring, run: &RunHandle, hovered_message: Option<u32>) {
    let ring = ring.clone();
    let run = run.clone();
    use_effect_with(hovered_message, move |hovered_message| {
        let subscription = hovered_message.map(|id| run.subscribe(UpdateRate::Frame, move || move_tooltip(&ring, id)));
        move || drop(subscription)
    });
}

fn on_mouse_down(page: &PageHandle, event: MouseEvent) {
    // Moving the focus would close a menu that the first click opened.
    if is_repeated_click(&event) {
        event.prevent_default();
        return;
    }

    // A tool's key acts on the focused monitor, so a mouse only selects it. A screen reader needs the focus.
    let is_mouse = event.detail() == 1 && !has_coarse_pointer();
    if is_mouse
        && !page.run.is_recorded()
        && let Some(target) = event.target_dyn_into::<Element>()
        && let Some(mon) = monitor_at(&target)
        && let Ok(Some(root)) = target.closest(".monscope")
    {
        event.prevent_default();
        focus_without_scrolling(&root);
        page.dispatch(Change::Select(Some(mon)));
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Click {
    Primary,
    ContextMenu,
}

/// Returns the handler for a click on a message, monitor or link.
fn on_click(props: &StageProps, page: &PageHandle, pointer: &PointerHandler, click: Click) -> Callback<MouseEvent> {
    let PageHandle { run, ui } = page.clone();
    let pointer = pointer.clone();
    let on_monitor_click = props.on_monitor_click.clone();
    let on_link_click = props.on_link_click.clone();
    Callback::from(move |event: MouseEvent| {
        let is_consumed = pointer.consume_click();
        // A double click must not apply a tool twice.
        let repeats_tool = ui.tool != Tool::Select && click == Click::Primary && is_repeated_click(&event);
        if is_consumed || repeats_tool {
            event.prevent_default();
            return;
        }
        let Some(target) = event.target_dyn_into::<Element>() else {
            return;
        };

        // A recording is read-only, so its monitors and links have no menus.
        if run.is_recorded() {
            if click == Click::Primary
                && let Some(mon) = monitor_at(&target)
            {
                on_monitor_click.emit(mon);
            }
            return;
        }

        if let Some(mon) = monitor_at(&target) {
            if click == Click::ContextMenu {
                event.prevent_default();
                ui.dispatch(Change::OpenMenu(Menu::Monitor(mon)));
            } else if opens_votes(&run, &ui, &target) {
                ui.dispatch(Change::OpenMenu(Menu::Votes(mon)));
            } else {
                on_monitor_click.emit(mon);
            }
        } else if let Some((a, b)) = link_at(&target)
            && let Some((x, y)) = stage_position(&event)
        {
            event.prevent_default();
            on_link_click.emit((a, b, x, y));
        }
    })
}

/// Whether a click on `target` lists a candidate's votes. During a question, they could give the answer.
fn opens_votes(run: &RunHandle, ui: &UiHandle, target: &Element) -> bool {
    ui.view == View::Run
        && ui.tool == Tool::Select
        && !run.story().is_question_open()
        && target.matches(".vote-boxes") == Ok(true)
}

fn stage_position(event: &MouseEvent) -> Option<(f32, f32)> {
    let stage = event.target_dyn_into::<Element>()?.closest(".ring").ok()??;
    Some(local_position(&stage, event))
}

pub(crate) fn monitor_at(target: &Element) -> Option<MonId> {
    let monitor = target.closest("[data-mon]").ok()??;
    monitor.get_attribute("data-mon")?.parse().ok().map(MonId)
}

fn link_at(target: &Element) -> Option<(MonId, MonId)> {
    let link = target.closest("[data-link]").ok()??;
    let endpoints = link.get_attribute("data-link")?;
    let (a, b) = endpoints.split_once(' ')?;
    Some((MonId(a.parse().ok()?), MonId(b.parse().ok()?)))
}

fn on_key(on_monitor_click: &Callback<MonId>) -> Callback<KeyboardEvent> {
    let on_monitor_click = on_monitor_click.clone();
    Callback::from(move |event: KeyboardEvent| {
        let Some(key) = plain_key(&event) else { return };
        let target = event.target_dyn_into::<Element>();
        let Some(mon) = target.as_ref().and_then(monitor_at) else {
            return;
        };
        match key.as_str() {
            "Enter" => {
                event.prevent_default();
                event.stop_propagation();
                on_monitor_click.emit(mon);
            }
            "ArrowRight" | "ArrowDown" => focus_neighbor(&event, Direction::Forward),
            "ArrowLeft" | "ArrowUp" => focus_neighbor(&event, Direction::Back),
            _ => {}
        }
    })
}

fn on_focus(run: &RunHandle, ui: &UiHandle) -> Callback<FocusEvent> {
    let run = run.clone();
    let ui = ui.clone();
    Callback::from(move |event: FocusEvent| {
        let target = event.target_dyn_into::<Element>();
        ui.dispatch(Change::InspectSecond(run.is_second()));
        // In a recording, do not select on focus: the click that follows would toggle the selection off again.
        if !run.is_recorded()
            && let Some(mon) = target.as_ref().and_then(monitor_at)
        {
            ui.dispatch(Change::Select(Some(mon)));
        }
    })
}

/// Moves the focus to the next monitor on the ring. Forward is clockwise.
fn focus_neighbor(event: &KeyboardEvent, direction: Direction) {
    event.prevent_default();
    event.stop_propagation();
    let Some(target) = event.target_dyn_into::<Element>() else { return };
    let Ok(Some(current_monitor)) = target.closest(".mon") else { return };

    let ring = current_monitor.parent_element();
    let next_monitor = match direction {
        Direction::Forward => current_monitor.next_element_sibling().or_else(|| ring?.first_element_child()),
        Direction::Back => current_monitor.previous_element_sibling().or_else(|| ring?.last_element_child()),
    };
    focus(next_monitor.and_then(|mon| mon.first_element_child()));
}

fn move_tooltip(ring: &Ring, message_id: u32) {
    let stage = ring.element().parent_element();
    let tooltip = stage.and_then(|stage| stage.query_selector(".tip").ok()?);
    if let Some(tooltip) = tooltip
        && let Some(message) = ring.message(message_id)
    {
        position_popup(tooltip.unchecked_ref(), (message.x, message.y, TOOLTIP_GAP_PX));
    }
}

/// Renders the tooltip that describes the hovered message and its arrival.
fn message_tooltip(hovered_message: Option<u32>, run: &RunHandle, ring: &Ring, lang: Lang) -> Html {
    let description = hovered_message.and_then(|id| run.with_player(|player| flight::details(player, id, lang)));
    let message = hovered_message.and_then(|id| ring.message(id));
    let (Some(description), Some(message)) = (description, message) else {
        return Html::default();
    };

    let children = html! { <><p>{ line(&description.description) }</p><p>{ description.arrival }</p></> };
    html! { <Tooltip anchor={(message.x, message.y, TOOLTIP_GAP_PX)}>{ children }</Tooltip> }
}
