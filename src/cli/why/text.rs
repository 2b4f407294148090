//! A report for the terminal.

use clap::builder::styling::Style;
use monscope_core::diagnosis::{self, Finding, NextStep, Quote, Severity};
use monscope_core::internal::checks_made;
use monscope_core::text::{Lang, Phrase};

use crate::output::{BAD, BOLD, LITERAL, PLAIN, Report, WARNING, pad, width};

/// The columns of the indent and the label, as in `  evidence  `.
const MARGIN: usize = 12;

pub(super) fn render(report: &diagnosis::Report, lang: Lang) -> Report {
    let mut out = Report::default();
    out.line(BOLD, &report.quorum.text);
    if let Some(checks) = checks_made(report) {
        out.line(PLAIN, checks);
    }
    for finding in &report.findings {
        write_finding(out.newline(), finding, lang);
    }
    if !report.next.is_empty() {
        write_steps(out.newline(), lang.say(Phrase::ReportNext), &report.next);
    }
    if !report.monitors.is_empty() {
        out.newline().line(BOLD, lang.say(Phrase::ReportMonitors));
        let label_width = report.monitors.iter().map(|monitor| width(&monitor.label)).max().unwrap_or_default();
        for monitor in &report.monitors {
            let source = monitor.source.as_ref().map(Quote::location).filter(|source| !source.is_empty());
            let source = source.map(|source| format!("  ({source})")).unwrap_or_default();
            out.line(PLAIN, format!("  {}  {}{source}", pad(&monitor.label, label_width), monitor.text));
        }
    }
    if let Some(plan) = &report.restart_plan {
        out.newline().line(BOLD, lang.say(Phrase::ReportRestartPlan)).line(PLAIN, format!("  {}", plan.text));
        write_list(&mut out, &plan.steps);
    }
    if !report.predictions.is_empty() {
        out.newline().line(BOLD, lang.say(Phrase::ReportPredictions));
        report.predictions.iter().for_each(|prediction| _ = out.line(PLAIN, format!("  {}", prediction.text)));
    }
    if !report.notes.is_empty() {
        out.newline();
        for note in &report.notes {
            out.span(LITERAL, format!("{}:", lang.say(Phrase::ReportNote))).line(PLAIN, format!(" {note}"));
        }
    }
    out
}

pub(super) fn collection_guide(steps: &[NextStep], lang: Lang) -> Report {
    let mut out = Report::default();
    out.line(BOLD, lang.say(Phrase::CliCollect)).newline();
    write_list(&mut out, steps);
    out.newline().line(PLAIN, lang.say(Phrase::CliCollectThen));
    out
}

fn write_finding(out: &mut Report, finding: &Finding, lang: Lang) {
    let style = match finding.severity {
        Severity::Error => BAD,
        Severity::Warning => WARNING,
        _ => LITERAL,
    };
    out.span(style, format!("{}:", finding.severity.label(lang))).line(BOLD, format!(" {}", finding.title));
    for (index, quote) in finding.evidence.iter().enumerate() {
        let parts = [Some(quote.location()), Some(quote.text.clone()), quote.repetitions(lang)];
        let text: Vec<String> = parts.into_iter().flatten().filter(|part| !part.is_empty()).collect();
        row(out, if index == 0 { lang.say(Phrase::ReportEvidence) } else { "" }, PLAIN, &text.join("  "));
    }
    let rows = [
        (Phrase::ReportLikely, finding.likely.as_deref()),
        (Phrase::ReportWhen, finding.when.as_ref().map(|when| when.text.as_str())),
        (Phrase::ReportConfidence, Some(finding.confidence.label(lang))),
    ];
    for (label, text) in rows {
        text.into_iter().for_each(|text| row(out, lang.say(label), PLAIN, text));
    }
    write_steps(out, lang.say(Phrase::ReportNext), &finding.next);
    if let Some(more) = &finding.learn_more {
        row(out, lang.say(Phrase::ReportSeeAlso), PLAIN, &more.text(lang));
    }
}

fn write_steps(out: &mut Report, label: &str, steps: &[NextStep]) {
    for (index, step) in steps.iter().enumerate() {
        row(out, if index == 0 { label } else { "" }, PLAIN, &step.text);
        step.commands.iter().for_each(|command| row(out, "", LITERAL, &format!("  {command}")));
    }
}

fn write_list(out: &mut Report, steps: &[NextStep]) {
    for step in steps {
        out.line(PLAIN, format!("  {}", step.text));
        step.commands.iter().for_each(|command| _ = out.line(LITERAL, format!("    {command}")));
    }
}

fn row(out: &mut Report, label: &str, style: Style, text: &str) {
    out.span(PLAIN, pad(&format!("  {label}"), MARGIN)).line(style, text);
}
