//! A transparent `textarea` over the highlighted lines, and the list of suggestions.

use std::rc::Rc;

use monscope_core::internal::{Completion, TextEdit};
use monscope_core::text::Phrase;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::field::EditorField;
use super::layer::{CodeLine, LineProps, reveal_line, scroll_into_view};
use crate::page::browser::{has_coarse_pointer, listen, use_element};
use crate::page::state::PageHandle;

const PLACEHOLDER: &str = "monitors 3\nat 10s kill a\nnote 10s \"…\"";

#[derive(PartialEq, Properties)]
pub(super) struct TextBoxProps {
    pub page: PageHandle,
    pub field: Rc<EditorField>,
    pub text: Rc<str>,
    /// The highlighted lines, or `None` if the text is too long to highlight.
    pub lines: Option<Vec<LineProps>>,
    /// The index of the line that playback reached most recently.
    pub current_line: Option<usize>,
    /// Called with the caret's byte offset when the caret moves.
    pub on_caret: Callback<usize>,
}

/// The state of the open autocomplete list.
#[derive(Clone, PartialEq)]
struct Suggestions {
    completion: Completion,
    /// The index of the suggestion chosen with the arrow keys, if any.
    chosen_index: Option<usize>,
}

impl Suggestions {
    /// Returns the index of the suggestion that Tab accepts. Returns `None` until the user types a prefix or chooses a
    /// suggestion, so that Tab still moves the focus.
    fn selected_index(&self) -> Option<usize> {
        self.chosen_index.or((!self.completion.range.is_empty()).then_some(0))
    }
}

/// The state shared by the text box's event handlers.
#[derive(Clone)]
struct Controller {
    page: PageHandle,
    field: Rc<EditorField>,
    suggestions: UseStateHandle<Option<Suggestions>>,
    on_caret: Callback<usize>,
    can_suggest: bool,
}

impl Controller {
    fn on<E>(&self, handler: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let controller = self.clone();
        Callback::from(move |event| handler(&controller, event))
    }

    fn on_input(&self, event: InputEvent) {
        self.field.on_input(&self.page, &event);
        self.report_caret();
        let is_typing = match event.input_type().as_str() {
            "insertText" => event.data().is_some_and(|data| data.len() == 1 && data != "\n"),
            // Treat IME composition as typing on touch screens, because Android keyboards use it for every word.
            "insertCompositionText" => has_coarse_pointer(),
            "deleteContentBackward" => self.suggestions.is_some(),
            _ => false,
        };
        self.update_suggestions(is_typing);
    }

    fn report_caret(&self) {
        self.on_caret.emit(self.field.caret_offset(&self.field.text()));
    }

    fn update_suggestions(&self, should_show: bool) {
        let completion = (should_show && self.can_suggest).then(|| self.field.text()).and_then(|text| {
            self.page.with_draft(|draft| Completion::at_caret(&text, self.field.caret_offset(&text), draft.run()))?
        });
        self.suggestions.set(completion.map(|completion| Suggestions { completion, chosen_index: None }));
    }

    fn accept_suggestion(&self, index: usize) {
        let Some(Suggestions { completion, .. }) = (*self.suggestions).clone() else { return };
        self.suggestions.set(None);
        if let Some(word) = completion.words.get(index) {
            self.field.apply_edit(&self.page, &TextEdit::new(completion.range, word.clone()));
        }
    }

    fn on_key_down(&self, event: KeyboardEvent) {
        // During IME composition, leave all keys to the input method.
        if event.is_composing() {
            return event.stop_propagation();
        }
        let has_no_modifier = !(event.shift_key() || event.ctrl_key() || event.alt_key() || event.meta_key());
        // Unlike `key`, the key code is a Latin letter on every keyboard layout.
        let shortcut =
            char::from_u32(event.key_code()).filter(|_| (event.ctrl_key() || event.meta_key()) && !event.alt_key());
        match (event.key().as_str(), (*self.suggestions).clone().filter(|_| has_no_modifier)) {
            _ if shortcut == Some('Z') || shortcut == Some('Y') && event.ctrl_key() => {
                self.update_suggestions(false);
                self.field.undo_or_redo(&self.page, event.shift_key() || shortcut == Some('Y'));
            }
            (" ", _) if event.ctrl_key() => self.update_suggestions(true),
            (key @ ("ArrowDown" | "ArrowUp"), Some(popup)) => {
                let count = popup.completion.words.len();
                let step = if key == "ArrowDown" { 1 } else { count - 1 };
                let chosen_index = Some(popup.selected_index().map_or(0, |index| (index + step) % count));
                self.suggestions.set(Some(Suggestions { chosen_index, ..popup }));
            }
            ("Tab", Some(popup)) if popup.selected_index().is_some() => {
                self.accept_suggestion(popup.selected_index().unwrap_or_default())
            }
            ("Enter", Some(Suggestions { chosen_index: Some(index), .. })) => self.accept_suggestion(index),
            ("Escape", Some(_)) => self.update_suggestions(false),
            ("Backspace", _) => return,
            _ => return self.update_suggestions(false),
        }
        event.prevent_default();
    }

