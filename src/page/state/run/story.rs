//! Connects the run to the state machine of its story or lesson.

use std::cell::{Cell, RefCell};

use monscope_core::lesson::{AnswerReport, Command, Lesson, Phase};
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::player::episodes::conclusion::Outcome;
use monscope_core::player::lead_in::LeadIn;
use monscope_core::player::phases::Phases;
use monscope_core::scenario::Scenario;
use monscope_core::sim::{Action, BadAction};

use super::previous::PreviousRun;
use super::{RunHandle, RunState};

/// How much faster a story or lesson plays once a step has taken too long.
const HURRY_FACTOR: u64 = 4;

/// The normal playback speed, in thousandths. Anything less is slow motion.
const NORMAL_SPEED_MILLI: u32 = 1_000;

#[derive(Default)]
pub(super) struct StoryState {
    /// If set, playback pauses at each note after this time.
    pause_at_notes_after: Cell<Option<Time>>,
    /// The lesson's state machine, created on first use.
    lesson: RefCell<Option<Lesson>>,
    /// Whether the same lesson is being reloaded, in which case its progress is kept.
    is_restarting: Cell<bool>,
    /// The simulated time at the start of the current frame.
    frame_start: Cell<Time>,
    is_hurrying: Cell<bool>,
}

/// The story or lesson of a run.
#[derive(Clone, Copy)]
pub(crate) struct StoryHandle<'a> {
    run: &'a RunHandle,
}

