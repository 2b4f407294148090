//! The whole simulated cluster: elections, failure detection, event causes and determinism.

use monscope_test_support::cluster;
use monscope_test_support::golden;
use monscope_test_support::undo::undo;

use cluster::scenario;
use monscope_core::input::read;
use monscope_core::mon::{Branch, Kind, MonId, Rank, RankSet, Span, State, Time, Timer};
use monscope_core::player::{Clock, ExpectationStatus, Player, Target};
use monscope_core::sim::limits::FLIGHTS_MAX;
use monscope_core::sim::{Action, Event, EventKind, HealLink, How};

const A: MonId = MonId(0);
const B: MonId = MonId(1);
const C: MonId = MonId(2);

/// Runs a cluster of `n` monitors until `ms`.
fn player_at(n: usize, seed: u64, ms: u64) -> Player {
    let mut player = Player::new(scenario(n, seed));
    player.advance_to(Time::from_ms(ms));
    player
}

fn ranks(list: &[u8]) -> RankSet {
    list.iter().copied().map(Rank).collect()
}

fn apply(player: &mut Player, action: Action) {
    player.apply(action).expect("the action names monitors of the cluster");
}

fn new_player(document: &str) -> Player {
    Player::new(read(document).expect("a valid scenario"))
}

fn wait(player: &mut Player, ms: u64) {
    player.advance_to(player.now() + Span::from_ms(ms));
}

fn state(player: &Player, mon: MonId) -> State {
    player.world().monitor(mon).state
}

fn expectation_results(player: &Player) -> Vec<ExpectationStatus> {
    player.expectations().rows().iter().map(|(_, met)| *met).collect()
}

fn quorum(player: &Player, mon: MonId) -> RankSet {
    player.world().monitor(mon).quorum
}

fn find_event(player: &Player, predicate: impl Fn(&Event) -> bool) -> Event {
    *player.events().iter().find(|event| predicate(event)).expect("the event is in the trace")
}

#[test]
fn rank_0_leads_a_full_quorum_and_rank_1_takes_over_when_it_dies() {
    let mut player = player_at(5, 21, 12_000);
    assert_eq!(player.world().leader(), Some(A));
    assert_eq!(quorum(&player, A), RankSet::below(5));
    apply(&mut player, Action::Kill(vec![A]));
    assert_eq!(player.world().leader(), None, "there should be no leader right after the kill");
    // Allow for the lease timeout (10 s), probing and the election timeout (5 s).
    wait(&mut player, 28_000);
    assert_eq!(player.world().leader(), Some(B));
    assert_eq!(quorum(&player, B), ranks(&[1, 2, 3, 4]));
    assert!(player.world().violations().is_empty());
}

#[test]
fn the_leader_detects_a_dead_peon_by_the_lease_ack_timeout() {
    let mut player = player_at(3, 4, 12_000);
    apply(&mut player, Action::Kill(vec![C]));
    wait(&mut player, 30_000);
    assert_eq!(player.world().leader(), Some(A));
    assert_eq!(quorum(&player, A), ranks(&[0, 1]));
    let timeout = find_event(&player, |event| event.timer == Some(Timer::LeaseAck));
    assert_eq!(timeout.mon, Some(A));
    assert_eq!(timeout.branch(), Some(Branch::LeaseAckTimeout));
    let span = timeout.at.since(Time::from_ms(12_000));
    assert!(
        (Span::from_secs(7)..Span::from_secs(13)).contains(&span),
        "the detection time of {span} s is out of range"
    );
}

