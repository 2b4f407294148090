//! Screen reader announcements.
//!
//! Playback announces an episode's action, its latest step and its conclusion, each once. After a pause or seek, the
//! announcement also gives the time, and the latest event if the episode has nothing new.

use super::episodes::sentence;
use super::inspect::fields::Names;
use super::log;
use super::wording::{Lang, Line, Phrase, Role, thousandths};
pub use crate::compat::narrators::Aloud;
use crate::mon::Time;
use crate::player::Player;
use crate::player::episodes::Episodes;
use crate::sim::{Event, EventKind};

/// Generates announcements, omitting what has already been announced.
#[doc(hidden)]
#[derive(Clone, Debug, Default)]
pub struct Announcer {
    /// Whether to leave the notes to another live region.
    pub omits_notes: bool,
    /// The first event and the title of the most recently announced episode.
    episode: (u32, String),
    /// Its number of steps, and whether it had concluded.
    progress: (usize, bool),
    /// The time of the most recently announced scenario note.
    last_note_time: Option<Time>,
}

impl Announcer {
    /// Returns the announcement during playback, if any. Of several new steps, only the latest is announced.
    pub fn announce_progress(&mut self, player: &Player, episodes: &Episodes, lang: Lang) -> Option<String> {
        let mut sentences = Vec::new();
        if let Some(episode) = episodes.current(player) {
            let text = episode.text(player, lang);
            if (self.episode.0, &self.episode.1) != (episode.first_event, &text.title) {
                sentences.push(sentence(&text.title, lang));
                // A further action changes the title, but does not make the steps new.
                if self.episode.0 != episode.first_event {
                    self.progress = (0, false);
                }
                self.episode = (episode.first_event, text.title.clone());
            }
            let progress = (text.steps.len(), text.conclusion.is_some());
            if std::mem::replace(&mut self.progress, progress) != progress && progress != (0, false) {
                sentences.push(text.latest(lang));
            }
        }
        sentences.extend(self.announce_note(player, lang));
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// Returns the announcement after a pause, seek or user action.
    pub fn announce_position(&mut self, player: &Player, episodes: &Episodes, lang: Lang) -> String {
        let mut sentences = vec![Phrase::AloudAt.with("at", thousandths(player.now().0)).text(lang)];
        sentences.extend(self.announce_progress(player, episodes, lang).or_else(|| describe_last_event(player, lang)));
        sentences.join(" ")
    }

    /// Announces the current scenario note, unless it has already been announced.
    fn announce_note(&mut self, player: &Player, lang: Lang) -> Option<String> {
        let scenario = player.scenario();
        // The notes of a story that is on hold describe events that no longer happen.
        let is_on_hold = player.takeover_time().is_some();
        let index = scenario.notes.iter().rposition(|note| note.at <= player.now()).filter(|_| !is_on_hold);
        let time = index.map(|index| scenario.notes[index].at);
        let is_new = std::mem::replace(&mut self.last_note_time, time) != time;
        index
            .filter(|_| is_new && !self.omits_notes)
            .map(|index| super::note::line(scenario.note_in(index, lang)).text())
    }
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
    Some(sentence(&description, lang))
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
