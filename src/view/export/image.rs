//! Renders one instant as an image for export: the cluster view, verdict, legend and timeline, without controls.

use monscope_core::mon::{RulesOff, Time};
use monscope_core::player::Player;
use monscope_core::player::phases::Phases;
use monscope_core::scenario::{Scenario, rules_off_notice};
use monscope_core::text::{Lang, Line, LocalizedText};

use crate::draw::text_width::{fitted_text, text_width, truncated, wrapped};
use crate::draw::{Anchor, Form, Pen, Picture, Shape, TextStyle, glyph, svg, unit_vector};
use crate::episodes::captions;
use crate::phrase;
use crate::source::Source;
use crate::stage::display::{MonitorStyle, StagePicture};
use crate::stage::headline::stage_verdict;
use crate::stage::in_motion::MovingParts;
use crate::stage::layout::{Layout, Rect, StageViewport};
use crate::stage::legend::{ROWS, counts, word};
use crate::stage::provenance::{EvidenceLevel, Provenance};
use crate::stage::scene::{MonScene, Scene};
use crate::stage::scene_of_player::gather;
use crate::stage::verdict::Verdict;
use crate::timeline::phase_axis::PHASE_BAR_HEIGHT;
use crate::timeline::phase_bar::PhaseBar;
use crate::timeline::{GUTTER, SUB, Scale, TimelineView, VERTICAL_MARGINS, ZOOM_ONE};

/// The minimum width, in pixels, at which the verdict and legend are drawn on top of the cluster view. Must match the
/// style sheet.
pub const OVERLAYS_FROM: f32 = 640.0;

/// The width in pixels below which the cluster view is treated as a thumbnail, with no text over it.
const MAX_THUMBNAIL_WIDTH: f32 = 200.0;

/// Returns the areas of the cluster view that are covered by text: the verdict and legend or, in a narrow view, only
/// the link to the tour. `has_notes` reserves extra space for the scenario's notes.
pub fn overlays(width: f32, has_notes: bool) -> Vec<Rect> {
    if width < MAX_THUMBNAIL_WIDTH {
        return Vec::new();
    }
    if width < OVERLAYS_FROM {
        let tour_link_area = Rect { right: 142.0, bottom: 46.0, ..Rect::default() };
        return vec![tour_link_area];
    }

    let verdict_area = Rect {
        left: 0.0,
        top: 0.0,
        right: f32::min(368.0, width * 0.42 + 24.0),
        bottom: if has_notes { 164.0 } else { 108.0 },
    };
    let legend_area = Rect { left: width - 160.0, top: 0.0, right: width, bottom: 170.0 };
    vec![verdict_area, legend_area]
}

/// Returns the area of the cluster view that is covered by the verdict's headline, the only overlay during a story.
pub fn overlay_of_story(width: f32) -> Vec<Rect> {
    let headline_area = Rect { right: f32::min(368.0, width * 0.4), bottom: 76.0, ..Rect::default() };
    if width < OVERLAYS_FROM { Vec::new() } else { vec![headline_area] }
}

/// The scale and scroll position of the timeline in an exported image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Window {
    /// Whether the time axis is linear.
    pub real_time: bool,
    /// The zoom factor, in millionths.
    pub zoom: u64,
    /// The scroll offset from time zero, in 1/256 pixel. `None` keeps the current time in view.
    pub left: Option<i64>,
}

impl Default for Window {
    fn default() -> Self {
        Self { real_time: false, zoom: ZOOM_ONE, left: None }
    }
}

/// The options for exporting an image.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ImageOptions {
    pub width: f32,
    /// The height of the cluster view in pixels, excluding the caption and timeline below it.
    pub height: f32,
    /// The factor applied to the estimates of [`crate::draw::text_width`] to match the actual font.
    pub text_scale: f32,
    pub window: Window,
    /// Whether messages are drawn halfway along their links, as with reduced motion.
    pub reduced_motion: bool,
    pub lang: Lang,
}

/// The height in pixels of the caption between the cluster view and the timeline.
const CAPTION_HEIGHT: f32 = 44.0;
/// The margin to the right of the timeline.
const RIGHT_MARGIN: f32 = 16.0;
/// The height of a timeline lane.
const LANE_HEIGHT: f32 = 24.0;
/// The height of a timeline lane in a large cluster.
const COMPACT_LANE_HEIGHT: f32 = 13.0;

