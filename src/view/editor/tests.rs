//! Unit and property tests for the editor model.

use monscope_core::lint::Severity;
use monscope_core::mon::MonId;
use monscope_core::player::ExpectationStatus;
use monscope_core::scenario::format::text::outline::TokenRole;
use monscope_core::scenario::format::usage::action_usages;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::scenario::{Overlay, parse};
use monscope_core::text::Lang;
use monscope_test_support::arbitrary;
use monscope_test_support::cases::scaled;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::{FileFailurePersistence, RngSeed};

use super::assist::{Completion, highlight};
use super::*;
use crate::phrase;

fn draft(text: &str) -> Draft {
    Draft::new(text, &Scenario::of(5))
}

fn mistakes(draft: &Draft) -> Vec<AuthorMistake> {
    draft.linter().expect("the draft can run").finish_without_claims()
}

/// Applies the fix of the draft's only error or warning.
fn fix(draft: &Draft) -> String {
    let mut problems = draft.analysis.problems.clone();
    problems.extend(mistakes(draft).iter().map(|mistake| draft.problem(mistake)));
    let [EditorProblem { fix: Some(fix), .. }] = &problems[..] else { panic!("{}: {problems:?}", draft.text) };
    fix.apply(&draft.text)
}

fn expectation_results(draft: &Draft) -> Vec<(u32, ExpectationStatus)> {
    let mut linter = draft.linter().expect("the draft can run");
    while !linter.advance(10) {}
    linter.expectation_results()
}

fn player_at(scenario: &Scenario, at: Time) -> Player {
    let mut player = Player::new(scenario.clone());
    player.seek(at);
    player
}

fn underlined_words(draft: &Draft) -> Vec<&str> {
    draft.analysis.problems.iter().map(|problem| &draft.text[problem.range.clone()]).collect()
}

fn completions(text: &str) -> String {
    Completion::at_caret(text, text.len(), &Scenario::of(3))
        .map(|completion| completion.words.join(","))
        .unwrap_or_default()
}

#[test]
fn all_errors_are_reported_and_their_lines_are_skipped() {
    let text = "monitors 3\nat 5s kill f\nnote 6s \"中文\nat 7s restrat a # why\nat 8s kill b\nat 9s kill # who\n";
    let draft = draft(text);
    assert_eq!(underlined_words(&draft), ["f", "\"中文", "restrat", "kill"]);
    assert_eq!(draft.valid_text(), "monitors 3\nat 8s kill b\n");
    assert!(parse(text).is_err());
}

/// Such a text may be parsed only a few times, so it shows that one pass finds all the errors of a list.
#[test]
fn all_invalid_values_of_a_long_text_are_reported() {
    let padding = "# a comment that makes the text long\n".repeat(4_000);
    let mistakes = "at 5s kill f\nat 6s disallow a\nexpect at 7s leader f\nat 8s kill b\n".repeat(30);
    let draft = draft(&format!("monitors 3\n{padding}{mistakes}"));
    assert_eq!(underlined_words(&draft), ["f", "disallow", "f"].repeat(30));
    assert_eq!(draft.run().script.len(), 30);
}

#[test]
fn lines_below_a_skipped_line_do_not_attach_to_an_earlier_one() {
    let valid_text = "monitors 3\nask 5s \"Who?\" a* b\n";
    for question in ["ask 9 \"Now?\" a b*", "aks 9s \"Now?\" a b*", "ask 9s kind what \"Now?\" a b*"] {
        let draft = draft(&format!("{valid_text}{question}\nin zh \"谁\"\nbecause a \"No.\"\n"));
        assert_eq!((draft.valid_text().as_str(), draft.analysis.problems.len()), (valid_text, 1), "{question}");
    }
}

