//! Compares the results of log analysis with a recording's known victories and interventions. Times are in
//! microseconds.

use monscope_diagnosis::evidence::logs::{Episode, Kind, Run};
use serde_json::Value;

/// The maximum difference between two timestamps of the same event.
const TOLERANCE_MICROS: i64 = 50_000;
/// The maximum delay between the start of a process and its first log line, on a busy host.
const MAX_STARTUP_MICROS: i64 = 600_000;

/// A victory, as the winner logged it.
#[derive(Clone, Debug)]
pub(crate) struct Victory {
    pub(crate) at: i64,
    pub(crate) winner: String,
    pub(crate) quorum: String,
    pub(crate) epoch: u64,
}

/// A fault, repair or command that was applied to the cluster.
#[derive(Clone, Debug)]
pub(crate) struct Intervention {
    pub(crate) at: i64,
    pub(crate) kind: String,
    pub(crate) monitors: Vec<String>,
    pub(crate) description: String,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct DetectionCounts {
    pub(crate) victories: usize,
    pub(crate) victories_found: usize,
    pub(crate) false_victories: usize,
    pub(crate) interventions: usize,
    pub(crate) interventions_found: usize,
    pub(crate) false_findings: usize,
}

impl DetectionCounts {
    pub(crate) fn add(&mut self, other: Self) {
        self.victories += other.victories;
        self.victories_found += other.victories_found;
        self.false_victories += other.false_victories;
        self.interventions += other.interventions;
        self.interventions_found += other.interventions_found;
        self.false_findings += other.false_findings;
    }

    pub(crate) fn print(&self, label: &str) {
        let Self { victories, victories_found, false_victories, interventions, interventions_found, false_findings } =
            self;
        println!(
            "{label}: {victories_found} of {victories} elections found, {false_victories} false; \
             {interventions_found} of {interventions} interventions found, {false_findings} false"
        );
    }
}

pub(crate) fn seconds_to_micros(seconds: f64) -> i64 {
    (seconds * 1e6).round() as i64
}

/// Converts a monitor's index to its name: 0 is `a`.
pub(crate) fn monitor_name(index: &Value) -> String {
    let index = index.as_u64().expect("a monitor index");
    char::from(b'a' + index as u8).to_string()
}

impl Intervention {
    /// Returns `None` for notes, latency and packet loss, which are not expected to produce a finding.
    pub(crate) fn parse(intervention: &Value, start_seconds: f64) -> Option<Self> {
        let kind = intervention["do"].as_str().expect("the kind of intervention").to_owned();
        if matches!(kind.as_str(), "note" | "latency" | "loss") {
            return None;
        }
        let targets = ["mon", "from", "to"].iter().filter_map(|key| intervention.get(key)).map(monitor_name);
        let description = intervention["action"].as_str().expect("a description").to_owned();
        let at = seconds_to_micros(start_seconds + intervention["t"].as_f64().expect("a time"));
        Some(Self { at, monitors: targets.collect(), kind, description })
    }

    fn explains(&self, run: &Run, episode: &Episode) -> bool {
        let kinds: &[Kind] = match self.kind.as_str() {
            // Starting a new monitor also changes the monmap.
            "start" => &[Kind::Restart, Kind::Back, Kind::CrashLoop, Kind::ComesAndGoes, Kind::Monmap],
            "kill" => &[Kind::Stop, Kind::Shutdown, Kind::Lost, Kind::CrashLoop, Kind::ComesAndGoes],
            "pause" => &[Kind::Freeze],
            "resume" | "heal" => &[Kind::Back],
            "cut" => &[Kind::BrokenLink],
            "cut_reset" => &[Kind::BrokenLink, Kind::CutOff],
            "partition" => &[Kind::CutOff],
            "quorum_exit" => &[Kind::QuorumExit],
            "quorum_enter" => &[Kind::QuorumEnter],
            "command" => &[Kind::Monmap],
            "commit" => &[Kind::Writes],
            other => panic!("no finding kinds are listed for {other}"),
        };
        let named_monitors: Vec<&str> = episode.monitors.iter().map(|monitor| run.name(*monitor)).collect();
        let is_in_period =
            episode.when.from.0 - MAX_STARTUP_MICROS <= self.at && self.at <= episode.when.to.0 + TOLERANCE_MICROS;
        kinds.contains(&episode.kind)
            && is_in_period
            && self.monitors.iter().all(|name| named_monitors.contains(&name.as_str()))
    }
}

/// Counts the detected victories and interventions, and calls `report_mismatch` for each miss or false positive.
pub(crate) fn compare(
    run: &Run,
    victories: &[Victory],
    interventions: &[Intervention],
    report_mismatch: &mut dyn FnMut(String),
) -> DetectionCounts {
    let mut counts = DetectionCounts {
        victories: victories.len(),
        interventions: interventions.len(),
        ..DetectionCounts::default()
    };
    let mut unmatched: Vec<_> = run.elections.iter().filter(|election| election.won_by.is_some()).collect();
    for victory in victories {
        let is_match = |election: &&monscope_diagnosis::evidence::logs::Election| {
            let at = election.won_at.map_or(i64::MIN, |at| at.0);
            election.won_by.is_some_and(|winner| run.name(winner) == victory.winner)
                && election.quorum.as_ref().is_some_and(|quorum| super::join_names(run, quorum) == victory.quorum)
                && election.epoch.is_none_or(|epoch| u64::from(epoch) == victory.epoch)
                && (at - victory.at).abs() <= TOLERANCE_MICROS
        };
        match unmatched.iter().position(is_match) {
            Some(found) => {
                unmatched.remove(found);
                counts.victories_found += 1;
            }
            None => report_mismatch(format!("not found: {victory:?}")),
        }
    }
    counts.false_victories = unmatched.len();
    unmatched.iter().for_each(|election| {
        report_mismatch(format!("no such election: {}", super::summarize_election(run, election)));
    });

    // An episode of repeated incidents covers the time between them, so the incidents are compared in its place.
    let is_summary = |episode: &&Episode| matches!(episode.kind, Kind::CrashLoop | Kind::ComesAndGoes);
    let grouped = super::episodes(run);
    let summaries = grouped.iter().filter(is_summary).cloned();
    let incidents: Vec<Episode> = (0..).map_while(|index| run.episode(index)).chain(summaries).collect();
    for intervention in interventions {
        let is_found = incidents.iter().any(|episode| intervention.explains(run, episode));
        counts.interventions_found += usize::from(is_found);
        if !is_found {
            report_mismatch(format!("not found: {}", intervention.description));
        }
    }
    for episode in incidents.iter().chain(&grouped) {
        assert!(!episode.lines.is_empty(), "{episode:?} should cite log lines");
        if !interventions.iter().any(|intervention| intervention.explains(run, episode)) {
            counts.false_findings += 1;
            let named_monitors = super::join_names(run, &episode.monitors);
            report_mismatch(format!("nobody did that: {} {named_monitors} {:?}", episode.kind.name(), episode.when));
        }
    }
    counts
}
