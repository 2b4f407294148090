//! Evaluates the expressions of the pseudocode. Variables start with their values before the event.

use std::cmp::Ordering;

use monscope_core::mon::elector::modern::Owner;
use monscope_core::mon::message::{Body, ElectionOp, ProbeOp};
use monscope_core::mon::tracker::{ConnectionTracker, Real};
use monscope_core::mon::{MonMap, Rank, RankSet, Span};
use monscope_core::text::decimal;

use crate::panels::why::scores::format_scores;
use crate::panels::why::values::{EventValues, sender_rank};

const LITERALS: [&str; 7] = ["true", "false", "none", "probing", "electing", "leader", "peon"];
/// An operator comes before the shorter ones that it contains.
const OPERATORS: [&str; 11] =
    [" is not ", " is ", " not in ", " in ", " beats ", " == ", " ≠ ", " < ", " ≤ ", " > ", " ≥ "];

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Value<'a> {
    Number(u64),
    Word(&'static str),
    Ranks(RankSet),
    Duration(Span),
    Score(Real),
    Tracker(&'a ConnectionTracker),
}

impl Value<'_> {
    pub(super) const fn from_bool(flag: bool) -> Self {
        Self::Word(if flag { "true" } else { "false" })
    }

    fn from_rank(rank: Option<Rank>) -> Self {
        rank.map_or(Self::Word("none"), |rank| Self::Number(rank.0.into()))
    }

    pub(super) fn rank(self) -> Option<Rank> {
        let Self::Number(number) = self else { return None };
        number.try_into().ok().map(Rank)
    }
}

#[derive(Clone)]
pub(super) struct Variables<'a> {
    pub(super) event: EventValues<'a>,
    pub(super) monmap: &'a MonMap,
    /// The assignments so far, in order.
    pub(super) assigned: Vec<(String, Value<'a>)>,
}

impl<'a> Variables<'a> {
    pub(super) fn new(event: EventValues<'a>) -> Self {
        let assigned = match sender_rank(event) {
            Some(rank) => vec![("from".into(), Value::Number(rank.0.into()))],
            None => Vec::new(),
        };
        Self { event, monmap: &event.transition.before.monmap, assigned }
    }

    /// Returns whether a comparison holds, and its text with the values filled in. Returns `None` for prose.
    pub(super) fn compare(&self, comparison: &str) -> Option<(bool, String)> {
        let (left, operator, right) = split_comparison(comparison)?;
        let left = self.get(left)?;
        match operator {
            " is " => Some((self.has_any_property(left, right), self.format(left))),
            " is not " => Some((!self.has_any_property(left, right), self.format(left))),
            " beats " => self.compare_candidates(left, right),
            _ => self.compare_values(left, operator, self.get(right)?),
        }
    }

    /// Tests the right side of `is`, such as `even` or `probing or synchronizing`.
    fn has_any_property(&self, value: Value<'a>, properties: &str) -> bool {
        properties.split(" or ").any(|property| match value {
            Value::Number(number) => {
                let parity = if number.is_multiple_of(2) { "even" } else { "odd" };
                property == "set" || property == parity
            }
            Value::Ranks(ranks) => property == "empty" && ranks.is_empty(),
            _ => self.format(value) == property,
        })
    }

    /// Evaluates `beats`, whose right side is `RIVAL` or `RIVAL by TRACKER`. The higher score wins, or at equal scores
    /// the lower rank.
    fn compare_candidates(&self, candidate: Value<'a>, right: &str) -> Option<(bool, String)> {
        let (rival, tracker) = match right.split_once(" by ") {
            Some((rival, tracker)) => (rival, Some(tracker)),
            None => (right, None),
        };
        let rival = self.get(rival)?;

        let score = self.score(candidate, tracker)?;
        let rival_score = self.score(rival, tracker)?;
        if score != rival_score {
            return self.compare_values(score, " > ", rival_score);
        }

        let (has_lower_rank, ranks_text) = self.compare_values(candidate, " < ", rival)?;
        let (_, scores_text) = self.compare_values(score, " == ", rival_score)?;
        Some((has_lower_rank, [scores_text, ranks_text].join(", ")))
    }

