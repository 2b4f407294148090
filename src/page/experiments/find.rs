//! The Find tab, which searches for a sequence of faults that produces a chosen outcome, such as two leaders.

use monscope_core::experiment::{FaultKind, GoalPreset, SearchSpec};
use monscope_core::mon::{ElectionRule, Time};
use monscope_core::player::Player;
use monscope_core::scenario;
use monscope_core::text::{Lang, LocalizedText, Phrase};
use monscope_view::stage::release_caveat::clock_jump_caveat;
use yew::prelude::*;

use super::form::{JobLayout, choice_input, format_count, format_seconds, parse_end_time, parse_integer, text_field};
use super::job::{JobHandle, JobResults};
use crate::phrase;
use crate::protocol::{FoundRun, Job, Response, SearchReport};
use crate::widgets::with_code;

type FindHandle = JobHandle<FindForm, FindResults>;

pub(super) struct FindForm {
    /// The preset goal, or `None` to search for `condition`.
    preset: Option<GoalPreset>,
    condition: String,
    /// Whether to search for a run in which `condition` is false instead of true.
    is_negated: bool,
    fault_kinds: Vec<FaultKind>,
    max_faults: String,
    max_runs: String,
    end_time: String,
    seed: String,
}

impl Default for FindForm {
    fn default() -> Self {
        Self::new(Some(GoalPreset::TwoLeaders))
    }
}

impl FindForm {
    fn new(preset: Option<GoalPreset>) -> Self {
        let spec = preset.map_or_else(|| SearchSpec::new(""), GoalPreset::spec);
        Self {
            preset,
            condition: String::new(),
            is_negated: false,
            fault_kinds: spec.faults,
            max_faults: spec.max_faults.to_string(),
            max_runs: spec.runs.to_string(),
            end_time: format_seconds(spec.until),
            seed: spec.seed.to_string(),
        }
    }

    /// Resets the limits to those of `preset`, and keeps the custom condition.
    fn select_preset(&mut self, preset: Option<GoalPreset>) {
        let condition = std::mem::take(&mut self.condition);
        *self = Self { condition, is_negated: self.is_negated, ..Self::new(preset) };
    }

    fn toggle_fault_kind(&mut self, kind: FaultKind) {
        if let Some(index) = self.fault_kinds.iter().position(|enabled_kind| *enabled_kind == kind) {
            self.fault_kinds.remove(index);
        } else {
            self.fault_kinds.push(kind);
        }
    }

    fn parse_spec(&self) -> Result<SearchSpec, LocalizedText> {
        let custom_spec = || SearchSpec { violate: self.is_negated, ..SearchSpec::new(self.condition.trim()) };
        Ok(SearchSpec {
            faults: self.fault_kinds.clone(),
            max_faults: parse_integer(&self.max_faults, phrase::FindFaultLimit)?,
            runs: parse_integer(&self.max_runs, phrase::ExperimentRunCount)?,
            until: parse_end_time(&self.end_time)?,
            seed: parse_integer(&self.seed, phrase::FindSeed)?,
            ..self.preset.map_or_else(custom_spec, GoalPreset::spec)
        })
    }

    fn goal_label(&self) -> LocalizedText {
        if let Some(preset) = self.preset {
            return preset.label().into();
        }
        let custom_label = if self.is_negated { phrase::FindViolated } else { phrase::FindHolds };
        custom_label.with("condition", self.condition.trim())
    }
}

pub(super) struct FindResults {
    goal: LocalizedText,
    /// Whether the goal is two leaders, and the majority rule keeps them from both committing.
    seeks_harmless_leaders: bool,
    finished_runs: u32,
    max_runs: u32,
    is_comparison: bool,
    release_note: LocalizedText,
    release_caveat: Option<Phrase>,
    report: Option<SearchReport>,
}

impl JobResults for FindResults {
    const CANCELED_MESSAGE: Phrase = phrase::FindCanceled;

