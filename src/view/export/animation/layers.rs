//! Deduplicates the shapes of an animation's frames, and records the steps in which each shape is visible.

use std::ops::Range;

use crate::draw::Shape;

/// Shapes in drawing order, each with the ranges of steps in which it is visible.
#[derive(Default)]
pub(super) struct Layers {
    /// The shapes that a frame can reuse.
    recent: Vec<Layer>,
    earlier: Vec<Layer>,
}

type Layer = (Shape, Vec<Range<usize>>);

/// The number of shapes at which reuse starts afresh. Each frame searches them, and every epoch adds some.
const MAX_RECENT_SHAPES: usize = 2_000;

/// The placeholder end of a step range whose shape is still visible.
const OPEN_END: usize = usize::MAX;

impl Layers {
    /// Shows `shapes`, in their order, from `step` until the next frame.
    pub(crate) fn show(&mut self, step: usize, shapes: &[Shape]) {
        self.end_frame(step);
        let mut min_index = 0;
        for shape in shapes {
            min_index = self.show_shape(step, min_index, shape) + 1;
        }
    }

    fn end_frame(&mut self, step: usize) {
        for (_, ranges) in &mut self.recent {
            if let Some(last_range) = ranges.last_mut()
                && last_range.end == OPEN_END
            {
                last_range.end = step;
            }
        }
        if self.recent.len() > MAX_RECENT_SHAPES {
            self.earlier.append(&mut self.recent);
        }
    }

    /// Shows a shape at `min_index` or higher in the drawing order, and returns its index.
    fn show_shape(&mut self, step: usize, min_index: usize, shape: &Shape) -> usize {
        let index = match self.recent[min_index..].iter().position(|(other, _)| other == shape) {
            Some(offset) => min_index + offset,
            None => {
                self.recent.insert(min_index, (shape.clone(), Vec::new()));
                min_index
            }
        };

        let (_, ranges) = &mut self.recent[index];
        match ranges.last_mut() {
            // The shape was also in the previous frame, so reopen its range.
            Some(last_range) if last_range.end == step => last_range.end = OPEN_END,
            _ => ranges.push(step..OPEN_END),
        }
        index
    }

    pub(crate) fn into_shapes(mut self) -> Vec<Layer> {
        self.earlier.append(&mut self.recent);
        self.earlier
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::Pen;

    #[test]
    fn repeated_shapes_are_stored_once_in_drawing_order() {
        let circle = |radius: f32| Shape::circle(Pen::fill("bg"), (0.0, 0.0), radius);
        let mut layers = Layers::default();
        for (step, radii) in [[1.0, 3.0], [2.0, 3.0], [1.0, 3.0]].into_iter().enumerate() {
            layers.show(step, &radii.map(circle));
        }
        let shapes = layers.into_shapes();
        let range_starts = |ranges: &[Range<usize>]| ranges.iter().map(|steps| steps.start).collect::<Vec<_>>();
        let starts_by_radius: Vec<_> =
            shapes.iter().map(|(shape, ranges)| (shape.at[0][2], range_starts(ranges))).collect();
        assert_eq!(starts_by_radius, [(2.0, vec![1]), (1.0, vec![0, 2]), (3.0, vec![0])]);
    }

    #[test]
    fn a_shape_stays_visible_when_reuse_starts_afresh() {
        let circle = |radius: usize| Shape::circle(Pen::fill("bg"), (0.0, 0.0), radius as f32);
        let mut layers = Layers::default();
        for step in 0..MAX_RECENT_SHAPES + 10 {
            layers.show(step, &[circle(0), circle(step + 1)]);
        }
        let copies = layers.into_shapes().into_iter().filter(|(shape, _)| *shape == circle(0));
        let ranges: Vec<_> = copies.flat_map(|(_, ranges)| ranges).collect();
        assert_eq!(ranges, [0..MAX_RECENT_SHAPES, MAX_RECENT_SHAPES..OPEN_END]);
    }
}
