//! Extracts a chronological list of elections and incidents from parsed logs, and links each event to its cause.

use monscope_core::input::instant::Instant;
use monscope_core::text::{Lang, Phrase};
use monscope_view::source::QuotedLine;
use monscope_view::stage::provenance::EvidenceLevel;

use crate::evidence::logs::{Certainty, Election, Kind, Line, Reason, Run, TimeBounds};
use crate::phrase;
use crate::report::events::describe;

impl From<Certainty> for EvidenceLevel {
    fn from(certainty: Certainty) -> Self {
        match certainty {
            Certainty::Observed => Self::Observed,
            Certainty::Inferred => Self::Inferred,
            Certainty::Unknown => Self::Unknown,
        }
    }
}

/// An event found in the logs, before its description is generated.
#[derive(Clone, Copy, Debug)]
struct EventEntry {
    at: Instant,
    kind: EntryKind,
    /// The index of the entry that caused this one.
    cause: Option<usize>,
}

/// The kind of an event. Each variant holds an index into the elections or incidents of the parsed logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum EntryKind {
    ElectionCall(usize),
    Victory(usize),
    Incident(usize),
}

/// An incident's kind, its monitors, and the time range in which it happened.
type Incident<'a> = (Kind, &'a [usize], TimeBounds);

const SECOND_US: i64 = 1_000_000;
/// The maximum time between a monitor's start and an election that is attributed to that start.
const MAX_RESTART_TO_ELECTION_US: i64 = 600 * SECOND_US;
/// The maximum time between the loss or return of a monitor and an election that is attributed to it.
const MAX_DETECTION_DELAY_US: i64 = 30 * SECOND_US;
/// The maximum time between a command and an election that is attributed to it. Commands take effect at once, but
/// clocks differ slightly.
const MAX_COMMAND_DELAY_US: i64 = 5 * SECOND_US;

/// The maximum number of log lines quoted for one event.
const MAX_QUOTED_LINES: usize = 20;

/// Lists the election calls, victories and incidents in time order, and determines the cause of each.
fn collect_entries(log_run: &Run) -> Vec<EventEntry> {
    let mut entries: Vec<EventEntry> = Vec::new();
    let mut push_entry = |at, kind| entries.push(EventEntry { at, kind, cause: None });
    for (index, election) in log_run.elections.iter().enumerate() {
        if !election.called_by.is_empty() {
            push_entry(election.at, EntryKind::ElectionCall(index));
        }
        if election.won_by.is_some() || election.quorum.is_some() {
            push_entry(election.won_at.unwrap_or(election.at), EntryKind::Victory(index));
        }
    }
    for (index, (kind, _, time_range)) in log_run.incidents().enumerate() {
        // Skip incidents that the election entries already describe.
        if !matches!(kind, Kind::LeftOut | Kind::SlowStore | Kind::NoMajority) {
            push_entry(time_range.from, EntryKind::Incident(index));
        }
    }

    // Of the entries at the same time, victories come last.
    entries.sort_by_key(|entry| (entry.at, matches!(entry.kind, EntryKind::Victory(_))));

    let incidents: Vec<Incident<'_>> = log_run.incidents().collect();
    for index in 0..entries.len() {
        let earlier_entries = &entries[..index];
        entries[index].cause = match entries[index].kind {
            EntryKind::Victory(election_index) => find_call(log_run, election_index, earlier_entries),
            EntryKind::ElectionCall(election_index) => {
                find_causing_incident(&log_run.elections[election_index], &incidents, earlier_entries)
            }
            EntryKind::Incident(_) => None,
        };
    }
    entries
}

/// Returns the index of the entry for the call of an election.
fn find_call(log_run: &Run, election_index: usize, earlier_entries: &[EventEntry]) -> Option<usize> {
    let called_at = log_run.elections[election_index].at;
    let newest_first = earlier_entries.iter().enumerate().rev();
    let (index, _) = newest_first
        .take_while(|(_, entry)| entry.at >= called_at)
        .find(|(_, entry)| entry.kind == EntryKind::ElectionCall(election_index))?;
    Some(index)
}

