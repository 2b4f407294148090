//! The scenario as a value, whatever form it was written in.

use super::lesson_spec::LessonSpec;
use super::{Change, Overlays};
pub use crate::mon::Edition;
pub use crate::mon::State as StateName;
pub use crate::mon::elector::modern::Strategy;
use crate::mon::monmap::Rules;
use crate::mon::{Branch, Kind, LeaseState, MonId, Name, Options, RankSet, Release, Span, Time, named};
use crate::sim::Cluster;
pub use crate::sim::cluster::{MonSpec, Starts, default_addr, default_name};
pub use crate::sim::{Action, Address, BadAction, Deed, HealLink, How, Network, Session, Share};
use crate::text::{Lang, Phrase, Said};

/// The number of the rules that runs follow. It is raised whenever the same document plays differently: when a hash in
/// `tests/support/golden.rs` changes. A saved run names it.
pub const ENGINE: u32 = 1;

/// A cluster, its network and a script of actions. Create one with [`parse_scenario`](crate::parse_scenario).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scenario {
    /// The title; may be empty.
    pub title: String,
    /// The monitors, in the order of the document: a monitor's index here is its [`MonId`]. Those without a seat in the
    /// first map come last.
    #[doc(hidden)]
    pub monitors: Vec<MonSpec>,
    #[doc(hidden)]
    pub rank_order: RankOrder,
    /// The epoch of the monmap they all hold (1 unless imported); 0: a cluster that doesn't exist yet.
    #[doc(hidden)]
    pub monmap_epoch: u32,
    #[doc(hidden)]
    pub fsid: Option<String>,
    #[doc(hidden)]
    pub edition: Edition,
    #[doc(hidden)]
    pub strategy: Strategy,
    #[doc(hidden)]
    pub disallowed: Vec<MonId>,
    #[doc(hidden)]
    pub tiebreaker: Option<MonId>,
    /// The monitors that stretch mode has marked down, ascending: nor may they.
    #[doc(hidden)]
    pub marked_down: Vec<MonId>,
    /// What release a monitor must be of at least (`min_mon_release`); `None`: the edition's.
    #[doc(hidden)]
    pub min_release: Option<Release>,
    /// The seed for random latencies and losses. Change it to get another run of the same script.
    pub seed: u64,
    #[doc(hidden)]
    pub network: Network,
    #[doc(hidden)]
    pub options: Options,
    /// What is done and when, in order of time (equal times: in order of the document).
    #[doc(hidden)]
    pub script: Vec<Scripted>,
    /// What is done again and again; kept as written, [`Scenario::timeline`] has it expanded.
    #[doc(hidden)]
    pub every: Vec<Every>,
    #[doc(hidden)]
    pub notes: Vec<Note>,
    /// What the author expects, in the order in which it falls due.
    #[doc(hidden)]
    pub expects: Vec<Expect>,
    /// Questions to a reader; on the page, time stops at each until it was answered.
    #[doc(hidden)]
    pub asks: Vec<Ask>,
    /// Ids, translations, rules and actions for the title, notes and questions.
    #[doc(hidden)]
    pub lesson: LessonSpec,
    /// Sections that the page repeats.
    #[doc(hidden)]
    pub loops: Vec<Loop>,
    /// The overlays that the stage shows.
    #[doc(hidden)]
    pub overlays: Overlays,
    /// The changes that make a second run to compare with this one. Empty: there is no comparison.
    #[doc(hidden)]
    pub compare: Vec<Change>,
    #[doc(hidden)]
    pub origin: Origin,
    /// What of a printed cluster was not understood, or guessed; for whoever opens it, and no part of the document.
    #[doc(hidden)]
    pub import_remarks: Vec<Said>,
    /// The [`ENGINE`] that played it when it was saved; `None`: no run was saved, somebody wrote it.
    #[doc(hidden)]
    pub engine: Option<u32>,
}

named! {
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum RankOrder by name {
        #[default]
        ByAddress => "by_address",
        /// The list of the document: modern maps say so, and an imported map whose ranks don't follow its addresses
        /// keeps them.
        AsListed => "as_listed",
    }
}

