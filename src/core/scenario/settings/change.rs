//! Applies changed settings to a scenario, and updates the actions, notes and `compare` lines that they affect.

use super::members::MonitorRemapping;
use super::{Setting, Settings, split_names};
use crate::mon::release::options::{OPTIONS, Unit};
use crate::mon::{Edition, ElectionRule, MonId, Release, Span, Time};
use crate::scenario::format::keywords::MODERN_ACTIONS;
use crate::scenario::{
    Action, By, Change, Condition, Every, Led, Origin, Scenario, Scripted, Share, Strategy, Then, limits,
};
use crate::text::{Lang, Phrase};

/// The parts of a scenario that were dropped because they do not fit the new settings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Left {
    /// The dropped actions, with their original monitor ids. Each refers to a removed monitor, needs the modern
    /// edition, or sets packet loss on a lossless session.
    pub script: Vec<Scripted>,
    /// Whether disallowed leaders, marked-down monitors or per-monitor releases were dropped, because Luminous does not
    /// support them.
    pub rules: bool,
    /// Whether the stretch mode tiebreaker was dropped.
    pub tiebreaker: bool,
    /// Whether the notes and questions were dropped.
    pub story: bool,
}

impl Left {
    /// Returns whether nothing was dropped.
    pub fn is_nothing(&self) -> bool {
        *self == Self::default()
    }
}

impl Settings {
    /// Returns a copy of `original` with these settings, and the parts that had to be dropped. Returns `None` if any
    /// setting is [invalid](Self::wrong).
    pub fn apply(&self, original: &Scenario) -> Option<(Scenario, Left)> {
        if self.all_wrong().next().is_some() {
            return None;
        }
        let remapping = MonitorRemapping::new(original, &self.names());
        let mut dropped_parts = Left::default();
        let mut scenario = Scenario {
            monitors: remapping.monitors.clone(),
            seed: self.stored_value(Setting::Seed)?,
            disallowed: remapping.remap_all(&original.disallowed),
            tiebreaker: original.tiebreaker.and_then(|mon| remapping.remap(mon)),
            marked_down: remapping.remap_all(&original.marked_down),
            rules_off: ElectionRule::ALL.into_iter().filter(|rule| self.text(Setting::Rule(*rule)) != "true").collect(),
            ..original.clone()
        };
        scenario.marked_down.sort_by_cached_key(|mon| u64::from(mon.0));
        dropped_parts.tiebreaker = scenario.tiebreaker != original.tiebreaker && scenario.tiebreaker.is_none();
        if let Origin::Ceph { down: down_mons, led: imported_leader, .. } = &mut scenario.origin {
            *down_mons = remapping.remap_all(down_mons);
            if let Led::Mon(mon) = *imported_leader {
                *imported_leader = remapping.remap(mon).map_or(Led::Unnamed, Led::Mon);
            }
            // Forget the leader imported from Ceph if the number of monitors changes, because its quorum no longer
            // applies.
            if self.names().len() != original.seats() {
                *imported_leader = Led::Unsaid;
            }
        }
        self.apply_strategy_and_edition(&mut scenario, &mut dropped_parts);
        let parse_duration = |setting| self.stored_value(setting).map(Span);
        let parse_fraction = |setting| Some(Share(self.stored_value(setting)? as u32));
        scenario.network.latency = (parse_duration(Setting::Shortest)?, parse_duration(Setting::Longest)?);
        scenario.network.session = self.session();
        scenario.network.loss = parse_fraction(Setting::Loss)?;
        scenario.network.duplicate = parse_fraction(Setting::Duplicate)?;
        for (index, option) in OPTIONS.iter().enumerate() {
            let setting = Setting::Option(index as u8);
            let stored_value = match option.unit {
                Unit::Flag => u64::from(self.text(setting) == "true"),
                Unit::Names => remapping.name_mask(split_names(self.text(setting))),
                _ => self.stored_value(setting)?,
            };
            option.set(&mut scenario.options, stored_value);
        }
        adapt_script(&mut scenario, &remapping, &mut dropped_parts);
        boot_added_monitors(&mut scenario, &remapping);
        adapt_story(&mut scenario, &remapping, &mut dropped_parts);
        adapt_comparison(&mut scenario, &remapping);
        Some((scenario, dropped_parts))
    }

