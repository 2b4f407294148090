//! Builds the first line of a report, which says whether the input shows a quorum.

use monscope_core::mon::State;
use monscope_core::status_import::cluster::ClusterView;
use monscope_core::text::{LocalizedText, Phrase};
use serde::Serialize;

use crate::evidence::observation::{DamagedStatus, Observation, QuorumClaim};
use crate::findings::Cause;
use crate::findings::cluster::Cluster;
use crate::findings::finding::FindingWriter;
use crate::findings::quorum::QuorumState;
use crate::findings::risk::QuorumRisk;
use crate::findings::rules::RuleMatch;
use crate::findings::wording::{format_duration, join_names, name, names};
use crate::phrase;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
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
    pub(crate) risk: Option<QuorumRisk>,
    /// Whether `members` come from a log, rather than from status output.
    #[serde(skip)]
    pub(crate) is_from_log: bool,
    #[serde(skip)]
    pub(crate) has_conflict: bool,
    /// Whether the status output may not show the current quorum, so that a simulation of it would mislead.
    #[serde(skip)]
    pub(crate) is_status_in_doubt: bool,
}

pub(super) fn summarize(writer: &FindingWriter<'_>, matches: &[RuleMatch<'_>], shows_no_fault: bool) -> QuorumSummary {
    let FindingWriter { cluster, evidence, options } = *writer;
    let verdict = &cluster.verdict;
    let conflict = verdict.conflicts.first();
    let (headline, explanation) = match conflict {
        Some(conflict) => (phrase::SummaryConflict.into(), Some(conflict.describe(&evidence.files))),
        None => headline_and_detail(cluster, options.zone),
    };

    let quorum = cluster.shown_quorum();
    let is_from_log = quorum.is_some_and(QuorumClaim::is_from_log);
    let risk = quorum.and_then(|quorum| QuorumRisk::find(cluster, quorum, matches));

    let mut sentences = Vec::from_iter(explanation);
    if shows_no_fault && !is_from_log {
        sentences.push(phrase::SummaryNewestStatus.into());
    }
    sentences.extend(risk.as_ref().map(QuorumRisk::describe));
    if shows_no_fault {
        let has_other_checks = matches.iter().any(|(rule, _)| rule.cause == Cause::OutsideMonitors);
        let result = if has_other_checks { phrase::SummaryNoMonitorFault } else { phrase::SummaryNoFault };
        sentences.extend([result.into(), phrase::SummaryLimits.into()]);
    }
    if let Some(DamagedStatus { file, line }) = evidence.damaged_status {
        sentences.push(phrase::SummaryDamagedStatus.with("line", line).with("file", &evidence.files[file]));
    }
    let detail = sentences.into_iter().reduce(|first, second| join_sentences(first, Some(second)));

    // A health summary does not name every monitor, so an import would start from the status above it.
    let is_health_summary = quorum.is_some_and(|quorum| is_summary_below_status(quorum.observation, cluster));

    QuorumSummary {
        state: verdict.state,
        text: join_sentences(headline.clone(), detail.clone()).text(options.lang),
        members: quorum.map(|quorum| quorum.members.to_vec()).unwrap_or_default(),
        leader: quorum.and_then(|quorum| quorum.leader).map(str::to_owned),
        monitors: cluster.monmap_size(),
        headline: headline.text(options.lang),
        detail: detail.map(|detail| detail.text(options.lang)),
        risk,
        is_from_log,
        has_conflict: conflict.is_some(),
        is_status_in_doubt: verdict.is_status_outdated
            || evidence.damaged_status.is_some()
            || verdict.rival_quorum.is_some()
            || is_health_summary,
    }
}

/// Whether `output` is a health summary without a monmap, and follows other status output that has one.
fn is_summary_below_status(output: &Observation, cluster: &Cluster<'_>) -> bool {
    if !output.is_health_output() || output.monmap().is_some() {
        return false;
    }
    cluster.observations.iter().any(|status| {
        status.is_status() && !status.is_health_output() && status.monmap().is_some() && output.is_after(status)
    })
}

