//! Shows whether each real monitor's state was observed or inferred. An inferred state gets a hatched outline.

use super::display::{Disc, StagePainter, StagePicture};
use super::findings::{add_monitor_findings, mark_suspected_link};
use super::label::{Detail, Label, state_word};
use super::label_drawing::label_shapes;
use super::layout::Layout;
use super::links::{DEAD_LINK_PEN, INTACT_LINK_PEN};
use super::scene::{MonScene, Scene};
use crate::mon::{MonId, State};
use crate::view::draw::{Form, Pen, Shape};
use crate::view::wording::{Lang, Line, Phrase, Role};
use crate::view::{Known, Provenance};

impl StagePicture {
    /// Like [`Self::new`], but also shows findings and how each state is known. `provenance` has one entry per monitor
    /// for a recording, and is empty for a simulation.
    pub fn with_provenance(scene: &Scene, provenance: &[Provenance], layout: &Layout, lang: Lang) -> Self {
        let mut picture = Self::new(scene, layout, lang);
        if provenance.is_empty() {
            return picture;
        }
        for monitor in &mut picture.discs {
            if let Some((mon, provenance)) = scene.mon(monitor.id).zip(provenance.get(monitor.id.index())) {
                let original_label = monitor.label.clone();
                mark_provenance(monitor, mon, *provenance, &StagePainter { scene, layout, lang });
                add_monitor_findings(monitor, scene, layout, lang);
                if monitor.label != original_label {
                    monitor.words = label_shapes(&monitor.label, monitor.place, layout, scene);
                }
            }
        }
        for link in picture.links.iter_mut().filter(|link| !is_link_confirmed(scene, link.a, link.b)) {
            link.shapes
                .iter_mut()
                .filter(|shape| shape.pen == INTACT_LINK_PEN)
                .for_each(|shape| shape.pen = DEAD_LINK_PEN);
        }
        picture.links.iter_mut().for_each(|link| mark_suspected_link(link, scene, lang));
        picture
    }
}

/// Returns the pen for the rim of a monitor whose state is inferred.
const fn inferred_outline_pen(color: &'static str, width: f32) -> Pen {
    Pen::line(color, width).dashed(2.0, 3.0)
}

/// Whether the evidence shows that two monitors can reach each other.
fn is_link_confirmed(scene: &Scene, a: MonId, b: MonId) -> bool {
    let Some((mon_a, mon_b)) = scene.mon(a).zip(scene.mon(b)) else { return false };
    let in_quorum = |mon: &MonScene| mon.state.is_some_and(State::in_quorum);
    let has_acked = |from: &MonScene, to: &MonScene| from.leader_acked.is_some() && from.leader_acked == to.rank;
    in_quorum(mon_a) && in_quorum(mon_b)
        || has_acked(mon_a, mon_b)
        || has_acked(mon_b, mon_a)
        || scene.groups.iter().any(|group| group.contains(&a) && group.contains(&b))
}

/// Updates a monitor's circle, label and accessible name to show how certain its state and rank are.
fn mark_provenance(monitor: &mut Disc, mon: &MonScene, provenance: Provenance, painter: &StagePainter<'_>) {
    let StagePainter { layout, lang, .. } = *painter;
    if let Some(rank) = mon.rank.filter(|_| !provenance.is_rank_known) {
        let rank_text = rank.0.to_string();
        monitor.shapes.retain(|shape| !matches!(&shape.form, Form::Text(line, ..) if line.text() == rank_text));
    }
    if provenance.known == Known::Concluded {
        let outline_pen = inferred_outline_pen(monitor.look.hues()[0], if layout.small() { 5.0 } else { 7.0 });
        monitor.shapes[0].pen.stroke = "";
        monitor.shapes.insert(1, Shape::circle(outline_pen, monitor.at, monitor.r));
    }
    let certainty_label = lang.say(provenance.known.phrase());
    let partial_state = provenance.partial_state_label(mon.state);
    let state_text = partial_state.map_or_else(|| state_word(mon, lang), |state| lang.say(state));
    monitor.name = painter.accessible_name(mon, state_text, provenance.is_rank_known);
    if mon.state.is_some() {
        monitor.name = Phrase::RecordedKnownAs.with("what", &monitor.name).with("known", certainty_label).text(lang);
    }
    // Rebuild the label without its status line, whose timers and counts are not available from logs.
    let has_votes = monitor.label.ballot.is_some() || mon.leader_acked.is_some();
    if has_votes || monitor.label.lines.len() < 2 {
        return;
    }
    let is_tiny = layout.detail == Detail::Tiny;
    let badge = monitor.label.epoch_badge().filter(|_| !provenance.is_only_out).map(|badge| badge.line.clone());
    let mut lines: Vec<Line> = monitor.label.text_lines().map(|line| line.line.clone()).collect();
    if !is_tiny {
        lines.truncate(2);
    }
    if let Some(partial_state) = partial_state {
        lines.truncate(1);
        lines.push(lang.plain(if is_tiny && provenance.is_only_out {
            Phrase::RecordedOutShort
        } else {
            partial_state
        }));
    }
    let has_room_for_certainty =
        lines.len() == 2 && !(is_tiny && badge.is_some()) && (layout.detail == Detail::Full || layout.spots.len() <= 5);
    if has_room_for_certainty && mon.state.is_some() {
        let mut certainty_line = Line::default();
        certainty_line.push(Role::Dim, certainty_label);
        lines.push(certainty_line);
    }
    monitor.label = Label::default();
    for (index, line) in lines.into_iter().enumerate() {
        monitor.label.add_line(index == 0, line);
    }
    if let Some(badge) = badge {
        monitor.label.add_epoch_badge(badge, layout.detail);
    }
}
