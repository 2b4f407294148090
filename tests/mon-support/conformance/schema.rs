//! Validates the structure of recordings, so that malformed input cannot pass as a match.

use serde_json::Value;

/// A kind of recording.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Calls on luminous electors.
    Luminous,
    /// Calls on modern election logics.
    Modern,
    /// Calls on connection trackers.
    Tracker,
    /// Runs of Ceph's election unit tests.
    Rounds,
}

const LUMINOUS_CALLS: &[&str] = &[
    "start_election",
    "expire",
    "dispatch",
    "stop_participating",
    "start_participating",
    "win_standalone_election",
    "shutdown",
    "restart",
];

const MODERN_CALLS: &[&str] = &[
    "start",
    "end_election_period",
    "declare_standalone_victory",
    "receive_propose",
    "receive_ack",
    "receive_victory_claim",
    "stop_participating",
    "start_participating",
    "report_live_connection",
    "report_dead_connection",
    "receive_peer_report",
    "notify_reset",
    "query_scores",
    "restart",
];

const TRACKER_CALLS: &[&str] = &[
    "increase_epoch",
    "increase_version",
    "report_live_connection",
    "report_dead_connection",
    "receive_peer_report",
    "get_total_connection_score",
    "notify_rank_changed",
    "notify_rank_removed",
    "set_rank",
    "is_clean",
    "notify_reset",
    "encode_decode",
];

/// The operations of a rounds recording, with their argument counts.
const OPS: &[(&str, usize)] = &[
    ("new", 0),
    ("start", 1),
    ("start_all", 0),
    ("trigger", 1),
    ("block", 2),
    ("unblock", 2),
    ("disallow", 1),
    ("ping_interval", 1),
    ("remove", 1),
    ("edit_scores", 3),
    ("run", 0),
    ("check", 0),
];

/// JSON pointers to the fields of a call that index the tracker table.
const TRACKER_INDEX_POINTERS: &[&str] =
    &["/args/tracker", "/args/persisted_tracker", "/state/tracker", "/state/stable", "/state/leader_tracker"];

type CheckResult = Result<(), String>;

fn ensure(condition: bool, message: impl FnOnce() -> String) -> CheckResult {
    if condition { Ok(()) } else { Err(message()) }
}

fn list<'a>(object: &'a Value, key: &str) -> Result<&'a Vec<Value>, String> {
    object[key].as_array().ok_or_else(|| format!("`{key}` is not a list"))
}

impl Kind {
    /// Reads the kind from a file's first line.
    ///
    /// # Errors
    /// The kind is unknown.
    pub(crate) fn of(header: &Value) -> Result<Self, String> {
        let field = |key: &str| header[key].as_str().unwrap_or("-");
        let (format, edition, kind) = (field("format"), field("edition"), field("kind"));
        Ok(match (format, edition, kind) {
            ("monelect-transcript/1", "luminous", "-") => Self::Luminous,
            ("monelect-transcript/1", "modern", "tracker") => Self::Tracker,
            ("monelect-transcript/1", "modern", "-") => Self::Modern,
            ("monelect-rounds/1", _, "-") => Self::Rounds,
            _ => {
                return Err(format!(
                    "unknown kind of recording: format `{format}`, edition `{edition}`, kind `{kind}`"
                ));
            }
        })
    }

    /// Validates a scenario of this kind.
    ///
    /// # Errors
    /// Describes the first malformed field.
    pub(crate) fn check(self, scenario: &Value) -> CheckResult {
        ensure(scenario.is_object(), || "no scenario".to_owned())?;
        let trackers = match scenario.get("trackers") {
            Some(_) => check_tables(scenario)?,
            None => 0,
        };
        if self == Self::Rounds {
            return check_rounds(scenario);
        }
        let (nodes, known) = match self {
            Self::Luminous => (list(scenario, "monitors")?.len(), LUMINOUS_CALLS),
            Self::Modern => (list(scenario, "persisted_epochs")?.len(), MODERN_CALLS),
            Self::Tracker | Self::Rounds => (list(scenario, "ranks")?.len(), TRACKER_CALLS),
        };
        if self == Self::Modern {
            check_strategy(&scenario["strategy"])?;
        }
        for (index, call) in list(scenario, "calls")?.iter().enumerate() {
            check_call(call, nodes, known, trackers)
                .map_err(|message| format!("scenario {} call {index}: {message}", scenario["scenario"]))?;
        }
        Ok(())
    }
}

fn check_strategy(name: &Value) -> CheckResult {
    let known = ["classic", "disallow", "connectivity"];
    ensure(name.as_str().is_some_and(|name| known.contains(&name)), || format!("unknown strategy {name}"))
}

