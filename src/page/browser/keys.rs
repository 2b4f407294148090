//! Decides which key presses belong to the page. Those with Alt, Ctrl or Cmd belong to the browser, as Alt+Left does,
//! unless they are a documented shortcut.

use web_sys::KeyboardEvent;

/// Returns the pressed key, or `None` if Alt, Ctrl or Cmd is held. Use this instead of [`KeyboardEvent::key`].
pub(crate) fn plain_key(event: &KeyboardEvent) -> Option<String> {
    if event.alt_key() || event.ctrl_key() || event.meta_key() {
        return None;
    }
    Some(event.key())
}

/// Returns the key for the page's shortcuts. Ctrl+Z and Cmd+Z count as Z, which is Undo.
pub(crate) fn shortcut_key(event: &KeyboardEvent) -> Option<String> {
    let is_undo = event.key() == "z" && !event.alt_key() && !event.shift_key();
    if is_undo { Some(event.key()) } else { plain_key(event) }
}

/// Keeps a key in a menu or a sheet from triggering the page's shortcuts.
pub(crate) fn block_shortcut(event: &KeyboardEvent) {
    if shortcut_key(event).is_some() {
        event.stop_propagation();
    }
}
