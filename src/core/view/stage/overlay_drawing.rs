//! Draws the overlays: lines in the labels of monitors, scores on links, and boxes below the ring.

use super::gauge::Gauge;
use super::label::{Around, Detail, Label};
use super::layout::{Layout, Place};
use super::overlay::LeaseStatus;
use super::scene::{MonScene, Scene};
use crate::mon::{ClockOffset, RankSet};
use crate::scenario::StateName;
use crate::view::draw::text_width::text_width;
use crate::view::draw::{Anchor, Form, Pen, Point, Shape, Type};
use crate::view::wording::template::push_fixed;
use crate::view::wording::{Lang, Line, Phrase, Tone};

/// The height of each box below the ring, with its margins.
pub(super) const FOOTER_ROW_HEIGHT: f32 = 28.0;
const BOX_PEN: Pen = Pen::fill("panel").edged("edge", 1.0);
const FONT_SIZE: f32 = 12.0;
/// The horizontal padding and the half-height of a footer box, in pixels.
const FOOTER_PADDING: Point = (8.0, 11.0);

/// Whether the cluster is small enough for unabbreviated overlay text to fit, even on a phone.
pub(super) fn has_room_for_overlays(context: Around<'_>) -> bool {
    context.all() <= 3
}

/// Returns the lines that the monmap and overlays add to a monitor's label, each with the gauge below it, if any.
pub(super) fn overlay_lines(mon: &MonScene, detail: Detail, context: Around<'_>) -> Vec<(Line, Option<Gauge>)> {
    let (overlay, lang) = (mon.overlay, context.lang);
    let is_up = mon.state != Some(StateName::Down);
    let is_abbreviated = detail >= Detail::Tiny && !has_room_for_overlays(context);
    // In a small label, draw a gauge only if at most one is enabled, because two do not fit.
    let has_at_most_one_gauge = overlay.lease.is_none() || overlay.paxos.is_none();
    let has_gauges = detail <= Detail::Short || detail <= Detail::Name && context.all() <= 5 && has_at_most_one_gauge;
    let choose_phrase = |full: Phrase, terse: Phrase| if is_abbreviated { terse } else { full };
    let mut lines = Vec::new();
    lines.extend(context.scene.annotations.role_line(mon.id, detail, lang).map(|line| (line, None)));
    if let Some(offset) = overlay.clock.filter(|offset| *offset != ClockOffset::ZERO) {
        let phrase = choose_phrase(Phrase::ClockOffsetLabel, Phrase::ClockOffsetTerse);
        lines.push((phrase.with("offset", lang.signed_clock_offset(offset)).line(lang), None));
    }
    if let Some(lease) = overlay.lease.filter(|_| is_up) {
        let lease = lease.as_of(context.scene.now);
        let text = match lease {
            LeaseStatus::Valid(Some(expiry)) if detail == Detail::Full => {
                Phrase::LeaseValidFor.with("left", lang.span_left(expiry.since(context.scene.now)))
            }
            LeaseStatus::Valid(_) => Phrase::LeaseValid.into(),
            LeaseStatus::Expired => choose_phrase(Phrase::LeaseExpired, Phrase::LeaseExpiredTerse).into(),
            LeaseStatus::TimedOut => choose_phrase(Phrase::LeaseTimedOut, Phrase::LeaseTimedOutTerse).into(),
            LeaseStatus::None => Phrase::LeaseNone.into(),
        };
        lines.push((text.toned_line(Tone::Peon, lang), has_gauges.then_some(Gauge::Lease(lease))));
    }
    if let Some(paxos) = overlay.paxos {
        let version_line =
            |phrase: Phrase, version: u64| phrase.with("version", version).toned_line(Tone::Electing, lang);
        let mut committed_line =
            version_line(choose_phrase(Phrase::PaxosCommitted, Phrase::PaxosCommittedTerse), paxos.committed);
        let accepted_line = paxos
            .accepted
            .map(|version| version_line(choose_phrase(Phrase::PaxosAccepted, Phrase::PaxosAcceptedTerse), version));
        if is_abbreviated {
            committed_line.append(&accepted_line.unwrap_or_default());
            lines.push((committed_line, None));
        } else {
            lines.push((committed_line, has_gauges.then_some(Gauge::Versions(paxos))));
            lines.extend(accepted_line.map(|line| (line, None)));
        }
    }
    if let Some(score) = overlay.score.filter(|_| is_up) {
        let text = choose_phrase(Phrase::ScoreTotal, Phrase::ScoreTotalTerse).with("score", score_text(score));
        lines.push((text.line(lang), None));
    }
    lines
}

