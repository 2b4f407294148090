//! The form for setting breakpoints and the loop range.

use monscope_core::mon::Time;
use monscope_core::view::wording::{Lang, Line, Phrase};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::page::browser::icon;
use crate::page::state::{Change, PageHandle, RunHandle};
use crate::page::widgets::{icon_button, with_key};

/// The label and condition of each common breakpoint.
const CHOICES: [(Phrase, &str); 3] = [
    (Phrase::StopElected, "never leader none"),
    (Phrase::StopLost, "never leaders >= 1"),
    (Phrase::StopTwo, "leaders >= 2"),
];

/// Followed by a monitor's starting rank, this condition matches any decision of that monitor.
const DECIDES: &str = "branch any mon ";

const EXAMPLES: [&str; 6] = [
    "branch PROPOSE-5a mon 2",
    "leader none",
    "two_leaders",
    "unwritable >= 10s",
    "victories >= 3",
    "never violation none",
];

pub fn button(page: &PageHandle) -> Html {
    let count = page.run.with_player(|player| player.stops().len());
    html! {
        <button type="button" class={classes!("chip", (count > 0).then_some("act"))}
            aria-expanded={page.stops.to_string()} onclick={page.press(Change::Stops(!page.stops))}>
            { page.lang.say(Phrase::StopWhen) }
            if count > 0 { <b>{ count }</b> }
        </button>
    }
}

/// Returns the label of a preset breakpoint, or else the condition as it was typed.
pub fn in_words(run: &RunHandle, lang: Lang, line: &str) -> String {
    if let Some((phrase, _)) = CHOICES.iter().find(|(_, known)| *known == line) {
        return lang.owned(*phrase);
    }
    let name = run.with_player(|player| {
        let rank = line.strip_prefix(DECIDES)?;
        let mut all = player.world().monitors().iter();
        let mon = all.find(|m| player.starting_rank(m.id).to_string() == rank)?;
        Some(player.scenario().monitors.get(mon.id.index())?.name.clone())
    });
    match name {
        Some(name) => Phrase::StopDecides.with("mon", &name).text(lang),
        None => line.to_owned(),
    }
}

/// Returns the conditions that have their own button.
fn offered(page: &PageHandle) -> Vec<String> {
    let selected = page.selected_monitor().unwrap_or_default();
    let rank = page.run.with_player(|player| player.starting_rank(selected));
    let lines = CHOICES.iter().map(|(_, line)| (*line).to_owned());
    lines.chain([format!("{DECIDES}{rank}")]).collect()
}

/// Renders a toggle button for each preset breakpoint.
fn choices(page: &PageHandle, offered: &[String]) -> Html {
    let choice = |line: &String| {
        let line = line.clone();
        let place = page.run.with_player(|player| player.stops().iter().position(|one| one.words == line));
        let words = in_words(&page.run, page.lang, &line);
        let onclick = page.on(move |page, _: MouseEvent| match place {
            Some(place) => page.run.remove_breakpoint(place),
            None => {
                add(page, &line);
            }
        });
        html! {
            <button type="button" class={classes!("chip", place.map(|_| "act"))}
                aria-pressed={place.is_some().to_string()} {onclick}>{ words }</button>
        }
    };
    html! {
        <span class="plain" role="group" aria-label={page.lang.say(Phrase::StopWhen)}>
            { page.lang.say(Phrase::StopWhen) }{ for offered.iter().map(choice) }</span>
    }
}

/// Renders the breakpoint form.
pub fn view(page: &PageHandle) -> Html {
    let lang = page.lang;
    let onsubmit = page.on(|page, event: SubmitEvent| {
        event.prevent_default();
        let form = event.target_dyn_into::<Element>();
        let field = form.and_then(|form| form.query_selector("input").ok()?);
        if let Some(field) = field {
            // The selector matches only `input` elements.
            let field = field.unchecked_into::<HtmlInputElement>();
            if add(page, &field.value()) {
                field.set_value("");
            }
        }
    });
    let stop = |place: usize, words: &str| {
        let name = [lang.say(Phrase::StopRemove), " ", words].concat();
        let remove = page.on(move |page, _| page.run.remove_breakpoint(place));
        let said = in_words(&page.run, lang, words);
        html! { <li class="chip"><code>{ said }</code>{ icon_button(icon::CROSS, &name, remove) }</li> }
    };
    let offered = offered(page);
    let stops = page.run.with_player(|player| {
        let stops = player.stops().iter().enumerate();
        stops
            .filter(|(_, one)| !offered.contains(&one.words))
            .map(|(place, one)| stop(place, &one.words))
            .collect::<Html>()
    });
    let bound = |words: Phrase, what: Phrase, key: &'static str, begins: bool| {
        html! {
            <button type="button" aria-keyshortcuts={key} title={with_key(lang, lang.say(what), key)}
                onclick={page.on(move |page, _| set_loop_bound(&page.run, begins))}>{ lang.say(words) }</button>
        }
    };
    html! {
        <form class="stops" {onsubmit}>
            { choices(page, &offered) }
            <input type="text" aria-label={lang.say(Phrase::StopWhen)} list="stop-examples" size="26"
                placeholder={EXAMPLES[0]} />
            <datalist id="stop-examples">
                { for EXAMPLES.iter().map(|text| html! { <option value={*text} /> }) }
            </datalist>
            <button class="line">{ lang.say(Phrase::StopAdd) }</button>
            <ul>{ stops }</ul>
            <span class="loop" role="group" aria-label={lang.say(Phrase::TimeLoop)}>
                { lang.say(Phrase::TimeLoop) }
                <span class="choice">
                    { bound(Phrase::TimeLoopFrom, Phrase::TimeLoopBegins, "[", true) }
                    { bound(Phrase::TimeLoopTo, Phrase::TimeLoopEnds, "]", false) }
                </span>
            </span>
        </form>
    }
}

/// Adds a breakpoint, or shows an error if `text` is invalid. Returns whether it was added.
fn add(page: &PageHandle, text: &str) -> bool {
    match page.run.add_breakpoint(text) {
        Ok(()) => page.dispatch(Change::Say(None)),
        Err(error) => {
            page.notify(true, Line::plain(error.text(page.lang)));
            return false;
        }
    }
    true
}

/// Moves the start or the end of the loop to the playhead. The other bound is kept if it is still valid.
pub fn set_loop_bound(run: &RunHandle, is_start: bool) {
    let (now, end) = run.with_source(|source| (source.now(), source.end()));
    let (from, to) = run.section().unwrap_or((Time::ZERO, end));
    run.set_section(Some(if is_start {
        (now, if to > now { to } else { end })
    } else {
        (if from < now { from } else { Time::ZERO }, now)
    }));
}
