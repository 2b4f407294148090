//! The values entered in the Compare form, and the comparison that they describe.

use monscope_core::experiment::question::FaultQuestionKind;
use monscope_core::mon::release::options::OPTIONS;
use monscope_core::mon::{Edition, ElectionRule, Strategy};
use monscope_core::scenario::{Change, Scenario, Scripted, read_change};
use monscope_core::sim::Action;
use monscope_core::text::{LocalizedText, Phrase};

use crate::experiments::subject::Subject;
use crate::phrase;

/// The aspect of the scenario that differs between the two compared runs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ChangeKind {
    Strategy,
    Edition,
    Monitors,
    Option,
    Rule,
    Action,
}

impl ChangeKind {
    pub(super) const ALL: [Self; 6] =
        [Self::Strategy, Self::Edition, Self::Monitors, Self::Option, Self::Rule, Self::Action];

    pub(super) const fn title(self) -> Phrase {
        match self {
            Self::Strategy => phrase::CompareStrategy,
            Self::Edition => phrase::CompareEdition,
            Self::Monitors => phrase::CompareMonitors,
            Self::Option => phrase::CompareOption,
            Self::Rule => phrase::CompareRule,
            Self::Action => phrase::CompareAction,
        }
    }

    /// Returns the kind of change most likely to affect the run. The strategy matters only if a link fails.
    fn suggest(subject: &Subject) -> Self {
        if !subject.scenario_with_fault(None).rules_off.is_empty() {
            return Self::Rule;
        }
        match subject.scripted_fault().map(|fault| &fault.action) {
            None | Some(Action::Cut { .. }) => Self::Strategy,
            Some(_) => Self::Option,
        }
    }

    /// Returns the kind of fault that best demonstrates this kind of change.
    const fn default_fault(self) -> FaultQuestionKind {
        match self {
            Self::Strategy => FaultQuestionKind::BrokenLink,
            Self::Monitors => FaultQuestionKind::LostMajority,
            Self::Edition | Self::Option | Self::Rule | Self::Action => FaultQuestionKind::LeaderCrash,
        }
    }

    /// Returns the values for the drop-down menu, or an empty slice if the user enters the value as text.
    pub(super) const fn choices(self) -> &'static [&'static str] {
        match self {
            Self::Strategy => &Strategy::NAMES,
            Self::Edition => &Edition::NAMES,
            Self::Rule => &["on", "off"],
            _ => &[],
        }
    }

    /// Returns the label of each of the [`choices`](Self::choices).
    pub(super) fn choice_labels(self, scenario: &Scenario) -> Vec<String> {
        match self {
            Self::Edition => Edition::ALL.map(|edition| scenario.release_name_in(edition)).to_vec(),
            _ => self.choices().iter().map(|choice| (*choice).to_owned()).collect(),
        }
    }
}

/// The values entered in the Compare form.
#[derive(Clone, PartialEq)]
pub(super) struct Draft {
    pub kind: ChangeKind,
    /// The kind of fault to add if the scenario has none. Derived from `kind` until the user chooses one.
    pub fault_kind: Option<FaultQuestionKind>,
    pub is_fault_chosen: bool,
    /// The index in `OPTIONS` of the Ceph option to change.
    pub option_index: usize,
    pub rule: ElectionRule,
    /// The action to replace, or `None` to add an action at `time`.
    pub replaced_action: Option<Scripted>,
    pub time: String,
    /// The second run's value or action.
    pub value: String,
}

impl Draft {
    pub(super) fn new(subject: &Subject) -> Self {
        let kind = ChangeKind::suggest(subject);
        Self::suggest(kind, Some(kind.default_fault()), subject)
    }

    pub(super) fn with_kind(&self, kind: ChangeKind, subject: &Subject) -> Self {
        let fault_kind = if self.is_fault_chosen { self.fault_kind } else { Some(kind.default_fault()) };
        Self { is_fault_chosen: self.is_fault_chosen, ..Self::suggest(kind, fault_kind, subject) }
    }

    pub(super) fn with_fault_kind(&self, fault_kind: Option<FaultQuestionKind>, subject: &Subject) -> Self {
        // The action to replace may be the added fault, so it has to be suggested again.
        let draft =
            if self.kind == ChangeKind::Action { Self::suggest(self.kind, fault_kind, subject) } else { self.clone() };
        Self { fault_kind, is_fault_chosen: true, ..draft }
    }

    /// Creates a draft with a suggested value for the second run.
    fn suggest(kind: ChangeKind, fault_kind: Option<FaultQuestionKind>, subject: &Subject) -> Self {
        let scenario = &subject.scenario_with_fault(fault_kind).plain();
        let option_index = OPTIONS.iter().position(|option| option.name == "mon_lease").unwrap_or_default();
        let draft = Self {
            kind,
            fault_kind,
            is_fault_chosen: false,
            option_index,
            rule: scenario.rules_off.iter().next().unwrap_or(ElectionRule::WaitForAll),
            replaced_action: None,
            time: "10s".to_owned(),
            value: String::new(),
        };

        let value = match kind {
            ChangeKind::Strategy if scenario.strategy == Strategy::Connectivity => Strategy::Classic.name().to_owned(),
            ChangeKind::Strategy => Strategy::Connectivity.name().to_owned(),
            ChangeKind::Edition if scenario.edition == Edition::Modern => Edition::Luminous.name().to_owned(),
            ChangeKind::Edition => Edition::Modern.name().to_owned(),
            ChangeKind::Monitors => (scenario.monmap_size() + 2).to_string(),
            ChangeKind::Option => "2s".to_owned(),
            ChangeKind::Rule => return draft.with_rule(draft.rule, scenario),
            ChangeKind::Action => {
                let first_action = replaceable_actions(scenario).into_iter().next();
                return draft.with_replaced_action(first_action, scenario);
            }
        };
        Self { value, ..draft }
    }

