//! A scenario's text is read as it is, or refused: in code fences, in an email, and beside Ceph's output.

use monscope_core::input;
use monscope_core::input::source_errors::{source_errors, status_warnings};
use monscope_core::scenario::Scenario;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::{Reader, Reading};
use monscope_diagnosis::files::{document_text, open_document};
use monscope_test_support::cluster::read;
use monscope_view::editor::Draft;

const BODY: &str = "monitors 5\nat 20s restart 1";

const STATUS: &str = "mon: 3 daemons, quorum x,y,z (age 2h)";
const MON_STAT: &str = "e1: 3 mons at {x=10.0.0.1:6789/0,y=10.0.0.2:6789/0,z=10.0.0.3:6789/0}, election epoch 8, \
    leader 0 x, quorum 0,1,2 x,y,z";
const ADVICE: &str = "copy only the scenario, or put it in a code fence";

/// Reads a text as `monscope why` and Troubleshoot do.
fn diagnose(text: &str) -> Reading {
    let mut reader = Reader::default();
    reader.feed(text.as_bytes());
    reader.into_reading()
}

/// The scenario and its warnings, or the error. The CLI, the elements and a dropped file must agree.
fn open(text: &str) -> Result<(Scenario, Vec<String>), String> {
    let opened = super::text::open(text);
    assert_eq!(input::read(text), opened, "{text}");
    assert_eq!(diagnose(text).cluster.map(|opened| opened.scenario), opened, "{text}");
    let mut scenario = opened.map_err(|error| error.to_string())?;
    let warnings = std::mem::take(&mut scenario.import_remarks).iter().map(|it| it.text(Lang::En)).collect();
    Ok((scenario, warnings))
}

/// The line at each position in a scenario, with its line number.
fn placements(line: &str) -> Vec<(String, usize)> {
    let plain = [
        (format!("{line}\n{BODY}\n"), 1),
        (format!("{BODY}\n{line}"), 3),
        (format!("monitors 5\n{line}\nat 20s restart 1\n"), 2),
        (format!("```\n{line}\n{BODY}\n```\n"), 2),
        (format!("~~~text\n{BODY}\n{line}\n~~~\n"), 4),
        (format!("```monscope\nmonitors 5\n```\n\n```\nat 20s restart 1\n{line}\n```\n"), 7),
    ];
    let variants = |(text, number): (String, usize)| [text.replace('\n', "\r\n"), text].map(|text| (text, number));
    plain.into_iter().flat_map(variants).collect()
}

fn assert_refused(line: &str, suggestion: &str) {
    for (text, number) in placements(line) {
        let error = open(&text).map(|(_, warnings)| warnings).expect_err(&text);
        assert!(error.starts_with(&format!("line {number},")) && error.contains(suggestion), "{error}\n{text}");
    }
}

#[test]
fn a_line_that_resembles_a_statement_is_refused_with_a_suggestion() {
    let timed = "12s kill 0|at12s kill 0|12s: kill 0|12 s kill 0|12S KILL 0|AT12S KILL 0|@12s kill 0|t=12s kill 0|\
        [12s] kill 0|Then at 12s kill 0|kill 0 at 12s|在 12s kill 0";
    timed.split('|').for_each(|line| assert_refused(line, "did you mean `at 12s kill 0`?"));
    let untimed = "kill 0|Kill 0.|KILL 0|kil 0|Kll 0|kill0|Step 2: kill 0|kill 0 # why?";
    untimed.split('|').for_each(|line| assert_refused(line, "did you mean `at 10s kill 0`?"));
    for (line, suggestion) in [
        ("Heal", "`at 10s heal`"),
        ("hael", "`at 10s heal`"),
        ("kill mon.a", "`at 10s kill mon.a`"),
        ("Kill a", "`at 10s kill a`"),
        ("kill 0 and then restart it", "needs a time"),
        ("at 12s kil 0", "`kill`"),
        ("att 12s kill 0", "`at`"),
        ("at 12s explode 0", "is not an action"),
        ("at 12s kill the leader", "`the`"),
        ("at 12 kill 0", "`12s`"),
        ("sede 42", "`seed`"),
        ("Seed42", "`seed`"),
        ("tilte The leader dies", "`title`"),
        ("Editon modern", "`edition`"),
        ("edition modren", "`modern`"),
        ("mon a locaton dc1", "`location`"),
        ("ntoe 12s \"It is gone.\"", "`note`"),
        ("12s \"It is gone.\"", "`note 12s \"It is gone.\"`"),
        ("note 12s The leader is gone.", "quot"),
        ("note 12s 主节点挂了。", "quot"),
        ("note 12s \"The leader is", "quot"),
        ("after 12s kill 0", "write an action like"),
        ("leader 1", "`expect at 30s leader 1`"),
        ("by 35s leader 1", "`expect at 35s leader 1`"),
        ("mon_lease 2s", "`option mon_lease 2s`"),
        ("at12s", "`at 12s`"),
        ("第12秒 kill 0", "`at 12秒 kill 0`"),
        ("kill(0)", "`at 10s kill"),
        ("two_leaders", "`expect at 30s two_leaders`"),
        ("stop 0", "`at 10s kill 0`"),
        ("3 4", "is not a keyword"),
    ] {
        assert_refused(line, suggestion);
    }
}

