//! The text of the event log and of the verdict (the headline and its details).

use cluster::scenario;
use monscope_core::mon::branches::VOTE;
use monscope_core::mon::{Edition, MonId, Strategy, Time};
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::sim::Action;
use monscope_core::text::Lang;
use monscope_test_support::cluster;
use monscope_view::panels::log;
use monscope_view::stage::scene_of_player::gather;
use monscope_view::stage::verdict::verdict;

fn five_monitors() -> Scenario {
    scenario(5, 21)
}

fn log_lines(player: &Player, essential: bool) -> Vec<String> {
    let kinds = if essential { log::Kinds::Essential } else { log::Kinds::All };
    let mut log = log::Log::new(log::Filter { kinds, ..log::Filter::default() });
    log.read(player.events(), &[]);
    let format_row = |row: &log::LogRow| match row {
        log::LogRow::Quiet(span) => format!("({})", Lang::En.span_left(*span)),
        log::LogRow::Earlier(_) => "earlier".to_owned(),
        log::LogRow::Event(i) => {
            let line = log::line(player, &player.events()[*i as usize], Lang::En);
            let mon = line.mon.map(|(name, _)| name).unwrap_or_default();
            format!("{} {mon} {} {}", line.at, line.text.text(), line.branches)
        }
    };
    log.rows().iter().map(format_row).collect()
}

fn play_failover(scenario: Scenario) -> Player {
    let mut player = Player::new(scenario);
    player.advance_to(Time::from_ms(12_000));
    player.apply(Action::Kill(vec![MonId(0)])).expect("a valid action");
    player.advance_to(Time::from_ms(40_000));
    player
}

#[test]
fn the_log_shows_outcomes_under_every_modern_strategy() {
    for strategy in Strategy::ALL {
        let mut scenario = five_monitors();
        (scenario.edition, scenario.strategy) = (Edition::Modern, strategy);
        scenario.rank_order = scenario.default_rank_order();
        let lines = log_lines(&play_failover(scenario), true);
        for outcome in [" acked ", " 2 votes (3 needed) ", " now a peon "] {
            let has_outcome = |line: &String| line.contains(outcome);
            assert!(lines.iter().any(has_outcome), "{strategy:?},{outcome}: {lines:#?}");
        }
    }
}

#[test]
fn the_essential_log_lists_a_failover_without_lease_acks() {
    let player = play_failover(five_monitors());
    let lines = log_lines(&player, true);
    println!("{}", lines.join("\n"));
    let assert_logged =
        |text: &str| assert!(lines.iter().any(|line| line.contains(text)), "no log line contains: {text}");
    assert_logged("0.000  script: start");
    assert_logged("victory 4: quorum a b c d e");
    assert_logged("12.000 a you: kill mon.a");
    assert_logged("no lease for 10 s");
    assert_logged("acked");
    assert_logged("2 votes (3 needed)");
    assert_logged("now a peon");
    assert!(!lines.iter().any(|line| line.contains("lease ack from")));
    assert!(log_lines(&player, false).len() > lines.len());
}

#[test]
fn the_verdict_names_the_leader_or_the_cause_of_the_outage() {
    let mut player = Player::new(five_monitors());
    let mut verdict_at = |at_ms: u64, kill: bool| {
        player.advance_to(Time::from_ms(at_ms));
        if kill {
            player.apply(Action::Kill(vec![MonId(0)])).expect("a valid action");
        }
        let v = verdict(&gather(&player), player.now(), Lang::En);
        let text = [v.headline, v.count, v.line, v.since].map(|line| line.text());
        println!("{text:?}");
        text
    };
    assert_eq!(verdict_at(0, false)[0], "Starting up: electing a leader");
    assert_eq!(verdict_at(10_000, false)[..3], ["mon.a leads in epoch 4", "", "Quorum a b c d e"]);
    let after_kill = verdict_at(12_000, true);
    assert_eq!(after_kill[0], "Map updates blocked ");
    assert_eq!(after_kill[2], "Monitors running: 4 of 5. A quorum needs 3.");
    let later = verdict_at(15_000, false);
    assert_eq!(later[1], "for 3.0 s");
    assert_eq!(later[3], "Cause: you killed mon.a.");
    let end = verdict_at(40_000, false);
    assert!(end[0].starts_with("mon.b leads in epoch "));
    assert_eq!(end[2], "Quorum b c d e. mon.a is out of quorum.");
}

#[test]
fn the_headline_distinguishes_a_normal_startup_from_a_faulty_one() {
    let headline = |document: &str, ms| {
        let mut player = Player::new(monscope_core::parse_scenario(document).expect("a scenario"));
        if ms > 0 {
            player.advance_to(Time::from_ms(ms));
        }
        verdict(&gather(&player), player.now(), Lang::En).headline.text()
    };
    assert_eq!(headline("monitors 5", 0), "Not started yet");
    assert_eq!(headline("monitors 5", 10), "Starting up: electing a leader");
    assert_eq!(headline("monitors 5\nat 5ms kill 0", 10), "No quorum yet");
    assert_eq!(headline("monitors 5\nat 0s boot 0 1", 3_000), "No quorum yet");
}

#[test]
fn votes_are_counted_against_the_monmap_of_their_election() {
    let of_three = ["2 votes (2 needed)", "vote 3: unanimous"];
    let of_five = ["2 votes (3 needed)", "3 votes (3 needed)", "4 votes (3 needed)", "vote 5: unanimous"];
    for edition in ["luminous", "modern"] {
        for (changes, before, after) in [
            ("monitors 3\nat 30s boot d\nat 50s boot e", &of_three[..], &of_five[..]),
            ("monitors 5\nat 30s remove e\nat 50s remove d", &of_five, &of_three),
        ] {
            let text = format!("edition {edition}\n{changes}\nat 20s quorum enter a\nat 90s quorum enter a");
            let mut player = Player::new(monscope_core::scenario::parse(&text).expect(&text));
            player.advance_to(Time::from_ms(100_000));
            for (from_ms, expected) in [(20_000, before), (90_000, after)] {
                let period = Time::from_ms(from_ms)..Time::from_ms(from_ms + 9_000);
                let acks = player.events().iter().filter(|event| {
                    period.contains(&event.at) && event.branch().is_some_and(|branch| branch.outcome() == VOTE)
                });
                let counts: Vec<String> = acks.map(|event| log::outcome(&player, event, Lang::En)).collect();
                assert_eq!(counts, expected, "{text}");
            }
        }
    }
}

#[test]
fn a_filter_forgets_only_a_monitor_that_the_cluster_lacks() {
    let filter = log::Filter { kinds: log::Kinds::Timers, mon: Some(MonId(3)), branch: "PROPOSE".to_owned() };
    assert_eq!(filter.for_cluster(4), filter);
    assert_eq!(filter.for_cluster(3), log::Filter { mon: None, ..filter });
}
