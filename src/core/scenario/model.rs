//! The scenario data model, independent of the file format.

use std::collections::BTreeSet;

use super::lesson::{QuestionKind, TaskRules, Translations};
use super::{Change, Hide, Overlays};
use crate::mon::monmap::Rules;
use crate::mon::{
    Branch, Edition, Kind, LeaseState, MonId, Name, Options, RankSet, Release, RulesOff, Span, State, Strategy, Time,
    named,
};
use crate::sim::{Action, BadAction, Cluster, MonSpec, Network, Starts};
use crate::text::{LocalizedText, phrase};

/// The version of the simulation's behavior, recorded in saved runs. Increment it when correct runs deliberately play
/// differently, as with new timing or random numbers. Correcting a wrong result keeps it, and needs an upgrade note.
pub const ENGINE: u32 = 1;

/// A cluster, its network and a script of actions. Create one with [`parse_scenario`](crate::parse_scenario).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scenario {
    /// The title; may be empty.
    pub title: String,
    #[doc(hidden)]
    pub title_translations: Translations,
    /// The monitors in document order, indexed by [`MonId`]. Monitors outside the initial monmap come last.
    #[doc(hidden)]
    pub monitors: Vec<MonSpec>,
    #[doc(hidden)]
    pub rank_order: RankOrder,
    /// The epoch of the initial monmap. Defaults to 1, and is 0 for a new cluster.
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
    /// The monitors that stretch mode has marked down, in ascending order. They cannot become leader.
    #[doc(hidden)]
    pub marked_down: Vec<MonId>,
    /// The oldest release allowed to join (`min_mon_release`). `None` selects the default.
    #[doc(hidden)]
    pub min_release: Option<Release>,
    /// The seed for random latencies and losses. Change it to get another run of the same script.
    pub seed: u64,
    #[doc(hidden)]
    pub network: Network,
    #[doc(hidden)]
    pub options: Options,
    /// The election rules that are turned off. Empty unless the edition is Luminous.
    #[doc(hidden)]
    pub rules_off: RulesOff,
    /// The scripted actions, sorted by time and then by document order.
    #[doc(hidden)]
    pub script: Vec<Scripted>,
    /// The repeated actions, as written. [`Scenario::timeline`] expands them.
    #[doc(hidden)]
    pub every: Vec<Every>,
    #[doc(hidden)]
    pub notes: Vec<Note>,
    /// The expectations, sorted by time.
    #[doc(hidden)]
    pub expects: Vec<Expect>,
    /// Questions for the reader. The page pauses at each one until it is answered.
    #[doc(hidden)]
    pub questions: Vec<Question>,
    /// The time ranges that the page plays repeatedly.
    #[doc(hidden)]
    pub loops: Vec<Loop>,
    /// The optional layers of detail that the cluster view shows.
    #[doc(hidden)]
    pub overlays: Overlays,
    /// The details that the cluster view leaves out. Like the notes, these lines belong to the story.
    #[doc(hidden)]
    pub hide: Vec<Hide>,
    /// The changes that define a second run to compare with this one. Empty if there is no comparison.
    #[doc(hidden)]
    pub compare: Vec<Change>,
    #[doc(hidden)]
    pub origin: Origin,
    /// Warnings about imported input that was ignored or guessed. They are not saved with the document.
    #[doc(hidden)]
    pub import_remarks: Vec<LocalizedText>,
    /// The [`ENGINE`] version that saved this run. `None` if the document is not a saved run.
    #[doc(hidden)]
    pub engine: Option<u32>,
    /// The English message about the rule that a hand-in has broken. Only the text format saves it.
    #[doc(hidden)]
    pub unsolved_comment: Option<String>,
}

named! {
    /// The rule that assigns the initial ranks.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum RankOrder by name {
        #[default]
        ByAddress => "by_address",
        /// Ranks follow document order, as in modern monmaps and in imported maps that are not sorted by address.
        AsListed => "as_listed",
    }
}

named! {
    /// The source of an action: the scenario's author or the user.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum By by name {
        #[default]
        Author => "author",
        /// The user applied the action during a run.
        User => "user",
    }
}

