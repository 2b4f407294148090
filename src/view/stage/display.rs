//! The static part of the cluster view, which changes only on events and when a label counts down. [`MovingParts`]
//! holds the parts that change every frame.

use monscope_core::mon::{MonId, State};
use monscope_core::scenario::{Concept, ConceptSet};
use monscope_core::text::{Lang, Line, Phrase};

use super::crowd::inner_ring_shapes;
use super::in_motion::MovingParts;
use super::label::{Detail, Label, LabelContext, label, label_for_question, state_word};
use super::label_drawing::label_shapes;
use super::layout::{LabelPosition, Layout, Spot};
use super::links::INTACT_LINK_PEN;
use super::overlay_drawing::{footer_shapes, gauge_shapes, overlay_lines};
use super::partition::{QuorumStatus, partition_shapes};
use super::regions::{group_outlines, quorum_regions};
use super::scene::{MonScene, Scene};
use crate::draw::svg::tenths;
use crate::draw::vector::vector_length;
use crate::draw::{Anchor, Form, Pen, Point, Shape, TextStyle, glyph};
use crate::phrase;

/// The static shapes of the cluster view, grouped into layers from back to front.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StagePicture {
    /// The background layer: quorum and site regions, group outlines and, with more than 15 monitors, a circle that
    /// replaces the intact links.
    pub back: Vec<Shape>,
    pub links: Vec<Link>,
    /// The layer above the links: an arrow from each monitor to its leader or acked candidate, then the connection
    /// scores, site names and partition walls.
    pub follows: Vec<Shape>,
    pub monitors: Vec<DrawnMonitor>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    /// One end of the link. If only one direction is cut, this is the monitor whose messages are blocked.
    pub a: MonId,
    pub b: MonId,
    pub from: Point,
    pub to: Point,
    /// The accessible name, for screen readers.
    pub name: String,
    pub shapes: Vec<Shape>,
}

/// A monitor as drawn on the ring: its circle and its label.
#[derive(Clone, Debug, PartialEq)]
pub struct DrawnMonitor {
    pub id: MonId,
    pub at: Point,
    pub r: f32,
    pub style: MonitorStyle,
    /// The accessible name: a sentence that describes the monitor.
    pub name: String,
    pub shapes: Vec<Shape>,
    pub label: Label,
    pub label_position: LabelPosition,
    /// The shapes that draw `label`.
    pub label_shapes: Vec<Shape>,
}

impl DrawnMonitor {
    /// Returns the index of the crown in `shapes`.
    pub fn crown_index(&self) -> Option<usize> {
        self.shapes.iter().position(|shape| shape.form == Form::Path(glyph::CROWN.into()))
    }

    /// Returns the index of the epoch badge's background in `label_shapes`.
    pub fn epoch_badge_index(&self) -> Option<usize> {
        let badge = self.label.epoch_badge()?;
        if badge.line.is_empty() { None } else { Some(0) }
    }
}

/// The style of a monitor's circle: solid for the leader, tinted for a peon, hollow while electing, dotted while
/// probing, and dashed when down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MonitorStyle {
    Leader,
    Peon,
    Electing,
    Probing,
    Synchronizing,
    Down,
    /// Long dashes: the monitor left with `quorum exit`.
    Exited,
    /// Thin and gray: the monitor is not in the monmap.
    Outside,
    /// Dotted and gray, with a question mark.
    Unknown,
}

impl MonitorStyle {
    pub(crate) fn from_monitor(mon: &MonScene) -> Self {
        let Some(state) = mon.state else { return Self::Unknown };
        if mon.rank.is_none() && state != State::Down {
            return Self::Outside;
        }

        match state {
            State::Down => Self::Down,
            State::Electing if !mon.participating => Self::Exited,
            State::Electing => Self::Electing,
            State::Probing => Self::Probing,
            State::Synchronizing => Self::Synchronizing,
            State::Leader => Self::Leader,
            State::Peon => Self::Peon,
        }
    }

    /// Returns the colors of the outline, the rank numeral and the fill.
    pub(crate) const fn hues(self) -> [&'static str; 3] {
        match self {
            Self::Leader => ["leader", "on-leader", "leader-soft"],
            Self::Peon => ["peon", "peon-ink", "peon-soft"],
            Self::Electing | Self::Exited => ["electing", "electing-ink", "electing-soft"],
            Self::Probing => ["probing", "probing-ink", "probing-soft"],
            Self::Synchronizing => ["sync", "sync-ink", "sync-soft"],
            Self::Down => ["down", "down-ink", "down-soft"],
            Self::Outside | Self::Unknown => ["edge", "ink-3", "bg"],
        }
    }

