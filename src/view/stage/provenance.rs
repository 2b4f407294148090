//! Shows whether each real monitor's state was observed or inferred. An inferred state gets a hatched outline.

use monscope_core::mon::{MonId, State};
use monscope_core::text::{Lang, Line, Phrase, Role};
use serde::{Deserialize, Serialize};

use super::display::{DrawnMonitor, StagePainter, StagePicture};
use super::findings::{add_monitor_findings, mark_suspected_link};
use super::label::{Detail, Label, state_word};
use super::label_drawing::label_shapes;
use super::layout::Layout;
use super::links::{DEAD_LINK_PEN, INTACT_LINK_PEN};
use super::scene::{MonScene, Scene};
use crate::draw::{Form, Pen, Shape};
use crate::phrase;

/// Whether a fact about a real cluster was observed, was inferred, or is unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EvidenceLevel {
    /// Observed: a log line or a command's output states it.
    Observed,
    /// Inferred from other observations.
    Inferred,
    Unknown,
}

impl EvidenceLevel {
    pub const ALL: [Self; 3] = [Self::Observed, Self::Inferred, Self::Unknown];

    pub const fn phrase(self) -> Phrase {
        match self {
            Self::Observed => phrase::RecordedInLog,
            Self::Inferred => phrase::RecordedConcluded,
            Self::Unknown => phrase::RecordedUnknown,
        }
    }
}

/// How certain the displayed state and rank of a real monitor are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Provenance {
    pub level: EvidenceLevel,
    /// Whether the monitor is known to be out of quorum, but its exact state is unknown.
    pub is_only_out: bool,
    pub is_rank_known: bool,
}

impl Provenance {
    /// Returns the label for a monitor whose exact state is unknown: out of quorum, in quorum (observed), or running
    /// (inferred).
    pub(crate) const fn partial_state_label(self, state: Option<State>) -> Option<Phrase> {
        if self.is_only_out {
            return Some(phrase::RecordedOut);
        }
        match (state, self.level) {
            (None, EvidenceLevel::Observed) => Some(phrase::StatusInQuorum),
            (None, EvidenceLevel::Inferred) => Some(phrase::RecordedRunning),
            _ => None,
        }
    }
}

impl StagePicture {
    /// Like [`Self::new`], but also shows findings and how each state is known. `provenance` has one entry per monitor
    /// for a recording, and is empty for a simulation.
    pub fn with_provenance(scene: &Scene, provenance: &[Provenance], layout: &Layout, lang: Lang) -> Self {
        let mut picture = Self::new(scene, layout, lang);
        if provenance.is_empty() {
            return picture;
        }

        for monitor in &mut picture.monitors {
            let Some(mon) = scene.mon(monitor.id) else { continue };
            let Some(provenance) = provenance.get(monitor.id.index()) else { continue };

            let original_label = monitor.label.clone();
            mark_provenance(monitor, mon, *provenance, &StagePainter { scene, layout, lang });
            add_monitor_findings(monitor, scene, layout, lang);
            if monitor.label != original_label {
                monitor.label_shapes = label_shapes(&monitor.label, monitor.label_position, layout, scene);
            }
        }

        for link in &mut picture.links {
            if !is_link_confirmed(scene, link.a, link.b) {
                for shape in link.shapes.iter_mut().filter(|shape| shape.pen == INTACT_LINK_PEN) {
                    shape.pen = DEAD_LINK_PEN;
                }
            }
            mark_suspected_link(link, scene, lang);
        }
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
    (in_quorum(mon_a) && in_quorum(mon_b))
        || has_acked(mon_a, mon_b)
        || has_acked(mon_b, mon_a)
        || scene.groups.iter().any(|group| group.contains(&a) && group.contains(&b))
}

/// Updates a monitor's circle, label and accessible name to show how certain its state and rank are.
fn mark_provenance(monitor: &mut DrawnMonitor, mon: &MonScene, provenance: Provenance, painter: &StagePainter<'_>) {
    let StagePainter { layout, lang, .. } = *painter;
    mark_circle(monitor, mon, provenance, layout);

    let partial_state = provenance.partial_state_label(mon.state);
    let state_text = partial_state.map_or_else(|| state_word(mon, lang), |state| lang.text(state));
    monitor.name = painter.accessible_name(mon, state_text, provenance.is_rank_known);
    if mon.state.is_some() {
        let certainty = lang.text(provenance.level.phrase());
        monitor.name = phrase::RecordedKnownAs.with("what", &monitor.name).with("known", certainty).text(lang);
    }

    let has_votes = monitor.label.ballot.is_some() || mon.leader_acked.is_some();
    let has_more_than_name = monitor.label.lines.len() >= 2;
    if has_more_than_name && !has_votes {
        monitor.label = recorded_label(&monitor.label, mon, provenance, layout, lang);
    }
}

/// Removes an unknown rank from a monitor's circle, and hatches the outline if the state is inferred.
fn mark_circle(monitor: &mut DrawnMonitor, mon: &MonScene, provenance: Provenance, layout: &Layout) {
    if !provenance.is_rank_known
        && let Some(rank) = mon.rank
    {
        let rank_text = rank.0.to_string();
        monitor.shapes.retain(|shape| !matches!(&shape.form, Form::Text(line, ..) if line.text() == rank_text));
    }

    if provenance.level == EvidenceLevel::Inferred {
        let [outline_color, ..] = monitor.style.hues();
        let outline_pen = inferred_outline_pen(outline_color, if layout.small() { 5.0 } else { 7.0 });
        // The first shape is the circle. Keep its fill, and replace its outline.
        monitor.shapes[0].pen.stroke = "";
        monitor.shapes.insert(1, Shape::circle(outline_pen, monitor.at, monitor.r));
    }
}

/// Rebuilds a label without its status line, whose timers and counts are not available from logs. If there is room,
/// the last line says how the state is known.
fn recorded_label(original: &Label, mon: &MonScene, provenance: Provenance, layout: &Layout, lang: Lang) -> Label {
    let is_tiny = layout.detail == Detail::Tiny;
    let badge = if provenance.is_only_out { None } else { original.epoch_badge() };

    let mut lines: Vec<Line> = original.text_lines().map(|line| line.line.clone()).collect();
    if let Some(partial_state) = provenance.partial_state_label(mon.state) {
        let phrase = if is_tiny && provenance.is_only_out { phrase::RecordedOutShort } else { partial_state };
        lines.truncate(1);
        lines.push(lang.plain(phrase));
    } else if !is_tiny {
        // Keep the name and the state.
        lines.truncate(2);
    }

    let allows_third_line = layout.detail == Detail::Full || layout.spots.len() <= 5;
    let badge_takes_a_line = is_tiny && badge.is_some();
    if mon.state.is_some() && lines.len() == 2 && allows_third_line && !badge_takes_a_line {
        let mut certainty_line = Line::default();
        certainty_line.push(Role::Dim, lang.text(provenance.level.phrase()));
        lines.push(certainty_line);
    }

    let mut label = Label::default();
    for (index, line) in lines.into_iter().enumerate() {
        label.add_line(index == 0, line);
    }
    if let Some(badge) = badge {
        label.add_epoch_badge(badge.line.clone(), layout.detail);
    }
    label
}
