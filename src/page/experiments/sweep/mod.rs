//! The Sweep tab, which runs a scenario many times for each combination of settings.

mod chart;
mod results;
mod settings;

use monscope_core::experiment::opening::opening_time;
use monscope_core::experiment::question::FaultQuestionKind;
use monscope_core::experiment::{Sweep, SweepSpec, shorter_lease};
use monscope_core::scenario::Scenario;
use monscope_core::text::{LocalizedText, Phrase};
use yew::prelude::*;

use super::form::{JobLayout, format_seconds, parse_end_time, parse_integer, text_field};
use super::job::JobHandle;
use super::subject::Subject;
use crate::phrase;
use crate::protocol::Job;
use crate::state::{Change, Experiment};
use crate::widgets::select;
use results::SweepResults;

type SweepHandle = JobHandle<SweepForm, SweepResults>;

/// For each axis, the labels of its setting selector and of its values field.
const AXIS_LABELS: [(Phrase, Phrase); 2] =
    [(phrase::SweepVary, phrase::SweepValues), (phrase::SweepVarySecond, phrase::SweepValuesSecond)];

/// A setting that the sweep varies, and its comma-separated values.
#[derive(Default)]
struct Axis {
    /// The name of the varied setting, or empty if the axis is unused.
    name: String,
    values: String,
}

pub(super) struct SweepForm {
    fault_kind: Option<FaultQuestionKind>,
    axes: [Axis; 2],
    run_count: String,
    /// The end time, or empty for the scenario's default.
    end_time: String,
    /// The number of times that the preset has filled in the form. Used as a key to recreate each `<select>`, which
    /// ignores the `selected` attribute once the user has changed it.
    preset_fill_count: u32,
}

impl Default for SweepForm {
    fn default() -> Self {
        let fault_kind = Some(FaultQuestionKind::LeaderCrash);
        Self {
            fault_kind,
            axes: Default::default(),
            run_count: "1000".to_owned(),
            end_time: String::new(),
            preset_fill_count: 0,
        }
    }
}

impl SweepForm {
    fn fill_from_spec(&mut self, spec: &SweepSpec) {
        let mut varied_settings = spec.vary.iter().filter_map(|text| text.split_once('='));
        for axis in &mut self.axes {
            let (name, values) = varied_settings.next().unwrap_or_default();
            *axis = Axis { name: name.to_owned(), values: values.to_owned() };
        }

        self.run_count = spec.runs.to_string();
        self.end_time = spec.until.map(format_seconds).unwrap_or_default();
        self.preset_fill_count += 1;
    }

    /// Returns the axes to show. The second appears only once a setting is chosen.
    fn shown_axes(&self) -> &[Axis] {
        let has_setting = self.axes.iter().any(|axis| !axis.name.is_empty());
        if has_setting { &self.axes } else { &self.axes[..1] }
    }

    /// Returns `subject` with the times of its faults suited to the varied settings.
    fn adapt(&self, mut subject: Subject) -> Subject {
        if let Ok(spec) = self.parse_spec() {
            subject.postpone_faults(&spec);
        }
        subject
    }

    fn parse_spec(&self) -> Result<SweepSpec, LocalizedText> {
        let used_axes = self.axes.iter().filter(|axis| !axis.name.is_empty());
        Ok(SweepSpec {
            vary: used_axes.map(|Axis { name, values }| format!("{name}={values}")).collect(),
            runs: parse_integer(&self.run_count, phrase::SweepRuns)?,
            until: if self.end_time.trim().is_empty() { None } else { Some(parse_end_time(&self.end_time)?) },
        })
    }
}

fn swept_scenario(handle: &SweepHandle) -> Scenario {
    let form = &handle.state().form;
    form.adapt(Subject::from_page(&handle.page)).scenario_with_fault(form.fault_kind)
}

fn start_sweep(handle: &SweepHandle) -> Result<(), LocalizedText> {
    let scenario = swept_scenario(handle);
    let spec = handle.state().form.parse_spec()?;
    let is_preset = {
        let (preset, preset_spec) = shorter_lease(handle.page.lang);
        preset == scenario && preset_spec.vary == spec.vary
    };

    let results = SweepResults::new(Sweep::new(&scenario, &spec)?, &scenario, is_preset);
    handle.start(&scenario, Job::Sweep { scenario: scenario.to_text(), spec }, results);
    Ok(())
}

/// Starts the preset sweep and loads its scenario, so that the user can sweep it again with other values.
fn start_preset(handle: &SweepHandle) {
    let (scenario, spec) = shorter_lease(handle.page.lang);
    let start_time = opening_time(&scenario);
    handle.page.open_paused(scenario);
    handle.page.run.go_to(start_time);
    handle.page.dispatch(Change::Experiment(Some(Experiment::Sweep)));

    handle.update(|state| state.form.fill_from_spec(&spec));
    let _always_ok = start_sweep(handle);
}

pub(super) fn view(handle: &SweepHandle, subject: &Subject) -> Html {
    let lang = handle.page.lang;
    let state = handle.state();
    let form = &state.form;
    let subject = form.adapt(subject.clone());

    let fields = html! {
        <>
            { subject.view(form.fault_kind, &handle.edit(|form, kind| form.fault_kind = kind)) }
            <>{ for form.shown_axes().iter().enumerate().map(|(index, axis)| axis_fields(handle, index, axis)) }</>
            <div class="fields">
                { text_field(lang.text(phrase::SweepRuns), &form.run_count, None,
                    handle.edit(|form, text| form.run_count = text)) }
                { text_field(lang.text(phrase::ExperimentEnd), &form.end_time, Some(lang.text(phrase::SweepEndDefault)),
                    handle.edit(|form, text| form.end_time = text)) }
            </div>
        </>
    };
    let extra_buttons = html! {
        <button type="button" class="line" onclick={handle.callback(|handle, _| start_preset(handle))}>
            { lang.text(phrase::SweepPreset) }
        </button>
    };
    let results = state.job.as_ref().and_then(|job| results::view(handle, job));

    JobLayout { fields, start_label: phrase::SweepStart, start: start_sweep, extra_buttons, results }.view(handle)
}

/// Returns the choices of an axis's setting selector. The first is empty, and leaves the axis unused.
fn setting_names() -> impl Iterator<Item = &'static str> {
    [""].into_iter().chain(settings::names())
}

fn axis_fields(handle: &SweepHandle, index: usize, axis: &Axis) -> Html {
    let lang = handle.page.lang;
    let (setting_label, values_label) = AXIS_LABELS[index];
    let options =
        setting_names().map(|name| if name.is_empty() { lang.owned(phrase::SweepNothing) } else { name.to_owned() });
    let selected_index = setting_names().position(|name| name == axis.name).unwrap_or_default();

    let on_select = handle.callback(move |handle, setting_index: usize| {
        let name = setting_names().nth(setting_index).unwrap_or_default();
        let values = settings::example_values(name, &swept_scenario(handle));
        handle.update(|state| state.form.axes[index] = Axis { name: name.to_owned(), values });
    });

    html! {
        <div class="fields" key={format!("{index} {}", handle.state().form.preset_fill_count)}>
            <label class="field">
                <span>{ lang.text(setting_label) }</span>
                { select(Classes::new(), lang.text(setting_label), options, selected_index, on_select) }
            </label>
            if !axis.name.is_empty() {
                { text_field(lang.text(values_label), &axis.values, None,
                    handle.edit(move |form, text| form.axes[index].values = text)) }
            }
        </div>
    }
}
