//! Translates the interventions on a real cluster into simulator actions.

use monscope_core::mon::{MonId, Span};
use monscope_core::sim::{Action, How, Share};
use serde_json::Value;

use super::recording::{list, number, span, strategy, text};

#[derive(Clone, Debug)]
pub(crate) struct Intervention {
    /// When it was issued, relative to the start of the run.
    pub(crate) at: Span,
    pub(crate) delay: Delay,
    pub(crate) action: Action,
}

/// The delay between issuing an intervention and its effect on the monitor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Delay {
    /// Negligible.
    None,
    /// A running process has to receive a signal or an admin command.
    Signal,
    /// A process has to start.
    Boot,
    /// A client has to start, find the monitors and send its command.
    Client,
}

/// Parses one recorded intervention, which may produce any number of actions.
///
/// # Errors
/// The intervention is unknown, or a field is missing.
pub(crate) fn read(value: &Value) -> Result<Vec<Intervention>, String> {
    let at = span(value, "t")?;
    let kind = text(value, "do")?;
    let mon = || number(value, "mon").map(|mon| MonId(mon as u8));
    let mon_list = || mon().map(|mon| vec![mon]);
    let description = text(value, "action")?;
    let (delay, actions) = match kind.as_str() {
        "note" => return Ok(Vec::new()),
        "start" => (Delay::Boot, vec![Action::Boot(mon_list()?)]),
        "kill" if description.contains("SIGTERM") => (Delay::None, vec![Action::Terminate(mon_list()?)]),
        "kill" if description.contains("host") => (Delay::None, vec![Action::KillHost(mon_list()?)]),
        "kill" => (Delay::None, vec![Action::Kill(mon_list()?)]),
        "pause" => (Delay::None, vec![Action::Pause(mon_list()?)]),
        "resume" => (Delay::Signal, vec![Action::Resume(mon_list()?)]),
        "quorum_exit" => (Delay::Signal, vec![Action::QuorumExit(mon()?)]),
        "quorum_enter" => (Delay::Signal, vec![Action::QuorumEnter(mon()?)]),
        "heal" => (Delay::None, vec![Action::Heal(None)]),
        "partition" => (Delay::None, vec![Action::Partition { groups: groups(value)?, how: How::Drop }]),
        "cut" => {
            let end = |field| number(value, field).map(|mon| MonId(mon as u8));
            let both = value.get("both").and_then(Value::as_bool).unwrap_or(true);
            (Delay::None, vec![Action::Cut { from: end("from")?, to: end("to")?, both, how: How::Drop }])
        }
        "cut_reset" => (Delay::None, pairs(value)?),
        "latency" => (Delay::None, vec![latency(number(value, "ms")?)]),
        "loss" => {
            let share = value.get("p").and_then(Value::as_f64);
            let share = loss(share.ok_or("`p`: a share is expected")?);
            (Delay::None, vec![Action::Loss { link: None, share }])
        }
        "commit" => {
            let count = number(value, "n")? as u32;
            (Delay::None, vec![Action::Commit { count, mon: None }])
        }
        "command" => (Delay::Client, vec![command(&text(value, "cmd")?)?]),
        _ => return Err(format!("`interventions`: what is `{kind}`?")),
    };
    Ok(actions.into_iter().map(|action| Intervention { at, delay, action }).collect())
}

/// The injected delay only. The base latency is added when the action is scheduled.
fn latency(ms: u64) -> Action {
    Action::Latency { link: None, range: (Span::from_ms(ms), Span::from_ms(ms)) }
}

pub(crate) fn loss(fraction: f64) -> Share {
    Share((fraction.clamp(0.0, 1.0) * 1e6).round() as u32)
}

fn groups(value: &Value) -> Result<Vec<Vec<MonId>>, String> {
    let group = |group: &Value| -> Vec<MonId> {
        let mons = group.as_array().into_iter().flatten();
        mons.filter_map(Value::as_u64).map(|mon| MonId(mon as u8)).collect()
    };
    Ok(list(value, "groups")?.iter().map(group).collect())
}

fn pairs(value: &Value) -> Result<Vec<Action>, String> {
    let mut cuts = Vec::new();
    for pair in list(value, "pairs")? {
        let end = |i: usize| pair.get(i).and_then(Value::as_u64).map(|mon| MonId(mon as u8));
        let (from, to) = end(0).zip(end(1)).ok_or("`pairs`: two monitors are expected")?;
        cuts.push(Action::Cut { from, to, both: true, how: How::Reset });
    }
    Ok(cuts)
}

fn command(line: &str) -> Result<Action, String> {
    let unknown = || format!("`cmd`: what is `{line}`?");
    let mon = |name: &str| {
        let initial = name.bytes().next().filter(u8::is_ascii_lowercase);
        initial.map(|letter| MonId(letter - b'a')).ok_or_else(unknown)
    };
    let words: Vec<&str> = line.split_whitespace().collect();
    match words.as_slice() {
        ["ceph", "mon", "set", "election_strategy", name] => strategy(name).map(Action::SetStrategy),
        ["ceph", "mon", "add", "disallowed_leader", name] => mon(name).map(Action::Disallow),
        ["ceph", "mon", "rm", "disallowed_leader", name] => mon(name).map(Action::Allow),
        ["ceph", "mon", "remove" | "rm", name] => mon(name).map(Action::Remove),
        _ => Err(unknown()),
    }
}