#[test]
fn a_lease_timeout_is_traced_to_the_killed_leader() {
    let mut player = player_at(3, 4, 12_000);
    apply(&mut player, Action::Kill(vec![A]));
    wait(&mut player, 12_000);
    let timeout = find_event(&player, |event| event.timer == Some(Timer::LeaseTimeout));
    let armed_by = timeout.cause.and_then(|id| player.event(id)).expect("the event that armed the timer");
    assert_eq!(armed_by.message, Some(Kind::Lease));
    let missing = timeout.related.and_then(|id| player.event(id)).expect("the cause of the timeout");
    // The timeout points to the kill, either directly or through a lease that was dropped because of it.
    let death =
        if missing.kind == EventKind::Drop { missing.related.and_then(|id| player.event(id)) } else { Some(missing) };
    let death = death.expect("the cause of the loss");
    assert_eq!(death.kind, EventKind::User);
    assert_eq!(player.action(death).map(|scripted| &scripted.action), Some(&Action::Kill(vec![A])));
}

#[test]
fn only_the_majority_side_of_a_partition_forms_a_quorum() {
    let mut player = player_at(5, 9, 12_000);
    let groups = vec![vec![A, B], vec![C, MonId(3), MonId(4)]];
    apply(&mut player, Action::Partition { groups: groups.clone(), how: How::Drop });
    assert_eq!(player.world().partition(), groups);
    wait(&mut player, 40_000);
    assert_eq!(player.world().leader(), Some(C));
    assert_eq!(quorum(&player, C), ranks(&[2, 3, 4]));
    assert!(![A, B].iter().any(|mon| state(&player, *mon).in_quorum()));
    apply(&mut player, Action::Heal(None));
    assert!(player.world().partition().is_empty());
    wait(&mut player, 40_000);
    assert_eq!(player.world().leader(), Some(A));
    assert_eq!(quorum(&player, A), RankSet::below(5));
}

#[test]
fn messages_held_by_a_cut_arrive_in_order_after_the_heal() {
    let mut player = player_at(3, 2, 12_000);
    apply(&mut player, Action::Cut { from: A, to: C, both: false, how: How::Drop });
    wait(&mut player, 7_000);
    let held: Vec<u32> = player
        .world()
        .wire()
        .flights()
        .filter(|flight| flight.due.is_none())
        .map(|flight| flight.sent_by.get())
        .collect();
    assert!(held.len() >= 2, "the cut should hold at least two leases: {held:?}");
    let first = player.world().wire().find(Kind::Lease, A, C, 5);
    assert_eq!(first.map(|flight| flight.sent_by.get()), held.iter().min().copied());
    apply(&mut player, Action::Heal(Some(HealLink { from: A, to: C, both: false })));
    wait(&mut player, 500);
    let arrived: Vec<u32> = player
        .events()
        .iter()
        .filter(|event| event.kind == EventKind::Deliver && event.mon == Some(C) && event.peer == Some(A))
        .filter_map(|event| event.cause.map(|send| send.get()))
        .collect();
    assert!(held.iter().all(|send| arrived.contains(send)), "every held message should arrive");
    assert!(arrived.is_sorted(), "messages should arrive in the order sent");
}

#[test]
fn a_briefly_paused_peon_resumes_without_an_election() {
    let mut player = player_at(3, 2, 12_000);
    apply(&mut player, Action::Pause(vec![C]));
    let before = player.world().monitor(C).clone();
    wait(&mut player, 6_000);
    assert_eq!(*player.world().monitor(C), before, "a paused monitor's state should not change");
    apply(&mut player, Action::Resume(vec![C]));
    wait(&mut player, 5_000);
    assert_eq!(state(&player, C), State::Peon);
    assert_eq!(player.world().victories(), 1, "a pause of 6 s should not cause an election");
}

#[test]
fn quorum_exit_leaves_and_quorum_enter_returns() {
    let mut player = player_at(5, 3, 12_000);
    apply(&mut player, Action::QuorumExit(B));
    wait(&mut player, 30_000);
    assert_eq!(quorum(&player, A), ranks(&[0, 2, 3, 4]));
    assert_eq!(state(&player, B), State::Electing);
    assert!(!player.world().monitor(B).elector.participating());
    apply(&mut player, Action::QuorumEnter(B));
    wait(&mut player, 30_000);
    assert_eq!(quorum(&player, A), RankSet::below(5));
}

