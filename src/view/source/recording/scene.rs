//! Converts a recording into scenes for the cluster view and data for the timeline.

use std::num::NonZeroU32;

use monscope_core::mon::{MonId, Rank, Span, State, Time};
use monscope_core::player::phases::finding_mark::MarkSymbol;
use monscope_core::sim::EventId;

use super::{Election, Monitor, Origin, Period, QuorumStatus, Recording, Status, items_up_to};
use crate::stage::overlay::MonitorOverlay;
use crate::stage::provenance::{EvidenceLevel, Provenance};
use crate::stage::scene::{MonScene, Scene};
use crate::timeline::{Annotations, Facts, Folding, LaneAnnotations, Step};

/// The assumed duration of a real election. The timeline draws this duration as wide as one message's latency in a
/// simulation.
const TYPICAL_ELECTION_TIME: Span = Span::from_secs(2);

impl Monitor {
    /// Returns the monitor's state at `now`, and whether that state was logged or inferred.
    pub fn status_at(&self, now: Time) -> (Status, EvidenceLevel) {
        let (status, certainty) = match items_up_to(&self.periods, now, |period| period.start_us).last() {
            Some(period) => (period.status, period.certainty),
            None => (Status::Unknown, EvidenceLevel::Unknown),
        };
        match status {
            // Infer the electing state, in which a monitor stays after `quorum exit`.
            Status::Outside | Status::Unknown if self.has_exited_quorum(now) => {
                (Status::Electing, EvidenceLevel::Inferred)
            }
            _ => (status, certainty),
        }
    }

    fn has_exited_quorum(&self, now: Time) -> bool {
        items_up_to(&self.exits, now, |&(at, _)| at).last().is_some_and(|(_, has_exited)| *has_exited)
    }
}

impl Recording {
    pub fn scene(&self, now: Time) -> Scene {
        let mut scene = self.latest_state_at(now).unwrap_or(self).scene_without_findings(now);
        if let Some(real_run) = &self.real {
            super::of_real_run::add_logged_details(&mut scene, &real_run.state_at(now));
        }

        scene.focus.findings = self.marks_at(now);
        for mark in scene.focus.findings.iter().filter(|mark| mark.is_active) {
            let MarkSymbol::Link(peer) = mark.symbol else { continue };
            let cut = (MonId(mark.monitor), MonId(peer));
            if !scene.cuts.contains(&cut) {
                scene.cuts.push(cut);
            }
        }
        scene
    }

    fn scene_without_findings(&self, now: Time) -> Scene {
        let votes = self.votes_at(now);
        let last_victory = self.last_victory(now);
        let monitors: Vec<MonScene> =
            (0..self.monitors.len()).map(|id| self.mon_scene(id, now, &votes, last_victory)).collect();

        let outage_start_us = self.outage_start_us(now);
        let may_have_leader =
            outage_start_us.is_none() && matches!(self.origin, Origin::Logs | Origin::Status(QuorumStatus::Present));
        let last_cut_change = items_up_to(&self.cuts, now, |&(at, _)| at).last();
        let cuts = last_cut_change.map_or(&[][..], |(_, cuts)| cuts);
        Scene {
            now,
            leader: if may_have_leader { find_leader(&monitors) } else { None },
            // Report at least 1 µs, because an outage since time zero is treated as cluster startup.
            unwritable_since: outage_start_us.map(|start_us| Time(start_us.max(1))),
            cuts: cuts.iter().flat_map(|&(a, b)| [(MonId(a), MonId(b)), (MonId(b), MonId(a))]).collect(),
            groups: self.groups.iter().map(|group| group.iter().copied().map(MonId).collect()).collect(),
            monitors,
            ..Scene::default()
        }
    }

    /// Returns the start of the outage that is in progress at `now`, if any.
    fn outage_start_us(&self, now: Time) -> Option<u64> {
        let &(from, to) = items_up_to(&self.outages, now, |&(from, _)| from).last()?;
        let is_ongoing = to.is_none_or(|to| now.as_micros() < to);
        is_ongoing.then_some(from)
    }

