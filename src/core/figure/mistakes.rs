//! Finds the actions of a figure that are valid, but probably do not do what their author meant.

use super::actions::{split_list, statement};
use super::check::{Finding, FindingKind};
use super::links::{LinkAttributes, ProseLink};
use super::spec::{FigureSpec, attribute_error};
use crate::mon::Strategy;
use crate::scenario::format::text;
use crate::scenario::mistakes::{ambiguous_numbers, check_references};
use crate::scenario::{Action, Scenario};
use crate::text::{Phrase, Said};

/// Adds the warnings about links and buttons to `findings`, each only once. `buttons` is the `actions` attribute.
pub(super) fn check_controls(spec: &FigureSpec, buttons: &str, links: &[LinkAttributes], findings: &mut Vec<Finding>) {
    let scenario = &spec.scenario;
    let parsed: Vec<ProseLink> = links.iter().map(|link| link.parse(scenario).unwrap_or_default()).collect();
    let is_classic = stays_classic(scenario);
    let offers_strategy = has_strategy_change(&parsed) || spec.actions.iter().any(leaves_classic);
    if offers_strategy {
        // The reader can give the scenario's own lines their effect.
        findings.retain(|finding| !finding.error.said.contains(Phrase::MistakeClassic));
    }
    let mut check = |link: Option<usize>, list: &str, actions: &[Action], may_follow_change: bool| {
        let mut messages = check_words(list, scenario);
        messages.extend(check_disallow(actions, scenario).filter(|_| is_classic && !may_follow_change));
        for message in messages {
            let error = attribute_error(if link.is_some() { "data-do" } else { "actions" }, message);
            if findings.iter().all(|finding| finding.error.said != error.said) {
                findings.push(Finding { link, kind: FindingKind::Warning, error });
            }
        }
    };
    for (index, link) in parsed.iter().enumerate() {
        let start = parsed[..=index].iter().rposition(|link| link.resets).unwrap_or(0);
        let may_follow_change =
            if spec.has_steps { has_strategy_change(&parsed[start..index]) } else { offers_strategy };
        check(Some(index), links[index].actions.as_deref().unwrap_or_default(), &link.actions, may_follow_change);
    }
    check(None, buttons, &spec.actions, offers_strategy);
}

/// Warns if the scenario itself disallows a leader under the classic strategy.
pub(super) fn check_script(scenario: &Scenario) -> Option<Said> {
    // An answer or the second run of a comparison can change the strategy.
    if scenario.strategy != Strategy::Classic || !scenario.asks.is_empty() || !scenario.compare.is_empty() {
        return None;
    }
    let initial = scenario.disallowed.first().filter(|_| stays_classic(scenario)).map(|mon| Action::Disallow(*mon));
    let scripted = scenario.timeline().into_iter().map(|entry| entry.action);
    check_disallow(&initial.into_iter().chain(scripted).collect::<Vec<_>>(), scenario)
}

fn check_words(list: &str, scenario: &Scenario) -> Vec<Said> {
    let mut messages = Vec::new();
    for tree in split_list(list).filter_map(|action| text::parse_for(&statement(&action), scenario).ok()) {
        messages.extend(check_references(scenario, &tree));
        messages.extend(ambiguous_numbers(&tree).into_iter().map(|(_, message)| message));
    }
    messages
}

/// Checks actions that start under the classic strategy.
fn check_disallow(actions: &[Action], scenario: &Scenario) -> Option<Said> {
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
