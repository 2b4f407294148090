//! Finds the mistakes that concern a scenario's viewers too: settings without effect, and notes that are not shown.

use super::paths::{ScriptLine, compare_position, script_lines};
use super::positions::{field_position, item_position, items_by_time, no_statements};
use super::{AuthorMistake, Severity};
use crate::mon::release::options::{OPTIONS, Unit};
use crate::mon::{Edition, MonId, Options, State, Strategy};
use crate::scenario::format::find_field;
use crate::scenario::settings::{Group, Setting};
use crate::scenario::syntax::{Position, Value};
use crate::scenario::{By, Change, Condition, Origin, Scenario};
use crate::sim::{Action, Starts};
use crate::text::{LocalizedText, phrase};

pub(super) fn check(
    scenario: &Scenario,
    tree: &Value,
    lines: &[ScriptLine],
    controls: &[Action],
) -> Vec<AuthorMistake> {
    let warning = |message| AuthorMistake::warning(Position::NOWHERE, message);
    let mut mistakes: Vec<AuthorMistake> = scenario.import_remarks.iter().cloned().map(warning).collect();
    mistakes.extend(scenario.refused_by_ceph().into_iter().map(warning));

    mistakes.extend(check_never_started(scenario, tree, lines, controls));
    mistakes.extend(check_ignored_disallow(scenario, tree, lines, controls));
    mistakes.extend(check_stretch_sites(scenario, tree));
    mistakes.extend(check_release_too_new(scenario, tree));
    mistakes.extend(check_unused_options(scenario, tree));
    // An imported cluster has the settings of the real one, which are not the author's choice.
    if scenario.origin != Origin::Written {
        for mistake in &mut mistakes {
            mistake.severity = Severity::Warning;
        }
    }

    mistakes.extend(check_simultaneous_notes(scenario, tree));
    mistakes
}

/// Reports monitors that never start. If a script boots specific monitors, the rest stay down unless it starts them
/// too.
fn check_never_started(
    scenario: &Scenario,
    tree: &Value,
    lines: &[ScriptLine],
    controls: &[Action],
) -> Option<AuthorMistake> {
    let is_ever_started = |id: MonId| {
        let mut actions = lines.iter().map(|line| &line.entry.action).chain(controls);
        actions.any(|action| match action {
            Action::Boot(mons) if mons.is_empty() => true,
            Action::Boot(mons) | Action::Restart(mons) | Action::Wipe(mons) => mons.contains(&id),
            _ => false,
        })
    };
    let is_left_down = |id: MonId| {
        let mon = &scenario.monitors[id.index()];
        mon.is_member && mon.starts == Starts::Up && !is_ever_started(id)
    };
    let mon_names = scenario.join_mon_names_where(is_left_down)?;

    let mut conditions = scenario.expects.iter().filter(|expect| !expect.never).flat_map(|expect| &expect.conditions);
    let is_expected =
        conditions.any(|condition| matches!(condition, Condition::State(id, State::Down) if is_left_down(*id)));
    let severity = if is_expected { Severity::Warning } else { Severity::Error };
    let at = scenario.startup_index().map_or(Position::NOWHERE, |index| item_position(tree, "script", index));
    Some(AuthorMistake::new(severity, at, phrase::RemarkDown.with("mons", mon_names)))
}

/// Reports leaders that are disallowed under the classic strategy, which ignores that list.
fn check_ignored_disallow(
    scenario: &Scenario,
    tree: &Value,
    lines: &[ScriptLine],
    controls: &[Action],
) -> Option<AuthorMistake> {
    let compares_strategies = scenario.compare.iter().any(|change| matches!(change, Change::Strategy(_)));
    if scenario.strategy != Strategy::Classic || compares_strategies || controls.iter().any(leaves_classic) {
        return None;
    }

    let is_disallow = |line: &&ScriptLine| matches!(line.entry.action, Action::Disallow(_));
    let checked_lines = || lines.iter().filter(|line| line.entry.by == By::Author || !is_disallow(line));
    let at = checked_lines().find(is_disallow).map_or(field_position(tree, "disallowed_leaders"), |line| line.position);
    let actions: Vec<Action> = checked_lines().map(|line| line.entry.action.clone()).collect();
    // A change of strategy gives the initial list its effect, but not an earlier `disallow`.
    if actions.iter().any(leaves_classic) {
        return check_disallow(&actions, scenario).map(|message| AuthorMistake::error(at, message));
    }

    let is_disallowed = |id| scenario.disallowed.contains(&id) || actions.contains(&Action::Disallow(id));
    let mon_names = scenario.join_mon_names_where(is_disallowed)?;
    Some(AuthorMistake::error(at, phrase::RemarkUnheeded.with("mons", mon_names)))
}

/// Reports the first `disallow` that precedes any change of strategy. `actions` must start under the classic strategy,
/// which never commits that command.
pub fn check_disallow(actions: &[Action], scenario: &Scenario) -> Option<LocalizedText> {
    actions.iter().take_while(|action| !leaves_classic(action)).find_map(|action| {
        let Action::Disallow(mon) = action else { return None };
        Some(phrase::MistakeClassic.with("name", &scenario.monitors[mon.index()].name))
    })
}