/// Returns the index of the latest entry for an incident that explains an election.
fn find_causing_incident(
    election: &Election,
    incidents: &[Incident<'_>],
    earlier_entries: &[EventEntry],
) -> Option<usize> {
    for (index, entry) in earlier_entries.iter().enumerate().rev() {
        if election.at.since(entry.at) > MAX_RESTART_TO_ELECTION_US {
            break;
        }
        if let EntryKind::Incident(incident_index) = entry.kind
            && is_caused_by(election, incidents[incident_index])
        {
            return Some(index);
        }
    }
    None
}

/// Whether the incident caused the election.
fn is_caused_by(election: &Election, (kind, mons, time_range): Incident<'_>) -> bool {
    let since_incident_us = election.at.since(time_range.to);
    match election.reason {
        Reason::Restart => kind == Kind::Restart && mons.iter().any(|mon| election.called_by.contains(mon)),
        Reason::Lease | Reason::PeonLost | Reason::AcceptTimeout | Reason::CollectTimeout => {
            kind.is_loss() && since_incident_us <= MAX_DETECTION_DELAY_US
        }
        Reason::Outsider => kind == Kind::Back && since_incident_us <= MAX_DETECTION_DELAY_US,
        Reason::QuorumExit => kind == Kind::QuorumExit && since_incident_us <= MAX_COMMAND_DELAY_US,
        Reason::QuorumEnter => kind == Kind::QuorumEnter && since_incident_us <= MAX_COMMAND_DELAY_US,
        Reason::Monmap => kind == Kind::Monmap && since_incident_us <= MAX_COMMAND_DELAY_US,
        Reason::SlowStore | Reason::Unknown => false,
    }
}

const fn reason_phrase(reason: Reason) -> Phrase {
    match reason {
        Reason::Restart => phrase::ReasonRestart,
        Reason::Lease => phrase::ReasonLease,
        Reason::PeonLost => phrase::ReasonPeonLost,
        Reason::SlowStore => phrase::ReasonSlowStore,
        Reason::AcceptTimeout => phrase::ReasonAccept,
        Reason::CollectTimeout => phrase::ReasonCollect,
        Reason::Outsider => phrase::ReasonOutsider,
        Reason::QuorumExit => phrase::ReasonExit,
        Reason::QuorumEnter => phrase::ReasonEnter,
        Reason::Monmap => phrase::ReasonMonmap,
        Reason::Unknown => phrase::ReasonUnknown,
    }
}

/// The description of an event, with its evidence.
pub(super) struct DescribedEvent {
    pub(crate) at: Instant,
    pub(crate) text: String,
    /// Whether the event was logged or inferred.
    pub(crate) certainty: EvidenceLevel,
    /// The kind of incident, or `None` if the event is the start or result of an election.
    pub(crate) incident: Option<Kind>,
    /// The monitors involved, as indices into [`Run::monitors`].
    pub(crate) monitors: Vec<usize>,
    /// The index of the event that caused this one.
    pub(crate) cause: Option<usize>,
    pub(crate) quoted_lines: Vec<QuotedLine>,
}

pub(super) fn describe_events(log_run: &Run, lang: Lang) -> Vec<DescribedEvent> {
    let incidents: Vec<Incident<'_>> = log_run.incidents().collect();
    let describe_event = |EventEntry { at, kind, cause }| {
        let Description { text, certainty, line_indices } = match kind {
            EntryKind::ElectionCall(index) => describe_call(log_run, &log_run.elections[index], lang),
            EntryKind::Victory(index) => describe_victory(log_run, &log_run.elections[index], lang),
            EntryKind::Incident(index) => describe_incident(log_run, index, lang),
        };
        let (incident, monitors) = match kind {
            EntryKind::ElectionCall(index) => (None, log_run.elections[index].called_by.clone()),
            EntryKind::Victory(index) => {
                let election = &log_run.elections[index];
                (None, election.quorum.clone().unwrap_or_else(|| election.won_by.into_iter().collect()))
            }
            EntryKind::Incident(index) => {
                let (incident_kind, mons, _) = incidents[index];
                (Some(incident_kind), mons.to_vec())
            }
        };
        let quoted_lines =
            line_indices.into_iter().take(MAX_QUOTED_LINES).map(|line_index| quote_line(log_run, line_index)).collect();
        DescribedEvent { at, text, certainty, incident, monitors, cause, quoted_lines }
    };
    collect_entries(log_run).into_iter().map(describe_event).collect()
}

/// Returns a log line with its file name and line number, for display as evidence.
fn quote_line(log_run: &Run, line_index: u32) -> QuotedLine {
    let Line { file, number, text } = log_run.line(line_index);
    let file = log_run.files.get(file).map(|file| file.name.clone()).unwrap_or_default();
    QuotedLine { file, number, text }
}

/// The text of an event, its certainty, and the indices of the log lines that support it.
struct Description {
    text: String,
    certainty: EvidenceLevel,
    line_indices: Vec<u32>,
}

fn describe_call(log_run: &Run, election: &Election, lang: Lang) -> Description {
    let text = phrase::RecordedCalled
        .with("mons", log_run.names(&election.called_by))
        .with("reason", reason_phrase(election.reason))
        .text(lang);
    // Mark the event as inferred if its reason is inferred, even though the election call itself was logged.
    let certainty = if election.reason_certainty == Certainty::Inferred {
        EvidenceLevel::Inferred
    } else {
        EvidenceLevel::Observed
    };
    let call_line = election.lines.first().copied();
    Description { text, certainty, line_indices: call_line.into_iter().collect() }
}

fn describe_victory(log_run: &Run, election: &Election, lang: Lang) -> Description {
    let Some(winner) = election.won_by else {
        let text = lang.text(phrase::RecordedNotWon).to_owned();
        return Description { text, certainty: EvidenceLevel::Observed, line_indices: Vec::new() };
    };

    let peons: Vec<usize> = election.quorum.iter().flatten().copied().filter(|mon| *mon != winner).collect();
    let peon_names = if peons.is_empty() { phrase::RecordedNobody.into() } else { log_run.names(&peons) };
    let phrase = if election.epoch.is_some() { phrase::RecordedWonIn } else { phrase::RecordedWon };
    let text = phrase
        .with("mons", log_run.names(&[winner]))
        .with("epoch", election.epoch.unwrap_or_default().to_string())
        .with("quorum", peon_names)
        .text(lang);

    // Only a logged victory has a time. Without one, the election's last line is its call.
    let victory_line = if election.won_at.is_some() { election.lines.last().copied() } else { None };
    let certainty = if victory_line.is_some() { EvidenceLevel::Observed } else { EvidenceLevel::Inferred };
    Description { text, certainty, line_indices: victory_line.into_iter().collect() }
}

fn describe_incident(log_run: &Run, index: usize, lang: Lang) -> Description {
    let Some(episode) = log_run.episode(index) else {
        return Description { text: String::new(), certainty: EvidenceLevel::Unknown, line_indices: Vec::new() };
    };

    let mut text = describe(log_run, &episode);
    if episode.line_count > MAX_QUOTED_LINES {
        text = phrase::CaseSomeLines
            .with("event", text)
            .with("count", MAX_QUOTED_LINES as u64)
            .with("total", episode.line_count as u64);
    }
    Description { text: text.text(lang), certainty: episode.certainty.into(), line_indices: episode.lines }
}