impl StoryHandle<'_> {
    pub(crate) fn with_lesson<T>(&self, read: impl FnOnce(&Lesson, &Player) -> T) -> T {
        self.run.first().0.with_lesson(read)
    }

    /// Whether a question is open, or Practice is running. The page then hides everything that could reveal an answer.
    pub(crate) fn is_question_open(&self) -> bool {
        !self.run.first().is_recorded() && self.run.first().0.is_question_open()
    }

    /// Whether any question is still unanswered.
    pub(crate) fn has_unanswered_questions(&self) -> bool {
        self.with_lesson(|lesson, _| lesson.has_unanswered())
    }

    /// Whether the learner is working on a task.
    pub(crate) fn is_task_open(&self) -> bool {
        matches!(self.with_lesson(Lesson::phase), Phase::Task(..))
    }

    /// Whether the scenario has questions. Playback then stops at each question and each note.
    pub(crate) fn has_questions(&self) -> bool {
        self.run.0.has_questions()
    }

    /// Whether the page shows a story or lesson, even if the user has departed from it by applying an action.
    pub(crate) fn is_shown(&self) -> bool {
        self.run.first().0.has_story()
    }

    /// Whether the run still follows the story. False once the user has acted, because the notes may no longer be true.
    pub(crate) fn is_followed(&self) -> bool {
        self.run.first().0.is_story_followed()
    }

    /// The instant of the current step of a story or lesson, or the start of its task.
    pub(crate) fn step_time(&self) -> Option<Time> {
        if !self.run.0.has_story() {
            return None;
        }
        self.with_lesson(|lesson, player| match lesson.phase(player) {
            Phase::OffScript => None,
            Phase::Task(task_index, _) => Some(player.scenario().questions[task_index].at),
            _ => lesson.step_index(player).map(|index| lesson.steps()[index].at),
        })
    }

    /// Makes playback pause at each note later than `after`. `None` disables these pauses.
    pub(crate) fn set_pauses_at_notes(&self, after: Option<Time>) {
        self.run.0.story.pause_at_notes_after.set(after);
    }

    /// Speeds up playback toward the next step, including its elections.
    pub(crate) fn set_hurrying(&self, is_hurrying: bool) {
        self.run.0.story.is_hurrying.set(is_hurrying);
    }

    /// Whether playback is repeating a period, chosen by the story or by the user.
    pub(crate) fn is_looping(&self) -> bool {
        self.is_shown() && self.run.first().0.active_loop().is_some()
    }

    pub(crate) fn pauses_at_notes(&self) -> bool {
        self.run.0.pause_at_notes_after().is_some()
    }

    /// Skips the questions before `from`. Call this before seeking to a time that a URL names.
    pub(crate) fn skip_questions_before(&self, from: Time) {
        self.run.0.features.skip_questions_before(self.run, from);
    }

    /// Restores the answers and the task of a [`Lesson::bookmark`]. Call this right after loading the scenario.
    pub(crate) fn restore_bookmark(&self, bookmark: &str) {
        self.run.0.with_lesson_mut(|lesson, player| lesson.resume(bookmark, player));
    }

    /// Loads a saved run at its start, with the story that it had put on hold, if any.
    pub(crate) fn load_saved(&self, scenario: &Scenario, held_story: Option<&Scenario>, bookmark: &str) {
        self.run.load(held_story.unwrap_or(scenario).clone());
        if held_story.is_none() {
            self.restore_bookmark(bookmark);
            return;
        }
        self.run.0.with_lesson_mut(|lesson, player| lesson.resume_run(bookmark, scenario, player));
        self.run.0.after_edit();
    }

    /// Applies an action from the page's controls. Outside a task, it puts the story on hold.
    pub(crate) fn apply_from_controls(&self, action: Action) -> Result<(), BadAction> {
        let takes_over = self.is_shown() && !self.is_task_open();
        self.run.apply_with(if takes_over { Player::take_over } else { Player::apply }, action)
    }

    /// Skips the cluster's startup in a built-in story. Returns `Some(true)` after seeking to the lead-in (the short
    /// stretch played before the first note), or `Some(false)` after seeking to the first step. Returns `None`, and
    /// changes nothing, if the scenario has no lead-in.
    pub(crate) fn skip_startup(&self, may_play: bool) -> Option<bool> {
        let lead_in = self.lead_in()?;
        // In slow motion, the lead-in would keep the reader waiting for the first note.
        let should_play = may_play && self.run.clock().speed_milli() >= NORMAL_SPEED_MILLI;
        self.run.0.with_lesson_mut(|lesson, _| lesson.postpone_first_step(lead_in));
        self.run.go_to(if should_play { lead_in.start } else { lead_in.first_note_at });
        Some(should_play)
    }

    /// Moves a story's first step past the cluster's startup, if the story is reopened at a time `at` after that.
    pub(crate) fn skip_startup_before(&self, at: Time) {
        if let Some(lead_in) = self.lead_in().filter(|lead_in| lead_in.start <= at) {
            self.run.0.with_lesson_mut(|lesson, _| lesson.postpone_first_step(lead_in));
        }
    }

    fn lead_in(&self) -> Option<LeadIn> {
        self.run.with_player(|player| player.built_in().and_then(|_| LeadIn::for_scenario(player.scenario())))
    }

    pub(crate) fn go_to_first_step(&self) {
        self.send(Command::GoTo(0));
    }

    /// Returns to the story where the user left it. Undo brings their run back.
    pub(crate) fn return_to_story(&self) {
        self.run.0.features.return_to_story(self.run);
    }

    pub(crate) fn send(&self, command: Command) {
        if self.run.is_practicing() {
            return;
        }

        let is_playing = self.run.is_playing();
        // Save the run for Undo only if it has user actions. Do so first, because the command may end the task.
        let snapshot = (self.run.with_player(Player::user_action_count) > 0).then(|| self.run.snapshot());
        let plan = self.run.0.with_lesson_mut(|lesson, player| lesson.handle_on_screen(command, player, is_playing));
        let Some(plan) = plan else { return };

        if plan.restart {
            self.restart(snapshot);
        }
        if let Some(at) = plan.seek {
            self.run.go_to(at);
        }
        self.run.set_playing(plan.play);
    }

    /// Loads the story again without the user's actions, and keeps the learner's progress. Undo restores `snapshot`.
    fn restart(&self, snapshot: Option<PreviousRun>) {
        let scenario = self.run.with_player(|player| player.rerun_scenario(false));
        let src = self.run.src();
        self.run.0.story.is_restarting.set(true);
        if let Some(snapshot) = snapshot {
            self.run.0.push_previous_run(snapshot);
        }
        self.run.load(scenario);
        self.run.set_src(src);
    }

    pub(crate) fn take_answer_reports(&self) -> Vec<AnswerReport> {
        self.run.0.with_lesson_mut(|lesson, _| lesson.take_reports())
    }
}

impl RunHandle {
    pub(crate) fn story(&self) -> StoryHandle<'_> {
        StoryHandle { run: self }
    }

    /// Starts playback after the first action in a story, so that the user sees its effect.
    pub(super) fn on_story_action(&self) {
        if self.0.has_story() && self.with_player(Player::user_action_count) == 1 {
            self.set_playing(true);
        }
    }
}

impl RunState {
    pub(super) fn with_lesson<T>(&self, read: impl FnOnce(&Lesson, &Player) -> T) -> T {
        let player = self.player.borrow();
        if let Some(lesson) = &*self.story.lesson.borrow() {
            return read(lesson, &player);
        }
        read(&Lesson::new(player.scenario()), &player)
    }

    pub(super) fn with_lesson_mut<T>(&self, change: impl FnOnce(&mut Lesson, &mut Player) -> T) -> T {
        let mut lesson = self.story.lesson.borrow_mut();
        let mut player = self.player.borrow_mut();
        let lesson = lesson.get_or_insert_with(|| Lesson::new(player.scenario()));
        change(lesson, &mut player)
    }

