//! Plays a scenario without a page and prints what happened, for tests and scripts.

mod logs;
mod print;

use std::io::{self, BufWriter, Write};
use std::process::ExitCode;

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::text::Lang;

use crate::{document, output};

/// What follows the program's name.
const USAGE: &str = "<scenario: built-in, file or -> --until 60s";
const USAGE_OF_LOGS: &str = "--log <log of a monitor, or -> ...";

/// What goes wrong before anything is played.
enum Refused {
    /// The command line, the file or the document can't be used; said on stderr.
    Input(String),
    /// Nobody reads what is printed.
    Output(io::Error),
}

impl From<io::Error> for Refused {
    fn from(error: io::Error) -> Self {
        Self::Output(error)
    }
}

/// The exit status is 0 when all expectations were met, 1 when one was not, 2 for a document or a command that can't be
/// used. What its author may not mean is said on stderr, and changes nothing else.
pub(crate) fn main(program: &str, words: impl Iterator<Item = String>) -> ExitCode {
    let words: Vec<String> = words.collect();
    if words.iter().any(|word| word == "--log") {
        return match files(program, &words) {
            Ok((files, zone)) => logs::main(&files, zone),
            Err(why) => {
                output::warn(&why);
                ExitCode::from(2)
            }
        };
    }
    match run(program, words.into_iter()) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::from(1),
        Err(Refused::Input(why)) => {
            output::warn(&why);
            ExitCode::from(2)
        }
        Err(Refused::Output(error)) => output::end(Err(error), ExitCode::SUCCESS),
    }
}

/// Plays; true when every expectation that fell due was met.
fn run(program: &str, words: impl Iterator<Item = String>) -> Result<bool, Refused> {
    let (name, until) = arguments(program, words).map_err(Refused::Input)?;
    let scenario = document::open(&name).map_err(Refused::Input)?;
    for remark in scenario.remarks() {
        output::warn(&output::escape(&format!("{name}: {}", remark.text(Lang::En))));
    }
    let mut out = BufWriter::new(output::stdout());
    let all_met = print::run(&mut Player::new(scenario), until, &mut out)?;
    out.flush()?;
    Ok(all_met)
}

/// The files behind `--log`, and the zone of times that name none.
fn files(program: &str, words: &[String]) -> Result<(Vec<String>, i64), String> {
    let usage = || format!("usage: {program} {USAGE_OF_LOGS}");
    let (mut files, mut zone) = (Vec::new(), 0);
    let mut words = words.iter();
    while let Some(word) = words.next() {
        match word.as_str() {
            "--log" => {}
            "--zone" => {
                let given = words.next().map_or("", String::as_str);
                zone = logs::zone(given).ok_or_else(|| format!("--zone: expected `+02:00`, found `{given}`"))?;
            }
            "-" => files.push(word.clone()),
            _ if word.starts_with('-') => return Err(format!("what is `{word}`?\n{}", usage())),
            _ => files.push(word.clone()),
        }
    }
    if files.is_empty() { Err(usage()) } else { Ok((files, zone)) }
}

fn arguments(program: &str, mut words: impl Iterator<Item = String>) -> Result<(String, Time), String> {
    let usage = format!("usage: {program} {USAGE}\n       {program} {USAGE_OF_LOGS}");
    let (mut name, mut until) = (None, None);
    while let Some(word) = words.next() {
        if word == "--until" {
            until = Some(document::instant(&word, &words.next().unwrap_or_default())?);
        } else if word == "--until-ms" {
            let ms = words.next().and_then(|ms| ms.parse::<u64>().ok());
            until = ms.and_then(|ms| ms.checked_mul(1_000)).map(Time);
            if until.is_none() {
                return Err(format!("--until-ms: a whole number of milliseconds is expected\n{usage}"));
            }
        } else if name.is_none() && (word == "-" || !word.starts_with('-')) {
            name = Some(word);
        } else {
            return Err(format!("what is `{word}`?\n{usage}"));
        }
    }
    name.zip(until).ok_or(usage)
}
