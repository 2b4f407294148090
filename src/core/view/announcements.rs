//! Screen reader announcements.
//!
//! During playback, only three events of an election are announced: map updates become blocked, the election starts,
//! and a leader wins. A long outage is announced once, and running counters never are. After a step or seek, the
//! announcement gives the time and the latest event.

use super::inspect::fields::Names;
use super::log;
use super::stage::scene::{DeedScene, MonScene, Scene};
use super::verdict::{did, verdict};
use super::wording::{Lang, Line, Phrase, Role, thousandths};
use crate::mon::{MonId, Span, Time};
use crate::player::Player;
use crate::scenario::{By, StateName};
use crate::sim::{Event, EventKind};

/// An outage this long gets its own announcement. A cluster that can recover unaided has done so by then.
const LONG: Span = Span::from_secs(30);

/// The state of the cluster, at the level of detail that is announced.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Known {
    /// No status has been announced yet.
    #[default]
    Nothing,
    /// The leader and its epoch.
    Leads(MonId, Option<u32>),
    /// Map updates are blocked, and no election has started.
    Nobody,
    /// Map updates are blocked, and an election is in progress.
    Election,
    /// Map updates have been blocked for at least `LONG_OUTAGE_THRESHOLD`.
    Long,
}

impl Known {
    fn of(scene: &Scene) -> Self {
        let electing = |state| state == Some(StateName::Electing);
        match scene.leader.and_then(|id| scene.mon(id)) {
            Some(leader) => Self::Leads(leader.id, leader.epoch),
            None if scene.monitors.iter().any(|m| electing(m.state)) => Self::Election,
            None => Self::Nobody,
        }
    }

    const fn leads(self) -> bool {
        matches!(self, Self::Leads(..))
    }
}

/// Generates screen reader announcements, omitting what has already been announced.
#[derive(Clone, Debug, Default)]
pub struct Aloud {
    known: Known,
    /// The time of the most recently announced scenario note.
    note: Option<Time>,
    /// The time of the most recently announced action.
    deed: Option<Time>,
}

impl Aloud {
    /// Returns the announcement for the current time during playback, if any. States that came and went between two
    /// calls are not announced.
    pub fn passes(&mut self, player: &Player, scene: &Scene, lang: Lang) -> Option<String> {
        let news = self.news(scene, player.now(), lang);
        let mut said: Vec<String> = self.deed(scene, news.is_some(), lang).into_iter().collect();
        said.extend(news);
        said.extend(self.note(player, lang));
        (!said.is_empty()).then(|| said.join(" "))
    }

    /// Returns the announcement after a pause, seek or user action: the time, the latest event, and the leader if it
    /// has changed.
    pub fn arrives(&mut self, player: &Player, scene: &Scene, lang: Lang) -> String {
        let now = player.now();
        let mut said = vec![Phrase::AloudAt.with("at", thousandths(now.0)).text(lang)];
        said.extend(last_event(player, lang));
        self.deed = scene.last_deed.as_ref().map(|deed| deed.at);
        let (before, is) = (self.known, Known::of(scene));
        if is != before && (is.leads() || before.leads() || before == Known::Nothing) {
            said.push(who_leads(scene, now, lang));
            self.known = is;
        }
        said.extend(self.note(player, lang));
        said.join(" ")
    }

    fn news(&mut self, scene: &Scene, now: Time, lang: Lang) -> Option<String> {
        let (before, is) = (self.known, Known::of(scene));
        let outage = scene.unwritable_since.map(|since| now.since(since));
        if is.leads() {
            self.known = is;
            return (is != before).then(|| who_leads(scene, now, lang));
        }
        if let Some(outage) = outage.filter(|outage| *outage >= LONG) {
            self.known = Known::Long;
            let long = || {
                [
                    &Phrase::AloudLong.with("n", outage.0 / Span::from_secs(1).0).text(lang),
                    " ",
                    &verdict(scene, now, lang).line.text(),
                ]
                .concat()
            };
            return (before != Known::Long).then(long);
        }
        match (before, is) {
            (Known::Nothing, Known::Nobody) => {
                self.known = is;
                None
            }
            (Known::Leads(..), Known::Nobody) => {
                self.known = is;
                Some(who_leads(scene, now, lang))
            }
            (Known::Nothing | Known::Leads(..) | Known::Nobody, Known::Election) => {
                let begins = begins(scene, lang)?;
                self.known = is;
                Some(begins)
            }
            _ => None,
        }
    }

