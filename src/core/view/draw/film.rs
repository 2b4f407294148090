//! Writes an animation as SVG that plays without a script.
//!
//! Most animation elements are kept short, because a viewer's work per frame grows with the number of active ones.

use std::collections::BTreeSet;
use std::ops::Range;

use super::svg::{Svg, number, tenths};
use super::{Form, HUES, Palette, Point, Shape};

/// Linearly interpolated keyframes, with times in milliseconds. Two keyframes at the same time make a jump.
#[derive(Clone, Debug, PartialEq)]
pub struct Track(pub Vec<(u32, [f32; 2])>);

impl Track {
    /// Creates a track, dropping the keyframes that interpolation reproduces to within `tolerance`.
    pub fn new(mut values: Vec<(u32, [f32; 2])>, tolerance: f32) -> Self {
        // Of several keyframes at the same time, only the first and the last are visible.
        let mut nth = 1;
        while nth + 1 < values.len() {
            if values[nth - 1].0 == values[nth + 1].0 {
                values.remove(nth);
            } else {
                nth += 1;
            }
        }
        // The range of slopes from the last kept keyframe that stays within tolerance of all those skipped since.
        const ANY: [(f32, f32); 2] = [(f32::MIN, f32::MAX); 2];
        let mut slopes = ANY;
        let mut kept: Vec<(u32, [f32; 2])> = values.first().copied().into_iter().collect();
        for (before, next) in values.iter().zip(values.iter().skip(1)) {
            let slope = |from: (u32, [f32; 2]), axis: usize, off: f32| {
                (next.1[axis] + off - from.1[axis]) / (next.0 - from.0) as f32
            };
            let mut from = kept[kept.len() - 1];
            let passes = |axis: usize| (slopes[axis].0..=slopes[axis].1).contains(&slope(from, axis, 0.0));
            if next.0 > from.0 && !(passes(0) && passes(1)) {
                kept.push(*before);
                (from, slopes) = (*before, ANY);
            }
            if next.0 > from.0 {
                for (axis, (least, most)) in slopes.iter_mut().enumerate() {
                    *least = least.max(slope(from, axis, -tolerance));
                    *most = most.min(slope(from, axis, tolerance));
                }
            } else if next.1 != from.1 {
                kept.push(*next);
                slopes = ANY;
            }
        }
        kept.extend(values.last().filter(|last| kept.last() != Some(*last)));
        Self(kept)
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
    fn rests_with(&self, other: &Self) -> bool {
        matches!((self, other), (Self::Rests(_, seen), Self::Rests(_, too)) if seen == too)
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
pub fn svg(film: &Film, colours: Colours<'_>) -> String {
    let colour = |hue: &str| match colours {
        Colours::Own(palette, _) => printed(palette, hue),
        Colours::OfPage => ["var(--", hue, ")"].concat(),
    };
    let mut svg = Svg { out: String::from("<svg xmlns=\"http://www.w3.org/2000/svg\""), colour: &colour };
    let (width, height) = film.size;
    let parts: Vec<&[Act]> = film.acts.chunk_by(Act::rests_with).collect();
    let still = still(&film.still, &parts);
    let mut style_ends = 0;
    let own = match colours {
        Colours::Own(palette, dark) => Some((palette, dark)),
        Colours::OfPage => None,
    };
    if own.is_some() {
        svg.numbers(&[("width", width), ("height", height)]);
    }
    svg.attribute("viewBox", &["0 0", &tenths(width), &tenths(height)].join(" "));
    if let Some((palette, _)) = own {
        svg.attribute("font-family", &palette.font);
        svg.out.push_str("><title>");
        svg.escaped(&film.title);
        svg.out.push_str("</title><style>");
        style_ends = svg.out.len();
        svg.out.push_str("@media(prefers-reduced-motion:reduce){.m{display:none}.s{display:inline}}</style><defs>");
        svg.out.push_str("<g id=\"still\">");
        for (nth, piece) in still.iter().enumerate() {
            match piece {
                Piece::Own(shape) => svg.shape(shape),
                Piece::OfFilm(_) => refer(&mut svg, PART, nth),
            }
        }
        svg.out.push_str("</g></defs>");
        svg.shape(&Shape::filled_box("bg", [0.0, 0.0, width, height]));
        svg.out.push_str("<use class=\"s\" display=\"none\" href=\"#still\"/><g class=\"m\">");
        // The fallback for viewers that support SVG but not animation.
        svg.out.push_str("<use href=\"#still\"><set attributeName=\"display\" to=\"none\"/></use>");
        svg.out.push_str("<g display=\"none\"><set attributeName=\"display\" to=\"inline\"/>");
    } else {
        let pairs = film.clock.0.iter().map(|(shown, [at, _])| [&shown.to_string(), " ", &whole(*at)].concat());
        svg.attribute("data-clock", &pairs.collect::<Vec<_>>().join(","));
        svg.out.push_str("><title>");
        svg.escaped(&film.title);
        svg.out.push_str("</title>");
        for (at, note) in &film.notes {
            svg.out.push_str("<desc");
            svg.attribute("data-at", &at.to_string());
            svg.out.push('>');
            svg.escaped(note);
            svg.out.push_str("</desc>");
        }
        // Invisible markers that let the page locate the monitors.
        for (x, y) in &film.discs {
            svg.out.push_str("<circle data-disc=\"\" fill=\"none\" r=\"1\"");
            svg.numbers(&[("cx", *x), ("cy", *y)]);
            svg.out.push_str("/>");
        }
        svg.out.push_str("<g><g>");
    }
    let begins = if own.is_some() { "f.begin+" } else { "" };
    let mut play = Play { svg, length: film.length, begins, movers: Vec::new(), moved: BTreeSet::new() };
    play.define(&film.acts);
    if play.repeats() {
        // All other animations start relative to this one, so that they loop together.
        play.svg.out.push_str("<animate id=\"f\" attributeName=\"visibility\" begin=\"0s;f.end\"");
        play.svg.attribute("dur", &[&film.length.to_string(), "ms"].concat());
        play.svg.out.push_str("/>");
    }
    for (nth, acts) in parts.into_iter().enumerate() {
        let in_still = still.iter().position(|piece| matches!(piece, Piece::OfFilm(part) if *part == nth));
        play.acts(acts, in_still.filter(|_| own.is_some()));
    }
    let mut out = play.svg.out;
    out.push_str("</g></g></svg>");
    if let Some((palette, Some(dark))) = own {
        let rules = dark_rules(palette, dark, &out);
        out.insert_str(style_ends, &rules);
    }
    out
}

/// The id prefixes for groups of stationary shapes and for moving sprites.
const PART: &str = "p";
const MOVER: &str = "m";

fn refer(svg: &mut Svg<'_>, kind: &str, nth: usize) {
    svg.out.push_str("<use");
    svg.attribute("href", &["#", kind, &nth.to_string()].concat());
    svg.out.push_str("/>");
}

/// An item of the static fallback image.
enum Piece<'a> {
    /// A reference to the animation's group with this index.
    OfFilm(usize),
    Own(&'a Shape),
}

fn still<'a>(mut shapes: &'a [Shape], parts: &[&[Act]]) -> Vec<Piece<'a>> {
    let mut pieces = Vec::new();
    while let [first, rest @ ..] = shapes {
        let begins_with = |part: &&[Act]| {
            let same = |(act, shape): (&Act, &Shape)| matches!(act, Act::Rests(rests, _) if rests == shape);
            part.len() <= shapes.len() && part.iter().zip(shapes).all(same)
        };
        let part = parts.iter().position(begins_with);
        pieces.push(part.map_or(Piece::Own(first), Piece::OfFilm));
        shapes = part.map_or(rest, |part| &shapes[parts[part].len()..]);
    }
    pieces
}

/// Returns the value of a named color. A duplicate value is uppercased, so that the dark theme's selectors can
/// distinguish two colors that are equal only in the light theme.
fn printed(palette: &Palette, hue: &str) -> String {
    let place = HUES.iter().position(|known| *known == hue).unwrap_or_default();
    let colour = palette.colours.get(place).cloned().unwrap_or_default();
    let taken = palette.colours[..place].contains(&colour);
    if taken { colour.to_ascii_uppercase() } else { colour }
}

/// Returns the CSS rules that replace the colors used in `markup` in dark mode.
fn dark_rules(palette: &Palette, dark: &Palette, picture: &str) -> String {
    let rule = |(hue, dark): (&&str, &String)| {
        let light = printed(palette, hue);
        ["fill", "stroke"].map(|name| {
            let has = [name, "=\"", &light, "\""].concat();
            if picture.contains(&has) { ["[", &has, "]{", name, ":", dark, "}"].concat() } else { String::new() }
        })
    };
    let mut rules: Vec<String> = HUES.iter().zip(&dark.colours).flat_map(rule).collect();
    rules.sort_unstable();
    rules.dedup();
    ["@media(prefers-color-scheme:dark){", &rules.concat(), "}"].concat()
}

struct Play<'a> {
    svg: Svg<'a>,
    length: u32,
    /// The prefix of `begin` attributes that ties them to the loop. Empty if the animation plays once.
    begins: &'static str,
    /// The distinct moving shapes, each defined once in `<defs>`.
    movers: Vec<&'a [Shape]>,
    moved: BTreeSet<String>,
}