    pub(crate) fn pen(self, is_small: bool) -> Pen {
        let [outline_color, _, fill_color] = self.hues();
        let outlined_pen = |width| Pen::fill(fill_color).outlined(outline_color, width);
        match (self, is_small) {
            (Self::Probing, false) => outlined_pen(3.5).dotted(6.2),
            (Self::Probing, true) => outlined_pen(2.75).dotted(4.4),
            (Self::Unknown, _) => outlined_pen(2.0).dotted(4.4),
            (Self::Down, false) => outlined_pen(1.75).dashed(3.0, 5.0),
            (Self::Down, true) => outlined_pen(1.5).dashed(2.0, 3.0),
            (Self::Exited, false) => outlined_pen(1.75).dashed(11.0, 6.0),
            (Self::Exited, true) => outlined_pen(2.0).dashed(11.0, 6.0),
            (Self::Synchronizing, false) => outlined_pen(2.5),
            (Self::Outside, false) => outlined_pen(1.0),
            (_, true) => outlined_pen(2.0),
            (_, false) => outlined_pen(3.0),
        }
    }
}

impl StagePicture {
    pub fn new(scene: &Scene, layout: &Layout, lang: Lang) -> Self {
        let painter = StagePainter { scene, layout, lang };
        Self {
            back: painter.draw_background(),
            links: painter.draw_links(),
            follows: painter.shapes_above_links(QuorumStatus::Shown),
            monitors: painter.draw_monitors(),
        }
    }

    /// Removes the details that would give away the answer to an open question.
    pub fn conceal_for_question(&mut self, scene: &Scene, layout: &Layout, lang: Lang) {
        let context = LabelContext::new(scene, lang);
        self.follows = StagePainter { scene, layout, lang }.shapes_above_links(QuorumStatus::Hidden);
        for monitor in &mut self.monitors {
            let Some(mon) = scene.mon(monitor.id) else { continue };
            monitor.label = label_for_question(mon, layout.detail, context);
            monitor.label_shapes = label_shapes(&monitor.label, monitor.label_position, layout, scene);
            monitor.label_shapes.extend(gauge_shapes(
                mon,
                &monitor.label,
                monitor.label_position,
                layout.detail,
                context,
            ));
            monitor.label_shapes.extend(inner_ring_shapes(mon, layout, context));
        }
    }

    /// Returns the static and the moving shapes in drawing order.
    pub fn shapes(self, animation: &MovingParts) -> Vec<Shape> {
        let mut shapes = self.back;
        shapes.extend(self.links.into_iter().flat_map(|link| link.shapes));
        shapes.extend(self.follows);
        shapes.extend(animation.shapes());
        for monitor in self.monitors {
            shapes.extend(monitor.shapes);
            shapes.extend(monitor.label_shapes);
        }
        shapes
    }
}

const OUTDATED_LEADER_PEN: Pen = Pen::fill("bg").outlined("leader", 2.5).dashed(6.0, 4.0);

/// The largest cluster in which intact links are drawn.
pub(super) const MAX_MONITORS_WITH_ALL_LINKS: usize = 15;
/// The largest cluster in which every link's score is drawn. Larger clusters show only the scores of dead links.
pub(super) const MAX_MONITORS_WITH_ALL_SCORES: usize = 7;

/// Draws the monitors, links and arrows of one scene.
pub(super) struct StagePainter<'a> {
    pub(super) scene: &'a Scene,
    pub(super) layout: &'a Layout,
    pub(super) lang: Lang,
}

