//! Checks a figure and its links without a browser, as a reader who follows the links in order would see them.

use monscope_core::input::source_errors::source_errors;
use monscope_core::lint::{Linter, Severity};
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::player::culprit::seconds;
use monscope_core::player::phases::Phases;
use monscope_core::scenario::mistakes::{has_expectation, has_joined_lines};
use monscope_core::scenario::syntax::{DocError, Position};
use monscope_core::scenario::{Scenario, parse};
use monscope_core::sim::Action;
use monscope_core::text::Lang;

use super::calls::{CallTarget, check_class};
use super::check_links::check_links;
use super::clip::Clip;
use super::effects::check_buttons;
use super::links::LinkAttributes;
use super::mistakes::{check_controls, offered_actions};
use super::spec::{FigureSpec, attribute_error, without_secrets};
use super::subject::{Subject, link_ends};
use super::variants::Variants;
use crate::phrase;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FindingKind {
    /// The figure or link does something other than its author wrote, or it has a claim that cannot be tested.
    Invalid,
    FalseClaim,
    /// The figure may still work as its author wrote, for example after the reader has clicked a button.
    ProbableMistake,
    /// A lesser problem, which must not fail a build.
    Warning,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The index of the link, or `None` if the finding is about the figure.
    pub link: Option<usize>,
    pub kind: FindingKind,
    pub error: DocError,
}

impl Finding {
    const fn about_figure(kind: FindingKind, error: DocError) -> Self {
        Self { link: None, kind, error }
    }

    fn has_place_of(&self, other: &Self) -> bool {
        self.link == other.link && self.error.line == other.error.line && self.error.path == other.error.path
    }
}

#[derive(Clone, Debug, Default)]
pub struct FigureReport {
    pub findings: Vec<Finding>,
    /// The caption on which each link stops. Badges and invalid links have none.
    pub captions: Vec<Option<String>>,
    /// The time at which the figure opens, or `None` if it cannot play.
    pub start: Option<Time>,
}

/// Checks a figure. The arguments are those of [`FigureSpec::parse`].
pub fn check_figure(
    text: &str,
    get_attribute: &dyn Fn(&str) -> Option<String>,
    links: &[LinkAttributes],
    lang: Lang,
) -> FigureReport {
    let mut report = FigureReport { captions: vec![None; links.len()], ..FigureReport::default() };
    let variants = match Variants::parse(text, get_attribute, links) {
        Ok(variants) => variants,
        Err(first_error) => {
            for source_error in source_errors(text, first_error) {
                report.findings.push(Finding::about_figure(FindingKind::Invalid, source_error.error));
            }
            report.findings.extend(check_line_breaks(text));
            return report;
        }
    };

    let starting_value = variants.starting_value();
    let spec = &variants.specs()[starting_value];
    report.start = Some(spec.from);
    report.findings = check_setup(text, &variants, starting_value, get_attribute, links);
    // Something that has no effect under one value may be the point of the comparison.
    for value in (0..variants.specs().len()).filter(|value| *value != starting_value) {
        let others = check_setup(text, &variants, value, get_attribute, links);
        let is_repeated = |finding: &Finding| others.iter().any(|other| other.has_place_of(finding));
        report.findings.retain(|finding| finding.kind == FindingKind::FalseClaim || is_repeated(finding));
    }
    report.findings.extend(check_notes(spec, &variants.links_under(starting_value, links)));

    check_links(&variants, links, lang, &mut report);
    report
}

/// Checks the scenario, the controls and the code view under one value.
fn check_setup(
    text: &str,
    variants: &Variants,
    value: usize,
    get_attribute: &dyn Fn(&str) -> Option<String>,
    links: &[LinkAttributes],
) -> Vec<Finding> {
    let spec = &variants.specs()[value];
    let links = &variants.links_under(value, links);

    // Read the text again, because the figure treats a reader's saved actions as the author's.
    let written = parse(text).ok().and_then(|written| variants.apply(value, &written).ok());
    let mut scenario = written.unwrap_or_else(|| spec.scenario.clone());
    scenario.seed = spec.scenario.seed;
    scenario.monitors.clone_from(&spec.scenario.monitors);

    let offered_actions = offered_actions(spec, links);
    let mut findings = check_scenario(text, &scenario, &offered_actions);
    if let Some(error) = check_buttons(spec, &offered_actions) {
        findings.push(Finding::about_figure(FindingKind::Invalid, error));
    }
    let buttons = get_attribute("actions").map(without_secrets).unwrap_or_default();
    check_controls(spec, &buttons, links, &mut findings);
    findings.extend(check_code(spec, get_attribute, links));
    findings
}

