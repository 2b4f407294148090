//! Recorded runs of real clusters: what was done to them, and what was measured.
//!
//! A run is one JSON object, called a timeline. `runs.jsonl.gz` has one per line, without the events and messages,
//! which take megabytes and are already summarized. A folder has one per file.

use std::fs::{self, File};
use std::io::{BufRead, BufReader, Read};
use std::path::Path;

use flate2::read::GzDecoder;
use monscope_core::mon::release::options::{OPTIONS, Unit};
use monscope_core::mon::{MonId, Options, Span, Strategy, Time};
use serde_json::Value;

use super::intervention::{self, Intervention};
use super::outcome::Outcome;

/// The gap allowed between consecutive runs, because their durations are rounded.
const MAX_GAP: Span = Span::from_secs(1);

/// A recorded run.
#[derive(Clone, Debug)]
pub struct Run {
    /// `S2-kill-leader-0.r1`
    pub name: String,
    /// `S2`
    pub scenario: String,
    /// `kill leader 0`
    pub(crate) variant: String,
    /// Runs of one chain followed each other in one cluster.
    chain: String,
    /// When it began, on the recording's clock.
    began: Time,
    pub(crate) strategy: Strategy,
    pub(crate) options: Options,
    pub(crate) monmap_size: usize,
    /// Whether the cluster was stable when the run began.
    pub(crate) settled: bool,
    /// Whether the cluster had seen no earlier intervention.
    pub(crate) fresh: bool,
    pub(crate) duration: Span,
    pub(crate) initial: Vec<InitialState>,
    /// In chronological order.
    pub(crate) interventions: Vec<Intervention>,
    /// The measurements after each group of interventions.
    pub phases: Vec<Phase>,
}

/// A monitor at the beginning of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct InitialState {
    pub(crate) up: bool,
    /// Its election epoch, or the one on its disk; `None`: its disk is empty.
    pub(crate) epoch: Option<u64>,
    is_leader: bool,
    pub(crate) is_electing: bool,
    /// The quorum it was in, as digits.
    pub(crate) quorum: String,
}

/// The period from one intervention, or group of related interventions, to the next.
#[derive(Clone, Debug)]
pub struct Phase {
    /// What was done: `kill mon.0`.
    pub(crate) title: String,
    /// Relative to the start of the run.
    pub at: Span,
    pub length: Span,
    /// The outcome in the real cluster.
    pub(crate) real: Outcome,
}

impl Run {
    /// Whether this run directly followed `before` in the same cluster.
    pub(crate) fn follows(&self, before: &Self) -> bool {
        let end = before.began + before.duration;
        self.chain == before.chain && self.began > before.began && self.began < end + MAX_GAP
    }

    pub(crate) fn is_new_cluster(&self) -> bool {
        self.initial.iter().all(|mon| !mon.up && mon.epoch.is_none())
    }

    pub(crate) fn initial_leader(&self) -> Option<MonId> {
        let index = self.initial.iter().position(|mon| mon.is_leader)?;
        Some(MonId(index as u8))
    }
}

/// Reads a folder of timelines (`*.json`), or a file with one run per line (`*.jsonl.gz`). Returns the valid runs, and
/// an error message for each invalid one.
///
/// # Errors
/// The input is unreadable, or has no valid run.
pub fn read(source: &Path) -> Result<(Vec<Run>, Vec<String>), String> {
    let (mut runs, mut errors) = (Vec::new(), Vec::new());
    for (name, value) in values(source)? {
        match parse_run(&value) {
            Ok(run) => runs.push(run),
            Err(error) => errors.push(format!("{name}: {error}")),
        }
    }
    runs.sort_by(|a, b| {
        (sort_key(&a.scenario), &a.variant, &a.name).cmp(&(sort_key(&b.scenario), &b.variant, &b.name))
    });
    if runs.is_empty() {
        errors.push(format!("{}: there is no timeline here", source.display()));
        return Err(errors.join("\n"));
    }
    Ok((runs, errors))
}

