//! The timeline's keyboard controls: the standard slider keys, plus zooming and panning.

use monscope_core::view::{Direction, Stride};
use web_sys::KeyboardEvent;

use super::Hands;
use crate::page::state::Change;
use crate::page::timeline::canvas::Board;

/// A key press pans the view by this fraction of its width.
const KEY_PAN: f32 = 0.25;

impl Hands {
    pub(super) fn on_key(&self, event: &KeyboardEvent) {
        let other = event.ctrl_key() || event.meta_key() || event.alt_key();
        if !other && self.key(&event.key(), event.shift_key()) {
            event.prevent_default();
            event.stop_propagation();
        }
    }

    fn key(&self, key: &str, shift: bool) -> bool {
        let run = &self.run;
        self.board.borrow_mut().follow();
        let pan = |part: f32| self.view(|board, source| board.pan(source, part * board.width()));
        match key {
            "ArrowLeft" if shift => pan(-KEY_PAN),
            "ArrowRight" if shift => pan(KEY_PAN),
            "ArrowLeft" | "ArrowDown" => run.skip(Stride::Event, Direction::Back),
            "ArrowRight" | "ArrowUp" => run.skip(Stride::Event, Direction::Forward),
            "PageDown" => run.skip(Stride::Election, Direction::Back),
            "PageUp" => run.skip(Stride::Election, Direction::Forward),
            "Home" => run.restart(),
            "End" => run.go_to(run.with_source(|source| source.end())),
            "+" | "=" => self.zoom(1_500),
            "-" => self.zoom(667),
            "0" => self.view(Board::fit),
            "Enter" if !run.is_recorded() => {
                let last = run.with_player(|player| player.events().last().map(|event| event.id));
                self.ui.borrow().dispatch(Change::InspectSecond(run.is_second()));
                self.ui.borrow().dispatch(Change::SelectEvent(last));
            }
            _ => return false,
        }
        true
    }

    fn zoom(&self, by_milli: u64) {
        self.view(|board, source| {
            let x = board.strip(source).x(source.now());
            board.zoom(source, x.max(0.0).min(board.width()), by_milli);
        });
    }
}
