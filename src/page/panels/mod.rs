//! The tabbed panels beside or below the stage.
//!
//! Each panel's module defines a [`PanelEntry`]. Tabs, shortcuts, help and URLs are all derived from [`PANELS`].

mod ceph_output;
mod code;
pub(crate) mod conclusion;
mod editor;
mod event_details;
mod inspect;
mod log;
pub(crate) mod recorded_log;
pub(crate) mod reference;
mod scores;
mod sequence;
pub(crate) mod settings;
pub(crate) mod votes;
pub(crate) mod why;

use monscope_core::scenario::links::page_options::Panel;
use monscope_core::text::Phrase;
use yew::prelude::*;

use super::browser::icon;
use super::state::{Change, PageHandle, use_page, use_run};
use super::widgets::{icon_button, on_tab_list_key};
use crate::phrase;

pub(crate) struct PanelEntry {
    /// Identifies the panel in the DOM and, where supported, in the `panel` and `show` URL parameters.
    pub id: &'static str,
    pub title: Phrase,
    pub shortcut_key: &'static str,
    pub view: fn(&PageHandle) -> Html,
}

pub(crate) const PANELS: [&PanelEntry; 6] =
    [&why::PANEL, &code::PANEL, &sequence::PANEL, &editor::PANEL, &inspect::PANEL, &log::PANEL];

/// Returns the panels that the page currently offers.
pub(crate) fn available_panels(page: &PageHandle) -> impl Iterator<Item = &'static PanelEntry> {
    PANELS.into_iter().filter(|panel| is_available(page, panel))
}

fn is_available(page: &PageHandle, panel: &PanelEntry) -> bool {
    if panel.id == editor::PANEL.id && page.run.story().is_shown() {
        return false;
    }
    let Some(part) = Panel::from_name(panel.id) else { return false };

    // Why links to the code, even where `show` does not list it.
    let is_linked = part == Panel::Code && page.tab == code::PANEL.id && page.parts.has(Panel::Why);
    page.parts.has(part) || is_linked
}

#[derive(PartialEq, Properties)]
pub(crate) struct PanelsProps {
    /// Whether a story is shown, which collapses the panel until the user opens a tab.
    pub in_story: bool,
}

#[component]
pub(crate) fn Panels(&PanelsProps { in_story }: &PanelsProps) -> Html {
    let page = &use_page();
    use_run(&page.run, |run| run.revision().redraws);

    let panels: Vec<&PanelEntry> = available_panels(page).collect();
    let Some(open_panel) = panels.iter().find(|panel| panel.id == page.tab).or(panels.first()) else {
        return Html::default();
    };
    let is_collapsible = in_story && (page.run.story().is_followed() || page.run.story().is_task_open());
    let is_closed = is_collapsible && !is_expanded(page);
    let has_collapse_button =
        is_collapsible && !is_closed && (page.parts.has(Panel::Why) || page.tab == code::PANEL.id);

    let render_tab = |panel: &PanelEntry| {
        let PanelEntry { id, title, shortcut_key, .. } = *panel;
        let is_selected = id == open_panel.id;
        html! {
            <button type="button" role="tab" id={["tab-", id].concat()} aria-controls={["panel-", id].concat()}
                class={is_selected.then_some("on")} aria-selected={is_selected.to_string()}
                aria-keyshortcuts={shortcut_key} aria-expanded={is_closed.then_some("false")}
                tabindex={if is_selected { "0" } else { "-1" }} onclick={page.on_click(Change::Tab(id))}>
                { page.lang.text(title) }</button>
        }
    };

    html! {
        <aside>
            if why::has_conclusion_row(page) {
                <why::ConclusionRow />
            }
            <div class={classes!("tabs", is_closed.then_some("closed"))} part="tabs">
                <div role="tablist" aria-label={page.lang.text(phrase::TabsLabel)}
                    onkeydown={Callback::from(on_tab_list_key)}>
                    { for panels.iter().copied().map(render_tab) }
                </div>
                if has_collapse_button {
                    <span class="fold">
                        { icon_button(icon::CROSS, page.lang.text(phrase::PanelCollapse),
                            page.on_click(Change::CollapseWhy)) }
                    </span>
                }
            </div>
            <div class="body" part="panel" role="tabpanel" id={["panel-", open_panel.id].concat()}
                aria-labelledby={["tab-", open_panel.id].concat()} hidden={is_closed}>
                if open_panel.id != editor::PANEL.id {
                    { inspected_run_selector(page, in_story) }
                }
                if !is_closed {
                    // The key recreates the panel when the inspected run changes, which clears its cached results.
                    <key={u32::from(page.run.is_second())}>{ (open_panel.view)(page) }</>
                }
            </div>
        </aside>
    }
}

/// Whether the panel beside a story is open. Otherwise only its tabs are shown.
pub(crate) fn is_expanded(page: &PageHandle) -> bool {
    available_panels(page).any(|panel| panel.id == page.tab)
        || page.selected_event.is_some()
        || !page.parts.has(Panel::Why)
}

/// Whether the open panel needs most of a phone's screen.
pub(crate) fn shows_tall_panel(page: &PageHandle) -> bool {
    [sequence::PANEL.id, code::PANEL.id].contains(&page.tab)
}

/// Renders a selector for which of two compared runs the panel describes. Beside a story or a recording, renders only
/// the run's name.
pub(crate) fn inspected_run_selector(page: &PageHandle, in_story: bool) -> Html {
    let Some(second_page) = page.for_second_run() else {
        return Html::default();
    };
    if in_story || second_page.run.is_recorded() {
        let text = phrase::CompareInspectedIs.with("run", page.run_label().unwrap_or_default()).text(page.lang);
        return html! { <p class="inspected-run">{ text }</p> };
    }

    let render_button = |target: PageHandle| {
        let is_selected = target.run == page.run;
        html! {
            <button type="button" class={is_selected.then_some("on")} aria-pressed={is_selected.to_string()}
                onclick={page.on_click(Change::InspectSecond(target.run.is_second()))}>{ target.run_label() }</button>
        }
    };
    html! {
        <p class="inspected-run">
            <span class="choice" role="group" aria-label={page.lang.text(phrase::CompareInspected)}>
                { render_button(PageHandle::new(&page.run.first(), &page.ui)) }{ render_button(second_page) }
            </span>
        </p>
    }
}
