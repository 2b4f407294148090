//! Tests the lesson state machine, tasks and answers.

use super::*;
use crate::mon::MonId;
use crate::player::Clock;
use crate::player::UserActions;
use crate::scenario::{gallery, parse};
use crate::sim::Action;
use crate::text::Lang;

pub(super) const QUIZ_LESSON: &str = r#"title Quiz
in zh "测验"
monitors 3
note 10s "Setting."
in zh "背景。"
at 12s kill 0
ask 12s id leader "Who leads?" 0 1* 2 none
in zh "谁是 leader？"
because 0 "It is down."
in zh "它宕机了。"
because 2 "Its rank is higher."
because none "Its rank is higher."
note 30s "mon.b."
ask 31s id repair "What now?" "restart mon.a"* "kill mon.b" wait
label wait in zh "等待"
on "restart mon.a" at 32s restart 0
on "kill mon.b" at 32s kill 1
note 50s "The end."
ask 50s id stop kind task "End the quorum." "leader none"*
forbid kill
limit 2
"#;

/// Drives a lesson as the page does.
struct Session {
    lesson: Lesson,
    player: Player,
    is_playing: bool,
}

fn resume(bookmark: &str, player: &mut Player) -> Lesson {
    let state = LessonState { bookmark: bookmark.to_owned(), ..LessonState::default() };
    Lesson::restore(&state, &player.user_actions(), player)
}

impl Session {
    fn new(text: &str) -> Self {
        let mut player = Player::new(parse(text).expect("a scenario"));
        let mut lesson = Lesson::new(player.scenario());
        lesson.attach(&mut player);
        let mut session = Self { lesson, player, is_playing: false };
        session.send(Command::GoTo(0));
        session
    }

    /// Returns the session that the page would restore after a reload.
    fn reloaded(&self, scenario: Scenario) -> Self {
        let mut player = Player::new(scenario);
        let mut lesson = resume(&self.lesson.bookmark(&self.player), &mut player);
        lesson.skip_to(&mut player, self.player.now());
        player.seek(self.player.now());
        lesson.sync(&mut player);
        Self { lesson, player, is_playing: false }
    }

    fn send(&mut self, command: Command) -> bool {
        let Some(plan) = self.lesson.handle(command, &mut self.player, self.is_playing) else { return false };
        if plan.restart {
            self.player = Player::new(self.player.rerun_scenario(false));
            self.lesson.attach(&mut self.player);
        }
        plan.seek.iter().for_each(|at| self.player.seek(*at));
        self.is_playing = plan.play;
        self.lesson.sync(&mut self.player);
        true
    }

    /// Plays for a minute, or until the run stops by itself. Returns how often it looped.
    fn play(&mut self) -> u32 {
        let (mut clock, mut loop_count) = (Clock::default(), 0);
        clock.uses_slow_motion = false;
        for _ in 0..600 {
            let pause_time = self.lesson.arm_next_stop(&mut self.player, Time::ZERO);
            clock.play(100_000, &mut self.player);
            self.is_playing =
                pause_time.is_none_or(|at| self.player.now() < at) && self.player.triggered_breakpoint().is_none();
            if let Some((from, _)) = self.lesson.active_loop().filter(|(_, to)| self.player.now() >= *to) {
                self.player.seek(from);
                loop_count += 1;
            }
            self.lesson.sync(&mut self.player);
            if !self.is_playing {
                break;
            }
        }
        loop_count
    }

    fn run_commands(&mut self, commands: &[Command]) -> &mut Self {
        for command in commands {
            assert!(self.send(*command), "{command:?}");
            if self.is_playing {
                self.play();
            }
        }
        self
    }

    fn apply_action(&mut self, action: Action) {
        self.player.apply(action).expect("a valid action");
        self.lesson.sync(&mut self.player);
    }

    fn time_and_phase(&self) -> (u64, Phase) {
        (self.player.now().0 / 1_000, self.lesson.phase(&self.player))
    }

