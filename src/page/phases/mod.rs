//! The caption, the row of episodes and the phase bar.

mod episode_row;

use monscope_core::mon::{Kind, Span};
use monscope_core::player::phases::PhaseKind;
use monscope_core::scenario::ConceptSet;
use monscope_core::text::{Lang, Line};
use monscope_view::draw::glyph;
use monscope_view::episodes::captions;
use monscope_view::playback::PlaybackCommand;
use monscope_view::timeline::phase_bar::{MIN_LONG_PHASE, PhaseBar, PhaseSegment, SegmentKind};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::browser::{icon, use_element};
use super::stage::svg;
use super::state::{RunHandle, UpdateRate, use_run_at};
use super::widgets::translatable;
use crate::phrase;
pub(crate) use episode_row::EpisodeRow;

#[derive(PartialEq, Properties)]
pub(crate) struct PhaseProps {
    pub run: RunHandle,
    pub lang: Lang,
}

pub(crate) fn current_caption(run: &RunHandle, lang: Lang) -> Line {
    let caption = if run.is_stepping() { captions::caption_beside_why } else { captions::playback_caption };
    run.phases(|phases, player| caption(phases, player, lang))
}

#[component]
pub(crate) fn PhaseSentence(PhaseProps { run, lang }: &PhaseProps) -> Html {
    let lang = *lang;
    let line = use_run_at(UpdateRate::ClusterRedraw, run, move |run| current_caption(run, lang));
    html! {
        <div class="phase-sentence" role="note" aria-label={lang.text(phrase::PhasesSentence)}>
            { translatable(svg::line(&line)) }
        </div>
    }
}

#[component]
pub(crate) fn PhaseButtons(PhaseProps { run, lang }: &PhaseProps) -> Html {
    let bar =
        use_run_at(UpdateRate::ClusterRedraw, run, |run| run.phases(|phases, player| PhaseBar::new(player, phases)));
    let root = use_node_ref();
    // Only the ratios of the widths matter, so they are scaled to whole numbers.
    let columns: String =
        bar.segments.iter().map(|segment| format!("minmax(0, {}fr) ", (segment.width_fraction * 1e4) as u32)).collect();
    // Set the columns through the DOM, because the content security policy forbids a `style` attribute.
    use_element(&root, columns.clone(), move |root: Element| {
        let _ = root.unchecked_into::<HtmlElement>().style().set_property("grid-template-columns", &columns);
    });

    let render_segment = |(index, &segment): (usize, &PhaseSegment)| phase_button(run, &bar, index, segment, *lang);
    html! {
        <div class="phase-bar" ref={root} role="group" aria-label={lang.text(phrase::PhasesLabel)}>
            { for bar.segments.iter().enumerate().map(render_segment) }
        </div>
    }
}

/// Renders the segment at `index` of the bar. A lone segment is only a label.
fn phase_button(run: &RunHandle, bar: &PhaseBar, index: usize, segment: PhaseSegment, lang: Lang) -> Html {
    let full_label = segment.kind.label(ConceptSet::EMPTY, lang);
    let label = segment.kind.label(bar.hidden, lang);
    if bar.segments.len() == 1 {
        let title = (label != full_label).then_some(full_label);
        return html! { <p key={index} {title}>{ label }</p> };
    }

    let is_past = index < bar.current_index;
    let is_current = index == bar.current_index;
    let is_outcome = matches!(segment.kind, SegmentKind::Rest(_));
    let has_icon = matches!(segment.kind, SegmentKind::Phase(kind) if !kind.is_steady());
    let class = classes!(is_past.then_some("past"), is_outcome.then_some("final"), (!has_icon).then_some("no-icon"));
    let color = match main_message(segment.kind) {
        Some(kind) if is_current => Some(["k-", glyph::of(kind).hue].concat()),
        _ => None,
    };

    let run = run.clone();
    html! {
        <button key={index} type="button" {class} title={full_label}
            aria-current={is_current.then_some("step")}
            onclick={move |_| run.play(PlaybackCommand::GoToPhase(segment))}>
            { phase_icon(segment.kind) }<b class={color}>{ label }</b>
            if let Some(duration) = bar.duration(index) { { " " }{ phase_duration(duration, lang) } }
        </button>
    }
}

/// Renders how long a phase took.
pub(crate) fn phase_duration(duration: Span, lang: Lang) -> Html {
    html! { <small class={(duration >= MIN_LONG_PHASE).then_some("long")}>{ lang.span_fine(duration) }</small> }
}

fn phase_icon(kind: SegmentKind) -> Html {
    match kind {
        SegmentKind::Phase(PhaseKind::Detect) => icon::MAGNIFIER.view(),
        SegmentKind::Phase(PhaseKind::Wait) => icon::HOURGLASS.view(),
        _ => main_message(kind).map(|message| svg::glyph(glyph::of(message), "14")).unwrap_or_default(),
    }
}

/// Returns the kind of message that gives a phase its icon and color.
const fn main_message(kind: SegmentKind) -> Option<Kind> {
    let SegmentKind::Phase(kind) = kind else { return None };
    Some(match kind {
        PhaseKind::Quorum | PhaseKind::Blocked | PhaseKind::Detect | PhaseKind::Wait => return None,
        PhaseKind::Probe => Kind::Probe,
        PhaseKind::Propose => Kind::Propose,
        PhaseKind::Vote => Kind::Ack,
        PhaseKind::Victory => Kind::Victory,
        PhaseKind::Recover => Kind::Collect,
        PhaseKind::Commit => Kind::Commit,
    })
}
