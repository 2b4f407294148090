//! The statement table and parser of the text format. Text is parsed into the same [`Value`] tree as JSON, and printed
//! from it. This module checks only syntax; `read` validates the values.

mod continuation;
mod line;
mod names;
pub mod outline;
mod parts;
mod print;
mod recognize;
mod suggest;
mod token;
mod values;

pub(crate) use line::Line;
pub(crate) use parts::format_answer_list;
pub(super) use parts::{OPTION, RULE};
pub(crate) use print::{format_statement, print};
pub(crate) use recognize::{ends_with_statement, is_mistaken_statement, is_statement, is_unmistakable_statement};
pub(crate) use suggest::intended_keyword;
pub use token::{TokenKind, quote, quote_if_punctuated};

use std::collections::BTreeSet;

use super::grammar::{Form, Syntax, actions, changes, conditions, find_field};
use crate::mon::Time;
use crate::scenario::Scenario;
use crate::scenario::syntax::characters::split_lines;
use crate::scenario::syntax::{Cursor, Data, DocError, Field, Node, Position, Value};
use crate::text::phrase;
use continuation::{TranslationTarget, attach_to_statement};
use names::declared_names;
use parts::{ANSWER, ANSWERS, FOLLOW_UPS, MON_FIELDS, MONITORS, TIME_RANGE, TITLE};

/// A statement's keyword and syntax, and where its fields go in the JSON form.
struct Statement {
    keyword: &'static str,
    target: Target,
    syntax: Syntax,
}

/// Where a statement's fields go in the document's JSON form.
#[derive(Clone, Copy)]
enum Target {
    /// The fields are added to the top-level object.
    Document,
    /// The fields are added to the object with this name.
    Object(&'static str),
    /// The fields form a new item of the list with this name.
    List(&'static str),
    /// The fields extend an earlier statement: see [`continuation`].
    Above,
}

const fn line(
    keyword: &'static str,
    target: Target,
    form: &'static str,
    terms: &'static [(&'static str, Form)],
) -> Statement {
    Statement { keyword, target, syntax: Syntax { form, terms } }
}

pub(super) const WORD: Form = Form::Word(phrase::DocAnyWord);
pub(super) const VALUE: Form = Form::Scalar(phrase::DocValue);
pub(super) const TIME: Form = Form::Time(phrase::DocTime);
const LANGUAGE: Form = Form::Word(phrase::DocLanguage);
const TRANSLATION: Form = Form::Quoted(phrase::DocQuotedTranslation);
pub(super) const ACTION: Form = Form::Fields { names: &["do"], parse: actions::parse, format: actions::format };
const CHANGE: Form = Form::Fields { names: &[], parse: changes::parse, format: changes::format };
const EXPECT: Form =
    Form::Fields { names: &["at_ms"], parse: conditions::parse_expect, format: conditions::format_expect };

