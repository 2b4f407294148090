//! Extracts every change of a monitor's state, epoch and vote from its own log at `debug_mon = 10`.
//!
//! Unlike the timeline, which infers states from election results, this module reports what each monitor logged. It can
//! therefore show two leaders at once.

use super::event::EventKind;
use super::instant::Instant;
use super::names::parse_number;
use super::{header, mentions, pattern};
use crate::input::logs::analysis::victories::round_epoch;
use crate::mon::{Rank, State};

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

pub fn logged_roles(log: &[u8]) -> Vec<(Instant, LoggedRole)> {
    let (mut changes, mut role, mut own_rank) = (Vec::new(), INITIAL_ROLE, None);
    // Skip indented lines, because they are a crash report's copies of earlier entries.
    let lines = log.split(|byte| *byte == b'\n').filter(|line| line.first().is_some_and(u8::is_ascii_digit));
    for (at, body) in lines.filter_map(header::parse).filter_map(|entry| Some((entry.timestamp.at, entry.body?))) {
        let previous_role = role;
        if let Some(prefix) = mentions::parse_prefix(body.prefix) {
            role.state = prefix.state.unwrap_or(role.state);
            own_rank = prefix.rank.map(Rank);
        }
        // `ElectionLogic` lines do not include the state, so treat a higher epoch as the start of an election.
        if parse_number(body.epoch) > role.epoch && role.state.in_quorum() {
            role.state = State::Electing;
        }
        if parse_number(body.epoch) > role.epoch || role.state == State::Probing {
            (role.epoch, role.supports) = (role.epoch.max(parse_number(body.epoch)), None);
        }
        if let Some(event) = pattern::find_event(&body) {
            let epoch = parse_number(event.captures.number);
            let peer_rank = u8::try_from(parse_number(event.captures.peer_rank)).ok().map(Rank);
            role = match (event.spec.kind, round_epoch(event.spec.kind, epoch)) {
                (_, Some(epoch)) => LoggedRole { state: State::Electing, epoch, supports: own_rank },
                (EventKind::Deferred, _) => LoggedRole { supports: peer_rank, ..role },
                (EventKind::WinElection, _) => LoggedRole { state: State::Leader, epoch, supports: own_rank },
                (EventKind::LoseElection, _) => LoggedRole { state: State::Peon, epoch, supports: peer_rank },
                (EventKind::Started, _) => INITIAL_ROLE,
                _ => role,
            };
        }
        if role != previous_role && role.state != State::Down {
            changes.push((at, role));
        }
    }
    changes
}
