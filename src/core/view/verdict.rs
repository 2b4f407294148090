//! The verdict: a summary of at most three lines. It names the leader, epoch and quorum, or says why and for how long
//! map updates have been blocked.

pub use super::action_text::{Telling, action, did, loss_words, range_words};
use super::stage::scene::{MonScene, Scene};
use super::wording::{Lang, Line, Phrase, Role, Said, Tone, rounded_seconds};
use crate::mon::{Kind, MonId, Rank, Span, Time};
use crate::scenario::{Action, StateName};

/// The time after which an unfinished first election is reported as an outage.
pub(super) const STARTUP_DEADLINE: Time = Time(15_000_000);

/// The time by which all monitors that start together have booted.
const BOOT_DEADLINE: Time = Time(1_000_000);

/// The maximum length of the list of quorum names. A longer list is replaced by a count.
const MAX_QUORUM_CHARS: usize = 60;

/// A short summary of the cluster's state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    /// The main statement, such as `mon.a leads in epoch 4` or `Map updates blocked`.
    pub headline: Line,
    /// The duration of the outage so far, shown after the headline: `for 0.04 s`.
    pub count: Line,
    /// The quorum, or the reason why map updates are blocked.
    pub line: Line,
    /// The action that caused the outage or, if there is a leader, any warning from Ceph.
    pub since: Line,
}

impl Verdict {
    /// Appends a sentence to the second line, which a phone also shows. That line does not always end in a period.
    pub(super) fn add_sentence(&mut self, sentence: &str, lang: Lang) {
        let separator = lang.say(Phrase::VerdictStop);
        if let Some(last_span) = self.line.0.pop() {
            let text = last_span.text.trim_end().trim_end_matches(separator.trim_end());
            self.line.push(last_span.role, text);
            self.line.push(Role::Plain, separator);
        }
        self.line.push(Role::Plain, sentence);
    }
}

/// Returns the verdict for a scene at `now`, which must not precede the scene's time.
pub fn verdict(scene: &Scene, now: Time, lang: Lang) -> Verdict {
    let builder = VerdictBuilder { scene, lang };
    let mut verdict = Verdict {
        since: match scene.leader {
            Some(_) => builder.netsplit_warning(),
            None => builder.describe_cause(now),
        },
        ..Verdict::default()
    };
    if let Some(leader) = scene.leader.and_then(|id| scene.mon(id)) {
        (verdict.headline, verdict.line) = builder
            .describe_double_victory(leader)
            .unwrap_or_else(|| (builder.leader_line(Phrase::VerdictLeader, leader), builder.describe_quorum(leader)));
        return verdict;
    }
    let outage_start = scene.unwritable_since.filter(|since| *since > Time::ZERO);
    let startup = startup_status(scene, now);
    if startup == Some(StartupStatus::NotStarted) {
        return Verdict { headline: lang.plain(Phrase::VerdictNotStarted), ..Verdict::default() };
    }
    let phrase = match outage_start {
        Some(_) if lacks_majority(scene) => Phrase::VerdictNoQuorum,
        Some(_) => Phrase::VerdictNone,
        None if startup.is_some() => Phrase::VerdictStarting,
        None => Phrase::VerdictNoneYet,
    };
    verdict.headline = Said::from(phrase).line(lang);
    verdict.count = outage_duration_line(outage_start, now, lang);
    verdict.line = builder.blocked_reason();
    verdict
}

/// The progress of a cluster toward its first leader.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum StartupStatus {
    NotStarted,
    Electing,
}

/// Returns the progress of a leaderless cluster's first election, or `None` if startup is over, overdue or disrupted by
/// a fault.
pub(super) fn startup_status(scene: &Scene, now: Time) -> Option<StartupStatus> {
    let is_first_election = scene.unwritable_since.is_none_or(|since| since == Time::ZERO) && now <= STARTUP_DEADLINE;
    let has_fault = scene.last_deed.as_ref().is_some_and(|last| !matches!(last.action, Action::Boot(_)));
    if !is_first_election || has_fault || !scene.cuts.is_empty() || now >= BOOT_DEADLINE && lacks_majority(scene) {
        return None;
    }
    let all_down = scene.monitors.iter().all(|mon| mon.state == Some(StateName::Down));
    Some(if all_down { StartupStatus::NotStarted } else { StartupStatus::Electing })
}

