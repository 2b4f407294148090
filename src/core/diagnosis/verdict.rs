//! Builds the first line of a report, which says whether the cluster has a quorum.

use serde::Serialize;

use super::cluster::Cluster;
use super::finding::FindingWriter;
use super::quorum::QuorumState;
use super::tolerance::Tolerance;
use super::wording::{format_duration, join_names, name, names};
use crate::input::cluster::QuorumClaim;
use crate::input::observation::Observation;
use crate::mon::State;
use crate::text::{Phrase, Said};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct QuorumSummary {
    pub state: QuorumState,
    /// The full summary: the headline, followed by any detail.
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
    /// Whether the status output may not show the current quorum, so that a simulation of it would mislead.
    #[serde(skip)]
    pub(crate) is_status_in_doubt: bool,
}

pub(super) fn summarize(writer: &FindingWriter<'_>, tolerance: Option<Tolerance>) -> QuorumSummary {
    let FindingWriter { cluster, evidence, options } = *writer;
    let conflict = cluster.verdict.conflicts.first();
    let (headline, detail) = match conflict {
        Some(conflict) => (Phrase::SummaryConflict.into(), Some(conflict.describe(&evidence.files))),
        None => headline_and_detail(cluster, tolerance.as_ref().map(Tolerance::describe), options.zone),
    };
    let text = join_sentences(headline.clone(), detail.clone());
    let quorum = cluster.quorum().filter(|_| cluster.has_quorum());
    // A health summary does not name every monitor, so an import would start from the status above it.
    let is_health_summary = quorum.is_some_and(|quorum| {
        let is_earlier_status = |status: &Observation| {
            status.is_status()
                && status.monmap().is_some()
                && quorum.observation.is_after(status)
                && !status.is_health_output()
        };
        quorum.observation.is_health_output()
            && quorum.observation.monmap().is_none()
            && cluster.observations.iter().any(is_earlier_status)
    });
    QuorumSummary {
        state: cluster.verdict.state,
        text: text.text(options.lang),
        members: quorum.map(|quorum| quorum.members.to_vec()).unwrap_or_default(),
        leader: quorum.and_then(|quorum| quorum.leader).map(str::to_owned),
        monitors: cluster.monmap_size(),
        headline: headline.text(options.lang),
        detail: detail.map(|detail| detail.text(options.lang)),
        tolerance,
        has_conflict: conflict.is_some(),
        is_status_in_doubt: cluster.verdict.is_status_outdated
            || cluster.verdict.rival_quorum.is_some()
            || is_health_summary,
    }
}