impl<'a> Play<'a> {
    /// Writes the `<defs>` element, with one definition for each distinct sprite.
    fn define(&mut self, acts: &'a [Act]) {
        self.svg.out.push_str("<defs>");
        for act in acts {
            let Act::Moves(shapes, _) = act else { continue };
            let (drawn, _) = apart(shapes);
            if !self.movers.contains(&drawn) {
                self.svg.out.push_str("<g");
                self.svg.attribute("id", &[MOVER, &self.movers.len().to_string()].concat());
                self.svg.out.push('>');
                drawn.iter().for_each(|shape| self.svg.shape(shape));
                self.svg.out.push_str("</g>");
                self.movers.push(drawn);
            }
        }
        self.svg.out.push_str("</defs>");
    }

    /// Writes one element, or stationary elements that are visible together. The fallback image refers to the group by
    /// `id`, if there is one.
    fn acts(&mut self, acts: &[Act], number: Option<usize>) {
        match acts {
            [Act::Moves(shapes, track)] => {
                let (drawn, words) = apart(shapes);
                let mover = self.movers.iter().position(|mover| *mover == drawn).unwrap_or_default();
                let start = self.svg.out.len();
                // The sprite is off screen before and after its animation.
                self.svg.out.push_str("<g transform=\"translate(-9999)\">");
                refer(&mut self.svg, MOVER, mover);
                words.iter().for_each(|shape| self.svg.shape(shape));
                self.moves(track);
                self.svg.out.push_str("</g>");
                // Messages released by a heal overlap exactly, so write only one of them.
                if !self.moved.insert(self.svg.out[start..].to_owned()) {
                    self.svg.out.truncate(start);
                }
            }
            [Act::RunsDown(circle, track)] => self.runs_down(circle, track),
            _ => self.rest(acts, number),
        }
    }

