//! What replaces a figure's live parts on paper. The live view cannot follow the paper's width and colors.

use std::rc::Rc;

use monscope_core::player::Player;
use monscope_core::player::phases::Phases;
use monscope_core::text::{Lang, escape_xml};
use monscope_view::figure::layout::figure_layout;
use monscope_view::figure::spec::FigureView;
use monscope_view::panels::sequence::{Sequence, SequenceLayout, SequenceOptions, SequenceRounds};
use monscope_view::source::Source;
use monscope_view::stage::display::StagePicture;
use monscope_view::stage::in_motion::MovingParts;
use monscope_view::stage::layout::StageViewport;
use monscope_view::stage::scene::Scene;
use web_sys::Element;
use yew::prelude::*;

use super::Controller;
use super::values::printed_values;
use crate::browser::print::{fill_while_printing, scalable_svg};
use crate::browser::use_element;
use crate::stage::canvas::{measure_text_scale, read_palette};

/// Each column width as (CSS class, image width), in pixels. Scripts cannot measure the paper, so both images are
/// rendered, and the style sheet shows one.
const COLUMNS: [(&str, f32); 2] = [("for-narrow", 380.0), ("for-wide", 640.0)];
const CLUSTER_HEIGHT: f32 = 330.0;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Part {
    Clock,
    View,
    Caption,
    Values,
}

#[derive(PartialEq, Properties)]
pub(super) struct PrintedProps {
    pub controller: Rc<Controller>,
    pub part: Part,
}

/// Is printed instead of the next element, unless it is empty.
#[component]
pub(super) fn Printed(PrintedProps { controller, part }: &PrintedProps) -> Html {
    let node = use_node_ref();
    let controller = controller.clone();
    let part = *part;
    use_element(&node, (), move |element: Element| {
        fill_while_printing(element, move |container| render(&controller, part, container))
    });

    let part_class = match part {
        Part::View => Some("printed-view"),
        Part::Values => Some("printed-values"),
        Part::Clock | Part::Caption => None,
    };
    html! { <div class={classes!("printed", part_class)} ref={node}></div> }
}

fn render(controller: &Controller, part: Part, container: &Element) -> String {
    let lang = controller.lang;
    let images = |phases: &Phases, player: &Player| render_images(controller, phases, player, container);
    let Some(subject) = controller.printed_subject() else {
        // The live clock, caption and values are printed as they are.
        return if part == Part::View { controller.run.phases(images) } else { String::new() };
    };

    let player = &subject.player;
    match part {
        Part::Clock => format!(r#"<b class="figure-clock">{}</b>"#, escape_xml(&player.clock_text(lang))),
        Part::Values => printed_values(controller, &subject),
        Part::View => images(&Phases::analyzed(player), player),
        Part::Caption => {
            let text = escape_xml(&subject.clip.caption(player, &Phases::analyzed(player), lang).text());
            format!(r#"<div class="caption" part="caption"><p role="note">{text}</p></div>"#)
        }
    }
}

/// Returns the markup for the current moment, in the font of `container`. It is empty if there is nothing to draw.
fn render_images(controller: &Controller, phases: &Phases, player: &Player, container: &Element) -> String {
    let lang = controller.lang;
    let text_scale = read_palette(container).map_or(1.0, |palette| measure_text_scale(&palette.font));
    let render_image = |(class, width)| match controller.spec().view {
        FigureView::Cluster | FigureView::Code(_) => {
            let viewport = StageViewport { width, height: CLUSTER_HEIGHT, text_scale, reserved_areas: Vec::new() };
            Some(cluster_image(class, phases, player, &viewport, lang))
        }
        FigureView::Sequence => {
            let options = SequenceOptions { width, text_scale, lang, is_touch: false, expanded_rows: None };
            sequence_image(class, phases, player, &options)
        }
    };
    COLUMNS.into_iter().filter_map(render_image).collect()
}

fn cluster_image(class: &str, phases: &Phases, player: &Player, viewport: &StageViewport, lang: Lang) -> String {
    let scene = Scene { focus: phases.focus(player), ..player.scene() };
    let layout = figure_layout(viewport, &scene, lang);
    let mut moving = MovingParts::default();
    moving.update(&scene, &layout, scene.now, false);

    let shapes = StagePicture::with_provenance(&scene, &player.provenance(), &layout, lang).shapes(&moving);
    scalable_svg(class, &shapes, (layout.width, layout.height))
}

fn sequence_image(class: &str, phases: &Phases, player: &Player, options: &SequenceOptions) -> Option<String> {
    let sequence = Sequence::new(player, phases, &SequenceRounds::current(phases, player));
    if sequence.is_empty() {
        return None;
    }

    let mut layout = SequenceLayout::new(&sequence, options);
    layout.body.append(&mut layout.header);
    Some(scalable_svg(class, &layout.body, layout.size))
}
