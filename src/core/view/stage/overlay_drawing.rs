//! Draws the overlays: lines in the labels of monitors, scores on links, and the monmap below the ring.

use super::label::{Around, Detail};
use super::layout::Layout;
use super::overlay::LeaseState;
use super::scene::{MonScene, Scene};
use crate::mon::{RankSet, Span};
use crate::scenario::StateName;
use crate::view::draw::text_width::text_width;
use crate::view::draw::{Anchor, Form, Pen, Point, Shape, Type};
use crate::view::wording::template::push_fixed;
use crate::view::wording::{Lang, Line, Phrase, Tone};

/// The height that the monmap takes from the bottom of the stage.
pub(super) const MONMAP_HEIGHT: f32 = 30.0;
const BOX: Pen = Pen::fill("panel").edged("edge", 1.0);
const FONT_SIZE: f32 = 12.0;

/// The lines that the overlays add to a monitor's label.
pub(super) fn label_lines(mon: &MonScene, detail: Detail, around: Around<'_>) -> Vec<Line> {
    let (overlay, lang) = (mon.overlay, around.lang);
    let is_up = mon.state != Some(StateName::Down);
    let mut lines = Vec::new();
    if let Some(offset) = overlay.clock_offset.filter(|offset| *offset != 0) {
        let sign = if offset < 0 { "−" } else { "+" };
        let size = Span(offset.unsigned_abs());
        let size = match size.0 / 1_000 {
            millis @ ..1_000 => Phrase::Millis.with("n", millis).text(lang),
            _ => lang.span_whole(size),
        };
        lines.push(Phrase::ClockOffsetLabel.with("offset", [sign, &size].concat()).line(lang));
    }
    if let Some(lease) = overlay.lease.filter(|_| is_up) {
        let said = match lease.at(around.scene.now) {
            LeaseState::Valid(Some(until)) if detail == Detail::Full => {
                Phrase::LeaseValidFor.with("left", lang.span_left(until.since(around.scene.now)))
            }
            LeaseState::Valid(_) => Phrase::LeaseValid.into(),
            LeaseState::Expired => Phrase::LeaseExpired.into(),
            LeaseState::TimedOut => Phrase::LeaseTimedOut.into(),
            LeaseState::None => Phrase::LeaseNone.into(),
        };
        lines.push(said.toned_line(Tone::Peon, lang));
    }
    if let Some(paxos) = overlay.paxos {
        lines.push(Phrase::PaxosCommitted.with("version", paxos.committed).line(lang));
        let accepted = paxos.accepted.map(|version| Phrase::PaxosAccepted.with("version", version));
        lines.extend(accepted.map(|said| said.toned_line(Tone::Electing, lang)));
    }
    if let Some(score) = overlay.score.filter(|_| is_up) {
        lines.push(Phrase::ScoreTotal.with("score", score_text(score)).line(lang));
    }
    lines
}

/// Trailing zeros are dropped: scores differ in the fourth decimal, but most are exactly 1.
pub(super) fn score_text(ten_thousandths: u32) -> String {
    let mut text = String::new();
    push_fixed(&mut text, ten_thousandths.into(), 4);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

pub(super) fn link_score(score: u32, at: Point) -> [Shape; 2] {
    let hue = if score == 0 { "fault-ink" } else { "ink-2" };
    boxed(Line::plain(score_text(score)), at, Type::new(hue, 11.0).weight(600), (4.0, 8.0))
}

pub(super) fn monmap(scene: &Scene, layout: &Layout, lang: Lang) -> Option<[Shape; 2]> {
    let map = scene.overlay.monmap.as_ref()?;
    let line = |phrase: Phrase| {
        phrase
            .with("epoch", u64::from(map.epoch))
            .with("members", scene.names_of(RankSet::below(map.size)))
            .with("majority", map.majority as u64)
            .with("count", map.size as u64)
            .line(lang)
    };
    let full = Some(line(Phrase::MonmapMembers)).filter(|line| width(line, FONT_SIZE) + 24.0 <= layout.width);
    let at = (layout.width / 2.0, layout.height - MONMAP_HEIGHT / 2.0);
    Some(boxed(full.unwrap_or_else(|| line(Phrase::MonmapCount)), at, Type::new("ink", FONT_SIZE), (8.0, 11.0)))
}

/// An upper bound for common fonts.
fn width(line: &Line, size: f32) -> f32 {
    text_width(&line.text(), size, true, 0.9)
}

/// Text in a box, centred on a point.
fn boxed(line: Line, (x, y): Point, look: Type, (padding, half_height): Point) -> [Shape; 2] {
    let half_width = width(&line, look.size) / 2.0 + padding;
    let frame = [x - half_width, y - half_height, 2.0 * half_width, 2.0 * half_height];
    [Shape::new(Form::Boxes(4.0), BOX, vec![frame]), Shape::text(line, (x, y + 4.0), look.anchor(Anchor::Middle))]
}
