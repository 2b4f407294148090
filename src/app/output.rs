//! Terminal output. Input may contain escape sequences, so everything that quotes it is printed through this module.

use std::io::{self, ErrorKind, Result, StdoutLock, Write};
use std::process::ExitCode;

/// Escapes all control characters, including line breaks, so that input cannot forge a line of output.
///
/// The `\u001b` form keeps JSON valid and its values unchanged.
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

fn escape_lines(text: &str) -> String {
    text.split('\n').map(escape).collect::<Vec<_>>().join("\n")
}

/// Prints a message of one or more lines on standard error.
pub(crate) fn warn(message: &str) {
    // There is nowhere left to report a failure.
    let _ = writeln!(io::stderr(), "{}", escape_lines(message));
}

/// Standard output, with control characters other than line breaks escaped. Each write must be whole UTF-8.
pub(crate) fn stdout() -> impl Write {
    EscapedStdout(io::stdout().lock())
}

struct EscapedStdout(StdoutLock<'static>);

impl Write for EscapedStdout {
    fn write(&mut self, bytes: &[u8]) -> Result<usize> {
        self.0.write_all(escape_lines(&String::from_utf8_lossy(bytes)).as_bytes())?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> Result<()> {
        self.0.flush()
    }
}

/// The status of a command that has printed all it has to say.
pub(crate) fn end(printed: Result<()>, status: ExitCode) -> ExitCode {
    match printed {
        // A reader that had enough (`| head`) is no fault.
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            warn(&error.to_string());
            ExitCode::from(2)
        }
        _ => status,
    }
}
