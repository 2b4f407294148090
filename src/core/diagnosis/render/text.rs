//! A report as lines of text. The CLI adds colors, and wraps the lines to the terminal.

use super::{format_quote, labeled_facts};
use crate::diagnosis::{Finding, NextStep, Quote, Report, Severity};
use crate::text::{Lang, Phrase};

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
        let mut verdict_lines = vec![report_line(0, LineRole::Heading, &self.quorum.text)];
        verdict_lines.extend(self.checks.iter().map(|checks| report_line(0, LineRole::Prose, checks)));
        let titles: Vec<_> = self.findings.iter().map(|finding| title_line(finding, lang)).collect();
        let render_section = |finding| [vec![title_line(finding, lang)], detail_lines(finding, lang)].concat();
        let mut sections = match (&self.findings[..], self.findings_come_first()) {
            ([finding], false) => vec![verdict_lines, render_section(finding)],
            ([finding], true) => vec![[titles, verdict_lines].concat(), detail_lines(finding, lang)],
            (findings, false) => {
                [verdict_lines, titles].into_iter().chain(findings.iter().map(render_section)).collect()
            }
            (findings, true) => {
                [[titles, verdict_lines].concat()].into_iter().chain(findings.iter().map(render_section)).collect()
            }
        };
        let render_note =
            |text| ReportLine { label: severity_label(Severity::Note, lang), ..report_line(0, LineRole::Note, text) };
        sections.extend([
            with_label(lang.say(Phrase::ReportNext), step_lines(DETAIL_MARGIN, &self.next)),
            with_heading(lang.say(Phrase::ReportMonitors), monitor_lines(self)),
            with_heading(lang.say(Phrase::CaseEvents), event_lines(self, lang)),
            with_heading(lang.say(Phrase::ReportRestartPlan), restart_plan_lines(self)),
            self.shown_notes().map(render_note).collect(),
        ]);
        sections.retain(|section| !section.is_empty());
        sections.join(&ReportLine::default())
    }
}

fn title_line(finding: &Finding, lang: Lang) -> ReportLine {
    let label = severity_label(finding.severity, lang);
    ReportLine { label, ..report_line(0, LineRole::Title(finding.severity), &finding.title) }
}

fn severity_label(severity: Severity, lang: Lang) -> String {
    format!("{}: ", severity.label(lang))
}

fn detail_lines(finding: &Finding, lang: Lang) -> Vec<ReportLine> {
    let render_row = |label, text: &str| with_label(label, [report_line(DETAIL_MARGIN, LineRole::Prose, text)]);
    let quotes =
        finding.evidence.iter().map(|quote| report_line(DETAIL_MARGIN, LineRole::Quote, format_quote(quote, lang)));
    let mut lines = with_label(lang.say(Phrase::ReportEvidence), quotes);
    lines.extend(labeled_facts(finding, lang).flat_map(|(label, text)| render_row(label, text)));
    lines.extend(with_label(lang.say(Phrase::ReportNext), step_lines(DETAIL_MARGIN, &finding.next)));
    lines.extend(
        finding
            .learn_more
            .iter()
            .flat_map(|learn_more| render_row(lang.say(Phrase::ReportSeeAlso), &learn_more.text(lang))),
    );
    lines
}

fn monitor_lines(report: &Report) -> Vec<ReportLine> {
    let monitors = report.shown_monitors();
    let margin = monitors.iter().map(|monitor| monitor.label.chars().count()).max().unwrap_or_default() + 2 * INDENT;
    let rows = monitors.iter().flat_map(|monitor| {
        let source = monitor.source.as_ref().map(Quote::location).filter(|source| !source.is_empty());
        let source_suffix = source.map(|source| format!("  ({source})")).unwrap_or_default();
        with_label(&monitor.label, [report_line(margin, LineRole::Prose, format!("{}{source_suffix}", monitor.text))])
    });
    rows.collect()
}

fn event_lines(report: &Report, lang: Lang) -> Vec<ReportLine> {
    let Some(event_list) = report.shown_events(lang) else { return Vec::new() };
    let mut lines = vec![report_line(INDENT, LineRole::Prose, event_list.election_summary)];
    lines.extend(
        event_list.events.iter().flat_map(|event| with_label("-", [report_line(INDENT, LineRole::Prose, &event.text)])),
    );
    lines.extend(event_list.omitted_note.map(|note| report_line(INDENT, LineRole::Prose, note)));
    lines
}

fn restart_plan_lines(report: &Report) -> Vec<ReportLine> {
    let Some(plan) = report.shown_restart_plan() else { return Vec::new() };
    let mut lines = vec![report_line(INDENT, LineRole::Prose, &plan.text)];
    lines.extend(step_lines(INDENT, &plan.steps));
    lines.extend(report.predictions.iter().map(|prediction| report_line(INDENT, LineRole::Prose, &prediction.text)));
    lines
}

fn step_lines(margin: usize, steps: &[NextStep]) -> impl Iterator<Item = ReportLine> {
    steps.iter().flat_map(move |step| {
        let commands =
            step.commands.iter().map(move |command| report_line(margin + INDENT, LineRole::Command, command));
        [report_line(margin, LineRole::Prose, &step.text)].into_iter().chain(commands)
    })
}

fn report_line(margin: usize, role: LineRole, text: impl Into<String>) -> ReportLine {
    ReportLine { label: String::new(), margin, text: text.into(), role }
}

/// Puts the label in the margin of the first line.
fn with_label(label: &str, lines: impl IntoIterator<Item = ReportLine>) -> Vec<ReportLine> {
    let mut lines = Vec::from_iter(lines);
    if let Some(first) = lines.first_mut() {
        first.label = format!("{:INDENT$}{label} ", "");
    }
    lines
}

fn with_heading(heading: &str, mut lines: Vec<ReportLine>) -> Vec<ReportLine> {
    if !lines.is_empty() {
        lines.insert(0, report_line(0, LineRole::Heading, heading));
    }
    lines
}
