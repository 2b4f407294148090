//! What-if analysis of monitor loss. Each answer comes from simulations of the given cluster, which can be replayed.

use std::fs;

use monscope_core::experiment::{Baseline, Case, RUNS, WhatIf, match_imported_status};
use monscope_core::input;
use monscope_core::mon::{MonId, Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::{Origin, ReportedLeader, Scenario};
use monscope_core::sim::{Action, Starts};

fn import(file: &str) -> Scenario {
    let path = format!("{}/../../tests/pasted/{file}", env!("CARGO_MANIFEST_DIR"));
    let text = fs::read_to_string(path).expect("a recording");
    input::read(&text).expect("valid Ceph output")
}

fn analyze(scenario: &Scenario) -> WhatIf {
    let mut whatif = WhatIf::at(&Player::new(scenario.clone()));
    while whatif.work(1_000) {}
    whatif
}

fn case<'w>(whatif: &'w WhatIf, lost: &[u8]) -> &'w Case {
    let found = whatif.cases().iter().find(|case| case.lost.iter().map(|mon| mon.0).eq(lost.iter().copied()));
    found.expect("a case for these monitors")
}

#[test]
fn five_monitors_with_one_down_tolerate_one_more_loss() {
    let scenario = import("quorum_status.peon_down.json");
    let whatif = analyze(&scenario);
    assert_eq!((whatif.quorum_size(), whatif.needed()), (4, 3));
    assert_eq!(whatif.cases().len(), 4 + 6);
    // Losing the leader: rank 1 takes over after the lease timeout, probing and the 5 s election timeout.
    let leader = case(&whatif, &[0]);
    assert_eq!(leader.survives(), Some(true));
    let answer = leader.summary().expect("an answer");
    let (next, quorum) = answer.run.final_quorum.expect("a leader");
    assert_eq!((next, quorum.to_string().as_str()), (MonId(1), "1 2 3"));
    assert!(answer.shortest <= answer.run.outage && answer.run.outage <= answer.longest);
    assert!(answer.shortest > Span::from_secs(10) && answer.longest < Span::from_secs(20), "{answer:?}");
    // Losing a peon does not change the leader.
    let peon = case(&whatif, &[2]).summary().expect("an answer");
    assert_eq!(peon.run.final_quorum.expect("a leader").0, MonId(0));
    // Losing two monitors leaves no majority, so no simulation is needed.
    let pair = case(&whatif, &[1, 3]);
    assert_eq!((pair.survivor_count, pair.survives(), pair.runs.len()), (2, Some(false), 0));
}

#[test]
fn replaying_an_answer_reproduces_its_outage_and_leader() {
    let scenario = import("mon_dump.connectivity.json");
    let whatif = analyze(&scenario);
    assert!(whatif.cases().iter().all(|case| case.done));
    for case in whatif.cases().iter().filter(|case| case.lost.contains(&MonId(0))) {
        assert_eq!(case.runs.len(), RUNS);
        let answer = case.summary().expect("an answer");
        let document = whatif.document(case, &answer.run);
        assert_eq!((&document.origin, &document.monitors), (&scenario.origin, &scenario.monitors));
        assert_eq!((document.edition, document.strategy), (scenario.edition, scenario.strategy));
        assert_eq!((&document.network, &document.options), (&scenario.network, &scenario.options));
        let mut player = Player::new(document);
        player.advance_to(answer.run.at + Span::from_secs(40));
        let (action, outage) = player.last_action().expect("the kill action");
        assert_eq!(action.at, answer.run.at);
        assert_eq!(outage, answer.run.outage, "{case:?}");
        assert_eq!(player.world().leader(), answer.run.final_quorum.map(|(leader, _)| leader));
    }
}

#[test]
fn an_imported_cluster_has_the_reported_leader_quorum_and_epoch() {
    for (file, epoch, expected_leader, quorum) in [
        ("quorum_status.peon_down.json", 10, 0, "0 1 2 3"),
        ("quorum_status.disallow.json", 48, 1, "0 1 3 4"),
        ("mon_status.a.json", 4, 0, "0 1 2 3 4"),
        ("mon_stat.leader_down.txt", 18, 1, "1 2 3 4"),
        ("luminous.mon_status.json", 14, 0, "0 1 2"),
    ] {
        let mut scenario = import(file);
        let (at, leader) = match_imported_status(&mut scenario).expect("the cluster forms a quorum");
        assert_eq!(leader, MonId(expected_leader), "{file}");
        let mut player = Player::new(scenario);
        player.advance_to(at);
        let world = player.world();
        assert_eq!(world.leader(), Some(leader), "{file}");
        let leader = world.monitor(leader);
        assert_eq!((leader.elector.epoch(), leader.quorum.to_string().as_str()), (epoch, quorum), "{file}");
    }
    for file in ["mon_status.no_quorum.json", "mon_status.probing.json", "mon_status.new_cluster.json"] {
        assert_eq!(match_imported_status(&mut import(file)), None, "{file}");
    }
    // Status output has no scores, so the simulation may elect another leader. The origin keeps the reported one.
    let scenario = import("quorum_status.stretch_dc1_down.json");
    let Origin::Ceph { leader: reported_leader, .. } = scenario.origin else { panic!("expected an imported cluster") };
    assert_eq!(reported_leader, ReportedLeader::Mon(MonId(3)));
}

