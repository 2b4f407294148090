//! Extracts a chronological list of elections and incidents from parsed logs, and links each event to its cause.

use crate::diagnosis::events::describe;
use crate::input::logs::{Election, Instant, Kind, Line, Reason, Run, Sure, When};
use crate::text::{Lang, Phrase, Strings};
use crate::view::{Known, Proof};

impl From<Sure> for Known {
    fn from(certainty: Sure) -> Self {
        match certainty {
            Sure::InLog => Self::InLog,
            Sure::Concluded => Self::Concluded,
            Sure::Unknown => Self::Unknown,
        }
    }
}

/// An event found in the logs, before its description is generated.
#[derive(Clone, Copy, Debug)]
struct Entry {
    at: Instant,
    kind: EntryKind,
    /// The index of the entry that caused this one.
    cause: Option<usize>,
}

/// The kind of an event. Each variant holds an index into the elections or incidents of the parsed logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum EntryKind {
    Call(usize),
    Victory(usize),
    Incident(usize),
}

const SECOND_US: i64 = 1_000_000;
/// The maximum time between a monitor's start and an election that is attributed to that start.
const MAX_PROBE_US: i64 = 600 * SECOND_US;
/// The maximum time between the loss or return of a monitor and an election that is attributed to it.
const MAX_DETECTION_US: i64 = 30 * SECOND_US;
/// The maximum time between a command and an election that is attributed to it. Commands take effect at once, but
/// clocks differ slightly.
const MAX_COMMAND_US: i64 = 5 * SECOND_US;

/// The maximum number of log lines quoted for one event.
const MAX_PROOF_LINES: usize = 20;

/// Lists the election calls, victories and incidents in time order, and determines the cause of each.
fn collect_entries(run: &Run) -> Vec<Entry> {
    let mut entries: Vec<Entry> = Vec::new();
    let mut push = |at, kind| entries.push(Entry { at, kind, cause: None });
    for (index, election) in run.elections.iter().enumerate() {
        if !election.called_by.is_empty() {
            push(election.at, EntryKind::Call(index));
        }
        if election.won_by.is_some() || election.quorum.is_some() {
            push(election.won_at.unwrap_or(election.at), EntryKind::Victory(index));
        }
    }
    for (index, (kind, _, when)) in run.incidents().enumerate() {
        // Skip incidents that the election entries already describe.
        if !matches!(kind, Kind::LeftOut | Kind::SlowStore | Kind::NoMajority) {
            push(when.from, EntryKind::Incident(index));
        }
    }
    entries.sort_by_key(|entry| (entry.at, matches!(entry.kind, EntryKind::Victory(_))));
    let incidents: Vec<(Kind, &[usize], When)> = run.incidents().collect();
    for index in 0..entries.len() {
        let earlier = &entries[..index];
        entries[index].cause = match entries[index].kind {
            EntryKind::Victory(election_index) => {
                let since_call = earlier
                    .iter()
                    .enumerate()
                    .rev()
                    .take_while(|(_, entry)| entry.at >= run.elections[election_index].at);
                since_call
                    .into_iter()
                    .find(|(_, entry)| entry.kind == EntryKind::Call(election_index))
                    .map(|(index, _)| index)
            }
            EntryKind::Call(election_index) => {
                let election = &run.elections[election_index];
                let recent = earlier
                    .iter()
                    .enumerate()
                    .rev()
                    .take_while(|(_, entry)| election.at.since(entry.at) <= MAX_PROBE_US);
                let is_cause = |(_, entry): &(usize, &Entry)| match entry.kind {
                    EntryKind::Incident(index) => is_caused_by(election, incidents[index]),
                    _ => false,
                };
                recent.into_iter().find(is_cause).map(|(index, _)| index)
            }
            EntryKind::Incident(_) => None,
        };
    }
    entries
}

/// Whether the incident caused the election.
fn is_caused_by(election: &Election, (kind, mons, when): (Kind, &[usize], When)) -> bool {
    let age_us = election.at.since(when.to);
    let is_loss = matches!(
        kind,
        Kind::Stop
            | Kind::Crash
            | Kind::DiskFull
            | Kind::OutOfMemory
            | Kind::Shutdown
            | Kind::Freeze
            | Kind::Lost
            | Kind::CutOff
            | Kind::BrokenLink
    );
    match election.reason {
        Reason::Restart => kind == Kind::Restart && mons.iter().any(|mon| election.called_by.contains(mon)),
        Reason::Lease | Reason::PeonLost | Reason::AcceptTimeout | Reason::CollectTimeout => {
            is_loss && age_us <= MAX_DETECTION_US
        }
        Reason::Outsider => kind == Kind::Back && age_us <= MAX_DETECTION_US,
        Reason::QuorumExit => kind == Kind::QuorumExit && age_us <= MAX_COMMAND_US,
        Reason::QuorumEnter => kind == Kind::QuorumEnter && age_us <= MAX_COMMAND_US,
        Reason::Monmap => kind == Kind::Monmap && age_us <= MAX_COMMAND_US,
        Reason::SlowStore | Reason::Unknown => false,
    }
}

