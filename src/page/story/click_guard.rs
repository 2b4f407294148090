//! Keeps a click that was meant for Continue from choosing an answer that has just appeared under the pointer.

use std::cell::Cell;

use monscope_core::lesson::Command;
use web_sys::MouseEvent;

use crate::page::browser::now_ms;
use crate::page::widgets::is_repeated_click;

/// Reading a question takes longer than this.
const MAX_INTERVAL_MS: f64 = 1_000.0;
const MAX_DISTANCE_PX: i32 = 16;

thread_local! {
    /// The time and position of the latest click that was meant for Continue.
    static LAST_CLICK: Cell<Option<(f64, i32, i32)>> = const { Cell::new(None) };
}

/// Records a click, and returns whether its command should be carried out.
pub(super) fn accept(event: &MouseEvent, command: Command) -> bool {
    let is_from_keyboard = event.detail() == 0;
    if is_from_keyboard {
        return true;
    }
    let (time_ms, x, y) = (now_ms(), event.client_x(), event.client_y());
    let repeats_continue = LAST_CLICK.get().is_some_and(|(last_ms, last_x, last_y)| {
        time_ms - last_ms < MAX_INTERVAL_MS && (x - last_x).abs() + (y - last_y).abs() < MAX_DISTANCE_PX
    });
    let is_accidental = matches!(command, Command::Answer(_)) && (repeats_continue || is_repeated_click(event));
    LAST_CLICK.set((command == Command::Next || is_accidental).then_some((time_ms, x, y)));
    !is_accidental
}
