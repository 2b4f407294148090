//! The editor, the exports, `run` and `check` report the same mistakes. `tests/sphinx/test_figure.py` and
//! `tests/e2e/mistakes.test.mjs` feed the same scenarios to Sphinx and to the page.

use std::fs;

use monscope_core::lesson::Lesson;
use monscope_core::lint::{Linter, Severity};
use monscope_core::player::Player;
use monscope_core::scenario::{Scenario, parse};
use monscope_core::text::Lang;
use monscope_view::editor::Draft;
use monscope_view::share::Sender;
use serde_json::Value;

use crate::{Output, capture, monscope};

const FAULTY_SCENARIOS: &str = include_str!("../../../../tests/documents/faulty_scenarios.json");

/// The line number and the message of each error.
type Errors = Vec<(u64, String)>;

fn run_on(args: &str, file_name: &str, text: &str) -> Output {
    let folder = tempfile::tempdir().expect("a temporary folder");
    fs::write(folder.path().join(file_name), text).expect("writable");
    capture(monscope(args).arg(file_name).current_dir(&folder))
}

fn check(tag: &str, scenario: &str) -> Output {
    run_on("check --format json", "page.html", &format!("<{tag}><pre>{scenario}</pre></{tag}>"))
}

fn editor_errors(draft: &Draft) -> Errors {
    let mut mistakes = draft.linter().map_or_default(Linter::finish);
    mistakes.retain(|mistake| mistake.severity != Severity::Warning);

    let mut problems = draft.analysis().problems.clone();
    problems.extend(mistakes.iter().map(|mistake| draft.problem(mistake)));
    problems.iter().map(|problem| (problem.line.expect("a line") as u64 + 1, problem.message.text(Lang::En))).collect()
}

fn export_errors(scenario: &Scenario, draft: Option<&Draft>, source: Option<&str>) -> Errors {
    let player = &Player::new(scenario.clone());
    let sender = Sender { player, lesson: &Lesson::new(scenario), draft, is_course_lesson: false };
    let errors = sender.export_errors(source).into_iter();
    errors.map(|error| (u64::from(error.line.expect("a line")), error.message.text(Lang::En))).collect()
}

fn check_errors(output: &Output) -> Errors {
    let page: Value = serde_json::from_str(&output.stdout).expect("JSON");
    let findings = page["figures"][0]["findings"].as_array().expect("a list").iter();
    let message = |finding: &Value| finding["message"].as_str().expect("a message").to_owned();
    findings.map(|finding| (finding["line"].as_u64().expect("a line"), message(finding))).collect()
}

#[test]
fn a_faulty_scenario_gets_the_same_error_everywhere() {
    for case in serde_json::from_str::<Vec<Value>>(FAULTY_SCENARIOS).expect("JSON") {
        let text = case["text"].as_str().expect("a text");
        let draft = Draft::new(text, &Scenario::of(3));
        let errors = editor_errors(&draft);
        let [(line, message)] = &errors[..] else { panic!("{text}{errors:?}") };
        assert_eq!(*line, case["line"], "{text}");
        assert!(message.contains(case["advice"].as_str().expect("a text")), "{text}{message}");

        assert_eq!(export_errors(draft.run(), Some(&draft), None), errors, "{text}");
        if let Ok(opened) = parse(text) {
            assert_eq!(export_errors(&opened, None, Some(text)), errors, "{text}");
        }

        let needs_application = text.contains("\nask ") || text.contains("\ncompare ");
        let tags: &[&str] = if needs_application { &["mon-scope"] } else { &["mon-scope", "mon-figure"] };
        for tag in tags {
            let output = check(tag, text);
            assert_eq!((output.status, check_errors(&output)), (2, errors.clone()), "{tag}: {text}");
        }

        for command in ["run", "picture"] {
            let Output { status, stdout, stderr } = run_on(command, "scenario.txt", text);
            assert_eq!((status, stdout.as_str()), (2, ""), "{command}: {text}");
            assert!(stderr.starts_with(&format!("error: scenario.txt: line {line}, ")), "{command}: {stderr}");
            assert!(stderr.contains(message), "{command}: {stderr}");
        }
    }
}

#[test]
fn a_false_expectation_is_reported_everywhere() {
    let text = "monitors 3\nexpect at 9s leader b\n";
    let draft = Draft::new(text, &Scenario::of(3));
    let errors = editor_errors(&draft);
    assert!(matches!(&errors[..], [(2, message)] if message.contains("mon.a is the leader")), "{errors:?}");
    assert_eq!(export_errors(draft.run(), Some(&draft), None), errors);

    let output = check("mon-figure", text);
    assert_eq!((output.status, check_errors(&output)), (1, errors));
    assert_eq!(["run", "picture"].map(|command| run_on(command, "scenario.txt", text).status), [1, 2]);
}

