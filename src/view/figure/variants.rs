//! Reads `vary` and `data-set`, and builds the figure under each value of the varied setting.

use monscope_core::scenario::axis::Axis;
use monscope_core::scenario::syntax::{DocError, Position, shorten};
use monscope_core::scenario::{Change, Scenario};
use monscope_core::text::LocalizedText;

use super::links::{LinkAttributes, ProseLink};
use super::source::FigureSource;
use super::spec::{FigureSpec, attribute_error, without_secrets};
use crate::phrase;

const MIN_VALUES: usize = 2;
/// More values would not fit the control on a phone.
const MAX_VALUES: usize = 6;

/// A figure under each of its values. A value is an index into the list in `vary`; without that, the only one is 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variants {
    axis: Option<Axis>,
    specs: Vec<FigureSpec>,
    starting_value: usize,
}

impl Variants {
    /// Parses a figure. The arguments are those of [`FigureSpec::parse`].
    pub fn parse(
        text: &str,
        get_attribute: &dyn Fn(&str) -> Option<String>,
        links: &[LinkAttributes],
    ) -> Result<Self, DocError> {
        let Some(vary) = get_attribute("vary").map(without_secrets) else {
            let spec = FigureSpec::parse(text, get_attribute, links)?;
            return Ok(Self { axis: None, specs: vec![spec], starting_value: 0 });
        };

        let get_attribute = |name: &str| get_attribute(name).map(without_secrets);
        let source = FigureSource::parse(text, &get_attribute)?;
        let axis = parse_axis(&vary, &source.scenario).map_err(|message| attribute_error("vary", message))?;
        let is_own_value =
            |(_, change): &(String, Change)| change.counterpart(&source.scenario).as_ref() == Some(change);
        let starting_value = axis.values.iter().position(is_own_value).unwrap_or(0);

        let mut variants = Self { axis: Some(axis), specs: Vec::new(), starting_value };
        for value in 0..variants.changes().len() {
            let spec = variants.build_spec(value, &source, &get_attribute, links);
            variants.specs.push(spec.map_err(|error| variants.under_value(value, error))?);
        }
        Ok(variants)
    }

    fn build_spec(
        &self,
        value: usize,
        source: &FigureSource,
        get_attribute: &dyn Fn(&str) -> Option<String>,
        links: &[LinkAttributes],
    ) -> Result<FigureSpec, DocError> {
        // Expectations hold only under the starting value, and one about a removed monitor would also remove `hide`.
        let mut written = source.scenario.clone();
        if value != self.starting_value {
            written.expects.clear();
        }
        let scenario = self.apply(value, &written).map_err(|message| attribute_error("vary", message))?;
        let is_variant = scenario != written;

        let sizes = self.changes().into_iter().filter_map(|change| match change {
            Change::Monitors(count) => Some(count),
            _ => None,
        });
        let common_size = sizes.min().unwrap_or(scenario.monmap_size());
        let mut spec = FigureSpec::new(FigureSource { scenario, ..*source }, common_size, get_attribute, links)?;
        spec.is_variant = is_variant;

        // The notes are removed last, because the default start depends on them.
        let outdates_built_in = spec.is_built_in() && is_variant;
        if value != self.starting_value || outdates_built_in {
            spec.scenario.notes.clear();
            spec.scenario.expects.clear();
        }
        if outdates_built_in {
            spec.scenario.use_sandbox_title();
        }
        Ok(spec)
    }

    fn changes(&self) -> Vec<Change> {
        self.axis.iter().flat_map(|axis| &axis.values).map(|(_, change)| change.clone()).collect()
    }

    /// Changes a scenario as a sweep does for this value.
    pub(super) fn apply(&self, value: usize, scenario: &Scenario) -> Result<Scenario, LocalizedText> {
        let changes = self.changes();
        match changes.get(value) {
            Some(change) => scenario.prepared_for(&changes)?.with_setting(change),
            None => Ok(scenario.clone()),
        }
    }

    pub const fn axis(&self) -> Option<&Axis> {
        self.axis.as_ref()
    }

    pub fn specs(&self) -> &[FigureSpec] {
        &self.specs
    }

    /// Returns the scenario's own value if it is listed, and otherwise the first.
    pub const fn starting_value(&self) -> usize {
        self.starting_value
    }

    /// Returns a value as `data-set` takes it: `monitors=3`.
    pub fn setting_text(&self, value: usize) -> String {
        let Some(axis) = &self.axis else { return String::new() };
        let (text, _) = &axis.values[value];
        [&axis.name, "=", text].concat()
    }

    /// Adds the value under which `error` occurs to its message.
    pub fn under_value(&self, value: usize, error: DocError) -> DocError {
        if self.axis.is_none() {
            return error;
        }
        let message = phrase::VaryUnderValue.with("setting", self.setting_text(value));
        let position = Position { line: error.line, column: error.column };
        DocError::new(position, message.with("error", error.message.clone())).with_path(error.path.clone())
    }

    /// Returns the value in a link's `data-set`, if it has one.
    pub fn value_set_by(&self, link: &LinkAttributes) -> Result<Option<usize>, DocError> {
        let Some(text) = &link.set else { return Ok(None) };
        let Some(axis) = &self.axis else { return Err(attribute_error("data-set", phrase::VaryMissing)) };

        if Axis::count_values(text) == 1
            && let Ok(setting) = Axis::parse(text, &self.specs[self.starting_value].scenario)
            && let [(_, change)] = &setting.values[..]
            && let Some(value) = axis.values.iter().position(|(_, listed)| listed == change)
        {
            return Ok(Some(value));
        }

        let known: Vec<String> = (0..axis.values.len()).map(|value| self.setting_text(value)).collect();
        let message = phrase::VaryUnknownValue.with("text", shorten(text)).with("known", known.join(", "));
        Err(attribute_error("data-set", message))
    }

    /// Returns the value for which each link is written: that of the latest `data-set` up to it.
    pub fn written_values(&self, links: &[LinkAttributes]) -> Vec<usize> {
        let mut values = Vec::new();
        let mut value = self.starting_value;
        for link in links {
            if let Ok(Some(new_value)) = self.value_set_by(link) {
                value = new_value;
            }
            values.push(value);
        }
        values
    }

    /// Returns the links as they play under `value`.
    pub fn links_under(&self, value: usize, links: &[LinkAttributes]) -> Vec<LinkAttributes> {
        let adapt = |(link, written_value): (&LinkAttributes, usize)| {
            if written_value == value { link.clone() } else { link.for_other_value() }
        };
        links.iter().zip(self.written_values(links)).map(adapt).collect()
    }

    /// Parses a link that is written for `value`.
    pub fn parse_link(&self, value: usize, link: &LinkAttributes) -> Result<ProseLink, DocError> {
        self.value_set_by(link)?;
        self.specs[value].parse_link(link)
    }
}

fn parse_axis(text: &str, scenario: &Scenario) -> Result<Axis, LocalizedText> {
    let count = Axis::count_values(text);
    let count_error = phrase::VaryValueCount.with("count", count as u64);
    if count > MAX_VALUES {
        return Err(count_error);
    }

    let axis = Axis::parse(text, scenario)?;
    if count < MIN_VALUES { Err(count_error) } else { Ok(axis) }
}
