//! Judges by their causes whether the elections were normal.

use super::incidents::{Incident, Timeline};
use crate::input::logs::parse::instant::SECOND;
use crate::input::logs::run::{Election, Kind, Reason, Run};
use crate::text::{Phrase, Said};

/// A stopped monitor is detected as down within 13 s, and one that starts can take a few elections to get in.
const MAINTENANCE_EFFECT: i64 = 30 * SECOND;
const MAINTENANCE: [Kind; 5] = [Kind::Shutdown, Kind::Restart, Kind::QuorumExit, Kind::QuorumEnter, Kind::Monmap];

pub(in crate::input) fn verdict(run: &Run, incidents: &[Incident]) -> Said {
    let maintenance = Timeline::of(incidents, |incident| MAINTENANCE.contains(&incident.kind));
    let is_maintenance = |election: &&Election| {
        matches!(election.reason, Reason::Restart | Reason::QuorumExit | Reason::QuorumEnter | Reason::Monmap)
            || !maintenance.ending(election.at.plus(-MAINTENANCE_EFFECT), election.at).is_empty()
    };
    let is_fault = |it: &Incident| !MAINTENANCE.contains(&it.kind) && !matches!(it.kind, Kind::Back | Kind::Writes);
    let unexplained: Vec<&Election> = run.elections.iter().filter(|election| !is_maintenance(election)).collect();
    if run.quorum_lost_at().is_some() || unexplained.iter().any(|election| election.reason != Reason::Unknown) {
        return Phrase::LogsNotNormal.into();
    }
    if incidents.iter().any(is_fault) {
        return Phrase::LogsFaults.into();
    }
    if !unexplained.is_empty() {
        return Phrase::LogsMaybeNormal.into();
    }
    let Some((_, quorum)) = run.last_quorum() else { return Phrase::LogsNormal.into() };
    let is_removed = |mon: &usize| incidents.iter().any(|it| it.is_removal() && it.monitors == [*mon]);
    let absent: Vec<usize> =
        run.members().into_iter().filter(|mon| !quorum.contains(mon) && !is_removed(mon)).collect();
    if absent.is_empty() { Phrase::LogsNormal.into() } else { Phrase::LogsStillOut.with("mons", run.names(&absent)) }
}