    /// Returns how certain each monitor's displayed state and rank are at `now`.
    pub fn provenance(&self, now: Time) -> Vec<Provenance> {
        if let Some(latest) = self.latest_state_at(now) {
            return latest.provenance(now);
        }

        let provenance_of = |(id, monitor): (u8, &Monitor)| {
            let (status, certainty) = monitor.status_at(now);
            let is_inferred_running =
                self.origin == Origin::Logs && status == Status::Unknown && self.is_marked_running(id, now);
            Provenance {
                level: if is_inferred_running { EvidenceLevel::Inferred } else { certainty },
                is_only_out: matches!(status, Status::Outside | Status::Missing),
                is_rank_known: monitor.is_rank_known,
            }
        };
        (0..).zip(&self.monitors).map(provenance_of).collect()
    }

    fn last_victory(&self, now: Time) -> Option<&Election> {
        let now_us = now.as_micros();
        let is_won = |election: &&Election| election.winner.is_some() && election.won_at.is_none_or(|at| at <= now_us);
        items_up_to(&self.elections, now, |election| election.at).iter().rfind(is_won)
    }

    /// Returns the candidate that each monitor last voted for in the current election, indexed by voter ID.
    fn votes_at(&self, now: Time) -> Vec<Option<usize>> {
        let mut votes = vec![None; self.monitors.len()];
        let Some(election) = items_up_to(&self.elections, now, |election| election.at).last() else {
            return votes;
        };

        let newest_first = items_up_to(&self.votes, now, |&(at, ..)| at).iter().rev();
        for &(_, voter, candidate) in newest_first.take_while(|(at, ..)| *at >= election.at) {
            if let Some(vote) = votes.get_mut(usize::from(voter)) {
                vote.get_or_insert(usize::from(candidate));
            }
        }
        votes
    }

    fn mon_scene(&self, id: usize, now: Time, votes: &[Option<usize>], last_victory: Option<&Election>) -> MonScene {
        let monitor = &self.monitors[id];
        let (status, _) = monitor.status_at(now);
        let state = status.state();
        let rank_of = |id: usize| self.monitors.get(id)?.rank.map(Rank);

        let is_participating = state != Some(State::Electing) || !monitor.has_exited_quorum(now);
        let is_electing = state == Some(State::Electing) && is_participating;
        let acked_candidate = if is_electing { votes[id] } else { None };
        let voters: Vec<usize> = (0..votes.len()).filter(|voter| *voter == id || votes[*voter] == Some(id)).collect();
        // Treat a monitor as a candidate only if a peer's vote for it was logged.
        let is_candidate = is_electing && acked_candidate.is_none() && voters.len() > 1;

        // The election that formed the monitor's quorum. An election whose quorum is unknown is assumed to be that one.
        let in_quorum = state.is_some_and(State::in_quorum);
        let election = last_victory
            .filter(|election| in_quorum && (election.quorum.is_empty() || election.quorum.contains(&(id as u8))));
        let quorum = election.map_or(&[][..], |election| &election.quorum);

        MonScene {
            id: MonId(id as u8),
            name: self.names.get(id).cloned().unwrap_or_default(),
            rank: rank_of(id),
            state,
            epoch: monitor.epoch.or_else(|| election?.epoch),
            electing_me: is_candidate,
            acked_me: if is_candidate { voters.into_iter().filter_map(rank_of).collect() } else { Vec::new() },
            leader_acked: acked_candidate.and_then(rank_of),
            leader: election.and_then(|election| rank_of(election.winner?.into())),
            quorum: quorum.iter().filter_map(|mon| rank_of(usize::from(*mon))).collect(),
            participating: is_participating,
            paused: false,
            active: true,
            outside_quorum: 0,
            down: None,
            timer: None,
            overlay: MonitorOverlay::default(),
        }
    }

