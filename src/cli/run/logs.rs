//! `monscope run --log`: elections, outages and findings from monitor logs.

use std::io::{self, BufWriter, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use monscope_core::logs::{Assumed, Instant, Reader, Run, json_lines};
use monscope_core::text::Lang;

use super::{Args, Format};
use crate::error::{Error, Result};
use crate::input;
use crate::output::{self, PLAIN, Report};
use crate::progress::Progress;

const CHUNK_BYTES: usize = 256 << 10;

/// Like grep, it continues after an unreadable file and then exits with status 2.
pub(super) fn execute(args: &Args, lang: Lang) -> Result<ExitCode> {
    let mut status = ExitCode::SUCCESS;
    let mut paths = Vec::new();
    for path in &args.inputs {
        match input::expand_folder(path) {
            Ok(files) => paths.extend(files),
            Err(error) => status = error.report(),
        }
    }
    let (run, errors) = analyze(&paths, args.zone.unwrap_or_default());
    for error in &errors {
        status = error.report();
    }
    if errors.len() == paths.len() && run.is_empty() {
        return Ok(status);
    }
    for remark in &run.remarks {
        output::warn(remark.text(lang));
    }
    if run.is_empty() {
        return Err(Error::new("the input contains no monitor log messages"));
    }
    print(&run, args.format, lang).map(|()| status)
}

fn analyze(paths: &[PathBuf], zone: i64) -> (Run, Vec<Error>) {
    let progress = if paths.iter().any(|path| input::prompt(path, "a monitor log")) {
        Progress::hidden()
    } else {
        Progress::start("Reading logs", paths.iter().map(|path| input::file_size(path)).sum())
    };
    let mut reader = Reader::new(Assumed { year: assumed_year(paths), zone });
    let mut errors = Vec::new();
    for path in paths {
        if let Err(error) = feed(&mut reader, path, &progress) {
            errors.push(Error::read(path, error));
        }
    }
    (reader.finish(), errors)
}

fn feed(reader: &mut Reader, path: &Path, progress: &Progress) -> io::Result<()> {
    let mut file = input::open(path)?;
    let mut chunk = vec![0; CHUNK_BYTES];
    reader.begin(&input::label(path));
    loop {
        match file.read(&mut chunk) {
            Ok(0) => return Ok(()),
            Ok(length) => reader.feed(&chunk[..length]),
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
        progress.set(reader.progress().bytes);
    }
}

/// Syslog timestamps have no year, so use the year in which the first file was last modified.
#[allow(clippy::disallowed_types, reason = "file times do not affect a simulation")]
fn assumed_year(paths: &[PathBuf]) -> i64 {
    let modified = paths.iter().find_map(|path| path.metadata().ok()?.modified().ok());
    let since_epoch = modified.unwrap_or_else(std::time::SystemTime::now).duration_since(std::time::UNIX_EPOCH);
    Instant(since_epoch.map_or(0, |duration| duration.as_micros() as i64)).year()
}

fn print(run: &Run, format: Format, lang: Lang) -> Result<()> {
    match format {
        Format::Json => {
            let mut out = BufWriter::new(io::stdout().lock());
            let mut lines = json_lines::lines(run, lang);
            let written = lines.try_for_each(|line| out.write_all(output::escape_lines(&line).as_bytes()));
            output::check(written.and_then(|()| out.flush()))
        }
        Format::Text => {
            let mut report = Report::default();
            for finding in &run.findings {
                report.line(PLAIN, finding.text.text(lang));
            }
            report.print()
        }
    }
}
