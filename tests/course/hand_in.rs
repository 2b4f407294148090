//! A run that is shared from a task fails its expectations exactly if the task was not solved.

use monscope_core::input::read;
use monscope_core::lesson::{Command, GoalVerdict, Lesson, MAX_GOAL_STEPS, Phase, TaskStatus};
use monscope_core::lint::{Linter, Severity};
use monscope_core::mon::{MonId, Span, Time};
use monscope_core::player::{ExpectationStatus, Player};
use monscope_core::scenario::Scenario;
use monscope_core::sim::Action;
use monscope_core::text::Lang;
use monscope_test_support::cases::scaled;
use monscope_test_support::dice::Dice;
use monscope_test_support::undo::undo;
use monscope_view::editor::Draft;
use monscope_view::share::{Opening, Sender, Shared};
use monscope_view::stage::menu::cut_off;

use crate::lessons::lessons;

/// Goals that an `expect` line cannot express directly, or that the lesson has passed before.
const UNUSUAL_TASKS: &str = r#"title Unusual goals
monitors 3
at 8s pause a
at 30s resume a
note 50s "The end."
expect at 50s leader a
ask 50s id earlier kind task "Make mon.b the leader." "leader b"*
ask 50s id already kind task "Bring mon.a back." "leader a"*
ask 50s id outage kind task "Cause an outage." "outage >= 3s"*
ask 50s id blocked kind task "Block updates." "unwritable >= 4s leader none"*
ask 50s id branch kind task "Make mon.c decide." "branch any mon 2"*
ask 50s id brief kind task "Make mon.c probe." "state c probing"*
ask 50s id negated kind task "Stop the service." "never serving"*
ask 50s id newcomer "Add mon.d." "leader d"*
ask 50s id invalid "Do the impossible." "no such condition"*
"#;

struct Attempt {
    lesson: Lesson,
    player: Player,
    task_index: usize,
}

impl Attempt {
    fn start(scenario: &Scenario, task_index: usize) -> Self {
        let mut lesson = Lesson::new(scenario);
        let mut player = Player::new(scenario.clone());
        let start = scenario.questions[task_index].at;
        lesson.skip_to(&mut player, Time::MAX);
        lesson.handle(Command::StartTask(task_index), &mut player, false).expect("a task");
        lesson.attach(&mut player);
        player.seek(start);
        Self { lesson, player, task_index }
    }

    fn act(&mut self, action: Action) {
        self.player.apply(action).expect("a valid action");
        self.lesson.sync(&mut self.player);
    }

    /// Plays for 30 s, or until the goal is reached.
    fn play(&mut self) {
        self.lesson.handle(Command::Next, &mut self.player, false);
        self.lesson.sync(&mut self.player);
    }

    fn take_random_step(&mut self, dice: &mut Dice) {
        // Most goals need an action on the leader.
        let candidate_count = if dice.below(2) == 0 { 1 } else { self.player.scenario().monmap_size() };
        let mon = MonId(dice.below(candidate_count as u64) as u8);
        match dice.below(13) {
            0 => self.act(Action::Kill(vec![mon])),
            1 => self.act(Action::Restart(vec![mon])),
            2 => self.act(Action::Pause(vec![mon])),
            3 => self.act(Action::QuorumExit(mon)),
            4 => self.act(cut_off(&self.player, &[mon]).unwrap_or(Action::Heal(None))),
            5 => _ = undo(&mut self.player),
            6 => self.player.seek(Time(self.player.now().0.saturating_sub(dice.below(20_000_000)))),
            7 => self.reload(),
            8 => self.player.seek(self.player.now() + Span(dice.below(30_000_000))),
            _ => self.play(),
        }
        self.lesson.sync(&mut self.player);
    }

    fn reload(&mut self) {
        if self.player.user_action_count() == 0 {
            return;
        }
        let was_solved = self.is_solved();
        let mut player = Player::new(self.player.scenario().clone());
        let mut lesson = Lesson::restore(&self.lesson.state(&self.player), &self.player.user_actions(), &mut player);
        player.seek(self.player.now());
        lesson.sync(&mut player);
        *self = Self { lesson, player, task_index: self.task_index };
        assert_eq!(self.is_solved(), was_solved);
    }

    fn is_solved(&self) -> bool {
        self.lesson.phase(&self.player) == Phase::Task(self.task_index, TaskStatus::Solved)
    }

    fn share(&self, draft: Option<&Draft>) -> Shared {
        let sender = Sender { player: &self.player, lesson: &self.lesson, draft, is_course_lesson: false };
        Shared::new(&sender, Opening::FirstStep)
    }
}

/// Whether `monscope run` would exit with 0.
fn passes(scenario: &Scenario) -> bool {
    let mut player = Player::new(scenario.clone());
    player.seek(scenario.default_end());
    player.expectations().rows().iter().all(|(_, status)| *status == ExpectationStatus::Passed)
}

