//! Checks a figure and its links without a browser, as a reader who follows the links in order would see them.

use super::claim::{Claim, seconds};
use super::clip::Clip;
use super::cue::{play, starting_player};
use super::links::LinkAttributes;
use super::mistakes::{check_controls, check_script};
use super::spec::{FigureSpec, attribute_error, without_secrets};
use super::subject::{Subject, link_ends};
use crate::input::source_errors::{source_errors, syntax_tree};
use crate::mon::Time;
use crate::player::phases::Phases;
use crate::player::{Met, Player};
use crate::scenario::format::read::{MonResolver, read_expectation};
use crate::scenario::mistakes::{ambiguous_numbers, has_joined_lines, probable_mistakes};
use crate::scenario::syntax::{Node, Value};
use crate::scenario::{DocError, Expect, Place, Scenario, When};
use crate::text::{Lang, Phrase, Said};
use crate::view::code::Listings;

/// The number of simulation steps after which the remaining `expect` lines are reported as unchecked.
const MAX_STEPS: usize = 2_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FindingKind {
    /// The figure or link cannot run, so the reader sees an error.
    Invalid,
    FalseClaim,
    ProbableMistake,
    /// A probable mistake that a released version accepted silently, so it must not fail a build.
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
    fn warning(place: Place, message: Said) -> Self {
        Self { kind: FindingKind::Warning, ..Self::mistake(place, message) }
    }

    fn mistake(place: Place, message: impl Into<Said>) -> Self {
        Self { link: None, kind: FindingKind::ProbableMistake, error: DocError::new(place, message) }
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
            let errors = source_errors(text.as_bytes(), first_error).into_iter();
            let findings = errors.map(|it| Finding { link: None, kind: FindingKind::Invalid, error: it.error });
            return FigureReport { findings: findings.chain(check_line_breaks(text)).collect(), ..report };
        }
    };
    (report.findings, report.start) = (check_scenario(text, &spec.scenario), spec.from);
    let buttons = get_attribute("actions").map(without_secrets).unwrap_or_default();
    check_controls(&spec, &buttons, links, &mut report.findings);
    let mut player = spec.new_player();
    report.findings.extend(check_code(&spec, get_attribute, links, &player));
    report.findings.extend(check_notes(&spec, links, &player));
    // Without `steps`, a link plays the reader's run, in which a button may have caused the phase.
    let follows_buttons = !spec.has_steps && !spec.actions.is_empty();
    for index in 0..links.len() {
        let mut add_finding = |kind, error| report.findings.push(Finding { link: Some(index), kind, error });
        match check_link(&spec, &links[index], &links[..index], &mut player, lang, &mut add_finding) {
            Ok(caption) => report.captions[index] = caption,
            Err(error) if follows_buttons && error.said.contains(Phrase::FigureNoPhase) => {
                add_finding(FindingKind::ProbableMistake, error);
            }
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
    let finding = |kind, error| Finding { link: None, kind, error };
    let Some(code) = spec.code() else {
        let name = ["mon", "function"].into_iter().find(|name| get_attribute(name).is_some())?;
        return Some(finding(FindingKind::ProbableMistake, attribute_error(name, Phrase::FigureNeedsCode)));
    };
    if let Err(error) = code.check_function(Listings::embedded(), spec.scenario.edition) {
        return Some(finding(FindingKind::Invalid, error));
    }
    code.function.as_ref()?;
    let mut ends = link_ends(spec, links).map(|(_, end)| end.player).peekable();
    let has_call = |end: Player| code.is_called_since(Listings::embedded(), player, &end);
    if spec.has_steps && ends.peek().is_some() {
        let error = attribute_error("function", Phrase::FigureNoStepCall);
        return (!ends.any(has_call)).then(|| finding(FindingKind::Warning, error));
    }
    let mut clip_end = player.clone();
    clip_end.seek(Clip::new(spec, player).end());
    let is_shown = code.latest_call(Listings::embedded(), player).is_some() || ends.chain([clip_end]).any(has_call);
    let kind = if spec.has_steps { FindingKind::Warning } else { FindingKind::ProbableMistake };
    (!is_shown).then(|| finding(kind, attribute_error("function", Phrase::FigureNoCall)))
}

/// Warns about the first note that no link shows, in a figure whose events all come from its links.
fn check_notes(spec: &FigureSpec, links: &[LinkAttributes], player: &Player) -> Option<Finding> {
    let mut hidden = Vec::from_iter(player.steps().filter(|at| *at > spec.from && spec.built_in.is_none()));
    let has_own_actions = player.script().iter().any(|entry| entry.at >= spec.from && entry.at > Time::ZERO);
    if hidden.is_empty() || has_own_actions || links.iter().all(|link| link.actions.is_none()) {
        return None;
    }
    for (start, Subject { player, clip }) in link_ends(spec, links) {
        let times = clip.note_times(&player);
        hidden.retain(|at| !times.contains(at) || !(start..=player.now()).contains(at));
    }
    let phrase = if spec.has_steps { Phrase::FigureNoteSkipped } else { Phrase::FigureNoteNeedsSteps };
    Some(Finding::warning(Place::NOWHERE, phrase.with("time", seconds(hidden.first()?.since(Time::ZERO)))))
}

/// Follows a link, and returns its final caption.
fn check_link(
    spec: &FigureSpec,
    attributes: &LinkAttributes,
    earlier_links: &[LinkAttributes],
    player: &mut Player,
    lang: Lang,
    add_finding: &mut dyn FnMut(FindingKind, DocError),
) -> Result<Option<String>, DocError> {
    let link = attributes.parse(&spec.scenario)?;
    let mut warn = |attribute, phrase| add_finding(FindingKind::ProbableMistake, attribute_error(attribute, phrase));
    if !attributes.is_step() {
        if !link.claims.is_empty() {
            warn("data-expect", Phrase::FigureClaimWithoutStep);
        }
        return Ok(None);
    }
    if !spec.has_steps && (link.resets || !link.claims.is_empty()) {
        warn(if link.resets { "data-reset" } else { "data-expect" }, Phrase::FigureNeedsSteps);
    }
    // The player is already where the previous step stopped.
    let continues = spec.has_steps && !link.resets;
    if !continues && let Some(replacement) = starting_player(spec, &link, earlier_links, player) {
        *player = replacement;
    }
    if link.actions.first().is_some_and(|action| player.world().is_redundant(action)) {
        warn("data-do", Phrase::FigureRedundantAction);
    }
    let cue = play(spec, &link, player)?;
    cue.false_claims.into_iter().for_each(|error| add_finding(FindingKind::FalseClaim, error));
    Ok(Some(cue.clip.caption(player, &Phases::analyzed(player), lang).text()))
}

/// Finds the false `expect` lines and probable mistakes of a scenario. `text` is empty for a built-in one.
pub fn check_scenario(text: &str, scenario: &Scenario) -> Vec<Finding> {
    let tree = syntax_tree(text.as_bytes()).filter(|_| !text.trim().is_empty());
    let mistakes = tree.iter().flat_map(|tree| probable_mistakes(scenario, tree));
    let mut findings = Vec::from_iter(check_line_breaks(text));
    findings.extend(mistakes.map(|message| Finding::mistake(Place::NOWHERE, message)));
    findings.extend(tree.iter().flat_map(ambiguous_numbers).map(|(place, message)| Finding::warning(place, message)));
    let ignored_disallow = tree.as_ref().and_then(|_| check_script(scenario));
    findings.extend(ignored_disallow.map(|message| Finding::warning(Place::NOWHERE, message)));

    let mut player = Player::new(scenario.clone());
    // An expectation gets its result only after its time has passed.
    player.seek_on(scenario.expects.last().map_or(Time::ZERO, |expect| Time(expect.when.time().0 + 1)), MAX_STEPS);
    let limit_reached_at = player.limit_reached_at();
    // Read all results first, because explaining a failure rewinds the player.
    let rows = player.score().rows().iter().cloned().enumerate();
    let rows: Vec<_> = rows.map(|(index, row)| (index, row, player.expectation_warning(index))).collect();
    for (index, (expect, status), warning) in rows {
        let place = || tree.as_ref().and_then(|tree| locate(&expect, tree, scenario)).unwrap_or(Place::NOWHERE);
        findings.extend(warning.map(|message| Finding::warning(place(), message)));
        if status == Met::Open || limit_reached_at.is_some_and(|at| at < expect.when.time()) {
            findings.push(Finding::mistake(place(), Phrase::ClaimUnchecked));
        } else if status == Met::No {
            seek_failure(&mut player, index, &expect);
            let (text, conditions) = (scenario.named_expect_line(&expect), expect.what.clone());
            let error =
                DocError::new(place(), Claim { text, is_negated: expect.never, conditions }.refutation(&player));
            // Another seed can contradict a built-in scenario, but those claims are not the author's.
            let kind = if tree.is_some() { FindingKind::FalseClaim } else { FindingKind::ProbableMistake };
            findings.push(Finding { link: None, kind, error });
        }
    }
    findings
}

fn check_line_breaks(text: &str) -> Option<Finding> {
    has_joined_lines(text).then(|| Finding::mistake(Place::NOWHERE, Phrase::FigureJoinedLines))
}

/// Moves to the moment at which the expectation at `index` fails. Only `by … never` fails before its time.
fn seek_failure(player: &mut Player, index: usize, expect: &Expect) {
    if let (When::By(deadline), true) = (expect.when, expect.never) {
        player.restart();
        while player.next_at().is_some_and(|at| at <= deadline) {
            player.go_on();
            if player.score().rows()[index].1 == Met::No {
                return;
            }
        }
    }
    player.seek(expect.when.time());
}

fn locate(expect: &Expect, tree: &Value, scenario: &Scenario) -> Option<Place> {
    let (root, mons_by_rank) = (Node::root(tree), scenario.by_rank());
    let (list, mons) = (root.get("expect")?, MonResolver::new(&scenario.monitors, &mons_by_rank));
    list.items_or_self().find(|node| read_expectation(node, &mons).as_ref() == Ok(expect)).map(|node| node.value.at)
}