impl From<BadAction> for LocalizedText {
    fn from(error: BadAction) -> Self {
        let (phrase, mon) = match error {
            BadAction::Unknown(mon) => (phrase::BadUnknown, mon),
            BadAction::SelfLink(mon) => (phrase::BadSelfLink, mon),
            BadAction::Twice(mon) => (phrase::BadTwice, mon),
            BadAction::Range => return phrase::BadRange.into(),
            BadAction::Lossless => return phrase::DocLossless.into(),
            BadAction::Number => return phrase::BadNumber.into(),
        };
        phrase.with("mon", u64::from(mon.0))
    }
}

/// An action in a script, with its time and source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scripted {
    pub at: Time,
    pub action: Action,
    pub by: By,
}

/// A repeated action: `every 20s from 20s to 200s kill 2 then restart 2 after 5s`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Every {
    /// The interval between repetitions; never zero.
    pub period: Span,
    pub from: Time,
    /// The latest time at which a repetition can start. Its `then` actions may run later.
    pub to: Time,
    pub action: Action,
    pub then: Vec<Then>,
}

/// A follow-up to a repeated action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Then {
    /// The delay after the previous action.
    pub after: Span,
    pub action: Action,
}

impl Every {
    /// Returns the total number of actions that this line expands to.
    pub fn count(&self) -> u64 {
        let period = self.period.max(Span::MICROSECOND);
        let repetition_count = self.to.since(self.from).as_micros() / period.as_micros() + 1;
        repetition_count.saturating_mul(1 + self.then.len() as u64)
    }

