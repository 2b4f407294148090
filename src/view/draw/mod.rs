//! The display list: a description of a picture that is independent of the renderer.
//!
//! There are three back ends: [`svg`] writes static SVG, [`canvas`] encodes commands for `www/workers/painter.js`, and
//! [`animation`] writes animated SVG.

pub mod animation;
pub mod canvas;
pub mod glyph;
mod picture;
pub mod svg;
pub mod text_width;
pub(crate) mod vector;

pub use picture::Picture;

use std::borrow::Cow;

use monscope_core::text::{Line, Role, Tone};

pub type Point = (f32, f32);

/// The color names, which are the style sheet's custom properties without the leading dashes.
pub const HUES: [&str; 32] = [
    "bg",
    "panel",
    "sunk",
    "line",
    "edge",
    "link",
    "ink",
    "ink-2",
    "ink-3",
    "leader",
    "leader-ink",
    "leader-soft",
    "peon",
    "peon-ink",
    "peon-soft",
    "electing",
    "electing-ink",
    "electing-soft",
    "probing",
    "probing-ink",
    "probing-soft",
    "sync",
    "sync-ink",
    "sync-soft",
    "down",
    "down-ink",
    "down-soft",
    "fault",
    "fault-ink",
    "outage",
    "paxos",
    "on-leader",
];

/// The colors and font of a theme.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Palette {
    /// The CSS color for each name in [`HUES`], in the same order.
    pub colors: Vec<String>,
    pub font: String,
}

/// A shape's fill and stroke. An empty color name paints nothing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pen {
    pub fill: &'static str,
    pub stroke: &'static str,
    width: f32,
    /// The lengths of dash and gap; without a gap, the line is solid.
    pub(crate) dash: (f32, f32),
    /// Whether line caps and joins are round.
    pub round: bool,
    pub opacity: f32,
}

impl Pen {
    pub(crate) const fn fill(fill: &'static str) -> Self {
        Self { fill, stroke: "", width: 0.0, dash: (0.0, 0.0), round: false, opacity: 1.0 }
    }

    pub(crate) const fn line(stroke: &'static str, width: f32) -> Self {
        Self::fill("").outlined(stroke, width)
    }

    #[must_use]
    pub(crate) const fn outlined(mut self, stroke: &'static str, width: f32) -> Self {
        self.stroke = stroke;
        self.width = width;
        self
    }

    #[must_use]
    pub(crate) const fn dashed(mut self, dash: f32, gap: f32) -> Self {
        self.dash = (dash, gap);
        self
    }

    #[must_use]
    pub(crate) const fn dotted(self, gap: f32) -> Self {
        // A very short dash with round caps is a dot.
        self.dashed(0.1, gap).round()
    }

    #[must_use]
    pub(crate) const fn round(mut self) -> Self {
        self.round = true;
        self
    }

    #[must_use]
    pub(crate) const fn opacity(mut self, opacity: f32) -> Self {
        self.opacity = opacity;
        self
    }
}

/// The horizontal alignment of text relative to its position.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Anchor {
    #[default]
    Start,
    Middle,
    End,
}

/// The kind of a shape, which determines the meaning of the four numbers in each entry of [`Shape::at`].
#[derive(Clone, Debug, PartialEq)]
pub enum Form {
    /// Line segments, drawn as one path: `[x1, y1, x2, y2]`.
    Lines,
    /// Rectangles with this corner radius: `[left, top, width, height]`.
    Boxes(f32),
    /// Circles, or arcs that run clockwise from the top: `[x, y, radius, fraction drawn]`.
    Circles,
    /// SVG path data: `[x, y, clockwise degrees, scale]`.
    Path(Cow<'static, str>),
    /// Text with its font weight and alignment: `[x, baseline, font size, clockwise degrees]`.
    Text(Line, u16, Anchor),
}

/// Any number of copies of a rectangle, circle, path or other [`Form`], all with the same fill and stroke.
#[derive(Clone, Debug, PartialEq)]
pub struct Shape {
    pub form: Form,
    pub pen: Pen,
    /// The position and size of each copy. See [`Form`] for the meaning of the four numbers.
    pub at: Vec<[f32; 4]>,
}

impl Shape {
    pub(crate) const fn new(form: Form, pen: Pen, instances: Vec<[f32; 4]>) -> Self {
        Self { form, pen, at: instances }
    }

    pub(crate) fn line(pen: Pen, a: Point, b: Point) -> Self {
        Self::new(Form::Lines, pen, vec![[a.0, a.1, b.0, b.1]])
    }

    pub(crate) fn circle(pen: Pen, (x, y): Point, radius: f32) -> Self {
        Self::new(Form::Circles, pen, vec![[x, y, radius, 1.0]])
    }

    pub(crate) fn path(pen: Pen, path_data: impl Into<Cow<'static, str>>, instance: [f32; 4]) -> Self {
        Self::new(Form::Path(path_data.into()), pen, vec![instance])
    }

    pub(crate) fn filled_box(fill: &'static str, instance: [f32; 4]) -> Self {
        Self::new(Form::Boxes(0.0), Pen::fill(fill), vec![instance])
    }

