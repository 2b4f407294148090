//! The Scenario panel, a text editor for scenarios. Its logic is in `state/editor` and `monscope_view::editor`.

mod checks;
mod field;
mod help;
mod layer;
mod messages;
mod text_box;

use std::rc::Rc;

use gloo_events::EventListener;
use monscope_core::mon::Time;
use monscope_core::scenario::Scenario;
use monscope_core::text::{Phrase, thousandths};
use monscope_view::editor::assist::time_at_caret;
use web_sys::{HtmlSelectElement, window};
use yew::prelude::*;

use crate::browser::{confirm, site};
use crate::phrase;
use crate::state::{Change, Dialog, PageHandle, UpdateRate, use_page, use_run, use_run_at};
use crate::widgets::with_stage_in_view;
use field::EditorField;
use text_box::TextBox;

/// Keeps the draft in sync with the run, even while its panel is closed. Must be called before the history hook, which
/// saves the run.
#[hook]
pub fn use_editor(page: &PageHandle) {
    use_effect({
        let page = page.clone();
        move || page.sync_editor()
    });
    use_effect_with((), {
        let page = page.clone();
        move |()| {
            let listeners = listen_to_window(page);
            move || drop(listeners)
        }
    });
}

/// Finishes the pending edit when the page is left, and reloads the saved drafts when another tab changes them.
fn listen_to_window(page: PageHandle) -> Option<[EventListener; 2]> {
    let window = window()?;
    let on_page_hide = {
        let page = page.clone();
        move |_: &Event| page.finish_typing()
    };
    let on_storage = move |_: &Event| {
        if page.editor.refresh_drafts() {
            page.run.first().refresh();
        }
    };
    Some([EventListener::new(&window, "pagehide", on_page_hide), EventListener::new(&window, "storage", on_storage)])
}

#[component]
pub(crate) fn EditorPanel() -> Html {
    let inspected_page = use_page();
    let page = &PageHandle::new(&inspected_page.run.first(), &inspected_page.ui);
    use_run(&page.run, |run| run.revision().commands);
    let watched_page = page.clone();
    let current_line = use_run_at(UpdateRate::ClusterRedraw, &page.run, move |run| {
        watched_page.with_draft(|draft| run.with_player(|player| draft.analysis().current_line(player))).flatten()
    });
    let checks = checks::use_checks(page);
    let field = use_memo((), |()| EditorField::default());
    let caret = use_state(|| None);
    let shows_help = use_state(|| false);

    let Some(parsed_text) = page.with_draft(|draft| Rc::<str>::from(draft.text())) else { return Html::default() };
    let text = page.editor.pending_text().unwrap_or(parsed_text);
    let lines = page.with_draft(|draft| layer::build_lines(&text, draft, current_line, &checks, page.lang)).flatten();
    let caret_time = caret.and_then(|caret| time_at_caret(&text, caret));
    let is_help_open = *shows_help;

    let on_caret = Callback::from(move |offset| caret.set(Some(offset)));
    let on_toggle_help = move |_| shows_help.set(!is_help_open);

    html! {
        <div class="editor">
            <div class="editor-bar">
                { draft_picker(page, field.clone()) }
                <button type="button" class="unfold" aria-expanded={is_help_open.to_string()}
                    onclick={on_toggle_help}>{ page.lang.text(phrase::EditorSyntax) }</button>
                <>{ caret_time.map(|at| go_to_button(page, at)) }</>
            </div>
            if is_help_open {
                <help::SyntaxHelp lang={page.lang} />
            }
            <TextBox page={page.clone()} field={field.clone()} {text} {lines} {current_line} {on_caret} />
            { messages::view(page, &field, &checks, current_line) }
            { action_buttons(page, &field) }
        </div>
    }
}

fn go_to_button(page: &PageHandle, at: Time) -> Html {
    let seconds_text = thousandths(at.as_micros());
    let short_seconds = seconds_text.trim_end_matches('0').trim_end_matches('.');
    let label = phrase::EditorGoTo.with("time", short_seconds).text(page.lang);
    html! {
        <button type="button" class="end" onclick={page.callback(move |page, _| page.run.go_to(at))}>{ label }</button>
    }
}

