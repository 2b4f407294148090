//! Prints a [`Scenario`] as JSON or text. Both outputs parse back to the same scenario.

mod value;

use super::grammar::{actions, changes, conditions};
use super::keywords::{escape_mon_prefix, spell_mon_name};
use super::text;
use crate::mon::release::options::{OPTIONS, OptionInfo, Unit};
use crate::mon::{MonId, Options, Rank, RankSet, Time};
use crate::scenario::syntax::{Field, Number, Value, format_duration, json};
use crate::scenario::{Change, Expect, Scenario};
use crate::sim::{Action, MonSpec, default_name};

impl Scenario {
    /// Formats the scenario in the text format.
    pub fn to_text(&self) -> String {
        // Drafts, progress and `compare real` lines hold a hash of this text, so changing it needs a migration.
        let names = Names { is_text_format: true, ..Names::new(self) };
        self.unsolved_line() + &text::print(value::encode_scenario(&names).fields(), self)
    }

    /// Like [`Self::to_text`], but refers to monitors by name, as the page does.
    #[doc(hidden)]
    pub fn to_text_with_names(&self) -> String {
        self.unsolved_line() + &text::print(value::encode_scenario(&Names::by_name(self)).fields(), self)
    }

    /// Formats an expectation as a line of the text format.
    #[doc(hidden)]
    pub fn expect_line(&self, expect: &Expect) -> String {
        text::format_statement("expect", &Names::new(self).expectation_fields(expect))
    }

    /// Like [`Self::expect_line`], but refers to monitors by name.
    pub(crate) fn named_expect_line(&self, expect: &Expect) -> String {
        text::format_statement("expect", &Names::by_name(self).expectation_fields(expect))
    }

    /// Formats an action without its time, such as `kill 0`.
    #[doc(hidden)]
    pub fn action_text(&self, action: &Action) -> String {
        actions::format(&actions::to_fields(action, &Names::new(self))).unwrap_or_default()
    }

    /// Like [`Self::action_text`], but refers to monitors by name.
    #[doc(hidden)]
    pub fn named_action_text(&self, action: &Action) -> String {
        actions::format(&actions::to_fields(action, &Names::by_name(self))).unwrap_or_default()
    }

    /// Formats an action as a line of the text format, such as `at 12s kill 0`.
    #[doc(hidden)]
    pub fn action_line(&self, at: Time, action: &Action) -> String {
        format!("at {} {}", format_duration(at.as_micros()), self.action_text(action))
    }

    /// Like [`Self::action_line`], but refers to monitors by name.
    #[doc(hidden)]
    pub fn action_line_with_names(&self, at: Time, action: &Action) -> String {
        text::format_statement("at", &actions::to_timed_fields("at_ms", at, action, &Names::by_name(self)))
    }

    /// Formats the arguments of a `compare` line, such as `option mon_lease 2s`.
    #[doc(hidden)]
    pub fn change_text(&self, change: &Change) -> String {
        changes::format(&changes::to_fields(change, &Names::new(self))).unwrap_or_default()
    }

    #[doc(hidden)]
    pub(crate) fn to_value(&self) -> Value {
        value::encode_scenario(&Names::new(self))
    }

    /// Formats the scenario as JSON.
    pub fn to_json(&self) -> String {
        json::print_document(&self.to_value())
    }
}

/// Decides how a printed scenario refers to monitors. Uses initial ranks if all monmap members have default names, and
/// otherwise names. A monitor outside the initial monmap has no rank, so it always gets its name.
pub(crate) struct Names<'a> {
    scenario: &'a Scenario,
    mons_by_rank: Vec<MonId>,
    prefers_ranks: bool,
    /// Whether the values will be printed as text instead of JSON. This affects only the `marked_down` list.
    is_text_format: bool,
}

impl<'a> Names<'a> {
    fn new(scenario: &'a Scenario) -> Self {
        let has_default_name = |(index, mon): (usize, &MonSpec)| !mon.is_member || mon.name == default_name(index);
        Self {
            scenario,
            mons_by_rank: scenario.by_rank(),
            prefers_ranks: scenario.monitors.iter().enumerate().all(has_default_name),
            is_text_format: false,
        }
    }

    fn by_name(scenario: &'a Scenario) -> Self {
        Self { prefers_ranks: false, is_text_format: true, ..Self::new(scenario) }
    }

    fn is_printed_as_rank(&self, id: MonId) -> bool {
        self.prefers_ranks && self.scenario.rank_of(id).is_some()
    }

