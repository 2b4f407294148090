//! The form for setting breakpoints and the loop range.

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::text::{Lang, Phrase};
use monscope_view::session::Command;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::browser::icon;
use crate::phrase;
use crate::state::{Change, PageHandle, RunHandle};
use crate::widgets::icon_button;

/// The label and condition of each common breakpoint.
const PRESETS: [(Phrase, &str); 3] = [
    (phrase::StopElected, "never leader none"),
    (phrase::StopLost, "never leaders >= 1"),
    (phrase::StopTwo, "leaders >= 2"),
];

/// The prefix of the breakpoint condition that matches any decision by one monitor. The monitor's initial rank follows,
/// as in `branch any mon 2`.
const ANY_BRANCH_PREFIX: &str = "branch any mon ";

const EXAMPLE_CONDITIONS: [&str; 6] = [
    "branch PROPOSE-5a mon 2",
    "leader none",
    "two_leaders",
    "unwritable >= 10s",
    "victories >= 3",
    "never violation none",
];

/// Renders the button that shows or hides the breakpoint form.
pub(crate) fn toggle_button(page: &PageHandle) -> Html {
    let count = page.run.with_player(|player| player.breakpoints().len());
    html! {
        <button type="button" class={classes!("chip", (count > 0).then_some("act"))}
            aria-expanded={page.shows_breakpoints.to_string()}
            onclick={page.on_click(Change::ShowBreakpoints(!page.shows_breakpoints))}>
            { page.lang.text(phrase::StopWhen) }
            if count > 0 { <b>{ count }</b> }
        </button>
    }
}

/// Returns the label of a preset breakpoint, or else the condition as it was typed.
pub(crate) fn breakpoint_label(run: &RunHandle, lang: Lang, condition: &str) -> String {
    if let Some((phrase, _)) = PRESETS.iter().find(|(_, preset)| *preset == condition) {
        return lang.owned(*phrase);
    }

    let mon_name = run.with_player(|player| watched_monitor_name(player, condition));
    match mon_name {
        Some(mon_name) => phrase::StopDecides.with("mon", &mon_name).text(lang),
        None => condition.to_owned(),
    }
}

/// If `condition` matches any decision by one monitor, returns that monitor's name.
fn watched_monitor_name(player: &Player, condition: &str) -> Option<String> {
    let rank = condition.strip_prefix(ANY_BRANCH_PREFIX)?;
    let mut monitors = player.world().monitors().iter();
    let monitor = monitors.find(|monitor| player.starting_rank(monitor.id).to_string() == rank)?;
    Some(player.scenario().monitors.get(monitor.id.index())?.name.clone())
}

/// Returns the conditions of the preset breakpoints, including one for the selected monitor.
fn preset_conditions(page: &PageHandle) -> Vec<String> {
    let selected_mon = page.selected_monitor().unwrap_or_default();
    let rank = page.run.with_player(|player| player.starting_rank(selected_mon));
    let conditions = PRESETS.iter().map(|(_, condition)| (*condition).to_owned());
    conditions.chain([format!("{ANY_BRANCH_PREFIX}{rank}")]).collect()
}

/// Renders a toggle button for each preset breakpoint.
fn preset_buttons(page: &PageHandle, presets: &[String]) -> Html {
    let render_button = |condition: &String| {
        let condition = condition.clone();
        let index = page
            .run
            .with_player(|player| player.breakpoints().iter().position(|breakpoint| breakpoint.text == condition));
        let label = breakpoint_label(&page.run, page.lang, &condition);
        let onclick = page.callback(move |page, _: MouseEvent| match index {
            Some(index) => page.run.send(Command::RemoveBreakpoint(index)),
            None => {
                page.add_breakpoint(&condition);
            }
        });
        html! {
            <button type="button" class={classes!("chip", index.map(|_| "act"))}
                aria-pressed={index.is_some().to_string()} {onclick}>{ label }</button>
        }
    };
    html! {
        <span class="plain" role="group" aria-label={page.lang.text(phrase::StopWhen)}>
            { page.lang.text(phrase::StopWhen) }{ for presets.iter().map(render_button) }</span>
    }
}

