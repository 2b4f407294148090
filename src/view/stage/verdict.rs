//! The verdict: a summary of at most three lines. It names the leader, epoch and quorum, or says why and for how long
//! map updates have been blocked.

use monscope_core::mon::{ElectionRule, MonId, Span, State, Time};
use monscope_core::scenario::By;
use monscope_core::sim::Action;
use monscope_core::text::{Lang, Line, LocalizedText, Phrase, Role, Tone, rounded_seconds};

use super::scene::{ActionScene, MonScene, Scene};
use crate::phrase;
use crate::wording::action_text::{ActionForm, describe_action};
use crate::wording::{number_word, reword, reword_message};

/// The time after which an unfinished first election is reported as an outage.
pub(crate) const STARTUP_DEADLINE: Time = Time::from_ms(15_000);

/// The time by which all monitors that start together have booted.
const BOOT_DEADLINE: Time = Time::from_ms(1_000);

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
    pub(crate) fn add_sentence(&mut self, sentence: &str, lang: Lang) {
        let separator = lang.text(phrase::VerdictStop);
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
    let since = match scene.leader {
        Some(_) => builder.netsplit_warning(),
        None => builder.describe_cause(now),
    };
    if let Some((headline, line)) = builder.describe_leaders() {
        return Verdict { headline, count: Line::default(), line, since };
    }

    let startup = startup_status(scene, now);
    if startup == Some(StartupStatus::NotStarted) {
        return Verdict { headline: lang.plain(phrase::VerdictNotStarted), ..Verdict::default() };
    }

    // A cluster that has been blocked since time zero is still waiting for its first quorum, which has other headlines.
    let outage_start = scene.unwritable_since.filter(|since| *since > Time::ZERO);
    let phrase = match outage_start {
        Some(_) if lacks_majority(scene) => phrase::VerdictNoQuorum,
        Some(_) => phrase::VerdictNone,
        None if startup.is_some() => phrase::VerdictStarting,
        None => phrase::VerdictNoneYet,
    };
    Verdict {
        headline: LocalizedText::from(reword(phrase, scene.hidden)).line(lang),
        count: outage_duration_line(outage_start, now, lang),
        line: builder.count_running(),
        since,
    }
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
    let has_fault = scene.last_action.as_ref().is_some_and(|last| !matches!(last.action, Action::Boot(_)));
    if !is_first_election || has_fault || !scene.cuts.is_empty() {
        return None;
    }
    if now >= BOOT_DEADLINE && lacks_majority(scene) {
        return None;
    }

    let all_down = scene.monitors.iter().all(|mon| mon.state == Some(State::Down));
    Some(if all_down { StartupStatus::NotStarted } else { StartupStatus::Electing })
}

/// Whether too few monitors are running, or connected to each other, for any election to succeed.
pub(crate) fn lacks_majority(scene: &Scene) -> bool {
    let running_members = scene.monitors.iter().filter(|mon| mon.rank.is_some() && mon.state != Some(State::Down));
    let reachable_count =
        |from: MonId| running_members.clone().filter(|to| !scene.cuts.contains(&(from, to.id))).count();
    running_members.clone().all(|mon| reachable_count(mon.id) < scene.votes_needed())
}

/// Formats the duration of an outage: `for 3.0 s`.
pub(crate) fn outage_duration_line(since: Option<Time>, now: Time, lang: Lang) -> Line {
    let duration_text = since.and_then(|since| format_nonzero_span(now.since(since), lang));
    duration_text.map(|duration_text| phrase::VerdictFor.with("span", &duration_text).line(lang)).unwrap_or_default()
}

pub(crate) fn leader_headline(scene: &Scene, leader: &MonScene, lang: Lang) -> Line {
    leader_line(reword(phrase::VerdictLeader, scene.hidden), leader, lang)
}

fn leader_line(phrase: Phrase, mon: &MonScene, lang: Lang) -> Line {
    phrase.with("mon", &mon.name).with("epoch", format_or_unknown(mon.epoch)).toned_line(Tone::Leader, lang)
}