/// Returns the width of a picture whose timeline lanes are `lane_width` pixels wide.
pub fn width(lane_width: f32) -> f32 {
    lane_width + GUTTER + RIGHT_MARGIN
}

pub(crate) const HEADLINE_STYLE: TextStyle = TextStyle::new("ink", 20.0).weight(600);
const BODY_STYLE: TextStyle = TextStyle::new("ink-2", 13.0);
const SMALL_STYLE: TextStyle = TextStyle::new("ink-2", 12.0);
const CAPTION_STYLE: TextStyle = TextStyle::new("ink", 13.0);

/// Renders a simulation at the player's current time.
pub fn picture(player: &Player, image_options: &ImageOptions) -> Picture {
    picture_with_phases(player, &Phases::analyzed(player), image_options)
}

/// Renders a simulated or recorded run at its current time, without a phase bar.
pub fn picture_of(source: &dyn Source, options: &ImageOptions) -> Picture {
    render_scene(source, &source.scene(), None, "", options)
}

pub(crate) fn render_scene(
    source: &dyn Source,
    scene: &Scene,
    phase_bar: Option<&PhaseBar>,
    caption: &str,
    options: &ImageOptions,
) -> Picture {
    let provenance = source.provenance();
    // A recording of a single instant has no timeline.
    let is_snapshot = !provenance.is_empty() && source.end() == Time::ZERO;
    let timeline_height = if is_snapshot { 0.0 } else { timeline_height(scene, phase_bar) };
    let height = options.height + CAPTION_HEIGHT + timeline_height + 8.0;

    let verdict = source.verdict(scene, options.lang);
    let (name, details) = source.caption(options.lang);
    let clock_text = source.clock_text(options.lang);
    // The title is for screen readers, so it hides nothing.
    let full_verdict = source.verdict(&scene.with_all_details(), options.lang);
    let headline = [full_verdict.headline.text(), full_verdict.count.text()].concat();
    let title = [name.as_str(), if clock_text.is_empty() { "" } else { ", " }, &clock_text, ": ", &headline].concat();

    let mut shapes = stage_with_overlays(scene, &provenance, &verdict, options);
    shapes.push(Shape::filled_box("panel", [0.0, options.height, options.width, height - options.height]));
    shapes.push(Shape::filled_box("line", [0.0, options.height, options.width, 1.0]));
    CaptionRow { clock_text, caption, name: &name, details }.draw(options, &mut shapes);
    if !is_snapshot {
        for mut shape in timeline_shapes(source, phase_bar, options, timeline_height) {
            shape.move_by(0.0, options.height + CAPTION_HEIGHT);
            shapes.push(shape);
        }
    }
    Picture::new((options.width, height), title, shapes)
}

fn timeline_height(scene: &Scene, phase_bar: Option<&PhaseBar>) -> f32 {
    let lane_count = scene.monitors.len();
    let lane_height = if lane_count > 10 { COMPACT_LANE_HEIGHT } else { LANE_HEIGHT };
    let margins = if phase_bar.is_some() { PHASE_BAR_HEIGHT + 8.0 } else { VERTICAL_MARGINS };
    margins + lane_count as f32 * lane_height
}

/// Draws the cluster view, with the verdict and the legend on top of it.
fn stage_with_overlays(
    scene: &Scene,
    provenance: &[Provenance],
    verdict: &Verdict,
    options: &ImageOptions,
) -> Vec<Shape> {
    let notice = rules_notice(scene.annotations.rules_off, options.width, options.text_scale, options.lang);
    let has_notes = false;
    let mut reserved_areas = overlays(options.width, has_notes);
    reserved_areas.extend(notice.iter().map(|notice| text_bounds(notice, options.text_scale)));
    let mut shapes = stage_shapes(scene, provenance, reserved_areas, options);

    let verdict_width = f32::min(344.0, options.width * 0.42);
    shapes.extend(verdict_shapes(verdict, verdict_width, options).chain(notice));
    shapes.extend(if provenance.is_empty() { message_legend(scene, options) } else { provenance_legend(options) });
    shapes
}

/// The texts between the cluster view and the timeline.
struct CaptionRow<'a> {
    /// The time, on the left.
    clock_text: String,
    /// The description of the current phase, above the name. It may be empty.
    caption: &'a str,
    /// The name of the run, after the time.
    name: &'a str,
    /// The details of the run, on the right.
    details: String,
}