    /// Sets the strategy, edition and release. For Luminous, also drops the settings that it does not support.
    fn apply_strategy_and_edition(&self, scenario: &mut Scenario, dropped: &mut Left) {
        let has_default_order = scenario.rank_order == scenario.usual_rank_order();
        let is_selected = |strategy: &Strategy| strategy.name() == self.text(Setting::Strategy);
        scenario.strategy = Strategy::ALL.into_iter().find(is_selected).unwrap_or_default();
        scenario.edition =
            if self.text(Setting::Edition) == Edition::Modern.name() { Edition::Modern } else { Edition::Luminous };
        if has_default_order {
            scenario.rank_order = scenario.usual_rank_order();
        }
        if scenario.edition == Edition::Modern {
            if let Some(release) = self.new_release() {
                set_cluster_release(scenario, Some(release));
            }
            return;
        }
        dropped.rules = !scenario.disallowed.is_empty()
            || !scenario.marked_down.is_empty()
            || scenario.monitors.iter().any(|mon| mon.release.is_some());
        dropped.tiebreaker |= scenario.tiebreaker.is_some();
        scenario.disallowed.clear();
        scenario.marked_down.clear();
        scenario.tiebreaker = None;
        set_cluster_release(scenario, None);
    }
}

/// Makes every monitor run `release`, or the edition's default release.
fn set_cluster_release(scenario: &mut Scenario, release: Option<Release>) {
    scenario.min_release = release;
    for monitor in &mut scenario.monitors {
        monitor.release = None;
    }
}

/// Adapts an action to the new monitors and settings. Returns `None` if it no longer applies.
fn adapt_action(action: &Action, scenario: &Scenario, remapping: &MonitorRemapping) -> Option<Action> {
    let is_supported = scenario.edition == Edition::Modern || !MODERN_ACTIONS.contains(&action.name());
    let action = remap_action(action, remapping).filter(|_| is_supported)?;
    action.check(scenario.monitors.len(), scenario.network.session).ok()?;
    Some(action)
}

/// Adapts all one-time and repeated actions, and moves those that no longer apply to `dropped`.
fn adapt_script(scenario: &mut Scenario, remapping: &MonitorRemapping, dropped: &mut Left) {
    let adapt = |action: &Action| adapt_action(action, scenario, remapping);
    let mut script = Vec::new();
    for scripted in &scenario.script {
        match adapt(&scripted.action) {
            Some(action) => script.push(Scripted { action, ..scripted.clone() }),
            None => dropped.script.push(scripted.clone()),
        }
    }
    let mut repeated_actions = Vec::new();
    for repeated_action in &scenario.every {
        repeated_actions.extend(adapt_repeated_action(repeated_action, &adapt, &mut dropped.script));
    }
    (scenario.script, scenario.every) = (script, repeated_actions);
}

/// Adds the new monitors to the script's first `boot` action if that action lists monitors by name, because they would
/// otherwise never start.
fn boot_added_monitors(scenario: &mut Scenario, remapping: &MonitorRemapping) {
    let is_member = |mon: &MonId| scenario.monitors[mon.index()].seat;
    let first_boot_mons = scenario.script.iter_mut().find_map(|scripted| match &mut scripted.action {
        Action::Boot(mons) if mons.is_empty() || mons.iter().any(is_member) => Some(mons),
        _ => None,
    });
    if let Some(mons) = first_boot_mons.filter(|mons| !mons.is_empty()) {
        mons.extend(remapping.added_mons());
    }
}

/// Drops the steps of a repeated action that no longer apply. The remaining steps keep their times.
fn adapt_repeated_action(
    repeated_action: &Every,
    adapt: &dyn Fn(&Action) -> Option<Action>,
    dropped: &mut Vec<Scripted>,
) -> Option<Every> {
    let mut adapted_repetition: Option<Every> = None;
    let mut delay_since_kept_step = Span::ZERO;
    let first_step = (Span::ZERO, &repeated_action.action);
    let follow_ups = repeated_action.then.iter().map(|follow_up| (follow_up.after, &follow_up.action));
    for (step_delay, action) in std::iter::once(first_step).chain(follow_ups) {
        delay_since_kept_step = Span(delay_since_kept_step.0.saturating_add(step_delay.0));
        let Some(action) = adapt(action) else {
            dropped.push(Scripted {
                at: repeated_action.from + delay_since_kept_step,
                action: action.clone(),
                by: By::Author,
            });
            continue;
        };
        // The waits of removed steps add up, and can exceed the longest time that a scenario can express.
        let delay = std::mem::take(&mut delay_since_kept_step).min(Span(limits::TIME_MAX));
        match &mut adapted_repetition {
            Some(adapted_repetition) => adapted_repetition.then.push(Then { after: delay, action }),
            None => {
                let postpone = |time: Time| Time((time + delay).0.min(limits::TIME_MAX));
                adapted_repetition = Some(Every {
                    period: repeated_action.period,
                    from: postpone(repeated_action.from),
                    to: postpone(repeated_action.to),
                    action,
                    then: Vec::new(),
                });
            }
        }
    }
    adapted_repetition
}

