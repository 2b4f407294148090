//! Tests that a report claims neither health nor a specific fault without evidence.

use monscope_core::text::Lang;
use monscope_diagnosis::findings::QuorumState;
use monscope_diagnosis::report::Report;
use monscope_diagnosis::shell::Method;
use monscope_diagnosis::troubleshoot::Outcome;

use super::page::{build_case, run_session};
use super::{File, commands, diagnose_files, faults_in, load, load_text, pasted};

const LOG_PREFIX: &str = "2024-03-06T11:42:10.104+0000 7f3b52a1c640";
const CLUSTER_LOG_PREFIX: &str = "2024-03-06T11:42:10.104123+0000 mon.dock1 (mon.0) 12 : cluster";

/// The `quorum_status` of three healthy monitors.
fn healthy_status(epoch: u64) -> String {
    let paste = load_text("cases/epoch-rises-between-two-commands.txt");
    paste.lines().last().expect("a line").replace("40230", &epoch.to_string()) + "\n"
}

fn render_markdown(files: &[File]) -> String {
    build_case(files).named.report(Method::Packages).markdown.clone()
}

fn shows_no_fault(text: &str) -> bool {
    diagnose_files(&pasted(text)).shows_no_fault
}

fn is_read_only(report: &Report) -> bool {
    report.findings.iter().flat_map(|finding| &finding.next).all(|step| !step.changes_cluster)
}

