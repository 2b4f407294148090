//! Writes an animation as SVG that plays without a script.
//!
//! Most animation elements are kept short, because the browser's work per frame grows with the number that are active.

use std::collections::BTreeSet;
use std::ops::Range;

use super::svg::{SvgWriter, number, tenths};
use super::{Form, HUES, Palette, Point, Shape};

/// Linearly interpolated keyframes, with times in milliseconds. Two keyframes at the same time make a jump.
#[derive(Clone, Debug, PartialEq)]
pub struct Track(pub Vec<(u32, [f32; 2])>);

impl Track {
    /// Creates a track, dropping the keyframes that interpolation reproduces to within `tolerance`.
    pub fn new(mut keyframes: Vec<(u32, [f32; 2])>, tolerance: f32) -> Self {
        // Of several keyframes at the same time, keep only the first and the last, because the rest are never visible.
        let mut index = 1;
        while index + 1 < keyframes.len() {
            if keyframes[index - 1].0 == keyframes[index + 1].0 {
                keyframes.remove(index);
            } else {
                index += 1;
            }
        }
        // Skip keyframes while one straight line from the last kept keyframe stays within `tolerance` of all of them.
        // `slope_bounds` holds the minimum and maximum slope of such a line, for each axis.
        const UNBOUNDED_SLOPES: [(f32, f32); 2] = [(f32::MIN, f32::MAX); 2];
        let mut slope_bounds = UNBOUNDED_SLOPES;
        let mut kept_keyframes: Vec<(u32, [f32; 2])> = keyframes.first().copied().into_iter().collect();
        for (previous, next) in keyframes.iter().zip(keyframes.iter().skip(1)) {
            let slope_to_next = |from: (u32, [f32; 2]), axis: usize, offset: f32| {
                (next.1[axis] + offset - from.1[axis]) / (next.0 - from.0) as f32
            };
            let mut last_kept = kept_keyframes[kept_keyframes.len() - 1];
            let is_within_tolerance = |axis: usize| {
                (slope_bounds[axis].0..=slope_bounds[axis].1).contains(&slope_to_next(last_kept, axis, 0.0))
            };
            if next.0 > last_kept.0 && !(is_within_tolerance(0) && is_within_tolerance(1)) {
                kept_keyframes.push(*previous);
                (last_kept, slope_bounds) = (*previous, UNBOUNDED_SLOPES);
            }
            if next.0 > last_kept.0 {
                for (axis, (min, max)) in slope_bounds.iter_mut().enumerate() {
                    *min = min.max(slope_to_next(last_kept, axis, -tolerance));
                    *max = max.min(slope_to_next(last_kept, axis, tolerance));
                }
            } else if next.1 != last_kept.1 {
                kept_keyframes.push(*next);
                slope_bounds = UNBOUNDED_SLOPES;
            }
        }
        kept_keyframes.extend(keyframes.last().filter(|last| kept_keyframes.last() != Some(*last)));
        Self(kept_keyframes)
    }
}

/// An element of an animation.
#[derive(Clone, Debug, PartialEq)]
pub enum Act {
    /// A stationary shape that is visible during these ranges, in milliseconds.
    Rests(Shape, Vec<Range<u32>>),
    /// Shapes, drawn around the origin, that move along a track and are visible for its duration.
    Moves(Vec<Shape>, Track),
    /// A countdown arc. The track gives the fraction of the circle that is drawn.
    RunsDown(Shape, Track),
}

impl Act {
    /// Whether both elements are stationary and visible at the same times.
    fn shares_visibility(&self, other: &Self) -> bool {
        matches!((self, other), (Self::Rests(_, ranges), Self::Rests(_, other_ranges)) if ranges == other_ranges)
    }
}

/// An animation of part of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Film {
    pub size: Point,
    pub title: String,
    /// The duration in milliseconds.
    pub length: u32,
    /// The elements in drawing order.
    pub acts: Vec<Act>,
    /// The static image for viewers that do not play the animation.
    pub still: Vec<Shape>,
    /// Maps animation time to simulated time, both in milliseconds.
    pub clock: Track,
    /// The scenario's notes, each with its simulated time in milliseconds.
    pub notes: Vec<(u64, String)>,
    /// The centers of the monitors at the start of the animation.
    pub discs: Vec<Point>,
}

/// The source of an animation's colors.
#[derive(Clone, Copy, Debug)]
pub enum Colours<'a> {
    /// An embedded palette, with an optional one for dark mode.
    Own(&'a Palette, Option<&'a Palette>),
    /// The custom properties of the surrounding page.
    OfPage,
}

