//! The Code tab, which follows the decisions of one monitor.

use monscope_core::mon::{Branch, MonId};
use monscope_core::scenario::links::page_options::Panel;
use monscope_core::sim::{Event, EventId};
use yew::prelude::*;

use super::PanelEntry;
use super::event_details::breakpoint_button;
use super::inspect::inspected_monitor;
use crate::code::{DecisionButtons, DecisionView};
use crate::phrase;
use crate::state::{CODE_TAB, Change, Dialog, Followed, PageHandle, RunHandle, UpdateRate, use_page, use_run_at};
use crate::widgets::select;

pub(super) const PANEL: PanelEntry =
    PanelEntry { id: CODE_TAB, title: phrase::CodeTitle, shortcut_key: "2", view: |_| html! { <CodeView /> } };

/// Returns what the tab follows. Until the reader chooses, that is the event or the monitor in the URL.
fn followed(page: &PageHandle) -> Followed {
    let monitor_count = page.run.with_player(|player| player.world().monitors().len());
    if let Some(chosen) = page.followed
        && chosen.mon.index() < monitor_count
    {
        return chosen;
    }
    if let Some(event) = page.selected_event
        && let Some(followed) = Followed::event(&page.run, event)
    {
        return followed;
    }
    Followed::monitor(inspected_monitor(page))
}

/// The part of the run that the tab depends on.
#[derive(Clone, Copy, PartialEq)]
struct CodeState {
    mon: MonId,
    /// The selected decision, or else the monitor's latest one.
    event: Option<EventId>,
    is_up: bool,
    is_seeking: bool,
}

impl CodeState {
    fn new(page: &PageHandle, run: &RunHandle) -> Self {
        let followed = followed(page);
        let mon = followed.mon;
        Self {
            mon,
            event: followed.decision(run).or_else(|| run.with_player(|player| player.latest_decision(mon))),
            is_up: run.with_player(|player| player.world().process(mon).up),
            is_seeking: run.seek_progress().is_some(),
        }
    }
}

/// Makes the shown monitor the selected one, once the run has reached its position.
#[hook]
fn use_confirm_followed(page: &PageHandle, shown_mon: MonId, is_seeking: bool) {
    let page = page.clone();
    use_effect_with((shown_mon, page.followed.is_some(), is_seeking), move |_| {
        if !is_seeking {
            page.dispatch(Change::ConfirmFollowed(followed(&page)));
        }
    });
}

#[component]
fn CodeView() -> Html {
    let page = &use_page();
    let run = &page.run;
    let CodeState { mon, event, is_up, is_seeking } = use_run_at(UpdateRate::Text, run, {
        let page = page.clone();
        move |run| CodeState::new(&page, run)
    });
    use_confirm_followed(page, mon, is_seeking);

    let lang = page.lang;
    let decision = run.with_player(|player| player.known_event(event?).copied());
    let can_practice = run.with_player(|player| player.scenario().rules_off.is_empty());

    let on_select = page.callback(|page, index| page.dispatch(Change::Select(Some(MonId(index as u8)))));
    let on_step = {
        let page = page.clone();
        move |decision: Event| {
            page.run.go_to_decision(&decision);
            page.dispatch(Change::SelectEvent(None));
            page.select_decision(decision.id);
            // In this tab, no decision is out of range.
            true
        }
    };
    let on_explain = page.callback(move |page, _: MouseEvent| {
        page.run.set_playing(false);
        page.dispatch(Change::SelectEvent(event));
        page.dispatch(Change::ExpandWhy);
    });
    let on_practice = page.on_single_click(move |page| page.start_practice(Some(mon), page.run.now()));
    let on_story = page.callback(|page, story| page.open_built_in(story));

    html! {
        <div class="panel">
            <div class="code-tools">
                { select("line", lang.text(phrase::CodeMonitor), page.full_names(), mon.index(), on_select) }
                <DecisionButtons run={run.clone()} {mon} {event} {lang} {on_step} />
                if can_practice {
                    <button type="button" class="line start-practice" onclick={on_practice}>
                        { lang.text(phrase::PracticeTitle) }
                    </button>
                }
            </div>
            if !is_up { <p class="dim">{ phrase::CodeDown.with("mon", page.full_name(mon)).text(lang) }</p> }
            <DecisionView run={run.clone()} {mon} {event} {lang} {on_story} />
            if let Some(decision) = decision {
                <p class="code-links">
                    if page.parts.has(Panel::Why) {
                        <button type="button" class="text-button" onclick={on_explain}>
                            { lang.text(phrase::WhyExplain) }
                        </button>
                    }
                    { breakpoint_button(page, event, "text-button") }
                    { decision.branch().map(|branch| reference_link(page, branch)) }
                </p>
            }
        </div>
    }
}

fn reference_link(page: &PageHandle, branch: Branch) -> Html {
    let onclick = page.on_click(Change::Dialog(Dialog::Reference(branch)));
    html! { <button type="button" class="text-button" {onclick}>{ page.lang.text(phrase::WhyReference) }</button> }
}
