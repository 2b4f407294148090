//! A transparent `textarea` over the highlighted lines, and the list of suggestions.

use std::rc::Rc;

use monscope_view::editor::assist::{Completion, TextEdit};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::field::EditorField;
use super::layer::{CodeLine, LineProps, reveal_in_editor, reveal_line};
use crate::browser::keys::plain_key;
use crate::browser::{has_coarse_pointer, listen, use_element};
use crate::phrase;
use crate::state::PageHandle;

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
        if self.chosen_index.is_some() {
            return self.chosen_index;
        }
        let has_prefix = !self.completion.range.is_empty();
        has_prefix.then_some(0)
    }

    /// Chooses the next suggestion, wrapping around, or the first one if none is selected.
    fn choose_next(self) -> Self {
        let count = self.completion.words.len();
        let index = self.selected_index().map_or(0, |index| (index + 1) % count);
        Self { chosen_index: Some(index), ..self }
    }

    /// Chooses the previous suggestion, wrapping around, or the first one if none is selected.
    fn choose_previous(self) -> Self {
        let count = self.completion.words.len();
        let index = self.selected_index().map_or(0, |index| (index + count - 1) % count);
        Self { chosen_index: Some(index), ..self }
    }
}

#[derive(Clone, Copy, PartialEq)]
enum HistoryStep {
    Undo,
    Redo,
}

impl HistoryStep {
    /// Recognizes Ctrl+Z or Cmd+Z as undo, and the same with Shift, or Ctrl+Y, as redo.
    fn for_shortcut(event: &KeyboardEvent) -> Option<Self> {
        let has_command_key = event.ctrl_key() || event.meta_key();
        if !has_command_key || event.alt_key() {
            return None;
        }

        // Unlike `key`, the key code is a Latin letter on every keyboard layout.
        match char::from_u32(event.key_code())? {
            'Z' if event.shift_key() => Some(Self::Redo),
            'Z' => Some(Self::Undo),
            'Y' if event.ctrl_key() && !event.shift_key() => Some(Self::Redo),
            _ => None,
        }
    }
}

/// Recognizes Ctrl+Space.
fn is_completion_shortcut(event: &KeyboardEvent) -> bool {
    let has_other_modifier = event.shift_key() || event.alt_key() || event.meta_key();
    event.key() == " " && event.ctrl_key() && !has_other_modifier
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
        let completion = if should_show && self.can_suggest { self.completion_at_caret() } else { None };
        self.suggestions.set(completion.map(|completion| Suggestions { completion, chosen_index: None }));
    }

    fn completion_at_caret(&self) -> Option<Completion> {
        let text = self.field.text();
        let caret = self.field.caret_offset(&text);
        self.page.with_draft(|draft| Completion::at_caret(&text, caret, draft.run())).flatten()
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
            event.stop_propagation();
            return;
        }
        if let Some(step) = HistoryStep::for_shortcut(&event) {
            self.update_suggestions(false);
            self.field.undo_or_redo(&self.page, step == HistoryStep::Redo);
            event.prevent_default();
            return;
        }

        if is_completion_shortcut(&event) {
            self.update_suggestions(true);
            event.prevent_default();
            return;
        }

        self.on_suggestion_key(&event);
    }

    /// Navigates or closes the suggestion list. A key that the list does not use keeps its default action.
    fn on_suggestion_key(&self, event: &KeyboardEvent) {
        let key = plain_key(event).unwrap_or_default();
        let popup = if event.shift_key() { None } else { (*self.suggestions).clone() };
        let selected_index = popup.as_ref().and_then(Suggestions::selected_index);
        match (key.as_str(), popup, selected_index) {
            ("ArrowDown", Some(popup), _) => self.suggestions.set(Some(popup.choose_next())),
            ("ArrowUp", Some(popup), _) => self.suggestions.set(Some(popup.choose_previous())),
            ("Tab", _, Some(index)) => self.accept_suggestion(index),
            ("Enter", Some(Suggestions { chosen_index: Some(index), .. }), _) => self.accept_suggestion(index),
            ("Escape", Some(_), _) => self.update_suggestions(false),
            // The list stays open, and the input event updates it.
            ("Backspace", ..) => return,
            _ => {
                self.update_suggestions(false);
                return;
            }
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
            <ul role="listbox" id="suggestions" aria-label={self.page.lang.text(phrase::EditorSuggestions)}
                onmousedown={|event: MouseEvent| event.prevent_default()}>
                { for popup.completion.words.iter().enumerate().map(render_option) }
            </ul>
        }
    }
}