/// Renders an animation as a standalone SVG file, or as an element for a page.
pub fn svg(animation: &Film, colors: Colours<'_>) -> String {
    let resolve_color = |color_name: &str| match colors {
        Colours::Own(palette, _) => color_value(palette, color_name),
        Colours::OfPage => ["var(--", color_name, ")"].concat(),
    };
    let mut svg =
        SvgWriter { out: String::from("<svg xmlns=\"http://www.w3.org/2000/svg\""), resolve_color: &resolve_color };
    let (width, height) = animation.size;
    let groups: Vec<&[Act]> = animation.acts.chunk_by(Act::shares_visibility).collect();
    let fallback_image = fallback_items(&animation.still, &groups);
    let mut style_offset = 0;
    let embedded_palettes = match colors {
        Colours::Own(palette, dark_palette) => Some((palette, dark_palette)),
        Colours::OfPage => None,
    };
    if embedded_palettes.is_some() {
        svg.write_number_attrs(&[("width", width), ("height", height)]);
    }
    svg.write_attr("viewBox", &["0 0", &tenths(width), &tenths(height)].join(" "));
    if let Some((palette, _)) = embedded_palettes {
        svg.write_attr("font-family", &palette.font);
        svg.out.push_str("><title>");
        svg.write_escaped(&animation.title);
        svg.out.push_str("</title><style>");
        style_offset = svg.out.len();
        svg.out.push_str("@media(prefers-reduced-motion:reduce){.m{display:none}.s{display:inline}}</style><defs>");
        svg.out.push_str("<g id=\"still\">");
        for (index, item) in fallback_image.iter().enumerate() {
            match item {
                FallbackItem::Shape(shape) => svg.write_shape(shape),
                FallbackItem::Group(_) => write_use_element(&mut svg, GROUP_ID_PREFIX, index),
            }
        }
        svg.out.push_str("</g></defs>");
        svg.write_shape(&Shape::filled_box("bg", [0.0, 0.0, width, height]));
        svg.out.push_str("<use class=\"s\" display=\"none\" href=\"#still\"/><g class=\"m\">");
        // The fallback for viewers that support SVG but not animation.
        svg.out.push_str("<use href=\"#still\"><set attributeName=\"display\" to=\"none\"/></use>");
        svg.out.push_str("<g display=\"none\"><set attributeName=\"display\" to=\"inline\"/>");
    } else {
        let clock_entries = animation.clock.0.iter().map(|(screen_ms, [simulated_ms, _])| {
            [&screen_ms.to_string(), " ", &format_integer(*simulated_ms)].concat()
        });
        svg.write_attr("data-clock", &clock_entries.collect::<Vec<_>>().join(","));
        svg.out.push_str("><title>");
        svg.write_escaped(&animation.title);
        svg.out.push_str("</title>");
        for (simulated_ms, note) in &animation.notes {
            svg.out.push_str("<desc");
            svg.write_attr("data-at", &simulated_ms.to_string());
            svg.out.push('>');
            svg.write_escaped(note);
            svg.out.push_str("</desc>");
        }
        // Invisible markers that let the page locate the monitors.
        for (x, y) in &animation.discs {
            svg.out.push_str("<circle data-disc=\"\" fill=\"none\" r=\"1\"");
            svg.write_number_attrs(&[("cx", *x), ("cy", *y)]);
            svg.out.push_str("/>");
        }
        svg.out.push_str("<g><g>");
    }
    let begin_prefix = if embedded_palettes.is_some() { "f.begin+" } else { "" };
    let mut writer = AnimationWriter {
        svg,
        duration_ms: animation.length,
        begin_prefix,
        sprites: Vec::new(),
        written_motions: BTreeSet::new(),
    };
    writer.write_defs(&animation.acts);
    if writer.is_looping() {
        // All other animations start relative to this one, so that they loop together.
        writer.svg.out.push_str("<animate id=\"f\" attributeName=\"visibility\" begin=\"0s;f.end\"");
        writer.svg.write_attr("dur", &[&animation.length.to_string(), "ms"].concat());
        writer.svg.out.push_str("/>");
    }
    for (index, elements) in groups.into_iter().enumerate() {
        let fallback_index = fallback_image
            .iter()
            .position(|item| matches!(item, FallbackItem::Group(group_index) if *group_index == index));
        writer.write_elements(elements, fallback_index.filter(|_| embedded_palettes.is_some()));
    }
    let mut out = writer.svg.out;
    out.push_str("</g></g></svg>");
    if let Some((palette, Some(dark_palette))) = embedded_palettes {
        let rules = dark_mode_css(palette, dark_palette, &out);
        out.insert_str(style_offset, &rules);
    }
    out
}

