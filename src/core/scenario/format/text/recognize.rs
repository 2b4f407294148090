//! Distinguishes statements from the prose around them, in a scenario that was copied from an email or a ticket.
//!
//! A line counts as a statement if it consists of keywords and values, even if it has an error, which the parser
//! reports later. Checking only the first word is not enough, because many keywords can also begin a sentence.

use std::collections::BTreeSet;

use super::suggest::{closest_action_name, intended_action_name, is_time, standard_words, starts_with_action_name};
use super::{Line, STATEMENTS, Statement, has_valid_syntax, is_continuation, statement_keywords};
use crate::mon::release::feature::RELEASES;
use crate::mon::release::options::OPTIONS;
use crate::mon::{Edition, ElectionRule, Kind as MessageKind, State, Strategy};
use crate::scenario::format::grammar::Form;
use crate::scenario::format::grammar::conditions::CONDITIONS;
use crate::scenario::format::keywords;
use crate::scenario::syntax::{Number, closest_match};
use crate::scenario::{Overlay, limits};
use crate::sim::{How, Session, Starts};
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
    /// At least one word, in lowercase.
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

    fn first_word(&self) -> &str {
        &self.words[0]
    }

    fn arguments(&self) -> &[String] {
        &self.words[1..]
    }

    fn has_argument_among(&self, words: &[&str]) -> bool {
        self.arguments().iter().any(|word| words.contains(&word.as_str()))
    }

    fn has_value(&self) -> bool {
        self.argument_classes.contains(&WordClass::Value)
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
        has_valid_syntax(&[keyword, &self.arguments().join(" ")].join(" "))
    }
}

/// A line's capitalization and punctuation, apart from any comment.
struct Typography {
    is_capitalized: bool,
    has_label_colon: bool,
    /// Whether the line ends with a colon or a question mark.
    is_intro_or_question: bool,
    has_final_punctuation: bool,
    has_capital_i: bool,
}

impl Typography {
    /// Returns `None` if the line has no words.
    fn of(raw: &str) -> Option<Self> {
        let text = raw.split(" #").next().unwrap_or(raw).trim_end();
        let first_word = text.split_whitespace().next()?;
        let is_intro_or_question = text.ends_with([':', '?', '：', '？']);
        Some(Self {
            is_capitalized: first_word.starts_with(char::is_uppercase) && text.contains(char::is_lowercase),
            has_label_colon: first_word.contains([':', '：']),
            is_intro_or_question,
            has_final_punctuation: is_intro_or_question || text.ends_with(['.', '!', ',', '。', '！', '，']),
            has_capital_i: text.contains("I "),
        })
    }

    const fn has_sentence_form(&self) -> bool {
        self.is_capitalized && self.has_final_punctuation
    }

    /// Whether `a` is an article, as in "Expect a delay.", if a word of `next_class` follows it.
    fn is_article_before(&self, next_class: WordClass) -> bool {
        match next_class {
            WordClass::Value => false,
            WordClass::Unrecognized => self.is_capitalized || self.has_final_punctuation,
            WordClass::GrammarWord | WordClass::Prose => self.has_sentence_form(),
        }
    }
}

fn count_unknown(classes: &[WordClass]) -> usize {
    classes.iter().filter(|class| matches!(class, WordClass::Prose | WordClass::Unrecognized)).count()
}

fn all_grammar_words() -> Vec<&'static str> {
    let value_name_lists: [&[&str]; 10] = [
        &Edition::NAMES,
        &How::NAMES,
        &MessageKind::NAMES,
        &Overlay::NAMES,
        &Session::NAMES,
        &Starts::NAMES,
        &State::NAMES,
        &Strategy::NAMES,
        RELEASES,
        &["existing", "true", "false"],
    ];
    let mut words = keywords::all_keywords();
    words.extend(OPTIONS.iter().map(|option| option.name));
    words.extend(value_name_lists.into_iter().flatten());
    words
}

