//! Injects random faults into the simulator, diagnoses what the monitors would print, and compares with the truth.
//!
//! `cargo test --test diagnosis -- --ignored --nocapture` runs 100,000 cases.

use std::collections::BTreeMap;

use monscope_core::diagnosis::{Confidence, Finding, QuorumState, Report};
use monscope_core::mon::Kind;
use monscope_core::view::inspect::ceph_output::{Command, print};
use monscope_core::{Action, How, MonId, MonitorView, Player, Span, parse_scenario};
use monscope_test_support::dice::Dice;

use super::{File, report};

/// A fault is expected to show in status output after this long.
const SETTLED_MS: u64 = 30_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fault {
    None,
    Kill,
    Terminate,
    Pause,
    QuorumExit,
    Partition,
    CutLink,
    Mtu,
}

impl Fault {
    const ALL: [Self; 8] = [
        Self::None,
        Self::Kill,
        Self::Terminate,
        Self::Pause,
        Self::QuorumExit,
        Self::Partition,
        Self::CutLink,
        Self::Mtu,
    ];

    /// The findings whose title or likely cause names this fault. "Down, hung or unreachable" does not count.
    fn named_by(self) -> &'static [&'static str] {
        match self {
            Self::None => &[],
            Self::Kill | Self::Terminate => &["stopped"],
            Self::Pause => &["hung"],
            Self::QuorumExit => &["left_election"],
            Self::Partition => &["partition", "unreachable", "no_leader"],
            Self::CutLink => &["broken_link", "no_leader"],
            Self::Mtu => &["partition", "mtu", "no_leader"],
        }
    }
}

struct Case {
    player: Player,
    fault: Fault,
    victims: Vec<MonId>,
    is_settled: bool,
    /// The state of every monitor at each instant at which output was collected.
    snapshots: Vec<Vec<MonitorView>>,
    had_outage: bool,
}

fn inject(seed: u64, dice: &mut Dice) -> Case {
    let size = dice.one(&[3, 3, 3, 4, 5, 5, 7]);
    let strategy = dice.one(&["", "edition modern", "edition modern", "edition modern\nstrategy connectivity"]);
    let mut player =
        Player::new(parse_scenario(&format!("monitors {size}\nseed {seed}\n{strategy}")).expect("a scenario"));
    advance(&mut player, 12_000 + dice.below(6_000));
    let fault = dice.one(&Fault::ALL);
    let mut others: Vec<MonId> = (0..size).map(MonId).collect();
    let count = match fault {
        Fault::None => 0,
        Fault::QuorumExit | Fault::Mtu => 1,
        Fault::CutLink => 2,
        Fault::Partition => 1 + dice.below(u64::from(size / 2)),
        _ => 1 + dice.below(u64::from(size - 1)),
    };
    let victims: Vec<MonId> = (0..count).map(|_| others.remove(dice.below(others.len() as u64) as usize)).collect();
    let how = dice.one(&[How::Drop, How::Drop, How::Reset]);
    let large = |to: &MonId| Action::Filter {
        from: victims[0],
        to: *to,
        both: true,
        kinds: vec![Kind::Propose, Kind::Ack, Kind::Victory],
    };
    let actions = match fault {
        Fault::None => Vec::new(),
        Fault::Kill => vec![Action::Kill(victims.clone())],
        Fault::Terminate => vec![Action::Terminate(victims.clone())],
        Fault::Pause => vec![Action::Pause(victims.clone())],
        Fault::QuorumExit => vec![Action::QuorumExit(victims[0])],
        Fault::Partition => vec![Action::Partition { groups: vec![victims.clone(), others], how }],
        Fault::CutLink => vec![Action::Cut { from: victims[0], to: victims[1], both: true, how }],
        Fault::Mtu => {
            others.iter().map(large).chain([Action::Kill(victims.clone()), Action::Restart(victims.clone())]).collect()
        }
    };
    actions.into_iter().for_each(|action| _ = player.apply(action).expect("a valid action"));
    let wait_ms = dice.below(90_000);
    advance(&mut player, wait_ms);
    Case { player, fault, victims, is_settled: wait_ms >= SETTLED_MS, snapshots: Vec::new(), had_outage: false }
}

fn advance(player: &mut Player, ms: u64) {
    player.advance_to(player.now() + Span::from_ms(ms));
}