impl CaptionRow<'_> {
    fn draw(self, options: &ImageOptions, shapes: &mut Vec<Shape>) {
        let Self { clock_text, caption, name, details } = self;
        let clock_width = text_width(&clock_text, HEADLINE_STYLE.size, true, options.text_scale);
        let name_x = if clock_text.is_empty() { 20.0 } else { 40.0 + clock_width };
        let right = options.width - RIGHT_MARGIN;
        let mut baseline = options.height + 29.0;
        shapes.push(Shape::text(Line::plain(clock_text), (20.0, baseline), HEADLINE_STYLE));

        if !caption.is_empty() {
            // Move the name down, to make room for the caption.
            baseline += 8.0;
            let caption = truncated(&Line::plain(caption), right - name_x, CAPTION_STYLE, options.text_scale);
            shapes.push(Shape::text(caption, (name_x, baseline - 18.0), CAPTION_STYLE));
        }

        let max_name_width = right - text_width(&details, SMALL_STYLE.size, false, options.text_scale) - 20.0 - name_x;
        let name = truncated(&Line::plain(name), max_name_width, CAPTION_STYLE, options.text_scale);
        shapes.push(Shape::text(name, (name_x, baseline), CAPTION_STYLE));
        shapes.push(Shape::text(Line::plain(details), (right, baseline), SMALL_STYLE.anchor(Anchor::End)));
    }
}

/// Draws only the ring of monitors and the verdict.
pub fn ring(scene: &Scene, options: &ImageOptions) -> Picture {
    let verdict = stage_verdict(scene, scene.now, options.lang);
    let notice = rules_notice(scene.annotations.rules_off, options.width, options.text_scale, options.lang);
    let labels: Vec<Shape> = verdict_shapes(&verdict, options.width - 40.0, options).chain(notice).collect();
    let reserved_areas = labels.iter().map(|label| text_bounds(label, options.text_scale));
    let mut shapes = stage_shapes(scene, &[], reserved_areas.collect(), options);
    shapes.extend(labels);
    Picture::new((options.width, options.height), String::new(), shapes)
}

/// The width and height of a built-in scenario's thumbnail, in pixels.
const SIGN: f32 = 48.0;

pub(crate) fn render_thumbnail(scenario: Scenario, at: Time) -> String {
    let mut player = Player::new(scenario);
    player.advance_to(at);
    let mut scene = gather(&player);
    scene.monitors.retain(MonScene::exists);

    let monitor_count = scene.monitors.len();
    let position_of = |index: usize| {
        let (x, y) = unit_vector(index as f32 / monitor_count as f32);
        let radius = if monitor_count > 1 { 17.0 } else { 0.0 };
        (SIGN / 2.0 + x * radius, SIGN / 2.0 + y * radius)
    };

    let mut shapes = Vec::new();
    for (a_index, a) in scene.monitors.iter().enumerate() {
        for (b_index, b) in scene.monitors.iter().enumerate().skip(a_index + 1) {
            if let Some(pen) = thumbnail_link_pen(a, b, &scene) {
                shapes.push(Shape::line(pen, position_of(a_index), position_of(b_index)));
            }
        }
    }
    let is_small = true;
    for (index, mon) in scene.monitors.iter().enumerate() {
        shapes.push(Shape::circle(MonitorStyle::from_monitor(mon).pen(is_small), position_of(index), 5.0));
    }
    shapes.iter().map(svg::element).collect()
}

/// Returns the pen for a link in a thumbnail. Links to monitors that are down are omitted, as are cut links during a
/// partition.
fn thumbnail_link_pen(a: &MonScene, b: &MonScene, scene: &Scene) -> Option<Pen> {
    if a.down.is_some() || b.down.is_some() {
        return None;
    }

    let is_cut = scene.cuts.contains(&(a.id, b.id)) || scene.cuts.contains(&(b.id, a.id));
    if !is_cut {
        return Some(Pen::line("link", 1.0));
    }
    scene.groups.is_empty().then_some(Pen::line("fault", 1.5).dashed(2.5, 2.5))
}

/// Lays out the verdict as text shapes, wrapping the lines below the headline at `max_width`.
fn verdict_shapes(verdict: &Verdict, max_width: f32, options: &ImageOptions) -> impl Iterator<Item = Shape> + use<> {
    let text_scale = options.text_scale;
    let mut headline = verdict.headline.clone();
    headline.append(&verdict.count);
    let headline = fitted_text(&headline, (20.0, 34.0), options.width - 40.0, HEADLINE_STYLE, text_scale);

    let wrap = |line| wrapped(line, max_width, BODY_STYLE.size, text_scale);
    let rows = [&verdict.line, &verdict.since].into_iter().flat_map(wrap).zip(0_u16..);
    let details: Vec<_> =
        rows.map(|(line, row)| Shape::text(line, (20.0, 56.0 + 20.0 * f32::from(row)), BODY_STYLE)).collect();
    std::iter::once(headline).chain(details)
}

