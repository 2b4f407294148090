//! Applies changed settings to a scenario, and updates the actions, notes and `compare` lines that they affect.

use super::members::MonitorRemapping;
use super::{Setting, Settings, split_names};
use crate::mon::release::options::{OPTIONS, Unit};
use crate::mon::{Edition, ElectionRule, MonId, Options, Rank, Release, Span, Strategy, Time};
use crate::scenario::format::keywords::MODERN_ACTIONS;
use crate::scenario::{
    By, Change, Condition, Every, Origin, Question, ReportedLeader, Scenario, Scripted, Then, action_name, limits,
};
use crate::sim::{Action, Network, Share};
use crate::text::{Lang, phrase};

/// The parts of a scenario that were dropped because they do not fit the new settings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DroppedParts {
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

impl Settings {
    /// Returns a copy of `original` with these settings, and the parts that had to be dropped. Returns `None` if any
    /// setting is [invalid](Self::wrong).
    pub fn apply(&self, original: &Scenario) -> Option<(Scenario, DroppedParts)> {
        if self.invalid_settings().next().is_some() {
            return None;
        }

        let names = self.names();
        let remapping = MonitorRemapping::new(original, &names);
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
        let changes_member_count = names.len() != original.monmap_size();
        adapt_origin(&mut scenario.origin, &remapping, changes_member_count);

        let loses_tiebreaker = original.tiebreaker.is_some() && scenario.tiebreaker.is_none();
        let mut dropped_parts = DroppedParts { tiebreaker: loses_tiebreaker, ..DroppedParts::default() };
        self.apply_strategy_and_edition(&mut scenario, &mut dropped_parts);
        self.apply_network(&mut scenario.network)?;
        self.apply_options(&mut scenario.options, &remapping)?;

        adapt_script(&mut scenario, &remapping, &mut dropped_parts);
        boot_added_monitors(&mut scenario, &remapping);
        adapt_story(&mut scenario, original, &remapping, &mut dropped_parts);
        adapt_comparison(&mut scenario, &remapping);
        Some((scenario, dropped_parts))
    }

    /// Returns `None` if a network setting is invalid.
    fn apply_network(&self, network: &mut Network) -> Option<()> {
        let min_latency = Span(self.stored_value(Setting::MinLatency)?);
        let max_latency = Span(self.stored_value(Setting::MaxLatency)?);
        network.latency = (min_latency, max_latency);
        network.session = self.session();
        network.loss = Share(self.stored_value(Setting::Loss)? as u32);
        network.duplicate = Share(self.stored_value(Setting::Duplicate)? as u32);
        Some(())
    }

    /// Returns `None` if the value of an option is invalid.
    fn apply_options(&self, options: &mut Options, remapping: &MonitorRemapping) -> Option<()> {
        for (index, option) in OPTIONS.iter().enumerate() {
            let setting = Setting::Option(index as u8);
            let stored_value = match option.unit {
                Unit::Flag => u64::from(self.text(setting) == "true"),
                Unit::Names => remapping.name_mask(split_names(self.text(setting))),
                _ => self.stored_value(setting)?,
            };
            option.set(options, stored_value);
        }
        Some(())
    }