    /// Announces a new action if the user performed it or it caused the current outage.
    fn deed(&mut self, scene: &Scene, news: bool, lang: Lang) -> Option<String> {
        let cost = |deed: &&DeedScene| news && scene.unwritable_since == Some(deed.at);
        let by_user = |deed: &&DeedScene| deed.by == By::User;
        let because = scene.because.as_ref().filter(cost);
        let deed = because.or_else(|| scene.last_deed.as_ref().filter(by_user))?;
        if self.deed >= Some(deed.at) {
            return None;
        }
        self.deed = Some(deed.at);
        let what = did(deed, scene, lang);
        Some(Phrase::AloudSentence.with("what", &what).text(lang))
    }

    /// Announces the current scenario note, unless it has already been announced.
    fn note(&mut self, player: &Player, lang: Lang) -> Option<String> {
        let notes = player.scenario().notes.iter();
        let note = notes.rev().find(|note| note.at <= player.now());
        let new = note.map(|note| note.at) != self.note;
        self.note = note.map(|note| note.at);
        note.filter(|_| new).map(|said| super::note::line(lang.told(&said.text)).text())
    }
}

/// Returns the verdict as sentences: `mon.b leads in epoch 6. Quorum b c d e. mon.a is out of quorum.`
fn who_leads(scene: &Scene, now: Time, lang: Lang) -> String {
    let verdict = verdict(scene, now, lang);
    let sentence = |line: &Line| {
        let text = line.text();
        let text = text.trim_end();
        if text.is_empty() || text.ends_with(['.', '。']) {
            return text.to_owned();
        }
        Phrase::AloudSentence.with("what", text).text(lang)
    };
    [sentence(&verdict.headline), sentence(&verdict.line)].join(" ").trim_end().to_owned()
}

/// Returns `An election begins, called by mon.b, epoch 5.`, or `None` if there is no candidate yet.
fn begins(scene: &Scene, lang: Lang) -> Option<String> {
    let stands = |m: &&MonScene| m.state == Some(StateName::Electing) && m.electing_me && m.participating;
    let candidates = || scene.monitors.iter().filter(stands);
    let epoch = candidates().filter_map(|m| m.epoch).max()?;
    let name = |m: &MonScene| Phrase::Mon.with("mon", &m.name).text(lang);
    let names = lang.list(&candidates().map(name).collect::<Vec<_>>());
    Some(Phrase::AloudBegins.with("mons", &names).with("epoch", u64::from(epoch)).text(lang))
}

/// Describes the latest event: `mon.e: propose 5 from b, acked.` or `you killed mon.a.`
fn last_event(player: &Player, lang: Lang) -> Option<String> {
    let names = Names { player, lang };
    let event = player.events().iter().rev().find(|event| tells(player, event))?;
    let said = match event.mon.filter(|_| event.kind != EventKind::User) {
        Some(mon) => {
            let what = with_pauses(&log::line(player, event, lang).words);
            Phrase::WhyDid.with("mon", names.mon(mon)).with("what", &what).text(lang)
        }
        None => names.deed(event),
    };
    Some(Phrase::AloudSentence.with("what", &said).text(lang))
}

/// Whether an event is worth announcing. Sends, state changes and immediate drops are only side effects of another
/// event.
fn tells(player: &Player, event: &Event) -> bool {
    let sent = || event.cause.and_then(|cause| player.event(cause));
    match event.kind {
        EventKind::Send | EventKind::State | EventKind::Epoch => false,
        EventKind::Drop => sent().is_some_and(|sent| sent.at < event.at),
        _ => true,
    }
}

/// Converts a line to speech text. Dimmed runs are set off by a comma, so that the screen reader pauses.
fn with_pauses(line: &Line) -> String {
    let mut out = String::new();
    for run in &line.0 {
        if run.role == Role::Dim && !out.is_empty() {
            out.truncate(out.trim_end().len());
            out.push_str(", ");
            out.push_str(run.text.trim_start());
        } else {
            out.push_str(&run.text);
        }
    }
    out
}
