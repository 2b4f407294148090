//! Cluster tests of the modern edition: election strategies, releases and stretch mode.

use super::taken::{record_run, tests};
use monscope_core::input;
use monscope_core::mon::monmap::NameSet;
use monscope_core::mon::release::feature::Release;
use monscope_core::mon::{Branch, Kind, MonId, Rank, State, Time};
use monscope_core::player::{ExpectationStatus, Player};
use monscope_core::sim::EventKind;

/// Runs a scenario for `seconds`. Panics on a property violation, an abort or an unmet expectation.
fn play(document: &str, seconds: u64) -> Player {
    let document = format!("edition modern\nlatency 20ms..60ms\n{document}");
    let scenario = match input::read(&document) {
        Ok(scenario) => scenario,
        Err(error) => panic!("{error}\n{document}"),
    };
    let mut player = Player::new(scenario);
    player.advance_to(Time::from_ms(seconds * 1_000));
    record_run(&player);
    for (expect, met) in player.expectations().rows() {
        let line = player.scenario().expect_line(expect);
        assert_eq!(*met, ExpectationStatus::Passed, "{line}\n{document}");
    }
    assert_eq!(player.world().violations(), []);
    let aborted = player.events().iter().find(|event| event.kind == EventKind::Abort);
    assert_eq!(aborted, None);
    player
}

fn leader(player: &Player) -> Option<MonId> {
    player.world().leader()
}

fn connectivity_keeps_a_full_quorum_despite_a_broken_link() {
    for seed in 0..10 {
        let cut = format!(
            "monitors 5\nseed {seed}\nstrategy connectivity\nat 30s cut 0 - 1\n\
             expect by 50s leader 2 quorum 0 1 2 3 4\n\
             expect at 120s leader 2 quorum 0 1 2 3 4\n"
        );
        let player = play(&cut, 121);
        let world = player.world();
        let scores = |mon| {
            let owner = world.monitor(MonId(mon)).elector.modern();
            let tracker = owner.map(|owner| owner.logic.peer_tracker.clone());
            (0..5).map(move |rank| {
                let total = tracker.as_ref().map(|t| t.total(Some(Rank(rank))));
                total.map_or(0, |(_, live)| live)
            })
        };
        // All monitors agree on each rank's number of live connections.
        for mon in 0..5 {
            assert_eq!(scores(mon).collect::<Vec<_>>(), [3, 3, 4, 4, 4], "{mon}");
        }
    }
}

/// If the election starts before the cut is detected, mon.b may stay out of quorum: its peers compare the scores from
/// that time, which show no better leader.
fn connectivity_is_stable_even_with_a_monitor_out_of_quorum() {
    let mut left_out = 0;
    for seed in 0..10 {
        let cut = format!("monitors 5\nseed {seed}\nstrategy connectivity\nat 0s cut 0 - 1\n");
        let player = play(&cut, 120);
        let world = player.world();
        assert!(world.victories() < 5, "{seed}");
        let first = leader(&player);
        assert!(first.is_some_and(|mon| mon != MonId(1)), "{seed}");
        if first == Some(MonId(0)) {
            left_out += 1;
            assert_eq!(world.monitor(MonId(1)).state, State::Electing);
            for peon in [2, 3, 4] {
                assert!(world.has_taken(Branch::AConn2, Some(MonId(peon))), "{seed}");
            }
        }
    }
    assert!(left_out > 0 && left_out < 10);
}

fn classic_elects_repeatedly_with_a_broken_link() {
    let player = play("monitors 5\nat 0s cut 0 - 1\n", 120);
    assert!(player.world().victories() > 4, "expected repeated elections");
}

