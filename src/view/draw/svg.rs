//! Renders a display list as SVG. Each shape carries its own presentation attributes, so that any viewer can show it.

use monscope_core::text::{Line, escape_xml};

use super::{Anchor, Form, HUES, Palette, Shape, text_run_style, unit_vector};

/// Prints a number with at most two decimals: `12`, `-0.5`, `1.25`.
pub(crate) fn number(value: f32) -> String {
    let hundredths = (value * 100.0).round() as i32;
    let sign = if hundredths < 0 { "-" } else { "" };
    let integer = hundredths.abs() / 100;
    let fraction = hundredths.abs() % 100;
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
        let color = index.and_then(|index| palette.colors.get(index));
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
    svg.write_shapes(shapes);
    svg.out.push_str("</svg>");
    svg.out
}

/// Renders a shape as one element, for a page whose style sheet defines the colors.
pub fn element(shape: &Shape) -> String {
    let mut svg = SvgWriter { out: String::new(), resolve_color: &page_color };
    svg.write_shape(shape);
    svg.out
}

pub(super) fn page_color(color_name: &str) -> String {
    ["var(--", color_name, ")"].concat()
}

/// Whether an element has its own fill and stroke attributes, or inherits those of its group.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PenAttrs {
    Own,
    Inherited,
}

pub(super) struct SvgWriter<'a> {
    pub(crate) out: String,
    pub(crate) resolve_color: &'a dyn Fn(&str) -> String,
}

impl SvgWriter<'_> {
    pub(crate) fn write_escaped(&mut self, text: &str) {
        self.out.push_str(&escape_xml(text));
    }

    pub(crate) fn write_attr(&mut self, name: &str, value: &str) {
        self.out.push(' ');
        self.out.push_str(name);
        self.out.push_str("=\"");
        self.write_escaped(value);
        self.out.push('"');
    }

    pub(crate) fn write_number_attrs(&mut self, values: &[(&str, f32)]) {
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
        let (dash, gap) = pen.dash;
        if gap > 0.0 {
            self.write_attr("stroke-dasharray", &[number(dash), number(gap)].join(" "));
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
            // Paint the stroke first, so that it forms a halo behind the letters.
            self.write_attr("paint-order", "stroke");
        }
    }

    pub(crate) fn write_shapes(&mut self, shapes: &[Shape]) {
        for shape in shapes {
            self.write_shape(shape);
        }
    }

    pub(crate) fn write_shape(&mut self, shape: &Shape) {
        if shape.form == Form::Lines {
            let format_segment = |[x1, y1, x2, y2]: &[f32; 4]| {
                ["M", &tenths(*x1), " ", &tenths(*y1), "L", &tenths(*x2), " ", &tenths(*y2)].concat()
            };
            self.out.push_str("<path");
            self.write_pen(shape);
            self.write_attr("d", &shape.at.iter().map(format_segment).collect::<String>());
            self.out.push_str("/>");
        } else if let [instance] = shape.at[..] {
            self.write_instance(shape, instance, PenAttrs::Own);
        } else {
            self.out.push_str("<g");
            self.write_pen(shape);
            self.out.push('>');
            for instance in &shape.at {
                self.write_instance(shape, *instance, PenAttrs::Inherited);
            }
            self.out.push_str("</g>");
        }
    }

    /// Writes one copy of a shape.
    fn write_instance(&mut self, shape: &Shape, instance: [f32; 4], pen_attrs: PenAttrs) {
        let is_full_circle = matches!((&shape.form, instance), (Form::Circles, [.., fraction]) if fraction >= 1.0);
        let tag = match &shape.form {
            Form::Boxes(_) => "<rect",
            Form::Circles if is_full_circle => "<circle",
            Form::Circles | Form::Path(_) | Form::Lines => "<path",
            Form::Text(..) => "<text",
        };
        self.out.push_str(tag);
        if pen_attrs == PenAttrs::Own {
            self.write_pen(shape);
        }

        match (&shape.form, instance) {
            (Form::Boxes(corner_radius), [x, y, width, height]) => {
                self.write_number_attrs(&[("x", x), ("y", y), ("width", width), ("height", height)]);
                if *corner_radius > 0.0 {
                    self.write_number_attrs(&[("rx", *corner_radius)]);
                }
            }
            (Form::Circles, [x, y, radius, _]) if is_full_circle => {
                self.write_number_attrs(&[("cx", x), ("cy", y), ("r", radius)]);
            }
            (Form::Circles, _) => self.write_attr("d", &arc_path(instance)),
            (Form::Path(path_data), [x, y, degrees, scale]) => {
                self.write_attr("d", path_data);
                self.write_transform((x, y), degrees, scale);
            }
            (Form::Text(line, weight, _), [x, y, font_size, degrees]) => {
                if degrees == 0.0 {
                    self.write_number_attrs(&[("x", x), ("y", y)]);
                } else {
                    self.write_transform((x, y), degrees, 1.0);
                }
                self.write_number_attrs(&[("font-size", font_size)]);
                self.out.push('>');
                self.write_text_runs(line, shape.pen.fill, *weight);
                self.out.push_str("</text>");
                return;
            }
            (Form::Lines, _) => {}
        }
        self.out.push_str("/>");
    }

    /// Writes the contents of a `<text>` element. Only runs that differ from its color or weight need a `<tspan>`.
    fn write_text_runs(&mut self, line: &Line, color_name: &'static str, weight: u16) {
        for text_run in &line.0 {
            let (run_color, run_weight) = text_run_style(text_run.role, color_name, weight);
            if (run_color, run_weight) == (color_name, weight) {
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

/// Returns the path data of an arc that runs clockwise from the top of a circle, for a fraction of a turn.
fn arc_path([x, y, radius, fraction]: [f32; 4]) -> String {
    let (unit_x, unit_y) = unit_vector(fraction);
    let (x1, y1) = (tenths(x), tenths(y - radius));
    let (x2, y2) = (tenths(x + radius * unit_x), tenths(y + radius * unit_y));
    let radius = tenths(radius);
    let large_arc_flag = if fraction > 0.5 { " 1" } else { " 0" };
    ["M", &x1, " ", &y1, "A", &radius, " ", &radius, " 0", large_arc_flag, " 1 ", &x2, " ", &y2].concat()
}

#[cfg(test)]
mod tests {
    use monscope_core::text::{Line, Role};

    use super::*;
    use crate::draw::{Pen, TextStyle};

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
        let text = element(&Shape::text(line, (1.0, 2.0), TextStyle::new("ink", 12.0)));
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
