//! Merges a sequence of frames into distinct shapes, each with the steps in which it is visible.

use std::ops::Range;

use crate::view::Shape;

/// Shapes in drawing order, each with the ranges of steps in which it is visible.
#[derive(Default)]
pub(super) struct Layers(Vec<(Shape, Vec<Range<usize>>)>);

/// The end of the range of a shape that is still visible.
const OPEN: usize = usize::MAX;

impl Layers {
    /// Shows `shapes`, in their order, from `step` until the next frame.
    pub fn show(&mut self, step: usize, shapes: &[Shape]) {
        self.end(step);
        let mut above = 0;
        for shape in shapes {
            above = self.stand(step, above, shape) + 1;
        }
    }

    /// Like [`Self::show`], for shapes whose stacking order does not matter, so that each is stored only once.
    pub fn show_in_any_order(&mut self, step: usize, shapes: &[Shape]) {
        self.end(step);
        for shape in shapes {
            self.stand(step, 0, shape);
        }
    }

    fn end(&mut self, step: usize) {
        for last in self.0.iter_mut().filter_map(|(_, seen)| seen.last_mut()).filter(|last| last.end == OPEN) {
            last.end = step;
        }
    }

    /// Shows a shape at `min_index` or higher in the drawing order, and returns its index.
    fn stand(&mut self, step: usize, above: usize, shape: &Shape) -> usize {
        let known = self.0[above..].iter().position(|(known, _)| known == shape);
        let place = known.map_or(above, |place| above + place);
        if known.is_none() {
            self.0.insert(place, (shape.clone(), Vec::new()));
        }
        let seen = &mut self.0[place].1;
        match seen.last_mut().filter(|last| last.end == step) {
            Some(last) => last.end = OPEN,
            None => seen.push(step..OPEN),
        }
        place
    }

    pub fn into_shapes(self) -> Vec<(Shape, Vec<Range<usize>>)> {
        self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::view::draw::Pen;

    #[test]
    fn what_stays_is_kept_once_and_below_what_covers_it() {
        let disc = |r: f32| Shape::circle(Pen::fill("bg"), (0.0, 0.0), r);
        let mut layers = Layers::default();
        for (step, radii) in [[1.0, 3.0], [2.0, 3.0], [1.0, 3.0]].into_iter().enumerate() {
            layers.show(step, &radii.map(disc));
        }
        let shapes = layers.into_shapes();
        let begins = |seen: &[Range<usize>]| seen.iter().map(|steps| steps.start).collect::<Vec<_>>();
        let radii: Vec<_> = shapes.iter().map(|(shape, seen)| (shape.at[0][2], begins(seen))).collect();
        assert_eq!(radii, [(2.0, vec![1]), (1.0, vec![0, 2]), (3.0, vec![0])]);
    }
}