    fn compare_values(&self, left: Value<'a>, operator: &str, right: Value<'a>) -> Option<(bool, String)> {
        let (order, texts) = match (left, right) {
            (Value::Score(left), Value::Score(right)) => (left.partial_cmp(&right), format_scores(&[left, right])),
            (Value::Number(left), Value::Number(right)) => {
                (Some(left.cmp(&right)), vec![decimal(left), decimal(right)])
            }
            _ => ((left == right).then_some(Ordering::Equal), vec![self.format(left), self.format(right)]),
        };

        let holds = match (operator.trim(), right) {
            ("in", Value::Ranks(ranks)) => ranks.contains(left.rank()?),
            // The only other operator for sets is `not in`.
            (_, Value::Ranks(ranks)) => !ranks.contains(left.rank()?),
            ("==", _) => order == Some(Ordering::Equal),
            ("≠", _) => order != Some(Ordering::Equal),
            ("<", _) => order?.is_lt(),
            ("≤", _) => order?.is_le(),
            (">", _) => order?.is_gt(),
            _ => order?.is_ge(),
        };
        Some((holds, texts.join(operator)))
    }

    pub(super) fn format(&self, value: Value<'_>) -> String {
        match value {
            Value::Number(number) => decimal(number),
            Value::Word(word) => word.into(),
            Value::Ranks(ranks) => format!("{{{ranks}}}"),
            Value::Duration(span) => self.event.names.lang.span_fine(span),
            Value::Score(_) | Value::Tracker(_) => String::new(),
        }
    }

    /// Evaluates a literal, a variable, a sum or `score(rank)`.
    pub(super) fn get(&self, term: &str) -> Option<Value<'a>> {
        if let Some((left, right)) = term.split_once(" + ") {
            return match (self.get(left)?, self.get(right)?) {
                (Value::Number(left), Value::Number(right)) => Some(Value::Number(left.checked_add(right)?)),
                (Value::Duration(left), Value::Duration(right)) => Some(Value::Duration(left + right)),
                _ => None,
            };
        }
        if let Some(rank) = term.strip_prefix("score(") {
            return self.score(self.get(rank.strip_suffix(')')?)?, None);
        }

        if let Some(literal) = LITERALS.into_iter().find(|literal| *literal == term) {
            return Some(Value::Word(literal));
        }
        if let Ok(number) = term.parse() {
            return Some(Value::Number(number));
        }

