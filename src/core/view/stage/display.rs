//! The static part of the cluster view, which changes only on events and when a label counts down. [`Moving`] holds the
//! parts that change every frame.

use super::crowd::crowd_shapes;
use super::in_motion::Moving;
use super::label::{Around, Detail, Label, label, label_for_question, state_word};
use super::label_drawing::label_shapes;
use super::layout::{Layout, Place, Spot};
use super::overlay_drawing::{footer, gauges, label_lines, link_score, score_text};
use super::partition::partition_shapes;
use super::regions::{group_outlines, quorum_regions};
use super::scene::{MonScene, Scene};
use crate::mon::{Kind, MonId, Rank};
use crate::scenario::StateName;
use crate::text::Strings;
use crate::view::draw::svg::tenths;
use crate::view::draw::{Anchor, Pen, Point, Shape, Type, glyph};
use crate::view::wording::{Lang, Line, Phrase};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct StagePicture {
    /// The quorum region, the outlines of groups and, above fifteen monitors, a circle instead of the intact links.
    pub back: Vec<Shape>,
    pub links: Vec<Link>,
    /// A broad arrow from each monitor to the one it follows. Above them, the connection scores and the walls.
    pub follows: Vec<Shape>,
    pub discs: Vec<Disc>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    /// The sending end, when one direction is cut.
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
    pub(crate) fn of(mon: &MonScene) -> Self {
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

    pub(in crate::view) fn pen(self, small: bool) -> Pen {
        let [edge, _, inside] = self.hues();
        let of = |width| Pen::fill(inside).edged(edge, width);
        match (self, small) {
            (Self::Probing, false) => of(3.5).dotted(6.2),
            (Self::Probing, true) => of(2.75).dotted(4.4),
            (Self::Unknown, _) => of(2.0).dotted(4.4),
            (Self::Down, false) => of(1.75).dashed(3.0, 5.0),
            (Self::Down, true) => of(1.5).dashed(2.0, 3.0),
            (Self::Exited, false) => of(1.75).dashed(11.0, 6.0),
            (Self::Exited, true) => of(2.0).dashed(11.0, 6.0),
            (Self::Synchronizing, false) => of(2.5),
            (Self::Outside, false) => of(1.0),
            (_, true) => of(2.0),
            (_, false) => of(3.0),
        }
    }
}

impl StagePicture {
    pub fn new(scene: &Scene, layout: &Layout, lang: Lang) -> Self {
        let draw = Draw { scene, layout, lang };
        let rings = layout.sides.iter().map(|side| (side.center, side.radius));
        let rings = rings.chain(layout.sides.is_empty().then_some((layout.middle, layout.radius)));
        let rings = rings.filter(|_| layout.spots.len() > LINKS_SHOWN);
        let mut back = quorum_regions(scene, layout);
        back.extend(rings.map(|(center, radius)| Shape::circle(REST, center, radius)));
        back.extend(group_outlines(scene, layout).into_iter().chain(footer(scene, layout, lang)));
        Self { back, links: draw.links(), follows: draw.above_links(false), discs: draw.discs() }
    }

    /// Removes the details that would give away the answer to an open question.
    pub fn conceal_for_question(&mut self, scene: &Scene, layout: &Layout, lang: Lang) {
        let around = Around { scene, usual_epoch: usual_epoch(scene), lang };
        self.follows = Draw { scene, layout, lang }.above_links(true);
        for disc in &mut self.discs {
            let Some(mon) = scene.mon(disc.id) else { continue };
            disc.label = label_for_question(mon, layout.detail, around);
            disc.words = label_shapes(&disc.label, disc.place, layout, scene);
            disc.words.extend(gauges(mon, &disc.label, disc.place, layout.detail, around));
            disc.words.extend(crowd_shapes(mon, layout, around));
        }
    }

    /// Returns the static and the moving shapes in drawing order.
    pub fn shapes(self, moving: &Moving) -> Vec<Shape> {
        let mut out = self.back;
        out.extend(self.links.into_iter().flat_map(|link| link.shapes));
        out.extend(self.follows);
        out.extend(moving.shapes());
        for disc in self.discs {
            out.extend(disc.shapes);
            out.extend(disc.words);
        }
        out
    }
}

/// With more monitors, intact links are not drawn.
const LINKS_SHOWN: usize = 15;
/// With more monitors, only the scores of dead links are drawn.
const MAX_MONITORS_WITH_ALL_SCORES: usize = 7;

pub(super) const REST: Pen = Pen::line("link", 1.25);
/// A link with an end that is down or in an unknown state.
pub(super) const DEAD: Pen = Pen::line("edge", 1.5).dotted(5.0).opacity(0.6);
const CUT: Pen = Pen::line("fault", 1.5).dashed(6.0, 5.0);
/// A link that drops some kinds of messages.
const FILTERED: Pen = Pen::line("fault", 1.25);
/// The icon on a filtered link.
const SIGN: Pen = Pen::line("fault", 1.75).round();
const SIGN_GROUND: Pen = Pen::fill("bg").edged("fault", 1.5);
/// The bar across a cut link.
const BAR: Pen = Pen::line("fault", 3.5).round();
/// The direction that still works when a link is cut one way.
const OPEN: Pen = Pen::line("edge", 1.5);

struct Draw<'a> {
    scene: &'a Scene,
    layout: &'a Layout,
    lang: Lang,
}