/// The JSON of each run, with its location for error messages.
///
/// # Errors
/// A file is unreadable, or is not JSON.
pub fn values(source: &Path) -> Result<Vec<(String, Value)>, String> {
    let with_path = |path: &Path, error: &dyn std::fmt::Display| format!("{}: {error}", path.display());
    let parse = |path: &Path, text: &str| serde_json::from_str::<Value>(text).map_err(|error| with_path(path, &error));
    let mut found = Vec::new();
    if source.is_dir() {
        // Also accept the parent of the `timelines` folder.
        let subfolder = source.join("timelines");
        let folder = if subfolder.is_dir() { subfolder } else { source.to_owned() };
        let entries = fs::read_dir(&folder).map_err(|error| with_path(&folder, &error))?;
        let mut files: Vec<_> = entries.filter_map(|entry| entry.ok().map(|entry| entry.path())).collect();
        files.retain(|file| file.extension().is_some_and(|extension| extension == "json"));
        files.sort();
        for file in files {
            let text = fs::read_to_string(&file).map_err(|error| with_path(&file, &error))?;
            let value = parse(&file, &text)?;
            // Skips the summary file, which is an array.
            if value.is_object() {
                found.push((file.display().to_string(), value));
            }
        }
        return Ok(found);
    }
    let file = File::open(source).map_err(|error| with_path(source, &error))?;
    let is_compressed = source.extension().is_some_and(|extension| extension == "gz");
    let reader: Box<dyn Read> = if is_compressed { Box::new(GzDecoder::new(file)) } else { Box::new(file) };
    for (number, line) in BufReader::new(reader).lines().enumerate() {
        let line = line.map_err(|error| with_path(source, &error))?;
        found.push((format!("{} line {}", source.display(), number + 1), parse(source, &line)?));
    }
    Ok(found)
}

fn parse_run(value: &Value) -> Result<Run, String> {
    let monmap_size = number(value, "n")? as usize;
    let initial = value.get("initial").and_then(Value::as_object).ok_or("`initial` is missing")?;
    let mut monitors = Vec::new();
    for mon in 0..initial.len() {
        let mon = initial.get(&mon.to_string()).ok_or("`initial` has a gap")?;
        monitors.push(parse_initial_state(mon)?);
    }
    let mut interventions = Vec::new();
    for entry in list(value, "interventions")? {
        interventions.extend(intervention::read(entry)?);
    }
    let mut phases: Vec<Phase> = Vec::new();
    for entry in list(value, "summary")? {
        let next = parse_phase(entry)?;
        if let Some(last) = phases.last_mut() {
            // Recorded lengths are rounded, and could otherwise overlap the next phase.
            last.length = Span(next.at.0.saturating_sub(last.at.0));
        }
        phases.push(next);
    }
    Ok(Run {
        name: text(value, "name")?,
        scenario: text(value, "scenario")?,
        variant: text(value, "variant")?,
        chain: text(value, "chain")?,
        began: parse_timestamp(&text(value, "t0_wall")?)?,
        strategy: strategy(&text(value, "strategy")?)?,
        options: parse_options(value)?,
        monmap_size,
        settled: value.get("initial_settled").and_then(Value::as_bool).unwrap_or(true),
        fresh: text(value, "precondition").is_ok_and(|before| before == "fresh"),
        duration: span(value, "duration_s")?,
        initial: monitors,
        interventions,
        phases,
    })
}

fn parse_initial_state(value: &Value) -> Result<InitialState, String> {
    let state = text(value, "state")?;
    Ok(InitialState {
        up: state != "down",
        epoch: value.get("epoch").and_then(Value::as_u64),
        is_leader: state == "leader",
        is_electing: state == "electing",
        quorum: digits(value.get("quorum")),
    })
}

fn parse_phase(value: &Value) -> Result<Phase, String> {
    let optional = |field: &str| value.get(field).and_then(Value::as_f64).map(micros);
    let count = |field: &str| number(value, field).map(|number| number as u32);
    let leader = value.get("final_leader").and_then(Value::as_u64);
    let end = leader.map(|leader| format!("{leader}/{}", digits(value.get("final_quorum"))));
    let first = value.get("first_quorum").filter(|quorum| !quorum.is_null());
    Ok(Phase {
        title: text(value, "phase")?.replace(" (SIGKILL)", ""),
        at: span(value, "t")?,
        length: span(value, "dur")?,
        real: Outcome {
            end: end.unwrap_or_else(|| "none".to_owned()),
            first_quorum: first.map_or_else(|| "-".to_owned(), |quorum| digits(Some(quorum))),
            victories: count("victories")?,
            starts: count("starts")?,
            epoch_increase: count("epoch_inc")?,
            first_call_us: optional("first_call"),
            first_victory_us: optional("first_victory"),
            settle_us: optional("stable"),
        },
    })
}

