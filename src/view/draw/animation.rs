//! Writes an animation as SVG that plays without a script.
//!
//! Most animation elements are kept short, because the browser's work per frame grows with the number that are active.

use std::collections::BTreeSet;
use std::ops::Range;

use super::svg::{SvgWriter, number, page_color, tenths};
use super::{Form, HUES, Palette, Point, Shape};

/// Linearly interpolated keyframes, with times in milliseconds. Two keyframes at the same time make a jump.
#[derive(Clone, Debug, PartialEq)]
pub struct Track(pub Vec<(u32, [f32; 2])>);

impl Track {
    /// Creates a track, dropping the keyframes that interpolation reproduces to within `tolerance`.
    pub(crate) fn new(keyframes: Vec<(u32, [f32; 2])>, tolerance: f32) -> Self {
        Self(simplify(&without_hidden_keyframes(&keyframes), tolerance))
    }
}

/// A time in milliseconds, and a value on each of two axes.
type Keyframe = (u32, [f32; 2]);

/// Of several keyframes at the same time, keeps only the first and the last, because the rest are never visible.
fn without_hidden_keyframes(keyframes: &[Keyframe]) -> Vec<Keyframe> {
    let mut visible = Vec::new();
    for simultaneous in keyframes.chunk_by(|(a_ms, _), (b_ms, _)| a_ms == b_ms) {
        match *simultaneous {
            [first, .., last] => visible.extend([first, last]),
            _ => visible.extend(simultaneous),
        }
    }
    visible
}

/// Skips keyframes while one straight line from the last kept keyframe stays within `tolerance` of all of them.
fn simplify(keyframes: &[Keyframe], tolerance: f32) -> Vec<Keyframe> {
    let [first, .., last] = *keyframes else { return keyframes.to_vec() };
    let mut kept = vec![first];
    let mut corridor = Corridor::starting_at(first);

    for (&previous, &next) in keyframes.iter().zip(&keyframes[1..]) {
        let (next_ms, next_value) = next;
        if next_ms > corridor.start_ms && !corridor.contains(next) {
            kept.push(previous);
            corridor = Corridor::starting_at(previous);
        }

        if next_ms > corridor.start_ms {
            corridor.narrow_to(next, tolerance);
        } else if next_value != corridor.start_value {
            // A jump needs the keyframes on both sides.
            kept.push(next);
            corridor = Corridor::starting_at(next);
        }
    }

    if kept.last() != Some(&last) {
        kept.push(last);
    }
    kept
}

/// The straight lines from a kept keyframe that pass close enough to all keyframes skipped since.
struct Corridor {
    start_ms: u32,
    start_value: [f32; 2],
    /// The minimum and maximum slope of such a line, for each axis.
    slope_bounds: [(f32, f32); 2],
}

impl Corridor {
    const fn starting_at((start_ms, start_value): Keyframe) -> Self {
        Self { start_ms, start_value, slope_bounds: [(f32::MIN, f32::MAX); 2] }
    }

    /// Returns the slope of the line to a later keyframe, whose value is shifted by `offset`.
    fn slope_to(&self, (at_ms, value): Keyframe, axis: usize, offset: f32) -> f32 {
        (value[axis] + offset - self.start_value[axis]) / (at_ms - self.start_ms) as f32
    }

    fn contains(&self, keyframe: Keyframe) -> bool {
        (0..2).all(|axis| {
            let (min, max) = self.slope_bounds[axis];
            (min..=max).contains(&self.slope_to(keyframe, axis, 0.0))
        })
    }

    fn narrow_to(&mut self, keyframe: Keyframe, tolerance: f32) {
        for axis in 0..2 {
            let (min, max) = self.slope_bounds[axis];
            let min = min.max(self.slope_to(keyframe, axis, -tolerance));
            let max = max.min(self.slope_to(keyframe, axis, tolerance));
            self.slope_bounds[axis] = (min, max);
        }
    }
}

/// An element of an animation.
#[derive(Clone, Debug, PartialEq)]
pub enum AnimatedElement {
    /// A stationary shape that is visible during these ranges, in milliseconds.
    Static(Shape, Vec<Range<u32>>),
    /// Shapes, drawn around the origin, that move along a track and are visible for its duration.
    Moving(Vec<Shape>, Track),
    /// A countdown arc. The track gives the fraction of the circle that is drawn.
    Countdown(Shape, Track),
}

impl AnimatedElement {
    /// Whether both elements are stationary and visible at the same times.
    fn shares_visibility(&self, other: &Self) -> bool {
        matches!((self, other), (Self::Static(_, ranges), Self::Static(_, other_ranges)) if ranges == other_ranges)
    }
}