/// All statements, in the order in which they are printed.
#[rustfmt::skip]
const STATEMENTS: &[Statement] = &[
    line("title", Target::Document, "{title}", &[("title", TITLE)]),
    line("monitors", Target::Document, "{monitors}", &[("monitors", MONITORS)]),
    line("edition", Target::Document, "{edition}", &[("edition", WORD)]),
    line("strategy", Target::Document, "{strategy}", &[("strategy", WORD)]),
    line("ranks", Target::Document, "{ranks}", &[("ranks", WORD)]),
    line("mon", Target::List("mon"), "{mon} {fields}", &[("mon", Form::Mon), ("fields", MON_FIELDS)]),
    line("cluster", Target::Document, "{cluster}", &[("cluster", WORD)]),
    line("monmap_epoch", Target::Document, "{monmap_epoch}", &[("monmap_epoch", VALUE)]),
    line("disallowed", Target::Document, "{disallowed_leaders}", &[("disallowed_leaders", Form::Mons(&[]))]),
    line("tiebreaker", Target::Document, "{tiebreaker}", &[("tiebreaker", Form::Mon)]),
    line("marked_down", Target::Document, "{marked_down}", &[("marked_down", Form::Words)]),
    line("min_mon_release", Target::Document, "{min_mon_release}", &[("min_mon_release", WORD)]),
    line("fsid", Target::Document, "{fsid}", &[("fsid", Form::Text(phrase::DocAnyWord))]),
    line("imported", Target::Object("imported"),
        "{command} [modern {modern}] [quorum {quorum}] [leader {leader}] [outside {outside}]", &[
        ("command", Form::Quoted(phrase::DocQuotedCommand)), ("modern", parts::MODERN_FLAG), ("quorum", VALUE),
        ("leader", Form::MonOrNone), ("outside", Form::Mons(&[])),
    ]),
    line("engine", Target::Document, "{engine}", &[("engine", VALUE)]),
    line("seed", Target::Document, "{seed}", &[("seed", VALUE)]),
    line("latency", Target::Object("network"), "{latency_ms}", &[("latency_ms", Form::Latency)]),
    line("session", Target::Object("network"), "{session}", &[("session", VALUE)]),
    line("loss", Target::Object("network"), "{loss}", &[("loss", VALUE)]),
    line("duplicate", Target::Object("network"), "{duplicate}", &[("duplicate", VALUE)]),
    line("option", Target::Object("options"), "{option}", &[("option", OPTION)]),
    Statement { keyword: "rule", target: Target::List("rules_off"), syntax: RULE },
    line("overlays", Target::Document, "{overlays}", &[("overlays", parts::OVERLAYS)]),
    line("hide", Target::List("hide"), "{details} [until {until_ms}]", &[
        ("details", parts::HIDDEN_DETAILS), ("until_ms", TIME),
    ]),
    line("compare", Target::List("compare"), "{change}", &[("change", CHANGE)]),
    line("at", Target::List("script"), "{at_ms} {action} [by {by}]", &[
        ("at_ms", TIME), ("action", ACTION), ("by", Form::Word(phrase::DocByWhom)),
    ]),
    line("note", Target::List("notes"), "{at_ms} {text}", &[
        ("at_ms", TIME), ("text", Form::Quoted(phrase::DocQuotedNote)),
    ]),
    line("expect", Target::List("expect"), "{expect}", &[("expect", EXPECT)]),
    line("ask", Target::List("ask"), "{at_ms} [id {id}] [kind {kind}] {question} {answers}", &[
        ("at_ms", TIME), ("id", Form::Word(phrase::DocQuestionId)), ("kind", Form::Word(phrase::DocQuestionKind)),
        ("question", Form::Quoted(phrase::DocQuotedQuestion)), ("answers", ANSWERS),
    ]),
    line("because", Target::Above, "{text} {because}", &[
        ("text", ANSWER), ("because", Form::Quoted(phrase::DocQuotedReason)),
    ]),
    line("on", Target::Above, "{text} at {at_ms} {action}", &[("text", ANSWER), ("at_ms", TIME), ("action", ACTION)]),
    line("replay", Target::Above, "{replay_ms}", &[("replay_ms", TIME)]),
    line("forbid", Target::Above, "{forbid}", &[("forbid", parts::FORBID)]),
    line("only", Target::Above, "{only}", &[("only", parts::ONLY)]),
    line("limit", Target::Above, "{limit}", &[("limit", Form::Scalar(phrase::DocActionLimit))]),
    line("require", Target::Above, "{action}", &[("action", ACTION)]),
    line("in", Target::Above, "{language} {translation}", &[("language", LANGUAGE), ("translation", TRANSLATION)]),
    line("label", Target::Above, "{text} in {language} {translation}", &[
        ("text", ANSWER), ("language", LANGUAGE), ("translation", TRANSLATION),
    ]),
    line("every", Target::List("every"), "{every_ms} from {from_ms} to {to_ms} {action} {then}", &[
        ("every_ms", Form::Time(phrase::DocPeriod)), ("from_ms", TIME), ("to_ms", TIME),
        ("action", ACTION), ("then", FOLLOW_UPS),
    ]),
    line("loop", Target::List("loop"), "{section}", &[("section", TIME_RANGE)]),
    line("as_now", Target::Document, "{as_now}", &[("as_now", VALUE)]),
    line("monscope", Target::Document, "{monscope}", &[("monscope", VALUE)]),
];

pub(crate) fn statement_keywords() -> Vec<&'static str> {
    STATEMENTS.iter().map(|statement| statement.keyword).collect()
}

/// Returns the top-level field names of the JSON form.
pub(crate) fn top_level_field_names() -> Vec<&'static str> {
    let fields = STATEMENTS.iter().map(|statement| match statement.target {
        Target::Document => statement.syntax.first_term_name(),
        Target::Object(name) | Target::List(name) => name,
        // These statements follow `ask` in the table, so `dedup` merges them with it.
        Target::Above => "ask",
    });
    let mut fields: Vec<&str> = fields.collect();
    fields.dedup();
    fields.push("title_in");
    fields
}

/// Returns whether `keyword` begins a line that extends an earlier statement, as a translation does.
pub fn is_continuation(keyword: &str) -> bool {
    STATEMENTS.iter().any(|statement| statement.keyword == keyword && matches!(statement.target, Target::Above))
}

