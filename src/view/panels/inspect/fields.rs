//! A monitor's state as a list of fields, named as in Ceph's source code.

use monscope_core::mon::elector::AnyElector;
use monscope_core::mon::paxos::Phase;
use monscope_core::mon::{ClockOffset, LeaseState, MonId, Monitor, Rank, RankSet, Span, State, Time, Timer};
use monscope_core::text::{Lang, Line, LocalizedText, Phrase, Role, decimal, hundredths, thousandths};

use crate::phrase;
use crate::wording::names::{Names, name};
use crate::wording::{describe_clock_offset, state_name};

/// Where a monitor keeps a piece of its state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Storage {
    Disk,
    Memory,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Field {
    pub(crate) storage: Storage,
    pub(crate) name: &'static str,
    pub(crate) value: String,
    /// If the value is a rank, the name of the monitor that has it.
    pub(crate) monitor_name: String,
    pub(crate) note: String,
}

impl Field {
    /// Formats the value with its monitor, as in `3 (mon.d)`. An unset rank is only `none`, as in the pseudocode.
    pub(crate) fn text(&self) -> String {
        if self.monitor_name.is_empty() {
            self.value.clone()
        } else if self.value == "-1" {
            self.monitor_name.clone()
        } else {
            [&self.value, " (", &self.monitor_name, ")"].concat()
        }
    }
}

/// A description of how one field or timer changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldChange {
    pub name: &'static str,
    pub text: Line,
}

/// A field with its value before translation, by which changes are detected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TrackedField {
    pub(super) field: Field,
    value: Value,
}

impl TrackedField {
    /// Returns the same field in `previous_fields`, if it had a different value.
    pub(super) fn changed_from<'a>(&self, previous_fields: &'a [Self]) -> Option<&'a Field> {
        let is_same_field =
            |other: &&Self| other.field.storage == self.field.storage && other.field.name == self.field.name;
        let previous = previous_fields.iter().find(is_same_field)?;
        (previous.value != self.value).then_some(&previous.field)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Value {
    /// Numbers and names, which are the same in every language.
    Literal(String),
    Message(LocalizedText),
    State(State),
    Clock(ClockOffset),
}

impl Value {
    fn text(&self, lang: Lang) -> String {
        match self {
            Self::Literal(text) => text.clone(),
            Self::Message(message) => message.text(lang),
            Self::State(state) => state_name(*state, lang).to_owned(),
            Self::Clock(offset) => describe_clock_offset(*offset, lang),
        }
    }
}

pub(crate) fn fields(names: Names<'_>, monitor: &Monitor) -> Vec<Field> {
    tracked_fields(names, monitor).into_iter().map(|tracked| tracked.field).collect()
}

pub(super) fn tracked_fields(names: Names<'_>, monitor: &Monitor) -> Vec<TrackedField> {
    let mut writer = FieldWriter { names, monitor, fields: Vec::new() };
    writer.write_store();
    writer.write_elector();
    writer.write_monitor();
    writer.write_paxos();
    writer.fields
}

/// Describes the fields and timers that differ between two states of a monitor. `at` is the time of the later state.
pub(crate) fn changes(names: Names<'_>, before: &Monitor, after: &Monitor, at: Time) -> Vec<FieldChange> {
    let lang = names.lang;
    let old_fields = tracked_fields(names, before);
    let has_epoch_changed = before.elector.epoch() != after.elector.epoch();
    let is_epoch_stored = after.store.election_epoch == after.elector.epoch();

    let mut changes = Vec::new();
    for tracked in tracked_fields(names, after) {
        let Some(old_field) = tracked.changed_from(&old_fields) else { continue };
        let new_field = &tracked.field;
        // Skip the stored epoch if the in-memory epoch also changed, because that field's line reports both.
        if old_field.storage == Storage::Disk && old_field.name == STORED_EPOCH_FIELD && has_epoch_changed {
            continue;
        }

        let mut line = format_change(lang, old_field, new_field);
        if old_field.storage == Storage::Memory && old_field.name == EPOCH_FIELD && is_epoch_stored {
            line.push(Role::Plain, lang.text(phrase::WhyAlsoOnDisk));
        }
        changes.push(FieldChange { name: new_field.name, text: line });
    }

    for timer in Timer::ALL {
        changes.extend(describe_timer_change(lang, timer, before, after, at));
    }
    changes
}

/// Formats a changed field: `3 (mon.d) → 2 (mon.c)`.
fn format_change(lang: Lang, old_field: &Field, new_field: &Field) -> Line {
    phrase::WhyChange.with("before", old_field.text()).with("after", new_field.text()).line(lang)
}

