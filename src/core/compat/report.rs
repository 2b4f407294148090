//! Adapters for the former report API, which stores findings in the analyzed logs (`Run::findings`).

use crate::diagnosis::events::{describe, first_step};
use crate::diagnosis::render::json_lines;
use crate::diagnosis::{Install, LogFinding, Options, Report};
use crate::input::logs::{Episode, Finding, Kind, Run};
use crate::shell::CommandTarget;
use crate::text::Phrase;

pub(super) fn timeline_findings(log_run: &Run) -> Vec<Finding> {
    log_run.grouped_episodes().into_iter().map(|episode| episode_to_finding(log_run, episode)).collect()
}

impl Run {
    /// Returns the entry of [`Run::incidents`] at `index` as a finding with a description.
    pub fn incident(&self, index: usize) -> Option<Finding> {
        self.episode(index).map(|episode| episode_to_finding(self, episode))
    }
}

fn episode_to_finding(log_run: &Run, episode: Episode) -> Finding {
    let text = describe(log_run, &episode);
    let Episode { kind, monitors, when, certainty, lines, occurrences, count, .. } = episode;
    let count = if occurrences > 1 { occurrences } else { count };
    Finding { kind, monitors, when, is: certainty, count, text, next: None, lines }
}

impl Report {
    /// Returns the election summary, followed by the causes and then the incidents.
    pub fn log_findings(&self, log_run: &Run, options: &Options) -> Vec<LogFinding> {
        let mut report = self.clone();
        report.add_events(log_run, options.lang);
        json_lines::log_findings(&report, log_run, options)
    }
}

/// Sets the `next` field of each finding to a suggested troubleshooting step and its shell command.
pub fn add_next_steps(log_run: &mut Run, install: &Install) {
    let Run { findings, monitors, .. } = log_run;
    for finding in findings {
        let (Some(first_index), Some(last_index)) = (finding.monitors.first(), finding.monitors.last()) else {
            continue;
        };
        let target_index = if finding.kind == Kind::BrokenLink { last_index } else { first_index };
        let (Some(first_monitor), Some(target_monitor)) = (monitors.get(*first_index), monitors.get(*target_index))
        else {
            continue;
        };
        let Some((advice, commands)) =
            first_step(finding.kind, install.method, &target_monitor.name, &first_monitor.name)
        else {
            continue;
        };
        let target = CommandTarget::new(install, &target_monitor.name, None, target_monitor.address.as_deref());
        let command = commands.iter().flat_map(|command| command.lines(&target)).next();
        finding.next =
            command.map(|command| Phrase::verbatim("{text} `{command}`").with("text", advice).with("command", command));
    }
}
