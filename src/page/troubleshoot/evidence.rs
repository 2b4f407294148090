//! The form for submitting evidence, and the list of a case's files.

use web_sys::{File, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::intake::{collect_files, open_files, open_text};
use crate::browser::{site, use_element};
use crate::phrase;
use crate::state::case::{CaseChange, OpenCase, Submission, SubmissionCause};
use crate::state::{Change, PageHandle, use_page};

#[derive(PartialEq, Properties)]
pub(super) struct EvidenceFormProps {
    pub rows: u8,
}

#[component]
pub(super) fn EvidenceForm(props: &EvidenceFormProps) -> Html {
    let page = &use_page();
    let lang = page.lang;
    let field = use_node_ref();
    // Clear the field only after the submitted text has been accepted into a case.
    let submitted_text = use_mut_ref(String::new);
    {
        let submitted_text = submitted_text.clone();
        use_element(&field, page.case.open.clone(), move |field: HtmlTextAreaElement| {
            let accepted_text = submitted_text.take();
            if field.value() == accepted_text {
                field.set_value("");
            }
        });
    }

    let onsubmit = {
        let field = field.clone();
        page.callback(move |page, event: SubmitEvent| {
            event.prevent_default();
            let text = field.cast::<HtmlTextAreaElement>().map(|field| field.value()).unwrap_or_default();
            open_text(page, &text);
            submitted_text.replace(text);
        })
    };
    let onchange = page.callback(|page, event: Event| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            open_files(page, input.files().as_ref().map(collect_files).unwrap_or_default());
            // Reset the input, or choosing the same file again would fire no `change` event.
            input.set_value("");
        }
    });

    html! {
        <form class="case-form" {onsubmit}>
            <textarea ref={field} rows={props.rows.to_string()} aria-label={lang.text(phrase::PasteLabel)}
                placeholder={lang.text(phrase::CasePlaceholder)} spellcheck="false" autocapitalize="off" />
            <div class="case-row">
                <button type="submit" class="solid">{ lang.text(phrase::CaseDiagnose) }</button>
                <label class="button line">
                    { lang.text(phrase::PasteFile) }
                    <input type="file" multiple=true {onchange} />
                </label>
                <p class="dim">{ lang.text(phrase::CasePrivacy) }</p>
            </div>
        </form>
    }
}

/// Renders the case's files, and the form for adding more.
pub(super) fn render_section(page: &PageHandle, open_case: &OpenCase) -> Html {
    let evidence = &open_case.evidence;
    let files = &evidence.files;
    // Hide the files of an anonymized report, because their names can identify a cluster.
    let shows_files = evidence.is_from_user() && !page.case.is_anonymous;
    // An embedded element never stores its case.
    let warns_of_loss = open_case.is_unsaved && page.storage.is_standalone();
    let (title, hint) = if evidence.is_from_user() {
        (phrase::CaseEvidence, phrase::CaseEvidenceHint)
    } else {
        (phrase::CaseOwnEvidence, phrase::CaseOwnEvidenceHint)
    };

    html! {
        <div class="case-evidence">
            <h3>{ page.lang.text(title) }</h3>
            if shows_files {
                <ul>{ for files.iter().enumerate().map(|(index, file)| file_row(page, files, index, file)) }</ul>
            }
            <p class="dim">{ page.lang.text(hint) }</p>
            if warns_of_loss && !site::is_on_disk() {
                <p class="dim">{ page.lang.text(phrase::CaseUnsaved) }</p>
            } else if warns_of_loss && page.case.example().is_none() && !evidence.is_automatic() {
                <p class="dim">{ page.lang.text(phrase::CaseUnsavedOnDisk) }</p>
            }
            <EvidenceForm rows={3} />
        </div>
    }
}

fn file_row(page: &PageHandle, files: &[File], index: usize, file: &File) -> Html {
    let files = files.to_vec();
    let onclick = page.callback(move |page, _: MouseEvent| {
        let mut remaining_files = files.clone();
        remaining_files.remove(index);
        let change = if remaining_files.is_empty() {
            CaseChange::Close
        } else {
            Submission::new(SubmissionCause::FileRemoved, remaining_files).into()
        };
        page.dispatch(Change::Case(change));
    });

    let label = phrase::CaseRemoveFile.with("file", file.name()).text(page.lang);
    html! {
        <li class="case-row">
            <span>{ file.name() }</span>
            <button type="button" class="link" aria-label={label} {onclick}>
                { page.lang.text(phrase::CaseRemove) }
            </button>
        </li>
    }
}

/// Renders a note on whether the latest evidence was added to the case or started a new one.
pub(super) fn submission_note(page: &PageHandle, open_case: &OpenCase) -> Html {
    let lang = page.lang;
    let evidence = &open_case.evidence;
    let is_mergeable = evidence.starts_case() && page.case.example().is_none();
    let previous_files: &[File] = match &page.case.previous {
        Some(previous_case) if is_mergeable => &previous_case.files,
        _ => &[],
    };
    let can_merge = !previous_files.is_empty();
    let phrase = match evidence.cause {
        SubmissionCause::Example(_) => phrase::CaseIsExample,
        SubmissionCause::FilesAdded(_) => phrase::CaseAdded,
        _ if can_merge => phrase::CaseStarted,
        _ => return Html::default(),
    };

    let merged_files = [previous_files, &evidence.files].concat();
    let on_merge = page.callback(move |page, _: MouseEvent| {
        let submission = Submission::new(SubmissionCause::FilesAdded(0), merged_files.clone());
        page.dispatch(Change::Case(submission.into()));
    });

    html! {
        <>
            <b>{ lang.text(phrase) }</b>{ " " }
            if can_merge {
                <button type="button" class="link" onclick={on_merge}>{ lang.text(phrase::CaseMerge) }</button>{ " " }
            }
        </>
    }
}