/// Lists the quorum and the monitors that are out of it, whatever their states.
pub(crate) fn membership_line(scene: &Scene, leader: &MonScene, lang: Lang) -> Line {
    let builder = VerdictBuilder { scene, lang };
    builder.describe_quorum(leader, builder.describe_absent_members(leader))
}

/// Lists the quorum, followed by either a stale leader or the monitors that are out of quorum.
pub(crate) fn quorum_line(scene: &Scene, leader: &MonScene, lang: Lang) -> Line {
    let builder = VerdictBuilder { scene, lang };
    let detail = match builder.absent_members(leader).find(|mon| builder.is_stale_leader(mon)) {
        Some(stale_leader) => Some(leader_line(reword(phrase::VerdictLost, scene.hidden), stale_leader, lang)),
        None => builder.describe_absent_members(leader),
    };
    builder.describe_quorum(leader, detail)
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
    /// Renders a message without the concepts that the scene hides.
    fn line(&self, message: LocalizedText) -> Line {
        reword_message(message, self.scene.hidden).line(self.lang)
    }

    /// Returns the headline and detail line if any leader can update maps.
    fn describe_leaders(&self) -> Option<(Line, Line)> {
        if let Some(lines) = self.describe_several_leaders() {
            return Some(lines);
        }
        let leader = self.scene.mon(self.scene.leader?)?;
        if let Some(lines) = self.describe_double_victory(leader) {
            return Some(lines);
        }
        Some((leader_headline(self.scene, leader, self.lang), quorum_line(self.scene, leader, self.lang)))
    }

    /// Returns the headline and detail line if more than one leader can update maps.
    fn describe_several_leaders(&self) -> Option<(Line, Line)> {
        let ids = &self.scene.annotations.working_leaders;
        if ids.len() < 2 {
            return None;
        }

        let leaders = ids.iter().filter_map(|id| self.scene.mon(*id));
        let quorums = leaders.map(|leader| self.scene.names_of(leader.quorum)).collect::<Vec<_>>().join(" | ");
        let headline = phrase::VerdictSeveralLeaders.with("number", number_word(ids.len(), self.lang));
        Some((headline.line(self.lang), self.line(phrase::VerdictQuorums.with("quorums", quorums))))
    }

    /// Returns the headline and detail line if `leader` and one other monitor both won the same epoch.
    fn describe_double_victory(&self, leader: &MonScene) -> Option<(Line, Line)> {
        let epoch = leader.epoch?;
        let has_won = |mon: &&MonScene| mon.state == Some(State::Leader) && mon.epoch == Some(epoch);
        let winners: Vec<&MonScene> = self.scene.monitors.iter().filter(has_won).collect();
        if winners.len() != 2 {
            return None;
        }

        let headline = phrase::VerdictBothWon.with("mons", self.format_names(&winners)).with("epoch", u64::from(epoch));
        let quorum = self.scene.names_of(leader.quorum);
        let line = phrase::VerdictOnlyQuorum.with("mon", &leader.name).with("quorum", quorum);
        Some((self.line(headline), self.line(line)))
    }

    /// Returns whether a monitor outside the working quorum is a leader from the past.
    fn is_stale_leader(&self, mon: &MonScene) -> bool {
        // Without the majority rule, it can instead be a new winner that is forming a quorum of its own.
        let may_be_new = !mon.active && self.scene.annotations.rules_off.contains(ElectionRule::Majority);
        mon.state == Some(State::Leader) && mon.epoch.is_some() && !may_be_new
    }

    /// Lists the quorum, followed by `detail` as a second sentence.
    fn describe_quorum(&self, leader: &MonScene, detail: Option<Line>) -> Line {
        let names = self.scene.names_of(leader.quorum);
        let phrase = if names.len() <= MAX_QUORUM_CHARS { phrase::VerdictQuorum } else { phrase::VerdictQuorumOf };
        let mut line = self.line(phrase.with("quorum", names).with("n", leader.quorum.len() as u64));
        if let Some(detail) = detail {
            if !line.is_empty() {
                line.push(Role::Plain, self.lang.text(phrase::VerdictStop));
            }
            line.append(&detail);
        }
        line
    }

    /// Returns the members of the monmap that are not in `leader`'s quorum.
    fn absent_members(&self, leader: &MonScene) -> impl Iterator<Item = &MonScene> {
        self.scene.monitors.iter().filter(|mon| mon.rank.is_some_and(|rank| !leader.quorum.contains(rank)))
    }

    fn describe_absent_members(&self, leader: &MonScene) -> Option<Line> {
        let absent: Vec<&MonScene> = self.absent_members(leader).collect();
        let phrase = match absent.len() {
            0 => return None,
            1 => phrase::VerdictOutsideOne,
            _ => phrase::VerdictOutside,
        };
        Some(self.line(phrase.with("mons", self.format_names(&absent))))
    }

    fn format_names(&self, mons: &[&MonScene]) -> String {
        let format_name = |mon: &&MonScene| phrase::Mon.with("mon", &mon.name).text(self.lang);
        self.lang.list(&mons.iter().map(format_name).collect::<Vec<_>>())
    }

    /// Compares the number of running monitors with the number that a quorum needs.
    fn count_running(&self) -> Line {
        let members = self.scene.monitors.iter().filter(|mon| mon.rank.is_some());
        let running_count = members.clone().filter(|mon| mon.state != Some(State::Down) && !mon.paused).count();
        let member_count = members.count() as u64;
        let phrase = if running_count == 0 { phrase::VerdictNothingRuns } else { phrase::VerdictTooFew };
        let needed_count = self.scene.votes_needed() as u64;
        self.line(phrase.with("need", needed_count).with("all", member_count).with("up", running_count as u64))
    }

    /// Returns Ceph's warning about monitors that cannot reach each other, if there is one.
    fn netsplit_warning(&self) -> Line {
        let splits = &self.scene.splits;
        let Some(&(a, b)) = splits.first() else { return Line::default() };

        let first_pair: Vec<_> = [a, b].into_iter().filter_map(|id| self.scene.mon(id)).collect();
        let phrase = if splits.len() == 1 { phrase::VerdictSplit } else { phrase::VerdictSplits };
        phrase.with("mons", self.format_names(&first_pair)).with("n", splits.len() as u64).line(self.lang)
    }

    /// Names the action that caused the outage: `Because you killed mon.a.` Adds the total time blocked since that
    /// action, if it differs from the headline's.
    fn describe_cause(&self, now: Time) -> Line {
        let Some(cause) = &self.scene.outage_cause else { return Line::default() };
        let is_initial_boot = matches!(&cause.action, Action::Boot(mons) if mons.is_empty());
        if is_initial_boot {
            return Line::default();
        }

        let outage_duration = self.scene.unwritable_since.map(|since| now.since(since));
        let total_blocked_time = cause.unwritable + now.since(self.scene.now);
        let repeats_headline = outage_duration.map(rounded_seconds) == Some(rounded_seconds(total_blocked_time));
        let total_text = if repeats_headline { None } else { format_nonzero_span(total_blocked_time, self.lang) };

        let phrase = match total_text {
            Some(_) => phrase::VerdictBecauseAll,
            None => phrase::VerdictBecause,
        };
        phrase
            .with("span", total_text.as_deref().unwrap_or_default())
            .with("what", describe_past_action(cause, self.scene, self.lang))
            .line(self.lang)
    }
}

/// Describes a past action as a clause: `you killed mon.a`.
pub(crate) fn describe_past_action(past_action: &ActionScene, scene: &Scene, lang: Lang) -> String {
    let actor = lang.text(match past_action.by {
        By::User => phrase::WhoYou,
        By::Author => phrase::WhoScript,
    });
    let name_of = |id: &MonId| scene.mon(*id).map_or("?", |mon| mon.name.as_str());
    describe_action(&past_action.action, &name_of, ActionForm::Past { who: actor }, lang)
}