fn check_call(call: &Value, nodes: usize, known: &[&str], trackers: usize) -> CheckResult {
    let name = call["call"].as_str().unwrap_or("");
    ensure(known.contains(&name), || format!("unknown call {}", call["call"]))?;
    let node = call["node"].as_u64();
    ensure(node.is_some_and(|node| node < nodes as u64), || format!("`node` is {}, of {nodes}", call["node"]))?;
    ensure(call["args"].is_object(), || "no `args`".to_owned())?;
    for effect in list(call, "effects")? {
        let keys = effect.as_object().map_or(0, |effect| effect.len());
        ensure(keys == 1, || format!("{effect} is no effect"))?;
        check_index(&effect["propose_to_peers"]["tracker"], trackers)?;
    }
    let asserts = call["assert"] == Value::Bool(true);
    ensure(asserts || call["state"].is_object(), || "neither `state` nor `assert`".to_owned())?;
    for pointer in TRACKER_INDEX_POINTERS {
        check_index(call.pointer(pointer).unwrap_or(&Value::Null), trackers)?;
    }
    let number = |key: &str| call["args"][key].is_number();
    let required: &[&str] = match name {
        "dispatch" | "receive_propose" | "receive_ack" | "receive_victory_claim" => &["from", "epoch"],
        "restart" => &["persisted_epoch"],
        "report_live_connection" | "report_dead_connection" => &["peer", "units"],
        "receive_peer_report" => &["tracker"],
        "increase_epoch" => &["epoch"],
        "get_total_connection_score" | "set_rank" => &["rank"],
        "notify_rank_changed" => &["new_rank"],
        "notify_rank_removed" => &["rank_removed", "new_rank"],
        "is_clean" => &["rank", "monmap_size"],
        _ => &[],
    };
    for key in required {
        ensure(number(key), || format!("`{key}` of `{name}` is no number"))?;
    }
    let op = &call["args"]["op"];
    let ops = ["propose", "ack", "victory", "nak"];
    let is_known = op.as_str().is_some_and(|op| ops.contains(&op));
    ensure(name != "dispatch" || is_known, || format!("unknown op {op}"))
}

fn check_index(index: &Value, len: usize) -> CheckResult {
    let in_range = index.as_u64().is_none_or(|index| index < len as u64);
    ensure(in_range, || format!("there is no tracker {index}"))
}

/// Validates a scenario's tables, and returns the number of trackers.
fn check_tables(scenario: &Value) -> Result<usize, String> {
    let (reports, trackers) = (list(scenario, "reports")?, list(scenario, "trackers")?);
    for tracker in trackers {
        let peers = tracker["peers"].as_object();
        let peers = peers.ok_or_else(|| format!("{tracker} has no `peers`"))?;
        for report in peers.values().chain([&tracker["my"]]) {
            let in_range = report.as_u64().is_some_and(|i| i < reports.len() as u64);
            ensure(in_range, || format!("there is no report {report}"))?;
        }
    }
    Ok(trackers.len())
}

fn check_rounds(test: &Value) -> CheckResult {
    let mut monitors = None;
    for (index, op) in list(test, "ops")?.iter().enumerate() {
        check_op(op, &mut monitors).map_err(|message| format!("test {} op {index}: {message}", test["test"]))?;
    }
    Ok(())
}

fn check_op(op: &Value, monitors: &mut Option<u64>) -> CheckResult {
    let name = op["op"].as_str().unwrap_or("");
    let Some((_, args)) = OPS.iter().find(|(known, _)| *known == name) else {
        return Err(format!("unknown op {}", op["op"]));
    };
    if name == "new" {
        *monitors = op["n"].as_u64();
        ensure(monitors.is_some(), || "`n` is no number".to_owned())?;
        return check_strategy(&op["strategy"]);
    }
    let n = monitors.ok_or("no world before it")?;
    if *args > 0 {
        let given = list(op, "args")?;
        ensure(given.len() == *args, || format!("`args` are not {args}"))?;
        let ranks = &given[..if name == "edit_scores" { 1 } else { *args }];
        for rank in ranks.iter().filter(|_| name != "ping_interval") {
            ensure(rank.as_u64().is_some_and(|rank| rank < n), || format!("there is no rank {rank}"))?;
        }
    }
    if name == "remove" {
        *monitors = Some(n - 1);
    }
    if name == "run" {
        list(op, "steps")?;
    }
    ensure(name != "check" || op["what"].is_string(), || "nothing to check".to_owned())
}
