//! The text for a comparison of two runs: their labels, and how their outcomes differ.

use monscope_core::experiment::Outcome;
use monscope_core::experiment::real_run::RealRun;
use monscope_core::mon::{MonId, RulesOff, Span, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::Episodes;
use monscope_core::player::episodes::conclusion::Outcome as EpisodeOutcome;
use monscope_core::scenario::{Change, Scenario};
use monscope_core::text::{Lang, Phrase};

use super::action_text::{ActionForm, describe_action};
use crate::phrase;

/// The smallest reported difference in how long two runs blocked map updates. Random latencies alone can cause smaller
/// differences.
pub(crate) const MIN_BLOCKED_DIFFERENCE: Span = Span::from_ms(500);

/// Returns labels for the two runs of a comparison, such as `classic` and `connectivity`.
pub fn labels(scenario: &Scenario, lang: Lang) -> [String; 2] {
    for change in &scenario.compare {
        if let Change::Real(recording) = change {
            let version = RealRun::parse_version(recording).unwrap_or_default();
            return [lang.owned(phrase::RealSimulated), phrase::RealLabel.with("version", version).text(lang)];
        }
    }

    let (mut first_parts, mut second_parts) = setting_labels(scenario, lang);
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
    let fallback_label = if has_actions { phrase::CompareNoAction } else { phrase::CompareUnchanged };
    let [first_label, second_label] = [first_parts, second_parts]
        .map(|parts| if parts.is_empty() { lang.owned(fallback_label) } else { parts.join(" + ") });
    if first_label != second_label {
        return [first_label, second_label];
    }

    // Add a number to tell identical labels apart. They occur when, for example, the runs apply the same action at
    // different times.
    let numbered_label = |number: u64| phrase::CompareNumbered.with("label", &first_label).with("n", number).text(lang);
    [numbered_label(1), numbered_label(2)]
}

/// Returns the labels of the settings that differ: those of the first run, and those of the second.
fn setting_labels(scenario: &Scenario, lang: Lang) -> (Vec<String>, Vec<String>) {
    let mut second_rules = scenario.rules_off;
    for change in &scenario.compare {
        if let Change::RuleOff(rule, is_off) = change {
            second_rules = second_rules.with(*rule, *is_off);
        }
    }
    let setting_label = |setting: &Change, rules_off: RulesOff| match setting {
        Change::RuleOff(..) if rules_off.is_empty() => "Ceph".to_owned(),
        _ => change_label(scenario, setting, lang),
    };

    let mut first_parts = Vec::new();
    let mut second_parts = Vec::new();
    for change in &scenario.compare {
        if let Some(original_setting) = change.counterpart(scenario) {
            push_unique(&mut first_parts, setting_label(&original_setting, scenario.rules_off));
            push_unique(&mut second_parts, setting_label(change, second_rules));
        }
    }
    (first_parts, second_parts)
}

/// Adds a part to a run's label once. Several rules that are on share the part "Ceph".
fn push_unique(parts: &mut Vec<String>, part: String) {
    if !parts.contains(&part) {
        parts.push(part);
    }
}

fn change_label(scenario: &Scenario, change: &Change, lang: Lang) -> String {
    match change {
        Change::Edition(edition) => scenario.release_name_in(*edition),
        Change::Strategy(strategy) => strategy.name().to_owned(),
        Change::Monitors(1) => lang.owned(phrase::PageFactMonitor),
        Change::Monitors(count) => phrase::PageFactMonitors.with("n", *count as u64).text(lang),
        Change::RuleOff(rule, true) => phrase::CodeRuleOff.with("rule", rule.name()).text(lang),
        Change::RuleOff(rule, false) => phrase::CompareRuleOn.with("rule", rule.name()).text(lang),
        Change::With(_, changed_action) | Change::Without(_, changed_action) => {
            let name_of = |id: &MonId| scenario.monitors.get(id.index()).map_or("?", |mon| mon.name.as_str());
            describe_action(changed_action, &name_of, ActionForm::Command, lang)
        }
        _ => scenario.change_text(change).trim_start_matches("option ").to_owned(),
    }
}

/// The leader of a compared run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Leader {
    /// Holds the monitor's name, because the two runs can number their monitors differently.
    Elected(String),
    Several(Vec<String>),
    None,
    /// The run stopped at a limit, or its recording cannot be read.
    Unknown,
}