impl StagePainter<'_> {
    fn draw_background(&self) -> Vec<Shape> {
        let Self { scene, layout, lang } = *self;
        let mut shapes = quorum_regions(scene, layout);
        shapes.extend_from_slice(&layout.sites.regions);

        // In a large cluster, one circle per ring replaces the intact links.
        if layout.spots.len() > MAX_MONITORS_WITH_ALL_LINKS {
            if layout.partition_sides.is_empty() {
                shapes.push(Shape::circle(INTACT_LINK_PEN, layout.center, layout.radius));
            }
            for side in &layout.partition_sides {
                shapes.push(Shape::circle(INTACT_LINK_PEN, side.center, side.radius));
            }
        }

        shapes.extend(group_outlines(scene, layout));
        shapes.extend(footer_shapes(scene, layout, lang));
        shapes
    }

    fn shapes_above_links(&self, quorum_status: QuorumStatus) -> Vec<Shape> {
        let Self { scene, layout, lang } = *self;
        let arrows = scene.monitors.iter().filter_map(|mon| self.leader_arrow(mon));
        let mut shapes: Vec<Shape> = arrows.chain(self.draw_link_scores()).flatten().collect();
        shapes.extend_from_slice(&layout.sites.names);
        shapes.extend(partition_shapes(scene, layout, quorum_status, lang));
        shapes
    }

    /// Draws the arrow from a peon to its leader, or from a voter to the candidate that it acked.
    fn leader_arrow(&self, mon: &MonScene) -> Option<[Shape; 2]> {
        let (rank, is_ack) = match mon.state? {
            State::Peon => (mon.leader?, false),
            State::Electing if self.scene.hides(Concept::Votes) => return None,
            State::Electing if !mon.electing_me && self.layout.spots.len() <= MAX_MONITORS_WITH_ALL_LINKS => {
                (mon.leader_acked?, true)
            }
            _ => return None,
        };
        let target = self.scene.mon_with_rank(rank).filter(|other| other.id != mon.id)?;

        // On a cut link, the arrow would cover the icon and could be mistaken for the working direction.
        if self.scene.has_cut_icon(mon.id, target.id) {
            return None;
        }
        // Omit the arrow unless the candidate has counted the vote. Otherwise it would cover an ack in flight, or point
        // to a candidate that has withdrawn.
        let is_vote_counted = target.electing_me && mon.rank.is_some_and(|rank| target.acked_me.contains(&rank));
        if is_ack && !is_vote_counted && MonitorStyle::from_monitor(target) == MonitorStyle::Electing {
            return None;
        }

        let (tail, tip) = self.layout.path_between(mon.id, target.id, 0.0, 3.0)?;
        let (dx, dy) = (tip.0 - tail.0, tip.1 - tail.1);
        let distance = vector_length(dx, dy).max(1.0);
        let (unit_x, unit_y) = (dx / distance, dy / distance);
        // End the shaft at the base of the arrowhead.
        let shaft_end = (tip.0 - unit_x * 7.0, tip.1 - unit_y * 7.0);

        let shaft_pen = if is_ack { Pen::line("electing", 4.0).dashed(8.0, 4.0) } else { Pen::line("peon", 4.0) };
        // Fade arrows that cross a partition wall, so that the sides still look separate.
        let opacity = if self.layout.are_separated(mon.id, target.id) { 0.12 } else { 0.26 };
        Some([Shape::line(shaft_pen.opacity(opacity), tail, shaft_end), arrowhead(shaft_pen.stroke, tail, tip)])
    }

    fn draw_monitors(&self) -> Vec<DrawnMonitor> {
        let context = LabelContext::new(self.scene, self.lang);
        self.layout.spots.iter().filter_map(|position| self.draw_monitor(position, context)).collect()
    }

    fn draw_monitor(&self, position: &Spot, context: LabelContext<'_>) -> Option<DrawnMonitor> {
        let Self { scene, layout, lang } = *self;
        let mon = scene.mon(position.id)?;

        let label = label(mon, layout.detail, context);
        let label_position = layout.label_place(position, scene);
        let mut text_shapes = label_shapes(&label, label_position, layout, scene);
        text_shapes.extend(gauge_shapes(mon, &label, label_position, layout.detail, context));
        text_shapes.extend(inner_ring_shapes(mon, layout, context));

        let is_rank_known = true;
        Some(DrawnMonitor {
            id: mon.id,
            at: (position.x, position.y),
            r: layout.monitor_radius,
            style: MonitorStyle::from_monitor(mon),
            name: self.accessible_name(mon, state_word(mon, lang), is_rank_known),
            shapes: monitor_shapes(mon, (position.x, position.y), scene, layout),
            label_shapes: text_shapes,
            label,
            label_position,
        })
    }

    /// Describes a monitor in one sentence, for screen readers.
    pub(super) fn accessible_name(&self, mon: &MonScene, state_text: &str, is_rank_known: bool) -> String {
        let Self { scene, lang, .. } = *self;
        let quorum_names = scene.names_of(mon.quorum);
        let acked_peer = mon.leader_acked.and_then(|rank| scene.mon_with_rank(rank));

        let mut phrases = vec![opening_phrase(mon, is_rank_known)];
        if mon.state == Some(State::Leader) && !mon.quorum.is_empty() {
            phrases.push(phrase::PageMonitorQuorum);
        }
        if mon.state == Some(State::Electing) && !mon.electing_me && acked_peer.is_some() {
            phrases.push(phrase::PageMonitorAcked);
        }
        if scene.annotations.is_outdated(mon.id) {
            phrases.push(phrase::OutdatedInName);
        } else if scene.annotations.is_rival(mon.id) {
            phrases.push(phrase::RivalInName);
        }
        if mon.paused {
            phrases.push(phrase::PageMonitorPaused);
        }

        let format_phrase = |phrase: Phrase| {
            phrase
                .with("mon", &mon.name)
                .with("rank", mon.rank.map_or(0, |rank| rank.0.into()))
                .with("state", state_text)
                .with("epoch", u64::from(mon.epoch.unwrap_or_default()))
                .with("quorum", &quorum_names)
                .with("peer", acked_peer.map_or("", |peer| &peer.name))
                .text(lang)
        };
        phrases.into_iter().map(format_phrase).chain(self.site_and_overlay_clauses(mon)).collect()
    }

    /// Returns the last clauses of a monitor's accessible name.
    fn site_and_overlay_clauses(&self, mon: &MonScene) -> impl Iterator<Item = String> {
        let Self { scene, lang, .. } = *self;
        let site = scene.annotations.site(mon.id).map(|site| phrase::MemberSite.with("site", site).line(lang));
        // Use `Detail::Short` to omit countdowns, which a screen reader would announce on every change.
        let context = LabelContext { scene, usual_epoch: 0, hidden: ConceptSet::EMPTY, lang };
        let overlays = overlay_lines(mon, Detail::Short, context);

        let lines = site.into_iter().chain(overlays.into_iter().map(|(line, _)| line));
        lines.map(move |line| phrase::OverlayInName.with("detail", line.text()).text(lang))
    }
}

