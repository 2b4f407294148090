//! Luminous: an [`Elector`] per node, driven through its dispatch.

use std::sync::Arc;

use monscope_mon::decision::Path;
use monscope_mon::elector::luminous::Elector;
use monscope_mon::elector::modern::PingContext;
use monscope_mon::elector::{Arrival, ElectorContext, ElectorEffect, Out};
use monscope_mon::message::{Election, ElectionOp, Features};
use monscope_mon::monmap::{Addr, Member, MonMap, Name, Rules};
use monscope_mon::{Rank, RankSet, RulesOff, Span};
use serde_json::{Value, json};

use super::read::{rank, ranks, uint};
use super::tally::{Location, Tally};

enum Operation {
    Start,
    Expire,
    Participate(bool),
    Standalone,
    Shutdown,
    Dispatch { from: Rank, addr: Addr, con_features: u64, election: Box<Election> },
    Restart(u32),
}

/// A parsed call from a recording.
pub struct Call {
    /// The rank of its node.
    pub node: usize,
    monmap: Arc<MonMap>,
    quorum: RankSet,
    has_ever_joined: bool,
    operation: Operation,
}

/// The output of the latest call. Reused to avoid allocations in the benchmark.
#[derive(Default)]
pub struct CallOutput {
    effects: Vec<ElectorEffect>,
    path: Path,
}

/// A parsed scenario.
pub struct Script {
    /// The initial state of each node.
    pub nodes: Vec<Elector>,
    pub calls: Vec<Call>,
    timeout: Span,
    /// What each node supports and requires.
    features: Vec<(Features, Features)>,
}

/// Replays one scenario.
pub(crate) fn replay(file: &str, scenario: &Value, tally: &mut Tally) {
    let script = Script::read(scenario);
    let mut nodes = script.nodes.clone();
    let mut output = CallOutput::default();
    for (index, call) in script.calls.iter().enumerate() {
        tally.calls += 1;
        let recorded = &scenario["calls"][index];
        let node = &mut nodes[call.node];
        let stored = restart_epoch(recorded).map_or(Value::Null, |_| node.stored_epoch.into());
        output.run(node, &script, call);
        tally.record_path(&output.path);
        let (actual, expected) = (output.to_json(node, &stored), recorded_outcome(recorded));
        if actual != expected {
            let location = Location::call(file, scenario, index, recorded);
            let details = format!("recorded {expected}\n  here     {actual}");
            tally.record_mismatch(&location, &output.path, &details);
        }
        load_recorded_state(node, recorded);
    }
}

/// The recorded outcome in one comparable value.
fn recorded_outcome(call: &Value) -> Value {
    json!({
        "effects": call["effects"],
        "assert": call["assert"].as_bool().unwrap_or(false),
        "state": call["state"],
        "returns": call["returns"],
        "stored": restart_epoch(call),
    })
}

/// The stored epoch that a restart loads. `None` for other calls, and for a wiped store.
fn restart_epoch(call: &Value) -> Option<u32> {
    let is_restart = call["call"] == "restart";
    Some(uint(&call["args"]["persisted_epoch"])).filter(|epoch| is_restart && *epoch != 0)
}

fn monmap(n: usize, epoch: u32, fsid: u32) -> Arc<MonMap> {
    let members = (0..n).map(|i| Member::new(Name(i as u8), Addr(i as u8))).collect();
    Arc::new(MonMap { epoch, fsid, members, rules: Rules::default() })
}

impl Script {
    pub fn read(scenario: &Value) -> Self {
        let list = |key: &str| scenario[key].as_array().into_iter().flatten();
        let bits = |monitor: &Value, key: &str| monitor[key].as_u64().unwrap_or(0);
        let features =
            |monitor: &Value, con: &str, mon: &str| Features { con: bits(monitor, con), mon: bits(monitor, mon) };
        let n = uint(&scenario["n"]) as usize;
        Self {
            nodes: list("monitors").map(|m| Elector::new(uint(&m["persisted_epoch"]))).collect(),
            calls: list("calls").map(|call| Call::read(call, n)).collect(),
            timeout: Span((scenario["election_timeout_s"].as_f64().unwrap_or(5.0) * 1e6) as u64),
            features: list("monitors")
                .map(|m| {
                    let supported = features(m, "supported_con", "supported_mon");
                    (supported, features(m, "required_con", "required_mon"))
                })
                .collect(),
        }
    }
}