/// An animation of part of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Animation {
    pub size: Point,
    pub title: String,
    /// The duration in milliseconds.
    pub(crate) length: u32,
    /// The elements in drawing order.
    pub elements: Vec<AnimatedElement>,
    /// The static image for viewers that do not play the animation.
    pub static_shapes: Vec<Shape>,
    /// Maps animation time to simulated time, both in milliseconds.
    pub clock: Track,
}

/// Renders an animation as a standalone SVG file, which loops. With `dark_palette`, it follows the viewer's theme.
pub fn svg(animation: &Animation, palette: &Palette, dark_palette: Option<&Palette>) -> String {
    let resolve_color = |color_name: &str| color_value(palette, color_name);
    let mut svg =
        SvgWriter { out: String::from("<svg xmlns=\"http://www.w3.org/2000/svg\""), resolve_color: &resolve_color };
    let groups = visibility_groups(animation);
    let fallback_image = fallback_items(&animation.static_shapes, &groups);
    let style_offset = write_file_header(&mut svg, animation, palette, &fallback_image);

    let mut out = AnimationWriter::new(svg, animation.length, LOOP_START).finish(animation, &groups, &fallback_image);
    out.push_str("</g></g></svg>");
    if let Some(dark_palette) = dark_palette {
        let rules = dark_mode_css(palette, dark_palette, &out);
        out.insert_str(style_offset, &rules);
    }
    out
}

/// Renders an animation's elements without a root. They play once, in the colors that the page's style sheet defines.
pub(crate) fn inline_elements(animation: &Animation) -> String {
    let svg = SvgWriter { out: String::new(), resolve_color: &page_color };
    AnimationWriter::new(svg, animation.length, PLAY_ONCE).finish(animation, &visibility_groups(animation), &[])
}

fn visibility_groups(animation: &Animation) -> Vec<&[AnimatedElement]> {
    animation.elements.chunk_by(AnimatedElement::shares_visibility).collect()
}

/// Writes the start of a standalone file, and opens the two groups that contain the animation. Returns the offset in
/// the output at which the style sheet starts.
fn write_file_header(
    svg: &mut SvgWriter<'_>,
    animation: &Animation,
    palette: &Palette,
    fallback_image: &[FallbackItem<'_>],
) -> usize {
    let (width, height) = animation.size;
    svg.write_number_attrs(&[("width", width), ("height", height)]);
    svg.write_attr("viewBox", &["0 0", &tenths(width), &tenths(height)].join(" "));
    svg.write_attr("font-family", &palette.font);
    svg.out.push_str("><title>");
    svg.write_escaped(&animation.title);
    svg.out.push_str("</title><style>");

    // Class `m` is the animation, and class `s` is the static image.
    let style_offset = svg.out.len();
    svg.out.push_str("@media(prefers-reduced-motion:reduce){.m{display:none}.s{display:inline}}</style><defs>");

    svg.out.push_str("<g id=\"still\">");
    for (index, item) in fallback_image.iter().enumerate() {
        match item {
            FallbackItem::Shape(shape) => svg.write_shape(shape),
            FallbackItem::Group(_) => write_use_element(svg, GROUP_ID_PREFIX, index),
        }
    }
    svg.out.push_str("</g></defs>");

    svg.write_shape(&Shape::filled_box("bg", [0.0, 0.0, width, height]));
    svg.out.push_str("<use class=\"s\" display=\"none\" href=\"#still\"/><g class=\"m\">");
    // The fallback for viewers that support SVG but not animation.
    svg.out.push_str("<use href=\"#still\"><set attributeName=\"display\" to=\"none\"/></use>");
    svg.out.push_str("<g display=\"none\"><set attributeName=\"display\" to=\"inline\"/>");
    style_offset
}

/// The prefix that makes a `begin` time relative to the start of the loop, which is the animation with the id `f`.
const LOOP_START: &str = "f.begin+";
/// The prefix for an animation that does not loop, whose `begin` times are absolute.
const PLAY_ONCE: &str = "";

/// The id prefix for groups of stationary shapes.
const GROUP_ID_PREFIX: &str = "p";
/// The id prefix for moving sprites.
const SPRITE_ID_PREFIX: &str = "m";

/// The resolution of the key times of a moving sprite.
const MOTION_PRECISION_MS: u32 = 20;
/// The resolution of the key times of a countdown arc.
const COUNTDOWN_PRECISION_MS: u32 = 120;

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

/// Returns the items that draw `shapes`. A sequence of shapes that equals one of the animation's groups refers to it.
fn fallback_items<'a>(mut shapes: &'a [Shape], groups: &[&[AnimatedElement]]) -> Vec<FallbackItem<'a>> {
    let mut items = Vec::new();
    while let [first, rest @ ..] = shapes {
        if let Some(group_index) = groups.iter().position(|group| starts_with_group(shapes, group)) {
            items.push(FallbackItem::Group(group_index));
            shapes = &shapes[groups[group_index].len()..];
        } else {
            items.push(FallbackItem::Shape(first));
            shapes = rest;
        }
    }
    items
}

