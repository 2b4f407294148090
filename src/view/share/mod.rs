//! Decides what the recipient of a link, an embed or an exported file gets.

mod errors;

pub use errors::{ExportError, file_errors};

use monscope_core::lesson::{HandIn, Lesson, goal_time, make_actions_ordinary};
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::gallery::Entry;
use monscope_core::scenario::{Origin, Scenario, is_uuid, parse};
use monscope_core::sim::default_name;
use monscope_core::text::{LocalizedText, Phrase};

use crate::editor::Draft;
use crate::figure::spec::{FigureSpec, without_secrets};
use crate::page_url::PageUrl;
use crate::phrase;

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
    /// The scenario's text, without secret keys or an imported cluster's fsid. That of a draft keeps its comments.
    pub text: String,
    /// The position at which to open, as from [`Player::moment`]. `None` is the start, or a story's first step.
    pub moment: Option<(Time, Option<u32>)>,
    /// Sentences that tell the sender what was left out.
    pub omissions: Vec<LocalizedText>,
    built_in: Option<&'static Entry>,
}

/// What a shared copy reveals about a real cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disclosure {
    /// Whether the copy has names, addresses or sites that the sender can still replace.
    pub has_real_names: bool,
    /// Sentences that tell the sender what the copy contains.
    pub sentences: Vec<Phrase>,
}

impl Shared {
    pub fn new(sender: &Sender<'_>, opening: Opening) -> Self {
        let mut shared = if opening != Opening::Replay
            && let Some(hand_in) = sender.lesson.hand_in(sender.player)
        {
            Self::from_task(sender.player, hand_in)
        } else {
            Self::from_sender(sender, opening)
        };

        if shared.scenario.origin != Origin::Written {
            shared.replace_fsids();
        }
        shared
    }

    fn from_task(player: &Player, HandIn { scenario, is_solved }: HandIn) -> Self {
        let summary = if is_solved { phrase::ShareTaskSolved } else { phrase::ShareTaskUnsolved };
        Self { omissions: vec![summary.into()], ..Self::from_run(player, scenario) }
    }

    fn from_sender(sender: &Sender<'_>, opening: Opening) -> Self {
        let Sender { player, lesson, draft, is_course_lesson } = *sender;
        let has_actions = player.user_action_count() > 0;
        let mut shared = match draft {
            Some(draft) => Self::from_draft(player, draft),
            None if has_actions => {
                let mut scenario = player.document();
                if goal_time(&player.rerun_scenario(false)).is_some() {
                    make_actions_ordinary(&mut scenario);
                }
                Self::from_changed_run(player, scenario, is_course_lesson || player.tells_built_in_story())
            }
            None => Self::from_unchanged_run(player),
        };

        let opens_at_first_step = opening == Opening::FirstStep && shared.scenario.has_steps();
        if opens_at_first_step {
            shared.moment = None;
        }

        let is_skipped = |at: Time| !opens_at_first_step && (opening == Opening::Replay || at < player.now());
        // After the user's actions, no answers are needed: the copy has no questions, or is a draft at its start.
        if !has_actions && let Some(answered) = apply_answers(player, lesson, is_skipped) {
            shared.omissions.push(phrase::ShareOmitsAnswered.into());
            shared.text = without_secrets(answered.to_text());
            shared.scenario = answered;
        }
        shared
    }

    /// Replaces the fsids, which identify a cluster but do not affect its elections.
    fn replace_fsids(&mut self) {
        let replaced = self.scenario.without_fsids();
        if replaced == self.scenario {
            return;
        }

        // Edit the text in place, because a draft has comments, and these or its notes can repeat an fsid.
        let mut text = self.text.clone();
        for (fsid, placeholder) in self.scenario.fsids().zip(replaced.fsids()) {
            if is_uuid(fsid) {
                text = text.replace(fsid, placeholder);
            }
        }

        match parse(&text) {
            Ok(scenario) if scenario.fsids().eq(replaced.fsids()) => {
                self.text = text;
                self.scenario = scenario;
            }
            // An fsid that is not a UUID could also be part of any other word.
            _ => {
                self.text = without_secrets(replaced.to_text());
                self.scenario = replaced;
            }
        }
    }

    /// Returns what the copy reveals, or `None` if it does not describe a real cluster. `is_from_evidence` is whether
    /// the run is known to be derived from the user's logs or status output.
    pub fn disclosure(&self, is_from_evidence: bool) -> Option<Disclosure> {
        let scenario = &self.scenario;
        let is_imported = scenario.origin != Origin::Written;
        // A simulation of logs is an ordinary scenario. Once it has been edited, only its names show its source.
        let is_default_name = |name: &String| (0..scenario.monitors.len()).any(|index| *name == default_name(index));
        let has_own_names = !scenario.monitors.iter().all(|mon| is_default_name(&mon.name));
        let may_be_real = is_imported || is_from_evidence || (has_own_names && !scenario.has_steps());
        if !may_be_real || self.built_in.is_some() {
            return None;
        }

        let has_real_names = !scenario.is_anonymized();
        let mut sentences = vec![if has_real_names { phrase::ShareNames } else { phrase::SharePlaceholders }];
        if scenario.fsids().next().is_some() {
            let is_replaced = is_imported || !has_real_names;
            sentences.push(if is_replaced { phrase::ShareFsidReplaced } else { phrase::ShareFsid });
        }
        sentences.push(phrase::ShareSettings);
        Some(Disclosure { has_real_names, sentences })
    }