fn headline_and_detail(cluster: &Cluster<'_>, zone: i64) -> (LocalizedText, Option<LocalizedText>) {
    match cluster.verdict.state {
        QuorumState::Shown => describe_shown(cluster, zone),
        QuorumState::Unstable => describe_unstable(cluster),
        QuorumState::Lost => describe_lost(cluster, zone),
        QuorumState::Unknown => describe_unknown(cluster, zone),
    }
}

fn describe_shown(cluster: &Cluster<'_>, zone: i64) -> (LocalizedText, Option<LocalizedText>) {
    let Some(claim) = &cluster.verdict.last_quorum else {
        return (phrase::SummaryLoggedUnlisted.into(), describe_logged_role(cluster, zone));
    };
    if claim.members.is_empty() {
        return (phrase::SummaryUnlisted.into(), None);
    }

    let headline = if claim.is_from_log() {
        describe_logged_quorum(phrase::SummaryLogged, claim, zone)
    } else {
        phrase::SummaryQuorum.with("quorum", describe_quorum(claim))
    };
    (headline, None)
}

fn describe_unstable(cluster: &Cluster<'_>) -> (LocalizedText, Option<LocalizedText>) {
    let storm_elections = &cluster.verdict.storm_elections;
    let detail = last_listed_quorum(cluster).map(|claim| phrase::SummaryLast.with("quorum", describe_quorum(claim)));

    // Without a storm in the logs, the evidence is weaker: a client's timeout, and rising epochs in status output,
    // which has no timestamps.
    if storm_elections.is_empty() && detail.is_some() {
        return (phrase::SummaryMayBeUnstable.into(), detail);
    }

    let start = storm_elections.first().and_then(|election| election.period).map(|period| period.first);
    let storm_duration_us = cluster.logs_end.zip(start).map_or(0, |(end, start)| end.since(start));
    let headline = phrase::SummaryUnstable
        .with("count", storm_elections.len() as u64)
        .with("span", format_duration(storm_duration_us as f64 / 1e6));
    (headline, detail)
}

fn describe_lost(cluster: &Cluster<'_>, zone: i64) -> (LocalizedText, Option<LocalizedText>) {
    let (headline, detail) = match cluster.quorum() {
        Some(minority) => (
            phrase::SummaryMinority.with("count", minority.members.len() as u64),
            suggest_monitors_to_start(cluster, minority),
        ),
        None => (phrase::SummaryLost.into(), describe_lost_monitors(cluster, zone)),
    };
    let size = cluster.monmap_size().unwrap_or_default() as u64;
    (headline.with("size", size).with("needed", size / 2 + 1), detail)
}

fn describe_lost_monitors(cluster: &Cluster<'_>, zone: i64) -> Option<LocalizedText> {
    let lost_monitors = &cluster.verdict.lost_monitors;
    let outage_sentence = describe_outage(cluster, zone);
    if let Some((outage_monitors, _)) = &cluster.verdict.outage
        && outage_monitors == lost_monitors
    {
        return outage_sentence;
    }

    let down_count =
        cluster.monitors.iter().filter(|monitor| lost_monitors.contains(&monitor.name) && monitor.is_stopped()).count();
    let outside_count = lost_monitors.len() - down_count;
    let counts_sentence = phrase::SummaryTally.with("down", down_count as u64).with("outside", outside_count as u64);
    Some(join_sentences(counts_sentence, outage_sentence))
}