/// Checks `mon` and `function`.
fn check_code(
    spec: &FigureSpec,
    get_attribute: &dyn Fn(&str) -> Option<String>,
    links: &[LinkAttributes],
) -> Option<Finding> {
    let Some(code) = spec.code() else {
        let name = ["mon", "function"].into_iter().find(|name| get_attribute(name).is_some())?;
        let error = attribute_error(name, phrase::FigureNeedsCode);
        return Some(Finding::about_figure(FindingKind::Invalid, error));
    };

    if let Some(function) = get_attribute("function")
        && let Some(error) = check_class("function", &without_secrets(function), spec.scenario.edition)
    {
        return Some(Finding::about_figure(FindingKind::Invalid, error));
    }
    check_call_is_shown(spec, code.target()?, links, &spec.new_player())
}

/// Checks that the reader gets to see a call of the figure's function. `start` is at the figure's start.
fn check_call_is_shown(
    spec: &FigureSpec,
    target: CallTarget,
    links: &[LinkAttributes],
    start: &Player,
) -> Option<Finding> {
    let has_call = |end: Player| target.is_called_since(start, &end);
    let mut ends = link_ends(spec, links).map(|(_, end)| end.player).peekable();

    if spec.has_steps && ends.peek().is_some() {
        if ends.any(has_call) {
            return None;
        }
        let error = attribute_error("function", phrase::FigureNoStepCall);
        return Some(Finding::about_figure(FindingKind::Warning, error));
    }

    let mut clip_end = start.clone();
    clip_end.seek(Clip::new(spec, start, &Phases::new(start)).end());
    let opens_on_call = target.find_latest(start, 0).is_some();
    if opens_on_call || ends.any(has_call) || has_call(clip_end) {
        return None;
    }

    // The figure still shows the function's listing, which may be all that its author wants.
    let kind = if spec.has_steps { FindingKind::Warning } else { FindingKind::ProbableMistake };
    Some(Finding::about_figure(kind, attribute_error("function", phrase::FigureNoCall)))
}

/// Reports the first note that no link shows, in a figure whose events all come from its links.
fn check_notes(spec: &FigureSpec, links: &[LinkAttributes]) -> Option<Finding> {
    let start = spec.new_player();
    // Actions at 0 s count as part of the cluster's setup.
    let has_own_actions = start.script().iter().any(|entry| entry.at >= spec.from && entry.at > Time::ZERO);
    let has_link_actions = links.iter().any(|link| link.actions.is_some());
    if spec.is_built_in() || has_own_actions || !has_link_actions {
        return None;
    }

    let mut hidden_times: Vec<Time> = start.steps().filter(|at| *at > spec.from).collect();
    if hidden_times.is_empty() {
        return None;
    }
    for (link_start, Subject { player, clip, .. }) in link_ends(spec, links) {
        let note_times = clip.note_times(&player);
        let is_shown = |at: &Time| note_times.contains(at) && (link_start..=player.now()).contains(at);
        hidden_times.retain(|at| !is_shown(at));
    }

    let first_hidden_at = hidden_times.first()?;
    let phrase = if spec.has_steps { phrase::FigureNoteSkipped } else { phrase::FigureNoteNeedsSteps };
    let message = phrase.with("time", seconds(first_hidden_at.since(Time::ZERO)));
    Some(Finding::about_figure(FindingKind::Invalid, DocError::new(Position::NOWHERE, message)))
}

/// Lists the mistakes of a scenario, which was read from `text`. `controls` are the actions that its figure offers.
pub fn check_scenario(text: &str, scenario: &Scenario, controls: &[Action]) -> Vec<Finding> {
    // Another seed can contradict a built-in scenario, but its claims are not the author's.
    let is_built_in = text.trim().is_empty();

    let mut findings = Vec::from_iter(check_line_breaks(text));
    for mistake in Linter::with_controls(text, scenario, controls).finish() {
        let kind = match mistake.severity {
            Severity::Warning => FindingKind::Warning,
            _ if is_built_in => FindingKind::ProbableMistake,
            Severity::Error | Severity::Unchecked => FindingKind::Invalid,
            Severity::FalseClaim => FindingKind::FalseClaim,
        };
        findings.push(Finding::about_figure(kind, mistake.to_error()));
    }
    findings
}

fn check_line_breaks(text: &str) -> Option<Finding> {
    if !has_joined_lines(text) {
        return None;
    }

    // A comment may quote a statement, but an `expect` statement there would be a claim that is never tested.
    let mut line_tails = text.lines().filter_map(|line| Some(line.trim().split_once(char::is_whitespace)?.1));
    let may_be_comment = text.trim().lines().count() > 1 && text.contains('#') && !line_tails.any(has_expectation);
    let kind = if may_be_comment { FindingKind::ProbableMistake } else { FindingKind::Invalid };
    Some(Finding::about_figure(kind, DocError::new(Position::NOWHERE, phrase::FigureJoinedLines)))
}
