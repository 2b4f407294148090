//! Draws the timeline's marks for actions, victories and violations, and places their labels.

use monscope_core::mon::{State, Time};

use super::TimelineView;
use super::facts::{Landmark, MarkKind};
use super::picture::{LabelStyle, Layer, Picture};
use super::scale::SUB;
use crate::draw::Anchor;
use crate::draw::text_width::text_width;

/// The maximum distance that a label extends from its mark, in pixels.
const MAX_LABEL_WIDTH: f32 = 260.0;

/// The width in pixels of the columns used to thin out marks. Only the first mark in each column is drawn.
const MARK_COLUMN_WIDTH: i64 = 8;

/// The minimum distance from the end of a label to the next mark or label, in pixels.
const MIN_LABEL_GAP: f32 = 6.0;

/// The minimum distance between lanes at which a label fits into a lane, in pixels.
const MIN_LABELED_LANE_HEIGHT: f32 = 12.0;

impl TimelineView<'_> {
    fn marks_in(&self, from: Time, to: Time) -> impl Iterator<Item = &Landmark> {
        let marks = self.facts.marks();
        let first_index = marks.partition_point(|mark| mark.at < from);
        marks[first_index..].iter().take_while(move |mark| mark.at <= to)
    }

    /// Returns a mark's y coordinate: in its monitor's lane, or above all lanes.
    pub(super) fn mark_y(&self, mark: &Landmark) -> f32 {
        match mark.mon {
            Some(mon) if mark.kind != MarkKind::Victory => self.heights.lane(mon),
            _ => self.top_row_y(),
        }
    }

    /// Returns the y coordinate of the row above all lanes.
    fn top_row_y(&self) -> f32 {
        self.heights.top - 9.0
    }

    /// Returns the marks that are drawn in a horizontal range.
    pub(super) fn visible_marks(&self, from_x: f32, to_x: f32) -> impl Iterator<Item = &Landmark> {
        let mut last_column_above = i64::MIN;
        let mut last_column_inside = i64::MIN;
        self.marks_in(self.time(from_x - MAX_LABEL_WIDTH), self.time(to_x + MAX_LABEL_WIDTH)).filter(move |mark| {
            // Draw one mark per column above the lanes, and one inside them.
            let is_in_lane = self.mark_y(mark) > self.heights.top;
            let last_column = if is_in_lane { &mut last_column_inside } else { &mut last_column_above };
            let column = self.scale.x(mark.at) / (MARK_COLUMN_WIDTH * SUB);
            let is_first = column != *last_column;
            *last_column = column;

            match mark.kind {
                MarkKind::Violation => true,
                // The phase bar already shows the victories.
                MarkKind::Victory => is_first && self.scale.phase_axis.is_none(),
                MarkKind::Action | MarkKind::End => is_first,
            }
        })
    }

    pub(super) fn draw_marks(&self, picture: &mut Picture, from_x: f32, to_x: f32) {
        for mark in self.visible_marks(from_x, to_x) {
            self.draw_mark_symbol(picture, mark);
            self.draw_mark_label(picture, mark);
        }
    }

    fn draw_mark_symbol(&self, picture: &mut Picture, mark: &Landmark) {
        let (x, y) = (self.x(mark.at), self.mark_y(mark));
        let (top, bottom) = (self.heights.top, self.heights.bottom);
        match mark.kind {
            MarkKind::Victory => picture.crowns.push((x + 7.0, top - 4.0)),
            MarkKind::Action if mark.mon.is_none() => picture.add_stroke(Layer::Action, [x, top - 18.0, x, bottom]),
            // Draw a tick instead of a cross if the action leaves the monitor running.
            MarkKind::Action if !self.is_monitor_down_after(mark) => {
                picture.add_stroke(Layer::Tick, [x, y - 5.0, x, y + 5.0])
            }
            MarkKind::Action | MarkKind::End => picture.add_cross(Layer::Broken, (x, y), 4.0),
            MarkKind::Violation => picture.add_stroke(Layer::Broken, [x, top, x, bottom]),
        }
    }

    fn draw_mark_label(&self, picture: &mut Picture, mark: &Landmark) {
        let Some((left, label)) = self.mark_label(mark) else { return };

        let row_y = self.label_row_y(mark);
        let in_lane = row_y > self.heights.top;
        let baseline_y = if in_lane { row_y + 4.0 } else { row_y + 3.0 };
        picture.add_text((left, baseline_y), Anchor::Start, label_style(mark), label);
    }

    /// Whether the mark's monitor is down immediately after the marked event.
    fn is_monitor_down_after(&self, mark: &Landmark) -> bool {
        let Some(mon) = mark.mon else { return false };
        self.facts.step_at(mon, mark.at).is_some_and(|step| step.state == Some(State::Down))
    }

    /// Returns the left edge and the text of a mark's label, or `None` if there is no room. The label goes to the right
    /// of the mark, or to its left if it would overflow the viewport.
    fn mark_label(&self, mark: &Landmark) -> Option<(f32, String)> {
        let x = self.x(mark.at);
        let row_y = self.label_row_y(mark);
        let in_lane = row_y > self.heights.top;
        let has_room =
            if in_lane { self.heights.pitch >= MIN_LABELED_LANE_HEIGHT } else { self.scale.phase_axis.is_none() };
        if !self.is_visible(x, x) || !has_room {
            return None;
        }

        let (label, left, right) = self.label_right_of(mark);
        if self.is_visible(left, right) {
            return self.is_row_free(mark, right + MIN_LABEL_GAP).then_some((left, label));
        }

        // A label in a lane cannot go to the left, where it could cover the monitor's earlier states.
        if in_lane {
            return None;
        }
        let label_width = right - left;
        let left = x - 8.0 - label_width;
        (left >= 0.0 && self.clears_previous_mark(mark, row_y, left)).then_some((left, label))
    }

    /// Whether a label that starts at `left` stays clear of the previous mark in the row, and of that mark's label.
    fn clears_previous_mark(&self, mark: &Landmark, row_y: f32, left: f32) -> bool {
        let marks = self.facts.marks();
        let index = marks.partition_point(|other| other.event < mark.event);
        let previous_mark = marks[..index]
            .iter()
            .rev()
            .take_while(|other| self.x(other.at) > left - MAX_LABEL_WIDTH)
            .find(|other| self.occupies_row(other, row_y));
        let Some(previous_mark) = previous_mark else { return true };

        let (_, _, previous_right) = self.label_right_of(previous_mark);
        previous_right + MIN_LABEL_GAP <= left
    }

    /// Returns the y coordinate of a mark's label: in the monitor's lane if the monitor is down, which leaves the lane
    /// empty, or else above all lanes.
    fn label_row_y(&self, mark: &Landmark) -> f32 {
        let Some(mon) = mark.mon else { return self.top_row_y() };
        let is_down = self.facts.step_at(mon, mark.at).is_none_or(|step| step.state == Some(State::Down));
        if is_down { self.mark_y(mark) } else { self.top_row_y() }
    }

    /// Whether a mark or its label is in the given row.
    fn occupies_row(&self, mark: &Landmark, row_y: f32) -> bool {
        self.mark_y(mark) == row_y || self.label_row_y(mark) == row_y
    }

    /// Returns a mark's label, with its left and right edges when it is placed after the mark.
    fn label_right_of(&self, mark: &Landmark) -> (String, f32, f32) {
        let x = self.x(mark.at);
        let gap = match mark.kind {
            MarkKind::Victory => 19.0,
            MarkKind::Action if mark.mon.is_none() => 5.0,
            MarkKind::Action | MarkKind::End => 9.0,
            MarkKind::Violation => 5.0,
        };
        let label = self.mark_labels.note(mark, self.lang);
        let style = label_style(mark).of();
        let is_bold = style.weight > 400;
        let width = text_width(&label, style.size, is_bold, self.viewport.text_scale);
        (label, x + gap, x + gap + width)
    }

    /// Whether the row is empty from `mark` to `end_x`. This checks all marks, painted or not, so that scrolling does
    /// not change the result.
    fn is_row_free(&self, mark: &Landmark, end_x: f32) -> bool {
        let row_y = self.label_row_y(mark);
        let mut later_marks = self.marks_in(mark.at, self.time(end_x)).filter(|other| other.event > mark.event);
        !later_marks.any(|other| self.occupies_row(other, row_y) && self.x(other.at) <= end_x)
    }
}

fn label_style(mark: &Landmark) -> LabelStyle {
    if mark.kind == MarkKind::Violation { LabelStyle::Alarm } else { LabelStyle::Note }
}
