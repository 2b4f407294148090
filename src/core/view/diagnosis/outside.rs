//! Who is outside the quorum, and which of the usual reasons fits what was printed.

use serde::Serialize;

use super::{Case, Show, checks};
use crate::mon::{MonId, Span, State};
use crate::scenario::{Action, Starts};
use crate::shell::Command;
use crate::text::Phrase;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Outside {
    pub mon: String,
    pub addr: String,
    pub reason: Reason,
    pub text: String,
    pub show: Option<Show>,
}

/// Why a monitor is outside the quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// Not heard from: the monitor may be down, hung or unreachable.
    NotRunning,
    NotInMap,
    AnotherCluster,
    Alone,
    AnotherAddress,
    TooOld,
    Synchronizing,
    OlderMap,
    LeftQuorum,
    Probing,
}

impl Reason {
    /// Can starting it help? A monitor that answered is already running.
    pub const fn is_startable(self) -> bool {
        matches!(self, Self::NotRunning)
    }
}

pub(super) fn all(case: &Case<'_>) -> Vec<Outside> {
    // With a quorum, whoever runs and is no part of it has a reason, too.
    let is_out = |mon: &MonId| {
        let state = case.spec(*mon).state;
        case.silent.contains(mon) || state.is_some_and(|state| !state.in_quorum()) && case.had_quorum()
    };
    let all = || (0..case.scenario.monitors.len()).map(|place| MonId(place as u8));
    let mons = all().filter(|mon| case.spec(*mon).seat && is_out(mon)).map(|mon| of(case, mon));
    let strangers = all().filter(|mon| !case.spec(*mon).seat && answered(case, *mon));
    mons.chain(strangers.map(|mon| stranger(case, mon))).collect()
}

/// Did it say itself how it sees its cluster?
pub(super) fn answered(case: &Case<'_>, mon: MonId) -> bool {
    case.spec(mon).state.is_some()
}

fn is_too_old(case: &Case<'_>, mon: MonId) -> bool {
    case.spec(mon).release.is_some_and(|own| Some(own) < case.scenario.min_release)
}

fn of(case: &Case<'_>, mon: MonId) -> Outside {
    let spec = case.spec(mon);
    let (reason, text) = if answered(case, mon) || is_too_old(case, mon) {
        why(case, mon)
    } else {
        (Reason::NotRunning, case.lang.owned(Phrase::DiagnosisSilent))
    };
    let deeds = [(Span::ZERO, Action::Restart(vec![mon]))];
    let text = if reason.is_startable() && case.calm.leader().is_some() {
        let settles = case.calm.try_out(&deeds).settles;
        let back = if settles < Span::from_secs(1) { Phrase::DiagnosisBackSoon } else { Phrase::DiagnosisBack };
        let span = case.lang.span_whole(settles);
        back.with("what", &text).with("span", &span).text(case.lang)
    } else {
        text
    };
    let show = match spec.starts {
        Starts::Up => case.watch(mon),
        Starts::Down => case.show(Phrase::DiagnosisStart, &[mon], &deeds),
    };
    let show = (reason != Reason::Synchronizing).then_some(show);
    Outside { mon: spec.name.clone(), addr: spec.addr.clone(), reason, text, show }
}

fn stranger(case: &Case<'_>, mon: MonId) -> Outside {
    let spec = case.spec(mon);
    let (mut reason, mut text) = why(case, mon);
    if !matches!(reason, Reason::AnotherCluster | Reason::Alone) {
        reason = Reason::NotInMap;
        text = case.lang.owned(Phrase::DiagnosisNotInMap);
    }
    Outside { mon: spec.name.clone(), addr: spec.addr.clone(), reason, text, show: Some(case.watch(mon)) }
}

/// It runs, so what keeps it out? The first reason that fits would be enough.
fn why(case: &Case<'_>, mon: MonId) -> (Reason, String) {
    let (scenario, spec) = (case.scenario, case.spec(mon));
    if let Some(own) = &spec.fsid {
        let others = scenario.fsid.as_deref().unwrap_or("…");
        return (
            Reason::AnotherCluster,
            Phrase::DiagnosisAnotherCluster.with("own", short(own)).with("others", short(others)).text(case.lang),
        );
    }
    if spec.own_map == [mon] && scenario.seats() > 1 {
        return (Reason::Alone, case.lang.owned(Phrase::DiagnosisOwnMap));
    }
    if let Some(own) = &spec.public_addr {
        return (
            Reason::AnotherAddress,
            Phrase::DiagnosisAnotherAddress.with("own", own).with("others", &spec.addr).text(case.lang),
        );
    }
    if let (Some(own), Some(least)) = (spec.release, scenario.min_release)
        && is_too_old(case, mon)
    {
        return (
            Reason::TooOld,
            Phrase::DiagnosisTooOld.with("own", own.name()).with("least", least.name()).text(case.lang),
        );
    }
    if spec.state == Some(State::Synchronizing) {
        return (Reason::Synchronizing, case.lang.owned(Phrase::DiagnosisSynchronizing));
    }
    if let Some(own) = spec.monmap_epoch.filter(|own| *own < scenario.monmap_epoch) {
        return (
            Reason::OlderMap,
            Phrase::DiagnosisOlderMap
                .with("own", u64::from(own))
                .with("others", u64::from(scenario.monmap_epoch))
                .text(case.lang),
        );
    }
    if spec.state == Some(State::Electing) && case.calm.leader().is_some() {
        let command = Command::QuorumEnter.for_packages(&checks::target(case, mon));
        return (Reason::LeftQuorum, Phrase::DiagnosisLeft.with("command", &command).text(case.lang));
    }
    (Reason::Probing, case.lang.owned(Phrase::DiagnosisProbing))
}

/// The first part of an fsid is enough to tell two apart.
fn short(fsid: &str) -> &str {
    // Backticks in a crafted fsid would otherwise be displayed as a command.
    fsid.split(|c: char| !c.is_ascii_alphanumeric()).find(|part| !part.is_empty()).unwrap_or("…")
}
