//! Keeps a click that was meant for Continue from choosing an answer that has just appeared under the pointer.

use std::cell::Cell;

use monscope_core::lesson::Command;
use web_sys::MouseEvent;

use crate::browser::now_ms;
use crate::widgets::is_repeated_click;

/// Reading a question takes longer than this.
const MAX_INTERVAL_MS: f64 = 1_000.0;
const MAX_DISTANCE_PX: i32 = 16;

#[derive(Clone, Copy)]
struct Click {
    time_ms: f64,
    x: i32,
    y: i32,
}

impl Click {
    /// Whether this click comes soon after `earlier`, and in about the same place.
    fn repeats(self, earlier: Self) -> bool {
        self.time_ms - earlier.time_ms < MAX_INTERVAL_MS
            && (self.x - earlier.x).abs() + (self.y - earlier.y).abs() < MAX_DISTANCE_PX
    }
}

thread_local! {
    /// The latest click, if it was meant for Continue.
    static LAST_CLICK: Cell<Option<Click>> = const { Cell::new(None) };
}

/// Records a click, and returns whether its command should be carried out.
pub(super) fn accept(event: &MouseEvent, command: Command) -> bool {
    let is_from_keyboard = event.detail() == 0;
    if is_from_keyboard {
        return true;
    }

    let click = Click { time_ms: now_ms(), x: event.client_x(), y: event.client_y() };
    let repeats_continue = LAST_CLICK.get().is_some_and(|last_click| click.repeats(last_click));
    let is_accidental = matches!(command, Command::Answer(_)) && (repeats_continue || is_repeated_click(event));

    let is_meant_for_continue = command == Command::Next || is_accidental;
    LAST_CLICK.set(is_meant_for_continue.then_some(click));
    !is_accidental
}
