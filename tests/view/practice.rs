//! Practice has exactly one right choice, shows enough to find it, and always ends.

use std::collections::{BTreeMap, BTreeSet};

use monscope_core::internal::PracticeCommand::{Answer, Continue, Finish};
use monscope_core::internal::{Practice, PracticeQuestion};
use monscope_core::mon::{Branch, Kind, MonId, State, Time};
use monscope_core::player::Player;
use monscope_core::scenario::{self, gallery};
use monscope_core::sim::Event;
use monscope_core::text::Lang;
use monscope_core::view::gather;

use crate::code::{FAILOVER, play, random_scenario};

const MON_C: Option<MonId> = Some(MonId(2));
const ONLY_NAK: &str = "monitors 3\nmon 2 features kraken luminous\nat 12s quorum enter 2";
const NAK_THEN_ACK: &str = "monitors 3\nmon 0 features server-jewel server-kraken server-luminous kraken\n\
    at 0s boot 1 2\nat 12s boot 0";

/// Whether a choice's text describes the event, judging by the monitor's calls and state instead of its messages.
fn describes(text: &str, player: &Player, event: &Event) -> bool {
    use Branch::*;
    let transition = player.look(event.id).expect("a decision");
    let took = |branches: &[Branch]| transition.steps.iter().any(|step| branches.contains(&step.branch));
    let (text, after) = (text.to_lowercase(), &transition.after);
    let facts = [
        (" ack mon.", took(&[Defer3, ADefer4])),
        ("call an election", took(&[Start7, AStart8])),
        ("nak", took(&[NakOldPeer])),
        ("victory", took(&[WinElection2]) && after.state == State::Leader),
        ("peon", took(&[LoseElection1]) && after.state == State::Peon),
        ("keep waiting", took(&[Hack6, AAck3]) && after.elector.electing_me()),
        ("probing", took(&[Boot13]) && after.state == State::Probing),
        ("exit", took(&[HandleNak3])),
    ];
    facts.iter().all(|(words, has_happened)| text.contains(words) == *has_happened)
}

fn assert_only_own_knowledge_is_drawn(practice: &Practice, player: &Player, event: &Event) {
    let mut scene = gather(player);
    practice.conceal(&mut scene);
    let known = scene.monitors.iter().filter(|mon| mon.exists() && mon.state.is_some());
    assert_eq!(known.map(|mon| Some(mon.id)).collect::<Vec<_>>(), [event.mon]);
    assert!(scene.flights.iter().all(|flight| (Some(flight.to), Some(flight.kind)) == (event.mon, event.message)));
    assert!(scene.cuts.is_empty() && scene.leader.is_none());
}

/// Answers every question. Returns each decision with its question and its right choice.
fn complete(practice: &mut Practice, player: &mut Player, is_right: bool) -> Vec<(Event, PracticeQuestion, String)> {
    let mut asked = Vec::new();
    while let Some((event, question)) = practice.decision().zip(practice.question(player, Lang::En)) {
        assert_eq!(player.world().last_event() + 1, event.id.get());
        assert!(practice.holds(player) && practice.verdict(player, Lang::En).is_none() && question.rules.is_some());
        assert_only_own_knowledge_is_drawn(practice, player, &event);
        let count = question.choices.len();
        let right: Vec<_> = (0..count).filter(|index| describes(&question.choices[*index], player, &event)).collect();
        assert_eq!(right.len(), 1, "{:?}\n{event:?}\n{}", question.choices, player.scenario().to_text());
        let offset = if is_right { 0 } else { 1 + asked.len() % (count - 1) };
        let report = practice.handle(Answer(((right[0] + offset) % count) as u8), player).expect("a report");
        assert_eq!(report.right, is_right, "{report:?}\n{event:?}");
        assert_eq!(player.event(event.id), Some(&event), "the run continues as in Ceph");
        practice.handle(Continue, player);
        asked.push((event, question.clone(), question.choices[right[0]].clone()));
    }
    asked
}

#[test]
fn exactly_one_choice_is_right_and_the_question_determines_it() {
    let random = (0..30).map(|seed| scenario::parse(&random_scenario(seed)).expect("a scenario"));
    let old_peers = gallery::GALLERY.iter().filter(|entry| entry.slug.contains("old")).map(gallery::Entry::scenario);
    let crafted = [NAK_THEN_ACK, ONLY_NAK].map(|text| scenario::parse(text).expect("a scenario"));
    let (mut answers, mut kinds) = (BTreeMap::new(), BTreeSet::new());
    for scenario in random.chain(old_peers).chain(crafted) {
        let (mut player, mut choice_lists) = (Player::new(scenario), BTreeMap::new());
        for (mon, is_right) in [(None, true), (MON_C, false)] {
            let mut practice = Practice::new(&mut player, mon, Time::ZERO).expect("an election");
            for (event, question, answer) in complete(&mut practice, &mut player, is_right) {
                let shape = |text: &String| text.split(" mon.").next().unwrap_or_default().to_owned();
                let shapes: Vec<_> = question.choices.iter().map(shape).collect();
                let has_other_monmap = question.variables.iter().any(|row| row.name == "msg.monmap.epoch");
                let input = (event.message.map(Kind::name), has_other_monmap);
                assert_eq!(*choice_lists.entry(input).or_insert(shapes.clone()), shapes);
                let shown = format!("{} {:?}", question.text(), (&question.variables, &question.remarks, shapes));
                assert_eq!(*answers.entry(shown).or_insert(answer.clone()), answer);
                let mut margins = question.variables.iter().filter(|row| row.name == "ignore_propose_margin");
                assert!(margins.all(|row| row.words.text() == "0.000500"));
                let has_scores = question.variables.iter().any(|row| row.name.ends_with("tracker"));
                assert_eq!(question.remarks.iter().any(|remark| remark.contains("counts as -1")), has_scores);
                kinds.insert(shape(&answer));
            }
            assert_eq!(practice.missed_rules(&player, Lang::En).is_empty(), is_right);
            practice.release(&mut player);
        }
    }
    for kind in ["Call an election, then ack", "Send a nak, then ack", "Only send a nak", "Go back to probing"] {
        assert!(kinds.contains(kind), "{kind}: {kinds:?}");
    }
}