    fn task_status(&self) -> String {
        match self.time_and_phase().1 {
            Phase::Task(_, TaskStatus::Failed(reason)) => reason.text(Lang::En),
            Phase::Task(_, status) => format!("{status:?}"),
            phase => panic!("{phase:?} is not a task"),
        }
    }
}

fn session_at_last_step(text: &str, last_answer: usize) -> Session {
    let mut session = Session::new(text);
    session.run_commands(&[Command::Next, Command::Answer(1), Command::Next, Command::Answer(last_answer)]);
    session
}

#[test]
fn a_lesson_stops_at_each_step_and_reports_answers() {
    let mut session = Session::new(QUIZ_LESSON);
    assert_eq!(session.time_and_phase(), (10_000, Phase::Note));
    assert_eq!(session.run_commands(&[Command::Next]).time_and_phase(), (12_000, Phase::Question(0)));
    assert!(!session.send(Command::Answer(4)), "an out-of-range answer should be rejected");
    assert_eq!(session.run_commands(&[Command::Answer(0)]).time_and_phase(), (30_000, Phase::Note));
    assert_eq!(session.lesson.due_questions(&session.player), [0]);
    assert_eq!(session.run_commands(&[Command::Next, Command::Next]).time_and_phase(), (50_000, Phase::Note));
    assert!(!session.send(Command::Next), "Next should be rejected at the last step");
    let reports = session.lesson.take_reports();
    let reports: Vec<_> = reports.iter().map(|report| (report.at_ms, report.answer.as_deref(), report.right)).collect();
    assert_eq!(reports, [(12_000.0, Some("0"), false), (31_000.0, None, false)]);
}

#[test]
fn open_question_blocks_seeking_and_tasks() {
    let mut session = Session::new(QUIZ_LESSON);
    assert_eq!(session.run_commands(&[Command::GoTo(4)]).time_and_phase(), (12_000, Phase::Question(0)));
    session.player.seek(Time::from_ms(60_000));
    assert_eq!(session.player.known_until(), Time::from_ms(12_000));
    assert!(!session.send(Command::StartTask(2)));
    assert!(!session.send(Command::GoTo(5)));
}

#[test]
fn back_and_replay_keep_the_answers() {
    let mut session = Session::new(QUIZ_LESSON);
    session.run_commands(&[Command::Next, Command::Answer(2), Command::Back]);
    assert_eq!((session.time_and_phase(), session.lesson.chosen(0)), ((12_000, Phase::Answered(0)), Some(2)));
    assert!(!session.send(Command::Answer(1)));
    session.run_commands(&[Command::Next]).send(Command::Replay);
    assert_eq!((session.time_and_phase().0, session.is_playing), (12_000, true));
    session.send(Command::Next);
    assert_eq!(
        (session.time_and_phase(), session.is_playing),
        ((30_000, Phase::Note), false),
        "Next skips while playing"
    );
}

#[test]
fn replay_starts_at_the_configured_time_unless_it_is_after_the_note() {
    for (replay, expected_ms) in [("20s", 20_000), ("31s", 12_000)] {
        let mut session = Session::new(&format!("monitors 3\nask 12s \"A?\" x* y\nreplay {replay}\nnote 30s \"x\""));
        session.run_commands(&[Command::Next, Command::Answer(0)]).send(Command::Replay);
        assert_eq!((session.time_and_phase().0, session.is_playing), (expected_ms, true));
    }
}

#[test]
fn seeking_to_a_step_makes_it_current() {
    for (index, step) in Session::new(QUIZ_LESSON).lesson.steps().iter().enumerate() {
        let Session { mut lesson, mut player, .. } = Session::new(QUIZ_LESSON);
        lesson.skip_to(&mut player, step.at);
        player.seek(step.at);
        assert_eq!(lesson.step_index(&player), Some(index));
        assert_eq!(lesson.phase(&player), step.question.map_or(Phase::Note, Phase::Question));
    }
}

