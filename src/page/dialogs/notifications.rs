//! Notifications, error messages, and progress indicators for long operations.

use monscope_core::mon::{Span, Time};
use monscope_core::view::wording::{Lang, Phrase};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::page::browser::{icon, listen, use_element};

use crate::page::stage::svg::line;
use crate::page::state::{Change, PageHandle};
use crate::page::widgets::icon_button;

pub fn view(page: &PageHandle) -> Html {
    let notice = page.notice.as_ref();
    let (bad, close) = (notice.is_some_and(|notice| notice.bad), Change::Say(None));
    html! {
        // Screen readers announce changes only in a live region that already exists, so always render it.
        <div class="notices" role={if bad { "alert" } else { "status" }}>
            { seek_progress(page) }
            { export_progress(page) }
            if let Some(notice) = notice.filter(|_| page.dialog.is_none()) {
                <div class={classes!("notice", bad.then_some("bad"))}>
                    <div>{ for notice.lines.iter().map(|l| html! { <p>{ line(l) }</p> }) }</div>
                    { icon_button(icon::CROSS, page.lang.say(Phrase::PageClose), page.press(close)) }
                </div>
            }
        </div>
    }
}

/// The progress of a background seek.
fn seek_progress(page: &PageHandle) -> Html {
    let Some((to, percent)) = page.run.seek_progress() else {
        return Html::default();
    };
    let to = long(to, page.lang);
    let words = Phrase::WayTo.with("to", &to).with("percent", u64::from(percent)).text(page.lang);
    let key = to.clone();
    let stop = page.on(move |page, ()| {
        if page.run.cancel_seek() {
            let at = long(page.run.now(), page.lang);
            page.notify(false, Phrase::WayStopped.with("at", &at).with("to", &to).line(page.lang));
        }
    });
    html! { <Progress {key} {words} {percent} button={page.lang.say(Phrase::WayStop)} {stop} /> }
}

/// The progress of an export.
fn export_progress(page: &PageHandle) -> Html {
    let Some(percent) = page.run.export_progress() else {
        return Html::default();
    };
    let words = Phrase::WayMaking.with("percent", u64::from(percent)).text(page.lang);
    let stop = page.on(|page, ()| page.run.set_export_progress(None));
    html! { <Progress {words} {percent} button={page.lang.say(Phrase::WayGiveUp)} {stop} /> }
}

/// Formats a time as `4 h 1 min`, `2 min 5 s` or `12.5 s`.
fn long(at: Time, lang: Lang) -> String {
    let s = at.0 / 1_000_000;
    let (h, min) = (s / 3_600, s / 60 % 60);
    match s {
        3_600.. => Phrase::LongHours.with("h", h).with("min", min).text(lang),
        60.. => Phrase::LongMinutes.with("min", min).with("s", s % 60).text(lang),
        _ => lang.span_whole(Span(at.0)),
    }
}

#[derive(PartialEq, Properties)]
struct ProgressProps {
    /// Describes the operation and its progress.
    words: String,
    percent: u8,
    button: &'static str,
    stop: Callback<()>,
}

/// A progress indicator. Its button or Escape cancels the operation.
#[component]
fn Progress(props: &ProgressProps) -> Html {
    let node = use_node_ref();
    let stop = props.stop.clone();
    use_element(&node, (), move |node: Element| {
        let page = node.closest(".monscope").ok()??;
        Some(listen(&page, &["keydown"], move |event| {
            let escapes = |event: &KeyboardEvent| event.key() == "Escape";
            if event.dyn_ref().is_some_and(escapes) {
                event.prevent_default();
                stop.emit(());
            }
        }))
    });
    html! {
        // Keep screen readers from announcing every update.
        <div class="notice" aria-live="off" ref={node}>
            <div role="progressbar" aria-valuenow={props.percent.to_string()} aria-valuetext={props.words.clone()}>
                <p>{ &props.words }</p>
            </div>
            <button type="button" class="line" onclick={props.stop.reform(|_| ())}>{ props.button }</button>
        </div>
    }
}