    /// Attaches the lesson to a newly loaded scenario. Progress is kept only if the same lesson is restarting.
    pub(super) fn on_story_loaded(&self) {
        if !self.story.is_restarting.take() {
            self.story.lesson.take();
        }
        self.with_lesson_mut(Lesson::attach);
    }

    /// Tells a lesson that playback has started. Pauses at its first step if it has not begun.
    pub(super) fn on_story_playback(&self, is_playing: bool) {
        if !is_playing || !self.has_questions() || !self.is_story_followed() {
            return;
        }

        self.with_lesson_mut(|lesson, player| {
            lesson.enter_next_step(player);
            if let Some(first_step) = lesson.steps().first()
                && lesson.step_index(player).is_none()
            {
                player.seek(first_step.at);
                self.playback.is_playing.set(false);
            }
        });
    }

    /// Updates the lesson before a redraw, and pauses if a question is open.
    pub(super) fn sync_story(&self) {
        let is_practicing = self.sync_practice();
        if !is_practicing {
            self.with_lesson_mut(Lesson::sync);
        }
        if self.is_question_open() {
            self.playback.is_playing.set(false);
        }
    }

    /// Returns the time range that playback should currently repeat.
    pub(super) fn active_loop(&self) -> Option<(Time, Time)> {
        let loop_range = self.loop_range.get();
        let player = self.player.borrow();
        let mut scenario_loops = player.scenario().loops.iter().map(|loop_range| (loop_range.from, loop_range.to));
        let is_scenario_loop = scenario_loops.clone().any(|range| Some(range) == loop_range);

        if self.has_story() {
            // The lesson decides when the scenario's loops apply.
            let user_loop = if is_scenario_loop { None } else { loop_range };
            return self.with_lesson(|lesson, _| lesson.active_loop()).or(user_loop);
        }
        if !is_scenario_loop {
            return loop_range;
        }

        // Use the first of the scenario's loops that has not ended, so that seeking past a loop exits it.
        let next_loop = scenario_loops.find(|(from, to)| from < to && self.story.frame_start.get() < *to);
        self.loop_range.set(next_loop.or(loop_range));
        next_loop
    }

    /// Makes the player stop at the story's next note or question, and returns that time. Called before each frame.
    pub(super) fn next_story_stop(&self) -> Option<Time> {
        self.story.frame_start.set(self.player.borrow().now());
        let pause_after = match self.pause_at_notes_after() {
            Some(after) if self.has_story() => after,
            _ => Time::MAX,
        };
        self.with_lesson_mut(|lesson, player| lesson.arm_next_stop(player, pause_after))
    }

    /// Returns the factor by which to lengthen a frame while fast-forwarding to the story's next step, or `None` if
    /// the story has not begun. Stepped playback and real-time playback keep their pace.
    pub(super) fn story_speedup(&self, is_stepped: bool) -> Option<u64> {
        let speedup = self.with_lesson(Lesson::idle_speedup)?;
        if is_stepped || self.playback.is_real_time.get() {
            return Some(1);
        }

        let factor = if self.story.is_hurrying.get() { HURRY_FACTOR } else { 1 };
        let this_run = self.weak_self.upgrade().map(RunHandle);
        let are_runs_idle = this_run.into_iter().chain(self.second()).all(|run| run.phases(is_idle));
        Some(if are_runs_idle { speedup * factor } else { factor })
    }

    fn is_question_open(&self) -> bool {
        self.practice.borrow().is_some()
            || (self.has_questions() && matches!(self.features.story_phase(self), Phase::Question(_)))
    }

    /// Whether the page shows a story, even one that the user has left.
    fn has_story(&self) -> bool {
        self.has_questions() || (self.pause_at_notes_after().is_some() && self.player.borrow().steps().len() > 1)
    }

    fn is_story_followed(&self) -> bool {
        self.practice.borrow().is_none()
            && self.has_story()
            && !matches!(self.features.story_phase(self), Phase::OffScript | Phase::Task(..))
    }

    fn pause_at_notes_after(&self) -> Option<Time> {
        if self.has_questions() { Some(Time::ZERO) } else { self.story.pause_at_notes_after.get() }
    }

    fn has_questions(&self) -> bool {
        !self.player.borrow().scenario().questions.is_empty()
    }
}

/// Whether playback may rush through the current period. An election storm does not count, even once it has concluded.
fn is_idle(phases: &Phases, player: &Player) -> bool {
    let outcome = phases.episodes.current(player).map(|episode| episode.outcome());
    phases.is_idle(player) && outcome != Some(Outcome::RepeatedElections)
}
