//! Input fields, number parsing and layout shared by the Sweep and Find tabs.

use std::num::{IntErrorKind, ParseIntError};
use std::str::FromStr;

use monscope_core::mon::{Span, Time};
use monscope_core::scenario::syntax::{Number, parse_time_with_default_unit};
use monscope_core::text::{Lang, LocalizedText, Phrase};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::job::{JobHandle, JobResults, JobStatus, StartedJob};
use crate::browser::host::{scroll_into_view, set_scroll_top};
use crate::browser::use_element;
use crate::phrase;
use crate::widgets::with_code;

/// The space that stays visible above the form's buttons when the results appear.
const BUTTON_MARGIN_PX: i32 = 8;

pub(super) fn text_field(
    label: &'static str,
    value: &str,
    placeholder: Option<&'static str>,
    on_input: Callback<String>,
) -> Html {
    let oninput = Callback::from(move |event: InputEvent| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            on_input.emit(input.value());
        }
    });
    html! {
        <label class="field">
            <span>{ label }</span>
            <input type="text" value={value.to_owned()} {placeholder} {oninput}
                autocomplete="off" autocapitalize="off" spellcheck="false" />
        </label>
    }
}

/// Renders a radio button in `group`, or a checkbox if `group` is `None`.
pub(super) fn choice_input(group: Option<&'static str>, label: &str, checked: bool, onchange: Callback<Event>) -> Html {
    let input_type = if group.is_some() { "radio" } else { "checkbox" };
    html! { <label class="check"><input type={input_type} name={group} {checked} {onchange} />{ label }</label> }
}

pub(super) fn parse_integer<T: FromStr<Err = ParseIntError>>(
    text: &str,
    field_label: Phrase,
) -> Result<T, LocalizedText> {
    text.trim().replace(',', "").parse().map_err(|error: ParseIntError| match error.kind() {
        IntErrorKind::PosOverflow => phrase::ExperimentLargeNumber.with("field", field_label),
        _ => phrase::ExperimentBadNumber.with("field", field_label),
    })
}

pub(super) fn parse_end_time(text: &str) -> Result<Time, LocalizedText> {
    let micros = parse_time_with_default_unit(text, Span::SECOND.as_micros());
    micros.map(Time).ok_or_else(|| phrase::ExperimentBadTime.into())
}

pub(super) fn format_seconds(time: Time) -> String {
    Number::millionths(time.as_micros()).to_string()
}

/// Formats a number with thousands separators, such as `10,000`.
pub(super) fn format_count(number: u32) -> String {
    match number {
        ..1_000 => number.to_string(),
        _ => format!("{},{:03}", format_count(number / 1_000), number % 1_000),
    }
}

/// The layout that Sweep and Find share: a form with state `F`, the job's progress, and results of type `R`.
pub(super) struct JobLayout<F, R> {
    pub fields: Html,
    pub start_label: Phrase,
    pub start: fn(&JobHandle<F, R>) -> Result<(), LocalizedText>,
    /// Buttons beside the one that starts the job.
    pub extra_buttons: Html,
    pub results: Option<Html>,
}

impl<F: 'static, R: JobResults> JobLayout<F, R> {
    pub(super) fn view(self, handle: &JobHandle<F, R>) -> Html {
        let lang = handle.page.lang;
        let state = handle.state();
        // Hide the previous job's summary while an error is shown, because the two would seem contradictory.
        let last_job = if state.error.is_none() { state.job.as_ref() } else { None };
        let running_job = state.job.as_ref().filter(|job| job.status == JobStatus::Running);

        let start = self.start;
        let onsubmit = handle.callback(move |handle, event: SubmitEvent| {
            event.prevent_default();
            if let Err(error) = start(handle) {
                handle.update(|state| state.error = Some(error.text(lang)));
            }
        });

        html! {
            <>
                <form {onsubmit} novalidate=true>
                    { self.fields }
                    if let Some(error) = &state.error {
                        <ErrorView text={error.clone()} />
                    }
                    <div class="actions">
                        <button class="solid" ref={&handle.ui.start_button}>{ lang.text(self.start_label) }</button>
                        { self.extra_buttons }
                    </div>
                </form>
                <div class="job">
                    if let Some(job) = running_job {
                        { progress_bar(job.results.progress(), lang) }
                        <button type="button" class="line" ref={&handle.ui.cancel_button}
                            onclick={handle.callback(|handle, _| handle.cancel())}>
                            { lang.text(phrase::ExperimentCancel) }
                        </button>
                    }
                    <p role="status">{ for last_job.map(|job| with_code(&status_text(job, lang))) }</p>
                </div>
                if let Some((job, results)) = state.job.as_ref().zip(self.results) {
                    <ResultsView title={results_heading(job, lang)}>
                        { results }
                    </ResultsView>
                }
            </>
        }
    }
}

fn progress_bar((done, total): (u32, u32), lang: Lang) -> Html {
    let label = match done {
        0 => phrase::ExperimentStarting.into(),
        _ => phrase::ExperimentProgress.with("done", format_count(done)).with("total", format_count(total)),
    };
    let label = label.text(lang);

    html! {
        <div>
            <span aria-hidden="true">{ &label }</span>
            // Omit `value` until the first run finishes, so that the bar is shown as indeterminate.
            <progress aria-label={label.clone()} max={total.to_string()} value={(done > 0).then(|| done.to_string())} />
        </div>
    }
}

fn status_text<R: JobResults>(job: &StartedJob<R>, lang: Lang) -> String {
    match (job.status, job.results.progress()) {
        (JobStatus::Running, _) => String::new(),
        (JobStatus::Finished, _) => job.results.summary(lang),
        (JobStatus::Canceled, (0, _)) => lang.owned(phrase::ExperimentCanceledEarly),
        (JobStatus::Canceled, (done, total)) => {
            R::CANCELED_MESSAGE.with("done", format_count(done)).with("total", format_count(total)).text(lang)
        }
    }
}

fn results_heading<R>(job: &StartedJob<R>, lang: Lang) -> String {
    let heading =
        if job.status == JobStatus::Finished { phrase::ExperimentAbout } else { phrase::ExperimentAboutPartial };
    heading.with("title", &job.title).text(lang)
}

#[derive(PartialEq, Properties)]
struct ErrorProps {
    text: String,
}

#[component]
fn ErrorView(props: &ErrorProps) -> Html {
    let node = use_node_ref();
    use_element(&node, props.text.clone(), |element: Element| scroll_into_view(&element));
    html! { <p class="bad" role="alert" ref={node}>{ with_code(&props.text) }</p> }
}

#[derive(PartialEq, Properties)]
struct ResultsProps {
    title: String,
    children: Html,
}

/// Shows the results, and scrolls the form out of view except for its buttons.
#[component]
fn ResultsView(props: &ResultsProps) -> Html {
    let node = use_node_ref();
    use_element(&node, (), scroll_to_buttons);

    html! { <div class="results" ref={node}><h2>{ &props.title }</h2>{ props.children.clone() }</div> }
}

fn scroll_to_buttons(results: Element) {
    let Some(panel) = results.parent_element() else { return };
    let Ok(Some(button_row)) = panel.query_selector(".actions") else { return };

    set_scroll_top(&panel, button_row.unchecked_into::<HtmlElement>().offset_top() - BUTTON_MARGIN_PX);
}
