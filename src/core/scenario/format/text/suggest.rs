//! Suggests a statement for a line that does not begin with a keyword.

use super::{Line, TokenKind, has_valid_syntax, quote, statement_keywords, take_keyword};
use crate::mon::release::options::OPTIONS;
use crate::scenario::format::grammar::conditions::CONDITIONS;
use crate::scenario::format::grammar::{Form, actions};
use crate::scenario::format::keywords::all_keywords;
use crate::scenario::syntax::characters::plain_chars;
use crate::scenario::syntax::{DocError, closest_match, intended_word, parse_time, shorten};
use crate::text::{LocalizedText, Phrase, phrase};

/// What begins a comment in other languages.
const COMMENT_MARKERS: [&str; 8] = ["//", "REM ", "--", "/*", "<!--", ";", "%", "~~"];

/// Returns the rest of a line as words in their standard spelling. A time is one word.
fn standard_words(line: &mut Line<'_>) -> impl Iterator<Item = String> {
    let keywords = all_keywords();
    std::iter::from_fn(move || next_standard_word(line, &keywords))
}

fn next_standard_word(line: &mut Line<'_>, keywords: &[&str]) -> Option<String> {
    if is_at_time(line) {
        let time = line.parse_time(phrase::DocTime).ok()?;
        let word: String = plain_chars(time.source_text()).filter(|c| !c.is_whitespace()).collect();
        return Some(word.to_ascii_lowercase());
    }
    if line.cursor.rest.starts_with('#') {
        let ordinal = line.parse_ordinal().ok()?;
        return Some(format!("#{}", Form::Words.format(&ordinal)));
    }

    let token = line.advance()?;
    if token.kind == TokenKind::Quoted {
        return Some(quote(&token.text));
    }
    let keyword = token.keyword();
    let is_keyword = keywords.contains(&keyword.as_str()) && !line.is_name(&token.text);
    Some(if is_keyword { keyword } else { token.text })
}

fn is_at_time(line: &Line<'_>) -> bool {
    // Splitting a long word into times would take quadratic time.
    let is_short = line.peek().is_some_and(|token| token.source.len() < 64);
    // After `kill`, `0 d` is two monitors.
    is_short && line.fork().parse_time(phrase::DocTime).is_ok_and(|time| !time.source_text().ends_with(" d"))
}

/// Builds a "did you mean" message that suggests `replacement`. The message's `near` placeholder gets a shortened copy
/// for display. If `replacement` is a whole line, `statement` also gets the full text.
fn suggestion_message(phrase: Phrase, replacement: String) -> LocalizedText {
    let message = phrase.with("near", shorten(&replacement));
    if replacement.contains(' ') { message.with("statement", replacement) } else { message }
}

/// Returns the keyword that a line begins with, even if it is misspelled.
pub(crate) fn intended_keyword(line: &str) -> Option<&'static str> {
    let first_token = Line::detached(line).next_label(phrase::DocStatement).ok()?;
    closest_match(&first_token.text, &statement_keywords())
}

/// Returns the error for an option that is written as in `ceph.conf`, such as `mon lease = 4`.
pub(super) fn ceph_conf_error(line: &Line<'_>) -> Option<DocError> {
    let (name, value) = line.cursor.rest.split('#').next()?.split_once('=')?;
    let option = OPTIONS.iter().find(|option| option.name.split('_').eq(name.split_whitespace()))?;
    let message = suggestion_message(phrase::DocUnknownNear, ["option", option.name, value.trim()].join(" "));
    Some(DocError::new(line.position(), message.with("word", name.trim()).with("kind", phrase::DocStatement)))
}

/// Returns the error for a keyword in the position of an action, as in `at 12s note "…"`.
pub(super) fn misplaced_keyword_error(mut line: Line<'_>) -> Option<DocError> {
    let statement = take_keyword(&mut line)?;
    if statement.keyword != "at" {
        return None;
    }
    let time = line.parse_time(phrase::DocTime).ok()?;
    let token = line.advance()?;
    let prefix = match token.keyword().as_str() {
        "note" => "note",
        "ask" => "ask",
        "expect" => "expect at",
        _ => return None,
    };

    let rest = standard_words(&mut line).collect::<Vec<_>>().join(" ");
    let message = suggestion_message(phrase::DocUnknownNear, [prefix, time.source_text(), &rest].join(" "));
    Some(DocError::new(token.position, message.with("word", token.typed()).with("kind", phrase::DocAction)))
}

/// Returns the error for a line whose first token is not a keyword.
pub(super) fn unknown_statement_error(mut line: Line<'_>) -> DocError {
    let source = line.cursor.rest.split(" #").next().unwrap_or_default().trim_end();
    // `-->` is an arrow before a statement, not the comment marker `--`.
    if !source.starts_with("-->")
        && let Some(marker) = COMMENT_MARKERS.iter().find(|marker| source.starts_with(*marker))
    {
        let comment = ["# ", source[marker.len()..].trim_start()].concat();
        let message = suggestion_message(phrase::DocUnknownNear, comment.trim_end().to_owned());
        return DocError::new(line.position(), message.with("word", marker.trim()).with("kind", phrase::DocStatement));
    }
    if source.starts_with('-') {
        return DocError::new(line.position(), phrase::DocDashedLine);
    }

    let first_token = line.fork().next_label(phrase::DocStatement).ok();
    let Some(first_token) = first_token.filter(|token| token.kind == TokenKind::Unquoted) else {
        return line.expected_error(phrase::DocStatementSuch);
    };

    let words: Vec<String> = standard_words(&mut line).collect();
    let message = match find_suggestion(&words) {
        Some((phrase, replacement)) => suggestion_message(phrase, replacement),
        None => phrase::DocNoStatement.into(),
    };
    let message = message.with("word", shorten(first_token.source)).with("kind", phrase::DocStatement);
    DocError::new(first_token.position, message)
}

