//! The legend in Help. Its symbols are parts of small scenes, drawn by the code that draws the cluster.

use monscope_core::mon::{Kind, MonId, Rank, RankSet, Span, State, Time, Timer};
use monscope_core::text::{Lang, Line, Phrase};

use super::display::StagePicture;
use super::in_motion::MovingParts;
use super::label::{Ballot, Detail, Extent};
use super::label_drawing::vote_box_shapes;
use super::layout::{LabelPosition, Layout, Rect, StageViewport};
use super::lease_pulse::LeaseRenewal;
use super::overlay::MonitorOverlay;
use super::partition::wall_shapes;
use super::ring_layout::Ring;
use super::scene::{DownScene, MonScene, Scene, TimerScene};
use super::sites::{name_shapes, region_shape};
use crate::draw::{Anchor, Shape, glyph, svg};
use crate::phrase;
use crate::wording::kind_name;

/// The two monitors of each scene. A symbol shows the left one, or the space between them.
const LEFT: MonId = MonId(0);
const RIGHT: MonId = MonId(1);

/// Changes the sample scene so that it contains a symbol.
type SceneEdit = fn(&mut Scene);

#[derive(Clone, Debug, PartialEq)]
pub struct LegendSection {
    pub title: Phrase,
    /// Each symbol as an `<svg>` element, with its label.
    pub entries: Vec<(String, String)>,
}

impl LegendSection {
    pub fn all(lang: Lang) -> [Self; 3] {
        [
            Self::new(phrase::LegendMonitors, (64, 54), monitor_symbols(lang)),
            Self::new(phrase::LegendNetwork, (64, 44), network_symbols(lang)),
            Self::new(phrase::LegendMessages, (24, 24), Kind::ALL.map(|kind| message_symbol(kind, lang)).into()),
        ]
    }

    fn new(title: Phrase, (width, height): (i32, i32), symbols: Vec<Symbol>) -> Self {
        let size =
            format!("width='{width}' height='{height}' viewBox='{} {} {width} {height}'", -width / 2, -height / 2);
        let render = |(shapes, label): Symbol| {
            let elements: String = shapes.iter().map(svg::element).collect();
            (format!("<svg {size} aria-hidden='true'>{elements}</svg>"), label)
        };
        Self { title, entries: symbols.into_iter().map(render).collect() }
    }
}

/// Shapes around the origin, and their label.
type Symbol = (Vec<Shape>, String);

fn monitor_symbols(lang: Lang) -> Vec<Symbol> {
    const TIMER: TimerScene =
        TimerScene { timer: Timer::Election, at: Some(Time::from_ms(3_000)), length: Span::from_secs(5) };
    let samples: [(Phrase, State, SceneEdit); 12] = [
        (phrase::LegendLeader, State::Leader, |_| ()),
        (phrase::LegendPeon, State::Peon, |scene| scene.monitors[0].rank = Some(Rank(1))),
        (phrase::LegendElecting, State::Electing, |_| ()),
        (phrase::LegendProbing, State::Probing, |_| ()),
        (phrase::LegendSynchronizing, State::Synchronizing, |_| ()),
        (phrase::LegendKilled, State::Down, |scene| {
            scene.monitors[0].down = Some(DownScene { since: Time::ZERO, killed: true })
        }),
        (phrase::LabelPaused, State::Peon, |scene| scene.monitors[0].paused = true),
        (phrase::LegendExited, State::Electing, |scene| scene.monitors[0].participating = false),
        (phrase::LabelOutdated, State::Leader, |scene| scene.annotations.outdated_leaders.push(LEFT)),
        (phrase::LegendOutside, State::Probing, |scene| scene.monitors[0].rank = None),
        (phrase::LegendUnknown, State::Down, |scene| scene.monitors[0].state = None),
        (phrase::LegendTimer, State::Electing, |scene| scene.monitors[0].timer = Some(TIMER)),
    ];
    let draw = |(label, state, edit)| {
        let (mut picture, moving) = draw_sample([state; 2], edit, 0.0, lang);
        let left_monitor = picture.monitors.swap_remove(0);
        ([moving, left_monitor.shapes].concat(), lang.owned(label))
    };

    let ballot = Ballot { top: 0, cell: 10, votes: vec![Rank(0), Rank(1)], monmap_size: 5, votes_needed: 3 };
    let votes = vote_box_shapes(
        &ballot,
        LabelPosition { y: -5.0, side: Anchor::Middle, ..LabelPosition::default() },
        &Scene::default(),
    );
    samples.into_iter().map(draw).chain([(votes, lang.owned(phrase::LegendVotes))]).collect()
}

