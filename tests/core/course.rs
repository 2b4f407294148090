//! The lessons of the course: each says what happens, whatever the seed, and asks before it tells.

use std::fs;
use std::path::PathBuf;

use monscope_core::Action;
use monscope_core::lesson::{Command, Lesson, Phase, Progress, TaskStatus};
use monscope_core::mon::{MonId, Span};
use monscope_core::player::{Breakpoint, Met, Player};
use monscope_core::scenario::{Ask, Scenario, read};

/// What stands in a lesson's folder in each language.
const LANGUAGES: [&str; 2] = ["en", "zh"];

fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("www/course")
}

/// The lessons in their order, each in the languages that it has.
fn lessons() -> Vec<(String, Vec<Scenario>)> {
    let names = fs::read_to_string(folder().join("lessons.txt")).expect("the list of lessons");
    let lesson = |name: &str| {
        let files = LANGUAGES.map(|lang| folder().join(name).join(format!("lesson.{lang}.txt")));
        let texts = files.iter().filter_map(|file| fs::read_to_string(file).ok());
        let read = |text: String| read(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        (name.to_owned(), texts.map(read).collect())
    };
    names.lines().map(lesson).collect()
}

/// What the author expects and doesn't come true.
fn unmet(scenario: &Scenario) -> Vec<String> {
    let last = scenario.expects.iter().map(|expect| expect.when.time()).max();
    let mut player = Player::new(scenario.clone());
    player.advance_to(last.expect("a lesson expects something") + Span(1));
    let unmet = player.score().rows().iter().filter(|(_, met)| *met != Met::Yes);
    unmet.map(|(expect, _)| scenario.expect_line(expect)).collect()
}

#[test]
fn the_list_has_every_lesson() {
    let mut folders: Vec<String> = fs::read_dir(folder())
        .expect("the course")
        .map(|entry| entry.expect("a file of it"))
        .filter(|entry| entry.path().is_dir())
        .map(|entry| entry.file_name().to_string_lossy().into_owned())
        .collect();
    folders.sort();
    assert_eq!(lessons().into_iter().map(|(name, _)| name).collect::<Vec<_>>(), folders);
}

#[test]
fn what_a_lesson_claims_holds_with_a_hundred_seeds() {
    let mut wrong = Vec::new();
    for (name, scenarios) in lessons() {
        let mut scenario = scenarios[0].clone();
        for seed in 0..100 {
            scenario.seed = seed;
            wrong.extend(unmet(&scenario).iter().map(|line| format!("{name} with seed {seed}: {line}")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn each_question_is_answered_and_each_belief_spoken_to() {
    for (name, scenarios) in lessons() {
        for scenario in scenarios {
            assert_eq!(scenario.remarks(), [], "{name}");
            let of_kind = |task: bool| {
                let asks = scenario.asks.iter().enumerate();
                asks.filter(|(index, _)| scenario.is_task(*index) == task).map(|(_, ask)| ask).collect::<Vec<&Ask>>()
            };
            let (free, asked) = (of_kind(true), of_kind(false));
            assert!((3..=6).contains(&asked.len()), "{name}: {} questions", asked.len());
            assert_eq!(free.len(), 2, "{name}: things to try");
            for ask in &asked {
                let told = scenario.notes.iter().any(|note| note.at > ask.at);
                assert!(told, "{name}: no note answers “{}”", ask.question);
                assert!(ask.answers.iter().any(|answer| answer.right), "{name}: {}", ask.question);
                for answer in ask.answers.iter().filter(|answer| !answer.right) {
                    assert!(answer.because.is_some(), "{name}: {}: {}", ask.question, answer.text);
                }
            }
            for ask in free {
                assert_eq!(Some(ask.at), scenario.notes.last().map(|note| note.at), "{name}: {}", ask.question);
                let wanted = &ask.answers[0].text;
                assert!(Breakpoint::read(wanted, &scenario).is_ok(), "{name}: {wanted}");
                let not_yet = match wanted.strip_prefix("never ") {
                    Some(rest) => format!("{}expect at {}s {rest}", scenario.to_text(), ask.at),
                    None => format!("{}expect at {}s never {wanted}", scenario.to_text(), ask.at),
                };
                let not_yet = read(&not_yet).unwrap_or_else(|error| panic!("{name}: {wanted}: {error}"));
                assert_eq!(unmet(&not_yet), [""; 0], "{name}: that is so already");
            }
        }
    }
}

/// Whoever translates a lesson leaves its run as it is.
#[test]
fn a_lesson_is_the_same_run_in_every_language() {
    for (name, scenarios) in lessons() {
        let run = |scenario: &Scenario| {
            let mut run = scenario.clone();
            run.title.clear();
            run.notes.iter_mut().for_each(|note| note.text.clear());
            for (index, ask) in run.asks.iter_mut().enumerate() {
                ask.question.clear();
                let chosen = !scenario.is_task(index);
                for answer in &mut ask.answers {
                    answer.because = None;
                    // Ranks and times are the same everywhere.
                    let is_plain = answer.text.chars().all(|sign| sign.is_ascii_alphanumeric() || sign == '.');
                    if chosen && !(is_plain && answer.text.contains(|sign: char| sign.is_ascii_digit())) {
                        answer.text.clear();
                    }
                }
            }
            run
        };
        assert!(scenarios.iter().all(|other| run(other) == run(&scenarios[0])), "{name}");
    }
}

#[test]
fn every_question_has_an_id() {
    for (name, scenarios) in lessons() {
        assert!((0..scenarios[0].asks.len()).all(|ask| scenarios[0].question_id(ask).is_some()), "{name}");
    }
}

/// Each question text of f725a9c must count for its lesson, whichever language is open now.
#[test]
fn guesses_that_f725a9c_stored_still_count_in_both_languages() {
    let released: serde_json::Value =
        serde_json::from_str(include_str!("../e2e/fixtures/questions-f725a9c.json")).expect("JSON");
    for stored_in in LANGUAGES {
        let texts = released[stored_in].as_array().expect("a list of lessons");
        assert_eq!(texts.len(), 13);
        for ((name, scenarios), texts) in lessons().into_iter().zip(texts) {
            for text in texts.as_array().expect("a list of questions") {
                let progress = Progress::parse(&format!("{{{text}: true}}"));
                for (scenario, lang) in scenarios.iter().zip(LANGUAGES) {
                    let mut reworded = scenario.clone();
                    reworded.asks.iter_mut().for_each(|ask| ask.question.clear());
                    let src = format!("course/{name}/lesson.{lang}.txt");
                    assert_eq!(progress.score(&reworded, Some(&src)), (1, 1), "{src}: {text}");
                }
            }
        }
    }
}

/// Whether `action` solves a task within a minute.
fn solves(scenario: &Scenario, id: &str, action: Action) -> bool {
    let ask = (0..scenario.asks.len()).find(|ask| scenario.question_id(*ask) == Some(id)).expect("a task");
    let (mut lesson, mut player) = (Lesson::new(scenario), Player::new(scenario.clone()));
    let start = scenario.asks[ask].at;
    lesson.skip_to(&mut player, start);
    lesson.handle(Command::StartTask(ask), &mut player, false).expect("all questions are closed");
    lesson.attach(&mut player);
    player.seek(start);
    player.apply(action).expect("a valid action");
    while player.stopped().is_none() && player.now() < start + Span::from_secs(60) {
        player.go_on();
    }
    assert!(player.stopped().is_some(), "{id}: the goal is reached, by fair means or not");
    lesson.sync(&mut player);
    lesson.phase(&player) == Phase::Task(ask, TaskStatus::Solved)
}

#[test]
fn tasks_enforce_the_constraints_that_they_state() {
    let (kill, pause) = (|mon| Action::Kill(vec![MonId(mon)]), |mon| Action::Pause(vec![MonId(mon)]));
    let lessons = lessons();
    for (lesson, id, allowed, not_allowed) in [
        (2, "single-kill", kill(0), pause(0)),
        (3, "lead-without-kill", pause(0), kill(0)),
        (8, "pause-peon", pause(4), pause(3)),
        (12, "end-quorum-without-kill", Action::QuorumExit(MonId(0)), kill(0)),
        (12, "drop-without-kill", pause(3), kill(3)),
    ] {
        let scenario = &lessons[lesson - 1].1[0];
        assert!(solves(scenario, id, allowed), "{id}");
        assert!(!solves(scenario, id, not_allowed), "{id}");
    }
}
