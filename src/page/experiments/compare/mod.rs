//! The form that starts a comparison, and the buttons that end one.

mod draft;

use std::rc::Rc;

use monscope_core::mon::release::options::OPTIONS;
use monscope_core::mon::{Edition, ElectionRule, Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::settings::Setting;
use monscope_core::scenario::{Scenario, Scripted};
use monscope_core::text::{LocalizedText, Phrase};
use monscope_view::wording::settings::setting_description;
use yew::prelude::*;

use super::form::text_field;
use super::subject::Subject;
use crate::phrase;
use crate::state::{PageHandle, use_page};
use crate::widgets::{select, with_code};
use draft::{ChangeKind, Draft, replaceable_actions};

/// How long after an added fault the comparison opens, in simulated time. The delay lets the two runs diverge.
const OPEN_DELAY_AFTER_FAULT: Span = Span::from_secs(30);

#[derive(PartialEq, Properties)]
pub(super) struct CompareProps {
    pub subject: Rc<Subject>,
}

#[component]
pub(super) fn CompareForm(CompareProps { subject }: &CompareProps) -> Html {
    let page = &use_page();
    let draft = use_state(|| Draft::new(subject));
    let error = use_state(|| None::<LocalizedText>);

    let lang = page.lang;
    let scenario = Rc::new(subject.scenario_with_fault(draft.fault_kind).plain());
    let opening_time = subject.question(draft.fault_kind).map(|question| question.fault.at + OPEN_DELAY_AFTER_FAULT);

    let set_draft = {
        let draft = draft.clone();
        let error = error.clone();
        Callback::from(move |new_draft: Draft| {
            draft.set(new_draft);
            error.set(None);
        })
    };
    let onsubmit = {
        let scenario = scenario.clone();
        let draft = draft.clone();
        let error = error.clone();
        page.callback(move |page, event: SubmitEvent| {
            event.prevent_default();
            match draft.build_comparison(&scenario) {
                Ok(comparison) => page.open_playing(comparison, opening_time.unwrap_or_else(|| page.run.now())),
                Err(reason) => error.set(Some(reason)),
            }
        })
    };

    let form = Form { page, subject, scenario: &scenario, draft: &draft, set_draft: &set_draft };
    html! {
        <>
            <form {onsubmit}>
                { form.fault_field() }
                { form.kind_field() }
                if draft.kind == ChangeKind::Action { { form.action_fields() } } else { { form.setting_fields() } }
                <div class="actions">
                    <button type="submit" class="solid">{ lang.text(phrase::CompareStart) }</button>
                </div>
                if let Some(reason) = &*error {
                    <p class="bad" role="alert">
                        { with_code(&phrase::CompareError.with("reason", reason.clone()).text(lang)) }
                    </p>
                }
            </form>
            { open_run_buttons(page) }
        </>
    }
}

/// Renders the buttons that open one of the compared runs as an ordinary scenario.
fn open_run_buttons(page: &PageHandle) -> Html {
    let Some(second_page) = page.for_second_run() else {
        return Html::default();
    };

    let render_button = |run_page: &PageHandle| {
        let label = phrase::CompareOpenAlone.with("run", run_page.run_label().unwrap_or_default()).text(page.lang);
        let run = run_page.run.clone();
        let onclick = page.callback(move |page, _| {
            let scenario = run.with_player(Player::replay_scenario).plain();
            page.open_playing(scenario, page.run.now());
        });
        html! { <button type="button" class="line" {onclick}>{ label }</button> }
    };

    html! {
        <section>
            <h3>{ page.lang.text(phrase::CompareCurrent) }</h3>
            <div class="actions">
                { render_button(page) }{ (!second_page.run.is_recorded()).then(|| render_button(&second_page)) }
            </div>
        </section>
    }
}

/// The state needed to render the fields of the Compare form.
struct Form<'a> {
    page: &'a PageHandle,
    subject: &'a Rc<Subject>,
    scenario: &'a Rc<Scenario>,
    draft: &'a Draft,
    set_draft: &'a Callback<Draft>,
}

