//! The Code tab, which follows the decisions of one monitor.

use monscope_core::internal::Listings;
use monscope_core::mon::{Branch, MonId};
use monscope_core::scenario::links::page_options::Panel;
use monscope_core::sim::{Event, EventId};
use monscope_core::text::Phrase;
use yew::prelude::*;

use super::PanelEntry;
use super::event_details::breakpoint_button;
use super::inspect::inspected_monitor;
use crate::page::code::{DecisionButtons, DecisionView};
use crate::page::state::{CODE_TAB, Change, Dialog, PageHandle, UpdateRate, use_page, use_run_at};
use crate::page::widgets::select;

pub const PANEL: PanelEntry =
    PanelEntry { id: CODE_TAB, title: Phrase::CodeTitle, shortcut_key: "2", view: |_| html! { <CodeView /> } };

/// Returns the monitor to follow and its decision. A selected decision lasts until the clock moves.
fn current_decision(page: &PageHandle) -> (MonId, Option<EventId>) {
    page.run.with_player(|player| {
        let followed = page.followed.filter(|followed| followed.mon.index() < player.world().monitors().len());
        let mon = followed.map_or_else(|| inspected_monitor(page), |followed| followed.mon);
        (mon, followed.and_then(|followed| followed.decision(&page.run)).or_else(|| player.latest_decision(mon)))
    })
}

#[component]
fn CodeView() -> Html {
    let page = &use_page();
    let (run, lang) = (&page.run, page.lang);
    let (mon, event, is_up) = use_run_at(UpdateRate::Text, run, {
        let page = page.clone();
        move |run| {
            let (mon, event) = current_decision(&page);
            (mon, event, run.with_player(|player| player.world().process(mon).up))
        }
    });
    use_effect_with((mon, page.followed.is_some()), {
        let page = page.clone();
        move |_| page.dispatch(Change::ConfirmFollowed(mon))
    });
    let on_select = page.callback(|page, index| page.dispatch(Change::Select(Some(MonId(index as u8)))));
    let on_step = {
        let page = page.clone();
        move |decision: Event| {
            page.run.go_to_decision(&decision);
            page.dispatch(Change::SelectEvent(None));
            page.select_decision(decision.id);
            true
        }
    };
    let on_explain = page.callback(move |page, _: MouseEvent| {
        page.run.set_playing(false);
        page.dispatch(Change::SelectEvent(event));
        page.dispatch(Change::ExpandWhy);
    });
    let decision = run.with_player(|player| player.known_event(event?).copied());
    html! {
        <div class="panel">
            <div class="code-tools">
                { select("line", lang.say(Phrase::CodeMonitor), page.full_names(), mon.index(), on_select) }
                <DecisionButtons run={run.clone()} {mon} {event} {lang} {on_step} />
            </div>
            if !is_up { <p class="dim">{ Phrase::CodeDown.with("mon", page.full_name(mon)).text(lang) }</p> }
            <DecisionView run={run.clone()} {mon} {event} {lang} listings={Listings::embedded()} />
            if let Some(decision) = decision {
                <p class="code-links">
                    if page.parts.has(Panel::Why) {
                        <button type="button" class="text-button" onclick={on_explain}>{ lang.say(Phrase::WhyExplain) }</button>
                    }
                    { breakpoint_button(page, event, "text-button") }
                    { for decision.branches().map(|branch| reference_link(page, branch)) }
                </p>
            }
        </div>
    }
}

fn reference_link(page: &PageHandle, branch: Branch) -> Html {
    let description = Phrase::WhyReference.with("id", branch.id()).text(page.lang);
    html! {
        <button type="button" class="text-button" title={description.clone()} aria-label={description}
            onclick={page.on_click(Change::Dialog(Dialog::Reference(branch)))}>{ branch.id() }</button>
    }
}
