//! Draws the overlays: lines in the labels of monitors, scores on links, and boxes below the ring.

use monscope_core::mon::{ClockOffset, RankSet, State};
use monscope_core::scenario::Concept;
use monscope_core::text::{Lang, Line, Phrase, Tone, push_fixed};

use super::gauge::Gauge;
use super::label::{Detail, Label, LabelContext};
use super::layout::{LabelPosition, Layout};
use super::overlay::{LeaseStatus, MonitorOverlay, PaxosVersions};
use super::scene::{MonScene, Scene};
use crate::draw::text_width::text_width;
use crate::draw::{Anchor, Form, Pen, Point, Shape, TextStyle};
use crate::phrase;
use crate::wording::signed_clock_offset;

/// The height of each box below the ring, with its margins.
pub(super) const FOOTER_ROW_HEIGHT: f32 = 28.0;
const BOX_PEN: Pen = Pen::fill("panel").outlined("edge", 1.0);
const FONT_SIZE: f32 = 12.0;
/// The horizontal padding and the half-height of a footer box, in pixels.
const FOOTER_PADDING: Point = (8.0, 11.0);

/// Whether the cluster is small enough for unabbreviated overlay text to fit, even on a phone.
pub(super) fn has_room_for_overlays(context: LabelContext<'_>) -> bool {
    context.monmap_size() <= 3
}

/// Returns the lines that the monmap and overlays add to a monitor's label, each with the gauge below it, if any.
/// A hidden line is empty, and keeps its room.
pub(super) fn overlay_lines(mon: &MonScene, detail: Detail, context: LabelContext<'_>) -> Vec<(Line, Option<Gauge>)> {
    let LabelContext { scene, lang, .. } = context;
    let overlay = mon.overlay;
    let is_up = mon.state != Some(State::Down);
    let is_abbreviated = detail >= Detail::Tiny && !has_room_for_overlays(context);
    let choose_phrase = |full: Phrase, terse: Phrase| if is_abbreviated { terse } else { full };
    let has_gauges = has_room_for_gauges(overlay, detail, context);

    let mut lines = Vec::new();
    if let Some(address) = scene.annotations.addresses.get(mon.id.index()) {
        lines.push((Line::plain(address.clone()), None));
    }
    if let Some(role) = scene.annotations.role_line(mon.id, detail, lang) {
        lines.push((role, None));
    }

    if let Some(offset) = overlay.clock.filter(|offset| *offset != ClockOffset::ZERO) {
        let phrase = choose_phrase(phrase::ClockOffsetLabel, phrase::ClockOffsetTerse);
        lines.push((phrase.with("offset", signed_clock_offset(offset, lang)).line(lang), None));
    }

    if is_up && let Some(lease) = overlay.lease {
        let lease = lease.as_of(scene.now);
        let is_hidden = context.hidden.contains(Concept::Leases);
        let line = if is_hidden { Line::default() } else { lease_line(lease, detail, is_abbreviated, context) };
        lines.push((line, has_gauges.then_some(Gauge::Lease(lease))));
    }

    if let Some(paxos) = overlay.paxos {
        let (mut committed_line, accepted_line) = version_lines(paxos, is_abbreviated, lang);
        if is_abbreviated {
            committed_line.append(&accepted_line.unwrap_or_default());
            lines.push((committed_line, None));
        } else {
            lines.push((committed_line, has_gauges.then_some(Gauge::Versions(paxos))));
            lines.extend(accepted_line.map(|line| (line, None)));
        }
    }

    if is_up && let Some(score) = overlay.score {
        let phrase = choose_phrase(phrase::ScoreTotal, phrase::ScoreTotalTerse);
        lines.push((phrase.with("score", score_text(score)).line(lang), None));
    }
    lines
}

fn has_room_for_gauges(overlay: MonitorOverlay, detail: Detail, context: LabelContext<'_>) -> bool {
    // In a small label, draw a gauge only if at most one is enabled, because two do not fit.
    let has_at_most_one_gauge = overlay.lease.is_none() || overlay.paxos.is_none();
    match detail {
        Detail::Full | Detail::Short => true,
        Detail::Tiny | Detail::Name => context.is_small_cluster() && has_at_most_one_gauge,
        Detail::Radial | Detail::Bare => false,
    }
}

fn lease_line(lease: LeaseStatus, detail: Detail, is_abbreviated: bool, context: LabelContext<'_>) -> Line {
    let text = match lease {
        LeaseStatus::Valid(Some(expiry)) if detail == Detail::Full => {
            phrase::LeaseValidFor.with("left", context.lang.span_left(expiry.since(context.scene.now)))
        }
        LeaseStatus::Valid(_) => phrase::LeaseValid.into(),
        LeaseStatus::Expired if is_abbreviated => phrase::LeaseExpiredTerse.into(),
        LeaseStatus::Expired => phrase::LeaseExpired.into(),
        LeaseStatus::TimedOut if is_abbreviated => phrase::LeaseTimedOutTerse.into(),
        LeaseStatus::TimedOut => phrase::LeaseTimedOut.into(),
        LeaseStatus::None => phrase::LeaseNone.into(),
    };
    text.toned_line(Tone::Peon, context.lang)
}

