//! Turns a scenario and picture options into SVG.

use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::text::Lang;
use monscope_view::draw::Picture;
use monscope_view::export::animation::AnimationOptions;
use monscope_view::export::animation::slides::SlideDeck;
use monscope_view::export::image::{ImageOptions, Window};
use monscope_view::export::{animation, image};
use monscope_view::panels::sequence::{Sequence, SequenceLayout, SequenceOptions};
use monscope_view::stage::scene::Scene;
use monscope_view::wording::caption;
use monscope_view::{draw, timeline};

use super::args::{Args, PictureKind, Theme};
use super::theme;
use crate::error::{Error, Result};
use crate::run::simulation::limit_warning;

/// The factor applied to text width estimates, which assume the widest common font.
pub(crate) const FONT_SCALE: f32 = 0.9;
const DEFAULT_IMAGE_WIDTH: f32 = 864.0;
const DEFAULT_IMAGE_HEIGHT: f32 = 564.0;
/// The minimum image height, in pixels, when the height is derived from `--width`. Keeps the cluster legible.
const MIN_SCALED_HEIGHT: f32 = 280.0;
const DEFAULT_ANIMATION_WIDTH: u16 = 680;
const DEFAULT_SEQUENCE_WIDTH: u16 = 700;

/// The maximum number of keyframes in an animation. Bounds memory use, because the position of every timer and message
/// is stored at every step.
const MAX_KEYFRAMES: usize = 20_000_000;

pub(super) struct Renderer<'a> {
    scenario: &'a Scenario,
    args: &'a Args,
    lang: Lang,
    pub(crate) warnings: Vec<String>,
}

impl<'a> Renderer<'a> {
    pub(crate) fn new(scenario: &'a Scenario, args: &'a Args, lang: Lang) -> Self {
        Self { scenario, args, lang, warnings: Vec::new() }
    }

    /// Renders an animation, a sequence diagram or a static image as SVG.
    pub(crate) fn render(&mut self) -> Result<String> {
        match self.args.kind() {
            PictureKind::Animation => self.render_animation(),
            PictureKind::Sequence => self.render_sequence(),
            _ => {
                let image = self.render_image();
                Ok(self.to_svg(&image))
            }
        }
    }

    /// Returns each slide's file name and SVG.
    pub(crate) fn render_slides(&mut self) -> Result<Vec<(String, String)>> {
        let clip = self.requested_clip()?;
        let deck = SlideDeck::new(self.scenario, &clip);
        if deck.slides.is_empty() {
            self.warnings.push(format!("there are no steps to draw from {} s to {} s", clip.from, clip.to));
        }
        self.warnings.extend(deck.warning.iter().map(|warning| warning.text(self.lang)));
        Ok(deck.numbered().map(|(number, slide)| (number + ".svg", self.to_svg(slide))).collect())
    }

    fn to_svg(&self, picture: &Picture) -> String {
        draw::svg::file(&picture.shapes, picture.size, &picture.title, &theme::palette(self.args.is_dark()))
    }

    fn render_image(&mut self) -> Picture {
        let (width, height) = self.image_size();
        let options = ImageOptions {
            width,
            height,
            text_scale: FONT_SCALE,
            window: Window::default(),
            reduced_motion: false,
            lang: self.lang,
        };

        let at = self.image_time();
        let player = self.play_to(at);
        match self.args.kind() {
            PictureKind::Full => image::picture(&player, &options),
            PictureKind::Timeline => draw_timeline(&player, &options),
            _ => self.draw_cluster(&player, at, &options),
        }
    }

    fn image_size(&self) -> (f32, f32) {
        if let Some((width, height)) = self.args.size {
            return (width.into(), height.into());
        }
        let Some(width) = self.args.width.map(f32::from) else { return (DEFAULT_IMAGE_WIDTH, DEFAULT_IMAGE_HEIGHT) };

        let scaled_height = (width * DEFAULT_IMAGE_HEIGHT / DEFAULT_IMAGE_WIDTH).round();
        (width, scaled_height.max(MIN_SCALED_HEIGHT))
    }

