//! The cluster view: the ring of monitors, links and messages, with its tooltips and input handling.

pub mod announcements;
pub mod canvas;
pub mod comparison;
pub mod drawn;
pub mod legend;
mod partition;
pub mod pointer;
pub mod prose;
pub mod ring;
pub mod svg;
pub mod verdict;

use monscope_core::mon::MonId;
use monscope_core::view::inspect::flight;
use monscope_core::view::wording::Lang;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::state::{Change, Menu, Pace, PageHandle, RunHandle, Tool, UiHandle, use_page, use_run};
use super::widgets::{Tip, place};
use partition::PartitionButtons;
use pointer::{Press, use_press};
use ring::{Marked, Ring};
use svg::line;

/// The maximum distance from a message at which the mouse hovers over it.
const REACH: f32 = 12.0;

#[derive(PartialEq, Properties)]
pub struct StageProps {
    pub ring: Ring,
    pub on_monitor: Callback<MonId>,
    pub on_link: Callback<(MonId, MonId, f32, f32)>,
}

#[component]
pub fn Stage(props: &StageProps) -> Html {
    let page = &use_page();
    use_run(&page.run, |run| run.revision().redraws);
    let PageHandle { run, ui } = page;
    let ring = &props.ring;
    let hover = use_state(|| None::<u32>);
    {
        let (ring, lang) = (ring.clone(), ui.lang);
        let marked = Marked { selected: ui.selected, told: prose::told(run), picked: ui.picked.clone() };
        use_effect(move || ring.mark(marked, lang));
    }
    {
        let ring = ring.clone();
        use_effect_with((ui.theme, ui.colours), move |_| ring.read_theme());
    }
    {
        // Keep the tooltip beside the moving message.
        let (run, ring) = (run.clone(), ring.clone());
        use_effect_with(*hover, move |hover| {
            let subscription = hover.map(|id| run.subscribe(Pace::Frame, move || go_along(&ring, id)));
            move || drop(subscription)
        });
    }
    let hovering = {
        let (hover, ring) = (hover.clone(), ring.clone());
        Callback::from(move |event: MouseEvent| {
            let at = place_in_stage(&event);
            let hit = at.and_then(|(x, y)| Some(ring.hit(x, y, REACH)?.id));
            if *hover != hit {
                hover.set(hit);
            }
        })
    };
    let leaving = {
        let hover = hover.clone();
        Callback::from(move |_: MouseEvent| hover.set(None))
    };
    let press = use_press(run, ring, ui);
    let armed = match ui.tool {
        Tool::Select => hover.map(|_| "hit"),
        Tool::Partition => Some("armed draws"),
        _ => Some("armed"),
    };
    let label = page.run_label();
    let on_down = press.on(Press::down);
    let onpointerdown = page.on(move |page, event: PointerEvent| {
        page.dispatch(Change::InspectSecond(page.run.is_second()));
        on_down.emit(event);
    });
    html! {
        <div class={classes!("ring", run.is_second().then_some("second"), armed)}
            role={label.as_ref().map(|_| "group")} aria-label={label} onmousemove={hovering} onmouseleave={leaving}
            {onpointerdown} onpointermove={press.on(Press::moves)}
            onpointerup={press.on(Press::up)} onpointercancel={press.on(Press::cancel)}
            onclick={on_click(props, run, ui, &press, false)} oncontextmenu={on_click(props, run, ui, &press, true)}
            onkeydown={on_key(&props.on_monitor)} onfocusin={on_focus(run, ui)}>
            { Html::VRef(ring.element().clone().into()) }
            <PartitionButtons ring={ring.clone()} />
            { press.line() }
            { tip(hover.filter(|_| ui.menu.is_none()), run, ring, ui.lang) }
        </div>
    }
}

/// Returns the handler for a click or, with `is_context_menu`, a right click on a message, monitor or link.
fn on_click(props: &StageProps, run: &RunHandle, ui: &UiHandle, press: &Press, opens: bool) -> Callback<MouseEvent> {
    let (run, ui, press) = (run.clone(), ui.clone(), press.clone());
    let (on_monitor, on_link) = (props.on_monitor.clone(), props.on_link.clone());
    Callback::from(move |event: MouseEvent| {
        if press.takes_click() {
            return event.prevent_default();
        }
        let Some(target) = event.target_dyn_into::<Element>() else {
            return;
        };
        if run.is_recorded() {
            monitor_at(&target).filter(|_| !opens).into_iter().for_each(|mon| on_monitor.emit(mon));
        } else if let Some(mon) = monitor_at(&target) {
            if opens {
                event.prevent_default();
                ui.dispatch(Change::Open(Menu::Monitor(mon)));
            } else {
                on_monitor.emit(mon);
            }
        } else if let (Some((a, b)), Some((x, y))) = (link_at(&target), place_in_stage(&event)) {
            event.prevent_default();
            on_link.emit((a, b, x, y));
        }
    })
}

