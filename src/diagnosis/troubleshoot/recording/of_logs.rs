//! Builds a recording from analyzed logs.

use monscope_core::input::instant::Instant;
use monscope_core::mon::rank::MONITORS_MAX;
use monscope_core::text::Lang;
use monscope_view::source::recording::{Election, Event, Monitor, Period, Recording, Status};
use monscope_view::stage::provenance::EvidenceLevel;

use super::events::DescribedEvent;
use super::{events, time_of};
use crate::evidence::logs::{Kind, Run, State, StatePeriod, TimeBounds};

/// Builds a recording from logs, with the events described in `lang`.
pub(crate) fn from_log_run(log_run: &Run, lang: Lang) -> Recording {
    let mut recording = from_log_run_without_events(log_run);
    let id_map = MonitorIdMap::from_log_run(log_run);
    let to_event = |DescribedEvent { at, text, certainty, incident, monitors, cause, quoted_lines }| Event {
        at: time_of(&recording, at).as_micros(),
        known: certainty,
        text,
        incident: incident.map(|kind| kind.name().to_owned()),
        monitors: id_map.ids_of(&monitors),
        cause,
        lines: quoted_lines,
    };
    recording.events = events::describe_events(log_run, lang).into_iter().map(to_event).collect();
    recording
}

/// Builds a recording without the events, which depend on the language.
fn from_log_run_without_events(log_run: &Run) -> Recording {
    let id_map = MonitorIdMap::from_log_run(log_run);
    let to_offset_us = |at| offset_us(log_run, at);

    let elections = log_run.elections.iter().map(|election| Election {
        at: to_offset_us(election.at),
        won_at: election.won_at.map(to_offset_us),
        winner: election.won_by.and_then(|mon| id_map.id_of(mon)),
        quorum: election.quorum.as_deref().and_then(|quorum| id_map.ids_of_all(quorum)).unwrap_or_default(),
        epoch: election.epoch,
    });
    let votes = log_run
        .votes
        .iter()
        .filter_map(|vote| Some((to_offset_us(vote.at), id_map.id_of(vote.from)?, id_map.id_of(vote.to)?)));
    let outages = log_run.outages.iter().map(|outage| (to_offset_us(outage.from), outage.to.map(to_offset_us)));
    let mut recording = Recording {
        start_us: log_run.from.unwrap_or_default().0,
        end_us: to_offset_us(log_run.to.unwrap_or_default()),
        names: id_map.log_indices.iter().map(|mon| log_run.name(*mon).to_owned()).collect(),
        monitors: (0..).zip(&id_map.log_indices).map(|(id, mon)| build_monitor(log_run, id, *mon)).collect(),
        elections: elections.collect(),
        votes: votes.collect(),
        outages: outages.collect(),
        ..Recording::default()
    };
    add_incidents(&mut recording, log_run, &id_map);

    let first_election_us = recording.elections.first().map_or(0, |election| election.at);
    for monitor in &mut recording.monitors {
        backfill_initial_role(monitor, first_election_us);
    }
    recording
}

fn add_incidents(recording: &mut Recording, log_run: &Run, id_map: &MonitorIdMap) {
    let mut incidents: Vec<_> = log_run
        .incidents()
        .map(|(kind, mons, time_range)| {
            let at = incident_time(log_run, kind, time_range);
            (offset_us(log_run, at), kind, id_map.ids_of(mons))
        })
        .collect();
    incidents.sort_by_key(|(at_us, ..)| *at_us);

    for (at_us, kind, ids) in incidents {
        add_process_change(recording, at_us, kind, &ids);
        add_network_change(recording, at_us, kind, &ids);
    }
}

/// Records an incident if it is a start, a stop, a `quorum exit` or a `quorum enter`.
fn add_process_change(recording: &mut Recording, at_us: u64, kind: Kind, ids: &[u8]) {
    for id in ids {
        let monitor = &mut recording.monitors[usize::from(*id)];
        match kind {
            Kind::Restart => {
                monitor.starts.push(at_us);
                monitor.exits.push((at_us, false));
            }
            Kind::QuorumExit | Kind::QuorumEnter => monitor.exits.push((at_us, kind == Kind::QuorumExit)),
            Kind::Lost | Kind::Freeze => monitor.stops.push(at_us),
            kind if kind.is_exit() => monitor.stops.push(at_us),
            _ => {}
        }
    }
}

