//! The verdict: a summary of at most three lines. It names the leader, epoch and quorum, or says why and for how long
//! map updates have been blocked.

use super::stage::scene::{DeedScene, MonScene, Scene};
use super::wording::template::push_fixed;
use super::wording::{Lang, Line, Phrase, Said, Tone};
use crate::mon::{Kind, MonId, Rank, Span, Time};
use crate::scenario::{Action, Address, By, Deed, How, Share, StateName};
use crate::text::Strings;

/// A first election that takes longer than this counts as an outage.
pub(super) const MAX_STARTUP: Time = Time(15_000_000);

/// By this time, the monitors that start together have booted.
const BOOTED_BY: Time = Time(1_000_000);

/// A longer list of names is replaced by a count.
const MAX_QUORUM_CHARS: usize = 60;

/// A short summary of the cluster's state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    /// The main statement, such as `mon.a leads in epoch 4` or `Map updates blocked`.
    pub headline: Line,
    /// The running duration that follows the headline: `for 0.04 s`.
    pub count: Line,
    /// The quorum, or the reason why map updates are blocked.
    pub line: Line,
    /// The action that caused the outage or, if there is a leader, any warning from Ceph.
    pub since: Line,
}

/// Returns the verdict for a scene at `now`, which must not precede the scene's time.
pub fn verdict(scene: &Scene, now: Time, lang: Lang) -> Verdict {
    let look = Look { scene, lang };
    let mut verdict = Verdict {
        since: match scene.leader {
            Some(_) => look.warning(),
            None => look.because(now),
        },
        ..Verdict::default()
    };
    if let Some(leader) = scene.leader.and_then(|id| scene.mon(id)) {
        (verdict.headline, verdict.line) = look
            .double_victory(leader)
            .unwrap_or_else(|| (look.line_of(Phrase::VerdictLeader, leader), look.quorum(leader)));
        return verdict;
    }
    let since = scene.unwritable_since.filter(|t| *t > Time::ZERO);
    let startup = startup(scene, now);
    if startup == Some(Startup::NotStarted) {
        return Verdict { headline: lang.plain(Phrase::VerdictNotStarted), ..Verdict::default() };
    }
    let phrase = match since {
        Some(_) if lacks_majority(scene) => Phrase::VerdictNoQuorum,
        Some(_) => Phrase::VerdictNone,
        None if startup.is_some() => Phrase::VerdictStarting,
        None => Phrase::VerdictNoneYet,
    };
    verdict.headline = Said::from(phrase).line(lang);
    verdict.count = blocked_for(since, now, lang);
    verdict.line = look.why_none();
    verdict
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Startup {
    NotStarted,
    Electing,
}

/// Returns the progress of a leaderless cluster's first election, or `None` once something has gone wrong.
pub(super) fn startup(scene: &Scene, now: Time) -> Option<Startup> {
    let is_first = scene.unwritable_since.is_none_or(|since| since == Time::ZERO) && now <= MAX_STARTUP;
    let has_fault = scene.last_deed.as_ref().is_some_and(|deed| !matches!(deed.action, Action::Boot(_)));
    if !is_first || has_fault || !scene.cuts.is_empty() || now >= BOOTED_BY && lacks_majority(scene) {
        return None;
    }
    let is_down = scene.monitors.iter().all(|mon| mon.state == Some(StateName::Down));
    Some(if is_down { Startup::NotStarted } else { Startup::Electing })
}

/// Whether too few monitors are running, or connected to each other, for any election to succeed.
pub(super) fn lacks_majority(scene: &Scene) -> bool {
    let members = scene.monitors.iter().filter(|m| m.rank.is_some());
    let running = members.clone().filter(|m| m.state != Some(StateName::Down));
    let reach = |from: MonId| running.clone().filter(|to| !scene.cuts.contains(&(from, to.id))).count();
    let half = members.count() / 2;
    running.clone().all(|m| reach(m.id) <= half)
}

/// Formats the duration of an outage: `for 3.0 s`.
pub(super) fn blocked_for(since: Option<Time>, now: Time, lang: Lang) -> Line {
    let span = since.and_then(|since| worth_saying(now.since(since), lang));
    span.map(|span| Phrase::VerdictFor.with("span", &span).line(lang)).unwrap_or_default()
}

/// Lists the quorum and the monitors that are out of it.
pub(super) fn quorum_line(scene: &Scene, leader: &MonScene, lang: Lang) -> Line {
    Look { scene, lang }.quorum(leader)
}

struct Look<'a> {
    scene: &'a Scene,
    lang: Lang,
}

