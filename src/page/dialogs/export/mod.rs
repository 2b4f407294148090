//! Exports the run as an image, an animation, slides, a trace or a scenario.

mod drawn;
mod file;
mod print;
mod trace;

use monscope_core::internal::{Draft, SequenceLayout, SequenceOptions, Strings, phased_picture};
use monscope_core::view::draw::{Palette, svg};
use monscope_core::view::still::{Picture, Still, Window, picture_of, run_name, title};
use monscope_core::view::wording::Phrase;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use crate::page::browser::{prefers_less_motion, write_to_clipboard};
use crate::page::sequence::current_sequence;
use crate::page::stage::canvas::{painted, text_scale, theme_of};
use crate::page::state::{Change, Notice, PageHandle, RunHandle, UiHandle};

pub use print::Sheet;
use trace::Made;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Deed {
    Svg,
    Png,
    Sequence,
    Moving,
    Steps,
    Trace,
    Scenario,
    CopyTrace,
    CopyScenario,
}

const DEEDS: [(Deed, Phrase); 9] = [
    (Deed::Svg, Phrase::ExportSvg),
    (Deed::Png, Phrase::ExportPng),
    (Deed::Sequence, Strings::SequenceExport),
    (Deed::Moving, Phrase::ExportMoving),
    (Deed::Steps, Phrase::ExportSteps),
    (Deed::Scenario, Phrase::ExportScenario),
    (Deed::Trace, Phrase::ExportTrace),
    (Deed::CopyScenario, Phrase::ExportCopyScenario),
    (Deed::CopyTrace, Phrase::ExportCopyTrace),
];

pub fn items(run: &RunHandle, ui: &UiHandle) -> Html {
    let item = |(deed, phrase): &(Deed, Phrase)| {
        let (run, ui, deed) = (run.clone(), ui.clone(), *deed);
        let last = (deed == Deed::CopyScenario).then_some("last");
        let words = ui.lang.say(*phrase);
        let onclick = Callback::from(move |event: MouseEvent| {
            let page = event.target_dyn_into::<Element>();
            let page = page.and_then(|item| item.closest(".monscope").ok()?);
            if let Some(page) = page {
                spawn_local(act(run.clone(), ui.clone(), deed, page));
            }
            ui.dispatch(Change::CloseMenu);
        });
        html! { <button type="button" role="menuitem" class={last} tabindex="-1" {onclick}>{ words }</button> }
    };
    // The other formats replay a scenario, which a recording does not have.
    let applies = |(deed, _): &&(Deed, Phrase)| !run.is_recorded() || matches!(deed, Deed::Svg | Deed::Png);
    DEEDS.iter().filter(applies).map(item).collect()
}

/// Runs an export, and reports its outcome in a notification if necessary.
async fn act(run: RunHandle, ui: UiHandle, deed: Deed, page: Element) {
    let name = |ending| run.with_source(|source| source.file_name(ending, ui.lang));
    let saved = |is_saved: bool| if is_saved { Ok(None) } else { Err(Phrase::ExportFailed) };
    let done = match deed {
        Deed::Svg => {
            let (picture, theme) = present(&run, &ui, &page);
            let text = svg::file(&picture.shapes, picture.size, &picture.title, &theme);
            saved(file::save(text, "image/svg+xml", &name("svg")))
        }
        Deed::Png => {
            let (picture, theme) = present(&run, &ui, &page);
            match painted(&picture.shapes, picture.size, &theme, FINE) {
                Some(canvas) => saved(file::save_canvas(&canvas, &name("png")).await),
                None => saved(false),
            }
        }
        Deed::Sequence => save_sequence(&run, &ui, &page).and_then(saved),
        Deed::Moving | Deed::Steps => {
            say(&ui, Phrase::ExportDrawing, false);
            let is_saved = drawn::save(&run, &ui, deed == Deed::Moving, &page).await.is_some();
            ui.dispatch(Change::Say(None));
            saved(is_saved)
        }
        Deed::Scenario => saved(file::save(scenario(&PageHandle::new(&run, &ui)), "text/plain", &name("txt"))),
        Deed::CopyScenario => {
            saved(write_to_clipboard(&scenario(&PageHandle::new(&run, &ui)))).map(|_| Some(Phrase::ExportCopied))
        }
        // Only one trace export runs at a time.
        Deed::Trace | Deed::CopyTrace if run.export_progress().is_some() => Ok(None),
        Deed::Trace | Deed::CopyTrace => {
            let (made, done) = if deed == Deed::Trace {
                (trace::save(&run, &name("jsonl")).await, None)
            } else {
                (trace::copy(&run).await, Some(Phrase::ExportCopied))
            };
            match made {
                Made::Done => Ok(done),
                Made::Stopped => Ok(Some(Phrase::ExportStopped)),
                Made::TooLong => Err(Phrase::ExportTooLong),
                Made::Refused => Err(Phrase::ExportFailed),
            }
        }
    };
    match done {
        Ok(phrase) => phrase.into_iter().for_each(|phrase| say(&ui, phrase, false)),
        Err(phrase) => say(&ui, phrase, true),
    }
}

const SEQUENCE_WIDTH: f32 = 700.0;

/// Saves the diagram of the current election. `Ok(false)` if the browser refuses.
fn save_sequence(run: &RunHandle, ui: &UiHandle, page: &Element) -> Result<bool, Phrase> {
    let sequence = current_sequence(run);
    if sequence.is_empty() {
        return Err(Strings::SequenceEmpty);
    }
    let (theme, lang) = (theme_of(page).unwrap_or_default(), ui.lang);
    let options = SequenceOptions {
        width: SEQUENCE_WIDTH,
        text_scale: text_scale(&theme.font),
        lang,
        is_touch: false,
        expanded: None,
    };
    let layout = SequenceLayout::new(&sequence, &options);
    let (text, name) =
        run.with_player(|player| (layout.to_svg(title(player.scenario(), lang), lang, &theme), run_name(player, lang)));
    Ok(file::save(text, "image/svg+xml", &format!("{name}-sequence.svg")))
}

fn say(ui: &UiHandle, phrase: Phrase, bad: bool) {
    let lines = vec![ui.lang.plain(phrase)];
    ui.dispatch(Change::Say(Some(Notice { bad, lines })));
}

fn scenario(page: &PageHandle) -> String {
    page.with_draft(Draft::valid_text).unwrap_or_else(|| page.run.with_player(|player| player.document().to_text()))
}

/// The image width when the timeline does not determine one.
const WIDTH: f32 = 1280.0;

/// Image pixels per CSS pixel, so that a PNG is sharp on high-density screens and in print.
const FINE: f32 = 2.0;

/// Returns an image of the current instant, and the page's palette.
fn present(run: &RunHandle, ui: &UiHandle, page: &Element) -> (Picture, Palette) {
    let theme = theme_of(page).unwrap_or_default();
    let (window, width) = run.timeline_view().unwrap_or((Window::default(), WIDTH));
    let still = Still {
        width,
        height: (width * 0.42).min(720.0).floor(),
        text: text_scale(&theme.font),
        window,
        calm: prefers_less_motion(),
        lang: ui.lang,
    };
    (picture(run, &still), theme)
}

fn picture(run: &RunHandle, still: &Still) -> Picture {
    if run.is_recorded() {
        return run.with_source(|source| picture_of(source, still));
    }
    run.phases(|phases, player| phased_picture(player, phases, still))
}