impl Form<'_> {
    fn on_edit<T: 'static>(&self, apply_edit: impl Fn(&Draft, &Scenario, T) -> Draft + 'static) -> Callback<T> {
        let draft = self.draft.clone();
        let scenario = self.scenario.clone();
        self.set_draft.reform(move |value| apply_edit(&draft, &scenario, value))
    }

    fn select_field(
        &self,
        label: Phrase,
        items: Vec<String>,
        selected_index: usize,
        on_select: Callback<usize>,
    ) -> Html {
        let label = self.page.lang.text(label);
        html! {
            <label class="field"><span>{ label }</span>{ select("", label, items, selected_index, on_select) }</label>
        }
    }

    fn value_field(&self, label: Phrase) -> Html {
        let set_value = self.on_edit(|draft, _, value| Draft { value, ..draft.clone() });
        text_field(self.page.lang.text(label), &self.draft.value, None, set_value)
    }

    fn fault_field(&self) -> Html {
        let subject = self.subject.clone();
        let on_select = self.on_edit(move |draft, _, fault_kind| draft.with_fault_kind(fault_kind, &subject));
        self.subject.view(self.draft.fault_kind, &on_select)
    }

    fn kind_field(&self) -> Html {
        let titles = ChangeKind::ALL.map(|kind| self.page.lang.owned(kind.title())).to_vec();
        let subject = self.subject.clone();
        let on_select = self.on_edit(move |draft, _, index: usize| draft.with_kind(ChangeKind::ALL[index], &subject));
        self.select_field(phrase::CompareWhat, titles, self.draft.kind as usize, on_select)
    }

    fn option_field(&self) -> Html {
        let names = OPTIONS.iter().map(|option| option.name.to_owned()).collect();
        let on_select = self.on_edit(|draft, scenario, index| draft.with_option(index, scenario));
        self.select_field(phrase::CompareOptionName, names, self.draft.option_index, on_select)
    }

    fn rule_field(&self) -> Html {
        let names = ElectionRule::NAMES.map(str::to_owned).to_vec();
        let on_select =
            self.on_edit(|draft, scenario, index: usize| draft.with_rule(ElectionRule::ALL[index], scenario));
        self.select_field(phrase::CompareRuleName, names, self.draft.rule as usize, on_select)
    }

    fn second_value_field(&self) -> Html {
        let choices = self.draft.kind.choices();
        if choices.is_empty() {
            return self.value_field(phrase::CompareSecondValue);
        }

        let labels = self.draft.kind.choice_labels(self.scenario);
        let selected_index = choices.iter().position(|choice| *choice == self.draft.value).unwrap_or_default();
        let on_select =
            self.on_edit(|draft, _, index: usize| Draft { value: choices[index].to_owned(), ..draft.clone() });
        self.select_field(phrase::CompareSecondValue, labels, selected_index, on_select)
    }

    fn setting_fields(&self) -> Html {
        let lang = self.page.lang;
        let draft = self.draft;
        let can_upgrade = self.scenario.edition == Edition::Luminous && self.scenario.rules_off.is_empty();
        let first_value = draft.first_run_value(self.scenario).unwrap_or_default();

        html! {
            <>
                if draft.kind == ChangeKind::Option {
                    { self.option_field() }
                } else if draft.kind == ChangeKind::Rule {
                    { self.rule_field() }
                    <p>{ setting_description(Setting::Rule(draft.rule), lang) }</p>
                }
                <p>{ phrase::CompareFirstValue.with("value", first_value).text(lang) }</p>
                <key={format!("{} {}", draft.kind as u8, draft.rule.name())}>{ self.second_value_field() }</>
                if draft.kind == ChangeKind::Strategy && can_upgrade {
                    <p>{ phrase::CompareUsesModern.with("release", self.scenario.release_for_strategies().title())
                        .text(lang) }</p>
                } else if draft.kind == ChangeKind::Edition {
                    <p>{ lang.text(phrase::CompareOtherRelease) }</p>
                }
            </>
        }
    }

    /// Renders the menu of actions to replace. Its last item adds an action instead.
    fn replaced_action_field(&self) -> Html {
        let lang = self.page.lang;
        let actions = replaceable_actions(self.scenario);
        let describe_action = |action: &Scripted| {
            format!("{} · {}", lang.span_left(action.at.since(Time::ZERO)), self.subject.action_text(action))
        };
        let items = actions.iter().map(describe_action).chain([lang.owned(phrase::CompareAddAction)]).collect();
        let replaced_action = self.draft.replaced_action.as_ref();
        let selected_index = actions.iter().position(|action| Some(action) == replaced_action).unwrap_or(actions.len());

        let on_select = self.on_edit(move |draft, scenario, index: usize| {
            draft.with_replaced_action(actions.get(index).cloned(), scenario)
        });
        self.select_field(phrase::CompareFirstAction, items, selected_index, on_select)
    }

    fn action_fields(&self) -> Html {
        let lang = self.page.lang;
        let draft = self.draft;
        let set_time = self.on_edit(|draft, _, time| Draft { time, ..draft.clone() });

        html! {
            <>
                <key={draft.fault_kind.map_or(u8::MAX, |fault_kind| fault_kind as u8)}>
                    { self.replaced_action_field() }
                </>
                <div class="fields">
                    { self.value_field(phrase::CompareSecondAction) }
                    if draft.replaced_action.is_none() {
                        { text_field(lang.text(phrase::CompareActionTime), &draft.time, None, set_time) }
                    }
                </div>
                <p>{ with_code(lang.text(phrase::CompareActionHint)) }</p>
            </>
        }
    }
}
