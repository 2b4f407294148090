//! The text for a comparison of two runs: their labels, and how their outcomes differ.

use super::verdict::{Telling, action};
use super::wording::{Lang, Phrase};
use crate::experiment::Outcome;
use crate::experiment::real_run::RealRun;
use crate::mon::{MonId, Span};
use crate::player::Player;
use crate::scenario::{Change, Scenario};

/// The smallest reported difference in how long two runs blocked map updates. Random latencies alone can cause smaller
/// differences.
pub(super) const MIN_BLOCKED_DIFFERENCE: Span = Span::from_ms(500);

/// Returns labels for the two runs of a comparison, such as `classic` and `connectivity`.
pub fn labels(scenario: &Scenario, lang: Lang) -> [String; 2] {
    let (mut first_parts, mut second_parts) = (Vec::new(), Vec::new());
    for change in &scenario.compare {
        if let Change::Real(recording) = change {
            let version = RealRun::parse_version(recording).unwrap_or_default();
            return [lang.owned(Phrase::RealSimulated), Phrase::RealLabel.with("version", version).text(lang)];
        }
        if let Some(original_setting) = change.counterpart(scenario) {
            first_parts.push(change_label(scenario, &original_setting, lang));
            second_parts.push(change_label(scenario, change, lang));
        }
    }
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
        Change::Edition(edition) => edition.name().to_owned(),
        Change::Strategy(strategy) => strategy.name().to_owned(),
        Change::Monitors(1) => lang.owned(Phrase::PageFactMonitor),
        Change::Monitors(count) => Phrase::PageFactMonitors.with("n", *count as u64).text(lang),
        Change::With(_, changed_action) | Change::Without(_, changed_action) => {
            let name_of = |id: &MonId| scenario.monitors.get(id.index()).map_or("?", |mon| mon.name.as_str());
            action(changed_action, &name_of, Telling::Command, lang)
        }
        _ => scenario.change_words(change).trim_start_matches("option ").to_owned(),
    }
}

/// One run's row in the comparison table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub label: String,
    pub leader: String,
    pub elections: u32,
    pub blocked: Span,
}

/// The outcomes of both runs up to their current time, or up to the time at which a run hit a limit and stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    pub sentence: String,
    pub rows: [Row; 2],
}

impl Difference {
    pub fn of(first: &Player, second: &Player, lang: Lang) -> Self {
        let [first_label, second_label] = labels(first.scenario(), lang);
        let rows = [build_row(first, first_label, lang), build_row(second, second_label, lang)];
        let describe_stop = |(player, row): (&Player, &Row)| {
            let stop_time_text = lang.span_left(Span(player.limit_reached_at()?.0));
            Some(Phrase::CompareStopped.with("run", &row.label).with("at", stop_time_text).text(lang))
        };
        let stop_message = [first, second].into_iter().zip(&rows).find_map(describe_stop);
        Self { sentence: stop_message.unwrap_or_else(|| describe_difference(&rows, lang)), rows }
    }
}

pub(super) fn build_row(player: &Player, label: String, lang: Lang) -> Row {
    let Outcome { leader, elections, blocked: blocked_time, .. } = Outcome::of(player.world());
    if let Some(stop_time) = player.limit_reached_at() {
        // Exclude the time since the run stopped, during which the clock advanced but nothing was simulated.
        let unsimulated_time =
            if leader.is_none() { player.now().since(stop_time).min(blocked_time) } else { Span::ZERO };
        return Row {
            label,
            leader: lang.owned(Phrase::CompareUnknown),
            elections,
            blocked: blocked_time - unsimulated_time,
        };
    }
    let leader = leader_name(player.scenario(), leader, lang);
    // Don't report a brief initial election as blocked time.
    let is_starting = player.world().startup().is_none() && blocked_time < Span::from_secs(1);
    Row { label, leader, elections, blocked: if is_starting { Span::ZERO } else { blocked_time } }
}

pub(super) fn leader_name(scenario: &Scenario, leader: Option<MonId>, lang: Lang) -> String {
    match leader {
        Some(mon) => Phrase::Mon.with("mon", &scenario.monitors[mon.index()].name).text(lang),
        None => lang.owned(Phrase::CompareNoLeader),
    }
}

/// Returns a sentence that states the most important difference between two runs.
fn describe_difference([first, second]: &[Row; 2], lang: Lang) -> String {
    let order_rows = |is_first_greater: bool| if is_first_greater { (first, second) } else { (second, first) };
    let (longer_outage_row, shorter_outage_row) = order_rows(first.blocked > second.blocked);
    let (with_more_elections, with_fewer_elections) = order_rows(first.elections > second.elections);
    let with_labels =
        |phrase: Phrase, subject: &Row, other: &Row| phrase.with("one", &subject.label).with("other", &other.label);
    let has_leader = |row: &Row| row.leader != lang.say(Phrase::CompareNoLeader);
    let message = if longer_outage_row.blocked - shorter_outage_row.blocked >= MIN_BLOCKED_DIFFERENCE {
        with_labels(Phrase::CompareBlocked, longer_outage_row, shorter_outage_row)
            .with("span", lang.span_left(longer_outage_row.blocked - shorter_outage_row.blocked))
    } else if with_more_elections.elections > with_fewer_elections.elections {
        with_labels(Phrase::CompareMoreElections, with_more_elections, with_fewer_elections)
    } else if first.leader != second.leader && has_leader(first) && has_leader(second) {
        with_labels(Phrase::CompareLeaders, first, second).with("first", &first.leader).with("second", &second.leader)
    } else if first.leader != second.leader {
        let (row_with_leader, leaderless_row) = order_rows(has_leader(first));
        with_labels(Phrase::CompareOneBlocked, leaderless_row, row_with_leader)
    } else {
        Phrase::CompareSame.into()
    };
    message.text(lang)
}
