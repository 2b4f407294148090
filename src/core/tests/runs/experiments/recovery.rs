//! A sweep judges recovery as an episode does.

use monscope_core::experiment::{Sweep, SweepSpec, Tally};
use monscope_core::player::episodes::Episodes;
use monscope_core::player::episodes::conclusion::{Conclusion, Outcome};
use monscope_core::{MonId, Player, Span};

use super::{replay, scenario, seconds};

const RUNS: u32 = 20;

fn plan(text: &str, until_seconds: Option<u64>) -> Sweep {
    let spec = SweepSpec { vary: Vec::new(), runs: RUNS, until: until_seconds.map(seconds) };
    Sweep::new(&scenario(text), &spec).expect("a valid sweep")
}

fn tally(text: &str, until_seconds: Option<u64>) -> Tally {
    plan(text, until_seconds).measure(0, 0..RUNS).expect("no limit is exceeded")
}

fn current_conclusion(player: &Player) -> Option<Conclusion> {
    let mut episodes = Episodes::default();
    episodes.complete(player, 0);
    episodes.current(player)?.conclusion.cloned()
}

#[test]
fn no_run_recovers_from_a_storm_or_a_split_brain() {
    for text in [
        "monitors 3\nat 30s cut a - b",
        "monitors 5\nrule wait_for_all off\nat 10s kill a",
        "monitors 5\nrule majority off\nat 10s partition a b | c d e",
    ] {
        for until in [None, Some(34), Some(600)] {
            let tally = tally(text, until);
            assert_eq!((tally.unrecovered(), tally.leaders().count()), (RUNS, 0), "{text} until {until:?}");
        }
    }
}

#[test]
fn a_quorum_between_two_repetitions_of_a_fault_is_no_recovery() {
    let text = "monitors 3\nevery 50s from 10s to 1000s kill a then restart a after 20s";
    assert_eq!(tally(text, Some(205)).unrecovered(), RUNS);
    assert_eq!(tally(text, None).unrecovered(), 0);
}

#[test]
fn a_run_recovers_although_one_more_election_follows_its_end() {
    // The clock jump delays the next lease, and the peons time out after the end.
    let tally = tally("monitors 3\nat 20s clock a -60s", Some(24));
    assert_eq!(tally.unrecovered(), 0);
    assert_eq!(tally.unwritable_ms.lower_bound_flags(), [true; 4]);
}

#[test]
fn a_sweep_agrees_with_the_last_episode_of_each_run() {
    let clusters = [
        "monitors 3",
        "monitors 5\noption mon_lease 12s",
        "monitors 5\nrule majority off",
        "monitors 5\nrule wait_for_all off",
        "monitors 3\nedition modern\nstrategy connectivity",
    ];
    let faults = [
        "kill a",
        "kill b c",
        "pause b",
        "quorum exit a",
        "cut a - b",
        "cut b - c",
        "cut b -> a",
        "partition a | b c",
        "clock a -40s",
        "wipe b",
        "kill a\nat 40s restart a",
    ];
    let mut outcomes = Vec::new();
    for (cluster, fault) in clusters.into_iter().flat_map(|cluster| faults.map(|fault| (cluster, fault))) {
        let text = format!("{cluster}\nat 20s {fault}");
        for (run, until) in [(0, None), (1, Some(45)), (2, Some(100))] {
            let sweep = plan(&text, until);
            let tally = sweep.measure(0, run..run + 1).expect("no limit is exceeded");
            let leader: Option<MonId> = tally.leaders().next().map(|(leader, _)| leader);

            let mut player = replay(&sweep.scenario(0, run), sweep.until());
            let has_concluded = current_conclusion(&player).is_some();
            player.advance_to(sweep.until() + Span::from_secs(120));
            let conclusion = current_conclusion(&player).expect("a conclusion");
            outcomes.push(conclusion.outcome());

            // A run that ends before its conclusion may be unrecovered, although it would recover later.
            if has_concluded || leader.is_some() {
                assert_eq!(leader, conclusion.quorum().map(|quorum| quorum.leader), "{text}\nuntil {until:?}");
            }
        }
    }
    for outcome in [Outcome::Quorum, Outcome::SeveralLeaders, Outcome::NoQuorum, Outcome::RepeatedElections] {
        assert!(outcomes.contains(&outcome), "{outcome:?}");
    }
}