impl LineClassifier {
    /// Creates a classifier for a text. `lines` holds the text's lines that begin with a keyword.
    pub(crate) fn new(lines: &[&str]) -> Self {
        let mut keywords = statement_keywords();
        let mut grammar_words = all_grammar_words();
        // `rule` is a common word, so `classify` accepts only its exact statement.
        keywords.retain(|word| *word != "rule");
        grammar_words.retain(|word| *word != "rule");
        let mut classifier = Self { keywords, grammar_words, monitor_names: Vec::new(), has_question: false };

        let lines: Vec<LineFeatures> = lines.iter().filter_map(|line| classifier.extract_features(line)).collect();
        classifier.has_question = lines
            .iter()
            .any(|line| matches!(&line.words[..], [keyword, time, ..] if keyword == "ask" && is_time(time)));
        if let Some(line) = classifier.likeliest_monitors_line(&lines) {
            classifier.monitor_names = line.arguments().to_vec();
        }
        classifier
    }

    /// Finds the list of monitors. Any word can be a monitor name, so a line such as "Monitors keep flapping" is chosen
    /// only if there is no more plausible one.
    fn likeliest_monitors_line<'a>(&self, lines: &'a [LineFeatures]) -> Option<&'a LineFeatures> {
        let other_statements =
            lines.iter().filter(|line| line.first_word() != "monitors" && line.has_valid_syntax && line.has_number());
        let used_words: BTreeSet<&String> = other_statements.flat_map(|line| &line.words).collect();

        // Prefer a line that is not a sentence, and then one that does not begin like a sentence.
        lines
            .iter()
            .filter(|line| line.first_word() == "monitors" && self.could_list_monitors(line, &used_words))
            .min_by_key(|line| (line.is_sentence, line.is_capitalized && line.unknown_word_count() > 0))
    }

    /// Whether a line that begins with `monitors` could be that statement. `used_words` are the words of the others.
    fn could_list_monitors(&self, line: &LineFeatures, used_words: &BTreeSet<&String>) -> bool {
        if !line.is_sentence {
            return true;
        }
        // Without other statements, "monitors are down, here is the log" is a request for help, not a scenario.
        if used_words.is_empty() {
            return false;
        }
        let is_used_name = |word: &String| used_words.contains(word) && !self.grammar_words.contains(&word.as_str());
        line.looks_like_code() || line.has_label_colon || line.words.iter().any(is_used_name)
    }

    pub(crate) fn classify(&self, raw: &str) -> LineKind {
        let Some(line) = self.extract_features(raw) else { return LineKind::Prose };
        let starts_with_keyword = self.keywords.contains(&line.first_word()) || starts_with_action_name(&line.words);
        if self.is_statement(&line, raw, starts_with_keyword) {
            LineKind::Statement
        } else if could_be_attempt(&line) {
            LineKind::Attempt
        } else if self.is_prose(&line, starts_with_keyword) {
            LineKind::Prose
        } else {
            LineKind::Ambiguous
        }
    }

    fn is_statement(&self, line: &LineFeatures, raw: &str, starts_with_keyword: bool) -> bool {
        if strsim::osa_distance(line.first_word(), "title") <= 1 {
            // Any text can follow `title`, so in a message, only a sentence such as "Title says it all." is prose.
            let continues_lowercase =
                raw.split_whitespace().nth(1).is_some_and(|word| word.starts_with(char::is_lowercase));
            let is_sentence =
                line.is_capitalized && !line.has_label_colon && continues_lowercase && line.has_final_punctuation;
            return !is_sentence;
        }
        if line.first_word() == "rule" && line.has_valid_syntax {
            return true;
        }
        if has_timed_action(line) {
            return true;
        }
        if starts_with_keyword {
            return self.has_plausible_arguments(line);
        }
        // One word can precede an action, as in `Then kill 0`.
        if !line.has_final_punctuation && ends_with_action(line, 1) {
            return true;
        }
        !line.is_sentence && (self.has_misspelled_keyword(line) || is_statement_without_keyword(line))
    }

    /// Whether a line that is neither a statement nor an attempt at one is clearly prose.
    fn is_prose(&self, line: &LineFeatures, starts_with_keyword: bool) -> bool {
        let has_prose_style = !line.looks_like_code();
        if line.is_sentence {
            return has_prose_style || !starts_with_keyword;
        }
        if starts_with_keyword && !self.extends_missing_question(line.first_word()) {
            return false;
        }
        has_prose_style && (line.unknown_word_count() > 0 || !line.has_value())
    }

    /// Returns whether `word` is a keyword that extends a question (`on`, `only`, `because`), although the text has no
    /// question.
    fn extends_missing_question(&self, word: &str) -> bool {
        !self.has_question && is_continuation(word)
    }

    fn extract_features(&self, raw: &str) -> Option<LineFeatures> {
        let typography = Typography::of(raw)?;
        let words = split_words(raw);
        // Do not take `Monitors: alpha, beta, gamma.` for a sentence, because its unknown words are monitor names.
        let is_monitor_list = words.first()? == "monitors" && typography.has_label_colon;

        let mut classes = self.classify_words(&words, &typography);
        let has_prose_word = classes.contains(&WordClass::Prose);
        let first_word_class = classes.remove(0);
        let argument_classes = classes;

        let has_several_unknown_words = count_unknown(&argument_classes) >= 2 && !is_monitor_list;
        let is_sentence = has_prose_word
            || typography.is_intro_or_question
            || (typography.has_sentence_form() && has_several_unknown_words);
        Some(LineFeatures {
            words,
            argument_classes,
            first_word_class,
            is_capitalized: typography.is_capitalized,
            has_label_colon: typography.has_label_colon,
            has_final_punctuation: typography.has_final_punctuation,
            is_sentence,
            has_valid_syntax: has_valid_syntax(raw),
        })
    }

    fn classify_words(&self, words: &[String], typography: &Typography) -> Vec<WordClass> {
        let mut classes: Vec<WordClass> = words.iter().map(|word| self.classify_word(word)).collect();
        // `i` and `a` are default names of monitors, but can also be English words before another word.
        for (index, word) in words.iter().enumerate() {
            let Some(&next_class) = classes.get(index + 1) else { break };
            let is_pronoun = word == "i" && typography.has_capital_i;
            let is_article = word == "a" && typography.is_article_before(next_class);
            if is_pronoun || is_article {
                classes[index] = WordClass::Prose;
            }
        }
        classes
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
        let first_word = line.first_word();
        if self.extends_missing_question(first_word) {
            let has_quoted_text = line.words.iter().any(|word| word.starts_with('"'));
            return !line.is_sentence && (has_quoted_text || line.has_only_known_words());
        }
        if is_convincingly_valid(line) {
            return true;
        }

        // A note with missing quotes looks like a sentence, so accept any text after the keyword and time.
        let statement = STATEMENTS.iter().find(|statement| statement.keyword == first_word);
        if statement.is_some_and(takes_quoted_text) && line.arguments().first().is_some_and(|word| is_time(word)) {
            return true;
        }
        if line.is_sentence {
            return line.looks_like_code() && line.begins_with_value();
        }

        let is_complete_statement = match statement {
            // Any words parse as monitor names, so "Monitors keep flapping" is valid too.
            Some(_) if first_word == "monitors" && line.is_capitalized => false,
            Some(_) => line.has_valid_syntax && (line.has_label_colon || !line.has_final_punctuation),
            // An action's name alone, such as `heal`, counts even if the action needs arguments.
            None => line.argument_classes.is_empty(),
        };
        is_complete_statement
            || line.begins_with_value()
            || line.has_only_known_words()
            || (line.looks_like_code() && line.unknown_word_count() <= 1)
    }

    /// Whether the first word is a mistyped keyword or action: `sede 42`, `monitors5`, `kil 0`, `kill(0)`.
    fn has_misspelled_keyword(&self, line: &LineFeatures) -> bool {
        let first_word = line.first_word();
        let stem = first_word.split(|c: char| c.is_ascii_digit() || c == '(').next().unwrap_or(first_word);
        if stem != first_word && (self.keywords.contains(&stem) || starts_with_action_name(&[stem.to_owned()])) {
            return line.unknown_word_count() == 0;
        }
        if first_word.starts_with("mon.") {
            return line.has_only_known_words();
        }

        if closest_match(first_word, &self.keywords).is_some_and(|keyword| arguments_suit(line, keyword)) {
            return true;
        }

        // Synonyms are common words, so they need plausible arguments.
        let action = if line.has_only_known_words() {
            intended_action_name(first_word)
        } else {
            closest_action_name(first_word)
        };
        action.is_some_and(|action| arguments_suit(line, &format!("at 1s {action}")))
    }
}

