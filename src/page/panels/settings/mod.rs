//! The settings sheet, which restarts the run with new settings.

mod view;

use std::cell::RefCell;
use std::rc::Rc;

use monscope_core::experiment::opening::opening_time;
use monscope_core::mon::MonId;
use monscope_core::scenario::settings::{DroppedParts, Setting, Settings};
use monscope_core::text::Line;
use monscope_view::wording::action_text::{ActionForm, describe_action};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::browser::host::focus;
use crate::browser::keys::{block_shortcut, plain_key};
use crate::phrase;
use crate::state::{Change, Notice, PageHandle, use_page, use_run};
use crate::widgets::use_popup_focus;
use view::SettingsForm;

/// The maximum number of dropped script actions that a notice lists.
const MAX_LISTED_ACTIONS: usize = 3;

/// The name of the checkbox that replays the user's actions in the new run.
const KEEP_ACTIONS_FIELD: &str = "deeds";

/// Edited settings that have not been applied yet. They are kept while the sheet is closed.
struct SettingsDraft {
    /// The run's load count when the draft was created.
    load_count: u32,
    applied_settings: Settings,
    settings: Settings,
    /// Whether to replay the user's actions in the new run.
    keeps_actions: bool,
}

impl SettingsDraft {
    fn new(page: &PageHandle) -> Self {
        let applied_settings = page.run.with_player(|player| Settings::of(player.scenario()));
        Self {
            load_count: page.run.revision().loads,
            settings: applied_settings.clone(),
            applied_settings,
            keeps_actions: false,
        }
    }

    /// Copies an input's value into the draft. A setting's input is named by the setting's index.
    fn read_field(&mut self, field: &HtmlInputElement) {
        if field.name() == KEEP_ACTIONS_FIELD {
            self.keeps_actions = field.checked();
        } else if let Some(setting) = field.name().parse().ok().and_then(Setting::at) {
            let text = match field.type_().as_str() {
                "checkbox" => field.checked().to_string(),
                _ => field.value(),
            };
            self.settings.set(setting, &text);
        }
    }
}

#[component]
pub(crate) fn SettingsView() -> Html {
    let page = &use_page();
    let (load_count, user_action_count) =
        use_run(&page.run, |run| (run.revision().loads, run.with_player(|player| player.user_action_count())));
    let draft = use_mut_ref(|| SettingsDraft::new(page));
    let rerender = use_force_update();

    if draft.borrow().load_count != load_count {
        *draft.borrow_mut() = SettingsDraft::new(page);
    }
    if !page.shows_settings {
        return Html::default();
    }

    let controller = FormController { page: page.clone(), draft: draft.clone(), rerender };
    let form = SettingsForm { lang: page.lang, draft: &draft.borrow(), controller: &controller };
    // The editor keeps every action, as a line of its text.
    let optional_action_count = if page.is_editing() { 0 } else { user_action_count };
    html! { <SettingsSheet>{ form.render(optional_action_count) }</SettingsSheet> }
}

#[derive(PartialEq, Properties)]
struct SettingsSheetProps {
    children: Html,
}

/// The container of the form. It holds the focus while open, and keeps keys from triggering the page's shortcuts.
#[component]
fn SettingsSheet(props: &SettingsSheetProps) -> Html {
    let page = &use_page();
    let node = use_node_ref();
    use_popup_focus(&node, (), "h2");

    let onkeydown = page.callback(|page, event: KeyboardEvent| {
        let key = plain_key(&event);
        // Space still pauses the run beside the sheet.
        if key.as_deref() != Some(" ") {
            block_shortcut(&event);
        }
        if key.as_deref() == Some("Escape") {
            page.dispatch(Change::ShowSettings(false));
        }
    });

    html! {
        <section class="settings" aria-label={page.lang.text(phrase::SetTitle)} ref={node} {onkeydown}>
            { props.children.clone() }
        </section>
    }
}

#[derive(Clone)]
struct FormController {
    page: PageHandle,
    draft: Rc<RefCell<SettingsDraft>>,
    rerender: UseForceUpdateHandle,
}