/// The manual's table has a row for every action.
#[test]
fn every_action_without_its_time_is_refused() {
    let manual = include_str!("../../../../docs/scenarios.md");
    let rows = manual.lines().filter(|row| row.starts_with("| `") && row.contains("` | `\"do\""));
    let actions: Vec<String> = rows.filter_map(|row| Some(row.split('`').nth(1)?.replace("\\|", "|"))).collect();
    assert!(actions.len() > 30);
    for action in actions {
        assert_refused(&format!("12s {action}"), &format!("`at 12s {action}`"));
        // These two are also statements.
        if !["latency 200ms", "loss 0.5"].contains(&action.as_str()) {
            assert_refused(&action, "");
            assert_refused(&action.to_uppercase(), "");
        }
    }
}

#[test]
fn a_statement_is_read_wherever_it_is() {
    let expected = read(&format!("{BODY}\nat 12s kill 0"));
    let lines = "at 12s kill 0|AT 12 S KILL 0|At 12s, kill 0.|at 12s: kill 0|at 12s kill 0 # is it the leader?";
    for (text, _) in lines.split('|').flat_map(placements) {
        assert_eq!(open(&text), Ok((expected.clone(), Vec::new())), "{text}");
    }
}

#[test]
fn any_words_can_be_the_names_of_monitors() {
    let expected = read("monitors alpha beta gamma");
    for line in ["monitors alpha beta gamma", "Monitors alpha beta gamma", "Monitors: alpha, beta, gamma."] {
        assert_eq!(open(&format!("```\n{line}\n```")), Ok((expected.clone(), Vec::new())), "{line}");
        assert!(open(&format!("{line}\nKill beta.")).is_err_and(|it| it.contains("`at 10s kill beta`")), "{line}");
    }
}

#[test]
fn prose_is_refused_with_advice_unless_it_is_outside_the_fences() {
    let lines = "Thanks a lot.|Thanks|Hi all,|Best regards,|Bob|cheers, bob|Sent from my iPhone|What do you think?|\
        Note that the leader is slow.|Note: this is from production|At first it works.|In my test, it hangs.|\
        On 12 Dec 2026, at 10:00, Bob <bob@example.com> wrote:|Every time I run this, it fails.|Expect a delay.|\
        Seed 42 shows it best.|Kill the leader and see what happens.|Subject: kill 0 hangs forever|it is not over|\
        $ cat scenario.txt|> at 10s kill a|- at 10s kill a|1. at 10s kill a|你好，|请看下面的场景：";
    let warning = "Lines 1, 6 were skipped because they are outside the scenario's code fence or JSON object.";
    for line in lines.split('|') {
        assert_refused(line, if line.starts_with('1') { "" } else { ADVICE });
        let fenced = format!("{line}\n```\n{BODY}\n```\n{line}\n");
        assert_eq!(open(&fenced), Ok((read(BODY), vec![warning.to_owned()])), "{fenced}");
    }
}

#[test]
fn a_sentence_that_begins_with_hide_is_not_a_statement() {
    let fenced = |line| format!("{line}\n```\n{BODY}\n```\n");
    assert!(open(&fenced("hide the noise first and run this")).is_ok());
    assert!(open(&fenced("hide epochs until 5s")).is_err());
}

