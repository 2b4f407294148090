//! The summary and findings of analyzed logs.

use serde::Serialize;

use super::{Known, Recorded};
use crate::diagnosis::{self, Confidence, Options, Quote};
use crate::input::logs::Finding;
use crate::text::{Arg, Lang, Phrase};
use crate::view::Proof;
use crate::view::draw::text_width::{SAMPLE, text_width};
use crate::view::recording::events::quote_line;
use crate::view::wording::{Line, Role};

/// The maximum number of findings shown. The least important ones are dropped.
const MAX_FINDINGS: usize = 60;
/// The maximum number of log lines quoted per finding.
const MAX_QUOTED_LINES: usize = 20;

#[derive(Clone, Debug, Serialize)]
pub struct Overview {
    /// A sentence that names the files read and the period that they cover.
    pub read: String,
    /// Notes on assumptions and unreadable input.
    pub remarks: Vec<String>,
    /// A summary of the number of elections, and whether that is normal.
    pub head: String,
    /// The part of `head` that is shown as a heading.
    pub headline: String,
    /// The part of the summary in `head` that is not in `headline`.
    pub detail: String,
    pub findings: Vec<Found>,
    pub end_ms: u64,
    pub words: Words,
    /// A sample text and its estimated width at 12 px. The page measures the same text to correct its width estimates.
    pub sample: (&'static str, f32),
}

/// A finding, formatted for display.
#[derive(Clone, Debug, Serialize)]
pub struct Found {
    pub known: Known,
    pub text: String,
    /// The suggested next troubleshooting step.
    pub next: Option<String>,
    /// The shell command in `next`, for copying.
    pub command: Option<String>,
    /// The earliest and latest time at which the event can have occurred.
    pub at_ms: [u64; 2],
    pub lines: Vec<Proof>,
}

/// The translated labels of the log viewer.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Words {
    title: &'static str,
    findings: &'static str,
    log: &'static str,
    show: &'static str,
    check: &'static str,
    copy: &'static str,
    copied: &'static str,
    line: &'static str,
    lines: &'static str,
    add: &'static str,
    simulate: &'static str,
    close: &'static str,
    play: &'static str,
    pause: &'static str,
    next: &'static str,
    previous: &'static str,
    squeezed: &'static str,
    fit: &'static str,
    time: &'static str,
    all: &'static str,
    marks: &'static str,
    in_log: &'static str,
    concluded: &'static str,
    unknown: &'static str,
}

impl Words {
    pub fn new(lang: Lang) -> Self {
        Self {
            title: lang.say(Phrase::RecordedTitle),
            findings: lang.say(Phrase::RecordedFindings),
            log: lang.say(Phrase::LogTitle),
            show: lang.say(Phrase::DiagnosisShow),
            check: lang.say(Phrase::RecordedCheck),
            copy: lang.say(Phrase::CephCopy),
            copied: lang.say(Phrase::CephCopied),
            line: lang.say(Phrase::RecordedLine),
            lines: lang.template(Phrase::RecordedLines),
            add: lang.say(Phrase::RecordedAdd),
            simulate: lang.say(Phrase::RecordedSimulate),
            close: lang.say(Phrase::PageClose),
            play: lang.say(Phrase::TimePlay),
            pause: lang.say(Phrase::TimePause),
            next: lang.say(Phrase::TimeNext),
            previous: lang.say(Phrase::TimePrevious),
            squeezed: lang.say(Phrase::StripSqueezed),
            fit: lang.say(Phrase::RecordedFit),
            time: lang.say(Phrase::RecordedTime),
            all: lang.say(Phrase::RecordedAll),
            marks: lang.say(Phrase::RecordedMarks),
            in_log: lang.say(Phrase::RecordedInLog),
            concluded: lang.say(Phrase::RecordedConcluded),
            unknown: lang.say(Phrase::RecordedUnknown),
        }
    }
}