impl Call {
    fn read(call: &Value, n: usize) -> Self {
        let (args, env) = (&call["args"], &call["env"]);
        let operation = match call["call"].as_str().unwrap_or("") {
            "start_election" => Operation::Start,
            "expire" => Operation::Expire,
            "stop_participating" => Operation::Participate(false),
            "start_participating" => Operation::Participate(true),
            "win_standalone_election" => Operation::Standalone,
            "shutdown" => Operation::Shutdown,
            "restart" => Operation::Restart(uint(&args["persisted_epoch"])),
            "dispatch" => {
                let not_in_monmap = args["in_monmap"] == json!(false);
                let from = rank(&args["from"]);
                Operation::Dispatch {
                    from,
                    addr: Addr(if not_in_monmap { 200 } else { from.0 }),
                    con_features: args["con_features"].as_u64().unwrap_or(0),
                    election: Box::new(election(args, n)),
                }
            }
            other => panic!("unknown call {other}"),
        };
        Self {
            node: uint(&call["node"]) as usize,
            monmap: monmap(n, uint(&env["monmap_epoch"]), 1),
            quorum: ranks(&env["quorum"]),
            has_ever_joined: env["has_ever_joined"].as_bool().unwrap_or(false),
            operation,
        }
    }
}

impl CallOutput {
    /// Makes the call and replaces the previous output.
    pub fn run(&mut self, elector: &mut Elector, script: &Script, call: &Call) {
        self.effects.clear();
        self.path.clear();
        let (supported, required) = script.features[call.node];
        let view = ElectorContext {
            me: Rank(call.node as u8),
            monmap: &call.monmap,
            quorum: call.quorum,
            has_ever_joined: call.has_ever_joined,
            supported,
            required,
            rules_off: RulesOff::NONE,
            election_timeout: script.timeout,
            watch: PingContext::default(),
        };
        let out = &mut Out { effects: &mut self.effects, path: &mut self.path };
        match &call.operation {
            Operation::Start => elector.start(&view, out),
            Operation::Expire => elector.expire(&view, out),
            Operation::Participate(false) => elector.stop_participating(),
            Operation::Participate(true) => elector.start_participating(),
            Operation::Standalone => elector.win_standalone(&view, out),
            Operation::Shutdown => elector.shutdown(out),
            Operation::Restart(stored) => *elector = Elector::new(*stored),
            Operation::Dispatch { from, addr, con_features, election } => {
                let arrival = Arrival { from: *from, addr: *addr, con_features: *con_features, election };
                elector.dispatch(&view, &arrival, out);
            }
        }
    }

    /// The outcome in the form of [`recorded_outcome`].
    fn to_json(&self, elector: &Elector, stored: &Value) -> Value {
        let aborted = matches!(self.effects.last(), Some(ElectorEffect::Abort(_)));
        let effects: Vec<Value> = self.effects.iter().filter_map(effect).collect();
        let state = if aborted { Value::Null } else { state(elector) };
        json!({ "effects": effects, "assert": aborted, "state": state, "returns": null, "stored": stored })
    }
}

fn election(args: &Value, n: usize) -> Election {
    let features = |key: &str| args[key].as_u64().unwrap_or(0);
    let op = match args["op"].as_str().unwrap_or("") {
        "propose" => ElectionOp::Propose,
        "ack" => ElectionOp::Ack,
        "victory" => ElectionOp::Victory {
            quorum: ranks(&args["quorum"]),
            quorum_features: features("quorum_features"),
            commands: args["commands"].as_bool().unwrap_or(true),
        },
        "nak" => ElectionOp::Nak { required_con: features("quorum_features") },
        other => panic!("unknown op {other}"),
    };
    let fsid = if args["same_fsid"] == json!(false) { 2 } else { 1 };
    Election {
        op,
        epoch: uint(&args["epoch"]),
        mon_features: features("mon_features"),
        monmap: monmap(n, uint(&args["monmap_epoch"]), fsid),
        scoring: None,
    }
}

