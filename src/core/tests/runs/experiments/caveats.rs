//! Results that would mislead are corrected, marked or explained.

use monscope_core::experiment::{Comparison, Quantiles, Search, SearchSpec, Sweep, SweepSpec, Tally};
use monscope_core::mon::Strategy;
use monscope_core::scenario::gallery;
use monscope_core::text::Lang;
use monscope_core::{MonId, Player};

use super::{meets_expectations, replay, scenario, seconds};

const CRASH: &str = "monitors 5\nat 20s kill 0\n";
const NEW_CLUSTER: &str = "monitors 3\nedition modern\ncluster new\n";

struct SweepResult {
    sweep: Sweep,
    tallies: Vec<Tally>,
}

fn sweep(text: &str, vary: &[&str], runs: u32, until_seconds: Option<u64>) -> SweepResult {
    let vary = vary.iter().map(ToString::to_string).collect();
    let spec = SweepSpec { vary, runs, until: until_seconds.map(seconds) };
    let sweep = Sweep::new(&scenario(text), &spec).unwrap_or_else(|error| panic!("{}", error.text(Lang::En)));
    let measure = |variant| sweep.measure(variant, 0..runs).expect("no limit is exceeded");
    SweepResult { tallies: (0..sweep.variants().len()).map(measure).collect(), sweep }
}

impl SweepResult {
    fn outage(&self, variant: usize) -> Quantiles {
        self.tallies[variant].unwritable_ms.quantiles().expect("there are runs")
    }

    fn warnings(&self) -> Vec<String> {
        let results = self.sweep.result_warnings(&self.tallies);
        self.sweep.warnings().iter().chain(&results).map(|warning| warning.text(Lang::En)).collect()
    }
}

#[track_caller]
fn assert_only_warning(warnings: &[String], part: &str) {
    assert!(matches!(warnings, [only] if only.contains(part)), "{part}: {warnings:?}");
}

#[test]
fn the_default_end_allows_for_the_slowest_variant() {
    for vary in [
        "mon_lease=5s,15s,60s",
        "mon_lease_ack_timeout_factor=2,20",
        "mon_election_timeout=5s,40s",
        "latency=1ms,900ms",
    ] {
        let result = sweep("monitors 5\nat 100s kill 0", &[vary], 30, None);
        assert_eq!(result.warnings(), [""; 0], "{vary}");
        assert!(result.tallies.iter().all(|tally| tally.leaders().eq([(MonId(1), 30)])), "{vary}");
        assert!((1..result.tallies.len()).all(|index| result.outage(index - 1).median < result.outage(index).median));
    }
    assert_eq!(sweep(&format!("{CRASH}option mon_lease 60s"), &[], 10, None).tallies[0].unrecovered(), 0);
    assert_eq!(sweep(CRASH, &["mon_lease=2s,5s"], 1, None).sweep.until(), scenario(CRASH).default_end());
    assert_eq!(sweep(CRASH, &["mon_lease=86400s"], 1, None).sweep.until(), seconds(86_400));
}

#[test]
fn a_statistic_is_marked_unless_a_later_end_cannot_change_it() {
    let complete = sweep(CRASH, &[], 40, Some(60)).outage(0);
    let mut seen = Vec::new();
    for until in [21, 30, 35, 36, 37, 38, 40, 60] {
        let result = sweep(CRASH, &[], 40, Some(until));
        let (cut, bounds) = (result.outage(0), result.tallies[0].unwritable_ms.lower_bound_flags());
        let values = |it: Quantiles| [it.min, it.median, it.p95, it.max];
        for ((cut, complete), is_bound) in values(cut).into_iter().zip(values(complete)).zip(bounds) {
            assert!(if is_bound { cut <= complete } else { cut == complete }, "{until} s: {cut} and {complete}");
        }
        let marked = result.tallies[0].unwritable_ms.format_quantiles(|ms| ms.to_string()).expect("there are runs");
        assert_eq!(marked.map(|text| text.starts_with('≥')), bounds);
        assert_eq!(result.warnings().concat().contains("lower bounds"), bounds.contains(&true));
        seen.push(bounds);
    }
    assert!([[true; 4], [false, false, true, true], [false; 4]].iter().all(|it| seen.contains(it)), "{seen:?}");
}