impl Leader {
    pub(crate) fn new(scenario: &Scenario, leader: Option<MonId>) -> Self {
        leader.map_or(Self::None, |mon| Self::Elected(scenario.monitors[mon.index()].name.clone()))
    }
}

/// One run's row in the comparison table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunResult {
    pub label: String,
    pub(crate) leader: Leader,
    pub elections: u32,
    pub blocked: Span,
}

impl RunResult {
    pub(crate) fn new(player: &Player, label: String) -> Self {
        let Outcome { leader, elections, blocked, .. } = Outcome::of(player.world());
        if let Some(stop_time) = player.limit_reached_at() {
            // Exclude the time since the run stopped, during which the clock advanced but nothing was simulated.
            let unsimulated_time =
                if leader.is_none() { player.now().since(stop_time).min(blocked) } else { Span::ZERO };
            return Self { label, leader: Leader::Unknown, elections, blocked: blocked - unsimulated_time };
        }

        let name_of = |mon: MonId| player.scenario().monitors[mon.index()].name.clone();
        let names: Vec<String> = player.world().serving_leaders().map(|leader| name_of(leader.id)).collect();
        let leader = if names.len() > 1 { Leader::Several(names) } else { Leader::new(player.scenario(), leader) };

        // Don't report a brief initial election as blocked time.
        let is_starting = player.world().startup().is_none() && blocked < Span::SECOND;
        Self { label, leader, elections, blocked: if is_starting { Span::ZERO } else { blocked } }
    }

    const fn has_leader(&self) -> bool {
        matches!(self.leader, Leader::Elected(_) | Leader::Several(_))
    }

    pub fn leader_text(&self, lang: Lang) -> String {
        match &self.leader {
            Leader::Elected(name) => phrase::Mon.with("mon", name).text(lang),
            Leader::Several(names) => {
                lang.list(&names.iter().map(|name| phrase::Mon.with("mon", name).text(lang)).collect::<Vec<_>>())
            }
            Leader::None => lang.owned(phrase::CompareNoLeader),
            Leader::Unknown => lang.owned(phrase::CompareUnknown),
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
    /// Analyzes the current episode of each run, and compares the runs.
    pub fn new(first: &Player, second: &Player, lang: Lang) -> Self {
        let [first_episodes, second_episodes] = [first, second].map(|player| {
            let mut episodes = Episodes::default();
            episodes.complete(player, 0);
            episodes
        });
        Self::with_episodes([first, second], [&first_episodes, &second_episodes], lang)
    }

    /// Compares two runs, using as much of their episodes as has been analyzed.
    pub fn with_episodes(players: [&Player; 2], episodes: [&Episodes; 2], lang: Lang) -> Self {
        let labels = labels(players[0].scenario(), lang);
        let runs = [0, 1].map(|index| ComparedRun {
            player: players[index],
            episodes: episodes[index],
            row: RunResult::new(players[index], labels[index].clone()),
        });
        let failure = runs.iter().find_map(|run| run.describe_stop(lang)).or_else(|| describe_failure(&runs, lang));

        let rows = runs.map(|run| run.row);
        Self { sentence: failure.unwrap_or_else(|| describe_difference(&rows, lang)), rows }
    }
}

struct ComparedRun<'a> {
    player: &'a Player,
    episodes: &'a Episodes,
    row: RunResult,
}

impl ComparedRun<'_> {
    fn describe_stop(&self, lang: Lang) -> Option<String> {
        let stop_time_text = lang.span_left(self.player.limit_reached_at()?.since(Time::ZERO));
        Some(phrase::CompareStopped.with("run", &self.row.label).with("at", stop_time_text).text(lang))
    }

    fn has_conflict(&self) -> bool {
        self.player.world().conflicting_commit().is_some()
    }

    const fn has_several_leaders(&self) -> bool {
        matches!(self.row.leader, Leader::Several(_))
    }

    /// Returns the outcome that the run will reach without another action, if that is known yet.
    fn expected_outcome(&self) -> Option<EpisodeOutcome> {
        Some(self.episodes.outlook(self.player)?.conclusion.outcome())
    }

