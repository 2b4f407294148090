//! Every action survives the stored form of a run.

use monscope_core::mon::Time;
use monscope_core::player::api::calls::Call;
use monscope_core::scenario::parse;
use monscope_test_support::arbitrary::arb_action;
use monscope_test_support::cases::scaled;
use monscope_view::session::{Model, SavedRun};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::tab::{Condition, Tab};
use super::walk::start;

proptest! {
    #![proptest_config(ProptestConfig {
        cases: scaled(1_000),
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(147),
        ..ProptestConfig::default()
    })]

    #[test]
    fn any_action_is_restored(
        text in prop::sample::select(&["monitors 5", "monitors mon.3 mon.1 x y z\nedition modern"][..]),
        at_us in 0..3_000_000_u64,
        action in arb_action(5),
    ) {
        let run = SavedRun::from_scenario(parse(text).expect("a valid scenario"));
        let mut session = start(&SavedRun { moment: (Time(at_us), None), ..run });
        // The page offers only the actions that the scenario accepts as a line.
        let line = session.player().scenario().action_line(Time(at_us), &action);
        if parse(&format!("{text}\n{line}")).is_err() || session.call(Call::Apply(action)).0.is_err() {
            return Ok(());
        }
        prop_assert_eq!(Tab::new(Condition::Working).reload(&session, |_| false).saved(), session.saved());
    }
}
