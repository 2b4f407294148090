//! Terminal and file output. Control characters are escaped here, because quoted input may contain terminal escape
//! sequences.

use std::fs;
use std::io::{self, ErrorKind, Write};
use std::path::Path;

use clap::builder::styling::{AnsiColor, Style};
pub(crate) use textwrap::core::display_width as width;

use crate::error::{Error, Result};

pub(crate) const PLAIN: Style = Style::new();
pub(crate) const BOLD: Style = Style::new().bold();
pub(crate) const SUCCESS: Style = AnsiColor::Green.on_default().bold();
pub(crate) const FAILURE: Style = AnsiColor::Red.on_default().bold();
pub(crate) const WARNING: Style = AnsiColor::Yellow.on_default().bold();
/// The style of text that the user can type, such as commands, and of the `note` and `help` labels.
pub(crate) const LITERAL: Style = AnsiColor::Cyan.on_default().bold();

/// Escapes all control characters, including line breaks, so that input cannot forge a line of output.
///
/// Uses JSON's escape syntax (`\u001b`), so that escaping a line of JSON does not change its meaning.
pub(crate) fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        if c.is_control() {
            escaped.push_str(&format!("\\u{:04x}", u32::from(c)));
        } else {
            escaped.push(c);
        }
    }
    escaped
}

/// Escapes control characters other than line breaks.
pub(crate) fn escape_lines(text: &str) -> String {
    text.split('\n').map(escape).collect::<Vec<_>>().join("\n")
}

pub(crate) fn pad_right(text: &str, columns: usize) -> String {
    format!("{text}{}", " ".repeat(columns.saturating_sub(width(text))))
}

/// Styled lines for standard output. Styles are dropped outside a terminal and under `NO_COLOR`.
#[derive(Default)]
pub(crate) struct Report(String);

impl Report {
    /// Appends `text` to the current line.
    pub(crate) fn span(&mut self, style: Style, text: impl AsRef<str>) -> &mut Self {
        self.0.push_str(&format!("{style}{}{style:#}", escape(text.as_ref())));
        self
    }

    /// Appends `text` and ends the line.
    pub(crate) fn line(&mut self, style: Style, text: impl AsRef<str>) -> &mut Self {
        self.span(style, text).newline()
    }

    pub(crate) fn newline(&mut self) -> &mut Self {
        self.0.push('\n');
        self
    }

    #[cfg(test)]
    pub(crate) fn unstyled(&self) -> String {
        anstream::adapter::strip_str(&self.0).to_string()
    }

    pub(crate) fn print(&self) -> Result<()> {
        check_stdout_write(anstream::stdout().write_all(self.0.as_bytes()))
    }
}

pub(crate) fn print_line(text: impl AsRef<str>) -> Result<()> {
    Report::default().line(PLAIN, text).print()
}

/// Prints bytes without escaping them. The caller must already have escaped any user input.
pub(crate) fn print_raw(bytes: &[u8]) -> Result<()> {
    check_stdout_write(io::stdout().write_all(bytes))
}

/// Converts the result of a write to standard output. Ignores a broken pipe, so that `monscope ... | head` succeeds.
pub(crate) fn check_stdout_write(result: io::Result<()>) -> Result<()> {
    match result {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            Err(Error::new(format!("cannot write to standard output: {error}")))
        }
        _ => Ok(()),
    }
}

/// Writes a file that the user named, creating its parent folders. For other files, see [`crate::own_files`].
pub(crate) fn write_file(path: &Path, contents: impl AsRef<[u8]>) -> Result<()> {
    let to_error = |error| Error::cannot_write(path, error);
    create_parent_folders(path).map_err(to_error)?;
    fs::write(path, contents).map_err(to_error)
}

pub(crate) fn create_parent_folders(path: &Path) -> io::Result<()> {
    path.parent().map_or(Ok(()), fs::create_dir_all)
}

/// Rejects an output path that has the extension of another format, or is the scenario's own file.
pub(crate) fn check_svg_path(output_path: &Path, scenario_path: &Path) -> Result<()> {
    const OTHER_FORMATS: [&str; 7] = ["gif", "jpeg", "jpg", "mp4", "pdf", "png", "webp"];

    let extension = output_path.extension().unwrap_or_default();
    if OTHER_FORMATS.iter().any(|format| extension.eq_ignore_ascii_case(format)) {
        return Err(Error::cannot_write(output_path, "the only output format is SVG")
            .help("use a file name that ends in `.svg`"));
    }
    if is_same_file(output_path, scenario_path) {
        return Err(Error::cannot_write(output_path, "it is the input file"));
    }
    Ok(())
}

/// Also recognizes a hard link, and a file that is redirected to standard input.
#[cfg(unix)]
fn is_same_file(output_path: &Path, input_path: &Path) -> bool {
    use std::os::fd::AsFd;
    use std::os::unix::fs::MetadataExt;

    let input = if crate::input::is_stdin(input_path) {
        io::stdin().as_fd().try_clone_to_owned().and_then(|fd| fs::File::from(fd).metadata())
    } else {
        input_path.metadata()
    };
    let (Ok(input), Ok(output)) = (input, output_path.metadata()) else { return false };
    input.is_file() && (input.dev(), input.ino()) == (output.dev(), output.ino())
}

#[cfg(not(unix))]
fn is_same_file(output_path: &Path, input_path: &Path) -> bool {
    let Ok(output_path) = output_path.canonicalize() else { return false };
    input_path.canonicalize().is_ok_and(|input_path| input_path == output_path)
}

/// Checks that [`write_file`] would succeed, before slow work begins. An existing file is left unchanged.
pub(crate) fn check_writable(path: &Path) -> Result<()> {
    let to_error = |error| Error::cannot_write(path, error);
    let is_new = path.symlink_metadata().is_err();

    create_parent_folders(path).map_err(to_error)?;
    fs::File::options().append(true).create(true).open(path).map_err(to_error)?;
    if is_new {
        fs::remove_file(path).map_err(to_error)?;
    }
    Ok(())
}

pub(crate) fn error(message: impl AsRef<str>) {
    print_diagnostic(FAILURE, "error", message.as_ref());
}

pub(crate) fn warn(message: impl AsRef<str>) {
    print_diagnostic(WARNING, "warning", message.as_ref());
}

pub(crate) fn note(message: impl AsRef<str>) {
    print_diagnostic(LITERAL, "note", message.as_ref());
}

pub(crate) fn help(message: impl AsRef<str>) {
    print_diagnostic(LITERAL, "help", message.as_ref());
}

/// Prints an unlabeled line to standard error, such as the details of a diagnostic.
pub(crate) fn print_detail(line: impl AsRef<str>) {
    let _ = writeln!(anstream::stderr(), "{}", escape(line.as_ref()));
}

fn print_diagnostic(style: Style, label: &str, message: &str) {
    // Ignore a failed write to standard error, because there is nowhere to report it.
    let _ = writeln!(anstream::stderr(), "{style}{label}:{style:#} {}", escape(message));
}