/// Draws the notice that election rules are off, at the top left of an image. It counts them if the names do not fit.
pub fn rules_notice(rules_off: RulesOff, width: f32, text_scale: f32, lang: Lang) -> Option<Shape> {
    let draw =
        |notice: LocalizedText| Shape::text(notice.line(lang), (20.0, 14.0), TextStyle::new("ink", 12.0).weight(600));
    let notice = draw(rules_off_notice(rules_off)?);
    let count = rules_off.iter().count() as u64;
    let fits = count == 1 || text_bounds(&notice, text_scale).right <= width;
    Some(if fits { notice } else { draw(phrase::RulesOffCount.with("count", count)) })
}

/// Returns the bounding box of a text shape.
pub(crate) fn text_bounds(shape: &Shape, text_scale: f32) -> Rect {
    let [left, baseline, size, _] = shape.at[0];
    let width = match &shape.form {
        Form::Text(line, weight, _) => text_width(&line.text(), size, *weight > 400, text_scale),
        _ => 0.0,
    };
    Rect { left, top: baseline - size, right: left + width, bottom: baseline + 4.0 }
}

fn stage_shapes(
    scene: &Scene,
    provenance: &[Provenance],
    reserved_areas: Vec<Rect>,
    options: &ImageOptions,
) -> Vec<Shape> {
    let viewport =
        StageViewport { width: options.width, height: options.height, text_scale: options.text_scale, reserved_areas };
    let layout = Layout::new(&viewport, scene, options.lang);
    let mut moving_parts = MovingParts::default();
    moving_parts.update(scene, &layout, scene.now, options.reduced_motion);
    StagePicture::with_provenance(scene, provenance, &layout, options.lang).shapes(&moving_parts)
}

/// Returns the x of a legend row's symbol, and the baseline of its text.
fn legend_row_position(index: u8, options: &ImageOptions) -> (f32, f32) {
    (options.width - 145.0, 30.0 + 20.0 * f32::from(index))
}

/// Draws the legend that distinguishes logged, inferred and unknown states.
fn provenance_legend(options: &ImageOptions) -> Vec<Shape> {
    let draw_row = |(index, certainty): (u8, EvidenceLevel)| {
        let (x, y) = legend_row_position(index, options);
        let pen = match certainty {
            EvidenceLevel::Observed => Pen::line("ink-2", 2.0),
            EvidenceLevel::Inferred => Pen::line("ink-2", 4.0).dashed(1.5, 2.0),
            EvidenceLevel::Unknown => MonitorStyle::Unknown.pen(true),
        };
        [
            Shape::circle(pen, (x, y - 4.0), 6.0),
            Shape::text(options.lang.plain(certainty.phrase()), (x + 14.0, y), SMALL_STYLE),
        ]
    };
    (0..).zip(EvidenceLevel::ALL).flat_map(draw_row).collect()
}

/// Draws the glyph and the name of each kind of message in flight.
fn message_legend(scene: &Scene, options: &ImageOptions) -> Vec<Shape> {
    let draw_row = |(index, kind): (u8, _)| {
        let (x, y) = legend_row_position(index, options);
        let glyph = glyph::of(kind);
        [
            Shape::path(glyph.pen(), glyph.path, [x, y - 4.0, 0.0, 0.7]),
            Shape::text(Line::plain(word(kind, options.lang)), (x + 14.0, y), SMALL_STYLE),
        ]
    };
    let kinds = ROWS.into_iter().zip(counts(scene)).filter_map(|(kind, count)| (count > 0).then_some(kind));
    (0..).zip(kinds).flat_map(draw_row).collect()
}

