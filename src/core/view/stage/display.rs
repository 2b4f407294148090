//! The static part of the cluster view, which changes only on events and when a label counts down. [`Moving`] holds the
//! parts that change every frame.

use super::crowd::inner_ring_shapes;
use super::in_motion::Moving;
use super::label::{Around, Detail, Label, label, label_for_question, state_word};
use super::label_drawing::label_shapes;
use super::layout::{Layout, Place, Spot};
use super::links::INTACT_LINK_PEN;
use super::overlay_drawing::{footer_shapes, gauge_shapes, overlay_lines};
use super::partition::partition_shapes;
use super::regions::{group_outlines, quorum_regions};
use super::scene::{MonScene, Scene};
use crate::mon::{MonId, Rank};
use crate::scenario::StateName;
use crate::view::draw::svg::tenths;
use crate::view::draw::{Anchor, Pen, Point, Shape, Type, glyph};
use crate::view::vector::vector_length;
use crate::view::wording::{Lang, Line, Phrase};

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
    pub discs: Vec<Disc>,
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
pub struct Disc {
    pub id: MonId,
    pub at: Point,
    pub r: f32,
    pub look: Look,
    /// The accessible name: a sentence that describes the monitor.
    pub name: String,
    pub shapes: Vec<Shape>,
    pub label: Label,
    pub place: Place,
    /// The shapes that draw `label`.
    pub words: Vec<Shape>,
}

/// The style of a monitor's circle: solid for the leader, tinted for a peon, hollow while electing, dotted while
/// probing, and dashed when down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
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

impl Look {
    pub(crate) fn from_monitor(mon: &MonScene) -> Self {
        match mon.state {
            None => Self::Unknown,
            Some(StateName::Down) => Self::Down,
            _ if mon.rank.is_none() => Self::Outside,
            Some(StateName::Electing) if !mon.participating => Self::Exited,
            Some(StateName::Electing) => Self::Electing,
            Some(StateName::Probing) => Self::Probing,
            Some(StateName::Synchronizing) => Self::Synchronizing,
            Some(StateName::Leader) => Self::Leader,
            Some(StateName::Peon) => Self::Peon,
        }
    }

    /// Returns the colors of the outline, the rank numeral and the fill.
    pub const fn hues(self) -> [&'static str; 3] {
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

    pub(in crate::view) fn pen(self, is_small: bool) -> Pen {
        let [outline_color, _, fill_color] = self.hues();
        let outlined_pen = |width| Pen::fill(fill_color).edged(outline_color, width);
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
        let rings = layout.partition_sides.iter().map(|side| (side.center, side.radius));
        let rings = rings.chain(layout.partition_sides.is_empty().then_some((layout.middle, layout.radius)));
        let rings = rings.filter(|_| layout.spots.len() > MAX_MONITORS_WITH_ALL_LINKS);
        let mut background = quorum_regions(scene, layout);
        background.extend_from_slice(&layout.sites.regions);
        background.extend(rings.map(|(center, radius)| Shape::circle(INTACT_LINK_PEN, center, radius)));
        background.extend(group_outlines(scene, layout).into_iter().chain(footer_shapes(scene, layout, lang)));
        Self {
            back: background,
            links: painter.draw_links(),
            follows: painter.shapes_above_links(false),
            discs: painter.draw_monitors(),
        }
    }

    /// Removes the details that would give away the answer to an open question.
    pub fn conceal_for_question(&mut self, scene: &Scene, layout: &Layout, lang: Lang) {
        let context = Around { scene, usual_epoch: most_common_epoch(scene), lang };
        self.follows = StagePainter { scene, layout, lang }.shapes_above_links(true);
        for monitor in &mut self.discs {
            let Some(mon) = scene.mon(monitor.id) else { continue };
            monitor.label = label_for_question(mon, layout.detail, context);
            monitor.words = label_shapes(&monitor.label, monitor.place, layout, scene);
            monitor.words.extend(gauge_shapes(mon, &monitor.label, monitor.place, layout.detail, context));
            monitor.words.extend(inner_ring_shapes(mon, layout, context));
        }
    }

    /// Returns the static and the moving shapes in drawing order.
    pub fn shapes(self, animation: &Moving) -> Vec<Shape> {
        let mut shapes = self.back;
        shapes.extend(self.links.into_iter().flat_map(|link| link.shapes));
        shapes.extend(self.follows);
        shapes.extend(animation.shapes());
        for monitor in self.discs {
            shapes.extend(monitor.shapes);
            shapes.extend(monitor.words);
        }
        shapes
    }
}

const OUTDATED_LEADER_PEN: Pen = Pen::fill("bg").edged("leader", 2.5).dashed(6.0, 4.0);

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
    fn monitor_by_rank(&self, rank: Rank) -> Option<&MonScene> {
        self.scene.monitors.iter().find(|mon| mon.rank == Some(rank))
    }

