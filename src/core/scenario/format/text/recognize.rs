//! Tells statements from other lines that begin with a keyword, such as Ceph's `fsid …` or "Monitors are down."

use super::suggest::{intended_keyword, is_time, starts_with_action_name};
use super::{has_valid_syntax, is_continuation, statement_keyword, statement_time};
use crate::scenario::format::grammar::conditions::CONDITIONS;
use crate::scenario::format::keywords::MON_FIELDS;
use crate::scenario::syntax::closest_match;
use crate::scenario::{self, Scenario};

/// The keywords whose statements are recognized by one of their first arguments, even if they have an error.
const SCRIPT_KEYWORDS: [&str; 7] = ["at", "ask", "compare", "every", "latency", "loop", "note"];

/// Whether a line is a statement, possibly with an error. This is false for every line that Ceph prints, and therefore
/// for a few valid statements.
pub(crate) fn is_statement(line: &str) -> bool {
    let line = line.trim();
    // Ceph's JSON can be very long.
    if line.starts_with(['"', '{', '}', ']']) {
        return false;
    }

    let Some(keyword) = statement_keyword(line) else { return false };
    let words: Vec<&str> = line.split_whitespace().take(4).collect();
    if statement_time(line).is_some() || has_timed_event(&words) {
        return true;
    }

    // Sentences begin with a capital letter, and YAML and configuration files put `:` or `=` after the first word.
    let has_standard_start = matches!(words[..], [first, second, ..] if first == keyword && second != "=");
    if !has_valid_syntax(line) {
        let has_argument = words.iter().any(|word| is_time(word) || is_number(word) || is_event(word));
        return has_standard_start && (keyword == "expect" || (SCRIPT_KEYWORDS.contains(&keyword) && has_argument));
    }

    match keyword {
        "fsid" => false,
        // Ceph prints the number of the release.
        "min_mon_release" => !line.contains(char::is_numeric),
        // The syntax of these two allows any words, as in `mon a is low on available space`.
        "mon" => !line.contains(" = ") && words.get(2).is_some_and(|word| closest_match(word, MON_FIELDS).is_some()),
        "option" => words.iter().any(|word| word.contains('_')),
        "cluster" | "hide" | "monscope" => is_valid_after("monitors 3", line),
        _ if is_continuation(keyword) => line.contains('"'),
        _ if has_standard_start => true,
        // Any words are valid as the names of monitors.
        "monitors" => !has_long_argument(line) && is_valid_after("", line),
        "edition" => is_valid_after("monitors 3", line),
        "at" | "compare" | "every" | "expect" => true,
        "disallowed" | "marked_down" | "tiebreaker" => words.len() > 1,
        _ => is_valid_after("monitors 3\nedition modern", line),
    }
}

/// Whether a line is a statement that cannot also be a sentence or a quotation.
pub(crate) fn is_unmistakable_statement(line: &str) -> bool {
    let line = line.trim();
    // A claim counts even if it is misspelled, because it would otherwise never be tested.
    if line.starts_with("expect ") && statement_time(line).is_some() {
        return true;
    }

    let may_be_sentence = match statement_keyword(line) {
        // Any words are valid as the names of monitors, as in `monitors are down`.
        Some("monitors" | "disallowed" | "marked_down") => has_long_argument(line),
        Some("title") => !line.contains('"'),
        _ => false,
    };
    !may_be_sentence && is_statement(line) && has_valid_syntax(line)
}

/// Whether a line that is not a statement is plainly meant as one for `scenario`: an action whose time is missing or
/// misplaced, or a misspelled keyword with a number.
pub(crate) fn is_mistaken_statement(line: &str, scenario: &Scenario) -> bool {
    let line = line.split(" #").next().unwrap_or(line).trim();
    if !line.starts_with(|c: char| c.is_ascii_lowercase()) {
        return false;
    }

    let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
    let is_action = starts_with_action_name(&words);
    match &words[..] {
        [_, .., at, time] if is_action && at == "at" => is_time(time),
        [_, _, ..] if is_action => is_valid_after(&scenario.to_text(), &["at 1s ", line].concat()),
        [word, number] if is_number(number) => intended_keyword(line).is_some_and(|keyword| {
            // `monitor 1` and `monitoring 3` are not misspellings.
            let is_other_form = keyword.starts_with(word.as_str()) || word.starts_with(keyword);
            let preamble = if keyword == "monitors" { "" } else { "monitors 3" };
            !is_other_form && is_valid_after(preamble, &[keyword, " ", number].concat())
        }),
        _ => false,
    }
}

/// Whether a line ends with a complete statement that has a time.
pub(crate) fn ends_with_statement(line: &str) -> bool {
    let is_complete = |text: &str| statement_time(text).is_some() && has_valid_syntax(text);
    ["at ", "note ", "expect "].iter().any(|keyword| line.rfind(keyword).is_some_and(|at| is_complete(&line[at..])))
}

/// Whether a time is followed by what happens then. The keyword may be missing or misspelled, as in `12s kill 0`.
fn has_timed_event(words: &[&str]) -> bool {
    // After `at`, a number is a time that lacks its unit.
    let begins_with_at = words.first().is_some_and(|word| word.eq_ignore_ascii_case("at"));
    let is_meant_as_time =
        |word: &str| word.contains(char::is_numeric) && (is_time(word) || (begins_with_at && is_number(word)));
    words.array_windows().any(|[word, next]| is_meant_as_time(word) && is_event(next))
}

fn is_number(word: &str) -> bool {
    word.chars().all(|c| c.is_ascii_digit() || c == '.')
}

/// Whether a word begins an action, a condition or a quoted text.
fn is_event(word: &str) -> bool {
    word.starts_with('"') || CONDITIONS.contains(&word) || starts_with_action_name(&[word.to_owned()])
}

/// Whether a word after the keyword has several letters in a row.
fn has_long_argument(line: &str) -> bool {
    let before_comment = line.split('#').next().unwrap_or(line);
    before_comment.split(|c: char| !c.is_alphabetic()).skip(1).any(|word| word.len() > 1)
}

fn is_valid_after(statements: &str, line: &str) -> bool {
    scenario::parse(&[statements, "\n", line].concat()).is_ok()
}
