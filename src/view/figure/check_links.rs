//! Follows the links of a figure in order, tests their claims, and collects the captions on which they stop.

use std::rc::Rc;

use monscope_core::player::Player;
use monscope_core::player::phases::Phases;
use monscope_core::scenario::syntax::DocError;
use monscope_core::sim::Action;
use monscope_core::text::Lang;

use super::calls::check_class;
use super::check::{FigureReport, Finding, FindingKind};
use super::cue::{Cue, FigurePosition};
use super::effects::{check_effects, find_useless_action};
use super::links::LinkAttributes;
use super::mistakes::offered_actions;
use super::planner::{Plan, Planner};
use super::results::simulate_bars;
use super::spec::{FigureSpec, attribute_error};
use super::variants::Variants;
use crate::phrase;

/// Follows each link under the value for which it is written, and checks that its actions are valid under the others.
pub(super) fn check_links(variants: &Variants, links: &[LinkAttributes], lang: Lang, report: &mut FigureReport) {
    let specs = variants.specs().iter().enumerate();
    let mut readers: Vec<_> =
        specs.map(|(value, spec)| Reader::new(spec, &variants.links_under(value, links))).collect();

    for (index, value) in variants.written_values(links).into_iter().enumerate() {
        let link = &links[index];
        let reader = &mut readers[value];
        let mut add_finding = |kind, error| report.findings.push(Finding { link: Some(index), kind, error });

        if let Err(error) = variants.value_set_by(link) {
            add_finding(FindingKind::Invalid, error);
            continue;
        }

        match reader.follow(link, index, &mut add_finding) {
            Ok(None) => {}
            Ok(Some(cue)) => {
                if let Some(error) = find_impossible_action(variants, link) {
                    add_finding(FindingKind::Invalid, error);
                }
                report.captions[index] = Some(describe_end(variants, value, &cue, &reader.position, lang));
            }
            Err(error) if reader.may_cause_target(link) && lacks_target(&error) => {
                add_finding(FindingKind::ProbableMistake, error);
            }
            Err(error) => add_finding(FindingKind::Invalid, variants.under_value(value, error)),
        }
    }
}

fn lacks_target(error: &DocError) -> bool {
    error.message.contains(phrase::FigureNoPhase) || error.message.contains(phrase::FigureNoNextCall)
}

fn find_impossible_action(variants: &Variants, link: &LinkAttributes) -> Option<DocError> {
    let link = link.for_other_value();
    for (value, spec) in variants.specs().iter().enumerate() {
        if let Err(error) = check_actions(spec, &link) {
            return Some(variants.under_value(value, error));
        }
    }
    None
}

fn check_actions(spec: &FigureSpec, link: &LinkAttributes) -> Result<(), DocError> {
    let added_by_value = spec.common_size..spec.scenario.monmap_size();
    for action in spec.parse_link(link)?.actions {
        if let Action::Add(mon) = action
            && added_by_value.contains(&mon.index())
        {
            let name = &spec.scenario.monitors[mon.index()].name;
            return Err(attribute_error("data-do", phrase::VaryAlreadyMember.with("mon", name)));
        }
    }
    Ok(())
}

/// Follows the links that are written for one value.
struct Reader<'a> {
    spec: &'a FigureSpec,
    offered_actions: Vec<Action>,
    planner: Planner,
    position: Rc<FigurePosition>,
}

impl<'a> Reader<'a> {
    fn new(spec: &'a FigureSpec, links: &[LinkAttributes]) -> Self {
        let mut planner = Planner::new(spec, links);
        let position = planner.opening(spec);
        Self { spec, offered_actions: offered_actions(spec, links), planner, position }
    }

    /// Without `steps`, a link plays the reader's run, in which a button may have caused the phase or the call.
    const fn may_cause_target(&self, link: &LinkAttributes) -> bool {
        let spec = self.spec;
        let follows_buttons = !spec.has_steps && (!spec.actions.is_empty() || !spec.clicks.is_empty());
        // A claim is tested only if its link plays.
        follows_buttons && link.expect.is_none()
    }

    /// Moves to the end of the link at `index`, and returns its cue. A badge has none.
    fn follow(
        &mut self,
        attributes: &LinkAttributes,
        index: usize,
        add_finding: &mut dyn FnMut(FindingKind, DocError),
    ) -> Result<Option<Rc<Cue>>, DocError> {
        let spec = self.spec;
        let link = spec.parse_link(attributes)?;
        if !attributes.is_step() {
            if !link.claims.is_empty() {
                return Err(attribute_error("data-expect", phrase::FigureClaimWithoutStep));
            }
            return Ok(None);
        }

        if !spec.has_steps {
            if link.resets {
                add_finding(FindingKind::Invalid, attribute_error("data-reset", phrase::FigureNeedsSteps));
            } else if !link.claims.is_empty() {
                add_finding(FindingKind::ProbableMistake, attribute_error("data-expect", phrase::FigureNeedsSteps));
            }
        }
        if let Some(target) = &attributes.play
            && let Some(error) = check_class("data-play", target, spec.scenario.edition)
        {
            add_finding(FindingKind::Invalid, error);
        }

        let Plan { start, cue, end } = self.planner.plan(spec, index, &|| self.position.clone())?;
        if let Some(error) = check_effects(&link.actions, &start.as_ref().unwrap_or(&self.position).player) {
            // Without `steps`, the reader may give the action its effect with another link or a button.
            let is_certain =
                spec.has_steps || find_useless_action(spec, &link.actions, &self.offered_actions).is_some();
            add_finding(if is_certain { FindingKind::Invalid } else { FindingKind::ProbableMistake }, error);
        }
        self.position = end;

        // After a limit has stopped the run, the claims would be tested against stale state.
        if !link.claims.is_empty() && self.position.player.is_full() {
            return Err(attribute_error("data-expect", phrase::ClaimUnchecked));
        }
        for error in &cue.false_claims {
            add_finding(FindingKind::FalseClaim, error.clone());
        }
        Ok(Some(cue))
    }
}

/// Returns the caption on which a link stops. After a conclusion, it also lists the result of each value.
fn describe_end(variants: &Variants, value: usize, cue: &Cue, end: &FigurePosition, lang: Lang) -> String {
    let player = &end.player;
    let mut phases = end.phases.clone();
    phases.complete(player);
    let caption = caption_with_call(cue, player, &phases, lang);

    let has_concluded = phases.episodes.current(player).is_some_and(|episode| episode.conclusion.is_some());
    let Some(axis) = variants.axis() else { return caption };
    if !has_concluded {
        return caption;
    }

    let mut results = Vec::new();
    for ((text, _), bar) in axis.values.iter().zip(simulate_bars(variants, value, player, lang)) {
        if let Some(bar) = bar {
            results.push(format!("{text}: {}", bar.text));
        }
    }
    if results.is_empty() { caption } else { format!("{caption} ({})", results.join("; ")) }
}

fn caption_with_call(cue: &Cue, player: &Player, phases: &Phases, lang: Lang) -> String {
    let caption = cue.clip.caption(player, phases, lang).text();
    let Some(call) = cue.call() else { return caption };

    // Without a browser, an author needs both which call this is and what the monitor decided.
    let summary = call.summary(player, lang).text();
    let explanation = if caption == summary { call.explanation(player, lang).map(|line| line.text()) } else { None };
    [summary, explanation.unwrap_or(caption)].join(" ")
}