#[test]
fn a_fix_makes_its_line_valid() {
    for (invalid_line, fixed_line) in [
        ("  at 7s restrat a # why", "  at 7s restart a # why"),
        ("kill a # why", "at 10s kill a # why"),
        ("sede 4", "seed 4"),
        ("at 7s unpause a", "at 7s resume a"),
        ("AT 7 S UNPUASE a", "AT 7 S resume a"),
        ("at 7s uncut a-b", "at 7s heal a-b"),
        ("at 7s reboot a", "at 7s restart a"),
        ("at 7s recover a", "at 7s restart a"),
        ("kill a at 30s", "at 30s kill a"),
        ("by 60s leader a", "expect at 60s leader a"),
        ("leader a", "expect at 30s leader a"),
        ("mon lease = 4", "option mon_lease 4"),
        ("at 7s revive a", "at 7s restart a"),
        ("unpause a", "at 10s resume a"),
        ("expect at 7s lease a invalid", "expect at 7s lease a expired"),
        ("// at 10s kill a # why", "# at 10s kill a # why"),
        ("--at 10s kill a", "# at 10s kill a"),
        ("mon election timeout = 10", "option mon_election_timeout 10"),
        ("option mon_leas 2s", "option mon_lease 2s"),
        ("at 10 kill a", "at 10s kill a"),
        ("latency 40", "latency 40ms"),
        ("at 7s latency a - b 200", "at 7s latency a - b 200ms"),
        ("at 12s note \"Look.\"", "note 12s \"Look.\""),
        ("note 5s “看 这里", "note 5s \"看 这里\""),
        ("note 5s \"Look here", "note 5s \"Look here\""),
        ("note 5s see ack #1", "note 5s \"see ack #1\""),
        ("strategy connectivity", "edition modern\nstrategy connectivity"),
    ] {
        let draft = draft(&format!("{invalid_line}\nmonitors 3"));
        let text = draft.analysis.problems[0].fix.as_ref().expect(invalid_line).apply(&draft.text);
        assert_eq!(text, format!("{fixed_line}\nmonitors 3"));
        assert!(parse(&text).is_ok());
    }
    for text in ["", r#"{"monscope": 1, "monitors": 3}"#] {
        assert_eq!(draft(text).analysis.problems[0].fix.as_ref().expect("a fix").apply(text), "monitors 3\n");
    }
}

#[test]
fn a_doubtful_answer_key_has_a_fix() {
    for (question, is_error, fixed_question) in [
        ("\"Who?\" a *b c # why", true, "\"Who?\" a b* c # why"),
        ("\"谁？\" a, *b, c*", true, "\"谁？\" a b* c*"),
        ("\"So?\" \"Yes*\" \"No\"\nbecause \"Yes*\" \"It is.\"", true, "\"So?\" Yes* No\nbecause \"Yes\" \"It is.\""),
        ("\"So?\" \"up*\" \"down*\"", false, "\"So?\" up* down*"),
        ("\"Who votes?\" 2* 3", false, "\"Who votes?\" \"2 monitors\"* \"3 monitors\""),
        ("\"Quorum?\" 1 2* 3", true, "\"Quorum?\" \"1 monitor\" \"2 monitors\"* \"3 monitors\""),
        (
            "\"How many votes?\" 1 2*\nbecause 1 \"No.\"\nask 6s \"Who?\" 1* 2\nbecause 1 \"Yes.\"",
            true,
            "\"How many votes?\" \"1 vote\" \"2 votes\"*\nbecause \"1 vote\" \"No.\"\n\
            ask 6s \"Who?\" 1* 2\nbecause 1 \"Yes.\"",
        ),
    ] {
        let doubtful = draft(&format!("monitors 3\nask 5s {question}\n"));
        let scenario = &doubtful.analysis.scenario;
        assert_eq!(mistakes(&doubtful)[0].severity, if is_error { Severity::Error } else { Severity::Warning });
        assert_eq!(scenario.as_ref(), parse(&doubtful.text).ok().as_ref(), "the lesson still opens");
        let has_wrong_asterisk = question.contains(" *") || question.contains("*\"");
        assert!(!has_wrong_asterisk || scenario.as_ref().is_some_and(|scenario| !scenario.questions[0].is_scored()));

        let fixed = draft(&fix(&doubtful));
        assert_eq!(fixed.text, format!("monitors 3\nask 5s {fixed_question}\n"));
        assert!(fixed.analysis.problems.is_empty() && mistakes(&fixed).is_empty(), "{question}");
    }

    for answers in ["a * b", "a*b", "a b *", "a b c", "0 1* 2 none", "3 4* 5", "\"a*\" \"b\"*", "\"*\" \"?\""] {
        let valid = draft(&format!("monitors 3\nask 5s \"Who?\" {answers}"));
        assert!(valid.analysis.problems.is_empty() && mistakes(&valid).is_empty(), "{answers}");
    }
}

