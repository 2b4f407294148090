//! Finds misspelled names. Browsers ignore them, so the figure would not do what its author wrote.

use monscope_core::input::scenario_text::has_statements;
use monscope_core::scenario::mistakes::{has_expectation, looks_like_claim};

use super::dom::{Node, NodeData};
use super::markup::{CONTROL_ATTRIBUTES, Figure};
use super::results::{Problem, ProblemKind};
use super::text;

/// Other words that an author may use for `expect`.
const EXPECT_SYNONYMS: [&str; 6] = ["assert", "check", "claim", "exp", "test", "verify"];
const ELEMENT_NAMES: [&str; 2] = ["mon-figure", "mon-scope"];
const BLOCK_LANGUAGES: [&str; 2] = ["mon-figure", "monscope"];

pub(super) fn check_figure(figure: &Figure, known_names: &[&str]) -> Vec<Problem> {
    let mut problems = Vec::new();
    for (name, value) in &figure.attributes {
        if is_misspelled_claim(name, value) {
            let advice = "put the claim in an `expect` line of the scenario, or in `data-expect` on a link";
            problems.push(Problem::new(ProblemKind::Invalid, no_effect(name)).help(advice));
        } else {
            problems.extend(check_name(name, known_names, |intended| figure.attributes.contains_key(intended)));
        }
    }
    problems
}

/// Checks a link that controls a figure, or that only points to one.
pub(super) fn check_link(link: &NodeData) -> Vec<Problem> {
    let mut problems = Vec::new();
    for (name, value) in link.attributes() {
        if is_misspelled_claim(name, value) {
            problems.push(Problem::new(ProblemKind::Invalid, suggestion(name, "data-expect")));
        } else {
            problems.extend(check_name(name, &CONTROL_ATTRIBUTES, |intended| link.has_attribute(intended)));
        }
    }
    problems
}

/// Reports an element or a code block that has a scenario, and is a figure except for its name.
pub(super) fn check_figure_name(node: Node) -> Option<Problem> {
    let element = node.value();
    let (name, intended) = match block_language(element) {
        Some(language) => (language, intended_name(language, BLOCK_LANGUAGES)?),
        None => (element.tag(), intended_name(element.tag(), ELEMENT_NAMES)?),
    };
    let text = text::inline_text(node);
    if !has_expectation(&text) && !has_statements(&text) {
        return None;
    }

    let message = format!("`{name}` is not a figure, so its scenario does not run; did you mean `{intended}`?");
    Some(Problem::new(ProblemKind::Invalid, message))
}

fn block_language(element: &NodeData) -> Option<&str> {
    let mut classes = element.attribute("class").unwrap_or_default().split_whitespace();
    let label = classes.find_map(|class| class.strip_prefix("language-")).or(element.attribute("data-language"))?;
    label.split(',').next()
}

fn intended_name(name: &str, known_names: [&'static str; 2]) -> Option<&'static str> {
    if known_names.contains(&name) {
        return None;
    }
    known_names.into_iter().find(|known| strsim::osa_distance(name, known) <= 2)
}

/// Whether an attribute was meant to be `data-expect`.
pub(super) fn is_misspelled_claim(name: &str, value: &str) -> bool {
    if name == "data-expect" {
        return false;
    }

    let word = name.strip_prefix("data-").unwrap_or(name);
    let edit_count = strsim::osa_distance(word, "expect").min(strsim::osa_distance(name, "data-expect"));
    if edit_count <= 1 || word == "expected" {
        return true;
    }
    // Other scripts use names such as `data-effect` and `data-expected-duration`, so the value decides.
    (edit_count == 2 || word.contains("expect") || EXPECT_SYNONYMS.contains(&word)) && looks_like_claim(value)
}

fn check_name(name: &str, known_names: &[&str], has_attribute: impl Fn(&str) -> bool) -> Option<Problem> {
    if known_names.contains(&name) {
        return None;
    }

    if let Some(intended) = known_names.iter().find(|known| is_misspelling(name, known)) {
        // Beside the intended attribute, the name may belong to another script.
        let kind = if has_attribute(intended) { ProblemKind::ProbableMistake } else { ProblemKind::Invalid };
        return Some(Problem::new(kind, suggestion(name, intended)));
    }
    let intended = known_names.iter().find(|known| is_variant(name, known))?;
    Some(Problem::new(ProblemKind::Warning, suggestion(name, intended)))
}

fn no_effect(name: &str) -> String {
    format!("the attribute `{name}` has no effect")
}

fn suggestion(name: &str, intended: &str) -> String {
    format!("{}; did you mean `{intended}`?", no_effect(name))
}

/// Whether `name` is one edit away from `known`, or lacks only its `data-` prefix. Edits of a short name such as `id`
/// do not count, because many unrelated words are one edit away from it.
fn is_misspelling(name: &str, known: &str) -> bool {
    let is_one_edit_away = known.len() > 2 && strsim::osa_distance(name, known) == 1;
    is_one_edit_away || known.strip_prefix("data-") == Some(name)
}

/// Whether `name` extends or resembles `known`. Short names are exempt: `data-id` and `data-domain` are not `data-do`.
fn is_variant(name: &str, known: &str) -> bool {
    let length = known.trim_start_matches("data-").len();
    (length > 2 && name.starts_with(known)) || (length > 5 && strsim::osa_distance(name, known) == 2)
}
