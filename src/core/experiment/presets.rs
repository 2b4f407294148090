//! The page's preset experiments. They define only the inputs; results are always computed.

use super::{FaultKind, SearchSpec, SweepSpec};
use crate::mon::{Time, named};
use crate::scenario::{Scenario, parse};
use crate::text::{Lang, Phrase, phrase};

/// A scenario in which a peon is paused for 6 s, and the leader crashes later.
const STALL_THEN_CRASH: &str = "\
monitors 5
at 10s pause 4
at 16s resume 4
at 30s kill 0
";

/// Returns a sweep that shows the trade-off of a shorter lease: faster failover, but needless elections when a monitor
/// stalls.
pub fn shorter_lease(lang: Lang) -> (Scenario, SweepSpec) {
    let Ok(scenario) = parse(STALL_THEN_CRASH) else { unreachable!("the preset is valid") };
    let scenario = Scenario { title: lang.text(phrase::SweepPresetTitle).to_owned(), ..scenario };
    let until = Some(Time::from_ms(90_000));
    (scenario, SweepSpec { vary: vec!["mon_lease=2s,5s,10s".to_owned()], runs: 1_000, until })
}

named! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum GoalPreset by label -> Phrase {
        TwoLeaders => phrase::FindTwoLeaders,
        RepeatedElections => phrase::FindRepeatedElections,
        LeftOut => phrase::FindLeftOut,
    }
}

impl GoalPreset {
    pub fn spec(self) -> SearchSpec {
        match self {
            Self::TwoLeaders => SearchSpec::new("two_leaders"),
            // Require seven elections, so that restarts alone cannot reach the goal within the default limit of three
            // faults.
            Self::RepeatedElections => SearchSpec::new("all_up elections >= 7 from 60s to 120s"),
            // Allow only one cut link. Other faults reach this goal trivially: a restarted or isolated monitor is not
            // in the quorum.
            Self::LeftOut => SearchSpec { faults: vec![FaultKind::Cut], max_faults: 1, ..SearchSpec::new("left_out") },
        }
    }
}
