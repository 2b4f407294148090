//! The model behind the settings form: the text of each field, its validation, and the resulting scenario.
//!
//! [`Settings::of`] reads the fields from a scenario, [`Settings::set`] edits one, and [`Settings::error`] validates
//! it. [`Settings::apply`] builds the updated scenario; the `change` module adapts its monitors, script and
//! expectations.

mod change;
mod groups;
mod members;
mod release;
#[cfg(test)]
mod tests;

pub use change::DroppedParts;
pub use groups::Group;

use super::format::keywords::strip_mon_prefix;
use super::format::read::check_name;
use crate::mon::release::options::{OPTIONS, OptionInfo, Unit};
use crate::mon::{Edition, ElectionRule, RankSet, Strategy};
use crate::scenario::syntax::{Number, parse_time};
use crate::scenario::{Scenario, limits};
use crate::sim::{MonSpec, Session, Share};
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
    MinLatency,
    /// The maximum network latency.
    MaxLatency,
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
    Names,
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
    Setting::MinLatency,
    Setting::MaxLatency,
    Setting::Session,
    Setting::Loss,
    Setting::Duplicate,
];

impl Setting {
    pub fn all() -> impl Iterator<Item = Self> {
        let options = (0..OPTIONS.len()).map(|index| Self::Option(index as u8));
        GENERAL_SETTINGS.into_iter().chain(options).chain(ElectionRule::ALL.map(Self::Rule))
    }

    /// Returns the setting at this index in [`Self::all`].
    pub fn at(index: usize) -> Option<Self> {
        Self::all().nth(index)
    }

    /// Returns the setting for the Ceph option with this name.
    pub fn named(name: &str) -> Option<Self> {
        let index = OPTIONS.iter().position(|option| option.name == name)?;
        Some(Self::Option(index as u8))
    }

    pub fn option(self) -> Option<&'static OptionInfo> {
        if let Self::Option(index) = self { OPTIONS.get(usize::from(index)) } else { None }
    }

    /// Returns the unit of a Ceph option, or `None` for any other setting.
    fn unit(self) -> Option<Unit> {
        self.option().map(|option| option.unit)
    }

    pub fn kind(self) -> Kind {
        match self {
            Self::Edition => Kind::Choice(&Edition::NAMES),
            Self::Strategy => Kind::Choice(&Strategy::NAMES),
            Self::Session => Kind::Choice(&Session::NAMES),
            Self::Names => Kind::Names,
            Self::Rule(_) => Kind::Flag,
            _ => match self.unit() {
                Some(Unit::Names) => Kind::Names,
                Some(Unit::Flag) => Kind::Flag,
                _ => Kind::Number,
            },
        }
    }

    /// Returns the default value as text, or `None` if the setting has no default.
    pub fn default_text(self) -> Option<String> {
        match self {
            Self::Monitors | Self::Names | Self::Seed => None,
            _ => Some(self.format_value(&Scenario::of(0))),
        }
    }

    fn format_value(self, scenario: &Scenario) -> String {
        let network = &scenario.network;
        let (min_latency, max_latency) = network.latency;
        match self {
            Self::Monitors => self.format_number(scenario.monmap_size() as u64),
            Self::Names => monitor_names(&scenario.monitors[..scenario.monmap_size()]).join(" "),
            Self::Edition => scenario.edition.name().to_owned(),
            Self::Strategy => scenario.strategy.name().to_owned(),
            Self::Seed => self.format_number(scenario.seed),
            Self::MinLatency => self.format_number(min_latency.as_micros()),
            Self::MaxLatency => self.format_number(max_latency.as_micros()),
            Self::Session => network.session.name().to_owned(),
            Self::Loss => self.format_number(network.loss.0.into()),
            Self::Duplicate => self.format_number(network.duplicate.0.into()),
            Self::Rule(rule) => (!scenario.rules_off.contains(rule)).to_string(),
            Self::Option(_) => self.format_option(scenario),
        }
    }

    fn format_option(self, scenario: &Scenario) -> String {
        let stored_value = self.option().map_or(0, |option| option.get(&scenario.options));
        match self.unit() {
            Some(Unit::Flag) => String::from(if stored_value == 0 { "false" } else { "true" }),
            Some(Unit::Names) => {
                let monitors = RankSet(stored_value).iter().filter_map(|bit| scenario.monitors.get(bit.index()));
                monitors.map(|mon| mon.name.as_str()).collect::<Vec<_>>().join(" ")
            }
            _ => self.format_number(stored_value),
        }
    }

    /// Returns the index of this setting in [`Self::all`].
    pub fn index(self) -> usize {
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
            Self::MinLatency | Self::MaxLatency => (1_000, (0, limits::LATENCY_MAX)),
            Self::Loss | Self::Duplicate => (10_000, (0, Share::ALL.0.into())),
            _ => match self.unit() {
                Some(unit) => limits::option_scale_and_range(unit),
                None => (1, (0, u64::MAX)),
            },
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
        let number_text = text.strip_suffix('%').unwrap_or(text).trim_end();
        let is_duration = matches!(self, Self::MinLatency | Self::MaxLatency) || self.unit() == Some(Unit::Seconds);
        let (scale, (min, max)) = self.scale_and_range();

        let stored_value = match Number::parse_typed(number_text) {
            Some(number) => number.scaled(scale)?,
            None if is_duration => parse_time(text)?,
            None => return None,
        };
        (min..=max).contains(&stored_value).then_some(stored_value)
    }
}

