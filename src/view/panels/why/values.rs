//! Fills the placeholders in branch texts with the values that an event's handler compared or chose.

use monscope_core::mon::branches::ValueKind;
use monscope_core::mon::decision::{Step, Value};
use monscope_core::mon::message::{Body, ProbeOp};
use monscope_core::mon::{Branch, MonId, Monitor, Rank, RankSet, Span, Strategy};
use monscope_core::sim::{Event, EventDetail, EventKind};
use monscope_core::text::{Line, Role, decimal, fill_by, push_decimal, push_fixed};

use super::reasons::find_reason;
use crate::phrase;
use crate::wording::names::Names;
use crate::wording::state_name;

/// The special connection score (-1, in billionths) that stands for a disallowed leader or for no monitor.
const DISALLOWED_SCORE: i64 = -1_000_000_000;

/// Resolves template placeholders to their values for one event.
#[derive(Clone, Copy, Debug)]
pub(crate) struct EventValues<'a> {
    pub(crate) names: Names<'a>,
    pub(crate) event: &'a Event,
    pub(crate) transition: &'a EventDetail,
}

/// A value as the trace stores it: a number, a score in billionths, or the bits of a set.
type TypedValue = (ValueKind, i64);

impl EventValues<'_> {
    /// Fills a template. Values are looked up in `step`, then in the monitor and the message, and then in the other
    /// steps.
    pub(crate) fn fill(&self, template: &str, step: Option<&Step>, role: Role) -> Line {
        let template = expand_conditionals(template, &|name| self.has_value(name, step));
        fill_by(&template, role, &|name| self.resolve_placeholder(name, step))
    }

    /// Whether a value is known, and is neither negative (unset) nor an empty set.
    fn has_value(&self, name: &str, step: Option<&Step>) -> bool {
        match self.find_value(name, step) {
            Some((ValueKind::Int | ValueKind::Score, value)) => value >= 0,
            Some((ValueKind::Set, value)) => value != 0,
            None => false,
        }
    }

    /// Formats all values of a step: `epoch 9, needed 3`.
    pub(crate) fn format_step_values(&self, step: &Step) -> String {
        let mut out = String::new();
        for (info, value) in step.branch.values().iter().zip(step.values) {
            if !out.is_empty() {
                out.push_str(", ");
            }
            out.push_str(info.name);
            out.push(' ');
            out.push_str(&self.format_value(info.name, info.kind, value));
        }
        out
    }

    /// Returns the text for a placeholder. The parent module describes the marks `?`, `@` and `#`.
    fn resolve_placeholder(&self, name: &str, step: Option<&Step>) -> Option<String> {
        if matches!(name, "me" | "peer") {
            return self.resolve_monitor(name);
        }
        if name == "reason" {
            return Some(find_reason(self, step?)?.text(self.names.lang));
        }
        if name == "state" {
            let state = self.transition.before.state;
            return Some(state_name(state, self.names.lang).to_owned());
        }

        if let Some(name) = name.strip_suffix('?') {
            return if self.has_value(name, step) { self.resolve_placeholder(name, step) } else { None };
        }
        if let Some(name) = name.strip_prefix('@') {
            let (_, value) = self.find_value(name, step)?;
            return Some(self.name_of_rank(value));
        }
        if let Some(name) = name.strip_prefix('#') {
            let (_, value) = self.find_value(name, step)?;
            return Some(decimal(u64::from(value.count_ones())));
        }

        let (kind, value) = self.find_value(name, step)?;
        Some(self.format_value(name, kind, value))
    }

    /// Resolves `{me}` to the handling monitor, and `{peer}` to the sender of the message.
    pub(super) fn resolve_monitor(&self, name: &str) -> Option<String> {
        let mon = match name {
            "me" => self.event.mon,
            "peer" => self.event.peer,
            _ => None,
        };
        mon.map(|mon| self.names.mon(mon))
    }

    pub(super) fn find_value(&self, name: &str, step: Option<&Step>) -> Option<TypedValue> {
        step.and_then(|step| find_in_step(step, name))
            .or_else(|| self.value_before_event(name))
            .or_else(|| self.recorded(name))
    }

    /// Returns the first value with this name that the handler recorded.
    pub(crate) fn recorded(&self, name: &str) -> Option<TypedValue> {
        self.transition.steps.iter().find_map(|step| find_in_step(step, name))
    }

    /// Returns the branch of the assertion at which the handler aborted, if it did.
    pub(crate) fn failed_assertion(&self) -> Option<Branch> {
        let later_events = self.names.player.known_between(self.event.id.get(), u32::MAX);
        let mut effects = later_events.iter().take_while(|event| !event.kind.is_handled());
        effects.find(|effect| effect.kind == EventKind::Abort)?.branch()
    }

    /// Looks up a value in the monitor's state before the event, or in the message.
    fn value_before_event(&self, name: &str) -> Option<TypedValue> {
        let monitor = &self.transition.before;
        let wrap_int = |value: i64| Some((ValueKind::Int, value));
        let wrap_set = |value: RankSet| Some((ValueKind::Set, value.value()));
        match name {
            "message_epoch" if self.event.message_epoch > 0 => wrap_int(self.event.message_epoch.into()),
            "epoch" => wrap_int(monitor.elector.epoch().into()),
            "rank" => wrap_int(monitor.rank.value()),
            "from" => wrap_int(self.rank_of_peer(monitor).value()),
            "leader_acked" => wrap_int(monitor.elector.leader_acked().value()),
            "leader" => wrap_int(monitor.leader.value()),
            "monitors" => wrap_int(monitor.monmap.len().value()),
            "needed" => wrap_int(monitor.monmap.majority().value()),
            "monmap_epoch" => wrap_int(monitor.monmap.epoch.into()),
            "last_committed" => wrap_int(monitor.store.paxos.last_committed.value()),
            "first_committed" => wrap_int(monitor.store.paxos.first_committed.value()),
            "accepted_pn" => wrap_int(monitor.paxos.accepted_pn.value()),
            "num_last" => wrap_int(monitor.paxos.num_last.value()),
            "quorum" => wrap_set(monitor.quorum),
            "acked_me" => wrap_set(monitor.elector.voters()),
            "accepted" => wrap_set(monitor.paxos.accepted),
            "acked_lease" => wrap_set(monitor.paxos.acked_lease),
            "disallowed" => wrap_set(monitor.monmap.disallowed_leaders()),
            _ => self.message_value(name).and_then(|value| wrap_int(value.value())),
        }
    }

    fn message_value(&self, name: &str) -> Option<u64> {
        match (name, self.transition.message.as_ref()?) {
            ("message_first_committed", Body::Paxos(paxos)) => Some(paxos.first_committed),
            ("message_last_committed", Body::Paxos(paxos)) => Some(paxos.last_committed),
            ("message_pn", Body::Paxos(paxos)) => Some(paxos.pn),
            ("message_monmap_epoch", Body::Election(election)) => Some(election.monmap.epoch.into()),
            (_, Body::Probe(probe)) => match (name, &probe.op) {
                ("message_first_committed", ProbeOp::Probe { first_committed }) => Some(*first_committed),
                ("message_first_committed", ProbeOp::Reply { first_committed, .. }) => Some(*first_committed),
                ("message_last_committed", ProbeOp::Reply { last_committed, .. }) => Some(*last_committed),
                ("message_monmap_epoch", ProbeOp::Reply { monmap, .. }) => Some(monmap.epoch.into()),
                _ => None,
            },
            _ => None,
        }
    }

    fn rank_of_peer(&self, monitor: &Monitor) -> Option<Rank> {
        let peer = self.event.peer?;
        monitor.monmap.rank_of_addr(self.names.player.world().monitor(peer).addr)
    }

    pub(super) fn name_of_rank(&self, rank: i64) -> String {
        let rank = u8::try_from(rank).ok().map(Rank);
        let name = rank.and_then(|rank| self.names.rank(&self.transition.before.monmap, rank));
        name.unwrap_or_else(|| self.names.lang.owned(phrase::WhyNobody))
    }

    fn format_value(&self, name: &str, kind: ValueKind, value: i64) -> String {
        let lang = self.names.lang;
        match kind {
            ValueKind::Set => self.format_set(name, RankSet(value.cast_unsigned())),
            ValueKind::Score if value == DISALLOWED_SCORE => lang.owned(phrase::WhyDisallowed),
            ValueKind::Score => format_score(value),
            ValueKind::Int if name == "strategy" => format_strategy(value),
            ValueKind::Int if name == "name" => self.names.name(value),
            ValueKind::Int if name.ends_with("_us") => lang.span_fine(Span(value.unsigned_abs())),
            ValueKind::Int if value == -1 => lang.owned(phrase::WhyNone),
            ValueKind::Int => format_int(value),
        }
    }

    fn format_set(&self, name: &str, set: RankSet) -> String {
        if set.is_empty() {
            return self.names.lang.owned(phrase::WhyNobody);
        }
        if name == "outside_quorum" {
            // Treat the bits as monitor ids instead of ranks, because Ceph tracks `outside_quorum` by name.
            return self.names.join_short_names(set.iter().map(|bit| Some(MonId(bit.0))));
        }
        self.names.format_ranks(&self.transition.before.monmap, set)
    }
}

