//! Checks a figure and its links without a browser, as a reader who follows the links in order would see them.

use std::rc::Rc;

use super::calls::CallTarget;
use super::claim::{Claim, seconds};
use super::clip::Clip;
use super::cue::FigurePosition;
use super::links::LinkAttributes;
use super::mistakes::{check_controls, check_script};
use super::planner::{Plan, Planner};
use super::spec::{FigureSpec, attribute_error, without_secrets};
use super::subject::{Subject, link_ends};
use crate::input::source_errors::{source_errors, syntax_tree};
use crate::mon::Time;
use crate::player::phases::Phases;
use crate::player::{ExpectationStatus, Player};
use crate::scenario::format::read::{MonResolver, read_expectation};
use crate::scenario::mistakes::{
    ambiguous_numbers, has_expectation, has_joined_lines, line_mistakes, probable_mistakes,
};
use crate::scenario::syntax::{DocError, Node, Position, Value};
use crate::scenario::{Expect, Scenario, When};
use crate::sim::{Action, World};
use crate::text::{Lang, LocalizedText, Phrase};

/// The number of simulation steps after which the remaining `expect` lines are reported as unchecked.
const MAX_STEPS: usize = 2_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FindingKind {
    /// The figure or link cannot run, or it has a claim that cannot be tested.
    Invalid,
    FalseClaim,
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

    fn warning(place: Position, message: LocalizedText) -> Self {
        Self::about_figure(FindingKind::Warning, DocError::new(place, message))
    }

    fn mistake(place: Position, message: impl Into<LocalizedText>) -> Self {
        Self::about_figure(FindingKind::ProbableMistake, DocError::new(place, message))
    }
}

#[derive(Clone, Debug, Default)]
pub struct FigureReport {
    pub findings: Vec<Finding>,
    /// The caption on which each link stops. Badges and invalid links have none.
    pub captions: Vec<Option<String>>,
    /// The time at which the figure opens.
    pub start: Time,
}

/// Checks a figure. The arguments are those of [`FigureSpec::parse`].
pub fn check_figure(
    text: &str,
    get_attribute: &dyn Fn(&str) -> Option<String>,
    links: &[LinkAttributes],
    lang: Lang,
) -> FigureReport {
    let mut report = FigureReport { captions: vec![None; links.len()], ..FigureReport::default() };
    let spec = match FigureSpec::parse(text, get_attribute, links) {
        Ok(spec) => spec,
        Err(first_error) => {
            for source_error in source_errors(text, first_error) {
                report.findings.push(Finding::about_figure(FindingKind::Invalid, source_error.error));
            }
            report.findings.extend(check_line_breaks(text));
            return report;
        }
    };
    report.start = spec.from;

    report.findings = check_scenario(text, &spec.scenario);
    let buttons = get_attribute("actions").map(without_secrets).unwrap_or_default();
    check_controls(&spec, &buttons, links, &mut report.findings);
    let mut planner = Planner::new(&spec, links);
    let mut position = planner.opening(&spec);
    report.findings.extend(check_code(&spec, get_attribute, links, &position.player));
    report.findings.extend(check_notes(&spec, links, &position.player));

    // Without `steps`, a link plays the reader's run, in which a button may have caused the phase or the call.
    let follows_buttons = !spec.has_steps && (!spec.actions.is_empty() || !spec.clicks.is_empty());
    let lacks_target = |error: &DocError| {
        error.message.contains(Phrase::FigureNoPhase) || error.message.contains(Phrase::FigureNoNextCall)
    };
    for (index, link) in links.iter().enumerate() {
        // A claim is tested only if its link plays.
        let may_lack_target = follows_buttons && link.expect.is_none();
        let mut add_finding = |kind, error| report.findings.push(Finding { link: Some(index), kind, error });
        match check_link(&spec, link, index, &mut planner, &mut position, lang, &mut add_finding) {
            Ok(caption) => report.captions[index] = caption,
            Err(error) if may_lack_target && lacks_target(&error) => add_finding(FindingKind::ProbableMistake, error),
            Err(error) => add_finding(FindingKind::Invalid, error),
        }
    }
    report
}