/// Whether the line parses, and that is evidence of a statement. A valid line can resemble a sentence, as
/// `mon a location us` does. But some statements accept any words.
fn is_convincingly_valid(line: &LineFeatures) -> bool {
    if !line.has_valid_syntax {
        return false;
    }
    let has_code_character = |word: &String| word.contains(|c: char| matches!(c, '"' | '_' | '0'..='9'));
    match line.first_word() {
        "monitors" => false,
        "mon" => line.words.get(2).is_some_and(|word| keywords::MON_FIELDS.contains(&word.as_str())),
        "only" | "forbid" => line.looks_like_code(),
        _ => line.looks_like_code() || line.words.iter().any(has_code_character),
    }
}

fn takes_quoted_text(statement: &Statement) -> bool {
    statement.syntax.terms.iter().any(|(_, form)| matches!(form, Form::Quoted(_)))
}

/// Whether the line's arguments are plausible if `corrected_start` replaces its first word.
fn arguments_suit(line: &LineFeatures, corrected_start: &str) -> bool {
    if line.looks_like_code() {
        line.has_only_known_words() || line.parses_with_keyword(corrected_start)
    } else {
        line.has_only_known_words() && line.parses_with_keyword(corrected_start)
    }
}

/// Whether a line could be meant as an action, an expectation, an option or a rule. Skipping it would change the run,
/// or let an expectation pass unchecked.
fn could_be_attempt(line: &LineFeatures) -> bool {
    let first_word = line.first_word();
    // A time can be attached to the keyword, as in `at12s`.
    let keyword = first_word.split(char::is_numeric).next().unwrap_or_default();
    let has_attached_number = keyword != first_word;
    if keyword == "at" && first_argument_is_number(line) && has_early_action(line) {
        return true;
    }
    // Rule out remarks such as "Expect delays, I am on holiday." and headers such as "at 10:32, Bob wrote:".
    if !line.looks_like_code() && line.has_argument_among(&["i", "why", "wrote"]) {
        return false;
    }

    match keyword {
        "at" | "expect" if has_attached_number => true,
        "at" => could_be_at_statement(line),
        "expect" => {
            line.looks_like_code() || !line.is_sentence || line.has_value() || line.has_argument_among(CONDITIONS)
        }
        "rule" | "rules" | "rules_off" => could_be_rule(line),
        "compare" if has_attached_number || line.has_argument_among(&["rule"]) => could_be_rule(line),
        "never" => !line.is_sentence && line.has_argument_among(CONDITIONS),
        _ => is_option_with_spaces(line),
    }
}

