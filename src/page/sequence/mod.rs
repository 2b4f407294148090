//! The sequence diagram of the current election. Its highlighted row follows playback.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::rc::Rc;

use monscope_core::mon::{MonId, Time};
use monscope_core::player::phases::PhaseKind;
use monscope_core::sim::EventId;
use monscope_core::text::Lang;
use monscope_view::draw::Shape;
use monscope_view::draw::svg::{element, tenths};
use monscope_view::panels::sequence::{Sequence, SequenceArea, SequenceLayout, SequenceOptions, SequenceRounds};
use monscope_view::playback::PlaybackCommand;
use web_sys::Element;
use yew::prelude::*;

use super::browser::host::scroll_down_by;
use super::browser::keys::plain_key;
use super::browser::{SizeObserver, has_coarse_pointer, rendered_scale, use_element};
use super::stage::canvas::{measure_text_scale, read_palette};
use super::state::{RunHandle, use_run};
use crate::phrase;

/// Returns the diagram of the election in progress, or else of the latest election.
pub(crate) fn current_sequence(run: &RunHandle) -> Sequence {
    run.phases(|phases, player| Sequence::new(player, phases, &SequenceRounds::current(phases, player)))
}

/// A diagram's layout, and its shapes rendered as SVG.
struct Drawing {
    layout: SequenceLayout,
    header: Html,
    body: Html,
    header_view_box: String,
    body_view_box: AttrValue,
}

impl Drawing {
    fn new(sequence: &Sequence, options: &SequenceOptions) -> Self {
        let layout = SequenceLayout::new(sequence, options);
        let (width, height) = layout.size;
        let header_height = layout.header_height;
        let view_box = |top, height| [0.0, top, width, height].map(tenths).join(" ");
        let header_view_box = view_box(0.0, header_height);
        let body_view_box = view_box(header_height, height - header_height);

        let header = render_svg(&layout.header, &header_view_box);
        let body = render_svg(&layout.body, &body_view_box);
        Self { layout, header, body, header_view_box, body_view_box: body_view_box.into() }
    }
}

