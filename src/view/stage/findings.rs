//! Draws the findings about a real cluster: a badge on the monitor, lines in its label, and an icon on a link.

use monscope_core::mon::MonId;
use monscope_core::player::phases::finding_mark::{FindingMark, MarkSymbol};
use monscope_core::text::{Lang, Line, Role, Tone};

use super::display::{DrawnMonitor, Link, icon_badge};
use super::label::{Detail, Extent, Label, LabelContext};
use super::layout::Layout;
use super::scene::Scene;
use crate::draw::{Pen, Point, Shape};
use crate::phrase;

/// The maximum number of findings listed in a label. The last line also shows how many were omitted.
const MAX_FINDING_LINES: usize = 2;

const CLOCK_ICON_PATH: &str = "M0-4.8V0L3.4 2";
const DISK_ICON_PATH: &str = "M-4-2.8A4 1.6 0 0 1 4-2.8A4 1.6 0 0 1-4-2.8V2.8A4 1.6 0 0 0 4 2.8V-2.8";
const EXCLAMATION_ICON_PATH: &str = "M0-4.2V1M0 4V4.1";
const QUESTION_ICON_PATH: &str = "M-2.4-2.2A2.4 2.4 0 1 1 1 0Q0 .5 0 1.5M0 4.3V4.4";

fn marks_for_monitor(scene: &Scene, id: MonId) -> impl Iterator<Item = &FindingMark> {
    scene.focus.findings.iter().filter(move |mark| mark.monitor == id.0)
}

/// Removes marks with duplicate labels, so that a monitor with two broken links gets one line.
fn dedup_by_label<'a>(marks: impl Iterator<Item = &'a FindingMark>) -> Vec<&'a FindingMark> {
    let mut unique_marks: Vec<&FindingMark> = Vec::new();
    for mark in marks {
        if unique_marks.iter().all(|kept_mark| kept_mark.label_key != mark.label_key) {
            unique_marks.push(mark);
        }
    }
    unique_marks
}

fn finding_line(mark: &FindingMark, omitted_count: usize, lang: Lang) -> Line {
    let mut line = Line::default();
    if mark.is_possible {
        line = phrase::MarkPossible.with("label", &mark.label).line(lang);
    } else {
        let role = if mark.symbol == MarkSymbol::Note { Role::Plain } else { Role::Tone(Tone::Fault) };
        line.push(role, &mark.label);
    }

    if omitted_count > 0 {
        line.push(Role::Dim, &format!(" +{omitted_count}"));
    }
    line
}

/// Enlarges a label's `extent` to fit all of the monitor's findings, even inactive ones, so that the layout stays fixed
/// during playback.
pub(super) fn reserve_label_space(
    extent: &mut Extent,
    id: MonId,
    detail: Detail,
    context: LabelContext<'_>,
    text_scale: f32,
) {
    if detail > Detail::Name {
        return;
    }
    let marks = dedup_by_label(marks_for_monitor(context.scene, id));
    let omitted_count = marks.len().saturating_sub(MAX_FINDING_LINES);

    // Any finding may be listed, so all count toward the width, but only the first few toward the height.
    let mut label = Label::default();
    for mark in &marks {
        label.add_line(false, finding_line(mark, omitted_count, context.lang));
        if label.lines.len() <= MAX_FINDING_LINES {
            extent.max_height = extent.max_height.max(extent.typical_height + f32::from(label.height));
        }
    }
    extent.width = extent.width.max(label.width(detail, text_scale));
}

/// Adds findings to a monitor's label and accessible name. The badge shows the most serious one.
pub(super) fn add_monitor_findings(monitor: &mut DrawnMonitor, scene: &Scene, layout: &Layout, lang: Lang) {
    let marks = dedup_by_label(marks_for_monitor(scene, monitor.id).filter(|mark| mark.is_active));
    for (line_number, mark) in (1..).zip(&marks) {
        let phrase = if mark.is_possible { phrase::MarkPossibleInName } else { phrase::OverlayInName };
        monitor.name += &phrase.with("detail", &mark.label).text(lang);
        if line_number <= MAX_FINDING_LINES && layout.detail <= Detail::Name {
            let omitted_count = if line_number == MAX_FINDING_LINES { marks.len() - line_number } else { 0 };
            monitor.label.add_line(false, finding_line(mark, omitted_count, lang));
        }
    }

    let Some(mark) = marks.iter().find(|mark| !matches!(mark.symbol, MarkSymbol::Link(_) | MarkSymbol::Note)) else {
        return;
    };

    // Use the upper left, because the state badge occupies the upper right.
    let (x, y) = monitor.at;
    let center = (x - monitor.r * 0.78, y - monitor.r * 0.78);
    monitor.shapes.extend(finding_icon(mark, center, (monitor.r * 0.36).clamp(7.5, 14.0)));
}

/// Redraws a link as dotted, with a question mark, if it is only suspected to be broken. A confirmed broken link is
/// already drawn as cut.
pub(super) fn mark_suspected_link(link: &mut Link, scene: &Scene, lang: Lang) {
    let mark =
        marks_for_monitor(scene, link.a).find(|mark| mark.is_active && mark.symbol == MarkSymbol::Link(link.b.0));
    let Some(mark) = mark.filter(|mark| mark.is_possible) else { return };

    let middle = (link.from.0.midpoint(link.to.0), link.from.1.midpoint(link.to.1));
    link.shapes = vec![Shape::line(Pen::line("fault", 1.75).dotted(5.0), link.from, link.to)];
    link.shapes.extend(finding_icon(mark, middle, 11.0));

    let name_of = |id| scene.mon(id).map_or("?", |mon| mon.name.as_str());
    link.name = phrase::MarkPossibleLink.with("mon", name_of(link.a)).with("peer", name_of(link.b)).text(lang);
}

fn finding_icon(mark: &FindingMark, center: Point, radius: f32) -> [Shape; 2] {
    let background_pen = Pen::fill("bg").outlined("fault", 1.5);
    let icon_pen = Pen::line("fault", 1.4);
    if mark.is_possible {
        return icon_badge(QUESTION_ICON_PATH, center, radius, background_pen.dashed(3.0, 3.0), icon_pen);
    }

    let path = match mark.symbol {
        MarkSymbol::Clock => CLOCK_ICON_PATH,
        MarkSymbol::Disk => DISK_ICON_PATH,
        _ => EXCLAMATION_ICON_PATH,
    };
    icon_badge(path, center, radius, background_pen, icon_pen)
}