    /// Returns whether only this run keeps electing, while `other` ends in one of `other_outcomes`.
    fn keeps_electing_unlike(&self, other: &Self, other_outcomes: &[EpisodeOutcome]) -> bool {
        let will_repeat = self.expected_outcome() == Some(EpisodeOutcome::RepeatedElections);
        let other_will_settle = other.expected_outcome().is_some_and(|outcome| other_outcomes.contains(&outcome));
        // The forecast knows of the repetition before the reader has seen it.
        let is_evident = self.episodes.is_settled(self.player) || self.row.elections >= other.row.elections + 2;
        will_repeat && other_will_settle && is_evident
    }

    fn quorum_size(&self) -> Option<usize> {
        let world = self.player.world();
        world.serving().map(|leader| world.monitor(leader).quorum.len())
    }

    /// Returns whether another set of rules gives this run a smaller quorum. More elections would matter more.
    fn has_smaller_quorum_than(&self, other: &Self) -> bool {
        let world = self.player.world();
        let other_world = other.player.world();
        world.rules_off() != other_world.rules_off()
            && world.monitors().len() == other_world.monitors().len()
            && self.row.elections <= other.row.elections
            && self.quorum_size().is_some_and(|size| Some(size) < other.quorum_size())
    }
}

/// Returns a sentence about the worst failure that only one of the runs has.
fn describe_failure([first, second]: &[ComparedRun<'_>; 2], lang: Lang) -> Option<String> {
    use EpisodeOutcome::{NoQuorum, Quorum, SeveralLeaders};

    type Test = fn(&ComparedRun<'_>, &ComparedRun<'_>) -> bool;
    let failures: [(Phrase, Test); 5] = [
        (phrase::CompareConflict, |run, other| run.has_conflict() && !other.has_conflict()),
        (phrase::CompareSeveralLeaders, |run, other| run.has_several_leaders() && !other.has_several_leaders()),
        (phrase::CompareRepeated, |run, other| run.keeps_electing_unlike(other, &[Quorum, SeveralLeaders])),
        (phrase::CompareRepeatedOrBlocked, |run, other| {
            run.keeps_electing_unlike(other, &[NoQuorum]) && !other.row.has_leader()
        }),
        (phrase::CompareSmallerQuorum, |run, other| run.has_smaller_quorum_than(other)),
    ];

    for (phrase, has_failure) in failures {
        for (run, other) in [(first, second), (second, first)] {
            if has_failure(run, other) {
                return Some(phrase.with("one", &run.row.label).with("other", &other.row.label).text(lang));
            }
        }
    }
    None
}

/// Returns a sentence that states the most important difference between two rows of the table.
fn describe_difference([first, second]: &[RunResult; 2], lang: Lang) -> String {
    let order_rows = |is_first_greater: bool| if is_first_greater { (first, second) } else { (second, first) };
    let (longer_outage_row, shorter_outage_row) = order_rows(first.blocked > second.blocked);
    let (with_more_elections, with_fewer_elections) = order_rows(first.elections > second.elections);
    let with_labels = |phrase: Phrase, subject: &RunResult, other: &RunResult| {
        phrase.with("one", &subject.label).with("other", &other.label)
    };

    let blocked_difference = longer_outage_row.blocked - shorter_outage_row.blocked;
    let message = if blocked_difference >= MIN_BLOCKED_DIFFERENCE {
        with_labels(phrase::CompareBlocked, longer_outage_row, shorter_outage_row)
            .with("span", lang.span_left(blocked_difference))
    } else if with_more_elections.elections > with_fewer_elections.elections {
        with_labels(phrase::CompareMoreElections, with_more_elections, with_fewer_elections)
    } else if first.leader != second.leader && first.has_leader() && second.has_leader() {
        with_labels(phrase::CompareLeaders, first, second)
            .with("first", first.leader_text(lang))
            .with("second", second.leader_text(lang))
    } else if first.leader != second.leader {
        let (row_with_leader, leaderless_row) = order_rows(first.has_leader());
        with_labels(phrase::CompareOneBlocked, leaderless_row, row_with_leader)
    } else {
        phrase::CompareSame.into()
    };
    message.text(lang)
}
