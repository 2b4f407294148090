//! LIVE-2 and 3: some monitors fail, and the survivors do or do not form a majority.

use super::*;

/// A settled cluster, at some moment between two leases.
fn settled_cluster(variant: Variant, n: usize, dice: &mut Dice, seed: u64) -> Player {
    let mut player = Player::new(cluster(variant, n, seed));
    wait(&mut player, Span::from_secs(40) + Span::from_ms(dice.below(6_000)));
    assert_eq!(leader_and_quorum(&player).map(|(_, quorum)| quorum), Some(RankSet::below(n)));
    player
}

fn random_monitors(n: usize, count: usize, dice: &mut Dice) -> Vec<MonId> {
    let mut all = mon_ids(n);
    while all.len() > count {
        all.remove(dice.below(all.len() as u64) as usize);
    }
    all
}

fn kill_or_isolate(player: &mut Player, failed: &[MonId], dice: &mut Dice) {
    let all = mon_ids(player.world().monitors().len());
    if dice.once_in(2) {
        apply(player, Action::Kill(failed.to_vec()));
        return;
    }
    for from in failed {
        for to in all.iter().filter(|to| *to != from) {
            let (from, to, both, how) = (*from, *to, true, How::Drop);
            apply(player, Action::Cut { from, to, both, how });
        }
    }
}

fn is_detection_timeout(event: &Event) -> bool {
    let timer = matches!(event.timer, Some(Timer::LeaseTimeout | Timer::LeaseAck | Timer::Collect | Timer::Accept));
    event.kind == EventKind::Timer && timer
}

/// After detecting the failure, the survivors elect a leader within a probe timeout and a candidate timeout. They need
/// 5 s more if a proposal was dropped or a vote went to a failed monitor.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn live_2_a_majority_soon_has_a_leader() {
    for variant in VARIANTS {
        let mut delay_bounds = [Span(u64::MAX), Span::ZERO, Span(u64::MAX), Span::ZERO];
        for seed in 0..300 {
            let mut dice = Dice::new(seed);
            let n = 3 + dice.below(5) as usize;
            let mut player = settled_cluster(variant, n, &mut dice, seed);
            let max_failures = (n - 1) / 2;
            let failed = random_monitors(n, 1 + dice.below(max_failures as u64) as usize, &mut dice);
            let (old_leader, _) = leader_and_quorum(&player).expect("a leader");
            kill_or_isolate(&mut player, &failed, &mut dice);
            let start = player.now();
            wait(&mut player, Span::from_secs(90));
            let context = format!("{variant:?} seed {seed}: {}", player.document().to_text());
            let is_on_survivor = |event: &&Event| event.mon.is_some_and(|mon| !failed.contains(&mon));
            let detection =
                events_since(&player, start).filter(is_on_survivor).find(|event| is_detection_timeout(event));
            let detection = detection.unwrap_or_else(|| panic!("expected a timeout: {context}"));
            let delay = detection.at.since(start);
            let lost_leader = failed.contains(&old_leader);
            // The leader's timeout starts at the first unacknowledged lease; a peon's starts at the last lease
            // received.
            let (shortest, longest) = if lost_leader { (7, 10) } else { (10, 13) };
            let (shortest, longest) = (Span::from_secs(shortest), Span::from_secs(longest));
            assert!(
                delay + LATENCY_ALLOWANCE >= shortest && delay <= longest + LATENCY_ALLOWANCE,
                "the detection time of {delay} s is out of range: {context}"
            );
            let min_index = if lost_leader { 0 } else { 2 };
            delay_bounds[min_index] = delay_bounds[min_index].min(delay);
            delay_bounds[min_index + 1] = delay_bounds[min_index + 1].max(delay);
            let victory = events_since(&player, detection.at)
                .filter(is_on_survivor)
                .find(|event| event.kind == EventKind::Victory);
            let victory = victory.unwrap_or_else(|| panic!("expected a victory: {context}"));
            let limit = PROBE_TIMEOUT + CANDIDATE_TIMEOUT + CANDIDATE_TIMEOUT + LATENCY_ALLOWANCE;
            assert!(
                victory.at.since(detection.at) <= limit,
                "the victory is too late, {} s after detection: {context}",
                victory.at.since(detection.at)
            );
            let quorum = leader_and_quorum(&player).map(|(_, quorum)| quorum.len());
            assert_eq!(quorum, Some(n - failed.len()), "{context}");
            assert_no_violations(&player);
        }
        println!(
            "{variant:?}: a lost leader is noticed after {} to {} s, a peon after {} to {} s",
            delay_bounds[0], delay_bounds[1], delay_bounds[2], delay_bounds[3]
        );
    }
}

/// Each survivor either probes every 2 s, or starts a round two epochs higher every 5 or 6 s.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn live_3_without_a_majority_there_is_no_leader() {
    for variant in VARIANTS {
        let mut state_counts = [0_u32; 2];
        for seed in 0..200 {
            let mut dice = Dice::new(seed);
            let n = 2 + dice.below(6) as usize;
            let mut player = settled_cluster(variant, n, &mut dice, seed);
            let survivors = 1 + dice.below(((n - 1) / 2).max(1) as u64) as usize;
            let failed = random_monitors(n, n - survivors, &mut dice);
            apply(&mut player, Action::Kill(failed));
            wait(&mut player, Span::from_secs(16));
            let start = player.now();
            wait(&mut player, Span::from_secs(60));
            let context = format!("{variant:?} seed {seed}: {}", player.document().to_text());
            assert!(events_since(&player, start).all(|event| event.kind != EventKind::Victory), "{context}");
            let world = player.world();
            for monitor in world.monitors().iter().filter(|monitor| world.process(monitor.id).up) {
                let own_events = || events_since(&player, start).filter(|event| event.mon == Some(monitor.id));
                let fired = |timer| {
                    own_events().filter(move |event| event.kind == EventKind::Timer && event.timer == Some(timer))
                };
                let intervals = |timer| {
                    let at: Vec<Time> = fired(timer).map(|event| event.at).collect();
                    at.windows(2).map(|pair| pair[1].since(pair[0])).collect::<Vec<_>>()
                };
                match monitor.state {
                    State::Probing => {
                        assert!(intervals(Timer::Probe).iter().all(|gap| *gap == PROBE_TIMEOUT), "{context}");
                        assert!(fired(Timer::Probe).count() >= 29, "{context}");
                        state_counts[0] += 1;
                    }
                    State::Electing => {
                        for event in fired(Timer::Election) {
                            assert_eq!(event.epoch, event.epoch_before + 2, "{context}");
                        }
                        // Each vote restarts the timer at 6 s.
                        let rounds = events_since(&player, start).filter(|event| event.timer == Some(Timer::Election));
                        let at: BTreeSet<Time> = rounds.map(|event| event.at).collect();
                        let at: Vec<Time> = at.into_iter().collect();
                        let gaps = at.windows(2).map(|pair| pair[1].since(pair[0]));
                        assert!(gaps.max() <= Some(DEFERRAL_TIMEOUT + LATENCY_ALLOWANCE), "{context}");
                        state_counts[1] += 1;
                    }
                    other => panic!("{other:?}: {context}"),
                }
            }
            assert_no_violations(&player);
        }
        assert!(state_counts.iter().all(|count| *count > 10), "{variant:?}: a state is too rare: {state_counts:?}");
    }
}
