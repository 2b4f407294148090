//! The panels beside the stage, or under it. Where there is much room the first stands beside the others.
//!
//! A panel is a file with its entry; [`PANELS`] lists them. Tabs, keys, help and the address take it from there.

mod inspect;
mod log;
pub mod recorded_log;
pub mod reference;
pub mod settings;

pub mod what_if;
pub mod why;

use monscope_core::scenario::links::page_options::{PANELS as IN_ADDRESS, Panel};
use monscope_core::view::wording::Phrase;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::browser::{SizeWatch, on_scroll, use_element};
use super::state::{Change, PageHandle, use_page};
use super::widgets::along;

/// From this width on, in pixels, two panels stand side by side (the style sheet says the same).
const WIDE: i32 = 1600;
/// Up to this width the panels stand under the stage (the style sheet says the same).
const NARROW: i32 = 959;

pub struct PanelEntry {
    /// Its name in the document and, if the address knows it, in `panel=` and `show=`.
    pub id: &'static str,
    pub title: Phrase,
    pub key: &'static str,
    pub view: fn(&PageHandle) -> Html,
}

pub const PANELS: [&PanelEntry; 4] = [&why::PANEL, &inspect::PANEL, &log::PANEL, &what_if::PANEL];

/// Under the stage the tools are a panel, too. They stand beside it, and come forward.
const TOOLS: &str = "tools";

/// The panel as the address names it.
pub fn in_address(id: &str) -> Option<Panel> {
    let found = IN_ADDRESS.iter().find(|(name, _)| *name == id);
    found.map(|(_, panel)| *panel)
}

/// The panels that are there.
pub fn there(page: &PageHandle) -> impl Iterator<Item = &'static PanelEntry> {
    PANELS.into_iter().filter(|panel| in_address(panel.id).map_or(page.parts.all(), |part| page.parts.has(part)))
}

#[derive(PartialEq, Properties)]
pub struct PanelsProps {
    /// Counts the times that something new is to be seen.
    pub shown: u32,
}

#[derive(Clone, Copy, Default, PartialEq)]
enum Room {
    Narrow,
    #[default]
    Usual,
    Wide,
}

#[component]
pub fn Panels(_props: &PanelsProps) -> Html {
    let page = &use_page();
    let node = use_node_ref();
    let room = use_room(&node);
    use_reads(&node, page);
    let mut panels: Vec<&PanelEntry> = there(page).collect();
    let Some(first) = panels.first().copied() else {
        return Html::default();
    };
    let open = panels.iter().find(|panel| panel.id == page.tab).copied();
    if room == Room::Wide && panels.len() > 1 && first.id == why::PANEL.id {
        panels.remove(0);
        let beside = open.filter(|open| open.id != first.id);
        let log = panels.iter().find(|panel| panel.id == log::PANEL.id);
        let beside = beside.or(log.copied()).unwrap_or(panels[0]);
        return html! {
            <aside ref={node} class="two">
                <div class="side">{ side(page, &[first], Some(first), false) }</div>
                <div class="side">{ side(page, &panels, Some(beside), false) }</div>
            </aside>
        };
    }
    let has_tools = room == Room::Narrow && page.parts.all();
    let open = open.or((!has_tools || page.tab != TOOLS).then_some(first));
    html! { <aside ref={node}>{ side(page, &panels, open, has_tools) }</aside> }
}

/// Is it the tools that stand under the stage?
pub fn shows_tools(page: &PageHandle) -> bool {
    page.tab == TOOLS
}

/// Watches the width of the page.
#[hook]
fn use_room(node: &NodeRef) -> Room {
    let room = use_state(Room::default);
    let setter = room.setter();
    use_element(node, (), move |aside: Element| {
        let page = aside.closest(".monscope").ok()??;
        let measured = page.clone();
        SizeWatch::new(&page, move || {
            setter.set(match measured.client_width() {
                ..=NARROW => Room::Narrow,
                WIDE.. => Room::Wide,
                _ => Room::Usual,
            });
        })
    });
    *room
}

/// Notes whether somebody reads on in a panel.
#[hook]
fn use_reads(node: &NodeRef, page: &PageHandle) {
    let known = use_mut_ref(|| false);
    *known.borrow_mut() = page.reads;
    let dispatch = page.ui.dispatcher();
    use_element(node, (), move |aside: Element| {
        on_scroll(&aside, move |panel| {
            let reads = reads(panel, *known.borrow());
            if known.replace(reads) != reads {
                dispatch.dispatch(Change::Reads(reads));
            }
        })
    });
}

/// Is somebody reading on? The panel grows when the stage makes way, and must have something left to scroll then.
fn reads(panel: &Element, before: bool) -> bool {
    const GROWS: i32 = 280;
    let hidden = panel.scroll_height() - panel.client_height();
    if before { panel.scroll_top() > 0 } else { panel.scroll_top() > 16 && hidden > GROWS }
}

/// The tabs, with Why the way to the events beside this one, and the panel that is open; `None`: it is the tools.
fn side(page: &PageHandle, panels: &[&PanelEntry], open: Option<&PanelEntry>, has_tools: bool) -> Html {
    let open_id = open.map_or(TOOLS, |panel| panel.id);
    let tab = |id: &'static str, title: Phrase, key: Option<&'static str>| {
        let on = id == open_id;
        html! {
            <button type="button" role="tab" id={["tab-", id].concat()} aria-controls={["panel-", id].concat()}
                class={on.then_some("on")} aria-selected={on.to_string()} aria-keyshortcuts={key}
                tabindex={if on { "0" } else { "-1" }} onclick={page.press(Change::Tab(id))}>
                { page.lang.say(title) }</button>
        }
    };
    // Arrow keys go from tab to tab and open it.
    let on_key = |event: KeyboardEvent| {
        if let Some(to) = along(&event).and_then(|to| to.dyn_into::<HtmlElement>().ok()) {
            to.click();
            // A button on the page can take the focus.
            let _ = to.focus();
        }
    };
    html! {
        <>
            <div class="tabs" part="tabs">
                <div role="tablist" aria-label={page.lang.say(Phrase::TabsLabel)} onkeydown={Callback::from(on_key)}>
                    { for panels.iter().map(|panel| tab(panel.id, panel.title, Some(panel.key))) }
                    if has_tools { { tab(TOOLS, Phrase::ToolsTitle, None) } }
                </div>
                if open_id == why::PANEL.id { { why::beside_buttons(page) } }
            </div>
            if let Some(panel) = open {
                <div class="body" part="panel" role="tabpanel" id={["panel-", panel.id].concat()}
                    aria-labelledby={["tab-", panel.id].concat()}>{ (panel.view)(page) }</div>
            }
        </>
    }
}