fn option_id(index: usize) -> String {
    format!("suggestion-{index}")
}

/// Copies `text` into the `textarea` when it changes, or when another draft is opened.
#[hook]
fn use_text_sync(controller: &Controller, text: &Rc<str>) {
    let shown_draft_id = use_mut_ref(|| None);
    let controller = controller.clone();
    use_effect_with((text.clone(), controller.page.draft_id()), move |(text, draft_id)| {
        let previous_draft_id = shown_draft_id.replace(Some(*draft_id));
        let is_same_draft = previous_draft_id == Some(*draft_id);
        controller.field.sync_text(text, is_same_draft);

        // A fix or a completion moves the caret without an input event.
        let text_area = controller.field.node.cast::<Element>();
        if text_area.is_some_and(|text_area| text_area.matches(":focus") == Ok(true)) {
            controller.report_caret();
        }
    });
}

#[hook]
fn use_before_input(page: &PageHandle, field: &Rc<EditorField>) {
    let on_before_input = {
        let page = page.clone();
        let field = field.clone();
        move |event: &Event| field.on_before_input(&page, event.unchecked_ref())
    };
    use_element(&field.node, page.clone(), |text_area: Element| listen(&text_area, &["beforeinput"], on_before_input));
}

/// Scrolls to the line that playback has reached, to the caret and to the suggestions.
#[hook]
fn use_auto_scroll(props: &TextBoxProps, popup: Option<Suggestions>) {
    let &TextBoxProps { ref page, ref field, ref text, current_line, .. } = props;

    // Follow playback only while the user is not editing.
    use_element(&field.node, current_line, move |text_area: Element| {
        if let Some(line) = current_line
            && text_area.matches(":focus") == Ok(false)
        {
            reveal_line(&text_area, line);
        }
    });

    // Keep the caret's line in view, because a new error message shrinks the text box.
    use_element(&field.node, (text.clone(), page.editor.pending_text().is_some()), {
        let text = text.clone();
        let field = field.clone();
        move |text_area: Element| {
            if text_area.matches(":focus") == Ok(true) {
                let caret_line = text[..field.caret_offset(&text)].matches('\n').count();
                reveal_line(&text_area, caret_line);
            }
        }
    });

    // Scroll to the suggestion list, the edited line and the selected suggestion, in that order. If they do not all
    // fit, the later ones stay visible.
    use_element(&field.node, popup, |text_area: Element| {
        for selector in ["[role=listbox]", ".completing", "[aria-selected=true]"] {
            reveal_in_editor(&text_area, selector);
        }
    });
}

#[component]
pub(super) fn TextBox(props: &TextBoxProps) -> Html {
    let TextBoxProps { page, field, text, lines, on_caret, .. } = props;
    let controller = Controller {
        page: page.clone(),
        field: field.clone(),
        suggestions: use_state_eq(|| None),
        on_caret: on_caret.clone(),
        can_suggest: lines.is_some(),
    };
    let popup = (*controller.suggestions).clone();
    use_text_sync(&controller, text);
    use_before_input(page, field);
    use_auto_scroll(props, popup.clone());

    let has_errors = page.with_draft(|draft| !draft.analysis().problems.is_empty()) == Some(true);
    let render_line = |(index, line): (usize, &LineProps)| {
        let suggestion_list = match &popup {
            Some(popup) if popup.completion.line == index => Some(controller.render_suggestions(popup)),
            _ => None,
        };
        html! { <CodeLine key={index} {suggestion_list} ..line.clone() /> }
    };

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
                <textarea ref={field.node.clone()} aria-label={page.lang.text(phrase::EditorTitle)}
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