#[test]
fn questions_at_one_instant_are_asked_in_turn() {
    let mut session = Session::new("monitors 3\nask 5s \"A?\" x* y\nask 5s \"B?\" x* y");
    assert_eq!(session.time_and_phase(), (0, Phase::Note), "the lesson should open with a note");
    session.run_commands(&[Command::Next]).send(Command::Answer(0));
    assert_eq!((session.time_and_phase(), session.is_playing), ((5_000, Phase::Question(1)), false));
    session.send(Command::Answer(1));
    assert_eq!(
        session.lesson.due_questions(&session.player),
        [0, 1],
        "both verdicts should be due without a later note"
    );
    assert_eq!(session.run_commands(&[Command::Back]).time_and_phase().0, 0);
}

#[test]
fn the_run_plays_the_actions_of_the_chosen_answer() {
    let leaders = [0, 1, 2].map(|answer| session_at_last_step(QUIZ_LESSON, answer).player.world().leader());
    assert_eq!(leaders, [Some(MonId(0)), None, Some(MonId(1))]);

    let mut default_run = Player::new(parse(QUIZ_LESSON).expect("a scenario"));
    default_run.advance_to(Time::from_ms(50_000));
    assert_eq!(default_run.world().leader(), Some(MonId(0)), "the default is the right answer");
}

#[test]
fn the_chosen_actions_survive_a_restart_and_are_saved_once() {
    let mut session = session_at_last_step(QUIZ_LESSON, 1);
    session.apply_action(Action::Restart(vec![MonId(1)]));
    let saved_scenario = parse(&session.player.document().to_text()).expect("a saved run");
    assert_eq!(saved_scenario.timeline(), session.player.script());
    session.run_commands(&[Command::Return]);
    assert_eq!((session.time_and_phase(), session.player.world().leader()), ((50_000, Phase::Note), None));
}

#[test]
fn a_reload_keeps_the_answers_and_their_actions() {
    let session = session_at_last_step(QUIZ_LESSON, 1);
    let mut reloaded = session.reloaded(session.player.replay_scenario());
    assert_eq!((reloaded.lesson.chosen(0), reloaded.lesson.chosen(1)), (Some(1), Some(1)));
    assert_eq!((reloaded.time_and_phase(), reloaded.player.world().leader()), ((50_000, Phase::Note), None));
    assert_eq!(reloaded.lesson.take_reports(), [], "no answer is reported twice");
}

#[test]
fn a_reload_keeps_the_task() {
    let mut session = Session::new(QUIZ_LESSON);
    session.run_commands(&[Command::Next, Command::Next, Command::Next, Command::Next]).send(Command::StartTask(2));
    session.apply_action(Action::Pause(vec![MonId(1), MonId(2)]));
    let mut session = session.reloaded(session.player.replay_scenario());
    assert_eq!(session.task_status(), "Open");
    session.play();
    assert_eq!(session.task_status(), "Solved");
    assert_eq!(session.reloaded(session.player.replay_scenario()).task_status(), "Solved");
    let without_actions = session.player.rerun_scenario(false);
    assert_eq!(session.reloaded(without_actions).task_status(), "Open");
}

#[test]
fn an_invalid_bookmark_is_ignored() {
    for bookmark in ["", "9,-1", "task,solved,0", ",,,task", "\u{e9},1e3"] {
        let Session { mut player, .. } = Session::new(QUIZ_LESSON);
        let lesson = resume(bookmark, &mut player);
        assert_eq!((lesson.bookmark(&player).as_str(), lesson.last_reachable()), ("", 1), "{bookmark}");
    }
}

#[test]
fn acting_leaves_the_lesson_and_returning_reopens_the_question() {
    let mut session = Session::new(QUIZ_LESSON);
    session.run_commands(&[Command::Next]).apply_action(Action::Restart(vec![MonId(0)]));
    session.play();
    assert_eq!(session.time_and_phase(), (72_000, Phase::OffScript));
    assert!(!session.send(Command::Next));
    assert_eq!(session.run_commands(&[Command::Return]).time_and_phase(), (12_000, Phase::Question(0)));
    assert_eq!(session.player.user_action_count(), 0);
}