impl Draw<'_> {
    fn by_rank(&self, rank: Rank) -> Option<&MonScene> {
        self.scene.monitors.iter().find(|m| m.rank == Some(rank))
    }

    fn above_links(&self, is_question: bool) -> Vec<Shape> {
        let Self { scene, layout, lang } = *self;
        let arrows = scene.monitors.iter().filter_map(|mon| self.follow(mon));
        let mut shapes: Vec<Shape> = arrows.chain(self.link_scores()).flatten().collect();
        shapes.extend(partition_shapes(scene, layout, is_question, lang));
        shapes
    }

    fn links(&self) -> Vec<Link> {
        let spots = &self.layout.spots;
        let pairs = (0..spots.len()).flat_map(|i| spots[i + 1..].iter().map(move |b| (i, b.id)));
        pairs.filter_map(|(i, b)| self.link(spots[i].id, b)).collect()
    }

    fn link(&self, a: MonId, b: MonId) -> Option<Link> {
        if self.layout.separates(a, b) {
            return None;
        }
        let cut = |from, to| self.scene.cuts.contains(&(from, to));
        let lost = |from, to| {
            let filters = self.scene.filters.iter();
            let mut filters = filters.filter(|filter| (filter.0, filter.1) == (from, to));
            filters.next().map_or(0, |filter| filter.2)
        };
        let lost = (lost(a, b), lost(b, a));
        let is_cut = cut(a, b) || cut(b, a);
        let (there, back) = match is_cut {
            true => (cut(a, b), cut(b, a)),
            false => (lost.0 != 0, lost.1 != 0),
        };
        // Start at the end whose outgoing messages are blocked.
        let (first, second) = if back && !there { (b, a) } else { (a, b) };
        let (troubled, one_way) = (there || back, there != back);
        if self.layout.spots.len() > LINKS_SHOWN && !troubled {
            return None;
        }
        let (from, to) = self.layout.way(first, second, 0.0, 2.0)?;
        let mut shapes = Vec::new();
        // A cut between groups needs no icon, because the group outlines show it.
        let signed = troubled && !(is_cut && self.parted(a, b));
        let sign = self.sign(a, from, to, signed);
        let is_up = |id| {
            let mon = self.scene.mon(id);
            mon.is_some_and(|m| !matches!(m.state, None | Some(StateName::Down)))
        };
        let pen = match troubled {
            true if is_cut => CUT,
            true => FILTERED,
            false if is_up(a) && is_up(b) => REST,
            false => DEAD,
        };
        if is_cut && one_way {
            shapes.extend(self.one_way_cut(first, second)?);
        } else if one_way {
            shapes.extend([Shape::line(REST, sign, to), Shape::line(pen, from, sign)]);
        } else {
            shapes.push(Shape::line(pen, from, to));
        }
        if signed && !is_cut {
            let turn = if one_way { direction(from, to) } else { 90.0 };
            shapes.push(Shape::circle(SIGN_GROUND, sign, 11.0));
            shapes.push(Shape::path(SIGN, glyph::FILTER, [sign.0, sign.1, turn, 1.0]));
        } else if signed && !one_way {
            shapes.push(Shape::path(BAR, "M0-11V11", [sign.0, sign.1, direction(from, to), 1.0]));
        }
        let kinds = if is_cut { 0 } else { lost.0 | lost.1 };
        let mut name = self.link_name((a, b), (is_cut, one_way), kinds, second);
        let mut scores = self.scene.overlay.link_scores.iter();
        if let Some((.., score)) = scores.find(|link| (link.0, link.1) == (a.min(b), a.max(b))) {
            name = Phrase::ScoreOfLink.with("link", name).with("score", score_text(*score)).text(self.lang);
        }
        Some(Link { a: first, b: second, from, to, name, shapes })
    }

    /// Two lanes: a dashed arrow that ends at a bar, and a complete arrow in the other direction.
    fn one_way_cut(&self, sender: MonId, receiver: MonId) -> Option<[Shape; 5]> {
        let (from, to) = self.layout.way(sender, receiver, 7.0, 4.0)?;
        let (back_from, back_to) = self.layout.way(receiver, sender, 7.0, 4.0)?;
        let (stop, turn) = (self.sign(sender, from, to, true), direction(from, to));
        Some([
            Shape::line(OPEN, back_from, back_to),
            arrowhead(OPEN.stroke, back_from, back_to),
            Shape::line(CUT, from, stop),
            arrowhead(CUT.stroke, from, stop),
            Shape::path(BAR, "M3-7V7", [stop.0, stop.1, turn, 1.0]),
        ])
    }

    fn link_scores(&self) -> impl Iterator<Item = [Shape; 2]> {
        let is_crowded = self.layout.spots.len() > MAX_MONITORS_WITH_ALL_SCORES;
        let scores = self.scene.overlay.link_scores.iter().filter(move |(.., score)| !is_crowded || *score == 0);
        scores.filter(|(a, b, _)| !self.layout.separates(*a, *b)).filter_map(|&(a, b, score)| {
            let (from, to) = self.layout.way(a, b, 0.0, 2.0)?;
            let (x, y) = self.sign(a, from, to, true);
            let is_cut = [(a, b), (b, a)].iter().any(|link| self.scene.cuts.contains(link));
            let is_filtered = self.scene.filters.iter().any(|it| [(a, b), (b, a)].contains(&(it.0, it.1)));
            let has_sign = is_cut && !self.parted(a, b) || is_filtered;
            Some(link_score(score, (x, if has_sign { y + 21.0 } else { y })))
        })
    }

    /// Whether a partition has put the two monitors in different groups.
    fn parted(&self, a: MonId, b: MonId) -> bool {
        let group = |id| self.scene.groups.iter().position(|g| g.contains(&id));
        matches!((group(a), group(b)), (Some(x), Some(y)) if x != y)
    }

    /// Returns the midpoint of a link, or a point nearer its start if the icon would cover the ring's center, where the
    /// long links cross.
    fn sign(&self, end: MonId, from: Point, to: Point, signed: bool) -> Point {
        let at = |f: f32| (from.0 + (to.0 - from.0) * f, from.1 + (to.1 - from.1) * f);
        let (mx, my) = at(0.5);
        let (center, radius) = self.layout.ring_of(end);
        let far = f32::hypot(mx - center.0, my - center.1);
        let central = self.layout.spots.len() > 2 && far < radius * 0.1;
        at(if central && signed { 0.36 } else { 0.5 })
    }

    /// Returns a link's accessible name, which lists the ends in the same order whichever direction is cut.
    fn link_name(&self, (a, b): (MonId, MonId), (is_cut, one_way): (bool, bool), lost: u32, to: MonId) -> String {
        let name = |id| self.scene.mon(id).map_or("?", |m| m.name.as_str());
        let phrase = match (is_cut, lost != 0, one_way) {
            (true, _, false) => Phrase::PageLinkCut,
            (true, _, true) => Phrase::PageLinkCutOneWay,
            (false, true, false) => Phrase::PageLinkFilter,
            (false, true, true) => Phrase::PageLinkFilterOneWay,
            (false, false, _) => Phrase::PageLink,
        };
        let kinds = Kind::ALL.into_iter();
        let kinds = kinds.filter(|kind| lost & 1 << *kind as u32 != 0);
        let kinds: Vec<_> = kinds.map(|kind| self.lang.kind(kind)).collect();
        phrase
            .with("mon", name(a.min(b)))
            .with("peer", name(a.max(b)))
            .with("to", name(to))
            .with("messages", self.lang.list(&kinds))
            .text(self.lang)
    }

    fn follow(&self, mon: &MonScene) -> Option<[Shape; 2]> {
        let (rank, acked) = match mon.state? {
            StateName::Peon => (mon.leader?, false),
            StateName::Electing if !mon.electing_me && self.layout.spots.len() <= LINKS_SHOWN => {
                (mon.leader_acked?, true)
            }
            _ => return None,
        };
        let whom = self.by_rank(rank).filter(|w| w.id != mon.id)?;
        // An arrow would obscure an ack that is still in flight, or point to a candidate that has withdrawn.
        let is_counted = whom.electing_me && mon.rank.is_some_and(|rank| whom.acked_me.contains(&rank));
        if acked && !is_counted && Look::of(whom) == Look::Electing {
            return None;
        }
        let (a, b) = self.layout.way(mon.id, whom.id, 0.0, 3.0)?;
        let (dx, dy) = (b.0 - a.0, b.1 - a.1);
        let far = f32::hypot(dx, dy).max(1.0);
        let (ux, uy) = (dx / far, dy / far);
        let end = (b.0 - ux * 7.0, b.1 - uy * 7.0);
        let shaft = match acked {
            true => Pen::line("electing", 4.0).dashed(8.0, 4.0),
            false => Pen::line("peon", 4.0),
        };
        // Arrows that cross a wall are faint, so that they do not hide the sides.
        let opacity = if self.layout.separates(mon.id, whom.id) { 0.12 } else { 0.26 };
        Some([Shape::line(shaft.opacity(opacity), a, end), arrowhead(shaft.stroke, a, b)])
    }

    fn discs(&self) -> Vec<Disc> {
        let (scene, layout) = (self.scene, self.layout);
        let around = Around { scene, usual_epoch: usual_epoch(scene), lang: self.lang };
        let disc = |spot: &Spot| {
            let mon = scene.mon(spot.id)?;
            let label = label(mon, layout.detail, around);
            let is_outlined = scene.groups.iter().any(|group| group.contains(&mon.id));
            let place = if is_outlined { spot.label_parted } else { spot.label };
            let mut words = label_shapes(&label, place, layout, scene);
            words.extend(gauges(mon, &label, place, layout.detail, around));
            words.extend(crowd_shapes(mon, layout, around));
            Some(Disc {
                id: mon.id,
                at: (spot.x, spot.y),
                r: layout.disc,
                look: Look::of(mon),
                name: self.name(mon),
                shapes: disc_shapes(mon, (spot.x, spot.y), layout),
                words,
                label,
                place,
            })
        };
        layout.spots.iter().filter_map(disc).collect()
    }

    /// Describes a monitor in one sentence, for screen readers.
    fn name(&self, mon: &MonScene) -> String {
        let lang = self.lang;
        let quorum = self.scene.names_of(mon.quorum);
        let peer = mon.leader_acked.and_then(|rank| self.by_rank(rank));
        let without_epoch = mon.state == Some(StateName::Down) || mon.epoch.is_none();
        let mut parts = vec![match mon.rank {
            Some(_) if without_epoch => Phrase::PageMonitorDown,
            Some(_) => Phrase::PageMonitor,
            None if mon.epoch.is_none() => Strings::RecordedMonitorOutside,
            None => Phrase::PageMonitorOutside,
        }];
        if mon.state == Some(StateName::Leader) && !mon.quorum.is_empty() {
            parts.push(Phrase::PageMonitorQuorum);
        }
        if mon.state == Some(StateName::Electing) && !mon.electing_me && peer.is_some() {
            parts.push(Phrase::PageMonitorAcked);
        }
        if mon.paused {
            parts.push(Phrase::PageMonitorPaused);
        }
        let around = Around { scene: self.scene, usual_epoch: 0, lang };
        // Without the countdown, which a screen reader would announce continually.
        let overlays = label_lines(mon, Detail::Short, around).into_iter();
        let overlays = overlays.map(|(line, _)| Phrase::OverlayInName.with("detail", line.text()).text(lang));
        parts
            .into_iter()
            .map(|phrase| {
                phrase
                    .with("mon", &mon.name)
                    .with("rank", mon.rank.map_or(0, |rank| rank.0.into()))
                    .with("state", state_word(mon, lang))
                    .with("epoch", u64::from(mon.epoch.unwrap_or_default()))
                    .with("quorum", &quorum)
                    .with("peer", peer.map_or("", |peer| &peer.name))
                    .text(lang)
            })
            .chain(overlays)
            .collect()
    }
}

