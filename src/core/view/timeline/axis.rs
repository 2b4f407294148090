//! Draws the time axis below the lanes: ticks where time is expanded, and a zigzag with a duration where it is folded.

use super::Strip;
use super::picture::{Layer, Picture, TextLook};
use super::scale::{Part, SUB};
use crate::mon::{Span, Time};
use crate::view::draw::Anchor;
use crate::view::draw::text_width::text_width;
use crate::view::wording::Phrase;
use crate::view::wording::template::push_fixed;

/// The minimum distance between labeled ticks, in pixels.
const LABEL: f32 = 84.0;

/// The distance between labels on a crowded axis, in pixels.
const RULE: i64 = 120;

const TOOTH: f32 = 7.0;

struct Piece {
    part: Part,
    x: f32,
    end: f32,
}

impl Strip<'_> {
    pub(super) fn axis(&self, picture: &mut Picture, from: f32, to: f32) {
        let y = self.heights.axis();
        if self.is_crowded() {
            return self.rule(picture, (from, to), y);
        }
        for (part, start, end) in self.scale.parts(self.time(from), self.time(to)) {
            let piece = Piece { part, x: self.px(start), end: self.px(end) };
            if part.is_skipped() {
                self.zigzag(picture, &piece, y);
            } else {
                let (left, right) = (piece.x.max(from), piece.end.min(to));
                let enlarged = self.scale.is_squeezed() && !part.waits;
                let pen = if enlarged { Layer::Enlarged } else { Layer::Axis };
                picture.stroke(pen, [left, y, right, y]);
                if right - left < 2.0 {
                    continue;
                }
                self.ticks(picture, &piece, (left, right));
            }
        }
    }

    /// Whether too many stretches are visible to draw them individually.
    fn is_crowded(&self) -> bool {
        let (from, to) = (self.time(0.0), self.time(self.room.width));
        let before = |at| self.facts.stretches().partition_point(|s| s.from < at);
        self.scale.is_squeezed() && (before(to) - before(from)) as f32 > self.room.width / 16.0
    }

    /// Draws an axis with evenly spaced ticks, each labeled with its time in whole seconds.
    fn rule(&self, picture: &mut Picture, (from, to): (f32, f32), y: f32) {
        let right = to.min(self.x(self.facts.until));
        picture.stroke(Layer::Axis, [from, y, right, y]);
        let step = RULE * SUB;
        let first = (self.left + (from.max(0.0) * SUB as f32) as i64) / step;
        for n in first.max(1).. {
            let x = self.px(n * step);
            if x > right {
                return;
            }
            picture.stroke(Layer::Axis, [x, y, x, y + 5.0]);
            let seconds = self.scale.time(n * step).0 / 1_000_000;
            let words = Phrase::Seconds.with("n", seconds).text(self.lang);
            let half = text_width(&words, 11.0, false, self.room.text) / 2.0;
            if self.is_in_sight(x - half, x + half) {
                picture.text((x, y + 15.0), Anchor::Middle, TextLook::Tick, words);
            }
        }
    }

    fn zigzag(&self, picture: &mut Picture, piece: &Piece, y: f32) {
        let width = piece.end - piece.x;
        if width < TOOTH {
            return picture.stroke(Layer::Axis, [piece.x, y, piece.end, y]);
        }
        let teeth = (width / TOOTH).max(1.0) as u16;
        let step = width / f32::from(teeth) / 2.0;
        let mut at = (piece.x, y);
        for tooth in 0..teeth * 2 {
            let up = match tooth % 4 {
                0 => y - 3.0,
                2 => y + 3.0,
                _ => y,
            };
            let next = (at.0 + step, up);
            picture.stroke(Layer::Axis, [at.0, at.1, next.0, next.1]);
            at = next;
        }
        if let Some((length, wide)) = self.fold_label(piece.part, width) {
            let middle = (piece.x + piece.end) / 2.0;
            if !self.is_in_sight(middle - wide / 2.0, middle + wide / 2.0) {
                return;
            }
            picture.text((middle, y + 15.0), Anchor::Middle, TextLook::Fold, length);
        }
    }

    fn ticks(&self, picture: &mut Picture, piece: &Piece, (from, to): (f32, f32)) {
        let y = self.heights.axis();
        let per_px = if piece.part.waits {
            piece.part.to.since(piece.part.from).0 as f32 / (piece.end - piece.x)
        } else {
            self.scale.per_pixel().0.max(1) as f32
        };
        let big = nice((LABEL * per_px) as u64);
        let small = big.div_ceil(5);
        let begin = self.time(from).max(piece.part.from).0;
        for n in begin.div_ceil(small).. {
            let at = Time(n * small);
            let x = self.x(at);
            if at > piece.part.to || x > to {
                break;
            }
            picture.stroke(Layer::Axis, [x, y, x, y + 3.0]);
        }
        // If the part contains no multiple of the major step, label a multiple of a smaller step.
        let part = piece.part;
        let first = |step: u64| part.from.0.div_ceil(step) * step;
        let mut step = big;
        while step > 1 && first(step) > part.to.0 {
            step = less(step);
        }
        let (left, right) = (piece.x - self.spare(part.from), piece.end + self.spare(part.to + Span(1)));
        let seen = self.time(from - LABEL).0;
        let begin = if step == big { first(step).max(seen.div_ceil(step) * step) } else { first(step) };
        for n in begin / step.. {
            let at = Time(n * step);
            let x = self.x(at);
            if at > part.to || x > to + LABEL {
                return;
            }
            let number = seconds(at, Span(step));
            let words = Phrase::Seconds.with("n", &number).text(self.lang);
            let half = text_width(&words, 11.0, false, self.room.text) / 2.0 + 3.0;
            // The label at time zero has no room to its left.
            let middle = if at == Time::ZERO { x + half } else { x };
            let is_free = middle - half >= left && middle + half <= right;
            if is_free {
                picture.stroke(Layer::Axis, [x, y, x, y + 5.0]);
            }
            if is_free && self.is_in_sight(middle - half, middle + half) {
                picture.text((middle, y + 15.0), Anchor::Middle, TextLook::Tick, words);
            }
            if step != big {
                return;
            }
        }
    }

    /// Returns how far a tick label may extend into the fold at `at` without overlapping the fold's own label.
    fn spare(&self, at: Time) -> f32 {
        if at > self.facts.until || at == Time::ZERO {
            return 40.0;
        }
        let (part, start, end) = self.scale.around(at);
        let width = self.px(end) - self.px(start);
        match self.fold_label(part, width) {
            _ if !part.is_skipped() => 0.0,
            Some((_, wide)) => (width - wide) / 2.0 - 1.0,
            None => width / 2.0 - 1.0,
        }
    }

    /// Returns a fold's label and the label's width, or `None` if it does not fit in `width`.
    fn fold_label(&self, part: Part, width: f32) -> Option<(String, f32)> {
        if width < 20.0 {
            return None;
        }
        let length = self.lang.span_left(part.to.since(part.from));
        let length = Phrase::StripLater.with("span", &length).text(self.lang);
        let wide = text_width(&length, 11.0, false, self.room.text) + 6.0;
        (wide < width).then_some((length, wide))
    }
}

/// Rounds up to 1, 2 or 5 times a power of ten.
fn nice(least: u64) -> u64 {
    let mut step = 1;
    loop {
        for factor in [1, 2, 5] {
            if step * factor >= least {
                return step * factor;
            }
        }
        step *= 10;
    }
}

fn less(step: u64) -> u64 {
    let mut first = step;
    while first >= 10 {
        first /= 10;
    }
    if first == 5 { step * 2 / 5 } else { step / 2 }
}

fn seconds(at: Time, step: Span) -> String {
    if at == Time::ZERO {
        return String::from("0");
    }
    let digits = [1_000_000, 100_000, 10_000, 1_000];
    let digits = digits.iter().position(|unit| step.0.is_multiple_of(*unit));
    let (digits, unit) = match digits {
        Some(0) => return (at.0 / 1_000_000).to_string(),
        Some(digits) => (digits as u32, 10_u64.pow(6 - digits as u32)),
        None => (6, 1),
    };
    let mut out = String::new();
    push_fixed(&mut out, at.0 / unit, digits);
    out
}