        if let Some((_, value)) = self.assigned.iter().rfind(|(name, _)| name == term) {
            return Some(*value);
        }
        self.message_field(term).or_else(|| self.monitor_field(term))
    }

    /// Returns a monitor's total in `tracker`. The default is its score in this round, which is -1 if it may not lead.
    fn score(&self, rank: Value<'a>, tracker: Option<&str>) -> Option<Value<'a>> {
        let disallowed = self.event.transition.before.elector.modern()?.disallowed;
        if tracker.is_none() && rank.rank().is_some_and(|rank| disallowed.contains(rank)) {
            return Some(Value::Score(Real::DISALLOWED));
        }

        let Value::Tracker(tracker) = self.get(tracker.unwrap_or("stable_peer_tracker"))? else { return None };
        let (total, _) = tracker.total(rank.rank());
        Some(Value::Score(total))
    }

    fn monitor_field(&self, name: &str) -> Option<Value<'a>> {
        let monitor = &self.event.transition.before;
        let elector = &monitor.elector;
        let options = &monitor.options;

        Some(match name {
            "{}" => Value::Ranks(RankSet::EMPTY),
            "1s" => Value::Duration(Span::SECOND),
            "state" => Value::Word(monitor.state.name()),
            "rank" => Value::from_rank(monitor.rank),
            "newrank" => Value::from_rank(self.monmap.rank_of_addr(monitor.addr)),
            "peers" => Value::Ranks(self.monmap.others(None)),
            "quorum" => Value::Ranks(monitor.quorum),
            "has_ever_joined" => Value::from_bool(monitor.has_ever_joined),
            "epoch" => Value::Number(elector.epoch().into()),
            "store.epoch" => Value::Number(monitor.store.election_epoch.into()),
            "participating" => Value::from_bool(elector.participating()),
            "electing_me" => Value::from_bool(elector.electing_me()),
            "leader_acked" => Value::from_rank(elector.leader_acked()),
            "acked_me" => Value::Ranks(elector.voters()),
            // Go through `get`, because the listing may have assigned to the set.
            "acked_me.size" => match self.get("acked_me")? {
                Value::Ranks(ranks) => Value::Number(ranks.len() as u64),
                _ => return None,
            },
            "outside_quorum.size" => self.recorded_number("alive")?,
            "majority" => Value::Number(self.monmap.majority() as u64),
            "monmap.size" => Value::Number(self.monmap.len() as u64),
            "monmap.epoch" => Value::Number(self.monmap.epoch.into()),
            "min_mon_release" => Value::Number(self.monmap.rules.min_release.0.into()),
            "version" => Value::Number(monitor.store.paxos.last_committed),
            "sync_last_committed_floor" => Value::Number(monitor.sync_floor),
            "paxos_max_join_drift" => Value::Number(options.paxos_max_join_drift),
            "mon_election_timeout" => Value::Duration(options.mon_election_timeout),
            "mon_probe_timeout" => Value::Duration(options.mon_probe_timeout),
            _ => return self.modern_field(elector.modern()?, name),
        })
    }

    fn modern_field(&self, elector: &'a Owner, name: &str) -> Option<Value<'a>> {
        // `dispatch` merges the sender's scores before any handler reads them.
        let live_tracker = &self.event.transition.after.elector.modern()?.logic.peer_tracker;
        let logic = &elector.logic;

        Some(match name {
            "strategy" => Value::Word(logic.strategy.name()),
            "release" => Value::Number(elector.release.0.into()),
            "disallowed_leaders" => Value::Ranks(elector.disallowed),
            "last_election_winner" => Value::from_rank(logic.last_election_winner),
            "last_voted_for" => Value::from_rank(logic.last_voted_for),
            "peer_tracker" => Value::Tracker(live_tracker),
            "stable_peer_tracker" => Value::Tracker(logic.stable_tracker.as_ref().unwrap_or(live_tracker)),
            "leader_peer_tracker" => Value::Tracker(logic.leader_tracker.as_ref()?),
            "ignore_propose_margin" => Value::Score(logic.ignore_propose_margin),
            "best_scorer" => self.recorded_number(name)?,
            "its_lead" => {
                let (_, billionths) = self.event.recorded("ahead")?;
                Value::Score(Real::of(billionths as f64 / 1e9))
            }
            _ => return None,
        })
    }

    fn message_field(&self, name: &str) -> Option<Value<'a>> {
        Some(match self.event.transition.message.as_ref()? {
            Body::Election(election) => match (name, &election.op) {
                ("msg.op", _) => Value::Word(self.event.event.message?.name()),
                ("msg.epoch", _) => Value::Number(election.epoch.into()),
                ("msg.monmap.epoch", _) => Value::Number(election.monmap.epoch.into()),
                ("msg.strategy", _) => Value::Word(election.scoring.as_ref()?.strategy.name()),
                ("msg.mon_release", _) => Value::Number(election.scoring.as_ref()?.release.0.into()),
                ("msg.quorum", ElectionOp::Victory { quorum, .. }) => Value::Ranks(*quorum),
                _ => return None,
            },
            Body::Probe(probe) => match (name, &probe.op) {
                ("msg.op", ProbeOp::Probe { .. }) => Value::Word("probe"),
                ("msg.op", ProbeOp::Reply { .. }) => Value::Word("reply"),
                ("msg.op", ProbeOp::MissingFeatures) => Value::Word("missing_features"),
                ("msg.quorum", ProbeOp::Reply { quorum, .. }) => Value::Ranks(*quorum),
                ("msg.monmap.epoch", ProbeOp::Reply { monmap, .. }) => Value::Number(monmap.epoch.into()),
                (
                    "msg.paxos_first_version",
                    ProbeOp::Probe { first_committed } | ProbeOp::Reply { first_committed, .. },
                ) => Value::Number(*first_committed),
                ("msg.paxos_last_version", ProbeOp::Reply { last_committed, .. }) => Value::Number(*last_committed),
                _ => return None,
            },
            _ => return None,
        })
    }

    fn recorded_number(&self, name: &str) -> Option<Value<'a>> {
        let (_, number) = self.event.recorded(name)?;
        number.try_into().ok().map(Value::Number)
    }
}

/// Splits `rank < from` into its left side, its operator with the spaces around it, and its right side.
fn split_comparison(comparison: &str) -> Option<(&str, &'static str, &str)> {
    OPERATORS.iter().find_map(|operator| {
        let (left, right) = comparison.split_once(operator)?;
        Some((left, *operator, right))
    })
}
