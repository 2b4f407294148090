//! Tests of `monscope lab` that run without Ceph. For tests with real monitors, see `tests/ceph/test_lab.py`.

use std::io::{ErrorKind, Read, Write};
use std::net::{IpAddr, SocketAddr, TcpListener, TcpStream};
use std::time::Duration;
use std::{fs, io, thread};

use monscope_core::experiment::Comparison;
use monscope_core::experiment::real_run::{RealEvent, RealRun};
use monscope_core::input::instant::Instant;
use monscope_core::input::read;
use monscope_core::mon::{Edition, MonId, Rank, Span, State, Time};
use monscope_core::player::Player;
use monscope_core::sim::Action;
use monscope_diagnosis::files::open_document;
use monscope_test_support::cases::sample;
use monscope_view::source::recording::Recording;
use serde_json::json;

use super::expect::Status;
use super::plan::Plan;
use super::relay::Relay;
use super::report::LabReport;
use super::runner::{Step, Trial, slow_start_warning};
use super::{ceph, compare, expect, history, logs};

fn try_parse_plan(text: &str) -> Result<Plan, String> {
    let scenario = open_document(text.as_bytes()).expect("a scenario").scenario;
    Plan::new(&scenario, text, "test", None).map_err(|error| error.to_string())
}

fn parse_plan(text: &str) -> Plan {
    try_parse_plan(text).expect("a supported scenario")
}

fn mon_ids(ids: &[u8]) -> Vec<MonId> {
    ids.iter().copied().map(MonId).collect()
}

/// Wraps a recording in a `Trial` in which every action was applied exactly at its scheduled time.
fn on_time_trial(plan: &Plan, real_run: RealRun) -> Trial {
    let steps = plan.scenario.script.iter();
    let steps = steps.map(|scripted| Step {
        scheduled_at: scripted.at,
        started_at: scripted.at,
        finished_at: scripted.at,
        actions: vec![scripted.action.clone()],
    });
    Trial { real_run, steps: steps.collect(), ..Trial::default() }
}