named! {
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum By by name {
        #[default]
        Author => "author",
        /// A person at the page, while it ran.
        User => "user",
    }
}

impl From<BadAction> for Said {
    fn from(bad: BadAction) -> Self {
        let (phrase, mon) = match bad {
            BadAction::Unknown(mon) => (Phrase::BadUnknown, mon),
            BadAction::SelfLink(mon) => (Phrase::BadSelfLink, mon),
            BadAction::Twice(mon) => (Phrase::BadTwice, mon),
            BadAction::Range => return Phrase::BadRange.into(),
            BadAction::Lossless => return Phrase::DocLossless.into(),
            BadAction::Number => return Phrase::BadNumber.into(),
        };
        phrase.with("mon", u64::from(mon.0))
    }
}

impl std::fmt::Display for BadAction {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&Said::from(*self).text(Lang::En))
    }
}

impl std::error::Error for BadAction {}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scripted {
    pub at: Time,
    pub action: Action,
    pub by: By,
}

/// Something done again and again: `every 20s from 20s to 200s kill 2 then restart 2 after 5s`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Every {
    /// From one time to the next; never zero.
    pub period: Span,
    pub from: Time,
    /// No time after this one (what follows it by `then` may come later).
    pub to: Time,
    pub action: Action,
    pub then: Vec<Then>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Then {
    /// How long after the action before it.
    pub after: Span,
    pub action: Action,
}

impl Every {
    pub fn count(&self) -> u64 {
        let rounds = self.to.since(self.from).0 / self.period.0.max(1) + 1;
        rounds.saturating_mul(1 + self.then.len() as u64)
    }

