//! Playback controls: play and step buttons, the clock, and the speed slider.

use monscope_core::scenario::syntax::Number;
use monscope_core::text::{Lang, Phrase};
use monscope_view::playback::PlaybackCommand;
use monscope_view::source::{Direction, SkipUnit};
use monscope_view::stage::provenance::EvidenceLevel;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::breakpoints::breakpoint_label;
use super::timeline_options;
use crate::browser::{Icon, icon, prefers_reduced_motion};
use crate::phrase;
use crate::stage::svg::provenance_mark;
use crate::state::{Change, PageHandle, RunHandle, UpdateRate, use_page, use_run};
use crate::widgets::{Slider, with_shortcut};

/// The slider's speeds, in thousandths of real time, spaced roughly logarithmically.
pub(crate) const SPEEDS_MILLI: [u32; 13] =
    [10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000];

/// The speed at which a simulated second takes a second.
const REAL_TIME_SPEED_MILLI: u32 = 1_000;

#[derive(PartialEq, Properties)]
pub(crate) struct TransportProps {
    /// The element that [`use_clock`] writes the time to.
    pub clock: NodeRef,
    /// The playback status to show beside the clock, such as "paused".
    pub state: Option<String>,
    pub caption: Option<Html>,
}

/// The playback controls. A simulation has one row, and a menu for the less common controls. A recording has no
/// caption, which leaves room for all of its controls in the row.
#[component]
pub(crate) fn Transport(props: &TransportProps) -> Html {
    let page = &use_page();
    use_run(&page.run, |run| run.revision().commands);

    let lang = page.lang;
    let is_recorded = page.run.is_recorded();
    let (play_label, play_icon) =
        if page.run.is_playing() { (phrase::TimePause, icon::PAUSE) } else { (phrase::TimePlay, icon::PLAY) };
    let play_button = playback_button(page, "solid", play_label, "Space", play_icon, toggle_playback);
    let clock = html! {
        <div class="when">
            <output class="clock" aria-live="off"
                aria-label={lang.text(if is_recorded { phrase::RecordedTime } else { phrase::TimeNow })}>
                <span ref={props.clock.clone()}></span>
            </output>
            if let Some(state) = &props.state {
                <span class="chip">{ state }</span>
            }
        </div>
    };

    html! {
        <div class="playback" role="group" aria-label={lang.text(phrase::TimeLabel)}>
            if is_recorded {
                <div class="transport recorded">
                    { event_buttons(page, Some(play_button)) }{ clock }{ timeline_options::corner_buttons(page) }
                    { provenance_legend(lang) }
                    <div class="pace">{ speed_slider(page) }</div>
                    <div class="more">{ timeline_options::view(page) }</div>
                </div>
            } else {
                { phase_row(page, play_button, props.caption.clone(), clock) }
                if page.shows_time_controls { { time_menu(page) } }
            }
        </div>
    }
}

/// Renders the less common controls. They stay open while the user steps or adjusts the speed.
fn time_menu(page: &PageHandle) -> Html {
    let lang = page.lang;
    let is_real_time = page.run.real_time_speed().is_some();
    let toggle_real_time = page.callback(move |page, _| {
        page.run.play(PlaybackCommand::SetRealTimeSpeed((!is_real_time).then_some(REAL_TIME_SPEED_MILLI)));
        page.run.set_clock(|clock| clock.uses_slow_motion = false);
    });

    html! {
        <div class="time-menu" role="group" aria-label={lang.text(phrase::RecordedControls)}>
            <div>
                { event_buttons(page, None) }
                if page.parts.has_top_bar() {
                    <button type="button" class="line" onclick={page.on_click(Change::SetPresenting(true))}>
                        { lang.text(phrase::StoryPresent) }</button>
                }
            </div>
            { speed_slider(page) }
            // A story sets its own pace, unless its link has a `speed`.
            if is_real_time || !page.run.story().is_followed() {
                <div>
                    <button type="button" class={if is_real_time { "solid" } else { "line" }}
                        aria-pressed={is_real_time.to_string()} title={lang.text(phrase::PhasesRealTimeHint)}
                        onclick={toggle_real_time}>{ lang.text(phrase::PhasesRealTime) }</button>
                    if is_real_time { { slow_down_checkbox(page) } }
                </div>
            }
            <div>{ timeline_options::view(page) }</div>
        </div>
    }
}

/// Closes the menu when the user clicks outside the playback controls.
pub(crate) fn close_menu_on_click(page: &PageHandle, event: MouseEvent) {
    let is_outside = |target: Element| matches!(target.closest(".playback"), Ok(None));
    if page.shows_time_controls && event.target_dyn_into().is_some_and(is_outside) {
        page.dispatch(Change::ShowTimeControls(false));
    }
}

