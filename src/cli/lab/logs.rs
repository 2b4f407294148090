//! Reads victories and states from the monitors' logs, and converts their timestamps to the run's clock.
#![expect(clippy::disallowed_types, reason = "real monitors run in real time")]

use std::time::{self, SystemTime};

use monscope_core::experiment::real_run::{RealEvent, RealRun};
use monscope_core::input::instant::Instant;
use monscope_core::mon::{MonId, Rank, Time};
use monscope_diagnosis::evidence::logs::{LoggedRole, logged_roles};
use monscope_diagnosis::evidence::{Reader, Reading};

use super::plan::Plan;
use crate::error::{Error, Result};

/// Measures the time since the start of a real run.
pub(super) struct Clock {
    monotonic_start: time::Instant,
    /// The wall-clock time at which the run started, for converting log timestamps.
    pub(crate) wall_clock_start: Instant,
}

impl Clock {
    pub(crate) fn start() -> Self {
        let wall_clock_start = Instant(SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_micros() as i64);
        Self { monotonic_start: time::Instant::now(), wall_clock_start }
    }

    pub(crate) fn now(&self) -> Time {
        Time(self.monotonic_start.elapsed().as_micros() as u64)
    }
}

pub(super) fn file_name(monitor_name: &str) -> String {
    format!("ceph-mon.{monitor_name}.log")
}

/// Parses `logs`, which is indexed by `MonId`, and adds the victories and state changes to `real_run`.
pub(super) fn merge_events(
    mut real_run: RealRun,
    plan: &Plan,
    logs: &[Vec<u8>],
    wall_clock_start: Instant,
) -> Result<RealRun> {
    let logs: Vec<(MonId, &[u8])> = plan.mons().zip(logs).map(|(mon, log)| (mon, complete_lines(log))).collect();
    let mut reader = Reader::default();
    for (mon, log) in &logs {
        reader.begin(&file_name(plan.name(*mon)));
        reader.feed(log);
    }

    let converter = LogConverter { plan, reading: reader.into_reading(), wall_clock_start };
    converter.add_victories(&mut real_run)?;
    for (mon, log) in logs {
        converter.add_roles(mon, log, &mut real_run);
    }

    real_run.events.retain(|(at, ..)| *at <= real_run.end);
    real_run.events.sort_by_key(|(at, ..)| *at);
    Ok(real_run)
}

/// Drops the incomplete last line that a running monitor may be writing.
fn complete_lines(log: &[u8]) -> &[u8] {
    let end = log.iter().rposition(|byte| *byte == b'\n').map_or(0, |newline_index| newline_index + 1);
    &log[..end]
}

/// Converts the times and monitors in the logs to those of the real run.
struct LogConverter<'a> {
    plan: &'a Plan,
    reading: Reading,
    wall_clock_start: Instant,
}

impl LogConverter<'_> {
    fn add_victories(&self, real_run: &mut RealRun) -> Result<()> {
        for election in &self.reading.run.elections {
            let Some(won_at) = election.won_at else { continue };
            // Skip an unfinished election: a peon has received the victory message, but the winner is not leader yet.
            let Some(quorum) = &election.quorum else { continue };

            let at = self.run_time(won_at);
            let leader = election.won_by.and_then(|index| self.mon_at_index(index));
            let quorum: Option<Vec<MonId>> = quorum.iter().map(|index| self.mon_at_index(*index)).collect();
            let (Some(leader), Some(epoch), Some(quorum)) = (leader, election.epoch, quorum) else {
                return Err(Error::new(format!("cannot identify the monitors in the victory logged at {at} s")));
            };
            real_run.events.push((at, leader, RealEvent::Victory { epoch, quorum }));
        }
        Ok(())
    }

    fn add_roles(&self, mon: MonId, log: &[u8], real_run: &mut RealRun) {
        for (at, LoggedRole { state, epoch, supports }) in logged_roles(log) {
            let leader = supports.and_then(|rank| self.mon_with_rank(rank));
            real_run.events.push((self.run_time(at), mon, RealEvent::Role { state, epoch, leader }));
        }
    }

    /// A timestamp before the start of the run becomes 0 s.
    fn run_time(&self, at: Instant) -> Time {
        Time(at.since(self.wall_clock_start).try_into().unwrap_or_default())
    }

    /// Finds a monitor by its index in `reading`.
    fn mon_at_index(&self, index: usize) -> Option<MonId> {
        self.plan.mons().find(|mon| self.plan.name(*mon) == self.reading.run.name(index))
    }

    fn mon_with_rank(&self, Rank(rank): Rank) -> Option<MonId> {
        let index = self.reading.run.monitors.iter().position(|monitor| monitor.rank == Some(rank))?;
        self.mon_at_index(index)
    }
}