/// Renders the controls that open a new or saved draft.
fn draft_picker(page: &PageHandle, field: Rc<EditorField>) -> Html {
    let lang = page.lang;
    let options = page.editor.map_other_drafts(|draft, is_in_memory| {
        let is_refused = is_in_memory && page.storage.is_standalone();
        let phrase = if is_refused { phrase::EditorDraftNotStored } else { phrase::EditorDraftName };
        let name = phrase.with("title", lang.translate_built_in(&draft.content.title));
        let name = name.with("count", draft.content.text.lines().count() as u64).text(lang);
        html! { <option value={draft.id.to_string()}>{ name }</option> }
    });

    let onchange = page.callback(move |page, event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        let chosen_id: Option<u64> = select.value().parse().ok();
        let chosen_draft = chosen_id.and_then(|id| page.editor.find_draft(|draft| draft.id == id));
        // The first option is the menu's title.
        select.set_selected_index(0);
        if let Some(draft) = &chosen_draft {
            page.open_draft(Some(draft));
        }
    });
    let on_new = page.callback(move |page, _| {
        page.open_draft(None);
        // With the focus on the button, pasted text would open as a new run instead.
        field.select(&(0..0));
    });

    html! {
        <>
            <button type="button" onclick={on_new}>{ lang.text(phrase::EditorNew) }</button>
            if !options.is_empty() {
                <select aria-label={lang.text(phrase::EditorDrafts)} {onchange}>
                    <option selected=true>{ lang.text(phrase::EditorDrafts) }</option>
                    <>{ for options }</>
                </select>
            }
        </>
    }
}

fn add_note(page: &PageHandle, field: &EditorField) {
    page.run.set_playing(false);
    let note_time = page.seek_to_rounded_time();
    let edit = page.with_draft(|draft| draft.add_note(note_time, page.lang.text(phrase::EditorNoteText)));
    if let Some(edit) = edit {
        field.apply_edit(page, &edit);
    }
}

fn delete_if_confirmed(page: &PageHandle, field: &EditorField) {
    if confirm(page.lang.text(phrase::EditorDeleteQuestion)) {
        page.delete_draft();
        // The button is about to be disabled, so it cannot keep the focus.
        field.select(&(0..0));
    }
}

/// Whether to offer saving the draft as a web page, which requires notes or questions.
fn offers_web_page(page: &PageHandle) -> bool {
    site::IS_PACKED
        && site::app_url().is_some()
        && page.with_draft(|draft| draft.analysis().scenario.as_ref().is_some_and(Scenario::has_story)) == Some(true)
}

fn action_buttons(page: &PageHandle, field: &Rc<EditorField>) -> Html {
    let can_run = page.with_draft(|draft| draft.analysis().scenario.is_some()) == Some(true);
    let can_delete = page.editor.has_draft() && page.with_draft(|draft| !draft.text().is_empty()) == Some(true);
    let offers_web_page = offers_web_page(page);

    let on_add_note = {
        let field = field.clone();
        page.callback(move |page, _| add_note(page, &field))
    };
    let on_delete = {
        let field = field.clone();
        page.callback(move |page, _| delete_if_confirmed(page, &field))
    };
    let render_button = |class: &'static str, label: Phrase, onclick: Callback<MouseEvent>| {
        html! { <button type="button" {class} disabled={!can_run} {onclick}>{ page.lang.text(label) }</button> }
    };

    html! {
        <div class="editor-bar">
            { render_button("line", phrase::EditorAddNote, on_add_note) }
            if page.draft_has_steps() {
                { render_button("line", phrase::EditorTry, page.callback(|page, _| page.preview_draft())) }
            }
            <button type="button" disabled={!can_delete} onclick={on_delete}>
                { page.lang.text(phrase::EditorDelete) }</button>
            if site::can_embed() {
                { render_button(if offers_web_page { "" } else { "solid end" }, phrase::EditorCopyEmbed,
                    page.on_click(Change::Dialog(Dialog::CopyEmbed))) }
            }
            if offers_web_page {
                { render_button("solid end", phrase::ExportWebPage,
                    with_stage_in_view(page.on_click(Change::Dialog(Dialog::SaveWebPage)))) }
            }
        </div>
    }
}
