//! Lists the events in the logs, and links each to the findings that explain it.

mod sentences;

use monscope_core::input::instant::Instant;
use monscope_core::text::Lang;

use super::Report;
use crate::evidence::logs::{Certainty, Episode, Kind, Run, TimeBounds};
use crate::findings::Options;
use crate::findings::finding::{Finding, NextStep, Occurrence, render_step};
use crate::findings::rules::{Confidence, step_for_incident};
use crate::phrase;
pub(crate) use sentences::describe;

const MAX_LISTED_EVENTS: usize = 60;
/// The incidents that last until the monitor rejoins a quorum.
const DEPARTURE_KINDS: [Kind; 5] = [Kind::Shutdown, Kind::Stop, Kind::Lost, Kind::Freeze, Kind::CutOff];
/// The incidents that are a mismatch between two monitors. Either monitor may log the mismatch, so an event and its
/// finding may name different monitors.
const MISMATCH_KINDS: [Kind; 3] = [Kind::ClockSkew, Kind::LateLease, Kind::OtherCluster];

/// An incident from the logs, or the summary of their elections, with its translated description.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Event {
    pub(crate) episode: Episode,
    pub(crate) text: String,
    /// The indices of the findings that report the same fault.
    pub(crate) explained_by: Vec<usize>,
    fsid: Option<String>,
}

/// The part of a report that lists events.
pub(crate) struct EventList<'a> {
    pub(crate) election_summary: &'a str,
    /// The events that no finding explains, in order of time.
    pub(crate) events: Vec<&'a Event>,
    /// A note that gives the number of unlisted events.
    pub(crate) omitted_note: Option<String>,
}

impl Event {
    pub(crate) const fn confidence(&self) -> Confidence {
        match self.episode.certainty {
            Certainty::Observed => Confidence::Observed,
            Certainty::Inferred => Confidence::Inferred,
            Certainty::Unknown => Confidence::Possible,
        }
    }

    /// Returns the time at which the event first appears in the timeline. For a stop with no log message, this is the
    /// latest time at which the monitor can have stopped.
    pub(crate) fn start(&self) -> Instant {
        let Episode { kind, occurrences, when, .. } = self.episode;
        if kind == Kind::Stop && occurrences == 1 { when.to } else { when.from }
    }

    pub(crate) fn monitors<'a>(&self, log_run: &'a Run) -> Vec<&'a str> {
        self.episode.monitors.iter().map(|monitor| log_run.name(*monitor)).collect()
    }

    pub(crate) fn steps(&self, log_run: &Run, options: &Options) -> Vec<NextStep> {
        let Some(step) = step_for_incident(self.episode.kind) else { return Vec::new() };
        let address_of = |name: &str| log_run.monitors.iter().find(|monitor| monitor.name == name)?.address.as_deref();
        vec![render_step(&step, &self.monitors(log_run), &[], self.fsid.as_deref(), &address_of, options)]
    }
}

impl Report {
    pub(crate) fn add_events(&mut self, log_run: &Run, lang: Lang) {
        let episodes = log_run.grouped_episodes().into_iter();
        self.events = episodes.map(|episode| self.build_event(episode, log_run, lang)).collect();
        self.has_logs = !log_run.is_empty();

        // Date each finding that has no timestamp by when the logs show its monitors leaving the quorum.
        for (index, finding) in self.findings.iter_mut().enumerate() {
            if finding.when.is_none() {
                finding.when = departure_time(index, &self.events, log_run.zone, lang);
            }
        }
    }

    fn build_event(&self, episode: Episode, log_run: &Run, lang: Lang) -> Event {
        let text = match episode.kind {
            // Don't say whether the elections were normal. Leave that to the findings, which use more evidence.
            Kind::Elections if self.has_faults() || episode.count == 0 => sentences::describe_elections(log_run),
            _ => describe(log_run, &episode),
        };
        let explained_by = explaining_findings(&episode, &self.findings, log_run);
        Event { text: text.text(lang).trim_end().to_owned(), explained_by, episode, fsid: self.fsid.clone() }
    }