fn headline_and_detail(cluster: &Cluster<'_>, tolerance: Option<Said>, utc_offset: i64) -> (Said, Option<Said>) {
    let verdict = &cluster.verdict;
    let format_time = |observation: &Observation| observation.at().map(|at| at.in_zone(utc_offset)).unwrap_or_default();
    let last_quorum = verdict.last_quorum.as_ref().filter(|claim| !claim.members.is_empty());
    let describe_logged_quorum = |phrase: Phrase, claim: &QuorumClaim<'_>| {
        phrase.with("quorum", describe_quorum(claim)).with("time", format_time(claim.observation))
    };
    let outage_sentence = verdict.outage.as_ref().zip(cluster.logs_end).map(|((monitors, outage_start), end)| {
        let duration_text = format_duration(end.since(*outage_start) as f64 / 1e6);
        Phrase::SummaryOutage
            .with("mons", names(monitors))
            .with("span", duration_text)
            .with("time", outage_start.in_zone(utc_offset))
    });
    let role_sentence = verdict.in_quorum_evidence.map(|(observation, state)| {
        let phrase = if state == State::Leader { Phrase::SummaryWasLeader } else { Phrase::SummaryWasPeon };
        phrase.with("mon", names(&observation.monitors)).with("time", format_time(observation))
    });
    match (verdict.state, last_quorum) {
        (QuorumState::Shown, Some(claim)) if claim.is_from_log() => {
            (describe_logged_quorum(Phrase::SummaryLogged, claim), tolerance)
        }
        (QuorumState::Shown, Some(claim)) => (Phrase::SummaryQuorum.with("quorum", describe_quorum(claim)), tolerance),
        (QuorumState::Shown, None) if verdict.last_quorum.is_some() => (Phrase::SummaryUnlisted.into(), None),
        (QuorumState::Shown, None) => (Phrase::SummaryLoggedUnlisted.into(), role_sentence),
        (QuorumState::Unstable, Some(claim)) if verdict.storm_elections.is_empty() => {
            (Phrase::SummaryMayBeUnstable.into(), Some(Phrase::SummaryLast.with("quorum", describe_quorum(claim))))
        }
        (QuorumState::Unstable, _) => {
            let start = verdict.storm_elections.first().and_then(|election| election.period).map(|period| period.first);
            let storm_duration_us = cluster.logs_end.zip(start).map_or(0, |(end, start)| end.since(start));
            let headline = Phrase::SummaryUnstable
                .with("count", verdict.storm_elections.len() as u64)
                .with("span", format_duration(storm_duration_us as f64 / 1e6));
            (headline, last_quorum.map(|claim| Phrase::SummaryLast.with("quorum", describe_quorum(claim))))
        }
        (QuorumState::Lost, _) => {
            let size = cluster.monmap_size().unwrap_or_default();
            let down_count = cluster
                .monitors
                .iter()
                .filter(|monitor| verdict.lost_monitors.contains(&monitor.name) && monitor.is_stopped())
                .count();
            let counts_sentence = Phrase::SummaryTally
                .with("down", down_count as u64)
                .with("outside", (verdict.lost_monitors.len() - down_count) as u64);
            let (headline, detail) = match cluster.quorum() {
                Some(claim) => (
                    Phrase::SummaryMinority.with("count", claim.members.len() as u64),
                    suggest_monitors_to_start(cluster, claim),
                ),
                None if verdict
                    .outage
                    .as_ref()
                    .is_some_and(|(outage_monitors, _)| *outage_monitors == verdict.lost_monitors) =>
                {
                    (Phrase::SummaryLost.into(), outage_sentence)
                }
                None => (Phrase::SummaryLost.into(), Some(join_sentences(counts_sentence, outage_sentence))),
            };
            (headline.with("size", size as u64).with("needed", size as u64 / 2 + 1), detail)
        }
        (QuorumState::Unknown, Some(claim)) if claim.is_from_log() && verdict.is_current => {
            (describe_logged_quorum(Phrase::SummaryClusterLog, claim), Some(Phrase::SummaryMayHaveEnded.into()))
        }
        (QuorumState::Unknown, last_quorum) => {
            let last_quorum = last_quorum.map(|claim| Phrase::SummaryEnded.with("quorum", describe_quorum(claim)));
            match (
                cluster.monitors.iter().find_map(|monitor| monitor.quorum_reply()?.reporter.as_ref()),
                outage_sentence,
            ) {
                (Some(peer), _) => {
                    (Phrase::SummaryReply.with("mon", name(peer)), Some(Phrase::SummaryMayHaveEnded.into()))
                }
                (_, Some(outage_sentence)) => {
                    (outage_sentence, Some(join_sentences(Phrase::SummaryOthersUnknown.into(), last_quorum)))
                }
                _ => (Phrase::DiagnosisUnsaid.into(), last_quorum.or(role_sentence)),
            }
        }
    }
}

fn join_sentences(first: Said, second: Option<Said>) -> Said {
    match second {
        Some(second) => Phrase::ReportSentences.with("first", first).with("second", second),
        None => first,
    }
}

/// Describes a quorum: `2 of 3 (mon.a leads, with mon.b)`.
fn describe_quorum(claim: &QuorumClaim<'_>) -> Said {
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
fn suggest_monitors_to_start(cluster: &Cluster<'_>, minority: &QuorumClaim<'_>) -> Option<Said> {
    let members = cluster.monmap?.members.iter().map(|member| member.name.as_str());
    let missing_monitors: Vec<&str> = members.filter(|name| !minority.contains(name)).collect();
    match (minority.size? / 2 + 1).saturating_sub(minority.members.len()) {
        count if count >= missing_monitors.len() => None,
        1 => Some(Phrase::SummaryStartAny.with("mons", join_names(&missing_monitors, Phrase::ListOr))),
        count => Some(Phrase::SummaryStartSome.with("count", count as u64).with("mons", names(&missing_monitors))),
    }
}
