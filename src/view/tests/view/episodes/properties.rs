//! Checks the episodes of every story and of seeded random runs against the oracle.

use std::collections::BTreeMap;

use monscope_core::input::read;
use monscope_core::mon::{Span, Time, Timer};
use monscope_core::player::Player;
use monscope_core::player::episodes::Episodes;
use monscope_core::player::episodes::conclusion::{Absence, EndState, Outcome};
use monscope_core::player::phases::Phases;
use monscope_core::scenario::{Scenario, gallery};
use monscope_core::text::Lang;
use monscope_test_support::cases::scaled;
use monscope_test_support::random_faults;
use monscope_view::episodes::repair_label;

use super::{analyze_episodes, blame, causes, conclusions, oracle, random, votes};

/// In this run, reordered messages spoil most elections, so the repair takes longer than 400 s.
const SLOW_REPAIR_SEED: u64 = 322;
/// In this run, slow links allow an occasional victory, but the forecast ends before the next one.
const RARE_VICTORY_SEED: u64 = 1_605;

#[derive(Default)]
struct Tally {
    counts: BTreeMap<String, usize>,
    failures: Vec<String>,
}

impl Tally {
    fn count(&mut self, name: &str, count: usize) {
        *self.counts.entry(name.to_owned()).or_default() += count;
    }

    fn check_steps(&mut self, name: &str, player: &Player) {
        let (episodes, mut replay) = (analyze_episodes(player), player.clone());
        for episode in episodes.started(player) {
            oracle::assert_well_formed(&episode, player);
            self.count("steps", episode.all_steps.len());
            let false_steps = episode.all_steps.iter().filter(|step| !oracle::is_step_true(step, &mut replay));
            self.failures.extend(false_steps.map(|step| format!("false step {step:?}: {name}")));
        }
    }

    /// Checks each round that ends at its timer, including the rounds that no step reports on.
    fn check_rounds(&mut self, name: &str, player: &Player) {
        let mut replay = player.clone();
        for timer in player.events().iter().filter(|event| event.timer == Some(Timer::Election)) {
            replay.seek(Time(timer.at.0 - 1));
            let (world, mon) = (replay.world(), timer.mon.expect("a monitor"));
            let Some(round) = replay.current_round(mon) else { continue };
            let ranks = world.monitor(mon).elector.voters();
            self.count("votes", round.votes.len());
            if !votes::is_round_true(&round, ranks.len(), oracle::resolve_ranks(world, mon, ranks), &replay) {
                self.failures.push(format!("false {round:?}: {name}"));
            }
        }
    }

    fn check_run(&mut self, name: &str, scenario: Scenario) {
        let mut player = Player::new(scenario);
        player.advance_to(player.script().last().map_or(Time::ZERO, |entry| entry.at));
        let mut phases = Phases::analyzed(&player);
        while let Some(stop) = phases.episodes.next_stop(&player) {
            player.advance_to(stop);
            oracle::screen_text(&player, &mut phases);
        }
        self.check_steps(name, &player);
        self.check_rounds(name, &player);
        let conclusion = phases.episodes.current(&player).and_then(|it| it.conclusion).expect(name).clone();
        let (outcome, result) = (conclusion.outcome(), &conclusion.result);
        let is_unexplained = match result {
            EndState::Quorum(quorum) => quorum.absent.iter().any(|(absence, _)| *absence == Absence::Unknown),
            _ if conclusion.rule_blame.is_some() => false,
            EndState::SeveralLeaders(_) => true,
            EndState::NoQuorum(obstacle) => obstacle.is_none(),
            EndState::RepeatedElections { cause, .. } => cause.is_none(),
            EndState::Undecided => true,
        };
        self.count(&format!("{outcome:?}"), 1);
        self.count(&format!("{outcome:?}, cause not established"), is_unexplained.into());
        self.count("provisional", conclusion.is_provisional.into());
        if is_unexplained {
            println!("unexplained {outcome:?}: {name}");
        }
        self.count("blamed faults", conclusion.blame.established().len());
        self.count("inconclusive blame", (conclusion.blame.established() != conclusion.blame.faults).into());
        if !blame::is_blame_true(&conclusion, &player) {
            self.failures.push(format!("false {:?}: {name}", conclusion.blame));
        }
        if !blame::are_limiting_faults_complete(&conclusion, player.world()) {
            self.failures.push(format!("false limiting faults {:?}: {name}", conclusion.limiting_faults));
        }
        self.count("blamed rules", conclusion.rule_blame.is_some().into());
        if !blame::is_rule_blame_true(&conclusion, &player) {
            self.failures.push(format!("false {:?}: {name}", conclusion.rule_blame));
        }
        if !causes::is_conclusion_true(&conclusion, &player) {
            self.failures.push(format!("false conclusion {result:?}: {name}"));
        }
        while !phases.episodes.search_repair_slice(&player) {}
        if !conclusion.is_provisional {
            let actual = oracle::long_run_outcome(&player, Span::ZERO);
            if random::LATE_RACES.contains(&name) {
                assert_eq!(actual, Outcome::Undecided, "{name}");
                let mut later = player.clone();
                later.advance_to(player.now() + oracle::long_run_duration(&player));
                let episodes = analyze_episodes(&later);
                let reported = episodes.current(&later).filter(|it| it.start > conclusion.at).map(|it| it.outcome());
                assert_eq!(reported, Some(oracle::long_run_outcome(&later, Span::ZERO)), "{name}");
                self.check_steps(name, &later);
            } else if player.scenario().seed == RARE_VICTORY_SEED {
                assert_eq!((outcome, actual), (Outcome::NoQuorum, Outcome::RepeatedElections), "{name}");
            } else if actual != outcome {
                self.failures.push(format!("{outcome:?}, but later {actual:?}: {name}"));
            }
            self.check_text_is_stable(name, &mut player, &mut phases);
        }
        self.check_repair(name, player, &phases.episodes);
    }