/// Runs each command in random order, up to four seconds apart. Returns its file name, command line and output.
fn collect(case: &mut Case, dice: &mut Dice) -> Vec<[String; 3]> {
    let outage_before = case.player.world().unwritable();
    let size = case.player.snapshot().monitors.len();
    let mut jobs: Vec<usize> = (0..size + 2).collect();
    let mut outputs = Vec::new();
    while !jobs.is_empty() {
        let job = jobs.remove(dice.below(jobs.len() as u64) as usize);
        advance(&mut case.player, dice.below(4_000));
        let snapshot = case.player.snapshot();
        case.had_outage |= snapshot.leader.is_none() || case.player.world().unwritable() > outage_before;
        let printed = |monitor: &MonitorView, command| {
            let lines = print(&case.player, MonId(monitor.mon), command).expect("the monitor is running");
            lines.into_iter().map(|line| line.text + "\n").collect::<String>()
        };
        let monitors = &snapshot.monitors;
        let members: Vec<&MonitorView> = monitors.iter().filter(|it| it.up && !it.paused && is_member(it)).collect();
        let server = (!members.is_empty()).then(|| dice.one(&members));
        let error = |text| format!("admin_socket: exception getting command descriptions: {text}\n");
        outputs.push(match monitors.get(job) {
            Some(monitor) => {
                let text = match (monitor.up, monitor.paused, case.fault) {
                    (true, true, _) => String::new(),
                    (true, ..) => printed(monitor, Command::MonStatus),
                    (_, _, Fault::Terminate) => error("[Errno 2] No such file or directory"),
                    _ => error("[Errno 111] Connection refused"),
                };
                [
                    format!("mon_status.{}.txt", monitor.name),
                    format!("ceph daemon mon.{} mon_status", monitor.name),
                    text,
                ]
            }
            None if job == size => {
                let text = server.map_or("timed out\n".to_owned(), |it| printed(it, Command::QuorumStatus));
                ["quorum_status.txt".to_owned(), "ceph quorum_status".to_owned(), text]
            }
            None => [
                "ceph-s.txt".to_owned(),
                "ceph -s".to_owned(),
                server.map_or("timed out\n".to_owned(), |it| status(it, monitors)),
            ],
        });
        case.snapshots.push(snapshot.monitors);
    }
    outputs
}

fn is_member(monitor: &MonitorView) -> bool {
    ["leader", "peon"].contains(&monitor.state)
}

fn quorum_of<'a>(monitor: &MonitorView, all: &'a [MonitorView]) -> Vec<&'a str> {
    monitor.quorum.iter().map(|rank| all[usize::from(*rank)].name.as_str()).collect()
}

fn status(server: &MonitorView, all: &[MonitorView]) -> String {
    let quorum = quorum_of(server, all);
    let out: Vec<&str> = all.iter().map(|it| it.name.as_str()).filter(|name| !quorum.contains(name)).collect();
    let (size, quorum) = (all.len(), quorum.join(","));
    let (health, rest) = match out.len() {
        0 => ("HEALTH_OK".to_owned(), String::new()),
        down => (
            format!("HEALTH_WARN\n            {down}/{size} mons down, quorum {quorum}"),
            format!(", out of quorum: {}", out.join(", ")),
        ),
    };
    let services = format!("  services:\n    mon: {size} daemons, quorum {quorum}{rest}\n    mgr: x(active)\n");
    format!("  cluster:\n    health: {health}\n\n{services}")
}

/// A random subset in random order, truncated, wrapped or quoted, as separate files or as one paste.
fn damage(mut outputs: Vec<[String; 3]>, dice: &mut Dice) -> Vec<File> {
    outputs.retain(|_| !dice.once_in(3));
    for index in 1..outputs.len() {
        outputs.swap(index, dice.below(index as u64 + 1) as usize);
    }
    for [_, _, text] in outputs.iter_mut().filter(|[_, _, text]| !text.is_empty()) {
        let width = 40 + dice.below(40) as usize;
        let fold = |line: &str| {
            line.as_bytes().chunks(width).map(|part| format!("{}\n", String::from_utf8_lossy(part))).collect::<String>()
        };
        match dice.below(6) {
            0 => text.truncate(1 + dice.below(text.len() as u64) as usize),
            1 => *text = text.lines().map(fold).collect(),
            2 => *text = fold(&text.split_whitespace().collect::<Vec<_>>().join(" ")),
            3 => *text = text.lines().map(|line| format!("> {line}\n")).collect(),
            _ => {}
        }
    }
    if dice.once_in(3) {
        let paste: String = outputs.iter().map(|[_, command, text]| format!("$ {command}\n{text}\n")).collect();
        return super::pasted(&paste);
    }
    outputs.into_iter().map(|[name, _, text]| (name, text.into_bytes())).collect()
}

