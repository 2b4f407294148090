//! Adapters for the former report API, which stores findings in the analyzed logs (`Run::findings`).

use crate::diagnosis::events::{describe, first_step};
use crate::diagnosis::render::json_lines;
use crate::diagnosis::{Install, LogFinding, Options, Report};
use crate::input::logs::{Episode, Finding, Kind, Run};
use crate::shell::Target;
use crate::text::Phrase;

pub(super) fn timeline_findings(run: &Run) -> Vec<Finding> {
    run.grouped_episodes().into_iter().map(|episode| episode_finding(run, episode)).collect()
}

impl Run {
    /// Returns the entry of [`Run::incidents`] at `index` as a finding with a description.
    pub fn incident(&self, index: usize) -> Option<Finding> {
        self.episode(index).map(|episode| episode_finding(self, episode))
    }
}

fn episode_finding(run: &Run, episode: Episode) -> Finding {
    let text = describe(run, &episode);
    let Episode { kind, monitors, when, certainty, lines, occurrences, count, .. } = episode;
    let count = if occurrences > 1 { occurrences } else { count };
    Finding { kind, monitors, when, is: certainty, count, text, next: None, lines }
}

impl Report {
    /// Returns the election summary, followed by the causes and then the incidents.
    pub fn log_findings(&self, run: &Run, options: &Options) -> Vec<LogFinding> {
        let mut report = self.clone();
        report.add_events(run, options.lang);
        json_lines::log_findings(&report, run, options)
    }
}

/// Sets the `next` field of each finding to a suggested troubleshooting step and its shell command.
pub fn add_next_steps(run: &mut Run, install: &Install) {
    let Run { findings, monitors, .. } = run;
    for finding in findings {
        let (Some(first_monitor), Some(last_monitor)) = (finding.monitors.first(), finding.monitors.last()) else {
            continue;
        };
        let subject = if finding.kind == Kind::BrokenLink { last_monitor } else { first_monitor };
        let (Some(first_monitor), Some(subject)) = (monitors.get(*first_monitor), monitors.get(*subject)) else {
            continue;
        };
        let Some((text, commands)) = first_step(finding.kind, install.method, &subject.name, &first_monitor.name)
        else {
            continue;
        };
        let target = Target::new(install, &subject.name, None, subject.address.as_deref());
        let command = commands.iter().flat_map(|command| command.lines(&target)).next();
        finding.next =
            command.map(|command| Phrase::verbatim("{text} `{command}`").with("text", text).with("command", command));
    }
}
