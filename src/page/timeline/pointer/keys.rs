//! The timeline's keyboard controls: the standard slider keys, plus zooming and panning.

use monscope_view::playback::PlaybackCommand;
use monscope_view::source::{Direction, SkipUnit};
use web_sys::KeyboardEvent;

use super::TimelineController;
use crate::browser::keys::plain_key;
use crate::state::{Change, PageHandle};
use crate::timeline::canvas::TimelineRenderer;

/// A key press pans the view by this fraction of its width.
const PAN_FRACTION: f32 = 0.25;

/// A key press multiplies the zoom by one of these factors, in thousandths.
const ZOOM_IN_MILLI: u64 = 1_500;
const ZOOM_OUT_MILLI: u64 = 667;

impl TimelineController {
    pub(super) fn on_key(&self, event: &KeyboardEvent) {
        let Some(key) = plain_key(event) else { return };
        let is_handled = self.handle_key(&key, event.shift_key());
        if is_handled {
            event.prevent_default();
            event.stop_propagation();
        }
    }

    /// Performs the action that is bound to `key`. Returns `false` if there is none.
    fn handle_key(&self, key: &str, has_shift: bool) -> bool {
        let run = &self.run;
        self.renderer.borrow_mut().follow_playhead();

        match key {
            "ArrowLeft" if has_shift => self.pan_by(-PAN_FRACTION),
            "ArrowRight" if has_shift => self.pan_by(PAN_FRACTION),
            "ArrowLeft" | "ArrowDown" => run.skip(SkipUnit::Event, Direction::Back),
            "ArrowRight" | "ArrowUp" => run.skip(SkipUnit::Event, Direction::Forward),
            "PageDown" => run.skip_step(Direction::Back),
            "PageUp" => run.skip_step(Direction::Forward),
            "Home" => run.play(PlaybackCommand::Restart),
            "End" => run.go_to(run.with_source(|source| source.end())),
            "+" | "=" => self.zoom_at_playhead(ZOOM_IN_MILLI),
            "-" => self.zoom_at_playhead(ZOOM_OUT_MILLI),
            "0" => self.change_view(TimelineRenderer::zoom_to_fit),
            "Enter" if !run.is_recorded() => self.select_last_event(),
            _ => return false,
        }
        true
    }

    fn select_last_event(&self) {
        let run = &self.run;
        // Playback would clear the selection.
        run.set_playing(false);
        let last_event = run.with_player(|player| player.events().last().map(|event| event.id));
        self.ui.borrow().dispatch(Change::InspectSecond(run.is_second()));
        PageHandle::new(run, &self.ui.borrow()).select_event(last_event);
    }

    fn pan_by(&self, width_fraction: f32) {
        self.change_view(|renderer, source| renderer.pan(source, width_fraction * renderer.width()));
    }

    fn zoom_at_playhead(&self, factor_milli: u64) {
        self.change_view(|renderer, source| {
            let x = renderer.layout(source).x(source.now());
            renderer.zoom(source, x.max(0.0).min(renderer.width()), factor_milli);
        });
    }
}