    pub fn expand_into(&self, script: &mut Vec<Scripted>) {
        let mut repetition_start = self.from;
        while repetition_start <= self.to {
            let mut at = repetition_start;
            script.push(Scripted { at, action: self.action.clone(), by: By::Author });
            for follow_up in &self.then {
                at += follow_up.after;
                script.push(Scripted { at, action: follow_up.action.clone(), by: By::Author });
            }
            repetition_start += self.period.max(Span::MICROSECOND);
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Note {
    pub at: Time,
    /// Plain text, never interpreted as markup.
    pub text: String,
    pub translations: Translations,
}

/// An `expect` line: conditions that must all hold at or by a time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expect {
    pub when: When,
    /// Whether the expectation is negated (`never …`).
    pub never: bool,
    pub conditions: Vec<Condition>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    At(Time),
    /// At or before this time.
    By(Time),
}

impl When {
    pub const fn time(self) -> Time {
        match self {
            Self::At(time) | Self::By(time) => time,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// `leader R`: this monitor is the leader, and its whole quorum follows it. `None` means that there is no leader.
    Leader(Option<MonId>),
    /// `quorum …`: there is a leader whose quorum consists of exactly these ranks.
    Quorum(RankSet),
    State(MonId, State),
    Epoch(u32),
    Victories(u32),
    /// `branch ID [mon M]`: this decision branch has been taken at some point, by monitor `M` if one is given.
    BranchTaken(Branch, Option<MonId>),
    TwoLeaders,
    Leaders(u32),
    /// `outage <= S`: no period without a leader has been longer than this.
    Outage(Span),
    /// `unwritable <= S`: map updates have never been blocked for longer than this.
    Unwritable(Span),
    /// `serving`: there is a leader, and every member of its quorum is running, is following it, and can exchange
    /// messages with it.
    Serving,
    Elections {
        count: u32,
        from: Time,
        to: Time,
    },
    Messages {
        kind: Kind,
        max_count: u32,
        from: Time,
        to: Time,
    },
    Violation(Option<String>),
    MonmapEpoch(MonId, u32),
    LastCommitted(MonId, u64),
    /// `lease M valid` or `lease M expired`, by the monitor's own clock. Neither holds if it has no lease.
    Lease(MonId, LeaseState),
    /// `clock_warning M`: the `MON_CLOCK_SKEW` warning names this monitor. `None` means that there is no such warning.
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

/// A question for the reader.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Question {
    pub at: Time,
    /// The key under which the learner's progress is saved, so that progress survives a rewording of the question.
    pub id: Option<String>,
    /// The explicit kind. If `None`, the kind is inferred from the answers.
    pub kind: Option<QuestionKind>,
    pub prompt: String,
    pub translations: Translations,
    pub answers: Vec<Answer>,
    /// The time from which the *Replay* button replays the run, just before the event that decides the answer.
    /// Defaults to the time of the question.
    pub replay: Option<Time>,
    pub rules: TaskRules,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answer {
    pub text: String,
    pub text_translations: Translations,
    pub is_correct: bool,
    /// The explanation shown when this answer is chosen.
    pub explanation: Option<String>,
    pub explanation_translations: Translations,
    /// The actions to apply if this answer is chosen, sorted by time. All are later than the question.
    pub script: Vec<Scripted>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Loop {
    pub from: Time,
    pub to: Time,
}

/// Whether a scenario was written directly or imported from Ceph's output.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Origin {
    #[default]
    Written,
    Ceph {
        /// The command whose output was imported, such as `ceph mon dump`.
        command: &'static str,
        /// The monitors that were out of quorum in the output, and therefore start down.
        down: Vec<MonId>,
        leader: ReportedLeader,
    },
}

/// The quorum and leader that imported output reports.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ReportedLeader {
    /// The input does not show whether there is a quorum.
    #[default]
    Unknown,
    /// The monitors that produced the output are out of quorum. The remaining monitors may still have a quorum.
    OutOfQuorum,
    Mon(MonId),
    /// The input shows a quorum, but does not name its leader.
    Unnamed,
}

#[doc(hidden)]
impl Scenario {
    /// Creates a scenario with an already formed cluster of `monitor_count` monitors, default settings and an empty
    /// script.
    pub fn of(monitor_count: usize) -> Self {
        Self { monitors: (0..monitor_count).map(MonSpec::nth).collect(), monmap_epoch: 1, ..Self::default() }
    }

    /// Returns `min_mon_release`, or its default if unset. The default is the edition's release. If every initial
    /// member specifies a newer release, the default is the oldest of those instead.
    pub(crate) fn effective_min_release(&self) -> Release {
        if let Some(min_release) = self.min_release {
            return min_release;
        }

        // `None` sorts first, so it is the minimum if any member has no release of its own.
        let oldest_release = self.monitors.iter().filter(|mon| mon.is_member).map(|mon| mon.release).min().flatten();
        oldest_release.unwrap_or_default().max(self.edition.release())
    }

    pub fn cluster(&self) -> Cluster {
        let to_name_set = |mons: &[MonId]| mons.iter().map(|mon| Name(mon.0)).collect();
        Cluster {
            monitors: self.monitors.clone(),
            by_addr: self.by_addr(),
            monmap_epoch: self.monmap_epoch,
            rules: Rules {
                strategy: self.strategy,
                disallowed: to_name_set(&self.disallowed),
                tiebreaker: self.tiebreaker.map(|mon| Name(mon.0)),
                marked_down: to_name_set(&self.marked_down),
                min_release: self.effective_min_release(),
                removed: RankSet::EMPTY,
            },
            edition: self.edition,
            options: self.options,
            rules_off: self.rules_off,
            network: self.network,
            seed: self.seed,
        }
    }

    /// Returns the default end of a run: 30 s after the scenario's last action, note, question or expectation.
    pub fn default_end(&self) -> Time {
        let last_action_time = self.timeline().last().map(|action| action.at);
        let change_times = self.compare.iter().filter_map(|change| change.action()).map(|(at, _)| at);
        let note_times = self.notes.iter().map(|note| note.at);
        let question_times = self.questions.iter().map(|question| question.at);
        let deadlines = self.expects.iter().map(|expect| expect.when.time());

        let times =
            last_action_time.into_iter().chain(change_times).chain(note_times).chain(question_times).chain(deadlines);
        times.max().unwrap_or_default() + Span::from_secs(30)
    }

    /// Returns all actions sorted by time. At equal times, those in `script` come first. The result also includes:
    ///
    /// * the expanded `every` lines;
    /// * a boot of all members at 0 s, unless the script has its own startup;
    /// * the actions of each question's first correct answer.
    pub fn timeline(&self) -> Vec<Scripted> {
        let mut actions = Vec::from_iter(self.implicit_boot());
        actions.extend(self.script.iter().cloned());
        actions.extend(self.unscripted_actions());

        actions.sort_by_cached_key(|scripted| scripted.at.as_micros());
        actions
    }

    /// Returns the boot of all members at 0 s, unless the script has its own startup.
    pub(super) fn implicit_boot(&self) -> Option<Scripted> {
        self.startup_index().is_none().then(implicit_boot)
    }

    /// Returns the actions of the `every` lines and the correct answers, unsorted.
    fn unscripted_actions(&self) -> Vec<Scripted> {
        let mut actions = Vec::new();
        for every in &self.every {
            every.expand_into(&mut actions);
        }
        actions.extend(self.correct_answer_actions().cloned());
        actions
    }

    /// Returns the index of the first action in `script` that replaces the implicit boot: a `boot` of an initial member
    /// that the implicit boot would have left running.
    pub(super) fn startup_index(&self) -> Option<usize> {
        if !self.script.iter().any(|scripted| matches!(scripted.action, Action::Boot(_))) {
            return None;
        }

        let mut unscripted_actions = self.unscripted_actions();
        unscripted_actions.sort_by_cached_key(|scripted| scripted.at.as_micros());
        let mut unscripted_actions = unscripted_actions.iter().peekable();
        let mut stopped = BTreeSet::new();
        for (index, scripted) in self.script.iter().enumerate() {
            while let Some(earlier) = unscripted_actions.next_if(|other| other.at < scripted.at) {
                stopped.extend(stopped_mons(&earlier.action));
            }
            stopped.extend(stopped_mons(&scripted.action));

            if let Action::Boot(mons) = &scripted.action
                && self.is_startup(mons, &stopped)
            {
                return Some(index);
            }
        }
        None
    }

    /// Whether a `boot` of `mons` starts the cluster, rather than monitors that are new, stopped or configured as down.
    fn is_startup(&self, mons: &[MonId], stopped: &BTreeSet<MonId>) -> bool {
        // A saved run lists its initial boot, so it must not get another.
        let is_saved_run = self.engine.is_some();
        if mons.is_empty() {
            return is_saved_run || stopped.is_empty();
        }

        mons.iter().any(|id| {
            let Some(mon) = self.monitors.get(id.index()) else { return false };
            let would_be_running = mon.starts == Starts::Up && !stopped.contains(id);
            mon.is_member && (is_saved_run || would_be_running)
        })
    }

    /// Returns this scenario with an `engine` line, as a saved run has. It plays the same.
    pub fn into_saved_run(mut self) -> Self {
        let has_implicit_boot = self.startup_index().is_none();
        self.engine = Some(ENGINE);
        if has_implicit_boot && self.startup_index().is_some() {
            self.script.insert(0, implicit_boot());
        }
        self
    }

    /// The first action that can disturb the cluster.
    pub fn first_fault(&self) -> Option<Scripted> {
        self.faults().next()
    }

    pub(crate) fn faults(&self) -> impl Iterator<Item = Scripted> {
        let is_harmless = |action: &Action| matches!(action, Action::Boot(_) | Action::Commit { .. } | Action::Heal(_));
        self.timeline().into_iter().filter(move |entry| !is_harmless(&entry.action))
    }
}

const fn implicit_boot() -> Scripted {
    Scripted { at: Time::ZERO, action: Action::Boot(Vec::new()), by: By::Author }
}

fn stopped_mons(action: &Action) -> &[MonId] {
    match action {
        Action::Kill(mons) | Action::KillHost(mons) | Action::Terminate(mons) => mons,
        // A monitor exits when it learns that it has been removed.
        Action::Remove(mon) => std::slice::from_ref(mon),
        _ => &[],
    }
}
