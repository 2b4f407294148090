//! Finds the actions of a figure that are valid, but do not do what their author meant.

use monscope_core::mon::Strategy;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::format::text;
use monscope_core::scenario::mistakes::{
    AuthorMistake, Severity, ambiguous_numbers, check_disallow, check_references, leaves_classic,
};
use monscope_core::scenario::syntax::Position;
use monscope_core::sim::Action;
use monscope_core::text::LocalizedText;

use super::actions::{split_list, statement};
use super::check::{Finding, FindingKind};
use super::clicks::without_wildcards;
use super::links::{LinkAttributes, ProseLink};
use super::spec::{FigureSpec, attribute_error};

/// Returns the actions of all links, buttons and clicks.
pub(super) fn offered_actions(spec: &FigureSpec, links: &[LinkAttributes]) -> Vec<Action> {
    let link_actions = links.iter().filter_map(|link| spec.parse_link(link).ok()).flat_map(|link| link.actions);
    spec.actions.iter().chain(spec.clicks.by_wildcard().flatten()).cloned().chain(link_actions).collect()
}

/// Adds the mistakes in links and buttons to `findings`, each only once. `buttons` is the `actions` attribute.
pub(super) fn check_controls(spec: &FigureSpec, buttons: &str, links: &[LinkAttributes], findings: &mut Vec<Finding>) {
    let scenario = &spec.scenario;
    let parsed: Vec<ProseLink> = links.iter().map(|link| link.parse(scenario).unwrap_or_default()).collect();
    let is_classic = stays_classic(scenario);

    let offers_strategy = has_strategy_change(&parsed) || spec.actions.iter().any(leaves_classic);

    for (index, link) in parsed.iter().enumerate() {
        // With `steps`, a link runs after exactly the links since the last reset. Otherwise, any order is possible.
        let may_follow_strategy_change = if spec.has_steps {
            let last_reset = parsed[..=index].iter().rposition(|link| link.starts_over(true)).unwrap_or(0);
            has_strategy_change(&parsed[last_reset..index])
        } else {
            offers_strategy
        };

        let mut mistakes = check_names_and_numbers(links[index].actions.as_deref().unwrap_or_default(), scenario);
        if is_classic && !may_follow_strategy_change {
            mistakes.extend(check_disallow(&link.actions, scenario).map(to_error));
        }
        add_new_findings(findings, Some(index), "data-do", mistakes);
    }

    let mut mistakes = check_names_and_numbers(&without_wildcards(buttons), scenario);
    if is_classic && !offers_strategy {
        let actions: Vec<Action> = spec.actions.iter().chain(spec.clicks.examples()).cloned().collect();
        mistakes.extend(check_disallow(&actions, scenario).map(to_error));
    }
    mistakes.extend(spec.clicks.check_order().map(to_error));
    add_new_findings(findings, None, "actions", mistakes);
}

fn to_error(message: LocalizedText) -> AuthorMistake {
    AuthorMistake::error(Position::NOWHERE, message)
}

/// Adds each mistake that is not among the findings yet.
fn add_new_findings(findings: &mut Vec<Finding>, link: Option<usize>, attribute: &str, mistakes: Vec<AuthorMistake>) {
    for AuthorMistake { severity, message, .. } in mistakes {
        if findings.iter().all(|finding| finding.error.message != message) {
            let kind = if severity == Severity::Warning { FindingKind::Warning } else { FindingKind::Invalid };
            findings.push(Finding { link, kind, error: attribute_error(attribute, message) });
        }
    }
}

/// Finds the monitor names and numbers in a list of actions that were probably meant otherwise.
fn check_names_and_numbers(list: &str, scenario: &Scenario) -> Vec<AuthorMistake> {
    let mut mistakes = Vec::new();
    for tree in split_list(list).filter_map(|action| text::parse_for(&statement(&action), scenario).ok()) {
        mistakes.extend(check_references(scenario, &tree));
        mistakes.extend(ambiguous_numbers(&tree));
    }
    mistakes
}

fn stays_classic(scenario: &Scenario) -> bool {
    scenario.strategy == Strategy::Classic && !scenario.timeline().iter().any(|entry| leaves_classic(&entry.action))
}

fn has_strategy_change(links: &[ProseLink]) -> bool {
    links.iter().flat_map(|link| &link.actions).any(leaves_classic)
}