/// Formats a duration, or returns `None` if it would be displayed as zero.
fn worth_saying(span: Span, lang: Lang) -> Option<String> {
    (span >= Span::from_ms(10)).then(|| lang.span(span))
}

/// Formats a number, or `?` if it is unknown.
fn number(n: Option<u32>) -> String {
    n.map_or_else(|| "?".to_owned(), |n| n.to_string())
}

impl Look<'_> {
    fn line_of(&self, phrase: Phrase, mon: &MonScene) -> Line {
        phrase.with("mon", &mon.name).with("epoch", number(mon.epoch)).toned_line(Tone::Leader, self.lang)
    }

    /// The headline and the line below it, if another monitor has won the leader's epoch too.
    fn double_victory(&self, leader: &MonScene) -> Option<(Line, Line)> {
        let epoch = leader.epoch?;
        let has_won = |m: &&MonScene| m.state == Some(StateName::Leader) && m.epoch == Some(epoch);
        let winners: Vec<&MonScene> = self.scene.monitors.iter().filter(has_won).collect();
        (winners.len() == 2).then(|| {
            let headline = Strings::VerdictBothWon.with("mons", self.names(&winners)).with("epoch", u64::from(epoch));
            let quorum = self.scene.names_of(leader.quorum);
            let line = Strings::VerdictOnlyQuorum.with("mon", &leader.name).with("quorum", quorum);
            (headline.line(self.lang), line.line(self.lang))
        })
    }

    /// Lists the quorum, followed by either a stale leader or the monitors that are out of quorum.
    fn quorum(&self, leader: &MonScene) -> Line {
        let others = |m: &&MonScene| m.rank.is_some_and(|r| !leader.quorum.contains(r));
        let outside: Vec<&MonScene> = self.scene.monitors.iter().filter(others).collect();
        let names = self.scene.names_of(leader.quorum);
        let phrase = if names.len() <= MAX_QUORUM_CHARS { Phrase::VerdictQuorum } else { Phrase::VerdictQuorumOf };
        let mut line = phrase.with("quorum", names).with("n", leader.quorum.len() as u64).line(self.lang);
        let stale = outside.iter().find(|m| m.state == Some(StateName::Leader) && m.epoch.is_some());
        let more = match stale {
            Some(mon) => self.line_of(Phrase::VerdictLost, mon),
            None if outside.is_empty() => return line,
            None => {
                let phrase = if outside.len() == 1 { Phrase::VerdictOutsideOne } else { Phrase::VerdictOutside };
                phrase.with("mons", self.names(&outside)).line(self.lang)
            }
        };
        line.push(super::wording::Role::Plain, self.lang.say(Phrase::VerdictStop));
        line.append(&more);
        line
    }

    fn names(&self, mons: &[&MonScene]) -> String {
        let name = |m: &&MonScene| Phrase::Mon.with("mon", &m.name).text(self.lang);
        self.lang.list(&mons.iter().map(name).collect::<Vec<_>>())
    }

    /// Explains why map updates are blocked.
    fn why_none(&self) -> Line {
        let in_state = |state: StateName| self.scene.monitors.iter().filter(move |m| m.state == Some(state));
        let all = self.scene.monitors.iter().filter(|m| m.rank.is_some()).count();
        let up = self
            .scene
            .monitors
            .iter()
            .filter(|m| m.rank.is_some() && m.state != Some(StateName::Down) && !m.paused)
            .count();
        let candidates = in_state(StateName::Electing).filter(|m| m.electing_me && m.participating).count();
        let (electing, probing) = (in_state(StateName::Electing).count(), in_state(StateName::Probing).count());
        if let Some(leaders) = self.leaders() {
            return leaders;
        }
        let (phrase, count) = match (candidates, electing, probing) {
            _ if up == 0 => (Phrase::VerdictNothingRuns, 0),
            _ if up < all / 2 + 1 => (Phrase::VerdictTooFew, up),
            (0, 0, 0) => return self.unnoticed(),
            (1, _, _) => (Phrase::VerdictCandidate, 1),
            (2.., _, _) => (Phrase::VerdictCandidates, candidates),
            (0, 0, 1) => (Phrase::VerdictProbingOne, 1),
            (0, 0, _) => (Phrase::VerdictProbing, probing),
            (0, 1, _) => (Phrase::VerdictElectingOne, 1),
            (0, _, _) => (Phrase::VerdictElecting, electing),
        };
        phrase
            .with("count", self.lang.number(count))
            .with("need", all as u64 / 2 + 1)
            .with("all", all as u64)
            .with("up", up as u64)
            .line(self.lang)
    }

    /// Describes the monitors that are in the leader state but lack part of their quorum, if there are any.
    fn leaders(&self) -> Option<Line> {
        let leads = |m: &&MonScene| m.state == Some(StateName::Leader) && !m.paused;
        let leaders: Vec<&MonScene> = self.scene.monitors.iter().filter(leads).collect();
        match leaders[..] {
            [] => None,
            [leader] => Some(self.without(leader)),
            [_, _] => Some(Said::from(Phrase::VerdictTwoLeaders).line(self.lang)),
            _ => {
                let count = self.lang.number(leaders.len());
                Some(Phrase::VerdictLeaders.with("count", &count).line(self.lang))
            }
        }
    }

    /// Explains why a leader's quorum is incomplete: its peons are unreachable, have not yet received the victory, or
    /// are in a newer epoch.
    fn without(&self, leader: &MonScene) -> Line {
        let members: Vec<&MonScene> = leader.quorum.iter().filter_map(|rank| self.by_rank(rank)).collect();
        let blocks = |from, to, kind: Kind| {
            let drops = |&(a, b, kinds): &(MonId, MonId, u32)| (a, b) == (from, to) && kinds & (1 << kind as u32) != 0;
            self.scene.cuts.contains(&(from, to)) || self.scene.filters.iter().any(drops)
        };
        let gone = |m: &&MonScene| {
            m.paused
                || m.state == Some(StateName::Down)
                || blocks(leader.id, m.id, Kind::Begin)
                || blocks(m.id, leader.id, Kind::Accept)
        };
        let follows = |m: &&MonScene| m.epoch == leader.epoch && m.leader == leader.rank && !gone(m);
        let missing: Vec<&MonScene> = members.iter().copied().filter(|m| !follows(m)).collect();
        let phrase = if members.iter().any(|m| m.epoch > leader.epoch) {
            Phrase::VerdictLost
        } else if !leader.active && !missing.iter().any(gone) {
            Phrase::VerdictWon
        } else {
            Phrase::VerdictWithout
        };
        // The winner sends no victory message to itself.
        let all = leader.quorum.len().saturating_sub(1);
        phrase
            .with("mon", &leader.name)
            .with("epoch", number(leader.epoch))
            .with("have", all.saturating_sub(missing.len()) as u64)
            .with("all", all as u64)
            .with("mons", self.names(&missing))
            .line(self.lang)
    }

    fn by_rank(&self, rank: Rank) -> Option<&MonScene> {
        self.scene.monitors.iter().find(|m| m.rank == Some(rank))
    }

    fn unnoticed(&self) -> Line {
        let peon = self.scene.monitors.iter().find(|m| m.state == Some(StateName::Peon));
        let leader = peon.and_then(|p| p.leader);
        match leader.and_then(|r| self.scene.monitors.iter().find(|m| m.rank == Some(r))) {
            Some(leader) => self.line_of(Phrase::VerdictUnnoticed, leader),
            None => Line::default(),
        }
    }

    /// Returns Ceph's warning about monitors that cannot reach each other, if there is one.
    fn warning(&self) -> Line {
        let splits = &self.scene.splits;
        let phrase = match splits.len() {
            0 => return Line::default(),
            1 => Phrase::VerdictSplit,
            _ => Phrase::VerdictSplits,
        };
        let ends = splits.first().map(|(one, other)| [*one, *other]);
        let ends = ends.iter().flatten().filter_map(|id| self.scene.mon(*id));
        phrase.with("mons", self.names(&ends.collect::<Vec<_>>())).with("n", splits.len() as u64).line(self.lang)
    }

    /// Names the action that caused the outage: `Because you killed mon.a.` Adds the total time blocked since that
    /// action, if it differs from the headline's.
    fn because(&self, now: Time) -> Line {
        let everybody = |action: &Action| matches!(action, Action::Boot(mons) if mons.is_empty());
        let deed = self.scene.because.as_ref();
        let Some(deed) = deed.filter(|deed| !everybody(&deed.action)) else {
            return Line::default();
        };
        let running = self.scene.unwritable_since.map(|since| now.since(since));
        let all = Span(deed.unwritable.0 + now.since(self.scene.now).0);
        let said = running.map(|running| self.lang.span(running));
        let all = worth_saying(all, self.lang).filter(|all| said.as_ref() != Some(all));
        let phrase = match all {
            Some(_) => Phrase::VerdictBecauseAll,
            None => Phrase::VerdictBecause,
        };
        phrase
            .with("span", all.as_deref().unwrap_or_default())
            .with("what", did(deed, self.scene, self.lang))
            .line(self.lang)
    }
}