/// Whether too few monitors are running, or connected to each other, for any election to succeed.
pub(super) fn lacks_majority(scene: &Scene) -> bool {
    let members = scene.monitors.iter().filter(|mon| mon.rank.is_some());
    let running_members = members.clone().filter(|mon| mon.state != Some(StateName::Down));
    let reachable_count =
        |from: MonId| running_members.clone().filter(|to| !scene.cuts.contains(&(from, to.id))).count();
    let max_minority_size = members.count() / 2;
    running_members.clone().all(|mon| reachable_count(mon.id) <= max_minority_size)
}

/// Formats the duration of an outage: `for 3.0 s`.
pub(super) fn outage_duration_line(since: Option<Time>, now: Time, lang: Lang) -> Line {
    let duration_text = since.and_then(|since| format_nonzero_span(now.since(since), lang));
    duration_text.map(|duration_text| Phrase::VerdictFor.with("span", &duration_text).line(lang)).unwrap_or_default()
}

/// Lists the quorum and the monitors that are out of it.
pub(super) fn quorum_line(scene: &Scene, leader: &MonScene, lang: Lang) -> Line {
    VerdictBuilder { scene, lang }.describe_quorum(leader)
}

struct VerdictBuilder<'a> {
    scene: &'a Scene,
    lang: Lang,
}

/// Formats a duration, or returns `None` if it would be displayed as zero.
fn format_nonzero_span(span: Span, lang: Lang) -> Option<String> {
    (span >= Span::from_ms(10)).then(|| lang.span(span))
}

/// Formats a number, or `?` if it is unknown.
fn format_or_unknown(n: Option<u32>) -> String {
    n.map_or_else(|| "?".to_owned(), |n| n.to_string())
}

