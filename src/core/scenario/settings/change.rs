//! Applies changed settings to a scenario, and adapts its script, story and comparison.

use super::members::Members;
use super::{Setting, Settings, words};
use crate::mon::release::options::{OPTIONS, Unit};
use crate::mon::{Edition, MonId, Span, Time};
use crate::scenario::format::keywords::MODERN_ACTIONS;
use crate::scenario::{
    Action, By, Change, Condition, Every, Led, Origin, Scenario, Scripted, Share, Strategy, Then, limits,
};

/// The parts of a scenario that were dropped because they do not fit the new settings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Left {
    /// The dropped actions, with their original monitor ids. Each refers to a removed monitor, needs the modern
    /// edition, or sets packet loss on a lossless session.
    pub script: Vec<Scripted>,
    /// Whether disallowed leaders, marked-down monitors or releases were dropped, because Luminous does not support
    /// them.
    pub rules: bool,
    pub tiebreaker: bool,
    pub story: bool,
}

impl Left {
    pub fn is_nothing(&self) -> bool {
        *self == Self::default()
    }
}

impl Settings {
    /// Returns a copy of `original` with these settings, and the parts that had to be dropped. Returns `None` if any
    /// setting is [invalid](Self::wrong).
    pub fn apply(&self, before: &Scenario) -> Option<(Scenario, Left)> {
        if self.all_wrong().next().is_some() {
            return None;
        }
        let members = Members::new(before, &self.names());
        let mut left = Left::default();
        let mut scenario = Scenario {
            monitors: members.monitors.clone(),
            seed: self.stored(Setting::Seed)?,
            disallowed: members.those(&before.disallowed),
            tiebreaker: before.tiebreaker.and_then(|mon| members.one(mon)),
            marked_down: members.those(&before.marked_down),
            ..before.clone()
        };
        scenario.marked_down.sort_by_cached_key(|mon| u64::from(mon.0));
        left.tiebreaker = scenario.tiebreaker != before.tiebreaker && scenario.tiebreaker.is_none();
        if let Origin::Ceph { down, led, .. } = &mut scenario.origin {
            *down = members.those(down);
            if let Led::Mon(mon) = *led {
                *led = members.one(mon).map_or(Led::Unnamed, Led::Mon);
            }
            // Ceph's output says nothing about the quorum of a cluster with other members.
            if self.names().len() != before.seats() {
                *led = Led::Unsaid;
            }
        }
        self.elects_by(&mut scenario, &mut left);
        let span = |setting| self.stored(setting).map(Span);
        let share = |setting| Some(Share(self.stored(setting)? as u32));
        scenario.network.latency = (span(Setting::Shortest)?, span(Setting::Longest)?);
        scenario.network.session = self.session();
        scenario.network.loss = share(Setting::Loss)?;
        scenario.network.duplicate = share(Setting::Duplicate)?;
        for (place, option) in OPTIONS.iter().enumerate() {
            let setting = Setting::Option(place as u8);
            let stored = match option.unit {
                Unit::Flag => u64::from(self.text(setting) == "true"),
                Unit::Names => members.named(words(self.text(setting))),
                _ => self.stored(setting)?,
            };
            option.set(&mut scenario.options, stored);
        }
        fit_script(&mut scenario, &members, &mut left);
        boot_added(&mut scenario, &members);
        fit_story(&mut scenario, &members, &mut left);
        fit_comparison(&mut scenario, &members);
        Some((scenario, left))
    }

    fn elects_by(&self, scenario: &mut Scenario, left: &mut Left) {
        let usual = scenario.rank_order == scenario.usual_rank_order();
        let named = |strategy: &Strategy| strategy.name() == self.text(Setting::Strategy);
        scenario.strategy = Strategy::ALL.into_iter().find(named).unwrap_or_default();
        scenario.edition =
            if self.text(Setting::Edition) == Edition::Modern.name() { Edition::Modern } else { Edition::Luminous };
        if usual {
            scenario.rank_order = scenario.usual_rank_order();
        }
        if scenario.edition == Edition::Modern {
            return;
        }
        left.rules = !scenario.disallowed.is_empty()
            || !scenario.marked_down.is_empty()
            || scenario.min_release.is_some()
            || scenario.monitors.iter().any(|mon| mon.release.is_some());
        left.tiebreaker |= scenario.tiebreaker.is_some();
        scenario.disallowed.clear();
        scenario.marked_down.clear();
        (scenario.tiebreaker, scenario.min_release) = (None, None);
        for monitor in &mut scenario.monitors {
            monitor.release = None;
        }
    }
}

/// Adapts an action to the new monitors and settings. Returns `None` if it no longer applies.
fn fit_action(action: &Action, scenario: &Scenario, members: &Members) -> Option<Action> {
    let known = scenario.edition == Edition::Modern || !MODERN_ACTIONS.contains(&action.name());
    let action = fit(action, members).filter(|_| known)?;
    action.check(scenario.monitors.len(), scenario.network.session).ok()?;
    Some(action)
}