/// Describes a past action as a clause: `you killed mon.a`.
pub fn did(deed: &DeedScene, scene: &Scene, lang: Lang) -> String {
    let who = lang.say(match deed.by {
        By::User => Phrase::WhoYou,
        By::Author => Phrase::WhoScript,
    });
    let name = |id: &MonId| scene.mon(*id).map_or("?", |m| m.name.as_str());
    action(&deed.action, &name, Telling::Past { who }, lang)
}

/// The grammatical form in which an action is described.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Telling<'a> {
    /// In the past tense: `you killed mon.a`.
    Past { who: &'a str },
    /// As a command: `kill mon.a`.
    Command,
}

/// Describes an action. `name` returns a monitor's name without `mon.`.
pub fn action<'n>(action: &Action, name: &dyn Fn(&MonId) -> &'n str, telling: Telling<'_>, lang: Lang) -> String {
    let full = |id: &MonId| Phrase::Mon.with("mon", name(id)).text(lang);
    let [past, command, _] = action.told();
    let what = match action {
        Action::Partition { groups, .. } => parts(groups, name),
        Action::Latency { range, .. } => range_words(*range, lang),
        Action::Loss { share, .. } => loss_words(*share, lang),
        Action::Message { message, .. } => one_message(message, name, lang),
        Action::SetStrategy(strategy) => strategy.name().to_owned(),
        _ => lang.list(&action.monitors().map(|id| full(&id)).collect::<Vec<_>>()),
    };
    let (phrase, who) = match telling {
        Telling::Past { who } => (past, who),
        Telling::Command => (command, ""),
    };
    let count = match action {
        Action::Commit { count: 1, .. } => lang.owned(Phrase::OneCommit),
        Action::Commit { count, .. } => Phrase::Commits.with("n", u64::from(*count)).text(lang),
        Action::Message { deed: Deed::Delay(span), .. } => lang.span_fine(*span),
        Action::Clock { offset, .. } => lang.span_fine(offset.distance(crate::mon::ClockOffset::ZERO)),
        _ => String::new(),
    };
    let [from, to] = [action.about().0, action.about().1].map(|end| end.map_or("", |end| name(&end)));
    let text = phrase
        .with("who", who)
        .with("count", &count)
        .with("mons", &what)
        .with("groups", &what)
        .with("from", from)
        .with("to", to)
        .text(lang);
    match action {
        Action::Cut { how: How::Reset, .. } | Action::Partition { how: How::Reset, .. } => {
            Phrase::ByReset.with("what", &text).text(lang)
        }
        _ => text,
    }
}

