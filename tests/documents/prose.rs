//! A scenario inside an email or a ticket: statements are read or refused, and prose is skipped with a warning.

use monscope_core::input::Reader;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::text::Lang;

use super::text::read;

const BODY: &str = "monitors 5\nat 20s restart 1";

/// The scenario and its warnings, or the error. The CLI's reader and the page's must agree.
fn open(text: &str) -> Result<(Scenario, Vec<String>), String> {
    let opened = super::text::open(text);
    let mut reader = Reader::default();
    reader.feed(text.as_bytes());
    assert_eq!(reader.into_reading().cluster.map(|opened| opened.scenario), opened, "{text}");
    let mut scenario = opened.map_err(|error| error.to_string())?;
    let warnings = std::mem::take(&mut scenario.import_remarks).iter().map(|it| it.text(Lang::En)).collect();
    Ok((scenario, warnings))
}

/// The line at each position around and in a scenario, with its line number.
fn placements(line: &str) -> Vec<(String, usize)> {
    let plain = [
        (format!("{line}\n{BODY}\n"), 1),
        (format!("{BODY}\n{line}"), 3),
        (format!("monitors 5\n{line}\nat 20s restart 1\n"), 2),
        (format!("```\n{line}\n{BODY}\n```\n"), 2),
        (format!("```text\n{BODY}\n{line}\n```\n"), 4),
        (format!("{line}\n~~~\n{BODY}\n~~~\n"), 1),
        (format!("```monscope\n{BODY}\n```\n\n{line}\n"), 6),
        (format!("```\nmonitors 5\n```\n{line}\n```\nat 20s restart 1\n```\n"), 4),
    ];
    let variants = |(text, number): (String, usize)| {
        let quoted = text.lines().map(|line| format!("> {line}\n")).collect();
        [text.replace('\n', "\r\n"), quoted, text].map(|text| (text, number))
    };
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
        [12s] kill 0|Then at 12s kill 0|kill 0 at 12s|- 12s kill 0|3. 12s kill 0|在 12s kill 0";
    timed.split('|').for_each(|line| assert_refused(line, "did you mean `at 12s kill 0`?"));
    let untimed = "kill 0|Kill 0.|KILL 0|kil 0|Kll 0|kill0|`kill 0`|1. kill 0|12 kill 0|Step 2: kill 0|kill 0 # why?";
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
        ("**kill 0**", "`at 10s kill 0`"),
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
    let manual = include_str!("../../docs/scenarios.md");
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
    let lines = "at 12s kill 0|AT 12 S KILL 0|At 12s, kill 0.|at 12s: kill 0|`at 12s kill 0`|12. at 12s kill 0|\
        ```at 12s kill 0```|``` at 12s kill 0|at 12s kill 0 # is it the leader?";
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
    let found = open("Monitors restarted yesterday\nmonitors alpha beta gamma");
    assert_eq!(found.map(|(scenario, warnings)| (scenario, warnings.len())), Ok((expected, 1)));
}

#[test]
fn prose_is_skipped_with_its_line_number() {
    let lines = "Thanks a lot.|Thanks|Hi all,|Best regards,|Bob|Mona Lisa|cheers, bob|Sent from my iPhone|\
        What do you think?|Why does mon.b win?|Note that the leader is slow.|Note: this is from production|Note:|\
        At first it works.|At 12s the leader dies.|In my test, it hangs.|In short:|Only 3 monitors remain.|\
        On 12 Dec 2026, at 10:00, Bob <bob@example.com> wrote:|Every time I run this, it fails.|Expect a delay.|\
        Because of this, we lost quorum.|Monitors are down.|Monitors keep flapping.|Cluster is healthy now|\
        Seed 42 shows it best.|Compare this with yours.|Kill the leader and see what happens.|\
        Restart it.|Add me to the ticket|Drop me a line.|Option 2:|Subject: kill 0 hangs forever|Any ideas?|\
        After 12s, restart it.|I tried at 12s kill 0 and it hung.|monitors are down again, any ideas?|\
        At 10s the leader dies, and I wonder why.|expect a reply by Monday.|at 10:32, Bob wrote:|\
        mon.a never comes back.|3 monitors are down|\
        你好，|谢谢！|请看下面的场景：|monitors 都正常。|mon 挂了怎么办？|kill 之后没有恢复。|张三";
    for line in lines.split('|') {
        for (text, number) in placements(line) {
            let warning = format!("Line {number} was skipped because it does not look like part of the scenario.");
            assert_eq!(open(&text), Ok((read(BODY), vec![warning])), "{text}");
        }
    }
}

/// Without the surrounding prose, "Title says it all." would be a valid `title` statement.
#[test]
fn a_sentence_about_the_title_of_a_message_is_prose() {
    let found = open(&format!("Hi,\nTitle says it all.\n{BODY}"));
    assert_eq!(found.map(|(scenario, warnings)| (scenario, warnings.len())), Ok((read(BODY), 1)));
}