#[test]
fn unsupported_scenario_error_names_the_cause_and_line() {
    for (lines, expected) in [
        ("at 5s clock 1 +8s", "line 2: the lab does not support the action `clock 1 +8s`"),
        ("at 1s kill 0\nat 2s kill 0 how host", "line 3: the lab does not support the action `kill 0 how host`"),
        ("at 1s cut 0 - 1\n\nat 2s heal 0 -> 1", "line 4: the lab does not support the one-way action `heal 0 -> 1`"),
        ("at 1s cut 0 - 1 how reset", "line 2: the lab does not support the action `cut 0 - 1 how reset`"),
        ("every 5s from 5s to 9s kill 0 then wipe 0 after 1s", "line 2: the lab does not support the action `wipe 0`"),
        ("compare at 1s wipe 0\nat 2s wipe 0", "line 3: the lab does not support the action `wipe 0`"),
        ("# A comment.\nAT 5 S TERMINATE 0", "line 3: the lab does not support the action `terminate 0`"),
        (
            "edition modern\nstrategy disallow\ndisallowed 0",
            "line 4: the lab does not support the setting `disallowed`",
        ),
        ("fsid one\nmon b fsid other", "line 3: the lab does not support the setting `fsid`"),
        ("mon a starts down\nmon b starts down\nmon c starts down", "no monitor boots"),
        ("rule voter_grace off", "real monitors cannot turn off the rule `voter_grace`"),
        ("at 3600s kill 0", "the run must end after 0 s and within one hour"),
    ] {
        let error = try_parse_plan(&format!("monitors 3\n{lines}")).err().expect(lines);
        assert!(error.contains(expected), "{error}");
    }
    let json = "{\"monscope\": 1, \"monitors\": 3, \"script\": [\n{\"at_ms\": 1, \"do\": \"wipe\", \"mon\": 0}]}";
    for (text, expected) in [
        (json, "line 2"),
        ("monitors 10", "up to 9 monitors"),
        (r#"{"monscope": 1, "monitors": ["a", "--conf"]}"#, "named `--conf`"),
    ] {
        let error = try_parse_plan(text).err().expect(text);
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn the_plan_expands_the_script_and_lists_what_it_ignores() {
    let plan = parse_plan("monitors 3\nseed 7\nmon b starts down epoch 8\nevery 10s from 10s to 20s restart 0");
    let actions: Vec<_> = plan.scenario.script.iter().map(|scripted| scripted.action.clone()).collect();
    assert_eq!(
        actions,
        [Action::Boot(mon_ids(&[0, 2])), Action::Restart(mon_ids(&[0])), Action::Restart(mon_ids(&[0]))]
    );
    assert_eq!((plan.scenario.edition, plan.scenario.seed, plan.end), (Edition::Modern, 0, Time::from_ms(50_000)));
    assert_eq!(plan.notes[1], "the lab also ignores `epoch`");
}

#[test]
fn actions_wait_for_the_first_quorum_only_if_they_are_meant_to_follow_it() {
    for (lines, quorum) in [
        ("at 1s kill 0", &[0, 1, 2][..]),
        ("at 0s boot 1 2\nat 12s boot 0", &[1, 2]),
        ("at 0s boot 1 2\nat 2s kill 1", &[]),
        ("at 2s boot 1 2\nat 3s boot 0\nat 15s kill 0", &[0, 1, 2]),
        ("at 0s partition 0 | 1 2\nat 20s heal", &[]),
    ] {
        assert_eq!(parse_plan(&format!("monitors 3\n{lines}")).first_quorum, mon_ids(quorum), "{lines}");
    }
}

#[test]
fn only_known_options_reach_the_configuration() {
    let text = "title \"x\\nlog_file = secret\"\nmonitors 3\nedition modern\nstrategy connectivity\nfsid secret\n\
        mon a addr 192.0.2.1:6789 location secret\noption mon_lease 2500ms\noption mon_initial_members a,b";
    let [custom_config, default_config] =
        [text, "monitors 3"].map(parse_plan).map(|plan| ceph::format_config(&plan, plan.scenario.options, "id", &[]));
    assert_eq!(
        custom_config,
        default_config + "mon_lease = 2.5\nmon_initial_members = a,b\nmon_election_default_strategy = 3\n"
    );
}

#[test]
fn only_versions_without_the_ping_fix_get_a_warning() {
    assert!(["16.2.15", "18.2.7-12-gabc", "19.2.3"].into_iter().all(ceph::skips_first_pings));
    assert!(!["18.2.8", "19.2.4", "20.2.4", "Development"].into_iter().any(ceph::skips_first_pings));
}

#[test]
fn only_a_slow_start_gets_a_warning() {
    let warning = |events| {
        let real_run = RealRun::parse(&format!("v1 20.2.4 0 9000; 0 1 start; 90 1 probing 0; {events}"), 3);
        slow_start_warning(&parse_plan("monitors 3"), &real_run.expect("a recording"))
    };
    assert_eq!(warning("3000 1 electing 3; 4000 1 stop; 5000 1 start; 5100 1 probing 0"), None);
    let text = warning("4000 1 stop; 5000 1 start; 6800 1 probing 0").expect("a warning");
    assert!(text.starts_with("mon.b took 1.8 s to start"), "{text}");
}

fn connect(from: IpAddr, to: SocketAddr) -> io::Result<TcpStream> {
    let socket = tokio::net::TcpSocket::new_v4()?;
    socket.bind((from, 0).into())?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build()?;
    let stream = runtime.block_on(socket.connect(to))?.into_std()?;
    stream.set_nonblocking(false)?;
    stream.set_read_timeout(Some(Duration::from_secs(60))).map(|()| stream)
}

fn read_byte(stream: &mut TcpStream) -> io::Result<u8> {
    let mut byte = [0];
    stream.read_exact(&mut byte).map(|()| byte[0])
}

#[test]
fn the_relay_holds_the_data_of_a_cut_link_until_it_heals() -> io::Result<()> {
    let relay = Relay::start(&mon_ids(&[0, 1, 2]))?;
    let [a, b, c] = relay.endpoints[..] else { panic!("expected three endpoints") };
    let error = connect(b.public_addr.ip(), a.public_addr).expect_err("mon.a is down");
    assert_eq!(error.kind(), ErrorKind::ConnectionRefused);

    let listener = TcpListener::bind(a.bind_addr)?;
    let try_connect =
        |_| connect(b.public_addr.ip(), a.public_addr).inspect_err(|_| thread::sleep(Duration::from_millis(10))).ok();
    let mut b_to_a = (0..6_000).find_map(try_connect).expect("the relay listens once the monitor does");
    let mut a_to_b = listener.accept()?.0;
    assert!(relay.set_cut(a.mon, b.mon, true) && !relay.set_cut(b.mon, a.mon, true));
    b_to_a.write_all(&[1])?;
    a_to_b.write_all(&[2])?;
    let mut stream_during_cut = connect(b.public_addr.ip(), a.public_addr)?;
    stream_during_cut.write_all(&[3])?;

    // The relay closes a connection that does not come from a monitor's address.
    assert_eq!(connect([127, 0, 0, 1].into(), a.public_addr)?.read(&mut [0])?, 0);
    let mut c_to_a = connect(c.public_addr.ip(), a.public_addr)?;
    c_to_a.write_all(&[4])?;
    assert_eq!(read_byte(&mut listener.accept()?.0)?, 4);
    for stream in [&mut a_to_b, &mut b_to_a] {
        stream.set_nonblocking(true)?;
        assert_eq!(read_byte(stream).expect_err("the link is cut").kind(), ErrorKind::WouldBlock);
        stream.set_nonblocking(false)?;
    }

    assert!(relay.set_cut(b.mon, a.mon, false));
    assert_eq!([read_byte(&mut a_to_b)?, read_byte(&mut b_to_a)?, read_byte(&mut listener.accept()?.0)?], [1, 2, 3]);
    drop(a_to_b);
    assert_eq!(b_to_a.read(&mut [0])?, 0);
    Ok(())
}

/// Builds a trial from the election log lines of five Ceph 20.2.4 monitors, recorded with one link cut.
fn cut_link_trial(expectations: &str) -> (Plan, Trial) {
    let plan = parse_plan(&format!("monitors 5\nat 10s cut 0 - 1\n{expectations}"));
    let recorded_actions = "v1 20.2.4 0 57350; 0 0 start; 0 1 start; 0 2 start; 0 3 start; 0 4 start; 10000 0 cut 1";
    let log_path = |name| format!("{}/tests/data/lab/{}", env!("CARGO_MANIFEST_DIR"), logs::file_name(name));
    let logs = ["a", "b", "c", "d", "e"].map(|name| fs::read(log_path(name)).expect("a log"));
    let wall_clock_start = Instant::parse("2026-12-28 09:51:57", 0).expect("a time").plus(153_500);
    let real_run =
        logs::merge_events(RealRun::parse(recorded_actions, 5).expect("a recording"), &plan, &logs, wall_clock_start);
    let trial = on_time_trial(&plan, real_run.expect("readable logs"));
    (plan, trial)
}

#[test]
fn real_logs_show_two_leaders_in_one_epoch() {
    let (plan, trial) = cut_link_trial("");
    let victories = history::real_victories(&trial.real_run);
    let victory_summaries: Vec<_> =
        victories.iter().map(|victory| (victory.at.0 / 1_000_000, victory.epoch, plan.name(victory.leader))).collect();
    assert_eq!(victory_summaries[..4], [(0, 8, "a"), (23, 10, "b"), (26, 10, "a"), (31, 14, "a")]);
    assert_eq!([&victories[1].quorum, &victories[2].quorum], [&mon_ids(&[1, 2, 3, 4]), &mon_ids(&[0, 2, 3, 4])]);

    let recording = Recording::of_real_run(&trial.real_run, &plan.scenario);
    // Each candidate has four votes: its own, and those of the three monitors that voted for both.
    assert!(recording.scene(Time::from_ms(23_000)).monitors[..2].iter().all(|mon| mon.acked_me.len() == 4));
    let scene = recording.scene(victories[2].at);
    for (monitor, rank) in scene.monitors.iter().zip([0, 1]) {
        assert_eq!((monitor.state, monitor.epoch, monitor.leader), (Some(State::Leader), Some(10), Some(Rank(rank))));
    }
    assert!(scene.flights.is_empty() && scene.monitors.iter().all(|mon| mon.timer.is_none()));
}

#[test]
fn expectation_checks_report_status_and_time() {
    for (line, status, held_from_secs) in [
        ("by 30s two_leaders", Status::Met, Some(26)),
        ("at 27.35s two_leaders", Status::Early, Some(26)),
        ("at 25s two_leaders", Status::Late, Some(26)),
        ("at 5s two_leaders", Status::NotMet, Some(26)),
        ("by 20s two_leaders", Status::NotMet, Some(26)),
        ("by 20s never leaders >= 2", Status::Met, Some(26)),
        ("by 90s never two_leaders", Status::NotMet, Some(26)),
        ("at 24s leader 1 quorum 1 2 3 4 left_out all_up", Status::Met, Some(23)),
        ("at 10s never serving", Status::Met, Some(0)),
        ("by 50s state 4 leader", Status::NotMet, None),
        ("by 30s elections == 2 from 10s to 30s", Status::Met, Some(30)),
        ("by 30s elections == 0 from 10s to 30s", Status::NotMet, None),
        ("at 30s unwritable <= 12s", Status::NotMet, None),
        ("by 90s victories >= 8", Status::NotDue, None),
        ("at 5s leader 0 epoch 4", Status::Undecidable, None),
    ] {
        let (plan, trial) = cut_link_trial(&format!("expect {line}"));
        let check = expect::check(&plan.expectations[0], &plan, &trial);
        assert_eq!(
            (check.status, check.held_period.map(|(from, _)| from.0 / 1_000_000)),
            (status, held_from_secs),
            "{line}"
        );
    }
    let (plan, trial) = cut_link_trial("expect at 20s leader 1");
    let shifted_trial = Trial { shift: Span::from_secs(4), ..trial };
    assert_eq!(expect::check(&plan.expectations[0], &plan, &shifted_trial).status, Status::Met);
}

#[test]
fn the_report_begins_with_the_goal_only_if_it_was_reproduced() {
    let (plan, trial) = cut_link_trial("expect at 27.35s two_leaders");
    let report = LabReport::new(plan, trial);
    let text = report.to_text().unstyled();
    assert!(text.starts_with("Reproduced: mon.a and mon.b both won epoch 10.") && !text.contains("not met"), "{text}");
    assert_eq!(report.to_json()["expectations"][0]["status"], "not_met");

    let events = "12000 0 stop; 25000 1 victory 8 1 2; 25000 1 leader 8 1; 25001 2 peon 8 1";
    for (goal, first_line) in sample([
        ("at 30s leader 1", "Reproduced: `expect at 30s leader 1`."),
        ("at 24s leader 1", "Reproduced: the condition of `expect at 24s leader 1`, but from 25.001 to 40.000 s."),
        ("by 24s leader 1", "Ceph "),
        ("at 30s never leader 1", "Ceph "),
        ("at 30s two_leaders", "Ceph "),
        // This held only before the fault.
        ("at 30s leader 0", "Ceph "),
    ]) {
        let text = report_after_boot(&format!("at 12s kill a\nexpect {goal}"), events, 40_000).to_text().unstyled();
        assert!(text.starts_with(first_line), "{text}");
    }
}

#[test]
fn an_expectation_fails_the_run_unless_only_its_timing_is_wrong() {
    let events = "12000 0 stop; 23000 1 probing 6; 25000 1 victory 8 1 2; 25000 1 leader 8 1; 25001 2 peon 8 1";
    for (line, passes) in sample([
        ("at 30s leader 1", true),
        ("at 24s leader 1", true),
        ("by 24s leader 1", true),
        ("at 24s state 1 peon", true),
        ("at 30s epoch 99", true),
        ("at 90s leader 2", true),
        ("at 30s leader 2", false),
        ("at 30s leader 0", false),
        ("at 5s leader 1", false),
        ("by 30s never leader 1", false),
    ]) {
        let report = report_after_boot(&format!("at 12s kill a\nexpect {line}"), events, 40_000);
        let text = report.to_text().unstyled();
        assert!(report.agrees(), "{text}");
        assert_eq!((report.passes(), text.contains("failed in the real run")), (passes, !passes), "{text}");
    }
}

#[test]
fn recorded_election_storm_matches_the_simulation_and_can_be_replayed() {
    let (plan, trial) = cut_link_trial("expect by 50s leader 4");
    let mut report = LabReport::new(plan, trial);
    let json = report.to_json();
    assert_eq!((&json["agrees"], &json["expectations"][0]["status"]), (&json!(true), &json!("not_met")));
    let expected_victory = json!({ "at_ms": 26_137, "epoch": 10, "leader": "a", "quorum": ["a", "c", "d", "e"] });
    assert_eq!((&json["real"]["version"], &json["real"]["victories"][2]), (&json!("20.2.4"), &expected_victory));

    let player = Player::new(read(&report.replay_scenario().to_text()).expect("a valid scenario"));
    let comparison = Comparison::of(&player).expect("a comparison");
    let untimed_events = |real: &RealRun| -> Vec<(MonId, RealEvent)> {
        real.events.iter().map(|event| (event.1, event.2.clone())).collect()
    };
    assert_eq!(comparison.real_run().map(untimed_events), Some(untimed_events(&report.trial.real_run)));
    assert_eq!(comparison.warnings(), []);

    report.trial.failure = Some("mon.a exited unexpectedly".to_owned());
    assert!(!report.agrees());
}

/// Reports on three monitors that elect mon.a at 0.3 s, and then log `events` until `end_ms`.
fn report_after_boot(script: &str, events: &str, end_ms: u64) -> LabReport {
    let recording = format!(
        "v1 20.2.4 0 {end_ms}; 0 0 start; 0 1 start; 0 2 start; 70 0 probing 0; 74 1 probing 0; 80 2 probing 0; \
        300 0 victory 6 0 1 2; 300 0 leader 6 0; 301 1 peon 6 0; 301 2 peon 6 0; {events}"
    );
    let plan = parse_plan(&format!("monitors 3\n{script}"));
    let trial = on_time_trial(&plan, RealRun::parse(&recording, 3).expect("a recording"));
    LabReport::new(plan, trial)
}

#[test]
fn comparison_fails_on_an_unexpected_leader_quorum_or_delay() {
    for (victories, verdict) in sample([
        ("; 25000 1 victory 8 1 2", "agrees"),
        ("; 25000 1 victory 800 1 2", "agrees"),
        ("; 25000 2 victory 8 1 2", "DIFFERENT RESULT"),
        ("; 25000 1 victory 8 0 1 2", "DIFFERENT RESULT"),
        ("; 23000 1 victory 8 1 2", "same result, 1.0 s earlier"),
        ("; 15000 1 victory 8 1 2; 25000 1 victory 10 1 2", "same result, 9.0 s earlier"),
        ("; 25000 1 victory 8 1 2; 39000 1 victory 10 1 2", "same result, 7.0 s later"),
        ("", "DIFFERENT RESULT"),
    ]) {
        let events = format!("12000 0 stop{victories}; 39000 1 leader 8 1; 39000 2 peon 8 1");
        let report = report_after_boot("at 12s kill 0", &events, 40_000);
        let text = report.to_text().unstyled();
        assert_eq!((report.comparisons[0].agrees(), report.agrees()), (true, verdict == "agrees"), "{text}");
        assert!(text.contains(&format!("at 12.0 s: {verdict}\n")), "{text}");
        assert_eq!(text.contains("The results match"), verdict.starts_with("same"), "{text}");
        assert_eq!(report.to_json()["steps"][1]["same_result"], verdict != "DIFFERENT RESULT");
    }
}

#[test]
fn a_step_without_a_victory_agrees_only_if_the_end_states_match() {
    for (action, events, end_ms, should_agree, real_row) in sample([
        ("kill b c", "12000 1 stop; 12000 2 stop; 23000 0 probing 6", 40_000, true, "no quorum [a probing, b c down]"),
        ("kill b c", "12000 1 stop; 12000 2 stop", 40_000, false, "no quorum [a leader, b c down]"),
        ("pause a b", "12000 0 pause; 12000 1 pause", 40_000, false, "no quorum [a b paused, c peon]"),
        ("kill c", "12000 2 stop", 15_000, true, "quorum unchanged [a leader, b peon, c down]"),
        ("kill c", "12000 2 stop; 13000 0 probing 6", 15_000, false, "no quorum [a probing, b peon, c down]"),
        // The simulated lease timeout fires by 22 s, so only the first of these is within the tolerance.
        ("kill a b", "12000 0 stop; 12000 1 stop", 22_200, true, "no quorum [a b down, c peon]"),
        ("kill a b", "12000 0 stop; 12000 1 stop", 22_700, false, "no quorum [a b down, c peon]"),
    ]) {
        let report = report_after_boot(&format!("at 12s {action}"), events, end_ms);
        let text = report.to_text().unstyled();
        assert!(report.agrees() == should_agree && text.contains(&format!("real       {real_row}\n")), "{text}");
        let simulated = &report.to_json()["steps"][1]["simulated"];
        assert_eq!(simulated["outcomes"], json!([{ "leader": null, "quorum": null, "runs": 1_000 }]));
    }
}

#[test]
fn a_quorum_that_is_lost_after_the_expected_victory_is_a_different_result() {
    let events = "12000 0 stop; 25000 1 victory 8 1 2; 25000 1 leader 8 1; 25001 2 peon 8 1; 35000 2 probing 8";
    let report = report_after_boot("at 12s kill a", events, 40_000);
    let text = report.to_text().unstyled();
    assert!(!report.agrees() && text.contains("quorum b c, then no quorum"), "{text}");
    let end_states = json!([{ "states": { "a": "down", "b": "leader", "c": "probing" }, "runs": 1 }]);
    assert_eq!(report.to_json()["steps"][1]["real"]["end_states"], end_states);
}

/// In this recording, all five monitors became ready within 11 ms and elected a leader at once. Simulated monitors that
/// boot in exactly that order need 5 s, so the comparison must vary the order.
#[test]
fn simulated_runs_vary_the_order_of_nearly_simultaneous_boots() {
    let recording = "v1 16.2.15 0 12000; 1 0 start; 5 1 start; 9 2 start; 16 3 start; 20 4 start; 160 1 probing 0; \
        160 4 probing 0; 164 2 probing 0; 169 3 probing 0; 171 0 probing 0; 217 0 victory 10 0 1 2 3 4; \
        217 0 leader 10 0; 220 1 peon 10 0; 220 2 peon 10 0; 220 3 peon 10 0; 220 4 peon 10 0";
    let plan = parse_plan("monitors 5");
    assert!(
        compare::compare(&plan, &on_time_trial(&plan, RealRun::parse(recording, 5).expect("a recording")))[0].agrees()
    );
}
