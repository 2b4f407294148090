//! Renders reports, and decides which sections all formats show. `why --format json` serializes the report directly.

mod json_lines;
mod markdown;
pub mod text;

use monscope_core::text::Lang;

use super::Report;
use super::events::EventList;
use crate::findings::{Finding, MonitorStatus, QuorumState, Quote};
use crate::phrase;

impl Report {
    /// Returns whether findings should precede the quorum verdict, because the verdict is uninformative.
    pub(crate) fn findings_come_first(&self) -> bool {
        (self.quorum.state == QuorumState::Unknown && !self.findings.is_empty())
            || (self.is_fault_outside_monitors() && self.quorum.members.is_empty())
    }

    fn shown_monitors(&self) -> &[MonitorStatus] {
        if self.is_fault_outside_monitors() { &[] } else { &self.monitors }
    }

    /// Returns the events to show, or `None` if there are no elections or unexplained incidents.
    fn shown_events(&self, lang: Lang) -> Option<EventList<'_>> {
        let list = self.event_list(lang)?;
        let election_summary = &self.events[0];
        if election_summary.episode.count == 0 && list.events.is_empty() { None } else { Some(list) }
    }
}

/// Returns a finding's likely cause, time and confidence as (label, text) pairs.
fn labeled_facts(finding: &Finding, lang: Lang) -> impl Iterator<Item = (&'static str, &str)> {
    let facts = [
        (phrase::ReportLikely, finding.likely.as_deref()),
        (phrase::ReportWhen, finding.when.as_ref().map(|when| when.text.as_str())),
        (phrase::ReportConfidence, Some(finding.confidence.label(lang))),
    ];
    facts.into_iter().filter_map(move |(label, text)| Some((lang.text(label), text?)))
}

fn format_quote(quote: &Quote, lang: Lang) -> String {
    let parts = [quote.location(), quote.text.clone(), quote.repetitions(lang).unwrap_or_default()];
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("  ")
}
