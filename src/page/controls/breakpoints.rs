//! The form for setting breakpoints and the loop range.

use monscope_core::mon::Time;
use monscope_core::view::wording::{Lang, Phrase};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::page::browser::icon;
use crate::page::state::{Change, PageHandle, RunHandle};
use crate::page::widgets::icon_button;

/// The label and condition of each common breakpoint.
const PRESETS: [(Phrase, &str); 3] = [
    (Phrase::StopElected, "never leader none"),
    (Phrase::StopLost, "never leaders >= 1"),
    (Phrase::StopTwo, "leaders >= 2"),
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
pub fn toggle_button(page: &PageHandle) -> Html {
    let count = page.run.with_player(|player| player.stops().len());
    html! {
        <button type="button" class={classes!("chip", (count > 0).then_some("act"))}
            aria-expanded={page.shows_breakpoints.to_string()}
            onclick={page.on_click(Change::ShowBreakpoints(!page.shows_breakpoints))}>
            { page.lang.say(Phrase::StopWhen) }
            if count > 0 { <b>{ count }</b> }
        </button>
    }
}

/// Returns the label of a preset breakpoint, or else the condition as it was typed.
pub fn breakpoint_label(run: &RunHandle, lang: Lang, condition: &str) -> String {
    if let Some((phrase, _)) = PRESETS.iter().find(|(_, preset)| *preset == condition) {
        return lang.owned(*phrase);
    }
    let mon_name = run.with_player(|player| {
        let rank = condition.strip_prefix(ANY_BRANCH_PREFIX)?;
        let mut monitors = player.world().monitors().iter();
        let monitor = monitors.find(|monitor| player.starting_rank(monitor.id).to_string() == rank)?;
        Some(player.scenario().monitors.get(monitor.id.index())?.name.clone())
    });
    match mon_name {
        Some(mon_name) => Phrase::StopDecides.with("mon", &mon_name).text(lang),
        None => condition.to_owned(),
    }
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
        let index =
            page.run.with_player(|player| player.stops().iter().position(|breakpoint| breakpoint.words == condition));
        let label = breakpoint_label(&page.run, page.lang, &condition);
        let onclick = page.callback(move |page, _: MouseEvent| match index {
            Some(index) => page.run.remove_breakpoint(index),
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
        <span class="plain" role="group" aria-label={page.lang.say(Phrase::StopWhen)}>
            { page.lang.say(Phrase::StopWhen) }{ for presets.iter().map(render_button) }</span>
    }
}

/// Renders the breakpoint form.
pub fn view(page: &PageHandle) -> Html {
    let lang = page.lang;
    let onsubmit = page.callback(|page, event: SubmitEvent| {
        event.prevent_default();
        let form = event.target_dyn_into::<Element>();
        let input = form.and_then(|form| form.query_selector("input").ok()?);
        if let Some(input) = input {
            // The cast is safe, because the selector matches only `input` elements.
            let input = input.unchecked_into::<HtmlInputElement>();
            if page.add_breakpoint(&input.value()) {
                input.set_value("");
            }
        }
    });
    let render_item = |index: usize, condition: &str| {
        let remove_label = [lang.say(Phrase::StopRemove), " ", condition].concat();
        let on_remove = page.callback(move |page, _| page.run.remove_breakpoint(index));
        let label = breakpoint_label(&page.run, lang, condition);
        html! { <li class="chip"><code>{ label }</code>{ icon_button(icon::CROSS, &remove_label, on_remove) }</li> }
    };
    let presets = preset_conditions(page);
    let custom_items = page.run.with_player(|player| {
        let breakpoints = player.stops().iter().enumerate();
        breakpoints
            .filter(|(_, breakpoint)| !presets.contains(&breakpoint.words))
            .map(|(index, breakpoint)| render_item(index, &breakpoint.words))
            .collect::<Html>()
    });
    let loop_bound_button = |label: Phrase, hint: Phrase, is_start: bool| {
        html! {
            <button type="button" title={lang.say(hint)}
                onclick={page.callback(move |page, _| set_loop_bound(&page.run, is_start))}>{ lang.say(label) }</button>
        }
    };
    html! {
        <form class="stops" {onsubmit}>
            { preset_buttons(page, &presets) }
            <input type="text" aria-label={lang.say(Phrase::StopWhen)} list="stop-examples" size="26"
                placeholder={EXAMPLE_CONDITIONS[0]} />
            <datalist id="stop-examples">
                { for EXAMPLE_CONDITIONS.iter().map(|text| html! { <option value={*text} /> }) }
            </datalist>
            <button class="line">{ lang.say(Phrase::StopAdd) }</button>
            <ul>{ custom_items }</ul>
            <span class="loop" role="group" aria-label={lang.say(Phrase::TimeLoop)}>
                { lang.say(Phrase::TimeLoop) }
                <span class="choice">
                    { loop_bound_button(Phrase::TimeLoopFrom, Phrase::TimeLoopBegins, true) }
                    { loop_bound_button(Phrase::TimeLoopTo, Phrase::TimeLoopEnds, false) }
                </span>
            </span>
        </form>
    }
}

/// Moves the start or the end of the loop to the playhead. The other bound is kept if it is still valid.
fn set_loop_bound(run: &RunHandle, is_start: bool) {
    let (now, end) = run.with_source(|source| (source.now(), source.end()));
    let (from, to) = run.loop_range().unwrap_or((Time::ZERO, end));
    run.set_loop_range(Some(if is_start {
        (now, if to > now { to } else { end })
    } else {
        (if from < now { from } else { Time::ZERO }, now)
    }));
}