fn timeline_shapes(
    source: &dyn Source,
    phase_bar: Option<&PhaseBar>,
    options: &ImageOptions,
    height: f32,
) -> Vec<Shape> {
    let viewport = crate::timeline::TimelineViewport {
        width: options.width - GUTTER - RIGHT_MARGIN,
        height,
        text_scale: options.text_scale,
        bare: false,
    };
    let mut facts = source.new_facts();
    source.update_facts(&mut facts);

    if let Some(phase_bar) = phase_bar {
        let viewport = crate::timeline::TimelineViewport { height: height - PHASE_BAR_HEIGHT, ..viewport };
        let scale = phase_bar.scale(facts.folding(), viewport.width, facts.until);
        let mut shapes = TimelineView::new(source, &facts, scale, 0, viewport, options.lang).shapes("panel");
        for shape in &mut shapes {
            shape.move_by(0.0, PHASE_BAR_HEIGHT);
        }
        shapes.extend(phase_bar.shapes(viewport, options.lang));
        return shapes;
    }

    let Window { real_time, mut zoom, left } = options.window;
    if facts.is_recorded() && left.is_none() {
        zoom = Scale::zoom_to_fit(facts.folding(), !real_time, viewport.width, facts.until);
    }
    let scale = Scale::new(facts.folding(), !real_time, zoom, facts.until);
    let scroll_offset = left.unwrap_or_else(|| {
        // Keep the current time in view, near the right edge.
        let now_x = scale.x(facts.now);
        let view_width = (viewport.width * SUB as f32) as i64;
        if now_x > view_width { now_x - view_width * 6 / 7 } else { 0 }
    });
    TimelineView::new(source, &facts, scale, scroll_offset, viewport, options.lang).shapes("panel")
}

/// Renders an image of the current instant. Its time axis is the phase bar, unless the options select a different
/// scale or range.
pub fn picture_with_phases(player: &Player, phases: &Phases, image_options: &ImageOptions) -> Picture {
    let phase_bar = (image_options.window == Window::default()).then(|| PhaseBar::new(player, phases));
    let caption = captions::caption(phases, player, image_options.lang).text();

    let scene = Scene { focus: phases.focus(player), ..gather(player) };
    render_scene(player, &scene, phase_bar.as_ref(), &caption, image_options)
}

#[cfg(test)]
mod tests {
    use monscope_core::input::read;
    use monscope_core::mon::MonId;
    use monscope_core::scenario::gallery;

    use super::*;
    use crate::draw::{Palette, svg};

    fn player_with_title(title: &str, monitor_count: usize) -> Player {
        let mut scenario = Scenario::of(monitor_count);
        scenario.title = title.to_owned();
        let mut player = Player::new(scenario);
        player.advance_to(Time::from_ms(1_500));
        player
    }

    fn render_svg(player: &Player) -> String {
        let picture = picture(player, &IMAGE_OPTIONS);
        svg::file(&picture.shapes, picture.size, &picture.title, &Palette::default())
    }

    const IMAGE_OPTIONS: ImageOptions = ImageOptions {
        width: 1280.0,
        height: 532.0,
        text_scale: 0.9,
        window: Window { real_time: false, zoom: ZOOM_ONE, left: None },
        reduced_motion: false,
        lang: Lang::En,
    };

    #[test]
    fn picture_contains_labels_title_verdict_and_time() {
        let mut player = Player::new(gallery::first());
        player.advance_to(Time::from_ms(25_482));
        let text = render_svg(&player);
        for expected in ["mon.a</text>", "The leader dies", "mon.b leads in epoch 6", "25.482 s", "killed at 12.000 s"]
        {
            assert!(text.contains(expected), "{expected}");
        }
    }

    #[test]
    fn markup_in_title_is_escaped() {
        let title = "<script>alert(1)</script>\"]]>&lt; ".repeat(40);
        let text = render_svg(&player_with_title(&title, 3));
        assert!(!text.contains("<script") && !text.contains("]]>"));
        assert!(text.contains("&lt;script&gt;"));
        assert!(text.contains("…</text>"), "a long title should be truncated");
    }

    #[test]
    fn renders_any_cluster_size() {
        for monitor_count in [1, 2, 9, 31] {
            assert!(render_svg(&player_with_title("", monitor_count)).ends_with("</svg>"));
        }
    }

    #[test]
    fn saved_scenario_reproduces_the_run() {
        let mut player = Player::new(gallery::first());
        player.advance_to(Time::from_ms(9_000));
        let mon = MonId(2);
        let result = player.apply(monscope_core::sim::Action::Kill(vec![mon]));
        assert!(result.is_ok());
        player.advance_to(Time::from_ms(30_000));
        let replay = read(&player.document().to_text()).map(Player::new);
        let mut replay = replay.expect("the output can be parsed");
        replay.advance_to(Time::from_ms(30_000));
        assert_eq!(replay.lines().collect::<String>(), player.lines().collect::<String>());
    }
}
