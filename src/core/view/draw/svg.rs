//! Renders a display list as SVG. Each shape carries its own presentation attributes, so that any viewer can show it.

use super::xml::escape_xml;
use super::{Anchor, Form, HUES, Palette, Shape, accent, hand};

/// Prints a number with at most two decimals: `12`, `-0.5`, `1.25`.
pub fn number(value: f32) -> String {
    let hundredths = (value * 100.0).round() as i32;
    let sign = if hundredths < 0 { "-" } else { "" };
    let (whole, rest) = (hundredths.abs() / 100, hundredths.abs() % 100);
    let text = format!("{sign}{whole}.{rest:02}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Formats a coordinate to a tenth of a pixel, since finer differences are invisible.
pub fn tenths(value: f32) -> String {
    number((value * 10.0).round() / 10.0)
}

/// Renders shapes as a standalone SVG file.
pub fn file(shapes: &[Shape], (width, height): (f32, f32), title: &str, theme: &Palette) -> String {
    let colour = |hue: &str| {
        let place = HUES.iter().position(|known| *known == hue);
        let colour = place.and_then(|place| theme.colours.get(place));
        colour.cloned().unwrap_or_default()
    };
    let mut svg = Svg { out: String::from("<svg xmlns=\"http://www.w3.org/2000/svg\""), colour: &colour };
    svg.numbers(&[("width", width), ("height", height)]);
    let view_box = ["0 0", &tenths(width), &tenths(height)].join(" ");
    svg.attribute("viewBox", &view_box);
    svg.attribute("font-family", &theme.font);
    svg.out.push('>');
    if !title.is_empty() {
        svg.out.push_str("<title>");
        svg.escaped(title);
        svg.out.push_str("</title>");
    }
    shapes.iter().for_each(|shape| svg.shape(shape));
    svg.out.push_str("</svg>");
    svg.out
}

/// Renders a shape as one element, for a page whose style sheet defines the colors.
pub fn element(shape: &Shape) -> String {
    let mut svg = Svg { out: String::new(), colour: &|hue| ["var(--", hue, ")"].concat() };
    svg.shape(shape);
    svg.out
}

pub(super) struct Svg<'a> {
    pub out: String,
    pub colour: &'a dyn Fn(&str) -> String,
}

impl Svg<'_> {
    pub fn escaped(&mut self, text: &str) {
        self.out.push_str(&escape_xml(text));
    }

    pub fn attribute(&mut self, name: &str, value: &str) {
        self.out.push(' ');
        self.out.push_str(name);
        self.out.push_str("=\"");
        self.escaped(value);
        self.out.push('"');
    }

    pub fn numbers(&mut self, values: &[(&str, f32)]) {
        for (name, value) in values {
            self.attribute(name, &tenths(*value));
        }
    }

    fn colour(&mut self, name: &str, hue: &str) {
        let value = match hue {
            "" => String::from("none"),
            hue => (self.colour)(hue),
        };
        self.attribute(name, &value);
    }

    fn pen(&mut self, Shape { form, pen, .. }: &Shape) {
        self.colour("fill", pen.fill);
        if !pen.stroke.is_empty() {
            self.colour("stroke", pen.stroke);
            self.attribute("stroke-width", &number(pen.width));
        }
        if pen.dash.1 > 0.0 {
            let dash = [number(pen.dash.0), number(pen.dash.1)].join(" ");
            self.attribute("stroke-dasharray", &dash);
        }
        if pen.round {
            self.attribute("stroke-linecap", "round");
            self.attribute("stroke-linejoin", "round");
        }
        if pen.opacity < 1.0 {
            self.attribute("opacity", &number(pen.opacity));
        }
        let Form::Text(_, weight, anchor) = form else {
            return;
        };
        if *weight != 400 {
            self.attribute("font-weight", &weight.to_string());
        }
        match anchor {
            Anchor::Start => {}
            Anchor::Middle => self.attribute("text-anchor", "middle"),
            Anchor::End => self.attribute("text-anchor", "end"),
        }
        if !pen.stroke.is_empty() {
            self.attribute("paint-order", "stroke");
        }
    }

    pub fn shape(&mut self, shape: &Shape) {
        if shape.form == Form::Lines {
            let line = |[a, b, c, d]: &[f32; 4]| {
                ["M", &tenths(*a), " ", &tenths(*b), "L", &tenths(*c), " ", &tenths(*d)].concat()
            };
            self.out.push_str("<path");
            self.pen(shape);
            self.attribute("d", &shape.at.iter().map(line).collect::<String>());
            self.out.push_str("/>");
        } else if let [at] = shape.at[..] {
            self.place(shape, at, true);
        } else {
            self.out.push_str("<g");
            self.pen(shape);
            self.out.push('>');
            shape.at.iter().for_each(|at| self.place(shape, *at, false));
            self.out.push_str("</g>");
        }
    }

    fn place(&mut self, shape: &Shape, [x, y, z, w]: [f32; 4], with_pen: bool) {
        let tag = match &shape.form {
            Form::Boxes(_) => "<rect",
            Form::Circles if w >= 1.0 => "<circle",
            Form::Circles | Form::Path(_) | Form::Lines => "<path",
            Form::Text(..) => "<text",
        };
        self.out.push_str(tag);
        if with_pen {
            self.pen(shape);
        }
        match &shape.form {
            Form::Boxes(corner) => {
                self.numbers(&[("x", x), ("y", y), ("width", z), ("height", w)]);
                if *corner > 0.0 {
                    self.numbers(&[("rx", *corner)]);
                }
            }
            Form::Circles if w >= 1.0 => self.numbers(&[("cx", x), ("cy", y), ("r", z)]),
            Form::Circles => {
                let (end, r) = (hand(w), tenths(z));
                let (far, x1, y1) = (if w > 0.5 { " 1" } else { " 0" }, tenths(x), tenths(y - z));
                let (x2, y2) = (tenths(x + z * end.0), tenths(y + z * end.1));
                let arc = ["M", &x1, " ", &y1, "A", &r, " ", &r, " 0", far, " 1 ", &x2, " ", &y2];
                self.attribute("d", &arc.concat());
            }
            Form::Path(d) => {
                self.attribute("d", d);
                self.moved((x, y), z, w);
            }
            Form::Text(line, weight, _) => {
                if w == 0.0 {
                    self.numbers(&[("x", x), ("y", y)]);
                } else {
                    self.moved((x, y), w, 1.0);
                }
                self.numbers(&[("font-size", z)]);
                self.out.push('>');
                for run in &line.0 {
                    let hue = shape.pen.fill;
                    let (own_hue, own_weight) = accent(run.role, hue, *weight);
                    if (own_hue, own_weight) == (hue, *weight) {
                        self.escaped(&run.text);
                        continue;
                    }
                    self.out.push_str("<tspan");
                    self.colour("fill", own_hue);
                    self.attribute("font-weight", &own_weight.to_string());
                    self.out.push('>');
                    self.escaped(&run.text);
                    self.out.push_str("</tspan>");
                }
                self.out.push_str("</text>");
                return;
            }
            Form::Lines => {}
        }
        self.out.push_str("/>");
    }

    fn moved(&mut self, (x, y): (f32, f32), turn: f32, scale: f32) {
        let mut steps = Vec::new();
        if (x, y) != (0.0, 0.0) {
            steps.push(["translate(", &tenths(x), " ", &tenths(y), ")"].concat());
        }
        if turn != 0.0 {
            steps.push(["rotate(", &tenths(turn), ")"].concat());
        }
        if scale != 1.0 {
            steps.push(["scale(", &number(scale), ")"].concat());
        }
        if !steps.is_empty() {
            self.attribute("transform", &steps.join(" "));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::view::draw::{Pen, Type};
    use crate::view::wording::{Line, Role};

    #[test]
    fn numbers_have_no_needless_digits() {
        let all = [12.0, 12.34, -0.06, -7.0, 0.004, 1.25, 10.0].map(number);
        assert_eq!(all, ["12", "12.34", "-0.06", "-7", "0", "1.25", "10"]);
        assert_eq!([12.34, -0.06, 0.04].map(tenths), ["12.3", "-0.1", "0"]);
    }

    #[test]
    fn texts_stay_texts_and_keep_their_accents() {
        let mut line = Line::plain("<b> & ");
        line.push(Role::Strong, "\"2\"\0");
        let text = element(&Shape::text(line, (1.0, 2.0), Type::new("ink", 12.0)));
        assert_eq!(
            text,
            "<text fill=\"var(--ink)\" x=\"1\" y=\"2\" font-size=\"12\">&lt;b&gt; &amp; \
             <tspan fill=\"var(--ink)\" font-weight=\"600\">&quot;2&quot; </tspan></text>"
        );
    }

    #[test]
    fn a_shape_is_one_element_however_often_it_stands_there() {
        let pen = Pen::fill("leader");
        let two = Shape::new(Form::Boxes(0.0), pen, vec![[0.0, 0.0, 1.0, 2.0]; 2]);
        let printed = element(&two);
        assert!(printed.starts_with("<g fill=\"var(--leader)\"><rect ") && printed.ends_with("</g>"));
    }
}
