//! Draws the previews that `<mon-scope>` shows while its wasm loads. `www/element/preview-animation.js` reads them.
//!
//! A preview is an animation in the page's colors, with these additions:
//!
//! - `data-clock` on the root maps the animation's time to the run's time, as pairs of milliseconds.
//! - Each step of the story is a `<desc>` that contains the HTML of its headline and its note.
//! - A transparent circle with `data-disc` covers each monitor, so that a click can find it.

use std::fmt::Write;
use std::ops::Range;

use monscope_core::lesson::Lesson;
use monscope_core::mon::Time;
use monscope_core::player::lead_in::LeadIn;
use monscope_core::scenario::{Scenario, gallery};
use monscope_core::text::{Lang, Role, escape_xml};

use super::playback::Playback;
use super::recorder::Headline;
use super::runs::Runs;
use super::{AnimationOptions, record, whole_story};
use crate::draw::Point;
use crate::draw::animation::{Track, inline_elements};
use crate::draw::svg::tenths;
use crate::stage::headline::stage_verdict;
use crate::stage::layout::Layout;
use crate::stage::lease_pulse::RepeatingPulses;
use crate::stage::narration::state_class;
use crate::stage::scene::Scene;
use crate::stage::verdict::Verdict;
use crate::wording::note::{Piece, pieces};

/// Close to the proportions of the page's stage, so that the monitors move little when the cluster replaces a preview.
const SCENARIO_SIZE: Point = (760.0, 480.0);

/// The windows for which the first screen has a preview. A single drawing would be illegible on a phone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screen {
    Wide,
    Narrow,
}

impl Screen {
    /// The size of the first screen's cluster view in a window of 1366 × 657 or 360 × 640.
    const fn stage_size(self) -> Point {
        match self {
            Self::Wide => (910.0, 568.0),
            Self::Narrow => (360.0, 240.0),
        }
    }
}

/// Returns the SVG of a scenario's preview. For `text_scale`, see [`AnimationOptions`].
pub fn of_scenario(scenario: &Scenario, text_scale: f32, lang: Lang) -> String {
    render(scenario, &options(scenario, SCENARIO_SIZE, text_scale, lang), Headline::Drawn)
}

/// Returns the SVG of the first screen's preview. It omits the startup, which that screen never shows.
pub fn of_first_screen(screen: Screen, text_scale: f32, lang: Lang) -> String {
    let scenario = gallery::first();
    let from = LeadIn::for_scenario(&scenario).map_or(Time::ZERO, |lead_in| lead_in.first_note_at);
    let options = AnimationOptions { from, ..options(&scenario, screen.stage_size(), text_scale, lang) };
    render(&scenario, &options, Headline::LeftToPage)
}

fn options(scenario: &Scenario, (width, height): Point, text_scale: f32, lang: Lang) -> AnimationOptions {
    let (_, to) = whole_story(scenario);
    AnimationOptions {
        from: Time::ZERO,
        to,
        notes: false,
        uses_page_speed: true,
        width,
        height: Some(height),
        text_scale,
        static_time: to,
        lang,
    }
}

fn render(scenario: &Scenario, options: &AnimationOptions, headline: Headline) -> String {
    let (recorder, step_times_ms) = record(scenario, options, headline);
    let playback = recorder.playback(&step_times_ms);
    let steps = steps_markup(scenario, options, playback);
    let discs = discs_markup(recorder.layouts(), playback);
    let pulses = match (headline, recorder.layouts()) {
        (Headline::LeftToPage, [(_, layout), ..]) => pulses_markup(scenario, options, layout, playback),
        _ => String::new(),
    };

    let animation = recorder.finish(&step_times_ms);
    let (width, height) = animation.size;
    let attributes = root_attributes(scenario, &animation.clock);
    let title = escape_xml(&animation.title);
    let elements = inline_elements(&animation);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\"{attributes}>\
        <title>{title}</title>{steps}{elements}{pulses}{discs}</svg>"
    )
}

fn root_attributes(scenario: &Scenario, Track(clock): &Track) -> String {
    let pairs: Vec<_> = clock.iter().map(|(time_ms, [at_ms, _])| format!("{time_ms} {}", at_ms.round())).collect();
    let mut attributes = format!(" data-clock=\"{}\"", pairs.join(","));
    if let Some(lead_in) = LeadIn::for_scenario(scenario) {
        let _ = write!(attributes, " data-lead-in=\"{}\"", whole_ms(lead_in.start));
    }
    if !scenario.compare.is_empty() {
        attributes.push_str(" data-omits-second-run=\"\"");
    }
    attributes
}

/// Describes each step. If the standalone page postpones the first step, the last element describes that version.
fn steps_markup(scenario: &Scenario, options: &AnimationOptions, playback: Playback<'_>) -> String {
    let mut markup = String::new();
    let mut runs = Runs::first_only(scenario, Time::ZERO);
    for step in Lesson::new(scenario).steps() {
        runs.advance_to(step.at);
        markup += &step_markup(&mut runs, "", playback, options.lang);
    }

    if let Some(lead_in) = LeadIn::for_scenario(scenario) {
        let mut runs = Runs::first_only(scenario, lead_in.first_note_at);
        markup += &step_markup(&mut runs, " data-postponed=\"\"", playback, options.lang);
    }
    markup
}

