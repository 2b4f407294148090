//! The report of `monscope why`, with the events that `monscope run --log` adds to it.

use serde::{Deserialize, Serialize};

use crate::diagnosis::{
    Confidence, Finding, LearnMore, MonitorStatus, NextStep, Options, Quote, Report, RestartPlan, Severity, markdown,
};
use crate::input::logs::{self, Line, Run};
use crate::mon::Time;
use crate::text::{Lang, Phrase};
use crate::view::Recording;
use crate::view::wording::Role;

const MAX_EVENTS: usize = 60;
const MAX_QUOTES_PER_EVENT: usize = 20;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CaseReport {
    /// For logs without status output: the date, the number of elections and the main cause.
    pub headline: Option<String>,
    /// Whether there is a quorum.
    pub verdict: String,
    /// What follows from the verdict.
    pub detail: Option<String>,
    pub has_no_fault: bool,
    pub findings: Vec<Entry>,
    /// What to collect, if the evidence is inconclusive.
    pub next: Vec<NextStep>,
    /// How many elections the logs show, and whether that is normal.
    pub elections: Option<String>,
    /// Incidents in the logs, in order of time.
    pub events: Vec<Entry>,
    pub monitors: Vec<MonitorStatus>,
    pub restart_plan: Option<RestartPlan>,
    pub predictions: Vec<String>,
    pub notes: Vec<String>,
    pub markdown: String,
}

/// A finding or an event.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Entry {
    /// Events have none.
    pub severity: Option<Severity>,
    pub confidence: Confidence,
    pub title: String,
    pub likely: Option<String>,
    pub when: Option<String>,
    /// When it began in the recording, in microseconds.
    at_us: Option<u64>,
    pub evidence: Vec<Quote>,
    pub next: Vec<NextStep>,
    pub learn_more: Option<LearnMore>,
}

impl Entry {
    pub fn at(&self) -> Option<Time> {
        self.at_us.map(Time)
    }
}

/// What a report needs besides the diagnosis.
pub(super) struct Context<'a> {
    pub run: &'a Run,
    /// `None` unless it has a timeline.
    pub recording: Option<&'a Recording>,
    pub has_status: bool,
    /// Events are free text with names, so an anonymous report has none.
    pub is_anonymous: bool,
}

impl CaseReport {
    pub(super) fn new(report: &Report, context: &Context<'_>, options: &Options) -> Self {
        let lang = options.lang;
        let mut this = Self {
            verdict: report.quorum.headline.clone(),
            detail: [&report.quorum.detail, &report.checks].into_iter().flatten().cloned().reduce(|a, b| a + " " + &b),
            has_no_fault: report.has_no_fault(),
            findings: report.findings.iter().map(|finding| context.finding(finding, lang)).collect(),
            next: report.next.clone(),
            monitors: report.monitors.clone(),
            restart_plan: report.restart_plan.clone(),
            predictions: report.predictions.iter().map(|prediction| prediction.text.clone()).collect(),
            notes: report.notes.clone(),
            markdown: report.to_markdown(lang),
            ..Self::default()
        };
        if !context.run.is_empty() {
            this.add_logs(report, context, options);
        }
        this
    }

    fn add_logs(&mut self, report: &Report, context: &Context<'_>, options: &Options) {
        let (run, lang) = (context.run, options.lang);
        let (_, incidents) = report.merge_with(run);
        let Some((summary, incidents)) = incidents.split_first() else { return };
        let summary = summary.text.line(lang);
        let count = summary.0.iter().find(|part| part.role == Role::Strong);
        let count = count.map_or_else(|| summary.text(), |part| part.text.clone());
        // Without elections, the rest of the summary asks for evidence that status output has already given.
        let is_brief = context.is_anonymous || context.has_status && run.elections.is_empty();
        self.elections = Some(if is_brief { count.clone() } else { summary.text() });
        if !context.is_anonymous {
            self.add_events(report, incidents, context, options);
        }
        let lines = self.elections.iter().chain(self.events.iter().map(|event| &event.title)).cloned();
        self.markdown += &markdown::section(lang.say(Phrase::CaseEvents), lines);
        if let Some(date) = run.from.filter(|_| !context.has_status).map(|from| dates(from, run.to, lang)) {
            let cause = self.findings.first().map(|finding| finding.title.as_str());
            let headline = Phrase::CaseHeadline.with("date", date).with("elections", count);
            self.headline = Some(headline.with("cause", cause.unwrap_or_default()).text(lang).trim().to_owned());
        }
    }

    /// `incidents` are in order of importance, which decides which of them are kept.
    fn add_events(&mut self, report: &Report, incidents: &[&logs::Finding], context: &Context<'_>, options: &Options) {
        let worded = report.log_findings(context.run, options);
        let worded = &worded[worded.len() - incidents.len()..];
        let mut kept: Vec<_> = incidents.iter().zip(worded).take(MAX_EVENTS).collect();
        kept.sort_by_key(|(incident, _)| (moment(incident), incident.lines.first()));
        let events = kept.into_iter().map(|(incident, worded)| Entry {
            severity: None,
            confidence: worded.confidence,
            title: worded.text.clone(),
            likely: None,
            when: None,
            at_us: context.time(moment(incident)),
            evidence: incident.lines.iter().take(MAX_QUOTES_PER_EVENT).map(|line| context.quote(*line)).collect(),
            next: worded.next.clone(),
            learn_more: None,
        });
        self.events = events.collect();
        if incidents.len() > MAX_EVENTS {
            let omitted = (incidents.len() - MAX_EVENTS) as u64;
            self.notes.push(Phrase::RecordedOmitted.with("count", omitted).text(options.lang));
        }
    }
}

/// The first instant at which the stage shows an incident. A silent stop is known only by the end of its interval.
fn moment(incident: &logs::Finding) -> logs::Instant {
    if incident.kind == logs::Kind::Stop && incident.count <= 1 { incident.when.to } else { incident.when.from }
}

/// `2026-11-23`, or `2026-11-23 to 2026-11-25`.
fn dates(from: logs::Instant, to: Option<logs::Instant>, lang: Lang) -> String {
    let [from, to] = [from, to.unwrap_or(from)].map(logs::Instant::date);
    if from == to { from } else { Phrase::LogsTo.with("from", from).with("to", to).text(lang) }
}

impl Context<'_> {
    fn finding(&self, finding: &Finding, lang: Lang) -> Entry {
        Entry {
            severity: Some(finding.severity),
            confidence: finding.confidence,
            title: finding.title_sentence().text(lang),
            likely: finding.likely.clone(),
            when: finding.when.as_ref().map(|when| when.text.clone()),
            at_us: finding.when.as_ref().and_then(|when| self.time(when.span.from)),
            evidence: finding.evidence.clone(),
            next: finding.next.clone(),
            learn_more: finding.learn_more.clone(),
        }
    }

    fn time(&self, at: logs::Instant) -> Option<u64> {
        self.recording.map(|recording| recording.time_of(at).0)
    }

    fn quote(&self, line: u32) -> Quote {
        let Line { file, number, text } = self.run.line(line);
        let file = self.run.files.get(file).map(|file| file.name.clone()).unwrap_or_default();
        Quote { file, line: Some(number), text, count: 1 }
    }
}
