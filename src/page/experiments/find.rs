//! The Find tab, which searches for faults that lead to a goal.

use monscope_core::experiment::{FaultKind, GoalPreset, SearchSpec};
use monscope_core::internal::Strings;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario;
use monscope_core::text::{Lang, Phrase, Said};
use monscope_core::view::job::{FoundRun, Job, Response, SearchReport};
use yew::prelude::*;

use super::form::{Frame, check_input, format_count, format_seconds, parse_end_time, parse_integer, text_field};
use super::job::{JobHandle, Results};
use crate::page::widgets::with_code;

type Handle = JobHandle<FindForm, FindResults>;

pub struct FindForm {
    /// The preset goal, or `None` to search for `condition`.
    preset: Option<GoalPreset>,
    condition: String,
    /// Whether to search for a run in which `condition` is false instead of true.
    violate: bool,
    faults: Vec<FaultKind>,
    max_faults: String,
    runs: String,
    until: String,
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
            violate: false,
            faults: spec.faults,
            max_faults: spec.max_faults.to_string(),
            runs: spec.runs.to_string(),
            until: format_seconds(spec.until),
            seed: spec.seed.to_string(),
        }
    }

    fn choose(&mut self, preset: Option<GoalPreset>) {
        *self = Self { condition: std::mem::take(&mut self.condition), violate: self.violate, ..Self::new(preset) };
    }

    fn toggle(&mut self, kind: FaultKind) {
        match self.faults.iter().position(|it| *it == kind) {
            Some(index) => drop(self.faults.remove(index)),
            None => self.faults.push(kind),
        }
    }

    fn spec(&self) -> Result<SearchSpec, Said> {
        let custom_spec = || SearchSpec { violate: self.violate, ..SearchSpec::new(self.condition.trim()) };
        Ok(SearchSpec {
            faults: self.faults.clone(),
            max_faults: parse_integer(&self.max_faults, Phrase::FindFaultLimit)?,
            runs: parse_integer(&self.runs, Phrase::ExperimentRunCount)?,
            until: parse_end_time(&self.until)?,
            seed: parse_integer(&self.seed, Phrase::FindSeed)?,
            ..self.preset.map_or_else(custom_spec, GoalPreset::spec)
        })
    }

    fn goal(&self) -> Said {
        let custom_label = if self.violate { Phrase::FindViolated } else { Phrase::FindHolds };
        self.preset
            .map_or_else(|| custom_label.with("condition", self.condition.trim()), |preset| preset.label().into())
    }
}

pub struct FindResults {
    goal: Said,
    preset: Option<GoalPreset>,
    runs: u32,
    max_runs: u32,
    is_comparison: bool,
    report: Option<SearchReport>,
}

impl Results for FindResults {
    const CANCELED: Phrase = Phrase::FindCanceled;

    fn receive(&mut self, response: Response) {
        match response {
            Response::Scanned(runs) => self.runs = runs,
            Response::Searched(report) => (self.runs, self.report) = (report.runs, Some(report)),
            _ => {}
        }
    }

    fn progress(&self) -> (u32, u32) {
        (self.runs, self.max_runs)
    }

    fn summary(&self, lang: Lang) -> String {
        match self.report.as_ref().map(|report| &report.found) {
            Some(Ok(found)) if found.faults.is_empty() => lang.owned(Phrase::FindFoundWithoutFaults),
            Some(Ok(_)) => Phrase::FindFound.with("run", format_count(self.runs)).text(lang),
            _ => Phrase::FindNothing.with("runs", format_count(self.runs)).text(lang),
        }
    }
}

fn start(handle: &Handle) -> Result<(), Said> {
    let (spec, goal) = (handle.state().form.spec()?, handle.state().form.goal());
    let preset = handle.state().form.preset;
    let scenario = handle.page.run.with_player(Player::as_made);
    let is_comparison = !scenario.compare.is_empty();
    let results = FindResults { goal, preset, runs: 0, max_runs: spec.runs, is_comparison, report: None };
    // The worker validates the condition and limits, which keeps the search code out of the page's wasm module.
    handle.start(&scenario, Job::Find { scenario: scenario.to_text(), spec }, results);
    Ok(())
}

pub fn view(handle: &Handle) -> Html {
    let state = handle.state();
    let results = state.job.as_ref().and_then(|job| results(handle, &job.results));
    let fields = html! { <>{ goal_fields(handle, &state.form) }{ limit_fields(handle, &state.form) }</> };
    Frame { fields, start_label: Phrase::FindStart, start, actions: Html::default(), results }.view(handle)
}