fn render_svg(shapes: &[Shape], view_box: &str) -> Html {
    let shapes: String = shapes.iter().map(element).collect();
    // Unchecked HTML is safe here, because `monscope-view` escapes all text.
    Html::from_html_unchecked(format!(r#"<svg viewBox="{view_box}" aria-hidden="true">{shapes}</svg>"#).into())
}

#[derive(PartialEq, Properties)]
pub(crate) struct SequenceProps {
    pub run: RunHandle,
    pub lang: Lang,
    #[prop_or_default]
    pub highlighted_mon: Option<MonId>,
    /// The phase that a figure's link is about, and the period up to the link's stop. If one row summarizes the
    /// phase's messages, that row starts expanded.
    #[prop_or_default]
    pub linked_phase: Option<(PhaseKind, RangeInclusive<Time>)>,
    /// Receives the event of a selected row, after the clock has moved to it.
    #[prop_or_default]
    pub on_select: Callback<EventId>,
}

#[component]
pub(crate) fn SequenceDiagram(props: &SequenceProps) -> Html {
    let run = &props.run;
    let lang = props.lang;
    let node = use_node_ref();
    let (width, text_scale) = use_measurements(&node);
    let sequence = use_current_sequence(run);
    let is_touch = *use_memo((), |()| has_coarse_pointer());
    let opened_row = props.linked_phase.as_ref().and_then(|(kind, period)| sequence.group_row(*kind, period));
    let expanded_events = use_expanded_events(opened_row);
    let options =
        SequenceOptions { width, text_scale, lang, is_touch, expanded_rows: Some((*expanded_events).clone()) };
    let drawing = use_memo((SharedSequence(sequence.clone()), options), |(SharedSequence(sequence), options)| {
        Drawing::new(sequence, options)
    });

    let row_areas = &drawing.layout.areas;
    let (current_area_index, last_click) = use_current_area(props, &sequence, row_areas);
    let reached_row_count = run.with_player(|player| sequence.reached_row_count(player));
    let last_area_index = current_area_index.map(|index| last_area_of(index, row_areas));
    use_element(&node, (current_area_index, drawing.layout.size), move |scroller: Element| {
        reveal_current_row(&scroller, last_area_index?)
    });

    let render_highlight = |view_box: &str| {
        let shapes = drawing.layout.column_highlight(props.highlighted_mon?)?;
        Some(html! { <div class="sequence-highlight">{ render_svg(&shapes, view_box) }</div> })
    };
    let (diagram_width, _) = drawing.layout.size;
    let row_rect = |(index, area): (usize, &SequenceArea)| {
        let on_activate = on_row_activate(props, index, area, &expanded_events, &last_click);
        render_row(area, diagram_width, current_area_index == Some(index), on_activate)
    };

    html! {
        <div class="sequence" ref={node}>
            if sequence.is_empty() {
                <p class="dim">{ lang.text(phrase::SequenceEmpty) }</p>
            } else {
                <div class="sequence-header">
                    { drawing.header.clone() }
                    { render_highlight(&drawing.header_view_box) }
                </div>
                <div class="sequence-body">
                    { drawing.body.clone() }
                    { render_future_veil(&drawing, reached_row_count) }
                    { render_highlight(&drawing.body_view_box) }
                    <svg class="sequence-rows" viewBox={drawing.body_view_box.clone()} role="group"
                        aria-label={lang.text(phrase::SequenceRows)}>
                        { for row_areas.iter().enumerate().map(row_rect) }</svg>
                </div>
                { for drawing.layout.footnotes.iter().map(|note| html! { <p class="sequence-note">{ note }</p> }) }
            }
        </div>
    }
}

/// Returns [`current_sequence`], which is rebuilt only when the run's history or the shown rounds change.
#[hook]
fn use_current_sequence(run: &RunHandle) -> Rc<Sequence> {
    let cache_key = use_run(run, |run| {
        let revision = run.revision();
        (revision.loads, revision.history, run.phases(SequenceRounds::current))
    });
    use_memo(cache_key, |_| current_sequence(run))
}

/// Returns the events that identify the expanded rows. When `opened_row` changes, it becomes the only one.
#[hook]
fn use_expanded_events(opened_row: Option<u32>) -> UseStateHandle<BTreeSet<u32>> {
    let expanded_events = use_state(BTreeSet::new);
    let setter = expanded_events.setter();
    use_effect_with(opened_row, move |opened_row| {
        let mut events = BTreeSet::new();
        events.extend(opened_row);
        setter.set(events);
    });
    expanded_events
}

/// The number of loaded scenarios, and the moment that the run is at or is seeking.
type RunPosition = (u32, (Time, Option<u32>));

fn run_position(run: &RunHandle) -> RunPosition {
    (run.revision().loads, run.target_moment())
}

/// A click on a row, and the position that it moved the run to.
struct RowClick {
    area_index: usize,
    position: RunPosition,
}

/// Returns the index of the area to highlight, and a setter for the latest click.
#[hook]
fn use_current_area(
    props: &SequenceProps,
    sequence: &Sequence,
    areas: &[SequenceArea],
) -> (Option<usize>, UseStateSetter<Option<RowClick>>) {
    let run = &props.run;
    let position = use_run(run, run_position);
    let current_row = run.phases(|phases, player| match &props.linked_phase {
        // A victory can still be arriving when the recovery has begun.
        Some((kind, period)) if *period.end() == player.now() => sequence.current_row_in(*kind, player),
        _ => sequence.current_row(phases, player),
    });
    // Remember the clicked row, so that it is the one highlighted when several rows share an instant.
    let last_click = use_state(|| None::<RowClick>);

    let area_index = match &*last_click {
        Some(click) if click.position == position && click.area_index < areas.len() => Some(click.area_index),
        _ => areas.iter().position(|area| Some(area.row) == current_row),
    };
    (area_index, last_click.setter())
}

/// Returns the callback that seeks to a row. It also expands or collapses the row, if it is expandable.
fn on_row_activate(
    props: &SequenceProps,
    area_index: usize,
    area: &SequenceArea,
    expanded_events: &UseStateHandle<BTreeSet<u32>>,
    last_click: &UseStateSetter<Option<RowClick>>,
) -> Callback<()> {
    let run = props.run.clone();
    let on_select = props.on_select.clone();
    let expanded_events = expanded_events.clone();
    let last_click = last_click.clone();
    let target = area.target;
    let is_expandable = area.is_expanded.is_some();
    Callback::from(move |()| {
        if is_expandable {
            let toggled_events = &*expanded_events ^ &BTreeSet::from([target.event]);
            expanded_events.set(toggled_events);
        }

        run.play(PlaybackCommand::PauseAt((target.at, (!target.is_gap).then_some(target.event))));
        if let Ok(event) = target.event.try_into() {
            on_select.emit(EventId(event));
        }
        last_click.set(Some(RowClick { area_index, position: run_position(&run) }));
    })
}

/// Renders the translucent cover that makes the rows faint that have not happened yet.
fn render_future_veil(drawing: &Drawing, reached_row_count: usize) -> Option<Html> {
    let top = drawing.layout.areas.iter().find(|area| area.row >= reached_row_count)?.top;
    let height = drawing.layout.rows_bottom - top;
    Some(html! {
        <svg class="sequence-future" viewBox={drawing.body_view_box.clone()} aria-hidden="true">
            <rect y={tenths(top)} width="100%" height={tenths(height)} />
        </svg>
    })
}

/// Renders the button that covers a row of a diagram that is `width` pixels wide.
fn render_row(area: &SequenceArea, width: f32, is_current: bool, on_activate: Callback<()>) -> Html {
    let onclick = on_activate.reform(|_: MouseEvent| ());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if matches!(plain_key(&event).as_deref(), Some("Enter" | " ")) {
            event.prevent_default();
            on_activate.emit(());
        }
    });

    html! {
        <rect x="1" y={tenths(area.top)} width={tenths(width - 2.0)} height={tenths(area.height)}
            rx="4" role="button" tabindex="0" aria-label={area.description.clone()}
            aria-expanded={area.is_expanded.map(|is_expanded| is_expanded.to_string())}
            aria-current={is_current.then_some("step")} {onclick} {onkeydown} />
    }
}