    fn receive(&mut self, response: Response) {
        match response {
            Response::Scanned(runs) => self.finished_runs = runs,
            Response::Searched(report) => {
                self.release_caveat = release_caveat(&report);
                self.finished_runs = report.runs;
                self.report = Some(report);
            }
            _ => {}
        }
    }

    fn progress(&self) -> (u32, u32) {
        (self.finished_runs, self.max_runs)
    }

    fn summary(&self, lang: Lang) -> String {
        match self.report.as_ref().map(|report| &report.found) {
            Some(Ok(found_run)) if found_run.faults.is_empty() => lang.owned(phrase::FindFoundWithoutFaults),
            Some(Ok(_)) => phrase::FindFound.with("run", format_count(self.finished_runs)).text(lang),
            _ => phrase::FindNothing.with("runs", format_count(self.finished_runs)).text(lang),
        }
    }
}

fn release_caveat(report: &SearchReport) -> Option<Phrase> {
    let found_run = report.found.as_ref().ok()?;
    let scenario = scenario::parse(&found_run.scenario).ok()?;
    clock_jump_caveat(&scenario, found_run.at)
}

fn start_search(handle: &FindHandle) -> Result<(), LocalizedText> {
    let spec = handle.state().form.parse_spec()?;
    let goal = handle.state().form.goal_label();
    let preset = handle.state().form.preset;

    let scenario = handle.page.run.with_player(Player::replay_scenario);
    let is_comparison = !scenario.compare.is_empty();
    let needs_majority = !scenario.rules_off.contains(ElectionRule::Majority);
    let results = FindResults {
        goal,
        seeks_harmless_leaders: preset == Some(GoalPreset::TwoLeaders) && needs_majority,
        finished_runs: 0,
        max_runs: spec.runs,
        is_comparison,
        release_note: scenario.release_note(),
        release_caveat: None,
        report: None,
    };

    // Leave validation of the condition and limits to the worker, to keep the search code out of the page's wasm
    // module.
    handle.start(&scenario, Job::Find { scenario: scenario.to_text(), spec }, results);
    Ok(())
}

pub(super) fn view(handle: &FindHandle) -> Html {
    let state = handle.state();
    let results = state.job.as_ref().and_then(|job| render_results(handle, &job.results));
    let fields = html! { <>{ goal_fields(handle, &state.form) }{ limit_fields(handle, &state.form) }</> };
    JobLayout { fields, start_label: phrase::FindStart, start: start_search, extra_buttons: Html::default(), results }
        .view(handle)
}

fn goal_fields(handle: &FindHandle, form: &FindForm) -> Html {
    let lang = handle.page.lang;
    let goal_radio = |preset: Option<GoalPreset>| {
        let label = lang.text(preset.map_or(phrase::FindOther, GoalPreset::label));
        choice_input(Some("goal"), label, form.preset == preset, handle.edit(move |form, _| form.select_preset(preset)))
    };
    let negation_radio = |label: Phrase, is_negated: bool| {
        let on_select = handle.edit(move |form, _| form.is_negated = is_negated);
        choice_input(Some("sense"), lang.text(label), form.is_negated == is_negated, on_select)
    };

    html! {
        <>
            <fieldset>
                <legend>{ lang.text(phrase::FindGoalLegend) }</legend>
                { for GoalPreset::ALL.into_iter().map(Some).chain([None]).map(goal_radio) }
            </fieldset>
            if form.preset.is_none() {
                { text_field(lang.text(phrase::FindCondition), &form.condition, None,
                    handle.edit(|form, text| form.condition = text)) }
                <p class="aside">{ with_code(lang.text(phrase::FindConditionHint)) }</p>
                <div class="fields" role="radiogroup" aria-label={lang.text(phrase::FindSense)}>
                    { negation_radio(phrase::FindMustHold, false) }{ negation_radio(phrase::FindMustFail, true) }
                </div>
            }
        </>
    }
}

