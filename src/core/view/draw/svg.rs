//! Renders a display list as SVG. Each shape carries its own presentation attributes, so that any viewer can show it.

use super::{Anchor, Form, HUES, Palette, Shape, text_run_style, unit_vector};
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
pub fn file(shapes: &[Shape], (width, height): (f32, f32), title: &str, palette: &Palette) -> String {
    let resolve_color = |color_name: &str| {
        let index = HUES.iter().position(|name| *name == color_name);
        let color = index.and_then(|index| palette.colours.get(index));
        color.cloned().unwrap_or_default()
    };
    let mut svg =
        SvgWriter { out: String::from("<svg xmlns=\"http://www.w3.org/2000/svg\""), resolve_color: &resolve_color };
    svg.write_number_attrs(&[("width", width), ("height", height)]);
    let view_box = ["0 0", &tenths(width), &tenths(height)].join(" ");
    svg.write_attr("viewBox", &view_box);
    svg.write_attr("font-family", &palette.font);
    svg.out.push('>');
    if !title.is_empty() {
        svg.out.push_str("<title>");
        svg.write_escaped(title);
        svg.out.push_str("</title>");
    }
    shapes.iter().for_each(|shape| svg.write_shape(shape));
    svg.out.push_str("</svg>");
    svg.out
}

/// Renders a shape as one element, for a page whose style sheet defines the colors.
pub fn element(shape: &Shape) -> String {
    let mut svg = SvgWriter { out: String::new(), resolve_color: &|color_name| ["var(--", color_name, ")"].concat() };
    svg.write_shape(shape);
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

    pub fn write_attr(&mut self, name: &str, value: &str) {
        self.out.push(' ');
        self.out.push_str(name);
        self.out.push_str("=\"");
        self.write_escaped(value);
        self.out.push('"');
    }

    pub fn write_number_attrs(&mut self, values: &[(&str, f32)]) {
        for (name, value) in values {
            self.write_attr(name, &tenths(*value));
        }
    }

    fn write_color_attr(&mut self, name: &str, color_name: &str) {
        let value = match color_name {
            "" => String::from("none"),
            color_name => (self.resolve_color)(color_name),
        };
        self.write_attr(name, &value);
    }

    fn write_pen(&mut self, Shape { form, pen, .. }: &Shape) {
        self.write_color_attr("fill", pen.fill);
        if !pen.stroke.is_empty() {
            self.write_color_attr("stroke", pen.stroke);
            self.write_attr("stroke-width", &number(pen.width));
        }
        if pen.dash.1 > 0.0 {
            let dash = [number(pen.dash.0), number(pen.dash.1)].join(" ");
            self.write_attr("stroke-dasharray", &dash);
        }
        if pen.round {
            self.write_attr("stroke-linecap", "round");
            self.write_attr("stroke-linejoin", "round");
        }
        if pen.opacity < 1.0 {
            self.write_attr("opacity", &number(pen.opacity));
        }
        let Form::Text(_, weight, anchor) = form else {
            return;
        };
        if *weight != 400 {
            self.write_attr("font-weight", &weight.to_string());
        }
        match anchor {
            Anchor::Start => {}
            Anchor::Middle => self.write_attr("text-anchor", "middle"),
            Anchor::End => self.write_attr("text-anchor", "end"),
        }
        if !pen.stroke.is_empty() {
            self.write_attr("paint-order", "stroke");
        }
    }

    pub fn write_shape(&mut self, shape: &Shape) {
        if shape.form == Form::Lines {
            let format_segment = |[x1, y1, x2, y2]: &[f32; 4]| {
                ["M", &tenths(*x1), " ", &tenths(*y1), "L", &tenths(*x2), " ", &tenths(*y2)].concat()
            };
            self.out.push_str("<path");
            self.write_pen(shape);
            self.write_attr("d", &shape.at.iter().map(format_segment).collect::<String>());
            self.out.push_str("/>");
        } else if let [instance] = shape.at[..] {
            self.write_instance(shape, instance, true);
        } else {
            self.out.push_str("<g");
            self.write_pen(shape);
            self.out.push('>');
            shape.at.iter().for_each(|instance| self.write_instance(shape, *instance, false));
            self.out.push_str("</g>");
        }
    }

    /// Writes one copy of a shape. The meaning of `z` and `w` depends on its [`Form`].
    fn write_instance(&mut self, shape: &Shape, [x, y, z, w]: [f32; 4], include_pen_attrs: bool) {
        let tag = match &shape.form {
            Form::Boxes(_) => "<rect",
            Form::Circles if w >= 1.0 => "<circle",
            Form::Circles | Form::Path(_) | Form::Lines => "<path",
            Form::Text(..) => "<text",
        };
        self.out.push_str(tag);
        if include_pen_attrs {
            self.write_pen(shape);
        }
        match &shape.form {
            Form::Boxes(corner_radius) => {
                self.write_number_attrs(&[("x", x), ("y", y), ("width", z), ("height", w)]);
                if *corner_radius > 0.0 {
                    self.write_number_attrs(&[("rx", *corner_radius)]);
                }
            }
            Form::Circles if w >= 1.0 => self.write_number_attrs(&[("cx", x), ("cy", y), ("r", z)]),
            Form::Circles => {
                let (end_direction, radius) = (unit_vector(w), tenths(z));
                let (large_arc_flag, x1, y1) = (if w > 0.5 { " 1" } else { " 0" }, tenths(x), tenths(y - z));
                let (x2, y2) = (tenths(x + z * end_direction.0), tenths(y + z * end_direction.1));
                let arc = ["M", &x1, " ", &y1, "A", &radius, " ", &radius, " 0", large_arc_flag, " 1 ", &x2, " ", &y2];
                self.write_attr("d", &arc.concat());
            }
            Form::Path(path_data) => {
                self.write_attr("d", path_data);
                self.write_transform((x, y), z, w);
            }
            Form::Text(line, weight, _) => {
                if w == 0.0 {
                    self.write_number_attrs(&[("x", x), ("y", y)]);
                } else {
                    self.write_transform((x, y), w, 1.0);
                }
                self.write_number_attrs(&[("font-size", z)]);
                self.out.push('>');
                for text_run in &line.0 {
                    let color_name = shape.pen.fill;
                    let (run_color, run_weight) = text_run_style(text_run.role, color_name, *weight);
                    if (run_color, run_weight) == (color_name, *weight) {
                        self.write_escaped(&text_run.text);
                        continue;
                    }
                    self.out.push_str("<tspan");
                    self.write_color_attr("fill", run_color);
                    self.write_attr("font-weight", &run_weight.to_string());
                    self.out.push('>');
                    self.write_escaped(&text_run.text);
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
            self.write_attr("transform", &transforms.join(" "));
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