/// The elector starts this election itself. (C4)
fn disallowing_a_leader_starts_an_election_before_probing() {
    let player = play("monitors 3\nstrategy disallow\nat 10s disallow 0\nexpect by 30s leader 1 quorum 0 1 2\n", 31);
    for mon in [0, 1, 2] {
        let committed = |event: &&monscope_core::sim::Event| {
            event.mon == Some(MonId(mon)) && event.path.contains(&Some(Branch::C4Start))
        };
        let event = player.events().iter().find(committed);
        let event = event.unwrap_or_else(|| panic!("mon {mon} should call an election"));
        assert!(event.path.contains(&Some(Branch::MonMonmap)));
        assert_eq!((event.epoch_before, event.epoch), (4, 5));
        assert_eq!(event.state, State::Probing);
        let proposed =
            player.events().iter().any(|sent| sent.cause == Some(event.id) && sent.message == Some(Kind::Propose));
        assert!(proposed, "mon {mon} should propose");
    }
    // Changing only the strategy does not change the disallowed leaders.
    let player = play("monitors 3\nat 10s set_strategy connectivity\n", 30);
    assert!(!player.world().has_taken(Branch::C4Start, None));
}

/// Depends on the seed: a ping in flight can bring back a score that uses the old ranks.
fn removing_a_monitor_removes_its_scores() {
    let player = play(
        "monitors 4\nstrategy connectivity\nseed 1\nat 20s remove 1\n\
         expect by 60s leader 0 quorum 0 2 3\n",
        61,
    );
    assert!(player.world().has_taken(Branch::C3, None));
    let clean = player.world().monitors().iter().filter(|m| m.id != MonId(1)).all(|m| {
        let owner = m.elector.modern();
        owner.is_some_and(|owner| owner.logic.peer_tracker.is_clean(m.rank, 3))
    });
    assert!(clean);
}

/// A monmap lists only the ranks that its last change removed. A monitor that misses two removals and receives the
/// second monmap during an election computes a rank that is one too high, and fails an assertion, as in Ceph. (C3) A
/// probing monitor resets its scores instead. (REPLY-2)
fn a_monitor_that_missed_a_removal_may_abort() {
    let mut aborted = 0;
    for seed in 0..40 {
        let document = format!(
            "edition modern\nlatency 20ms..60ms\nmonitors 7\nseed {seed}\nat 20s partition 0 1 2 3 4 | 5 6\n\
             at 60s remove 0\nat 90s remove 1\nat 120s heal\nat 140s restart 5 6\n\
             expect at 119s leader 2 quorum 2 3 4\nexpect by 170s leader 2 quorum 2 3 4 5 6\n"
        );
        let scenario = input::read(&document).expect("a valid scenario");
        let mut player = Player::new(scenario);
        player.advance_to(Time::from_ms(171_000));
        record_run(&player);
        assert!(player.expectations().rows().iter().all(|(_, met)| *met == ExpectationStatus::Passed), "{seed}");
        assert_eq!(player.world().violations(), []);
        let events = player.events().iter();
        let aborts: Vec<_> = events.filter(|event| event.kind == EventKind::Abort).collect();
        assert!(aborts.iter().all(|event| event.branches().eq([Branch::C3])), "{seed}");
        aborted += aborts.len();
    }
    assert!(aborted > 0);
}

fn a_silent_peer_is_dead_after_two_seconds_and_gets_no_more_pings() {
    let player = play("monitors 3\nat 20s pause 2\nat 60s resume 2\nexpect at 70s leader 0 quorum 0 1 2\n", 80);
    assert!(player.world().has_taken(Branch::B9CheckDead, Some(MonId(0))));
    assert!(player.world().has_taken(Branch::B9Dead, Some(MonId(0))));
    let pings = |from: u64, to: u64| {
        let sent = player.events().iter().filter(|event| {
            let at = event.at >= Time::from_ms(from) && event.at < Time::from_ms(to);
            let to_paused_peer = event.mon == Some(MonId(0)) && event.peer == Some(MonId(2));
            at && to_paused_peer && event.kind == EventKind::Send && event.message == Some(Kind::Ping)
        });
        sent.count()
    };
    assert!(pings(10_000, 15_000) >= 5, "expected at least one ping per second");
    assert_eq!(pings(24_000, 29_000), 0);
    assert!(pings(70_000, 75_000) >= 5);
}

fn scores_survive_a_crash_but_not_a_wipe() {
    let player = play("monitors 3\nstrategy connectivity\nat 20s kill 2\n", 21);
    let stored = player.world().monitor(MonId(2)).store.scores.clone();
    assert!(stored.is_some_and(|scores| scores.version > 0 || scores.epoch > 0));
    let player = play("monitors 3\nat 20s wipe 2\nat 20s kill 2\n", 21);
    assert_eq!(player.world().monitor(MonId(2)).store.scores, None);
}

