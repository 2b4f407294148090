//! The diagnosis and the imported scenario describe the same cluster, however the status output was pasted.

use monscope_core::input;
use monscope_core::mon::Strategy;
use monscope_core::scenario::Scenario;
use monscope_core::sim::Starts;
use monscope_diagnosis::findings::QuorumState;

use super::{diagnose_files, load_text, pasted};

const MON_DUMP: &str = "epoch 3\nfsid f\nelection_strategy: 3\n\
    0: 10.1.0.1:6789/0 mon.a\n1: 10.1.0.2:6789/0 mon.b\n2: 10.1.0.3:6789/0 mon.c\n";
const MONMAP_LINE: &str = "e3: 3 mons at {a=10.1.0.1:6789/0,b=10.1.0.2:6789/0,c=10.1.0.3:6789/0}";

fn import(text: &str) -> Scenario {
    input::read(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

pub(super) fn wrap_anywhere(line: &str, width: usize) -> String {
    line.as_bytes().chunks(width).map(|it| String::from_utf8_lossy(it).trim_end().to_owned() + "\n").collect()
}

pub(super) fn wrap_at_spaces(line: &str, width: usize) -> String {
    let mut lines: Vec<String> = Vec::new();
    for word in line.split(' ') {
        match lines.last_mut().filter(|last| last.len() + word.len() < width) {
            Some(last) => last.extend([" ", word]),
            None => lines.push(word.to_owned()),
        }
    }
    lines.join("\n") + "\n"
}

#[test]
fn mon_stat_gives_the_same_answer_at_every_width() {
    let analyze = |text: &str| {
        let text = format!("$ ceph mon stat\n{text}admin@host:~$ ");
        let quorum = diagnose_files(&pasted(&text)).quorum;
        (quorum.state, quorum.text, input::read(&text).map_err(|error| error.message.clone()))
    };
    for line in [
        load_text("../pasted/mon_stat.leader_down.txt").trim(),
        &format!(
            "{MONMAP_LINE} removed_ranks: {{}} disallowed_leaders: {{a}}, election epoch 8, leader 1 b, quorum 0,1 a,b"
        ),
        "monmap e12: 3 mons at {m=203.0.113.1:6789/0,m1=203.0.113.2:6789/0,m10=203.0.113.3:6789/0}, election epoch 52, \
         quorum 0,2 m,m10",
        "e2: 3 mons at {0=[fd00::1]:6789/0,1=[fd00::2]:6789/0,11=[fd00::3]:6789/0}, election epoch 10, leader 1 1, \
         quorum 1,2 1,11",
    ] {
        let expected = analyze(&format!("{line}\n"));
        assert_eq!(expected.0, QuorumState::Shown, "{line}");
        for wrap in [wrap_anywhere, wrap_at_spaces] {
            let mut texts: Vec<String> = (1..line.len()).map(|width| wrap(line, width)).collect();
            texts.dedup();
            texts.iter().for_each(|text| assert_eq!(analyze(text), expected, "{text}"));
        }
    }
}

#[test]
fn truncated_mon_stat_shows_no_quorum() {
    let line = format!("{MONMAP_LINE}, election epoch 8, leader 0 a, quorum 0,1,2 a,b,c");
    for end in 0..line.len() {
        let text = format!("{}\nceph@host:~$ ", &line[..end]);
        assert_eq!(diagnose_files(&pasted(&text)).quorum.state, QuorumState::Unknown, "{text}");
    }
}

#[test]
fn a_summary_gives_the_quorum_and_a_dump_gives_the_settings() {
    for summary in [
        &format!("{MONMAP_LINE}, election epoch 8, leader 0 a, quorum 0,2 a,c"),
        &format!("{MONMAP_LINE}, election epoch 8, leader 2 c, quorum 0,2 a,c"),
        r#"{"health":{},"quorum":[0,2],"quorum_names":["a","c"],"monmap":{"epoch":3,"num_mons":3}}"#,
        "mon: 3 daemons, quorum a,c (age 5m), out of quorum: b",
    ] {
        for text in [format!("{summary}\n{MON_DUMP}"), format!("{MON_DUMP}{summary}")] {
            let scenario = import(&text);
            let running = scenario.monitors.iter().filter(|mon| mon.starts == Starts::Up).map(|mon| &mon.name);
            assert_eq!(running.collect::<Vec<_>>(), ["a", "c"], "{text}");
            assert_eq!(diagnose_files(&pasted(&text)).quorum.members, ["a", "c"], "{text}");
            assert_eq!(scenario.strategy, Strategy::Connectivity, "{text}");
        }
    }
}

#[test]
fn monitors_of_another_cluster_are_not_imported() {
    let ours = load_text("../pasted/mon_status.a.json");
    let other = r#"{"name":"x","rank":0,"state":"probing","quorum":[],"monmap":{"epoch":9,"fsid":"g",
        "mons":[{"name":"x","addr":"10.2.0.1:6789/0"},{"name":"y","addr":"10.2.0.2:6789/0"}]}}"#;
    for text in [format!("{ours}\n{other}"), format!("{other}\n{ours}")] {
        let scenario = import(&text);
        assert_eq!((scenario.to_text(), scenario.import_remarks.len()), (import(&ours).to_text(), 1));
    }
}

#[test]
fn stretch_mode_is_not_simulated_with_the_classic_strategy() {
    assert_eq!(import(&load_text("cases/stretch-site-down.txt")).strategy, Strategy::Connectivity);
}

#[test]
fn a_refusal_points_to_the_error_and_not_to_the_output_around_it() {
    for (text, line) in [
        (&*load_text("cases/container-cannot-set-permissions.txt"), 5),
        ("[global]\n# failed before\nmon_host = 10.1.0.1\nmkdir: cannot create directory", 4),
        ("ceph version 18.2.7 (abc) reef (stable)\nError: no such container", 2),
    ] {
        let error = input::read(text).expect_err("the text should be rejected");
        assert!(error.line == line && error.to_string().contains("report an error"), "{error}");
    }
}
