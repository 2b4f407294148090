//! Exports the run as an image, an animation, slides, a trace or a scenario.

mod animation;
mod course;
mod file;
mod guard;
mod print;
mod trace;
mod web_page;

use monscope_core::text::Phrase;
use monscope_view::draw::{Palette, Picture, svg};
use monscope_view::export::image::{ImageOptions, Window, picture_of, picture_with_phases};
use monscope_view::panels::sequence::{SequenceLayout, SequenceOptions};
use monscope_view::share::Opening;
use monscope_view::wording::caption::{file_name_at, run_name, title};
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use crate::browser::{prefers_reduced_motion, write_to_clipboard};
use crate::dialogs::share;
use crate::phrase;
use crate::sequence::current_sequence;
use crate::stage::canvas::{measure_text_scale, rasterize, read_palette};
use crate::state::{Change, Notice, PageHandle, RunHandle, UiHandle};
use animation::Format;
pub(crate) use guard::ExportGuard;
pub(crate) use print::PrintSheet;
use trace::ExportOutcome;
pub(crate) use web_page::save_web_page;

#[derive(Clone, Copy, PartialEq, Eq)]
enum ExportAction {
    Svg,
    Png,
    SequenceDiagram,
    Animation,
    Slides,
    Trace,
    Scenario,
    CopyTrace,
    CopyScenario,
}

const EXPORTS: [(ExportAction, Phrase); 9] = [
    (ExportAction::Svg, phrase::ExportSvg),
    (ExportAction::Png, phrase::ExportPng),
    (ExportAction::SequenceDiagram, phrase::SequenceExport),
    (ExportAction::Animation, phrase::ExportMoving),
    (ExportAction::Slides, phrase::ExportSteps),
    (ExportAction::Scenario, phrase::ExportScenario),
    (ExportAction::Trace, phrase::ExportTrace),
    (ExportAction::CopyScenario, phrase::ExportCopyScenario),
    (ExportAction::CopyTrace, phrase::ExportCopyTrace),
];

/// The message to show after an export: optional on success, and required on failure.
type ExportResult = Result<Option<Phrase>, Phrase>;

/// Renders the buttons of the Export dialog.
pub(crate) fn buttons(run: &RunHandle, ui: &UiHandle) -> Html {
    // A recording can be exported only as SVG or PNG. The other formats need a scenario to replay.
    let is_available = |action| !run.is_recorded() || matches!(action, ExportAction::Svg | ExportAction::Png);
    let web_page_button = web_page::button(&PageHandle::new(run, ui));
    let other_buttons = EXPORTS
        .iter()
        .filter(|(action, _)| is_available(*action))
        .map(|&(action, label)| export_button(run, ui, action, label));
    [web_page_button].into_iter().chain(other_buttons).collect()
}

fn export_button(run: &RunHandle, ui: &UiHandle, action: ExportAction, label: Phrase) -> Html {
    let onclick = {
        let run = run.clone();
        let ui = ui.clone();
        Callback::from(move |event: MouseEvent| {
            if let Some(button) = event.target_dyn_into::<Element>()
                && let Ok(Some(page_root)) = button.closest(".monscope")
            {
                spawn_local(export_and_notify(run.clone(), ui.clone(), action, page_root));
            }
            ui.dispatch(Change::CloseDialog);
        })
    };
    html! { <button type="button" class="line" {onclick}>{ ui.lang.text(label) }</button> }
}

/// Runs an export, and reports its outcome in a notification if necessary.
async fn export_and_notify(run: RunHandle, ui: UiHandle, action: ExportAction, page_root: Element) {
    match export(&run, &ui, action, &page_root).await {
        Ok(None) => {}
        Ok(Some(message)) => notify(&ui, message, false),
        Err(message) => notify(&ui, message, true),
    }
}

