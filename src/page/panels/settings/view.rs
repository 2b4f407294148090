//! Renders the settings form: groups of fields, followed by the buttons that restart the run.

use monscope_core::mon::Edition;
use monscope_core::scenario::settings::{Group, Kind, Setting, SettingError};
use monscope_core::sim::Session;
use monscope_core::text::{Lang, Phrase, decimal};
use monscope_view::session;
use monscope_view::wording::settings::{
    describe_setting_error, group_heading, setting_description, setting_label, setting_unit,
};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{FormController, KEEP_ACTIONS_FIELD, SettingsDraft};
use crate::browser::icon;
use crate::phrase;
use crate::state::Change;
use crate::widgets::{icon_button, select};

/// Returns the DOM id of a setting's field or, with a `suffix`, of its description or error.
fn id(setting: Setting, suffix: &str) -> String {
    ["set-", &decimal(setting.index() as u64), suffix].concat()
}

pub(super) struct SettingsForm<'a> {
    pub(super) lang: Lang,
    pub(super) draft: &'a SettingsDraft,
    pub(super) controller: &'a FormController,
}

impl SettingsForm<'_> {
    /// Renders the whole form. `user_action_count` is the number of actions that the user has applied in this run.
    pub(super) fn render(&self, user_action_count: usize) -> Html {
        let lang = self.lang;
        let oninput = self.controller.callback(|controller, event: InputEvent| {
            if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
                controller.update_draft(|draft| draft.read_field(&field));
            }
        });
        let onsubmit = self.controller.callback(|controller, event: SubmitEvent| {
            event.prevent_default();
            controller.submit(event.target_dyn_into());
        });
        let on_close = self.controller.page.on_click(Change::ShowSettings(false));

        html! {
            <form {oninput} {onsubmit} novalidate=true>
                <div class="head">
                    <h2 tabindex="-1">{ lang.text(phrase::SetTitle) }</h2>
                    { self.revert_button() }
                    { icon_button(icon::CROSS, lang.text(phrase::PageClose), on_close) }
                </div>
                <div class="sets">{ for groups_in_order().map(|group| self.render_group(group)) }</div>
                <div class="start">
                    if user_action_count > 0 { { self.keep_actions_checkbox(user_action_count) } }
                    <button class="solid">{ lang.text(phrase::SetStart) }</button>
                    { self.new_seed_button() }
                </div>
            </form>
        }
    }

    fn is_luminous(&self) -> bool {
        self.draft.settings.text(Setting::Edition) == Edition::Luminous.name()
    }

    fn text_button(&self, label: Phrase, onclick: Callback<MouseEvent>) -> Html {
        html! { <button type="button" class="quiet" {onclick}>{ self.lang.text(label) }</button> }
    }

    /// Renders a button that discards the edits or, if there are none, undoes the last change of settings.
    fn revert_button(&self) -> Html {
        if self.draft.settings != self.draft.applied_settings {
            let discard = |draft: &mut SettingsDraft| draft.settings = draft.applied_settings.clone();
            self.text_button(phrase::SetDrop, self.controller.change_callback(discard))
        } else if self.controller.page.last_change() == Some(session::Change::Settings) {
            self.text_button(phrase::SetBefore, self.controller.callback(|controller, _| controller.undo_settings()))
        } else {
            Html::default()
        }
    }

    fn new_seed_button(&self) -> Html {
        let mut reseeded_settings = self.draft.settings.clone();
        reseeded_settings.increment_seed();
        let title = phrase::SetAnother.with("seed", reseeded_settings.text(Setting::Seed)).text(self.lang);

        let onclick = self.controller.callback(|controller, event: MouseEvent| {
            controller.update_draft(|draft| draft.settings.increment_seed());
            controller.submit(event.target_dyn_into());
        });

        html! {
            <button type="button" class="line" title={title.clone()} aria-label={title} {onclick}>
                { icon::DICE.view() }{ self.lang.text(phrase::SetAnotherShort) }</button>
        }
    }

    fn keep_actions_checkbox(&self, user_action_count: usize) -> Html {
        let label = match user_action_count {
            1 => self.lang.owned(phrase::SetByHandOne),
            _ => phrase::SetByHand.with("n", user_action_count as u64).text(self.lang),
        };
        html! {
            <label class="check">
                <input type="checkbox" name={KEEP_ACTIONS_FIELD} checked={self.draft.keeps_actions} />
                { label }
            </label>
        }
    }

    /// Renders a collapsible group. The three main groups, and any with non-default values, start expanded.
    fn render_group(&self, group: Group) -> Html {
        let settings = group.settings();
        let is_main_group = matches!(group, Group::Cluster | Group::Network | Group::Elections);
        let is_open = is_main_group || settings.iter().any(|setting| self.has_custom_value(*setting));
        // The hint says that the group does not apply to the chosen release.
        let hint = if self.is_luminous() && group.is_modern() {
            self.lang.text(phrase::SetModern)
        } else if !self.is_luminous() && group == Group::Rules {
            self.lang.text(phrase::SetLuminousOnly)
        } else {
            ""
        };

        html! {
            <details open={is_open}>
                <summary>{ group_heading(group, self.lang) }<span>{ hint }</span></summary>
                { for settings.into_iter().map(|setting| self.setting_row(setting)) }
            </details>
        }
    }

    /// Whether the current run's value of `setting` differs from the default.
    fn has_custom_value(&self, setting: Setting) -> bool {
        setting.default_text().is_some_and(|default_value| default_value != self.draft.applied_settings.text(setting))
    }

    fn setting_row(&self, setting: Setting) -> Html {
        let lang = self.lang;
        // The minimum and maximum latency share a row.
        let paired_setting = match setting {
            Setting::MinLatency => Some(Setting::MaxLatency),
            Setting::MaxLatency => return Html::default(),
            Setting::Edition => return self.release_row(),
            _ => None,
        };
        let class = if setting == Setting::Seed {
            "set long"
        } else if setting.kind() == Kind::Names {
            "set wide"
        } else {
            "set"
        };

        html! {
            <div {class}>
                <div>
                    { self.render_label(setting) }
                    if setting.kind() != Kind::Flag { { self.render_field(setting) } }
                    if let Some(paired_setting) = paired_setting {
                        <label class="to" for={id(paired_setting, "")}>{ setting_label(paired_setting, lang) }</label>
                        { self.render_field(paired_setting) }
                    }
                </div>
                <div>
                    <p id={id(setting, "does")}>{ setting_description(setting, lang) }</p>
                    { self.default_hint(setting, paired_setting) }
                </div>
                { for row_settings(setting, paired_setting).map(|setting| self.error_message(setting)) }
            </div>
        }
    }

    /// Renders a setting's label. The label of a flag contains its checkbox.
    fn render_label(&self, setting: Setting) -> Html {
        let label = setting_label(setting, self.lang);
        if setting.kind() == Kind::Flag {
            html! { <label class="flag"><code>{ label }</code>{ self.render_field(setting) }</label> }
        } else if setting.option().is_some() {
            html! { <label for={id(setting, "")}><code>{ label }</code></label> }
        } else if matches!(setting.kind(), Kind::Choice(_)) {
            // The radio group refers to this element with `aria-labelledby`.
            html! { <span id={id(setting, "")}>{ label }</span> }
        } else {
            html! { <label for={id(setting, "")}>{ label }</label> }
        }
    }

    fn release_row(&self) -> Html {
        let label = setting_label(Setting::Edition, self.lang);
        let settings = &self.draft.settings;
        let names = settings.release_choices();
        let selected_index = names.iter().position(|name| *name == settings.release_name()).unwrap_or_default();

        let on_select = self.controller.callback(|controller, index: usize| {
            controller.update_draft(|draft| draft.settings.select_release(&draft.settings.release_choices()[index]));
        });

        html! {
            <div class="set">
                <div><span>{ label }</span>{ select("", label, names, selected_index, on_select) }</div>
                <div><p>{ setting_description(Setting::Edition, self.lang) }</p></div>
                if let Some(caveat) = settings.release_caveat() { <div><p>{ self.lang.text(caveat) }</p></div> }
                if settings.restores_rules() {
                    <div><p role="status">{ self.lang.text(phrase::SetRulesRestored) }</p></div>
                }
            </div>
        }
    }

    fn error_message(&self, setting: Setting) -> Html {
        let Some(error) = self.draft.settings.error(setting) else {
            return Html::default();
        };
        let message = describe_setting_error(&error, self.lang);
        html! {
            <p class="bad" id={id(setting, "wrong")}>{ message }{ self.fix_buttons(&error) }</p>
        }
    }

    fn render_field(&self, setting: Setting) -> Html {
        let text = self.draft.settings.text(setting).to_owned();
        let name = decimal(setting.index() as u64);
        let is_invalid = self.draft.settings.error(setting).is_some();
        let described_by = description_ids(setting, is_invalid);
        let field_id = id(setting, "");

        match setting.kind() {
            Kind::Choice(options) => {
                let radio_button = |option: &&'static str| {
                    html! {
                        <label><input type="radio" name={name.clone()} value={*option} checked={text == *option} />
                            { *option }</label>
                    }
                };
                html! {
                    <span class="choice" role="radiogroup" aria-labelledby={field_id} aria-describedby={described_by}>
                        { for options.iter().map(radio_button) }
                    </span>
                }
            }
            Kind::Flag => html! {
                <input type="checkbox" {name} aria-describedby={described_by} checked={text == "true"}
                    disabled={matches!(setting, Setting::Rule(_)) && !self.is_luminous()} />
            },
            kind => html! {
                <span class="value">
                    <input type="text" id={field_id} {name} value={text} aria-describedby={described_by}
                        aria-invalid={is_invalid.then_some("true")}
                        inputmode={(kind == Kind::Number).then_some("decimal")}
                        placeholder={setting.default_text()}
                        autocomplete="off" autocapitalize="off" spellcheck="false" />
                    <i>{ setting_unit(setting, self.lang) }</i>
                </span>
            },
        }
    }

    /// Renders a setting's default value, as a reset button if the draft differs from it. A setting without a default
    /// resets to the current run's value.
    fn default_hint(&self, setting: Setting, paired_setting: Option<Setting>) -> Html {
        let lang = self.lang;
        if matches!(setting, Setting::Rule(_)) {
            return Html::default();
        }

        // A number shows its default even while it has that value.
        let is_number_with_default = setting.kind() == Kind::Number && setting.default_text().is_some();
        let is_unchanged = row_settings(setting, paired_setting)
            .all(|setting| self.reset_value(setting) == self.draft.settings.text(setting));
        if is_unchanged && !is_number_with_default {
            return Html::default();
        }

        let values: Vec<String> =
            row_settings(setting, paired_setting).map(|setting| self.reset_value(setting)).collect();
        let label = if setting.default_text().is_some_and(|default_value| !default_value.is_empty()) {
            let value = [&values.join("–"), " ", setting_unit(setting, lang)].concat();
            phrase::SetUsual.with("value", value.trim()).text(lang)
        } else {
            lang.owned(phrase::SetBack)
        };
        if is_unchanged {
            return html! { <small>{ label }</small> };
        }

        let aria_label = [setting_label(setting, lang), ": ", &label].concat();
        let values: Vec<(Setting, String)> = row_settings(setting, paired_setting).zip(values).collect();
        let on_reset = self.controller.change_callback(move |draft| {
            for (setting, value) in &values {
                draft.settings.set(*setting, value);
            }
        });
        html! { <button type="button" class="quiet" aria-label={aria_label} onclick={on_reset}>{ label }</button> }
    }

    fn reset_value(&self, setting: Setting) -> String {
        setting.default_text().unwrap_or_else(|| self.draft.applied_settings.text(setting).to_owned())
    }

    /// Renders buttons that switch to a session model in which the rejected value is valid.
    fn fix_buttons(&self, error: &SettingError) -> Html {
        let session_button = |session: Session, phrase| {
            let apply = move |draft: &mut SettingsDraft| draft.settings.set(Setting::Session, session.name());
            self.text_button(phrase, self.controller.change_callback(apply))
        };
        let lossy_button = || session_button(Session::Lossy, phrase::SetUseLossy);

        match error {
            SettingError::LossUnsupported => {
                html! { <>{ session_button(Session::Messenger, phrase::SetUseMessenger) }{ lossy_button() }</> }
            }
            SettingError::DuplicatesUnsupported => lossy_button(),
            _ => Html::default(),
        }
    }
}

/// Returns the one or two settings of a row.
fn row_settings(setting: Setting, paired_setting: Option<Setting>) -> impl Iterator<Item = Setting> {
    [Some(setting), paired_setting].into_iter().flatten()
}

/// Returns a field's `aria-describedby`: the id of its error message, if any, and that of its row's description.
fn description_ids(setting: Setting, is_invalid: bool) -> String {
    // The maximum latency is in the row of the minimum.
    let row_setting = if setting == Setting::MaxLatency { Setting::MinLatency } else { setting };
    let description_id = id(row_setting, "does");
    if is_invalid { [&id(setting, "wrong"), " ", &description_id].concat() } else { description_id }
}

/// Lists the election rules directly after the election's timers.
fn groups_in_order() -> impl Iterator<Item = Group> {
    let groups = Group::ALL.into_iter().filter(|group| *group != Group::Rules);
    groups.flat_map(|group| {
        let rules = (group == Group::Elections).then_some(Group::Rules);
        std::iter::once(group).chain(rules)
    })
}
