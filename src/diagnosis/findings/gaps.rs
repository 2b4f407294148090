//! Decides whether the input leaves a gap that rules out an all-clear, and describes it.

use std::collections::BTreeSet;

use monscope_core::text::{LocalizedText, Phrase};

use super::cluster::Cluster;
use super::failure::FailureKind;
use super::rules::{RuleMatch, Severity};
use crate::evidence::gaps::{Gap, GapKind};
use crate::evidence::observation::{Evidence, Observation};

/// Returns the gap to report.
pub(crate) fn find<'a>(cluster: &Cluster<'a>, matches: &[RuleMatch<'_>]) -> Option<&'a Gap> {
    let faults = matches.iter().filter(|(rule, detection)| detection.severity(rule) < Severity::Note);
    let cited_lines: Vec<&Observation> = faults.flat_map(|(_, detection)| detection.evidence.iter().copied()).collect();
    let cited_files: BTreeSet<usize> = cited_lines.iter().map(|line| line.source.file).collect();

    // The reader knows only routine lines. The rules also understand a monitor's failure, and the evidence of a fault.
    let failures = cluster.observations.iter().filter(|line| FailureKind::of(line).is_some());
    let understood_lines: BTreeSet<(usize, u64)> =
        failures.chain(cited_lines).map(|line| (line.source.file, line.source.line)).collect();

    let is_understood = |gap: &Gap| {
        let is_known_line = understood_lines.contains(&(gap.source.file, gap.source.line));
        match gap.kind {
            GapKind::UnknownLine => is_known_line,
            GapKind::LogEnd => is_known_line || cited_files.contains(&gap.source.file),
            _ => false,
        }
    };
    damaged_status(cluster.gaps).or_else(|| cluster.gaps.iter().find(|gap| !is_understood(gap)))
}

/// Returns a status that could not be parsed, and that may contradict the others.
pub(crate) fn damaged_status(gaps: &[Gap]) -> Option<&Gap> {
    gaps.iter().find(|gap| gap.kind == GapKind::DamagedStatus)
}

pub(crate) fn describe(gap: &Gap, evidence: &Evidence) -> LocalizedText {
    let file = evidence.files.get(gap.source.file).map_or("", String::as_str);
    let text = evidence.quoted_text(&gap.source);
    let line = if text.is_empty() { Phrase::GapLine.into() } else { Phrase::GapQuotedLine.with("text", text) };
    let line: LocalizedText = line.with("line", gap.source.line).with("file", file);

    match gap.kind {
        GapKind::Scenario => Phrase::GapScenario.into(),
        GapKind::UnreadFile => Phrase::GapUnreadFile.with("file", file),
        GapKind::UnknownLine | GapKind::LogEnd => Phrase::GapUnknownLine.with("line", line),
        GapKind::UnansweredQuery => Phrase::GapUnansweredQuery.with("line", line),
        GapKind::DamagedStatus => Phrase::GapDamagedStatus.with("line", line),
    }
}