fn fit_script(scenario: &mut Scenario, members: &Members, left: &mut Left) {
    let fit = |action: &Action| fit_action(action, scenario, members);
    let mut script = Vec::new();
    for scripted in &scenario.script {
        match fit(&scripted.action) {
            Some(action) => script.push(Scripted { action, ..scripted.clone() }),
            None => left.script.push(scripted.clone()),
        }
    }
    let mut all = Vec::new();
    for every in &scenario.every {
        all.extend(fit_every(every, &fit, &mut left.script));
    }
    (scenario.script, scenario.every) = (script, all);
}

/// A script that boots monitors by name starts no others, so added monitors join its first boot.
fn boot_added(scenario: &mut Scenario, members: &Members) {
    let is_seated = |mon: &MonId| scenario.monitors[mon.index()].seat;
    let first_boot = scenario.script.iter_mut().find_map(|scripted| match &mut scripted.action {
        Action::Boot(mons) if mons.is_empty() || mons.iter().any(is_seated) => Some(mons),
        _ => None,
    });
    if let Some(named) = first_boot.filter(|mons| !mons.is_empty()) {
        named.extend(members.added());
    }
}

/// Drops the steps of a repeated action that no longer apply. The remaining steps keep their times.
fn fit_every(every: &Every, fit: &dyn Fn(&Action) -> Option<Action>, left: &mut Vec<Scripted>) -> Option<Every> {
    let mut kept: Option<Every> = None;
    let mut wait = Span::ZERO;
    let first = (Span::ZERO, &every.action);
    let then = every.then.iter().map(|then| (then.after, &then.action));
    for (after, action) in std::iter::once(first).chain(then) {
        wait = Span(wait.0.saturating_add(after.0));
        let Some(action) = fit(action) else {
            left.push(Scripted { at: every.from + wait, action: action.clone(), by: By::Author });
            continue;
        };
        let after = std::mem::take(&mut wait);
        match &mut kept {
            Some(kept) => kept.then.push(Then { after, action }),
            None => {
                let later = |at: Time| Time((at + after).0.min(limits::TIME_MAX));
                kept = Some(Every {
                    period: every.period,
                    from: later(every.from),
                    to: later(every.to),
                    action,
                    then: Vec::new(),
                });
            }
        }
    }
    kept
}

/// Maps an action to the new monitor ids. Returns `None` if too few of its monitors remain.
fn fit(action: &Action, members: &Members) -> Option<Action> {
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
            // An empty list means all monitors.
            if !mons.is_empty() {
                *mons = members.those(mons);
                mons.first()?;
            }
        }
        Action::Partition { groups, .. } => {
            for group in groups.iter_mut() {
                *group = members.those(group);
            }
            groups.retain(|group| !group.is_empty());
            groups.get(1)?;
        }
        other => {
            let mut all = true;
            other.each_mon(&mut |mon| match members.one(*mon) {
                Some(now) => *mon = now,
                None => all = false,
            });
            if !all {
                return None;
            }
        }
    }
    Some(action)
}

/// Ends a comparison that no longer applies.
fn fit_comparison(scenario: &mut Scenario, members: &Members) {
    let applies = |change: &Change| match change {
        Change::Strategy(_) => scenario.edition == Edition::Modern,
        Change::Loss(_) => scenario.network.session.may_lose(),
        Change::With(_, action) | Change::Without(_, action) => {
            fit_action(action, scenario, members).as_ref() == Some(action)
        }
        _ => true,
    };
    if !scenario.compare.iter().all(applies) {
        scenario.compare.clear();
    }
    scenario.drop_invalid_comparison();
}

/// Drops expectations about removed monitors. If any is dropped, or a lesson's action changes, drops the story too.
fn fit_story(scenario: &mut Scenario, members: &Members, left: &mut Left) {
    let fit = |condition: &mut Condition| match condition {
        Condition::Leader(Some(mon))
        | Condition::State(mon, _)
        | Condition::BranchTaken(_, Some(mon))
        | Condition::MonmapEpoch(mon, _)
        | Condition::Lease(mon, _)
        | Condition::ClockWarning(Some(mon))
        | Condition::LastCommitted(mon, _) => {
            let now = members.one(*mon);
            *mon = now.unwrap_or(*mon);
            now.is_some()
        }
        Condition::Quorum(ranks) => ranks.iter().all(|rank| rank.index() < members.monitors.len()),
        _ => true,
    };
    let all = scenario.expects.len();
    scenario.expects.retain_mut(|expect| expect.what.iter_mut().all(fit));
    let still_fits = |action: &Action| fit_action(action, scenario, members).as_ref() == Some(action);
    if scenario.expects.len() < all || !scenario.lesson.actions().all(still_fits) {
        left.story = scenario.forget_story();
    }
}

#[doc(hidden)]
impl Scenario {
    /// Removes the notes, questions and loops. Returns whether there were any notes or questions.
    pub fn forget_story(&mut self) -> bool {
        self.loops.clear();
        let told = !self.notes.is_empty() || !self.asks.is_empty();
        self.notes.clear();
        self.asks.clear();
        self.lesson.notes.clear();
        self.lesson.questions.clear();
        told
    }
}
