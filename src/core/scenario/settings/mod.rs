//! The model behind the settings form: the text of each field, its validation, and the resulting scenario.
//!
//! [`Settings::of`] reads the fields from a scenario, [`Settings::set`] edits one, and [`Settings::wrong`] validates
//! it. [`Settings::apply`] builds the updated scenario; the `change` module adapts its monitors, script and
//! expectations.

mod change;
mod groups;
mod members;
mod release;
#[cfg(test)]
mod tests;

pub use change::Left;
pub use groups::Group;

use super::format::keywords::strip_mon_prefix;
use super::format::read::check_name;
use crate::mon::release::options::{OPTIONS, OptionInfo, Unit};
use crate::mon::{ElectionRule, RankSet};
use crate::scenario::syntax::{Number, parse_time};
use crate::scenario::{Edition, MonSpec, Scenario, Session, Share, Strategy, limits};
use release::ReleaseChoice;

/// A field of the settings form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    /// The number of monitors in the initial monmap.
    Monitors,
    Names,
    /// The edition. The form shows it as a choice of releases.
    Edition,
    Strategy,
    Seed,
    /// The minimum network latency.
    Shortest,
    /// The maximum network latency.
    Longest,
    Session,
    Loss,
    Duplicate,
    /// A Ceph option, by its index in the option table.
    Option(u8),
    /// Whether an election rule is on.
    Rule(ElectionRule),
}

/// The type of input that a setting accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Number,
    /// A list of monitor names.
    Words,
    Choice(&'static [&'static str]),
    Flag,
}

/// The settings that are not Ceph options: five for the cluster, and then five for the network.
const GENERAL_SETTINGS: [Setting; 10] = [
    Setting::Monitors,
    Setting::Names,
    Setting::Edition,
    Setting::Strategy,
    Setting::Seed,
    Setting::Shortest,
    Setting::Longest,
    Setting::Session,
    Setting::Loss,
    Setting::Duplicate,
];

impl Setting {
    pub fn all() -> impl Iterator<Item = Self> {
        let options = (0..OPTIONS.len()).map(|index| Self::Option(index as u8));
        GENERAL_SETTINGS.into_iter().chain(options).chain(ElectionRule::ALL.map(Self::Rule))
    }

    pub fn at(index: usize) -> Option<Self> {
        Self::all().nth(index)
    }

    pub fn named(name: &str) -> Option<Self> {
        Some(Self::Option(OPTIONS.iter().position(|option| option.name == name)? as u8))
    }

