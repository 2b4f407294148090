//! Errors that end a command.

use std::fmt::{self, Display};
use std::path::Path;
use std::process::ExitCode;

use monscope_core::input::source_errors::SourceError;
use monscope_core::text::Lang;

use crate::output;

/// How many characters of a long source line are shown on each side of an error.
const CONTEXT_CHARS: usize = 70;

pub(crate) type Result<T> = std::result::Result<T, Error>;

/// An error that ends a command, with advice on fixing it.
#[derive(Debug)]
pub(crate) struct Error {
    messages: Vec<Message>,
    help: Vec<String>,
}

#[derive(Debug)]
struct Message {
    text: String,
    /// The lines of source text or program output to print below the message.
    excerpt: Vec<String>,
}

impl Error {
    /// The exit status for errors. As with grep, status 1 is reserved for outcomes such as "nothing found".
    pub(crate) const EXIT_STATUS: u8 = 2;

    pub(crate) fn new(message: impl Into<String>) -> Self {
        Self { messages: vec![Message { text: message.into(), excerpt: Vec::new() }], help: Vec::new() }
    }

    /// Combines all parse errors of the file named `label`.
    pub(crate) fn from_source_errors(label: &str, errors: &[SourceError], lang: Lang) -> Self {
        let messages = errors.iter().map(|source_error| Message {
            text: format!("{label}: {}", source_error.error.text(lang)),
            excerpt: format_excerpt(source_error),
        });
        Self { messages: messages.collect(), help: Vec::new() }
    }

    pub(crate) fn cannot_read(path: &Path, cause: impl Display) -> Self {
        Self::new(format!("cannot read `{}`: {cause}", path.display()))
    }

    pub(crate) fn cannot_write(path: &Path, cause: impl Display) -> Self {
        Self::new(format!("cannot write `{}`: {cause}", path.display()))
    }

    /// Adds a line of advice to print after the messages.
    pub(crate) fn help(mut self, advice: impl Into<String>) -> Self {
        self.help.push(advice.into());
        self
    }

    /// Shows another program's output below the message.
    pub(crate) fn with_output<'a>(mut self, lines: impl Iterator<Item = &'a str>) -> Self {
        self.messages[0].excerpt.extend(lines.map(|line| format!("  {}", line.trim())));
        self
    }

    /// Suggests the closest candidate, if it is close enough for `input` to be a typo.
    pub(crate) fn suggest<'a>(self, input: &Path, candidates: impl Iterator<Item = &'a str>) -> Self {
        let input = input.to_string_lossy().to_lowercase();
        match candidates.map(|name| (strsim::osa_distance(&input, name), name)).min() {
            Some((distance, name)) if distance <= name.len() / 3 => self.help(format!("did you mean `{name}`?")),
            _ => self,
        }
    }

    /// Prints the error and returns the exit status.
    pub(crate) fn report(&self) -> ExitCode {
        self.print();
        ExitCode::from(Self::EXIT_STATUS)
    }

    pub(crate) fn print(&self) {
        for Message { text, excerpt } in &self.messages {
            output::error(text);
            for line in excerpt {
                output::print_detail(line);
            }
        }
        for advice in &self.help {
            output::help(advice);
        }
    }
}

/// Formats the messages and their excerpts on one line, without the help text.
impl Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lines = self.messages.iter().flat_map(|Message { text, excerpt }| [text].into_iter().chain(excerpt));
        f.write_str(&lines.map(|line| line.trim()).collect::<Vec<_>>().join("; "))
    }
}

/// Formats the source line of an error, with a caret below the error's column.
fn format_excerpt(SourceError { error, line }: &SourceError) -> Vec<String> {
    let Some(line) = line else { return Vec::new() };

    let chars: Vec<char> = line.replace('\t', " ").chars().collect();
    let column = (error.column as usize).saturating_sub(1).min(chars.len());
    let start = column.saturating_sub(CONTEXT_CHARS);
    let end = chars.len().min(column + CONTEXT_CHARS);

    let leading_ellipsis = if start > 0 { "..." } else { "" };
    let trailing_ellipsis = if end < chars.len() { "..." } else { "" };
    // Escape the text now, because its printed width positions the caret.
    let before_caret = output::escape(&format!("{leading_ellipsis}{}", String::from_iter(&chars[start..column])));
    let from_caret = String::from_iter(&chars[column..end]) + trailing_ellipsis;

    let line_number = format!("{:>3}", error.line);
    let margin = " ".repeat(line_number.len());
    let indent = " ".repeat(output::width(&before_caret));
    vec![format!("{line_number} | {before_caret}{from_caret}"), format!("{margin} | {indent}^")]
}
