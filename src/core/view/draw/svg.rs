//! Renders a display list as SVG. Each shape carries its own presentation attributes, so that any viewer can show it.

use super::{Anchor, Form, HUES, Palette, Shape, run_style, unit_vector};
use crate::text::xml::escape_xml;

/// Prints a number with at most two decimals: `12`, `-0.5`, `1.25`.
pub fn number(value: f32) -> String {
    let hundredths = (value * 100.0).round() as i32;
    let sign = if hundredths < 0 { "-" } else { "" };
    let (integer, fraction) = (hundredths.abs() / 100, hundredths.abs() % 100);
    let text = format!("{sign}{integer}.{fraction:02}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Formats a coordinate to a tenth of a pixel, since finer differences are invisible.
pub fn tenths(value: f32) -> String {
    number((value * 10.0).round() / 10.0)
}

/// Renders shapes as a standalone SVG file.
pub fn file(shapes: &[Shape], (width, height): (f32, f32), title: &str, theme: &Palette) -> String {
    let resolve_color = |color_name: &str| {
        let index = HUES.iter().position(|name| *name == color_name);
        let color = index.and_then(|index| theme.colours.get(index));
        color.cloned().unwrap_or_default()
    };
    let mut svg =
        SvgWriter { out: String::from("<svg xmlns=\"http://www.w3.org/2000/svg\""), resolve_color: &resolve_color };
    svg.number_attributes(&[("width", width), ("height", height)]);
    let view_box = ["0 0", &tenths(width), &tenths(height)].join(" ");
    svg.attribute("viewBox", &view_box);
    svg.attribute("font-family", &theme.font);
    svg.out.push('>');
    if !title.is_empty() {
        svg.out.push_str("<title>");
        svg.write_escaped(title);
        svg.out.push_str("</title>");
    }
    shapes.iter().for_each(|shape| svg.shape(shape));
    svg.out.push_str("</svg>");
    svg.out
}

/// Renders a shape as one element, for a page whose style sheet defines the colors.
pub fn element(shape: &Shape) -> String {
    let mut svg = SvgWriter { out: String::new(), resolve_color: &|color_name| ["var(--", color_name, ")"].concat() };
    svg.shape(shape);
    svg.out
}

pub(super) struct SvgWriter<'a> {
    pub out: String,
    pub resolve_color: &'a dyn Fn(&str) -> String,
}

impl SvgWriter<'_> {
    pub fn write_escaped(&mut self, text: &str) {
        self.out.push_str(&escape_xml(text));
    }

    pub fn attribute(&mut self, name: &str, value: &str) {
        self.out.push(' ');
        self.out.push_str(name);
        self.out.push_str("=\"");
        self.write_escaped(value);
        self.out.push('"');
    }

    pub fn number_attributes(&mut self, values: &[(&str, f32)]) {
        for (name, value) in values {
            self.attribute(name, &tenths(*value));
        }
    }

    fn color_attribute(&mut self, name: &str, color_name: &str) {
        let value = match color_name {
            "" => String::from("none"),
            color_name => (self.resolve_color)(color_name),
        };
        self.attribute(name, &value);
    }

    fn pen(&mut self, Shape { form, pen, .. }: &Shape) {
        self.color_attribute("fill", pen.fill);
        if !pen.stroke.is_empty() {
            self.color_attribute("stroke", pen.stroke);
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
            let line = |[x1, y1, x2, y2]: &[f32; 4]| {
                ["M", &tenths(*x1), " ", &tenths(*y1), "L", &tenths(*x2), " ", &tenths(*y2)].concat()
            };
            self.out.push_str("<path");
            self.pen(shape);
            self.attribute("d", &shape.at.iter().map(line).collect::<String>());
            self.out.push_str("/>");
        } else if let [instance] = shape.at[..] {
            self.write_instance(shape, instance, true);
        } else {
            self.out.push_str("<g");
            self.pen(shape);
            self.out.push('>');
            shape.at.iter().for_each(|instance| self.write_instance(shape, *instance, false));
            self.out.push_str("</g>");
        }
    }

    fn write_instance(&mut self, shape: &Shape, [x, y, z, w]: [f32; 4], with_pen: bool) {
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
            Form::Boxes(corner_radius) => {
                self.number_attributes(&[("x", x), ("y", y), ("width", z), ("height", w)]);
                if *corner_radius > 0.0 {
                    self.number_attributes(&[("rx", *corner_radius)]);
                }
            }
            Form::Circles if w >= 1.0 => self.number_attributes(&[("cx", x), ("cy", y), ("r", z)]),
            Form::Circles => {
                let (end, r) = (unit_vector(w), tenths(z));
                let (large_arc, x1, y1) = (if w > 0.5 { " 1" } else { " 0" }, tenths(x), tenths(y - z));
                let (x2, y2) = (tenths(x + z * end.0), tenths(y + z * end.1));
                let arc = ["M", &x1, " ", &y1, "A", &r, " ", &r, " 0", large_arc, " 1 ", &x2, " ", &y2];
                self.attribute("d", &arc.concat());
            }
            Form::Path(data) => {
                self.attribute("d", data);
                self.write_transform((x, y), z, w);
            }
            Form::Text(line, weight, _) => {
                if w == 0.0 {
                    self.number_attributes(&[("x", x), ("y", y)]);
                } else {
                    self.write_transform((x, y), w, 1.0);
                }
                self.number_attributes(&[("font-size", z)]);
                self.out.push('>');
                for run in &line.0 {
                    let color_name = shape.pen.fill;
                    let (run_color, run_weight) = run_style(run.role, color_name, *weight);
                    if (run_color, run_weight) == (color_name, *weight) {
                        self.write_escaped(&run.text);
                        continue;
                    }
                    self.out.push_str("<tspan");
                    self.color_attribute("fill", run_color);
                    self.attribute("font-weight", &run_weight.to_string());
                    self.out.push('>');
                    self.write_escaped(&run.text);
                    self.out.push_str("</tspan>");
                }
                self.out.push_str("</text>");
                return;
            }
            Form::Lines => {}
        }
        self.out.push_str("/>");
    }

    fn write_transform(&mut self, (x, y): (f32, f32), degrees: f32, scale: f32) {
        let mut transforms = Vec::new();
        if (x, y) != (0.0, 0.0) {
            transforms.push(["translate(", &tenths(x), " ", &tenths(y), ")"].concat());
        }
        if degrees != 0.0 {
            transforms.push(["rotate(", &tenths(degrees), ")"].concat());
        }
        if scale != 1.0 {
            transforms.push(["scale(", &number(scale), ")"].concat());
        }
        if !transforms.is_empty() {
            self.attribute("transform", &transforms.join(" "));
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
        let formatted = [12.0, 12.34, -0.06, -7.0, 0.004, 1.25, 10.0].map(number);
        assert_eq!(formatted, ["12", "12.34", "-0.06", "-7", "0", "1.25", "10"]);
        assert_eq!([12.34, -0.06, 0.04].map(tenths), ["12.3", "-0.1", "0"]);
    }

    #[test]
    fn text_is_escaped_and_keeps_run_styles() {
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
    fn shape_with_several_instances_is_one_element() {
        let pen = Pen::fill("leader");
        let shape = Shape::new(Form::Boxes(0.0), pen, vec![[0.0, 0.0, 1.0, 2.0]; 2]);
        let markup = element(&shape);
        assert!(markup.starts_with("<g fill=\"var(--leader)\"><rect ") && markup.ends_with("</g>"));
    }
}
