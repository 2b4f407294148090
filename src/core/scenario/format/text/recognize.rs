//! Distinguishes statements from the prose around them, in a scenario that was copied from an email or a ticket.
//!
//! A line counts as a statement if it consists of keywords and values, even if it has an error, which the parser
//! reports later. Checking only the first word is not enough, because many keywords can also begin a sentence.

use std::collections::BTreeSet;

use super::suggest::{closest_action_name, intended_action_name, is_time, standard_words, starts_with_action_name};
use super::{Line, STATEMENTS, has_valid_syntax, is_continuation, statement_keywords};
use crate::mon::release::feature::RELEASES;
use crate::mon::release::options::OPTIONS;
use crate::mon::{ElectionRule, Kind as MessageKind};
use crate::scenario::format::grammar::Form;
use crate::scenario::format::grammar::conditions::CONDITIONS;
use crate::scenario::format::keywords;
use crate::scenario::syntax::{Number, closest_match};
use crate::scenario::{Edition, How, Overlay, Session, Starts, StateName, Strategy, limits};
use crate::text::Phrase;

/// Common English words that the grammar does not use. A line that contains any of them is treated as a sentence.
const PROSE_WORDS: &str = "about again also an and any are as be been but can cheers could dear did do does for had \
    has have he hello her here hi his if is it its just me my not of or our please regards she should so than thank \
    thanks that the their them there these they this those too us very was we were what when where which while who \
    why will with would wrote you your";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LineKind {
    /// A statement or an action, possibly with an error.
    Statement,
    /// An invalid line that could be meant as a statement. It must not be skipped, but it is no evidence that the text
    /// is a scenario.
    Attempt,
    Prose,
    /// A line that could be either. It counts as an invalid statement if it is between statements, and otherwise as
    /// prose.
    Ambiguous,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum WordClass {
    /// A number, a time, a monitor, an operator or a quoted text.
    Value,
    /// A word of the grammar, or an identifier such as `dc1`.
    GrammarWord,
    /// A word that occurs only in sentences.
    Prose,
    Unrecognized,
}

/// Classifies each line of a text as a statement or as prose.
pub(crate) struct LineClassifier {
    keywords: Vec<&'static str>,
    grammar_words: Vec<&'static str>,
    /// The names in the text's `monitors` line.
    monitor_names: Vec<String>,
    /// Whether the text has an `ask` statement.
    has_question: bool,
}

/// A line's words, capitalization and punctuation.
struct LineFeatures {
    words: Vec<String>,
    /// The class of each word after the first.
    argument_classes: Vec<WordClass>,
    first_word_class: WordClass,
    is_capitalized: bool,
    /// Whether a colon follows the first word, as in `Monitors: 5`.
    has_label_colon: bool,
    has_final_punctuation: bool,
    is_sentence: bool,
    has_valid_syntax: bool,
}

impl LineFeatures {
    const fn looks_like_code(&self) -> bool {
        !self.is_capitalized && !self.has_final_punctuation
    }

    fn has_number(&self) -> bool {
        self.words.iter().any(|word| word.starts_with(|c: char| c.is_ascii_digit()))
    }

    fn unknown_word_count(&self) -> usize {
        count_unknown(&self.argument_classes)
    }

    /// Returns whether the first argument other than a grammar word is a value, as `35s` is in `expect by 35s …`.
    fn begins_with_value(&self) -> bool {
        self.argument_classes.iter().find(|class| **class != WordClass::GrammarWord) == Some(&WordClass::Value)
    }

    fn has_only_known_words(&self) -> bool {
        !self.argument_classes.is_empty() && self.unknown_word_count() == 0
    }

    /// Returns whether the line would parse if `keyword` replaced its first word.
    fn parses_with_keyword(&self, keyword: &str) -> bool {
        has_valid_syntax(&[keyword, &self.words[1..].join(" ")].join(" "))
    }
}

fn count_unknown(classes: &[WordClass]) -> usize {
    classes.iter().filter(|class| matches!(class, WordClass::Prose | WordClass::Unrecognized)).count()
}

impl LineClassifier {
    /// Creates a classifier for a text. `lines` holds the text's lines that begin with a keyword.
    pub fn new(lines: &[&str]) -> Self {
        let mut grammar_words = keywords::all_keywords();
        grammar_words.extend(OPTIONS.iter().map(|option| option.name));
        let value_name_lists: [&[&str]; 10] = [
            &Edition::NAMES,
            &How::NAMES,
            &MessageKind::NAMES,
            &Overlay::NAMES,
            &Session::NAMES,
            &Starts::NAMES,
            &StateName::NAMES,
            &Strategy::NAMES,
            RELEASES,
            &["existing", "true", "false"],
        ];
        grammar_words.extend(value_name_lists.into_iter().flatten());
        let mut keywords = statement_keywords();
        // `rule` is a common word, so `classify` accepts only its exact statement.
        [&mut keywords, &mut grammar_words].into_iter().for_each(|words| words.retain(|word| *word != "rule"));
        let mut classifier = Self { keywords, grammar_words, monitor_names: Vec::new(), has_question: false };
        let lines: Vec<LineFeatures> = lines.iter().filter_map(|line| classifier.extract_features(line)).collect();
        classifier.has_question =
            lines.iter().any(|line| matches!(&line.words[..], [ask, time, ..] if ask == "ask" && is_time(time)));
        // Any word can be a monitor name, so use a line such as "Monitors keep flapping" as the monitor list only if
        // there is no more plausible one.
        let (monitors_lines, others): (Vec<_>, Vec<_>) =
            lines.into_iter().partition(|line| line.words[0] == "monitors");
        let statements = others.iter().filter(|line| line.has_valid_syntax && line.has_number());
        let used_words: BTreeSet<&String> = statements.flat_map(|line| &line.words).collect();
        let is_used = |word: &String| used_words.contains(word) && !classifier.grammar_words.contains(&word.as_str());
        let monitors_lines = monitors_lines.into_iter().filter(|line| {
            let is_list = line.looks_like_code() || line.has_label_colon || line.words.iter().any(is_used);
            !line.is_sentence || is_list && !used_words.is_empty()
        });
        let likeliest_line =
            monitors_lines.min_by_key(|line| (line.is_sentence, line.is_capitalized && line.unknown_word_count() > 0));
        classifier.monitor_names = likeliest_line.map(|mut line| line.words.split_off(1)).unwrap_or_default();
        classifier
    }

    pub fn classify(&self, raw: &str) -> LineKind {
        let Some(line) = self.extract_features(raw) else { return LineKind::Prose };
        let first_word = line.words[0].as_str();
        let starts_with_keyword = self.keywords.contains(&first_word) || starts_with_action_name(&line.words);
        let is_statement = if strsim::osa_distance(first_word, "title") <= 1 {
            // Any text can follow `title`, so in a message, only a sentence such as "Title says it all." is prose.
            let continues_lowercase =
                raw.split_whitespace().nth(1).is_some_and(|word| word.starts_with(char::is_lowercase));
            !(line.is_capitalized && !line.has_label_colon && continues_lowercase && line.has_final_punctuation)
        } else if first_word == "rule" && line.has_valid_syntax {
            true
        } else if starts_with_keyword {
            has_timed_action(&line) || self.has_plausible_arguments(&line)
        } else {
            has_timed_action(&line)
                || !line.has_final_punctuation && ends_with_action(&line, 1)
                || !line.is_sentence && (self.has_misspelled_keyword(&line) || is_statement_without_keyword(&line))
        };
        let has_prose_style = line.is_capitalized || line.has_final_punctuation;
        let is_prose = if line.is_sentence {
            has_prose_style || !starts_with_keyword
        } else if starts_with_keyword && !self.extends_missing_question(first_word) {
            false
        } else {
            has_prose_style && (line.unknown_word_count() > 0 || !line.argument_classes.contains(&WordClass::Value))
        };
        match (is_statement, is_prose) {
            (true, _) => LineKind::Statement,
            _ if could_be_attempt(&line) => LineKind::Attempt,
            (false, true) => LineKind::Prose,
            (false, false) => LineKind::Ambiguous,
        }
    }

    /// Returns whether `word` is a keyword that extends a question (`on`, `only`, `because`), although the text has no
    /// question.
    fn extends_missing_question(&self, word: &str) -> bool {
        !self.has_question && is_continuation(word)
    }

    fn extract_features(&self, raw: &str) -> Option<LineFeatures> {
        let (words, has_valid_syntax) = (split_words(raw), has_valid_syntax(raw));
        let raw = raw.split(" #").next().unwrap_or(raw).trim_end();
        let first_word = raw.split_whitespace().next()?;
        let is_capitalized = first_word.starts_with(char::is_uppercase) && raw.contains(char::is_lowercase);
        let is_intro_or_question = raw.ends_with([':', '?', '：', '？']);
        let has_final_punctuation = is_intro_or_question || raw.ends_with(['.', '!', ',', '。', '！', '，']);
        let has_sentence_form = is_capitalized && has_final_punctuation;
        let mut argument_classes: Vec<WordClass> = words.iter().map(|word| self.classify_word(word)).collect();
        for (index, pair) in words.windows(2).enumerate() {
            // Treat `a` before a noun as an article rather than a monitor name, as in "Expect a delay."
            let is_next_word_noun = argument_classes[index + 1] == WordClass::Unrecognized
                || has_sentence_form && argument_classes[index + 1] != WordClass::Value;
            let is_pronoun = pair[0] == "i" && raw.contains("I ");
            if is_pronoun || pair[0] == "a" && is_next_word_noun && (is_capitalized || has_final_punctuation) {
                argument_classes[index] = WordClass::Prose;
            }
        }
        let has_prose_word = argument_classes.contains(&WordClass::Prose);
        let first_word_class = *argument_classes.first()?;
        argument_classes.remove(0);
        // Do not take `Monitors: alpha, beta, gamma.` for a sentence, because its unknown words are monitor names.
        let has_label_colon = first_word.contains([':', '：']);
        let has_several_unknown_words =
            count_unknown(&argument_classes) >= 2 && !(has_label_colon && words[0] == "monitors");
        Some(LineFeatures {
            is_sentence: has_prose_word || is_intro_or_question || has_sentence_form && has_several_unknown_words,
            has_label_colon,
            has_valid_syntax,
            words,
            argument_classes,
            first_word_class,
            is_capitalized,
            has_final_punctuation,
        })
    }

    fn classify_word(&self, word: &str) -> WordClass {
        let is_monitor =
            word.len() == 1 || word.starts_with("mon.") || self.monitor_names.iter().any(|name| name == word);
        let is_number = word.trim_start_matches(['#', '+', '-']).split(',').all(|part| Number::parse(part).is_some());
        let is_literal = word.starts_with('"') || word.chars().all(|c| "-<>=|*".contains(c));
        if is_monitor || is_number || is_literal || word.split("..").all(is_time) {
            WordClass::Value
        } else if is_prose_word(word) {
            WordClass::Prose
        } else if self.grammar_words.contains(&word) || word.contains(|c: char| c.is_ascii_digit() || c == '_') {
            WordClass::GrammarWord
        } else {
            WordClass::Unrecognized
        }
    }

    /// Whether the words after a keyword or action look like its arguments.
    fn has_plausible_arguments(&self, line: &LineFeatures) -> bool {
        let first_word = line.words[0].as_str();
        let statement = STATEMENTS.iter().find(|statement| statement.keyword == first_word);
        if self.extends_missing_question(first_word) {
            let has_quoted_text = line.words.iter().any(|word| word.starts_with('"'));
            return !line.is_sentence && (has_quoted_text || line.has_only_known_words());
        }
        // A valid line can resemble a sentence, as `mon a location us` does. But some statements accept any words.
        let is_valid = line.has_valid_syntax
            && match first_word {
                "monitors" => false,
                "mon" => line.words.get(2).is_some_and(|word| keywords::MON_FIELDS.contains(&word.as_str())),
                "only" | "forbid" => line.looks_like_code(),
                _ => {
                    line.looks_like_code()
                        || line.words.iter().any(|word| word.contains(|c: char| matches!(c, '"' | '_' | '0'..='9')))
                }
            };
        // A note with missing quotes looks like a sentence, so accept any text after the keyword and time.
        let takes_quoted_text = statement
            .is_some_and(|statement| statement.syntax.terms.iter().any(|term| matches!(term.1, Form::Quoted(_))));
        if is_valid || takes_quoted_text && line.words.get(1).is_some_and(|word| is_time(word)) {
            return true;
        }
        if line.is_sentence {
            return line.looks_like_code() && line.begins_with_value();
        }
        let is_complete_statement = match statement {
            Some(_) if first_word == "monitors" && line.is_capitalized => false,
            Some(_) => line.has_valid_syntax && (line.has_label_colon || !line.has_final_punctuation),
            None => line.argument_classes.is_empty(),
        };
        is_complete_statement
            || line.begins_with_value()
            || line.has_only_known_words()
            || line.looks_like_code() && line.unknown_word_count() <= 1
    }

    /// Whether the first word is a mistyped keyword or action: `sede 42`, `monitors5`, `kil 0`, `kill(0)`.
    fn has_misspelled_keyword(&self, line: &LineFeatures) -> bool {
        let first_word = line.words[0].as_str();
        let stem = first_word.split(|c: char| c.is_ascii_digit() || c == '(').next().unwrap_or(first_word);
        if stem != first_word && (self.keywords.contains(&stem) || starts_with_action_name(&[stem.to_owned()])) {
            return line.unknown_word_count() == 0;
        }
        if first_word.starts_with("mon.") {
            return line.has_only_known_words();
        }
        let keyword = closest_match(first_word, &self.keywords).map(str::to_owned);
        // Synonyms are common words, so they need plausible arguments.
        let action = if line.has_only_known_words() {
            intended_action_name(first_word)
        } else {
            closest_action_name(first_word)
        };
        let action = action.map(|action| format!("at 1s {action}"));
        keyword.iter().chain(&action).any(|corrected_start| {
            if line.is_capitalized || line.has_final_punctuation {
                line.has_only_known_words() && line.parses_with_keyword(corrected_start)
            } else {
                line.has_only_known_words() || line.parses_with_keyword(corrected_start)
            }
        })
    }
}

/// Whether a line could be meant as an action, an expectation, an option or a rule. Skipping it would change the run,
/// or let an expectation pass unchecked.
fn could_be_attempt(line: &LineFeatures) -> bool {
    let (first_word, rest) = (line.words[0].as_str(), &line.words[1..]);
    let has_word = |words: &[&str]| rest.iter().any(|word| words.contains(&word.as_str()));
    let has_value_from = |index| line.argument_classes.iter().skip(index).any(|class| *class == WordClass::Value);
    let has_action = || rest.iter().take(3).any(|word| !is_prose_word(word) && intended_action_name(word).is_some());
    let starts_with_number = rest.first().is_some_and(|word| word.starts_with(char::is_numeric) && !word.contains(':'));
    match first_word.split(char::is_numeric).next().unwrap_or_default() {
        "at" if starts_with_number && has_action() => true,
        _ if !line.looks_like_code() && has_word(&["i", "why", "wrote"]) => false,
        keyword @ ("at" | "expect") if keyword != first_word => true,
        // A full sentence without an action or a monitor is narration: "At 12s the leader dies."
        "at" if line.is_capitalized
            && line.has_final_punctuation
            && rest.get(1).is_some_and(|word| is_prose_word(word)) =>
        {
            has_action() || starts_with_number && has_value_from(1)
        }
        "at" => starts_with_number || rest.iter().any(|word| is_time(word)) || has_action(),
        "expect" => line.looks_like_code() || !line.is_sentence || has_value_from(0) || has_word(CONDITIONS),
        "rule" | "rules" | "rules_off" | "compare" if first_word != "compare" || has_word(&["rule"]) => {
            let names_rule =
                rest.iter().any(|word| ElectionRule::NAMES.contains(&word.split('=').next().unwrap_or("")));
            let ends_with_state = rest.last().is_some_and(|word| word == "on" || word == "off");
            let is_code = line.looks_like_code() && !line.has_label_colon;
            names_rule && rest.len() <= 3 && (ends_with_state || is_code)
                || first_word == "rule" && ends_with_state && is_code
        }
        "never" => !line.is_sentence && has_word(CONDITIONS),
        _ => OPTIONS.iter().any(|option| option.name.split('_').eq(line.words.iter().take_while(|word| *word != "="))),
    }
}

/// Whether the line has a time followed by an action: `12s kill 0`, `at12s kill 0`, `Then at 12s kil 0`,
/// `at 12s kill the leader`.
fn has_timed_action(line: &LineFeatures) -> bool {
    let Some(time_index) = line.words.iter().take(3).position(|word| is_time(word)) else { return false };
    let action_words = &line.words[time_index + 1..];
    if line.argument_classes.get(time_index + 1) == Some(&WordClass::Value) {
        starts_with_action_name(action_words) || intended_action_name(&action_words[0]).is_some()
    } else {
        starts_with_action_name(action_words) && (!line.is_sentence || time_index == 0 || line.words[0] == "at")
    }
}

/// Whether the line looks like a statement without its keyword: `Step 2: kill 0`, `leader 1`, `mon_lease 2s`, `stop 0`,
/// or the rest of a wrapped line such as `3 4`.
fn is_statement_without_keyword(line: &LineFeatures) -> bool {
    let first_word = line.words[0].as_str();
    let is_rank = |word: &String| word.parse::<u64>().is_ok_and(|number| number < limits::MONS_MAX);
    let may_start_statement = match line.first_word_class {
        WordClass::Value => is_time(first_word) || is_rank(&line.words[0]) && line.words.last().is_some_and(is_rank),
        WordClass::GrammarWord => first_word.starts_with(|c: char| c.is_ascii_alphabetic()),
        WordClass::Unrecognized => !line.is_capitalized && !line.has_label_colon,
        WordClass::Prose => false,
    };
    may_start_statement && line.has_only_known_words() && line.argument_classes.contains(&WordClass::Value)
        || (1..line.words.len()).any(|start| ends_with_action(line, start))
        || line.argument_classes.is_empty() && !line.is_capitalized && CONDITIONS.contains(&first_word)
}

/// Whether the words from `start` on are an action and its arguments.
fn ends_with_action(line: &LineFeatures, start: usize) -> bool {
    let arguments = line.argument_classes.get(start..).unwrap_or_default();
    arguments.first() == Some(&WordClass::Value)
        && starts_with_action_name(&line.words[start..])
        && count_unknown(arguments) == 0
}

/// Whether `word` occurs only in prose. This includes unquoted Chinese and Japanese, which the grammar never uses.
pub(super) fn is_prose_word(word: &str) -> bool {
    let stem = word.split(['\'', '’']).next().unwrap_or(word);
    word.contains(|c| ('\u{3040}'..='\u{9fff}').contains(&c)) && !word.starts_with('"')
        || PROSE_WORDS.split(' ').any(|prose_word| prose_word == stem)
}

/// Returns up to `MAX_WORDS` words of a line, in lowercase. A quoted string becomes `""`, even if it is not closed.
fn split_words(text: &str) -> Vec<String> {
    const MAX_WORDS: usize = 64;
    let mut line = Line::detached(text);
    // Split `seed:42`, but not the time `00:12`.
    let is_label = line.peek().is_some_and(|token| token.source.starts_with(char::is_alphabetic));
    let label = is_label.then(|| line.next_label(Phrase::DocStatement).ok()).flatten().map(|token| token.text);
    let mut words: Vec<String> = label.into_iter().chain(standard_words(&mut line)).take(MAX_WORDS).collect();
    words.extend(line.cursor.rest.starts_with('"').then(|| "\"".to_owned()));
    let simplify = |word: &String| {
        if word.starts_with('"') {
            "\"\"".to_owned()
        } else {
            word.trim_matches(['(', ')', '`', ':', '!', '?']).to_ascii_lowercase()
        }
    };
    words.iter().map(simplify).filter(|word| !word.is_empty()).collect()
}
