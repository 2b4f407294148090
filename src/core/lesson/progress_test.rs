//! Tests scores and stored progress.

use super::tests::QUIZ_LESSON;
use super::{Progress, adapt_bookmark};
use crate::mon::Time;
use crate::scenario::{Scenario, parse};
use crate::text::Lang;

fn lesson(lines: &str) -> Scenario {
    parse(&format!("monitors 3\n{lines}")).expect("a lesson")
}

fn final_scores(progress: &Progress, scenario: &Scenario) -> Vec<String> {
    progress.scores(scenario, None, true).iter().map(|score| score.text(Lang::En)).collect()
}

#[test]
fn progress_keeps_the_first_guess_across_languages_versions_and_rewording() {
    let scenario = parse(QUIZ_LESSON).expect("a scenario");
    let reworded_scenario = parse(&QUIZ_LESSON.replace("Who leads?", "Which monitor wins?")).expect("a scenario");
    let mut progress = Progress::default();
    progress.record(&scenario, Some("v1/course/quiz/lesson.en.txt"), 0, Some(1));
    progress.record(&reworded_scenario, Some("v2/course/quiz/lesson.zh.txt"), 0, Some(0));
    assert_eq!(progress.to_json().matches("guess:course/quiz#").count(), 1);
    assert_eq!(progress.score(&reworded_scenario, Some("course/quiz/lesson.zh.txt")), (1, 1));
    assert_eq!(progress.score(&scenario, Some("school/quiz/lesson.en.txt")), (0, 0));

    let without_id = parse(&QUIZ_LESSON.replace("id repair", "")).expect("a scenario");
    progress.record(&without_id, None, 1, Some(2));
    assert_eq!(progress.score(&without_id, None), (0, 1));
    assert_eq!(progress.score(&scenario, None), (0, 1), "adding an id keeps the guess");
}