/// Updates the list of broken links if an incident breaks or restores connectivity.
fn add_network_change(recording: &mut Recording, at_us: u64, kind: Kind, ids: &[u8]) {
    let previous_cuts = recording.cuts.last().map_or(&[][..], |(_, cuts)| cuts);
    let mut cuts = previous_cuts.to_vec();
    match (kind, ids) {
        (Kind::BrokenLink, &[a, b]) => cuts.push((a, b)),
        (Kind::CutOff, _) => {
            let other_ids = (0..recording.monitors.len() as u8).filter(|id| !ids.contains(id));
            cuts.extend(other_ids.flat_map(|other| ids.iter().map(move |id| (*id, other))));
        }
        (Kind::Back, _) => cuts.retain(|(a, b)| !ids.contains(a) && !ids.contains(b)),
        _ => return,
    }

    cuts.sort_unstable();
    cuts.dedup();
    if cuts != previous_cuts {
        recording.cuts.push((at_us, cuts));
    }
}

/// If the monitor is seen as leader or peon before the first election, assumes that it had that role from the
/// start, because a change of role would have been logged.
fn backfill_initial_role(monitor: &mut Monitor, first_election_us: u64) {
    let [first, second, ..] = monitor.periods[..] else { return };
    if first.status != Status::Unknown {
        return;
    }

    let has_restarted = monitor.starts.first().is_some_and(|at| *at <= second.start_us);
    if second.status.is_in_quorum() && second.start_us < first_election_us && !has_restarted {
        monitor.periods.remove(0);
        monitor.periods[0] =
            Period { start_us: first.start_us, status: second.status, certainty: EvidenceLevel::Inferred };
    }
}

/// Converts a timestamp to microseconds from the start of the logs.
fn offset_us(log_run: &Run, at: Instant) -> u64 {
    u64::try_from(at.since(log_run.from.unwrap_or_default())).unwrap_or_default()
}

/// Picks a time for an incident, for which the logs give only a range. The default is the end of that range, when the
/// incident has certainly happened.
fn incident_time(log_run: &Run, kind: Kind, time_range: TimeBounds) -> Instant {
    match kind {
        Kind::Restart => time_range.from,
        // Date a monitor's return at the start of the election that it joins, because it must be reachable by then.
        Kind::Back => {
            let earlier_count = log_run.elections.partition_point(|election| election.at <= time_range.to);
            match log_run.elections[..earlier_count].last() {
                Some(election) if election.at > time_range.from => election.at,
                _ => time_range.to,
            }
        }
        _ => time_range.to,
    }
}

fn build_monitor(log_run: &Run, id: u8, log_mon_index: usize) -> Monitor {
    let logged_monitor = &log_run.monitors[log_mon_index];
    let state_periods = log_run.states.get(log_mon_index).into_iter().flatten();
    Monitor {
        rank: Some(logged_monitor.rank.or(logged_monitor.guessed_rank).unwrap_or(id)),
        is_rank_known: logged_monitor.rank.is_some(),
        periods: state_periods.map(|period| build_period(offset_us(log_run, period.from), period)).collect(),
        ..Monitor::default()
    }
}

fn build_period(start_us: u64, state_period: &StatePeriod) -> Period {
    let status = match state_period.state {
        State::Leader => Status::Leader,
        State::Peon => Status::Peon,
        State::Electing => Status::Electing,
        State::Outside => Status::Outside,
        State::Down => Status::Down,
        State::Unknown => return Period { start_us, status: Status::Unknown, certainty: EvidenceLevel::Unknown },
    };
    Period { start_us, status, certainty: state_period.certainty.into() }
}

/// Maps a recording's monitor IDs, which are in rank order, to indices into [`Run::monitors`].
struct MonitorIdMap {
    log_indices: Vec<usize>,
}

impl MonitorIdMap {
    fn from_log_run(log_run: &Run) -> Self {
        Self { log_indices: log_run.members().into_iter().take(MONITORS_MAX).collect() }
    }

    fn id_of(&self, log_mon_index: usize) -> Option<u8> {
        self.log_indices.iter().position(|member| *member == log_mon_index).map(|id| id as u8)
    }

    /// Returns `None` if a monitor has no ID, because the others would look like a smaller group.
    fn ids_of_all(&self, log_mon_indices: &[usize]) -> Option<Vec<u8>> {
        log_mon_indices.iter().map(|mon| self.id_of(*mon)).collect()
    }

    fn ids_of(&self, log_mon_indices: &[usize]) -> Vec<u8> {
        log_mon_indices.iter().filter_map(|mon| self.id_of(*mon)).collect()
    }
}