#[test]
fn the_exercise_has_every_situation_with_every_seed() {
    let mut exercises = BTreeSet::new();
    for seed in (0..48).chain([u64::MAX]) {
        let mut player = Player::new(scenario::parse(&Practice::exercise(seed).to_text()).expect("a saved run"));
        let mut practice = Practice::new(&mut player, None, Time::ZERO).expect("the exercise");
        let asked = complete(&mut practice, &mut player, seed % 2 == 0);
        assert_eq!((asked.len(), practice.exercise_seed), (10, Some(seed)));
        for (branch, words) in [
            (Branch::Propose7a, "ack"),
            (Branch::Propose6c, "nothing"),
            (Branch::Propose5a, "election"),
            (Branch::Hack6, "waiting"),
            (Branch::Hack6, "victory"),
            (Branch::Expire1, "victory"),
            (Branch::Expire2a, "election"),
        ] {
            let mut matching = asked.iter().filter(|(event, ..)| event.branches().any(|it| it == branch));
            assert!(matching.any(|(.., answer)| answer.contains(words)), "seed {seed}: {branch:?}");
        }
        assert!(exercises.insert(asked.iter().map(|(_, question, _)| question.text()).collect::<String>()));
    }
}

#[test]
fn only_missed_rules_are_repeated_and_a_storm_ends() {
    let [(right_count, _), (wrong_count, missed_count)] = [true, false].map(|is_right| {
        let mut player = play("monitors 3\nlatency 40ms\nat 10s cut a - b", 10);
        let mut practice = Practice::new(&mut player, MON_C, Time::from_ms(10_000)).expect("an election");
        (complete(&mut practice, &mut player, is_right).len(), practice.missed_rules(&player, Lang::En).len())
    });
    assert!(right_count < wrong_count && wrong_count <= 20);
    assert_eq!(missed_count, right_count);
}

#[test]
fn without_a_decision_ahead_the_latest_election_is_replayed() {
    let now = Time::from_ms(90_000);
    for (mon, start_ms) in [(MON_C, 10_000), (Some(MonId(0)), 0)] {
        let practice = Practice::new(&mut play(FAILOVER, 90), mon, now).expect("an earlier election");
        assert_eq!((practice.has_rewound, practice.start), (true, Time::from_ms(start_ms)));
    }
    let mut alone = play("monitors 1", 90);
    assert!(Practice::new(&mut alone, Some(MonId(0)), now).is_none());
    assert_eq!(alone.now(), now);
}

#[test]
fn practice_does_not_pass_a_lessons_question() {
    let mut player = play(&format!("{FAILOVER}\nask 12s \"Who?\" 1* 2"), 0);
    player.ask_from(Time::ZERO);
    let mut practice = Practice::new(&mut player, MON_C, Time::ZERO).expect("the first election");
    complete(&mut practice, &mut player, true);
    practice.release(&mut player);
    player.seek(Time::from_ms(60_000));
    assert_eq!(player.known_until(), Time::from_ms(12_000));
    assert!(!practice.holds(&player));
}

#[test]
fn a_bookmark_restores_each_state_of_the_same_run_only() {
    let mut player = play(FAILOVER, 0);
    let mut practice = Practice::new(&mut player, MON_C, Time::ZERO).expect("an election");
    for command in [Continue, Answer(200), Answer(0), Answer(1), Continue, Continue, Answer(2), Finish, Answer(0)] {
        practice.handle(command, &mut player);
        let mut other = play(FAILOVER, 30);
        let restored = Practice::resume(&mut other, practice.bookmark()).expect("the same run");
        assert_eq!((restored.progress(), other.moment()), (practice.progress(), player.moment()));
    }
    assert!(practice.bookmark().ends_with(",0c2f"), "commands that do not apply change nothing");
    let mut other = play("monitors 3", 30);
    for bookmark in [practice.bookmark(), "", "2,2,0,0,", "1,200,0,0,é", "1,,x,,"] {
        assert!(Practice::resume(&mut other, bookmark).is_none());
        assert_eq!(other.now(), Time::from_ms(30_000));
    }
}