    /// Selects the action to replace. Suggests a quorum exit instead of a kill and the reverse, and a kill of the
    /// lowest rank as an added action.
    pub(super) fn with_replaced_action(&self, replaced_action: Option<Scripted>, scenario: &Scenario) -> Self {
        let suggestion = match replaced_action.as_ref().map(|scripted| &scripted.action) {
            Some(Action::Kill(mons)) if mons.len() == 1 => Some(("quorum exit", mons[0])),
            Some(Action::QuorumExit(mon)) => Some(("kill", *mon)),
            Some(_) => None,
            None => scenario.by_rank().first().map(|mon| ("kill", *mon)),
        };
        let value = suggestion.map(|(verb, mon)| format!("{verb} mon.{}", scenario.monitors[mon.index()].name));
        Self { replaced_action, value: value.unwrap_or_default(), ..self.clone() }
    }

    pub(super) fn with_option(&self, option_index: usize, scenario: &Scenario) -> Self {
        let draft = Self { option_index, ..self.clone() };
        Self { value: draft.first_run_value(scenario).unwrap_or_default(), ..draft }
    }

    /// Selects a rule, with the state that the first run does not have.
    pub(super) fn with_rule(&self, rule: ElectionRule, scenario: &Scenario) -> Self {
        let value = if scenario.rules_off.contains(rule) { "on" } else { "off" };
        Self { rule, value: value.to_owned(), ..self.clone() }
    }

    /// Returns the first run's value of the compared setting, or `None` if the comparison changes an action.
    pub(super) fn first_run_value(&self, scenario: &Scenario) -> Option<String> {
        let current_setting = match self.kind {
            ChangeKind::Strategy => Change::Strategy(scenario.strategy),
            ChangeKind::Edition => return Some(scenario.release_name()),
            ChangeKind::Monitors => Change::Monitors(scenario.monmap_size()),
            ChangeKind::Option => Change::Option(self.option_index, OPTIONS[self.option_index].get(&scenario.options)),
            ChangeKind::Rule => Change::RuleOff(self.rule, scenario.rules_off.contains(self.rule)),
            ChangeKind::Action => return None,
        };

        // The value is the last word, as in `strategy classic`.
        scenario.change_text(&current_setting).rsplit(' ').next().map(str::to_owned)
    }

    /// Returns `scenario` with the second run's changes attached. `scenario` must come from [`Scenario::plain`]. Fails
    /// if the input is invalid or the two runs would be identical.
    pub(super) fn build_comparison(&self, scenario: &Scenario) -> Result<Scenario, LocalizedText> {
        let compare = self.parse_changes(scenario)?;
        let base_scenario = scenario.prepared_for(&compare)?;
        let first_run = Scenario { compare, ..base_scenario };

        let has_same_script = first_run.second_run()?.timeline() == first_run.timeline();
        if has_same_script && first_run.compare.iter().all(|change| is_unchanged(change, &first_run)) {
            return Err(phrase::CompareNoDifference.into());
        }
        Ok(first_run)
    }

    fn parse_changes(&self, scenario: &Scenario) -> Result<Vec<Change>, LocalizedText> {
        let parse_line = |line: String| read_change(&line, scenario).map_err(|error| error.message.clone());
        let value = self.value.trim();
        let line = match (self.kind, &self.replaced_action) {
            (ChangeKind::Strategy, _) => format!("strategy {value}"),
            (ChangeKind::Edition, _) => format!("edition {value}"),
            (ChangeKind::Monitors, _) => format!("monitors {value}"),
            (ChangeKind::Option, _) => format!("option {} {}", OPTIONS[self.option_index].name, value.replace(' ', "")),
            (ChangeKind::Rule, _) => format!("rule {} {value}", self.rule.name()),
            (ChangeKind::Action, None) => format!("at {} {value}", self.time.replace(' ', "")),
            (ChangeKind::Action, Some(Scripted { at, action, .. })) => {
                let removal = Change::Without(*at, action.clone());
                if value.is_empty() {
                    return Ok(vec![removal]);
                }
                let replacement = parse_line(format!("at {at}s {value}"))?;
                return Ok(vec![removal, replacement]);
            }
        };
        Ok(vec![parse_line(line)?])
    }
}

fn is_unchanged(change: &Change, scenario: &Scenario) -> bool {
    change.counterpart(scenario).is_none_or(|current_setting| current_setting == *change)
}

/// The actions that the form offers to replace.
pub(super) fn replaceable_actions(scenario: &Scenario) -> Vec<Scripted> {
    /// The maximum number of actions in the drop-down menu, beyond which it would be unusable.
    const MAX_ACTIONS: usize = 200;

    let boot_all = Action::Boot(Vec::new());
    let actions = scenario.timeline().into_iter().filter(|scripted| scripted.action != boot_all);
    actions.take(MAX_ACTIONS).collect()
}