#[test]
fn a_single_monitor_elects_itself() {
    let player = player_at(1, 1, 1_000);
    assert_eq!(player.world().leader(), Some(A));
    assert!(player.world().has_taken(Branch::Boot10, Some(A)));
    assert_eq!(player.next_at(), None, "no event should be pending");
}

#[test]
fn a_wiped_monitor_catches_up_and_rejoins() {
    let mut player = player_at(3, 6, 12_000);
    apply(&mut player, Action::Wipe(vec![C]));
    wait(&mut player, 30_000);
    let c = player.world().monitor(C);
    assert_eq!((c.state, c.store.joined), (State::Peon, true));
    assert_eq!(c.store.paxos.last_committed, player.world().monitor(A).store.paxos.last_committed);
}

#[test]
fn the_seed_determines_the_run() {
    let hash = |seed| player_at(5, seed, 60_000).world().hash();
    assert_eq!(hash(42), hash(42));
    assert_ne!(hash(42), hash(43));
}

#[test]
fn golden_runs_match_their_pinned_hashes() {
    for (player, pinned) in [(golden::run(), golden::HASH), (golden::run_modern(), golden::HASH_MODERN)] {
        assert!(player.world().violations().is_empty());
        let hash = player.world().hash();
        assert_eq!(hash, pinned, "{hash:#x}");
    }
}

#[test]
fn seeking_and_replaying_reproduce_the_run() {
    let mut player = Player::new(scenario(5, 8));
    player.advance_to(Time::from_ms(12_000));
    apply(&mut player, Action::Kill(vec![A]));
    player.advance_to(Time::from_ms(60_000));
    let (hash, events) = (player.world().hash(), player.events().len());
    for ms in [0, 100, 12_000, 33_333, 59_999, 5] {
        player.seek(Time::from_ms(ms));
        assert_eq!(player.now(), Time::from_ms(ms));
    }
    player.seek(Time::from_ms(60_000));
    assert_eq!((player.world().hash(), player.events().len()), (hash, events));
    let replayed = {
        let mut replay = Player::new(player.document());
        replay.advance_to(Time::from_ms(60_000));
        replay.world().hash()
    };
    assert_eq!(replayed, hash, "replaying the saved user actions should give the same state");
}

#[test]
fn undo_restores_the_state_before_the_action() {
    let mut player = player_at(5, 8, 12_000);
    let hash = player.world().hash();
    apply(&mut player, Action::Kill(vec![A]));
    wait(&mut player, 9_000);
    assert!(undo(&mut player));
    assert_eq!(player.now(), Time::from_ms(12_000));
    assert_eq!(player.world().hash(), hash);
    assert!(!undo(&mut player));
    wait(&mut player, 30_000);
    assert_eq!(player.world().leader(), Some(A));
}

#[test]
fn an_action_in_the_past_discards_later_user_actions() {
    let mut player = player_at(3, 8, 12_000);
    apply(&mut player, Action::Kill(vec![A]));
    wait(&mut player, 3_000);
    player.seek(Time::from_ms(10_000));
    apply(&mut player, Action::Kill(vec![C]));
    wait(&mut player, 30_000);
    assert_eq!(player.document().script.len(), 2);
    assert_eq!(player.world().leader(), Some(A));
}

#[test]
fn inspecting_an_event_gives_the_state_before_and_after() {
    let player = player_at(3, 8, 12_000);
    let acked = find_event(&player, |event| event.branch() == Some(Branch::Propose7a));
    let inspected = player.replay_event(acked.id).expect("a handled event");
    assert_eq!(inspected.before.elector.epoch(), acked.epoch_before);
    assert_eq!(inspected.after.elector.epoch(), acked.epoch);
    let step = inspected.steps.iter().find(|step| step.branch == Branch::Propose7a).expect("the branch was taken");
    let own_rank = inspected.after.rank.map(|rank| i64::from(rank.0));
    assert_eq!(Some(step.values[0]), own_rank, "the step should record the compared rank");
    let sent = find_event(&player, |event| event.kind == EventKind::Send);
    assert!(player.replay_event(sent.id).is_none(), "a send should have no state transition");
}

