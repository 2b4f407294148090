//! Encodes a display list as numbers and strings, which `www/workers/painter.js` paints on a canvas.

use monscope_core::text::Line;

use super::{Form, HUES, Shape, text_run_style};

/// Drawing commands for a canvas. `numbers` starts with the width and height in CSS pixels, the device pixel ratio, and
/// the horizontal range to repaint.
#[derive(Clone, Debug, PartialEq)]
pub struct Commands {
    pub numbers: Vec<f32>,
    /// The SVG path data and text strings of the shapes, each followed by a newline.
    pub strings: String,
}

impl Commands {
    pub fn new((width, height): (f32, f32), pixel_ratio: f32, (repaint_from_x, repaint_to_x): (f32, f32)) -> Self {
        Self { numbers: vec![width, height, pixel_ratio, repaint_from_x, repaint_to_x], strings: String::new() }
    }

    /// Appends the commands that draw `shapes`. Each shape is encoded as:
    ///
    /// 1. A tag for its [`Form`], and one parameter, such as a corner radius.
    /// 2. Its colors and stroke style.
    /// 3. The number of copies to draw, and the coordinates of each.
    /// 4. For text only, the number of styled segments, and the color and font weight of each.
    pub fn add(&mut self, shapes: &[Shape]) {
        for shape in shapes {
            self.add_shape(shape);
        }
    }

    fn add_shape(&mut self, Shape { form, pen, at: instances }: &Shape) {
        let header = match form {
            Form::Lines => [0.0, 0.0],
            Form::Boxes(corner_radius) => [1.0, *corner_radius],
            Form::Circles => [2.0, 0.0],
            Form::Path(_) => [3.0, 0.0],
            Form::Text(_, _, anchor) => [4.0, f32::from(*anchor as u8)],
        };
        self.numbers.extend(header);

        let (dash, gap) = pen.dash;
        self.numbers.extend([encode_color(pen.fill), encode_color(pen.stroke)]);
        self.numbers.extend([pen.width, dash, gap]);
        self.numbers.extend([f32::from(u8::from(pen.round)), pen.opacity]);

        self.numbers.push(instances.len() as f32);
        self.numbers.extend(instances.iter().flatten());

        match form {
            Form::Path(path_data) => self.push_string(path_data),
            Form::Text(Line(segments), weight, _) => {
                self.numbers.push(segments.len() as f32);
                for segment in segments {
                    let (color, weight) = text_run_style(segment.role, pen.fill, *weight);
                    self.numbers.extend([encode_color(color), f32::from(weight)]);
                    self.push_string(&segment.text);
                }
            }
            Form::Lines | Form::Boxes(_) | Form::Circles => {}
        }
    }

    fn push_string(&mut self, string: &str) {
        self.strings.extend(string.chars().map(|c| if c == '\n' { ' ' } else { c }));
        self.strings.push('\n');
    }
}

/// Returns the index of a color in [`HUES`], or -1 for no color.
fn encode_color(color_name: &str) -> f32 {
    HUES.iter().position(|name| *name == color_name).map_or(-1.0, |index| index as f32)
}
