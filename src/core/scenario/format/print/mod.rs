//! Prints a [`Scenario`] as JSON or text. Both outputs parse back to the same scenario.

mod value;

use super::grammar::{actions, changes, conditions};
use super::keywords::{bare, whole};
use super::text;
use crate::mon::release::options::{OPTIONS, OptionInfo, Unit};
use crate::mon::{MonId, Options, Rank, RankSet, Time};
use crate::scenario::syntax::{Field, Number, Value, duration, json};
use crate::scenario::{Action, Change, Expect, MonSpec, Scenario, default_name};

impl Scenario {
    /// Formats the scenario in the text format.
    pub fn to_text(&self) -> String {
        text::print(value::scenario(&Names { in_text: true, ..Names::of(self) }).fields(), self)
    }

    /// Like [`Self::to_text`], but refers to monitors by name, as the page does.
    pub(crate) fn to_named_text(&self) -> String {
        text::print(value::scenario(&Names::by_name(self)).fields(), self)
    }

    /// Like [`Self::action_line`], but refers to monitors by name.
    pub(crate) fn named_action_line(&self, at: Time, action: &Action) -> String {
        text::say("at", &[vec![Field::new("at_ms", at)], actions::fields(action, &Names::by_name(self))].concat())
    }

    /// Formats an expectation as a line of the text format.
    #[doc(hidden)]
    pub fn expect_line(&self, expect: &Expect) -> String {
        text::say("expect", &Names::of(self).expect(expect))
    }

    /// Formats an action without its time, such as `kill 0`.
    #[doc(hidden)]
    pub fn action_words(&self, action: &Action) -> String {
        actions::say(&actions::fields(action, &Names::of(self))).unwrap_or_default()
    }

    /// Formats an action as a line of the text format, such as `at 12s kill 0`.
    #[doc(hidden)]
    pub fn action_line(&self, at: Time, action: &Action) -> String {
        format!("at {} {}", duration(at.0), self.action_words(action))
    }

    /// Formats the arguments of a `compare` line, such as `option mon_lease 2s`.
    #[doc(hidden)]
    pub fn change_words(&self, change: &Change) -> String {
        changes::say(&changes::fields(change, &Names::of(self))).unwrap_or_default()
    }

    #[doc(hidden)]
    pub fn to_value(&self) -> Value {
        value::scenario(&Names::of(self))
    }

    /// Formats the scenario as JSON.
    pub fn to_json(&self) -> String {
        json::print_document(&self.to_value())
    }
}

/// Like [`Scenario::action_words`], but refers to monitors by name.
pub fn named_action_words(scenario: &Scenario, action: &Action) -> String {
    actions::say(&actions::fields(action, &Names::by_name(scenario))).unwrap_or_default()
}

/// Prints references to monitors: by initial rank if all members have default names, and by name otherwise. A monitor
/// outside the initial monmap is always printed by name.
pub struct Names<'a> {
    scenario: &'a Scenario,
    by_rank: Vec<MonId>,
    numbered: bool,
    in_text: bool,
}

impl<'a> Names<'a> {
    fn of(scenario: &'a Scenario) -> Self {
        let usual = |(place, mon): (usize, &MonSpec)| !mon.seat || mon.name == default_name(place);
        Self {
            scenario,
            by_rank: scenario.by_rank(),
            numbered: scenario.monitors.iter().enumerate().all(usual),
            in_text: false,
        }
    }

    fn by_name(scenario: &'a Scenario) -> Self {
        Self { numbered: false, in_text: true, ..Self::of(scenario) }
    }

    fn is_numbered(&self, id: MonId) -> bool {
        self.numbered && self.scenario.rank_of(id).is_some()
    }

    fn name(&self, id: MonId) -> &'a str {
        let mon = self.scenario.monitors.get(id.index());
        mon.map_or("", |mon| mon.name.as_str())
    }

    pub fn id(&self, rank: Rank) -> MonId {
        self.by_rank.get(rank.index()).copied().unwrap_or(MonId(rank.0))
    }

    pub fn mon_value(&self, id: MonId) -> Value {
        match self.name(id) {
            _ if self.is_numbered(id) => {
                Number::whole(self.by_rank.iter().position(|other| *other == id).unwrap_or(id.index()) as u64).into()
            }
            // A bare `none` would parse as "no monitor".
            "none" => "mon.none".into(),
            name => whole(name).into(),
        }
    }

    pub fn mon_values(&self, ids: &[MonId]) -> Value {
        ids.iter().map(|id| self.mon_value(*id)).collect()
    }

    /// Lists the monitors that are marked down. A location replaces its monitors if all of them are marked.
    fn marked_down(&self) -> Value {
        let monitors = &self.scenario.monitors;
        let is_marked = |place: usize| self.scenario.marked_down.contains(&MonId(place as u8));
        let is_whole = |there: &String| {
            let mut here = monitors.iter().enumerate();
            here.all(|(place, mon)| mon.location.as_ref() != Some(there) || is_marked(place))
        };
        let mut said: Vec<Value> = Vec::new();
        for (place, mon) in monitors.iter().enumerate().filter(|(place, _)| is_marked(*place)) {
            let id = MonId(place as u8);
            let by_name = self.in_text || !self.is_numbered(id);
            let is_location_too = |other: &MonSpec| other.location.as_ref() == Some(&mon.name);
            let one: Value = match mon.location.as_ref().filter(|there| is_whole(there)) {
                Some(there) => there.as_str().into(),
                None if by_name && monitors.iter().any(is_location_too) => ["mon.", &mon.name].concat().into(),
                None if self.in_text && !self.is_numbered(id) => bare(&whole(&mon.name)).into(),
                None => self.mon_value(id),
            };
            if !said.contains(&one) {
                said.push(one);
            }
        }
        said.into()
    }

    fn options(&self) -> Vec<Field> {
        let usual = Options::default();
        let all = OPTIONS.iter().map(|option| (option, option.get(&self.scenario.options)));
        let changed = all.filter(|(option, stored)| *stored != option.get(&usual));
        changed.map(|(option, stored)| self.option(option, stored)).collect()
    }

    pub fn option(&self, option: &OptionInfo, stored: u64) -> Field {
        let value: Value = match option.unit {
            Unit::Seconds | Unit::Margin => Number::millionths(stored).into(),
            Unit::Factor => Number::thousandths(stored).into(),
            Unit::Count | Unit::Strategy => stored.into(),
            Unit::Flag => (stored != 0).into(),
            Unit::Names => {
                let ids = RankSet(stored).iter().map(|bit| MonId(bit.0));
                ids.map(|id| bare(&whole(self.name(id)))).collect::<Vec<_>>().join(",").into()
            }
        };
        Field::new(option.name, value)
    }

    fn expect(&self, expect: &Expect) -> Vec<Field> {
        let mut fields = vec![value::when(expect.when)];
        if expect.never {
            fields.push(Field::new("never", true));
        }
        for condition in &expect.what {
            let field = conditions::value(condition, self);
            // Collect repeated conditions into a list.
            match fields.iter_mut().find(|other| other.name == field.name) {
                None => fields.push(field),
                Some(other) => {
                    let mut all = match other.value.items() {
                        [] => vec![other.value.clone()],
                        items => items.to_vec(),
                    };
                    all.push(field.value);
                    other.value = all.into();
                }
            }
        }
        fields
    }
}