impl FormController {
    fn callback<E>(&self, handler: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let controller = self.clone();
        Callback::from(move |event| handler(&controller, event))
    }

    fn update_draft(&self, change: impl FnOnce(&mut SettingsDraft)) {
        change(&mut self.draft.borrow_mut());
        self.rerender.force_update();
    }

    fn change_callback(&self, change: impl Fn(&mut SettingsDraft) + 'static) -> Callback<MouseEvent> {
        self.callback(move |controller, _| controller.update_draft(&change))
    }

    /// Restarts the run with the draft's settings, or focuses the first invalid field. `target` is the event's target.
    fn submit(&self, target: Option<Element>) {
        let sheet = target.and_then(|target| target.closest(".settings").ok()?);
        let is_applied = {
            let draft = self.draft.borrow();
            apply_settings(&self.page, &draft.settings, draft.keeps_actions)
        };

        if is_applied {
            self.after_restart();
        } else if let Some(sheet) = sheet {
            focus_invalid_field(&sheet);
        }
    }

    fn undo_settings(&self) {
        self.page.undo();
        self.after_restart();
    }

    /// Resets the draft after a restart, and closes the sheet, which covers the panels that explain the new run.
    fn after_restart(&self) {
        let keeps_actions = self.draft.borrow().keeps_actions;
        let new_draft = SettingsDraft::new(&self.page);
        *self.draft.borrow_mut() = SettingsDraft { keeps_actions, ..new_draft };
        self.page.dispatch(Change::ShowSettings(false));
    }
}

/// Focuses the first invalid field, and expands its group if necessary.
fn focus_invalid_field(sheet: &Element) {
    let Ok(Some(field)) = sheet.query_selector("[aria-invalid=true]") else { return };

    if let Ok(Some(closed_group)) = field.closest("details:not([open])") {
        let _ = closed_group.set_attribute("open", "");
    }
    focus(Some(field));
}

/// Restarts the run with these settings, and reports what had to be left out. Returns false if they are invalid.
fn apply_settings(page: &PageHandle, settings: &Settings, keeps_actions: bool) -> bool {
    let result = page.run.with_player(|player| player.rerun_with(settings, keeps_actions));
    let Some((scenario, dropped_parts)) = result else {
        return false;
    };

    let mut lines = describe_dropped(page, &dropped_parts);
    if settings.restores_rules() {
        lines.push(page.lang.plain(phrase::SetRulesRestored));
    }
    // Skip the notice while editing: the editor drops no lines, and marks the invalid ones itself.
    let shows_notice = !lines.is_empty() && !page.is_editing();

    let at = opening_time(&scenario);
    page.change_settings(scenario, at);
    if shows_notice {
        page.dispatch(Change::Notice(Some(Notice { is_error: false, lines })));
    }
    true
}

/// Describes the parts of the scenario that were dropped because of the new settings.
fn describe_dropped(page: &PageHandle, dropped_parts: &DroppedParts) -> Vec<Line> {
    let lang = page.lang;
    let mut lines = Vec::new();
    if !dropped_parts.script.is_empty() {
        let scene = page.run.scene();
        let monitor_name = |mon: &MonId| scene.mon(*mon).map_or("?", |mon| mon.name.as_str());
        let listed_actions = dropped_parts.script.iter().take(MAX_LISTED_ACTIONS);
        let mut actions: Vec<String> = listed_actions
            .map(|step| describe_action(&step.action, &monitor_name, ActionForm::Command, lang))
            .collect();

        let hidden_count = dropped_parts.script.len() - actions.len();
        if hidden_count > 0 {
            actions.push(phrase::SetLeftMore.with("n", hidden_count as u64).text(lang));
        }
        let actions = lang.list(&actions);
        lines.push(phrase::SetLeftScript.with("deeds", &actions).line(lang));
    }

    let other_parts = [
        (dropped_parts.rules, phrase::SetLeftRules),
        (dropped_parts.tiebreaker, phrase::SetLeftTiebreaker),
        (dropped_parts.story, phrase::SetLeftStory),
    ];
    for (is_dropped, phrase) in other_parts {
        if is_dropped {
            lines.push(lang.plain(phrase));
        }
    }
    lines
}