const fn reason(reason: Reason) -> Phrase {
    match reason {
        Reason::Restart => Phrase::ReasonRestart,
        Reason::Lease => Phrase::ReasonLease,
        Reason::PeonLost => Phrase::ReasonPeonLost,
        Reason::SlowStore => Phrase::ReasonSlowStore,
        Reason::AcceptTimeout => Phrase::ReasonAccept,
        Reason::CollectTimeout => Phrase::ReasonCollect,
        Reason::Outsider => Phrase::ReasonOutsider,
        Reason::QuorumExit => Phrase::ReasonExit,
        Reason::QuorumEnter => Phrase::ReasonEnter,
        Reason::Monmap => Phrase::ReasonMonmap,
        Reason::Unknown => Phrase::ReasonUnknown,
    }
}

/// The description of an event, with its evidence.
pub(super) struct DescribedEvent {
    pub at: Instant,
    pub text: String,
    /// Whether the event was logged or inferred.
    pub known: Known,
    /// The kind of incident, or `None` if the event is the start or result of an election.
    pub incident: Option<Kind>,
    /// The monitors involved, as indices into [`Run::monitors`].
    pub monitors: Vec<usize>,
    /// The index of the event that caused this one.
    pub cause: Option<usize>,
    pub lines: Vec<Proof>,
}

pub(super) fn describe_events(run: &Run, lang: Lang) -> Vec<DescribedEvent> {
    let incidents: Vec<(Kind, &[usize], When)> = run.incidents().collect();
    let describe_event = |Entry { at, kind, cause }| {
        let (text, known, lines) = describe_entry(run, kind, lang);
        let (incident, monitors) = match kind {
            EntryKind::Call(index) => (None, run.elections[index].called_by.clone()),
            EntryKind::Victory(index) => {
                let election = &run.elections[index];
                (None, election.quorum.clone().unwrap_or_else(|| election.won_by.into_iter().collect()))
            }
            EntryKind::Incident(index) => (Some(incidents[index].0), incidents[index].1.to_vec()),
        };
        let lines = lines.into_iter().take(MAX_PROOF_LINES).map(|line| quote_line(run, line)).collect();
        DescribedEvent { at, text, known, incident, monitors, cause, lines }
    };
    collect_entries(run).into_iter().map(describe_event).collect()
}

/// Returns a log line with its file name and line number, for display as evidence.
pub(crate) fn quote_line(run: &Run, line_index: u32) -> Proof {
    let Line { file, number, text } = run.line(line_index);
    let file = run.files.get(file).map(|file| file.name.clone()).unwrap_or_default();
    Proof { file, number, text }
}

/// Returns an event's description, its certainty, and the indices of the log lines that support it.
fn describe_entry(run: &Run, kind: EntryKind, lang: Lang) -> (String, Known, Vec<u32>) {
    let certainty = |is_logged: bool| if is_logged { Known::InLog } else { Known::Concluded };
    match kind {
        EntryKind::Call(index) => {
            let election = &run.elections[index];
            let text = Phrase::RecordedCalled.with("mons", run.names(&election.called_by));
            let text = text.with("reason", reason(election.reason)).text(lang);
            let line = election.lines.first().copied();
            // Mark the event as inferred if its reason is inferred, even though the election call itself was logged.
            let known = if election.reason_is == Sure::Concluded { Known::Concluded } else { Known::InLog };
            (text, known, line.into_iter().collect())
        }
        EntryKind::Victory(index) => {
            let election = &run.elections[index];
            let Some(winner) = election.won_by else {
                return (lang.say(Phrase::RecordedNotWon).to_owned(), Known::InLog, Vec::new());
            };
            let phrase = if election.epoch.is_some() { Phrase::RecordedWonIn } else { Phrase::RecordedWon };
            let text = phrase.with("mons", run.names(&[winner]));
            let text = text.with("epoch", election.epoch.unwrap_or_default().to_string());
            let peons: Vec<usize> = election.quorum.iter().flatten().copied().filter(|mon| *mon != winner).collect();
            let peons = match &peons[..] {
                [] => Phrase::RecordedNobody.into(),
                peons => run.names(peons),
            };
            let line = election.lines.get(1).or(election.lines.last()).copied();
            (text.with("quorum", peons).text(lang), certainty(line.is_some()), line.into_iter().collect())
        }
        EntryKind::Incident(index) => {
            let Some(episode) = run.episode(index) else {
                return (String::new(), Known::Unknown, Vec::new());
            };
            let mut text = describe(run, &episode);
            if episode.line_count > MAX_PROOF_LINES {
                let with_count = Strings::CaseSomeLines.with("event", text).with("count", MAX_PROOF_LINES as u64);
                text = with_count.with("total", episode.line_count as u64);
            }
            (text.text(lang), episode.certainty.into(), episode.lines)
        }
    }
}
