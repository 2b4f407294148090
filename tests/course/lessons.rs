//! The course: every claim holds for any seed and any answer, every text is translated, and every task can be solved.

use std::fs;
use std::path::PathBuf;

use monscope_core::input::read;
use monscope_core::lesson::{Command, Lesson, LessonState, Phase, Progress, TaskStatus, Verdict, answer_labels};
use monscope_core::mon::{Span, Time};
use monscope_core::player::{Breakpoint, ExpectationStatus, Player, UserActions};
use monscope_core::scenario::{Question, Scenario, When};
use monscope_core::text::Lang;
use monscope_site::localize_lesson;
use monscope_test_support::cases::scaled;
use monscope_view::stage::narration::lane_count;

const LANGUAGES: [&str; 2] = ["en", "zh"];

fn course_dir() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("www/course")
}

fn script(name: &str) -> String {
    fs::read_to_string(course_dir().join(name).join("lesson.txt")).expect("a lesson")
}

/// The lessons in order, each as the build writes it for every language.
pub(crate) fn lessons() -> Vec<(String, Vec<Scenario>)> {
    let names = fs::read_to_string(course_dir().join("lessons.txt")).expect("the list of lessons");
    let lesson = |name: &str| {
        let texts = LANGUAGES.map(|tag| localize_lesson(&script(name), tag).expect("a valid script"));
        let read = |text: String| read(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        (name.to_owned(), texts.map(read).into())
    };
    names.lines().map(lesson).collect()
}

fn unmet_expectations(scenario: &Scenario) -> Vec<String> {
    play_and_list_unmet(Player::new(scenario.clone()))
}

/// Plays to the last expectation, and returns those that failed.
fn play_and_list_unmet(mut player: Player) -> Vec<String> {
    let last = player.scenario().expects.iter().map(|expect| expect.when.time()).max();
    player.advance_to(last.expect("the lesson has an expectation") + Span(1));
    let unmet = player.expectations().rows().iter().filter(|(_, met)| *met != ExpectationStatus::Passed);
    unmet.map(|(expect, _)| player.scenario().expect_line(expect)).collect()
}

/// A run in which the learner gives this answer to every question, or the last answer if there are fewer.
fn player_with_answer(scenario: &Scenario, answer: usize) -> Player {
    let (_, player) = lesson_with_answer(scenario, answer);
    player
}

fn lesson_with_answer(scenario: &Scenario, answer: usize) -> (Lesson, Player) {
    let choice = |(index, question): (usize, &Question)| match scenario.is_task(index) {
        true => String::new(),
        false => answer.min(question.answers.len() - 1).to_string(),
    };
    let bookmark: Vec<String> = scenario.questions.iter().enumerate().map(choice).collect();
    let mut player = Player::new(scenario.clone());
    let state = LessonState { bookmark: bookmark.join(","), ..LessonState::default() };
    let lesson = Lesson::restore(&state, &UserActions::default(), &mut player);
    (lesson, player)
}

#[test]
fn the_list_has_every_lesson() {
    let mut folders: Vec<String> = fs::read_dir(course_dir())
        .expect("the course")
        .map(|entry| entry.expect("a directory entry"))
        .filter(|entry| entry.path().is_dir())
        .map(|entry| entry.file_name().to_string_lossy().into_owned())
        .collect();
    folders.sort();
    assert_eq!(lessons().into_iter().map(|(name, _)| name).collect::<Vec<_>>(), folders);
}

#[test]
fn every_claim_holds_for_every_seed_and_answer() {
    let mut failures = Vec::new();
    for (name, scenarios) in lessons() {
        let mut scenario = scenarios[0].clone();
        let has_branches = script(&name).contains("\non ");
        let answers = scenario
            .questions
            .iter()
            .map(|question| question.answers.len())
            .max()
            .filter(|_| has_branches)
            .unwrap_or(1);
        for seed in 0..scaled(100).into() {
            scenario.seed = seed;
            for answer in 0..answers {
                let unmet = play_and_list_unmet(player_with_answer(&scenario, answer));
                failures.extend(unmet.iter().map(|line| format!("{name}, seed {seed}, answer {answer}: {line}")));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn every_note_is_checked_at_its_own_frame() {
    for (name, scenarios) in lessons() {
        for note in &scenarios[0].notes {
            let is_checked = scenarios[0].expects.iter().any(|expect| expect.when == When::At(note.at));
            assert!(is_checked, "{name}: no `expect at` for “{}”", note.text);
        }
    }
}

#[test]
fn the_run_plays_the_action_that_the_learner_chooses() {
    let lessons = lessons();
    let at = |lesson: usize, answer: usize, seconds: u64| {
        let mut player = player_with_answer(&lessons[lesson - 1].1[0], answer);
        player.advance_to(Time::from_ms(seconds * 1_000));
        player
    };
    for stopped in 0..5 {
        let player = at(9, stopped, 127);
        let down = player.world().monitors().iter().filter(|mon| !player.world().process(mon.id).up);
        assert_eq!(down.map(|mon| mon.id.index()).collect::<Vec<_>>(), [stopped]);
    }
    let added = at(2, 2, 164);
    assert_eq!(added.world().monitors().iter().filter(|mon| added.world().process(mon.id).up).count(), 4);
    assert_eq!(added.world().leader(), None, "new monitors cannot restore the quorum");
    assert_eq!([lane_count(&added), lane_count(&at(2, 1, 164))], [7, 5]);
    assert_eq!(at(12, 0, 119).world().leader(), None, "`ceph mon add` ends the quorum");
    assert!(at(12, 1, 119).world().leader().is_some());
}

#[test]
fn every_task_starts_from_the_same_cluster_whatever_the_answers() {
    for (name, scenarios) in lessons() {
        let scenario = &scenarios[0];
        let checked_run = Player::new(scenario.clone());
        let answer_count = scenario.questions.iter().map(|question| question.answers.len()).max().unwrap_or(0);

        for answer in 0..answer_count {
            for task_index in (0..scenario.questions.len()).filter(|index| scenario.is_task(*index)) {
                let (mut lesson, mut player) = lesson_with_answer(scenario, answer);
                let answered_script = player.script().to_vec();
                let mut restart_with = |command| {
                    lesson.handle(command, &mut player, false).expect("the command applies");
                    player = Player::new(player.rerun_scenario(false));
                    lesson.attach(&mut player);
                    (player.script().to_vec(), lane_count(&player))
                };

                let (script, monitor_count) = restart_with(Command::StartTask(task_index));
                assert_eq!(monitor_count, lane_count(&checked_run), "{name}, answer {answer}");
                assert_eq!(script, checked_run.script(), "{name}, answer {answer}");
                assert_eq!(restart_with(Command::Return).0, answered_script, "{name}, answer {answer}");
            }
        }
    }
}

#[test]
fn questions_and_wrong_answers_are_explained_and_tasks_start_unsolved() {
    for (name, scenarios) in lessons() {
        for scenario in scenarios {
            assert_eq!(scenario.remarks(), [], "{name}");
            let of_kind = |task: bool| {
                let numbered = scenario.questions.iter().enumerate();
                numbered
                    .filter(|(index, _)| scenario.is_task(*index) == task)
                    .map(|(_, question)| question)
                    .collect::<Vec<&Question>>()
            };
            let (tasks, questions) = (of_kind(true), of_kind(false));
            assert!((3..=6).contains(&questions.len()), "{name}: {} questions", questions.len());
            assert_eq!(tasks.len(), 2, "{name}: expected two tasks");
            for question in &questions {
                let is_answered = scenario.notes.iter().any(|note| note.at > question.at);
                assert!(is_answered, "{name}: no note answers “{}”", question.prompt);
                assert!(question.answers.iter().any(|answer| answer.is_correct), "{name}: {}", question.prompt);
                for answer in question.answers.iter().filter(|answer| !answer.is_correct) {
                    assert!(answer.explanation.is_some(), "{name}: {}: {}", question.prompt, answer.text);
                }
            }
            for question in tasks {
                assert_eq!(Some(question.at), scenario.notes.last().map(|note| note.at), "{name}: {}", question.prompt);
                let goal = &question.answers[0].text;
                assert!(Breakpoint::read(goal, &scenario).is_ok(), "{name}: {goal}");
                let goal_unmet = match goal.strip_prefix("never ") {
                    Some(rest) => format!("{}expect at {}s {rest}", scenario.to_text(), question.at),
                    None => format!("{}expect at {}s never {goal}", scenario.to_text(), question.at),
                };
                let goal_unmet = read(&goal_unmet).unwrap_or_else(|error| panic!("{name}: {goal}: {error}"));
                assert_eq!(unmet_expectations(&goal_unmet), [""; 0], "{name}: the task should start unsolved");
            }
        }
    }
}

/// Returns the title, notes, questions and answer explanations.
fn texts(scenario: &Scenario, lang: Lang) -> Vec<String> {
    let mut texts = vec![scenario.title_in(lang).to_owned()];
    texts.extend((0..scenario.notes.len()).map(|note| scenario.note_in(note, lang).to_owned()));
    for (index, question) in scenario.questions.iter().enumerate() {
        texts.push(scenario.question_in(index, lang).to_owned());
        texts.extend(
            (0..question.answers.len()).filter_map(|answer| Some(scenario.explanation_in(index, answer, lang)?.into())),
        );
    }
    texts
}

#[test]
fn each_localized_lesson_matches_its_source_script() {
    for (name, scenarios) in lessons() {
        let script = read(&script(&name)).expect("a lesson");
        for (built, lang) in scenarios.iter().zip([Lang::En, Lang::Zh]) {
            assert_eq!(texts(built, Lang::En), texts(&script, lang), "{name}");
            assert_eq!(
                (&built.script, &built.expects, built.overlays),
                (&script.script, &script.expects, script.overlays)
            );
            for question_index in 0..script.questions.len() {
                assert_eq!(
                    answer_labels(built, question_index, lang),
                    answer_labels(&script, question_index, lang),
                    "{name}"
                );
                assert_eq!(
                    Verdict::with_others(built, question_index, None, false, lang),
                    Verdict::with_others(&script, question_index, None, false, lang),
                    "{name}"
                );
            }
            for answer in 0..5 {
                assert_eq!(
                    player_with_answer(built, answer).script(),
                    player_with_answer(&script, answer).script(),
                    "{name}"
                );
            }
        }
    }
}

#[test]
fn every_text_is_translated() {
    for (name, scenarios) in lessons() {
        let chinese = &scenarios[1];
        let choices = (0..chinese.questions.len()).filter(|question_index| !chinese.is_task(*question_index));
        let labels =
            choices.flat_map(|question_index| answer_labels(chinese, question_index, Lang::Zh)).map(|label| label.text);
        // Names and numbers need no translation.
        let labels = labels.filter(|text| text.contains(' ') && !text.starts_with('`'));
        for text in texts(chinese, Lang::Zh).into_iter().chain(labels) {
            assert!(!text.is_ascii(), "{name}: {text}");
        }
    }
}

#[test]
fn every_question_has_an_id() {
    for (name, scenarios) in lessons() {
        assert!(
            (0..scenarios[0].questions.len()).all(|question_index| scenarios[0].question_id(question_index).is_some()),
            "{name}"
        );
    }
}

/// Release f725a9c stored progress by question text. It must still count, whichever language is selected now.
#[test]
fn guesses_that_f725a9c_stored_still_count_in_both_languages() {
    let released: serde_json::Value =
        serde_json::from_str(include_str!("../e2e/fixtures/questions-f725a9c.json")).expect("JSON");
    for stored_in in LANGUAGES {
        let texts = released[stored_in].as_array().expect("a list of lessons");
        assert_eq!(texts.len(), 13);
        for ((name, scenarios), texts) in lessons().into_iter().zip(texts) {
            for text in texts.as_array().expect("a list of questions") {
                let progress = Progress::parse("", &format!("{{{text}: true}}"));
                for (scenario, lang) in scenarios.iter().zip(LANGUAGES) {
                    let mut reworded = scenario.clone();
                    reworded.questions.iter_mut().for_each(|question| question.prompt.clear());
                    let src = format!("course/{name}/lesson.{lang}.txt");
                    assert_eq!(progress.score(&reworded, Some(&src)), (1, 1), "{src}: {text}");
                }
            }
        }
    }
}

/// Carries out `steps` in a task until its goal is reached, and returns whether that counts as solved.
fn solves(scenario: &Scenario, id: &str, steps: &str) -> bool {
    let question_index = (0..scenario.questions.len())
        .find(|question_index| scenario.question_id(*question_index) == Some(id))
        .expect("a task");
    let (mut lesson, mut player) = (Lesson::new(scenario), Player::new(scenario.clone()));
    let start = scenario.questions[question_index].at;
    lesson.skip_to(&mut player, start);
    lesson.handle(Command::StartTask(question_index), &mut player, false).expect("all questions are closed");
    lesson.attach(&mut player);
    player.seek(start);
    for step in steps.split("; ") {
        let (delay, action) = step.strip_prefix('+').and_then(|step| step.split_once("s ")).unwrap_or(("0", step));
        player.advance_to(player.now() + Span::from_secs(delay.parse().expect("whole seconds")));
        let parsed = read(&format!("{}at 9000s {action}", scenario.to_text())).expect("an action");
        player.apply(parsed.script.last().expect("the action").action.clone()).expect("a valid action");
    }
    while player.triggered_breakpoint().is_none() && player.now() < start + Span::from_secs(90) {
        player.process_next();
    }
    assert!(player.triggered_breakpoint().is_some(), "{id}: `{steps}` must reach the goal");
    lesson.sync(&mut player);
    lesson.phase(&player) == Phase::Task(question_index, TaskStatus::Solved)
}

#[test]
fn every_task_can_be_solved_and_enforces_its_constraints() {
    for (name, scenarios) in lessons() {
        let scenario = &scenarios[0];
        for (question_index, lines) in script(&name).split("\nask ").skip(1).enumerate() {
            let Some(id) = scenario.question_id(question_index).filter(|_| scenario.is_task(question_index)) else {
                continue;
            };
            let prefix = format!("{name} {id} ");
            let known = include_str!("task_solutions.txt").lines().filter_map(|line| line.strip_prefix(&prefix));
            let (forbidden, allowed): (Vec<&str>, Vec<&str>) = known.partition(|steps| steps.starts_with('!'));
            assert!(!allowed.is_empty() && allowed.iter().all(|steps| solves(scenario, id, steps)), "{prefix}");
            let has_rules = ["\nforbid ", "\nonly ", "\nlimit ", "\nrequire "].iter().any(|rule| lines.contains(rule));
            assert_eq!(has_rules, !forbidden.is_empty(), "{prefix}: a task with rules needs a counterexample");
            assert!(!forbidden.iter().any(|steps| solves(scenario, id, &steps[1..])), "{prefix}");
        }
    }
}
