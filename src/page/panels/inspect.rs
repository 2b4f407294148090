//! The Inspect panel: a monitor's state compared with the actual cluster, or formatted as Ceph's status output.

use monscope_core::mon::{MonId, State};
use monscope_core::text::{Lang, Phrase, thousandths};
use monscope_view::panels::inspect::ceph_output::Command;
use monscope_view::panels::inspect::{
    Belief, Countdown, FieldRow, FieldSnapshot, Inspect, MessageRow, first, inspect, latest,
};
use monscope_view::stage::narration;
use yew::prelude::*;

use super::PanelEntry;
use super::ceph_output::ceph_output;
use super::event_details::explained_event;
use super::scores::heat_map;
use crate::phrase;
use crate::stage::prose::with_terms;
use crate::stage::svg;
use crate::state::{Change, PageHandle, use_page, use_run};
use crate::widgets::{select, toggle_group};

pub(super) const PANEL: PanelEntry =
    PanelEntry { id: "inspect", title: phrase::InspectTitle, shortcut_key: "5", view: |_| html! { <InspectView /> } };

const TIMER_BAR_WIDTH_PX: u32 = 132;

const MAX_LISTED_MESSAGES: usize = 12;

/// Maximum cluster size for which the heat map shows numeric scores.
pub(super) const MAX_LABELED_MONITORS: usize = 6;

/// Returns the selected monitor, or else a running one that is involved in the latest event.
pub(super) fn inspected_monitor(page: &PageHandle) -> MonId {
    let event = explained_event(page);
    page.run.with_player(|player| {
        if let Some(selected_mon) = page.selected_monitor() {
            return selected_mon;
        }
        match event.and_then(|event| player.known_event(event)?.mon) {
            Some(mon) if player.world().process(mon).up => mon,
            _ => first(player),
        }
    })
}

#[component]
fn InspectView() -> Html {
    let page = &use_page();
    use_run(&page.run, |run| run.revision().redraws);
    let lang = page.lang;
    // The Ceph command whose output is shown, or `None` for the field view.
    let selected_command = use_state(|| None::<Command>);
    let mon = inspected_monitor(page);
    let latest_event = page.run.with_player(|player| latest(player, mon));
    let previous_state = {
        let run = page.run.clone();
        use_memo((latest_event, page.run.revision().history), move |(latest_event, _)| {
            run.with_player(|player| FieldSnapshot::of(player, (*latest_event)?, lang))
        })
    };

    let view = page.run.with_player(|player| inspect(player, mon, (*previous_state).as_ref(), lang));
    let formats = [(false, lang.text(phrase::InspectFields)), (true, lang.text(phrase::InspectCeph))];

    let on_select_format = {
        let selected_command = selected_command.setter();
        Callback::from(move |shows_ceph_output: bool| {
            selected_command.set(shows_ceph_output.then_some(Command::MonStatus))
        })
    };
    let on_select_monitor = page.callback(|page, index| page.dispatch(Change::Select(Some(MonId(index as u8)))));

    html! {
        <div class="panel inspect">
            <div class="who">
                { monitor_icon(&view) }
                <div>
                    { select("name", lang.text(phrase::InspectMonitor), page.full_names(), mon.index(),
                        on_select_monitor) }
                    <p>{ svg::line(&view.summary) }</p>
                </div>
            </div>
            { toggle_group(&formats, selected_command.is_some(), &on_select_format) }
            if selected_command.is_some() {
                { ceph_output(page, mon, &view, &selected_command) }
            } else {
                { fields_view(page, &view) }
            }
        </div>
    }
}

/// Renders a small version of the monitor's symbol on the stage.
fn monitor_icon(view: &Inspect) -> Html {
    let state_class = narration::state_class(view.state);
    let remaining_permille = view.timers.iter().find_map(|timer| timer.remaining);
    html! {
        <svg class={classes!("mon", state_class)} width="56" height="56" viewBox="-28 -28 56 56"
            aria-hidden="true">
            <circle class="disc" r="19" />
            if let Some(remaining_permille) = remaining_permille {
                <circle class="round" r="26" pathLength="1000" transform="rotate(-90)"
                    stroke-dasharray={[remaining_permille.to_string().as_str(), " 1000"].concat()} />
            }
            <text class="rank" y="6" font-size="16">{ &view.rank }</text>
        </svg>
    }
}