fn could_be_at_statement(line: &LineFeatures) -> bool {
    if has_early_action(line) {
        return true;
    }

    // A full sentence without an action or a monitor is narration: "At 12s the leader dies."
    let continues_in_prose = line.arguments().get(1).is_some_and(|word| is_prose_word(word));
    if line.is_capitalized && line.has_final_punctuation && continues_in_prose {
        let has_later_value = line.argument_classes.iter().skip(1).any(|class| *class == WordClass::Value);
        return first_argument_is_number(line) && has_later_value;
    }
    first_argument_is_number(line) || line.arguments().iter().any(|word| is_time(word))
}

/// Whether the first argument begins with a digit, and is not a time of day such as `10:30`.
fn first_argument_is_number(line: &LineFeatures) -> bool {
    line.arguments().first().is_some_and(|word| word.starts_with(char::is_numeric) && !word.contains(':'))
}

/// Whether one of the first three arguments could be meant as an action.
fn has_early_action(line: &LineFeatures) -> bool {
    line.arguments().iter().take(3).any(|word| !is_prose_word(word) && intended_action_name(word).is_some())
}

/// Whether the line resembles `rule majority off`: it has that form with any name, or is short and names a rule.
fn could_be_rule(line: &LineFeatures) -> bool {
    let arguments = line.arguments();
    let ends_with_state = arguments.last().is_some_and(|word| word == "on" || word == "off");
    let is_code = line.looks_like_code() && !line.has_label_colon;
    if line.first_word() == "rule" && ends_with_state && is_code {
        return true;
    }

    let names_rule = arguments.iter().any(|word| ElectionRule::NAMES.contains(&word.split('=').next().unwrap_or("")));
    names_rule && arguments.len() <= 3 && (ends_with_state || is_code)
}

/// Whether the words before any `=` spell an option's name with spaces for underscores, as in `mon lease = 4`.
fn is_option_with_spaces(line: &LineFeatures) -> bool {
    let name_words = || line.words.iter().take_while(|word| *word != "=");
    OPTIONS.iter().any(|option| option.name.split('_').eq(name_words()))
}