    fn image_time(&self) -> Time {
        self.args.at.unwrap_or_else(|| animation::busiest(self.scenario))
    }

    fn play_to(&mut self, at: Time) -> Player {
        let mut player = Player::new(self.scenario.clone());
        while player.next_at().is_some_and(|next_time| next_time <= at) {
            player.process_next();
        }
        self.warnings.extend(limit_warning(&player, self.lang));
        player.advance_to(at);
        player
    }

    fn draw_cluster(&mut self, player: &Player, at: Time, options: &ImageOptions) -> Picture {
        if self.args.notes {
            if player.note().is_some() {
                // Animations can draw notes, so use the fallback frame of one that has no duration.
                let clip = AnimationOptions {
                    width: options.width,
                    height: Some(options.height),
                    ..self.clip_options(at, at, at)
                };
                let animation = self.record_animation(&clip);
                return Picture::new(animation.size, animation.title, animation.static_shapes);
            }
            self.warnings.push(format!("`--notes` has no effect: the scenario shows no note at {at} s"));
        }
        image::ring(&Scene::with_focus(player), options)
    }

    fn render_sequence(&mut self) -> Result<String> {
        let Args { from, to, width, .. } = *self.args;
        let start = from.unwrap_or(Time::ZERO);
        if let Some(to) = to {
            check_time_range(start, to)?;
        }

        let sequence = Sequence::from_scenario(self.scenario, from, to);
        if sequence.is_empty() {
            let period_text = match to {
                Some(to) => format!("between {start} s and {to} s"),
                None => format!("after {start} s"),
            };
            return Err(Error::new(format!("found no election {period_text}"))
                .help("choose another period with `--from` and `--to`"));
        }

        let width = f32::from(width.unwrap_or(DEFAULT_SEQUENCE_WIDTH));
        let options =
            SequenceOptions { width, text_scale: FONT_SCALE, lang: self.lang, is_touch: false, expanded_rows: None };
        let layout = SequenceLayout::new(&sequence, &options);
        let (actual_width, _) = layout.size;
        if actual_width > width {
            self.warnings.push(format!("`--width` is too small; using {actual_width} pixels"));
        }
        Ok(layout.to_svg(caption::title(self.scenario, self.lang), self.lang, &theme::palette(self.args.is_dark())))
    }

    fn render_animation(&mut self) -> Result<String> {
        let clip = self.requested_clip()?;
        self.warn_about_omitted_start(&clip);
        if self.args.at.is_some_and(|at| at != clip.static_time) {
            self.warnings.push(format!("`--at` is outside the animation; using {} s", clip.static_time));
        }
        self.check_keyframe_limit(&clip)?;

        let animation = self.record_animation(&clip);
        Ok(self.animation_to_svg(&animation))
    }

    fn warn_about_omitted_start(&mut self, clip: &AnimationOptions) {
        if self.args.from.is_none()
            && let Some(fault_time) = animation::omitted_fault_time(self.scenario, clip.from)
        {
            self.warnings.push(format!(
                "the run is too long to draw whole, so the animation starts at {} s and omits the first fault, \
                at {} s; choose a period with `--from` and `--to`",
                clip.from, fault_time
            ));
        }
    }

    fn animation_to_svg(&self, animation: &draw::animation::Animation) -> String {
        let [light_palette, dark_palette] = [false, true].map(theme::palette);
        if self.args.is_dark() {
            draw::animation::svg(animation, &dark_palette, None)
        } else if self.args.theme == Some(Theme::Light) {
            draw::animation::svg(animation, &light_palette, None)
        } else {
            draw::animation::svg(animation, &light_palette, Some(&dark_palette))
        }
    }

    fn record_animation(&mut self, clip: &AnimationOptions) -> draw::animation::Animation {
        let animation = animation::record_animation(self.scenario, clip);
        let (_, actual_height) = animation.size;
        if self.args.size.is_some() && clip.height.is_some_and(|height| actual_height > height) {
            self.warnings.push(format!("`--size` is too small; using a height of {actual_height} pixels"));
        }
        animation
    }