/// Returns whether `keyword` begins a statement that configures the cluster, the network or the display. `title` and
/// `engine` describe the document itself, so they are not settings.
pub fn is_setting(keyword: &str) -> bool {
    let is_setting_target =
        |target| matches!(target, Target::Document | Target::Object(_) | Target::List("mon" | "rules_off"));
    !["title", "engine"].contains(&keyword)
        && STATEMENTS.iter().any(|statement| statement.keyword == keyword && is_setting_target(statement.target))
}

/// Returns a line's keyword, or `""` if it begins with anything else. `None` for a blank line or a comment.
pub fn statement_keyword(text: &str) -> Option<&'static str> {
    let mut line = Line::detached(text);
    if line.require_end().is_ok() {
        return None;
    }
    let Some(statement) = take_keyword(&mut line) else { return Some("") };

    // Many sentences begin with "Rule", so that word is a keyword only in a complete statement.
    if statement.keyword == "rule" && !has_valid_syntax(text) {
        return Some("");
    }
    Some(statement.keyword)
}

/// Returns the time of an action, a note, a question or an expectation, even if the rest of the line is invalid.
pub fn statement_time(text: &str) -> Option<Time> {
    let mut line = Line::detached(text);
    match take_keyword(&mut line)?.keyword {
        "at" | "note" | "ask" => {}
        "expect" => {
            // Skip `at` or `by`.
            line.advance();
        }
        _ => return None,
    }

    let time = line.parse_time(phrase::DocTime).ok()?;
    let millis = Node::root(&time).as_number()?;
    millis.scaled(1_000).map(Time)
}

/// Returns the name of the option that an `option` line sets.
pub fn option_name(text: &str) -> Option<String> {
    let mut line = Line::detached(text);
    take_keyword(&mut line)?;
    Some(line.next_label(phrase::DocOptionSuch).ok()?.keyword())
}

/// Whether a line has the syntax of a statement. Its values may still be invalid.
pub fn has_valid_syntax(text: &str) -> bool {
    matches!(parse_statement(&mut Line::detached(text)), Some((_, Ok(_))))
}

/// Parses a document, and stops at the first error.
pub(crate) fn parse(text: &str) -> Result<Value, DocError> {
    let mut parser = Parser { names: declared_names(text), ..Parser::default() };
    for (line_number, line) in (1..).zip(split_lines(text)) {
        parser.add_line(line_number, line)?;
    }
    Ok(parser.finish())
}

/// Parses one statement that refers to the monitors of `scenario`.
pub fn parse_for(statement: &str, scenario: &Scenario) -> Result<Value, DocError> {
    // With the prefix, a keyword such as `serving` ends a list even if a monitor has that name: see `Line::parse_list`.
    let names = scenario.monitors.iter().map(|mon| ["mon.", &mon.name].concat()).collect();
    let mut parser = Parser { names, ..Parser::default() };
    parser.add_line(1, statement)?;
    Ok(parser.finish())
}

/// Parses a document, continuing after errors and ignoring the line numbers in `skipped_lines`. Each invalid line is
/// added to that set along with its continuation lines, which would otherwise attach to the wrong statement.
pub(crate) fn parse_skipping_errors(
    text: &str,
    skipped_lines: &mut BTreeSet<u32>,
    max_errors: usize,
) -> (Value, Vec<DocError>) {
    let mut parser = Parser { names: declared_names(text), ..Parser::default() };
    let mut errors = Vec::new();
    // An `in` line translates the statement before it. All other continuation lines extend the last question.
    let mut is_last_statement_skipped = false;
    let mut is_last_question_skipped = false;
    for (line_number, line) in (1..).zip(split_lines(text)) {
        let Some(first_word) = statement_keyword(line) else { continue };
        let is_translation = first_word == "in";
        let extends_skipped_line = if is_translation {
            is_last_statement_skipped
        } else {
            is_last_question_skipped && is_continuation(first_word)
        };

        let mut is_skipped = extends_skipped_line || skipped_lines.contains(&line_number);
        if !is_skipped && let Err(error) = parser.add_line(line_number, line) {
            errors.push(error);
            is_skipped = true;
        }

        if is_skipped {
            skipped_lines.insert(line_number);
        }
        if !is_translation {
            is_last_statement_skipped = is_skipped;
        }
        // A misspelled `ask` counts too, or its continuation lines would attach to the previous question.
        if first_word == "ask" || (is_skipped && intended_keyword(line) == Some("ask")) {
            is_last_question_skipped = is_skipped;
        }
        if errors.len() > max_errors {
            break;
        }
    }
    (parser.finish(), errors)
}