#[test]
fn damaged_progress_is_ignored() {
    for json in ["", "null", "[true]", "{\"a\":", "{\"a\":1}"] {
        assert!(Progress::parse(json, json).is_empty(), "{json}");
    }
    assert_eq!(Progress::parse(r#"{"a":"x","b":{}}"#, "").to_json(), r#"{"b":{}}"#);
    assert!(Progress::parse("", r#"{"a":"x","finished.v1:b":true}"#).is_finished("b"));

    let scenario = lesson("ask 1s \"A?\" a* b");
    let mut progress = Progress::default();
    progress.record(&scenario, None, 0, Some(1));
    let damaged = Progress::parse(&progress.to_json().replace("\"chosen\":1", "\"chosen\":7"), "");
    assert_eq!(damaged.score(&scenario, None), (0, 1));
}

#[test]
fn a_result_counts_only_for_its_own_lesson_and_question() {
    let questions = "ask 6s ID \"Who leads?\" a* b\nask 9s \"Who leads?\" a* b\nask 9s \"Go.\" \"leader b\"*";
    for id in ["", "id first"] {
        let text = questions.replace("ID", id);
        let lessons = [
            format!("title One\n{text}"),
            format!("title Two\n{text}"),
            format!("title One\nat 7s kill c\n{text}"),
            format!("title One\nat 8s kill c\n{text}"),
            format!("title One\nevery 5s from 5s to 20s restart c\n{text}"),
            format!("title One\nlatency 40ms\n{text}"),
            format!("title One\n{}", text.replacen('\n', "\non b at 7s kill c\n", 1)),
            format!("title Test cluster\nat 7s kill b\n{text}"),
            format!("title Test cluster\nat 7s kill c\n{text}"),
            format!("at 7s kill c\n{text}"),
            text,
        ];
        let mut progress = Progress::default();
        for scenario in lessons.map(|text| lesson(&text)) {
            assert_eq!(final_scores(&progress, &scenario), ["0 of 1 tasks solved"]);
            progress.record(&scenario, None, 0, Some(0));
            progress.record(&scenario, None, 1, Some(1));
            progress.record_solved(&scenario, None, 2);
            progress = Progress::parse(&progress.to_json(), "");
            assert_eq!(final_scores(&progress, &scenario), ["1 of 2 correct on the first try", "1 of 1 tasks solved"]);
        }
    }
}

#[test]
fn results_that_earlier_releases_stored_are_read_once() {
    let progress = Progress::parse("", r##"{"Who leads?":true,"#last":true,"solved.v1:Go.":true}"##);
    let scenario = lesson(
        "ask 6s \"Who leads?\" a* b\nask 7s \"Who leads?\" a* b\nask 8s id last \"Now?\" a* b\n\
        ask 9s \"Go.\" \"leader b\"*",
    );
    assert_eq!(final_scores(&progress, &scenario), ["2 of 3 correct on the first try", "1 of 1 tasks solved"]);
}

#[test]
fn a_revealed_or_skipped_question_is_not_correct_and_a_poll_is_not_scored() {
    let scenario = lesson("ask 1s \"A?\" a* b\nask 2s \"B?\" a* b\nask 3s \"C?\" a* b\nask 4s \"Poll?\" a b");
    let mut progress = Progress::default();
    progress.record(&scenario, None, 1, None);
    for question_index in 1..4 {
        progress.record(&scenario, None, question_index, Some(0));
    }
    assert_eq!(final_scores(&progress, &scenario), ["1 of 3 correct on the first try"]);
}

#[test]
fn a_lesson_resumes_after_its_answers_but_skips_no_open_question() {
    let scenario =
        lesson("ask 1s \"A?\" a* b\nask 1s \"B?\" a* b\nnote 2s \"So.\"\nask 3s \"C?\" a* b\nnote 4s \"End.\"");
    let mut progress = Progress::default();
    assert_eq!(progress.resume_time(&scenario, None), None);
    for (question_index, resume_ms) in [1_000, 2_000, 4_000].into_iter().enumerate() {
        progress.record(&scenario, None, question_index, Some(0));
        assert_eq!(progress.resume_time(&scenario, None), Some(Time::from_ms(resume_ms)));
    }
}

/// Returns the score in the lesson `after` of a learner who gave `answer` to the first question of `before`.
fn score_after_edit(before: &str, answer: usize, after: &str) -> (usize, usize) {
    let mut progress = Progress::default();
    progress.record(&lesson(before), None, 0, Some(answer));
    Progress::parse(&progress.to_json(), "").score(&lesson(after), None)
}

#[test]
fn the_chosen_answer_is_scored_by_the_current_key() {
    for (before, answer, after, is_correct) in [
        // A corrected or added key.
        ("a* b", 1, "a b*", true),
        ("a* b", 0, "a b*", false),
        ("a b", 1, "a b*", true),
        ("a *b", 1, "a b*", true),
        ("1s..2s* 3s..4s", 1, "1s..2s 3s..4s*", true),
        // Another order or spelling, and more answers.
        ("a b* none", 1, "none a b*", true),
        ("a b* none", 2, "none a b*", false),
        ("0* 1", 1, "mon.b* mon.a", true),
        ("yes* no", 1, "maybe yes no*", true),
        // Another wording or language.
        ("yes* no", 0, "no sure*", true),
        ("yes* no", 1, "是 否*", true),
        ("yes* no", 0, "是 否*", false),
        ("yes* no", 0, "maybe sure* no", true),
        ("yes* no", 1, "maybe yes* never", false),
        ("Yes* No", 1, r#""No, it cannot" "Yes, it can"*"#, false),
        // Another number.
        (r#""5 seconds" "20 seconds"*"#, 0, r#""10 seconds"* "20 seconds""#, false),
        ("1s..2s* 3s..4s", 0, "1s..2.5s* 3s..4s", true),
        // The chosen answer is gone.
        ("a* b", 1, "a c*", false),
        ("yes* no maybe", 0, "no* maybe", false),
    ] {
        let question = |answers| format!("title Quiz\nask 6s id q \"Well?\" {answers}");
        let score = score_after_edit(&question(before), answer, &question(after));
        assert_eq!(score, (usize::from(is_correct), 1), "answer {answer} of `{before}`, then `{after}`");
    }
}

#[test]
fn wording_and_presentation_do_not_make_another_lesson() {
    let actions = "on b at 8s boot d\non a at 8s boot e";
    for title in ["", "title Quiz", "title Test cluster"] {
        for id in ["", "id q"] {
            let before = format!("{title}\nat 7s kill c\nnote 5s \"Look.\"\nask 6s {id} \"Who?\" a* b\n{actions}");
            for after in [
                before.replace("Who?", "Which monitor?"),
                before.replace("a* b", "b a*"),
                before.replace("a* b", "a* b*"),
                before.replace("a* b", "c a* b"),
                before.replace(actions, "on a at 8s boot e\non b at 8s boot d"),
                before.replace("ask 6s", "ask 5s"),
                before.replace("note 5s \"Look.\"", "note 4s \"See.\"\nask 6s \"New?\" a b*"),
                format!("{before}\nbecause b \"No.\"\nexpect at 6s leader a\noverlays leases\nhide epochs"),
                format!("{before}\nat 9s kill a by user"),
                lesson(&before).into_saved_run().to_text().replace("monitors 3\n", ""),
            ] {
                assert_eq!(score_after_edit(&before, 0, &after), (1, 1), "{after}");
            }
        }
    }
}

#[test]
fn another_question_does_not_inherit_a_guess() {
    assert_eq!(score_after_edit("ask 6s \"Who?\" a* b", 0, "ask 6s \"Really?\" yes* no"), (0, 0));
    assert_eq!(score_after_edit("ask 6s id one \"Who?\" a* b", 0, "ask 6s id two \"Who?\" a* b"), (0, 0));
}

#[test]
fn a_first_guess_of_format_1_stays_the_first() {
    let scenario = lesson("title Quiz\nask 6s id q \"Who?\" a* b");
    let mut progress = Progress::parse("", r#"{"Quiz#q":false}"#);
    progress.record(&scenario, None, 0, Some(0));
    assert_eq!(progress.score(&scenario, None), (0, 1));
}

#[test]
fn a_bookmark_follows_edited_questions_and_answers() {
    let old = lesson("ask 1s id first \"A?\" a* b\nask 2s \"B?\" yes* no\nask 3s \"Go.\" \"leader b\"*");
    let adapt = |lines: &str| adapt_bookmark("1,0,solved,at=5", &old, &lesson(lines));
    let edited =
        "ask 0s \"New?\" a* b\nask 1s id first \"C?\" b a*\nask 2s \"B?\" no yes*\nask 3s \"Go.\" \"leader b\"*";
    assert_eq!(adapt(edited), ",0,1,solved,at=5");
    let translated = "ask 1s id first \"甲\" a* b\nask 2s \"乙\" 是* 否\nask 3s \"丙\" \"leader b\"*";
    assert_eq!(adapt(translated), "1,0,solved,at=5");
}