#[test]
fn a_task_is_solved_only_by_allowed_actions() {
    let mut session = session_at_last_step(QUIZ_LESSON, 0);
    session.lesson.take_reports();
    session.send(Command::StartTask(2));
    session.apply_action(Action::Kill(vec![MonId(0)]));
    session.play();
    assert_eq!(session.task_status(), "Not solved: this task does not allow the “Kill” action.");
    assert_eq!(session.lesson.take_reports(), []);
    let undone_at = session.player.last_user_action().expect("an action").at;
    session.player.set_user_actions(&UserActions::default());
    session.player.seek(undone_at);
    assert_eq!(session.task_status(), "Open");

    session.send(Command::StartTask(2));
    (0..3).for_each(|mon| session.apply_action(Action::Pause(vec![MonId(mon)])));
    assert_eq!(session.task_status(), "Not solved: you used too many actions. The limit is 2.");

    session.send(Command::StartTask(2));
    session.apply_action(Action::QuorumExit(MonId(0)));
    session.play();
    session.lesson.sync(&mut session.player);
    assert_eq!((session.task_status().as_str(), session.is_playing), ("Solved", false));
    assert_eq!(session.lesson.take_reports().len(), 1);
    assert_eq!(session.run_commands(&[Command::Return]).time_and_phase(), (50_000, Phase::Note));
    assert_eq!(session.player.breakpoints(), []);
}

#[test]
fn skipping_ahead_in_a_task_stops_at_the_goal() {
    let mut session = session_at_last_step(QUIZ_LESSON, 0);
    session.send(Command::StartTask(2));
    session.send(Command::Next);
    assert_eq!(session.time_and_phase(), (80_000, Phase::Task(2, TaskStatus::Open)));
    session.apply_action(Action::Pause(vec![MonId(1), MonId(2)]));
    session.send(Command::Next);
    assert_eq!((session.task_status().as_str(), session.is_playing), ("Solved", false));
    assert!(session.time_and_phase().0 < 100_000 && !session.send(Command::Next));
}

#[test]
fn a_task_can_allow_or_require_actions() {
    let text = "monitors 3\nnote 5s \"Hi.\"\nask 5s \"Go.\" \"state 1 electing\"*\nonly pause resume\nrequire pause 2";
    let status_after = |action: Action| {
        let mut session = Session::new(text);
        session.send(Command::StartTask(0));
        session.apply_action(action);
        session.play();
        session.task_status()
    };
    assert_eq!(
        status_after(Action::QuorumExit(MonId(2))),
        "Not solved: this task does not allow the “Quorum exit” action."
    );
    assert_eq!(status_after(Action::Pause(vec![MonId(0)])), "Not solved: this task requires `pause c`.");
    assert_eq!(status_after(Action::Pause(vec![MonId(2)])), "Solved");
}

#[test]
fn question_kind_is_inferred_unless_explicit() {
    let is_task = |question: &str| parse(&format!("monitors 3\nask 5s {question}")).expect("a scenario").is_task(0);
    assert!(
        is_task("\"Go.\" \"leader 1\"*") && is_task("\"Go.\" two_leaders*") && is_task("kind task \"Go.\" serving*")
    );
    assert!(!is_task("\"Ok?\" yes*") && !is_task("kind choice \"Ok?\" \"got it\"*"));

    let mut session = Session::new("monitors 3\nask 0s \"Ok?\" \"got it\"*");
    session.send(Command::StartTask(0));
    assert!(session.task_status().starts_with("Not solved: the goal of this task is not a valid condition"));
}

#[test]
fn a_loop_repeats_without_entering_the_next_question() {
    let mut session = Session::new(&format!("{QUIZ_LESSON}loop 8s..40s"));
    assert_eq!(session.lesson.pending_loop(&session.player), Some((Time::from_ms(8_000), Time::from_ms(12_000))));
    session.send(Command::Loop);
    assert_eq!(session.play(), 15);
    assert_eq!((session.lesson.step_index(&session.player), session.time_and_phase().1), (Some(0), Phase::Note));
    assert_eq!(session.run_commands(&[Command::Next]).time_and_phase(), (12_000, Phase::Question(0)));
    assert!(!session.send(Command::Loop));
}