/// Identifies a message as scenarios do, by its type, ordinal and link: `propose #3 a → b`.
fn one_message<'n>(message: &Address, name: &dyn Fn(&MonId) -> &'n str, lang: Lang) -> String {
    Phrase::OneMessage
        .with("kind", lang.kind(message.kind))
        .with("n", u64::from(message.ordinal))
        .with("from", name(&message.from))
        .with("to", name(&message.to))
        .text(lang)
}

/// Formats a latency range: `20–60 ms`, `1–2 s`.
pub fn range_words((shortest, longest): (Span, Span), lang: Lang) -> String {
    if shortest == longest {
        return lang.span_fine(shortest);
    }
    let (phrase, unit) =
        if longest.0 < 1_000_000 { (Phrase::RangeMillis, 1_000) } else { (Phrase::RangeSeconds, 1_000_000) };
    let (from, to) = (part_of(shortest.0, unit), part_of(longest.0, unit));
    phrase.with("from", &from).with("to", &to).text(lang)
}

/// Formats a loss rate: `10 %`, `0.5 %`.
pub fn loss_words(share: Share, lang: Lang) -> String {
    let n = part_of(share.0.into(), 10_000);
    Phrase::Percent.with("n", &n).text(lang)
}

/// Formats `n / unit` with up to three decimals and no trailing zeros.
fn part_of(n: u64, unit: u64) -> String {
    let mut out = String::new();
    push_fixed(&mut out, n * 1_000 / unit, 3);
    let kept = out.trim_end_matches('0').trim_end_matches('.').len();
    out.truncate(kept);
    out
}

/// Formats the groups of a partition: `a b | c d e`.
fn parts<'n>(groups: &[Vec<MonId>], name: &dyn Fn(&MonId) -> &'n str) -> String {
    let mut out = String::new();
    for (i, group) in groups.iter().enumerate() {
        if i > 0 {
            out.push_str(" | ");
        }
        for (k, id) in group.iter().enumerate() {
            if k > 0 {
                out.push(' ');
            }
            out.push_str(name(id));
        }
    }
    out
}
