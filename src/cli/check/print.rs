//! Prints the results as text or JSON.

use monscope_core::input::mask_secret_keys;
use serde_json::{Value, json};

use super::results::{self, FigureResult, LinkResult, PageResult, Problem, ProblemKind};
use super::sources::BUILD_ADVICE;
use crate::error::Result;
use crate::output::{self, BOLD, PLAIN, Report};

/// Lists all figures first, so that the problems are next to the summary.
pub(super) fn print_text(pages: &[PageResult], page_count: usize) -> Result<()> {
    let mut report = Report::default();
    for page in pages {
        list_figures(&mut report, page);
    }
    report.print()?;

    for page in pages {
        print_problems(page, |_| true);
    }
    output::print_line(summary(pages, page_count))
}

fn list_figures(report: &mut Report, page: &PageResult) {
    for (index, figure) in page.figures.iter().enumerate() {
        report.line(BOLD, masked(&format!("{}:{}: {}", page.file, figure.line, figure_name(figure, index))));
        for link in &figure.links {
            let line = match &link.caption {
                Some(caption) => format!("  \"{}\": {}", link.text, caption.replace('\n', " ")),
                None => format!("  \"{}\"", link.text),
            };
            report.line(PLAIN, masked(&line));
        }
    }
}

fn figure_name(figure: &FigureResult, index: usize) -> String {
    let noun = if figure.tag == "mon-figure" { "figure" } else { figure.tag };
    match &figure.id {
        Some(id) => format!("{noun} `{id}`"),
        None => format!("{noun} {}", index + 1),
    }
}

fn print_problems(page: &PageResult, is_shown: fn(&Problem) -> bool) {
    for (index, figure) in page.figures.iter().enumerate() {
        for problem in figure.problems.iter().filter(|problem| is_shown(problem)) {
            print_problem(&place_in_figure(&page.file, figure, index, problem), problem);
        }
    }
    for (line, problem) in page.problems.iter().filter(|(_, problem)| is_shown(problem)) {
        match line {
            Some(line) => print_problem(&format!("{}:{line}", page.file), problem),
            None => print_problem(&page.file, problem),
        }
    }
}

fn place_in_figure(file: &str, figure: &FigureResult, figure_index: usize, problem: &Problem) -> String {
    let name = figure_name(figure, figure_index);
    let place = match problem.link.and_then(|index| figure.links.get(index)) {
        Some(link) => format!("{file}:{}: {name}, link \"{}\"", link.line, link.text),
        None => format!("{file}:{}: {name}", figure.line),
    };

    let Some(line) = problem.scenario_line else { return place };
    match &figure.src {
        Some(src) => format!("{place}, line {line} of `{src}`"),
        None => format!("{place}, line {line} of the scenario"),
    }
}

fn print_problem(place: &str, problem: &Problem) {
    let path = problem.path.as_ref().map(|path| format!("{path}: ")).unwrap_or_default();
    let message = masked(&format!("{place}: {path}{}", problem.message));
    match problem.kind {
        ProblemKind::Invalid | ProblemKind::FalseClaim => output::error(message),
        ProblemKind::ProbableMistake | ProblemKind::Warning => output::warn(message),
        ProblemKind::Unchecked => output::warn(format!("not checked: {message}")),
    }
    if let Some(advice) = &problem.help {
        output::help(masked(advice));
    }
}

fn summary(pages: &[PageResult], page_count: usize) -> String {
    let figures = || pages.iter().flat_map(|page| &page.figures);
    format!(
        "Found {} and {} in {}: {}.",
        counted(figures().count(), "figure"),
        counted(figures().map(|figure| figure.links.len()).sum(), "link"),
        counted(page_count, "page"),
        summarize_problems(pages),
    )
}