#[test]
fn an_expectation_that_only_the_startup_meets_is_an_error() {
    for (lines, is_error) in [
        ("at 10s kill a b\nexpect by 60s leader a serving", true),
        ("at 0s latency 5ms\nat 10s kill a\nexpect by 60s leader a", true),
        ("every 90s from 10s to 20s kill a\nexpect by 60s lease b valid leader a", true),
        ("at 10s kill a\nat 61s restart a\nexpect by 60s leader a", true),
        ("at 10s kill a\nat 60s kill b\nexpect by 60s leader a", true),
        ("at 10s kill a\nat 30s restart a\nexpect by 60s leader a", false),
        ("at 10s kill a\nat 40s restart a\nexpect by 60s leader b", false),
        ("at 10s kill a\nexpect by 10s leader a", false),
        ("at 10s kill a\nexpect by 60s never two_leaders", false),
        ("at 10s commit 1\nexpect by 60s state a probing", false),
        ("at 10s pause b c\nexpect at 19s outage <= 1s", false),
    ] {
        let scenario = format!("monitors 3\n{lines}\n");
        for output in [run_on("run --until 60s", "scenario.txt", &scenario), check("mon-figure", &scenario)] {
            let report = output.stdout + &output.stderr;
            assert_eq!(output.status, if is_error { 2 } else { 0 }, "{lines}\n{report}");
            assert_eq!(report.contains("already met before the first fault"), is_error, "{lines}\n{report}");
        }
    }
}

#[test]
fn a_scenario_that_does_what_it_says_gets_at_most_a_warning() {
    for (lines, warning) in [
        ("at 12.000ms kill a", Some("read as a decimal point")),
        ("at 10s commit 1.000", Some("read as a decimal point")),
        (r#"ask 5s "Which monitor?" 1 2* 3"#, Some(r#"`"1 monitor" "2 monitors"* "3 monitors"`"#)),
        ("at 5s boot c\nexpect at 9s state a down", Some("never starts mon.a, mon.b")),
        ("latency 0.125ms..1.5ms\nat 19.378s kill a\nnote 12.000s \"1.000\"", None),
        (r#"ask 5s kind choice "Its role?" leader none*"#, None),
        // A reader's actions, in a story and in a hand-in.
        ("note 1s \"Go.\"\nat 5s kill a by user\nat 6s resume a by user\nat 9s kill a\nat 9s boot A by user", None),
        ("engine 1\nat 0s boot\nat 5s kill a\nat 6s resume a\nexpect at 30s leader b", Some("has no effect")),
    ] {
        let scenario = format!("monitors 3\n{lines}\n");
        let outputs = ["run", "picture"].map(|command| run_on(command, "scenario.txt", &scenario));
        for Output { status, stderr, .. } in outputs.into_iter().chain([check("mon-scope", &scenario)]) {
            assert_eq!(status, 0, "{lines}\n{stderr}");
            assert!(warning.map_or(stderr.is_empty(), |text| stderr.contains(text)), "{lines}\n{stderr}");
        }
    }
}

#[test]
fn a_figure_that_does_not_do_what_its_author_wrote_is_an_error() {
    let link = |attributes: &str| format!("<a href='#f' {attributes}>Link</a>");
    let kill_a = link("data-do='kill a'");
    for (links, attributes, lines, advice) in [
        (kill_a.clone() + &link("data-reset data-do='kill c'"), "", "", Some("add `steps`")),
        (link("data-play='Paxos::init on b'"), "steps view=code", "", Some("write `Elector::init`")),
        (String::new(), "view=code function='Paxos::init'", "", Some("write `Elector::init`")),
        (link("data-do='kill a; resume a'"), "steps", "", Some("`resume a` has no effect")),
        (kill_a.repeat(2), "steps", "", Some("mon.a is down")),
        (link("data-do='quorum exit a'").repeat(2), "steps", "", Some("`data-reset`")),
        (link("data-do='cut a - b'") + &link("data-do='heal a - c'"), "steps", "", Some("there is no cut")),
        (link("data-do='add a'"), "steps", "", Some("already in the monmap")),
        (link("data-do='resume a'"), "from=5s", "", Some("is not paused")),
        (String::new(), "actions='kill a; resume a'", "", Some("`resume a` has no effect")),
        (String::new(), "actions='kill *; resume *'", "", Some("`resume a` has no effect")),
        (String::new(), "actions='boot c; pause c; resume c'", "mon c starts down", None),
        (String::new(), "actions='resume a'", "at 20s pause a", None),
        (link("data-do='boot A'"), "steps", "", Some("not mon.a")),
        (kill_a.clone(), "stpes", "", Some("did you mean `steps`?")),
        (kill_a.clone(), "", "note 20s \"Hidden.\"", Some("add `steps`")),
        (kill_a.clone(), "", "at 10s boot c", Some("use `at 0s boot`")),
        (String::new(), "scenario=leader-dies", "", Some("remove the text")),
        (link("data-play='ElectionLogic::init() on b'"), "steps view=code from=0s", "", None),
        // The reader's actions give these lines their effect.
        (link("data-do='cut a - b'"), "", "at 60s heal", None),
        (String::new(), "actions='pause *'", "at 60s resume c", None),
        (link("data-do='boot a b'"), "", "at 1s boot c", None),
    ] {
        let page = format!("{links}<mon-figure id=f {attributes}><pre>monitors 3\n{lines}</pre></mon-figure>");
        let Output { status, stderr, .. } = run_on("check", "page.html", &page);
        assert_eq!(status, if advice.is_some() { 2 } else { 0 }, "{page}\n{stderr}");
        assert!(advice.map_or(stderr.is_empty(), |text| stderr.contains(text)), "{page}\n{stderr}");
    }
}