/// A validation error for one setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SettingError {
    /// The text is not a valid number. Holds the minimum, the maximum and the allowed number of decimal places.
    InvalidNumber(String, String, u8),
    /// The minimum latency exceeds the maximum.
    LatencyOrder,
    /// The session type does not support packet loss.
    LossUnsupported,
    /// The session type does not support duplicates.
    DuplicatesUnsupported,
    /// This monitor name is invalid.
    InvalidName(String),
    /// This monitor name is listed more than once.
    DuplicateName(String),
    /// There are more monitors than the simulator supports.
    TooManyMonitors,
    /// No monitor has this name.
    UnknownMonitor(String),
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
            non_member_names: monitor_names(&scenario.monitors[scenario.monmap_size()..]),
            release: ReleaseChoice::new(scenario),
        }
    }

    /// Returns the text that the form shows for `setting`. Other settings can override the text that was set.
    pub fn text(&self, setting: Setting) -> &str {
        match setting {
            // Override the selected edition, because strategies other than classic require the modern one.
            Setting::Edition if self.text(Setting::Strategy) != Strategy::Classic.name() => Edition::Modern.name(),
            // Only Luminous can turn a rule off.
            Setting::Rule(_) if self.text(Setting::Edition) == Edition::Modern.name() => "true",
            _ => self.field_texts.get(setting.index()).map_or("", String::as_str),
        }
    }

    /// Changes a setting and those that depend on it. The monitor count and names stay in sync, and selecting Luminous
    /// resets the strategy to classic.
    pub fn set(&mut self, setting: Setting, text: &str) {
        text.clone_into(&mut self.field_texts[setting.index()]);
        match setting {
            Setting::Monitors => {
                if let Some(count) = setting.parse(text) {
                    self.resize_names(count as usize);
                }
            }
            Setting::Names => {
                let count = self.names().len() as u64;
                self.field_texts[Setting::Monitors.index()] = Setting::Monitors.format_number(count);
            }
            Setting::Edition if text == Edition::Luminous.name() => {
                self.set(Setting::Strategy, Strategy::Classic.name());
            }
            Setting::Strategy => self.release.suspended_strategy = None,
            _ => {}
        }
    }

    /// Increments the seed, wrapping around at the maximum.
    pub fn increment_seed(&mut self) {
        let seed = Setting::Seed.parse(self.text(Setting::Seed)).unwrap_or(0);
        self.set(Setting::Seed, &Setting::Seed.format_number(seed.wrapping_add(1)));
    }

    /// Validates `setting`, and returns its error if it is invalid.
    pub fn error(&self, setting: Setting) -> Option<SettingError> {
        match setting.kind() {
            Kind::Choice(_) | Kind::Flag => None,
            Kind::Names if setting == Setting::Names => self.validate_member_names(),
            Kind::Names => self.validate_name_references(setting),
            Kind::Number => self.validate_number(setting),
        }
    }

    /// Returns the settings that are invalid.
    fn invalid_settings(&self) -> impl Iterator<Item = Setting> {
        Setting::all().filter(|setting| self.error(*setting).is_some())
    }

    fn validate_number(&self, setting: Setting) -> Option<SettingError> {
        let Some(stored_value) = self.stored_value(setting) else {
            let (scale, (min, max)) = setting.scale_and_range();
            let decimal_places = scale.ilog10() as u8;
            return Some(SettingError::InvalidNumber(
                setting.format_number(min),
                setting.format_number(max),
                decimal_places,
            ));
        };

        let session = self.session();
        match setting {
            Setting::MaxLatency => {
                let min_latency = self.stored_value(Setting::MinLatency)?;
                (min_latency > stored_value).then_some(SettingError::LatencyOrder)
            }
            Setting::Loss if stored_value > 0 && !session.supports_loss() => Some(SettingError::LossUnsupported),
            Setting::Duplicate if stored_value > 0 && session != Session::Lossy => {
                Some(SettingError::DuplicatesUnsupported)
            }
            _ => None,
        }
    }

    fn validate_member_names(&self) -> Option<SettingError> {
        let names = self.names();
        if names.is_empty() {
            return Some(SettingError::InvalidName(String::new()));
        }
        if let Some(name) = names.iter().find(|name| check_name(name).is_err()) {
            return Some(SettingError::InvalidName(super::syntax::shorten(name)));
        }
        for (index, name) in names.iter().enumerate() {
            if names[..index].contains(name) {
                return Some(SettingError::DuplicateName((*name).to_owned()));
            }
        }

        let non_member_count = self.non_member_names.iter().filter(|name| !names.contains(&name.as_str())).count();
        let monitor_count = names.len() + non_member_count;
        (monitor_count > limits::MONS_MAX as usize).then_some(SettingError::TooManyMonitors)
    }

    /// Validates an option that lists monitors by name.
    fn validate_name_references(&self, setting: Setting) -> Option<SettingError> {
        let names = self.names();
        let is_known = |name: &str| names.contains(&name) || self.non_member_names.iter().any(|other| other == name);
        let unknown_name = split_names(self.text(setting)).find(|name| !is_known(name))?;
        Some(SettingError::UnknownMonitor(unknown_name.to_owned()))
    }

    /// Parses a setting into its stored value. An empty field uses the default, if there is one.
    fn stored_value(&self, setting: Setting) -> Option<u64> {
        let text = self.text(setting);
        if text.trim().is_empty()
            && let Some(default_text) = setting.default_text()
        {
            return setting.parse(&default_text);
        }
        setting.parse(text)
    }

    fn names(&self) -> Vec<&str> {
        split_names(self.text(Setting::Names)).collect()
    }

    fn session(&self) -> Session {
        let name = self.text(Setting::Session);
        Session::ALL.into_iter().find(|session| session.name() == name).unwrap_or_default()
    }
}

fn monitor_names(monitors: &[MonSpec]) -> Vec<String> {
    monitors.iter().map(|mon| mon.name.clone()).collect()
}

fn split_names(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| c == ',' || c.is_whitespace()).filter(|word| !word.is_empty()).map(strip_mon_prefix)
}