    /// Sets the strategy, edition and release. For Luminous, also drops the settings that it does not support.
    fn apply_strategy_and_edition(&self, scenario: &mut Scenario, dropped: &mut DroppedParts) {
        let has_default_order = scenario.rank_order == scenario.default_rank_order();
        let is_selected = |strategy: &Strategy| strategy.name() == self.text(Setting::Strategy);
        scenario.strategy = Strategy::ALL.into_iter().find(is_selected).unwrap_or_default();
        scenario.edition =
            if self.text(Setting::Edition) == Edition::Modern.name() { Edition::Modern } else { Edition::Luminous };
        if has_default_order {
            scenario.rank_order = scenario.default_rank_order();
        }

        if scenario.edition == Edition::Modern {
            if let Some(release) = self.replacement_release() {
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

/// Updates what an import recorded about the leader and the monitors that were down.
fn adapt_origin(origin: &mut Origin, remapping: &MonitorRemapping, changes_member_count: bool) {
    let Origin::Ceph { down: down_mons, leader: imported_leader, .. } = origin else { return };
    *down_mons = remapping.remap_all(down_mons);

    if changes_member_count {
        // Forget the leader imported from Ceph, because its quorum no longer applies.
        *imported_leader = ReportedLeader::Unknown;
    } else if let ReportedLeader::Mon(mon) = *imported_leader {
        *imported_leader = remapping.remap(mon).map_or(ReportedLeader::Unnamed, ReportedLeader::Mon);
    }
}

/// Adapts an action to the new monitors and settings. Returns `None` if it no longer applies.
fn adapt_action(action: &Action, scenario: &Scenario, remapping: &MonitorRemapping) -> Option<Action> {
    if scenario.edition != Edition::Modern && MODERN_ACTIONS.contains(&action_name(action)) {
        return None;
    }

    let action = remap_action(action, remapping)?;
    let is_valid = action.check(scenario.monitors.len(), scenario.network.session).is_ok();
    is_valid.then_some(action)
}

/// Whether an action still applies exactly as it is written.
fn is_unaffected(action: &Action, scenario: &Scenario, remapping: &MonitorRemapping) -> bool {
    adapt_action(action, scenario, remapping).as_ref() == Some(action)
}

/// Adapts all one-time and repeated actions, and moves those that no longer apply to `dropped`.
fn adapt_script(scenario: &mut Scenario, remapping: &MonitorRemapping, dropped: &mut DroppedParts) {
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

    scenario.script = script;
    scenario.every = repeated_actions;
}

/// Adds the new monitors to the script's startup if that action lists monitors by name, because they would
/// otherwise never start.
fn boot_added_monitors(scenario: &mut Scenario, remapping: &MonitorRemapping) {
    if let Some(index) = scenario.startup_index()
        && let Action::Boot(mons) = &mut scenario.script[index].action
        && !mons.is_empty()
    {
        mons.extend(remapping.added_mons());
    }
}

/// Drops the steps of a repeated action that no longer apply. The remaining steps keep their times.
fn adapt_repeated_action(
    repeated_action: &Every,
    adapt: &dyn Fn(&Action) -> Option<Action>,
    dropped: &mut Vec<Scripted>,
) -> Option<Every> {
    let first_step = (Span::ZERO, &repeated_action.action);
    let follow_ups = repeated_action.then.iter().map(|follow_up| (follow_up.after, &follow_up.action));

    let mut kept_steps = Vec::new();
    let mut at = repeated_action.from;
    let mut delay_since_kept_step = Span::ZERO;
    for (step_delay, action) in std::iter::once(first_step).chain(follow_ups) {
        at += step_delay;
        delay_since_kept_step = delay_since_kept_step + step_delay;
        if let Some(action) = adapt(action) {
            // The waits of removed steps add up, and can exceed the longest time that a scenario can express.
            kept_steps.push(Then { after: delay_since_kept_step.min(Span(limits::TIME_MAX)), action });
            delay_since_kept_step = Span::ZERO;
        } else {
            dropped.push(Scripted { at, action: action.clone(), by: By::Author });
        }
    }

    let mut kept_steps = kept_steps.into_iter();
    let Then { after: first_delay, action } = kept_steps.next()?;
    let postpone = |time: Time| (time + first_delay).min(Time(limits::TIME_MAX));
    Some(Every {
        period: repeated_action.period,
        from: postpone(repeated_action.from),
        to: postpone(repeated_action.to),
        action,
        then: kept_steps.collect(),
    })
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
                if mons.is_empty() {
                    return None;
                }
            }
        }
        Action::Partition { groups, .. } => {
            for group in groups.iter_mut() {
                *group = remapping.remap_all(group);
            }
            groups.retain(|group| !group.is_empty());
            if groups.len() < 2 {
                return None;
            }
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
        Change::Loss(_) => scenario.network.session.supports_loss(),
        Change::With(_, action) | Change::Without(_, action) => is_unaffected(action, scenario, remapping),
        _ => true,
    };
    if !scenario.compare.iter().all(is_still_valid) {
        scenario.compare.clear();
    }
    scenario.drop_invalid_comparison();
}

/// Drops expectations about removed monitors. Also drops the notes and questions if they may no longer be true: when an
/// expectation was dropped, or an action in a lesson would change.
fn adapt_story(scenario: &mut Scenario, original: &Scenario, remapping: &MonitorRemapping, dropped: &mut DroppedParts) {
    let new_ranks = new_starting_ranks(scenario, original, remapping);
    scenario.expects.retain_mut(|expectation| {
        expectation.conditions.iter_mut().all(|condition| try_remap_condition(condition, remapping, &new_ranks))
    });
    let has_dropped_expectation = scenario.expects.len() < original.expects.len();
    let has_affected_question =
        scenario.questions.iter().flat_map(Question::actions).any(|action| !is_unaffected(action, scenario, remapping));

    if has_dropped_expectation || has_affected_question {
        dropped.story = scenario.remove_story();
    }
}

/// Returns each monitor's starting rank in `scenario`, indexed by its rank in `original`. A removed monitor has `None`.
fn new_starting_ranks(scenario: &Scenario, original: &Scenario, remapping: &MonitorRemapping) -> Vec<Option<Rank>> {
    let new_order = scenario.by_rank();
    let new_rank = |old_id: MonId| {
        let new_id = remapping.remap(old_id)?;
        let index = new_order.iter().position(|id| *id == new_id)?;
        Some(Rank(index as u8))
    };
    original.by_rank().into_iter().map(new_rank).collect()
}

/// Maps a condition to the new monitor ids and ranks. Returns `false` if it refers to a removed monitor.
fn try_remap_condition(condition: &mut Condition, remapping: &MonitorRemapping, new_ranks: &[Option<Rank>]) -> bool {
    match condition {
        Condition::Leader(Some(mon))
        | Condition::State(mon, _)
        | Condition::BranchTaken(_, Some(mon))
        | Condition::MonmapEpoch(mon, _)
        | Condition::Lease(mon, _)
        | Condition::ClockWarning(Some(mon))
        | Condition::LastCommitted(mon, _) => {
            let Some(new_id) = remapping.remap(*mon) else { return false };
            *mon = new_id;
            true
        }
        Condition::Quorum(ranks) => {
            let new_rank = |rank: Rank| new_ranks.get(rank.index()).copied().flatten();
            let Some(new_quorum) = ranks.iter().map(new_rank).collect() else { return false };
            *ranks = new_quorum;
            true
        }
        _ => true,
    }
}

#[doc(hidden)]
impl Scenario {
    /// Removes the notes, questions, loops and `hide` lines. Returns whether there were any notes or questions.
    pub fn remove_story(&mut self) -> bool {
        let had_story = self.has_story();
        self.hide.clear();
        self.loops.clear();
        self.notes.clear();
        self.questions.clear();
        had_story
    }

    /// Replaces the title with that of Sandbox. It is stored in English, and translated when it is displayed.
    pub fn use_sandbox_title(&mut self) {
        self.title = Lang::En.owned(phrase::NavSandboxTitle);
        self.title_translations.clear();
    }
}
