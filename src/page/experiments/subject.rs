//! The scenario that Compare and Sweep run, and the form field for adding a fault if the scenario has none.

use monscope_core::experiment::question::{FaultQuestion, FaultQuestionKind};
use monscope_core::experiment::{Sweep, SweepSpec};
use monscope_core::mon::{MonId, Time};
use monscope_core::player::Player;
use monscope_core::scenario::{Origin, Scenario, Scripted};
use monscope_core::text::{Lang, Phrase};
use monscope_diagnosis::troubleshoot::cluster_key;
use monscope_view::wording::action_text::{ActionForm, describe_action};
use yew::prelude::*;

use super::form::choice_input;
use crate::phrase;
use crate::state::PageHandle;

/// The scenario that an experiment examines, and the faults that the form offers to add to it.
#[derive(Clone, PartialEq)]
pub(super) struct Subject {
    scenario: Scenario,
    scripted_fault: Option<Scripted>,
    /// The faults that can be added, each phrased as a question for the user to choose.
    questions: Vec<FaultQuestion>,
    /// Whether to keep the scenario's title, which identifies a run that was derived from logs.
    keeps_title: bool,
    lang: Lang,
}

impl Subject {
    pub(super) fn from_page(page: &PageHandle) -> Self {
        let scenario = page.run.with_player(Player::replay_scenario);
        Self {
            scripted_fault: scenario.first_fault(),
            questions: FaultQuestion::offered_for(&scenario),
            keeps_title: scenario.origin == Origin::Written
                && page.case.derived_cluster_keys.contains(&cluster_key(&scenario)),
            lang: page.lang,
            scenario,
        }
    }

    /// Delays the offered faults until every variant of a sweep has had time to start up.
    pub(super) fn postpone_faults(&mut self, spec: &SweepSpec) {
        if self.questions.is_empty() {
            return;
        }
        // An invalid sweep is reported when the user starts it.
        let Ok(sweep) = Sweep::new(&self.scenario, spec) else { return };
        for question in &mut self.questions {
            question.postpone_for(&sweep);
        }
    }

    pub(super) const fn scripted_fault(&self) -> Option<&Scripted> {
        self.scripted_fault.as_ref()
    }

    /// Returns the offered question about `fault_kind`. Falls back to the first question if the cluster is too small
    /// for that kind of fault.
    pub(super) fn question(&self, fault_kind: Option<FaultQuestionKind>) -> Option<&FaultQuestion> {
        let fault_kind = fault_kind?;
        self.questions.iter().find(|question| question.topic == fault_kind).or(self.questions.first())
    }

    /// Returns the scenario with a fault of `fault_kind` added. Uses the fault's question as the title, unless
    /// `keeps_title` is set.
    pub(super) fn scenario_with_fault(&self, fault_kind: Option<FaultQuestionKind>) -> Scenario {
        let mut scenario = self.scenario.clone();
        if let Some(question) = self.question(fault_kind) {
            scenario.script.push(question.fault.clone());
            if !self.keeps_title {
                scenario.title = question.text.text(self.lang);
                scenario.title_translations.clear();
            }
        }
        scenario
    }

    /// Formats an action as a command, such as `kill mon.a`.
    pub(super) fn action_text(&self, scripted: &Scripted) -> String {
        let monitor_name = |id: &MonId| self.scenario.monitors.get(id.index()).map_or("?", |mon| mon.name.as_str());
        describe_action(&scripted.action, &monitor_name, ActionForm::Command, self.lang)
    }

    /// Renders a radio button for each question, and a sentence describing the fault that the experiment uses.
    pub(super) fn view(
        &self,
        fault_kind: Option<FaultQuestionKind>,
        on_select: &Callback<Option<FaultQuestionKind>>,
    ) -> Html {
        if self.questions.is_empty() {
            return match self.scripted_fault() {
                Some(fault) => self.describe_fault(phrase::AskOwnFault, fault),
                None => Html::default(),
            };
        }

        let lang = self.lang;
        let selected_question = self.question(fault_kind);
        let selected_kind = selected_question.map(|question| question.topic);
        let radio = |kind: Option<FaultQuestionKind>, label: &str| {
            choice_input(Some("question"), label, kind == selected_kind, on_select.reform(move |_| kind))
        };

        html! {
            <fieldset>
                <legend>{ lang.text(phrase::AskLegend) }</legend>
                <>{ for self.questions.iter().map(|choice| radio(Some(choice.topic), &choice.text.text(lang))) }</>
                { radio(None, lang.text(phrase::AskNoFault)) }
                if let Some(question) = selected_question {
                    { self.describe_fault(phrase::AskAddedFault, &question.fault) }
                }
            </fieldset>
        }
    }

    fn describe_fault(&self, phrase: Phrase, fault: &Scripted) -> Html {
        let at = self.lang.span_left(fault.at.since(Time::ZERO));
        let text = phrase.with("action", self.action_text(fault)).with("at", at).text(self.lang);
        html! { <p>{ text }</p> }
    }
}