#[test]
fn a_cluster_without_a_quorum_has_no_cases() {
    let mut scenario = import("quorum_status.peon_down.json");
    for spec in &mut scenario.monitors[1..] {
        spec.starts = Starts::Down;
    }
    let whatif = analyze(&scenario);
    assert!(whatif.never_settles());
    assert!(whatif.cases().is_empty());
}

#[test]
fn work_is_done_in_slices() {
    let mut whatif = WhatIf::at(&Player::new(import("quorum_status.peon_down.json")));
    let mut slices = 0;
    while whatif.work(100) {
        slices += 1;
    }
    assert!(slices > 20);
    assert_eq!(whatif.finished_count(), whatif.cases().len());
    assert!(!whatif.work(100));
}

fn analyze_at(document: &str, seconds: u64) -> WhatIf {
    let mut player = Player::new(input::read(document).expect("a scenario"));
    if seconds > 0 {
        player.advance_to(Time::from_ms(seconds * 1_000));
    }
    let mut whatif = WhatIf::at(&player);
    while whatif.work(1_000) {}
    whatif
}

#[test]
fn answers_are_about_the_current_moment() {
    const LEADER_DIES: &str = "monitors 5\nat 12s kill 0\nat 40s restart 0";
    for (document, seconds, leader, spare) in [
        (LEADER_DIES, 0, 0, 2),
        (LEADER_DIES, 11, 0, 2),
        (LEADER_DIES, 13, 1, 1),
        (LEADER_DIES, 30, 1, 1),
        (LEADER_DIES, 50, 0, 2),
        ("monitors 5\nat 12s pause 0", 12, 1, 1),
        ("monitors 5\nat 12s quorum exit 4", 12, 0, 1),
        ("monitors 5\nat 12s partition 0 1 | 2 3 4", 12, 2, 0),
        ("monitors 4\nat 12s remove 3", 30, 0, 1),
        ("monitors 4\nat 12s boot e", 30, 0, 2),
        // Without mon.a, the other two cannot reach each other.
        ("monitors 3\nat 12s cut 1 - 2", 13, 0, 0),
        ("monitors 1", 30, 0, 0),
    ] {
        let whatif = analyze_at(document, seconds);
        assert_eq!(
            (whatif.leader(), whatif.tolerated_failures()),
            (Some(MonId(leader)), spare),
            "{document} at {seconds} s"
        );
    }
    for document in ["monitors 3\nat 12s kill 0 1", "monitors 5\nat 12s cut 0 - 1"] {
        assert!(analyze_at(document, 13).never_settles(), "{document}");
    }
}

#[test]
fn an_opened_answer_replays_past_actions_only() {
    let whatif = analyze_at("monitors 5\nlatency 20ms..60ms\nat 12s kill 0\nat 40s restart 0", 15);
    let case = case(&whatif, &[1]);
    assert_eq!(case.runs.len(), RUNS);
    for run in &case.runs {
        let mut player = Player::new(whatif.document(case, run));
        player.advance_to(run.at + Span::from_secs(60));
        assert_eq!(player.world().leader(), Some(MonId(2)));
        assert_eq!(player.last_action().expect("the loss").1, run.outage);
    }
}

#[test]
fn a_long_lease_delays_recovery_without_preventing_it() {
    let whatif = analyze_at("monitors 5\noption mon_lease 45s", 9);
    assert_eq!(whatif.tolerated_failures(), 2);
    let run = case(&whatif, &[0]).summary().expect("an answer").run;
    assert_eq!(run.final_quorum.expect("a leader").0, MonId(1));
    assert!(run.outage > Span::from_secs(60), "{run:?}");
    assert!(run.at < Time::from_ms(30_000), "expected the loss soon after the next lease renewal: {run:?}");
}

#[test]
fn a_slow_failover_in_progress_finishes_before_the_loss() {
    let whatif = analyze_at("monitors 3\noption mon_lease 90s\nat 10s kill a", 11);
    assert_eq!((whatif.never_settles(), whatif.leader(), whatif.quorum_size()), (false, Some(MonId(1)), 2));
}

#[test]
fn a_quorum_between_repeated_elections_is_not_stable() {
    for seconds in [10, 45] {
        let whatif = analyze_at("monitors 3\nat 10s filter a - c lease", seconds);
        assert!(whatif.never_settles() && whatif.cases().is_empty(), "at {seconds} s");
    }
}

#[test]
fn a_loss_that_starts_repeated_elections_is_not_tolerated() {
    // The filter matters only once mon.b leads.
    let whatif = analyze_at("monitors 3\nat 10s filter b - c lease", 11);
    assert_eq!([0, 1].map(|mon| case(&whatif, &[mon]).survives()), [Some(false), Some(true)]);
    assert_eq!(whatif.tolerated_failures(), 0);
}

#[test]
fn a_baseline_waits_for_a_slow_recovery() {
    let baseline = Baseline::new(&input::read("monitors 3\noption mon_lease 60s").expect("a scenario"));
    let kill = |count| baseline.simulate(&[(Span::ZERO, Action::Kill((0..count).map(MonId).collect()))]);
    let (failover, total_loss) = (kill(1), kill(3));
    assert_eq!((failover.leader, failover.settle_time), (Some(MonId(1)), failover.outage));
    assert!(total_loss.leader.is_none() && total_loss.outage > failover.outage, "{total_loss:?}");
}
