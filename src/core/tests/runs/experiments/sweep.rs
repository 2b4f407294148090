use monscope_core::experiment::{Outcome, Quantiles, Sweep, SweepSpec, Tally, shorter_lease};
use monscope_core::mon::Edition;
use monscope_core::player::episodes::Episodes;
use monscope_core::scenario::gallery;
use monscope_core::sim::Session;
use monscope_core::text::Lang;
use monscope_core::{Scenario, Span};
use monscope_test_support::golden;

use super::{replay, scenario, seconds};

fn spec(vary: &[&str], runs: u32) -> SweepSpec {
    SweepSpec { vary: vary.iter().map(ToString::to_string).collect(), runs, until: None }
}

fn plan(scenario: &Scenario, spec: &SweepSpec) -> Sweep {
    Sweep::new(scenario, spec).unwrap_or_else(|error| panic!("{}", error.text(Lang::En)))
}

fn tallies(sweep: &Sweep) -> Vec<Tally> {
    (0..sweep.variants().len())
        .map(|variant| sweep.measure(variant, 0..sweep.runs()).expect("no limit is exceeded"))
        .collect()
}

fn blocked(tally: &Tally) -> Quantiles {
    tally.unwritable_ms.quantiles().expect("there are runs")
}

/// Real clusters had a new leader 12.2 to 14.0 s after the old one died, and took up to 19.7 s to settle.
#[test]
fn failover_times_agree_with_real_clusters() {
    let failover = blocked(&tallies(&plan(&gallery::first(), &spec(&[], 1_000)))[0]);
    assert!((12_200..=14_000).contains(&failover.median), "{failover:?}");
    assert!((19_000..21_000).contains(&failover.max), "{failover:?}");
}

#[test]
fn every_run_replays_as_a_scenario_with_the_measured_outcome() {
    for entry in gallery::GALLERY {
        let sweep = plan(&entry.scenario(), &spec(&["mon_lease=4s"], 2));
        let (tally, saved) = (sweep.measure(0, 1..2).expect("no limit is exceeded"), sweep.scenario(0, 1));
        assert!(saved.notes.is_empty() && saved.expects.is_empty() && saved.compare.is_empty());
        let player = replay(&saved, sweep.until());
        let outcome = Outcome::of(player.world());
        assert_eq!(blocked(&tally).max, (outcome.longest_blocked.0 + 500) / 1_000, "{}", entry.slug);
        assert_eq!(tally.elections.quantiles().map(|it| it.max), Some(outcome.elections.into()), "{}", entry.slug);
        let has_stuck_episode = {
            let mut episodes = Episodes::default();
            episodes.complete(&player, 0);
            episodes.current(&player).is_some_and(|episode| episode.outcome().is_stuck())
        };
        let leader = if has_stuck_episode { None } else { outcome.leader };
        assert_eq!(tally.leaders().next().map(|(leader, _)| leader), leader, "{}", entry.slug);
    }
}

#[test]
fn runs_differ_in_seed_and_in_one_offset_within_the_renewal_interval() {
    let base = scenario("monitors 3\nseed 7\nat 0s cut 1 - 2\nat 10s kill 0\nevery 9s from 20s to 29s restart 0");
    let sweep = plan(&base, &spec(&["mon_lease=10s"], 200));
    let offset = |run: u32| {
        let saved = sweep.scenario(0, run);
        assert_eq!(saved.seed, 7 + u64::from(run));
        let shifts: Vec<Span> = saved.timeline().iter().zip(base.timeline()).map(|(a, b)| a.at.since(b.at)).collect();
        assert_eq!(shifts, [Span::ZERO, Span::ZERO, shifts[2], shifts[2], shifts[2]]);
        shifts[2]
    };
    let offsets: Vec<Span> = (0..200).map(offset).collect();
    assert!(offsets.iter().all(|offset| *offset < Span::from_secs(6)));
    assert!((0..6).all(|second| offsets.iter().any(|offset| offset.0 / 1_000_000 == second)));
}

#[test]
fn the_split_of_the_runs_does_not_change_the_result() {
    let sweep = plan(&gallery::first(), &spec(&[], 60));
    let mut merged = Tally::default();
    for runs in [40..60, 0..1, 1..40] {
        merged.merge(&sweep.measure(0, runs).expect("no limit is exceeded"));
    }
    assert_eq!(merged, tallies(&sweep)[0]);
}