fn goal_fields(handle: &Handle, form: &FindForm) -> Html {
    let lang = handle.page.lang;
    let goal = |preset: Option<GoalPreset>| {
        let label = lang.say(preset.map_or(Phrase::FindOther, GoalPreset::label));
        check_input(Some("goal"), label, form.preset == preset, handle.edit(move |form, _| form.choose(preset)))
    };
    let violate_radio = |label: Phrase, violate: bool| {
        let choose = handle.edit(move |form, _| form.violate = violate);
        check_input(Some("sense"), lang.say(label), form.violate == violate, choose)
    };
    html! {
        <>
            <fieldset>
                <legend>{ lang.say(Phrase::FindGoalLegend) }</legend>
                { for GoalPreset::ALL.into_iter().map(Some).chain([None]).map(goal) }
            </fieldset>
            if form.preset.is_none() {
                { text_field(lang.say(Phrase::FindCondition), &form.condition, None,
                    handle.edit(|form, text| form.condition = text)) }
                <p class="aside">{ with_code(lang.say(Phrase::FindConditionHint)) }</p>
                <div class="fields" role="radiogroup" aria-label={lang.say(Phrase::FindSense)}>
                    { violate_radio(Phrase::FindMustHold, false) }{ violate_radio(Phrase::FindMustFail, true) }
                </div>
            }
        </>
    }
}

fn limit_fields(handle: &Handle, form: &FindForm) -> Html {
    let lang = handle.page.lang;
    let kind = |kind: FaultKind| {
        let toggle = handle.edit(move |form, _| form.toggle(kind));
        check_input(None, lang.say(kind_label(kind)), form.faults.contains(&kind), toggle)
    };
    let field = |label: Phrase, value: &str, set: fn(&mut FindForm, String)| {
        text_field(lang.say(label), value, None, handle.edit(set))
    };
    html! {
        <details>
            <summary>{ lang.say(Phrase::FindOptions) }</summary>
            <fieldset class="fault-kinds">
                <legend>{ lang.say(Phrase::FindKinds) }</legend>
                { for FaultKind::ALL.map(kind) }
            </fieldset>
            <div class="fields">
                { field(Phrase::FindFaultLimit, &form.max_faults, |form, text| form.max_faults = text) }
                { field(Phrase::ExperimentRunCount, &form.runs, |form, text| form.runs = text) }
            </div>
            <div class="fields">
                { field(Phrase::ExperimentEnd, &form.until, |form, text| form.until = text) }
                { field(Phrase::FindSeed, &form.seed, |form, text| form.seed = text) }
            </div>
        </details>
    }
}

const fn kind_label(kind: FaultKind) -> Phrase {
    match kind {
        FaultKind::Kill => Phrase::ToolKill,
        FaultKind::Restart => Phrase::ToolRestart,
        FaultKind::Pause => Phrase::ToolPause,
        FaultKind::Cut => Phrase::ToolCut,
        FaultKind::Partition => Phrase::ToolPartition,
        FaultKind::Heal => Phrase::ToolHeal,
        FaultKind::QuorumExit => Phrase::ToolExit,
        FaultKind::Clock => Phrase::FindKindClock,
    }
}

fn results(handle: &Handle, results: &FindResults) -> Option<Html> {
    let (lang, report) = (handle.page.lang, results.report.as_ref()?);
    let outcome = match &report.found {
        Ok(found) => found_run(handle, found, &results.goal),
        Err(explanation) => html! { <p>{ with_code(explanation) }</p> },
    };
    Some(html! {
        <>
            { outcome }
            if report.found.is_ok() && results.preset == Some(GoalPreset::TwoLeaders) {
                <p>{ lang.say(Phrase::FindNoSplitBrain) }</p>
            }
            if results.is_comparison {
                <p class="aside">{ with_code(lang.say(Strings::FindFirstRunOnly)) }</p>
            }
            if report.ignored_actions > 0 {
                <p class="aside">{ Phrase::FindIgnored.with("count", report.ignored_actions as u64).text(lang) }</p>
            }
        </>
    })
}

fn found_run(handle: &Handle, found: &FoundRun, goal: &Said) -> Html {
    let lang = handle.page.lang;
    let step = |at: Time, text: &str| {
        let time = Phrase::FindAt.with("time", format_seconds(at)).text(lang);
        html! { <li><span>{ time }</span>{ " " }<span>{ with_code(text) }</span></li> }
    };
    let (text, at) = (found.scenario.clone(), found.at);
    let onclick = handle.on(move |handle, _| match scenario::read(&text) {
        Ok(scenario) => {
            handle.open(scenario, at);
            // Pause, because the goal may hold for only a few milliseconds.
            handle.page.run.set_playing(false);
        }
        Err(error) => handle.update(|state| state.error = Some(error.text(lang))),
    });
    html! {
        <>
            <ol class="found-steps">
                { for found.faults.iter().map(|(at, fault)| step(*at, fault)) }
                { step(at, &Phrase::FindReached.with("goal", goal.clone()).text(lang)) }
            </ol>
            <div class="actions">
                <button type="button" class="line" {onclick}>{ lang.say(Phrase::FindOpen) }</button>
            </div>
        </>
    }
}
