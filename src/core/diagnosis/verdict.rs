//! The first line of a report: whether there is a quorum.

use serde::Serialize;

use super::cluster::Cluster;
use super::finding::FindingWriter;
use super::quorum::{Claim, QuorumState};
use super::tolerance::Tolerance;
use super::wording::{duration, join, name, names};
use crate::input::observation::Observation;
use crate::mon::State;
use crate::text::{Phrase, Said, Strings};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct QuorumSummary {
    pub state: QuorumState,
    /// `headline` and `detail` together.
    pub text: String,
    /// The quorum's members. Empty unless the state is `shown` and the input lists them.
    pub members: Vec<String>,
    /// The leader, if the input names it or shows that the lowest rank leads.
    pub leader: Option<String>,
    /// The size of the monmap.
    pub monitors: Option<usize>,
    #[serde(skip)]
    pub(crate) headline: String,
    #[serde(skip)]
    pub(crate) detail: Option<String>,
    #[serde(skip)]
    pub(crate) tolerance: Option<Tolerance>,
    #[serde(skip)]
    pub(crate) has_conflict: bool,
}

pub(super) fn summarize(writer: &FindingWriter<'_>, tolerance: Option<Tolerance>) -> QuorumSummary {
    let FindingWriter { cluster, files, options } = *writer;
    let conflict = cluster.verdict.conflicts.first();
    let (headline, detail) = match conflict {
        Some(conflict) => (Strings::SummaryConflict.into(), Some(conflict.describe(files))),
        None => sentences(cluster, tolerance.as_ref().map(Tolerance::describe), options.zone),
    };
    let text = append(headline.clone(), detail.clone());
    let quorum = cluster.quorum().filter(|_| cluster.has_quorum());
    QuorumSummary {
        state: cluster.verdict.state,
        text: text.text(options.lang),
        members: quorum.map(|quorum| quorum.members.to_vec()).unwrap_or_default(),
        leader: quorum.and_then(|quorum| quorum.leader).map(str::to_owned),
        monitors: cluster.size(),
        headline: headline.text(options.lang),
        detail: detail.map(|detail| detail.text(options.lang)),
        tolerance,
        has_conflict: conflict.is_some(),
    }
}

fn sentences(cluster: &Cluster<'_>, tolerance: Option<Said>, zone: i64) -> (Said, Option<Said>) {
    let verdict = &cluster.verdict;
    let time = |observation: &Observation| observation.at().map(|at| at.in_zone(zone)).unwrap_or_default();
    let last = verdict.last_quorum.as_ref().filter(|claim| !claim.members.is_empty());
    let describe_logged = |phrase: Phrase, claim: &Claim<'_>| {
        phrase.with("quorum", describe(claim)).with("time", time(claim.observation))
    };
    let outage = verdict.outage.as_ref().zip(cluster.logs_end).map(|((monitors, since), end)| {
        let span = duration(end.since(*since) as f64 / 1e6);
        Strings::SummaryOutage.with("mons", names(monitors)).with("span", span).with("time", since.in_zone(zone))
    });
    let witness = verdict.witness.map(|(state_obs, state)| {
        let phrase = if state == State::Leader { Strings::SummaryWasLeader } else { Strings::SummaryWasPeon };
        phrase.with("mon", names(&state_obs.monitors)).with("time", time(state_obs))
    });
    match (verdict.state, last) {
        (QuorumState::Shown, Some(claim)) if claim.is_logged() => {
            (describe_logged(Phrase::SummaryLogged, claim), tolerance)
        }
        (QuorumState::Shown, Some(claim)) => (Phrase::SummaryQuorum.with("quorum", describe(claim)), tolerance),
        (QuorumState::Shown, None) if verdict.last_quorum.is_some() => (Phrase::SummaryUnlisted.into(), None),
        (QuorumState::Shown, None) => (Phrase::SummaryLoggedUnlisted.into(), witness),
        (QuorumState::Unstable, _) => {
            let start = verdict.storm.first().and_then(|election| election.period).map(|period| period.first);
            let micros = cluster.logs_end.zip(start).map_or(0, |(end, start)| end.since(start));
            let headline = Phrase::SummaryUnstable
                .with("count", verdict.storm.len() as u64)
                .with("span", duration(micros as f64 / 1e6));
            (headline, last.map(|claim| Phrase::SummaryLast.with("quorum", describe(claim))))
        }
        (QuorumState::Lost, _) => {
            let size = cluster.size().unwrap_or_default();
            let down = cluster.monitors.iter().filter(|it| verdict.lost.contains(&it.name) && it.is_stopped()).count();
            let tally =
                Phrase::SummaryTally.with("down", down as u64).with("outside", (verdict.lost.len() - down) as u64);
            let (headline, detail) = match cluster.quorum() {
                Some(claim) => {
                    (Phrase::SummaryMinority.with("count", claim.members.len() as u64), remedy(cluster, claim))
                }
                None if verdict.outage.as_ref().is_some_and(|(outside, _)| *outside == verdict.lost) => {
                    (Phrase::SummaryLost.into(), outage)
                }
                None => (Phrase::SummaryLost.into(), Some(append(tally, outage))),
            };
            (headline.with("size", size as u64).with("needed", size as u64 / 2 + 1), detail)
        }
        (QuorumState::Unknown, Some(claim)) if claim.is_logged() && verdict.is_current => {
            (describe_logged(Phrase::SummaryClusterLog, claim), Some(Phrase::SummaryMayHaveEnded.into()))
        }
        (QuorumState::Unknown, last) => {
            let last = last.map(|claim| Phrase::SummaryEnded.with("quorum", describe(claim)));
            match outage {
                Some(outage) => (outage, Some(append(Strings::SummaryOthersUnknown.into(), last))),
                None => (Phrase::DiagnosisUnsaid.into(), last.or(witness)),
            }
        }
    }
}

fn append(first: Said, second: Option<Said>) -> Said {
    match second {
        Some(second) => Phrase::ReportSentences.with("first", first).with("second", second),
        None => first,
    }
}

/// Describes a quorum: `2 of 3 (mon.a leads, with mon.b)`.
fn describe(claim: &Claim<'_>) -> Said {
    let peons: Vec<&String> = claim.members.iter().filter(|member| Some(member.as_str()) != claim.leader).collect();
    let members = match claim.leader {
        Some(leader) if peons.is_empty() => Phrase::SummaryLeadsAlone.with("leader", name(leader)),
        Some(leader) => Phrase::SummaryLeads.with("leader", name(leader)).with("peons", names(&peons)),
        None => names(claim.members),
    };
    match claim.size {
        Some(size) => Phrase::SummaryCount
            .with("count", claim.members.len() as u64)
            .with("size", size as u64)
            .with("members", members),
        None => members,
    }
}

/// Suggests how many of the missing monitors to start, unless a majority needs all of them.
fn remedy(cluster: &Cluster<'_>, minority: &Claim<'_>) -> Option<Said> {
    let members = cluster.monmap?.members.iter().map(|member| member.name.as_str());
    let missing: Vec<&str> = members.filter(|name| !minority.contains(name)).collect();
    match (minority.size? / 2 + 1).saturating_sub(minority.members.len()) {
        count if count >= missing.len() => None,
        1 => Some(Phrase::SummaryStartAny.with("mons", join(&missing, Phrase::ListOr))),
        count => Some(Phrase::SummaryStartSome.with("count", count as u64).with("mons", names(&missing))),
    }
}