    pub fn option(self) -> Option<&'static OptionInfo> {
        if let Self::Option(index) = self { OPTIONS.get(usize::from(index)) } else { None }
    }

    pub fn kind(self) -> Kind {
        match (self, self.option().map(|option| option.unit)) {
            (Self::Edition, _) => Kind::Choice(&Edition::NAMES),
            (Self::Strategy, _) => Kind::Choice(&Strategy::NAMES),
            (Self::Session, _) => Kind::Choice(&Session::NAMES),
            (Self::Names, _) | (_, Some(Unit::Names)) => Kind::Words,
            (Self::Rule(_), _) | (_, Some(Unit::Flag)) => Kind::Flag,
            _ => Kind::Number,
        }
    }

    /// Returns the default value as text, or `None` if the setting has no default.
    pub fn usual(self) -> Option<String> {
        let lacks_default = matches!(self, Self::Monitors | Self::Names | Self::Seed);
        (!lacks_default).then(|| self.format_value(&Scenario::of(0)))
    }

    fn format_value(self, scenario: &Scenario) -> String {
        let network = &scenario.network;
        let stored_value = match self {
            Self::Monitors => scenario.seats() as u64,
            Self::Names => return monitor_names(&scenario.monitors[..scenario.seats()]).join(" "),
            Self::Edition => return scenario.edition.name().to_owned(),
            Self::Strategy => return scenario.strategy.name().to_owned(),
            Self::Seed => scenario.seed,
            Self::Shortest => network.latency.0.0,
            Self::Longest => network.latency.1.0,
            Self::Session => return network.session.name().to_owned(),
            Self::Loss => network.loss.0.into(),
            Self::Duplicate => network.duplicate.0.into(),
            Self::Rule(rule) => return (!scenario.rules_off.contains(rule)).to_string(),
            Self::Option(_) => self.option().map_or(0, |option| option.get(&scenario.options)),
        };
        match self.option().map(|option| option.unit) {
            Some(Unit::Flag) => String::from(if stored_value == 0 { "false" } else { "true" }),
            Some(Unit::Names) => {
                let monitors = RankSet(stored_value).iter().filter_map(|bit| scenario.monitors.get(bit.index()));
                monitors.map(|mon| mon.name.as_str()).collect::<Vec<_>>().join(" ")
            }
            _ => self.format_number(stored_value),
        }
    }

    /// Returns the index of this setting in [`Self::all`].
    pub fn place(self) -> usize {
        match self {
            Self::Option(index) => GENERAL_SETTINGS.len() + usize::from(index),
            Self::Rule(rule) => GENERAL_SETTINGS.len() + OPTIONS.len() + rule as usize,
            setting => GENERAL_SETTINGS.iter().position(|other| *other == setting).unwrap_or_default(),
        }
    }

    /// Returns `(scale, (min, max))`. The stored value is the displayed value times `scale`, such as 1,000 from
    /// milliseconds to microseconds. `min` and `max` are inclusive limits on the stored value.
    fn scale_and_range(self) -> (u32, (u64, u64)) {
        match self {
            Self::Monitors => (1, (1, limits::MONS_MAX)),
            Self::Shortest | Self::Longest => (1_000, (0, limits::LATENCY_MAX)),
            Self::Loss | Self::Duplicate => (10_000, (0, Share::ALL.0.into())),
            _ => self.option().map_or((1, (0, u64::MAX)), |option| limits::option_scale_and_range(option.unit)),
        }
    }

    fn format_number(self, stored_value: u64) -> String {
        let (scale, _) = self.scale_and_range();
        let number = if scale == 1 {
            Number::whole(stored_value)
        } else {
            Number::millionths(stored_value * u64::from(1_000_000 / scale))
        };
        number.to_string()
    }

    fn parse(self, text: &str) -> Option<u64> {
        let text = text.trim();
        let (scale, (min, max)) = self.scale_and_range();
        let number_text = text.strip_suffix('%').unwrap_or(text).trim_end();
        let is_duration_option = self.option().is_some_and(|option| option.unit == Unit::Seconds);
        let stored_value = match Number::parse_typed(number_text) {
            Some(number) => number.scaled(scale),
            None if is_duration_option || matches!(self, Self::Shortest | Self::Longest) => parse_time(text),
            None => None,
        };
        stored_value.filter(|stored_value| (min..=max).contains(stored_value))
    }
}

/// A validation error for one setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wrong {
    /// The text is not a valid number. Holds the minimum, the maximum and the allowed number of decimal places.
    Number(String, String, u8),
    /// The minimum latency exceeds the maximum.
    Order,
    /// The session type does not support packet loss.
    LosesNothing,
    /// The session type does not support duplicates.
    ComesOnce,
    /// This monitor name is invalid.
    Name(String),
    /// This monitor name is listed more than once.
    Twice(String),
    /// There are more monitors than the simulator supports.
    TooMany,
    /// No monitor has this name.
    Nobody(String),
}

/// The contents of the settings form, as typed. The values may be invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    field_texts: Vec<String>,
    /// Names that were removed by lowering the monitor count. Raising the count restores them.
    removed_names: Vec<String>,
    /// The names of the scenario's monitors that are not in the initial monmap.
    non_member_names: Vec<String>,
    release: ReleaseChoice,
}

impl Settings {
    pub fn of(scenario: &Scenario) -> Self {
        Self {
            field_texts: Setting::all().map(|setting| setting.format_value(scenario)).collect(),
            removed_names: Vec::new(),
            non_member_names: monitor_names(&scenario.monitors[scenario.seats()..]),
            release: ReleaseChoice::new(scenario),
        }
    }

    pub fn text(&self, setting: Setting) -> &str {
        match setting {
            // Override the selected edition, because strategies other than classic require the modern one.
            Setting::Edition if self.text(Setting::Strategy) != Strategy::Classic.name() => Edition::Modern.name(),
            Setting::Rule(_) if self.text(Setting::Edition) == Edition::Modern.name() => "true",
            _ => self.field_texts.get(setting.place()).map_or("", String::as_str),
        }
    }