fn fields_view(page: &PageHandle, view: &Inspect) -> Html {
    let lang = page.lang;
    // The scores come first if they determine the outcome of elections.
    let (scores_above, scores_below) = match &view.scores {
        Some(scores) if scores.decide => (heat_map(scores, lang), Html::default()),
        Some(scores) => (Html::default(), heat_map(scores, lang)),
        None => (Html::default(), Html::default()),
    };
    let is_up = view.state != State::Down;

    html! {
        <>
            { belief_table(page, view, lang) }
            if is_up { { scores_above } }
            { field_list(&view.disk, phrase::InspectDisk, phrase::InspectDiskNote, lang) }
            if is_up {
                { field_list(&view.memory, phrase::InspectMemory, phrase::InspectMemoryNote, lang) }
                { timer_list(&view.timers, lang) }
                { scores_below }
            }
            { message_list(page, view) }
        </>
    }
}

pub(super) fn section(lang: Lang, title: Phrase, note: &str, content: Html) -> Html {
    html! {
        <section class="sect">
            <h2>{ lang.text(title) }<span>{ note.to_owned() }</span></h2>
            { content }
        </section>
    }
}

/// Renders a table that compares the monitor's view of the cluster with the actual state.
fn belief_table(page: &PageHandle, view: &Inspect, lang: Lang) -> Html {
    if view.beliefs.is_empty() {
        return html! { <p class="say">{ phrase::InspectDown.with("mon", view.name.as_str()).text(lang) }</p> };
    }

    let belief_heading = phrase::InspectBelieves.with("mon", &view.name).text(lang);
    let truth_heading = phrase::InspectTruth.with("at", thousandths(page.run.now().as_micros())).text(lang);
    let render_row = |belief: &Belief| {
        html! {
            <tr>
                <th scope="row">{ with_terms(belief.label) }</th>
                <td>{ &belief.believed }</td>
                <td>{ svg::line(&belief.actual) }</td>
            </tr>
        }
    };

    html! {
        <table class="beliefs">
            <thead>
                <tr><td></td><th scope="col">{ belief_heading }</th><th scope="col">{ truth_heading }</th></tr>
            </thead>
            <tbody>{ for view.beliefs.iter().map(render_row) }</tbody>
        </table>
    }
}

fn field_list(fields: &[FieldRow], title: Phrase, note: Phrase, lang: Lang) -> Html {
    let render_row = |field: &FieldRow| {
        html! {
            <div class={field.changed.then_some("new")}>
                <dt>{ field.name }</dt>
                <dd>
                    if field.changed {
                        <i class="fresh" role="img" aria-label={lang.text(phrase::InspectChanged)}></i>
                    }
                    <span>{ &field.value }</span>
                    if !field.note.is_empty() {
                        <small>{ &field.note }</small>
                    }
                </dd>
            </div>
        }
    };

    let rows = html! { <dl class="known">{ for fields.iter().map(render_row) }</dl> };
    section(lang, title, lang.text(note), rows)
}

fn timer_list(timers: &[Countdown], lang: Lang) -> Html {
    let render_row = |timer: &Countdown| {
        let bar_width =
            timer.remaining.map_or(0, |remaining_permille| u32::from(remaining_permille) * TIMER_BAR_WIDTH_PX / 1_000);
        html! {
            <div>
                <dt>{ timer.name }</dt>
                <dd>
                    <svg class="bar-left" width={TIMER_BAR_WIDTH_PX.to_string()} height="4" aria-hidden="true">
                        <rect width={TIMER_BAR_WIDTH_PX.to_string()} height="4" />
                        <rect class="left" width={bar_width.to_string()} height="4" />
                    </svg>
                    if timer.remaining.is_some() {
                        <span>{ &timer.text }</span>
                    } else {
                        <small>{ &timer.text }</small>
                    }
                </dd>
            </div>
        }
    };

    let rows = html! { <dl class="known">{ for timers.iter().map(render_row) }</dl> };
    let note = lang.text(phrase::InspectTimersNote);
    section(lang, phrase::InspectTimers, note, rows)
}

fn message_list(page: &PageHandle, view: &Inspect) -> Html {
    let lang = page.lang;
    if view.messages.is_empty() {
        let placeholder = html! { <p class="dim">{ lang.text(phrase::InspectQuiet) }</p> };
        return section(lang, phrase::InspectWire, "", placeholder);
    }

    let render_row = |message: &MessageRow| {
        html! {
            <li>
                { svg::glyph(message.icon, "14") }
                <span>{ &message.text }</span>
                <span class="due">{ &message.due }</span>
            </li>
        }
    };

    let hidden_count = view.messages.len().saturating_sub(MAX_LISTED_MESSAGES);
    let rows = html! {
        <ul class="coming">
            { for view.messages.iter().take(MAX_LISTED_MESSAGES).map(render_row) }
            if hidden_count > 0 {
                <li><span></span><span class="dim">
                    { phrase::WhyMore.with("n", hidden_count as u64).text(lang) }
                </span></li>
            }
        </ul>
    };
    section(lang, phrase::InspectWire, &view.message_count, rows)
}