/// Chooses the start of a monitor's accessible name: its name and state, with its rank and epoch if it has them.
fn opening_phrase(mon: &MonScene, is_rank_known: bool) -> Phrase {
    // A monitor that has just started has not read its epoch from the store yet.
    let omits_epoch = mon.state == Some(State::Down) || matches!(mon.epoch, None | Some(0));
    match mon.rank {
        Some(_) if !is_rank_known && omits_epoch => phrase::PageMonitorUnrankedDown,
        Some(_) if !is_rank_known => phrase::PageMonitorUnranked,
        Some(_) if omits_epoch => phrase::PageMonitorDown,
        Some(_) => phrase::PageMonitor,
        None if omits_epoch => phrase::RecordedMonitorOutside,
        None => phrase::PageMonitorOutside,
    }
}

/// Draws a monitor's circle, rank numeral, crown and state badge.
fn monitor_shapes(mon: &MonScene, center: Point, scene: &Scene, layout: &Layout) -> Vec<Shape> {
    let style = MonitorStyle::from_monitor(mon);
    let radius = layout.monitor_radius;
    let lacks_majority = scene.annotations.is_outdated(mon.id) || scene.annotations.is_rival(mon.id);
    let [_, numeral_color, _] = style.hues();
    let (pen, text_color) =
        if lacks_majority { (OUTDATED_LEADER_PEN, "leader-ink") } else { (style.pen(layout.small()), numeral_color) };

    let mut shapes = vec![Shape::circle(pen, center, radius)];
    if style == MonitorStyle::Synchronizing {
        shapes.push(lower_half_circle(Pen::fill("sync").opacity(0.28), center, radius));
    }

    let (x, y) = center;
    let font_size = (radius * 0.74).clamp(11.0, 28.0);
    let font = TextStyle::new(text_color, font_size.floor()).weight(700).anchor(Anchor::Middle);
    let baseline = y + font_size * 0.36;
    shapes.push(Shape::text(Line::plain(text_in_circle(mon, scene, layout.detail)), (x, baseline), font));

    if style == MonitorStyle::Leader {
        add_crown(&mut shapes, mon, center, scene, layout);
    }
    if let Some(badge) = state_badge(mon, center, radius) {
        shapes.extend(badge);
    }
    shapes
}