fn starts_with_group(shapes: &[Shape], group: &[AnimatedElement]) -> bool {
    let is_same = |(element, shape): (&AnimatedElement, &Shape)| match element {
        AnimatedElement::Static(other, _) => other == shape,
        _ => false,
    };
    group.len() <= shapes.len() && group.iter().zip(shapes).all(is_same)
}

/// Returns the CSS value of a named color, in uppercase if an earlier color has the same value.
///
/// Dark mode selects elements by this text, so the case lets it tell apart two colors that are equal only in the light
/// theme.
fn color_value(palette: &Palette, color_name: &str) -> String {
    let index = HUES.iter().position(|name| *name == color_name).unwrap_or_default();
    let color = palette.colors.get(index).cloned().unwrap_or_default();
    let is_duplicate = palette.colors[..index].contains(&color);
    if is_duplicate { color.to_ascii_uppercase() } else { color }
}

/// Returns the CSS rules that replace the colors used in `markup` in dark mode.
fn dark_mode_css(palette: &Palette, dark_palette: &Palette, markup: &str) -> String {
    let mut rules = Vec::new();
    for (color_name, dark_color) in HUES.iter().zip(&dark_palette.colors) {
        let light_color = color_value(palette, color_name);
        for property in ["fill", "stroke"] {
            let attribute = [property, "=\"", &light_color, "\""].concat();
            if markup.contains(&attribute) {
                rules.push(["[", &attribute, "]{", property, ":", dark_color, "}"].concat());
            }
        }
    }

    rules.sort_unstable();
    rules.dedup();
    ["@media(prefers-color-scheme:dark){", &rules.concat(), "}"].concat()
}

struct AnimationWriter<'a> {
    svg: SvgWriter<'a>,
    duration_ms: u32,
    /// The prefix of each `begin` time: [`LOOP_START`] or [`PLAY_ONCE`].
    begin_prefix: &'static str,
    /// The distinct moving shapes, each defined once in `<defs>`.
    sprites: Vec<&'a [Shape]>,
    written_motions: BTreeSet<String>,
}

impl<'a> AnimationWriter<'a> {
    const fn new(svg: SvgWriter<'a>, duration_ms: u32, begin_prefix: &'static str) -> Self {
        Self { svg, duration_ms, begin_prefix, sprites: Vec::new(), written_motions: BTreeSet::new() }
    }