#[test]
fn seeking_or_acting_ends_a_loop() {
    let story = "monitors 3\nnote 5s \"A.\"\nnote 20s \"B.\"\nloop 7s..9s\nloop 20s..20s";
    let mut session = Session::new(story);
    session.send(Command::Loop);
    session.player.seek(Time::from_ms(20_000));
    session.lesson.sync(&mut session.player);
    assert_eq!((session.lesson.is_looping(), session.lesson.pending_loop(&session.player)), (false, None));
    session.run_commands(&[Command::Back]).send(Command::Loop);
    session.apply_action(Action::Kill(vec![MonId(0)]));
    assert_eq!(session.play(), 0);
}

#[test]
fn verdicts_explain_the_choice_or_each_distinct_mistake() {
    let scenario = parse(QUIZ_LESSON).expect("a scenario");
    let verdict_lines = |chosen, lang| {
        let (verdict, others) = Verdict::with_others(&scenario, 0, chosen, false, lang);
        [vec![verdict.summary], verdict.explanations, others].concat()
    };
    let why_not_a = "Why not “mon.a”? It is down.";
    let why_not_c = "Why not “mon.c or none of them”? Its rank is higher.";
    assert_eq!(verdict_lines(Some(1), Lang::En), ["Correct: mon.b.", why_not_a, why_not_c]);
    assert_eq!(
        verdict_lines(Some(0), Lang::En),
        ["You chose: mon.a. Correct answer: mon.b.", "It is down.", why_not_c]
    );
    assert_eq!(verdict_lines(Some(0), Lang::Zh)[1], "它宕机了。");
    assert_eq!(verdict_lines(None, Lang::En), ["Answer: mon.b.", why_not_a, why_not_c]);
}

#[test]
fn texts_use_the_page_language_when_translated() {
    let scenario = parse(QUIZ_LESSON).expect("a scenario");
    let texts = |lang| [scenario.title_in(lang), scenario.note_in(0, lang), scenario.question_in(0, lang)];
    assert_eq!(texts(Lang::En), ["Quiz", "Setting.", "Who leads?"]);
    assert_eq!(texts(Lang::Zh), ["测验", "背景。", "谁是 leader？"]);
    let labels: Vec<String> = answer_labels(&scenario, 1, Lang::Zh).into_iter().map(|label| label.text).collect();
    assert_eq!(labels, ["restart mon.a", "kill mon.b", "等待"]);
}

#[test]
fn answers_name_monitors_and_time_ranges() {
    let scenario = parse("monitors x y z\nask 12s \"?\" 0 mon.y z 7 12s..14.25s").expect("a scenario");
    let labels = answer_labels(&scenario, 0, Lang::En);
    let labels: Vec<_> = labels.iter().map(|label| (label.text.as_str(), label.monitor.map(|mon| mon.0))).collect();
    assert_eq!(
        labels,
        [("mon.x", Some(0)), ("mon.y", Some(1)), ("mon.z", Some(2)), ("7", None), ("in 0 to 2.3 s", None)]
    );
}

#[test]
fn only_a_file_in_a_lessons_folder_belongs_to_a_course() {
    let path = LessonPath::parse("https://host/docs/course/a/lesson.en.txt").expect("a lesson");
    assert_eq!(path.index_url(), "https://host/docs/course/lessons.txt");
    assert_eq!(path.sibling("b").url(), "https://host/docs/course/b/lesson.en.txt");
    for url in ["lesson.en.txt", "./lesson.en.txt", "https://host/lesson.en.txt", "a/talk.txt"] {
        assert_eq!(LessonPath::parse(url), None, "{url}");
    }
    assert_eq!(lesson_names("a\r\n\r\nb\r\n"), ["a", "b"]);
}

