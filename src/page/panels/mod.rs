//! The tabbed panels beside or below the stage. A wide page shows Why next to a second panel.
//!
//! Each panel's module defines a [`PanelEntry`]. Tabs, shortcuts, help and URLs are all derived from [`PANELS`].

mod editor;
mod inspect;
mod log;
pub mod recorded_log;
pub mod reference;
mod sequence;
pub mod settings;

pub mod what_if;
pub mod why;

use monscope_core::scenario::links::page_options::{PANELS as IN_ADDRESS, Panel};
use monscope_core::view::wording::Phrase;
use web_sys::Element;
use yew::prelude::*;

use super::browser::{SizeWatch, icon, use_element};
use super::state::{Change, PageHandle, use_page, use_run};
use super::widgets::{icon_button, on_tab_key};

/// From this page width, two panels are shown side by side. Must match the style sheet.
const WIDE: i32 = 1600;
/// Up to this page width, the panels are below the stage. Must match the style sheet.
const NARROW: i32 = 959;

pub struct PanelEntry {
    /// Identifies the panel in the DOM and, where supported, in the `panel` and `show` URL parameters.
    pub id: &'static str,
    pub title: Phrase,
    pub key: &'static str,
    pub view: fn(&PageHandle) -> Html,
}

pub const PANELS: [&PanelEntry; 6] =
    [&why::PANEL, &sequence::PANEL, &editor::PANEL, &inspect::PANEL, &log::PANEL, &what_if::PANEL];

/// Returns the URL option for the panel with this id, if there is one.
pub fn in_address(id: &str) -> Option<Panel> {
    let found = IN_ADDRESS.iter().find(|(name, _)| *name == id);
    found.map(|(_, panel)| *panel)
}

/// Returns the panels that the page currently offers.
pub fn there(page: &PageHandle) -> impl Iterator<Item = &'static PanelEntry> {
    let panels = PANELS.into_iter().filter(|panel| panel.id != editor::PANEL.id || !page.run.story().is_shown());
    panels.filter(|panel| in_address(panel.id).map_or(page.parts.all(), |part| page.parts.has(part)))
}

#[derive(PartialEq, Properties)]
pub struct PanelsProps {
    /// Whether a story is shown, which hides all but the essential tabs.
    pub quiet: bool,
}

#[derive(Clone, Copy, Default, PartialEq)]
enum Room {
    Narrow,
    #[default]
    Usual,
    Wide,
}

#[component]
pub fn Panels(props: &PanelsProps) -> Html {
    let page = &use_page();
    use_run(&page.run, |run| run.revision().redraws);
    let node = use_node_ref();
    let room = use_room(&node);

    let hides_what_if =
        page.run.story().has_unanswered() || props.quiet && !page.all_tools && page.tab != what_if::PANEL.id;
    let mut panels: Vec<&PanelEntry> = there(page).filter(|it| it.id != what_if::PANEL.id || !hides_what_if).collect();
    let Some(first) = panels.first().copied() else {
        return Html::default();
    };
    let open = panels.iter().find(|panel| panel.id == page.tab).copied();
    if room == Room::Wide && !props.quiet && panels.len() > 1 && first.id == why::PANEL.id {
        panels.remove(0);
        let beside = open.filter(|open| open.id != first.id);
        let log = panels.iter().find(|panel| panel.id == log::PANEL.id);
        let beside = beside.or(log.copied()).unwrap_or(panels[0]);
        return html! {
            <aside ref={node} class="two">
                <div class="side">{ side(page, &[first], first, Style::default()) }</div>
                <div class="side">{ side(page, &panels, beside, Style::default()) }</div>
            </aside>
        };
    }
    // The full row of tabs leaves no room for buttons beside it.
    let style = Style { quiet: props.quiet, narrow: room == Room::Narrow || panels.len() == PANELS.len() };
    html! { <aside ref={node}>{ side(page, &panels, open.unwrap_or(first), style) }</aside> }
}

#[derive(Clone, Copy, Default)]
struct Style {
    quiet: bool,
    narrow: bool,
}

/// Whether the panel beside a story shows more than one sentence.
pub fn is_expanded(page: &PageHandle) -> bool {
    let is_other = there(page).any(|panel| panel.id == page.tab && panel.id != why::PANEL.id);
    is_other || page.explains || page.event.is_some() || !page.parts.has(Panel::Why)
}

pub fn shows_sequence(page: &PageHandle) -> bool {
    page.tab == sequence::PANEL.id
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

/// Renders a row of tabs and the open panel. Why also gets buttons for the previous and next event.
fn side(page: &PageHandle, panels: &[&PanelEntry], open: &PanelEntry, style: Style) -> Html {
    let is_summary = style.quiet && !is_expanded(page);
    let event_buttons = (open.id == why::PANEL.id && !is_summary).then(|| why::beside_buttons(page));
    let tab = |&&PanelEntry { id, title, key, .. }: &&PanelEntry| {
        let on = id == open.id;
        html! {
            <button type="button" role="tab" id={["tab-", id].concat()} aria-controls={["panel-", id].concat()}
                class={on.then_some("on")} aria-selected={on.to_string()} aria-keyshortcuts={key}
                tabindex={if on { "0" } else { "-1" }} onclick={page.press(Change::Tab(id))}>
                { page.lang.say(title) }</button>
        }
    };
    html! {
        <>
            <div class="tabs" part="tabs">
                <div role="tablist" aria-label={page.lang.say(Phrase::TabsLabel)}
                    onkeydown={Callback::from(on_tab_key)}>
                    { for panels.iter().map(tab) }
                </div>
                { event_buttons.clone().filter(|_| !style.narrow).unwrap_or_default() }
                if style.quiet && !is_summary && page.parts.has(Panel::Why) {
                    <span class="fold">
                        { icon_button(icon::CROSS, page.lang.say(Phrase::PanelCollapse), page.press(Change::Collapse)) }
                    </span>
                }
            </div>
            <div class="body" part="panel" role="tabpanel" id={["panel-", open.id].concat()}
                aria-labelledby={["tab-", open.id].concat()}>
                if open.id != editor::PANEL.id {
                    { inspected_run(page, style.quiet) }
                }
                { event_buttons.filter(|_| style.narrow).unwrap_or_default() }
                if is_summary {
                    <why::Summary key={u32::from(page.run.is_second())} />
                } else {
                    // Panels cache what they have computed for a run.
                    <key={u32::from(page.run.is_second())}>{ (open.view)(page) }</>
                }
            </div>
        </>
    }
}

/// Says which of two compared runs the panel describes. Beside a story, only a click on a run changes that.
fn inspected_run(page: &PageHandle, quiet: bool) -> Html {
    let Some(second) = page.second() else {
        return Html::default();
    };
    if quiet || second.run.is_recorded() {
        let text = Phrase::CompareInspectedIs.with("run", page.run_label().unwrap_or_default()).text(page.lang);
        return html! { <p class="inspected-run">{ text }</p> };
    }
    let button = |of: PageHandle| {
        let is_on = of.run == page.run;
        html! {
            <button type="button" class={is_on.then_some("on")} aria-pressed={is_on.to_string()}
                onclick={page.press(Change::InspectSecond(of.run.is_second()))}>{ of.run_label() }</button>
        }
    };
    html! {
        <p class="inspected-run">
            <span class="choice" role="group" aria-label={page.lang.say(Phrase::CompareInspected)}>
                { button(PageHandle::new(&page.run.first(), &page.ui)) }{ button(second) }
            </span>
        </p>
    }
}