fn verdict(shared: &Shared) -> String {
    verdict_on(&shared.text, Lang::En)
}

fn verdict_on(text: &str, lang: Lang) -> String {
    GoalVerdict::of(&read(text).expect("a scenario"), MAX_GOAL_STEPS, lang).expect("a verdict").line(lang)
}

#[test]
fn the_shared_run_has_the_verdict_of_the_page() {
    let scenarios = lessons().into_iter().map(|(_, mut scenarios)| scenarios.remove(0));
    let scenarios = Vec::from_iter(scenarios.chain([read(UNUSUAL_TASKS).expect("a lesson")]));
    let tasks = scenarios.iter().flat_map(|scenario| {
        (0..scenario.questions.len()).filter(|index| scenario.is_task(*index)).map(move |index| (scenario, index))
    });
    let tasks = Vec::from_iter(tasks);

    let (seed_count, mut solved_count) = (u64::from(scaled(600)), 0);
    for seed in 0..seed_count {
        let (scenario, task_index) = tasks[seed as usize % tasks.len()];
        let (mut attempt, mut dice) = (Attempt::start(scenario, task_index), Dice::new(seed));
        for _ in 0..dice.below(10) {
            attempt.take_random_step(&mut dice);
        }

        let shared = attempt.share(None);
        let context = format!("seed {seed}:\n{}", shared.text);
        let handed_in = read(&shared.text).expect(&context);
        let mistakes = Linter::new(&shared.text, &handed_in).finish_without_claims();
        assert!(mistakes.iter().all(|mistake| mistake.severity == Severity::Warning), "{context}");
        assert_eq!(passes(&handed_in), attempt.is_solved(), "{context}");
        assert_eq!(handed_in.title, scenario.questions[task_index].prompt.replace('`', ""), "{context}");
        assert!(!shared.text.contains("by user") && !handed_in.has_steps(), "{context}");
        assert_eq!(verdict(&shared).starts_with("Goal met"), attempt.is_solved(), "{context}");
        solved_count += u64::from(attempt.is_solved());
    }
    assert!(solved_count * 20 > seed_count, "only {solved_count} attempts were solved");
}

fn attempt_at(task: &str) -> Attempt {
    Attempt::start(&read(&format!("monitors 3\nnote 9s \"Go.\"\nask 9s kind task {task}")).expect("a lesson"), 0)
}

#[test]
fn the_goal_is_checked_at_the_moment_of_the_solution_even_after_a_reload() {
    let mut attempt = attempt_at("\"Replace the leader.\" \"leader b\"*");
    attempt.act(Action::Kill(vec![MonId(0)]));
    attempt.play();
    let solved_at = attempt.player.now();
    attempt.player.seek(solved_at + Span::from_secs(5));
    attempt.act(Action::Kill(vec![MonId(1)]));
    attempt.reload();

    // A task in a draft's preview is shared in the same way.
    let draft = Draft::new("monitors 3", &Scenario::of(3));
    let shared = attempt.share(Some(&draft));
    assert_eq!(shared.scenario.expects.iter().map(|expect| expect.when.time()).collect::<Vec<_>>(), [solved_at]);
    assert!(verdict(&shared).starts_with("Goal met. The attempt reached the goal `leader b` at "), "{}", shared.text);
}

#[test]
fn a_goal_that_a_forbidden_action_has_reached_is_rejected_with_the_reason() {
    let mut attempt = attempt_at("\"Replace the leader.\" \"leader b\"*\nforbid kill");
    attempt.act(Action::Kill(vec![MonId(0)]));
    attempt.player.seek(Time::from_ms(40_000));
    let shared = attempt.share(None);
    assert!(shared.text.starts_with("# Not solved: this task does not allow the “Kill” action.\n"));
    assert!(shared.text.contains("expect at 40s leader 1\nexpect at 40s never victories >= 0\n"), "{}", shared.text);
    assert_eq!(verdict(&shared), "Goal not met. The attempt used the “Kill” action, which the task does not allow.");
}

