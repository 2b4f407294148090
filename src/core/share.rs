//! Decides what the recipient of a link, an embed or an exported file gets.

use crate::editor::Draft;
use crate::input::mask_secret_keys;
use crate::lesson::Lesson;
use crate::mon::Time;
use crate::player::Player;
use crate::scenario::gallery::{Entry, GALLERY};
use crate::scenario::links::page_options::PageOptions;
use crate::scenario::{ENGINE, Scenario};
use crate::text::{Lang, Phrase, Said};

/// What the sender has on screen.
pub struct Sender<'a> {
    pub player: &'a Player,
    /// The state of the player's lesson, which has the sender's answers.
    pub lesson: &'a Lesson,
    /// The draft that the player is editing or previewing.
    pub draft: Option<&'a Draft>,
    /// Whether the lesson belongs to the built-in course.
    pub is_course_lesson: bool,
}

/// Where the recipient starts, and so which questions they can still answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Opening {
    /// A story or lesson opens unanswered, at its first step. Any other run opens at the sender's moment.
    FirstStep,
    /// At the sender's moment, which skips the earlier questions.
    Now,
    /// Like [`Self::Now`], but the recipient skips the later questions too, as in Practice or an animation.
    Replay,
}

/// What the recipient gets.
#[derive(Clone, Debug)]
pub struct Shared {
    pub scenario: Scenario,
    /// The scenario's text, without secret keys. That of a draft keeps its comments.
    pub text: String,
    /// The position at which to open, as from [`Player::moment`]. `None` is the start, or a story's first step.
    pub moment: Option<(Time, Option<u32>)>,
    /// Sentences that tell the sender what was left out.
    pub omissions: Vec<Said>,
    built_in: Option<&'static Entry>,
}

impl Shared {
    pub fn new(sender: &Sender<'_>, opening: Opening) -> Self {
        let Sender { player, lesson, draft, .. } = *sender;
        let has_actions = player.by_hand() > 0;
        // Actions in a draft's preview are a trial, so the draft has no moment that matches the sender's.
        let is_trial = has_actions && draft.is_some();
        let mut omissions = Vec::from_iter(draft.and_then(Draft::omission));
        omissions.extend(is_trial.then(|| Phrase::ShareOmitsTrial.into()));
        let mut scenario = match draft {
            Some(draft) => draft.analysis().scenario.as_ref().unwrap_or(draft.run()).clone(),
            None if has_actions => player.document(),
            None => Scenario { engine: Some(ENGINE), ..player.begun_anew(false) },
        };
        let has_story = |scenario: &Scenario| !scenario.notes.is_empty() || !scenario.asks.is_empty();
        // Even an earlier note can be false now, because notes also say what will happen.
        if has_actions && !is_trial {
            scenario.forget_story();
            omissions.extend(has_story(player.scenario()).then(|| Phrase::ShareOmitsStory.into()));
        }
        let has_built_in_title = sender.is_course_lesson || GALLERY.iter().any(|entry| entry.title() == scenario.title);
        if !has_story(&scenario) && has_built_in_title && draft.is_none() {
            scenario.title = Lang::En.owned(Phrase::NavSandboxTitle);
            scenario.lesson.title.clear();
        }

        let opens_at_start = is_trial || opening == Opening::FirstStep && scenario.has_steps();
        let is_skipped = |at: Time| !opens_at_start && (opening == Opening::Replay || at < player.now());
        let answered = (!has_actions).then(|| apply_answers(player, lesson, is_skipped)).flatten();
        omissions.extend(answered.is_some().then(|| Phrase::ShareOmitsAnswered.into()));
        let draft_text = draft.filter(|_| answered.is_none()).map(Draft::valid_text);
        let scenario = answered.unwrap_or(scenario);
        let text = draft_text.unwrap_or_else(|| scenario.to_text());

        let has_started = player.world().last_event() > 0 || scenario.has_steps();
        let is_unchanged = |entry: &&Entry| draft.is_none() && entry.scenario().overlays == scenario.overlays;
        Self {
            text: mask_secret_keys(&text).unwrap_or(text),
            moment: (has_started && !opens_at_start).then(|| player.moment()),
            built_in: player.built_in().filter(is_unchanged),
            omissions,
            scenario,
        }
    }

    /// Returns the options that open the run. An unchanged built-in scenario is named instead of included.
    pub fn options(&self) -> PageOptions {
        let (seed, is_story) = (self.scenario.seed, self.scenario.has_steps());
        PageOptions {
            text: self.built_in.is_none().then(|| self.text.clone()),
            scenario: self.built_in.map(|entry| entry.slug),
            seed: self.built_in.filter(|entry| entry.seed() != seed).map(|_| seed),
            at: self.moment.map(|(at, _)| at),
            events: self.moment.and_then(|(_, events)| events),
            waits_at_notes: is_story.then_some(true),
            // A story pauses by itself.
            autoplay: (!is_story).then_some(false),
            ..PageOptions::default()
        }
    }
}

/// Writes the sender's answers to the skipped questions into the script. Returns `None` if skipping those questions
/// already has the same effect.
///
/// Such a question is removed: the recipient could go back to it, and any answer would then play the sender's actions.
fn apply_answers(player: &Player, lesson: &Lesson, is_skipped: impl Fn(Time) -> bool) -> Option<Scenario> {
    let (original, mut run) = (player.scenario(), player.single_run_document());
    for (index, ask) in original.asks.iter().enumerate().rev() {
        let actions = original.answer_script(index, lesson.chosen(index));
        if is_skipped(ask.at) && actions != original.answer_script(index, None) {
            run.remove_question(index);
            // These describe the run with the correct answer.
            run.expects.retain(|expect| expect.when.time() <= ask.at);
            continue;
        }
        // The question's `on` lines provide these actions.
        for action in actions {
            let position = run.script.iter().rposition(|entry| entry == action);
            position.into_iter().for_each(|position| drop(run.script.remove(position)));
        }
    }
    run.drop_invalid_comparison();
    (run.asks.len() < original.asks.len()).then_some(run)
}
