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

/// The duration after which an ongoing outage is announced as long. Chosen to exceed the time that a cluster takes to
/// recover on its own.
const LONG_OUTAGE_THRESHOLD: Span = Span::from_secs(30);

/// The state of the cluster, at the level of detail that is announced.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum ClusterStatus {
    /// No status has been announced yet.
    #[default]
    Unknown,
    /// The leader and its epoch.
    Leader(MonId, Option<u32>),
    /// Map updates are blocked, and no election has started.
    NoLeader,
    /// Map updates are blocked, and an election is in progress.
    Electing,
    /// Map updates have been blocked for at least `LONG_OUTAGE_THRESHOLD`.
    LongOutage,
}

impl ClusterStatus {
    fn from_scene(scene: &Scene) -> Self {
        let is_electing = |state| state == Some(StateName::Electing);
        match scene.leader.and_then(|id| scene.mon(id)) {
            Some(leader) => Self::Leader(leader.id, leader.epoch),
            None if scene.monitors.iter().any(|monitor| is_electing(monitor.state)) => Self::Electing,
            None => Self::NoLeader,
        }
    }

    const fn has_leader(self) -> bool {
        matches!(self, Self::Leader(..))
    }
}

/// Generates screen reader announcements, omitting what has already been announced.
#[derive(Clone, Debug, Default)]
pub struct Aloud {
    last_status: ClusterStatus,
    /// The time of the most recently announced scenario note.
    last_note_time: Option<Time>,
    /// The time of the most recently announced action.
    last_action_time: Option<Time>,
}

