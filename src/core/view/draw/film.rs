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
        let mut slopes = UNBOUNDED_SLOPES;
        let mut kept_keyframes: Vec<(u32, [f32; 2])> = keyframes.first().copied().into_iter().collect();
        for (previous, next) in keyframes.iter().zip(keyframes.iter().skip(1)) {
            let slope = |from: (u32, [f32; 2]), axis: usize, offset: f32| {
                (next.1[axis] + offset - from.1[axis]) / (next.0 - from.0) as f32
            };
            let mut from = kept_keyframes[kept_keyframes.len() - 1];
            let is_within_tolerance = |axis: usize| (slopes[axis].0..=slopes[axis].1).contains(&slope(from, axis, 0.0));
            if next.0 > from.0 && !(is_within_tolerance(0) && is_within_tolerance(1)) {
                kept_keyframes.push(*previous);
                (from, slopes) = (*previous, UNBOUNDED_SLOPES);
            }
            if next.0 > from.0 {
                for (axis, (min, max)) in slopes.iter_mut().enumerate() {
                    *min = min.max(slope(from, axis, -tolerance));
                    *max = max.min(slope(from, axis, tolerance));
                }
            } else if next.1 != from.1 {
                kept_keyframes.push(*next);
                slopes = UNBOUNDED_SLOPES;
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
        matches!((self, other), (Self::Rests(_, spans), Self::Rests(_, other_spans)) if spans == other_spans)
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
pub fn svg(film: &Film, colors: Colours<'_>) -> String {
    let color = |color_name: &str| match colors {
        Colours::Own(palette, _) => color_value(palette, color_name),
        Colours::OfPage => ["var(--", color_name, ")"].concat(),
    };
    let mut svg = SvgWriter { out: String::from("<svg xmlns=\"http://www.w3.org/2000/svg\""), resolve_color: &color };
    let (width, height) = film.size;
    let groups: Vec<&[Act]> = film.acts.chunk_by(Act::shares_visibility).collect();
    let fallback = fallback_items(&film.still, &groups);
    let mut style_offset = 0;
    let palettes = match colors {
        Colours::Own(palette, dark) => Some((palette, dark)),
        Colours::OfPage => None,
    };
    if palettes.is_some() {
        svg.write_number_attrs(&[("width", width), ("height", height)]);
    }
    svg.write_attr("viewBox", &["0 0", &tenths(width), &tenths(height)].join(" "));
    if let Some((palette, _)) = palettes {
        svg.write_attr("font-family", &palette.font);
        svg.out.push_str("><title>");
        svg.write_escaped(&film.title);
        svg.out.push_str("</title><style>");
        style_offset = svg.out.len();
        svg.out.push_str("@media(prefers-reduced-motion:reduce){.m{display:none}.s{display:inline}}</style><defs>");
        svg.out.push_str("<g id=\"still\">");
        for (index, item) in fallback.iter().enumerate() {
            match item {
                FallbackItem::Shape(shape) => svg.write_shape(shape),
                FallbackItem::Group(_) => write_use(&mut svg, GROUP_ID_PREFIX, index),
            }
        }
        svg.out.push_str("</g></defs>");
        svg.write_shape(&Shape::filled_box("bg", [0.0, 0.0, width, height]));
        svg.out.push_str("<use class=\"s\" display=\"none\" href=\"#still\"/><g class=\"m\">");
        // The fallback for viewers that support SVG but not animation.
        svg.out.push_str("<use href=\"#still\"><set attributeName=\"display\" to=\"none\"/></use>");
        svg.out.push_str("<g display=\"none\"><set attributeName=\"display\" to=\"inline\"/>");
    } else {
        let clock_entries = film
            .clock
            .0
            .iter()
            .map(|(screen_ms, [at, _])| [&screen_ms.to_string(), " ", &format_integer(*at)].concat());
        svg.write_attr("data-clock", &clock_entries.collect::<Vec<_>>().join(","));
        svg.out.push_str("><title>");
        svg.write_escaped(&film.title);
        svg.out.push_str("</title>");
        for (at, note) in &film.notes {
            svg.out.push_str("<desc");
            svg.write_attr("data-at", &at.to_string());
            svg.out.push('>');
            svg.write_escaped(note);
            svg.out.push_str("</desc>");
        }
        // Invisible markers that let the page locate the monitors.
        for (x, y) in &film.discs {
            svg.out.push_str("<circle data-disc=\"\" fill=\"none\" r=\"1\"");
            svg.write_number_attrs(&[("cx", *x), ("cy", *y)]);
            svg.out.push_str("/>");
        }
        svg.out.push_str("<g><g>");
    }
    let begin_prefix = if palettes.is_some() { "f.begin+" } else { "" };
    let mut writer = AnimationWriter {
        svg,
        duration_ms: film.length,
        begin_prefix,
        sprites: Vec::new(),
        written_motions: BTreeSet::new(),
    };
    writer.write_defs(&film.acts);
    if writer.repeats() {
        // All other animations start relative to this one, so that they loop together.
        writer.svg.out.push_str("<animate id=\"f\" attributeName=\"visibility\" begin=\"0s;f.end\"");
        writer.svg.write_attr("dur", &[&film.length.to_string(), "ms"].concat());
        writer.svg.out.push_str("/>");
    }
    for (index, acts) in groups.into_iter().enumerate() {
        let fallback_index =
            fallback.iter().position(|item| matches!(item, FallbackItem::Group(group) if *group == index));
        writer.acts(acts, fallback_index.filter(|_| palettes.is_some()));
    }
    let mut out = writer.svg.out;
    out.push_str("</g></g></svg>");
    if let Some((palette, Some(dark))) = palettes {
        let rules = dark_rules(palette, dark, &out);
        out.insert_str(style_offset, &rules);
    }
    out
}

/// The id prefix for groups of stationary shapes.
const GROUP_ID_PREFIX: &str = "p";
/// The id prefix for moving sprites.
const SPRITE_ID_PREFIX: &str = "m";

fn write_use(svg: &mut SvgWriter<'_>, prefix: &str, index: usize) {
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
        let is_prefix = |group: &&[Act]| {
            let is_same =
                |(act, shape): (&Act, &Shape)| matches!(act, Act::Rests(stationary, _) if stationary == shape);
            group.len() <= shapes.len() && group.iter().zip(shapes).all(is_same)
        };
        let group = groups.iter().position(is_prefix);
        items.push(group.map_or(FallbackItem::Shape(first), FallbackItem::Group));
        shapes = group.map_or(rest, |group| &shapes[groups[group].len()..]);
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
fn dark_rules(palette: &Palette, dark: &Palette, markup: &str) -> String {
    let rules_for_color = |(color_name, dark): (&&str, &String)| {
        let light = color_value(palette, color_name);
        ["fill", "stroke"].map(|name| {
            let attribute = [name, "=\"", &light, "\""].concat();
            if markup.contains(&attribute) {
                ["[", &attribute, "]{", name, ":", dark, "}"].concat()
            } else {
                String::new()
            }
        })
    };
    let mut rules: Vec<String> = HUES.iter().zip(&dark.colours).flat_map(rules_for_color).collect();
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
    fn write_defs(&mut self, acts: &'a [Act]) {
        self.svg.out.push_str("<defs>");
        for act in acts {
            let Act::Moves(shapes, _) = act else { continue };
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
    fn acts(&mut self, acts: &[Act], id: Option<usize>) {
        match acts {
            [Act::Moves(shapes, track)] => {
                let (sprite, labels) = split_labels(shapes);
                let sprite_def = self.sprites.iter().position(|sprite_def| *sprite_def == sprite).unwrap_or_default();
                let markup_offset = self.svg.out.len();
                // Place the sprite off screen, which hides it before and after its animation.
                self.svg.out.push_str("<g transform=\"translate(-9999)\">");
                write_use(&mut self.svg, SPRITE_ID_PREFIX, sprite_def);
                labels.iter().for_each(|shape| self.svg.write_shape(shape));
                self.write_motion(track);
                self.svg.out.push_str("</g>");
                // Skip duplicate motions: messages that are released together when a link heals overlap exactly.
                if !self.written_motions.insert(self.svg.out[markup_offset..].to_owned()) {
                    self.svg.out.truncate(markup_offset);
                }
            }
            [Act::RunsDown(circle, track)] => self.write_countdown(circle, track),
            _ => self.write_stationary(acts, id),
        }
    }

    fn write_stationary(&mut self, acts: &[Act], id: Option<usize>) {
        let Some(Act::Rests(_, spans)) = acts.first() else { return };
        let is_always_visible = spans.len() == 1 && spans[0] == (0..self.duration_ms);
        self.svg.out.push_str(if is_always_visible { "<g>" } else { "<g display=\"none\">" });
        if let Some(id) = id {
            self.svg.out.push_str("<g");
            self.svg.write_attr("id", &[GROUP_ID_PREFIX, &id.to_string()].concat());
            self.svg.out.push('>');
        }
        for act in acts {
            if let Act::Rests(shape, _) = act {
                self.svg.write_shape(shape);
            }
        }
        if id.is_some() {
            self.svg.out.push_str("</g>");
        }
        for span in spans {
            let [begin, end] = round_span(span);
            // Skip a range that rounds to zero length, because SVG would treat that duration as indefinite.
            if is_always_visible || begin == end {
                continue;
            }
            self.svg.out.push_str("<set attributeName=\"display\" to=\"inline\"");
            self.write_timing(span);
        }
        self.svg.out.push_str("</g>");
    }

    fn write_motion(&mut self, Track(keyframes): &Track) {
        let span = keyframes[0].0..keyframes[keyframes.len() - 1].0;
        self.svg.out.push_str("<animateTransform attributeName=\"transform\" type=\"translate\"");
        let mut values: Vec<String> =
            keyframes.iter().map(|(_, [x, y])| [format_integer(*x), format_integer(*y)].join(" ")).collect();
        if keyframes.len() == 2 {
            // A stationary sprite needs only one value.
            values.dedup();
        }
        self.svg.write_attr("values", &values.join(";"));
        if keyframes.len() > 2 {
            let times: Vec<String> = keyframes.iter().map(|(at, _)| key_time(*at, &span, 20)).collect();
            self.svg.write_attr("keyTimes", &times.join(";"));
        }
        self.write_timing(&span);
    }

    /// Writes the timing attributes of an animation element, and closes the element.
    fn write_timing(&mut self, span: &Range<u32>) {
        let [begin, end] = round_span(span);
        // Write times in seconds, which need no unit suffix in SVG.
        let format_seconds = |ms: u32| number(ms as f32 / 1_000.0);
        self.svg.write_attr("begin", &[self.begin_prefix, &format_seconds(begin)].concat());
        self.svg.write_attr("dur", &format_seconds(end - begin));
        if !self.repeats() && span.end == self.duration_ms {
            self.svg.write_attr("fill", "freeze");
        }
        self.svg.out.push_str("/>");
    }

    const fn repeats(&self) -> bool {
        !self.begin_prefix.is_empty()
    }

    fn write_countdown(&mut self, circle: &Shape, Track(keyframes): &Track) {
        let (Form::Circles, [[x, y, r, _]]) = (&circle.form, &circle.at[..]) else { return };
        // An SVG circle starts at its right, so rotate it to start at the top.
        self.svg.out.push_str("<circle pathLength=\"1\" fill=\"none\" stroke-dasharray=\"1 2\"");
        let color = (self.svg.resolve_color)(circle.pen.stroke);
        self.svg.write_attr("stroke", &color);
        self.svg.write_number_attrs(&[("stroke-width", circle.pen.width), ("r", *r)]);
        self.svg.write_attr("transform", &["translate(", &tenths(*x), " ", &tenths(*y), ")rotate(-90)"].concat());
        self.svg.out.push('>');
        let mut values: Vec<(u32, f32)> = keyframes.iter().map(|(at, [fraction, _])| (*at, *fraction)).collect();
        let (first_ms, last_ms) = (values[0].0, values[values.len() - 1].0);
        if first_ms > 0 {
            values.splice(0..0, [(0, 0.0), (first_ms, 0.0)]);
        }
        if last_ms < self.duration_ms {
            values.extend([(last_ms, 0.0), (self.duration_ms, 0.0)]);
        }
        let span = 0..self.duration_ms;
        // Animate the dash offset, which equals the hidden fraction of the arc because one dash spans the whole circle.
        let keys = values.iter().map(|(at, fraction)| (key_time(*at, &span, 120), format_fraction(1.0 - fraction, 2)));
        let mut kept_keys: Vec<(String, String)> = Vec::new();
        for key in keys {
            // Drop the middle of three keyframes with the same time or the same value, because it has no effect.
            if let [.., a, b] = &kept_keys[..]
                && ((a.0 == b.0 && b.0 == key.0) || (a.1 == b.1 && b.1 == key.1))
            {
                kept_keys.pop();
            }
            kept_keys.push(key);
        }
        let (times, offsets): (Vec<_>, Vec<_>) = kept_keys.into_iter().unzip();
        self.svg.out.push_str("<animate attributeName=\"stroke-dashoffset\"");
        self.svg.write_attr("values", &offsets.join(";"));
        self.svg.write_attr("keyTimes", &times.join(";"));
        self.write_timing(&span);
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
fn round_span(span: &Range<u32>) -> [u32; 2] {
    [span.start, span.end].map(|ms| (ms + 50) / 100 * 100)
}

/// Formats `at_ms` as a fraction of `time_range`, using two to four decimals as `precision_ms` requires.
fn key_time(at_ms: u32, span: &Range<u32>, precision_ms: u32) -> String {
    let duration_ms = span.end - span.start;
    let digits = (2..4).find(|digits| duration_ms / 10_u32.pow(*digits) <= precision_ms).unwrap_or(4);
    format_fraction((at_ms - span.start) as f32 / duration_ms as f32, digits)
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
        let to_keyframes = |values: &[(u32, f32)]| values.iter().map(|(at, x)| (*at, [*x, 0.0])).collect::<Vec<_>>();
        let straight: Vec<_> = (0..100).map(|at| (at, at as f32 / 3.0)).collect();
        assert_eq!(Track::new(to_keyframes(&straight), 0.1).0, to_keyframes(&[straight[0], straight[99]]));
        let jumps = [(0, 0.0), (10, 5.0), (10, 1.0), (20, 1.0), (20, 1.0), (30, 1.0)];
        assert_eq!(Track::new(to_keyframes(&jumps), 0.1).0, to_keyframes(&[(0, 0.0), (10, 5.0), (10, 1.0), (30, 1.0)]));
    }
}
