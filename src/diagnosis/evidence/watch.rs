//! Dates the status in the output of `ceph -w`, which prints the status once and then follows the cluster log.
//!
//! The log starts with its latest entries, which can precede the status. No later entry is missing, so the last line on
//! a subject is still at least as recent as the status.

use std::ops::RangeInclusive;

use monscope_core::input::instant::Instant;
use monscope_core::status_import::cluster::ClusterView;
use monscope_core::status_import::observation::Monmap;

use super::logs::Run;
use super::observation::{Fact, Observation};

/// Limits the memory and time that damaged input can use.
const MAX_WATCHES: usize = 100;

/// A cluster log that follows possible status output, with no command between them.
pub(super) struct Watch {
    /// The lines from the preceding command to the first log entry.
    status_lines: RangeInclusive<u64>,
    start: Instant,
    /// Whether anything differs from `ceph -w`, so the log may be an older excerpt that was pasted below the status.
    may_be_excerpt: bool,
}

/// Finds the watches in one file.
#[derive(Default)]
pub(super) struct WatchFinder {
    pub(crate) watches: Vec<Watch>,
    /// The line number of the last command.
    command_line: u64,
    /// Whether the last command lacks `-w` and `--watch`.
    is_other_command: bool,
    /// Whether there has been possible status output since the last command or log entry.
    follows_status: bool,
    /// Whether the last line of text is prose.
    follows_prose: bool,
}

impl WatchFinder {
    pub(crate) fn add_text(&mut self, line_number: u64, text: &str, is_command: bool) {
        if is_command {
            self.command_line = line_number;
            self.follows_status = false;
            self.is_other_command = !text.split(' ').any(|word| word == "-w" || word.starts_with("--watch"));
        } else if !text.is_empty() {
            self.follows_prose = is_prose(text);
            self.follows_status = self.follows_status || text.contains("quorum") || text.contains("HEALTH_");
        }
    }

    /// Adds an entry of the cluster log. `message` is the text after its timestamp.
    pub(crate) fn add_entry(&mut self, line_number: u64, start: Instant, message: &[u8]) {
        if !self.follows_status {
            return;
        }
        self.follows_status = false;
        if self.watches.len() >= MAX_WATCHES {
            return;
        }

        // `ceph -w` prints `mon.a [INF]` where the file has `mon.a (mon.0) 41 : cluster [INF]`.
        let has_file_format = message.iter().take_while(|byte| **byte != b'[').any(|byte| *byte == b':');
        let may_be_excerpt = has_file_format || self.is_other_command || self.follows_prose;
        self.watches.push(Watch { status_lines: self.command_line..=line_number, start, may_be_excerpt });
    }
}

/// Whether a line cannot be the last one of a status, which has a number or is a lone label such as `pgs:`.
fn is_prose(line: &str) -> bool {
    let is_introduction = line.trim().contains(' ') && line.ends_with(':');
    is_introduction || !line.contains(|c: char| c == ':' || c.is_ascii_digit())
}

impl Watch {
    /// Sets `watch_start` on the status and on all earlier output in `file`, and removes their monmaps if the log shows
    /// that the members have changed since.
    pub(crate) fn date_status(&self, file: usize, observations: &mut [Observation], log_run: &Run) {
        let is_earlier_output = |output: &Observation| {
            output.period.is_none() && output.source.file == file && output.source.line <= *self.status_lines.end()
        };
        let is_watched_status = |output: &Observation| {
            is_earlier_output(output) && output.is_status() && self.status_lines.contains(&output.source.line)
        };
        if !observations.iter().any(is_watched_status) {
            return;
        }

        let start = log_run.corrected_time(file, *self.status_lines.end(), self.start);
        let (later_lines, others): (Vec<_>, Vec<_>) =
            observations.iter_mut().partition(|observation| observation.at().is_some_and(|at| at >= start));
        for output in others.into_iter().filter(|output| is_earlier_output(output)) {
            let has_changed = |monmap| later_lines.iter().any(|line| implies_other_monmap(line, monmap));
            let has_old_monmap = output.monmap().is_some_and(has_changed);
            // A possible excerpt can report a new fault, but cannot clear one or change the monmap.
            if self.may_be_excerpt && (has_old_monmap || !shows_no_fault(output)) {
                continue;
            }

            output.watch_start.get_or_insert(start);
            if has_old_monmap {
                forget_monmap(output);
            }
        }
    }
}

fn shows_no_fault(output: &Observation) -> bool {
    matches!(&output.fact, Fact::Quorum(quorum) if quorum.size.is_none_or(|size| size == output.monitors.len()))
}

fn implies_other_monmap(line: &Observation, monmap: &Monmap) -> bool {
    let is_new = |name: &String| monmap.member(name).is_none();
    match &line.fact {
        Fact::Election(_) => line.monitors.iter().any(is_new),
        Fact::Quorum(quorum) => quorum.size.is_some_and(|size| size != monmap.members.len()),
        Fact::Monmap(logged) => {
            logged.members.len() != monmap.members.len() || logged.members.iter().any(|member| is_new(&member.name))
        }
        _ => false,
    }
}

fn forget_monmap(output: &mut Observation) {
    match &mut output.fact {
        Fact::Quorum(quorum) => {
            quorum.monmap = None;
            quorum.size = None;
        }
        Fact::Monmap(_) => output.fact = Fact::Listed,
        _ => {}
    }
}
