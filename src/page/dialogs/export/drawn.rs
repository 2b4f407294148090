//! Pictures of a whole run, which take a while to draw.

use monscope_core::view::draw::HUES;
use monscope_core::view::still::run_name;
use web_sys::Element;

use super::{file, scenario};
use crate::page::browser::scripts;
use crate::page::stage::canvas::{text_scale, theme_of};
use crate::page::state::{RunHandle, UiHandle};

/// Saves a picture that moves, or one picture for each step. `None`: the browser refuses.
pub(super) async fn save(run: &RunHandle, ui: &UiHandle, moving: bool, page: &Element) -> Option<()> {
    let name = run.look(|player| run_name(player, ui.lang));
    let text = text_scale(&theme_of(page)?.font);
    let made = scripts::make(moving, &scenario(run), &name, text, page, &HUES.join(" "), ui.lang).await?;
    file::save_blob(&made, &(name + if moving { ".svg" } else { ".zip" }))
}
