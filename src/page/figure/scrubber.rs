//! The playback slider of `<mon-figure>`. Its track has one segment for each election phase.

use std::rc::Rc;

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::ConceptSet;
use monscope_view::figure::clip::{Clip, ClipSegment};
use monscope_view::wording::reword;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::{Controller, ControllerProps, callback, use_controller};
use crate::browser::keys::plain_key;
use crate::browser::use_element;
use crate::phases::phase_duration;
use crate::phrase;
use crate::state::{RunHandle, UpdateRate};
use crate::widgets::Slider;

/// The number of positions on the slider.
const SLIDER_STEPS: u32 = 1_000;

/// The maximum number of segments that leaves room for their names.
const MAX_LABELED_SEGMENTS: usize = 9;
/// The maximum number of segments that leaves room for gaps between them.
const MAX_SPACED_SEGMENTS: usize = 32;

#[component]
pub(super) fn Scrubber(ControllerProps { controller }: &ControllerProps) -> Html {
    let (clip, current_index, paused_time_text, hidden) = use_controller(controller, |controller| {
        let format_time = || controller.lang.span(controller.run.now().since(Time::ZERO));
        // Include the time only while paused, because a screen reader would announce every change.
        let paused_time_text = (!controller.is_playing()).then(format_time);
        let hidden = controller.run.with_player(Player::hidden);
        (controller.clip(), controller.current_segment_index(), paused_time_text, hidden)
    });
    let root = use_node_ref();
    let slider = use_node_ref();
    use_track(&root, &slider, &controller.run, &clip);

    let lang = controller.lang;
    let label_of = |segment: &ClipSegment, hidden: ConceptSet| {
        segment.kind.map_or("…", |kind| lang.text(reword(kind.label(), hidden)))
    };
    let phase_label = label_of(&clip.segments()[current_index], ConceptSet::EMPTY);
    let value_text = match paused_time_text {
        Some(time) => phrase::FigurePosition.with("phase", phase_label).with("time", time).text(lang),
        None => phase_label.to_owned(),
    };
    let render_item = |(index, segment): (usize, &ClipSegment)| {
        let class = (index == current_index).then_some("current");
        html! {
            <li {class}>
                <span>{ label_of(segment, hidden) }</span>
                if index < current_index && let Some(duration) = segment.phase_duration() {
                    { phase_duration(duration, lang) }
                }
            </li>
        }
    };
    let segment_count = clip.segments().len();
    let class = classes!(
        "scrubber",
        (segment_count <= MAX_LABELED_SEGMENTS).then_some("with-names"),
        (segment_count <= MAX_SPACED_SEGMENTS).then_some("with-gaps")
    );

    html! {
        <div {class} ref={root}>
            <ol aria-hidden="true">{ for clip.segments().iter().enumerate().map(render_item) }</ol>
            <Slider max={SLIDER_STEPS as usize} input={slider} label={lang.text(phrase::PhasesLabel)} {value_text}
                on_change={callback(controller, on_change)} onkeydown={callback(controller, on_key)} />
        </div>
    }
}

/// Sizes the segments of the track, and moves the thumb in every frame, without a yew render.
#[hook]
fn use_track(root: &NodeRef, slider: &NodeRef, run: &RunHandle, clip: &Rc<Clip>) {
    let run = run.clone();
    let clip = clip.clone();
    let slider = slider.clone();
    use_element(root, clip.clone(), move |root: HtmlElement| {
        let columns: String =
            clip.segments().iter().map(|segment| format!("minmax(0, {}fr) ", segment.weight())).collect();
        let _ = root.style().set_property("--columns", &columns);

        let watched_run = run.clone();
        let update_thumb = move || move_thumb(&root, &slider, clip.position(watched_run.now()));
        update_thumb();
        run.subscribe(UpdateRate::Frame, update_thumb)
    });
}

fn move_thumb(root: &HtmlElement, slider: &NodeRef, played_fraction: f64) {
    let position = ((played_fraction * f64::from(SLIDER_STEPS)).round() as u32).to_string();
    let _ = root.style().set_property("--played", &format!("calc({position} / {SLIDER_STEPS})"));
    if let Some(slider) = slider.cast::<HtmlInputElement>() {
        slider.set_value(&position);
    }
}

fn on_change(controller: &Controller, position: usize) {
    controller.pause_at(controller.clip().time_at(position as f64 / f64::from(SLIDER_STEPS)));
}

/// Seeks to the previous or next phase when an arrow key is pressed.
fn on_key(controller: &Controller, event: KeyboardEvent) {
    let Some(key) = plain_key(&event) else { return };

    let clip = controller.clip();
    let now = controller.run.now();
    let mut segment_starts = clip.segments().iter().map(|segment| segment.start);
    let target_time = match key.as_str() {
        "ArrowRight" | "ArrowUp" => segment_starts.find(|start| *start > now).unwrap_or(clip.end()),
        "ArrowLeft" | "ArrowDown" => segment_starts.rfind(|start| *start < now).unwrap_or(clip.start()),
        _ => return,
    };
    event.prevent_default();
    controller.pause_at(target_time);
}