#[test]
fn a_line_that_could_be_meant_as_an_action_or_expectation_is_never_skipped() {
    let lines = "expect leader is b|expect b to win|Expect recovery|at 12s the leader dies|at 12s 杀死 a|at30秒kill a|\
        at the end heal|at twelve seconds kill 0|never two_leaders|mon election timeout = 10";
    lines.split('|').for_each(|line| assert_refused(line, ""));
    for sentence in ["Expect the leader to be b.", "At 12s, stop the leader.", "At 12s mon.a is gone.", "At 9s a dies."]
    {
        assert!(open(&format!("{BODY}\n{sentence}")).is_err(), "{sentence}");
        // Outside a code block, it is a remark about the scenario.
        assert!(open(&format!("```\n{BODY}\n```\n{sentence}")).is_ok(), "{sentence}");
    }
}

#[test]
fn a_request_for_help_is_not_a_scenario() {
    let log = "2026-12-01T10:00:00.000+0000 7f00 1 mon.a@0(probing) e3 get_health_metrics reporting 1 slow ops\n";
    for sentence in ["Monitors are stuck in probing.", "Hi,\nmonitors are down, here is the log"] {
        for text in [sentence.to_owned(), format!("{sentence}\n{log}")] {
            let mut reader = Reader::default();
            reader.feed(text.as_bytes());
            assert!(!reader.into_reading().cluster.is_ok_and(|opened| !opened.is_status()), "{text}");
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
    assert!(open("  monitors 3\n- at 10s kill a\n+ at 12s kill a").is_err_and(|error| error.starts_with("line 2,")));
}

#[test]
fn a_message_does_not_change_valid_lines() {
    for text in [
        "monitors us eu asia\nmon us location us",
        "monitors East West Tiebreaker",
        "monitors 1m 2m 3m",
        "monitors 3\noption mon_initial_members a,b,c",
        "monitors 3\ntitle A **bold** **title**\nnote 1s \"5\u{202f}s, 👩\u{200d}💻\"",
    ] {
        let expected = read(&format!("{text}\nat 60s kill 0"));
        assert_eq!(open(&format!("Hi,\n{text}\nat 1m kill 0")).map(|(scenario, _)| scenario), Ok(expected), "{text}");
    }
}

#[test]
fn one_warning_lists_all_skipped_lines() {
    let mail = "Hi,\nplease try:\n\n```\n$ cat scenario.txt\nmonitors 5\n# a comment\n```\nand then\n\n```\n\
        at 20s restart 1\n```\nmonscope run scenario.txt\n-- \nbob\n+1 555 0100\nhttps://example.com/\n";
    let warning = "Lines 1-2, 5, 9, 14, 16-18 were skipped because they do not look like part of the scenario.";
    assert_eq!(open(mail), Ok((read(BODY), vec![warning.to_owned()])));
}

#[test]
fn an_unclear_line_between_statements_is_refused() {
    for line in ["weather rain", "kill the leader"] {
        let error = open(&format!("Hi,\nmonitors 5\n{line}\nseed 1")).expect_err(line);
        assert!(error.starts_with("line 3,"), "{error}");
    }
}

#[test]
fn prose_alone_is_not_a_scenario() {
    for text in ["Dear all,\nat last it works.\nRegards,\nme", "Hi,\nMonitors are down\nBob"] {
        assert!(open(text).is_err_and(|error| error.contains("did not recognize the input")), "{text}");
    }
}

#[test]
fn the_text_around_json_is_checked_too() {
    let json = "{\n\"monscope\": 1,\n\"monitors\": 5\n}";
    let warning = "Lines 1, 8 were skipped because they do not look like part of the scenario.";
    let mail = format!("Try this:\n```json\n{json}\n```\nThanks a lot.");
    assert_eq!(open(&mail), Ok((read(json), vec![warning.to_owned()])));
    for line in ["kill 0", "at 12s kill 0"] {
        assert!(open(&format!("{json}\n{line}")).is_err_and(|error| error.starts_with("line 5,")), "{line}");
    }
}

/// Each line gets its own code block, so that it is recognized without the help of a later statement.
#[test]
fn no_line_of_a_built_in_scenario_or_lesson_is_taken_for_prose() {
    let course = concat!(env!("CARGO_MANIFEST_DIR"), "/www/course");
    let lesson = |name| std::fs::read_to_string(format!("{course}/{name}/lesson.txt")).expect("a lesson");
    let lessons = include_str!("../../www/course/lessons.txt").lines().map(lesson);
    for text in GALLERY.iter().map(|entry| entry.text.to_owned()).chain(lessons) {
        let fenced: String = text.lines().map(|line| format!("```\n{line}\n```\n")).collect();
        assert_eq!(open(&fenced).map(|(_, warnings)| warnings), Ok(Vec::new()), "{text}");
    }
}
