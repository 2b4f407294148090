//! The statement table and parser of the text format. Text is parsed into the same [`Value`] tree as JSON, and printed
//! from it. This module checks only syntax; `read` validates the values.

mod below;
mod line;
pub(crate) mod outline;
mod parts;
mod print;
mod recognize;
mod suggest;

pub use line::{Kind, Line, quote};
pub(super) use parts::OPTION;
pub use print::{print, say};
pub(crate) use recognize::{LineKind, Recognizer};
pub(crate) use suggest::{begins_with_action, intended_keyword, parses};

use std::collections::BTreeSet;

use super::grammar::{Form, Syntax, actions, changes, conditions};
use super::keywords::LATER_CONDITIONS;
use crate::scenario::syntax::{Cursor, Data, DocError, Field, Place, Value};
use crate::text::Phrase;
use below::Translatable;
use line::quoted;
use parts::{ANSWERS, MON_FIELDS, MONITORS, SECTION, THEN, TITLE};

/// A statement's keyword and syntax, and where its fields go in the JSON form.
struct Statement {
    word: &'static str,
    to: To,
    syntax: Syntax,
}

#[derive(Clone, Copy)]
enum To {
    /// The fields are added to the top-level object.
    Document,
    /// The fields are added to the object with this name.
    Object(&'static str),
    /// The fields form a new item of the list with this name.
    List(&'static str),
    /// The fields extend an earlier statement: see [`continuation`].
    Above,
}

const fn line(word: &'static str, to: To, form: &'static str, terms: &'static [(&'static str, Form)]) -> Statement {
    Statement { word, to, syntax: Syntax { form, terms } }
}

pub(super) const WORD: Form = Form::Word(Phrase::DocAnyWord);
pub(super) const VALUE: Form = Form::Scalar(Phrase::DocValue);
pub(super) const TIME: Form = Form::Time(Phrase::DocTime);
const ANSWER: Form = Form::Text(Phrase::DocAnswer);
const LANGUAGE: Form = Form::Word(Phrase::DocLanguage);
const TRANSLATION: Form = Form::Quoted(Phrase::DocQuotedTranslation);
pub(super) const ACTION: Form = Form::Fields { names: &["do"], take: actions::take, say: actions::say };
const CHANGE: Form = Form::Fields { names: &[], take: changes::take, say: changes::say };
const EXPECT: Form = Form::Fields { names: &["at_ms"], take: conditions::take_expect, say: conditions::say_expect };

