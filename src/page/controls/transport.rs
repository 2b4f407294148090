//! Playback controls: play and step buttons, the clock, and the speed slider.

use monscope_core::internal::Strings;
use monscope_core::scenario::syntax::value::Number;
use monscope_core::view::wording::{Lang, Phrase};
use monscope_core::view::{Direction, Known, Stride};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::breakpoints::in_words;
use super::timeline_options;
use crate::page::browser::{Icon, icon, prefers_less_motion};
use crate::page::phases::PhaseSentence;
use crate::page::stage::svg::known_mark;
use crate::page::state::{Change, Pace, PageHandle, RunHandle, use_page, use_run};
use crate::page::widgets::with_key;

/// The slider's speeds, in thousandths of real time, spaced roughly logarithmically.
pub const SPEEDS: [u32; 13] = [10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000];

/// The speed at which a simulated second takes a second.
const REAL_TIME: u32 = 1_000;

#[derive(PartialEq, Properties)]
pub struct TransportProps {
    /// The element that [`use_clock`] writes the time to.
    pub clock: NodeRef,
    pub state: Option<String>,
}

/// The playback controls. A simulation has a row that steps by phase and an optional row that steps by event. A
/// recording has only the second row.
#[component]
pub fn Transport(props: &TransportProps) -> Html {
    let page = &use_page();
    use_run(&page.run, |run| run.revision().commands);
    let (lang, is_recorded) = (page.lang, page.run.is_recorded());
    let (phrase, play_icon) =
        if page.run.playing() { (Phrase::TimePause, icon::PAUSE) } else { (Phrase::TimePlay, icon::PLAY) };
    let play = button(page, "solid", phrase, "Space", play_icon, toggle);
    let clock = html! {
        <div class="when">
            <output class="clock" aria-live="off"
                aria-label={lang.say(if is_recorded { Phrase::RecordedTime } else { Phrase::TimeNow })}>
                <span ref={props.clock.clone()}></span>
            </output>
            if let Some(state) = &props.state {
                <span class="chip">{ state }</span>
            }
        </div>
    };
    html! {
        <div class="playback" role="group" aria-label={lang.say(Phrase::TimeLabel)}>
            if !is_recorded {
                { phase_row(page, play.clone(), clock.clone()) }
            }
            if is_recorded || page.time_controls {
                <div class={classes!("transport", is_recorded.then_some("recorded"))}>
                    { event_buttons(page, is_recorded.then_some(play)) }
                    if is_recorded {
                        { clock }{ provenance_legend(lang) }
                    }
                    <div class="pace">
                        { speed(page) }
                        if !is_recorded && page.run.real_time_speed().is_some() {
                            { slow_down(page) }
                        }
                    </div>
                    <div class="more">{ timeline_options::view(page) }</div>
                </div>
            }
        </div>
    }
}

fn button(
    page: &PageHandle,
    class: &'static str,
    name: Phrase,
    key: &'static str,
    icon: Icon,
    act: fn(&RunHandle),
) -> Html {
    let name = page.lang.say(name);
    html! {
        <button type="button" {class} aria-label={name} aria-keyshortcuts={key} title={with_key(page.lang, name, key)}
            onclick={page.on(move |page, _| act(&page.run))}>{ icon.node() }</button>
    }
}

fn phase_row(page: &PageHandle, play: Html, clock: Html) -> Html {
    let (lang, speed_milli) = (page.lang, page.run.clock().speed_milli());
    let is_real_time = page.run.real_time_speed().is_some();
    let previous = |run: &RunHandle| run.skip_phase(Direction::Back);
    let next = |run: &RunHandle| run.skip_phase(Direction::Forward);
    let toggle_real_time = page.on(move |page, _| {
        page.run.set_real_time_speed((!is_real_time).then_some(REAL_TIME));
        page.run.set_clock(|clock| clock.slow_down = false);
    });
    html! {
        <div class="phase-row">
            <div class="moves">
                { button(page, "icon-only", Strings::PhasesPrevious, "Shift+B", icon::STEP_BACK, previous) }
                { play }
                { button(page, "icon-only", Strings::PhasesNext, "Shift+N", icon::STEP, next) }
            </div>
            // One sentence cannot describe two runs.
            if page.second().is_none() {
                <PhaseSentence run={page.run.clone()} {lang} />
            }
            { clock }
            if speed_milli != REAL_TIME && !page.time_controls {
                <span class="speed-note">{ lang.say(Phrase::TimeSpeedLabel) }{ speed_text(speed_milli) }</span>
            }
            <button type="button" class={classes!("line", "real-time", is_real_time.then_some("on"))}
                aria-pressed={is_real_time.to_string()} title={lang.say(Strings::PhasesRealTimeHint)}
                onclick={toggle_real_time}>{ lang.say(Strings::PhasesRealTime) }</button>
            <button type="button" class="icon-only unfold" aria-expanded={page.time_controls.to_string()}
                aria-label={lang.say(Phrase::RecordedControls)} title={lang.say(Phrase::RecordedControls)}
                onclick={page.press(Change::TimeControls(!page.time_controls))}>{ icon::MORE.node() }</button>
        </div>
    }
}