// -- releases and features

fn a_victory_names_the_lowest_release_in_its_quorum() {
    let player =
        play("monitors 3\nmon 1 release reef\nmon 2 release quincy\nexpect at 20s leader 0 quorum 0 1 2\n", 21);
    for mon in 0..3 {
        let owner = player.world().monitor(MonId(mon)).elector.modern();
        let lowest = owner.and_then(|owner| owner.quorum_release);
        assert_eq!(lowest, Some(Release::PACIFIC), "{mon}");
    }
}

// -- stretch mode

const SITES: &str = "monitors 5\nstrategy connectivity\ntiebreaker 4\nmon 0 location dc1\nmon 1 location dc1\n\
                     mon 2 location dc2\nmon 3 location dc2\nmon 4 location dc3\n";

fn marked_down(player: &Player, mon: u8) -> u64 {
    let NameSet(names) = player.world().monitor(MonId(mon)).monmap.rules.marked_down;
    names
}

/// Two sites and a tiebreaker, as in FAIL-11: the losing site keeps proposing, and the tiebreaker ignores it.
fn a_partitioned_site_is_marked_down_until_it_reconnects() {
    for seed in 0..6 {
        let document = format!(
            "{SITES}seed {seed}\nat 20s partition 0 1 | 2 3\nat 120s heal\n\
             expect at 80s leaders >= 1\nexpect at 119s leaders >= 1\nexpect by 135s quorum 0 1 2 3 4\n\
             expect by 190s quorum 0 1 2 3 4\n"
        );
        let mut player = play(&document, 119);
        let world = player.world();
        let won = match marked_down(&player, 4) {
            0b00011 => [2, 3],
            0b01100 => [0, 1],
            other => panic!("seed {seed}: expected one site to be marked down, found {other:b}"),
        };
        assert!(leader(&player).is_some_and(|mon| won.contains(&mon.0)), "{seed}");
        assert!(world.has_taken(Branch::AConn1, Some(MonId(4))), "{seed}");
        // The quorum is stable once the new monmap is committed.
        let late =
            player.events().iter().filter(|event| event.kind == EventKind::Victory && event.at > Time::from_ms(80_000));
        assert_eq!(late.count(), 0, "{seed}");
        player.advance_to(Time::from_ms(200_000));
        record_run(&player);
        assert_eq!(marked_down(&player, 4), 0, "{seed}");
        assert!(player.world().has_taken(Branch::C5Recover, None), "{seed}");
        assert_eq!(player.world().violations(), []);
    }
}

/// Like Ceph, the leader also refuses a tiebreaker that has no location.
fn a_new_tiebreaker_must_be_outside_the_data_sites() {
    let document = format!(
        "{SITES}mon f location dc3\nat 20s boot f\nat 40s set_new_tiebreaker 3\nat 50s set_new_tiebreaker f\n\
         at 70s disable_stretch_mode\nat 90s disable_stretch_mode\nat 91s set_new_tiebreaker 3\n\
         at 92s remove f\nat 100s set_location f dc4\nat 101s set_location 0 dc4\n\
         expect at 39s monmap_epoch 0 2\nexpect at 49s monmap_epoch 0 2\nexpect at 69s monmap_epoch 0 3\n"
    );
    let mut player = play(&document, 69);
    let rules = |player: &Player| player.world().monitor(MonId(0)).monmap.rules;
    let bits = |mons: &[u8]| mons.iter().fold(0, |all, mon| all | 1 << mon);
    assert_eq!(rules(&player).tiebreaker.map(|name| name.0), Some(5));
    assert_eq!(rules(&player).disallowed, NameSet(bits(&[4])));
    player.advance_to(Time::from_ms(120_000));
    record_run(&player);
    let world = player.world();
    assert_eq!(rules(&player).disallowed_and_tiebreaker(), NameSet::EMPTY);
    for refusal in [Branch::RequestDataSite, Branch::RequestNoStretch, Branch::RequestUnknown] {
        assert!(world.has_taken(refusal, None), "{refusal:?}");
    }
    let map = &world.monitor(MonId(0)).monmap;
    assert_eq!(map.epoch, 6, "disabling stretch mode, removing mon.f and moving mon.a should each commit a monmap");
    let site = map.members[0].site;
    assert_eq!(site.and_then(|site| world.location(site)), Some("dc4"));
    let player = play(
        "monitors 3\nstrategy connectivity\ntiebreaker 2\nmon 0 location dc1\nmon 2 location dc3\n\
         at 20s set_new_tiebreaker 1\nexpect at 40s monmap_epoch 0 1\n",
        41,
    );
    assert!(player.world().has_taken(Branch::RequestNowhere, None));
}