/// The id prefix for groups of stationary shapes.
const GROUP_ID_PREFIX: &str = "p";
/// The id prefix for moving sprites.
const SPRITE_ID_PREFIX: &str = "m";

fn write_use_element(svg: &mut SvgWriter<'_>, prefix: &str, index: usize) {
    svg.out.push_str("<use");
    svg.write_attr("href", &["#", prefix, &index.to_string()].concat());
    svg.out.push_str("/>");
}

/// An item of the static fallback image.
enum FallbackItem<'a> {
    /// A reference to the animation's group with this index.
    Group(usize),
    Shape(&'a Shape),
}

fn fallback_items<'a>(mut shapes: &'a [Shape], groups: &[&[Act]]) -> Vec<FallbackItem<'a>> {
    let mut items = Vec::new();
    while let [first, rest @ ..] = shapes {
        let matches_next_shapes = |group: &&[Act]| {
            let is_same = |(element, shape): (&Act, &Shape)| matches!(element, Act::Rests(other, _) if other == shape);
            group.len() <= shapes.len() && group.iter().zip(shapes).all(is_same)
        };
        let group_index = groups.iter().position(matches_next_shapes);
        items.push(group_index.map_or(FallbackItem::Shape(first), FallbackItem::Group));
        shapes = group_index.map_or(rest, |group_index| &shapes[groups[group_index].len()..]);
    }
    items
}

/// Returns the CSS value of a named color, in uppercase if an earlier color has the same value.
///
/// Dark mode selects elements by this text, so the case lets it tell apart two colors that are equal only in the light
/// theme.
fn color_value(palette: &Palette, color_name: &str) -> String {
    let index = HUES.iter().position(|name| *name == color_name).unwrap_or_default();
    let color = palette.colours.get(index).cloned().unwrap_or_default();
    let is_duplicate = palette.colours[..index].contains(&color);
    if is_duplicate { color.to_ascii_uppercase() } else { color }
}

/// Returns the CSS rules that replace the colors used in `markup` in dark mode.
fn dark_mode_css(palette: &Palette, dark_palette: &Palette, markup: &str) -> String {
    let rules_for_color = |(color_name, dark_color): (&&str, &String)| {
        let light_color = color_value(palette, color_name);
        ["fill", "stroke"].map(|name| {
            let attribute = [name, "=\"", &light_color, "\""].concat();
            if markup.contains(&attribute) {
                ["[", &attribute, "]{", name, ":", dark_color, "}"].concat()
            } else {
                String::new()
            }
        })
    };
    let mut rules: Vec<String> = HUES.iter().zip(&dark_palette.colours).flat_map(rules_for_color).collect();
    rules.sort_unstable();
    rules.dedup();
    ["@media(prefers-color-scheme:dark){", &rules.concat(), "}"].concat()
}

struct AnimationWriter<'a> {
    svg: SvgWriter<'a>,
    duration_ms: u32,
    /// The prefix that makes each `begin` time relative to the start of the loop. Empty if the animation plays once.
    begin_prefix: &'static str,
    /// The distinct moving shapes, each defined once in `<defs>`.
    sprites: Vec<&'a [Shape]>,
    written_motions: BTreeSet<String>,
}

impl<'a> AnimationWriter<'a> {
    /// Writes the `<defs>` element, with one definition for each distinct sprite.
    fn write_defs(&mut self, elements: &'a [Act]) {
        self.svg.out.push_str("<defs>");
        for element in elements {
            let Act::Moves(shapes, _) = element else { continue };
            let (sprite, _) = split_labels(shapes);
            if !self.sprites.contains(&sprite) {
                self.svg.out.push_str("<g");
                self.svg.write_attr("id", &[SPRITE_ID_PREFIX, &self.sprites.len().to_string()].concat());
                self.svg.out.push('>');
                sprite.iter().for_each(|shape| self.svg.write_shape(shape));
                self.svg.out.push_str("</g>");
                self.sprites.push(sprite);
            }
        }
        self.svg.out.push_str("</defs>");
    }

