//! The transport: play, step, the clock and how fast it goes.

use monscope_core::scenario::syntax::value::Number;
use monscope_core::view::wording::{Lang, Phrase};
use monscope_core::view::{Direction, Known, Stride};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::breakpoints::in_words;
use super::timeline_options;
use crate::page::browser::{Icon, icon, prefers_less_motion};
use crate::page::stage::svg::known_mark;
use crate::page::state::{Change, Pace, PageHandle, RunHandle, use_page, use_run};
use crate::page::widgets::with_key;

/// The speeds of the slider, in thousandths of real time: evenly spread, if one looks at their logarithms.
pub const SPEEDS: [u32; 13] = [10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000];

#[derive(PartialEq, Properties)]
pub struct TransportProps {
    /// Where the time is written: see [`use_clock`].
    pub clock: NodeRef,
    pub state: Option<String>,
    /// Shows only Play, and a button for the other controls.
    pub quiet: bool,
}

#[component]
pub fn Transport(props: &TransportProps) -> Html {
    let page = &use_page();
    use_run(&page.run, |run| run.revision().commands);
    let lang = page.lang;
    let (play, play_icon) =
        if page.run.playing() { (Phrase::TimePause, icon::PAUSE) } else { (Phrase::TimePlay, icon::PLAY) };
    let button = |class: &'static str, phrase, key: &'static str, icon: Icon, act: fn(&RunHandle)| {
        let name = lang.say(phrase);
        html! {
            <button type="button" {class} aria-label={name} aria-keyshortcuts={key} title={with_key(lang, name, key)}
                onclick={page.on(move |page, _| act(&page.run))}>{ icon.node() }</button>
        }
    };
    let small = "icon-only";
    let step = |run: &RunHandle| run.skip(Stride::Event, Direction::Forward);
    let step_back = |run: &RunHandle| run.skip(Stride::Event, Direction::Back);
    let next = |run: &RunHandle| run.skip(Stride::Election, Direction::Forward);
    let previous = |run: &RunHandle| run.skip(Stride::Election, Direction::Back);
    let slow_down = page.on(|page, event: Event| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            page.run.set_clock(|clock| clock.slow_down = input.checked());
        }
    });
    let (is_folded, is_recorded) = (props.quiet && !page.time_controls, page.run.is_recorded());
    // Each button keeps its place in the markup, so that unfolding moves no focus.
    let optional = |html: Html| if is_folded { Html::default() } else { html };
    html! {
        <div class={classes!("transport", is_folded.then_some("quiet"), is_recorded.then_some("recorded"))} role="group"
            aria-label={lang.say(Phrase::TimeLabel)}>
            <div class="moves">
                { optional(button(small, Phrase::TimeRestart, "Home", icon::START, RunHandle::restart)) }
                { optional(button(small, Phrase::TimePrevious, "B", icon::PREVIOUS, previous)) }
                { optional(button(small, Phrase::TimeStepBack, ",", icon::STEP_BACK, step_back)) }
                { button("solid", play, "Space", play_icon, toggle) }
                { optional(button(small, Phrase::TimeStep, ".", icon::STEP, step)) }
                { optional(button(small, Phrase::TimeNext, "N", icon::NEXT, next)) }
            </div>
            <div class="when">
                <output class="clock" aria-live="off"
                    aria-label={lang.say(if is_recorded { Phrase::RecordedTime } else { Phrase::TimeNow })}>
                    <span ref={props.clock.clone()}></span>
                </output>
                if let Some(state) = props.state.as_ref().filter(|_| !is_folded) {
                    <span class="chip">{ state }</span>
                }
            </div>
            if is_recorded && !is_folded {
                { provenance_legend(lang) }
            }
            if !is_folded {
                <div class="pace">
                    { speed(page) }
                    if !is_recorded {
                        <label class="check">
                            <input type="checkbox" checked={page.run.clock().slow_down} onchange={slow_down} />
                            <span>{ lang.say(Phrase::TimeSlowDown) }<span class="rest">
                                { lang.say(Phrase::TimeWhileFlying) }</span></span>
                        </label>
                    }
                </div>
            }
            <div class="more">
                if props.quiet {
                    <button type="button" class="unfold" aria-expanded={page.time_controls.to_string()}
                        aria-label={lang.say(Phrase::RecordedControls)} title={lang.say(Phrase::RecordedControls)}
                        onclick={page.press(Change::TimeControls(!page.time_controls))}>
                        { icon::DOWN.node() }<span>{ lang.say(Phrase::RecordedControls) }</span>
                    </button>
                }
                if !is_folded {
                    { timeline_options::view(page) }
                }
            </div>
        </div>
    }
}

fn provenance_legend(lang: Lang) -> Html {
    let item = |known: Known| html! { <li>{ known_mark(known, None) }{ lang.say(known.phrase()) }</li> };
    html! { <ul class="provenance" aria-label={lang.say(Phrase::RecordedMarks)}>{ for Known::ALL.map(item) }</ul> }
}

pub fn toggle(run: &RunHandle) {
    run.set_playing(!run.playing());
}

/// What is to be known of the clock beside the time.
pub fn clock_state(run: &RunHandle, lang: Lang) -> Option<String> {
    if run.is_recorded() {
        return Some(lang.owned(Phrase::RecordedChip));
    }
    let stopped = run.with_player(|player| Some(in_words(run, lang, &player.stopped()?.words)));
    let (stretch, haste) = (run.clock().stretch(), run.clock().haste());
    Some(match () {
        // A question ends nothing.
        () if !run.story().has_questions() && run.with_player(|player| player.next_at().is_none()) => {
            lang.owned(Phrase::TimeEnd)
        }
        () if stopped.is_some() => Phrase::TimeStopped.with("what", stopped.as_deref().unwrap_or_default()).text(lang),
        () if !run.playing() => lang.owned(Phrase::TimePaused),
        () if run.is_held() => lang.owned(Phrase::TimeHeld),
        () if prefers_less_motion() => lang.owned(Phrase::TimeInSteps),
        () if stretch > 1 => Phrase::TimeSlowed.with("n", stretch).text(lang),
        () if haste > 1 => Phrase::TimeHurried.with("n", haste).text(lang),
        () => return None,
    })
}

/// Writes the time, past yew. `is_there`: the element for it is on the page.
#[hook]
pub fn use_clock(run: &RunHandle, lang: Lang, clock: &NodeRef, is_there: bool) {
    let (run, clock) = (run.clone(), clock.clone());
    use_effect_with(is_there, move |_| {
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
        let subscription = run.subscribe(Pace::Countdown, write);
        move || drop(subscription)
    });
}

/// The speed, on a slider whose marks are a power of ten apart.
fn speed(page: &PageHandle) -> Html {
    let (lang, speed) = (page.lang, page.run.clock().speed_milli());
    let place = SPEEDS.iter().position(|known| *known >= speed);
    let place = place.unwrap_or(SPEEDS.len() - 1);
    let said = Number::thousandths(speed.into()).to_string();
    let oninput = page.on(|page, event: InputEvent| {
        let input = event.target_dyn_into::<HtmlInputElement>();
        // The value of a range is a number written by the browser.
        let place = input.and_then(|input| input.value().parse::<usize>().ok());
        if let Some(speed) = place.and_then(|place| SPEEDS.get(place)) {
            page.run.set_clock(|clock| clock.set_speed_milli(*speed));
        }
    });
    let text = Phrase::TimeSpeedIs.with("n", &said).text(lang);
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
