//! Compares what was found with what was done.

use monscope_core::logs::{Finding, Kind, Run};
use serde_json::Value;

/// Lines about a victory follow it that soon, in microseconds.
const SAME: i64 = 50_000;
/// A process writes its first line that long after its start, on a busy host.
const STARTING: i64 = 600_000;

/// A victory, as the winner logged it.
#[derive(Clone, Debug)]
pub(crate) struct Win {
    pub(crate) at: i64,
    pub(crate) winner: String,
    pub(crate) quorum: String,
    pub(crate) epoch: u64,
}

/// What somebody did to the cluster.
#[derive(Clone, Debug)]
pub(crate) struct Deed {
    pub(crate) at: i64,
    pub(crate) what: String,
    pub(crate) monitors: Vec<String>,
    pub(crate) text: String,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Rates {
    pub(crate) wins: usize,
    pub(crate) wins_found: usize,
    pub(crate) wins_false: usize,
    pub(crate) deeds: usize,
    pub(crate) deeds_found: usize,
    pub(crate) findings_false: usize,
}

impl Rates {
    pub(crate) fn add(&mut self, other: Self) {
        self.wins += other.wins;
        self.wins_found += other.wins_found;
        self.wins_false += other.wins_false;
        self.deeds += other.deeds;
        self.deeds_found += other.deeds_found;
        self.findings_false += other.findings_false;
    }

    pub(crate) fn print(&self, of: &str) {
        let Self { wins, wins_found, wins_false, deeds, deeds_found, findings_false } = self;
        println!(
            "{of}: {wins_found} of {wins} elections found, {wins_false} false; \
             {deeds_found} of {deeds} deeds found, {findings_false} false"
        );
    }
}

pub(crate) fn micros(seconds: f64) -> i64 {
    (seconds * 1e6).round() as i64
}

/// The name of the monitor with this number: a is 0.
pub(crate) fn name(number: &Value) -> String {
    let number = number.as_u64().expect("a number of a monitor");
    char::from(b'a' + number as u8).to_string()
}

impl Deed {
    /// `None`: it changes the network a little, or nothing.
    pub(crate) fn read(deed: &Value, began: f64) -> Option<Self> {
        let what = deed["do"].as_str().expect("what was done").to_owned();
        if matches!(what.as_str(), "note" | "latency" | "loss") {
            return None;
        }
        let ends = ["mon", "from", "to"].iter().filter_map(|end| deed.get(end)).map(name);
        let text = deed["action"].as_str().expect("in words").to_owned();
        let at = micros(began + deed["t"].as_f64().expect("a time"));
        Some(Self { at, monitors: ends.collect(), what, text })
    }

    fn fits(&self, run: &Run, finding: &Finding) -> bool {
        let kinds: &[Kind] = match self.what.as_str() {
            // One that is new joins the map.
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
            other => panic!("{other}: who knows how that shows?"),
        };
        let about: Vec<&str> = finding.monitors.iter().map(|monitor| run.name(*monitor)).collect();
        let is_then = finding.when.from.0 - STARTING <= self.at && self.at <= finding.when.to.0 + SAME;
        kinds.contains(&finding.kind) && is_then && self.monitors.iter().all(|name| about.contains(&name.as_str()))
    }
}

/// What was found, and by `complain` what wasn't, or wasn't there.
pub(crate) fn compare(run: &Run, wins: &[Win], deeds: &[Deed], complain: &mut dyn FnMut(String)) -> Rates {
    let mut rates = Rates { wins: wins.len(), deeds: deeds.len(), ..Rates::default() };
    let mut left: Vec<_> = run.elections.iter().filter(|election| election.won_by.is_some()).collect();
    for win in wins {
        let is_it = |election: &&monscope_core::logs::Election| {
            let at = election.won_at.map_or(i64::MIN, |at| at.0);
            election.won_by.is_some_and(|winner| run.name(winner) == win.winner)
                && election.quorum.as_ref().is_some_and(|quorum| super::names(run, quorum) == win.quorum)
                && election.epoch.is_none_or(|epoch| u64::from(epoch) == win.epoch)
                && (at - win.at).abs() <= SAME
        };
        match left.iter().position(is_it) {
            Some(found) => {
                left.remove(found);
                rates.wins_found += 1;
            }
            None => complain(format!("not found: {win:?}")),
        }
    }
    rates.wins_false = left.len();
    left.iter().for_each(|election| complain(format!("no such election: {}", super::told(run, election))));

    // A finding for repeated incidents covers the time between them, so the incidents are compared in its place.
    let is_summary = |finding: &&Finding| matches!(finding.kind, Kind::CrashLoop | Kind::ComesAndGoes);
    let summaries = run.findings.iter().filter(is_summary).cloned();
    let findings: Vec<Finding> = (0..).map_while(|index| run.incident(index)).chain(summaries).collect();
    for deed in deeds {
        let is_found = findings.iter().any(|finding| deed.fits(run, finding));
        rates.deeds_found += usize::from(is_found);
        if !is_found {
            complain(format!("not found: {}", deed.text));
        }
    }
    for finding in findings.iter().chain(&run.findings).filter(|finding| finding.kind != Kind::Elections) {
        assert!(!finding.lines.is_empty(), "{finding:?} has no proof");
        if !deeds.iter().any(|deed| deed.fits(run, finding)) {
            rates.findings_false += 1;
            let about = super::names(run, &finding.monitors);
            complain(format!("nobody did that: {} {about} {:?}", finding.kind.name(), finding.when));
        }
    }
    rates
}