#[derive(Default)]
struct Parser {
    names: Vec<String>,
    document: Vec<Field>,
    translation_target: Option<TranslationTarget>,
}

impl Parser {
    /// Parses one line. An invalid line leaves the document unchanged.
    fn add_line(&mut self, line_number: u32, text: &str) -> Result<(), DocError> {
        let start = Line::new(text, line_number, &self.names);
        if start.at_end() {
            return start.require_end();
        }
        if let Some(error) = suggest::ceph_conf_error(&start) {
            return Err(error);
        }

        let Some((statement, fields)) = parse_statement(&mut start.fork()) else {
            return Err(suggest::unknown_statement_error(start.fork()));
        };
        let fields = fields.map_err(|error| suggest::misplaced_keyword_error(start.fork()).unwrap_or(error))?;
        self.translation_target =
            add_statement(statement, start.position(), fields, &mut self.document, self.translation_target)?;
        Ok(())
    }

    fn finish(self) -> Value {
        object(Position { line: 1, column: 1 }, self.document)
    }
}

fn take_keyword(line: &mut Line<'_>) -> Option<&'static Statement> {
    let token = line.next_label(phrase::DocStatement).ok()?;
    if token.kind != TokenKind::Unquoted {
        return None;
    }
    STATEMENTS.iter().find(|statement| statement.keyword.eq_ignore_ascii_case(&token.text))
}

/// Parses a line into its statement and fields. `None` if it does not begin with a keyword.
fn parse_statement(line: &mut Line<'_>) -> Option<(&'static Statement, Result<Vec<Field>, DocError>)> {
    let start = line.cursor.clone();
    let statement = take_keyword(line)?;
    Some((statement, parse_arguments(statement, line, start)))
}

/// Parses a line from after its keyword to its end. `start` is the start of the statement.
fn parse_arguments<'a>(statement: &Statement, line: &mut Line<'a>, start: Cursor<'a>) -> Result<Vec<Field>, DocError> {
    let fields = match statement.keyword {
        "title" => vec![Field::new("title", line.parse_title(start)?)],
        _ => statement.syntax.parse(line)?,
    };
    line.require_end()?;
    Ok(fields)
}

/// Adds a statement to the document. Returns the text that a translation on the next line would apply to.
fn add_statement(
    statement: &Statement,
    position: Position,
    mut fields: Vec<Field>,
    document: &mut Vec<Field>,
    translation_target: Option<TranslationTarget>,
) -> Result<Option<TranslationTarget>, DocError> {
    // Give the fields the keyword's position, so that a "duplicate field" error points at the statement. Fields of
    // list, `option`, `on` and `require` statements keep their own positions.
    if !matches!(statement.target, Target::List(_)) && !["option", "on", "require"].contains(&statement.keyword) {
        for field in &mut fields {
            field.at = position;
        }
    }

    match statement.target {
        Target::Document => document.extend(fields),
        Target::Object(name) => extend_object(document, name, position, fields),
        Target::List(name) => conditions::push_to_list(document, name, object(position, fields)),
        Target::Above => return attach_to_statement(document, statement.keyword, position, fields, translation_target),
    }

    Ok(match statement.keyword {
        "title" => Some(TranslationTarget::Title),
        "note" => Some(TranslationTarget::Note),
        "ask" => Some(TranslationTarget::Question),
        _ => None,
    })
}

/// Adds `fields` to the object called `name`, creating it if necessary.
fn extend_object(document: &mut Vec<Field>, name: &str, position: Position, fields: Vec<Field>) {
    let object_field = document.iter_mut().find(|field| field.name == name);
    match object_field.map(|field| &mut field.value.data) {
        Some(Data::Object(existing_fields)) => existing_fields.extend(fields),
        _ => push_field(document, name, position, object(position, fields)),
    }
}

pub(crate) fn push_field(fields: &mut Vec<Field>, name: &str, position: Position, value: Value) {
    fields.push(Field { name: name.to_owned(), at: position, value });
}

/// Returns the items of the list called `name`, or none if it is absent.
fn items_of<'a>(fields: &'a [Field], name: &str) -> &'a [Value] {
    find_field(fields, name).map(Value::items).unwrap_or_default()
}

/// Returns the fields of the object called `name`, or none if it is absent.
fn fields_of<'a>(fields: &'a [Field], name: &str) -> &'a [Field] {
    find_field(fields, name).map(Value::fields).unwrap_or_default()
}

pub(crate) const fn object(position: Position, fields: Vec<Field>) -> Value {
    Value::new(position, Data::Object(fields))
}