#[test]
fn a_semicolon_after_never_is_an_error_with_a_fix() {
    for conditions in ["quorum a b; two_leaders", "quorum a b ；two_leaders;"] {
        let ambiguous = draft(&format!("monitors 3\nexpect by 1m never {conditions} # why\n"));
        let fixed_text = fix(&ambiguous);
        assert_eq!(fixed_text, "monitors 3\nexpect by 1m never quorum a b\nexpect by 1m never two_leaders # why\n");

        let scenario = ambiguous.analysis.scenario.as_ref().expect("the draft still opens");
        assert_eq!(scenario.expects[0].conditions.len(), 2);
        assert_eq!(mistakes(&draft(&scenario.to_text())), []);
    }

    for conditions in ["leader a; serving", "never leader a serving", "never quorum a; b", "never serving; # a; b"] {
        let valid = draft(&format!("monitors 3\nexpect at 9s {conditions}"));
        assert!(valid.analysis.problems.is_empty() && mistakes(&valid).is_empty(), "{conditions}");
    }
}

#[test]
fn a_mistake_in_a_lesson_has_a_fix_that_repairs_its_line() {
    for (line, fixed_line) in [
        ("hide epochs untill 20s", "hide epochs until 20s"),
        ("hide timers till 20s # why", "hide timers until 20s # why"),
        ("hide votes 20s", "hide votes until 20s"),
        ("hide votes roles 1.5 s", "hide votes roles until 1.5 s"),
        ("hide votes timrs until 20s", "hide votes timers until 20s"),
        (r#"ask 9s "Go." "leeder b"*"#, r#"ask 9s "Go." "leader b"*"#),
        (r#"ask 9s kind task "Go." leader b* # why"#, r#"ask 9s kind task "Go." "leader b"* # why"#),
        (r#"ask 9s kind task "Go." "leader b""#, r#"ask 9s kind task "Go." "leader b"*"#),
        (
            "ask 9s \"Go.\" leader b*\nbecause b \"So.\"",
            "ask 9s kind task \"Go.\" \"leader b\"*\nbecause \"leader b\" \"So.\"",
        ),
        (r#"ask 9s id x "Go." leader b*"#, r#"ask 9s id x kind task "Go." "leader b"*"#),
        ("ask 9s \"So?\" Yes* No\nbecause no \"It is.\"", "ask 9s \"So?\" Yes* No\nbecause No \"It is.\""),
        ("ask 9s \"So?\" a* \"No one\"\nbecause noone \"\"", "ask 9s \"So?\" a* \"No one\"\nbecause \"No one\" \"\""),
    ] {
        let fixed = draft(&fix(&draft(&format!("monitors 3\n{line}\n"))));
        assert_eq!(fixed.text, format!("monitors 3\n{fixed_line}\n"));
        assert!(fixed.analysis.problems.is_empty() && mistakes(&fixed).is_empty(), "{line}");
    }
    assert_eq!(underlined_words(&draft("monitors 3\nask 9s \"So?\" Yes* No\nbecause no \"It is.\"")), ["no"]);
}

#[test]
fn an_explanation_finds_its_monitor_with_or_without_the_prefix() {
    let explain =
        |answer: &str| draft(&format!("monitors 3\nask 5s \"Who?\" mon.b* c \"no one\"\nbecause {answer} \"So.\""));
    for (answer, index) in [("b", 0), ("mon.c", 1)] {
        let scenario = explain(answer).analysis.scenario.expect("a lesson");
        assert_eq!(scenario.explanation_in(0, index, Lang::En), Some("So."));
    }
    let message = explain("a").analysis.problems[0].message.text(Lang::En);
    assert!(message.ends_with("write one of `mon.b c \"no one\"`"), "{message}");
}

#[test]
fn no_fix_reverses_the_intent() {
    let lines = "do not kill a|undo cut a - b|-at 1s kill a|at 1s unwipe a|at 1s enable_stretch_mode|at 1s pause_off a|\
        expect at 1s !serving|expect at 1s no_leader|expect at 1s leaderless|expect at 1s no_two_leaders|\
        at 1s partition_heal|expect at 1s quorum_loss|then restart a after 20s|kill a after 30s|after 20s kill a|\
        then +20s kill a|20s later kill a|latency 0.04|at 12000 kill a";
    for line in lines.split('|') {
        assert_eq!(draft(&format!("monitors 3\n{line}")).analysis.problems[0].fix, None, "{line}");
    }
}

#[test]
fn words_after_the_number_of_monitors_are_reported_as_extra() {
    let message = |text| draft(text).analysis.problems[0].message.text(Lang::En);
    assert_eq!(message("monitors 3 nodes"), "expected the end of the line, found `nodes`");
    assert_eq!(message("monitors 3; at 10s kill a"), "expected the end of the line, found `at`");
    assert!(message("monitors 1 2 3").contains("the prefix `mon.`"));
}

#[test]
fn error_messages_do_not_reveal_secret_keys() {
    let key = "AQBvaBFZAAAAABAA9VHgwCg3rWn8fMaX8KL01A==";
    let draft = draft(&format!("monitors 3\n{key}\nat 1s kill {key}\n# {key}"));
    assert!(!draft.valid_text().contains(key));
    assert!(draft.analysis.is_sensitive);
    assert_eq!(draft.analysis.problems.len(), 2);
    assert!(draft.analysis.problems.iter().all(|problem| !problem.message.text(Lang::En).contains(&key[..12])));
}

#[test]
fn only_the_repetition_that_is_too_long_is_skipped() {
    let draft = draft("monitors 3\nevery 9s from 9s to 20s heal\nevery 1ms from 0s to 900s kill a");
    assert_eq!(draft.analysis.skipped_lines, [2].into());
}

#[test]
fn completion_follows_the_grammar() {
    assert_eq!(completions("moni"), "monitors");
    assert_eq!(completions("at 5s par"), "partition");
    assert_eq!(completions("at 5s partition a | "), "a,b,c");
    assert_eq!(completions("at 5s quorum "), "exit,enter");
    assert_eq!(completions("expect by 5s state a p"), "probing,peon");
    assert_eq!(completions("hide "), "epochs,roles,quorum,votes,timers,leases");
    assert_eq!(completions("hide epochs u"), "until");
    assert!(completions("option lease").split(',').any(|name| name == "mon_lease"));
    for text in ["at 5s kill", "# at 5s ", "note 5s \"ki", "title mon", "at "] {
        assert_eq!(completions(text), "", "{text}");
    }
    let actions = completions("at 5s ");
    assert_eq!(actions.split(',').count(), action_usages().len());
    for action in actions.split(',') {
        assert_eq!(highlight(&format!("at 5s {action}")).last().map(|part| part.1), Some(TokenRole::Name));
    }
}

#[test]
fn settings_change_only_their_own_lines() {
    let mut draft = draft("# Demo\nmonitors  5 # odd\nseed 7\nlatency 0.02s\n\nat 5s kill 0\n");
    draft.set_settings(&parse("monitors 3\nlatency 20ms\noption mon_lease 2s").expect("a valid scenario"));
    assert_eq!(draft.text, "# Demo\nmonitors 3 # odd\nlatency 0.02s\noption mon_lease 2s\n\nat 5s kill 0\n");
}

#[test]
fn a_new_release_replaces_the_releases_of_single_monitors() {
    let mut draft = draft("monitors 3\nedition modern\nmon c release reef\nmon b epoch 4\n");
    let upgraded = parse("monitors 3\nedition modern\nmin_mon_release tentacle\nmon b epoch 4").expect("a scenario");
    draft.set_settings(&upgraded);
    assert_eq!(parse(&draft.text), Ok(upgraded));
}

#[test]
fn current_line_and_expectation_results_have_the_right_indexes() {
    let draft = draft("monitors 3\nexpect at 40s leader a\nat 10s kill a\nnote 30s \"x\"\nexpect by 9s leader a");
    let current_line_at = |ms| draft.analysis.current_line(&player_at(draft.run(), Time::from_ms(ms)));
    assert_eq!([9_999, 10_000, 30_000].map(current_line_at), [None, Some(2), Some(3)]);
    assert_eq!(expectation_results(&draft), [(5, ExpectationStatus::Passed), (2, ExpectationStatus::Failed)]);
}

#[test]
fn every_story_opens_as_written_and_its_expectations_hold() {
    for entry in GALLERY {
        let draft = Draft::from_run(&Player::new(entry.scenario()), None);
        assert_eq!((draft.text(), underlined_words(&draft)), (entry.text, vec![]));
        let results = expectation_results(&draft);
        assert!(results.iter().all(|(_, result)| *result == ExpectationStatus::Passed), "{}", entry.slug);
    }
}

#[test]
fn the_implicit_boot_is_written_once() {
    let mut player = player_at(&Scenario::of(3), Time::from_ms(5_000));
    for mon in [MonId(1), MonId(2)] {
        player.apply(Action::Kill(vec![mon])).expect("a monitor");
        player.apply(Action::Boot(vec![mon])).expect("a monitor");
    }
    let draft = Draft::from_run(&player, None);
    assert_eq!(draft.text().matches("at 0s boot").count(), 1, "{}", draft.text());
}

const INITIAL_TEXT: &str = "# A comment\ntitle Test\nin zh \"测试\"\nmonitors 5  # five\n\n  at 12s   kill 0\n\
    note 12s \"Down.\"\n# between\nin zh \"宕机\"\nat 3s heal";

const SAMPLE_LINES: &[&str] = &[
    "",
    "# comment",
    "at 20s restart a",
    "at 9s kill b",
    "at 9s kil b",
    "at 9s kill z",
    "at 4s pause c by user",
    "every 7.0001s from 1.00001s to 30s heal",
    "expect by 30s leader b",
    "ask 6s \"Who?\" a* b",
    "on a at 7.00001s kill c",
    "in zh \"中文\"",
    "note 5s \"open",
    "monitors 3",
    "edition modern",
    "session lossy",
];

#[derive(Clone, Debug)]
enum EditorStep {
    AddLine(Index, &'static str),
    DeleteLine(Index),
    ReplaceChar(Index, &'static str),
    ApplyFix,
    Seek(u64),
    ApplyAction(Action),
    ToggleOverlay,
    AddNote,
}

fn arbitrary_step() -> impl Strategy<Value = EditorStep> {
    prop_oneof![
        3 => (any::<Index>(), select(SAMPLE_LINES)).prop_map(|(position, line)| EditorStep::AddLine(position, line)),
        1 => any::<Index>().prop_map(EditorStep::DeleteLine),
        2 => (any::<Index>(), select(&["", " ", "\n", "\"", "#", "2", "中"][..]))
            .prop_map(|(position, it)| EditorStep::ReplaceChar(position, it)),
        2 => prop_oneof![0..40_000_000_u64, Just(12_000_000)].prop_map(EditorStep::Seek),
        4 => prop_oneof![arbitrary::arb_action(3), Just(Action::Kill(vec![MonId(1)]))]
            .prop_map(EditorStep::ApplyAction),
        3 => select(vec![EditorStep::ApplyFix, EditorStep::ToggleOverlay, EditorStep::AddNote]),
    ]
}

/// Applies an action as the page does, and compares the result with a player that was given the action directly.
fn check_action(draft: &mut Draft, now: Time, action: Action) {
    let (original_text, problem_count) = (draft.text.clone(), draft.analysis.problems.len());
    let mut reference_player = player_at(draft.run(), now);
    if reference_player.apply(action).is_err() || draft.analysis.scenario.is_none() {
        return;
    }
    draft.add_action(reference_player.last_user_action().expect("an action").clone());
    let mut lines = draft.text.lines();
    assert!(
        original_text.lines().all(|line| lines.any(|kept_line| kept_line == line)),
        "the original lines should be kept in order"
    );
    // Skip actions that need the modern edition: the page would not have offered them for this scenario.
    if draft.analysis.problems.iter().any(|problem| problem.message == phrase::DocNeedsModern.into()) {
        return;
    }
    assert_eq!(draft.analysis.problems.len(), problem_count, "{}", draft.text);
    let compare_at = Time(now.0 + 20_000_000);
    reference_player.seek(compare_at);
    assert!(player_at(draft.run(), compare_at).events() == reference_player.events(), "{}", draft.text);
}

fn apply_step(step: EditorStep, draft: &mut Draft, now: &mut Time) {
    let text = draft.text.clone();
    let mut lines: Vec<&str> = text.split('\n').collect();
    match step {
        EditorStep::AddLine(position, line) => {
            lines.insert(position.index(lines.len() + 1), line);
            draft.set_text(lines.join("\n"));
        }
        EditorStep::DeleteLine(position) => {
            lines.remove(position.index(lines.len()));
            draft.set_text(lines.join("\n"));
        }
        EditorStep::ReplaceChar(position, typed_text) => {
            let (start, old_char) =
                text.char_indices().nth(position.index(text.chars().count().max(1))).unwrap_or((0, ' '));
            draft.set_text(
                TextEdit::new(start..text.len().min(start + old_char.len_utf8()), typed_text.into()).apply(&text),
            );
        }
        EditorStep::ApplyFix => {
            if let Some(fix) = draft.analysis.problems.iter().find_map(|problem| problem.fix.clone()) {
                draft.set_text(fix.apply(&text));
            }
        }
        EditorStep::Seek(micros) => *now = rounded_now(&player_at(draft.run(), Time(micros))),
        EditorStep::ApplyAction(action) => check_action(draft, *now, action),
        EditorStep::ToggleOverlay => {
            let mut player = Player::new(draft.run().clone());
            player.toggle_overlay(Overlay::ALL[0]);
            draft.record_changes(&player);
            assert!(draft.analysis.scenario.is_none() || draft.run.overlays == player.scenario().overlays);
        }
        EditorStep::AddNote => {
            draft.set_text(draft.add_note(*now, "Here.").apply(&text));
            assert!(draft.analysis.scenario.iter().all(|scenario| scenario.notes.iter().any(|note| note.at == *now)));
        }
    }
    assert_eq!(TextEdit::between(&text, &draft.text).apply(&text), draft.text);
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: scaled(256),
        failure_persistence: Some(Box::new(FileFailurePersistence::WithSource("proptest-regressions"))),
        rng_seed: RngSeed::Fixed(48),
        ..ProptestConfig::default()
    })]

    #[test]
    fn the_text_and_the_run_agree_after_any_edits_and_actions(
        steps in prop::collection::vec(arbitrary_step(), 1..25),
    ) {
        let (mut draft, mut now) = (draft(INITIAL_TEXT), Time::from_ms(9_000));
        for step in steps {
            apply_step(step, &mut draft, &mut now);
            prop_assert_eq!(parse(&draft.text).is_ok(), draft.analysis.problems.is_empty(), "{}", draft.text);
            // Text for links and exports must pass the strict parser, because the CLI and the custom elements use that
            // parser.
            let shared = parse(&draft.valid_text()).expect("the shared text is valid");
            prop_assert_eq!(&shared.without_questions(), draft.run());
            prop_assert!(player_at(&shared, now).events() == player_at(draft.run(), now).events(), "{}", draft.text);
        }
    }

    #[test]
    fn highlighting_keeps_every_character(
        line in r#"(title|at 1s|note 1s|ask|option)?[ \t"\\#a1|>.中😀\u{3000}-]{0,12}"#
    ) {
        prop_assert_eq!(&highlight(&line).into_iter().map(|(range, _)| &line[range]).collect::<String>(), &line);
        completions(&line);
        prop_assert!(underlined_words(&draft(&["monitors 3\n", &line].concat()))
            .iter().all(|word| line.contains(word)));
    }
}
