//! What the logs of monitors tell, as JSON lines.

use std::fs::File;
use std::io::{self, Read, Write, stdin};
use std::process::ExitCode;

use monscope_core::logs::{Assumed, Instant, Reader, json_lines};
use monscope_core::text::Lang;

use crate::output;

/// How much is read at once.
const PIECE: usize = 256 << 10;

/// The exit status is 0 when something was read, 2 when nothing could be. What was assumed is said on stderr.
pub(super) fn main(names: &[String], zone: i64) -> ExitCode {
    let mut reader = Reader::new(Assumed { year: year_of(names), zone });
    let mut has_read = false;
    for name in names {
        let read = if name == "-" {
            feed(&mut reader, "standard input", &mut stdin().lock())
        } else {
            File::open(name).and_then(|mut file| feed(&mut reader, name, &mut file))
        };
        match read {
            Ok(()) => has_read = true,
            Err(error) => output::warn(&output::escape(&format!("{name}: {error}"))),
        }
    }
    let run = reader.finish();
    for remark in &run.remarks {
        output::warn(&output::escape(&remark.text(Lang::En)));
    }
    if !has_read || run.is_empty() {
        output::warn("nothing here was written by a monitor");
        return ExitCode::from(2);
    }
    let mut out = io::BufWriter::new(output::stdout());
    let printed = json_lines::lines(&run, Lang::En).try_for_each(|line| out.write_all(line.as_bytes()));
    output::end(printed.and_then(|()| out.flush()), ExitCode::SUCCESS)
}

fn feed(reader: &mut Reader, name: &str, file: &mut impl Read) -> io::Result<()> {
    let mut piece = vec![0; PIECE];
    let mut length = next(file, &mut piece)?;
    reader.begin(name);
    while length > 0 {
        reader.feed(&piece[..length]);
        length = next(file, &mut piece)?;
    }
    Ok(())
}

fn next(file: &mut impl Read, piece: &mut [u8]) -> io::Result<usize> {
    loop {
        match file.read(piece) {
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            done => return done,
        }
    }
}

/// Syslog names no year: that in which the first file was written last.
fn year_of(names: &[String]) -> i64 {
    let written = names.iter().find_map(|name| std::fs::metadata(name).ok()?.modified().ok());
    #[allow(clippy::disallowed_types, reason = "when a file was written is no part of a run")]
    let now = std::time::SystemTime::now;
    #[allow(clippy::disallowed_types, reason = "the same")]
    let since = written.unwrap_or_else(now).duration_since(std::time::SystemTime::UNIX_EPOCH);
    Instant(since.map_or(0, |since| since.as_micros() as i64)).year()
}

/// Minutes east of Greenwich: `+02:00`, `-0500`, `Z`.
pub(super) fn zone(text: &str) -> Option<i64> {
    if text == "Z" {
        return Some(0);
    }
    let (sign, digits) = (text.get(..1)?, text.get(1..)?.replace(':', ""));
    let sign = match sign {
        "+" => 1,
        "-" => -1,
        _ => return None,
    };
    let number: i64 = digits.parse().ok().filter(|_| digits.len() == 4)?;
    Some(sign * (number / 100 * 60 + number % 100))
}