    fn render_suggestions(&self, popup: &Suggestions) -> Html {
        let render_option = |(index, word): (usize, &String)| {
            html! {
                <li role="option" id={option_id(index)}
                    aria-selected={(popup.selected_index() == Some(index)).to_string()}
                    onclick={self.on(move |controller, _| controller.accept_suggestion(index))}>{ word }</li>
            }
        };
        html! {
            // Cancel `mousedown`, so that clicking a suggestion leaves the focus in the text box.
            <ul role="listbox" id="suggestions" aria-label={self.page.lang.say(Phrase::EditorSuggestions)}
                onmousedown={|event: MouseEvent| event.prevent_default()}>
                { for popup.completion.words.iter().enumerate().map(render_option) }
            </ul>
        }
    }
}

fn option_id(index: usize) -> String {
    format!("suggestion-{index}")
}

#[component]
pub(super) fn TextBox(props: &TextBoxProps) -> Html {
    let TextBoxProps { page, field, text, lines, current_line, on_caret } = props;
    let controller = Controller {
        page: page.clone(),
        field: field.clone(),
        suggestions: use_state_eq(|| None),
        on_caret: on_caret.clone(),
        can_suggest: lines.is_some(),
    };
    let popup = (*controller.suggestions).clone();
    let (shown_draft_id, controller_for_sync) = (use_mut_ref(|| None), controller.clone());
    use_effect_with((text.clone(), page.editor.draft_id()), move |(text, draft_id)| {
        controller_for_sync.field.sync_text(text, shown_draft_id.replace(Some(*draft_id)) == Some(*draft_id));
        // A fix or a completion moves the caret without an input event.
        let text_area = controller_for_sync.field.node.cast::<Element>();
        if text_area.is_some_and(|text_area| text_area.matches(":focus") == Ok(true)) {
            controller_for_sync.report_caret();
        }
    });
    let (input_page, input_field) = (page.clone(), field.clone());
    use_element(&field.node, page.clone(), move |text_area: Element| {
        listen(&text_area, &["beforeinput"], move |event| {
            input_field.on_before_input(&input_page, event.unchecked_ref())
        })
    });
    let current_line = *current_line;
    use_element(&field.node, current_line, move |text_area: Element| {
        current_line.filter(|_| text_area.matches(":focus") == Ok(false)).map(|line| reveal_line(&text_area, line))
    });
    let (latest_text, field_for_scroll) = (text.clone(), field.clone());
    // Keep the caret's line in view, because a new error message shrinks the text box.
    use_element(&field.node, (text.clone(), page.editor.pending_text().is_some()), move |text_area: Element| {
        let caret_line = latest_text[..field_for_scroll.caret_offset(&latest_text)].matches('\n').count();
        (text_area.matches(":focus") == Ok(true)).then(|| reveal_line(&text_area, caret_line))
    });
    use_element(&field.node, popup.clone(), |text_area: Element| {
        // Scroll to the suggestion list, the edited line and the selected suggestion, in that order. If they do not all
        // fit, the later ones stay visible.
        ["[role=listbox]", ".completing", "[aria-selected=true]"].map(|selector| scroll_into_view(&text_area, selector))
    });
    let render_line = |(index, line): (usize, &LineProps)| {
        let suggestion_list = popup
            .as_ref()
            .filter(|popup| popup.completion.line == index)
            .map(|popup| controller.render_suggestions(popup));
        html! { <CodeLine key={index} {suggestion_list} ..line.clone() /> }
    };
    let has_errors = page.with_draft(|draft| !draft.analysis().problems.is_empty()) == Some(true);
    let onblur = controller.on(|controller, _| {
        controller.update_suggestions(false);
        controller.page.finish_typing();
    });
    let onclick = controller.on(|controller, _| {
        controller.update_suggestions(false);
        controller.report_caret();
    });
    html! {
        <div class={classes!("code", lines.is_some().then_some("highlighted"))}>
            <div>
                <textarea ref={field.node.clone()} aria-label={page.lang.say(Phrase::EditorTitle)}
                    placeholder={PLACEHOLDER} spellcheck="false" autocapitalize="off" autocomplete="off"
                    autocorrect="off"
                    aria-describedby="editor-status editor-current" aria-invalid={has_errors.then_some("true")}
                    aria-autocomplete="list" aria-controls={popup.as_ref().map(|_| "suggestions")}
                    aria-activedescendant={popup.as_ref().and_then(Suggestions::selected_index).map(option_id)}
                    oninput={controller.on(Controller::on_input)} onkeydown={controller.on(Controller::on_key_down)}
                    onkeyup={controller.on(|controller, _| controller.report_caret())} {onclick} {onblur} />
                <div class="code-lines" translate="no">{ for lines.iter().flatten().enumerate().map(render_line) }</div>
            </div>
        </div>
    }
}
