//! Renders a report as Markdown. Text from the input is escaped or fenced, so that it cannot add markup.

use monscope_core::text::Lang;

use super::{format_quote, labeled_facts};
use crate::findings::{Finding, NextStep};
use crate::phrase;
use crate::report::Report;

impl Report {
    pub fn to_markdown(&self, lang: Lang) -> String {
        render(self, lang)
    }
}

fn render(report: &Report, lang: Lang) -> String {
    let mut blocks = summary_blocks(report, lang);
    for finding in &report.findings {
        // The summary has the heading of a single finding.
        if report.findings.len() > 1 {
            blocks.push(heading(&format_title(finding, lang)));
        }
        blocks.push(bullet_list(labeled_facts(finding, lang).map(|(label, text)| format!("{label}: {text}"))));
        blocks.push(code_block("text", finding.evidence.iter().map(|quote| format_quote(quote, lang))));
        blocks.extend(step_blocks(&finding.next));
    }
    blocks.extend(step_blocks(&report.next));

    let monitors = report.shown_monitors();
    if !monitors.is_empty() {
        blocks.push(heading(lang.text(phrase::ReportMonitors)));
        blocks.push(bullet_list(monitors.iter().map(|monitor| format!("{}: {}", monitor.label, monitor.text))));
    }

    if let Some(event_list) = report.shown_events(lang) {
        let mut items = vec![event_list.election_summary.to_owned()];
        items.extend(event_list.events.iter().map(|event| event.text.clone()));
        items.extend(event_list.omitted_note);
        blocks.push(heading(lang.text(phrase::CaseEvents)));
        blocks.push(bullet_list(items.into_iter()));
    }

    if !report.predictions.is_empty() {
        blocks.push(heading(lang.text(phrase::CaseSimulations)));
        blocks.extend(report.predictions.iter().map(|prediction| escape_prose(&prediction.text)));
    }

    blocks.extend(report.notes.iter().map(|note| format!("> {}", escape_prose(note))));
    blocks.join("\n\n") + "\n"
}

/// Returns the quorum verdict and the titles of the findings.
fn summary_blocks(report: &Report, lang: Lang) -> Vec<String> {
    let mut blocks = vec![format!("**{}**", escape_prose(&report.quorum.text))];
    if report.shows_no_fault {
        blocks.push(format!("[{}]({})", lang.text(phrase::ClinicRestart), lang.text(phrase::ReportRestartGuide)));
    }

    let titles = match &report.findings[..] {
        [] => return blocks,
        [finding] => heading(&format_title(finding, lang)),
        findings => bullet_list(findings.iter().map(|finding| format_title(finding, lang))),
    };
    if report.findings_come_first() {
        blocks.insert(0, titles);
    } else {
        blocks.push(titles);
    }
    blocks
}

fn format_title(finding: &Finding, lang: Lang) -> String {
    format!("{}: {}", finding.severity.label(lang), finding.title)
}

fn heading(text: &str) -> String {
    format!("### {}", escape_prose(text))
}

fn step_blocks(steps: &[NextStep]) -> Vec<String> {
    let mut blocks = Vec::new();
    for step in steps {
        blocks.push(escape_prose(&step.text));
        if !step.commands.is_empty() {
            blocks.push(code_block("sh", step.commands.iter().cloned()));
        }
    }
    blocks
}

fn bullet_list(items: impl Iterator<Item = String>) -> String {
    items.map(|item| format!("- {}", escape_prose(&item))).collect::<Vec<_>>().join("\n")
}

fn code_block(language: &str, lines: impl Iterator<Item = String>) -> String {
    let text = lines.map(|line| escape_control_chars(&line)).collect::<Vec<_>>().join("\n");
    let max_backticks = text.split(|c| c != '`').map(str::len).max().unwrap_or_default();
    let fence = "`".repeat(max_backticks.max(2) + 1);
    format!("{fence}{language}\n{text}\n{fence}")
}

/// Escapes all Markdown markup except code spans, which occur only in monscope's own sentences.
fn escape_prose(text: &str) -> String {
    let text = escape_control_chars(text);
    let has_paired_backticks = text.matches('`').count().is_multiple_of(2);

    let mut in_code_span = false;
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        if c == '`' && has_paired_backticks {
            in_code_span = !in_code_span;
        } else if !in_code_span && "\\`*_[]<>&|~".contains(c) {
            out.push('\\');
        }
        out.push(c);
    }
    out
}

fn escape_control_chars(text: &str) -> String {
    text.chars().map(|c| if c.is_control() { format!("\\u{:04x}", u32::from(c)) } else { c.into() }).collect()
}