/// A diagram that is compared by pointer, which is cheaper than comparing its contents.
struct SharedSequence(Rc<Sequence>);

impl PartialEq for SharedSequence {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Returns the element's width in pixels, and the text scale of its font (see `measure_text_scale`).
#[hook]
fn use_measurements(node: &NodeRef) -> (f32, f32) {
    let measurements = use_state_eq(|| (0.0, 1.0));
    let setter = measurements.setter();
    use_element(node, (), move |element: Element| {
        let scale = read_palette(&element).map_or(1.0, |palette| measure_text_scale(&palette.font));
        let observed_element = element.clone();
        SizeObserver::new(&element, move || setter.set((observed_element.client_width() as f32, scale)))
    });
    *measurements
}

/// Returns the index of the last message of an expanded row. Any other area is its own last one.
fn last_area_of(index: usize, areas: &[SequenceArea]) -> usize {
    let area = &areas[index];
    if area.is_expanded != Some(true) {
        return index;
    }
    areas.iter().rposition(|other| other.row == area.row).unwrap_or(index)
}

/// Scrolls the current row to the middle, unless it is visible. The row extends to the area at `last_area_index`.
fn reveal_current_row(scroller: &Element, last_area_index: usize) -> Option<()> {
    let first_area = scroller.query_selector("[aria-current]").ok()??;
    let last_area = first_area.parent_element()?.children().item(last_area_index as u32)?;
    let row_top = first_area.get_bounding_client_rect().top();
    let row_bottom = last_area.get_bounding_client_rect().bottom();
    let header = scroller.first_element_child()?.get_bounding_client_rect();
    let viewport = scroller.get_bounding_client_rect();

    // The header is usually sticky, and then covers the top of the viewport.
    let top = header.bottom().max(viewport.top());
    let bottom = viewport.bottom();
    if row_top < top || row_bottom > bottom {
        let offset_from_center = (row_top + row_bottom - top - bottom) / 2.0;
        // If an expanded row does not fit, its beginning matters most.
        let offset = offset_from_center.min(row_top - top);
        scroll_down_by(scroller, offset / f64::from(rendered_scale(scroller)));
    }
    Some(())
}