fn summarize_problems(pages: &[PageResult]) -> String {
    let nouns = [
        (ProblemKind::Invalid, "error"),
        (ProblemKind::FalseClaim, "false claim"),
        (ProblemKind::ProbableMistake, "probable mistake"),
        (ProblemKind::Warning, "warning"),
        (ProblemKind::Unchecked, "unchecked item"),
    ];

    let mut parts = Vec::new();
    for (kind, noun) in nouns {
        let count = results::count(pages, kind);
        if count > 0 {
            parts.push(counted(count, noun));
        }
    }
    parts.extend(summarize_unchecked_pages(pages));

    if parts.is_empty() { "no problems".to_owned() } else { parts.join(", ") }
}

/// Counts the unchecked pages, and gives the reason for the first.
fn summarize_unchecked_pages(pages: &[PageResult]) -> Option<String> {
    let (file, reason) = pages.iter().find_map(|page| Some((&page.file, page.unchecked_reason?)))?;
    let count = pages.iter().filter(|page| page.unchecked_reason.is_some()).count();
    let lead_in = if count > 1 { "such as " } else { "" };
    Some(masked(&format!("{} ({lead_in}{}: {reason})", counted(count, "unchecked page"), output::escape(file))))
}

pub(super) fn warn_if_no_figure(pages: &[PageResult], page_count: usize) {
    // An error about a source file already gives this advice.
    if !pages.iter().any(PageResult::may_have_figures) && results::count(pages, ProblemKind::Invalid) == 0 {
        output::warn(format!("no figures found in {}", counted(page_count, "HTML page")));
        output::help(BUILD_ADVICE);
    }
}

fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

fn masked(text: &str) -> String {
    mask_secret_keys(text).unwrap_or_else(|| text.to_owned())
}

pub(super) fn print_json(pages: &[PageResult]) -> Result<()> {
    for page @ PageResult { file, figures, problems, unchecked_reason } in pages {
        if figures.is_empty() && problems.is_empty() && unchecked_reason.is_none() {
            continue;
        }

        print_problems(page, |problem| problem.kind == ProblemKind::Warning);
        let figures: Value = figures.iter().map(figure_json).collect();
        let (warnings, findings) = split_warnings(problems.iter().map(|(line, problem)| (*line, problem)));
        let line = json!({
            "file": file, "figures": figures, "findings": findings, "warnings": warnings, "unchecked": unchecked_reason,
        });
        output::print_line(line.to_string())?;
    }
    Ok(())
}

/// Returns the warnings and the findings.
fn split_warnings<'a>(problems: impl Iterator<Item = (Option<u64>, &'a Problem)>) -> (Vec<Value>, Vec<Value>) {
    problems.map(|(line, problem)| problem_json(problem, line)).partition(|problem| problem["kind"] == "warning")
}

fn figure_json(figure: &FigureResult) -> Value {
    let problems = figure.problems.iter().map(|problem| (problem.scenario_line.map(u64::from), problem));
    let (warnings, findings) = split_warnings(problems);
    json!({
        "element": figure.tag,
        "id": figure.id.as_deref().map(masked),
        "line": figure.line,
        "start_ms": figure.start.map(|start| start.as_micros() as f64 / 1_000.0),
        "links": figure.links.iter().map(link_json).collect::<Value>(),
        "findings": findings,
        "warnings": warnings,
    })
}

fn link_json(link: &LinkResult) -> Value {
    json!({ "text": masked(&link.text), "line": link.line, "caption": link.caption.as_deref().map(masked) })
}

fn problem_json(problem: &Problem, line: Option<u64>) -> Value {
    let kind = match problem.kind {
        ProblemKind::Invalid => "invalid",
        ProblemKind::FalseClaim => "false_claim",
        ProblemKind::ProbableMistake => "probable_mistake",
        ProblemKind::Warning => "warning",
        ProblemKind::Unchecked => "unchecked",
    };
    json!({
        "kind": kind,
        "link": problem.link,
        "path": problem.path,
        "line": line,
        "message": masked(&problem.message),
        "help": problem.help.as_deref().map(masked),
    })
}
