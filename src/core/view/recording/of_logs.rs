//! Builds a recording from analyzed logs.

use super::events::{self, DescribedEvent};
use super::{Election, Event, Monitor, Period, Recording, Status};
use crate::input::logs::{Instant, Kind, Run, State, Stretch};
use crate::mon::rank::MONITORS_MAX;
use crate::text::Lang;
use crate::view::Known;

impl Recording {
    /// Builds a recording from logs, with the events described in `lang`.
    pub(crate) fn from_run(run: &Run, lang: Lang) -> Self {
        let mut recording = Self::from_run_without_events(run);
        let members = Members::from_run(run);
        let to_event = |DescribedEvent { at, text, known, incident, monitors, cause, lines }| Event {
            at: recording.time_of(at).0,
            known,
            text,
            incident: incident.map(|kind| kind.name().to_owned()),
            monitors: members.ids(&monitors),
            cause,
            lines,
        };
        recording.events = events::describe_events(run, lang).into_iter().map(to_event).collect();
        recording
    }

    /// Builds a recording without the events, which depend on the language.
    pub(crate) fn from_run_without_events(run: &Run) -> Self {
        let (members, start) = (Members::from_run(run), run.from.unwrap_or_default());
        let to_offset_us = |at: Instant| u64::try_from(at.since(start)).unwrap_or_default();
        let build_monitor = |(id, mon): (u8, &usize)| Monitor {
            rank: run.monitors[*mon].rank.or(Some(id)),
            is_rank_known: run.monitors[*mon].rank.is_some(),
            periods: run
                .states
                .get(*mon)
                .into_iter()
                .flatten()
                .map(|stretch| build_period(to_offset_us(stretch.from), stretch))
                .collect(),
            ..Monitor::default()
        };
        let elections = run.elections.iter().map(|election| Election {
            at: to_offset_us(election.at),
            won_at: election.won_at.map(to_offset_us),
            winner: election.won_by.and_then(|mon| members.id(mon)),
            quorum: members.ids(election.quorum.as_deref().unwrap_or_default()),
            epoch: election.epoch,
        });
        let votes = run.votes.iter();
        let mut recording = Self {
            start_us: start.0,
            end_us: to_offset_us(run.to.unwrap_or_default()),
            names: members.0.iter().map(|mon| run.name(*mon).to_owned()).collect(),
            monitors: (0..).zip(&members.0).map(build_monitor).collect(),
            elections: elections.collect(),
            votes: votes
                .filter_map(|vote| Some((to_offset_us(vote.at), members.id(vote.from)?, members.id(vote.to)?)))
                .collect(),
            outages: run
                .outages
                .iter()
                .map(|outage| (to_offset_us(outage.from), outage.to.map(to_offset_us)))
                .collect(),
            ..Self::default()
        };
        // The logs give only a time range for an incident. By default, use the end of that range, when the incident has
        // certainly happened.
        let incidents = run.incidents().map(|(kind, mons, when)| {
            let at = match kind {
                Kind::Restart => when.from,
                // Date a monitor's return at the start of the election that it joins, because it must be reachable by
                // then.
                Kind::Back => {
                    let earlier = &run.elections[..run.elections.partition_point(|election| election.at <= when.to)];
                    earlier.last().map(|election| election.at).filter(|at| *at > when.from).unwrap_or(when.to)
                }
                _ => when.to,
            };
            (to_offset_us(at), kind, members.ids(mons))
        });
        let mut incidents: Vec<_> = incidents.collect();
        incidents.sort_by_key(|(at, ..)| *at);
        for (at, kind, ids) in incidents {
            recording.add_process_change(at, kind, &ids);
            recording.add_network_change(at, kind, &ids);
        }
        let first_election_us = recording.elections.first().map_or(0, |election| election.at);
        recording.monitors.iter_mut().for_each(|monitor| monitor.extend_first_role(first_election_us));
        recording
    }

    /// Records an incident if it is a start, a stop, a `quorum exit` or a `quorum enter`.
    fn add_process_change(&mut self, at: u64, kind: Kind, ids: &[u8]) {
        for id in ids {
            let monitor = &mut self.monitors[usize::from(*id)];
            match kind {
                Kind::Restart => {
                    monitor.starts.push(at);
                    monitor.exits.push((at, false));
                }
                Kind::QuorumExit | Kind::QuorumEnter => monitor.exits.push((at, kind == Kind::QuorumExit)),
                Kind::Stop
                | Kind::Crash
                | Kind::DiskFull
                | Kind::OutOfMemory
                | Kind::Shutdown
                | Kind::Lost
                | Kind::Freeze => monitor.stops.push(at),
                _ => {}
            }
        }
    }

    /// Updates the list of broken links if an incident breaks or restores connectivity.
    fn add_network_change(&mut self, at: u64, kind: Kind, ids: &[u8]) {
        let previous_cuts = self.cuts.last().map_or(&[][..], |(_, cuts)| cuts);
        let mut cuts = previous_cuts.to_vec();
        match (kind, ids) {
            (Kind::BrokenLink, &[a, b]) => cuts.push((a, b)),
            (Kind::CutOff, _) => {
                let others = (0..self.monitors.len() as u8).filter(|id| !ids.contains(id));
                cuts.extend(others.flat_map(|other| ids.iter().map(move |id| (*id, other))));
            }
            (Kind::Back, _) => cuts.retain(|(a, b)| !ids.contains(a) && !ids.contains(b)),
            _ => return,
        }
        cuts.sort_unstable();
        cuts.dedup();
        if cuts != previous_cuts {
            self.cuts.push((at, cuts));
        }
    }
}

impl Monitor {
    /// If the monitor is seen as leader or peon before the first election, assumes that it had that role from the
    /// start, because a change of role would have been logged.
    fn extend_first_role(&mut self, first_election_us: u64) {
        if let [Period(start, Status::Unknown, _), Period(from, Status::Leader | Status::Peon, _), ..] =
            self.periods[..]
            && from < first_election_us
            && self.starts.first().is_none_or(|at| *at > from)
        {
            self.periods.remove(0);
            self.periods[0] = Period(start, self.periods[0].1, Known::Concluded);
        }
    }
}

fn build_period(start_us: u64, stretch: &Stretch) -> Period {
    let status = match stretch.state {
        State::Leader => Status::Leader,
        State::Peon => Status::Peon,
        State::Electing => Status::Electing,
        State::Outside => Status::Outside,
        State::Down => Status::Down,
        State::Unknown => return Period(start_us, Status::Unknown, Known::Unknown),
    };
    Period(start_us, status, stretch.is.into())
}

/// Maps a recording's monitor IDs, which are in rank order, to indices into [`Run::monitors`].
struct Members(Vec<usize>);

impl Members {
    fn from_run(run: &Run) -> Self {
        Self(run.members().into_iter().take(MONITORS_MAX).collect())
    }

    fn id(&self, mon: usize) -> Option<u8> {
        self.0.iter().position(|member| *member == mon).map(|id| id as u8)
    }

    fn ids(&self, mons: &[usize]) -> Vec<u8> {
        mons.iter().filter_map(|mon| self.id(*mon)).collect()
    }
}