#[test]
fn an_action_on_an_unknown_monitor_is_rejected_and_changes_nothing() {
    let mut player = player_at(3, 8, 5_000);
    let hash = player.world().hash();
    let refused = player.apply(Action::Kill(vec![MonId(7)])).expect_err("there is no such monitor");
    assert_eq!(refused.to_string(), "there is no monitor number 7");
    assert_eq!((player.world().hash(), player.document().script.len()), (hash, 1));
}

#[test]
fn playback_slows_down_while_election_messages_are_in_flight() {
    let mut player = Player::new(scenario(3, 1));
    let mut clock = Clock::default();
    clock.play(16_000, &mut player);
    assert_eq!(clock.slow_motion_factor(), 50, "a flight of 40 ms is shown for 2 s");
    let slow = player.now();
    assert!(slow < Time::from_ms(1), "expected slow motion, but one frame advanced {slow} s");
    player.advance_to(Time::from_ms(2_000));
    for _ in 0..60 {
        clock.play(16_000, &mut player);
    }
    assert_eq!(clock.slow_motion_factor(), 1, "leases should not slow playback");
    let passed = player.now().since(Time::from_ms(2_000));
    assert!(
        (Span::from_ms(700)..=Span::from_ms(960)).contains(&passed),
        "expected nearly real time, but advanced {passed} s in 0.96 s"
    );
}

#[test]
fn an_outage_expectation_does_not_depend_on_the_step_size() {
    let document = "monitors 3\nat 0s boot\nat 10s kill 0 1 2\nat 100s boot\n\
        expect at 20s outage <= 16s\nexpect at 60s outage <= 16s";
    let expected = [ExpectationStatus::Passed, ExpectationStatus::Failed];
    for stride_ms in [100, 19_000, 99_000, 101_000] {
        let mut player = new_player(document);
        for ms in (0..=101_000).step_by(stride_ms) {
            player.advance_to(Time::from_ms(ms));
        }
        player.advance_to(Time::from_ms(101_000));
        assert_eq!(expectation_results(&player), expected, "in strides of {stride_ms} ms");
    }
}

#[test]
fn a_resumed_monitor_handles_messages_and_timers_in_due_order() {
    let mut player = player_at(3, 2, 12_000);
    apply(&mut player, Action::Kill(vec![A, B]));
    // With no other events pending, C's lease timeout (19 s) is deferred at once. Probes that arrive before 19 s must
    // still be handled first.
    apply(&mut player, Action::Pause(vec![C]));
    wait(&mut player, 1_000);
    apply(&mut player, Action::Restart(vec![B]));
    wait(&mut player, 10_000);
    let before = player.events().len();
    apply(&mut player, Action::Resume(vec![C]));
    let now = player.now();
    player.advance_to(now);
    let handled: Vec<(EventKind, Option<Timer>)> = player.events()[before..]
        .iter()
        .filter(|event| event.mon == Some(C) && event.kind.is_handled())
        .map(|event| (event.kind, event.timer))
        .collect();
    let probe = (EventKind::Deliver, None);
    assert_eq!(
        handled[..5],
        [probe, probe, probe, probe, (EventKind::Timer, Some(Timer::LeaseTimeout))],
        "probes of 13, 15, 17 and 19 s, then the timer"
    );
}

#[test]
fn a_new_session_is_not_delayed_by_messages_of_the_old_one() {
    let mut player = new_player(
        "monitors 3\nlatency 1ms..1ms\nat 0s boot\nat 12s latency 0 - 2 40s..40s\n\
        at 20s latency 0 - 2 1ms..1ms\nat 21s restart 2",
    );
    player.advance_to(Time::from_ms(21_000));
    let probe = player.world().wire().flights().find(|flight| (flight.message.from, flight.to) == (C, A));
    let due = probe.and_then(|flight| flight.due);
    assert_eq!(due, Some(Time::from_ms(21_001)), "leases of the old session should not delay the message");
}