/// Draws a label's gauges. The last lines of `label` must be those returned by [`overlay_lines`].
pub(super) fn gauge_shapes(
    mon: &MonScene,
    label: &Label,
    label_position: Place,
    detail: Detail,
    context: Around<'_>,
) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for ((_, gauge), line) in overlay_lines(mon, detail, context).iter().rev().zip(label.lines.iter().rev()) {
        if let Some(gauge) = gauge {
            let gauge_position = Place {
                x: label_position.x.round(),
                y: label_position.y.round() + f32::from(line.baseline + 4),
                ..label_position
            };
            shapes.extend(gauge.shapes(gauge_position, context.scene.now));
        }
    }
    shapes
}

/// Formats a score with up to four decimals. Trailing zeros are dropped, because most scores are exactly 1.
pub(in crate::view) fn score_text(ten_thousandths: u32) -> String {
    let mut text = String::new();
    push_fixed(&mut text, ten_thousandths.into(), 4);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

pub(super) fn link_score_box(score: u32, center: Point) -> [Shape; 2] {
    let color = if score == 0 { "fault-ink" } else { "ink-2" };
    boxed_text(Line::plain(score_text(score)), center, Type::new(color, 11.0).weight(600), (4.0, 8.0))
}

pub(super) fn footer_shapes(scene: &Scene, layout: &Layout, lang: Lang) -> impl Iterator<Item = Shape> {
    monmap_box(scene, layout, lang).into_iter().chain(clock_warning_box(scene, layout, lang)).flatten()
}

/// Returns the center of a box below the ring. Rows are numbered from the bottom, starting at 1.
fn footer_center(layout: &Layout, row: u8) -> Point {
    (layout.width / 2.0, layout.height - (f32::from(row) - 0.5) * FOOTER_ROW_HEIGHT)
}

fn clock_warning_box(scene: &Scene, layout: &Layout, lang: Lang) -> Option<[Shape; 2]> {
    let skewed_mons = scene.overlay.clock_warning.as_ref().filter(|skewed_mons| !skewed_mons.is_empty())?;
    // Hide the warning while there is no leader, because Ceph reports health only when it has a quorum.
    scene.leader?;
    let name_of = |id| Some(Phrase::Mon.with("mon", &scene.mon(id)?.name).text(lang));
    let names: Vec<String> = skewed_mons.iter().copied().filter_map(name_of).collect();
    let full_line = Some(Phrase::LogSkewFound.with("mons", lang.list(&names)).line(lang))
        .filter(|line| fits_in_footer(line, layout));
    let line = full_line.unwrap_or_else(|| Line::plain("MON_CLOCK_SKEW"));
    let center = footer_center(layout, scene.overlay.footer_rows());
    Some(boxed_text(line, center, Type::new("fault-ink", FONT_SIZE), FOOTER_PADDING))
}

fn fits_in_footer(line: &Line, layout: &Layout) -> bool {
    line_width(line, FONT_SIZE) + 2.0 * FOOTER_PADDING.0 <= layout.width
}

fn monmap_box(scene: &Scene, layout: &Layout, lang: Lang) -> Option<[Shape; 2]> {
    let monmap = scene.overlay.monmap.as_ref()?;
    let format_line = |phrase: Phrase| {
        phrase
            .with("epoch", u64::from(monmap.epoch))
            .with("members", scene.names_of(RankSet::below(monmap.size)))
            .with("majority", monmap.majority as u64)
            .with("count", monmap.size as u64)
            .line(lang)
    };
    let full_line = Some(format_line(Phrase::MonmapMembers)).filter(|line| fits_in_footer(line, layout));
    let center = footer_center(layout, 1);
    Some(boxed_text(
        full_line.unwrap_or_else(|| format_line(Phrase::MonmapCount)),
        center,
        Type::new("ink", FONT_SIZE),
        FOOTER_PADDING,
    ))
}

/// Returns an upper bound on the width of a line in common fonts.
fn line_width(line: &Line, font_size: f32) -> f32 {
    text_width(&line.text(), font_size, true, 0.9)
}

/// Draws text in a box that is centered on a point.
fn boxed_text(line: Line, (x, y): Point, font: Type, (padding, half_height): Point) -> [Shape; 2] {
    let half_width = line_width(&line, font.size) / 2.0 + padding;
    let box_rect = [x - half_width, y - half_height, 2.0 * half_width, 2.0 * half_height];
    [
        Shape::new(Form::Boxes(4.0), BOX_PEN, vec![box_rect]),
        Shape::text(line, (x, y + 4.0), font.anchor(Anchor::Middle)),
    ]
}
