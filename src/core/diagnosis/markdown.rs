//! A report for a ticket. Text from the input is escaped or fenced, so that it cannot add markup.

use super::{Finding, NextStep, Report};
use crate::text::{Lang, Phrase};

impl Report {
    pub fn to_markdown(&self, lang: Lang) -> String {
        render(self, lang)
    }
}

/// A heading and a list, to append to a report.
pub(crate) fn section(title: &str, items: impl Iterator<Item = String>) -> String {
    format!("\n### {title}\n\n{}\n", list(items))
}

fn render(report: &Report, lang: Lang) -> String {
    let heading = |phrase| format!("### {}", lang.say(phrase));
    let mut blocks = vec![format!("**{}**", prose(&report.quorum.text))];
    blocks.extend(report.checks.as_deref().map(prose));
    blocks.extend(report.findings.iter().flat_map(|finding| finding_blocks(finding, lang)));
    blocks.extend(step_blocks(&report.next));
    if !report.monitors.is_empty() {
        let items = report.monitors.iter().map(|monitor| format!("{}: {}", monitor.label, monitor.text));
        blocks.extend([heading(Phrase::ReportMonitors), list(items)]);
    }
    if let Some(plan) = &report.restart_plan {
        blocks.extend([heading(Phrase::ReportRestartPlan), prose(&plan.text)]);
        blocks.extend(step_blocks(&plan.steps));
    }
    if !report.predictions.is_empty() {
        blocks.extend([heading(Phrase::ReportPredictions), list(report.predictions.iter().map(|it| it.text.clone()))]);
    }
    blocks.extend(report.notes.iter().map(|note| format!("> {}", prose(note))));
    blocks.join("\n\n") + "\n"
}

fn finding_blocks(finding: &Finding, lang: Lang) -> Vec<String> {
    let facts = [
        (Phrase::ReportLikely, finding.likely.as_deref()),
        (Phrase::ReportWhen, finding.when.as_ref().map(|when| when.text.as_str())),
        (Phrase::ReportConfidence, Some(finding.confidence.label(lang))),
    ];
    let quotes = finding.evidence.iter().map(|quote| {
        format!("{}  {}  {}", quote.location(), quote.text, quote.repetitions(lang).unwrap_or_default())
            .trim()
            .to_owned()
    });
    let mut blocks = vec![
        format!("### {}: {}", finding.severity.label(lang), prose(&finding.title)),
        list(facts.into_iter().filter_map(|(label, text)| Some(format!("{}: {}", lang.say(label), text?)))),
        fence("text", quotes),
    ];
    blocks.extend(step_blocks(&finding.next));
    blocks
}

fn step_blocks(steps: &[NextStep]) -> impl Iterator<Item = String> {
    steps.iter().flat_map(|step| {
        let commands = (!step.commands.is_empty()).then(|| fence("sh", step.commands.iter().cloned()));
        [prose(&step.text)].into_iter().chain(commands)
    })
}

fn list(items: impl Iterator<Item = String>) -> String {
    items.map(|item| format!("- {}", prose(&item))).collect::<Vec<_>>().join("\n")
}

fn fence(language: &str, lines: impl Iterator<Item = String>) -> String {
    let text = lines.map(|line| escape(&line)).collect::<Vec<_>>().join("\n");
    let longest_run = text.split(|c| c != '`').map(str::len).max().unwrap_or_default();
    let fence = "`".repeat(longest_run.max(2) + 1);
    format!("{fence}{language}\n{text}\n{fence}")
}

/// Keeps code spans, which only monscope's own sentences have, and escapes all other markup.
fn prose(text: &str) -> String {
    let text = escape(text);
    let is_balanced = text.matches('`').count().is_multiple_of(2);
    let mut is_code = false;
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        if c == '`' && is_balanced {
            is_code = !is_code;
        } else if !is_code && "\\`*_[]<>&|~".contains(c) {
            out.push('\\');
        }
        out.push(c);
    }
    out
}

fn escape(text: &str) -> String {
    text.chars().map(|c| if c.is_control() { format!("\\u{:04x}", u32::from(c)) } else { c.into() }).collect()
}
