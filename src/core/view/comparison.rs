//! The text for a comparison of two runs: their labels, and how their outcomes differ.

use super::verdict::{Telling, action};
use super::wording::{Lang, Phrase};
pub use crate::compat::views::comparison::{Difference, Row};
use crate::experiment::Outcome;
use crate::experiment::real_run::RealRun;
use crate::mon::{MonId, RulesOff, Span};
use crate::player::Player;
use crate::scenario::{Change, Scenario};

/// The smallest reported difference in how long two runs blocked map updates. Random latencies alone can cause smaller
/// differences.
pub(super) const MIN_BLOCKED_DIFFERENCE: Span = Span::from_ms(500);

/// Returns labels for the two runs of a comparison, such as `classic` and `connectivity`.
pub fn labels(scenario: &Scenario, lang: Lang) -> [String; 2] {
    let second_rules = scenario.compare.iter().fold(scenario.rules_off, |rules, change| match change {
        Change::RuleOff(rule, is_off) => rules.with(*rule, *is_off),
        _ => rules,
    });
    let setting_label = |setting: &Change, rules_off: RulesOff| match setting {
        Change::RuleOff(..) if rules_off.is_empty() => "Ceph".to_owned(),
        _ => change_label(scenario, setting, lang),
    };
    let (mut first_parts, mut second_parts) = (Vec::new(), Vec::new());
    for change in &scenario.compare {
        if let Change::Real(recording) = change {
            let version = RealRun::parse_version(recording).unwrap_or_default();
            return [lang.owned(Phrase::RealSimulated), Phrase::RealLabel.with("version", version).text(lang)];
        }
        if let Some(original_setting) = change.counterpart(scenario) {
            first_parts.push(setting_label(&original_setting, scenario.rules_off));
            second_parts.push(setting_label(change, second_rules));
        }
    }
    // Several rules that are on share the label "Ceph".
    first_parts.dedup();
    second_parts.dedup();
    // Label the runs by their added or removed actions only if no setting differs. If one does, it is the point of the
    // comparison, and the action changes only accommodate it.
    if first_parts.is_empty() {
        for change in &scenario.compare {
            match change {
                Change::Without(..) => first_parts.push(change_label(scenario, change, lang)),
                Change::With(..) => second_parts.push(change_label(scenario, change, lang)),
                _ => {}
            }
        }
    }
    let has_actions = scenario.compare.iter().any(|change| change.action().is_some());
    let fallback_label = if has_actions { Phrase::CompareNoAction } else { Phrase::CompareUnchanged };
    let [first_label, second_label] = [first_parts, second_parts]
        .map(|parts| if parts.is_empty() { lang.owned(fallback_label) } else { parts.join(" + ") });
    if first_label != second_label {
        return [first_label, second_label];
    }
    // Add a number to tell identical labels apart. They occur when, for example, the runs apply the same action at
    // different times.
    let numbered_label = |number: u64| Phrase::CompareNumbered.with("label", &first_label).with("n", number).text(lang);
    [numbered_label(1), numbered_label(2)]
}

fn change_label(scenario: &Scenario, change: &Change, lang: Lang) -> String {
    match change {
        Change::Edition(edition) => scenario.release_name_in(*edition),
        Change::Strategy(strategy) => strategy.name().to_owned(),
        Change::Monitors(1) => lang.owned(Phrase::PageFactMonitor),
        Change::Monitors(count) => Phrase::PageFactMonitors.with("n", *count as u64).text(lang),
        Change::RuleOff(rule, true) => Phrase::CodeRuleOff.with("rule", rule.name()).text(lang),
        Change::RuleOff(rule, false) => Phrase::CompareRuleOn.with("rule", rule.name()).text(lang),
        Change::With(_, changed_action) | Change::Without(_, changed_action) => {
            let name_of = |id: &MonId| scenario.monitors.get(id.index()).map_or("?", |mon| mon.name.as_str());
            action(changed_action, &name_of, Telling::Command, lang)
        }
        _ => scenario.change_words(change).trim_start_matches("option ").to_owned(),
    }
}

/// The leader of a compared run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Leader {
    /// Holds the monitor's name, because the two runs can number their monitors differently.
    Elected(String),
    Several(Vec<String>),
    None,
    /// The run stopped at a limit, or its recording cannot be read.
    Unknown,
}

impl Leader {
    pub(super) fn new(scenario: &Scenario, leader: Option<MonId>) -> Self {
        leader.map_or(Self::None, |mon| Self::Elected(scenario.monitors[mon.index()].name.clone()))
    }
}

/// One run's row in the comparison table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunResult {
    pub label: String,
    pub(super) leader: Leader,
    pub elections: u32,
    pub blocked: Span,
}

impl RunResult {
    pub(super) fn new(player: &Player, label: String) -> Self {
        let Outcome { leader, elections, blocked, .. } = Outcome::of(player.world());
        if let Some(stop_time) = player.limit_reached_at() {
            // Exclude the time since the run stopped, during which the clock advanced but nothing was simulated.
            let unsimulated_time =
                if leader.is_none() { player.now().since(stop_time).min(blocked) } else { Span::ZERO };
            return Self { label, leader: Leader::Unknown, elections, blocked: blocked - unsimulated_time };
        }
        let names = player.world().serving_leaders().map(|it| player.scenario().monitors[it.id.index()].name.clone());
        let leader = match names.collect::<Vec<_>>() {
            names if names.len() > 1 => Leader::Several(names),
            _ => Leader::new(player.scenario(), leader),
        };
        // Don't report a brief initial election as blocked time.
        let is_starting = player.world().startup().is_none() && blocked < Span::from_secs(1);
        Self { label, leader, elections, blocked: if is_starting { Span::ZERO } else { blocked } }
    }