/// Checks `mon` and `function`. `player` is at the figure's start.
fn check_code(
    spec: &FigureSpec,
    get_attribute: &dyn Fn(&str) -> Option<String>,
    links: &[LinkAttributes],
    player: &Player,
) -> Option<Finding> {
    let Some(code) = spec.code() else {
        let name = ["mon", "function"].into_iter().find(|name| get_attribute(name).is_some())?;
        let error = attribute_error(name, Phrase::FigureNeedsCode);
        return Some(Finding::about_figure(FindingKind::ProbableMistake, error));
    };

    check_call_is_shown(spec, code.target()?, links, player)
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
        let error = attribute_error("function", Phrase::FigureNoStepCall);
        return Some(Finding::about_figure(FindingKind::Warning, error));
    }

    let mut clip_end = start.clone();
    clip_end.seek(Clip::new(spec, start, &Phases::new(start)).end());
    let opens_on_call = target.find_latest(start, 0).is_some();
    if opens_on_call || ends.any(has_call) || has_call(clip_end) {
        return None;
    }

    // With `steps`, Sphinx would fail the build on a probable mistake, although the figure works.
    let kind = if spec.has_steps { FindingKind::Warning } else { FindingKind::ProbableMistake };
    Some(Finding::about_figure(kind, attribute_error("function", Phrase::FigureNoCall)))
}

/// Warns about the first note that no link shows, in a figure whose events all come from its links.
fn check_notes(spec: &FigureSpec, links: &[LinkAttributes], start: &Player) -> Option<Finding> {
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
    let phrase = if spec.has_steps { Phrase::FigureNoteSkipped } else { Phrase::FigureNoteNeedsSteps };
    Some(Finding::warning(Position::NOWHERE, phrase.with("time", seconds(first_hidden_at.since(Time::ZERO)))))
}

/// Follows the link at `index` from `position`, and returns its final caption.
fn check_link(
    spec: &FigureSpec,
    attributes: &LinkAttributes,
    index: usize,
    planner: &mut Planner,
    position: &mut Rc<FigurePosition>,
    lang: Lang,
    add_finding: &mut dyn FnMut(FindingKind, DocError),
) -> Result<Option<String>, DocError> {
    let link = attributes.parse(&spec.scenario)?;
    if !attributes.is_step() {
        if !link.claims.is_empty() {
            return Err(attribute_error("data-expect", Phrase::FigureClaimWithoutStep));
        }
        return Ok(None);
    }

    let mut warn = |attribute, phrase| add_finding(FindingKind::ProbableMistake, attribute_error(attribute, phrase));
    if !spec.has_steps {
        if link.resets {
            warn("data-reset", Phrase::FigureNeedsSteps);
        } else if !link.claims.is_empty() {
            warn("data-expect", Phrase::FigureNeedsSteps);
        }
    }

    let Plan { start, cue, end } = planner.plan(spec, index, &|| position.clone())?;
    let start_world = start.as_ref().unwrap_or(position).player.world();
    if link.actions.first().is_some_and(|action| has_no_effect(action, start_world)) {
        warn("data-do", Phrase::FigureRedundantAction);
    }
    *position = end;

    let player = &position.player;
    // After a limit has stopped the run, the claims would be tested against stale state.
    if !link.claims.is_empty() && player.is_full() {
        return Err(attribute_error("data-expect", Phrase::ClaimUnchecked));
    }
    for error in &cue.false_claims {
        add_finding(FindingKind::FalseClaim, error.clone());
    }

    let mut phases = position.phases.clone();
    phases.complete(player);
    let caption = cue.clip.caption(player, &phases, lang).text();
    let Some(call) = cue.call() else { return Ok(Some(caption)) };

    // Without a browser, an author needs both which call this is and what the monitor decided.
    let summary = call.summary(player, lang).text();
    let explanation = if caption == summary { call.explanation(player, lang).map(|line| line.text()) } else { None };
    Ok(Some([summary, explanation.unwrap_or(caption)].join(" ")))
}

fn has_no_effect(action: &Action, world: &World) -> bool {
    match action {
        // Even a monitor that is already participating calls an election.
        Action::QuorumEnter(mon) => !world.is_running(*mon),
        _ => world.is_redundant(action),
    }
}

