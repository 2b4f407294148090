//! The Scenario panel, a text editor for scenarios. Its logic is in `state/editor` and the core's `editor` module.

mod checks;
mod field;
mod help;
mod layer;
mod messages;
mod text_box;

use std::rc::Rc;

use gloo_events::EventListener;
use monscope_core::internal::time_at_caret;
use monscope_core::mon::Time;
use monscope_core::scenario::Scenario;
use monscope_core::view::wording::{Phrase, thousandths};
use web_sys::{HtmlSelectElement, window};
use yew::prelude::*;

use crate::page::browser::site;
use crate::page::state::{Change, Dialog, PageHandle, UpdateRate, use_page, use_run, use_run_at};
use crate::page::widgets::with_stage_in_view;
use field::EditorField;
use text_box::TextBox;

/// Keeps the draft in sync with the run, even while its panel is closed. Must be called before the history hook, which
/// saves the run.
#[hook]
pub fn use_editor(page: &PageHandle) {
    let (page_for_sync, page_for_unload, page_for_storage) = (page.clone(), page.clone(), page.clone());
    use_effect(move || page_for_sync.sync_editor());
    use_effect_with((), move |()| {
        let on_storage = move |_: &Event| {
            if page_for_storage.editor.refresh_drafts() {
                page_for_storage.run.first().refresh();
            }
        };
        let listeners = window().map(|window| {
            [
                EventListener::new(&window, "pagehide", move |_| page_for_unload.finish_typing()),
                EventListener::new(&window, "storage", on_storage),
            ]
        });
        move || drop(listeners)
    });
}

#[component]
pub fn EditorPanel() -> Html {
    let inspected_page = use_page();
    let page = &PageHandle::new(&inspected_page.run.first(), &inspected_page.ui);
    use_run(&page.run, |run| run.revision().commands);
    let watched_page = page.clone();
    let current_line = use_run_at(UpdateRate::ClusterRedraw, &page.run, move |run| {
        watched_page.with_draft(|draft| run.with_player(|player| draft.analysis().current_line(player))).flatten()
    });
    let checks = checks::use_checks(page);
    let field = use_memo((), |()| EditorField::default());
    let (caret, shows_help) = (use_state(|| None), use_state(|| false));
    let Some(parsed_text) = page.with_draft(|draft| Rc::<str>::from(draft.text())) else { return Html::default() };
    let text = page.editor.pending_text().unwrap_or(parsed_text);
    let lines = page.with_draft(|draft| layer::build_lines(&text, draft, current_line, &checks, page.lang)).flatten();
    let caret_time = caret.and_then(|caret| time_at_caret(&text, caret));
    let on_caret = Callback::from(move |offset| caret.set(Some(offset)));
    let is_help_open = *shows_help;
    html! {
        <div class="editor">
            <div class="editor-bar">
                { draft_picker(page, field.clone()) }
                <button type="button" class="unfold" aria-expanded={is_help_open.to_string()}
                    onclick={move |_| shows_help.set(!is_help_open)}>{ page.lang.say(Phrase::EditorSyntax) }</button>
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
    let seconds_text = thousandths(at.0);
    let label =
        Phrase::EditorGoTo.with("time", seconds_text.trim_end_matches('0').trim_end_matches('.')).text(page.lang);
    html! {
        <button type="button" class="end" onclick={page.callback(move |page, _| page.run.go_to(at))}>{ label }</button>
    }
}

/// Renders the controls that open a new or saved draft.
fn draft_picker(page: &PageHandle, field: Rc<EditorField>) -> Html {
    let lang = page.lang;
    let options = page.editor.map_other_drafts(|draft, is_refused| {
        let phrase = if is_refused { Phrase::EditorDraftNotStored } else { Phrase::EditorDraftName };
        let name = phrase.with("title", lang.told(&draft.content.title));
        let name = name.with("count", draft.content.text.lines().count() as u64).text(lang);
        html! { <option value={draft.id.to_string()}>{ name }</option> }
    });
    let onchange = page.callback(move |page, event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        let chosen_draft =
            select.value().parse().ok().and_then(|id: u64| page.editor.find_draft(|draft| draft.id == id));
        select.set_selected_index(0);
        chosen_draft.iter().for_each(|draft| page.open_draft(Some(draft)));
    });
    let on_new = page.callback(move |page, _| {
        page.open_draft(None);
        // With the focus on the button, pasted text would open as a new run instead.
        field.select(&(0..0));
    });
    html! {
        <>
            <button type="button" onclick={on_new}>{ lang.say(Phrase::EditorNew) }</button>
            if !options.is_empty() {
                <select aria-label={lang.say(Phrase::EditorDrafts)} {onchange}>
                    <option selected=true>{ lang.say(Phrase::EditorDrafts) }</option>
                    <>{ for options }</>
                </select>
            }
        </>
    }
}

fn action_buttons(page: &PageHandle, field: &Rc<EditorField>) -> Html {
    let can_run = page.with_draft(|draft| draft.analysis().scenario.is_some()) == Some(true);
    let (field, field_for_focus) = (field.clone(), field.clone());
    let on_add_note = page.callback(move |page, _| {
        page.run.set_playing(false);
        let note_time = page.seek_to_rounded_time();
        let edit = page.with_draft(|draft| draft.add_note(note_time, page.lang.say(Phrase::EditorNoteText)));
        edit.iter().for_each(|edit| field.apply_edit(page, edit));
    });
    let can_delete = page.editor.has_draft() && page.with_draft(|draft| !draft.text().is_empty()) == Some(true);
    let on_delete = page.callback(move |page, _| {
        let question = page.lang.say(Phrase::EditorDeleteQuestion);
        if window().is_some_and(|window| window.confirm_with_message(question) == Ok(true)) {
            page.delete_draft();
            // The button is about to be disabled, so it cannot keep the focus.
            field_for_focus.select(&(0..0));
        }
    });
    let render_button = |class: &'static str, label: Phrase, onclick: Callback<MouseEvent>| {
        html! { <button type="button" {class} disabled={!can_run} {onclick}>{ page.lang.say(label) }</button> }
    };
    let has_text = |scenario: &Scenario| !scenario.notes.is_empty() || !scenario.asks.is_empty();
    let offers_web_page = site::IS_PACKED
        && site::app_url().is_some()
        && page.with_draft(|draft| draft.analysis().scenario.iter().any(has_text)) == Some(true);
    html! {
        <div class="editor-bar">
            { render_button("line", Phrase::EditorAddNote, on_add_note) }
            if page.draft_has_steps() {
                { render_button("line", Phrase::EditorTry, page.callback(|page, _| page.preview_draft())) }
            }
            <button type="button" disabled={!can_delete} onclick={on_delete}>
                { page.lang.say(Phrase::EditorDelete) }</button>
            if site::can_embed() {
                { render_button(if offers_web_page { "" } else { "solid end" }, Phrase::EditorCopyEmbed,
                    page.on_click(Change::Dialog(Dialog::CopyEmbed))) }
            }
            if offers_web_page {
                { render_button("solid end", Phrase::ExportWebPage,
                    with_stage_in_view(page.on_click(Change::Dialog(Dialog::SaveWebPage)))) }
            }
        </div>
    }
}