    /// Rejects an animation that would exceed `MAX_KEYFRAMES`. Counts the keyframes by simulating without drawing,
    /// which is much faster than building the animation.
    fn check_keyframe_limit(&mut self, clip: &AnimationOptions) -> Result<()> {
        let mut player = Player::new(self.scenario.clone());
        player.advance_to(clip.from);
        if animation::exceeds_keyframes(&mut player, clip.to, MAX_KEYFRAMES) {
            return Err(keyframe_limit_error(player.now()));
        }
        if let Some(at) = animation::second_run_exceeds_keyframes_at(self.scenario, clip.from, clip.to, MAX_KEYFRAMES) {
            return Err(keyframe_limit_error(at));
        }

        self.warnings.extend(limit_warning(&player, self.lang));
        Ok(())
    }

    /// Returns the time range and drawing options for an animation or slides, as set on the command line.
    fn requested_clip(&self) -> Result<AnimationOptions> {
        let (start, end) = match self.args.kind() {
            PictureKind::Slides => SlideDeck::default_period(self.scenario),
            _ => animation::whole_story(self.scenario),
        };
        let from = self.args.from.unwrap_or(start);
        let to = self.args.to.unwrap_or(end);
        check_time_range(from, to)?;

        Ok(self.clip_options(from, to, self.image_time().clamp(from, to)))
    }

    fn clip_options(&self, from: Time, to: Time, fallback_frame_time: Time) -> AnimationOptions {
        let (width, height) = match (self.args.width, self.args.size) {
            (Some(width), _) => (width, None),
            (None, Some((width, height))) => (width, Some(height.into())),
            (None, None) => (DEFAULT_ANIMATION_WIDTH, None),
        };

        AnimationOptions {
            from,
            to,
            static_time: fallback_frame_time,
            notes: self.args.notes,
            uses_page_speed: false,
            width: width.into(),
            height,
            text_scale: FONT_SCALE,
            lang: self.lang,
        }
    }
}

fn keyframe_limit_error(exceeded_at: Time) -> Error {
    let limit_millions = MAX_KEYFRAMES / 1_000_000;
    let max_end_ms = exceeded_at.just_before().as_micros() / 1_000;
    Error::new(format!("the animation exceeds the limit of {limit_millions} million keyframes"))
        .help(format!("use `--to {}s` or earlier, or a later `--from`", max_end_ms as f64 / 1e3))
}

fn check_time_range(from: Time, to: Time) -> Result<()> {
    if to <= from {
        return Err(Error::new(format!("the end time ({to} s) is not after the start time ({from} s)"))
            .help("set them with `--from` and `--to`"));
    }
    Ok(())
}

/// Draws the timeline up to one second after the player's current time.
fn draw_timeline(player: &Player, options: &ImageOptions) -> Picture {
    const NOTICE_HEIGHT: f32 = 20.0;
    const RIGHT_MARGIN: f32 = 8.0;

    let mut history = timeline::facts_of(player);
    history.read(player);

    let notice = image::rules_notice(player.scenario().rules_off, options.width, options.text_scale, options.lang);
    let top = if notice.is_some() { NOTICE_HEIGHT } else { 0.0 };
    let width = options.width - timeline::GUTTER;
    let bounds =
        timeline::TimelineViewport { width, height: options.height - top, text_scale: options.text_scale, bare: false };

    let is_compressed = true;
    let end = player.now() + Span::SECOND;
    let zoom = timeline::Scale::capped_zoom_to_fit(history.folding(), is_compressed, width - RIGHT_MARGIN, end);
    let scale = timeline::Scale::new(history.folding(), is_compressed, zoom, player.now());

    let mut shapes = timeline::TimelineView::new(player, &history, scale, 0, bounds, options.lang).shapes("bg");
    for shape in &mut shapes {
        shape.move_by(0.0, top);
    }
    shapes.extend(notice);
    Picture::new((options.width, options.height), String::new(), shapes)
}