    /// Builds the data from which the timeline is drawn.
    pub(crate) fn timeline_data(&self) -> Facts {
        let mut facts = Facts::new(self.names.clone(), Folding::new(TYPICAL_ELECTION_TIME, TYPICAL_ELECTION_TIME));
        for (id, monitor) in (0..).zip(&self.monitors) {
            for Period { start_us: at, status, .. } in &monitor.periods {
                // A recording has no trace events, so the id is a placeholder.
                let event = EventId(NonZeroU32::MIN);
                facts.step(MonId(id), Step { at: Time(*at), event, state: status.state(), epoch: None, boots: false });
            }
        }
        facts.set_writable(self.outage_boundaries());
        for (from, to) in self.active_periods_us() {
            facts.open(Time(from), Time(to));
        }
        facts.until = self.end();

        let election_times = self.elections.iter().map(|election| Time(election.won_at.unwrap_or(election.at)));
        facts.set_annotations(Annotations {
            clock: self.wall_clock(),
            election_times: election_times.collect(),
            lanes: self.monitors.iter().map(|monitor| self.lane_annotations(monitor)).collect(),
        });
        facts
    }

    /// Returns the times at which map updates became blocked (`false`) or possible (`true`).
    fn outage_boundaries(&self) -> Vec<(Time, bool)> {
        let mut boundaries = Vec::new();
        for &(from, to) in &self.outages {
            boundaries.push((Time(from), false));
            if let Some(to) = to {
                boundaries.push((Time(to), true));
            }
        }
        boundaries
    }

    /// Returns the start and end of each election, start, stop and event, which the timeline must not compress.
    fn active_periods_us(&self) -> Vec<(u64, u64)> {
        let election_spans =
            self.elections.iter().map(|election| (election.at, election.won_at.unwrap_or(election.at)));
        let start_stop_times = self.monitors.iter().flat_map(|monitor| monitor.starts.iter().chain(&monitor.stops));
        let event_times_us = start_stop_times.copied().chain(self.events.iter().map(|event| event.at));

        let mut periods: Vec<(u64, u64)> = election_spans.chain(event_times_us.map(|at| (at, at))).collect();
        // Sort them, because `Facts::open` takes quadratic time on unsorted periods.
        periods.sort_unstable();
        periods
    }

    fn lane_annotations(&self, monitor: &Monitor) -> LaneAnnotations {
        let period_ends = monitor.periods.iter().skip(1).map(|period| period.start_us).chain([self.end_us]);
        let uncertain_periods = monitor
            .periods
            .iter()
            .zip(period_ends)
            .filter(|(period, _)| period.certainty != EvidenceLevel::Observed)
            .map(|(period, end_us)| (Time(period.start_us), Time(end_us), period.status.state()));
        LaneAnnotations {
            uncertain_periods: uncertain_periods.collect(),
            start_times: monitor.starts.iter().copied().map(Time).collect(),
            stop_times: monitor.stops.iter().copied().map(Time).collect(),
        }
    }

    /// Every instant at which the scene or the log changes, in order.
    pub(super) fn change_times_us(&self) -> Vec<u64> {
        let period_starts = self.monitors.iter().flat_map(|monitor| &monitor.periods).map(|period| period.start_us);
        let mark_boundaries = self.marks.iter().flat_map(|mark| &mark.spans).flat_map(|span| [span.start, span.end]);
        let mut times_us: Vec<u64> = period_starts
            .chain(self.monitors.iter().flat_map(|monitor| &monitor.exits).map(|&(at, _)| at))
            .chain(self.votes.iter().map(|&(at, ..)| at))
            .chain(self.cuts.iter().map(|&(at, _)| at))
            .chain(self.outages.iter().flat_map(|&(from, to)| [Some(from), to]).flatten())
            .chain(self.events.iter().map(|event| event.at))
            .chain(mark_boundaries.filter(|at| *at <= self.end_us))
            .chain(self.real.iter().flat_map(|real_run| &real_run.events).map(|(at, ..)| at.as_micros()))
            .chain(self.latest_state_start_us())
            .collect();
        times_us.sort_unstable();
        times_us.dedup();
        times_us
    }
}

/// Prefers a leader in the latest quorum, because a deposed leader may still report that it leads.
fn find_leader(monitors: &[MonScene]) -> Option<MonId> {
    let leaders = || monitors.iter().filter(|mon| mon.state == Some(State::Leader));
    let leader = leaders().find(|mon| !mon.quorum.is_empty()).or_else(|| leaders().next())?;
    Some(leader.id)
}
