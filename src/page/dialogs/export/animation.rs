//! Exports a whole run as an animation or as slides, which the worker renders.

use std::cell::Cell;
use std::rc::Rc;

use js_sys::{Array, Uint8Array};
use monscope_core::text::Line;
use monscope_view::share::Opening;
use monscope_view::wording::caption::scenario_name;
use wasm_bindgen::JsCast;
use web_sys::{AbortController, Blob, BlobPropertyBag, Element, HtmlElement};

use super::file;
use crate::browser::scripts;
use crate::dialogs::share;
use crate::phrase;
use crate::protocol::{Drawing, Job, Response};
use crate::stage::canvas::{measure_text_scale, read_palette};
use crate::state::{Change, Notice, PageHandle, RunHandle, UiHandle};

#[derive(Clone, Copy)]
pub(super) enum Format {
    /// An animated SVG.
    Animation,
    /// A ZIP archive with one PNG per step.
    Slides,
}

/// Downloads the run. Clears the progress notice, or replaces it with a warning if the file is incomplete, or with the
/// reason why there is no file. Returns `None` if the browser refuses a step.
pub(super) async fn save(run: &RunHandle, ui: &UiHandle, format: Format, page_root: &Element) -> Option<()> {
    let shared = share::shared(&PageHandle::new(run, ui), Opening::Replay);
    let file_stem = scenario_name(&shared.scenario, ui.lang);
    let palette = read_palette(page_root)?;
    let drawing = Drawing { scenario: shared.text, text_scale: measure_text_scale(&palette.font), font: palette.font };
    let (job, extension, media_type) = match format {
        Format::Animation => {
            let light = read_scheme_colors(page_root, "light")?;
            let dark = read_scheme_colors(page_root, "dark")?;
            (Job::Animation { run: drawing, light, dark }, "svg", "image/svg+xml")
        }
        Format::Slides => {
            let job = Job::Slides { run: drawing, colors: palette.colors, name: file_stem.clone() };
            (job, "zip", "application/zip")
        }
    };

    // The worker sends a warning as a progress report.
    let warning = Rc::new(Cell::new(None));
    let reported_warning = warning.clone();
    let on_progress = move |progress| {
        if let Response::Failed(text) = progress {
            reported_warning.set(Some(error_notice(text)));
        }
    };
    let response = scripts::run_job(job, Vec::new(), ui.lang, &AbortController::new().ok()?, on_progress).await;
    let notice = match response {
        Some(Response::File(bytes)) => {
            file::save_blob(&to_blob(&bytes, media_type)?, &format!("{file_stem}.{extension}"))?;
            warning.take()
        }
        Some(Response::Failed(reason)) => {
            Some(error_notice(phrase::ExportNotDrawn.with("reason", reason).text(ui.lang)))
        }
        _ => Some(error_notice(ui.lang.owned(phrase::ExportNoWorker))),
    };
    ui.dispatch(Change::Notice(notice));
    Some(())
}

fn error_notice(text: String) -> Notice {
    Notice { is_error: true, lines: vec![Line::plain(text)] }
}

fn to_blob(bytes: &[u8], media_type: &str) -> Option<Blob> {
    let options = BlobPropertyBag::new();
    options.set_type(media_type);
    Blob::new_with_u8_array_sequence_and_options(&Array::of1(&Uint8Array::from(bytes)), &options).ok()
}

/// Returns the colors that the page would have in the given color scheme.
fn read_scheme_colors(page_root: &Element, scheme: &str) -> Option<Vec<String>> {
    let temp_element: HtmlElement = page_root.owner_document()?.create_element("i").ok()?.unchecked_into();
    temp_element.set_hidden(true);
    temp_element.style().set_property("color-scheme", scheme).ok()?;

    page_root.append_child(&temp_element).ok()?;
    let palette = read_palette(&temp_element);
    temp_element.remove();
    Some(palette?.colors)
}