/// Returns the lines for the committed Paxos version, and for the accepted one if there is one.
fn version_lines(paxos: PaxosVersions, is_abbreviated: bool, lang: Lang) -> (Line, Option<Line>) {
    let (committed_phrase, accepted_phrase) = if is_abbreviated {
        (phrase::PaxosCommittedTerse, phrase::PaxosAcceptedTerse)
    } else {
        (phrase::PaxosCommitted, phrase::PaxosAccepted)
    };
    let version_line = |phrase: Phrase, version: u64| phrase.with("version", version).toned_line(Tone::Electing, lang);
    let committed_line = version_line(committed_phrase, paxos.committed);
    let accepted_line = paxos.accepted.map(|version| version_line(accepted_phrase, version));
    (committed_line, accepted_line)
}

/// Draws a label's gauges. The last lines of `label` must be those returned by [`overlay_lines`].
pub(super) fn gauge_shapes(
    mon: &MonScene,
    label: &Label,
    label_position: LabelPosition,
    detail: Detail,
    context: LabelContext<'_>,
) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for ((_, gauge), line) in overlay_lines(mon, detail, context).iter().rev().zip(label.lines.iter().rev()) {
        if let Some(gauge) = gauge
            && !line.line.is_empty()
        {
            let gauge_position = LabelPosition {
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
pub(crate) fn score_text(ten_thousandths: u32) -> String {
    let mut text = String::new();
    push_fixed(&mut text, ten_thousandths.into(), 4);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

pub(super) fn link_score_box(score: u32, center: Point) -> [Shape; 2] {
    let color = if score == 0 { "fault-ink" } else { "ink-2" };
    boxed_text(Line::plain(score_text(score)), center, TextStyle::new(color, 11.0).weight(600), (4.0, 8.0))
}

pub(super) fn footer_shapes(scene: &Scene, layout: &Layout, lang: Lang) -> impl Iterator<Item = Shape> {
    monmap_box(scene, layout, lang).into_iter().chain(clock_warning_box(scene, layout, lang)).flatten()
}

/// Returns the center of a box below the ring. Rows are numbered from the bottom, starting at 1.
fn footer_center(layout: &Layout, row: u8) -> Point {
    (layout.width / 2.0, layout.height - (f32::from(row) - 0.5) * FOOTER_ROW_HEIGHT)
}

fn clock_warning_box(scene: &Scene, layout: &Layout, lang: Lang) -> Option<[Shape; 2]> {
    let skewed_mons = scene.overlay.clock_warning.as_ref()?;
    // Hide the warning while there is no leader, because Ceph reports health only when it has a quorum.
    if skewed_mons.is_empty() || scene.leader.is_none() {
        return None;
    }

    let name_of = |id| Some(phrase::Mon.with("mon", &scene.mon(id)?.name).text(lang));
    let names: Vec<String> = skewed_mons.iter().copied().filter_map(name_of).collect();
    let full_line = phrase::LogSkewFound.with("mons", lang.list(&names)).line(lang);
    let line = if fits_in_footer(&full_line, layout) { full_line } else { Line::plain("MON_CLOCK_SKEW") };

    let center = footer_center(layout, scene.overlay.footer_rows());
    Some(boxed_text(line, center, TextStyle::new("fault-ink", FONT_SIZE), FOOTER_PADDING))
}

fn fits_in_footer(line: &Line, layout: &Layout) -> bool {
    let (side_padding, _) = FOOTER_PADDING;
    line_width(line, FONT_SIZE) + 2.0 * side_padding <= layout.width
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

    let full_line = format_line(phrase::MonmapMembers);
    let line = if fits_in_footer(&full_line, layout) { full_line } else { format_line(phrase::MonmapCount) };
    Some(boxed_text(line, footer_center(layout, 1), TextStyle::new("ink", FONT_SIZE), FOOTER_PADDING))
}

/// Returns an upper bound on the width of a line in common fonts.
fn line_width(line: &Line, font_size: f32) -> f32 {
    text_width(&line.text(), font_size, true, 0.9)
}

/// Draws text in a box that is centered on a point.
fn boxed_text(line: Line, (x, y): Point, font: TextStyle, (padding, half_height): Point) -> [Shape; 2] {
    let half_width = line_width(&line, font.size) / 2.0 + padding;
    let box_rect = [x - half_width, y - half_height, 2.0 * half_width, 2.0 * half_height];
    [
        Shape::new(Form::Boxes(4.0), BOX_PEN, vec![box_rect]),
        Shape::text(line, (x, y + 4.0), font.anchor(Anchor::Middle)),
    ]
}
