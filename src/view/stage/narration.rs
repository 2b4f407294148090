//! Adapts the cluster view and the timeline to a lesson's current note, question or task.

use monscope_core::lesson::Lesson;
use monscope_core::mon::{MonId, Span, State};
use monscope_core::player::Player;
use monscope_core::player::phases::Focus;
use monscope_core::scenario::Scripted;
use monscope_core::sim::Action;
use monscope_core::text::Lang;

use super::scene::{ActionScene, Scene};
use super::verdict::describe_past_action;
use crate::phrase;

impl Scene {
    /// Hides the parts of a scene that would reveal the answer to an open question. Past events stay visible.
    pub fn conceal_answer(&mut self) {
        for mon in &mut self.monitors {
            mon.timer = None;
        }
        self.annotations.outdated_leaders.clear();
        self.annotations.rival_leaders.clear();

        // Hide messages sent at this instant, because they show the reaction that the question asks about.
        let now = self.now;
        self.flights.retain(|flight| flight.sent < now);

        // Clear the highlights, because they are computed from future events and would reveal the winner.
        self.focus = Focus { side: std::mem::take(&mut self.focus.side), ..Focus::default() };
    }
}

/// Returns the state for the icon beside a monitor's name in a note. Returns `None` if the state differs between two
/// compared runs, because the note could refer to either.
pub fn icon_state(mon: MonId, scene: &Scene, compared_scene: Option<&Scene>) -> Option<State> {
    let mon = scene.mon(mon)?;
    let mut compared_mons = compared_scene.iter().flat_map(|scene| &scene.monitors);
    let is_ambiguous = compared_mons.any(|other| other.name == mon.name && other.state != mon.state);
    if is_ambiguous { None } else { mon.state }
}

/// Returns the CSS class with the colors of a monitor state.
pub const fn state_class(state: State) -> &'static str {
    match state {
        State::Down => "st-down",
        State::Probing => "st-probing",
        State::Synchronizing => "st-sync",
        State::Electing => "st-electing",
        State::Leader => "st-leader",
        State::Peon => "st-peon",
    }
}

/// Describes the action that solved the current task, and how long it took. The text stays valid as the run continues.
pub fn task_summary(lesson: &Lesson, scene: &Scene, lang: Lang) -> Option<String> {
    let solution = lesson.solution()?;
    let Scripted { at, action, by } = solution.action.clone();
    let action_text =
        describe_past_action(&ActionScene { at, action, by, unwritable: solution.blocked_duration }, scene, lang);

    let phrase = match (solution.elapsed, solution.blocked_duration) {
        (Span::ZERO, _) => phrase::TaskReachedAtOnce,
        (_, Span::ZERO) => phrase::TaskReached,
        (elapsed, blocked) if blocked >= elapsed => phrase::TaskReachedAllBlocked,
        _ => phrase::TaskReachedBlocked,
    };
    let elapsed_text = lang.span_fine(solution.elapsed);
    let blocked_text = lang.span_fine(solution.blocked_duration);
    Some(phrase.with("action", action_text).with("span", elapsed_text).with("blocked", blocked_text).text(lang))
}

/// Returns the number of monitors that get a lane in the timeline. A monitor gets none if it would only be started by a
/// lesson answer that the user has not chosen.
pub fn lane_count(player: &Player) -> usize {
    let scenario = player.scenario();
    if scenario.questions.is_empty() {
        return scenario.monitors.len();
    }

    let started_mons = player.script().iter().flat_map(|entry| match &entry.action {
        Action::Boot(mons) | Action::Restart(mons) => mons.as_slice(),
        Action::Add(mon) => std::slice::from_ref(mon),
        _ => &[],
    });
    started_mons.map(|mon| mon.index() + 1).fold(scenario.monmap_size(), usize::max)
}