fn describe_timer_change(lang: Lang, timer: Timer, before: &Monitor, after: &Monitor, at: Time) -> Option<FieldChange> {
    let (old_timer, new_timer) = (before.armed(timer), after.armed(timer));
    if old_timer == new_timer {
        return None;
    }

    let format_seconds = |span: Span| phrase::Seconds.with("n", hundredths(span.as_micros())).text(lang);
    let old_text = match old_timer.map(|armed| armed.at.since(at)) {
        None => lang.owned(phrase::WhyTimerOff),
        Some(Span::ZERO) => lang.owned(phrase::WhyTimerOut),
        Some(remaining) => phrase::WhyTimerLeft.with("span", format_seconds(remaining)).text(lang),
    };
    let new_text = match new_timer {
        None => lang.owned(phrase::WhyTimerOff),
        Some(armed) => format_seconds(armed.at.since(at)),
    };

    Some(FieldChange {
        name: timer_name(timer),
        text: phrase::WhyChange.with("before", &old_text).with("after", &new_text).line(lang),
    })
}

pub(crate) const fn timer_name(timer: Timer) -> &'static str {
    match timer {
        Timer::Probe => "probe timer",
        Timer::Election => "election timer",
        Timer::Collect => "collect timer",
        Timer::LeaseRenew => "lease renewal",
        Timer::LeaseAck => "lease_ack timer",
        Timer::LeaseTimeout => "lease timer",
        Timer::Accept => "accept timer",
        Timer::Sync => "sync timer",
        Timer::Ping => "ping timer",
        Timer::Recovery => "recovery timer",
        Timer::OsdGrace => "OSD grace timer",
    }
}

const STORED_EPOCH_FIELD: &str = "election_epoch";
const EPOCH_FIELD: &str = "epoch";

struct FieldWriter<'a> {
    names: Names<'a>,
    monitor: &'a Monitor,
    fields: Vec<TrackedField>,
}