    pub(crate) fn expand_into(&self, script: &mut Vec<Scripted>) {
        let mut round = self.from;
        while round <= self.to {
            let mut at = round;
            let mut push = |at, action: &Action| {
                script.push(Scripted { at, action: action.clone(), by: By::Author });
            };
            push(at, &self.action);
            for then in &self.then {
                at += then.after;
                push(at, &then.action);
            }
            round += Span(self.period.0.max(1));
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    pub at: Time,
    /// What is said; plain text, never markup.
    pub text: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expect {
    pub when: When,
    /// It must *not* be so (`never …`).
    pub never: bool,
    pub what: Vec<Condition>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    At(Time),
    /// At this instant or some time before it.
    By(Time),
}

impl When {
    pub const fn time(self) -> Time {
        match self {
            Self::At(t) | Self::By(t) => t,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// `leader R`: this monitor leads with its whole quorum behind it; `None`: nobody does.
    Leader(Option<MonId>),
    /// `quorum …`: exactly these ranks follow the one leader (itself included).
    Quorum(RankSet),
    State(MonId, StateName),
    Epoch(u32),
    Victories(u32),
    /// `branch ID [mon M]`: this branch was taken (by this monitor) since the beginning.
    BranchTaken(Branch, Option<MonId>),
    TwoLeaders,
    Leaders(u32),
    /// `outage <= S`: the longest stretch without a leader so far is no longer than this.
    Outage(Span),
    /// `unwritable <= S`: the longest stretch in which no map could be updated so far is no longer than this.
    Unwritable(Span),
    /// `serving`: a leader has its whole quorum running, reachable both ways and following it.
    Serving,
    Elections {
        count: u32,
        from: Time,
        to: Time,
    },
    Messages {
        kind: Kind,
        most: u32,
        from: Time,
        to: Time,
    },
    Violation(Option<String>),
    MonmapEpoch(MonId, u32),
    LastCommitted(MonId, u64),
    /// `lease M valid` or `lease M expired`, by the monitor's own clock. Neither holds if it has no lease.
    Lease(MonId, LeaseState),
    /// `clock_warning M`: `MON_CLOCK_SKEW` names this monitor; `None`: there is no such warning.
    ClockWarning(Option<MonId>),
    /// `all_up`: every monitor in the newest monmap is running, and none is paused.
    AllUp,
    /// `left_out`: a quorum exists, and a running monitor of its monmap is not in it.
    LeftOut,
    /// `elections >= N from T to T`: at least this many elections were won in that period.
    ElectionsAtLeast {
        count: u32,
        from: Time,
        to: Time,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ask {
    pub at: Time,
    pub question: String,
    pub answers: Vec<Answer>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answer {
    pub text: String,
    pub right: bool,
    /// What to say to somebody who gives it.
    pub because: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Loop {
    pub from: Time,
    pub to: Time,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Origin {
    #[default]
    Written,
    Ceph {
        /// Which command printed it, as a person would type it (`ceph mon dump`).
        command: &'static str,
        /// The monitors that were outside the quorum it names, and so start down.
        down: Vec<MonId>,
        led: Led,
    },
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Led {
    /// The input does not show whether there is a quorum.
    #[default]
    Unsaid,
    /// The monitors that answered are in no quorum. The others may have one.
    Nobody,
    Mon(MonId),
    /// The input shows a quorum, but does not name its leader.
    Unnamed,
}

#[doc(hidden)]
impl Scenario {
    /// An existing cluster of `n` monitors, with every default; nothing is done to it.
    pub fn of(n: usize) -> Self {
        Self { monitors: (0..n).map(MonSpec::nth).collect(), monmap_epoch: 1, ..Self::default() }
    }

    /// `min_mon_release` or its default: the oldest release if every initial member names one, but at least the
    /// edition's.
    pub(crate) fn effective_min_release(&self) -> Release {
        let oldest = self.monitors.iter().filter(|mon| mon.seat).map(|mon| mon.release).min().flatten();
        self.min_release.unwrap_or(oldest.unwrap_or_default().max(self.edition.release()))
    }

    pub fn cluster(&self) -> Cluster {
        let names = |mons: &[MonId]| mons.iter().map(|mon| Name(mon.0)).collect();
        Cluster {
            monitors: self.monitors.clone(),
            by_addr: self.by_addr(),
            monmap_epoch: self.monmap_epoch,
            rules: Rules {
                strategy: self.strategy,
                disallowed: names(&self.disallowed),
                tiebreaker: self.tiebreaker.map(|mon| Name(mon.0)),
                marked_down: names(&self.marked_down),
                min_release: self.effective_min_release(),
                removed: RankSet::EMPTY,
            },
            edition: self.edition,
            options: self.options,
            network: self.network,
            seed: self.seed,
        }
    }

    /// Where a run ends unless another time is given: 30 s after the last time in the scenario.
    pub fn default_end(&self) -> Time {
        let actions = self.timeline().last().map(|action| action.at);
        let changes = self.compare.iter().filter_map(|change| change.action()).map(|(at, _)| at);
        let notes = self.notes.iter().map(|note| note.at);
        let questions = self.asks.iter().map(|ask| ask.at);
        let expectations = self.expects.iter().map(|expect| expect.when.time());
        let times = actions.into_iter().chain(changes).chain(notes).chain(questions).chain(expectations);
        times.max().unwrap_or_default() + Span::from_secs(30)
    }

    /// Everything that is done, in order of time, with what is done again and again written out. At equal times
    /// the script goes first. Where the script boots nobody that has a seat, everybody boots at 0 s. Each question
    /// adds the actions of its first right answer.
    pub fn timeline(&self) -> Vec<Scripted> {
        let mut all = self.script.clone();
        let seated = |id: &MonId| self.monitors.get(id.index()).is_some_and(|mon| mon.seat);
        let boots =
            |action: &Action| matches!(action, Action::Boot(mons) if mons.is_empty() || mons.iter().any(seated));
        if !all.iter().any(|scripted| boots(&scripted.action)) {
            all.insert(0, Scripted { at: Time::ZERO, action: Action::Boot(Vec::new()), by: By::Author });
        }
        for every in &self.every {
            every.expand_into(&mut all);
        }
        all.extend((0..self.asks.len()).flat_map(|ask| self.answer_script(ask, None)).cloned());
        all.sort_by_cached_key(|scripted| scripted.at.0);
        all
    }
}