#[test]
fn a_rapidly_rising_epoch_is_reported_as_repeated_elections() {
    let storm = diagnose_files(&pasted(&load_text("cases/epoch-rises-between-two-commands.txt")));
    assert_eq!(faults_in(&storm), ["repeated_elections", "client_timeout"]);
    assert!(storm.findings[0].title.contains("rose from 40217 to 40230"));
    assert!(storm.quorum.state == QuorumState::Unstable && is_read_only(&storm));

    let rise = diagnose_files(&pasted(&(healthy_status(10) + &healthy_status(16))));
    assert_eq!((rise.quorum.state, faults_in(&rise)), (QuorumState::Shown, vec!["repeated_elections".to_owned()]));
    assert!(shows_no_fault(&(healthy_status(10) + &healthy_status(14))));
    let electing =
        load_text("cases/epoch-rises-between-two-commands.txt").lines().nth(3).expect("mon_status").to_owned();
    let rising = [electing.clone(), electing.replace("40217", "40231")].join("\n");
    let is_settled_at_age =
        |age| shows_no_fault(&format!("{rising}\nmon: 3 daemons, quorum dock1,dock2,dock3 (age {age})"));
    assert!(!is_settled_at_age("1s") && is_settled_at_age("2h"));
    assert!(shows_no_fault(&(healthy_status(10) + &healthy_status(90).replacen('{', r#"{"quorum_age": 9000, "#, 1))));
}

#[test]
fn only_a_successful_client_command_clears_a_client_timeout() {
    let is_cleared_by =
        |command: &str| shows_no_fault(&format!("# ceph -s\ntimed out\n# {command}\n{}", healthy_status(10)));
    assert!(is_cleared_by("ceph quorum_status"));
    assert!(!is_cleared_by("ceph daemon mon.dock3 quorum_status"));
    assert!(!is_cleared_by("ceph --admin-daemon /run/ceph/ceph-mon.dock3.asok quorum_status"));
}

#[test]
fn an_unrecognized_problem_is_a_finding() {
    let victory = "[INF] mon.dock1 is new leader, mons dock1,dock2,dock3 in quorum (ranks 0,1,2)";
    let election = |minute| format!("{} {victory}\n", CLUSTER_LOG_PREFIX.replace(":42:", &format!(":{minute}:")));
    for trouble in [
        "HEALTH_WARN",
        "HEALTH_WARN mon dock2 has a new problem",
        "  health: HEALTH_WARN\n          mon dock2 is low\non available space",
        "  health: HEALTH_OK\n          (muted: MON_DISK_LOW)",
        "[WRN] CEPHADM_FAILED_DAEMON: 1 failed cephadm daemon(s)\n    daemon mon.dock2 on dock2 is in unknown state",
        &format!("{CLUSTER_LOG_PREFIX} [WRN] mon.dock2 has a new problem"),
        &format!("{CLUSTER_LOG_PREFIX} [WRN] Health check failed: mon dock2 has a new problem (NEW_CHECK)"),
        &load_text("cases/operator-waits-for-two-monitors.txt"),
        &(10..14).map(election).collect::<String>(),
        &[4, 2, 1].map(|age| format!("mon: 3 daemons, quorum dock1,dock2,dock3 (age {age}s)\n")).concat(),
    ] {
        let text = format!("{}\n{trouble}\n", healthy_status(10));
        let report = diagnose_files(&pasted(&text));
        assert_eq!(faults_in(&report), ["unrecognized"], "{trouble}");
        assert!(report.quorum.state == QuorumState::Shown && !report.shows_no_fault, "{trouble}");
    }
}

#[test]
fn other_health_checks_are_reported_without_calling_the_monitors_healthy() {
    for check in ["HEALTH_ERR 1 full osd(s)", "HEALTH_WARN 1 daemons have recently crashed"] {
        let text = render_markdown(&pasted(&(healthy_status(10) + check)));
        assert!(text.contains("no monitor fault in the input") && text.contains("health checks about"), "{text}");
    }
}

#[test]
fn unrelated_warnings_are_not_monitor_faults() {
    for warning in [
        "health: HEALTH_OK services: mon: 3 daemons, quorum dock1,dock2,dock3 (age 3h)",
        "`HEALTH_WARN too many PGs per OSD (816 > max 300)`",
        "[WRN] RECENT_MGR_MODULE_CRASH: 1 mgr modules have recently crashed\n    nfs crashed on ceph-mon-01",
        "HEALTH_WARN mons are allowing insecure global_id reclaim",
        "[WRN] TOO_MANY_PGS: too many PGs per OSD\n    300 exceeds mon_max_pg_per_osd",
        &format!("{CLUSTER_LOG_PREFIX} [WRN] Monitor daemon marked osd.3 down, but it is still running"),
        &format!("{CLUSTER_LOG_PREFIX} [WRN] evicting unresponsive client"),
    ] {
        assert!(shows_no_fault(&(healthy_status(10) + warning)), "{warning}");
    }
}

#[test]
fn disallowed_leaders_are_not_a_network_fault() {
    let report = diagnose_files(&pasted(&load_text("cases/only-disallowed-leaders-are-running.txt")));
    assert_eq!(faults_in(&report), ["no_eligible_leader mill3,mill4,mill5"]);
    assert!(report.findings[0].sentences(Lang::En).contains("mon.mill1 or mon.mill2"));
    assert!(commands(&report).iter().any(|command| command.ends_with("start ceph-mon@mill1")));
}

#[test]
fn a_fallback_does_not_guess_the_state_of_the_peers() {
    let paste = load_text("cases/probing-although-a-peer-replies.txt");
    let unanswered: String = paste.split_inclusive('\n').step_by(2).collect();
    for (text, title) in [
        (paste.clone(), "mon.k reaches a quorum, but is not in the monmap and has not joined"),
        (paste.replace("@-1", "@3"), "mon.k reaches a quorum, but has not joined it"),
        (unanswered, "mon.k is probing, and has not formed a quorum with the other monitors"),
    ] {
        let report = diagnose_files(&pasted(&text));
        assert_eq!(report.findings.iter().map(|finding| &finding.title).collect::<Vec<_>>(), [title]);
        assert!(is_read_only(&report));
    }
    assert!(is_read_only(&diagnose_files(&pasted("mon: 3 daemons, quorum a,b (age 5m), out of quorum: c"))));
}

#[test]
fn a_rank_is_not_reported_as_a_separate_monitor() {
    let paste = load_text("cases/rank-counted-as-another-monitor.txt");
    let unnamed: String = paste.split_inclusive('\n').take(4).collect();
    for text in [paste, unnamed + "mon: 3 daemons, quorum kiln1,kiln2,kiln3 (age 5m)"] {
        let report = render_markdown(&pasted(&text));
        assert!(report.contains("mon.kiln1") && !report.contains("mon.0") && !report.contains("rank 0"), "{report}");
    }
}

#[test]
fn a_logged_rank_does_not_add_a_monitor_to_status_output() {
    let skew = "2017-03-28 13:19:13.920884 mon.0 [WRN] mon.1 10.0.0.2:6789/0 clock skew 0.06s > max 0.05s";
    let monmap = "monmap e2: 3 mons at {a=10.0.0.1:6789/0,b=10.0.0.2:6789/0,c=10.0.0.3:6789/0}";
    for (status, faults) in [
        (&*format!("{monmap}\nelection epoch 32, quorum 0,1,2 a,b,c"), &["clock_skew b"][..]),
        ("mon: 3 daemons, quorum a,b (age 5m), out of quorum: c", &["absent c", "clock_skew rank 1"]),
    ] {
        let report = diagnose_files(&pasted(&format!("{status}\n{skew}")));
        assert_eq!(faults_in(&report), faults);
        assert_eq!(report.monitors.len(), 3);
    }
}

#[test]
fn a_refusal_says_only_that_the_lines_were_not_recognized() {
    for text in [
        load_text("cases/operator-waits-for-two-monitors.txt"),
        load_text("cases/operator-waits-for-two-monitors.txt").replace("running", "in mon_host"),
        format!("{LOG_PREFIX}  0 a new message\n").repeat(4),
    ] {
        let Outcome::Refused(reasons) = run_session(&[], &pasted(&text)) else { panic!("{text}") };
        assert!(reasons[0].starts_with("monscope did not recognize any of these 4 lines; run "), "{reasons:?}");
    }
}

#[test]
fn a_shared_scenario_says_what_it_lacks_and_is_simulated() {
    for folder in ["faults/healthy", "faults/disk-critical", "faults-20.2.4/connectivity-cut"] {
        let shared = build_case(&pasted(&build_case(&load(folder)).named.scenario.expect("a scenario"))).named;
        let report = shared.report(Method::Packages);
        assert!(report.markdown.contains("shared scenario, which has no health checks"), "{folder}");
        assert!(shared.simulations.iter().any(|simulation| simulation.label.starts_with("Stop")), "{folder}");
    }
}

#[test]
fn every_exit_starts_the_outage_and_is_replayed() {
    let mut logs = load("faults/disk-full");
    logs.retain(|(name, _)| name.starts_with("ceph-mon.") && !name.starts_with("ceph-mon.c"));
    for (line, action) in [
        ("7f3b52a1c640 -1 mon.c@2(peon) e1 *** Got Signal Terminated ***", "terminate"),
        ("7f3b52a1c640 -1 *** Caught signal (Segmentation fault) **", "kill"),
        ("7f3b52a1c640 -1 error: monitor data filesystem reached concerning levels of available storage space", "kill"),
        ("c kernel: Out of memory: Killed process 2342 (ceph-mon)", "kill"),
    ] {
        let exit = ("ceph-mon.c.log".to_owned(), format!("2026-12-25T00:33:01.392+0000 {line}\n").into());
        let files = [&logs[..], &[exit]].concat();
        assert!(render_markdown(&files).contains("blocked for 16 s"), "{}", render_markdown(&files));
        let scenario = build_case(&files).named.scenario.expect("a replay");
        assert!(scenario.contains(action), "{scenario}");
    }
    assert_eq!(
        build_case(&pasted(&format!("{LOG_PREFIX}  0 mon.a@0(leader) e1 a routine message"))).named.simulations,
        []
    );
}

#[test]
fn placement_groups_are_clean_only_if_all_are_listed() {
    for (output, is_clean) in [
        ("    pools:   3 pools, 512 pgs\n    pgs:     512 active+clean", true),
        ("    pools:   3 pools, 512 pgs\n    pgs:     400 active+clean", false),
        ("    pgs:     400 active+clean", false),
        ("512 pgs: 512 active+clean; 1 GiB data", true),
        ("512 pgs: 400 active+clean", false),
    ] {
        let report = render_markdown(&[load("cases/five-large-stores.txt"), pasted(output)].concat());
        assert_eq!(report.contains("All placement groups are clean"), is_clean, "{output}");
    }
}

#[test]
fn a_helper_pod_is_not_a_monitor() {
    let text = load_text("cases/debug-pod-becomes-a-monitor.txt");
    for kind in ["debug", "maintenance", "canary"] {
        let report = diagnose_files(&pasted(&text.replace("debug", kind)));
        assert_eq!(report.monitors.iter().map(|monitor| &monitor.name).collect::<Vec<_>>(), ["e", "f", "g"], "{kind}");
        assert_eq!(faults_in(&report), ["absent e"]);
    }
}

#[test]
fn json_that_is_cut_anywhere_is_named_or_gives_a_fault() {
    let status = pasted(&format!("HEALTH_WARN 1 osds down\n{}", healthy_status(10)));
    for name in ["mon_status.probing.json", "health_detail.json", "connection_scores.json"] {
        let json = load(&format!("../pasted/{name}")).remove(0).1;
        let heads = (4..json.trim_ascii_end().len()).step_by(29).map(|length| &json[..length]);
        for part in heads.chain([&json[20..], br#"mon.c: "rank": 2, "state": "probing","#]) {
            let report = diagnose_files(&[status[0].clone(), ("output.json".to_owned(), part.to_vec())]);
            let text = report.to_markdown(Lang::En);
            assert!(text.contains("output.json") || !report.shows_no_fault, "{name}, {} bytes", part.len());
        }
    }
}

#[test]
fn unrelated_json_is_not_a_broken_scenario() {
    let warnings = |json: &str| {
        let files = [pasted(&healthy_status(10)).remove(0), ("other.json".to_owned(), json.into())];
        build_case(&files).named.warnings.concat()
    };
    for json in [r#"{"monitors": ["left"]}"#, r#"{"script": "run.sh"}"#, r#"{"dependencies": {"monscope": "0.1"}}"#] {
        assert!(warnings(json).starts_with("other.json: the input is neither a scenario"), "{}", warnings(json));
    }
    assert!(warnings(r#"{"monscope": 1, "monitors": 3, "sede": 1}"#).contains("did you mean `seed`"));
}