    fn rest(&mut self, acts: &[Act], number: Option<usize>) {
        let Some(Act::Rests(_, seen)) = acts.first() else { return };
        let always = seen.len() == 1 && seen[0] == (0..self.length);
        self.svg.out.push_str(if always { "<g>" } else { "<g display=\"none\">" });
        if let Some(number) = number {
            self.svg.out.push_str("<g");
            self.svg.attribute("id", &[PART, &number.to_string()].concat());
            self.svg.out.push('>');
        }
        for act in acts {
            if let Act::Rests(shape, _) = act {
                self.svg.shape(shape);
            }
        }
        if number.is_some() {
            self.svg.out.push_str("</g>");
        }
        for span in seen {
            let [begin, end] = rounded(span);
            // SVG treats a duration of zero as indefinite.
            if always || begin == end {
                continue;
            }
            self.svg.out.push_str("<set attributeName=\"display\" to=\"inline\"");
            self.lasts(span);
        }
        self.svg.out.push_str("</g>");
    }

    fn moves(&mut self, Track(way): &Track) {
        let span = way[0].0..way[way.len() - 1].0;
        self.svg.out.push_str("<animateTransform attributeName=\"transform\" type=\"translate\"");
        let mut values: Vec<String> = way.iter().map(|(_, [x, y])| [whole(*x), whole(*y)].join(" ")).collect();
        if way.len() == 2 {
            // A stationary sprite needs only one value.
            values.dedup();
        }
        self.svg.attribute("values", &values.join(";"));
        if way.len() > 2 {
            let times: Vec<String> = way.iter().map(|(at, _)| key_time(*at, &span, 20)).collect();
            self.svg.attribute("keyTimes", &times.join(";"));
        }
        self.lasts(&span);
    }

    /// Writes the timing attributes of an animation element, and closes the element.
    fn lasts(&mut self, span: &Range<u32>) {
        let [begin, end] = rounded(span);
        // SVG reads times without a unit as seconds.
        let seconds = |ms: u32| number(ms as f32 / 1_000.0);
        self.svg.attribute("begin", &[self.begins, &seconds(begin)].concat());
        self.svg.attribute("dur", &seconds(end - begin));
        if !self.repeats() && span.end == self.length {
            self.svg.attribute("fill", "freeze");
        }
        self.svg.out.push_str("/>");
    }

