//! A line that was wrapped or cut off yields a monitor's whole name, or none.

use std::collections::BTreeSet;

use monscope_core::input;
use monscope_test_support::cases::sample;

use super::model::{wrap_anywhere, wrap_at_spaces};
use super::{diagnose_files, faults_in, pasted};

const ALIKE: [&str; 3] = ["moor-store-01", "moor-store-02", "moor-store-03"];
const UNLIKE: [&str; 3] = ["willow-tree", "alder.lab", "hornbeam"];
const SHORT: [&str; 3] = ["a", "b", "c"];
const OTHER_SERVICES: &str = "    mgr: x(active, since 9d)\n    osd: 6 osds: 6 up (since 9d), 6 in (since 7w)\n";
/// Text that can follow a paste.
const ENDINGS: [&str; 7] =
    ["", "root@moor1:~# ", "thanks\n", "Thanks\n", "\nany ideas\n", "please help, it is urgent\n", "-- \nAnn\n"];

/// Returns statuses of several releases, each up to the end of its `mon:` line.
fn statuses([a, b, c]: [&str; 3]) -> Vec<String> {
    let down = format!("1/3 mons down, quorum {a},{b}");
    let skew = format!("clock skew detected on mon.{b}");
    let status = |check: &str, line: String| {
        format!("  cluster:\n    health: HEALTH_WARN\n            {check}\n\n  services:\n    mon: {line}")
    };
    vec![
        status(&down, format!("3 daemons, quorum {a},{b}, out of quorum: {c}")),
        status(&down, format!("3 daemons, quorum {a},{b} (age 6m), out of quorum: {c}")),
        status(&down, format!("       3 daemons, quorum {a},{b} (age 6m) [leader: {a}], out of quorum: {c}")),
        status(&skew, format!("3 daemons, quorum {a},{b},{c}")),
        status(&skew, format!("3 daemons, quorum {a},{b},{c} (age 6m) [leader: {b}]")),
    ]
}

fn other_outputs([a, b, c]: [&str; 3]) -> Vec<String> {
    let monmap = format!("e1: 3 mons at {{{a}=10.1.0.1:6789/0,{b}=10.1.0.2:6789/0,{c}=10.1.0.3:6789/0}}");
    let down = format!("1/3 mons down, quorum {a},{b}");
    vec![
        format!("HEALTH_WARN {down}"),
        format!("[WRN] MON_DOWN: {down}\nmon.{c} (rank 2) addr 10.1.0.3:6789/0 is down (out of quorum)"),
        format!("{monmap}, election epoch 8, leader 0 {a}, quorum 0,1 {a},{b}"),
        format!(
            " health HEALTH_WARN 1 mons down, quorum 0,1 {a},{b}\n \
             monmap {monmap}, election epoch 8, quorum 0,1 {a},{b}"
        ),
    ]
}

/// Returns `text` as a terminal and an email client wrap it, both plain and quoted.
fn wrap(text: &str, width: usize) -> Vec<String> {
    let mut texts = Vec::new();
    for wrap_line in [wrap_anywhere, wrap_at_spaces] {
        let wrapped: String =
            text.lines().map(|line| wrap_line(if line.is_empty() { " " } else { line }, width)).collect();
        texts.push(wrapped.lines().map(|line| format!("> {line}\n")).collect());
        texts.push(wrapped);
    }
    texts
}

fn assert_no_other_names(text: &str, names: [&str; 3]) {
    let report = diagnose_files(&pasted(text));
    let mut found = BTreeSet::from_iter(report.quorum.members);
    found.extend(report.quorum.leader);
    found.extend(report.monitors.into_iter().map(|monitor| monitor.name));
    found.extend(report.findings.into_iter().flat_map(|finding| finding.monitors));
    found.extend(input::read(text).into_iter().flat_map(|scenario| scenario.monitors).map(|mon| mon.name));
    assert!(found.iter().all(|name| names.contains(&name.as_str())), "{found:?} in\n{text}");
}

#[test]
fn a_wrapped_status_gives_the_same_cluster_at_every_width() {
    // In a narrower window, even `mon: 3 daemons` is wrapped.
    const MIN_WIDTH: usize = 26;
    let analyze = |text: &str| {
        let quorum = diagnose_files(&pasted(text)).quorum;
        (quorum.members, quorum.leader, input::read(text).map_err(|error| error.to_string()))
    };
    for status in [ALIKE, UNLIKE, SHORT].into_iter().flat_map(statuses) {
        let text = format!("{status}\n{OTHER_SERVICES}");
        let expected = analyze(&text);
        assert!(expected.2.is_ok(), "{text}");

        let texts: BTreeSet<String> = (MIN_WIDTH..130).flat_map(|width| wrap(&text, width)).collect();
        for text in sample(texts) {
            assert_eq!(analyze(&text), expected, "{text}");
        }
    }
}

#[test]
fn no_width_cuts_a_name_or_joins_it_to_the_next_line() {
    for names in [ALIKE, UNLIKE, SHORT] {
        for output in statuses(names).into_iter().chain(other_outputs(names)) {
            let texts: BTreeSet<String> = (10..output.len()).flat_map(|width| wrap(&output, width)).collect();
            for (text, ending) in sample(texts.iter().zip(ENDINGS.iter().cycle())) {
                assert_no_other_names(&format!("{text}{ending}"), names);
            }
        }
    }
}

#[test]
fn a_paste_that_ends_inside_a_name_does_not_give_that_name() {
    for output in statuses(ALIKE).into_iter().chain(other_outputs(ALIKE)) {
        // Start after the first check, because only another name can show that one is cut.
        let start = output.find(ALIKE[1]).expect("a second name") + ALIKE[1].len();
        let start = if output.contains("skew") { start } else { 0 };
        for end in sample(start..output.len()) {
            for ending in ENDINGS {
                assert_no_other_names(&format!("{}\n{ending}", &output[..end]), ALIKE);
            }
        }
    }
    for status in statuses(UNLIKE) {
        for end in sample(status.find("services").expect("a heading")..status.len()) {
            assert_no_other_names(&status[..end], UNLIKE);
        }
    }
}

#[test]
fn only_a_line_that_looks_complete_names_the_absent_monitor() {
    let moor = "mon: 3 daemons, quorum moor-store-01,moor-store-02 (age 6m), out of quorum: ";
    for (text, expected) in [
        (format!("{moor}moor-sto\nre-03\n{OTHER_SERVICES}"), "absent moor-store-03"),
        (format!("{moor}moor-sto\nre-03\n$ "), "absent moor-store-03"),
        (format!("{moor}moor-store-03\nThanks"), "absent moor-store-03"),
        (format!("{moor}moor-store-03\n...\n{OTHER_SERVICES}"), "absent moor-store-03"),
        (format!("{moor}moor-sto\n{OTHER_SERVICES}"), "absent_unnamed"),
        (format!("{moor}moor-sto"), "absent_unnamed"),
        ("mon: 3 daemons, quorum alpha,bravo (age 6m), out of quorum: charlie\nthanks".to_owned(), "absent_unnamed"),
        ("mon: 3 daemons, quorum ceph2,ceph10 (age 6m), out of quorum: ceph1".to_owned(), "absent ceph1"),
        (format!("mon: 3 daemons, quorum pve2,pve3 (age 6m), out of quorum: pve\n{OTHER_SERVICES}"), "absent pve"),
        (format!("mon: 3 daemons, quorum aa,ab (age 6m), out of quorum: a\n{OTHER_SERVICES}"), "absent a"),
    ] {
        assert_eq!(faults_in(&diagnose_files(&pasted(&text))).concat(), expected, "{text}");
    }
}