#[test]
fn a_statement_outside_the_fences_is_refused() {
    let lines = "expect at 40s leader c|expect at 40s leadr c|  at 30s kill a|AT 30S KILL a|seed 4|monitors 3";
    for line in lines.split('|') {
        for (text, number) in [(format!("{line}\n```\n{BODY}\n```"), 1), (format!("```\n{BODY}\n```\n{line}"), 5)] {
            let error = open(&text).expect_err(&text);
            assert!(error.starts_with(&format!("line {number},")) && error.contains("into a fence"), "{error}");
        }
    }
    for line in [
        "monitors are down",
        "disallowed leaders are ignored",
        "title of the book",
        "at 12s the leader dies",
        "expect a delay",
        "# at 30s kill a",
    ] {
        assert!(open(&format!("```\n{BODY}\n```\n{line}")).is_ok(), "{line}");
    }
}

#[test]
fn no_line_of_a_scenario_is_skipped() {
    let lines = "release squid|majority off|packet loss 10%|weather rain|kill the leader|expect b to win|\
        Expect recovery|at 12s the leader dies|at 12s 杀死 a|never two_leaders|mon election timeout = 10|\
        \u{1b}[1mseed 4\u{1b}[0m|<p>seed 4</p>";
    lines.split('|').for_each(|line| assert_refused(line, ""));
}

#[test]
fn a_request_for_help_is_not_a_scenario() {
    let log = "2026-12-01T10:00:00.000+0000 7f00 1 mon.a@0(probing) e3 get_health_metrics reporting 1 slow ops\n";
    for sentence in ["Monitors are stuck in probing.", "Hi,\nmonitors are down, here is the log"] {
        for text in [sentence.to_owned(), format!("{sentence}\n{log}")] {
            assert!(!diagnose(&text).cluster.is_ok_and(|opened| !opened.is_status()), "{text}");
        }
    }
    let config = "[global]\nfsid = 3f1c\nmon initial members = a, b, c\nmon host = 10.0.0.1";
    assert!(open(config).is_err_and(|error| error.contains("configuration file")));
}

#[test]
fn a_disabled_line_does_not_run() {
    for line in ["-- at 10s kill a", "; at 10s kill a", "-at 10s kill a"] {
        assert_refused(line, "");
    }
    assert_refused("-- ", "did you mean `#`? (if this line");
    assert!(open("  monitors 3\n- at 10s kill a\n+ at 12s kill a").is_err_and(|error| error.starts_with("line 2,")));
}

#[test]
fn a_note_is_neither_repaired_nor_read_as_output() {
    let log_line = "2026-12-01T10:00:00.000+0000 7f00 1 mon.a@0(probing) e3 mon.b at 0(leader)";
    for note in [
        "rate(x[5m])",
        "Wrap it in <pre>, &quot;.",
        "A “lease”, or «lease».",
        "5\u{a0}s, 5\u{202f}s, node\u{2011}1, 👩\u{200d}💻",
        "key = AQBvaBFZAAAAABAA9VHgwCg3rWn8fMaX8KL01A==",
        "\u{1b}[1mbold\u{1b}[0m",
        r"last\_changed =20 ```",
        STATUS,
        MON_STAT,
        log_line,
    ] {
        let expected = read(&format!("monitors 3\nnote 3s \"{}\"", note.replace('\\', r"\\")));
        assert_eq!(expected.notes[0].text, note);
        let json = expected.to_json();
        let mut documents = vec![format!("$ cat scenario.json\n{json}\nuser@host:~$ ")];
        for text in [expected.to_text(), json] {
            documents.extend([format!("Hi,\n```\n{text}\n```\nBob"), format!("```{text}```"), text]);
        }
        for text in documents {
            assert_eq!(open(&text).map(|(scenario, _)| scenario), Ok(expected.clone()), "{text}");
        }
    }
}

