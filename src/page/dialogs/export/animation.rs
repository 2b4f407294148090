//! Exports a whole run as an animation or as slides, which the worker renders.

use js_sys::{Array, Uint8Array};
use monscope_core::view::job::{Drawing, Job, Response};
use monscope_core::view::still::run_name;
use wasm_bindgen::JsCast;
use web_sys::{AbortController, Blob, BlobPropertyBag, Element, HtmlElement};

use super::file;
use crate::page::browser::scripts;
use crate::page::stage::canvas::{measure_text_scale, read_palette};
use crate::page::state::{RunHandle, UiHandle};

/// Downloads the run as an animated SVG, or as a ZIP archive with one PNG per step. Returns `None` on failure.
pub(super) async fn save(run: &RunHandle, ui: &UiHandle, is_animated: bool, page: &Element) -> Option<()> {
    let name = run.with_player(|player| run_name(player, ui.lang));
    let palette = read_palette(page)?;
    let drawing = Drawing {
        scenario: run.with_player(|player| player.document().to_text()),
        text_scale: measure_text_scale(&palette.font),
        font: palette.font,
    };
    let (job, extension, media_type) = if is_animated {
        (
            Job::Animation { run: drawing, light: scheme_colors(page, "light")?, dark: scheme_colors(page, "dark")? },
            "svg",
            "image/svg+xml",
        )
    } else {
        (Job::Slides { run: drawing, colours: palette.colours, name: name.clone() }, "zip", "application/zip")
    };
    let response = scripts::run_job(job, Vec::new(), ui.lang, &AbortController::new().ok()?, |_| {}).await?;
    let Response::File(bytes) = response else { return None };
    let options = BlobPropertyBag::new();
    options.set_type(media_type);
    let blob = Blob::new_with_u8_array_sequence_and_options(&Array::of1(&Uint8Array::from(&bytes[..])), &options);
    file::save_blob(&blob.ok()?, &format!("{name}.{extension}"))
}

/// Returns the colors that the page would have in the given color scheme.
fn scheme_colors(page: &Element, scheme: &str) -> Option<Vec<String>> {
    let probe: HtmlElement = page.owner_document()?.create_element("i").ok()?.unchecked_into();
    probe.set_hidden(true);
    probe.style().set_property("color-scheme", scheme).ok()?;
    page.append_child(&probe).ok()?;
    let palette = read_palette(&probe);
    probe.remove();
    Some(palette?.colours)
}
