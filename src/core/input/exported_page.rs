//! Reads the scenario in a web page that monscope exported. Nothing else in the file is interpreted.

use crate::scenario::links::page_options::percent_decode;
use crate::scenario::syntax::{DocError, Position};
use crate::text::{Phrase, phrase};

/// The id of the `<script>` element that has the scenario.
const CONTENT_ID: &str = "monscope-content";
const VERSION: &str = "1";

/// The elements in which markup is only text, or is not part of the document.
const OPAQUE_ELEMENTS: [&str; 10] =
    ["iframe", "noembed", "noframes", "noscript", "script", "style", "template", "textarea", "title", "xmp"];

/// Quoted values are cut off when a tag has this length, because `srcdoc` can have a whole page.
pub const MAX_TAG_BYTES: usize = 4_096;

/// Returns the scenario's text, or `None` if `html` is not an exported web page.
pub fn exported_scenario(html: &str) -> Option<Result<String, DocError>> {
    let html = html.trim_start_matches('\u{feff}').trim_start();
    if !html.starts_with('<') {
        return None;
    }

    let mut scanner = Scanner::default();
    scanner.feed(html);
    scanner.into_scenario()
}

/// Finds the scenario in a file that is read line by line.
#[derive(Default)]
pub struct ExportedPageFilter {
    /// Whether the first line that is not blank starts with `<`. `None` until that line is read.
    is_markup: Option<bool>,
    scanner: Scanner,
}

impl ExportedPageFilter {
    /// Whether this line has the scenario, or the application that follows it.
    pub fn should_skip(&mut self, line: &[u8]) -> bool {
        if self.is_markup.is_none() {
            self.is_markup = line.trim_ascii_start().first().map(|byte| *byte == b'<');
        }
        if self.is_markup == Some(true) {
            self.scanner.feed(&String::from_utf8_lossy(line));
            self.scanner.feed("\n");
        }
        matches!(self.scanner, Scanner::Content { .. })
    }

    /// Ends the file, and returns the same as [`exported_scenario`].
    pub fn finish(&mut self) -> Option<Result<String, DocError>> {
        std::mem::take(&mut self.scanner).into_scenario()
    }
}

/// Follows just enough of HTML's syntax to tell the scenario's element from a quotation of it. A complete parser would
/// add too much to the page's wasm.
#[derive(Default)]
enum Scanner {
    #[default]
    Text,
    Comment,
    StartTag(StartTag),
    /// Inside the opaque element with this name.
    Opaque(&'static str),
    /// Inside or after the scenario's element.
    Content {
        version: String,
        encoded: String,
        is_complete: bool,
    },
}

impl Scanner {
    /// Reads the next part of the file. Parts must be split at line breaks.
    fn feed(&mut self, mut text: &str) {
        while let Some(rest) = self.advance(text) {
            text = rest;
        }
    }

    /// Reads up to the next change of state, and returns the text after it.
    fn advance<'a>(&mut self, text: &'a str) -> Option<&'a str> {
        match self {
            Self::Text => {
                let (_, rest) = text.split_once('<')?;
                if rest.starts_with("!--") {
                    *self = Self::Comment;
                } else if rest.starts_with(|c: char| c.is_ascii_alphabetic()) {
                    *self = Self::StartTag(StartTag::default());
                }
                Some(rest)
            }
            Self::Comment => {
                let (_, rest) = text.split_once("-->")?;
                *self = Self::Text;
                Some(rest)
            }
            Self::StartTag(tag) => {
                let rest = tag.read(text)?;
                *self = tag.next_state();
                Some(rest)
            }
            Self::Opaque(name) => {
                let end = find_end_tag(text, name)?;
                *self = Self::Text;
                Some(&text[end..])
            }
            Self::Content { is_complete: true, .. } => None,
            Self::Content { encoded, is_complete, .. } => {
                let end = find_end_tag(text, "script");
                encoded.push_str(&text[..end.unwrap_or(text.len())]);
                *is_complete = end.is_some();
                None
            }
        }
    }

    fn into_scenario(self) -> Option<Result<String, DocError>> {
        let Self::Content { version, encoded, is_complete } = self else { return None };
        let scenario = decode_content(&version, &encoded, is_complete);
        Some(scenario.map_err(|problem| DocError::new(Position::NOWHERE, problem)))
    }
}

fn decode_content(version: &str, encoded: &str, is_complete: bool) -> Result<String, Phrase> {
    if version != VERSION {
        let is_later_version = version.parse::<u32>().is_ok_and(|number| number > 0);
        return Err(if is_later_version { phrase::ExportedLater } else { phrase::ExportedDamaged });
    }
    if !is_complete {
        return Err(phrase::ExportedDamaged);
    }

    match percent_decode(encoded.trim(), false) {
        Ok(text) if text.is_empty() => Err(phrase::ExportedEmpty),
        Ok(text) => Ok(text),
        Err(_) => Err(phrase::ExportedDamaged),
    }
}

/// A start tag, normalized to `name attribute=value …`: in lowercase, without quotes, and with no space in a value.
#[derive(Default)]
struct StartTag {
    text: String,
    open_quote: Option<char>,
}

impl StartTag {
    /// Returns the text after the tag, or `None` if the tag continues in the next part.
    fn read<'a>(&mut self, text: &'a str) -> Option<&'a str> {
        for (index, character) in text.char_indices() {
            match self.open_quote {
                Some(quote) => self.push_quoted(character, quote),
                None if character == '>' => return Some(&text[index + 1..]),
                None => self.push_unquoted(character),
            }
        }
        None
    }

    fn push_quoted(&mut self, character: char, quote: char) {
        if character == quote {
            self.open_quote = None;
            self.text.push(' ');
        } else if !character.is_whitespace() && self.text.len() < MAX_TAG_BYTES {
            self.text.push(character);
        }
    }

    fn push_unquoted(&mut self, character: char) {
        let expects_value = self.text.ends_with('=');
        match character {
            '"' | '\'' if expects_value => self.open_quote = Some(character),
            _ if expects_value && character.is_whitespace() => {}
            '=' => {
                self.text.truncate(self.text.trim_end().len());
                self.text.push('=');
            }
            _ => self.text.push(character.to_ascii_lowercase()),
        }
    }

    fn attribute(&self, name: &str) -> Option<&str> {
        self.text.split_whitespace().find_map(|word| word.strip_prefix(name)?.strip_prefix('='))
    }

    fn next_state(&self) -> Scanner {
        let name = self.text.split_whitespace().next().unwrap_or_default();
        if name == "script"
            && self.attribute("id") == Some(CONTENT_ID)
            && let Some(version) = self.attribute("data-version")
        {
            return Scanner::Content { version: version.to_owned(), encoded: String::new(), is_complete: false };
        }
        OPAQUE_ELEMENTS.into_iter().find(|element| *element == name).map_or(Scanner::Text, Scanner::Opaque)
    }
}

/// Returns the position of `</name`, in any letter case.
fn find_end_tag(text: &str, name: &str) -> Option<usize> {
    let starts_with_name = |rest: &str| rest.get(..name.len()).is_some_and(|word| word.eq_ignore_ascii_case(name));
    text.match_indices("</").map(|(index, _)| index).find(|index| starts_with_name(&text[index + 2..]))
}