/// All statements, in the order in which they are printed.
#[rustfmt::skip]
const STATEMENTS: &[Statement] = &[
    line("title", To::Document, "{title}", &[("title", TITLE)]),
    line("monitors", To::Document, "{monitors}", &[("monitors", MONITORS)]),
    line("edition", To::Document, "{edition}", &[("edition", WORD)]),
    line("strategy", To::Document, "{strategy}", &[("strategy", WORD)]),
    line("ranks", To::Document, "{ranks}", &[("ranks", WORD)]),
    line("mon", To::List("mon"), "{mon} {fields}", &[("mon", Form::Mon), ("fields", MON_FIELDS)]),
    line("cluster", To::Document, "{cluster}", &[("cluster", WORD)]),
    line("monmap_epoch", To::Document, "{monmap_epoch}", &[("monmap_epoch", VALUE)]),
    line("disallowed", To::Document, "{disallowed_leaders}", &[("disallowed_leaders", Form::Mons(&[]))]),
    line("tiebreaker", To::Document, "{tiebreaker}", &[("tiebreaker", Form::Mon)]),
    line("marked_down", To::Document, "{marked_down}", &[("marked_down", Form::Places)]),
    line("min_mon_release", To::Document, "{min_mon_release}", &[("min_mon_release", WORD)]),
    line("fsid", To::Document, "{fsid}", &[("fsid", Form::Text(Phrase::DocAnyWord))]),
    line("imported", To::Object("imported"),
        "{command} [modern {modern}] [quorum {quorum}] [leader {leader}] [outside {outside}]", &[
        ("command", Form::Quoted(Phrase::DocQuotedCommand)), ("modern", parts::YES), ("quorum", VALUE),
        ("leader", Form::MonOrNone), ("outside", Form::Mons(&[])),
    ]),
    line("engine", To::Document, "{engine}", &[("engine", VALUE)]),
    line("seed", To::Document, "{seed}", &[("seed", VALUE)]),
    line("latency", To::Object("network"), "{latency_ms}", &[("latency_ms", Form::Latency)]),
    line("session", To::Object("network"), "{session}", &[("session", VALUE)]),
    line("loss", To::Object("network"), "{loss}", &[("loss", VALUE)]),
    line("duplicate", To::Object("network"), "{duplicate}", &[("duplicate", VALUE)]),
    line("option", To::Object("options"), "{option}", &[("option", OPTION)]),
    line("overlays", To::Document, "{overlays}", &[("overlays", parts::OVERLAYS)]),
    line("compare", To::List("compare"), "{change}", &[("change", CHANGE)]),
    line("at", To::List("script"), "{at_ms} {action} [by {by}]", &[
        ("at_ms", TIME), ("action", ACTION), ("by", Form::Word(Phrase::DocByWhom)),
    ]),
    line("note", To::List("notes"), "{at_ms} {text}", &[
        ("at_ms", TIME), ("text", Form::Quoted(Phrase::DocQuotedNote)),
    ]),
    line("expect", To::List("expect"), "{expect}", &[("expect", EXPECT)]),
    line("ask", To::List("ask"), "{at_ms} [id {id}] [kind {kind}] {question} {answers}", &[
        ("at_ms", TIME), ("id", Form::Word(Phrase::DocQuestionId)), ("kind", Form::Word(Phrase::DocQuestionKind)),
        ("question", Form::Quoted(Phrase::DocQuotedQuestion)), ("answers", ANSWERS),
    ]),
    line("because", To::Above, "{text} {because}", &[
        ("text", ANSWER), ("because", Form::Quoted(Phrase::DocQuotedReason)),
    ]),
    line("on", To::Above, "{text} at {at_ms} {action}", &[("text", ANSWER), ("at_ms", TIME), ("action", ACTION)]),
    line("replay", To::Above, "{replay_ms}", &[("replay_ms", TIME)]),
    line("forbid", To::Above, "{forbid}", &[("forbid", parts::FORBID)]),
    line("only", To::Above, "{only}", &[("only", parts::ONLY)]),
    line("limit", To::Above, "{limit}", &[("limit", Form::Scalar(Phrase::DocActionLimit))]),
    line("require", To::Above, "{action}", &[("action", ACTION)]),
    line("in", To::Above, "{language} {translation}", &[("language", LANGUAGE), ("translation", TRANSLATION)]),
    line("label", To::Above, "{text} in {language} {translation}", &[
        ("text", ANSWER), ("language", LANGUAGE), ("translation", TRANSLATION),
    ]),
    line("every", To::List("every"), "{every_ms} from {from_ms} to {to_ms} {action} {then}", &[
        ("every_ms", Form::Time(Phrase::DocPeriod)), ("from_ms", TIME), ("to_ms", TIME),
        ("action", ACTION), ("then", THEN),
    ]),
    line("loop", To::List("loop"), "{section}", &[("section", SECTION)]),
    line("as_now", To::Document, "{as_now}", &[("as_now", VALUE)]),
    line("monscope", To::Document, "{monscope}", &[("monscope", VALUE)]),
];

pub fn statements() -> Vec<&'static str> {
    STATEMENTS.iter().map(|statement| statement.word).collect()
}

/// Returns the top-level field names of the JSON form.
pub fn fields() -> Vec<&'static str> {
    let fields = STATEMENTS.iter().map(|statement| match statement.to {
        To::Document => statement.syntax.terms[0].0,
        To::Object(name) | To::List(name) => name,
        To::Above => "ask",
    });
    let mut fields: Vec<&str> = fields.collect();
    fields.dedup();
    fields.push("title_in");
    fields
}

/// Whether a statement extends the line above it, as a translation does.
pub fn adds_to_line_above(word: &str) -> bool {
    STATEMENTS.iter().any(|statement| statement.word == word && matches!(statement.to, To::Above))
}

/// Whether a statement configures the cluster, its network or its display.
pub fn is_setting(word: &str) -> bool {
    let configures = |to| matches!(to, To::Document | To::Object(_) | To::List("mon"));
    !["title", "engine"].contains(&word) && STATEMENTS.iter().any(|it| it.word == word && configures(it.to))
}

/// Parses a document, and stops at the first error.
pub fn parse(text: &str) -> Result<Value, DocError> {
    let mut parser = Parser::default();
    (1..).zip(text.split('\n')).try_for_each(|(number, line)| parser.add_line(number, line))?;
    Ok(parser.finish())
}

/// Ignores the `skipped` lines, and continues after an error. Invalid lines are added to `skipped`, and so are the
/// lines that extend them, which would otherwise extend an earlier line.
pub fn parse_lines(text: &str, skipped: &mut BTreeSet<u32>, max_errors: usize) -> (Value, Vec<DocError>) {
    let (mut parser, mut errors) = (Parser::default(), Vec::new());
    let (mut is_text_skipped, mut is_question_skipped) = (false, false);
    for (number, line) in (1..).zip(text.split('\n')) {
        let Some(word) = line.split_whitespace().next().filter(|word| !word.starts_with('#')) else { continue };
        let is_orphan = if word == "in" { is_text_skipped } else { is_question_skipped && adds_to_line_above(word) };
        let is_skipped = is_orphan
            || skipped.contains(&number)
            || parser.add_line(number, line).map_err(|error| errors.push(error)).is_err();
        if is_skipped {
            skipped.insert(number);
        }
        if word != "in" {
            is_text_skipped = is_skipped;
        }
        if word == "ask" || is_skipped && intended_keyword(line) == Some("ask") {
            is_question_skipped = is_skipped;
        }
        if errors.len() > max_errors {
            break;
        }
    }
    (parser.finish(), errors)
}