/// Guesses what the words were meant to be. Returns the message's phrase, and the line or keyword to suggest.
fn find_suggestion(words: &[String]) -> Option<(Phrase, String)> {
    let first_word = words.first()?.to_ascii_lowercase();
    let first_word = first_word.as_str();
    let line = words.join(" ");
    let suggest = |statement: String| Some((phrase::DocUnknownNear, statement));

    // `12s kill 0` and `12s "text"` lack their keywords.
    if let Some(time) = extract_time(first_word)
        && !has_delay(words, 1)
    {
        let keyword = if words.get(1).is_some_and(|word| word.starts_with('"')) { "note" } else { "at" };
        let statement = [keyword, time, &words[1..].join(" ")].join(" ");
        return suggest(statement.trim_end().to_owned());
    }
    if starts_with_action_name(words) {
        return Some((phrase::DocNeedsTime, format_at_statement(words, 0)?));
    }
    if CONDITIONS.contains(&first_word) {
        return Some((phrase::DocNeedsExpect, format!("expect at 30s {line}")));
    }
    if OPTIONS.iter().any(|option| option.name == first_word) {
        return suggest(format!("option {line}"));
    }
    if has_valid_syntax(&format!("expect {line}")) {
        // Suggest `at`, because `expect by` would pass as soon as the conditions hold during startup. That does not
        // apply to `never`.
        return match line.strip_prefix("by ") {
            Some(rest) if !rest.contains(" never ") => suggest(format!("expect at {rest}")),
            _ => suggest(format!("expect {line}")),
        };
    }
    if let Some(keyword) = closest_match(first_word, &statement_keywords())
        && is_plausible_correction(keyword, words)
    {
        return suggest(keyword.to_owned());
    }

    // Drop the words before an action, as in `then kill 0`.
    let action_index = words.iter().take_while(|word| is_lead_in(word)).count();
    if starts_with_action_name(&words[action_index..]) {
        return suggest(format_at_statement(words, action_index)?);
    }

    let corrected_words = correct_action_name(first_word, &words[1..])?;
    suggest(format_at_statement(&corrected_words, 0)?)
}

/// Whether `keyword` can be meant by the first word. Many short words, such as `it` and `not`, are close to a keyword.
fn is_plausible_correction(keyword: &str, words: &[String]) -> bool {
    let [first_word, arguments @ ..] = words else { return false };
    first_word.len() > 3
        || arguments.first().is_some_and(|word| is_time(word))
        || has_valid_syntax(&[keyword, &arguments.join(" ")].join(" "))
}

/// Whether a word before an action can be dropped. It must not reverse the action, as the first words of
/// `do not kill a` and `undo cut a - b` do.
fn is_lead_in(word: &str) -> bool {
    const LEAD_INS: [&str; 11] = ["at", "then", "and", "now", "next", "step", "please", "在", ">", "+", "•"];
    word.contains(|c: char| c.is_ascii_digit()) || LEAD_INS.contains(&word.to_ascii_lowercase().as_str())
}

/// Returns the action that `name` is a synonym or a misspelling of, followed by its arguments.
fn correct_action_name(name: &str, arguments: &[String]) -> Option<Vec<String>> {
    let action = intended_action_name(name)?;
    let mut words = vec![action.to_owned()];
    // Split off a rank that was typed without a space, as in `kill0`.
    if let Some(rank) = name.strip_prefix(action)
        && rank.parse::<u8>().is_ok()
    {
        words.push(rank.to_owned());
    }
    words.extend_from_slice(arguments);
    Some(words)
}

/// Builds an `at` statement for the action that begins at `words[action_index]`. Uses the time in `words` if there is
/// one, and otherwise `10s`. Returns `None` for a delay, because the time that it is measured from is unknown.
fn format_at_statement(words: &[String], action_index: usize) -> Option<String> {
    if has_delay(words, action_index) {
        return None;
    }
    let (time, action) = match &words[action_index..] {
        [action @ .., at, time] if at == "at" && is_time(time) => (extract_time(time), action),
        action => (words[..action_index].iter().find_map(|word| extract_time(word)), action),
    };
    Some(format!("at {} {}", time.unwrap_or("10s"), action.join(" ")))
}

/// Whether the words have a delay, such as `after 20s`, or `+20s` before the action.
fn has_delay(words: &[String], action_index: usize) -> bool {
    words.iter().any(|word| word == "after" || word == "later")
        || words[..action_index].iter().any(|word| is_time(word) && (word.starts_with('+') || word.ends_with('后')))
}

/// Extracts the time from `12s`, `at12s`, `12s:`, `t=12s`, `@12s` or `[12s]`.
fn extract_time(word: &str) -> Option<&str> {
    let time = ["at", "t="].iter().find_map(|prefix| word.strip_prefix(prefix)).unwrap_or(word);
    let time = time.trim_matches(['@', '+', '-', '[', ']', ':', ',', '在', '第', '后']);
    parse_time(time).is_some().then_some(time)
}

pub(super) fn is_time(word: &str) -> bool {
    extract_time(word).is_some()
}

/// Whether the words begin with the name of an action.
pub(super) fn starts_with_action_name(words: &[String]) -> bool {
    let is_action_name = |name: &str| actions::names().contains(&name);
    // An action's name can span two words, as in `quorum exit`.
    words.first().is_some_and(|word| is_action_name(word))
        || words.get(..2).is_some_and(|pair| is_action_name(&pair.join("_")))
}

fn intended_action_name(word: &str) -> Option<&'static str> {
    intended_word(word, &actions::names())
}