    /// Writes one animated element, or a group of stationary elements that are visible together. If `group_id` is set,
    /// gives the group an id so that the static fallback image can reuse it.
    fn write_elements(&mut self, elements: &[Act], group_id: Option<usize>) {
        match elements {
            [Act::Moves(shapes, track)] => {
                let (sprite, labels) = split_labels(shapes);
                let sprite_index = self.sprites.iter().position(|defined| *defined == sprite).unwrap_or_default();
                let markup_offset = self.svg.out.len();
                // Place the sprite off screen, which hides it before and after its animation.
                self.svg.out.push_str("<g transform=\"translate(-9999)\">");
                write_use_element(&mut self.svg, SPRITE_ID_PREFIX, sprite_index);
                labels.iter().for_each(|shape| self.svg.write_shape(shape));
                self.write_motion(track);
                self.svg.out.push_str("</g>");
                // Skip duplicate motions: messages that are released together when a link heals overlap exactly.
                if !self.written_motions.insert(self.svg.out[markup_offset..].to_owned()) {
                    self.svg.out.truncate(markup_offset);
                }
            }
            [Act::RunsDown(circle, track)] => self.write_countdown(circle, track),
            _ => self.write_stationary(elements, group_id),
        }
    }

    fn write_stationary(&mut self, elements: &[Act], group_id: Option<usize>) {
        let Some(Act::Rests(_, visible_ranges)) = elements.first() else { return };
        let is_always_visible = visible_ranges.len() == 1 && visible_ranges[0] == (0..self.duration_ms);
        self.svg.out.push_str(if is_always_visible { "<g>" } else { "<g display=\"none\">" });
        if let Some(group_id) = group_id {
            self.svg.out.push_str("<g");
            self.svg.write_attr("id", &[GROUP_ID_PREFIX, &group_id.to_string()].concat());
            self.svg.out.push('>');
        }
        for element in elements {
            if let Act::Rests(shape, _) = element {
                self.svg.write_shape(shape);
            }
        }
        if group_id.is_some() {
            self.svg.out.push_str("</g>");
        }
        for time_range in visible_ranges {
            let [begin, end] = round_time_range(time_range);
            // Skip a range that rounds to zero length, because SVG would treat that duration as indefinite.
            if is_always_visible || begin == end {
                continue;
            }
            self.svg.out.push_str("<set attributeName=\"display\" to=\"inline\"");
            self.write_timing(time_range);
        }
        self.svg.out.push_str("</g>");
    }

    fn write_motion(&mut self, Track(keyframes): &Track) {
        let time_range = keyframes[0].0..keyframes[keyframes.len() - 1].0;
        self.svg.out.push_str("<animateTransform attributeName=\"transform\" type=\"translate\"");
        let mut values: Vec<String> =
            keyframes.iter().map(|(_, [x, y])| [format_integer(*x), format_integer(*y)].join(" ")).collect();
        if keyframes.len() == 2 {
            // A stationary sprite needs only one value.
            values.dedup();
        }
        self.svg.write_attr("values", &values.join(";"));
        if keyframes.len() > 2 {
            let times: Vec<String> =
                keyframes.iter().map(|(at_ms, _)| format_key_time(*at_ms, &time_range, 20)).collect();
            self.svg.write_attr("keyTimes", &times.join(";"));
        }
        self.write_timing(&time_range);
    }

    /// Writes the timing attributes of an animation element, and closes the element.
    fn write_timing(&mut self, time_range: &Range<u32>) {
        let [begin, end] = round_time_range(time_range);
        // Write times in seconds, which need no unit suffix in SVG.
        let format_seconds = |ms: u32| number(ms as f32 / 1_000.0);
        self.svg.write_attr("begin", &[self.begin_prefix, &format_seconds(begin)].concat());
        self.svg.write_attr("dur", &format_seconds(end - begin));
        if !self.is_looping() && time_range.end == self.duration_ms {
            self.svg.write_attr("fill", "freeze");
        }
        self.svg.out.push_str("/>");
    }

    const fn is_looping(&self) -> bool {
        !self.begin_prefix.is_empty()
    }