    const fn repeats(&self) -> bool {
        !self.begins.is_empty()
    }

    fn runs_down(&mut self, circle: &Shape, Track(parts): &Track) {
        let (Form::Circles, [[x, y, r, _]]) = (&circle.form, &circle.at[..]) else { return };
        // An SVG circle starts at its right, so rotate it to start at the top.
        self.svg.out.push_str("<circle pathLength=\"1\" fill=\"none\" stroke-dasharray=\"1 2\"");
        let colour = (self.svg.colour)(circle.pen.stroke);
        self.svg.attribute("stroke", &colour);
        self.svg.numbers(&[("stroke-width", circle.pen.width), ("r", *r)]);
        self.svg.attribute("transform", &["translate(", &tenths(*x), " ", &tenths(*y), ")rotate(-90)"].concat());
        self.svg.out.push('>');
        let mut values: Vec<(u32, f32)> = parts.iter().map(|(at, [part, _])| (*at, *part)).collect();
        let (first, last) = (values[0].0, values[values.len() - 1].0);
        if first > 0 {
            values.splice(0..0, [(0, 0.0), (first, 0.0)]);
        }
        if last < self.length {
            values.extend([(last, 0.0), (self.length, 0.0)]);
        }
        let span = 0..self.length;
        // The single dash is as long as the circle, so the dash offset is the hidden fraction.
        let keys = values.iter().map(|(at, part)| (key_time(*at, &span, 120), share(1.0 - part, 2)));
        let mut kept: Vec<(String, String)> = Vec::new();
        for key in keys {
            // A keyframe is redundant between two others with the same time or the same value.
            if let [.., one, other] = &kept[..]
                && ((one.0 == other.0 && other.0 == key.0) || (one.1 == other.1 && other.1 == key.1))
            {
                kept.pop();
            }
            kept.push(key);
        }
        let (times, offsets): (Vec<_>, Vec<_>) = kept.into_iter().unzip();
        self.svg.out.push_str("<animate attributeName=\"stroke-dashoffset\"");
        self.svg.attribute("values", &offsets.join(";"));
        self.svg.attribute("keyTimes", &times.join(";"));
        self.lasts(&span);
        self.svg.out.push_str("</circle>");
    }
}

/// Splits shapes into the reusable sprite and the text that follows it.
fn apart(shapes: &[Shape]) -> (&[Shape], &[Shape]) {
    let words = shapes.iter().position(|shape| matches!(shape.form, Form::Text(..)));
    shapes.split_at(words.unwrap_or(shapes.len()))
}

fn whole(value: f32) -> String {
    (value.round() as i32).to_string()
}

/// Rounds a range to tenths of a second. An error of 50 ms is not noticeable.
fn rounded(span: &Range<u32>) -> [u32; 2] {
    [span.start, span.end].map(|ms| (ms + 50) / 100 * 100)
}

/// Formats a time as a fraction of `span`, with enough digits (up to four) for `precision_ms`.
fn key_time(at: u32, span: &Range<u32>, unit: u32) -> String {
    let length = span.end - span.start;
    let digits = (2..4).find(|digits| length / 10_u32.pow(*digits) <= unit).unwrap_or(4);
    share((at - span.start) as f32 / length as f32, digits)
}

/// Formats a fraction from 0 to 1 with at most `digits` decimals and no leading zero.
fn share(part: f32, digits: u32) -> String {
    let whole = 10_u32.pow(digits);
    let parts = (part * whole as f32).round() as u32;
    if parts >= whole {
        return String::from("1");
    }
    let text = format!(".{parts:0width$}", width = digits as usize);
    let text = text.trim_end_matches('0');
    String::from(if text == "." { "0" } else { text })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_turns_is_kept_of_a_way() {
        let way = |values: &[(u32, f32)]| values.iter().map(|(at, x)| (*at, [*x, 0.0])).collect::<Vec<_>>();
        let straight: Vec<_> = (0..100).map(|at| (at, at as f32 / 3.0)).collect();
        assert_eq!(Track::new(way(&straight), 0.1).0, way(&[straight[0], straight[99]]));
        let jumps = [(0, 0.0), (10, 5.0), (10, 1.0), (20, 1.0), (20, 1.0), (30, 1.0)];
        assert_eq!(Track::new(way(&jumps), 0.1).0, way(&[(0, 0.0), (10, 5.0), (10, 1.0), (30, 1.0)]));
    }
}