    fn shapes_above_links(&self, is_question_open: bool) -> Vec<Shape> {
        let Self { scene, layout, lang } = *self;
        let arrows = scene.monitors.iter().filter_map(|mon| self.leader_arrow(mon));
        let mut shapes: Vec<Shape> = arrows.chain(self.draw_link_scores()).flatten().collect();
        shapes.extend_from_slice(&layout.sites.names);
        shapes.extend(partition_shapes(scene, layout, is_question_open, lang));
        shapes
    }

    /// Draws the arrow from a peon to its leader, or from a voter to the candidate that it acked.
    fn leader_arrow(&self, mon: &MonScene) -> Option<[Shape; 2]> {
        let (rank, is_ack) = match mon.state? {
            StateName::Peon => (mon.leader?, false),
            StateName::Electing if !mon.electing_me && self.layout.spots.len() <= MAX_MONITORS_WITH_ALL_LINKS => {
                (mon.leader_acked?, true)
            }
            _ => return None,
        };
        let target = self.monitor_by_rank(rank).filter(|other| other.id != mon.id)?;
        // On a cut link, the arrow would cover the icon and could be mistaken for the working direction.
        if self.scene.has_cut_icon(mon.id, target.id) {
            return None;
        }
        // Omit the arrow unless the candidate has counted the vote. Otherwise it would cover an ack in flight, or point
        // to a candidate that has withdrawn.
        let is_vote_counted = target.electing_me && mon.rank.is_some_and(|rank| target.acked_me.contains(&rank));
        if is_ack && !is_vote_counted && Look::from_monitor(target) == Look::Electing {
            return None;
        }
        let (tail, tip) = self.layout.way(mon.id, target.id, 0.0, 3.0)?;
        let (dx, dy) = (tip.0 - tail.0, tip.1 - tail.1);
        let distance = vector_length(dx, dy).max(1.0);
        let (unit_x, unit_y) = (dx / distance, dy / distance);
        let shaft_end = (tip.0 - unit_x * 7.0, tip.1 - unit_y * 7.0);
        let shaft_pen = match is_ack {
            true => Pen::line("electing", 4.0).dashed(8.0, 4.0),
            false => Pen::line("peon", 4.0),
        };
        // Fade arrows that cross a partition wall, so that the sides still look separate.
        let opacity = if self.layout.are_separated(mon.id, target.id) { 0.12 } else { 0.26 };
        Some([Shape::line(shaft_pen.opacity(opacity), tail, shaft_end), arrowhead(shaft_pen.stroke, tail, tip)])
    }

    fn draw_monitors(&self) -> Vec<Disc> {
        let (scene, layout) = (self.scene, self.layout);
        let context = Around { scene, usual_epoch: most_common_epoch(scene), lang: self.lang };
        let draw_monitor = |position: &Spot| {
            let mon = scene.mon(position.id)?;
            let label = label(mon, layout.detail, context);
            let label_position = layout.label_place(position, scene);
            let mut text_shapes = label_shapes(&label, label_position, layout, scene);
            text_shapes.extend(gauge_shapes(mon, &label, label_position, layout.detail, context));
            text_shapes.extend(inner_ring_shapes(mon, layout, context));
            Some(Disc {
                id: mon.id,
                at: (position.x, position.y),
                r: layout.disc,
                look: Look::from_monitor(mon),
                name: self.accessible_name(mon, state_word(mon, self.lang), true),
                shapes: monitor_shapes(mon, (position.x, position.y), scene, layout),
                words: text_shapes,
                label,
                place: label_position,
            })
        };
        layout.spots.iter().filter_map(draw_monitor).collect()
    }

    /// Describes a monitor in one sentence, for screen readers.
    pub(super) fn accessible_name(&self, mon: &MonScene, state_text: &str, is_rank_known: bool) -> String {
        let lang = self.lang;
        let quorum_names = self.scene.names_of(mon.quorum);
        let acked_peer = mon.leader_acked.and_then(|rank| self.monitor_by_rank(rank));
        // A monitor that has just started has not read its epoch from the store yet.
        let omits_epoch = mon.state == Some(StateName::Down) || matches!(mon.epoch, None | Some(0));
        let mut phrases = vec![match mon.rank {
            Some(_) if !is_rank_known && omits_epoch => Phrase::PageMonitorUnrankedDown,
            Some(_) if !is_rank_known => Phrase::PageMonitorUnranked,
            Some(_) if omits_epoch => Phrase::PageMonitorDown,
            Some(_) => Phrase::PageMonitor,
            None if omits_epoch => Phrase::RecordedMonitorOutside,
            None => Phrase::PageMonitorOutside,
        }];
        if mon.state == Some(StateName::Leader) && !mon.quorum.is_empty() {
            phrases.push(Phrase::PageMonitorQuorum);
        }
        if mon.state == Some(StateName::Electing) && !mon.electing_me && acked_peer.is_some() {
            phrases.push(Phrase::PageMonitorAcked);
        }
        if self.scene.annotations.is_outdated(mon.id) {
            phrases.push(Phrase::OutdatedInName);
        } else if self.scene.annotations.is_rival(mon.id) {
            phrases.push(Phrase::RivalInName);
        }
        if mon.paused {
            phrases.push(Phrase::PageMonitorPaused);
        }
        let context = Around { scene: self.scene, usual_epoch: 0, lang };
        // Use `Detail::Short` to omit countdowns, which a screen reader would announce on every change.
        let lines = overlay_lines(mon, Detail::Short, context).into_iter().map(|(line, _)| line);
        let site = self.scene.annotations.site(mon.id).map(|site| Phrase::MemberSite.with("site", site).line(lang));
        let overlay_texts =
            site.into_iter().chain(lines).map(|line| Phrase::OverlayInName.with("detail", line.text()).text(lang));
        phrases
            .into_iter()
            .map(|phrase| {
                phrase
                    .with("mon", &mon.name)
                    .with("rank", mon.rank.map_or(0, |rank| rank.0.into()))
                    .with("state", state_text)
                    .with("epoch", u64::from(mon.epoch.unwrap_or_default()))
                    .with("quorum", &quorum_names)
                    .with("peer", acked_peer.map_or("", |peer| &peer.name))
                    .text(lang)
            })
            .chain(overlay_texts)
            .collect()
    }
}

