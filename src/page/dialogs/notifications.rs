//! Notifications, error messages, and progress indicators for long operations.

use monscope_core::mon::{Span, Time};
use monscope_core::text::Lang;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::unstored::UnstoredNotice;
use crate::browser::keys::plain_key;
use crate::browser::{icon, listen, use_element};
use crate::phrase;
use crate::stage::svg::line;
use crate::state::{Change, PageHandle};
use crate::widgets::icon_button;

pub(crate) fn view(page: &PageHandle) -> Html {
    let is_error = page.notice.as_ref().is_some_and(|notice| notice.is_error);
    let shown_notice = if page.dialog.is_none() { page.notice.as_ref() } else { None };

    html! {
        // Screen readers announce changes only in a live region that already exists, so always render it.
        <div class="notices" role={if is_error { "alert" } else { "status" }}>
            { seek_progress(page) }
            { export_progress(page) }
            <UnstoredNotice />
            if let Some(notice) = shown_notice {
                <div class={classes!("notice", is_error.then_some("bad"))}>
                    <div>{ for notice.lines.iter().map(|text| html! { <p>{ line(text) }</p> }) }</div>
                    { icon_button(icon::CROSS, page.lang.text(phrase::PageClose), page.on_click(Change::Notice(None))) }
                </div>
            }
        </div>
    }
}

/// Renders the progress indicator while a seek is running in the background.
fn seek_progress(page: &PageHandle) -> Html {
    let Some((target_time, percent)) = page.run.seek_progress() else {
        return Html::default();
    };
    let target_label = format_time(target_time, page.lang);
    let text = phrase::WayTo.with("to", &target_label).with("percent", u64::from(percent)).text(page.lang);
    let key = target_label.clone();

    let on_cancel = page.callback(move |page, ()| {
        if page.run.cancel_seek() {
            let stopped_at = format_time(page.run.now(), page.lang);
            page.notify(false, phrase::WayStopped.with("at", &stopped_at).with("to", &target_label).line(page.lang));
        }
    });

    html! { <Progress {key} {text} {percent} cancel_label={page.lang.text(phrase::WayStop)} {on_cancel} /> }
}

/// Renders the progress indicator while an export is running.
fn export_progress(page: &PageHandle) -> Html {
    let Some(percent) = page.run.export_progress() else {
        return Html::default();
    };
    let text = phrase::WayMaking.with("percent", u64::from(percent)).text(page.lang);
    let on_cancel = page.callback(|page, ()| page.run.set_export_progress(None));
    html! { <Progress {text} {percent} cancel_label={page.lang.text(phrase::WayGiveUp)} {on_cancel} /> }
}

/// Formats a time as `4 h 1 min`, `2 min 5 s` or `12.5 s`.
fn format_time(time: Time, lang: Lang) -> String {
    let elapsed = time.since(Time::ZERO);
    let seconds = elapsed.as_micros() / Span::SECOND.as_micros();
    let hours = seconds / 3_600;
    let minutes = seconds / 60 % 60;
    match seconds {
        3_600.. => phrase::LongHours.with("h", hours).with("min", minutes).text(lang),
        60.. => phrase::LongMinutes.with("min", minutes).with("s", seconds % 60).text(lang),
        _ => lang.span_whole(elapsed),
    }
}

#[derive(PartialEq, Properties)]
struct ProgressProps {
    /// Describes the operation and its progress.
    text: String,
    percent: u8,
    cancel_label: &'static str,
    on_cancel: Callback<()>,
}

/// A progress indicator with a cancel button. Pressing Escape also cancels the operation.
#[component]
fn Progress(props: &ProgressProps) -> Html {
    let node = use_node_ref();
    let on_cancel = props.on_cancel.clone();
    use_element(&node, (), move |node: Element| {
        let app_root = node.closest(".monscope").ok()??;
        Some(listen(&app_root, &["keydown"], move |event| {
            if event.dyn_ref().and_then(plain_key).as_deref() == Some("Escape") {
                event.prevent_default();
                on_cancel.emit(());
            }
        }))
    });

    html! {
        // Keep screen readers from announcing every update.
        <div class="notice" aria-live="off" ref={node}>
            <div role="progressbar" aria-valuenow={props.percent.to_string()} aria-valuetext={props.text.clone()}>
                <p>{ &props.text }</p>
            </div>
            <button type="button" class="line" onclick={props.on_cancel.reform(|_| ())}>{ props.cancel_label }</button>
        </div>
    }
}