#[test]
fn the_random_offset_can_move_an_action_past_the_end() {
    let ends_early = |text, vary, until| sweep(text, &[vary], 20, Some(until)).sweep.ends_early();
    assert!(ends_early(CRASH, "mon_lease=5s", 21) && !ends_early(CRASH, "mon_lease=5s", 23));
    assert!(ends_early(CRASH, "mon_lease=5s,60s", 40));
    assert!(!ends_early("monitors 3\nat 0s kill 0", "mon_lease=5s", 1), "actions at 0 s are not delayed");
}

#[test]
fn added_monitors_start_even_if_the_script_boots_by_name() {
    for script in
        ["at 0s boot 0 1 2", "at 0s boot 2 1\nat 2s boot 0", "at 0s boot 0 1\nat 9s boot", "at 1s boot a b c x"]
    {
        let text = format!("monitors 3\n{script}\n");
        let result = sweep(&text, &["monitors=7"], 2, None);
        assert_eq!((result.tallies[0].unrecovered(), result.warnings()), (0, Vec::new()), "{script}");
        let second = scenario(&format!("{text}compare monitors 7")).second_run().expect("a comparison");
        let monitors = replay(&second, seconds(1)).snapshot().monitors;
        assert!(monitors[3..7].iter().all(|mon| mon.state != "down"), "{script}");
    }
    let text = sweep("monitors 3\nat 0s boot 0 1", &["monitors=5"], 1, None).sweep.scenario(0, 0).to_text();
    assert!(text.contains("boot 0 1 3 4\n"), "mon.c stays down: {text}");
}

#[test]
fn a_setting_without_effect_is_reported_by_sweeps_and_comparisons() {
    let modern = "monitors 3\nedition modern\nmin_mon_release tentacle\nsession messenger\n";
    for (text, vary, compare, part) in [
        (CRASH.to_owned(), "paxos_propose_interval=1s,5s", "option paxos_propose_interval 5s", "has no effect"),
        (format!("{CRASH}option paxos_min_wait 1s\n"), "paxos_min_wait=1s,2s", "option paxos_min_wait 2s", "no effect"),
        (CRASH.to_owned(), "mon_elector_ping_timeout=2s,9s", "option mon_elector_ping_timeout 9s", "in Luminous"),
        (modern.to_owned(), "mon_election_default_strategy=1,3", "option mon_election_default_strategy 3", "existing"),
        (format!("{CRASH}at 0s latency 9ms\n"), "latency=1ms,50ms", "latency 50ms", "`at 0s latency 9ms` overrides"),
        (format!("{modern}at 0s loss 0\n"), "loss=0,0.1", "loss 0.1", "overrides `loss`"),
        (
            format!("{modern}at 5s set_strategy disallow\n"),
            "strategy=classic,connectivity",
            "strategy connectivity",
            "overrides `strategy`",
        ),
    ] {
        assert_only_warning(&sweep(&text, &[vary], 2, None).warnings(), part);
        let player = Player::new(scenario(&format!("{text}compare {compare}")));
        let comparison = Comparison::of(&player).expect("a comparison");
        let warnings: Vec<_> = comparison.warnings().iter().map(|it| it.text(Lang::En)).collect();
        assert_only_warning(&warnings, part);
    }
    let unused = sweep(CRASH, &["mon_lease=2s,5s", "mon_sync_timeout=10s,60s"], 3, None);
    assert_only_warning(&unused.warnings(), "`mon_sync_timeout` had no effect");
}

#[test]
fn the_default_strategy_applies_to_a_new_cluster_unless_a_strategy_is_given() {
    let strategies = |text: &str, vary: &[&str]| -> Vec<Strategy> {
        sweep(text, vary, 1, None).sweep.variants().iter().map(|variant| variant.scenario.strategy).collect()
    };
    let vary = "mon_election_default_strategy=1,3";
    assert_eq!(strategies(NEW_CLUSTER, &[vary]), [Strategy::Classic, Strategy::Connectivity]);
    assert_eq!(strategies(NEW_CLUSTER, &["strategy=classic", vary]), [Strategy::Classic; 2]);
    assert_eq!(strategies(&format!("{NEW_CLUSTER}strategy disallow"), &[vary]), [Strategy::Disallow; 2]);
    let compared = scenario(&format!("{NEW_CLUSTER}compare option mon_election_default_strategy 3"));
    assert_eq!(compared.second_run().expect("a comparison").strategy, Strategy::Connectivity);
}

