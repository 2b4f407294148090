//! Draws the timeline's marks for actions, victories and violations, and places their labels.

use super::Strip;
use super::facts::{Landmark, MarkKind};
use super::picture::{Layer, Picture, TextLook};
use super::scale::SUB;
use crate::mon::{State, Time};
use crate::view::draw::Anchor;
use crate::view::draw::text_width::text_width;

/// The maximum distance that a label extends from its mark, in pixels.
const LABEL: f32 = 260.0;

/// Only one mark is drawn in each column of this width, in pixels.
const MARK: i64 = 8;

impl Strip<'_> {
    pub(super) fn marks_in(&self, from: Time, to: Time) -> impl Iterator<Item = &Landmark> {
        let marks = self.facts.marks();
        let first = marks.partition_point(|mark| mark.at < from);
        marks[first..].iter().take_while(move |mark| mark.at <= to)
    }

    /// Returns a mark's y coordinate: in its monitor's lane, or above all lanes.
    pub(super) fn mark_y(&self, mark: &Landmark) -> f32 {
        match mark.mon {
            Some(mon) if mark.kind != MarkKind::Victory => self.heights.lane(mon),
            _ => self.heights.top - 9.0,
        }
    }

    pub(super) fn marks(&self, picture: &mut Picture, from: f32, to: f32) {
        let (start, end) = (self.time(from - LABEL), self.time(to + LABEL));
        let mut painted = [i64::MIN; 2];
        for mark in self.marks_in(start, end) {
            let (sub, x) = (self.scale.x(mark.at), self.x(mark.at));
            let y = self.mark_y(mark);
            // Marks above the lanes and marks inside them are thinned out separately.
            let last = &mut painted[usize::from(y > self.heights.top)];
            let column = sub / (MARK * SUB);
            if std::mem::replace(last, column) == column && mark.kind != MarkKind::Violation {
                continue;
            }
            match mark.kind {
                // The phase bar already shows victories.
                MarkKind::Victory if self.scale.phases.is_some() => {}
                MarkKind::Victory => picture.crowns.push((x + 7.0, self.heights.top - 4.0)),
                MarkKind::Deed if mark.mon.is_none() => {
                    let bottom = self.heights.bottom;
                    picture.stroke(Layer::Deed, [x, self.heights.top - 18.0, x, bottom]);
                }
                // Crosses are reserved for actions that stop a monitor.
                MarkKind::Deed if !self.ends_process(mark) => picture.stroke(Layer::Tick, [x, y - 5.0, x, y + 5.0]),
                MarkKind::Deed | MarkKind::End => picture.cross(Layer::Broken, (x, y), 4.0),
                MarkKind::Violation => {
                    let (top, bottom) = (self.heights.top, self.heights.bottom);
                    picture.stroke(Layer::Broken, [x, top, x, bottom]);
                }
            }
            if let Some((left, words)) = self.mark_label(mark) {
                let row = self.row(mark);
                let in_lane = row > self.heights.top;
                let y = row + if in_lane { 4.0 } else { 3.0 };
                let look = match mark.kind {
                    MarkKind::Violation => TextLook::Alarm,
                    _ => TextLook::Note,
                };
                picture.text((left, y), Anchor::Start, look, words);
            }
        }
    }

    fn ends_process(&self, mark: &Landmark) -> bool {
        let lane = mark.mon.map_or(&[][..], |mon| self.facts.lane(mon));
        let steps = lane.partition_point(|step| step.at <= mark.at);
        lane[..steps].last().is_some_and(|step| step.state == Some(State::Down))
    }

    /// Returns the left edge and the text of a mark's label, which follows the mark, or precedes it near the right
    /// edge.
    fn mark_label(&self, mark: &Landmark) -> Option<(f32, String)> {
        let x = self.x(mark.at);
        let row = self.row(mark);
        let in_lane = row > self.heights.top;
        let has_room = if in_lane { self.heights.pitch >= 12.0 } else { self.scale.phases.is_none() };
        if !self.is_in_sight(x, x) || !has_room {
            return None;
        }
        let (words, left, right) = self.after_mark(mark);
        if self.is_in_sight(left, right) {
            return self.is_free(mark, right + 6.0).then_some((left, words));
        }
        let left = x - 8.0 - (right - left);
        // The label must clear the previous mark in this row, and that mark's label.
        let marks = self.facts.marks();
        let earlier = marks.partition_point(|other| other.event < mark.event);
        let near = marks[..earlier].iter().rev();
        let mut near = near.take_while(|other| self.x(other.at) > left - LABEL);
        let last = near.find(|other| self.is_met_in(other, row));
        let free = last.is_none_or(|last| self.after_mark(last).2 + 6.0 <= left);
        (left >= 0.0 && free && !in_lane).then_some((left, words))
    }

    /// Returns the y coordinate of a mark's label: in the monitor's lane if the monitor is down, which leaves the lane
    /// empty, or else above all lanes.
    fn row(&self, mark: &Landmark) -> f32 {
        let down = mark.mon.is_some_and(|mon| {
            let steps = self.facts.lane(mon);
            let next = steps.partition_point(|step| step.at <= mark.at);
            let last = next.checked_sub(1).map(|last| steps[last].state);
            last.is_none_or(|state| state == Some(State::Down))
        });
        if down { self.mark_y(mark) } else { self.heights.top - 9.0 }
    }

    /// Whether a mark or its label is in the given row.
    fn is_met_in(&self, mark: &Landmark, row: f32) -> bool {
        self.mark_y(mark) == row || self.row(mark) == row
    }

    /// Returns a mark's label, with its left and right edges when it is placed after the mark.
    fn after_mark(&self, mark: &Landmark) -> (String, f32, f32) {
        let x = self.x(mark.at);
        let gap = match mark.kind {
            MarkKind::Victory => 19.0,
            MarkKind::Deed if mark.mon.is_none() => 5.0,
            MarkKind::Deed | MarkKind::End => 9.0,
            MarkKind::Violation => 5.0,
        };
        let words = self.notes.note(mark, self.lang);
        let wide = text_width(&words, 11.0, false, self.room.text);
        (words, x + gap, x + gap + wide)
    }

    /// Whether the row is empty from `mark` to `end_x`. This checks all marks, painted or not, so that scrolling does
    /// not change the result.
    fn is_free(&self, mark: &Landmark, up_to: f32) -> bool {
        let row = self.row(mark);
        let later = self.marks_in(mark.at, self.time(up_to));
        later
            .filter(|other| other.event > mark.event)
            .all(|other| !self.is_met_in(other, row) || self.x(other.at) > up_to)
    }
}