/// Whether the line has a time followed by an action: `12s kill 0`, `at12s kill 0`, `Then at 12s kil 0`,
/// `at 12s kill the leader`.
fn has_timed_action(line: &LineFeatures) -> bool {
    let Some(time_index) = line.words.iter().take(3).position(|word| is_time(word)) else { return false };
    let action_text = &line.words[time_index + 1..];
    // `argument_classes` starts at the second word, so this is the word after the action's name.
    let is_followed_by_value = line.argument_classes.get(time_index + 1) == Some(&WordClass::Value);
    if is_followed_by_value {
        // The value is evidence enough to accept a misspelled name.
        return starts_with_action_name(action_text) || intended_action_name(&action_text[0]).is_some();
    }

    let begins_like_statement = time_index == 0 || line.first_word() == "at";
    starts_with_action_name(action_text) && (!line.is_sentence || begins_like_statement)
}

/// Whether the line looks like a statement without its keyword: `Step 2: kill 0`, `leader 1`, `mon_lease 2s`, `stop 0`,
/// or the rest of a wrapped line such as `3 4`.
fn is_statement_without_keyword(line: &LineFeatures) -> bool {
    let first_word = line.first_word();
    let is_rank = |word: &str| word.parse::<u64>().is_ok_and(|number| number < limits::MONS_MAX);
    let ends_with_rank = line.words.last().is_some_and(|word| is_rank(word));
    let may_start_statement = match line.first_word_class {
        WordClass::Value => is_time(first_word) || (is_rank(first_word) && ends_with_rank),
        WordClass::GrammarWord => first_word.starts_with(|c: char| c.is_ascii_alphabetic()),
        WordClass::Unrecognized => !line.is_capitalized && !line.has_label_colon,
        WordClass::Prose => false,
    };
    if may_start_statement && line.has_only_known_words() && line.has_value() {
        return true;
    }

    let is_lone_condition = line.arguments().is_empty() && !line.is_capitalized && CONDITIONS.contains(&first_word);
    is_lone_condition || (1..line.words.len()).any(|start| ends_with_action(line, start))
}

/// Whether the words from `start` on are an action and its arguments.
fn ends_with_action(line: &LineFeatures, start: usize) -> bool {
    // `argument_classes` starts at the second word, so these are the words after `words[start]`.
    let arguments = line.argument_classes.get(start..).unwrap_or_default();
    arguments.first() == Some(&WordClass::Value)
        && starts_with_action_name(&line.words[start..])
        && count_unknown(arguments) == 0
}

/// Whether `word` occurs only in prose. This includes unquoted Chinese and Japanese, which the grammar never uses.
pub(super) fn is_prose_word(word: &str) -> bool {
    let is_chinese_or_japanese = word.contains(|c| ('\u{3040}'..='\u{9fff}').contains(&c));
    if is_chinese_or_japanese && !word.starts_with('"') {
        return true;
    }
    let stem = word.split(['\'', '’']).next().unwrap_or(word);
    PROSE_WORDS.split(' ').any(|prose_word| prose_word == stem)
}

/// Returns up to `MAX_WORDS` words of a line, in lowercase. A quoted string becomes `""`, even if it is not closed.
fn split_words(text: &str) -> Vec<String> {
    const MAX_WORDS: usize = 64;
    let mut line = Line::detached(text);
    let mut words = Vec::new();

    // Split `seed:42`, but not the time `00:12`.
    let is_label = line.peek().is_some_and(|token| token.source.starts_with(char::is_alphabetic));
    if is_label && let Ok(label) = line.next_label(Phrase::DocStatement) {
        words.push(label.text);
    }
    let remaining_count = MAX_WORDS - words.len();
    words.extend(standard_words(&mut line).take(remaining_count));
    if line.cursor.rest.starts_with('"') {
        words.push("\"".to_owned());
    }

    words.iter().map(|word| simplify_word(word)).filter(|word| !word.is_empty()).collect()
}

fn simplify_word(word: &str) -> String {
    if word.starts_with('"') {
        "\"\"".to_owned()
    } else {
        word.trim_matches(['(', ')', '`', ':', '!', '?']).to_ascii_lowercase()
    }
}