fn find_in_step(step: &Step, name: &str) -> Option<TypedValue> {
    let mut named_values = step.branch.values().iter().zip(step.values);
    named_values.find(|(info, _)| info.name == name).map(|(info, value)| (info.kind, value))
}

/// Expands each `{?name}one{:}other{.}` to `one` if the value is set, and to `other` if it is not.
fn expand_conditionals(template: &str, has_value: &dyn Fn(&str) -> bool) -> String {
    let mut out = String::new();
    let mut rest = template;
    while let Some((head, tail)) = rest.split_once("{?") {
        out.push_str(head);
        let (name, tail) = tail.split_once('}').unwrap_or(("", tail));
        let (arms, after) = tail.split_once("{.}").unwrap_or((tail, ""));
        let (if_set, if_unset) = arms.split_once("{:}").unwrap_or((arms, ""));
        out.push_str(if has_value(name) { if_set } else { if_unset });
        rest = after;
    }
    out.push_str(rest);
    out
}

fn format_strategy(value: i64) -> String {
    match Strategy::ALL.into_iter().find(|strategy| *strategy as i64 == value) {
        Some(strategy) => strategy.name().to_owned(),
        None => format_int(value),
    }
}

fn format_int(value: i64) -> String {
    let mut out = String::new();
    if value < 0 {
        out.push('-');
    }
    push_decimal(&mut out, value.unsigned_abs());
    out
}

/// Formats a connection score, rounded to four decimals.
pub(crate) fn format_score(billionths: i64) -> String {
    let mut out = String::new();
    if billionths < 0 {
        out.push('-');
    }
    let ten_thousandths = (billionths.unsigned_abs() + 50_000) / 100_000;
    push_fixed(&mut out, ten_thousandths, 4);
    out
}

/// Returns the rank that the sender of an election message used, which can differ from its rank in either monmap.
pub(crate) fn sender_rank(event: EventValues<'_>) -> Option<Rank> {
    let Some(Body::Election(_)) = event.transition.message else { return None };
    if let Some((_, rank)) = event.recorded("from") {
        return rank.try_into().ok().map(Rank);
    }

    let player = event.names.player;
    let sending_decision = player.decision_of(event.event.cause?)?;
    player.replay_event(sending_decision.id)?.before.rank
}
