//! The image that replaces a figure's view on paper. The live view cannot follow the paper's width and colors.

use monscope_core::internal::{FigureView, SequenceLayout, SequenceOptions, figure_layout};
use monscope_core::view::{Moving, Room, Scene, StagePicture};
use web_sys::Element;

use super::Controller;
use crate::page::browser::print::scalable_svg;
use crate::page::sequence::current_sequence;
use crate::page::stage::canvas::{measure_text_scale, read_palette};

/// Each column width as (CSS class, image width), in pixels. Scripts cannot measure the paper, so both images are
/// rendered, and the style sheet shows one.
const COLUMNS: [(&str, f32); 2] = [("for-narrow", 380.0), ("for-wide", 640.0)];
const CLUSTER_HEIGHT: f32 = 330.0;

/// Returns the markup for the current moment, in the font of `container`. It is empty if there is nothing to draw.
pub(super) fn render_images(controller: &Controller, container: &Element) -> String {
    let (run, lang) = (&controller.run, controller.lang);
    let text_scale = read_palette(container).map_or(1.0, |palette| measure_text_scale(&palette.font));
    let render_image = |(class, width)| match controller.spec.view {
        FigureView::Cluster | FigureView::Code(_) => {
            let scene = Scene { now: run.now(), ..(*run.scene()).clone() };
            let room = Room { width, height: CLUSTER_HEIGHT, text: text_scale, clear: Vec::new() };
            let (layout, mut moving) = (figure_layout(&room, &scene, lang), Moving::default());
            moving.update(&scene, &layout, scene.now, false);
            let provenance = run.with_source(|source| source.provenance());
            let shapes = StagePicture::with_provenance(&scene, &provenance, &layout, lang).shapes(&moving);
            Some(scalable_svg(class, &shapes, (layout.width, layout.height)))
        }
        FigureView::Sequence => {
            let sequence = Some(current_sequence(run)).filter(|sequence| !sequence.is_empty())?;
            let options = SequenceOptions { width, text_scale, lang, is_touch: false, expanded_rows: None };
            let mut layout = SequenceLayout::new(&sequence, &options);
            layout.body.append(&mut layout.header);
            Some(scalable_svg(class, &layout.body, layout.size))
        }
    };
    COLUMNS.into_iter().filter_map(render_image).collect()
}