impl Aloud {
    /// Returns the announcement for the current time during playback, if any. States that came and went between two
    /// calls are not announced.
    pub fn passes(&mut self, player: &Player, scene: &Scene, lang: Lang) -> Option<String> {
        let status_announcement = self.announce_status(scene, player.now(), lang);
        let mut sentences: Vec<String> =
            self.announce_action(scene, status_announcement.is_some(), lang).into_iter().collect();
        sentences.extend(status_announcement);
        sentences.extend(self.announce_note(player, lang));
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// Returns the announcement after a pause, seek or user action: the time, the latest event, and the leader if it
    /// has changed.
    pub fn arrives(&mut self, player: &Player, scene: &Scene, lang: Lang) -> String {
        let now = player.now();
        let mut sentences = vec![Phrase::AloudAt.with("at", thousandths(now.0)).text(lang)];
        sentences.extend(describe_last_event(player, lang));
        self.last_action_time = scene.last_deed.as_ref().map(|action| action.at);
        let (previous_status, status) = (self.last_status, ClusterStatus::from_scene(scene));
        if status != previous_status
            && (status.has_leader() || previous_status.has_leader() || previous_status == ClusterStatus::Unknown)
        {
            sentences.push(describe_leadership(scene, now, lang));
            self.last_status = status;
        }
        sentences.extend(self.announce_note(player, lang));
        sentences.join(" ")
    }

    fn announce_status(&mut self, scene: &Scene, now: Time, lang: Lang) -> Option<String> {
        let (previous_status, status) = (self.last_status, ClusterStatus::from_scene(scene));
        let outage_duration = scene.unwritable_since.map(|since| now.since(since));
        if status.has_leader() {
            self.last_status = status;
            return (status != previous_status).then(|| describe_leadership(scene, now, lang));
        }
        if let Some(outage_duration) =
            outage_duration.filter(|outage_duration| *outage_duration >= LONG_OUTAGE_THRESHOLD)
        {
            self.last_status = ClusterStatus::LongOutage;
            let describe_outage = || {
                [
                    &Phrase::AloudLong.with("n", outage_duration.0 / Span::from_secs(1).0).text(lang),
                    " ",
                    &verdict(scene, now, lang).line.text(),
                ]
                .concat()
            };
            return (previous_status != ClusterStatus::LongOutage).then(describe_outage);
        }
        match (previous_status, status) {
            (ClusterStatus::Unknown, ClusterStatus::NoLeader) => {
                self.last_status = status;
                None
            }
            (ClusterStatus::Leader(..), ClusterStatus::NoLeader) => {
                self.last_status = status;
                Some(describe_leadership(scene, now, lang))
            }
            (ClusterStatus::Unknown | ClusterStatus::Leader(..) | ClusterStatus::NoLeader, ClusterStatus::Electing) => {
                let announcement = describe_election_start(scene, lang)?;
                self.last_status = status;
                Some(announcement)
            }
            _ => None,
        }
    }

    /// Announces a new action if the user performed it or it caused the current outage.
    fn announce_action(&mut self, scene: &Scene, has_status_changed: bool, lang: Lang) -> Option<String> {
        let caused_outage = |action: &&DeedScene| has_status_changed && scene.unwritable_since == Some(action.at);
        let is_by_user = |action: &&DeedScene| action.by == By::User;
        let outage_cause = scene.because.as_ref().filter(caused_outage);
        let action = outage_cause.or_else(|| scene.last_deed.as_ref().filter(is_by_user))?;
        if self.last_action_time >= Some(action.at) {
            return None;
        }
        self.last_action_time = Some(action.at);
        let description = did(action, scene, lang);
        Some(Phrase::AloudSentence.with("what", &description).text(lang))
    }

    /// Announces the current scenario note, unless it has already been announced.
    fn announce_note(&mut self, player: &Player, lang: Lang) -> Option<String> {
        let notes = player.scenario().notes.iter();
        let note = notes.rev().find(|note| note.at <= player.now());
        let is_new = note.map(|note| note.at) != self.last_note_time;
        self.last_note_time = note.map(|note| note.at);
        note.filter(|_| is_new).map(|note| super::note::line(lang.told(&note.text)).text())
    }
}

/// Describes the leader and quorum: `mon.b leads in epoch 6. Quorum b c d e. mon.a is out of quorum.`
fn describe_leadership(scene: &Scene, now: Time, lang: Lang) -> String {
    let verdict = verdict(scene, now, lang);
    let to_sentence = |line: &Line| {
        let text = line.text();
        let text = text.trim_end();
        if text.is_empty() || text.ends_with(['.', '。']) {
            return text.to_owned();
        }
        Phrase::AloudSentence.with("what", text).text(lang)
    };
    [to_sentence(&verdict.headline), to_sentence(&verdict.line)].join(" ").trim_end().to_owned()
}

/// Describes a new election, as in `An election begins, called by mon.b, epoch 5.` Returns `None` if there is no
/// candidate yet.
fn describe_election_start(scene: &Scene, lang: Lang) -> Option<String> {
    let is_candidate = |monitor: &&MonScene| {
        monitor.state == Some(StateName::Electing) && monitor.electing_me && monitor.participating
    };
    let candidates = || scene.monitors.iter().filter(is_candidate);
    let epoch = candidates().filter_map(|monitor| monitor.epoch).max()?;
    let format_mon_name = |monitor: &MonScene| Phrase::Mon.with("mon", &monitor.name).text(lang);
    let names = lang.list(&candidates().map(format_mon_name).collect::<Vec<_>>());
    Some(Phrase::AloudBegins.with("mons", &names).with("epoch", u64::from(epoch)).text(lang))
}

/// Describes the latest event: `mon.e: propose 5 from b, acked.` or `you killed mon.a.`
fn describe_last_event(player: &Player, lang: Lang) -> Option<String> {
    let names = Names { player, lang };
    let event = player.events().iter().rev().find(|event| is_primary_event(player, event))?;
    let description = match event.mon.filter(|_| event.kind != EventKind::User) {
        Some(mon) => {
            let log_text = to_speech_text(&log::line(player, event, lang).words);
            Phrase::WhyDid.with("mon", names.mon(mon)).with("what", &log_text).text(lang)
        }
        None => names.deed(event),
    };
    Some(Phrase::AloudSentence.with("what", &description).text(lang))
}

/// Whether an event is worth announcing. Sends, state changes and immediate drops are only side effects of another
/// event.
fn is_primary_event(player: &Player, event: &Event) -> bool {
    let send_event = || event.cause.and_then(|cause| player.event(cause));
    match event.kind {
        EventKind::Send | EventKind::State | EventKind::Epoch => false,
        EventKind::Drop => send_event().is_some_and(|send_event| send_event.at < event.at),
        _ => true,
    }
}

/// Converts a line to speech text. A comma precedes dimmed text, so that the screen reader pauses.
fn to_speech_text(line: &Line) -> String {
    let mut out = String::new();
    for segment in &line.0 {
        if segment.role == Role::Dim && !out.is_empty() {
            out.truncate(out.trim_end().len());
            out.push_str(", ");
            out.push_str(segment.text.trim_start());
        } else {
            out.push_str(&segment.text);
        }
    }
    out
}