/// Renders the breakpoint form.
pub(crate) fn view(page: &PageHandle) -> Html {
    let lang = page.lang;
    let presets = preset_conditions(page);
    let custom_items = custom_items(page, &presets);
    let onsubmit = page.callback(on_submit);
    let loop_bound_button = |label: Phrase, hint: Phrase, set_bound: fn(&RunHandle)| {
        html! {
            <button type="button" title={lang.text(hint)}
                onclick={page.callback(move |page, _| set_bound(&page.run))}>{ lang.text(label) }</button>
        }
    };

    html! {
        <form class="stops" {onsubmit}>
            { preset_buttons(page, &presets) }
            <input type="text" aria-label={lang.text(phrase::StopWhen)} list="stop-examples" size="26"
                placeholder={EXAMPLE_CONDITIONS[0]} />
            <datalist id="stop-examples">
                { for EXAMPLE_CONDITIONS.iter().map(|text| html! { <option value={*text} /> }) }
            </datalist>
            <button class="line">{ lang.text(phrase::StopAdd) }</button>
            <ul>{ custom_items }</ul>
            <span class="loop" role="group" aria-label={lang.text(phrase::TimeLoop)}>
                { lang.text(phrase::TimeLoop) }
                <span class="choice">
                    { loop_bound_button(phrase::TimeLoopFrom, phrase::TimeLoopBegins, set_loop_start) }
                    { loop_bound_button(phrase::TimeLoopTo, phrase::TimeLoopEnds, set_loop_end) }
                </span>
            </span>
        </form>
    }
}

/// Renders each breakpoint that is not one of the `presets`, with a button that removes it.
fn custom_items(page: &PageHandle, presets: &[String]) -> Html {
    let render_item = |index: usize, condition: &str| {
        let remove_label = [page.lang.text(phrase::StopRemove), " ", condition].concat();
        let on_remove = page.callback(move |page, _| page.run.send(Command::RemoveBreakpoint(index)));
        let label = breakpoint_label(&page.run, page.lang, condition);
        html! { <li class="chip"><code>{ label }</code>{ icon_button(icon::CROSS, &remove_label, on_remove) }</li> }
    };
    page.run.with_player(|player| {
        let breakpoints = player.breakpoints().iter().enumerate();
        breakpoints
            .filter(|(_, breakpoint)| !presets.contains(&breakpoint.text))
            .map(|(index, breakpoint)| render_item(index, &breakpoint.text))
            .collect()
    })
}

/// Adds the typed condition as a breakpoint, and clears the field if it is accepted.
fn on_submit(page: &PageHandle, event: SubmitEvent) {
    event.prevent_default();
    let Some(form) = event.target_dyn_into::<Element>() else { return };
    let Ok(Some(input)) = form.query_selector("input") else { return };

    // The cast is safe, because the selector matches only `input` elements.
    let input = input.unchecked_into::<HtmlInputElement>();
    let is_added = page.add_breakpoint(&input.value());
    if is_added {
        input.set_value("");
    }
}

/// Moves the start of the loop to the playhead. The end is kept if it is still valid.
fn set_loop_start(run: &RunHandle) {
    let now = run.now();
    let to = match run.loop_range() {
        Some((_, to)) if to > now => to,
        _ => run.with_source(|source| source.end()),
    };
    run.set_loop_range(Some((now, to)));
}

/// Moves the end of the loop to the playhead. The start is kept if it is still valid.
fn set_loop_end(run: &RunHandle) {
    let now = run.now();
    let from = match run.loop_range() {
        Some((from, _)) if from < now => from,
        _ => Time::ZERO,
    };
    run.set_loop_range(Some((from, now)));
}