fn limit_fields(handle: &FindHandle, form: &FindForm) -> Html {
    let lang = handle.page.lang;
    let render_kind = |kind: FaultKind| {
        let on_toggle = handle.edit(move |form, _| form.toggle_fault_kind(kind));
        choice_input(None, lang.text(kind_label(kind)), form.fault_kinds.contains(&kind), on_toggle)
    };
    let render_field = |label: Phrase, value: &str, set_value: fn(&mut FindForm, String)| {
        text_field(lang.text(label), value, None, handle.edit(set_value))
    };

    html! {
        <details>
            <summary>{ lang.text(phrase::FindOptions) }</summary>
            <fieldset class="fault-kinds">
                <legend>{ lang.text(phrase::FindKinds) }</legend>
                { for FaultKind::ALL.map(render_kind) }
            </fieldset>
            <div class="fields">
                { render_field(phrase::FindFaultLimit, &form.max_faults, |form, text| form.max_faults = text) }
                { render_field(phrase::ExperimentRunCount, &form.max_runs, |form, text| form.max_runs = text) }
            </div>
            <div class="fields">
                { render_field(phrase::ExperimentEnd, &form.end_time, |form, text| form.end_time = text) }
                { render_field(phrase::FindSeed, &form.seed, |form, text| form.seed = text) }
            </div>
        </details>
    }
}

const fn kind_label(kind: FaultKind) -> Phrase {
    match kind {
        FaultKind::Kill => phrase::ToolKill,
        FaultKind::Restart => phrase::ToolRestart,
        FaultKind::Pause => phrase::ToolPause,
        FaultKind::Cut => phrase::ToolCut,
        FaultKind::Partition => phrase::ToolPartition,
        FaultKind::Heal => phrase::ToolHeal,
        FaultKind::QuorumExit => phrase::ToolExit,
        FaultKind::Clock => phrase::FindKindClock,
    }
}

fn render_results(handle: &FindHandle, results: &FindResults) -> Option<Html> {
    let lang = handle.page.lang;
    let report = results.report.as_ref()?;
    let outcome = match &report.found {
        Ok(found_run) => render_found_run(handle, found_run, &results.goal),
        Err(explanation) => html! { <p>{ with_code(explanation) }</p> },
    };

    Some(html! {
        <>
            { outcome }
            if report.found.is_ok() && results.seeks_harmless_leaders {
                <p>{ lang.text(phrase::FindNoSplitBrain) }</p>
            }
            if let Some(caveat) = results.release_caveat {
                <p>{ lang.text(caveat) }</p>
            }
            <p class="aside">{ results.release_note.text(lang) }</p>
            if results.is_comparison {
                <p class="aside">{ with_code(lang.text(phrase::FindFirstRunOnly)) }</p>
            }
            if report.ignored_actions > 0 {
                <p class="aside">{ phrase::FindIgnored.with("count", report.ignored_actions as u64).text(lang) }</p>
            }
        </>
    })
}

fn render_found_run(handle: &FindHandle, found_run: &FoundRun, goal: &LocalizedText) -> Html {
    let lang = handle.page.lang;
    let render_step = |at: Time, text: &str| {
        let time = phrase::FindAt.with("time", format_seconds(at)).text(lang);
        html! { <li><span>{ time }</span>{ " " }<span>{ with_code(text) }</span></li> }
    };

    let scenario_text = found_run.scenario.clone();
    let goal_time = found_run.at;
    let onclick = handle.callback(move |handle, _| match scenario::parse(&scenario_text) {
        Ok(scenario) => {
            handle.open_result(scenario, goal_time);
            // Pause, because the goal may hold for only a few milliseconds.
            handle.page.run.set_playing(false);
        }
        Err(error) => handle.update(|state| state.error = Some(error.text(lang))),
    });

    html! {
        <>
            <ol class="found-steps">
                { for found_run.faults.iter().map(|(at, fault)| render_step(*at, fault)) }
                { render_step(goal_time, &phrase::FindReached.with("goal", goal.clone()).text(lang)) }
            </ol>
            <div class="actions">
                <button type="button" class="line" {onclick}>{ lang.text(phrase::FindOpen) }</button>
            </div>
        </>
    }
}