    /// Changes a setting and those that depend on it. The monitor count and names stay in sync, and selecting Luminous
    /// resets the strategy to classic.
    pub fn set(&mut self, setting: Setting, text: &str) {
        text.clone_into(&mut self.field_texts[setting.place()]);
        match setting {
            Setting::Monitors => {
                if let Some(count) = setting.parse(text) {
                    self.resize_names(count as usize);
                }
            }
            Setting::Names => {
                self.field_texts[Setting::Monitors.place()] =
                    Setting::Monitors.format_number(self.names().len() as u64);
            }
            Setting::Edition if text == Edition::Luminous.name() => {
                self.set(Setting::Strategy, Strategy::Classic.name());
            }
            Setting::Strategy => self.release.suspended_strategy = None,
            _ => {}
        }
    }

    /// Increments the seed, wrapping around at the maximum.
    pub fn another_seed(&mut self) {
        let seed = Setting::Seed.parse(self.text(Setting::Seed)).unwrap_or(0);
        self.set(Setting::Seed, &Setting::Seed.format_number(seed.wrapping_add(1)));
    }

    /// Validates `setting`, and returns its error if it is invalid.
    pub fn wrong(&self, setting: Setting) -> Option<Wrong> {
        match setting.kind() {
            Kind::Choice(_) | Kind::Flag => None,
            Kind::Words => self.validate_names(setting),
            Kind::Number => {
                let Some(stored_value) = self.stored_value(setting) else {
                    let (scale, (min, max)) = setting.scale_and_range();
                    return Some(Wrong::Number(
                        setting.format_number(min),
                        setting.format_number(max),
                        scale.ilog10() as u8,
                    ));
                };
                let session = self.session();
                match setting {
                    Setting::Longest => self
                        .stored_value(Setting::Shortest)
                        .is_some_and(|min_latency| min_latency > stored_value)
                        .then_some(Wrong::Order),
                    Setting::Loss if stored_value > 0 && !session.may_lose() => Some(Wrong::LosesNothing),
                    Setting::Duplicate if stored_value > 0 && session != Session::Lossy => Some(Wrong::ComesOnce),
                    _ => None,
                }
            }
        }
    }

    /// Returns the settings that are invalid.
    pub fn all_wrong(&self) -> impl Iterator<Item = Setting> {
        Setting::all().filter(|setting| self.wrong(*setting).is_some())
    }

    fn validate_names(&self, setting: Setting) -> Option<Wrong> {
        let names = self.names();
        let non_member_names = || self.non_member_names.iter().map(String::as_str).filter(|name| !names.contains(name));
        if setting != Setting::Names {
            let is_unknown = |name: &&str| !names.contains(name) && !non_member_names().any(|other| other == *name);
            return Some(Wrong::Nobody(split_names(self.text(setting)).find(is_unknown)?.to_owned()));
        }
        if let Some(name) = names.iter().find(|name| check_name(name).is_err()) {
            return Some(Wrong::Name(super::syntax::error::shorten(name)));
        }
        let is_duplicate = |(index, name): &(usize, &&str)| names[..*index].contains(name);
        if let Some((_, name)) = names.iter().enumerate().find(is_duplicate) {
            return Some(Wrong::Twice((*name).to_owned()));
        }
        if names.is_empty() {
            return Some(Wrong::Name(String::new()));
        }
        (names.len() + non_member_names().count() > limits::MONS_MAX as usize).then_some(Wrong::TooMany)
    }

    /// Parses a setting into its stored value. An empty field uses the default, if there is one.
    fn stored_value(&self, setting: Setting) -> Option<u64> {
        let text = self.text(setting);
        let default_text = setting.usual().filter(|_| text.trim().is_empty());
        setting.parse(default_text.as_deref().unwrap_or(text))
    }

    fn names(&self) -> Vec<&str> {
        split_names(self.text(Setting::Names)).collect()
    }

    fn session(&self) -> Session {
        let mut sessions = Session::ALL.into_iter();
        sessions.find(|session| session.name() == self.text(Setting::Session)).unwrap_or_default()
    }
}

fn monitor_names(monitors: &[MonSpec]) -> Vec<String> {
    monitors.iter().map(|mon| mon.name.clone()).collect()
}

fn split_names(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| c == ',' || c.is_whitespace()).filter(|word| !word.is_empty()).map(strip_mon_prefix)
}