#[test]
fn a_vote_still_counts_after_the_voter_is_wiped() {
    let mut player = player_at(3, 6, 12_000);
    apply(&mut player, Action::Kill(vec![A]));
    // B becomes a candidate, C acks, and B's timer has yet to fire.
    while player.world().monitor(B).elector.voters().len() < 2 {
        player.step();
    }
    apply(&mut player, Action::Wipe(vec![C]));
    wait(&mut player, 6_000);
    assert!(player.world().victories() >= 2);
    assert_eq!(player.world().violations(), []);
}

#[test]
fn an_election_timeout_is_traced_to_a_message_ignored_after_quorum_exit() {
    let mut player = player_at(3, 3, 12_000);
    apply(&mut player, Action::QuorumExit(A));
    wait(&mut player, 10_000);
    // B and C acked A's last proposal, but A now ignores election messages.
    for mon in [B, C] {
        let expired = find_event(&player, |event| event.mon == Some(mon) && event.timer == Some(Timer::Election));
        let missing = expired.related.and_then(|id| player.event(id));
        assert_eq!(missing.and_then(Event::branch), Some(Branch::Dispatch1));
        assert_eq!(missing.and_then(|event| event.mon), Some(A));
    }
}

#[test]
fn an_ignored_message_is_traced_to_quorum_exit_and_not_to_a_later_command() {
    let mut player = new_player("monitors 3\nat 10s quorum exit b\nat 20s commit 1 mon b\nat 30s restart c");
    wait(&mut player, 35_000);
    let ignored =
        find_event(&player, |event| event.at > Time::from_ms(30_000) && event.branch() == Some(Branch::Dispatch1));
    let command = ignored.related.and_then(|id| player.event(id));
    assert_eq!(command.map(|event| event.at), Some(Time::from_ms(10_000)));
}

#[test]
fn the_clock_does_not_drift() {
    for (speed, slow_down) in [(10, true), (333, true), (7_777, false), (100_000, true)] {
        let mut player = player_at(3, 1, 5_000);
        let mut clock = Clock::default();
        clock.uses_slow_motion = slow_down;
        clock.set_speed_milli(speed);
        let mut real_us = 0;
        for frame in 0..3_000 {
            let frame_us = 16_000 + frame % 7 * 211;
            real_us += frame_us;
            clock.play(frame_us, &mut player);
        }
        let expected = Span(real_us * u64::from(speed) / 1_000);
        assert_eq!(player.now().since(Time::from_ms(5_000)), expected, "speed {speed}");
    }
}

#[test]
fn playback_does_not_stall_with_very_high_or_zero_latency() {
    let simulated_time = |document| {
        let mut player = new_player(document);
        player.advance_to(Time::from_ms(7_000));
        let mut clock = Clock::default();
        for _ in 0..600 {
            clock.play(16_000, &mut player);
        }
        player.now().since(Time::from_ms(7_000))
    };
    // These probes take 30 s. The slow motion for the fast links must not apply for all that time.
    let slow = simulated_time("monitors 3\nat 0s boot\nat 5s latency 0 - 2 30s..30s\nat 6s restart 2");
    assert!(slow > Span::from_secs(1), "playback advanced only {slow} s in 9.6 s");
    let zero_latency = simulated_time("monitors 3\nlatency 0ms\nat 0s boot\nat 7s restart 2");
    assert!(zero_latency > Span::from_secs(8), "playback advanced only {zero_latency} s in 9.6 s");
}

#[test]
fn a_user_action_voids_the_remaining_expectations() {
    let lines = "monitors 3\nseed 5\nexpect by 5s leader 0\nexpect at 12s state 0 leader\nexpect by 30s leader 1\n";
    let mut player = Player::new(read(lines).expect("a scenario"));
    player.advance_to(Time::from_ms(12_000));
    apply(&mut player, Action::Kill(vec![A]));
    player.advance_to(Time::from_ms(60_000));
    assert_eq!(
        expectation_results(&player),
        [ExpectationStatus::Passed, ExpectationStatus::Void, ExpectationStatus::Void]
    );
    let mut replay = Player::new(player.document());
    replay.advance_to(Time::from_ms(60_000));
    assert_eq!(
        expectation_results(&replay),
        expectation_results(&player),
        "the replay should void the same expectations"
    );
}