fn lower_half_circle(pen: Pen, (x, y): Point, radius: f32) -> Shape {
    let radius = tenths(radius);
    let path = ["M-", &radius, " 0A", &radius, " ", &radius, " 0 0 0 ", &radius, " 0Z"].concat();
    Shape::path(pen, path, [x, y, 0.0, 1.0])
}

/// Draws a leader's crown, which is hollow and struck through if the leader is outdated.
fn add_crown(shapes: &mut Vec<Shape>, leader: &MonScene, (x, y): Point, scene: &Scene, layout: &Layout) {
    const STRIKE_PATH: &str = "M-17 2L17-16";
    let has_wide_timer_arc = leader.timer.is_some() && !layout.small();
    let gap = if has_wide_timer_arc { 10.0 } else { 4.0 };
    let scale = (layout.monitor_radius / 34.0).clamp(0.55, 1.0);
    let placement = [x, y - layout.monitor_radius - gap, 0.0, scale];

    if scene.annotations.is_outdated(leader.id) {
        shapes.push(Shape::path(Pen::fill("bg").outlined("ink-3", 1.5).round(), glyph::CROWN, placement));
        shapes.push(Shape::path(Pen::line("fault", 3.0).round(), STRIKE_PATH, placement));
    } else {
        shapes.push(Shape::path(Pen::fill("leader").outlined("bg", 1.0), glyph::CROWN, placement));
    }
}

/// Draws the badge at the upper right of a monitor that was killed, is paused, or left with `quorum exit`.
fn state_badge(mon: &MonScene, (x, y): Point, radius: f32) -> Option<[Shape; 2]> {
    let is_down = mon.state == Some(State::Down);
    let (icon_path, edge_color, icon_color) = if is_down && mon.down.is_some_and(|down| down.killed) {
        (glyph::KILLED, "fault", "fault")
    } else if !is_down && mon.paused {
        (glyph::PAUSED, "ink-2", "ink")
    } else if !is_down && !mon.participating {
        (glyph::EXITED, "ink-2", "ink")
    } else {
        return None;
    };

    let center = (x + radius * 0.74, y - radius * 0.74);
    let badge_radius = (radius * 0.27).clamp(6.5, 9.0);
    let background_pen = Pen::fill("bg").outlined(edge_color, 1.25);
    Some(icon_badge(icon_path, center, badge_radius, background_pen, Pen::line(icon_color, 1.75)))
}

fn text_in_circle(mon: &MonScene, scene: &Scene, detail: Detail) -> String {
    // Without a label, show the name instead of the rank, because explanations refer to monitors by name.
    if detail == Detail::Bare
        && let Some(name) = name_in_circle(mon, scene)
    {
        return name;
    }
    if mon.state.is_none() {
        return String::from("?");
    }
    mon.rank.map_or_else(|| String::from("–"), |rank| rank.0.to_string())
}

/// Returns a name that fits in a monitor's circle: `a`, or `…2` for `node2` if all names start with `node`.
fn name_in_circle(mon: &MonScene, scene: &Scene) -> Option<String> {
    const MAX_CHARS: usize = 2;
    if mon.name.len() <= MAX_CHARS {
        return Some(mon.name.clone());
    }
    (1..=MAX_CHARS).find_map(|length| {
        let (prefix, suffix) = mon.name.split_at_checked(mon.name.len() - length)?;
        scene.monitors.iter().all(|other| other.name.starts_with(prefix)).then(|| ["…", suffix].concat())
    })
}

/// Draws a glyph in a circle.
pub(super) fn icon_badge(path: &'static str, (x, y): Point, radius: f32, background: Pen, pen: Pen) -> [Shape; 2] {
    [Shape::circle(background, (x, y), radius), Shape::path(pen.round(), path, [x, y, 0.0, radius / 8.0])]
}

/// Returns the angle of a line in degrees, clockwise from the x axis.
pub(super) fn angle_degrees(from: Point, to: Point) -> f32 {
    (to.1 - from.1).atan2(to.0 - from.0).to_degrees()
}

pub(super) fn arrowhead(color: &'static str, from: Point, to: Point) -> Shape {
    Shape::path(Pen::fill(color).opacity(0.9), "M0 0L-7-4.5V4.5Z", [to.0, to.1, angle_degrees(from, to), 1.0])
}
