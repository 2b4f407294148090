//! Collects what Ceph's commands would print, and damages it as a paste would.

use monscope_core::mon::{Monitor, Strategy};
use monscope_core::sim::World;
use monscope_core::{MonId, Player};
use monscope_test_support::dice::Dice;
use monscope_view::panels::inspect::ceph_output::{Command, print};

use super::faults::{Case, Fault, advance, monitor_name};
use super::truth::{Truth, is_cut, is_running, members_of, quorum_of};
use crate::{File, pasted};

/// Runs each command in random order, up to four seconds apart. Returns its file name, command line and output.
pub(super) fn collect(case: &mut Case, dice: &mut Dice) -> (Vec<[String; 3]>, Truth) {
    let outage_before = case.player.world().unwritable();
    let size = case.player.world().monitors().len();
    // Older releases have no `MON_NETSPLIT`.
    let detects_netsplits = case.is_settled && !dice.once_in(3);
    let mut jobs: Vec<usize> = (0..size + 2).collect();
    let (mut outputs, mut truth) = (Vec::new(), Truth::default());
    while !jobs.is_empty() {
        let job = jobs.remove(dice.below(jobs.len() as u64) as usize);
        advance(&mut case.player, dice.below(4_000));
        let world = case.player.world();
        truth.had_outage |= world.leader().is_none() || world.unwritable() > outage_before;
        truth.worlds.push(world.clone());
        let servers = world.monitors().iter().filter(|it| is_running(world, it.id) && it.state.in_quorum());
        let servers: Vec<&Monitor> = servers.collect();
        let server = (!servers.is_empty()).then(|| dice.pick(&servers));
        let mut add = |file: &str, command: &str, text: Option<String>| {
            outputs.push([
                format!("{file}.txt"),
                format!("ceph {command}"),
                text.unwrap_or_else(|| "timed out\n".into()),
            ]);
        };
        if let Some(monitor) = world.monitors().get(job) {
            let (name, text) = (monitor_name(monitor.id), mon_status(case, monitor.id));
            add(&format!("mon_status.{name}"), &format!("daemon mon.{name} mon_status"), Some(text));
        } else if job == size {
            add(
                "quorum_status",
                "quorum_status",
                server.map(|it| run_command(&case.player, it.id, Command::QuorumStatus)),
            );
        } else {
            truth.netsplits =
                server.filter(|_| detects_netsplits).map(|it| find_netsplits(world, it)).unwrap_or_default();
            add("ceph-s", "-s", server.map(|it| format_status(it, &truth.netsplits)));
            if !truth.netsplits.is_empty() {
                add("health-detail", "health detail", Some(format_health_detail(&truth.netsplits)));
            }
        }
    }
    (outputs, truth)
}

fn run_command(player: &Player, monitor: MonId, command: Command) -> String {
    print(player, monitor, command).expect("the monitor is running").into_iter().map(|line| line.text + "\n").collect()
}

fn mon_status(case: &Case, monitor: MonId) -> String {
    let error = |text| format!("admin_socket: exception getting command descriptions: {text}\n");
    let world = case.player.world();
    if is_running(world, monitor) {
        run_command(&case.player, monitor, Command::MonStatus)
    } else if world.process(monitor).up {
        String::new()
    } else if case.faults.iter().any(|(fault, victims)| *fault == Fault::Kill && victims.contains(&monitor)) {
        error("[Errno 111] Connection refused")
    } else {
        error("[Errno 2] No such file or directory")
    }
}

fn find_netsplits(world: &World, server: &Monitor) -> Vec<[MonId; 2]> {
    let quorum = if server.monmap.rules.strategy == Strategy::Connectivity { quorum_of(server) } else { Vec::new() };
    let pairs = quorum.iter().flat_map(|one| quorum.iter().map(|other| [*one, *other]));
    pairs.filter(|[one, other]| one.0 < other.0 && is_cut(world, *one, *other)).collect()
}

fn netsplit_summary(links: &[[MonId; 2]]) -> String {
    format!("{} network partition{} detected", links.len(), if links.len() > 1 { "s" } else { "" })
}

fn format_health_detail(links: &[[MonId; 2]]) -> String {
    let mut text = format!("HEALTH_WARN {0}\n[WRN] MON_NETSPLIT: {0}\n", netsplit_summary(links));
    for [one, other] in links.iter().map(|ends| ends.map(monitor_name)) {
        text += &format!("    Netsplit detected between mon.{one} and mon.{other}\n");
    }
    text
}

fn format_status(server: &Monitor, netsplits: &[[MonId; 2]]) -> String {
    let quorum: Vec<&str> = quorum_of(server).into_iter().map(monitor_name).collect();
    let out_of_quorum: Vec<&str> =
        members_of(server).into_iter().map(monitor_name).filter(|it| !quorum.contains(it)).collect();
    let (size, quorum) = (server.monmap.len(), quorum.join(","));
    let (mut checks, mut rest) = (String::new(), String::new());
    if !out_of_quorum.is_empty() {
        checks = format!("            {}/{size} mons down, quorum {quorum}\n", out_of_quorum.len());
        rest = format!(", out of quorum: {}", out_of_quorum.join(", "));
    }
    if !netsplits.is_empty() {
        checks += &format!("            {}\n", netsplit_summary(netsplits));
    }
    let health = if checks.is_empty() { "HEALTH_OK" } else { "HEALTH_WARN" };
    let services = format!("  services:\n    mon: {size} daemons, quorum {quorum}{rest}\n    mgr: x(active)\n");
    format!("  cluster:\n    health: {health}\n{checks}\n{services}")
}

/// A random subset in random order, truncated, wrapped or quoted, as separate files or as one paste.
pub(super) fn damage(mut outputs: Vec<[String; 3]>, dice: &mut Dice) -> Vec<File> {
    outputs.retain(|_| !dice.once_in(3));
    for index in 1..outputs.len() {
        outputs.swap(index, dice.below(index as u64 + 1) as usize);
    }
    for [_, _, text] in outputs.iter_mut().filter(|[_, _, text]| !text.is_empty()) {
        let width = 40 + dice.below(40) as usize;
        let wrap = |line: &str| {
            line.as_bytes().chunks(width).map(|part| format!("{}\n", String::from_utf8_lossy(part))).collect::<String>()
        };
        match dice.below(6) {
            0 => text.truncate(1 + dice.below(text.len() as u64) as usize),
            1 => *text = text.lines().map(wrap).collect(),
            2 => *text = wrap(&text.split_whitespace().collect::<Vec<_>>().join(" ")),
            3 => *text = text.lines().map(|line| format!("> {line}\n")).collect(),
            _ => {}
        }
    }
    if dice.once_in(3) {
        let paste: String = outputs.iter().map(|[_, command, text]| format!("$ {command}\n{text}\n")).collect();
        return pasted(&paste);
    }
    outputs.into_iter().map(|[name, _, text]| (name, text.into_bytes())).collect()
}