    fn write_countdown(&mut self, circle: &Shape, Track(keyframes): &Track) {
        let (Form::Circles, [[x, y, radius, _]]) = (&circle.form, &circle.at[..]) else { return };
        // An SVG circle starts at its right, so rotate it to start at the top.
        self.svg.out.push_str("<circle pathLength=\"1\" fill=\"none\" stroke-dasharray=\"1 2\"");
        let color = (self.svg.resolve_color)(circle.pen.stroke);
        self.svg.write_attr("stroke", &color);
        self.svg.write_number_attrs(&[("stroke-width", circle.pen.width), ("r", *radius)]);
        self.svg.write_attr("transform", &["translate(", &tenths(*x), " ", &tenths(*y), ")rotate(-90)"].concat());
        self.svg.out.push('>');
        let mut drawn_fractions: Vec<(u32, f32)> =
            keyframes.iter().map(|(at_ms, [fraction, _])| (*at_ms, *fraction)).collect();
        let (first_ms, last_ms) = (drawn_fractions[0].0, drawn_fractions[drawn_fractions.len() - 1].0);
        if first_ms > 0 {
            drawn_fractions.splice(0..0, [(0, 0.0), (first_ms, 0.0)]);
        }
        if last_ms < self.duration_ms {
            drawn_fractions.extend([(last_ms, 0.0), (self.duration_ms, 0.0)]);
        }
        let time_range = 0..self.duration_ms;
        // Animate the dash offset, which equals the hidden fraction of the arc because one dash spans the whole circle.
        let formatted_keyframes = drawn_fractions
            .iter()
            .map(|(at_ms, fraction)| (format_key_time(*at_ms, &time_range, 120), format_fraction(1.0 - fraction, 2)));
        let mut kept_keyframes: Vec<(String, String)> = Vec::new();
        for keyframe in formatted_keyframes {
            // Drop the middle of three keyframes with the same time or the same value, because it has no effect.
            if let [.., a, b] = &kept_keyframes[..]
                && ((a.0 == b.0 && b.0 == keyframe.0) || (a.1 == b.1 && b.1 == keyframe.1))
            {
                kept_keyframes.pop();
            }
            kept_keyframes.push(keyframe);
        }
        let (times, offsets): (Vec<_>, Vec<_>) = kept_keyframes.into_iter().unzip();
        self.svg.out.push_str("<animate attributeName=\"stroke-dashoffset\"");
        self.svg.write_attr("values", &offsets.join(";"));
        self.svg.write_attr("keyTimes", &times.join(";"));
        self.write_timing(&time_range);
        self.svg.out.push_str("</circle>");
    }
}

/// Splits shapes into the reusable sprite and the text that follows it.
fn split_labels(shapes: &[Shape]) -> (&[Shape], &[Shape]) {
    let first_label = shapes.iter().position(|shape| matches!(shape.form, Form::Text(..)));
    shapes.split_at(first_label.unwrap_or(shapes.len()))
}

fn format_integer(value: f32) -> String {
    (value.round() as i32).to_string()
}

/// Rounds a range to tenths of a second. An error of 50 ms is not noticeable.
fn round_time_range(time_range: &Range<u32>) -> [u32; 2] {
    [time_range.start, time_range.end].map(|ms| (ms + 50) / 100 * 100)
}

/// Formats `at_ms` as a fraction of `time_range`, using two to four decimals as `precision_ms` requires.
fn format_key_time(at_ms: u32, time_range: &Range<u32>, precision_ms: u32) -> String {
    let duration_ms = time_range.end - time_range.start;
    let digits = (2..4).find(|digits| duration_ms / 10_u32.pow(*digits) <= precision_ms).unwrap_or(4);
    format_fraction((at_ms - time_range.start) as f32 / duration_ms as f32, digits)
}

/// Formats a fraction from 0 to 1 with at most `digits` decimals and no leading zero.
fn format_fraction(fraction: f32, digits: u32) -> String {
    let denominator = 10_u32.pow(digits);
    let numerator = (fraction * denominator as f32).round() as u32;
    if numerator >= denominator {
        return String::from("1");
    }
    let text = format!(".{numerator:0width$}", width = digits as usize);
    let text = text.trim_end_matches('0');
    String::from(if text == "." { "0" } else { text })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn track_drops_collinear_keyframes() {
        let to_keyframes =
            |values: &[(u32, f32)]| values.iter().map(|(at_ms, x)| (*at_ms, [*x, 0.0])).collect::<Vec<_>>();
        let collinear_points: Vec<_> = (0..100).map(|at| (at, at as f32 / 3.0)).collect();
        assert_eq!(
            Track::new(to_keyframes(&collinear_points), 0.1).0,
            to_keyframes(&[collinear_points[0], collinear_points[99]])
        );
        let jumps = [(0, 0.0), (10, 5.0), (10, 1.0), (20, 1.0), (20, 1.0), (30, 1.0)];
        assert_eq!(Track::new(to_keyframes(&jumps), 0.1).0, to_keyframes(&[(0, 0.0), (10, 5.0), (10, 1.0), (30, 1.0)]));
    }
}