pub fn leaves_classic(action: &Action) -> bool {
    matches!(action, Action::SetStrategy(strategy) if *strategy != Strategy::Classic)
}

/// Warns if there is a tiebreaker, but fewer than two sites besides the tiebreaker's own.
fn check_stretch_sites(scenario: &Scenario, tree: &Value) -> Option<AuthorMistake> {
    let tiebreaker = &scenario.monitors[scenario.tiebreaker?.index()];
    let sites = scenario.monitors.iter().filter_map(|mon| mon.location.as_ref());
    let mut data_sites = sites.filter(|site| tiebreaker.location.as_ref() != Some(site));
    if let Some(first_site) = data_sites.next()
        && data_sites.any(|site| site != first_site)
    {
        return None;
    }

    let message = phrase::RemarkNoSites.with("mon", tiebreaker.name.as_str());
    Some(AuthorMistake::warning(field_position(tree, "tiebreaker"), message))
}

/// Reports monitors that cannot start because `min_mon_release` was left at its default.
fn check_release_too_new(scenario: &Scenario, tree: &Value) -> Option<AuthorMistake> {
    if scenario.min_release.is_some() {
        return None;
    }

    let default_min_release = scenario.effective_min_release();
    let exits_on_boot = |id: MonId| {
        let own_release = scenario.monitors[id.index()].release;
        own_release.is_some_and(|release| !scenario.edition.can_use_map_of(release, default_min_release))
    };
    let mon_names = scenario.join_mon_names_where(exits_on_boot)?;
    let message = phrase::RemarkTooNew.with("mons", mon_names).with("release", default_min_release.name());
    Some(AuthorMistake::error(field_position(tree, "mon"), message))
}

fn check_unused_options(scenario: &Scenario, tree: &Value) -> Vec<AuthorMistake> {
    let defaults = Options::default();
    let option_lines = find_field(tree.fields(), "options");

    let mut mistakes = Vec::new();
    for (index, option) in OPTIONS.iter().enumerate() {
        if option.get(&scenario.options) != option.get(&defaults) {
            let at = option_lines.map_or(Position::NOWHERE, |lines| field_position(lines, option.name));
            mistakes.extend(check_option(scenario, index, at));
        }
    }
    mistakes
}

/// These are not among the remarks, because a comparison shows its own caveats.
pub(super) fn check_compared_options(scenario: &Scenario, tree: &Value) -> Vec<AuthorMistake> {
    let mut mistakes = Vec::new();
    for (index, change) in scenario.compare.iter().enumerate() {
        if let Change::Option(option_index, _) = change {
            mistakes.extend(check_option(scenario, *option_index, compare_position(tree, index)));
        }
    }
    mistakes
}

/// Reports an entry of [`OPTIONS`] that has no effect in the simulator, in this edition or in this cluster.
fn check_option(scenario: &Scenario, option_index: usize, at: Position) -> Option<AuthorMistake> {
    let option = &OPTIONS[option_index];
    let modern_groups = Group::ALL.into_iter().filter(|group| group.is_modern());
    let modern_settings: Vec<Setting> = modern_groups.flat_map(Group::settings).collect();
    let is_strategy_option = option.unit == Unit::Strategy;
    let needs_modern_edition =
        is_strategy_option || Setting::named(option.name).is_some_and(|setting| modern_settings.contains(&setting));
    let has_modern_run =
        scenario.edition == Edition::Modern || scenario.compare.contains(&Change::Edition(Edition::Modern));

    let phrase = if option.idle {
        phrase::RemarkIdle
    } else if needs_modern_edition && !has_modern_run {
        phrase::RemarkModern
    } else if is_strategy_option && !scenario.is_new() {
        phrase::RemarkNewOnly
    } else {
        return None;
    };
    Some(AuthorMistake::error(at, phrase.with("option", option.name)))
}

fn check_simultaneous_notes(scenario: &Scenario, tree: &Value) -> Vec<AuthorMistake> {
    let items = items_by_time(tree, "notes");
    let mut mistakes = Vec::new();
    for (index, [note, next]) in scenario.notes.array_windows().enumerate() {
        if note.at == next.at {
            let at = items.get(index + 1).map_or(Position::NOWHERE, |item| item.at);
            mistakes.push(AuthorMistake::error(at, phrase::RemarkNotes.with("time", note.at.to_string())));
        }
    }
    mistakes
}

#[doc(hidden)]
impl Scenario {
    /// Returns the mistakes that the scenario's viewers should know about, one sentence each. Most scenarios have none.
    pub fn remarks(&self) -> Vec<LocalizedText> {
        let tree = no_statements();
        check(self, &tree, &script_lines(self, &tree), &[]).into_iter().map(|mistake| mistake.message).collect()
    }

    /// Lists the monitors that match `predicate`, as in "mon.a, mon.b". Returns `None` if none match.
    fn join_mon_names_where(&self, predicate: impl Fn(MonId) -> bool) -> Option<String> {
        let ids = (0..self.monitors.len()).map(|index| MonId(index as u8)).filter(|id| predicate(*id));
        let names: Vec<String> = ids.map(|id| ["mon.", &self.monitors[id.index()].name].concat()).collect();
        if names.is_empty() { None } else { Some(names.join(", ")) }
    }
}