fn step_markup(runs: &mut Runs, extra_attribute: &str, playback: Playback<'_>, lang: Lang) -> String {
    let scene = current_scene(runs, lang);
    let at_ms = whole_ms(scene.now);
    let time_ms = playback.pause_ms(scene.now);
    let headline = headline_html(&scene, lang);
    let note = note_html(runs.player().note_in(lang).unwrap_or_default(), &scene);
    format!(
        "<desc data-at=\"{at_ms}\" data-time=\"{time_ms}\"{extra_attribute}><h1>{headline}</h1><p>{note}</p></desc>"
    )
}

fn current_scene(runs: &mut Runs, lang: Lang) -> Scene {
    let has_captions = false;
    runs.snapshots(has_captions, lang).swap_remove(0).scene
}

fn headline_html(scene: &Scene, lang: Lang) -> String {
    let Verdict { headline, count, .. } = stage_verdict(scene, scene.now, lang);
    let mut html = String::new();
    for run in headline.0.iter().chain(&count.0) {
        let text = escape_xml(&run.text);
        let _ = match run.role {
            Role::Tone(tone) => write!(html, "<span class=\"c-{}\">{text}</span>", tone.name()),
            _ => write!(html, "{text}"),
        };
    }
    html
}

/// Has the icons and the bold text of the page's notes, so that the lines break at the same places.
fn note_html(note: &str, scene: &Scene) -> String {
    let names: Vec<&str> = scene.monitors.iter().map(|mon| mon.name.as_str()).collect();
    let mut html = String::new();
    for piece in pieces(note, &names) {
        let _ = match piece {
            Piece::Text(text) | Piece::Term(_, text) => write!(html, "{}", escape_xml(text)),
            Piece::Code(code) => write!(html, "<b class=\"command-name\">{}</b>", escape_xml(code)),
            Piece::Mon(id, name) => {
                let mon = scene.mon(id);
                let state = mon.and_then(|mon| mon.state).map_or("", state_class);
                let rank = mon.and_then(|mon| mon.rank).map(|rank| rank.0.to_string()).unwrap_or_default();
                let icon = format!("<i aria-hidden=\"true\" data-rank=\"{rank}\"></i>");
                write!(html, "<span class=\"named {state}\">{icon}<b>{}</b></span>", escape_xml(name))
            }
        };
    }
    html
}

/// Draws the monitors' click targets, once for each layout.
fn discs_markup(layouts: &[(usize, Layout)], playback: Playback<'_>) -> String {
    let mut markup = String::new();
    for (index, (step, layout)) in layouts.iter().enumerate() {
        let end_ms = layouts.get(index + 1).map_or(playback.duration_ms, |(next_step, _)| playback.step_ms(*next_step));
        markup += "<g fill=\"transparent\" display=\"none\">";
        markup += &show_during(playback.step_ms(*step)..end_ms);

        for spot in &layout.spots {
            let [x, y, radius] = [spot.x, spot.y, layout.monitor_radius].map(tenths);
            let _ = write!(markup, "<circle data-disc=\"{}\" cx=\"{x}\" cy=\"{y}\" r=\"{radius}\"/>", spot.id.0);
        }
        markup += "</g>";
    }
    markup
}

/// Draws the paths along which the first screen's style sheet repeats the leases, until the story's first fault.
fn pulses_markup(scenario: &Scenario, options: &AnimationOptions, layout: &Layout, playback: Playback<'_>) -> String {
    let scene = current_scene(&mut Runs::first_only(scenario, options.from), options.lang);
    let Some(pulses) = RepeatingPulses::new(&scene, layout) else { return String::new() };

    let end_ms = scenario.first_fault().map_or(playback.duration_ms, |fault| playback.pause_ms(fault.at));
    let mut markup = String::from("<g display=\"none\">");
    markup += &show_during(0..end_ms);
    markup += "<g class=\"lease-pulse\">";
    for ((x1, y1), (x2, y2)) in pulses.paths {
        let [x1, y1, x2, y2] = [x1, y1, x2, y2].map(tenths);
        let _ = write!(markup, "<path pathLength=\"1\" d=\"M{x1} {y1}L{x2} {y2}\"/>");
    }
    markup + "</g></g>"
}

fn show_during(period_ms: Range<u32>) -> String {
    let [begin, duration] = [period_ms.start, period_ms.end - period_ms.start].map(|ms| f64::from(ms) / 1_000.0);
    format!("<set attributeName=\"display\" to=\"inline\" begin=\"{begin}\" dur=\"{duration}\"/>")
}

const fn whole_ms(at: Time) -> u64 {
    at.as_micros() / 1_000
}