fn describe_unknown(cluster: &Cluster<'_>, zone: i64) -> (LocalizedText, Option<LocalizedText>) {
    if let Some(claim) = cluster.quorum()
        && claim.is_from_log()
    {
        let headline = describe_logged_quorum(phrase::SummaryClusterLog, claim, zone);
        return (headline, Some(phrase::SummaryMayHaveEnded.into()));
    }
    if let Some(peer) = cluster.monitors.iter().find_map(|monitor| monitor.quorum_reply()?.reporter.as_ref()) {
        return (phrase::SummaryReply.with("mon", name(peer)), Some(phrase::SummaryMayHaveEnded.into()));
    }

    let ended_sentence =
        last_listed_quorum(cluster).map(|claim| phrase::SummaryEnded.with("quorum", describe_quorum(claim)));
    if let Some(outage_sentence) = describe_outage(cluster, zone) {
        return (outage_sentence, Some(join_sentences(phrase::SummaryOthersUnknown.into(), ended_sentence)));
    }
    (phrase::DiagnosisUnsaid.into(), ended_sentence.or_else(|| describe_logged_role(cluster, zone)))
}

/// Returns the newest quorum, if its members are known. It may have ended.
fn last_listed_quorum<'a, 'b>(cluster: &'b Cluster<'a>) -> Option<&'b QuorumClaim<'a>> {
    cluster.verdict.last_quorum.as_ref().filter(|claim| !claim.members.is_empty())
}

fn describe_outage(cluster: &Cluster<'_>, zone: i64) -> Option<LocalizedText> {
    let (monitors, start) = cluster.verdict.outage.as_ref()?;
    let duration = format_duration(cluster.logs_end?.since(*start) as f64 / 1e6);
    Some(phrase::SummaryOutage.with("mons", names(monitors)).with("span", duration).with("time", start.in_zone(zone)))
}

fn describe_logged_role(cluster: &Cluster<'_>, zone: i64) -> Option<LocalizedText> {
    let (observation, state) = cluster.verdict.in_quorum_evidence?;
    let phrase = if state == State::Leader { phrase::SummaryWasLeader } else { phrase::SummaryWasPeon };
    Some(phrase.with("mon", names(&observation.monitors)).with("time", format_time(observation, zone)))
}

fn describe_logged_quorum(phrase: Phrase, claim: &QuorumClaim<'_>, zone: i64) -> LocalizedText {
    phrase.with("quorum", describe_quorum(claim)).with("time", format_time(claim.observation, zone))
}

fn format_time(observation: &Observation, zone: i64) -> String {
    observation.at().map(|at| at.in_zone(zone)).unwrap_or_default()
}

fn join_sentences(first: LocalizedText, second: Option<LocalizedText>) -> LocalizedText {
    match second {
        Some(second) => phrase::ReportSentences.with("first", first).with("second", second),
        None => first,
    }
}

/// Describes a quorum: `2 of 3 (mon.a leads, with mon.b)`.
fn describe_quorum(claim: &QuorumClaim<'_>) -> LocalizedText {
    let peons: Vec<&String> = claim.members.iter().filter(|member| Some(member.as_str()) != claim.leader).collect();
    let members = match claim.leader {
        Some(leader) if peons.is_empty() => phrase::SummaryLeadsAlone.with("leader", name(leader)),
        Some(leader) => phrase::SummaryLeads.with("leader", name(leader)).with("peons", names(&peons)),
        None => names(claim.members),
    };

    match claim.size {
        Some(size) => phrase::SummaryCount
            .with("count", claim.members.len() as u64)
            .with("size", size as u64)
            .with("members", members),
        None => members,
    }
}

/// Suggests how many of the missing monitors to start, unless a majority needs all of them.
fn suggest_monitors_to_start(cluster: &Cluster<'_>, minority: &QuorumClaim<'_>) -> Option<LocalizedText> {
    let members = cluster.monmap?.members.iter().map(|member| member.name.as_str());
    let missing_monitors: Vec<&str> = members.filter(|name| !minority.contains(name)).collect();

    let majority = minority.size? / 2 + 1;
    match majority.saturating_sub(minority.members.len()) {
        count if count >= missing_monitors.len() => None,
        1 => Some(phrase::SummaryStartAny.with("mons", join_names(&missing_monitors, phrase::ListOr))),
        count => Some(phrase::SummaryStartSome.with("count", count as u64).with("mons", names(&missing_monitors))),
    }
}
