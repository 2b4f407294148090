//! Prints the results as text or JSON.

use monscope_core::internal::mask_secret_keys;
use serde_json::{Value, json};

use super::results::{self, FigureResult, LinkResult, PageResult, Problem, ProblemKind};
use crate::error::Result;
use crate::output::{self, BOLD, PLAIN, Report};

/// Lists all figures first, so that the problems are next to the summary.
pub(super) fn print_text(pages: &[PageResult], page_count: usize) -> Result<()> {
    let mut report = Report::default();
    for page in pages {
        for (index, figure) in page.figures.iter().enumerate() {
            report.line(BOLD, masked(&format!("{}:{}: {}", page.file, figure.line, figure_name(figure, index))));
            for link in &figure.links {
                let caption = link.caption.as_ref().map(|caption| format!(": {}", caption.replace('\n', " ")));
                report.line(PLAIN, masked(&format!("  \"{}\"{}", link.text, caption.unwrap_or_default())));
            }
        }
    }
    report.print()?;
    pages.iter().for_each(|page| print_problems(page, |_| true));
    output::print_line(summary(pages, page_count))
}

fn figure_name(figure: &FigureResult, index: usize) -> String {
    let noun = if figure.tag == "mon-figure" { "figure" } else { figure.tag };
    figure.id.as_ref().map_or_else(|| format!("{noun} {}", index + 1), |id| format!("{noun} `{id}`"))
}

fn print_problems(page: &PageResult, is_shown: fn(&Problem) -> bool) {
    for (index, figure) in page.figures.iter().enumerate() {
        for problem in figure.problems.iter().filter(|problem| is_shown(problem)) {
            let link = problem.link.and_then(|link| figure.links.get(link));
            let line = link.map_or(figure.line, |link| link.line);
            let mut place = format!("{}:{line}: {}", page.file, figure_name(figure, index));
            place.extend(link.map(|link| format!(", link \"{}\"", link.text)));
            let source = figure.src.as_ref().map_or_else(|| "the scenario".to_owned(), |src| format!("`{src}`"));
            place.extend(problem.scenario_line.map(|line| format!(", line {line} of {source}")));
            print_problem(&place, problem);
        }
    }
    for (line, problem) in page.problems.iter().filter(|(_, problem)| is_shown(problem)) {
        print_problem(&line.map_or_else(|| page.file.clone(), |line| format!("{}:{line}", page.file)), problem);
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
    problem.help.iter().for_each(|advice| output::help(masked(advice)));
}

fn summary(pages: &[PageResult], page_count: usize) -> String {
    let figures = || pages.iter().flat_map(|page| &page.figures);
    let nouns = [
        (ProblemKind::Invalid, "error"),
        (ProblemKind::FalseClaim, "false claim"),
        (ProblemKind::ProbableMistake, "probable mistake"),
        (ProblemKind::Warning, "warning"),
        (ProblemKind::Unchecked, "unchecked item"),
    ];
    let counts = nouns.into_iter().map(|(kind, noun)| (results::count(pages, kind), noun));
    let mut problems: Vec<_> =
        counts.filter(|(count, _)| *count > 0).map(|(count, noun)| counted(count, noun)).collect();
    let mut unchecked = pages.iter().filter_map(|page| Some((&page.file, page.unchecked_reason?)));
    if let Some((file, reason)) = unchecked.next() {
        let count = unchecked.count() + 1;
        let lead_in = if count > 1 { "such as " } else { "" };
        problems.push(masked(&format!(
            "{} ({lead_in}{}: {reason})",
            counted(count, "unchecked page"),
            output::escape(file)
        )));
    }
    format!(
        "Found {} and {} in {}: {}.",
        counted(figures().count(), "figure"),
        counted(figures().map(|figure| figure.links.len()).sum(), "link"),
        counted(page_count, "page"),
        if problems.is_empty() { "no problems".to_owned() } else { problems.join(", ") }
    )
}

pub(super) fn warn_if_no_figure(pages: &[PageResult], page_count: usize) {
    if pages.iter().all(|page| page.figures.is_empty() && page.unchecked_reason.is_none()) {
        output::warn(format!("no figures found in {}", counted(page_count, "HTML page")));
        output::help("build the site first, and specify its output folder, such as `site`, `book` or `_build/html`");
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
    let (warnings, findings) = split_warnings(figure.problems.iter().map(|it| (it.scenario_line.map(u64::from), it)));
    json!({
        "element": figure.tag,
        "id": figure.id.as_deref().map(masked),
        "line": figure.line,
        "start_ms": figure.start.map(|start| start.0 as f64 / 1_000.0),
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
