//! Highlights the details that have just appeared, at the end of a `hide` line.

use monscope_core::scenario::ConceptSet;
use monscope_core::text::{Lang, Line};

use super::display::StagePicture;
use super::in_motion::MovingParts;
use super::layout::Layout;
use super::scene::Scene;
use crate::draw::{Form, Pen, Shape};

/// How long a highlight lasts. Must match the style sheet.
pub(crate) const HIGHLIGHT_MS: u32 = 1_600;

const HIGHLIGHT_PEN: Pen = Pen::line("leader", 10.0).round().opacity(0.4);

/// Returns a glow to draw behind each shape that `scene` shows, but would not show with `previously_hidden`.
pub fn reveal_highlights(scene: &Scene, previously_hidden: ConceptSet, layout: &Layout, lang: Lang) -> Vec<Shape> {
    let draw = |hidden: ConceptSet| {
        // A message would leave its glow behind.
        let scene = Scene { hidden, flights: Vec::new(), ..scene.clone() };
        let mut moving_parts = MovingParts::default();
        let reduced_motion = true;
        moving_parts.update(&scene, layout, scene.now, reduced_motion);
        StagePicture::new(&scene, layout, lang).shapes(&moving_parts)
    };

    let old_shapes = draw(previously_hidden.iter().chain(scene.hidden.iter()).collect());
    draw(scene.hidden).into_iter().filter(|shape| !old_shapes.contains(shape)).map(glow).collect()
}

fn glow(mut shape: Shape) -> Shape {
    // A styled span would keep its own fill, and show a stale countdown.
    if let Form::Text(line, ..) = &mut shape.form {
        *line = Line::plain(line.text());
    }
    Shape { pen: HIGHLIGHT_PEN, ..shape }
}
