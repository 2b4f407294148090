//! Renders the settings form: groups of fields, followed by the buttons that restart the run.

use monscope_core::mon::Edition;
use monscope_core::scenario::Session;
use monscope_core::scenario::settings::{Group, Kind, Setting, Settings, Wrong};
use monscope_core::view::wording::template::decimal;
use monscope_core::view::wording::{Lang, Phrase};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{Draft, Hands};
use crate::page::browser::icon;
use crate::page::state::Change;
use crate::page::widgets::icon_button;

/// Returns the DOM id of a setting's field or, with a `suffix`, of its description or error.
fn id(setting: Setting, what: &str) -> String {
    ["set-", &decimal(setting.place() as u64), what].concat()
}

pub(super) struct SettingsForm<'a> {
    pub(super) lang: Lang,
    pub(super) draft: &'a Draft,
    pub(super) hands: &'a Hands,
}

impl SettingsForm<'_> {
    /// Renders the whole form. `user_actions` is the number of actions that the user has applied in this run.
    pub(super) fn panel(&self, by_hand: usize) -> Html {
        let lang = self.lang;
        let oninput = self.hands.on(|hands, event: InputEvent| {
            if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
                hands.change(|draft| draft.take(&field));
            }
        });
        let onsubmit = self.hands.on(|hands, event: SubmitEvent| {
            event.prevent_default();
            hands.start(event.target_dyn_into());
        });
        let close = self.hands.page.press(Change::Settings(false));
        html! {
            <form {oninput} {onsubmit} novalidate=true>
                <div class="head">
                    <h2 tabindex="-1">{ lang.say(Phrase::SetTitle) }</h2>
                    { self.way_back() }
                    { icon_button(icon::CROSS, lang.say(Phrase::PageClose), close) }
                </div>
                <div class="sets">{ for Group::ALL.iter().map(|group| self.group(*group)) }</div>
                <div class="start">
                    if by_hand > 0 { { self.deeds(by_hand) } }
                    <button class="solid">{ lang.say(Phrase::SetStart) }</button>
                    { self.another() }
                </div>
            </form>
        }
    }

    fn quiet(&self, words: Phrase, onclick: Callback<MouseEvent>) -> Html {
        html! { <button type="button" class="quiet" {onclick}>{ self.lang.say(words) }</button> }
    }

    /// Renders a button that discards the edits or, if there are none, restores the previous run.
    fn way_back(&self) -> Html {
        if self.draft.settings != self.draft.present {
            let drop = |draft: &mut Draft| draft.settings = draft.present.clone();
            self.quiet(Phrase::SetDrop, self.hands.changes(drop))
        } else if self.draft.before.is_some() {
            let back = |hands: &Hands, event: MouseEvent| hands.go_back(event.target_dyn_into());
            self.quiet(Phrase::SetBefore, self.hands.on(back))
        } else {
            Html::default()
        }
    }

    fn another(&self) -> Html {
        let mut next = self.draft.settings.clone();
        next.another_seed();
        let title = Phrase::SetAnother.with("seed", next.text(Setting::Seed)).text(self.lang);
        let onclick = self.hands.on(|hands, event: MouseEvent| {
            hands.change(|draft| draft.settings.another_seed());
            hands.start(event.target_dyn_into());
        });
        html! {
            <button type="button" class="line" title={title.clone()} aria-label={title} {onclick}>
                { icon::DIE.node() }{ self.lang.say(Phrase::SetAnotherShort) }</button>
        }
    }

    fn deeds(&self, by_hand: usize) -> Html {
        let words = match by_hand {
            1 => self.lang.owned(Phrase::SetByHandOne),
            _ => Phrase::SetByHand.with("n", by_hand as u64).text(self.lang),
        };
        html! {
            <label class="check"><input type="checkbox" name="deeds" checked={self.draft.with_deeds} />{ words }</label>
        }
    }

    /// Renders a collapsible group. The three main groups, and any with non-default values, start expanded.
    fn group(&self, group: Group) -> Html {
        let settings = group.settings();
        let changed = |settings: &Settings| {
            let changed = |one: &&Setting| {
                let usual = one.usual();
                usual.is_some_and(|usual| usual != settings.text(**one))
            };
            group.settings().iter().filter(changed).count()
        };
        let open =
            matches!(group, Group::Cluster | Group::Network | Group::Elections) || changed(&self.draft.present) > 0;
        let luminous = self.draft.settings.text(Setting::Edition) == Edition::Luminous.name();
        let hint = if group.is_modern() && luminous { self.lang.say(Phrase::SetModern) } else { "" };
        html! {
            <details {open}>
                <summary>{ self.lang.settings_group(group) }<span>{ hint }</span></summary>
                { for settings.into_iter().map(|setting| self.row(setting)) }
            </details>
        }
    }

    fn row(&self, setting: Setting) -> Html {
        let lang = self.lang;
        // The minimum and maximum latency share a row.
        let second = match setting {
            Setting::Shortest => Some(Setting::Longest),
            Setting::Longest => return Html::default(),
            _ => None,
        };
        let name = lang.setting(setting);
        let name = match (setting.option(), setting.kind()) {
            (_, Kind::Flag) => {
                html! { <label class="flag"><code>{ name }</code>{ self.field(setting) }</label> }
            }
            (Some(_), _) => html! { <label for={id(setting, "")}><code>{ name }</code></label> },
            (_, Kind::Choice(_)) => html! { <span id={id(setting, "")}>{ name }</span> },
            _ => html! { <label for={id(setting, "")}>{ name }</label> },
        };
        let class = match setting {
            Setting::Seed => "set long",
            _ if setting.kind() == Kind::Words => "set wide",
            _ => "set",
        };
        html! {
            <div {class}>
                <div>
                    { name }
                    if setting.kind() != Kind::Flag { { self.field(setting) } }
                    if let Some(second) = second {
                        <label class="to" for={id(second, "")}>{ lang.setting(second) }</label>
                        { self.field(second) }
                    }
                </div>
                <div>
                    <p id={id(setting, "does")}>{ lang.setting_does(setting) }</p>
                    { self.usual(setting, second) }
                </div>
                { for [Some(setting), second].into_iter().flatten().map(|setting| self.wrong(setting)) }
            </div>
        }
    }

    fn wrong(&self, setting: Setting) -> Html {
        let Some(wrong) = self.draft.settings.wrong(setting) else {
            return Html::default();
        };
        html! {
            <p class="bad" id={id(setting, "wrong")}>{ self.lang.setting_wrong(&wrong) }{ self.remedy(&wrong) }</p>
        }
    }

    fn field(&self, setting: Setting) -> Html {
        let text = self.draft.settings.text(setting).to_owned();
        let name = decimal(setting.place() as u64);
        let bad = self.draft.settings.wrong(setting).is_some();
        let row = if setting == Setting::Longest { Setting::Shortest } else { setting };
        let does = id(row, "does");
        let described = if bad { [&id(setting, "wrong"), " ", &does].concat() } else { does };
        let label = id(setting, "");
        match setting.kind() {
            Kind::Choice(words) => {
                let one = |word: &&'static str| {
                    html! {
                        <label><input type="radio" name={name.clone()} value={*word} checked={text == *word} />
                            { *word }</label>
                    }
                };
                html! {
                    <span class="choice" role="radiogroup" aria-labelledby={label} aria-describedby={described}>
                        { for words.iter().map(one) }
                    </span>
                }
            }
            Kind::Flag => html! {
                <input type="checkbox" {name} aria-describedby={described} checked={text == "true"} />
            },
            kind => html! {
                <span class="value">
                    <input type="text" id={label} {name} value={text} aria-describedby={described}
                        aria-invalid={bad.then_some("true")} inputmode={(kind == Kind::Number).then_some("decimal")}
                        placeholder={setting.usual()} autocomplete="off" autocapitalize="off" spellcheck="false" />
                    <i>{ self.lang.setting_unit(setting) }</i>
                </span>
            },
        }
    }

    /// Renders a setting's default, as a reset button if the value differs. Without a default, it resets to the run's
    /// value.
    fn usual(&self, setting: Setting, second: Option<Setting>) -> Html {
        let lang = self.lang;
        let all = [Some(setting), second];
        let all = || all.into_iter().flatten();
        let back_to = |one: Setting| {
            let present = || self.draft.present.text(one).to_owned();
            one.usual().unwrap_or_else(present)
        };
        let same = all().all(|one| back_to(one) == self.draft.settings.text(one));
        let is_number = setting.kind() == Kind::Number && setting.usual().is_some();
        if same && !is_number {
            return Html::default();
        }
        let values: Vec<String> = all().map(back_to).collect();
        let value = [&values.join("–"), " ", lang.setting_unit(setting)].concat();
        let words = if setting.usual().is_some_and(|usual| !usual.is_empty()) {
            Phrase::SetUsual.with("value", value.trim()).text(lang)
        } else {
            lang.owned(Phrase::SetBack)
        };
        if same {
            return html! { <small>{ words }</small> };
        }
        let name = [lang.setting(setting), ": ", &words].concat();
        let values: Vec<(Setting, String)> = all().zip(values).collect();
        let back = self.hands.changes(move |draft| {
            for (setting, value) in &values {
                draft.settings.set(*setting, value);
            }
        });
        html! { <button type="button" class="quiet" aria-label={name} onclick={back}>{ words }</button> }
    }

    fn remedy(&self, wrong: &Wrong) -> Html {
        let one = |session: Session, phrase| {
            let take = move |draft: &mut Draft| draft.settings.set(Setting::Session, session.name());
            self.quiet(phrase, self.hands.changes(take))
        };
        let lossy = || one(Session::Lossy, Phrase::SetUseLossy);
        match wrong {
            Wrong::LosesNothing => {
                html! { <>{ one(Session::Messenger, Phrase::SetUseMessenger) }{ lossy() }</> }
            }
            Wrong::ComesOnce => lossy(),
            _ => Html::default(),
        }
    }
}