#[test]
fn first_story_notes_match_the_simulated_state() {
    let mut player = Player::new(gallery::first());
    let mut state_at_note = |ms| {
        player.seek(Time::from_ms(ms));
        assert!(player.steps().any(|at| at == player.now()), "there is a note at {ms} ms");
        let snapshot = player.snapshot();
        let mon_b = player.world().monitor(MonId(1));
        (snapshot.leader, snapshot.quorum.len(), snapshot.monitors[1].state, mon_b.elector.acked_me().len())
    };
    assert!(matches!(state_at_note(6_000), (Some(0), 5, "peon", _)));
    assert!(matches!(state_at_note(12_000), (None, _, "peon", _)));
    assert!(matches!(state_at_note(19_300), (None, _, "probing", _)));
    assert!(matches!(state_at_note(22_500), (None, _, "electing", 4)));
    assert!(matches!(state_at_note(25_000), (Some(1), 4, "leader", _)));
    assert!(matches!(state_at_note(40_500), (Some(0), 5, "peon", _)));
}

#[test]
fn idle_time_is_sped_up_by_the_distance_between_steps() {
    let mut session = Session::new("monitors 3\nnote 10s \"A.\"\nnote 70s \"B.\"\nnote 71s \"C.\"");
    for (ms, speedup) in [(5_000, None), (10_000, Some(12)), (69_000, Some(12)), (70_000, Some(1)), (71_000, None)] {
        session.player.seek(Time::from_ms(ms));
        assert_eq!(session.lesson.idle_speedup(&session.player), speedup, "{ms} ms");
    }
}

#[test]
fn a_step_with_an_answer_and_a_question_has_two_screens() {
    let Session { mut lesson, mut player, .. } = Session::new(&QUIZ_LESSON.replace("ask 31s", "ask 30s"));
    assert_eq!((lesson.steps().len(), lesson.screens().len()), (4, 5));
    let mut send = |command| {
        let plan = lesson.handle_on_screen(command, &mut player, false)?;
        plan.seek.iter().for_each(|at| player.seek(*at));
        if let Some(at) = lesson.arm_next_stop(&mut player, Time::ZERO).filter(|_| plan.play) {
            player.seek(at);
        }
        lesson.sync(&mut player);
        Some((lesson.screen_phase(&player), lesson.screen(&player)?.answers.clone()))
    };
    let (answer, question) = (Some((Phase::Note, vec![0])), Some((Phase::Question(1), vec![])));
    assert_eq!(send(Command::GoTo(4)), Some((Phase::Question(0), vec![])));
    assert_eq!(send(Command::Answer(0)), answer);
    assert_eq!(send(Command::Answer(0)), None, "the next question is not shown yet");
    assert_eq!(send(Command::Replay), answer);
    assert_eq!(send(Command::Next), question);
    assert_eq!(send(Command::Back), answer);
    assert_eq!(send(Command::GoTo(4)), question);
    assert_eq!(send(Command::Next), Some((Phase::Note, vec![1])));
    assert_eq!(send(Command::Back), Some((Phase::Answered(1), vec![])));
    assert_eq!(send(Command::Back), answer);
    assert_eq!(lesson.take_reports().len(), 2);
}

#[test]
fn a_verdict_separates_the_chosen_explanation_from_the_others() {
    let (verdict, others) = Verdict::with_others(&parse(QUIZ_LESSON).expect("a lesson"), 0, Some(2), false, Lang::En);
    assert_eq!(verdict.explanations, ["Its rank is higher."]);
    assert_eq!(others, ["Why not “mon.a”? It is down."]);
}

#[test]
fn an_explanation_that_ends_with_the_chosen_one_is_kept() {
    let text = "monitors 3\nask 9s \"Who?\" 0* 1 2\nbecause 1 \"No.\"\nbecause 2 \"It is down. No.\"";
    let (_, others) = Verdict::with_others(&parse(text).expect("a lesson"), 0, Some(1), false, Lang::En);
    assert_eq!(others, ["Why not “mon.c”? It is down. No."]);
}

#[test]
fn back_leaves_two_questions_that_have_the_same_time() {
    let mut session = Session::new("monitors 3\nnote 1s \"Start.\"\nask 9s \"One?\" 0* 1\nask 9s \"Two?\" 0* 1");
    session.run_commands(&[Command::Next, Command::Answer(0)]);
    let plan = session.lesson.handle_on_screen(Command::Back, &mut session.player, false);
    assert_eq!(plan, Some(Plan::pause_at(Time::from_ms(1_000))));
}
