//! Runs per second on one core: five monitors for 60 simulated seconds, with one leader failure.

use divan::Bencher;
use divan::counter::ItemsCount;
use monscope_core::experiment::{Sweep, SweepSpec};
use monscope_core::input;
use monscope_core::mon::Time;
use monscope_core::player::Player;

/// `make bench-smoke` sets the variable.
const RUNS: u32 = if option_env!("BENCH_SMOKE").is_some() { 2 } else { 100 };
const VARIANTS: [&str; 2] = ["edition=luminous", "strategy=connectivity"];

fn main() {
    divan::main();
}

fn leader_failure(vary: &str) -> Sweep {
    let scenario = input::read(include_str!("leader-failure.txt")).expect("the scenario is valid");
    let spec = SweepSpec { vary: vec![vary.to_owned()], runs: RUNS, until: Some(Time::from_ms(60_000)) };
    Sweep::new(&scenario, &spec).expect("the sweep is valid")
}

#[divan::bench(args = VARIANTS)]
fn sweep(bencher: Bencher<'_, '_>, vary: &str) {
    let sweep = leader_failure(vary);
    bencher.counter(ItemsCount::new(RUNS)).bench(|| sweep.measure(0, 0..RUNS));
}

/// The same runs with history and invariant checks, as the page plays them.
#[divan::bench(args = VARIANTS)]
fn player(bencher: Bencher<'_, '_>, vary: &str) {
    let sweep = leader_failure(vary);
    bencher.counter(ItemsCount::new(RUNS)).bench(|| {
        for run in 0..RUNS {
            let mut player = Player::new(sweep.scenario(0, run));
            player.advance_to(sweep.until());
            divan::black_box(player);
        }
    });
}