/// Draws a monitor's circle, rank numeral, crown and state badge.
fn monitor_shapes(mon: &MonScene, (x, y): Point, scene: &Scene, layout: &Layout) -> Vec<Shape> {
    let (style, radius, is_small) = (Look::from_monitor(mon), layout.disc, layout.small());
    let is_outdated = scene.annotations.is_outdated(mon.id);
    let lacks_majority = is_outdated || scene.annotations.is_rival(mon.id);
    let (pen, text_color) =
        if lacks_majority { (OUTDATED_LEADER_PEN, "leader-ink") } else { (style.pen(is_small), style.hues()[1]) };
    let mut shapes = vec![Shape::circle(pen, (x, y), radius)];
    if style == Look::Synchronizing {
        let radius = tenths(radius);
        let lower_half_path = ["M-", &radius, " 0A", &radius, " ", &radius, " 0 0 0 ", &radius, " 0Z"].concat();
        let pen = Pen::fill("sync").opacity(0.28);
        shapes.push(Shape::path(pen, lower_half_path, [x, y, 0.0, 1.0]));
    }
    // Without a label, show the name instead of the rank, because explanations refer to monitors by name.
    let name = (layout.detail == Detail::Bare).then(|| name_in_circle(mon, scene)).flatten();
    let circle_text = name.unwrap_or_else(|| match mon.rank {
        _ if style == Look::Unknown => String::from("?"),
        Some(rank) => rank.0.to_string(),
        None => String::from("–"),
    });
    let font_size = (radius * 0.74).clamp(11.0, 28.0);
    let font = Type::new(text_color, font_size.floor()).weight(700);
    let font = font.anchor(Anchor::Middle);
    let position = (x, y + font_size * 0.36);
    shapes.push(Shape::text(Line::plain(circle_text), position, font));
    if style == Look::Leader {
        let gap = if mon.timer.is_some() && !is_small { 10.0 } else { 4.0 };
        let crown_transform = [x, y - radius - gap, 0.0, (radius / 34.0).clamp(0.55, 1.0)];
        let pen = if is_outdated {
            Pen::fill("bg").edged("ink-3", 1.5).round()
        } else {
            Pen::fill("leader").edged("bg", 1.0)
        };
        shapes.push(Shape::path(pen, glyph::CROWN, crown_transform));
        shapes
            .extend(is_outdated.then(|| Shape::path(Pen::line("fault", 3.0).round(), "M-17 2L17-16", crown_transform)));
    }
    let (icon_path, edge_color, icon_color) = match mon.down {
        Some(down) if style == Look::Down && down.killed => (glyph::KILLED, "fault", "fault"),
        _ if style == Look::Down => return shapes,
        _ if mon.paused => (glyph::PAUSED, "ink-2", "ink"),
        _ if !mon.participating => (glyph::EXITED, "ink-2", "ink"),
        _ => return shapes,
    };
    let (x, y, radius) = (x + radius * 0.74, y - radius * 0.74, (radius * 0.27).clamp(6.5, 9.0));
    shapes.extend(icon_badge(
        icon_path,
        (x, y),
        radius,
        Pen::fill("bg").edged(edge_color, 1.25),
        Pen::line(icon_color, 1.75),
    ));
    shapes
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

/// Returns the most common epoch among the monitors. A tie goes to the highest epoch.
fn most_common_epoch(scene: &Scene) -> u32 {
    let epochs = || scene.monitors.iter().filter_map(|mon| mon.epoch);
    let count_in_epoch = |epoch: u32| epochs().filter(|other| *other == epoch).count();
    epochs().max_by_key(|epoch| (count_in_epoch(*epoch), *epoch)).unwrap_or_default()
}