    pub(crate) fn text(line: Line, (x, y): Point, font: TextStyle) -> Self {
        let form = Form::Text(line, font.weight, font.anchor);
        Self::new(form, Pen::fill(font.hue), vec![[x, y, font.size, 0.0]])
    }

    pub fn move_by(&mut self, dx: f32, dy: f32) {
        for [x, y, end_x, end_y] in &mut self.at {
            *x += dx;
            *y += dy;
            // In the other forms, the last two numbers are not a position.
            if self.form == Form::Lines {
                *end_x += dx;
                *end_y += dy;
            }
        }
    }
}

/// A text style: color, font size, weight and alignment.
#[derive(Clone, Copy, Debug)]
pub struct TextStyle {
    pub(crate) hue: &'static str,
    pub size: f32,
    pub weight: u16,
    pub(crate) anchor: Anchor,
}

impl TextStyle {
    pub(crate) const fn new(color_name: &'static str, size: f32) -> Self {
        Self { hue: color_name, size, weight: 400, anchor: Anchor::Start }
    }

    #[must_use]
    pub(crate) const fn weight(mut self, weight: u16) -> Self {
        self.weight = weight;
        self
    }

    #[must_use]
    pub(crate) const fn anchor(mut self, anchor: Anchor) -> Self {
        self.anchor = anchor;
        self
    }
}

/// Returns the color and font weight of a text run, given those of the surrounding text.
const fn text_run_style(role: Role, color: &'static str, weight: u16) -> (&'static str, u16) {
    let color = match role {
        Role::Plain => return (color, weight),
        Role::Strong => color,
        Role::Dim => return ("ink-3", 400),
        Role::Tone(Tone::Leader) => "leader-ink",
        Role::Tone(Tone::Peon) => "peon-ink",
        Role::Tone(Tone::Electing) => "electing-ink",
        Role::Tone(Tone::Probing) => "probing-ink",
        Role::Tone(Tone::Sync) => "sync-ink",
        Role::Tone(Tone::Down) => "down-ink",
        Role::Tone(Tone::Fault) => "fault-ink",
    };
    (color, 600)
}

/// Returns the unit vector at a fraction of a full turn, clockwise from the top.
pub(crate) fn unit_vector(angle_turns: f32) -> Point {
    (sine(angle_turns), -sine(angle_turns + 0.25))
}

/// Returns the sine of an angle in full turns (1.0 is 360°), accurate to 1e-5. Used instead of `f32::sin`, which would
/// add kilobytes to the page's wasm.
fn sine(angle_turns: f32) -> f32 {
    // Use the symmetry of the sine to bring the angle within a quarter turn of zero, where the series is accurate.
    let fraction = angle_turns - angle_turns.floor();
    let fraction = match fraction {
        ..=0.25 => fraction,
        ..=0.75 => 0.5 - fraction,
        _ => fraction - 1.0,
    };

    // The Taylor series up to the ninth power, in Horner form.
    let x = fraction * std::f32::consts::TAU;
    let square = x * x;
    x * (1.0 - square / 6.0 * (1.0 - square / 20.0 * (1.0 - square / 42.0 * (1.0 - square / 72.0))))
}

/// Whether a point is inside the polygon formed by closing `outline`.
pub fn encloses(outline: &[Point], (x, y): Point) -> bool {
    // Ray casting: count the edges crossed by a ray from the point to the right.
    let mut previous = outline.last().copied().unwrap_or_default();
    let mut is_inside = false;
    for corner in outline {
        let (x1, y1) = previous;
        let (x2, y2) = *corner;
        let spans_ray = (y1 > y) != (y2 > y);
        if spans_ray && x < x1 + (y - y1) / (y2 - y1) * (x2 - x1) {
            is_inside = !is_inside;
        }
        previous = *corner;
    }
    is_inside
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn concave_outline_encloses_only_interior_points() {
        let concave_outline = [(0.0, 0.0), (10.0, 0.0), (10.0, 10.0), (5.0, 2.0), (0.0, 10.0)];
        assert!(encloses(&concave_outline, (1.0, 5.0)) && encloses(&concave_outline, (9.0, 5.0)));
        assert!(!encloses(&concave_outline, (5.0, 5.0)), "a point in the notch should be outside");
        assert!(!encloses(&concave_outline, (-1.0, 5.0)) && !encloses(&concave_outline, (11.0, 5.0)));
        assert!(!encloses(&concave_outline[..2], (5.0, 0.0)) && !encloses(&[], (0.0, 0.0)));
    }

    #[test]
    fn unit_vector_starts_at_top_and_turns_clockwise() {
        for (angle_turns, (x, y)) in [(0.0, (0.0, -1.0)), (0.25, (1.0, 0.0)), (0.5, (0.0, 1.0))] {
            let (actual_x, actual_y) = unit_vector(angle_turns);
            assert!((actual_x - x).abs() < 1e-4 && (actual_y - y).abs() < 1e-4, "{angle_turns}");
        }
    }
}