#[test]
fn the_verdict_names_the_real_reason() {
    let forbidden = "The attempt used the “Kill” action, which the task does not allow.";
    let over_limit = "The attempt used too many actions. The limit is 1.";
    for (task, seconds, reason) in [
        ("\"leader b\"*\nforbid kill", 10, forbidden),
        ("\"leader b\"*\nonly pause", 40, forbidden),
        ("\"leader b\"*\nlimit 1", 10, over_limit),
        ("\"leader b\"*\nlimit 1", 40, over_limit),
        ("\"leader b\"*\nrequire pause c", 40, "The attempt did not use `pause c`, which the task requires."),
        ("\"leader c\"*", 40, "The goal is `leader c`, but at 40 s, mon.b is the leader, and the quorum is b c."),
        (
            "\"never serving\"*",
            40,
            "The goal is `never serving`, but at 40 s, mon.b is the leader, and the quorum is b c.",
        ),
        ("\"never leader b\"*", 40, "This goal is met without any action, so the attempt does not count."),
        ("\"state c probing\"*", 40, "The goal is `state c probing`, but at 40 s, `state c` is peon."),
    ] {
        let mut attempt = attempt_at(&format!("\"Go.\" {task}"));
        attempt.act(Action::Kill(vec![MonId(0)]));
        attempt.act(Action::Heal(None));
        attempt.player.seek(Time::from_ms(seconds * 1_000));

        // The page saves a dropped file as the text of its scenario.
        let saved_text = read(&attempt.share(None).text).expect("a scenario").to_text();
        assert_eq!(verdict_on(&saved_text, Lang::En), format!("Goal not met. {reason}"), "{task}");
        let chinese = verdict_on(&saved_text, Lang::Zh);
        assert!(!["Kill", "Not solved", "attempt"].iter().any(|word| chinese.contains(word)), "{chinese}");
    }
}

#[test]
fn seeking_past_the_goal_solves_the_task_only_within_its_rules() {
    for (rule, is_solved) in [("", true), ("forbid kill", false), ("require restart a", false)] {
        let mut attempt = attempt_at(&format!("\"Replace the leader.\" \"leader b\"*\n{rule}"));
        attempt.act(Action::Kill(vec![MonId(0)]));
        attempt.player.seek(Time::from_ms(40_000));
        attempt.lesson.sync(&mut attempt.player);
        assert_eq!(attempt.is_solved(), is_solved, "{rule}");
        assert_eq!(attempt.share(None).text.starts_with("# Not solved"), !is_solved, "{rule}");
    }
}

#[test]
fn a_task_that_needs_no_action_gives_no_credit() {
    let by_script = "\"Replace the leader.\" \"leader b\"*\nat 15s kill a";
    let at_start = "\"Keep the leader.\" \"leader a\"*";
    for (task, action) in [(by_script, Action::Heal(None)), (at_start, Action::Restart(vec![MonId(0)]))] {
        for actions in [vec![], vec![action]] {
            let mut attempt = attempt_at(task);
            for action in actions {
                attempt.act(action);
            }
            attempt.play();
            attempt.player.seek(Time::from_ms(50_000));
            attempt.lesson.sync(&mut attempt.player);
            assert!(!attempt.is_solved() && !passes(&attempt.share(None).scenario), "{task}");
        }
    }

    // The linter does not wait this long.
    for actions in [vec![], vec![Action::Heal(None)]] {
        let mut attempt = attempt_at("\"Write.\" \"leader b\"*\noption mon_lease 60s\nat 10s kill a");
        for action in actions {
            attempt.act(action);
        }
        for _ in 0..10 {
            attempt.play();
        }
        assert!(attempt.player.world().leader() == Some(MonId(1)) && !attempt.is_solved());
    }
}

#[test]
fn acting_on_a_failed_hand_in_does_not_make_it_pass() {
    let hand_in = attempt_at("\"Replace the leader.\" \"leader b\"*").share(None).scenario;
    let mut reopened = Attempt { lesson: Lesson::new(&hand_in), player: Player::new(hand_in), task_index: 0 };
    reopened.player.seek(Time::from_ms(5_000));
    reopened.act(Action::Kill(vec![MonId(2)]));
    assert!(verdict(&reopened.share(None)).starts_with("Goal not met. The goal is `leader b`, but at 9 s, "));
}

#[test]
fn undoing_the_solution_reopens_the_task() {
    let mut attempt = attempt_at("\"Replace the leader.\" \"leader b\"*");
    attempt.act(Action::Kill(vec![MonId(0)]));
    attempt.play();
    assert!(attempt.is_solved());
    undo(&mut attempt.player);
    attempt.lesson.sync(&mut attempt.player);
    assert!(!attempt.is_solved());
}

#[test]
fn replaying_the_lesson_does_not_solve_a_task() {
    let mut attempt = attempt_at("\"Start an election.\" \"state a electing\"*");
    attempt.player.seek(Time::ZERO);
    attempt.play();
    assert!(attempt.player.triggered_breakpoint().is_some() && !attempt.is_solved());
}

#[test]
fn a_long_task_becomes_a_valid_title() {
    let attempt = attempt_at(&format!("\"{}\" \"leader b\"*", "A `long`\\n# task. ".repeat(30)));
    let title = read(&attempt.share(None).text).expect("a scenario").title;
    assert!(title.starts_with("A long # task. A long") && title.ends_with('…'), "{title}");
}
