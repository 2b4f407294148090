//! The phase bar, and the sentence that describes the current phase.

use monscope_core::internal::{Claim, PhaseBar, PhaseKind, PhaseSegment};
use monscope_core::mon::Kind;
use monscope_core::text::Phrase;
use monscope_core::view::draw::glyph;
use monscope_core::view::wording::Lang;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::browser::{icon, use_element};
use super::stage::svg;
use super::state::{RunHandle, UpdateRate, use_run_at};

#[derive(PartialEq, Properties)]
pub struct PhaseProps {
    pub run: RunHandle,
    pub lang: Lang,
}

#[component]
pub fn PhaseSentence(PhaseProps { run, lang }: &PhaseProps) -> Html {
    let phase_summary =
        use_run_at(UpdateRate::ClusterRedraw, run, |run| run.phases(|phases, player| Claim::current(player, phases)));
    let line = run.with_player(|player| phase_summary.sentence(player, *lang));
    html! {
        <div class="phase-sentence" role="note" aria-label={lang.say(Phrase::PhasesSentence)}>
            <span>{ svg::line(&line) }</span>
        </div>
    }
}

#[component]
pub fn PhaseButtons(PhaseProps { run, lang }: &PhaseProps) -> Html {
    let (bar, is_locked) = use_run_at(UpdateRate::ClusterRedraw, run, |run| {
        (run.phases(|phases, player| PhaseBar::new(player, phases)), run.story().is_question_open())
    });
    let root = use_node_ref();
    let columns: String =
        bar.segments.iter().map(|segment| format!("minmax(0, {}fr) ", (segment.width_fraction * 1e4) as u32)).collect();
    // Set the columns through the DOM, because the content security policy forbids a `style` attribute.
    use_element(&root, columns.clone(), move |root: Element| {
        let _ = root.unchecked_into::<HtmlElement>().style().set_property("grid-template-columns", &columns);
    });
    let phase_button = |segment: &PhaseSegment| {
        let (index, run) = (segment.index, run.clone());
        let (is_past, is_current) = (index < bar.current_index, index == bar.current_index);
        let duration_text = bar.duration(segment).map(|span| lang.span_fine(span));
        html! {
            <button key={index} type="button" class={is_past.then_some("past")}
                aria-current={is_current.then_some("step")} disabled={is_locked}
                onclick={move |_| run.go_to_phase(index)}>
                { phase_icon(segment.kind) }<b>{ lang.say(segment.kind.label()) }</b>
                if let Some(duration_text) = duration_text { { " " }<span>{ duration_text }</span> }
            </button>
        }
    };
    html! {
        <div class={classes!("phase-bar", bar.is_long_run.then_some("long-run"))} ref={root} role="group"
            aria-label={lang.say(Phrase::PhasesLabel)}>{ for bar.segments.iter().map(phase_button) }</div>
    }
}

fn phase_icon(kind: PhaseKind) -> Html {
    let message_kind = match kind {
        PhaseKind::Quorum | PhaseKind::Blocked => return Html::default(),
        PhaseKind::Detect | PhaseKind::Wait => return icon::NEXT.view(),
        PhaseKind::Probe => Kind::Probe,
        PhaseKind::Propose => Kind::Propose,
        PhaseKind::Vote => Kind::Ack,
        PhaseKind::Victory => Kind::Victory,
        PhaseKind::Recover => Kind::Collect,
        PhaseKind::Commit => Kind::Commit,
    };
    svg::glyph(glyph::of(message_kind), "14")
}