#[test]
fn quoted_output_never_replaces_an_invalid_scenario() {
    let question = "ask 1s \"Who?\" a* b";
    for status in [STATUS, MON_STAT] {
        for quotation in [
            format!("title {status}"),
            format!("Title: {status}"),
            format!("Note 3s \"{status}\""),
            format!("ntoe 3s \"{status}\""),
            format!("seed 4 # {status}"),
            format!("sede 4 # {status}"),
            format!("{question}\nbecause b \"{status}\""),
            format!("{question}\nIn zh \"{status}\""),
        ] {
            let text = format!("monitors 3\nat 5s kil a\n{quotation}");
            for text in [format!("```\n{text}\n```"), text] {
                assert!(open(&text).is_err_and(|error| error.contains("`kil`")), "{text}");
            }
        }

        let notes = format!(r#""notes": [{{"at_ms": 3000, "text": "{status}"}}]"#);
        for (json, expected) in [
            (format!(r#"{{"monitors": 3, {notes}}}"#), "`monscope` is missing"),
            (format!(r#"{{"monitor": 3, {notes}}}"#), "`monscope` is missing"),
            (format!(r#"{{"monitors": 3, "titel": "{status}"}}"#), "`monscope` is missing"),
            (format!(r#"Try this: {{"monitors": 3, {notes}}}"#), ADVICE),
            (format!(r#"[{{"monscope": 1, "monitors": 3, {notes}}}]"#), "line 1,"),
            (format!(r#"{{"monscope": 1, "monitors": 3, {notes},}}"#), "line 1,"),
            (format!(r#"{{"monscope": 1, "monitors": 3, {notes}"#) + "\n", "line 2,"),
        ] {
            assert!(open(&json).is_err_and(|error| error.contains(expected)), "{json}");
        }
    }
}

#[test]
fn a_statement_beside_status_output_is_refused_but_the_status_is_diagnosed() {
    let lines = "at 10s kill x|At 10 s, kill x.|at 10s kil x|at 10 kill x|10s kill x|> at 10s kill x|- seed 4|\
        expect at 40s leader z|expect leader z|note 3s \"Hi\"|every 5s from 10s to 20s restart x|monitors 5|\
        Monitors: 5|monitors x y z|title Mine|Seed: 42|strategy connectivity|cluster new|min_mon_release reef|\
        expect x leads|latency 20|Tiebreaker z|mon x strats down|\
        option mon_lease 2s|mon x starts down|rule majority off|<p>at 10s kill x</p>|{\"monscope\": 1}|\
        kill x at 0.5s|heal at 3s|kill x|cut x -> y # why?|monitrs 5|sede 42|fsid 3f1c|min_mon_release 19";
    for line in lines.split('|') {
        for (text, number, output_line) in [
            (format!("{MON_STAT}\n{line}\n"), 2, 1),
            (format!("{line}\n{STATUS}\n"), 1, 2),
            (format!("```\n{STATUS}\n{line}\n```\n"), 3, 2),
            (format!("```\n{STATUS}\n```\n{line}\n"), 4, 2),
        ] {
            let error = super::text::open(&text).expect_err(&text);
            assert_eq!(input::read(&text), Err(error.clone()), "{text}");
            let expected = format!(
                "line {number}, column 1: a statement cannot be added to Ceph's output (line {output_line}); delete \
                 either this line or the output"
            );
            assert!(error.to_string().starts_with(&expected), "{error}\n{text}");

            let draft = Draft::new(&text, &read(BODY));
            assert_eq!(draft.analysis().problems[0].message, error.message, "{text}");
            assert!(diagnose(&text).cluster.is_ok_and(|document| document.is_status()), "{text}");
        }
    }
}

#[test]
fn output_commands_and_sentences_are_not_statements() {
    let lines = "epoch 3|fsid 3f1c6f0e-0b5d-4e0a-9c1b-2f6d1a7e8b90|fsid = 3f1c|election_strategy: 1|created 0.000000|\
        cluster 3f1c6f0e-0b5d-4e0a-9c1b-2f6d1a7e8b90|cluster: rook-ceph|health HEALTH_OK|monitors|\
        Monitors|In Quorum|min_mon_release 17 (quincy)|min_mon_release: 17|strategy: Recreate|engine: docker|\
        mon a is low on available space|option sanitization failed!|Every 2.0s: ceph -s|kill 1234|restart|\
        monscope status.txt|Monitors are down.|Note: this is production|at least it is up|in thread 7f00|\
        # at 10s kill x|{\"clusterID\": \"x\", \"monitors\": [\"10.0.0.1:6789\"]}";
    for line in lines.split('|') {
        for text in [format!("{line}\n{STATUS}\n"), format!("{STATUS}\n```\n{line}\n```\n")] {
            let (scenario, _) = open(&text).expect(&text);
            assert_eq!(scenario.monitors[0].name, "x", "{text}");
        }
    }
}

#[test]
fn the_start_of_a_later_status_is_not_a_statement() {
    let document = open_document(format!("{STATUS}\ncluster:\n").as_bytes()).expect("a status");
    assert!(document.is_status());
    assert!(document.scenario.import_remarks.iter().any(|remark| remark.text(Lang::En).contains("line 2")));
}

#[test]
fn a_statement_on_the_line_of_the_output_is_refused() {
    let json = include_str!("../../../../tests/pasted/mon_status.a.json").trim_end();
    for text in [format!("{MON_STAT} at 1s kill x"), format!("{json}at 1s kill b"), format!("{json} seed 4")] {
        let error = super::text::open(&text).expect_err(&text);
        assert_eq!(error.line as usize, text.lines().count());
        assert!(error.to_string().contains("delete it from the end of this line"), "{error}");
    }
    assert!(open(&format!("{MON_STAT} # at 1s kill x")).is_ok());
}

#[test]
fn a_possible_statement_beside_status_output_gets_a_warning() {
    let warning = |text: &str| {
        let document = open_document(text.as_bytes()).expect(text);
        let warnings = status_warnings(&document_text(text.as_bytes()), &document);
        warnings.iter().map(|it| it.text(Lang::En)).find(|it| it.starts_with("Only Ceph's output"))
    };
    for line in "packet loss 10%|majority off|release squid|Monitors x1 y1 zed|monitor 5|kill 1234|heal".split('|') {
        let text = format!("{line}\n{MON_STAT}\n{line}\n");
        assert!(warning(&text).is_some_and(|it| it.ends_with("skipped: 1, 3.")), "{text}");
    }
    for output in
        [include_str!("../../../../tests/pasted/status.txt"), include_str!("../../../../tests/pasted/mon_dump.txt")]
    {
        assert_eq!(warning(&format!("Hi all,\n$ cat x\nceph -s\n{output}\n# remark\n")), None, "{output}");
    }
}

#[test]
fn a_fence_with_only_mistakes_is_part_of_the_scenario() {
    for line in ["kill a at 0.5s", "kill a", "release squid", "majority off", "cut 0 -> 1", "Thanks"] {
        for tag in ["", "text", "monscope"] {
            let text = format!("```\n{BODY}\n```\n```{tag}\n{line}\n```\n");
            assert!(open(&text).is_err_and(|error| error.starts_with("line 6,")), "{text}");
        }
    }
    let text = format!("```\n{BODY}\n```\n```\nSegmentation fault\n```\n");
    assert!(open(&text).is_err_and(|error| error.contains("tag it with a language")));
}

#[test]
fn a_fenced_scenario_runs_beside_other_output() {
    for other in [
        "```console\nSegmentation fault\n```",
        "```\n$ ls\ns.txt\n```",
        "```\nmonscope run s.txt\n```",
        "```\n$ monscope run s.txt\n{\"id\":1,\"at_ms\":0.0,\"kind\":\"user\"}\n```",
        "```\nUntitled\n3 monitors · Luminous · classic · seed 0\n\nAt 1 s: Map updates blocked.\n```",
        "```\n2026-12-25T00:26:27.244+0000 7f36 0 log [INF] : mon.b is new leader, mons b,c in quorum (ranks 1,2)\n```",
        &format!("```\n{STATUS}\n```"),
        &format!("My cluster says {STATUS}"),
    ] {
        let text = format!("```\n{BODY}\n```\n{other}\n");
        let mut scenario = super::text::open(&text).expect(&text);
        assert!(std::mem::take(&mut scenario.import_remarks)[0].text(Lang::En).contains("skipped"), "{text}");
        assert_eq!(scenario, read(BODY), "{text}");
    }

    let addition = format!("```\n{STATUS}\n```\n```\nat 1s kill x\n```\n");
    assert!(super::text::open(&addition).is_err_and(|error| error.to_string().contains("Ceph's output (line 2)")));
}

#[test]
fn missing_monitors_are_explained_by_the_first_skipped_statement() {
    for (text, line) in [("monitors 4\n```\nseed 3\n```", 1), ("Run this: ```\nmonitors 4\n```\nseed 7", 2)] {
        let errors = source_errors(&document_text(text.as_bytes()), super::text::open(text).expect_err(text));
        assert_eq!((errors.len(), errors[0].error.line), (1, line), "{text}");
        assert!(errors[0].error.to_string().contains("move it into a fence"), "{text}");
    }
}

#[test]
fn only_code_blocks_with_statements_are_joined() {
    let mail = "Hi,\nplease try:\n\n```\nmonitors 5\n# a comment\n```\nAt 12s the leader dies.\n\n  ````text\n\
        at 20s restart 1\n  ````\n```sh\nmonscope scenario.txt\n```\n";
    let (scenario, warnings) = open(mail).expect(mail);
    assert_eq!(scenario, read(BODY));
    assert!(warnings[0].starts_with("Lines 1-2, 8, 14 were skipped"), "{warnings:?}");
}

#[test]
fn prose_alone_is_not_a_scenario() {
    for text in ["Dear all,\nat last it works.\nRegards,\nme", "Hi,\nMonitors are down\nBob"] {
        let error = super::text::open(text).expect_err(text);
        assert!(error.to_string().contains("did not recognize the input"), "{text}");
    }
}

#[test]
fn only_shell_prompts_can_surround_unfenced_json() {
    let json = "{\n\"monscope\": 1,\n\"monitors\": 5\n}";
    for prompt in ["$", "[root@a ~]# cat s.json", "me@a ~ % cat s.json", r"PS C:\> type s.json", "# a comment"] {
        let text = format!("{prompt}\n{json}\n{prompt}");
        assert_eq!(open(&text).map(|(scenario, _)| scenario), Ok(read(json)), "{text}");
    }
    for line in ["kill 0", "cut 0 -> 1", "at 12s kill 0", "> at 12s kill 0", "Thanks a lot.", json] {
        assert!(open(&format!("{json}\n{line}")).is_err_and(|error| error.starts_with("line 5,")), "{line}");
    }
}

/// Each line gets its own code block, so that it is recognized without the help of a later statement.
#[test]
fn no_line_of_a_built_in_scenario_or_lesson_is_skipped() {
    let course = concat!(env!("CARGO_MANIFEST_DIR"), "/../../www/course");
    let lesson = |name| std::fs::read_to_string(format!("{course}/{name}/lesson.txt")).expect("a lesson");
    let lessons = include_str!("../../../../www/course/lessons.txt").lines().map(lesson);
    for text in GALLERY.iter().map(|entry| entry.text.to_owned()).chain(lessons) {
        let fenced: String = text.lines().map(|line| format!("```\n{line}\n```\n")).collect();
        assert_eq!(open(&fenced).map(|(_, warnings)| warnings), Ok(Vec::new()), "{text}");
    }
}

#[test]
fn front_matter_and_other_languages_are_skipped_beside_a_plain_fence() {
    let expected = read(BODY);
    let json = format!("```json\n{}\n```", expected.to_json());
    let fences = ["", "text", "monscope"].map(|tag| format!("```{tag}\n{BODY}\n```"));
    for fence in fences.iter().chain([&json]) {
        for text in [
            format!("{fence}\n```python\nseed = 42\n```"),
            format!("```mermaid\nsequenceDiagram\ntitle Failover\n```\n{fence}"),
            format!("{fence}\n```console\n$ cat old.txt\nmonitors 3\n```"),
            format!("```yaml\nmonitors: 3\n```\n{fence}"),
            format!("---\ntitle: \"Failover\"\nseed: 4\n---\n{fence}"),
            format!("+++\ntitle = \"Failover\"\n+++\n\n{fence}"),
        ] {
            let (scenario, warnings) = open(&text).expect(&text);
            assert_eq!((&scenario, warnings.len()), (&expected, 1), "{text}");
        }
    }

    // Without such a fence, the tag is only a guess by the person who pasted the scenario.
    assert_eq!(open(&format!("```yaml\n{BODY}\n```")).map(|(scenario, _)| scenario), Ok(expected));
    assert!(open(&format!("---\ntitle: x\n---\n{}\nat 30s kill a", fences[0])).is_err());
}
