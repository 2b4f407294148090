//! Ids, kinds, rules, actions and translations in lessons: both forms round-trip, and mistakes are located.

use monscope_core::mon::Time;
use monscope_core::text::Lang;
use monscope_test_support::cluster::read;

use super::text::read_error;

/// Written in the printer's canonical form, so that it round-trips exactly.
const LESSON: &str = r#"title Quiz
in de "Test"
in zh "测验"
monitors 3
note 10s "Setting."
in zh "背景。"
ask 12s id next kind choice "What now?" "add mon.d" wait*
in zh "怎么办？"
label "add mon.d" in zh "添加 mon.d"
because "add mon.d" "It is not \"running\"."
in zh "它没有运行。"
on "add mon.d" at 13s add d
on "add mon.d" at 14s quorum exit 1
label wait in zh "等待"
ask 20s id stop kind task "End the quorum." "leader none"*
forbid kill quorum_exit
only pause cut
limit 2
require pause 0
require cut 1 - 2
because "leader none" "A hint."
"#;

#[test]
fn a_lesson_round_trips_as_text_and_json() {
    let lesson = read(LESSON);
    assert_eq!(lesson.to_text(), LESSON);
    assert_eq!(read(&lesson.to_json()), lesson);
}

#[test]
fn questions_without_ids_kinds_or_translations_print_unchanged() {
    let text = "monitors 3\nask 12s \"Who?\" 0 1* \"no one\"\nbecause 0 \"Down.\"\nask 13s \"Go.\" \"leader 1\"*\n";
    assert_eq!(read(text).to_text(), text);
    assert!(!["\"id\"", "\"kind\"", "_in\""].iter().any(|field| read(text).to_json().contains(field)));
}

#[test]
fn ids_and_translations_follow_their_lines_when_those_are_sorted() {
    let lesson = read("monitors 3\nnote 9s \"B\"\nin zh \"乙\"\nnote 1s \"A\"\nask 9s id late \"?\" x\nask 1s \"?\" x");
    assert_eq!([0, 1].map(|note| lesson.note_in(note, Lang::Zh)), ["A", "乙"]);
    assert_eq!((lesson.questions[1].at, lesson.question_id(1)), (Time::from_ms(9_000), Some("late")));
}

#[test]
fn anonymising_also_covers_translations() {
    let lesson = read("monitors ceph-1 ceph-2\nnote 1s \"ceph-1 leads.\"\nin zh \"ceph-1 是 leader。\"");
    assert_eq!(lesson.without_names(), read("monitors 2"));
}

#[test]
fn mistakes_have_a_line_and_a_column() {
    const CHOICE: &str = "ask 5s id one \"?\" x y*\n";
    const TASK: &str = "ask 5s \"!\" \"leader 1\"*\n";
    for (above, line, column, message) in [
        ("", "in zh \"x\"", 1, "`in` must follow a `title`, `note`, `ask` or `because` line"),
        ("", "forbid kill", 1, "`forbid` needs an `ask` line above it"),
        ("", "ask 5s id \"a b\" \"?\" x", 11, "expected an id of up to 64 letters"),
        ("", "ask 5s kind quiz \"?\" x", 13, "`quiz` is not a question type"),
        ("", "ask 5s kind task \"?\" x y*", 22, "a task has exactly one answer"),
        ("", "ask 5s kind task \"?\" \"leeder 1\"*", 22, "did you mean `leader`?"),
        (CHOICE, "ask 6s id one \"?\" x", 11, "another question already has the id `one`"),
        (CHOICE, "in Chinese \"x\"", 4, "`Chinese` is not a language code"),
        (CHOICE, "in zh x", 7, "expected a translation in quotes"),
        (CHOICE, "label z in zh \"x\"", 7, "this is not an answer to the preceding question; write one of `x y`"),
        (
            CHOICE,
            "on x at 5s kill 0",
            9,
            "the actions that an answer triggers must be scheduled later than the question",
        ),
        (CHOICE, "on x at 6s kill 7", 17, "7"),
        (CHOICE, "on x at 6s disallow 0", 12, "modern"),
        (CHOICE, "limit 1", 7, "`limit` applies only to tasks"),
        (TASK, "forbid kill kil", 13, "did you mean `kill`?"),
        (TASK, "limit 0", 7, "an action count"),
        (TASK, "on \"leader 1\" at 6s kill 0", 1, "the answer to a task cannot have scripted actions; remove them"),
        ("note 1s \"x\"\nin zh \"甲\"\n", "in zh \"乙\"", 4, "`zh` is specified more than once"),
    ] {
        let error = read_error(&format!("monitors 3\n{above}{line}"));
        assert!(error.message.text(Lang::En).contains(message), "{line}: {error}");
        assert_eq!((error.line, error.column), (2 + above.lines().count() as u32, column), "{line}: {error}");
    }
}
