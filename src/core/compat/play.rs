//! The former `play` module, kept for compatibility with release `432a30c`. New code uses `player`.

pub use crate::player::breakpoints::Breakpoint as Stop;
pub use crate::player::clock::Clock;
pub use crate::player::expectations::{Met, Score};
pub use crate::player::leadership::Reign;
pub use crate::player::{FLIGHTS_MAX, Target as Wanted, is_mark};

/// The former path of `player::Player`. This is a type alias because a re-export cannot trigger a deprecation warning.
pub type Player = crate::player::Player;

pub mod clock {
    pub use crate::player::clock::{Clock, SPEED_MAX, SPEED_MIN};
}

pub mod expect {
    pub use crate::player::expectations::{Met, Score, holds};
}

pub mod history {}

pub mod lines {
    pub use crate::player::api::json_lines::line;
}

pub mod program {
    pub use crate::player::api::calls::{Call, EventRange as Wanted, News, Stretch};
    use crate::player::api::{calls, json_lines};
    use crate::scenario::syntax::json;
    use crate::scenario::{DocError, Place, Scenario};
    use crate::text::Lang;

    pub fn read_object(json_text: &str) -> Result<Scenario, DocError> {
        calls::read_object(&json::parse(json_text).map_err(|error| error.at(Place::NOWHERE))?)
    }

    pub fn problem(error: &DocError, lang: Lang) -> String {
        json_lines::line(&calls::Problem::new(error, lang))
    }
}

pub mod reign {
    pub use crate::player::leadership::Reign;
}

pub mod snapshot {
    pub use crate::player::api::snapshot::{
        EventView, LinkView, MessageView, MonitorView, Snapshot, TimerView, ViolationView,
    };
}

pub mod stop {
    pub use crate::player::breakpoints::{Breakpoint as Stop, STOPS_MAX};
}

pub mod timeline {
    pub use crate::player::script::Timeline;
    use crate::scenario::Scripted;

    #[doc(hidden)]
    impl Timeline {
        #[deprecated(note = "use `Player::script`")]
        pub fn entries(&self) -> &[Scripted] {
            &self.entries
        }

        #[deprecated]
        pub const fn done(&self) -> usize {
            self.applied_count
        }
    }
}

pub mod tour {
    pub use crate::player::tour::{LEADER, Pace, Part, STOPS, TourStep as Stop, decision, player};
}

pub mod whatif {
    pub use crate::experiment::{Answer, Case, RUNS, Run, WhatIf, as_printed};
}