/// Draws a monitor's circle, rank numeral, crown and state badge.
fn disc_shapes(mon: &MonScene, (x, y): Point, layout: &Layout) -> Vec<Shape> {
    let (look, r, small) = (Look::of(mon), layout.disc, layout.small());
    let mut out = vec![Shape::circle(look.pen(small), (x, y), r)];
    if look == Look::Synchronizing {
        let r = tenths(r);
        let level = ["M-", &r, " 0A", &r, " ", &r, " 0 0 0 ", &r, " 0Z"].concat();
        let pen = Pen::fill("sync").opacity(0.28);
        out.push(Shape::path(pen, level, [x, y, 0.0, 1.0]));
    }
    let numeral = match mon.rank {
        _ if look == Look::Unknown => String::from("?"),
        // Sentences name monitors, and in a large cluster there is no other room for the name.
        Some(_) if layout.detail == Detail::Bare && layout.spots.len() > 9 && mon.name.len() <= 2 => mon.name.clone(),
        Some(rank) => rank.0.to_string(),
        None => String::from("–"),
    };
    let size = (r * 0.74).clamp(11.0, 28.0);
    let look_of_numeral = Type::new(look.hues()[1], size.floor()).weight(700);
    let look_of_numeral = look_of_numeral.anchor(Anchor::Middle);
    let at = (x, y + size * 0.36);
    out.push(Shape::text(Line::plain(numeral), at, look_of_numeral));
    if look == Look::Leader {
        let above = if mon.timer.is_some() && !small { 10.0 } else { 4.0 };
        let at = [x, y - r - above, 0.0, (r / 34.0).clamp(0.55, 1.0)];
        let pen = Pen::fill("leader").edged("bg", 1.0);
        out.push(Shape::path(pen, glyph::CROWN, at));
    }
    let (d, edge, sign) = match mon.down {
        Some(down) if look == Look::Down && down.killed => (glyph::KILLED, "fault", "fault"),
        _ if look == Look::Down => return out,
        _ if mon.paused => (glyph::PAUSED, "ink-2", "ink"),
        _ if !mon.participating => (glyph::EXITED, "ink-2", "ink"),
        _ => return out,
    };
    let (x, y, r) = (x + r * 0.74, y - r * 0.74, (r * 0.27).clamp(6.5, 9.0));
    out.extend(badge(d, (x, y), r, Pen::fill("bg").edged(edge, 1.25), Pen::line(sign, 1.75)));
    out
}

/// Draws a glyph in a circle.
pub(super) fn badge(path: &'static str, (x, y): Point, radius: f32, ground: Pen, pen: Pen) -> [Shape; 2] {
    [Shape::circle(ground, (x, y), radius), Shape::path(pen.round(), path, [x, y, 0.0, radius / 8.0])]
}

/// Returns the angle of a line in degrees, clockwise from the x axis.
fn direction(from: Point, to: Point) -> f32 {
    (to.1 - from.1).atan2(to.0 - from.0).to_degrees()
}

pub(super) fn arrowhead(hue: &'static str, from: Point, to: Point) -> Shape {
    Shape::path(Pen::fill(hue).opacity(0.9), "M0 0L-7-4.5V4.5Z", [to.0, to.1, direction(from, to), 1.0])
}

/// Returns the most common epoch among the monitors. A tie goes to the highest epoch.
fn usual_epoch(scene: &Scene) -> u32 {
    let epochs = || scene.monitors.iter().filter_map(|m| m.epoch);
    let count = |epoch: u32| epochs().filter(|other| *other == epoch).count();
    epochs().max_by_key(|e| (count(*e), *e)).unwrap_or_default()
}
