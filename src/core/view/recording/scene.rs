//! Converts a recording into scenes for the cluster view and data for the timeline.

use std::num::NonZeroU32;

use super::{Election, Monitor, Origin, Period, QuorumStatus, Recording, Status, items_up_to};
use crate::mon::{MonId, Rank, Span, State, Time};
use crate::player::phases::finding_mark::MarkSymbol;
use crate::sim::EventId;
use crate::view::stage::overlay::MonitorOverlay;
use crate::view::timeline::facts::Step;
use crate::view::timeline::{Annotations, Facts, Folding, LaneAnnotations};
use crate::view::{Known, MonScene, Provenance, Scene};

/// The assumed duration of a real election. The timeline draws this duration as wide as one message's latency in a
/// simulation.
const TYPICAL_ELECTION_TIME: Span = Span::from_secs(2);

impl Monitor {
    /// Returns the monitor's state at `now`, and whether that state was logged or inferred.
    pub(super) fn status_at(&self, now: Time) -> (Status, Known) {
        let period = items_up_to(&self.periods, now, |period| period.0).last();
        let (status, certainty) = period.map_or((Status::Unknown, Known::Unknown), |period| (period.1, period.2));
        match status {
            // Infer the electing state, in which a monitor stays after `quorum exit`.
            Status::Outside | Status::Unknown if self.has_exited_quorum(now) => (Status::Electing, Known::Concluded),
            _ => (status, certainty),
        }
    }