#[derive(Default)]
struct Parser {
    document: Vec<Field>,
    above: Option<Translatable>,
}

impl Parser {
    /// Parses one line. An invalid line leaves the document unchanged.
    fn add_line(&mut self, number: u32, text: &str) -> Result<(), DocError> {
        let mut cursor = Cursor { rest: text, place: Place { line: number, column: 1 } };
        cursor.skip_blanks();
        let at = cursor.place;
        let title = title(&mut cursor)?;
        let mut line = Line::split(&mut cursor)?;
        if let Some(title) = title {
            line.finish()?;
            put_at(&mut self.document, "title", at, title);
            self.above = Some(Translatable::Title);
        } else if !line.at_end() {
            self.above = statement(&mut line, &mut self.document, self.above)?;
        }
        Ok(())
    }

    fn finish(self) -> Value {
        object(Place { line: 1, column: 1 }, self.document)
    }
}

/// Parses a `title` line, whose text is either quoted or runs up to a comment. Returns `None` for any other line.
fn title(cursor: &mut Cursor<'_>) -> Result<Option<Value>, DocError> {
    let rest = cursor.rest.strip_prefix("title");
    if !rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(char::is_whitespace)) {
        return Ok(None);
    }
    cursor.take_str("title");
    cursor.take_while(|c| c != '\n' && c.is_whitespace());
    let at = cursor.place;
    let text = if cursor.peek() == Some('"') { quoted(cursor)? } else { unquoted(cursor) };
    Ok(Some(Value::new(at, Data::Text(text))))
}

/// Consumes the line up to a comment. A `#` starts a comment only after whitespace and not before a digit, so `Rack #4`
/// is kept intact.
fn unquoted(cursor: &mut Cursor<'_>) -> String {
    let mut text = String::new();
    while let Some(c) = cursor.peek().filter(|c| *c != '\n') {
        let after_blank = text.is_empty() || text.ends_with(char::is_whitespace);
        if c == '#' && after_blank && !cursor.rest[1..].starts_with(|c: char| c.is_ascii_digit()) {
            break;
        }
        text.push(c);
        cursor.next();
    }
    text.truncate(text.trim_end().len());
    text
}

/// Adds a line to the document. Returns the text that a following `in` line translates.
fn statement(
    line: &mut Line,
    document: &mut Vec<Field>,
    above: Option<Translatable>,
) -> Result<Option<Translatable>, DocError> {
    let word = line.word(Phrase::DocStatement)?;
    if word.kind != Kind::Bare {
        return Err(word.expected(Phrase::DocStatementSuch));
    }
    let Some(statement) = STATEMENTS.iter().find(|one| one.word == word.text) else {
        return Err(suggest::unknown_statement(&word, line));
    };
    if word.text == "expect" {
        line.know(named_like_conditions(document));
    }
    let mut fields = statement.syntax.take(line).map_err(|error| suggest::misplaced_keyword(line).unwrap_or(error))?;
    line.finish()?;
    // Report a duplicate field at the statement's keyword. A duplicate option is reported at its name instead.
    if !matches!(statement.to, To::List(_)) && !["option", "on", "require"].contains(&statement.word) {
        fields.iter_mut().for_each(|field| field.at = word.at);
    }
    match statement.to {
        To::Document => document.extend(fields),
        To::Above => return below::attach(document, statement.word, word.at, fields, above),
        To::List(list) => conditions::push_to_list(document, list, object(word.at, fields)),
        To::Object(name) => match document.iter_mut().find(|field| field.name == name) {
            Some(Field { value: Value { data: Data::Object(known), .. }, .. }) => known.extend(fields),
            _ => put_at(document, name, word.at, object(word.at, fields)),
        },
    }
    Ok(match statement.word {
        "note" => Some(Translatable::Note),
        "ask" => Some(Translatable::Question),
        _ => None,
    })
}

/// Returns the monitor names that later became condition keywords. The printer writes these as `mon.serving`, so a bare
/// name indicates an older document, in which the word refers to the monitor.
fn named_like_conditions(document: &[Field]) -> Vec<String> {
    let mut fields = document.iter();
    let Some(Data::List(names)) = fields.find(|field| field.name == "monitors").map(|field| &field.value.data) else {
        return Vec::new();
    };
    let is_later = |value: &Value| match &value.data {
        Data::Text(name) if LATER_CONDITIONS.contains(&name.as_str()) => Some(name.clone()),
        _ => None,
    };
    names.iter().filter_map(is_later).collect()
}

pub fn put_at(fields: &mut Vec<Field>, name: &str, at: Place, value: Value) {
    fields.push(Field { name: name.to_owned(), at, value });
}

pub const fn object(at: Place, fields: Vec<Field>) -> Value {
    Value::new(at, Data::Object(fields))
}
