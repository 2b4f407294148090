//! Extracts every change of a monitor's state, epoch and vote from its own log at `debug_mon = 10`.
//!
//! Unlike the timeline, which infers states from election results, this module reports what each monitor logged. It can
//! therefore show two leaders at once.

use monscope_core::input::instant::Instant;
use monscope_core::mon::{Rank, State};

use super::event::EventKind;
use super::names::parse_number;
use super::pattern::{self, EventMatch};
use super::{header, mentions};
use crate::evidence::logs::analysis::victories::round_epoch;

/// A monitor's state, epoch and vote, according to its own log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LoggedRole {
    pub state: State,
    /// The election epoch, or 0 until the process has logged one.
    pub epoch: u32,
    /// The rank that this monitor votes for or follows. For a candidate or leader, this is its own rank.
    pub supports: Option<Rank>,
}

const INITIAL_ROLE: LoggedRole = LoggedRole { state: State::Down, epoch: 0, supports: None };

impl LoggedRole {
    /// Applies the epoch in a line's prefix, which is 0 if the line has none.
    fn apply_epoch(&mut self, epoch: u32) {
        if epoch > self.epoch {
            // `ElectionLogic` lines do not include the state, so treat a higher epoch as the start of an election.
            if self.state.in_quorum() {
                self.state = State::Electing;
            }
            self.epoch = epoch;
            self.supports = None;
        }
        if self.state == State::Probing {
            self.supports = None;
        }
    }

    fn after_event(self, event: &EventMatch<'_>, own_rank: Option<Rank>) -> Self {
        let epoch = parse_number(event.captures.number);
        if let Some(epoch) = round_epoch(event.spec.kind, epoch) {
            return Self { state: State::Electing, epoch, supports: own_rank };
        }

        let peer_rank = u8::try_from(parse_number(event.captures.peer_rank)).ok().map(Rank);
        match event.spec.kind {
            EventKind::Deferred => Self { supports: peer_rank, ..self },
            EventKind::WinElection => Self { state: State::Leader, epoch, supports: own_rank },
            EventKind::LoseElection => Self { state: State::Peon, epoch, supports: peer_rank },
            EventKind::Started => INITIAL_ROLE,
            _ => self,
        }
    }
}

/// Returns each change of the role in one monitor's log, with its time. Reports nothing until a process logs a state.
pub fn logged_roles(log: &[u8]) -> Vec<(Instant, LoggedRole)> {
    let mut changes = Vec::new();
    let mut role = INITIAL_ROLE;
    let mut own_rank = None;

    // Skip indented lines, because they are a crash report's copies of earlier entries.
    let lines = log.split(|byte| *byte == b'\n').filter(|line| line.first().is_some_and(u8::is_ascii_digit));
    for entry in lines.filter_map(header::parse) {
        let Some(body) = entry.body else { continue };
        let previous_role = role;

        if let Some(prefix) = mentions::parse_prefix(body.prefix) {
            role.state = prefix.state.unwrap_or(role.state);
            own_rank = prefix.rank.map(Rank);
        }
        role.apply_epoch(parse_number(body.epoch));
        if let Some(event) = pattern::find_event(&body) {
            role = role.after_event(&event, own_rank);
        }

        if role != previous_role && role.state != State::Down {
            changes.push((entry.timestamp.at, role));
        }
    }
    changes
}