/// Whether the finding was true at some instant of the collection. A cause that the faults cannot have is false.
fn is_true(finding: &Finding, case: &Case) -> bool {
    let each = |holds: &dyn Fn(&MonitorView) -> bool| {
        finding.monitors.iter().all(|name| case.snapshots.iter().flatten().any(|it| it.name == *name && holds(it)))
    };
    let is_running = each(&|it| it.up && !it.paused);
    match finding.cause {
        "stopped" => each(&|it| !it.up),
        "synchronizing" => each(&|it| it.state == "synchronizing"),
        "client_timeout" => case.had_outage,
        // These are only possible, but still state that the monitor is running.
        "partition" | "unreachable" | "left_election" | "no_leader" | "isolated" => {
            is_running && finding.confidence == Confidence::Possible
        }
        _ => finding.confidence == Confidence::Possible,
    }
}

fn is_verdict_true(report: &Report, case: &Case) -> bool {
    let quorum = &report.quorum;
    let has_it = |all: &Vec<MonitorView>| {
        all.iter().filter(|it| is_member(it)).any(|it| {
            let leader = it.leader.map(|rank| &all[usize::from(rank)].name);
            (quorum.members.is_empty() || quorum_of(it, all) == quorum.members)
                && quorum.leader.as_ref().is_none_or(|it| Some(it) == leader)
        })
    };
    quorum.monitors.is_none_or(|size| size == case.snapshots[0].len())
        && match quorum.state {
            QuorumState::Shown => case.snapshots.iter().any(has_it),
            QuorumState::Lost | QuorumState::Unstable => case.had_outage,
            _ => true,
        }
}

fn is_named(report: &Report, case: &Case) -> bool {
    let victims: Vec<&String> = case.victims.iter().map(|victim| &case.snapshots[0][victim.index()].name).collect();
    let names_it = |it: &Finding| {
        case.fault.named_by().contains(&it.cause) && victims.iter().any(|name| it.monitors.contains(name))
    };
    if case.fault == Fault::None { report.findings.is_empty() } else { report.findings.iter().any(names_it) }
}

/// Returns three counts for each fault: named with all output, named with damaged output, and in all. Faults count
/// only once they have settled, and only if they have an effect.
fn run(cases: u64) -> BTreeMap<Fault, [u32; 3]> {
    let mut named: BTreeMap<Fault, [u32; 3]> = BTreeMap::new();
    let mut failures = Vec::new();
    for seed in 0..cases {
        let mut dice = Dice::new(seed);
        let mut case = inject(seed, &mut dice);
        let outputs = collect(&mut case, &mut dice);
        let whole: Vec<File> =
            outputs.iter().map(|[name, _, text]| (name.clone(), text.clone().into_bytes())).collect();
        // A link that the quorum does not use can be cut without any effect.
        let has_effect =
            case.fault == Fault::None || case.snapshots.iter().flatten().any(|it| !is_member(it) || it.paused);
        let counts = case.is_settled && has_effect;
        let tally = named.entry(case.fault).or_default();
        tally[2] += u32::from(counts);
        for (index, files) in [whole, damage(outputs, &mut dice)].iter().enumerate() {
            let report = report(files);
            tally[index] += u32::from(counts && is_named(&report, &case));
            let wrong: Vec<&String> =
                report.findings.iter().filter(|it| !is_true(it, &case)).map(|it| &it.title).collect();
            if !wrong.is_empty() || !is_verdict_true(&report, &case) {
                let text: String = files
                    .iter()
                    .map(|(name, text)| format!("--- {name}\n{}\n", String::from_utf8_lossy(text)))
                    .collect();
                let summary =
                    format!("seed {seed}, {:?} of {:?}: {} {wrong:?}", case.fault, case.victims, report.quorum.text);
                failures.push((summary, text));
            }
        }
    }
    println!("{cases} cases, {} with a false statement", failures.len());
    for (fault, [whole, damaged, count]) in &named {
        println!("{fault:?}: of {count}, named in {whole} with all output and in {damaged} with damaged output");
    }
    failures.iter().take(30).for_each(|(summary, _)| println!("{summary}"));
    if let Some((summary, text)) = failures.iter().min_by_key(|(_, text)| text.len()) {
        panic!("{summary}\n{text}");
    }
    named
}

#[test]
fn nothing_false_is_stated_and_causes_are_named() {
    for (fault, [whole, damaged, count]) in run(1_000) {
        // A cut link shows only in an election that happens to be under way.
        let (least_whole, least_damaged) = if fault == Fault::CutLink { (50, 15) } else { (90, 30) };
        assert!(
            count > 15 && whole * 100 >= count * least_whole && damaged * 100 >= count * least_damaged,
            "{fault:?}"
        );
    }
}

#[test]
#[ignore = "takes minutes"]
fn nothing_false_is_stated_in_100_000_cases() {
    run(100_000);
}
