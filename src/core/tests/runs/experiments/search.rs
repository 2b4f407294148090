use monscope_core::experiment::{FaultKind, Found, GoalPreset, Scan, Search, SearchSpec};
use monscope_core::scenario::action_name;
use monscope_core::text::Lang;
use monscope_core::{Scenario, Time};

use super::{meets_expectations, scenario, seconds};

fn plan(text: &str, spec: &SearchSpec) -> Search {
    Search::new(&scenario(text), spec).unwrap_or_else(|error| panic!("{}", error.text(Lang::En)))
}

/// Returns the result, after checking that a player confirms it and that each of its faults is needed.
fn find(text: &str, spec: &SearchSpec) -> Found {
    let search = plan(text, spec);
    let hit = search.scan(0..spec.runs).hit.unwrap_or_else(|| panic!("{text}: {spec:?}"));
    let found = search.shrink(hit, Lang::En).expect("a hit");
    let saved = found.scenario.to_text();
    assert!(meets_expectations(&found.scenario), "{saved}");
    assert!(found.faults.len() <= spec.max_faults as usize && found.at <= spec.until, "{saved}");
    for index in found.scenario.script.len() - found.faults.len()..found.scenario.script.len() {
        let mut script = found.scenario.script.clone();
        let removed = script.remove(index);
        assert!(!meets_expectations(&Scenario { script, ..found.scenario.clone() }), "{removed:?} in\n{saved}");
    }
    found
}

#[test]
fn each_preset_is_found_on_healthy_clusters_with_any_seed() {
    for text in ["monitors 3", "monitors 5"] {
        for preset in GoalPreset::ALL {
            let results: Vec<Found> = (0..8).map(|seed| find(text, &SearchSpec { seed, ..preset.spec() })).collect();
            assert!(results.iter().all(|found| !found.faults.is_empty()));
            assert!(results.iter().any(|found| *found != results[0]), "{preset:?}: results should vary by seed");
        }
    }
}

#[test]
fn any_condition_can_be_a_goal() {
    for goal in [
        "leader none",
        "leader 1 serving",
        "never serving",
        "state 1 probing state 0 leader",
        "epoch 9",
        "victories >= 5",
        "branch LEASE-TIMEOUT mon 2",
        "leaders >= 2",
        "lease 1 expired",
        "clock_warning 2",
        "elections == 3 from 5s to 60s",
        "never messages propose <= 30 from 1s to 60s",
        "left_out unwritable <= 6s",
    ] {
        assert!(!find("monitors 3", &SearchSpec::new(goal)).faults.is_empty(), "{goal}");
    }
}

#[test]
fn a_bound_can_be_violated() {
    let found = find("monitors 5", &SearchSpec { violate: true, ..SearchSpec::new("unwritable <= 60s") });
    assert!(found.scenario.to_text().contains("never unwritable <= 60s"));
    assert!(found.at > seconds(60) && found.at.0.is_multiple_of(1_000_000));
}

#[test]
fn only_the_selected_faults_are_used_and_their_times_are_round() {
    for (kind, goal, action) in [
        (FaultKind::Kill, "never serving", "kill"),
        (FaultKind::Restart, "never serving", "restart"),
        (FaultKind::Pause, "never serving", "pause"),
        (FaultKind::Cut, "never serving", "cut"),
        (FaultKind::Partition, "never serving", "partition"),
        (FaultKind::QuorumExit, "never serving", "quorum_exit"),
        (FaultKind::Clock, "lease 1 expired", "clock"),
    ] {
        let found = find("monitors 3", &SearchSpec { faults: vec![kind, FaultKind::Heal], ..SearchSpec::new(goal) });
        let faults: Vec<(Time, &str)> =
            found.faults.iter().map(|fault| (fault.at, action_name(&fault.action))).collect();
        assert_eq!(faults, [(seconds(10), action)]);
    }
}

#[test]
fn a_cut_is_one_way_only_if_the_goal_needs_it() {
    let find_cuts = |text, goal, seed| {
        let spec = SearchSpec { seed, faults: vec![FaultKind::Cut], max_faults: 1, ..SearchSpec::new(goal) };
        find(text, &spec).scenario.to_text()
    };
    for seed in 0..20 {
        let text = find_cuts("monitors 3", "never serving", seed);
        assert!(text.contains("cut") && !text.contains("->"), "{text}");
    }
    // Unless the cut is one-way, mon.b receives no probe and so cannot reply.
    let text = find_cuts("monitors 2", "never messages probe_reply <= 0 from 100s to 120s", 0);
    assert!(text.contains("->"), "{text}");
}

