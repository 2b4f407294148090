//! A run that real monitors logged, for the same stage and strip as a simulated one. What is only concluded is hatched,
//! and what nobody knows is dotted, with a question mark.

mod overview;
mod scene;
mod story;
mod strip;

pub use overview::Overview;
pub use story::Told;
pub use strip::{RecordedStrip, Window};

use serde::Serialize;

use crate::diagnosis;
use crate::input::logs::{Instant, Run, Sure};
use crate::input::{Evidence, Input};
use crate::mon::rank::MONITORS_MAX;
use crate::mon::{MonId, Time};
use crate::text::Phrase;
use crate::view::timeline::Facts;

/// How something is known, as a look.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Known {
    InLog,
    Concluded,
    Unknown,
}

impl From<Sure> for Known {
    fn from(sure: Sure) -> Self {
        match sure {
            Sure::InLog => Self::InLog,
            Sure::Concluded => Self::Concluded,
            Sure::Unknown => Self::Unknown,
        }
    }
}

impl Known {
    const fn phrase(self) -> Phrase {
        match self {
            Self::InLog => Phrase::RecordedInLog,
            Self::Concluded => Phrase::RecordedConcluded,
            Self::Unknown => Phrase::RecordedUnknown,
        }
    }
}

/// What logs tell, ready to be looked at. Its time begins with the first line.
#[derive(Debug)]
pub struct Recorded {
    run: Run,
    /// Who stands where on the stage: places in [`Run::monitors`], by rank.
    mons: Vec<usize>,
    begin: Instant,
    end: Time,
    facts: Facts,
    story: Vec<story::Entry>,
    evidence: Evidence,
}

impl Recorded {
    /// Like [`Self::new`], with the findings of the diagnosis in the overview.
    pub fn of_input(Input { mut run, evidence, .. }: Input) -> Self {
        diagnosis::add_next_steps(&mut run, &evidence.install);
        Self { evidence, ..Self::new(run) }
    }

    pub fn new(run: Run) -> Self {
        let mut mons = run.members();
        mons.truncate(MONITORS_MAX);
        let begin = run.from.unwrap_or_default();
        let mut recorded = Self {
            mons,
            begin,
            end: Time::ZERO,
            facts: Facts::default(),
            story: story::of(&run),
            run,
            evidence: Evidence::default(),
        };
        recorded.end = recorded.time(recorded.run.to.unwrap_or_default());
        recorded.facts = recorded.facts();
        recorded
    }

    pub const fn run(&self) -> &Run {
        &self.run
    }

    pub const fn end(&self) -> Time {
        self.end
    }

    fn time(&self, at: Instant) -> Time {
        Time(u64::try_from(at.since(self.begin)).unwrap_or_default())
    }

    fn instant(&self, at: Time) -> Instant {
        self.begin.plus(i64::try_from(at.0).unwrap_or(i64::MAX))
    }

    fn mon(&self, place: usize) -> Option<MonId> {
        let id = self.mons.iter().position(|mon| *mon == place)?;
        Some(MonId(id as u8))
    }

    /// `09:14:23`; with the day where the logs go over several.
    pub fn clock(&self, at: Time) -> String {
        let at = self.instant(at);
        let text = at.to_string();
        match self.end.0 > 86_400_000_000 {
            true => [&text[5..10], " ", &text[11..19]].concat(),
            false => at.time_of_day(),
        }
    }
}
