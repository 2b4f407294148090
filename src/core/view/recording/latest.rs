//! Ends a recording of logs with the state in the report, which also takes status output into account.

use super::{Monitor, Origin, Period, Quorum, Recording, Status};
use crate::mon::Time;
use crate::mon::rank::MONITORS_MAX;
use crate::view::Known;

/// Status output has no timestamp, so it is placed directly after the logs.
const LATEST_US: u64 = 1_000;

impl Recording {
    /// Appends `latest`, the result of [`Self::of_report`], unless the logs end in that state anyway.
    pub(in crate::view) fn end_with(&mut self, mut latest: Self) {
        if self.ends_like(&latest) {
            return;
        }
        let ids = (0..latest.names.len()).map(|id| self.find_or_add(&latest, id));
        let Some(ids) = ids.collect::<Option<Vec<u8>>>() else { return };
        latest.renumber(&ids, &self.names);
        // While the elections repeat, the broken links that explain them still apply.
        if latest.origin == Origin::Status(Quorum::Unstable) {
            latest.cuts.extend(self.cuts.last().cloned());
        }
        self.end_us += LATEST_US;
        self.latest = Some(Box::new(latest));
    }

    /// The appended state, if `now` is after the logs.
    pub(super) fn latest_at(&self, now: Time) -> Option<&Self> {
        self.latest.as_deref().filter(|_| self.latest_from() <= Some(now.0))
    }

    /// The first instant after the logs, if a state was appended.
    pub(super) fn latest_from(&self) -> Option<u64> {
        self.latest.as_ref().map(|_| self.end_us.saturating_sub(LATEST_US) + 1)
    }

    fn ends_like(&self, latest: &Self) -> bool {
        let end = self.end();
        let leader = |it: &Self| it.scene(end).leader.map(|id| it.names[id.index()].clone());
        let agrees = |(name, monitor): (&String, &Monitor)| {
            let logged = self.id_of(name).map_or(Status::Unknown, |id| self.monitors[id].status(end).0);
            match monitor.status(end).0 {
                Status::Unknown => true,
                Status::Missing => !matches!(logged, Status::Leader | Status::Peon | Status::Unknown),
                reported => reported == logged,
            }
        };
        leader(self) == leader(latest) && latest.names.iter().zip(&latest.monitors).all(agrees)
    }

    fn id_of(&self, name: &str) -> Option<usize> {
        self.names.iter().position(|known| known == name)
    }

    /// This recording's id for a monitor of `latest`. `None` if there is no room for another monitor.
    fn find_or_add(&mut self, latest: &Self, id: usize) -> Option<u8> {
        let name = &latest.names[id];
        // Logs identify some monitors only by rank.
        let rank = latest.monitors[id].rank.map(|rank| rank.to_string()).filter(|it| latest.id_of(it).is_none());
        if let Some(known) = self.id_of(name).or_else(|| self.id_of(&rank?)) {
            self.names[known].clone_from(name);
            return Some(known as u8);
        }
        let free_rank = (0..MONITORS_MAX as u8).find(|rank| self.monitors.iter().all(|it| it.rank != Some(*rank)));
        (self.names.len() < MONITORS_MAX).then(|| {
            let (rank, periods) =
                (latest.monitors[id].rank.and(free_rank), vec![Period(0, Status::Unknown, Known::Unknown)]);
            self.names.push(name.clone());
            self.monitors.push(Monitor { rank, periods, ..Monitor::default() });
            self.names.len() as u8 - 1
        })
    }

    /// Moves the monitors of a single instant to `ids`, which are indices into `names`.
    fn renumber(&mut self, ids: &[u8], names: &[String]) {
        let monitors = std::mem::replace(&mut self.monitors, vec![Monitor::default(); names.len()]);
        for (monitor, id) in monitors.into_iter().zip(ids) {
            self.monitors[usize::from(*id)] = monitor;
        }
        let elected = self.elections.iter_mut().flat_map(|it| it.winner.iter_mut().chain(&mut it.quorum));
        elected.chain(self.groups.iter_mut().flatten()).for_each(|id| *id = ids[usize::from(*id)]);
        self.names = names.to_vec();
    }
}