fn place_in_stage(event: &MouseEvent) -> Option<(f32, f32)> {
    let stage = event.target_dyn_into::<Element>()?.closest(".ring").ok()??;
    let bounds = stage.get_bounding_client_rect();
    Some(((f64::from(event.client_x()) - bounds.left()) as f32, (f64::from(event.client_y()) - bounds.top()) as f32))
}

pub fn monitor_at(target: &Element) -> Option<MonId> {
    let monitor = target.closest("[data-mon]").ok()??;
    monitor.get_attribute("data-mon")?.parse().ok().map(MonId)
}

fn link_at(target: &Element) -> Option<(MonId, MonId)> {
    let link = target.closest("[data-link]").ok()??;
    let ends = link.get_attribute("data-link")?;
    let (a, b) = ends.split_once(' ')?;
    Some((MonId(a.parse().ok()?), MonId(b.parse().ok()?)))
}

fn on_key(on_monitor: &Callback<MonId>) -> Callback<KeyboardEvent> {
    let on_monitor = on_monitor.clone();
    Callback::from(move |event: KeyboardEvent| {
        let target = event.target_dyn_into::<Element>();
        let Some(mon) = target.as_ref().and_then(monitor_at) else {
            return;
        };
        match event.key().as_str() {
            "Enter" | " " => {
                event.prevent_default();
                event.stop_propagation();
                on_monitor.emit(mon);
            }
            "ArrowRight" | "ArrowDown" => go_round(&event, true),
            "ArrowLeft" | "ArrowUp" => go_round(&event, false),
            _ => {}
        }
    })
}

fn on_focus(run: &RunHandle, ui: &UiHandle) -> Callback<FocusEvent> {
    let (run, ui) = (run.clone(), ui.clone());
    Callback::from(move |event: FocusEvent| {
        let target = event.target_dyn_into::<Element>();
        ui.dispatch(Change::InspectSecond(run.is_second()));
        // In a recording a press toggles the selection, so the focus that comes with it must not.
        if let Some(mon) = target.as_ref().and_then(monitor_at).filter(|_| !run.is_recorded()) {
            ui.dispatch(Change::Select(Some(mon)));
        }
    })
}

fn go_round(event: &KeyboardEvent, clockwise: bool) {
    event.prevent_default();
    event.stop_propagation();
    let Some(here) = event.target_dyn_into::<Element>() else {
        return;
    };
    let Some(here) = here.closest(".mon").ok().flatten() else {
        return;
    };
    let ring = here.parent_element();
    let next = if clockwise {
        here.next_element_sibling().or_else(|| ring?.first_element_child())
    } else {
        here.previous_element_sibling().or_else(|| ring?.last_element_child())
    };
    let next = next.and_then(|mon| mon.first_element_child());
    if let Some(next) = next {
        // SVG elements have the same `focus` method as HTML elements.
        let _ = next.unchecked_into::<HtmlElement>().focus();
    }
}

fn go_along(ring: &Ring, id: u32) {
    let stage = ring.element().parent_element();
    let tip = stage.and_then(|stage| stage.query_selector(".tip").ok()?);
    if let Some((tip, mark)) = tip.zip(ring.message(id)) {
        place(tip.unchecked_ref(), (mark.x, mark.y, REACH + 4.0));
    }
}

/// Renders the tooltip that describes the hovered message and its arrival.
fn tip(hover: Option<u32>, run: &RunHandle, ring: &Ring, lang: Lang) -> Html {
    let told = hover.and_then(|id| run.with_player(|player| flight::told(player, id, lang)));
    let mark = hover.and_then(|id| ring.message(id));
    let (Some(told), Some(mark)) = (told, mark) else {
        return Html::default();
    };
    let children = html! { <><p>{ line(&told.what) }</p><p>{ told.lands }</p></> };
    html! { <Tip at={(mark.x, mark.y, REACH + 4.0)}>{ children }</Tip> }
}