/// Maps an action to the new monitor ids. Returns `None` if too few of its monitors remain.
fn remap_action(action: &Action, remapping: &MonitorRemapping) -> Option<Action> {
    let mut action = action.clone();
    match &mut action {
        Action::Boot(mons)
        | Action::Kill(mons)
        | Action::Restart(mons)
        | Action::Pause(mons)
        | Action::Resume(mons)
        | Action::Wipe(mons)
        | Action::Terminate(mons)
        | Action::KillHost(mons) => {
            // Leave an empty list as it is, because it means all monitors.
            if !mons.is_empty() {
                *mons = remapping.remap_all(mons);
                mons.first()?;
            }
        }
        Action::Partition { groups, .. } => {
            for group in groups.iter_mut() {
                *group = remapping.remap_all(group);
            }
            groups.retain(|group| !group.is_empty());
            groups.get(1)?;
        }
        other_action => {
            let mut all_mons_remain = true;
            other_action.each_mon(&mut |mon| match remapping.remap(*mon) {
                Some(new_id) => *mon = new_id,
                None => all_mons_remain = false,
            });
            if !all_mons_remain {
                return None;
            }
        }
    }
    Some(action)
}

/// Removes the `compare` lines if any of them is invalid under the new settings.
fn adapt_comparison(scenario: &mut Scenario, remapping: &MonitorRemapping) {
    let is_still_valid = |change: &Change| match change {
        Change::Strategy(_) => scenario.edition == Edition::Modern,
        Change::Loss(_) => scenario.network.session.may_lose(),
        Change::With(_, action) | Change::Without(_, action) => {
            adapt_action(action, scenario, remapping).as_ref() == Some(action)
        }
        _ => true,
    };
    if !scenario.compare.iter().all(is_still_valid) {
        scenario.compare.clear();
    }
    scenario.drop_invalid_comparison();
}

/// Drops expectations about removed monitors. Also drops the notes and questions if they may no longer be true: when an
/// expectation was dropped, or an action in a lesson would change.
fn adapt_story(scenario: &mut Scenario, remapping: &MonitorRemapping, dropped: &mut Left) {
    let try_remap_condition = |condition: &mut Condition| match condition {
        Condition::Leader(Some(mon))
        | Condition::State(mon, _)
        | Condition::BranchTaken(_, Some(mon))
        | Condition::MonmapEpoch(mon, _)
        | Condition::Lease(mon, _)
        | Condition::ClockWarning(Some(mon))
        | Condition::LastCommitted(mon, _) => {
            let new_id = remapping.remap(*mon);
            *mon = new_id.unwrap_or(*mon);
            new_id.is_some()
        }
        Condition::Quorum(ranks) => ranks.iter().all(|rank| rank.index() < remapping.monitors.len()),
        _ => true,
    };
    let original_expect_count = scenario.expects.len();
    scenario.expects.retain_mut(|expectation| expectation.what.iter_mut().all(try_remap_condition));
    let is_unchanged = |action: &Action| adapt_action(action, scenario, remapping).as_ref() == Some(action);
    if scenario.expects.len() < original_expect_count || !scenario.lesson.actions().all(is_unchanged) {
        dropped.story = scenario.forget_story();
    }
}

#[doc(hidden)]
impl Scenario {
    /// Removes the notes, questions and loops. Returns whether there were any notes or questions.
    pub fn forget_story(&mut self) -> bool {
        self.loops.clear();
        let had_story = !self.notes.is_empty() || !self.asks.is_empty();
        self.notes.clear();
        self.asks.clear();
        self.lesson.notes.clear();
        self.lesson.questions.clear();
        had_story
    }

    /// Replaces the title with that of Sandbox. It is stored in English, and translated when it is displayed.
    pub(crate) fn use_sandbox_title(&mut self) {
        self.title = Lang::En.owned(Phrase::NavSandboxTitle);
        self.lesson.title.clear();
    }
}