    /// Returns what a figure's link to the page opens. Unlike [`Self::new`], this does not need the editor, the lessons
    /// or the comparisons, which a figure's wasm must not contain.
    pub fn from_figure(spec: &FigureSpec, player: &Player) -> Self {
        let scenario = player.single_run_document();
        if player.user_action_count() > 0 {
            Self::from_changed_run(player, scenario, spec.is_built_in())
        } else {
            Self { built_in: spec.unchanged_built_in(), ..Self::from_run(player, scenario) }
        }
    }

    /// Shares `scenario` as it is, at the player's moment.
    fn from_run(player: &Player, scenario: Scenario) -> Self {
        // A story needs a moment even at 0 s, because it would otherwise open at its first step.
        let needs_moment = player.world().last_event() > 0 || scenario.has_steps();
        Self {
            text: without_secrets(scenario.to_text()),
            moment: needs_moment.then(|| player.moment()),
            omissions: Vec::new(),
            built_in: None,
            scenario,
        }
    }

    fn from_unchanged_run(player: &Player) -> Self {
        let scenario = player.rerun_scenario(false).into_saved_run();
        // A link that names a built-in scenario can change its seed, but not its overlays.
        let built_in = player.built_in().filter(|entry| entry.scenario().overlays == scenario.overlays);
        Self { built_in, ..Self::from_run(player, scenario) }
    }

    /// Shares a run that has the user's actions. Even an earlier note can be false now, because notes also say what
    /// will happen. So can the title of a built-in story or lesson.
    fn from_changed_run(player: &Player, mut scenario: Scenario, is_built_in: bool) -> Self {
        scenario.remove_story();
        if is_built_in {
            scenario.use_sandbox_title();
        }

        let mut shared = Self::from_run(player, scenario);
        if player.scenario().has_story() {
            shared.omissions.push(phrase::ShareOmitsStory.into());
        }
        shared
    }

    fn from_draft(player: &Player, draft: &Draft) -> Self {
        let scenario = draft.analysis().scenario.as_ref().unwrap_or(draft.run());
        let mut shared = Self::from_run(player, scenario.clone());
        shared.text = without_secrets(draft.valid_text());

        // Actions in a draft's preview are a trial, so the draft has no moment that matches the sender's.
        if player.user_action_count() > 0 && !has_actions_of(draft, player) {
            shared.moment = None;
            shared.omissions.push(phrase::ShareOmitsTrial.into());
        }
        shared
    }

    /// Returns the options that open the run. An unchanged built-in scenario is named instead of included.
    pub fn options(&self) -> PageUrl {
        let seed = self.scenario.seed;
        let has_other_seed = self.built_in.is_some_and(|entry| entry.seed() != seed);
        let is_story = self.scenario.has_steps();

        PageUrl {
            text: self.built_in.is_none().then(|| self.text.clone()),
            scenario: self.built_in.map(|entry| entry.slug),
            seed: has_other_seed.then_some(seed),
            at: self.moment.map(|(at, _)| at),
            events: self.moment.and_then(|(_, events)| events),
            waits_at_notes: is_story.then_some(true),
            // A story pauses by itself.
            autoplay: (!is_story).then_some(false),
            ..PageUrl::default()
        }
    }
}

/// Writes the sender's answers to the skipped questions into the script. Returns `None` if skipping those questions
/// already has the same effect.
///
/// Such a question is removed: the recipient could go back to it, and any answer would then play the sender's actions.
fn apply_answers(player: &Player, lesson: &Lesson, is_skipped: impl Fn(Time) -> bool) -> Option<Scenario> {
    let original = player.scenario();
    let mut run = player.single_run_document();

    // Go backward, because removing a question shifts the indexes of the later ones.
    for (index, question) in original.questions.iter().enumerate().rev() {
        let actions = original.answer_script(index, lesson.chosen(index));
        if is_skipped(question.at) && actions != original.answer_script(index, None) {
            run.questions.remove(index);
            // These describe the run with the correct answer.
            run.expects.retain(|expect| expect.when.time() <= question.at);
            continue;
        }

        // The question stays, and its `on` lines provide these actions. Remove them from the script, or they would
        // run twice.
        for action in actions {
            if let Some(position) = run.script.iter().rposition(|entry| entry == action) {
                run.script.remove(position);
            }
        }
    }
    run.drop_invalid_comparison();

    let has_removed_question = run.questions.len() < original.questions.len();
    has_removed_question.then_some(run)
}

/// Whether the draft has the same actions as the run, as it does when it only shows that run.
fn has_actions_of(draft: &Draft, player: &Player) -> bool {
    let written_entries = draft.run().timeline();
    let written_actions = written_entries.iter().map(|entry| (entry.at, &entry.action));
    written_actions.eq(player.script().iter().map(|entry| (entry.at, &entry.action)))
}
