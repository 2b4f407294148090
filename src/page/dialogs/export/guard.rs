//! Keeps a scenario with errors from being shared, embedded or exported.

use monscope_core::text::Lang;
use monscope_view::editor::Draft;
use monscope_view::share::ExportError;
use monscope_view::wording::caption::scenario_name;
use yew::prelude::*;

use super::file;
use crate::dialogs::share;
use crate::phrase;
use crate::state::{Change, PageHandle, View, use_page};
use crate::widgets::{Modal, with_code};

/// The editor lists the others.
pub(super) const MAX_LISTED_ERRORS: usize = 10;

#[derive(PartialEq, Properties)]
pub(crate) struct GuardProps {
    pub children: Html,
}

/// Renders its children, or else a dialog with the scenario's errors.
#[component]
pub(crate) fn ExportGuard(props: &GuardProps) -> Html {
    let page = &use_page();
    let is_typing = use_finished_typing(page);
    let errors = use_memo(is_typing, |is_typing| if *is_typing { Vec::new() } else { find_errors(page) });
    if is_typing {
        return Html::default();
    }
    if errors.is_empty() {
        return props.children.clone();
    }

    let lang = page.lang;
    let items = errors.iter().take(MAX_LISTED_ERRORS).map(|error| render_error(error, lang));
    let on_save = page.callback(|page, _| save_text(page));
    let on_edit = page.callback(|page, _| {
        page.dispatch(Change::CloseDialog);
        page.edit_run();
    });

    html! {
        <Modal title={lang.text(phrase::EditorExportRefused)} is_sticky=false>
            <div class="paste">
                <p>{ lang.text(phrase::EditorExportAdvice) }</p>
                <ul class="export-errors" aria-label={lang.text(phrase::EditorProblems)}>{ for items }</ul>
                <div class="row">
                    <span class="grow"></span>
                    if page.is_editing() {
                        <button type="button" class="line" onclick={on_save}>
                            { lang.text(phrase::EditorSaveText) }</button>
                    }
                    if page.parts.has_all() {
                        <button type="button" class="solid" onclick={on_edit}>{ lang.text(phrase::EditorEdit) }</button>
                    }
                </div>
            </div>
        </Modal>
    }
}

/// Applies the editor's latest keystrokes, which a long draft defers. Returns whether they are still pending.
#[hook]
fn use_finished_typing(page: &PageHandle) -> bool {
    let is_typing = page.editor.pending_text().is_some();
    let rerender_handle = use_force_update();
    let page = page.clone();
    use_effect_with(is_typing, move |is_typing| {
        if *is_typing {
            page.finish_typing();
            rerender_handle.force_update();
        }
    });
    is_typing
}

fn find_errors(page: &PageHandle) -> Vec<ExportError> {
    if page.view != View::Run {
        return Vec::new();
    }
    let source = page.editor.source();
    share::with_sender(page, |sender| sender.export_errors(source.as_deref()))
}

fn render_error(error: &ExportError, lang: Lang) -> Html {
    html! {
        <li>
            if let Some(line) = error.line {
                <strong>{ phrase::EditorLine.with("line", u64::from(line)).text(lang) }</strong>{ " " }
            }
            { with_code(&error.message.text(lang)) }
        </li>
    }
}

/// Downloads the whole draft, so that its author can keep unfinished work.
fn save_text(page: &PageHandle) {
    let to_file = |draft: &Draft| (scenario_name(draft.run(), page.lang), draft.text_without_secrets());
    let Some((file_stem, text)) = page.with_draft(to_file) else { return };

    page.dispatch(Change::CloseDialog);
    if !file::save_text(text, "text/plain", &format!("{file_stem}.txt")) {
        page.notify(true, page.lang.plain(phrase::ExportFailed));
    }
}