impl Recorded {
    /// Builds the overview. `was_canceled` adds a note that reading was stopped early.
    pub fn overview(&self, was_canceled: bool, lang: Lang) -> Overview {
        let log_run = &self.log_run;
        let file_names: Vec<&str> =
            log_run.files.iter().map(|file| file.name.as_str()).filter(|name| !name.is_empty()).collect();
        let line_count: u64 = log_run.files.iter().map(|file| file.lines).sum();
        let input_summary = Phrase::RecordedRead.with("files", lang.list(&file_names)).with("lines", line_count);
        let input_summary =
            input_summary.with("from", self.clock(crate::mon::Time::ZERO)).with("to", self.clock(self.end()));
        let mut report = diagnosis::diagnose(&self.evidence, &Options::new(&self.evidence, lang));
        report.add_events(log_run, lang);
        let causes = &report.findings;
        // Show the summary, at index 0, and the incidents that no diagnosed cause explains.
        let should_show =
            |index: usize| index == 0 || report.events.get(index).is_none_or(|event| event.explained_by.is_empty());
        let incidents: Vec<_> =
            log_run.findings.iter().enumerate().filter(|entry| should_show(entry.0)).map(|entry| entry.1).collect();
        let omitted_count = (causes.len() + incidents.len()).saturating_sub(MAX_FINDINGS + 1) as u64;
        let omitted_note = (omitted_count > 0).then(|| Phrase::RecordedOmitted.with("count", omitted_count).text(lang));
        let quorum_status = (!self.evidence.is_empty()).then(|| report.quorum.text.clone());
        let cancel_note = was_canceled.then(|| lang.say(Phrase::RecordedStopped).to_owned());
        let (summary, findings) = incidents.split_first().unzip();
        let summary = summary.map(|summary| summary.text.line(lang)).unwrap_or_default();
        // If the summary has no bold part, all of it is the heading.
        let (headline, detail): (Vec<_>, Vec<_>) =
            summary.0.iter().cloned().partition(|span| span.role == Role::Strong || summary.0.len() == 1);
        Overview {
            read: input_summary.text(lang),
            remarks: quorum_status
                .into_iter()
                .chain(log_run.remarks.iter().map(|remark| remark.text(lang)))
                .chain(omitted_note)
                .chain(cancel_note)
                .collect(),
            head: summary.text(),
            headline: Line(headline).text(),
            detail: Line(detail).text().trim().to_owned(),
            findings: causes
                .iter()
                .map(|cause| self.format_cause(cause, lang))
                .chain(findings.unwrap_or_default().iter().map(|finding| self.describe_incident(finding, lang)))
                .take(MAX_FINDINGS)
                .collect(),
            end_ms: self.end().0 / 1_000,
            words: Words::new(lang),
            sample: (SAMPLE, text_width(SAMPLE, 12.0, false, 1.0)),
        }
    }

    fn format_cause(&self, finding: &diagnosis::Finding, lang: Lang) -> Found {
        let read_only_step = finding.next.iter().find(|step| !step.changes_cluster && !step.commands.is_empty());
        let command = read_only_step.map(|step| step.commands.join("; "));
        let convert_quote = |quote: &Quote| Proof {
            file: quote.file.clone(),
            number: quote.line.unwrap_or(1),
            text: quote.text.clone(),
        };
        Found {
            known: match finding.confidence {
                Confidence::Observed => Known::InLog,
                Confidence::Inferred => Known::Concluded,
                Confidence::Possible => Known::Unknown,
            },
            text: finding.sentences(lang),
            next: read_only_step.zip(command.as_ref()).map(|(step, command)| format!("{} `{command}`", step.text)),
            command,
            at_ms: match &finding.when {
                Some(when) => [when.span.from, when.span.to].map(|timestamp| self.time_of(timestamp).0 / 1_000),
                None => [self.end().0 / 1_000; 2],
            },
            lines: finding.evidence.iter().map(convert_quote).collect(),
        }
    }

    fn describe_incident(&self, incident: &Finding, lang: Lang) -> Found {
        Found {
            known: incident.is.into(),
            text: incident.text.text(lang),
            next: incident.next.as_ref().map(|step| step.text(lang)),
            command: match incident.next.as_ref().and_then(|step| step.value("command")) {
                Some(Arg::Text(command)) => Some(command.clone()),
                _ => None,
            },
            at_ms: [incident.when.from, incident.when.to].map(|timestamp| self.time_of(timestamp).0 / 1_000),
            lines: incident.lines.iter().take(MAX_QUOTED_LINES).map(|line| quote_line(&self.log_run, *line)).collect(),
        }
    }
}