fn playback_button(
    page: &PageHandle,
    class: &'static str,
    label: Phrase,
    key: &'static str,
    icon: Icon,
    action: fn(&RunHandle),
) -> Html {
    let label = page.lang.text(label);
    html! {
        <button type="button" {class} aria-label={label} aria-keyshortcuts={key}
            title={with_shortcut(page.lang, label, key)}
            onclick={page.callback(move |page, _| action(&page.run))}>{ icon.view() }</button>
    }
}

fn phase_row(page: &PageHandle, play_button: Html, caption: Option<Html>, clock: Html) -> Html {
    let lang = page.lang;
    let speed_milli = page.run.clock().speed_milli();
    let skip_back = |run: &RunHandle| run.skip_step(Direction::Back);
    let skip_forward = |run: &RunHandle| run.skip_step(Direction::Forward);

    html! {
        <div class="phase-row">
            <div class="moves">
                { playback_button(page, "icon-only", phrase::PhasesPrevious, "B", icon::STEP_BACK, skip_back) }
                { play_button }
                { playback_button(page, "icon-only", phrase::PhasesNext, "N", icon::STEP, skip_forward) }
            </div>
            { caption.unwrap_or_default() }
            // A story starts and ends its own loops.
            if !page.run.story().is_shown() || page.shows_time_controls {
                { timeline_options::corner_buttons(page) }
            }
            { clock }
            if speed_milli != REAL_TIME_SPEED_MILLI {
                <span class="speed-note">{ lang.text(phrase::TimeSpeedLabel) }{ format_speed(speed_milli) }</span>
            }
            <button type="button" class="icon-only unfold" aria-expanded={page.shows_time_controls.to_string()}
                aria-label={lang.text(phrase::RecordedControls)} title={lang.text(phrase::RecordedControls)}
                onclick={page.on_click(Change::ShowTimeControls(!page.shows_time_controls))}>
                { icon::MORE.view() }</button>
        </div>
    }
}

/// Renders the buttons that restart the run or step through it, with `play_button` in the middle. Only a recording,
/// which has no phases, steps by election event.
fn event_buttons(page: &PageHandle, play_button: Option<Html>) -> Html {
    let step = |name, key, icon, action| playback_button(page, "icon-only", name, key, icon, action);
    html! {
        <div class="moves">
            { step(phrase::TimeRestart, "Home", icon::START, |run| run.play(PlaybackCommand::Restart)) }
            if page.run.is_recorded() {
                { step(phrase::TimePrevious, "B", icon::PREVIOUS, |run| run.skip_step(Direction::Back)) }
            }
            { step(phrase::TimeStepBack, ",", icon::STEP_BACK, |run| run.skip(SkipUnit::Event, Direction::Back)) }
            { for play_button }
            { step(phrase::TimeStep, ".", icon::STEP, |run| run.skip(SkipUnit::Event, Direction::Forward)) }
            if page.run.is_recorded() {
                { step(phrase::TimeNext, "N", icon::NEXT, |run| run.skip_step(Direction::Forward)) }
            }
        </div>
    }
}

fn slow_down_checkbox(page: &PageHandle) -> Html {
    let onchange = page.callback(|page, event: Event| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            page.run.set_clock(|clock| clock.uses_slow_motion = input.checked());
        }
    });
    html! {
        <label class="check">
            <input type="checkbox" checked={page.run.clock().uses_slow_motion} {onchange} />
            <span>{ page.lang.text(phrase::TimeSlowDown) }{ page.lang.text(phrase::TimeWhileFlying) }</span>
        </label>
    }
}

fn format_speed(speed_milli: u32) -> String {
    Number::thousandths(speed_milli.into()).to_string()
}

/// Renders the legend that distinguishes logged, inferred and unknown states.
fn provenance_legend(lang: Lang) -> Html {
    let to_item = |level: EvidenceLevel| {
        html! { <li>{ provenance_mark(level, None) }{ lang.text(level.phrase()) }</li> }
    };
    html! {
        <ul class="provenance" aria-label={lang.text(phrase::RecordedMarks)}>
            { for EvidenceLevel::ALL.map(to_item) }
        </ul>
    }
}

pub(crate) fn toggle_playback(run: &RunHandle) {
    run.set_playing(!run.is_playing());
}