#[test]
fn an_unrecovered_run_counts_until_its_end() {
    let until = Some(seconds(50));
    let lost = &tallies(&plan(&scenario("monitors 3\nat 10s kill 0 1"), &SweepSpec { until, ..spec(&[], 20) }))[0];
    assert_eq!((lost.unrecovered(), lost.leaders().count()), (20, 0));
    assert!(blocked(lost).min > 37_000 && blocked(lost).max <= 40_000);

    let never = &tallies(&plan(&scenario("monitors 3\nat 0s boot 0"), &SweepSpec { until, ..spec(&[], 2) }))[0];
    assert_eq!((never.unrecovered(), blocked(never).min), (2, 50_000));

    // The initial election waits 5 s for the third monitor, and does not count.
    let healthy = &tallies(&plan(&scenario("monitors 3\nat 0s boot 0 1"), &spec(&[], 2)))[0];
    assert_eq!((healthy.unrecovered(), blocked(healthy).max), (0, 0));

    // Nor does the election that always follows the first commit of a new cluster.
    let new = &tallies(&plan(&scenario("monitors 3\ncluster new\nlatency 2ms"), &spec(&[], 2)))[0];
    assert_eq!(new.elections.quantiles().map(|it| it.max), Some(0));
}

#[test]
fn an_end_before_the_last_action_is_noticed() {
    let ends_early = |until| plan(&gallery::first(), &SweepSpec { until, ..spec(&[], 1) }).ends_early();
    assert!(ends_early(Some(seconds(30))) && !ends_early(None));
}

#[test]
fn two_settings_are_combined_on_a_common_base() {
    let sweep = plan(&gallery::first(), &spec(&["strategy=classic,connectivity", "loss=0,1%"], 1));
    let labels: Vec<String> = sweep.variants().iter().map(|variant| variant.label()).collect();
    assert_eq!(labels[..3], ["strategy=classic loss=0", "strategy=classic loss=1%", "strategy=connectivity loss=0"]);
    for variant in sweep.variants() {
        assert_eq!((variant.scenario.edition, variant.scenario.network.session), (Edition::Modern, Session::Messenger));
    }
    assert_eq!(sweep.variants()[3].scenario.network.loss.0, 10_000);
}

#[test]
fn added_monitors_do_not_bridge_a_partition() {
    let sweep = plan(&scenario("monitors 3\nat 12s partition 0 | 1 2"), &spec(&["monitors=4"], 5));
    assert!(sweep.scenario(0, 0).to_text().contains("partition 0 | 1 2 3"));
    assert_eq!(tallies(&sweep)[0].unrecovered(), 0);
}

#[test]
fn a_shorter_lease_fails_over_sooner_and_elects_more_often() {
    let (scenario, preset) = shorter_lease(Lang::En);
    let tallies = tallies(&plan(&scenario, &SweepSpec { runs: 100, ..preset }));
    assert!(tallies.is_sorted_by(|a, b| blocked(a).median + 3_000 < blocked(b).median));
    let fewest_elections = tallies.iter().map(|tally| tally.elections.quantiles().map(|it| it.min));
    assert_eq!(fewest_elections.collect::<Vec<_>>(), [Some(2), Some(1), Some(1)]);
}

#[test]
fn invalid_and_oversized_sweeps_are_refused_before_they_run() {
    let many = format!("monitors={}", (5..15).map(|n| n.to_string()).collect::<Vec<_>>().join(","));
    for (spec, message) in [
        (spec(&["mon_leas=2s"], 1), "did you mean `mon_lease`?"),
        (spec(&["mon_lease"], 1), "such as `mon_lease=2s,5s`"),
        (spec(&["mon_lease=2s,,5s"], 1), "single commas"),
        (spec(&["mon_lease= "], 1), "at least one value"),
        (spec(&["mon_lease=2s，soon"], 1), "invalid value `soon` for `mon_lease`"),
        (spec(&["mon_lease=2s,2000ms"], 1), "listed twice"),
        (spec(&["loss=101%"], 1), "invalid value `101%`"),
        (spec(&["monitors=3,5"], 1), "`at 12s kill 4` names mon.e, which does not exist with `monitors 3`"),
        (spec(&["loss=0", "loss=0.1"], 1), "varied twice"),
        (spec(&["strategy=classic", "edition=luminous"], 1), "only the classic strategy"),
        (spec(&["loss=0", "monitors=5", "latency=1ms"], 1), "at most two"),
        (spec(&[&many, "mon_lease=1,2,3,4,5,6,7"], 1), "70 variants"),
        (spec(&[], 0), "between 1 and"),
        (spec(&["monitors=5,7"], u32::MAX), "between 1 and"),
        (SweepSpec { until: Some(seconds(100_000)), ..spec(&[], 1) }, "24 hours"),
        (SweepSpec { until: Some(seconds(80_000)), ..spec(&[], 1_000_000) }, "use at most 12500 runs"),
    ] {
        let error = Sweep::new(&scenario("monitors 5\nat 12s kill 4"), &spec).expect_err(message).text(Lang::En);
        assert!(error.contains(message), "{spec:?}: {error}");
    }
}

/// `tests/web` checks the same value in wasm.
#[test]
fn experiments_give_the_pinned_results() {
    assert_eq!(golden::experiments(), golden::EXPERIMENTS);
}