/// Finds the false `expect` lines and probable mistakes of a scenario. `text` is empty for a built-in one.
pub fn check_scenario(text: &str, scenario: &Scenario) -> Vec<Finding> {
    let is_built_in = text.trim().is_empty();
    let tree = if is_built_in { None } else { syntax_tree(text) };

    let mut findings = Vec::from_iter(check_line_breaks(text));
    if let Some(tree) = &tree {
        for message in probable_mistakes(scenario, tree) {
            findings.push(Finding::mistake(Position::NOWHERE, message));
        }
        for (place, message) in ambiguous_numbers(tree) {
            findings.push(Finding::warning(place, message));
        }
        for mistake in line_mistakes(scenario, tree) {
            let kind = if mistake.is_error { FindingKind::Invalid } else { FindingKind::Warning };
            findings.push(Finding::about_figure(kind, DocError::new(mistake.at, mistake.message)));
        }
        if let Some(message) = check_script(scenario) {
            findings.push(Finding::warning(Position::NOWHERE, message));
        }
    }
    findings.extend(check_expectations(scenario, tree.as_ref(), is_built_in));
    findings
}

/// Plays the scenario, and reports the `expect` lines that are false, doubtful or unchecked.
fn check_expectations(scenario: &Scenario, tree: Option<&Value>, is_built_in: bool) -> Vec<Finding> {
    let mut player = Player::new(scenario.clone());
    // An expectation gets its result only after its time has passed.
    let end = scenario.expects.last().map_or(Time::ZERO, |expect| expect.when.time().just_after());
    player.seek_incrementally(end, MAX_STEPS);

    // Read all results first, because explaining a failure rewinds the player.
    let limit_reached_at = player.limit_reached_at();
    let rows = player.expectations().rows().to_vec();
    let warnings: Vec<Option<LocalizedText>> = (0..rows.len()).map(|index| player.expectation_warning(index)).collect();

    // Another seed can contradict a built-in scenario, but those claims are not the author's.
    let finding =
        |kind, error| Finding::about_figure(if is_built_in { FindingKind::ProbableMistake } else { kind }, error);

    let mut findings = Vec::new();
    for (index, (expect, status)) in rows.into_iter().enumerate() {
        let place = || tree.and_then(|tree| locate(&expect, tree, scenario)).unwrap_or(Position::NOWHERE);
        if let Some(message) = &warnings[index] {
            findings.push(Finding::warning(place(), message.clone()));
        }

        let is_unchecked =
            status == ExpectationStatus::Pending || limit_reached_at.is_some_and(|at| at <= expect.when.time());
        if status == ExpectationStatus::Void {
            let message = Phrase::CliExpectVoid.with("expect", scenario.named_expect_line(&expect));
            findings.push(Finding::warning(place(), message));
        } else if is_unchecked {
            findings.push(finding(FindingKind::Invalid, DocError::new(place(), Phrase::ClaimUnchecked)));
        } else if status == ExpectationStatus::Failed {
            seek_failure(&mut player, index, &expect);
            let claim = Claim {
                text: scenario.named_expect_line(&expect),
                is_negated: expect.never,
                conditions: expect.conditions.clone(),
            };
            findings.push(finding(FindingKind::FalseClaim, DocError::new(place(), claim.refutation(&player))));
        }
    }
    findings
}

fn check_line_breaks(text: &str) -> Option<Finding> {
    if !has_joined_lines(text) {
        return None;
    }

    // An `expect` statement in the middle of a line has become part of a comment, a title or a list of names.
    let mut line_tails = text.lines().filter_map(|line| Some(line.trim().split_once(char::is_whitespace)?.1));
    let kind = if line_tails.any(has_expectation) { FindingKind::Invalid } else { FindingKind::ProbableMistake };
    Some(Finding::about_figure(kind, DocError::new(Position::NOWHERE, Phrase::FigureJoinedLines)))
}

/// Moves to the moment at which the expectation at `index` fails. Only `by … never` fails before its time.
fn seek_failure(player: &mut Player, index: usize, expect: &Expect) {
    if let When::By(deadline) = expect.when
        && expect.never
    {
        player.restart();
        while player.next_at().is_some_and(|at| at <= deadline) {
            player.process_next();
            let (_, status) = player.expectations().rows()[index];
            if status == ExpectationStatus::Failed {
                return;
            }
        }
    }
    player.seek(expect.when.time());
}

fn locate(expect: &Expect, tree: &Value, scenario: &Scenario) -> Option<Position> {
    let root = Node::root(tree);
    let list = root.get("expect")?;

    let mons_by_rank = scenario.by_rank();
    let mons = MonResolver::new(&scenario.monitors, &mons_by_rank);
    let node = list.items_or_self().find(|node| read_expectation(node, &mons).as_ref() == Ok(expect))?;
    Some(node.value.at)
}