#[test]
fn an_idle_cluster_has_no_next_election_event_to_advance_to() {
    let mut player = player_at(3, 1, 12_000);
    assert_eq!(player.go_to_next(Target::Election), None);
    assert_eq!(player.now(), Time::from_ms(12_000));
}

#[test]
fn a_command_can_revert_one_that_is_still_queued() {
    let mut player = new_player(
        "monitors 5\nedition modern\nstrategy disallow\nat 10s disallow d\nat 10s disallow a\nat 10s allow a",
    );
    wait(&mut player, 60_000);
    assert_eq!(player.world().monitor(A).monmap.disallowed_leaders(), ranks(&[3]));
    assert_eq!(player.world().leader(), Some(A));
}

#[test]
fn a_lease_timeout_is_traced_to_a_pause_that_has_ended() {
    let mut player = player_at(3, 4, 12_000);
    apply(&mut player, Action::Pause(vec![A]));
    // Run until just before the peons' lease timeout.
    while player.next_at().is_some_and(|at| at < Time::from_ms(19_000)) {
        player.step();
    }
    let due = player.world().monitor(B).armed(Timer::LeaseTimeout).expect("an armed lease timeout").at;
    player.advance_to(Time(due.0 - 1_000));
    apply(&mut player, Action::Resume(vec![A]));
    wait(&mut player, 10);
    let timeout = find_event(&player, |event| event.timer == Some(Timer::LeaseTimeout));
    let missing = timeout.related.and_then(|id| player.event(id)).and_then(|event| player.action(event));
    assert_eq!(missing.map(|scripted| &scripted.action), Some(&Action::Pause(vec![A])));
}

#[test]
fn a_lease_timeout_is_traced_to_a_pause_and_not_to_an_earlier_restart() {
    let mut player = new_player("monitors 3\nseed 1\nat 10s restart a\nat 40s pause a");
    wait(&mut player, 55_000);
    let timeout =
        find_event(&player, |event| event.timer == Some(Timer::LeaseTimeout) && event.at > Time::from_ms(40_000));
    let missing = timeout.related.and_then(|id| player.event(id)).and_then(|event| player.action(event));
    assert_eq!(missing.map(|scripted| &scripted.action), Some(&Action::Pause(vec![A])));
}

#[test]
fn a_lease_timeout_is_traced_through_the_leader_to_a_paused_peon() {
    let mut player = player_at(3, 4, 100);
    while player.world().victories() == 0 {
        player.step();
    }
    apply(&mut player, Action::Pause(vec![C]));
    wait(&mut player, 12_000);
    let timeout = find_event(&player, |event| event.timer == Some(Timer::LeaseTimeout) && event.mon == Some(B));
    let mut cause = timeout.related.and_then(|id| player.event(id));
    while let Some(event) = cause.filter(|event| event.kind != EventKind::User) {
        cause = event.related.and_then(|id| player.event(id));
    }
    let action = cause.and_then(|event| player.action(event)).map(|scripted| &scripted.action);
    assert_eq!(action, Some(&Action::Pause(vec![C])));
}

/// As in Ceph, a monitor that has never joined adopts any monmap that it receives. If two peers send different monmaps,
/// each reply triggers new probes, and the messages multiply. The run must stop before memory runs out.
#[test]
fn a_probe_storm_stops_the_run_at_the_message_limit() {
    let text = "monitors 3\nmon a features kraken\nlatency 40ms\nat 1s boot d\nat 17s boot e\n";
    let mut player = new_player(text);
    player.advance_to(Time::from_ms(30_000));
    assert!(player.is_full());
    assert_eq!(player.now(), Time::from_ms(30_000), "the clock should still advance");
    assert!(player.world().wire().in_flight() < FLIGHTS_MAX + 1_000);
}