/// Parses the run's non-default Ceph options.
fn parse_options(value: &Value) -> Result<Options, String> {
    let mut options = Options::default();
    let Some(given) = value.get("options").and_then(Value::as_object) else {
        return Ok(options);
    };
    for (name, value) in given {
        let known = OPTIONS.iter().find(|option| option.name == name);
        let option = known.ok_or_else(|| format!("`options`: what is `{name}`?"))?;
        let number = value.as_f64().or_else(|| value.as_str()?.parse().ok());
        let number = number.ok_or_else(|| format!("`{name}`: a number is expected"))?;
        let unit = match option.unit {
            Unit::Seconds | Unit::Margin => 1e6,
            Unit::Factor => 1e3,
            Unit::Count | Unit::Strategy => 1.0,
            Unit::Flag | Unit::Names => {
                return Err(format!("`options`: `{name}` can't be read yet"));
            }
        };
        option.set(&mut options, (number * unit).round() as u64);
    }
    Ok(options)
}

/// # Errors
/// When there is no such strategy.
pub(crate) fn strategy(name: &str) -> Result<Strategy, String> {
    match name {
        "classic" => Ok(Strategy::Classic),
        "disallow" => Ok(Strategy::Disallow),
        "connectivity" => Ok(Strategy::Connectivity),
        _ => Err(format!("`strategy`: what is `{name}`?")),
    }
}

/// Parses a timestamp such as `2026-11-23T03:34:12.320Z`.
fn parse_timestamp(text: &str) -> Result<Time, String> {
    let invalid = || format!("`t0_wall`: what is `{text}`?");
    let numbers = text.split(|c: char| !c.is_ascii_digit()).filter(|part| !part.is_empty());
    let numbers: Option<Vec<u64>> = numbers.map(|part| part.parse().ok()).collect();
    let Some([year, month, day, hour, minute, second, ms]) = numbers.as_deref() else {
        return Err(invalid());
    };
    // Years are counted from March, so that the leap day comes last.
    let (year, month) = if *month > 2 { (*year, month - 3) } else { (year.saturating_sub(1), month + 9) };
    let days = year * 365 + year / 4 - year / 100 + year / 400 + (month * 153 + 2) / 5 + day;
    let seconds = ((days * 24 + hour) * 60 + minute) * 60 + second;
    Ok(Time::from_ms(seconds * 1_000 + ms))
}

/// Sorts scenarios numerically: `S1`, `S1b`, `S2`, … `S10`.
fn sort_key(scenario: &str) -> (u32, String) {
    let number: String = scenario.chars().filter(char::is_ascii_digit).collect();
    let rest = scenario.trim_start_matches('S').trim_start_matches(|c: char| c.is_ascii_digit());
    (number.parse().unwrap_or(u32::MAX), rest.to_owned())
}

fn digits(value: Option<&Value>) -> String {
    let ranks = value.and_then(Value::as_array).into_iter().flatten();
    ranks.filter_map(Value::as_u64).map(|rank| rank.to_string()).collect()
}

fn micros(seconds: f64) -> u64 {
    (seconds * 1e6).round().max(0.0) as u64
}

/// Parses a JSON field that holds a duration in seconds.
pub(crate) fn span(value: &Value, field: &str) -> Result<Span, String> {
    let seconds = value.get(field).and_then(Value::as_f64);
    seconds.map(|s| Span(micros(s))).ok_or_else(|| format!("`{field}`: seconds are expected"))
}

pub(crate) fn number(value: &Value, field: &str) -> Result<u64, String> {
    let number = value.get(field).and_then(Value::as_u64);
    number.ok_or_else(|| format!("`{field}`: a whole number is expected"))
}

pub(crate) fn text(value: &Value, field: &str) -> Result<String, String> {
    let text = value.get(field).and_then(Value::as_str);
    text.map(str::to_owned).ok_or_else(|| format!("`{field}`: text is expected"))
}

pub(crate) fn list<'a>(value: &'a Value, field: &str) -> Result<&'a Vec<Value>, String> {
    value.get(field).and_then(Value::as_array).ok_or_else(|| format!("`{field}`: a list is expected"))
}
