//! The text of comparisons, and the histograms of sweeps.

use monscope_core::experiment::{Comparison, Outcome, Quantiles, Sweep, SweepSpec, Tally};
use monscope_core::scenario::gallery;
use monscope_core::text::Lang;
use monscope_core::{Action, MonId, Player, Scenario, Span, Time, parse_scenario};
use monscope_view::panels::histogram::HistogramAxis;
use monscope_view::wording::comparison::{ComparisonSummary, labels};

fn scenario(text: &str) -> Scenario {
    parse_scenario(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn seconds(seconds: u64) -> Time {
    Time::from_ms(seconds * 1_000)
}

/// Replays the scenario from its printed text, as if a user had saved and reopened it.
fn replay(saved: &Scenario, until: Time) -> Player {
    let mut player = Player::new(scenario(&saved.to_text()));
    player.advance_to(until);
    player
}

const KILL: &str = "monitors 3\nedition modern\nsession messenger\nat 12s kill 0\n";

fn comparison(player: &Player) -> Comparison {
    Comparison::of(player).expect("a comparison")
}

#[test]
fn each_change_is_read_printed_and_applied() {
    for (lines, second, names) in [
        ("compare strategy connectivity", "strategy connectivity", ["classic", "connectivity"]),
        ("compare edition luminous", "monitors 3\nengine 1\nsession", ["Pacific", "Luminous"]),
        ("compare monitors 4", "monitors 4", ["3 monitors", "4 monitors"]),
        ("compare option mon_lease 2s", "option mon_lease 2s", ["mon_lease 5s", "mon_lease 2s"]),
        ("compare latency 10ms..20ms", "latency 10ms..20ms", ["latency 1ms..5ms", "latency 10ms..20ms"]),
        ("compare loss 0.1", "loss 0.1", ["loss 0", "loss 0.1"]),
        ("compare at 20s restart 0", "at 12s kill 0\nat 20s restart 0", ["no action", "restart mon.a"]),
        ("compare without 12s kill 0\ncompare at 12s pause 0", "boot\nat 12s pause 0", ["kill mon.a", "pause mon.a"]),
        (
            "compare without 12s kill 0\ncompare at 13s kill 0",
            "boot\nat 13s kill 0",
            ["kill mon.a (run 1)", "kill mon.a (run 2)"],
        ),
    ] {
        let first = scenario(&format!("{KILL}{lines}"));
        assert!(first.to_text().contains(lines), "{}", first.to_text());
        assert_eq!(scenario(&first.to_json()), first);
        assert_eq!(labels(&first, Lang::En), names);
        let text = comparison(&Player::new(first)).second().to_text();
        assert!(text.contains(second) && !text.contains("compare"), "{lines}:\n{text}");
    }
}

#[test]
fn an_injected_fault_goes_to_both_runs() {
    let mut player = replay(&scenario("monitors 3\ncompare monitors 5"), seconds(10));
    let before = comparison(&player);
    player.apply(Action::Kill(vec![MonId(0), MonId(1)])).expect("a valid action");
    assert!(!before.is_current(&player));

    let second = replay(comparison(&player).second(), seconds(40));
    player.advance_to(seconds(40));
    assert_eq!((player.world().serving(), second.world().serving()), (None, Some(MonId(2))));
    let difference = ComparisonSummary::new(&player, &second, Lang::En);
    assert!(difference.sentence.ends_with("longer with “3 monitors” than with “5 monitors”."), "{difference:?}");
    let rows = difference.rows.map(|row| (row.leader_text(Lang::En), row.elections));
    assert_eq!(rows, [("none".to_owned(), 0), ("mon.c".to_owned(), 1)]);
    assert_eq!(Outcome::of(player.world()).blocked, Span::from_secs(30));
    assert_eq!(scenario(&player.document().to_text()).compare.len(), 1, "the saved run is still a comparison");
}

#[test]
fn a_comparison_reports_nothing_about_a_run_after_it_has_stopped() {
    let first = scenario("monitors 15\ncompare at 10s pause 0 1 2 3 4 5 6\ncompare at 10s kill 7");
    let second = replay(&first.second_run().expect("a comparison"), seconds(4_000));
    let ComparisonSummary { sentence, rows } =
        ComparisonSummary::new(&replay(&first, seconds(4_000)), &second, Lang::En);
    assert!(second.is_full() && sentence.contains("stopped at"), "{sentence}");
    assert!(rows[1].leader_text(Lang::En) == "unknown" && rows[1].blocked < Span::from_secs(2_000), "{rows:?}");
    assert_eq!(rows.map(|row| row.blocked_text(Lang::En).starts_with('≥')), [false, true]);
}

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

#[test]
fn each_bar_has_a_run_from_its_own_range() {
    let sweep = plan(&gallery::first(), &spec(&[], 100));
    let tally = &tallies(&sweep)[0];
    let axis = HistogramAxis::fitting([&tally.unwritable_ms], 40);
    let bins = tally.unwritable_ms.histogram(axis.bin_width);
    assert_eq!(bins.iter().map(|bin| bin.count).sum::<u32>(), 100);
    for bin in bins {
        let value = blocked(&sweep.measure(0, bin.run..bin.run + 1).expect("no limit is exceeded")).max;
        assert!((bin.from..bin.from + axis.bin_width).contains(&value) && value < axis.end());
    }
}