#[test]
fn the_built_in_comparisons_have_no_warnings() {
    let lessons = [
        include_str!("../../../../../www/course/02-count-the-seats/lesson.txt"),
        include_str!("../../../../../www/course/06-leaving-politely/lesson.txt"),
        include_str!("../../../../../www/course/11-the-best-heard/lesson.txt"),
    ];
    for text in gallery::GALLERY.iter().map(|entry| entry.text).chain(lessons) {
        let comparison = Comparison::of(&Player::new(scenario(text)));
        assert!(comparison.is_none_or(|it| it.warnings().is_empty()), "{text}");
    }
}

#[test]
fn a_sweep_reports_when_it_omits_the_compared_changes() {
    let text = format!("{CRASH}compare option mon_lease 2s");
    let omits = |text, vary| sweep(text, &[vary], 1, None).sweep.omits_compared_changes();
    assert!(omits(&text, "monitors=5") && omits(&text, "mon_lease=5s,9s"));
    assert!(!omits(&text, "mon_lease=5s,2s") && !omits(CRASH, "monitors=5"));
}

#[test]
fn races_at_startup_are_not_outages() {
    for text in [
        "monitors 5\nmon 4 starts down",
        "monitors 5\nat 0s kill 0",
        "monitors 5\nat 0s partition 0 | 1 2 3 4",
        "monitors 7\nlatency 1ms..1s",
        NEW_CLUSTER,
    ] {
        let result = sweep(text, &[], 200, Some(20));
        let elections = result.tallies[0].elections.quantiles().expect("there are runs");
        assert_eq!((result.outage(0).max, elections.max), (0, 0), "{text}");
    }
}

#[test]
fn storms_and_late_arrivals_are_not_startup() {
    for (text, elections) in [("monitors 5\nat 0s cut 0 - 1", 5), ("monitors 3\nat 0s boot 0 1\nat 9s boot 2", 1)] {
        let result = sweep(text, &[], 20, Some(60));
        assert!(result.tallies[0].elections.quantiles().is_some_and(|it| it.median >= elections), "{text}");
    }
}

#[test]
fn a_fault_during_startup_is_reported() {
    let result = sweep("monitors 5\nmon 4 starts down\nat 20s kill 0", &["mon_election_timeout=5s,30s"], 5, None);
    assert_only_warning(&result.warnings(), "In 5 of 10 runs, the first fault occurs during startup");
}

#[test]
fn a_goal_can_be_a_lower_bound() {
    let search =
        |goal: &str, violate| Search::new(&scenario("monitors 3"), &SearchSpec { violate, ..SearchSpec::new(goal) });
    let find = |goal: &str, violate| {
        let search = search(goal, violate).expect("a valid goal");
        search.shrink(search.scan(0..100).hit.expect("a hit"), Lang::En).expect("a hit")
    };
    for name in ["unwritable", "outage"] {
        let found = find(&format!("{name} >= 60s"), false);
        assert!(found.at >= seconds(60) && meets_expectations(&found.scenario));
        assert_eq!(found, find(&format!("{name} <= 60s"), true));
        assert_eq!(found, find(&format!("never {name} >= 60s"), true));
    }
    for goal in ["unwritable >= 60s all_up", "all_up unwritable >= 60s", "outage >= 9s unwritable >= 9s"] {
        let error = search(goal, false).expect_err(goal).text(Lang::En);
        assert!(error.contains("cannot be combined"), "{goal}: {error}");
    }
}

#[test]
fn a_sweep_of_connectivity_in_an_older_release_has_a_caveat() {
    let pacific = sweep("monitors 3\nedition modern\nstrategy connectivity", &[], 1, None);
    assert_only_warning(&pacific.warnings(), "Before Ceph 18.2.8");
}