    fn name(&self, id: MonId) -> &'a str {
        let mon = self.scenario.monitors.get(id.index());
        mon.map_or("", |mon| mon.name.as_str())
    }

    pub(crate) fn mon_with_rank(&self, rank: Rank) -> MonId {
        self.mons_by_rank.get(rank.index()).copied().unwrap_or(MonId(rank.0))
    }

    pub(crate) fn mon_value(&self, id: MonId) -> Value {
        if self.is_printed_as_rank(id) {
            let rank = self.mons_by_rank.iter().position(|other| *other == id).unwrap_or(id.index());
            return Number::whole(rank as u64).into();
        }
        match self.name(id) {
            // Add the prefix, because `none` alone would parse as "no monitor".
            "none" => "mon.none".into(),
            name => escape_mon_prefix(name).into(),
        }
    }

    pub(crate) fn mon_values(&self, ids: &[MonId]) -> Value {
        ids.iter().map(|id| self.mon_value(*id)).collect()
    }

    /// Encodes the list of monitors that are marked down. If all monitors at a location are marked, lists the location
    /// instead.
    fn encode_marked_down(&self) -> Value {
        let mut items: Vec<Value> = Vec::new();
        for (index, mon) in self.scenario.monitors.iter().enumerate() {
            let id = MonId(index as u8);
            if !self.scenario.marked_down.contains(&id) {
                continue;
            }
            let item = self.encode_marked_monitor(id, mon);
            if !items.contains(&item) {
                items.push(item);
            }
        }
        items.into()
    }

    fn encode_marked_monitor(&self, id: MonId, mon: &MonSpec) -> Value {
        if let Some(location) = &mon.location
            && self.is_whole_location_marked(location)
        {
            return location.as_str().into();
        }
        if self.is_text_format { self.marked_monitor_in_text(id) } else { self.marked_monitor_in_json(id) }
    }

    fn marked_monitor_in_text(&self, id: MonId) -> Value {
        // A rank would also be unambiguous here, but the output of `to_text` must not change.
        if let Some(prefixed_name) = self.prefix_if_also_location(id) {
            return prefixed_name;
        }
        if self.is_printed_as_rank(id) {
            return self.mon_value(id);
        }
        // The text printer adds no prefix in this list, because an item may be a location. Without one, a monitor
        // named `7` would be read as rank 7.
        spell_mon_name(self.name(id)).into()
    }

    fn marked_monitor_in_json(&self, id: MonId) -> Value {
        if !self.is_printed_as_rank(id)
            && let Some(prefixed_name) = self.prefix_if_also_location(id)
        {
            return prefixed_name;
        }
        // JSON distinguishes the name `"7"` from the rank `7`, so a number needs no prefix.
        self.mon_value(id)
    }

    /// Returns the monitor's name with the `mon.` prefix, if a location has the same name. The reader tries locations
    /// first, so `marked_down east` would select the monitors at the location `east`, and not `mon.east`.
    fn prefix_if_also_location(&self, id: MonId) -> Option<Value> {
        let name = self.name(id);
        let is_also_location = self.scenario.monitors.iter().any(|mon| mon.location.as_deref() == Some(name));
        is_also_location.then(|| ["mon.", name].concat().into())
    }

    fn is_whole_location_marked(&self, location: &str) -> bool {
        let monitors = self.scenario.monitors.iter().enumerate();
        monitors
            .filter(|(_, mon)| mon.location.as_deref() == Some(location))
            .all(|(index, _)| self.scenario.marked_down.contains(&MonId(index as u8)))
    }

    fn changed_option_fields(&self) -> Vec<Field> {
        let defaults = Options::default();
        let values = OPTIONS.iter().map(|option| (option, option.get(&self.scenario.options)));
        let changed_options = values.filter(|(option, raw_value)| *raw_value != option.get(&defaults));
        changed_options.map(|(option, raw_value)| self.option_field(option, raw_value)).collect()
    }

    pub(crate) fn option_field(&self, option: &OptionInfo, raw_value: u64) -> Field {
        let value: Value = match option.unit {
            Unit::Seconds | Unit::Margin => Number::millionths(raw_value).into(),
            Unit::Factor => Number::thousandths(raw_value).into(),
            Unit::Count | Unit::Strategy => raw_value.into(),
            Unit::Flag => (raw_value != 0).into(),
            Unit::Names => {
                let ids = RankSet(raw_value).iter().map(|bit| MonId(bit.0));
                let names: Vec<String> = ids.map(|id| spell_mon_name(self.name(id))).collect();
                names.join(",").into()
            }
        };
        Field::new(option.name, value)
    }

    fn expectation_fields(&self, expectation: &Expect) -> Vec<Field> {
        let mut fields = vec![value::timing_field(expectation.when)];
        if expectation.never {
            fields.push(Field::new("never", true));
        }

        for condition in &expectation.conditions {
            let field = conditions::to_field(condition, self);
            match fields.iter_mut().find(|other| other.name == field.name) {
                None => fields.push(field),
                Some(existing_field) => append_occurrence(&mut existing_field.value, field.value),
            }
        }
        fields
    }
}

/// Adds another occurrence of a condition to its field. A single occurrence is a plain value, and several are a list.
fn append_occurrence(field_value: &mut Value, occurrence: Value) {
    let mut occurrences = match field_value.items() {
        [] => vec![field_value.clone()],
        items => items.to_vec(),
    };
    occurrences.push(occurrence);
    *field_value = occurrences.into();
}