fn network_symbols(lang: Lang) -> Vec<Symbol> {
    let quorum = [State::Peon, State::Leader];
    let idle = [State::Probing; 2];
    let samples: [(Phrase, [State; 2], SceneEdit); 6] = [
        (phrase::LegendFollows, quorum, |_| ()),
        (phrase::LegendVoted, [State::Electing; 2], |_| ()),
        (phrase::LegendRenewal, idle, |scene| {
            scene.annotations.renewals.push(LeaseRenewal { leader: LEFT, peon: RIGHT, at: Time::ZERO })
        }),
        (phrase::LegendCut, idle, |scene| scene.cuts = vec![(LEFT, RIGHT), (RIGHT, LEFT)]),
        (phrase::LegendCutOneWay, idle, |scene| scene.cuts.push((LEFT, RIGHT))),
        (phrase::LegendFilter, idle, |scene| scene.filters = vec![(LEFT, RIGHT, 1), (RIGHT, LEFT, 1)]),
    ];
    let draw = |(label, states, edit)| {
        let (mut picture, moving) = draw_sample(states, edit, 48.0, lang);
        ([picture.links.swap_remove(0).shapes, picture.follows, moving].concat(), label)
    };

    let wall = wall_shapes(Rect { left: -6.0, top: -18.0, right: 6.0, bottom: 18.0 });
    let (quorum_picture, _) = draw_sample(quorum, |_| (), 10.0, lang);
    let site_name = name_shapes(Line::plain("dc1"), Rect { left: -17.0, top: -8.0, right: 17.0, bottom: 8.0 });
    let site = region_shape(&[LEFT, RIGHT], &sample_layout(10.0), 20.0).into_iter().chain(site_name);
    let regions = [
        (wall.into(), phrase::LegendPartition),
        (quorum_picture.back, phrase::SideQuorum),
        (site.collect(), phrase::LegendSite),
    ];

    samples.into_iter().map(draw).chain(regions).map(|(shapes, label)| (shapes, lang.owned(label))).collect()
}

fn message_symbol(kind: Kind, lang: Lang) -> Symbol {
    let meaning = match kind {
        Kind::Probe => phrase::LegendProbe,
        Kind::ProbeReply => phrase::LegendProbeReply,
        Kind::Propose => phrase::LegendPropose,
        Kind::Ack => phrase::LegendAck,
        Kind::Victory => phrase::LegendVictory,
        Kind::Nak => phrase::LegendNak,
        Kind::Collect => phrase::LegendCollect,
        Kind::Last => phrase::LegendLast,
        Kind::Begin => phrase::LegendBegin,
        Kind::Accept => phrase::LegendAccept,
        Kind::Commit => phrase::LegendCommit,
        Kind::Lease => phrase::LegendLease,
        Kind::LeaseAck => phrase::LegendLeaseAck,
        Kind::Sync => phrase::LegendSync,
        Kind::Join => phrase::LegendJoin,
        Kind::Forward => phrase::LegendForward,
        Kind::Route => phrase::LegendRoute,
        Kind::Ping => phrase::LegendPing,
    };
    let glyph = glyph::of(kind);
    let label = phrase::LegendMessage.with("kind", kind_name(kind, lang)).with("meaning", lang.text(meaning));
    (vec![Shape::path(glyph.pen(), glyph.path, [0.0, 0.0, 0.0, 1.0])], label.text(lang))
}

/// Returns the static and the moving shapes of a scene in which the right monitor is the leader or candidate, if any.
fn draw_sample(states: [State; 2], edit: SceneEdit, offset: f32, lang: Lang) -> (StagePicture, Vec<Shape>) {
    let monitor = |id: MonId| MonScene {
        id,
        name: String::new(),
        rank: Some(Rank(id.0)),
        state: Some(states[id.index()]),
        epoch: None,
        electing_me: id == RIGHT,
        acked_me: vec![Rank(LEFT.0)],
        leader_acked: Some(Rank(RIGHT.0)),
        leader: Some(Rank(RIGHT.0)),
        quorum: RankSet::below(2),
        participating: true,
        paused: false,
        active: true,
        outside_quorum: 0,
        down: None,
        timer: None,
        overlay: MonitorOverlay::default(),
    };
    let mut scene = Scene { monitors: vec![monitor(LEFT), monitor(RIGHT)], ..Scene::default() };
    edit(&mut scene);

    let layout = sample_layout(offset);
    let reduced_motion = true;
    let mut moving = MovingParts::default();
    moving.update(&scene, &layout, scene.now, reduced_motion);
    (StagePicture::new(&scene, &layout, lang), moving.shapes())
}

/// Places the monitors `offset` pixels to each side of the origin.
fn sample_layout(offset: f32) -> Layout {
    let ring = Ring {
        viewport: &StageViewport::default(),
        clockwise_mons: &[LEFT, RIGHT],
        detail: Detail::Name,
        label_extents: &[Extent::default(); 2],
        aspect_ratio: 1.0,
        has_outlines: false,
    };
    let mut layout = ring.layout_at(0.0, 14.0, (0.0, 0.0));
    layout.spots[0].x = -offset;
    layout.spots[1].x = offset;
    layout
}