/// They still vote and join the quorum, whether they were marked by site, rank or name.
fn monitors_that_are_marked_down_do_not_lead() {
    for marked in ["dc1", "0 1", "b a", "mon.a mon.b", "dc1 1"] {
        let document =
            format!("{SITES}marked_down {marked}\nat 0s boot 0 1 2 4\nexpect by 20s leader 2 quorum 0 1 2 4\n");
        let player = play(&document, 10);
        assert_eq!(marked_down(&player, 2), 0b11, "{marked}");
        assert_eq!(player.world().monitor(MonId(2)).monmap.disallowed_leaders().to_string(), "0 1 4");
    }
}

// -- netsplit health warnings

fn the_leader_reports_a_netsplit_after_the_grace_period() {
    let document = "monitors 5\nmin_mon_release tentacle\nstrategy connectivity\nat 20s cut 0 - 1\nat 90s heal\n";
    let reported = |player: &Player| {
        let leader = leader(player).expect("a leader");
        let m = player.world().monitor(leader);
        m.reported_splits(player.now()).collect::<Vec<_>>()
    };
    let mut player = play(document, 19);
    assert_eq!(reported(&player), []);
    for (seconds, splits) in [(70, vec![(Rank(0), Rank(1))]), (100, vec![])] {
        player.advance_to(Time::from_ms(seconds * 1_000));
        assert_eq!(reported(&player), splits, "{seconds}");
    }
    // No report within the grace period.
    let mut player = play(&format!("option mon_netsplit_grace_period 60s\n{document}"), 19);
    player.advance_to(Time::from_ms(70_000));
    assert_eq!(reported(&player), []);
    // No report without the connectivity strategy.
    let mut player = play(&document.replace("connectivity", "disallow"), 19);
    for seconds in (20..90).step_by(5) {
        player.advance_to(Time::from_ms(seconds * 1_000));
        let mut monitors = player.world().monitors().iter();
        assert!(monitors.all(|m| m.reported_splits(player.now()).next().is_none()));
    }
}

fn joining_a_stretch_cluster_requires_a_location() {
    let player = play(&format!("{SITES}at 20s boot f\nmon f location dc2\nexpect by 60s quorum 0 1 2 3 4 f\n"), 61);
    let map = &player.world().monitor(MonId(0)).monmap;
    assert_eq!(map.members[5].site, map.members[2].site);
    let player = play(&format!("{SITES}at 20s boot f\nexpect at 60s quorum 0 1 2 3 4 state f probing\n"), 61);
    assert!(player.world().has_taken(Branch::RequestJoin1, None));
}

tests![
    joining_a_stretch_cluster_requires_a_location,
    connectivity_keeps_a_full_quorum_despite_a_broken_link,
    connectivity_is_stable_even_with_a_monitor_out_of_quorum,
    classic_elects_repeatedly_with_a_broken_link,
    disallowing_a_leader_starts_an_election_before_probing,
    removing_a_monitor_removes_its_scores,
    a_monitor_that_missed_a_removal_may_abort,
    a_silent_peer_is_dead_after_two_seconds_and_gets_no_more_pings,
    scores_survive_a_crash_but_not_a_wipe,
    a_victory_names_the_lowest_release_in_its_quorum,
    a_partitioned_site_is_marked_down_until_it_reconnects,
    a_new_tiebreaker_must_be_outside_the_data_sites,
    monitors_that_are_marked_down_do_not_lead,
    the_leader_reports_a_netsplit_after_the_grace_period,
];
