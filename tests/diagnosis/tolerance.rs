//! What the report says about losing a monitor, against real monitors (Ceph 20.2.4) and against the simulator.

use monscope_core::diagnosis::{Method, Options, diagnose};
use monscope_core::text::Lang;
use monscope_core::view::inspect::ceph_output::{Command, print};
use monscope_core::{Action, How, MonId, Player, Span, parse_scenario};
use monscope_test_support::dice::Dice;

use super::page::case;
use super::{File, commands, load, pasted, read, report};

fn recording(name: &str) -> Vec<File> {
    load(&format!("faults-20.2.4/{name}")).into_iter().filter(|(name, _)| name != "truth.json").collect()
}

#[test]
fn the_monitor_that_the_quorum_depends_on_is_named() {
    for (name, reason) in
        [("one-allowed-leader", "is allowed to lead"), ("connectivity-cut", "mon.a and mon.b cannot reach each other")]
    {
        let files = recording(name);
        let text = report(&files).quorum.text;
        assert!(text.contains("cannot tolerate the loss of mon.c") && text.contains(reason), "{text}");
        let case = case(&files);
        let stops_c = case.named.simulations.iter().filter(|it| it.label == "Stop mon.c");
        assert!(stops_c.flat_map(|it| &it.result).all(|result| result.contains("no quorum")), "{name}");
        let anonymous = &case.anonymous.report(Method::Packages).markdown;
        assert!(anonymous.contains(r"cannot tolerate the loss of mon.MON\_3"), "{anonymous}");
    }
}

#[test]
fn no_single_file_promises_more_than_it_shows() {
    let of_cut = recording("connectivity-cut").into_iter().filter(|(name, _)| !name.contains("status"));
    for file in recording("one-allowed-leader").into_iter().chain(of_cut) {
        let report = report(std::slice::from_ref(&file));
        assert!(!report.quorum.text.contains("can tolerate") && report.restart_plan.is_none(), "{}", file.0);
    }
}

#[test]
fn a_muted_netsplit_still_counts() {
    let report = report(&pasted("health: HEALTH_OK\n  (muted: MON_NETSPLIT)\nmon: 3 daemons, quorum a,b,c (age 5m)"));
    assert!(report.quorum.text.contains("may not tolerate") && report.restart_plan.is_none(), "{report:#?}");
}

#[test]
fn the_restart_plan_does_not_rely_on_ok_to_stop() {
    let report = report(&load("faults/healthy/ceph-s.txt.gz"));
    assert!(commands(&report).contains(&"timeout 20 ceph mon dump"));
    assert!(report.restart_plan.expect("a plan").steps[0].text.contains("`ok-to-stop` only counts monitors"));
}

#[test]
fn a_report_without_faults_says_what_was_checked() {
    let input = read(&recording("past-outage"));
    let options = Options::new(&input.evidence, Lang::En);
    let report = diagnose(&input.evidence, &options);
    let markdown = report.to_markdown(Lang::En);
    assert!(markdown.contains("log messages. Not checked: earlier outages"), "{markdown}");
    let summary = &report.log_findings(&input.run, &options)[0].text;
    assert!(!summary.contains("normal") && summary.contains("Not checked"), "{summary}");
    let markdown = super::report(&load("faults/healthy/quorum_status.txt.gz")).to_markdown(Lang::En);
    assert!(markdown.contains("Not checked: monitor health checks, log messages"), "{markdown}");
}

/// A cluster with random rules for leaders and perhaps a cut link, and what Ceph would print for it.
fn cluster(seed: u64) -> Option<(String, String)> {
    let mut dice = Dice::new(seed);
    let size = dice.one(&[3, 3, 4, 5, 5]);
    let is_stretched = size == 5 && dice.once_in(2);
    let has_cut = dice.once_in(2);
    let strategy = if is_stretched || has_cut || dice.once_in(2) { "connectivity" } else { "disallow" };
    let mut text = format!("monitors {size}\nseed {seed}\nedition modern\nstrategy {strategy}\n");
    let disallowed: Vec<String> = (1..size).filter(|_| !dice.once_in(2)).map(|rank| rank.to_string()).collect();
    if !disallowed.is_empty() {
        text += &format!("disallowed {}\n", disallowed.join(" "));
    }
    if is_stretched {
        text.extend([1, 1, 2, 2, 3].iter().enumerate().map(|(mon, site)| format!("mon {mon} location dc{site}\n")));
        text += "tiebreaker 4\n";
    }
    let from = dice.below(size - 1);
    let ends = has_cut.then(|| [from, from + 1 + dice.below(size - 1 - from)].map(|rank| MonId(rank as u8)));
    let mut player = Player::new(parse_scenario(&text).expect("a scenario"));
    advance(&mut player, 20);
    if let Some([from, to]) = ends {
        player.apply(Action::Cut { from, to, both: true, how: How::Drop }).expect("a valid action");
    }
    advance(&mut player, 60);
    let snapshot = player.snapshot();
    let lines = print(&player, MonId(snapshot.leader?), Command::QuorumStatus)?;
    let mut output: String = lines.into_iter().map(|line| line.text + "\n").collect();
    output.extend(ends.map(|ends| {
        let [from, to] = ends.map(|end| &snapshot.monitors[end.index()].name);
        format!("Netsplit detected between mon.{from} and mon.{to}\n")
    }));
    (snapshot.quorum.len() == size as usize).then(|| (player.document().to_text(), output))
}

fn advance(player: &mut Player, seconds: u64) {
    player.advance_to(player.now() + Span::from_secs(seconds));
}

fn survives(scenario: &str, lost: &[u8]) -> bool {
    let mut player = Player::new(parse_scenario(scenario).expect("a scenario"));
    advance(&mut player, 80);
    player.apply(Action::Kill(lost.iter().copied().map(MonId).collect())).expect("a valid action");
    advance(&mut player, 30);
    (0..30).any(|_| {
        advance(&mut player, 1);
        player.snapshot().leader.is_some()
    })
}

#[test]
fn the_stated_tolerance_holds_in_the_simulator() {
    let (mut tolerated, mut fatal) = (0, 0);
    for seed in 0..120 {
        let Some((scenario, output)) = cluster(seed) else { continue };
        let report = report(&pasted(&output));
        let (text, size) = (&report.quorum.text, report.quorum.members.len() as u8);
        let (_, named) = text.split_once("cannot tolerate the loss of ").unwrap_or_default();
        for first in 0..size {
            let name = format!("mon.{}", report.quorum.members[usize::from(first)]);
            if named.split(':').next().is_some_and(|monitors| monitors.contains(&name)) {
                assert!(!survives(&scenario, &[first]) && report.restart_plan.is_none(), "{text}\n{scenario}");
                fatal += 1;
            } else if text.contains("can tolerate") {
                let second = text.contains("loss of 2").then_some((first + 1) % size);
                let lost: Vec<u8> = [first].into_iter().chain(second).collect();
                assert!(survives(&scenario, &lost), "{lost:?}: {text}\n{scenario}");
                tolerated += 1;
            }
        }
    }
    assert!(tolerated > 100 && fatal > 10, "{tolerated} tolerated, {fatal} fatal");
}