    /// Writes the elements, and returns all of the markup so far.
    fn finish(
        mut self,
        animation: &'a Animation,
        groups: &[&[AnimatedElement]],
        fallback_image: &[FallbackItem<'_>],
    ) -> String {
        self.write_defs(&animation.elements);
        if self.is_looping() {
            // All other animations start relative to this one, so that they loop together.
            self.svg.out.push_str("<animate id=\"f\" attributeName=\"visibility\" begin=\"0s;f.end\"");
            self.svg.write_attr("dur", &[&self.duration_ms.to_string(), "ms"].concat());
            self.svg.out.push_str("/>");
        }

        for (index, elements) in groups.iter().enumerate() {
            let refers_to_group =
                |item: &FallbackItem<'_>| matches!(item, FallbackItem::Group(group) if *group == index);
            self.write_elements(elements, fallback_image.iter().position(refers_to_group));
        }
        self.svg.out
    }

    /// Writes the `<defs>` element, with one definition for each distinct sprite.
    fn write_defs(&mut self, elements: &'a [AnimatedElement]) {
        self.svg.out.push_str("<defs>");
        for element in elements {
            let AnimatedElement::Moving(shapes, _) = element else { continue };
            let (sprite, _) = split_labels(shapes);
            if !self.sprites.contains(&sprite) {
                self.svg.out.push_str("<g");
                self.svg.write_attr("id", &[SPRITE_ID_PREFIX, &self.sprites.len().to_string()].concat());
                self.svg.out.push('>');
                self.svg.write_shapes(sprite);
                self.svg.out.push_str("</g>");
                self.sprites.push(sprite);
            }
        }
        self.svg.out.push_str("</defs>");
    }

    /// Writes one animated element, or a group of stationary elements that are visible together. If `group_id` is set,
    /// gives the group an id so that the static fallback image can reuse it.
    fn write_elements(&mut self, elements: &[AnimatedElement], group_id: Option<usize>) {
        match elements {
            [AnimatedElement::Moving(shapes, track)] => self.write_moving(shapes, track),
            [AnimatedElement::Countdown(circle, track)] => self.write_countdown(circle, track),
            _ => self.write_stationary(elements, group_id),
        }
    }

    fn write_moving(&mut self, shapes: &[Shape], track: &Track) {
        let (sprite, labels) = split_labels(shapes);
        let sprite_index = self.sprites.iter().position(|defined| *defined == sprite).unwrap_or_default();
        let markup_offset = self.svg.out.len();

        // Place the sprite off screen, which hides it before and after its animation.
        self.svg.out.push_str("<g transform=\"translate(-9999)\">");
        write_use_element(&mut self.svg, SPRITE_ID_PREFIX, sprite_index);
        self.svg.write_shapes(labels);
        self.write_motion(track);
        self.svg.out.push_str("</g>");

        // Skip duplicate motions: messages that are released together when a link heals overlap exactly.
        if !self.written_motions.insert(self.svg.out[markup_offset..].to_owned()) {
            self.svg.out.truncate(markup_offset);
        }
    }

    fn write_stationary(&mut self, elements: &[AnimatedElement], group_id: Option<usize>) {
        let Some(AnimatedElement::Static(_, visible_ranges)) = elements.first() else { return };
        let is_always_visible = visible_ranges.len() == 1 && visible_ranges[0] == (0..self.duration_ms);
        self.svg.out.push_str(if is_always_visible { "<g>" } else { "<g display=\"none\">" });

        if let Some(group_id) = group_id {
            self.svg.out.push_str("<g");
            self.svg.write_attr("id", &[GROUP_ID_PREFIX, &group_id.to_string()].concat());
            self.svg.out.push('>');
        }
        for element in elements {
            if let AnimatedElement::Static(shape, _) = element {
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
        let time_range = time_range_of(keyframes);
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
                keyframes.iter().map(|(at_ms, _)| format_key_time(*at_ms, &time_range, MOTION_PRECISION_MS)).collect();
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

        // The arc is empty before and after its track.
        let mut drawn_fractions: Vec<(u32, f32)> =
            keyframes.iter().map(|(at_ms, [fraction, _])| (*at_ms, *fraction)).collect();
        let Range { start: first_ms, end: last_ms } = time_range_of(keyframes);
        if first_ms > 0 {
            drawn_fractions.splice(0..0, [(0, 0.0), (first_ms, 0.0)]);
        }
        if last_ms < self.duration_ms {
            drawn_fractions.extend([(last_ms, 0.0), (self.duration_ms, 0.0)]);
        }

        let time_range = 0..self.duration_ms;
        let (times, offsets) = format_dash_offsets(&drawn_fractions, &time_range);
        self.svg.out.push_str("<animate attributeName=\"stroke-dashoffset\"");
        self.svg.write_attr("values", &offsets.join(";"));
        self.svg.write_attr("keyTimes", &times.join(";"));
        self.write_timing(&time_range);
        self.svg.out.push_str("</circle>");
    }
}

/// Returns the times of the first and the last keyframe. There must be at least one.
fn time_range_of(keyframes: &[Keyframe]) -> Range<u32> {
    let (first_ms, _) = keyframes[0];
    let (last_ms, _) = keyframes[keyframes.len() - 1];
    first_ms..last_ms
}

/// Returns the key times and the dash offsets that animate an arc. The offset equals the hidden fraction of the arc,
/// because one dash spans the whole circle.
fn format_dash_offsets(drawn_fractions: &[(u32, f32)], time_range: &Range<u32>) -> (Vec<String>, Vec<String>) {
    let repeats_last_two = |values: &[String], new: &String| matches!(values, [.., a, b] if a == b && b == new);
    let mut times = Vec::new();
    let mut offsets = Vec::new();
    for (at_ms, fraction) in drawn_fractions {
        let time = format_key_time(*at_ms, time_range, COUNTDOWN_PRECISION_MS);
        let offset = format_fraction(1.0 - fraction, 2);
        // Drop the middle of three keyframes with the same time or the same value, because it has no effect.
        if repeats_last_two(&times, &time) || repeats_last_two(&offsets, &offset) {
            times.pop();
            offsets.pop();
        }
        times.push(time);
        offsets.push(offset);
    }
    (times, offsets)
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
