//! The verdict: a summary of at most three lines. It names the leader, epoch and quorum, or says why and for how long
//! map updates have been blocked.

pub use super::action_text::{Telling, action, did, loss_words, range_words};
use super::stage::scene::{MonScene, Scene};
use super::wording::{Lang, Line, Phrase, Role, Said, Tone, rounded_seconds};
use crate::mon::{ElectionRule, MonId, Span, Time};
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
    /// The quorum, or the state of the monitors while map updates are blocked.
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
    if let Some((headline, line)) = builder.describe_several_leaders() {
        return Verdict { headline, line, ..verdict };
    }
    if let Some(leader) = scene.leader.and_then(|id| scene.mon(id)) {
        (verdict.headline, verdict.line) = builder
            .describe_double_victory(leader)
            .unwrap_or_else(|| (leader_headline(leader, lang), quorum_line(scene, leader, lang)));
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
    verdict.line = builder.count_running();
    verdict
}

/// The progress of a cluster toward its first leader.
#[derive(Clone, Copy, PartialEq, Eq)]
enum StartupStatus {
    NotStarted,
    Electing,
}

/// Returns the progress of a leaderless cluster's first election, or `None` if startup is over, overdue or disrupted by
/// a fault.
fn startup_status(scene: &Scene, now: Time) -> Option<StartupStatus> {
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
    let running_members = scene.monitors.iter().filter(|mon| mon.rank.is_some() && mon.state != Some(StateName::Down));
    let reachable_count =
        |from: MonId| running_members.clone().filter(|to| !scene.cuts.contains(&(from, to.id))).count();
    running_members.clone().all(|mon| reachable_count(mon.id) < scene.votes_needed())
}

/// Formats the duration of an outage: `for 3.0 s`.
pub(super) fn outage_duration_line(since: Option<Time>, now: Time, lang: Lang) -> Line {
    let duration_text = since.and_then(|since| format_nonzero_span(now.since(since), lang));
    duration_text.map(|duration_text| Phrase::VerdictFor.with("span", &duration_text).line(lang)).unwrap_or_default()
}

pub(super) fn leader_headline(leader: &MonScene, lang: Lang) -> Line {
    leader_line(Phrase::VerdictLeader, leader, lang)
}

fn leader_line(phrase: Phrase, mon: &MonScene, lang: Lang) -> Line {
    phrase.with("mon", &mon.name).with("epoch", format_or_unknown(mon.epoch)).toned_line(Tone::Leader, lang)
}

/// Lists the quorum and the monitors that are out of it, whatever their states.
pub(super) fn membership_line(scene: &Scene, leader: &MonScene, lang: Lang) -> Line {
    VerdictBuilder { scene, lang }.describe_quorum(leader, false)
}

/// Lists the quorum, followed by either a stale leader or the monitors that are out of quorum.
pub(super) fn quorum_line(scene: &Scene, leader: &MonScene, lang: Lang) -> Line {
    VerdictBuilder { scene, lang }.describe_quorum(leader, true)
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
    /// Returns the headline and detail line if more than one leader can update maps.
    fn describe_several_leaders(&self) -> Option<(Line, Line)> {
        let ids = Some(&self.scene.annotations.working_leaders).filter(|ids| ids.len() > 1)?;
        let leaders = ids.iter().filter_map(|id| self.scene.mon(*id));
        let quorums = leaders.map(|leader| self.scene.names_of(leader.quorum)).collect::<Vec<_>>().join(" | ");
        let headline = Phrase::VerdictSeveralLeaders.with("number", self.lang.number(ids.len()));
        Some((headline.line(self.lang), Phrase::VerdictQuorums.with("quorums", quorums).line(self.lang)))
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

    /// Returns whether a monitor outside the working quorum is a leader from the past.
    fn is_stale_leader(&self, mon: &MonScene) -> bool {
        // Without the majority rule, it can instead be a new winner that is forming a quorum of its own.
        let may_be_new = !mon.active && self.scene.annotations.rules_off.contains(ElectionRule::Majority);
        mon.state == Some(StateName::Leader) && mon.epoch.is_some() && !may_be_new
    }

    fn describe_quorum(&self, leader: &MonScene, names_stale_leader: bool) -> Line {
        let is_out_of_quorum = |mon: &&MonScene| mon.rank.is_some_and(|rank| !leader.quorum.contains(rank));
        let out_of_quorum: Vec<&MonScene> = self.scene.monitors.iter().filter(is_out_of_quorum).collect();
        let names = self.scene.names_of(leader.quorum);
        let phrase = if names.len() <= MAX_QUORUM_CHARS { Phrase::VerdictQuorum } else { Phrase::VerdictQuorumOf };
        let mut line = phrase.with("quorum", names).with("n", leader.quorum.len() as u64).line(self.lang);
        let stale_leader = out_of_quorum.iter().find(|mon| self.is_stale_leader(mon));
        let detail = match stale_leader.filter(|_| names_stale_leader) {
            Some(mon) => leader_line(Phrase::VerdictLost, mon, self.lang),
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

    /// Compares the number of running monitors with the number that a quorum needs.
    fn count_running(&self) -> Line {
        let members = self.scene.monitors.iter().filter(|mon| mon.rank.is_some());
        let running_count = members.clone().filter(|mon| mon.state != Some(StateName::Down) && !mon.paused).count();
        let member_count = members.count() as u64;
        let phrase = if running_count == 0 { Phrase::VerdictNothingRuns } else { Phrase::VerdictTooFew };
        phrase
            .with("need", self.scene.votes_needed() as u64)
            .with("all", member_count)
            .with("up", running_count as u64)
            .line(self.lang)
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