/// The buttons that step by event, on both sides of `play`.
fn event_buttons(page: &PageHandle, play: Option<Html>) -> Html {
    let step = |name, key, icon, act| button(page, "icon-only", name, key, icon, act);
    html! {
        <div class="moves">
            { step(Phrase::TimeRestart, "Home", icon::START, RunHandle::restart) }
            { step(Phrase::TimePrevious, "B", icon::PREVIOUS, |run| run.skip(Stride::Election, Direction::Back)) }
            { step(Phrase::TimeStepBack, ",", icon::STEP_BACK, |run| run.skip(Stride::Event, Direction::Back)) }
            { for play }
            { step(Phrase::TimeStep, ".", icon::STEP, |run| run.skip(Stride::Event, Direction::Forward)) }
            { step(Phrase::TimeNext, "N", icon::NEXT, |run| run.skip(Stride::Election, Direction::Forward)) }
        </div>
    }
}

fn slow_down(page: &PageHandle) -> Html {
    let onchange = page.on(|page, event: Event| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            page.run.set_clock(|clock| clock.slow_down = input.checked());
        }
    });
    html! {
        <label class="check">
            <input type="checkbox" checked={page.run.clock().slow_down} {onchange} />
            <span>{ page.lang.say(Phrase::TimeSlowDown) }<span class="rest">
                { page.lang.say(Phrase::TimeWhileFlying) }</span></span>
        </label>
    }
}

fn speed_text(speed_milli: u32) -> String {
    Number::thousandths(speed_milli.into()).to_string()
}

fn provenance_legend(lang: Lang) -> Html {
    let item = |known: Known| html! { <li>{ known_mark(known, None) }{ lang.say(known.phrase()) }</li> };
    html! { <ul class="provenance" aria-label={lang.say(Phrase::RecordedMarks)}>{ for Known::ALL.map(item) }</ul> }
}

pub fn toggle(run: &RunHandle) {
    run.set_playing(!run.playing());
}

/// Returns the status to show beside the clock, such as "paused".
pub fn clock_state(run: &RunHandle, lang: Lang) -> Option<String> {
    if run.is_recorded() {
        return Some(lang.owned(Phrase::RecordedChip));
    }
    let stopped = run.with_player(|player| Some(in_words(run, lang, &player.stopped()?.words)));
    // A task reports its own result. Its goal is scenario syntax, which has ranks instead of names.
    let stopped = stopped.filter(|_| !run.story().task_open());
    let (stretch, haste) = (run.clock().stretch(), run.clock().haste());
    Some(match () {
        // A player that is waiting at a question has not reached the end.
        () if !run.story().has_questions() && run.with_player(|player| player.next_at().is_none()) => {
            lang.owned(Phrase::TimeEnd)
        }
        () if stopped.is_some() => Phrase::TimeStopped.with("what", stopped.as_deref().unwrap_or_default()).text(lang),
        () if !run.playing() => lang.owned(Phrase::TimePaused),
        () if run.is_held() => lang.owned(Phrase::TimeHeld),
        () if prefers_less_motion() => lang.owned(Phrase::TimeInSteps),
        // The phase bar shows the pace.
        () if run.real_time_speed().is_none() => return None,
        () if stretch > 1 => Phrase::TimeSlowed.with("n", stretch).text(lang),
        () if haste > 1 => Phrase::TimeHurried.with("n", haste).text(lang),
        () => return None,
    })
}

/// Keeps the time in `clock` up to date without a yew render. `is_mounted` is whether that element exists.
#[hook]
pub fn use_clock(run: &RunHandle, lang: Lang, clock: &NodeRef, is_there: bool) {
    let (run, clock) = (run.clone(), clock.clone());
    // A recording has its own controls, and so its own element.
    use_effect_with((is_there, run.is_recorded()), move |_| {
        let now = run.clone();
        let write = move || {
            if let Some(element) = clock.cast::<Element>() {
                let text = now.with_source(|source| source.clock_text(lang));
                // Changing the text node is cheaper than replacing it.
                match element.first_child() {
                    Some(node) => node.set_node_value(Some(&text)),
                    None => element.set_text_content(Some(&text)),
                }
            }
        };
        write();
        let subscription = run.subscribe(Pace::Picture, write);
        move || drop(subscription)
    });
}

/// Renders the speed slider, with a tick at each power of ten.
fn speed(page: &PageHandle) -> Html {
    let (lang, speed) = (page.lang, page.run.clock().speed_milli());
    let place = SPEEDS.iter().position(|known| *known >= speed);
    let place = place.unwrap_or(SPEEDS.len() - 1);
    let said = speed_text(speed);
    let oninput = page.on(|page, event: InputEvent| {
        let input = event.target_dyn_into::<HtmlInputElement>();
        let place = input.and_then(|input| input.value().parse::<usize>().ok());
        if let Some(speed) = place.and_then(|place| SPEEDS.get(place)) {
            page.run.set_clock(|clock| clock.set_speed_milli(*speed));
        }
    });
    let is_real_time = page.run.is_recorded() || page.run.real_time_speed().is_some();
    let text = if is_real_time { Phrase::TimeSpeedIs } else { Strings::PhasesSpeedIs }.with("n", &said).text(lang);
    html! {
        <label class="speed">
            <span>{ lang.say(Phrase::TimeSpeedLabel) }<b>{ said }</b></span>
            <span class="slider">
                <input type="range" min="0" max="12" step="1" value={place.to_string()}
                    aria-label={lang.say(Phrase::TimeSpeed)} aria-valuetext={text} {oninput} />
                <svg width="144" height="18" viewBox="0 0 144 18" aria-hidden="true">
                    <path d="M8 0V4M40 0V4M72 0V4M104 0V4M136 0V4" />
                    { for ["0.01", "0.1", "1", "10", "100"].iter().zip([8, 40, 72, 104, 136]).map(|(words, x)| html! {
                        <text x={x.to_string()} y="15">{ *words }</text>
                    }) }
                </svg>
            </span>
        </label>
    }
}
