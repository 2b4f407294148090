//! What the loss of a monitor costs, and its restart.

use serde::Serialize;

use super::{Case, Show};
use crate::mon::{MonId, Span};
use crate::scenario::Action;
use crate::text::Phrase;

/// A daemon that is restarted is back after about so long.
const RESTART: Span = Span::from_secs(5);

/// Of more monitors only so many are tried out.
const MOST: usize = 9;

/// Where a monitor stands; empty: nobody knows.
type PlaceOf<'a> = &'a dyn Fn(&MonId) -> String;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Loss {
    pub mon: String,
    /// Without it nobody leads.
    pub fatal: bool,
    /// For how long no map can be updated when it is restarted, and when it stays away. `None`: until it is back.
    pub restart_ms: Option<u64>,
    pub stop_ms: Option<u64>,
    pub text: String,
    pub show: Show,
}

/// The monitors of the quorum in the order in which they can be restarted.
fn in_order(case: &Case<'_>, leader: MonId) -> Vec<MonId> {
    let mut mons = case.living();
    mons.retain(|mon| *mon != leader);
    mons.push(leader);
    mons
}

pub(super) fn of_each(case: &Case<'_>, leader: MonId, spare: usize) -> Vec<Loss> {
    let mons = in_order(case, leader);
    let first = mons.len().saturating_sub(MOST);
    mons[first..].iter().map(|mon| of(case, *mon, spare == 0)).collect()
}

fn of(case: &Case<'_>, mon: MonId, fatal: bool) -> Loss {
    let stop = [(Span::ZERO, Action::Kill(vec![mon]))];
    let restart = [(Span::ZERO, Action::Terminate(vec![mon])), (RESTART, Action::Restart(vec![mon]))];
    let [restart_for, stop_for] = [&restart[..], &stop[..]].map(|deeds| {
        let outcome = case.calm.try_out(deeds);
        outcome.leads.map(|_| outcome.outage)
    });
    let lang = case.lang;
    let text = match (restart_for, stop_for.filter(|_| !fatal)) {
        (Some(restart), Some(stop)) => {
            let [restart, stop] = [restart, stop].map(|span| lang.span_whole(span));
            Phrase::DiagnosisRestart.with("restart", &restart).with("stop", &stop).text(lang)
        }
        _ => lang.owned(Phrase::DiagnosisRestartFatal),
    };
    let ms = |span: Span| span.0 / 1_000;
    Loss {
        mon: case.scenario.monitors[mon.index()].name.clone(),
        fatal,
        restart_ms: restart_for.map(ms),
        stop_ms: stop_for.filter(|_| !fatal).map(ms),
        text,
        show: case.show(Phrase::DiagnosisStop, &[mon], &stop),
    }
}

/// Hosts and sites whose loss would be one too many; the order of restarts.
pub(super) fn notes(case: &Case<'_>, leader: MonId, spare: usize) -> Vec<String> {
    let mut notes = Vec::new();
    let host = |mon: &MonId| {
        let addr = &case.scenario.monitors[mon.index()].addr;
        addr.rsplit_once(':').map_or(addr.as_str(), |(host, _)| host).to_owned()
    };
    let site = |mon: &MonId| case.scenario.monitors[mon.index()].location.clone().unwrap_or_default();
    let places: [(Phrase, PlaceOf<'_>); 2] = [(Phrase::DiagnosisOneHost, &host), (Phrase::DiagnosisOneSite, &site)];
    let living = case.living();
    for (phrase, place_of) in places {
        let mut seen = Vec::new();
        for mon in &living {
            let place = place_of(mon);
            let there: Vec<MonId> = living.iter().filter(|other| place_of(other) == place).copied().collect();
            if there.len() > 1.max(spare) && !place.is_empty() && !seen.contains(&place) {
                let mons = case.lang.list(&case.names(&there));
                notes.push(phrase.with("mons", &mons).with("place", &place).text(case.lang));
                seen.push(place);
            }
        }
    }
    if spare > 0 {
        let mons = case.names(&in_order(case, leader)).join(case.lang.say(Phrase::ListComma));
        notes.push(Phrase::DiagnosisOrder.with("mons", &mons).text(case.lang));
    }
    notes
}