/// The default session passes messages one way, which TCP cannot do.
#[test]
fn a_one_way_cut_must_also_reach_the_goal_with_real_sessions() {
    let cluster = "monitors 3\nedition modern\nmin_mon_release tentacle\nstrategy connectivity";
    let faults = vec![FaultKind::Cut, FaultKind::Restart];
    let spec = SearchSpec { faults, runs: 300, ..SearchSpec::new("all_up elections >= 7 from 60s to 120s") };
    assert!(find(&format!("{cluster}\nsession lossy"), &spec).scenario.to_text().contains("->"));

    for seed in 0..3 {
        let search = plan(cluster, &SearchSpec { seed, ..spec.clone() });
        let Some(hit) = search.scan(0..spec.runs).hit else { continue };
        let text = search.shrink(hit, Lang::En).expect("a hit").scenario.to_text();
        assert!(!text.contains("->") || meets_expectations(&scenario(&format!("{text}session messenger"))), "{text}");
    }
}

#[test]
fn faults_start_after_the_first_full_quorum_and_replace_the_later_script() {
    let text = "monitors 3\nat 0s boot 0 1\nat 2s boot 2\nat 40s kill 0\nnote 1s \"Hello.\"";
    let spec = SearchSpec::new("leader none");
    assert_eq!(plan(text, &spec).ignored_actions(), 1);
    let found = find(text, &spec);
    assert!(found.faults.len() == 1 && found.faults[0].at > seconds(2));
    assert_eq!((found.scenario.script.len(), found.scenario.notes.len()), (3, 0));
    assert!(find("monitors 3", &SearchSpec::new("leader 0")).faults.is_empty());
    for seed in 0..20 {
        assert_eq!(find(&format!("monitors 5\ncluster new\nseed {seed}"), &spec).faults.len(), 1);
    }
}

#[test]
fn the_split_of_the_runs_does_not_change_the_result() {
    let search = plan("monitors 5", &GoalPreset::TwoLeaders.spec());
    let in_parts = (0..100).map(|part| search.scan(part * 7..part * 7 + 7)).fold(Scan::default(), Scan::then);
    assert!(in_parts.hit.is_some());
    assert_eq!(in_parts, search.scan(0..700));
}

#[test]
fn a_miss_states_what_was_searched() {
    let search = plan("monitors 3", &SearchSpec { faults: vec![FaultKind::Kill], ..SearchSpec::new("two_leaders") });
    let scan = search.scan(0..50);
    assert_eq!((scan.hit, search.shrink(0, Lang::En)), (None, None));
    let text = search.not_found(scan, Lang::En);
    for part in ["`two_leaders`", "50", "120 s", "up to 3 (kill)", "does not prove"] {
        assert!(text.contains(part), "{part}: {text}");
    }
}

#[test]
fn invalid_searches_are_refused() {
    let spec = || SearchSpec::new("two_leaders");
    for (text, spec, message) in [
        ("monitors 3", SearchSpec::new("two_leader"), "did you mean `two_leaders`?"),
        ("monitors 3", SearchSpec::new(""), "invalid goal"),
        ("monitors 3", SearchSpec::new("leader 7"), "invalid goal"),
        ("monitors 3", SearchSpec::new("elections >= 2 from 0s to 200s"), "later end time"),
        ("monitors 3", SearchSpec { max_faults: 0, ..spec() }, "between 1 and 20"),
        ("monitors 3", SearchSpec { runs: u32::MAX, ..spec() }, "between 1 and"),
        ("monitors 3", SearchSpec { faults: vec![FaultKind::Heal], ..spec() }, "none of the selected faults"),
        ("monitors 1", SearchSpec { faults: vec![FaultKind::Cut], ..spec() }, "none of the selected faults"),
        ("monitors 3\nat 0s boot 0", spec(), "forms no quorum"),
    ] {
        let error = Search::new(&scenario(text), &spec).expect_err(message).text(Lang::En);
        assert!(error.contains(message), "{spec:?}: {error}");
    }
}
