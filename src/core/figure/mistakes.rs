//! Finds the actions of a figure that are valid, but probably do not do what their author meant.

use super::actions::{split_list, statement};
use super::check::{Finding, FindingKind};
use super::clicks::without_wildcards;
use super::links::{LinkAttributes, ProseLink};
use super::spec::{FigureSpec, attribute_error};
use crate::mon::Strategy;
use crate::scenario::Scenario;
use crate::scenario::format::text;
use crate::scenario::mistakes::{ambiguous_numbers, check_references};
use crate::sim::Action;
use crate::text::{LocalizedText, Phrase};

/// Adds the warnings about links and buttons to `findings`, each only once. `buttons` is the `actions` attribute.
pub(super) fn check_controls(spec: &FigureSpec, buttons: &str, links: &[LinkAttributes], findings: &mut Vec<Finding>) {
    let scenario = &spec.scenario;
    let parsed: Vec<ProseLink> = links.iter().map(|link| link.parse(scenario).unwrap_or_default()).collect();
    let is_classic = stays_classic(scenario);

    let offers_strategy = has_strategy_change(&parsed) || spec.actions.iter().any(leaves_classic);
    if offers_strategy {
        // The reader can give the scenario's own lines their effect.
        findings.retain(|finding| !finding.error.message.contains(Phrase::MistakeClassic));
    }

    for (index, link) in parsed.iter().enumerate() {
        // With `steps`, a link runs after exactly the links since the last reset. Otherwise, any order is possible.
        let may_follow_strategy_change = if spec.has_steps {
            let last_reset = parsed[..=index].iter().rposition(|link| link.resets).unwrap_or(0);
            has_strategy_change(&parsed[last_reset..index])
        } else {
            offers_strategy
        };

        let mut messages = check_names_and_numbers(links[index].actions.as_deref().unwrap_or_default(), scenario);
        if is_classic && !may_follow_strategy_change {
            messages.extend(check_disallow(&link.actions, scenario));
        }
        add_new_warnings(findings, Some(index), "data-do", messages);
    }

    let mut messages = check_names_and_numbers(&without_wildcards(buttons), scenario);
    if is_classic && !offers_strategy {
        let actions: Vec<Action> = spec.actions.iter().chain(spec.clicks.examples()).cloned().collect();
        messages.extend(check_disallow(&actions, scenario));
    }
    messages.extend(spec.clicks.check_order());
    add_new_warnings(findings, None, "actions", messages);
}

/// Adds a warning for each message that is not among the findings yet.
fn add_new_warnings(findings: &mut Vec<Finding>, link: Option<usize>, attribute: &str, messages: Vec<LocalizedText>) {
    for message in messages {
        let error = attribute_error(attribute, message);
        if findings.iter().all(|finding| finding.error.message != error.message) {
            findings.push(Finding { link, kind: FindingKind::Warning, error });
        }
    }
}

/// Warns if the scenario itself disallows a leader under the classic strategy.
pub(super) fn check_script(scenario: &Scenario) -> Option<LocalizedText> {
    // An answer or the second run of a comparison can change the strategy.
    if scenario.strategy != Strategy::Classic || !scenario.questions.is_empty() || !scenario.compare.is_empty() {
        return None;
    }

    // Treat the initial list of disallowed leaders as an action, unless a later change of strategy gives it an effect.
    let mut actions = Vec::new();
    if let Some(mon) = scenario.disallowed.first()
        && stays_classic(scenario)
    {
        actions.push(Action::Disallow(*mon));
    }
    actions.extend(scenario.timeline().into_iter().map(|entry| entry.action));
    check_disallow(&actions, scenario)
}

/// Warns about monitor names and numbers in a list of actions that were probably meant otherwise.
fn check_names_and_numbers(list: &str, scenario: &Scenario) -> Vec<LocalizedText> {
    let mut messages = Vec::new();
    for tree in split_list(list).filter_map(|action| text::parse_for(&statement(&action), scenario).ok()) {
        messages.extend(check_references(scenario, &tree));
        messages.extend(ambiguous_numbers(&tree).into_iter().map(|(_, message)| message));
    }
    messages
}

/// Warns about the first `disallow` that precedes any change of strategy. `actions` must start under the classic
/// strategy, which never commits that command.
fn check_disallow(actions: &[Action], scenario: &Scenario) -> Option<LocalizedText> {
    actions.iter().take_while(|action| !leaves_classic(action)).find_map(|action| {
        let Action::Disallow(mon) = action else { return None };
        Some(Phrase::MistakeClassic.with("name", &scenario.monitors[mon.index()].name))
    })
}

fn stays_classic(scenario: &Scenario) -> bool {
    scenario.strategy == Strategy::Classic && !scenario.timeline().iter().any(|entry| leaves_classic(&entry.action))
}

fn has_strategy_change(links: &[ProseLink]) -> bool {
    links.iter().flat_map(|link| &link.actions).any(leaves_classic)
}

fn leaves_classic(action: &Action) -> bool {
    matches!(action, Action::SetStrategy(strategy) if *strategy != Strategy::Classic)
}
