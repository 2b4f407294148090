//! Runs with pinned results, which must be bit-identical natively and in the browser.

use monscope_core::experiment::{GoalPreset, Search, Sweep, SweepSpec};
use monscope_core::mon::{Edition, MonId, Span, Strategy, Time};
use monscope_core::player::Player;
use monscope_core::scenario::gallery;
use monscope_core::sim::{Action, How};
use monscope_core::text::Lang;

use crate::cluster::scenario;

/// The hash of every event of [`run`]. If it changes, old links replay differently; see `scenario::ENGINE`.
pub const HASH: u64 = 0x40b7_4fa6_98d3_be1a;

/// Two minutes of nine monitors with a crash, a partition, a pause, a one-way cut and an exit.
pub fn run() -> Player {
    let mon = |i| MonId(i);
    let mut player = Player::new(scenario(9, 2_026));
    let actions = [
        (12, Action::Kill(vec![mon(0)])),
        (40, Action::Partition { groups: vec![vec![mon(1), mon(2)], (3..9).map(mon).collect()], how: How::Drop }),
        (55, Action::Heal(None)),
        (70, Action::Pause(vec![mon(4)])),
        (75, Action::Restart(vec![mon(0)])),
        (84, Action::Resume(vec![mon(4)])),
        (90, Action::Cut { from: mon(0), to: mon(3), both: false, how: How::Drop }),
        (100, Action::QuorumExit(mon(8))),
    ];
    for (seconds, action) in actions {
        player.advance_to(Time::from_ms(seconds * 1_000));
        // Cannot fail: every monitor named above exists.
        let _result = player.apply(action);
    }
    player.advance_to(Time::from_ms(120_000));
    player
}

/// The hash of every event of [`run_modern`].
pub const HASH_MODERN: u64 = 0x9fa5_845b_9290_da5f;

/// Two minutes of five monitors under the connectivity strategy, with a broken link and a crash.
pub fn run_modern() -> Player {
    let mut scenario = scenario(5, 2_026);
    scenario.edition = Edition::Modern;
    scenario.strategy = Strategy::Connectivity;
    scenario.rank_order = scenario.default_rank_order();
    // A short half-life, so that the scores change enough to affect elections.
    scenario.options.mon_con_tracker_score_halflife = Span::from_secs(60);
    let mut player = Player::new(scenario);
    let (from, to, both, how) = (MonId(0), MonId(1), true, How::Drop);
    let actions = [
        (20, Action::Cut { from, to, both, how }),
        (45, Action::Kill(vec![MonId(2)])),
        (70, Action::Restart(vec![MonId(2)])),
        (80, Action::Heal(None)),
        (100, Action::Disallow(MonId(0))),
    ];
    for (seconds, action) in actions {
        player.advance_to(Time::from_ms(seconds * 1_000));
        let _result = player.apply(action);
    }
    player.advance_to(Time::from_ms(120_000));
    player
}

/// What [`experiments`] returns, natively and in wasm.
pub const EXPERIMENTS: &str = "16177 23151 37527 38456; 7305 9034 10117 10168; run 59, 1 faults, at 27.400";

/// The results of a small sweep and a search.
pub fn experiments() -> String {
    let spec = SweepSpec { vary: vec!["strategy=classic,connectivity".to_owned()], runs: 20, until: None };
    let sweep = Sweep::new(&gallery::find("broken-link").expect("a story").scenario(), &spec).expect("a valid sweep");
    let mut results = String::new();
    for variant in 0..2 {
        let blocked =
            sweep.measure(variant, 0..20).expect("no limit is exceeded").unwritable_ms.quantiles().expect("20 runs");
        results += &format!("{} {} {} {}; ", blocked.min, blocked.median, blocked.p95, blocked.max);
    }
    let search = Search::new(&gallery::first(), &GoalPreset::TwoLeaders.spec()).expect("a valid search");
    let hit = search.scan(0..1_000).hit.expect("a hit");
    let found = search.shrink(hit, Lang::En).expect("a hit");
    results + &format!("run {hit}, {} faults, at {}", found.faults.len(), found.at)
}
