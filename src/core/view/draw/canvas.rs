//! Encodes a display list as numbers and strings, which `www/workers/painter.js` paints on a canvas.

use super::{Form, HUES, Shape, accent};

/// Drawing commands for a canvas. `numbers` starts with the width and height in CSS pixels, the device pixel ratio, and
/// the horizontal range to repaint.
#[derive(Clone, Debug, PartialEq)]
pub struct Commands {
    pub numbers: Vec<f32>,
    /// Paths and texts, each ended by a line break.
    pub words: String,
}

impl Commands {
    pub fn new((width, height): (f32, f32), ratio: f32, (from, to): (f32, f32)) -> Self {
        Self { numbers: vec![width, height, ratio, from, to], words: String::new() }
    }

    /// Appends shapes, each encoded as a form tag, a form parameter, the pen, the instance count and the instances.
    /// Text is followed by its number of runs, and by the color and weight of each run.
    pub fn add(&mut self, shapes: &[Shape]) {
        let place = |hue: &str| HUES.iter().position(|known| *known == hue);
        let colour = |hue: &str| place(hue).map_or(-1.0, |place| place as f32);
        for Shape { form, pen, at } in shapes {
            let form_and_more = match form {
                Form::Lines => [0.0, 0.0],
                Form::Boxes(corner) => [1.0, *corner],
                Form::Circles => [2.0, 0.0],
                Form::Path(d) => {
                    self.word(d);
                    [3.0, 0.0]
                }
                Form::Text(_, _, anchor) => [4.0, f32::from(*anchor as u8)],
            };
            self.numbers.extend(form_and_more);
            self.numbers.extend([colour(pen.fill), colour(pen.stroke)]);
            self.numbers.extend([pen.width, pen.dash.0, pen.dash.1]);
            self.numbers.extend([f32::from(u8::from(pen.round)), pen.opacity]);
            self.numbers.push(at.len() as f32);
            self.numbers.extend(at.iter().flatten());
            if let Form::Text(line, weight, _) = form {
                self.numbers.push(line.0.len() as f32);
                for run in &line.0 {
                    let (hue, weight) = accent(run.role, pen.fill, *weight);
                    self.numbers.extend([colour(hue), f32::from(weight)]);
                    self.word(&run.text);
                }
            }
        }
    }

    fn word(&mut self, word: &str) {
        self.words.extend(word.chars().map(|c| if c == '\n' { ' ' } else { c }));
        self.words.push('\n');
    }
}