impl FieldWriter<'_> {
    fn push(&mut self, storage: Storage, name: &'static str, value: Value) -> &mut Field {
        let text = value.text(self.names.lang);
        let field = Field { storage, name, value: text, monitor_name: String::new(), note: String::new() };

        let index = self.fields.len();
        self.fields.push(TrackedField { field, value });
        &mut self.fields[index].field
    }

    fn push_disk(&mut self, name: &'static str, value: impl Into<u64>) -> &mut Field {
        self.push(Storage::Disk, name, Value::Literal(decimal(value.into())))
    }

    fn push_memory(&mut self, name: &'static str, value: String) -> &mut Field {
        self.push(Storage::Memory, name, Value::Literal(value))
    }

    fn push_flag(&mut self, storage: Storage, name: &'static str, value: bool) {
        let value = if value { "true" } else { "false" };
        self.push(storage, name, Value::Literal(value.to_owned()));
    }

    fn push_ranks(&mut self, name: &'static str, ranks: RankSet) {
        self.push_memory(name, wrap_in_braces(&ranks.to_string()));
    }

    /// Adds a rank field, annotated with the monitor that has the rank.
    fn push_rank(&mut self, name: &'static str, rank: Option<Rank>) -> &mut Field {
        let value = rank.map_or_else(|| String::from("-1"), |rank| decimal(rank.0.into()));
        let mon_name = match rank {
            Some(rank) => self.names.rank(&self.monitor.monmap, rank),
            // A monitor's own rank of -1 only means that it is not in the monmap, so it gets no annotation.
            None if name == "rank" => None,
            None => Some(self.translate(phrase::WhyNobody)),
        };

        let field = self.push_memory(name, value);
        field.monitor_name = mon_name.unwrap_or_default();
        field
    }

    fn translate(&self, phrase: Phrase) -> String {
        self.names.lang.owned(phrase)
    }

    fn write_store(&mut self) {
        let store = &self.monitor.store;
        let parity = match store.election_epoch {
            0 => phrase::FieldAbsent,
            epoch if epoch % 2 == 1 => phrase::FieldOdd,
            _ => phrase::FieldEven,
        };
        self.push_disk(STORED_EPOCH_FIELD, store.election_epoch).note = self.translate(parity);
        self.push_flag(Storage::Disk, "joined", store.joined);

        let map = store.latest_map();
        let summary = phrase::FieldMap.with("epoch", u64::from(map.epoch)).with("n", map.len() as u64);
        self.push(Storage::Disk, "monmap", Value::Message(summary));

        let paxos = &store.paxos;
        self.push_disk("first_committed", paxos.first_committed);
        self.push_disk("last_committed", paxos.last_committed);
        self.push_disk("last_pn", paxos.last_pn);
        let proposer_rank = rank_of_proposal(paxos.accepted_pn);
        let proposer = proposer_rank.and_then(|rank| self.names.rank(&self.monitor.monmap, rank));
        let note =
            proposer.map_or_else(String::new, |mon| phrase::FieldPromised.with("mon", &mon).text(self.names.lang));
        self.push_disk("accepted_pn", paxos.accepted_pn).note = note;

        if let Some(accepted) = &paxos.accepted {
            self.push_disk("pending_v", accepted.version);
            self.push_disk("pending_pn", accepted.pn);
        }
    }

    fn write_elector(&mut self) {
        let monitor = self.monitor;
        self.push(Storage::Memory, "state", Value::State(monitor.state));

        let elector = &monitor.elector;
        self.push_memory(EPOCH_FIELD, decimal(elector.epoch().into()));
        self.push_flag(Storage::Memory, "participating", elector.participating());
        self.push_flag(Storage::Memory, "electing_me", elector.electing_me());
        self.push_ranks("acked_me", elector.voters());
        self.push_rank("leader_acked", elector.leader_acked());

        if let AnyElector::Modern(modern_elector) = elector {
            let logic = &modern_elector.logic;
            self.push_rank("last_election_winner", logic.last_election_winner);
            self.push_rank("last_voted_for", logic.last_voted_for);
        }
    }

    fn write_monitor(&mut self) {
        let monitor = self.monitor;
        self.push_rank("rank", monitor.rank);
        let is_leader_stale = monitor.leader.is_some() && !monitor.state.in_quorum() && monitor.state != State::Down;
        let note = if is_leader_stale { self.translate(phrase::FieldStale) } else { String::new() };
        self.push_rank("leader", monitor.leader).note = note;
        self.push_ranks("quorum", monitor.quorum);

        let short_name = |mon: MonId| name(self.names.player, mon).to_owned();
        let outside_quorum = monitor.outside_quorum.iter();
        let outside_quorum: Vec<String> = outside_quorum.map(|name| short_name(MonId(name.0))).collect();
        self.push_memory("outside_quorum", wrap_in_braces(&outside_quorum.join(" ")));

        let world = self.names.player.world();
        let extra_peers = monitor.extra_probe_peers.iter();
        let extra_peers: Vec<String> = extra_peers.filter_map(|addr| world.owner(addr)).map(short_name).collect();
        self.push_memory("extra_probe_peers", wrap_in_braces(&extra_peers.join(" ")));

        self.push_memory("monmap epoch", decimal(monitor.monmap.epoch.into()));
        self.push_flag(Storage::Memory, "has_ever_joined", monitor.has_ever_joined);
        if let Some(sync) = &monitor.syncing {
            let provider = world.owner(sync.provider).map(|mon| self.names.mon(mon));
            self.push_memory("sync_provider", provider.unwrap_or_default());
        }
    }

    fn write_paxos(&mut self) {
        let paxos = &self.monitor.paxos;
        self.push_memory("paxos state", phase(paxos.phase).to_owned());
        self.push_memory("paxos accepted_pn", decimal(paxos.accepted_pn));
        if paxos.num_last > 0 {
            self.push_memory("num_last", decimal(paxos.num_last as u64));
        }
        if !paxos.accepted.is_empty() {
            self.push_ranks("accepted", paxos.accepted);
        }
        self.push_ranks("acked_lease", paxos.acked_lease);

        let lease = match paxos.lease_expire {
            Time::ZERO => phrase::FieldNoLease.into(),
            expires_at => {
                let expires_at = self.monitor.lease_end().unwrap_or(expires_at);
                phrase::FieldUntil.with("at", thousandths(expires_at.as_micros()))
            }
        };
        let is_expired = self.monitor.lease_state(self.names.player.now()) == Some(LeaseState::Expired);
        let note = if is_expired { self.translate(phrase::FieldLeaseExpired) } else { String::new() };
        self.push(Storage::Memory, "lease_expire", Value::Message(lease)).note = note;

        if self.monitor.clock != ClockOffset::ZERO {
            self.push(Storage::Memory, "clock", Value::Clock(self.monitor.clock));
        }
    }
}

/// Returns the rank that issued a proposal number, which is encoded in its last two digits.
fn rank_of_proposal(pn: u64) -> Option<Rank> {
    (pn >= 100).then_some(Rank((pn % 100) as u8))
}

fn wrap_in_braces(inner: &str) -> String {
    ["{", inner, "}"].concat()
}

const fn phase(phase: Phase) -> &'static str {
    match phase {
        Phase::Recovering => "recovering",
        Phase::Active => "active",
        Phase::Updating => "updating",
        Phase::UpdatingPrevious => "updating-previous",
        Phase::Writing => "writing",
        Phase::WritingPrevious => "writing-previous",
        Phase::Refresh => "refresh",
    }
}