async fn export(run: &RunHandle, ui: &UiHandle, action: ExportAction, page_root: &Element) -> ExportResult {
    let page = PageHandle::new(run, ui);
    let file_name = |extension| run.with_source(|source| source.file_name(extension, ui.lang));
    match action {
        ExportAction::Svg => {
            let (picture, palette) = current_picture(run, ui, page_root);
            let svg_text = svg::file(&picture.shapes, picture.size, &picture.title, &palette);
            download_result(file::save_text(svg_text, "image/svg+xml", &file_name("svg")))
        }
        ExportAction::Png => {
            let (picture, palette) = current_picture(run, ui, page_root);
            let canvas =
                rasterize(&picture.shapes, picture.size, &palette, PNG_PIXEL_RATIO).ok_or(phrase::ExportFailed)?;
            download_result(file::save_canvas(&canvas, &file_name("png")).await)
        }
        ExportAction::SequenceDiagram => save_sequence_diagram(run, ui, page_root),
        ExportAction::Animation | ExportAction::Slides => {
            notify(ui, phrase::ExportDrawing, false);
            let format = if action == ExportAction::Animation { Format::Animation } else { Format::Slides };
            download_result(animation::save(run, ui, format, page_root).await.is_some())
        }
        ExportAction::Scenario => {
            let shared = share::shared(&page, Opening::FirstStep);
            let name = file_name_at(&shared.scenario, run.now(), "txt", ui.lang);
            download_result(file::save_text(shared.text, "text/plain", &name))
        }
        ExportAction::CopyScenario => {
            let is_copied = write_to_clipboard(&share::shared(&page, Opening::FirstStep).text).await;
            if is_copied { Ok(Some(phrase::ExportCopied)) } else { Err(phrase::ExportFailed) }
        }
        // Ignore the request if a trace export is already running.
        ExportAction::Trace | ExportAction::CopyTrace if run.export_progress().is_some() => Ok(None),
        ExportAction::Trace => trace_result(trace::save(run, &file_name("jsonl")).await, None),
        ExportAction::CopyTrace => trace_result(trace::copy(run).await, Some(phrase::ExportCopied)),
    }
}

const fn download_result(is_started: bool) -> ExportResult {
    if is_started { Ok(None) } else { Err(phrase::ExportFailed) }
}

const fn trace_result(outcome: ExportOutcome, success_message: Option<Phrase>) -> ExportResult {
    match outcome {
        ExportOutcome::Done => Ok(success_message),
        ExportOutcome::Canceled => Ok(Some(phrase::ExportStopped)),
        ExportOutcome::TimedOut => Err(phrase::ExportTooLong),
        ExportOutcome::Failed => Err(phrase::ExportFailed),
    }
}

const SEQUENCE_DIAGRAM_WIDTH_PX: f32 = 700.0;

/// Downloads the sequence diagram of the current election. Fails if the diagram is empty.
fn save_sequence_diagram(run: &RunHandle, ui: &UiHandle, page_root: &Element) -> ExportResult {
    let sequence = current_sequence(run);
    if sequence.is_empty() {
        return Err(phrase::SequenceEmpty);
    }

    let lang = ui.lang;
    let palette = read_palette(page_root).unwrap_or_default();
    let options = SequenceOptions {
        width: SEQUENCE_DIAGRAM_WIDTH_PX,
        text_scale: measure_text_scale(&palette.font),
        lang,
        is_touch: false,
        expanded_rows: None,
    };
    let layout = SequenceLayout::new(&sequence, &options);

    let svg_text = run.with_player(|player| layout.to_svg(title(player.scenario(), lang), lang, &palette));
    let file_stem = run.with_player(|player| run_name(player, lang));
    download_result(file::save_text(svg_text, "image/svg+xml", &format!("{file_stem}-sequence.svg")))
}

fn notify(ui: &UiHandle, phrase: Phrase, is_error: bool) {
    let lines = vec![ui.lang.plain(phrase)];
    ui.dispatch(Change::Notice(Some(Notice { is_error, lines })));
}

/// The width of an exported image if the on-screen timeline's width is unavailable.
const DEFAULT_WIDTH_PX: f32 = 1280.0;

/// The height of the cluster view in an exported image, as a fraction of its width.
const STAGE_HEIGHT_RATIO: f32 = 0.42;
const MAX_STAGE_HEIGHT_PX: f32 = 720.0;

/// Image pixels per CSS pixel, so that a PNG is sharp on high-density screens and in print.
const PNG_PIXEL_RATIO: f32 = 2.0;

/// Returns an image of the current instant, and the page's palette.
fn current_picture(run: &RunHandle, ui: &UiHandle, page_root: &Element) -> (Picture, Palette) {
    let palette = read_palette(page_root).unwrap_or_default();
    let (timeline_window, width) = run.timeline_view().unwrap_or((Window::default(), DEFAULT_WIDTH_PX));
    let options = ImageOptions {
        width,
        height: (width * STAGE_HEIGHT_RATIO).min(MAX_STAGE_HEIGHT_PX).floor(),
        text_scale: measure_text_scale(&palette.font),
        window: timeline_window,
        reduced_motion: prefers_reduced_motion(),
        lang: ui.lang,
    };
    (render_picture(run, &options), palette)
}

fn render_picture(run: &RunHandle, options: &ImageOptions) -> Picture {
    if run.is_recorded() {
        return run.with_source(|source| picture_of(source, options));
    }
    run.phases(|phases, player| picture_with_phases(player, phases, options))
}