    const fn has_leader(&self) -> bool {
        matches!(self.leader, Leader::Elected(_) | Leader::Several(_))
    }

    pub fn leader_text(&self, lang: Lang) -> String {
        match &self.leader {
            Leader::Elected(name) => Phrase::Mon.with("mon", name).text(lang),
            Leader::Several(names) => {
                lang.list(&names.iter().map(|name| Phrase::Mon.with("mon", name).text(lang)).collect::<Vec<_>>())
            }
            Leader::None => lang.owned(Phrase::CompareNoLeader),
            Leader::Unknown => lang.owned(Phrase::CompareUnknown),
        }
    }

    /// Formats the blocked time, prefixed with `≥` if the outage has not ended or the run has stopped.
    pub fn blocked_text(&self, lang: Lang) -> String {
        let is_lower_bound = !self.has_leader() && self.blocked > Span::ZERO;
        format!("{}{}", if is_lower_bound { "≥" } else { "" }, lang.span_left(self.blocked))
    }
}

/// The outcomes of both runs up to their current time, or up to the time at which a run hit a limit and stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ComparisonSummary {
    pub sentence: String,
    pub rows: [RunResult; 2],
}

impl ComparisonSummary {
    pub fn new(first: &Player, second: &Player, lang: Lang) -> Self {
        let [first_label, second_label] = labels(first.scenario(), lang);
        let rows = [RunResult::new(first, first_label), RunResult::new(second, second_label)];
        let describe_stop = |(player, row): (&Player, &RunResult)| {
            let stop_time_text = lang.span_left(Span(player.limit_reached_at()?.0));
            Some(Phrase::CompareStopped.with("run", &row.label).with("at", stop_time_text).text(lang))
        };
        let stop_message = [first, second].into_iter().zip(&rows).find_map(describe_stop);
        let difference = stop_message.or_else(|| describe_rule_difference([first, second], &rows, lang));
        Self { sentence: difference.unwrap_or_else(|| describe_difference(&rows, lang)), rows }
    }
}

/// Returns a sentence about a failure that only one of the runs has, if it is one that a missing rule causes.
fn describe_rule_difference(players: [&Player; 2], rows: &[RunResult; 2], lang: Lang) -> Option<String> {
    let worlds = players.map(Player::world);
    let quorum_size = |run: usize| worlds[run].serving().map(|leader| worlds[run].monitor(leader).quorum.len());
    let is_split = |run: usize| matches!(rows[run].leader, Leader::Several(_));
    let has_conflict = |run: usize| worlds[run].conflicting_commit().is_some();
    // Sizes are comparable only in clusters of one size. If the run has more elections, those matter more.
    let has_smaller_quorum = |run: usize, other: usize| {
        worlds[run].rules_off() != worlds[other].rules_off()
            && worlds[run].monitors().len() == worlds[other].monitors().len()
            && rows[run].elections <= rows[other].elections
            && quorum_size(run).is_some_and(|size| Some(size) < quorum_size(other))
    };
    let find = |phrase: Phrase, differs: &dyn Fn(usize, usize) -> bool| {
        let (run, other) = [(0, 1), (1, 0)].into_iter().find(|(run, other)| differs(*run, *other))?;
        Some(phrase.with("one", &rows[run].label).with("other", &rows[other].label).text(lang))
    };
    find(Phrase::CompareConflict, &|run, other| has_conflict(run) && !has_conflict(other))
        .or_else(|| find(Phrase::CompareSeveralLeaders, &|run, other| is_split(run) && !is_split(other)))
        .or_else(|| find(Phrase::CompareSmallerQuorum, &has_smaller_quorum))
}

/// Returns a sentence that states the most important difference between two runs.
fn describe_difference([first, second]: &[RunResult; 2], lang: Lang) -> String {
    let order_rows = |is_first_greater: bool| if is_first_greater { (first, second) } else { (second, first) };
    let (longer_outage_row, shorter_outage_row) = order_rows(first.blocked > second.blocked);
    let (with_more_elections, with_fewer_elections) = order_rows(first.elections > second.elections);
    let with_labels = |phrase: Phrase, subject: &RunResult, other: &RunResult| {
        phrase.with("one", &subject.label).with("other", &other.label)
    };
    let message = if longer_outage_row.blocked - shorter_outage_row.blocked >= MIN_BLOCKED_DIFFERENCE {
        with_labels(Phrase::CompareBlocked, longer_outage_row, shorter_outage_row)
            .with("span", lang.span_left(longer_outage_row.blocked - shorter_outage_row.blocked))
    } else if with_more_elections.elections > with_fewer_elections.elections {
        with_labels(Phrase::CompareMoreElections, with_more_elections, with_fewer_elections)
    } else if first.leader != second.leader && first.has_leader() && second.has_leader() {
        with_labels(Phrase::CompareLeaders, first, second)
            .with("first", first.leader_text(lang))
            .with("second", second.leader_text(lang))
    } else if first.leader != second.leader {
        let (row_with_leader, leaderless_row) = order_rows(first.has_leader());
        with_labels(Phrase::CompareOneBlocked, leaderless_row, row_with_leader)
    } else {
        Phrase::CompareSame.into()
    };
    message.text(lang)
}
