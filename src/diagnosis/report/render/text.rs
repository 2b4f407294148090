//! A report as lines of text. The CLI adds colors, and wraps the lines to the terminal.

use monscope_core::text::Lang;

use super::{format_quote, labeled_facts};
use crate::findings::{Finding, MonitorStatus, NextStep, Quote, Severity};
use crate::phrase;
use crate::report::Report;

const INDENT: usize = 2;
/// The column at which a finding's details start, after an indented label such as `  evidence  `.
const DETAIL_MARGIN: usize = 12;

#[derive(Clone, Debug, Default)]
pub struct ReportLine {
    /// The label printed before the text, padded to at least `margin` columns.
    pub label: String,
    pub margin: usize,
    pub text: String,
    pub role: LineRole,
}

/// The kind of content in a report line, which determines its style.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LineRole {
    #[default]
    Prose,
    Heading,
    Title(Severity),
    Note,
    /// A line quoted from the input.
    Quote,
    Command,
}

impl Report {
    pub fn text_lines(&self, lang: Lang) -> Vec<ReportLine> {
        let mut sections = verdict_and_finding_sections(self, lang);
        sections.extend([
            with_label(lang.text(phrase::ReportNext), step_lines(&self.next)),
            with_heading(lang.text(phrase::ReportMonitors), monitor_lines(self)),
            with_heading(lang.text(phrase::CaseEvents), event_lines(self, lang)),
            with_heading(lang.text(phrase::CaseSimulations), prediction_lines(self)),
            self.notes.iter().map(|note| note_line(note, lang)).collect(),
        ]);

        sections.retain(|section| !section.is_empty());
        sections.join(&ReportLine::default())
    }
}

fn verdict_and_finding_sections(report: &Report, lang: Lang) -> Vec<Vec<ReportLine>> {
    let mut verdict_lines = vec![report_line(0, LineRole::Heading, &report.quorum.text)];
    if report.shows_no_fault {
        let link = report_line(DETAIL_MARGIN, LineRole::Command, lang.text(phrase::ReportRestartGuide));
        verdict_lines.extend(with_label(lang.text(phrase::ReportSeeAlso), [link]));
    }

    let titles: Vec<_> = report.findings.iter().map(|finding| title_line(finding, lang)).collect();
    let mut sections = match (&report.findings[..], report.findings_come_first()) {
        // The title of a single finding is printed only once.
        ([finding], true) => return vec![[titles, verdict_lines].concat(), detail_lines(finding, lang)],
        ([_], false) => vec![verdict_lines],
        (_, true) => vec![[titles, verdict_lines].concat()],
        (_, false) => vec![verdict_lines, titles],
    };
    for finding in &report.findings {
        let mut lines = vec![title_line(finding, lang)];
        lines.extend(detail_lines(finding, lang));
        sections.push(lines);
    }
    sections
}

fn note_line(note: &str, lang: Lang) -> ReportLine {
    ReportLine { label: severity_label(Severity::Note, lang), ..report_line(0, LineRole::Note, note) }
}

fn title_line(finding: &Finding, lang: Lang) -> ReportLine {
    let label = severity_label(finding.severity, lang);
    ReportLine { label, ..report_line(0, LineRole::Title(finding.severity), &finding.title) }
}

fn severity_label(severity: Severity, lang: Lang) -> String {
    format!("{}: ", severity.label(lang))
}

fn detail_lines(finding: &Finding, lang: Lang) -> Vec<ReportLine> {
    let quotes =
        finding.evidence.iter().map(|quote| report_line(DETAIL_MARGIN, LineRole::Quote, format_quote(quote, lang)));

    let mut lines = with_label(lang.text(phrase::ReportEvidence), quotes);
    for (label, text) in labeled_facts(finding, lang) {
        lines.push(labeled_line(label, DETAIL_MARGIN, text));
    }
    lines.extend(with_label(lang.text(phrase::ReportNext), step_lines(&finding.next)));
    if let Some(learn_more) = &finding.learn_more {
        lines.push(labeled_line(lang.text(phrase::ReportSeeAlso), DETAIL_MARGIN, learn_more.text(lang)));
    }
    lines
}

fn monitor_lines(report: &Report) -> Vec<ReportLine> {
    let monitors = report.shown_monitors();
    let label_width = monitors.iter().map(|monitor| monitor.label.chars().count()).max().unwrap_or_default();
    let margin = label_width + 2 * INDENT;
    monitors.iter().map(|monitor| labeled_line(&monitor.label, margin, format_status(monitor))).collect()
}

fn format_status(monitor: &MonitorStatus) -> String {
    let location = monitor.source.as_ref().map(Quote::location).unwrap_or_default();
    if location.is_empty() { monitor.text.clone() } else { format!("{}  ({location})", monitor.text) }
}

fn event_lines(report: &Report, lang: Lang) -> Vec<ReportLine> {
    let Some(event_list) = report.shown_events(lang) else { return Vec::new() };
    let mut lines = vec![report_line(INDENT, LineRole::Prose, event_list.election_summary)];
    lines.extend(event_list.events.iter().map(|event| labeled_line("-", INDENT, &event.text)));
    lines.extend(event_list.omitted_note.map(|note| report_line(INDENT, LineRole::Prose, note)));
    lines
}

fn prediction_lines(report: &Report) -> Vec<ReportLine> {
    report.predictions.iter().map(|prediction| report_line(INDENT, LineRole::Prose, &prediction.text)).collect()
}

fn step_lines(steps: &[NextStep]) -> Vec<ReportLine> {
    let mut lines = Vec::new();
    for step in steps {
        lines.push(report_line(DETAIL_MARGIN, LineRole::Prose, &step.text));
        lines.extend(
            step.commands.iter().map(|command| report_line(DETAIL_MARGIN + INDENT, LineRole::Command, command)),
        );
    }
    lines
}

fn report_line(margin: usize, role: LineRole, text: impl Into<String>) -> ReportLine {
    ReportLine { label: String::new(), margin, text: text.into(), role }
}

fn labeled_line(label: &str, margin: usize, text: impl Into<String>) -> ReportLine {
    ReportLine { label: format_label(label), ..report_line(margin, LineRole::Prose, text) }
}

fn format_label(label: &str) -> String {
    format!("{:INDENT$}{label} ", "")
}

/// Puts the label in the margin of the first line.
fn with_label(label: &str, lines: impl IntoIterator<Item = ReportLine>) -> Vec<ReportLine> {
    let mut lines = Vec::from_iter(lines);
    if let Some(first) = lines.first_mut() {
        first.label = format_label(label);
    }
    lines
}

fn with_heading(heading: &str, mut lines: Vec<ReportLine>) -> Vec<ReportLine> {
    if !lines.is_empty() {
        lines.insert(0, report_line(0, LineRole::Heading, heading));
    }
    lines
}