    fn has_exited_quorum(&self, now: Time) -> bool {
        items_up_to(&self.exits, now, |exit| exit.0).last().is_some_and(|(_, has_exited)| *has_exited)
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
            if let MarkSymbol::Link(peer) = mark.symbol
                && let cut = (MonId(mark.monitor), MonId(peer))
                && !scene.cuts.contains(&cut)
            {
                scene.cuts.push(cut);
            }
        }
        scene
    }

    fn scene_without_findings(&self, now: Time) -> Scene {
        let (votes, election) = (self.votes_at(now), self.last_victory(now));
        let monitors = (0..self.monitors.len()).map(|id| self.mon_scene(id, now, &votes, election));
        let monitors: Vec<MonScene> = monitors.collect();
        let outage = items_up_to(&self.outages, now, |outage| outage.0).last();
        let outage = outage.filter(|(_, to)| to.is_none_or(|to| now.0 < to));
        let may_have_leader =
            outage.is_none() && matches!(self.origin, Origin::Logs | Origin::Status(QuorumStatus::Present));
        // Prefer a leader in the latest quorum, because a deposed leader may still report that it leads.
        let leaders = || monitors.iter().filter(|mon| may_have_leader && mon.state == Some(State::Leader));
        let leader = leaders().find(|mon| !mon.quorum.is_empty()).or_else(|| leaders().next());
        let cuts = items_up_to(&self.cuts, now, |change| change.0).last().into_iter().flat_map(|(_, cuts)| cuts);
        Scene {
            now,
            leader: leader.map(|mon| mon.id),
            // Report at least 1 µs, because an outage since time zero is treated as cluster startup.
            unwritable_since: outage.map(|(from, _)| Time((*from).max(1))),
            cuts: cuts.flat_map(|&(a, b)| [(MonId(a), MonId(b)), (MonId(b), MonId(a))]).collect(),
            groups: self.groups.iter().map(|group| group.iter().copied().map(MonId).collect()).collect(),
            monitors,
            ..Scene::default()
        }
    }

    /// Returns how certain each monitor's displayed state and rank are at `now`.
    pub fn provenance(&self, now: Time) -> Vec<Provenance> {
        if let Some(latest) = self.latest_state_at(now) {
            return latest.provenance(now);
        }
        let provenance_of = |(id, monitor): (u8, &Monitor)| {
            let (status, certainty) = monitor.status_at(now);
            let is_running =
                self.origin == Origin::Logs && status == Status::Unknown && self.is_marked_running(id, now);
            let certainty = if is_running { Known::Concluded } else { certainty };
            let is_only_known_out_of_quorum = matches!(status, Status::Outside | Status::Missing);
            Provenance {
                known: certainty,
                is_only_out: is_only_known_out_of_quorum,
                is_rank_known: monitor.is_rank_known,
            }
        };
        (0..).zip(&self.monitors).map(provenance_of).collect()
    }

    fn last_victory(&self, now: Time) -> Option<&Election> {
        let is_won = |election: &&Election| election.winner.is_some() && election.won_at.is_none_or(|at| at <= now.0);
        items_up_to(&self.elections, now, |election| election.at).iter().rfind(is_won)
    }

    /// Returns the candidate that each monitor last voted for in the current election, indexed by voter ID.
    fn votes_at(&self, now: Time) -> Vec<Option<usize>> {
        let mut votes = vec![None; self.monitors.len()];
        let election_start_us =
            items_up_to(&self.elections, now, |election| election.at).last().map_or(u64::MAX, |election| election.at);
        for (_, voter, candidate) in
            items_up_to(&self.votes, now, |vote| vote.0).iter().rev().take_while(|vote| vote.0 >= election_start_us)
        {
            if let Some(vote) = votes.get_mut(usize::from(*voter)) {
                vote.get_or_insert(usize::from(*candidate));
            }
        }
        votes
    }

    fn mon_scene(&self, id: usize, now: Time, votes: &[Option<usize>], election: Option<&Election>) -> MonScene {
        let monitor = &self.monitors[id];
        let state = monitor.status_at(now).0.state();
        let rank_of = |id: usize| self.monitors.get(id)?.rank.map(Rank);
        let in_quorum = state.is_some_and(State::in_quorum);
        let is_participating = state != Some(State::Electing) || !monitor.has_exited_quorum(now);
        let is_electing = state == Some(State::Electing) && is_participating;
        let acked_candidate = votes[id].filter(|_| is_electing);
        let voters: Vec<usize> = (0..votes.len()).filter(|voter| *voter == id || votes[*voter] == Some(id)).collect();
        // Treat a monitor as a candidate only if a peer's vote for it was logged.
        let is_candidate = is_electing && acked_candidate.is_none() && voters.len() > 1;
        let election = election
            .filter(|election| in_quorum && (election.quorum.is_empty() || election.quorum.contains(&(id as u8))));
        MonScene {
            id: MonId(id as u8),
            name: self.names.get(id).cloned().unwrap_or_default(),
            rank: rank_of(id),
            state,
            epoch: monitor.epoch.or_else(|| election?.epoch),
            electing_me: is_candidate,
            acked_me: voters.into_iter().filter(|_| is_candidate).filter_map(rank_of).collect(),
            leader_acked: acked_candidate.and_then(rank_of),
            leader: election.and_then(|election| rank_of(election.winner?.into())),
            quorum: election
                .iter()
                .flat_map(|election| &election.quorum)
                .filter_map(|mon| rank_of((*mon).into()))
                .collect(),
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
            for Period(at, status, _) in &monitor.periods {
                let event = EventId(NonZeroU32::MIN);
                facts.step(MonId(id), Step { at: Time(*at), event, state: status.state(), epoch: None, boots: false });
            }
        }
        let writability_changes = self.outages.iter().flat_map(|&(from, to)| [(Some(from), false), (to, true)]);
        facts
            .set_writable(writability_changes.filter_map(|(at, is_writable)| Some((Time(at?), is_writable))).collect());
        let election_spans =
            self.elections.iter().map(|election| (election.at, election.won_at.unwrap_or(election.at)));
        let start_stop_times = self.monitors.iter().flat_map(|monitor| monitor.starts.iter().chain(&monitor.stops));
        let event_times_us = start_stop_times.copied().chain(self.events.iter().map(|event| event.at));
        let mut active_periods: Vec<(u64, u64)> = election_spans.chain(event_times_us.map(|at| (at, at))).collect();
        // Sort first, because `Facts::open` takes quadratic time on unsorted periods.
        active_periods.sort_unstable();
        for (from, to) in active_periods {
            facts.open(Time(from), Time(to));
        }
        facts.until = self.end();
        facts.set_annotations(Annotations {
            clock: self.wall_clock(),
            election_times: self
                .elections
                .iter()
                .map(|election| Time(election.won_at.unwrap_or(election.at)))
                .collect(),
            lanes: self.monitors.iter().map(|monitor| self.lane_annotations(monitor)).collect(),
        });
        facts
    }

    fn lane_annotations(&self, monitor: &Monitor) -> LaneAnnotations {
        let period_ends = monitor.periods.iter().skip(1).map(|next| next.0).chain([self.end_us]);
        let inferred_periods = monitor.periods.iter().zip(period_ends).filter(|(period, _)| period.2 != Known::InLog);
        LaneAnnotations {
            uncertain_periods: inferred_periods
                .map(|(period, to)| (Time(period.0), Time(to), period.1.state()))
                .collect(),
            start_times: monitor.starts.iter().copied().map(Time).collect(),
            stop_times: monitor.stops.iter().copied().map(Time).collect(),
        }
    }

    /// Every instant at which the scene or the log changes, in order.
    pub(super) fn change_times_us(&self) -> Vec<u64> {
        let monitors = self.monitors.iter();
        let period_starts = monitors.clone().flat_map(|monitor| &monitor.periods).map(|period| period.0);
        let mark_boundaries = self.marks.iter().flat_map(|mark| &mark.spans).flat_map(|span| [span.start, span.end]);
        let mut times_us: Vec<u64> = period_starts
            .chain(monitors.flat_map(|monitor| &monitor.exits).map(|exit| exit.0))
            .chain(self.votes.iter().map(|vote| vote.0))
            .chain(self.cuts.iter().map(|change| change.0))
            .chain(self.outages.iter().flat_map(|&(from, to)| [Some(from), to]).flatten())
            .chain(self.events.iter().map(|event| event.at))
            .chain(mark_boundaries.filter(|at| *at <= self.end_us))
            .chain(self.real.iter().flat_map(|real_run| &real_run.events).map(|(at, ..)| at.0))
            .chain(self.latest_state_start_us())
            .collect();
        times_us.sort_unstable();
        times_us.dedup();
        times_us
    }
}
