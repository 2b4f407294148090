//! Words that were read as monitors, but were probably meant otherwise.

use std::collections::BTreeSet;

use super::AuthorMistake;
use crate::scenario::format::find_field;
use crate::scenario::format::keywords::{all_keywords, strip_mon_prefix};
use crate::scenario::syntax::{Data, Value};
use crate::scenario::{By, Scenario};
use crate::text::{LocalizedText, phrase};

const NUMBER_WORDS: &str = "one two three four five six seven eight nine ten eleven twelve";
const CONNECTIVES: &str = "and und etc or to through with plus the are is at in not down again now \
    mon mons monitor monitors nodes hosts + .. ...";
const GROUP_WORDS: &str = "all both everyone everything rest others leader cluster";
/// Keywords that are also plausible names for a monitor.
const NAME_LIKE_KEYWORDS: &str = "tiebreaker leader new hide";

/// The JSON fields whose values refer to monitors.
const MONITOR_FIELDS: &str =
    "mon from to groups leader quorum clock_warning disallowed_leaders tiebreaker marked_down monmap seed_map";

fn is_listed(word: &str, list: &str) -> bool {
    list.split(' ').any(|entry| entry.eq_ignore_ascii_case(word))
}

/// Whether a word belongs to a sentence or to another statement, as in `monitors a b c; edition modern`.
fn is_connective(word: &str) -> bool {
    is_listed(word, CONNECTIVES) || (all_keywords().contains(&word) && !is_listed(word, NAME_LIKE_KEYWORDS))
}

/// Checks the `monitors` line.
pub(super) fn check_members(scenario: &Scenario, tree: &Value) -> Option<AuthorMistake> {
    let value = find_field(tree.fields(), "monitors")?;
    let words: Vec<&str> = value.items().iter().filter_map(text_of).collect();
    let is_single_word = words.len() == 1;
    let is_suspect =
        |word: &str| is_connective(word) || word.contains("..") || (is_single_word && means_several_monitors(word));
    if let Some(word) = words.into_iter().find(|word| is_suspect(word)) {
        let message = phrase::MistakeName.with("word", word).with("count", scenario.monmap_size() as u64);
        let item = value.items().iter().find(|item| text_of(item) == Some(word))?;
        return Some(AuthorMistake::error(item.at, message));
    }

    let last = value.items().last().unwrap_or(value);
    let has_lost_period = last.source_text().ends_with('.') && text_of(last) != Some(last.source_text());
    has_lost_period.then(|| AuthorMistake::warning(last.at, phrase::MistakePeriod.with("word", last.source_text())))
}

/// Whether a word is a count, a range, or names without spaces between them, such as `abc`.
fn means_several_monitors(word: &str) -> bool {
    let is_joined_names = word.len() > 2 && "abcdefghi".starts_with(word);
    is_count(word) || is_range(word) || is_joined_names
}

/// Whether a word looks like `five`, `x5` or `5mons`.
fn is_count(word: &str) -> bool {
    let has_number = word.trim_matches(char::is_alphabetic).parse::<u8>().is_ok();
    let starts_with_number = word.trim_start_matches('x').starts_with(char::is_numeric);
    is_listed(word, NUMBER_WORDS) || (has_number && starts_with_number)
}

/// Whether a word looks like `a-e`, `mon1-3` or `mon1-mon3`.
fn is_range(word: &str) -> bool {
    // A stem is a part without its trailing digits, so both stems of `mon1-mon3` are `mon`.
    let mut stems = word.split('-').map(|part| part.trim_end_matches(char::is_numeric));
    let Some(from) = stems.next() else { return false };
    let Some(to) = stems.next() else { return false };

    // The second part is only a number. That makes `mon1-3` a range, but not `mon-3`.
    if to.is_empty() {
        return word[from.len()..].starts_with(char::is_numeric);
    }
    let is_letter_range = [from, to].iter().all(|stem| strip_mon_prefix(stem).len() == 1);
    from == to || is_letter_range
}

/// Checks the monitors that the other lines refer to.
pub fn check_references(scenario: &Scenario, tree: &Value) -> Vec<AuthorMistake> {
    let mut references = Vec::new();
    collect_references(tree, false, &mut references);

    let mut seen = BTreeSet::new();
    let mut mistakes = Vec::new();
    for value in references {
        let message = match &value.data {
            // A saved run refers to every monitor by its rank.
            Data::Number(rank) if scenario.engine.is_none() && seen.insert(rank.to_string()) => {
                rank.as_whole().and_then(|rank| check_rank(scenario, rank))
            }
            Data::Text(word) if seen.insert(word.clone()) => check_new_name(scenario, word),
            _ => None,
        };
        mistakes.extend(message.map(|message| AuthorMistake::error(value.at, message)));
    }
    mistakes
}

fn collect_references<'a>(value: &'a Value, is_reference: bool, references: &mut Vec<&'a Value>) {
    if find_field(value.fields(), "by").and_then(text_of) == Some(By::User.name()) {
        return;
    }

    if is_reference {
        references.push(value);
    }
    for item in value.items() {
        collect_references(item, is_reference, references);
    }
    for field in value.fields() {
        collect_references(&field.value, is_listed(&field.name, MONITOR_FIELDS), references);
    }
}

/// Checks a number that is read as a rank, in case it is also the name of another monitor.
fn check_rank(scenario: &Scenario, rank: u64) -> Option<LocalizedText> {
    let id = *scenario.by_rank().get(rank as usize)?;
    let name = &scenario.monitors[id.index()].name;

    let number = rank.to_string();
    let is_other_name = *name != number && scenario.monitors.iter().any(|mon| mon.name == number);
    is_other_name.then(|| phrase::MistakeRank.with("number", number).with("name", name))
}

/// Checks a name that `boot` or `add` introduces.
fn check_new_name(scenario: &Scenario, word: &str) -> Option<LocalizedText> {
    let new_monitor = scenario.monitors.iter().find(|mon| !mon.is_member && mon.name == strip_mon_prefix(word))?;

    let members = || scenario.monitors.iter().filter(|mon| mon.is_member).map(|mon| mon.name.as_str());
    if let Some(member) = members().find(|member| is_misspelling(&new_monitor.name, member)) {
        return Some(phrase::MistakeSimilarName.with("word", word).with("name", member));
    }

    // A word such as `a-c` is not suspect if a member's name looks like a range too.
    let is_member_range = (is_range(word) || word.contains("..")) && !members().any(is_range);
    let is_suspect = is_listed(word, GROUP_WORDS) || is_connective(word) || is_member_range;
    is_suspect.then(|| phrase::MistakeNewName.with("word", word))
}

fn is_misspelling(name: &str, member: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let member = member.to_ascii_lowercase();

    // `node1` matches `node01`, but not `node10`.
    let differs_in_zero_padding =
        name.replace('0', "") == member.replace('0', "") && name.ends_with('0') == member.ends_with('0');
    let lacks_prefix = member.rsplit('-').next() == Some(&name);
    let adds_mon_prefix =
        name.strip_prefix("mon").is_some_and(|rest| rest.trim_start_matches(['.', '-', '_']) == member);
    if differs_in_zero_padding || lacks_prefix || adds_mon_prefix {
        return true;
    }

    // The next name of a series has a different digit, or one different letter: `node10`, `node-d`.
    let is_series = name.contains(char::is_numeric) || strsim::hamming(&name, &member) == Ok(1);
    member.len() > 3 && !is_series && strsim::osa_distance(&name, &member) == 1
}

fn text_of(value: &Value) -> Option<&str> {
    if let Data::Text(text) = &value.data { Some(text) } else { None }
}
