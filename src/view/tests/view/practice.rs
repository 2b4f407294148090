//! Practice has exactly one right choice, shows enough to find it, and always ends.

use std::collections::{BTreeMap, BTreeSet};

use monscope_core::mon::{Branch, Kind, MonId, State, Time};
use monscope_core::player::Player;
use monscope_core::scenario::{self, gallery};
use monscope_core::sim::Event;
use monscope_core::text::Lang;
use monscope_view::learn::practice::PracticeCommand::{Answer, Back, Continue, Finish, Reveal};
use monscope_view::learn::practice::{Practice, PracticeQuestion};
use monscope_view::stage::scene_of_player::gather;

use crate::code::{FAILOVER, play, random_scenario};

const MON_C: Option<MonId> = Some(MonId(2));
const PEON_RETURNS: &str = "monitors 5\nlatency 40ms\nat 10s kill c\nat 40s restart c";
const ONLY_NAK: &str = "monitors 3\nmon 2 features kraken luminous\nat 12s quorum enter 2";
const NAK_THEN_ACK: &str = "monitors 3\nmon 0 features server-jewel server-kraken server-luminous kraken\n\
    at 0s boot 1 2\nat 12s boot 0";

/// Whether a choice's text describes the event, judging by the monitor's calls and state instead of its messages.
fn describes(text: &str, player: &Player, event: &Event) -> bool {
    use Branch::*;
    let transition = player.replay_event(event.id).expect("a decision");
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

fn count_words(text: &str) -> usize {
    text.split(' ').filter(|word| word.contains(char::is_alphabetic)).count()
}

fn explanation(practice: &Practice, player: &Player, lang: Lang) -> String {
    practice.verdict(player, false, lang).expect("an answered question").explanations.concat()
}

fn assert_feedback_is_one_short_reason(practice: &Practice, player: &Player) {
    let [english, chinese] = [Lang::En, Lang::Zh].map(|lang| explanation(practice, player, lang));
    // A nak and the reply that follows it each have a reason.
    let max_words = if english.contains("nak, but") { 45 } else { 35 };
    assert!((5..=max_words).contains(&count_words(&english)) && chinese.ends_with('。'), "{english}\n{chinese}");
    let flaws = ["_", "{", " .", " ,", "  ", "none", "nobody", " or the ", " or mon."];
    assert!(!english.starts_with('.') && !flaws.iter().any(|flaw| english.contains(flaw)), "{english}");
}

fn start_exercise(seed: u64) -> (Practice, Player) {
    let mut player = Player::new(Practice::exercise(seed));
    (Practice::new(&mut player, None, Time::ZERO).expect("the exercise"), player)
}

/// Answers every question. Returns each decision with its question and its right choice.
fn complete(practice: &mut Practice, player: &mut Player, is_right: bool) -> Vec<(Event, PracticeQuestion, String)> {
    let mut asked = Vec::new();
    while let Some((event, question)) = practice.decision().zip(practice.question(player, Lang::En)) {
        assert_eq!(player.world().last_event() + 1, event.id.get());
        assert!(
            practice.holds(player) && practice.verdict(player, false, Lang::En).is_none() && question.rules.is_some()
        );
        assert_only_own_knowledge_is_drawn(practice, player, &event);
        let count = question.choices.len();
        let right: Vec<_> = (0..count).filter(|index| describes(&question.choices[*index], player, &event)).collect();
        assert_eq!(right.len(), 1, "{:?}\n{event:?}\n{}", question.choices, player.scenario().to_text());
        let offset = if is_right { 0 } else { 1 + asked.len() % (count - 1) };
        let report = practice.handle(Answer(((right[0] + offset) % count) as u8), player).expect("a report");
        assert_eq!(report.right, is_right, "{report:?}\n{event:?}");
        assert_eq!(player.event(event.id), Some(&event), "the run continues as in Ceph");
        assert!(count_words(&question.state) <= 30, "{}", question.state);
        assert_feedback_is_one_short_reason(practice, player);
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
                if !question.needs_variables {
                    let words =
                        format!("{} {:?}", question.text(), (&question.state, &question.remarks, &question.choices));
                    assert_eq!(*answers.entry(words).or_insert(answer.clone()), answer);
                }
                let mut margins = question.variables.iter().filter(|row| row.name == "ignore_propose_margin");
                assert!(margins.all(|row| row.text.text() == "0.000500"));
                let has_scores = question.variables.iter().any(|row| row.name.ends_with("tracker"));
                assert_eq!(question.remarks.iter().any(|remark| remark.contains("counts as -1")), has_scores);
                assert!(question.needs_variables || !(has_scores || has_other_monmap));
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
        assert!(asked.iter().all(|(_, question, _)| !question.needs_variables));
        let role_changes = asked.windows(2).filter(|pair| pair[0].0.mon != pair[1].0.mon).count();
        assert!(role_changes <= 3, "seed {seed}: {role_changes}");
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
    player.hold_at_question_from(Time::ZERO);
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
    for bookmark in [practice.bookmark(), "", "2,2,0,0,", "3,2,0,0,", "1,200,0,0,é", "1,,x,,"] {
        assert!(Practice::resume(&mut other, bookmark).is_none());
        assert_eq!(other.now(), Time::from_ms(30_000));
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum WrongRule {
    MajorityWinsAtOnce,
    OneVotePerEpoch,
    OldEpochIsIgnored,
}

/// Answers from the question's words alone, by Ceph's rules except for `wrong_rule`.
fn choose(question: &PracticeQuestion, wrong_rule: Option<WrongRule>) -> u8 {
    let numbers = |text: &str| -> Vec<u32> { text.split(|c: char| !c.is_ascii_digit()).flat_map(str::parse).collect() };
    let (text, state) = (question.text(), &question.state);
    let believes = |rule| wrong_rule == Some(rule);
    let answer = match (&numbers(&text)[..], &numbers(state)[..]) {
        ([_], &[_, votes, total]) if votes > total / 2 => "Declare victory",
        ([_], _) => "Call an election",
        (_, &[_, votes, total]) if text.contains("receive ack") => {
            let needed = if believes(WrongRule::MajorityWinsAtOnce) { total / 2 + 1 } else { total };
            if votes + 1 >= needed { "Declare victory" } else { "Count" }
        }
        ([_, proposed, _], [epoch, ..]) if proposed < epoch => {
            let sender = question.choices[0].trim_start_matches("Only ack ");
            let is_outsider = state.contains("The quorum") && !state.contains(sender);
            if is_outsider && !believes(WrongRule::OldEpochIsIgnored) { "Only call" } else { "Send nothing" }
        }
        ([_, proposed, from], [epoch, vote]) => {
            let has_used_vote = proposed == epoch && believes(WrongRule::OneVotePerEpoch);
            if from <= vote && !has_used_vote { "Only ack" } else { "Send nothing" }
        }
        ([rank, _, from], _) if from < rank => "Only ack",
        _ if state.contains("are a candidate") => "Send nothing",
        _ => "Only call",
    };
    question.choices.iter().position(|choice| choice.starts_with(answer)).expect("an offered choice") as u8
}

#[test]
fn no_wrong_rule_gets_a_full_score() {
    for seed in 0..20 {
        for (wrong_rule, correction) in [
            (None, ""),
            (Some(WrongRule::MajorityWinsAtOnce), "That is a majority, but it keeps waiting"),
            (Some(WrongRule::OneVotePerEpoch), "can vote again in the same epoch"),
            (Some(WrongRule::OldEpochIsIgnored), "is out of quorum"),
        ] {
            let (mut practice, mut player) = start_exercise(seed);
            while let Some(question) = practice.question(&player, Lang::En) {
                practice.handle(Answer(choose(&question, wrong_rule)), &mut player);
                practice.handle(Continue, &mut player);
            }
            let score = if wrong_rule.is_some() { "9 of 10 correct" } else { "10 of 10 correct" };
            let missed = practice.missed_rules(&player, Lang::En);
            assert_eq!(practice.progress().text(Lang::En), score, "seed {seed}, {wrong_rule:?}: {missed:?}");
            assert!(missed.iter().all(|[.., reason]| reason.contains(correction)), "{missed:?}");
        }
    }
}

#[test]
fn a_majority_and_a_changed_vote_are_separate_rules_in_any_run() {
    let mut player = play(PEON_RETURNS, 0);
    let mut practice = Practice::new(&mut player, None, Time::ZERO).expect("an election");
    let asked = complete(&mut practice, &mut player, true);
    for (state, answer) in
        [("(1 of 5)", "Count"), ("(2 of 5)", "Count"), ("candidate", "Only ack"), ("voted for mon.c", "Only ack mon.a")]
    {
        assert!(asked.iter().any(|(_, it, right)| it.state.contains(state) && right.starts_with(answer)), "{state}");
    }
}

#[test]
fn the_hint_shows_the_rule_that_drops_an_outsiders_proposal() {
    let text = "monitors 3\nedition modern\nstrategy connectivity\nlatency 40ms\nat 10s kill a\nat 40s restart a";
    let mut player = play(text, 39);
    let mut practice = Practice::new(&mut player, MON_C, Time::from_ms(39_000)).expect("a proposal");
    let question = practice.question(&player, Lang::En).expect("a question");
    assert!(question.remarks.iter().any(|remark| remark.contains("`stable_peer_tracker`, decides")));
    let lines = question.rules.expect("a hint").lines;
    assert!(lines.iter().any(|line| line.branches == [Branch::AConn2] && !line.is_routine));
    practice.handle(Reveal, &mut player);
    assert!(explanation(&practice, &player, Lang::En).starts_with("mon.c drops the proposal from mon.a"));
}

#[test]
fn the_released_exercise_starts_over_with_all_current_questions() {
    let saved = include_str!("../../../../tests/stored/practice-1/74ba0a94-exercise.json");
    let saved: serde_json::Value = serde_json::from_str(saved).expect("JSON");
    let bookmark = saved["entry"].as_str().and_then(|entry| entry.split(' ').nth(2)).expect("a bookmark");
    let run = saved["session"]["monscope-run-2"].as_str().and_then(|run| run.splitn(3, '\n').nth(2));
    let (mut practice, mut player) = start_exercise(3);
    let expected = complete(&mut practice, &mut player, true);
    for text in [run.expect("a scenario"), &Practice::exercise(3).to_text()] {
        let mut player = play(text, 40);
        assert!(Practice::resume(&mut player, bookmark).is_none());
        assert_eq!(player.now(), Time::from_ms(40_000));
        let mut practice = Practice::new(&mut player, None, Time::ZERO).expect("the exercise");
        assert_eq!(complete(&mut practice, &mut player, true), expected);
    }
}

#[test]
fn a_format_1_bookmark_of_another_run_keeps_its_questions() {
    // The bookmark and the event ids were recorded with the code that wrote format 1.
    let mut player = play(PEON_RETURNS, 0);
    let mut practice = Practice::resume(&mut player, "1,,0,4046561034,0c3c3c3c0c1c").expect("the same run");
    assert_eq!(practice.progress().text(Lang::En), "Decision 7 · 6 correct");
    let ids: Vec<_> = complete(&mut practice, &mut player, true).iter().map(|(event, ..)| event.id.get()).collect();
    assert_eq!(ids, [161, 337, 352, 469, 483, 520]);
}

#[test]
fn back_and_continue_revisit_each_screen_without_changing_the_score() {
    let (mut practice, mut player) = start_exercise(1);
    let screen = |practice: &Practice, player: &Player| {
        (practice.question(player, Lang::En), practice.verdict(player, false, Lang::En), player.moment())
    };
    assert!(!practice.can_go_back());
    let mut screens = Vec::new();
    while let Some(question) = practice.question(&player, Lang::En) {
        let open_question = screen(&practice, &player);
        for command in [Back, Continue] {
            practice.handle(command, &mut player);
        }
        assert_eq!(screen(&practice, &player), open_question);
        let is_revealed = screens.len() != 1;
        let command = if is_revealed { Reveal } else { Answer(choose(&question, None)) };
        let report = practice.handle(command, &mut player).expect("a report");
        let summary = practice.verdict(&player, false, Lang::En).expect("feedback").summary;
        assert_eq!([report.answer.is_none(), !report.right, summary.starts_with("Answer: ")], [is_revealed; 3]);
        screens.push(screen(&practice, &player));
        practice.handle(Continue, &mut player);
    }
    for expected in screens.iter().rev() {
        for command in [Back, Answer(0), Reveal] {
            assert_eq!(practice.handle(command, &mut player), None);
        }
        let mut other = Player::new(Practice::exercise(1));
        let restored = Practice::resume(&mut other, practice.bookmark()).expect("the same run");
        assert_eq!([&screen(&practice, &player), &screen(&restored, &other)], [expected; 2]);
        assert!(practice.holds(&player));
    }
    assert!(!practice.can_go_back());
    for expected in &screens {
        assert_eq!(&screen(&practice, &player), expected);
        practice.handle(Continue, &mut player);
    }
    assert_eq!((practice.progress().text(Lang::En).as_str(), practice.is_complete()), ("1 of 10 correct", true));
}

#[test]
fn a_stopped_practice_stays_stopped_after_back() {
    let (mut practice, mut player) = start_exercise(1);
    for command in [Reveal, Continue, Finish, Back, Continue] {
        practice.handle(command, &mut player);
    }
    assert_eq!((practice.progress().text(Lang::En).as_str(), practice.is_complete()), ("0 of 1 correct", false));
}