/// Resynchronizes with the recording, so that one mismatch does not cause more.
fn load_recorded_state(elector: &mut Elector, call: &Value) {
    for effect in call["effects"].as_array().into_iter().flatten() {
        if let Some(epoch) = effect.get("persist_epoch") {
            elector.stored_epoch = uint(epoch);
        }
    }
    let state = &call["state"];
    if state.is_null() {
        return;
    }
    elector.epoch = uint(&state["epoch"]);
    elector.electing_me = state["electing_me"].as_bool().unwrap_or(false);
    elector.participating = state["participating"].as_bool().unwrap_or(true);
    elector.timer_armed = state["timer"].as_bool().unwrap_or(false);
    elector.leader_acked = state["leader_acked"].as_i64().filter(|r| *r >= 0).map(|r| Rank(r as u8));
    elector.acked_me = state["acked_me"]
        .as_object()
        .into_iter()
        .flatten()
        .map(|(voter, bits)| {
            let features = Features { con: bits[0].as_u64().unwrap_or(0), mon: bits[1].as_u64().unwrap_or(0) };
            (Rank(voter.parse().unwrap_or(255)), features)
        })
        .collect();
}

fn state(elector: &Elector) -> Value {
    let acked_me: serde_json::Map<String, Value> = elector
        .acked_me
        .iter()
        .map(|(voter, features)| (voter.to_string(), json!([features.con, features.mon])))
        .collect();
    json!({
        "epoch": elector.epoch,
        "electing_me": elector.electing_me,
        "leader_acked": elector.leader_acked.map_or(-1, |leader| i64::from(leader.0)),
        "acked_me": acked_me,
        "participating": elector.participating,
        "timer": elector.timer_armed,
    })
}

fn list(set: RankSet) -> Vec<u8> {
    set.iter().map(|rank| rank.0).collect()
}

/// An effect in the recording's format. `None` for an abort, which is recorded as `assert`.
fn effect(effect: &ElectorEffect) -> Option<Value> {
    Some(match effect {
        ElectorEffect::PersistEpoch(epoch) => json!({ "persist_epoch": epoch }),
        ElectorEffect::ValidateStore => json!({ "validate_store": {} }),
        ElectorEffect::JoinElection => json!({ "join_election": {} }),
        ElectorEffect::StartElection => json!({ "start_election": {} }),
        ElectorEffect::Bootstrap => json!({ "bootstrap": {} }),
        ElectorEffect::ArmTimer(wait) => json!({ "reset_timer": wait.0 as f64 / 1e6 }),
        ElectorEffect::CancelTimer => json!({ "cancel_timer": {} }),
        ElectorEffect::TakeMonmap(map) => json!({ "take_monmap": map.epoch }),
        ElectorEffect::SetLeaderCommands => json!({ "set_leader_commands": {} }),
        ElectorEffect::Exit => json!({ "exit": 0 }),
        ElectorEffect::Abort(_) => return None,
        ElectorEffect::Ping { .. } | ElectorEffect::ArmPing(_) | ElectorEffect::CancelPing => {
            panic!("luminous has no pings")
        }
        ElectorEffect::Win { epoch, quorum, features } => json!({ "win_election": {
            "epoch": epoch, "quorum": list(*quorum), "quorum_features": features.con, "mon_features": features.mon,
        }}),
        ElectorEffect::Lose { epoch, leader, quorum, features } => json!({ "lose_election": {
            "epoch": epoch, "leader": leader.0, "quorum": list(*quorum), "quorum_features": features.con,
            "mon_features": features.mon,
        }}),
        ElectorEffect::Send { to, election } => {
            let (op, extra_fields) = match election.op {
                ElectionOp::Propose => ("propose", json!({})),
                ElectionOp::Ack => ("ack", json!({})),
                ElectionOp::Victory { quorum, quorum_features, .. } => {
                    ("victory", json!({ "quorum": list(quorum), "quorum_features": quorum_features }))
                }
                ElectionOp::Nak { required_con } => ("nak", json!({ "quorum_features": required_con })),
            };
            let (epoch, features) = (election.epoch, election.mon_features);
            let mut sent = json!({ "to": to.0, "op": op, "epoch": epoch, "mon_features": features });
            for (key, value) in extra_fields.as_object().into_iter().flatten() {
                sent[key] = value.clone();
            }
            json!({ "send": sent })
        }
    })
}
