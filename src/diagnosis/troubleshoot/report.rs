//! Converts a diagnosis report into the plain data that the Troubleshoot page displays.

use monscope_core::input::instant::Instant;
use monscope_core::mon::Time;
use monscope_core::text::{Lang, Phrase};
use monscope_view::source::recording::Recording;
use serde::{Deserialize, Serialize};

use super::recording::time_of;
use crate::evidence::logs::{Line, Run};
use crate::findings::{Confidence, LearnMore, MonitorStatus, NextStep, Options, Quote, Severity};
use crate::phrase;
use crate::report::Report;
use crate::report::events::Event;

/// A diagnosis report as translated text, ready for display.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CaseReport {
    /// For logs without status output: the date, the number of elections and the main cause.
    headline: Option<String>,
    /// The sentence that states whether there is a quorum.
    pub verdict: String,
    /// Further sentences that explain what the quorum's state means for the cluster.
    pub detail: Option<String>,
    /// Whether the input shows a quorum of all monitors, and no fault was recognized in it.
    pub shows_no_fault: bool,
    pub findings: Vec<Entry>,
    /// Whether there are findings, and they are shown before the verdict.
    pub findings_come_first: bool,
    /// Steps for collecting more evidence, if the evidence is inconclusive.
    pub next: Vec<NextStep>,
    /// How many elections the logs show, and whether that is normal.
    pub elections: Option<String>,
    /// The incidents that no finding explains, in order of time.
    pub events: Vec<Entry>,
    pub monitors: Vec<MonitorStatus>,
    pub predictions: Vec<String>,
    pub notes: Vec<String>,
    pub markdown: String,
}

/// An item in the report: a diagnosed problem (a finding), or an incident in the logs (an event).
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Entry {
    /// The severity of a finding, or `None` for an event.
    pub severity: Option<Severity>,
    pub confidence: Confidence,
    pub title: String,
    pub likely: Option<String>,
    pub when: Option<String>,
    /// The start time in the recording, in microseconds.
    at_us: Option<u64>,
    pub evidence: Vec<Quote>,
    /// The total number of evidence lines, including those that `evidence` omits.
    line_count: usize,
    pub next: Vec<NextStep>,
    pub learn_more: Option<LearnMore>,
}

impl Entry {
    pub fn at(&self) -> Option<Time> {
        self.at_us.map(Time)
    }

    /// Returns a label such as `Evidence (3)` or `Evidence (50 of 312)`.
    pub fn evidence_label(&self, lang: Lang) -> String {
        let phrase = if self.line_count > self.evidence.len() { phrase::CaseSomeQuotes } else { phrase::CaseQuotes };
        phrase.with("count", self.evidence.len() as u64).with("total", self.line_count as u64).text(lang)
    }
}

/// The inputs that a report needs besides the diagnosis.
pub(super) struct ReportContext<'a> {
    pub(crate) log_run: &'a Run,
    /// The recording built from the logs, or `None` if the case has no timeline.
    pub(crate) recording: Option<&'a Recording>,
    pub(crate) has_status: bool,
}

impl CaseReport {
    pub(super) fn new(report: &Report, context: &ReportContext<'_>, options: &Options) -> Self {
        let lang = options.lang;
        let mut case_report = Self {
            verdict: report.quorum.headline.clone(),
            detail: report.quorum.detail.clone(),
            shows_no_fault: report.shows_no_fault,
            findings: (0..report.findings.len())
                .map(|index| context.build_finding_entry(report, index, lang))
                .collect(),
            findings_come_first: report.findings_come_first() && !report.findings.is_empty(),
            next: report.next.clone(),
            monitors: report.monitors.clone(),
            predictions: report.predictions.iter().map(|prediction| prediction.text.clone()).collect(),
            notes: report.notes.clone(),
            markdown: report.to_markdown(lang),
            ..Self::default()
        };

        if let Some(event_list) = report.event_list(lang) {
            case_report.summarize_elections(event_list.election_summary, context, lang);
            case_report.events =
                event_list.events.iter().map(|event| context.build_event_entry(event, options)).collect();
            case_report.notes.extend(event_list.omitted_note);
        }
        case_report
    }

    /// Sets `elections`, and `headline` if the input has only logs.
    fn summarize_elections(&mut self, election_summary: &str, context: &ReportContext<'_>, lang: Lang) {
        let Some(from) = context.log_run.from else {
            self.elections = Some(election_summary.to_owned());
            return;
        };

        let date_range = format_date_range(from, context.log_run.to, lang);
        let with_date = |phrase: Phrase| phrase.with("date", &date_range).with("elections", election_summary);
        self.elections = Some(with_date(phrase::EventsDated).text(lang));

        if !context.has_status {
            let main_cause = self.findings.first().map_or("", |finding| &finding.title);
            let headline = with_date(phrase::CaseHeadline).with("cause", main_cause).text(lang);
            self.headline = Some(headline.trim_end().to_owned());
        }
    }
}

/// Formats a date range as `2026-11-23` or `2026-11-23 to 2026-11-25`.
fn format_date_range(from: Instant, to: Option<Instant>, lang: Lang) -> String {
    let [from, to] = [from, to.unwrap_or(from)].map(Instant::date);
    if from == to { from } else { phrase::LogsTo.with("from", from).with("to", to).text(lang) }
}

impl ReportContext<'_> {
    fn build_finding_entry(&self, report: &Report, index: usize, lang: Lang) -> Entry {
        let finding = &report.findings[index];
        // Use the start of the earliest incident that the finding explains. The finding's own time can be too late,
        // because its evidence may be the election that followed the fault.
        let explained_events =
            report.events.iter().filter(|event| event.explained_by.contains(&index) && event.episode.occurrences == 1);
        let start_time = explained_events.map(Event::start).min().or(finding.when.as_ref().map(|when| when.span.from));

        Entry {
            severity: Some(finding.severity),
            confidence: finding.confidence,
            title: finding.title_sentence().text(lang),
            likely: finding.likely.clone(),
            when: finding.when.as_ref().map(|when| when.text.clone()),
            at_us: start_time.and_then(|start| self.recording_time_us(start)),
            evidence: finding.evidence.clone(),
            line_count: finding.evidence.len(),
            next: finding.next.clone(),
            learn_more: finding.learn_more.clone(),
        }
    }

    fn build_event_entry(&self, event: &Event, options: &Options) -> Entry {
        Entry {
            severity: None,
            confidence: event.confidence(),
            title: event.text.clone(),
            likely: None,
            when: None,
            at_us: self.recording_time_us(event.start()),
            evidence: event.episode.lines.iter().map(|line| self.quote_line(*line)).collect(),
            line_count: event.episode.line_count,
            next: event.steps(self.log_run, options),
            learn_more: None,
        }
    }

    fn recording_time_us(&self, at: Instant) -> Option<u64> {
        self.recording.map(|recording| time_of(recording, at).as_micros())
    }

    fn quote_line(&self, line_index: u32) -> Quote {
        let Line { file, number, text } = self.log_run.line(line_index);
        let file = self.log_run.files.get(file).map(|file| file.name.clone()).unwrap_or_default();
        Quote { file, line: Some(number), text, count: 1 }
    }
}