/// Returns the status to show beside the clock, such as "paused".
pub(crate) fn playback_status(run: &RunHandle, lang: Lang) -> Option<String> {
    if run.is_recorded() {
        return Some(lang.owned(phrase::RecordedChip));
    }
    // Do not report the end in a story with questions, where the player may just be waiting for an answer.
    if !run.story().has_questions() && run.with_player(|player| player.next_at().is_none()) {
        return Some(lang.owned(phrase::TimeEnd));
    }

    // Do not name the breakpoint during a lesson task, because the task reports its own result. The breakpoint's
    // condition would also be confusing, because it uses ranks instead of names.
    let hit_breakpoint =
        run.with_player(|player| Some(breakpoint_label(run, lang, &player.triggered_breakpoint()?.text)));
    if let Some(label) = hit_breakpoint
        && !run.story().is_task_open()
    {
        return Some(phrase::TimeStopped.with("what", label.as_str()).text(lang));
    }

    if !run.is_playing() {
        return Some(lang.owned(phrase::TimePaused));
    }
    if run.is_suspended() {
        return Some(lang.owned(phrase::TimeHeld));
    }
    if prefers_reduced_motion() {
        return Some(lang.owned(phrase::TimeInSteps));
    }
    // Show no speed status during playback by phase, because the phase bar already shows the pace.
    if run.real_time_speed().is_some() { speed_status(run, lang) } else { None }
}

/// Describes the slow motion or fast-forward that is in effect, if any.
fn speed_status(run: &RunHandle, lang: Lang) -> Option<String> {
    let slowdown = run.clock().slow_motion_factor();
    if slowdown > 1 {
        return Some(phrase::TimeSlowed.with("n", slowdown).text(lang));
    }
    let speedup = run.clock().fast_forward_factor();
    if speedup > 1 {
        return Some(phrase::TimeHurried.with("n", speedup).text(lang));
    }
    None
}

/// Updates the text of the `clock` element directly, without a yew render. `is_mounted` says whether that element
/// exists.
#[hook]
pub fn use_clock(run: &RunHandle, lang: Lang, clock: &NodeRef, is_mounted: bool) {
    let run = run.clone();
    let clock = clock.clone();
    // Rerun when `is_recorded` changes: recordings use a different clock element.
    use_effect_with((is_mounted, run.is_recorded()), move |_| {
        let observed_run = run.clone();
        let update_clock_text = move || write_clock(&clock, &observed_run, lang);
        update_clock_text();
        let subscription = run.subscribe(UpdateRate::ClusterRedraw, update_clock_text);
        move || drop(subscription)
    });
}

fn write_clock(clock: &NodeRef, run: &RunHandle, lang: Lang) {
    let Some(element) = clock.cast::<Element>() else { return };
    let text = run.with_source(|source| source.clock_text(lang));
    // Reuse the existing text node, which is cheaper than replacing it.
    match element.first_child() {
        Some(node) => node.set_node_value(Some(&text)),
        None => element.set_text_content(Some(&text)),
    }
}

/// Renders the speed slider, with a tick at each power of ten.
fn speed_slider(page: &PageHandle) -> Html {
    let lang = page.lang;
    let speed = page.run.clock().speed_milli();
    let speed_index = SPEEDS_MILLI.iter().position(|preset| *preset >= speed);
    let speed_index = speed_index.unwrap_or(SPEEDS_MILLI.len() - 1);
    let speed_label = format_speed(speed);
    let is_real_time = page.run.is_recorded() || page.run.real_time_speed().is_some();
    let value_phrase = if is_real_time { phrase::TimeSpeedIs } else { phrase::PhasesSpeedIs };
    let value_text = value_phrase.with("n", &speed_label).text(lang);

    let on_change = page.callback(|page, index: usize| {
        if let Some(speed) = SPEEDS_MILLI.get(index) {
            page.run.set_clock(|clock| clock.set_speed_milli(*speed));
        }
    });

    html! {
        <label class="speed">
            <span>{ lang.text(phrase::TimeSpeedLabel) }<b>{ speed_label }</b></span>
            <span class="slider">
                <Slider max={SPEEDS_MILLI.len() - 1} value={speed_index} label={lang.text(phrase::TimeSpeed)}
                    {value_text} {on_change} />
                <svg width="144" height="18" viewBox="0 0 144 18" aria-hidden="true">
                    <path d="M8 0V4M40 0V4M72 0V4M104 0V4M136 0V4" />
                    { for ["0.01", "0.1", "1", "10", "100"].iter().zip([8, 40, 72, 104, 136]).map(|(label, x)| html! {
                        <text x={x.to_string()} y="15">{ *label }</text>
                    }) }
                </svg>
            </span>
        </label>
    }
}
