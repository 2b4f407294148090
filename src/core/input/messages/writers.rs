//! Decides which monitor wrote a line that names none.
//!
//! Such a line belongs to a monitor only if the named lines on both sides agree. In a file that interleaves several
//! monitors' logs, it belongs to none.

use super::tally::Tally;
use crate::input::observation::Observation;

/// Stands in `Observation::monitors` for a writer that is not known yet.
pub(super) const UNKNOWN: &str = "";
/// Marks an observation that is dropped if its writer stays unknown.
pub(super) const UNKNOWN_DAEMON: &str = "?";
const MAX_WRITERS: usize = 256;

#[derive(Default)]
pub(super) struct Writers {
    /// The writer of the last named line in this part of the file.
    current: Option<String>,
    seen: Vec<String>,
    is_interleaved: bool,
    is_starting: bool,
    /// Observations since the last named line.
    pending: Tally,
    /// Observations from parts of the file that name no monitor.
    orphans: Tally,
    /// The first two writers since `end_log`, and the orphans from before.
    seen_in_log: Vec<String>,
    earlier_orphans: Tally,
    /// The file shows that a monitor wrote it, without naming one.
    pub has_monitor_code: bool,
}

impl Writers {
    pub fn current(&self) -> Option<&str> {
        self.current.as_deref().filter(|_| !self.is_interleaved)
    }

    pub const fn has_any(&self) -> bool {
        !self.seen.is_empty()
    }

    pub fn defer(&mut self, observation: Observation) {
        self.pending.add(observation);
    }

    pub fn named(&mut self, name: &str, into: &mut Tally) {
        self.is_starting = false;
        if self.current.as_deref() == Some(name) {
            return self.flush(into);
        }
        if self.seen_in_log.len() < 2 && self.seen_in_log.iter().all(|seen| seen != name) {
            self.seen_in_log.push(name.to_owned());
        }
        let is_known = self.seen.iter().any(|seen| seen == name);
        if !is_known && self.seen.len() < MAX_WRITERS {
            self.seen.push(name.to_owned());
        }
        if self.current.replace(name.to_owned()).is_none() {
            return self.flush(into);
        }
        self.is_interleaved |= is_known;
        self.pending.drain().for_each(|observation| self.orphans.add(observation));
    }

    /// Ends a part of the file: another command, file or process follows.
    pub fn end_part(&mut self, into: &mut Tally) {
        self.flush(into);
        self.current = None;
    }

    /// A process starts. Its lines are anonymous until it logs its first prefix.
    pub fn start_process(&mut self, into: &mut Tally) {
        self.end_part(into);
        self.is_starting = true;
    }

    /// The next named line is by a member of a quorum, so not by a process that has just started.
    pub fn see_member(&mut self) {
        if std::mem::take(&mut self.is_starting) {
            self.pending.drain().for_each(|observation| self.orphans.add(observation));
        }
    }

    /// Ends one of several concatenated logs. If it has one writer, all its entries are that monitor's.
    pub fn end_log(&mut self, into: &mut Tally) {
        self.end_part(into);
        let seen = std::mem::take(&mut self.seen_in_log);
        for observation in self.orphans.drain() {
            match &seen[..] {
                [only] if observation.period.is_some() => into.add(assign(observation, only)),
                _ => self.earlier_orphans.add(observation),
            }
        }
    }

    fn flush(&mut self, into: &mut Tally) {
        if self.pending.is_empty() {
            return;
        }
        for observation in self.pending.drain() {
            match self.current() {
                Some(name) => into.add(assign(observation, name)),
                None => self.orphans.add(observation),
            }
        }
    }

    /// Returns the file's only writer. `named_by_file` applies if no line names one.
    pub fn finish(mut self, named_by_file: Option<&str>, into: &mut Tally) -> Option<String> {
        self.end_log(into);
        let owner = match &self.seen[..] {
            [] => named_by_file,
            [only] => Some(only.as_str()),
            _ => None,
        };
        for observation in self.earlier_orphans.drain() {
            // Another command in the same paste may have asked another monitor.
            let writer =
                owner.filter(|_| observation.period.is_some() || !is_reply(&observation) || self.seen.is_empty());
            match writer {
                Some(name) => into.add(assign(observation, name)),
                None if observation.is_about(UNKNOWN_DAEMON) && self.seen.len() < 2 && !self.has_monitor_code => {}
                None => into.add(assign(observation, UNKNOWN)),
            }
        }
        owner.map(str::to_owned)
    }
}

fn is_reply(observation: &Observation) -> bool {
    use crate::input::observation::{Fact, Message};
    matches!(observation.fact, Fact::Process { .. } | Fact::Message(Message::SocketMissing | Message::SocketRefused, _))
}

fn assign(mut observation: Observation, writer: &str) -> Observation {
    if let Some(first) = observation.monitors.first_mut() {
        writer.clone_into(first);
    }
    observation.reporter = Some(writer.to_owned()).filter(|name| name != UNKNOWN);
    observation
}