    /// Adds only the election summary to an anonymized report. The other events would reveal real monitor names.
    pub(super) fn add_anonymous_events(&mut self, log_run: &Run, lang: Lang) {
        let episodes = log_run.grouped_episodes();
        if episodes.len() > 1 {
            self.notes.push(lang.owned(phrase::EventsWithheld));
        }
        if let Some(episode) = episodes.into_iter().next() {
            let text = sentences::describe_elections(log_run).text(lang).trim_end().to_owned();
            self.events.push(Event { episode, text, explained_by: Vec::new(), fsid: None });
        }
        self.has_logs = !log_run.is_empty();
    }

    /// Returns the events to list, or `None` if the input has no logs.
    pub(crate) fn event_list(&self, lang: Lang) -> Option<EventList<'_>> {
        if !self.has_logs {
            return None;
        }
        let (election_summary, incidents) = self.events.split_first()?;

        let mut events: Vec<&Event> = incidents.iter().filter(|event| event.explained_by.is_empty()).collect();
        let omitted_count = events.len().saturating_sub(MAX_LISTED_EVENTS) as u64;
        events.truncate(MAX_LISTED_EVENTS);
        events.sort_by_key(|event| (event.start(), event.episode.lines.first()));

        let omitted_note = (omitted_count > 0).then(|| phrase::EventsOmitted.with("count", omitted_count).text(lang));
        Some(EventList { election_summary: &election_summary.text, events, omitted_note })
    }
}

/// Returns the period that covers the departures which a finding explains.
fn departure_time(finding_index: usize, events: &[Event], zone: i64, lang: Lang) -> Option<Occurrence> {
    let span = events
        .iter()
        .filter(|event| event.explained_by.contains(&finding_index) && DEPARTURE_KINDS.contains(&event.episode.kind))
        .map(|event| event.episode.last_occurrence)
        .reduce(|a, b| TimeBounds { from: a.from.min(b.from), to: a.to.max(b.to) })?;

    Some(Occurrence {
        first: span.from.to_string(),
        last: span.to.to_string(),
        count: 1,
        period_ms: None,
        text: sentences::format_time_range(span, zone).text(lang),
        span,
    })
}

/// Returns a finding's monitor names in the timeline's format, in which an unnamed monitor is `2` rather than `rank 2`.
pub(super) fn timeline_monitor_names(finding: &Finding) -> impl Iterator<Item = &str> {
    finding.monitors.iter().map(|name| name.trim_start_matches("rank "))
}

/// Returns the indices of the findings that explain an episode. Empty unless they account for all its monitors.
fn explaining_findings(episode: &Episode, findings: &[Finding], log_run: &Run) -> Vec<usize> {
    let is_related = |finding: &Finding| {
        finding.explains.contains(&episode.kind)
            && (covers_all_monitors(finding, episode)
                || episode.monitors.iter().any(|monitor| covers_monitor(finding, episode, *monitor, log_run)))
    };
    let indices: Vec<usize> = (0..findings.len()).filter(|index| is_related(&findings[*index])).collect();

    let are_all_covered = episode
        .monitors
        .iter()
        .all(|monitor| indices.iter().any(|index| covers_monitor(&findings[*index], episode, *monitor, log_run)));
    if are_all_covered { indices } else { Vec::new() }
}

fn covers_all_monitors(finding: &Finding, episode: &Episode) -> bool {
    finding.monitors.is_empty() || MISMATCH_KINDS.contains(&episode.kind)
}

fn covers_monitor(finding: &Finding, episode: &Episode, monitor_index: usize, log_run: &Run) -> bool {
    if covers_all_monitors(finding, episode) {
        return true;
    }
    if !timeline_monitor_names(finding).any(|name| name == log_run.name(monitor_index)) {
        return false;
    }

    // Skip a finding about why the monitor is out of quorum now if the monitor rejoined after this episode.
    let is_about_later_absence = finding.is_explanation
        && DEPARTURE_KINDS.contains(&episode.kind)
        && has_rejoined(log_run, monitor_index, episode.when.to);
    !is_about_later_absence
}

fn has_rejoined(log_run: &Run, monitor_index: usize, after: Instant) -> bool {
    let later_elections = log_run.elections.iter().rev().take_while(|election| election.at > after);
    later_elections.filter_map(|election| election.quorum.as_ref()).any(|quorum| quorum.contains(&monitor_index))
}
