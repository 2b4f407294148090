//! Screen reader announcements.
//!
//! Playback announces an episode's action, its latest step and its conclusion, each once. After a pause or seek, the
//! announcement also gives the time, and the latest event if the episode has nothing new.

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::player::episodes::{Episode, Episodes};
use monscope_core::sim::{Event, EventKind};
use monscope_core::text::{Lang, Line, Role, thousandths};

use crate::episodes::{EpisodeText, sentence};
use crate::panels::log;
use crate::phrase;
use crate::wording::names::Names;

/// Generates announcements, omitting what has already been announced.
#[derive(Clone, Debug, Default)]
pub struct Announcer {
    /// Whether to leave the notes to another live region.
    pub omits_notes: bool,
    /// The first event of the most recently announced episode.
    episode_first_event: u32,
    episode_title: String,
    episode_progress: Progress,
    /// The time of the most recently announced scenario note.
    last_note_time: Option<Time>,
}

/// How far an episode has come. The default is an episode that has only just begun.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Progress {
    step_count: usize,
    has_concluded: bool,
}

impl Announcer {
    /// Returns the announcement during playback, if any. Of several new steps, only the latest is announced.
    pub fn announce_progress(&mut self, player: &Player, episodes: &Episodes, lang: Lang) -> Option<String> {
        let mut sentences = match episodes.current(player) {
            Some(episode) => self.announce_episode(&episode, player, lang),
            None => Vec::new(),
        };
        sentences.extend(self.announce_note(player, lang));
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// Returns the announcement after a pause, seek or user action.
    pub fn announce_position(&mut self, player: &Player, episodes: &Episodes, lang: Lang) -> String {
        let mut sentences = vec![phrase::AloudAt.with("at", thousandths(player.now().as_micros())).text(lang)];
        sentences.extend(self.announce_progress(player, episodes, lang).or_else(|| describe_last_event(player, lang)));
        sentences.join(" ")
    }

    /// Announces an episode's title and its latest statement, each only if it is new.
    fn announce_episode(&mut self, episode: &Episode<'_>, player: &Player, lang: Lang) -> Vec<String> {
        let text = EpisodeText::new(episode, player, lang);
        let mut sentences = Vec::new();

        let is_new_episode = self.episode_first_event != episode.first_event;
        if is_new_episode {
            self.episode_first_event = episode.first_event;
            self.episode_progress = Progress::default();
        }
        // A further action changes the title, but does not make the steps new.
        if is_new_episode || self.episode_title != text.title {
            sentences.push(sentence(&text.title, lang));
            self.episode_title = text.title.clone();
        }

        let progress = Progress { step_count: text.steps.len(), has_concluded: text.conclusion.is_some() };
        if progress != self.episode_progress && progress != Progress::default() {
            sentences.push(text.latest(lang));
        }
        self.episode_progress = progress;
        sentences
    }

    /// Announces the current scenario note, unless it has already been announced.
    fn announce_note(&mut self, player: &Player, lang: Lang) -> Option<String> {
        let scenario = player.scenario();
        // The notes of a story that is on hold describe events that no longer happen.
        let is_on_hold = player.takeover_time().is_some();
        let index = if is_on_hold { None } else { scenario.notes.iter().rposition(|note| note.at <= player.now()) };

        let time = index.map(|index| scenario.notes[index].at);
        let is_new = self.last_note_time != time;
        self.last_note_time = time;
        if !is_new || self.omits_notes {
            return None;
        }
        Some(crate::wording::note::line(scenario.note_in(index?, lang)).text())
    }
}

/// Describes the latest event: `mon.e: propose 5 from b, acked.` or `you killed mon.a.`
fn describe_last_event(player: &Player, lang: Lang) -> Option<String> {
    let names = Names { player, lang };
    let event = player.events().iter().rev().find(|event| is_primary_event(player, event))?;
    let description = match event.mon {
        Some(mon) if event.kind != EventKind::User => {
            let log_text = to_speech_text(&log::line(player, event, lang).text);
            phrase::WhyDid.with("mon", names.mon(mon)).with("what", &log_text).text(lang)
        }
        _ => names.describe_action_event(event),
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