    fn check_text_is_stable(&mut self, name: &str, player: &mut Player, phases: &mut Phases) {
        let shown = oracle::screen_text(player, phases);
        for _ in 0..40 {
            player.advance_to(player.now() + Span::from_ms(700));
            player.step();
            let later = oracle::screen_text(player, phases);
            if later != shown {
                return self.failures.push(format!("`{shown}` became `{later}`: {name}"));
            }
        }
    }

    /// Applies the repair later than it was simulated, as a reader does.
    fn check_repair(&mut self, name: &str, mut player: Player, episodes: &Episodes) {
        let Some(label) = repair_label(episodes, &player, Lang::En) else { return };
        self.count("repairs", 1);
        let conclusion = episodes.current(&player).and_then(|it| it.conclusion).expect(name).clone();
        for action in episodes.repair(&player) {
            player.apply(action.clone()).expect("a valid action");
        }
        if let Some(fault) = conclusion.blame.decisive.iter().find(|it| blame::is_in_force(it, player.world())) {
            self.failures.push(format!("`{label}` does not remove the blamed {fault:?}: {name}"));
        }
        let settling_secs = if player.scenario().seed == SLOW_REPAIR_SEED { 960 } else { 400 };
        let actual = oracle::long_run_outcome(&player, Span::from_secs(settling_secs));
        if actual != Outcome::Quorum {
            self.failures.push(format!("`{label}` led to {actual:?}: {name}"));
        }
    }

    fn finish(self) {
        println!("{:?}", self.counts);
        assert!(self.counts["steps"] > 100 && self.failures.is_empty(), "{}", self.failures.join("\n"));
    }
}

fn check_random_runs(seeds: impl Iterator<Item = u64>, min_per_outcome: u32) {
    let mut tally = Tally::default();
    for text in seeds.map(random::scenario_text).chain(random::LATE_RACES.map(|text| text.replace("; ", "\n"))) {
        tally.check_run(&text.replace('\n', "; "), read(&text).unwrap_or_else(|error| panic!("{text}: {error}")));
    }
    for name in ["Quorum", "NoQuorum", "RepeatedElections", "repairs"] {
        assert!(tally.counts[name] >= min_per_outcome as usize, "too few runs with {name}");
    }
    tally.finish();
}

#[test]
fn random_runs_are_explained_truthfully() {
    // The two extra runs have total packet loss on a messenger session.
    check_random_runs((0..scaled(120).into()).chain([450, 1_729]), scaled(6));
}

fn check_random_runs_with_rules_off(seeds: impl Iterator<Item = u64>) {
    let mut tally = Tally::default();
    for text in seeds.map(random::scenario_text_with_rules_off) {
        tally.check_run(&text.replace('\n', "; "), read(&text).expect(&text));
    }
    assert!(tally.counts["blamed rules"] >= scaled(10) as usize, "{:?}", tally.counts);
    tally.finish();
}

#[test]
fn random_runs_with_rules_off_are_explained_truthfully() {
    // The extra runs have a split under random loss, an ack for an open round, and a late proposal from a winner.
    check_random_runs_with_rules_off((0..scaled(90).into()).chain([124, 272, 1_316]));
}

#[test]
#[ignore = "slow; part of `make test-long`"]
fn fifteen_hundred_random_runs_with_rules_off_are_explained_truthfully() {
    check_random_runs_with_rules_off(0..1_500);
}

#[test]
fn rare_votes_and_reactions_are_explained_truthfully() {
    let mut tally = Tally::default();
    for text in [220, 382, 1_247, 1_320, 1_373, 1_511, 1_656, 1_671].map(random::scenario_text) {
        tally.check_run(&text.replace('\n', "; "), read(&text).expect(&text));
    }
    tally.finish();
}

#[test]
#[ignore = "slow; part of `make test-long`"]
fn two_thousand_random_runs_are_explained_truthfully() {
    check_random_runs(0..2_000, 6);
}

#[test]
fn every_kind_of_cause_is_explained_truthfully() {
    let mut tally = Tally::default();
    for (text, _) in conclusions::examples() {
        tally.check_run(&text.replace('\n', "; "), read(&text).expect(&text));
    }
    tally.finish();
}

#[test]
fn every_story_is_explained_truthfully() {
    let mut tally = Tally::default();
    gallery::GALLERY.iter().for_each(|entry| tally.check_run(entry.slug, entry.scenario()));
    tally.finish();
}

#[test]
fn steps_are_true_among_sixty_overlapping_actions() {
    let mut tally = Tally::default();
    for flavour in random_faults::flavours() {
        for seed in 0..scaled(3).into() {
            let scenario = random_faults::scenario(flavour, seed);
            let (end, mut player) = (random_faults::end_time(&scenario), Player::new(scenario));
            let mut phases = Phases::new(&player);
            while player.now() < end && player.world().last_event() < 20_000 {
                player.advance_to(player.now() + Span::from_secs(5));
                oracle::screen_text(&player, &mut phases);
            }
            tally.check_steps(&format!("{flavour:?}, seed {seed}"), &player);
        }
    }
    tally.finish();
}