impl VerdictBuilder<'_> {
    fn leader_line(&self, phrase: Phrase, mon: &MonScene) -> Line {
        phrase.with("mon", &mon.name).with("epoch", format_or_unknown(mon.epoch)).toned_line(Tone::Leader, self.lang)
    }

    /// Returns the headline and detail line if `leader` and one other monitor both won the same epoch.
    fn describe_double_victory(&self, leader: &MonScene) -> Option<(Line, Line)> {
        let epoch = leader.epoch?;
        let has_won = |mon: &&MonScene| mon.state == Some(StateName::Leader) && mon.epoch == Some(epoch);
        let winners: Vec<&MonScene> = self.scene.monitors.iter().filter(has_won).collect();
        (winners.len() == 2).then(|| {
            let headline =
                Phrase::VerdictBothWon.with("mons", self.format_names(&winners)).with("epoch", u64::from(epoch));
            let quorum = self.scene.names_of(leader.quorum);
            let line = Phrase::VerdictOnlyQuorum.with("mon", &leader.name).with("quorum", quorum);
            (headline.line(self.lang), line.line(self.lang))
        })
    }

    /// Lists the quorum, followed by either a stale leader or the monitors that are out of quorum.
    fn describe_quorum(&self, leader: &MonScene) -> Line {
        let is_out_of_quorum = |mon: &&MonScene| mon.rank.is_some_and(|rank| !leader.quorum.contains(rank));
        let out_of_quorum: Vec<&MonScene> = self.scene.monitors.iter().filter(is_out_of_quorum).collect();
        let names = self.scene.names_of(leader.quorum);
        let phrase = if names.len() <= MAX_QUORUM_CHARS { Phrase::VerdictQuorum } else { Phrase::VerdictQuorumOf };
        let mut line = phrase.with("quorum", names).with("n", leader.quorum.len() as u64).line(self.lang);
        let stale_leader = out_of_quorum.iter().find(|mon| mon.state == Some(StateName::Leader) && mon.epoch.is_some());
        let detail = match stale_leader {
            Some(mon) => self.leader_line(Phrase::VerdictLost, mon),
            None if out_of_quorum.is_empty() => return line,
            None => {
                let phrase = if out_of_quorum.len() == 1 { Phrase::VerdictOutsideOne } else { Phrase::VerdictOutside };
                phrase.with("mons", self.format_names(&out_of_quorum)).line(self.lang)
            }
        };
        line.push(Role::Plain, self.lang.say(Phrase::VerdictStop));
        line.append(&detail);
        line
    }

    fn format_names(&self, mons: &[&MonScene]) -> String {
        let format_name = |mon: &&MonScene| Phrase::Mon.with("mon", &mon.name).text(self.lang);
        self.lang.list(&mons.iter().map(format_name).collect::<Vec<_>>())
    }

    /// Explains why map updates are blocked.
    fn blocked_reason(&self) -> Line {
        let monitors_in_state =
            |state: StateName| self.scene.monitors.iter().filter(move |mon| mon.state == Some(state));
        let member_count = self.scene.monitors.iter().filter(|mon| mon.rank.is_some()).count();
        let running_count = self
            .scene
            .monitors
            .iter()
            .filter(|mon| mon.rank.is_some() && mon.state != Some(StateName::Down) && !mon.paused)
            .count();
        let candidate_count =
            monitors_in_state(StateName::Electing).filter(|mon| mon.electing_me && mon.participating).count();
        let (electing_count, probing_count) =
            (monitors_in_state(StateName::Electing).count(), monitors_in_state(StateName::Probing).count());
        if let Some(description) = self.describe_blocked_leaders() {
            return description;
        }
        let (phrase, count) = match (candidate_count, electing_count, probing_count) {
            _ if running_count == 0 => (Phrase::VerdictNothingRuns, 0),
            _ if running_count < member_count / 2 + 1 => (Phrase::VerdictTooFew, running_count),
            (0, 0, 0) => return self.describe_undetected_failure(),
            (1, _, _) => (Phrase::VerdictCandidate, 1),
            (2.., _, _) => (Phrase::VerdictCandidates, candidate_count),
            (0, 0, 1) => (Phrase::VerdictProbingOne, 1),
            (0, 0, _) => (Phrase::VerdictProbing, probing_count),
            (0, 1, _) => (Phrase::VerdictElectingOne, 1),
            (0, _, _) => (Phrase::VerdictElecting, electing_count),
        };
        phrase
            .with("count", self.lang.number(count))
            .with("need", member_count as u64 / 2 + 1)
            .with("all", member_count as u64)
            .with("up", running_count as u64)
            .line(self.lang)
    }

    /// Describes the monitors that are in the leader state but lack part of their quorum, if there are any.
    fn describe_blocked_leaders(&self) -> Option<Line> {
        let is_leader = |mon: &&MonScene| mon.state == Some(StateName::Leader) && !mon.paused;
        let leaders: Vec<&MonScene> = self.scene.monitors.iter().filter(is_leader).collect();
        match leaders[..] {
            [] => None,
            [leader] => Some(self.describe_incomplete_quorum(leader)),
            [_, _] => Some(Said::from(Phrase::VerdictTwoLeaders).line(self.lang)),
            _ => {
                let count = self.lang.number(leaders.len());
                Some(Phrase::VerdictLeaders.with("count", &count).line(self.lang))
            }
        }
    }

    /// Explains why a leader's quorum is incomplete: its peons are unreachable, have not yet received the victory, or
    /// are in a newer epoch.
    fn describe_incomplete_quorum(&self, leader: &MonScene) -> Line {
        let members: Vec<&MonScene> = leader.quorum.iter().filter_map(|rank| self.monitor_by_rank(rank)).collect();
        let is_blocked = |from, to, kind: Kind| {
            let drops_kind =
                |&(a, b, kind_mask): &(MonId, MonId, u32)| (a, b) == (from, to) && kind_mask & (1 << kind as u32) != 0;
            self.scene.cuts.contains(&(from, to)) || self.scene.filters.iter().any(drops_kind)
        };
        let is_unreachable = |mon: &&MonScene| {
            mon.paused
                || mon.state == Some(StateName::Down)
                || is_blocked(leader.id, mon.id, Kind::Begin)
                || is_blocked(mon.id, leader.id, Kind::Accept)
        };
        let is_following =
            |mon: &&MonScene| mon.epoch == leader.epoch && mon.leader == leader.rank && !is_unreachable(mon);
        let missing_members: Vec<&MonScene> = members.iter().copied().filter(|mon| !is_following(mon)).collect();
        let phrase = if members.iter().any(|mon| mon.epoch > leader.epoch) {
            Phrase::VerdictLost
        } else if !leader.active && !missing_members.iter().any(is_unreachable) {
            Phrase::VerdictWon
        } else {
            Phrase::VerdictWithout
        };
        // Exclude the leader from the count, because it sends no victory message to itself.
        let peon_count = leader.quorum.len().saturating_sub(1);
        phrase
            .with("mon", &leader.name)
            .with("epoch", format_or_unknown(leader.epoch))
            .with("have", peon_count.saturating_sub(missing_members.len()) as u64)
            .with("all", peon_count as u64)
            .with("mons", self.format_names(&missing_members))
            .line(self.lang)
    }

    fn monitor_by_rank(&self, rank: Rank) -> Option<&MonScene> {
        self.scene.monitors.iter().find(|mon| mon.rank == Some(rank))
    }

    /// Names the failed leader that the peons are still following.
    fn describe_undetected_failure(&self) -> Line {
        let peon = self.scene.monitors.iter().find(|mon| mon.state == Some(StateName::Peon));
        let leader_rank = peon.and_then(|peon| peon.leader);
        match leader_rank.and_then(|rank| self.scene.monitors.iter().find(|mon| mon.rank == Some(rank))) {
            Some(leader) => self.leader_line(Phrase::VerdictUnnoticed, leader),
            None => Line::default(),
        }
    }

    /// Returns Ceph's warning about monitors that cannot reach each other, if there is one.
    fn netsplit_warning(&self) -> Line {
        let splits = &self.scene.splits;
        let phrase = match splits.len() {
            0 => return Line::default(),
            1 => Phrase::VerdictSplit,
            _ => Phrase::VerdictSplits,
        };
        let first_pair = splits.first().map(|(a, b)| [*a, *b]);
        let first_pair = first_pair.iter().flatten().filter_map(|id| self.scene.mon(*id));
        phrase
            .with("mons", self.format_names(&first_pair.collect::<Vec<_>>()))
            .with("n", splits.len() as u64)
            .line(self.lang)
    }

    /// Names the action that caused the outage: `Because you killed mon.a.` Adds the total time blocked since that
    /// action, if it differs from the headline's.
    fn describe_cause(&self, now: Time) -> Line {
        let is_initial_boot = |action: &Action| matches!(action, Action::Boot(mons) if mons.is_empty());
        let cause = self.scene.because.as_ref();
        let Some(cause) = cause.filter(|cause| !is_initial_boot(&cause.action)) else {
            return Line::default();
        };
        let outage_duration = self.scene.unwritable_since.map(|since| now.since(since));
        let total_blocked_time = Span(cause.unwritable.0 + now.since(self.scene.now).0);
        let total_text = format_nonzero_span(total_blocked_time, self.lang)
            .filter(|_| outage_duration.map(rounded_seconds) != Some(rounded_seconds(total_blocked_time)));
        let phrase = match total_text {
            Some(_) => Phrase::VerdictBecauseAll,
            None => Phrase::VerdictBecause,
        };
        phrase
            .with("span", total_text.as_deref().unwrap_or_default())
            .with("what", did(cause, self.scene, self.lang))
            .line(self.lang)
    }
}
