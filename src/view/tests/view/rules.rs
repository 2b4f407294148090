//! Election rules that are turned off: what breaks, and what the page and the experiments say about it.

use std::collections::BTreeSet;

use monscope_core::experiment::{Search, SearchSpec, Sweep, SweepSpec, Tally, WhatIf};
use monscope_core::input::parse_document;
use monscope_core::mon::{ElectionRule, MonId, RulesOff, Span, State, Time};
use monscope_core::player::episodes::Episodes;
use monscope_core::player::phases::Phases;
use monscope_core::player::{ExpectationStatus, Player};
use monscope_core::scenario::settings::{Setting, Settings};
use monscope_core::scenario::{self, Change, Scenario};
use monscope_core::sim::{Action, EventKind, Property};
use monscope_core::text::Lang;
use monscope_test_support::cases::scaled;
use monscope_test_support::random_faults;
use monscope_test_support::undo::undo;
use monscope_view::draw::{Form, Shape};
use monscope_view::episodes::{EpisodeText, captions};
use monscope_view::export::image::{self, ImageOptions, Window};
use monscope_view::learn::practice::Practice;
use monscope_view::panels::code::{DecisionCode, Listings};
use monscope_view::panels::sequence::{Sequence, SequenceLayout, SequenceOptions};
use monscope_view::panels::why;
use monscope_view::phrase;
use monscope_view::stage::headline::stage_verdict;
use monscope_view::stage::label::{Detail, LabelContext, label};
use monscope_view::stage::scene::Scene;
use monscope_view::stage::scene_of_player::gather;
use monscope_view::wording::comparison::{self, ComparisonSummary};

use crate::episodes::analyze_episodes;

const SPLIT: &str = "monitors 3; at 10s partition a | b c; at 40s commit 1 mon a; at 40s commit 1 mon b";
const FAILOVER: &str = "monitors 5; at 10s kill a";
const LATECOMER: &str = "monitors 3; mon a epoch 40; mon b epoch 40; at 0s boot a b; at 20s boot c";

fn try_read(text: &str) -> Result<Scenario, String> {
    parse_document(&text.replace("; ", "\n")).map(|document| document.scenario).map_err(|error| error.to_string())
}

fn read(text: &str) -> Scenario {
    try_read(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

fn play(text: &str, seconds: u64) -> Player {
    let mut player = Player::new(read(text));
    player.advance_to(Time::from_ms(seconds * 1_000));
    player
}

fn try_sweep(text: &str, vary: &str) -> Result<Sweep, String> {
    let spec = SweepSpec { vary: vec![vary.to_owned()], runs: 100, until: Some(Time::from_ms(150_000)) };
    Sweep::new(&read(text), &spec).map_err(|error| error.text(Lang::En))
}

/// Returns the results of 100 runs with `rule` on, and of 100 with it off.
fn sweep(text: &str, rule: &str) -> [Tally; 2] {
    let sweep = try_sweep(text, &format!("{rule}=on,off")).expect(text);
    [0, 1].map(|variant| sweep.measure(variant, 0..100).expect("a run within the limits"))
}

/// Returns all steps and the conclusion of the last episode.
fn explanation(player: &Player) -> (String, String) {
    let text = EpisodeText::new(&analyze_episodes(player).current(player).expect("an episode"), player, Lang::En);
    (text.steps.iter().map(|step| step.text.text() + "\n").collect(), text.conclusion.expect("a conclusion").text())
}

/// Returns the sentence that compares the two runs of a scenario.
fn verdict(text: &str, seconds: u64) -> String {
    let first = play(text, seconds);
    let mut second = Player::new(first.scenario().second_run().expect("a valid comparison"));
    second.advance_to(first.now());
    ComparisonSummary::new(&first, &second, Lang::En).sentence
}

fn count_violations(player: &Player, property: Property) -> usize {
    player.world().violations().iter().filter(|(_, it)| *it == property).count()
}

fn image_options() -> ImageOptions {
    ImageOptions {
        width: 1280.0,
        height: 532.0,
        text_scale: 0.9,
        window: Window::default(),
        reduced_motion: false,
        lang: Lang::En,
    }
}

fn text_of(shapes: &[Shape]) -> String {
    shapes
        .iter()
        .filter_map(|it| if let Form::Text(line, ..) = &it.form { Some(line.text() + "\n") } else { None })
        .collect()
}

#[test]
fn without_a_majority_two_leaders_commit_conflicting_updates() {
    let (ceph, changed) = (play(SPLIT, 50), play(&format!("{SPLIT}; rule majority off"), 50));
    assert_eq!((ceph.world().serving_leaders().count(), ceph.world().violations()), (1, &[][..]));
    assert_eq!((changed.world().serving_leaders().count(), count_violations(&changed, Property::Committed)), (2, 1));

    let verdict = stage_verdict(&Scene::with_focus(&changed), changed.now(), Lang::En);
    assert_eq!(verdict.headline.text(), "Two working leaders");
    assert_eq!(verdict.line.text(), "Quorums a | b c. Conflicting commits: version 2 has two values.");
    let caption = captions::caption(&Phases::analyzed(&changed), &changed, Lang::En).text();
    assert_eq!(caption, "Conflicting commits: version 2 has two values.");
    let (steps, conclusion) = explanation(&changed);
    assert!(steps.contains("as version 2, but another quorum had already committed a different one"), "{steps}");
    assert!(conclusion.starts_with("mon.a and mon.b are each leading a working quorum."), "{conclusion}");
    assert!(conclusion.ends_with("With “majority” on, the same run has no second working leader."), "{conclusion}");

    let picture = text_of(&image::picture(&changed, &image_options()).shapes);
    assert!(!picture.contains("no majority") && !picture.contains("hasn't noticed"), "{picture}");
    let comparison = ComparisonSummary::new(&changed, &ceph, Lang::En);
    assert!(comparison.sentence.starts_with("There is a conflicting commit"), "{comparison:?}");
    let sweep = try_sweep(SPLIT, "majority=on,off").expect("a sweep");
    let warnings = sweep.result_warnings(&self::sweep(SPLIT, "majority"));
    assert!(warnings.iter().any(|it| it.text(Lang::En).starts_with("100 of 200 runs end with more")), "{warnings:?}");
}

#[test]
fn every_accepted_spelling_of_an_invariant_finds_its_violation() {
    let split = "monitors 4; rule majority off; at 10s partition a b | c d";
    for (id, expected) in [
        ("SAFE-6", ExpectationStatus::Passed),
        ("SAFE-6b", ExpectationStatus::Passed),
        ("SAFE-06", ExpectationStatus::Passed),
        ("SAFE-6a", ExpectationStatus::Failed),
        ("SAFE-1", ExpectationStatus::Failed),
    ] {
        let player = play(&format!("{split}; expect at 199s violation {id}"), 200);
        let results: Vec<ExpectationStatus> = player.expectations().rows().iter().map(|(_, met)| *met).collect();
        assert_eq!(results, [expected], "{id}");
    }
}

#[test]
fn a_conflict_is_found_however_far_the_other_side_is_ahead() {
    let text = "monitors 3; rule majority off; at 10s partition a | b c; at 40s commit 99 mon b; at 50s commit 1 mon a";
    assert_eq!(count_violations(&play(text, 60), Property::Committed), 1);
}

#[test]
fn without_the_wait_a_healthy_cluster_keeps_electing() {
    let [on, off] = sweep("monitors 5", "wait_for_all").map(|it| it.elections.quantiles().expect("runs"));
    assert!(on.max == 0 && (25..=35).contains(&off.median), "{on:?} {off:?}");
    let player = play("monitors 5; rule wait_for_all off", 150);
    assert_eq!(count_violations(&player, Property::Majority), 0);
    let (steps, conclusion) = explanation(&player);
    assert!(steps.contains("declared victory at once") && !steps.contains("At its timeout"), "{steps}");
    assert!(
        conclusion.ends_with("With “wait_for_all” on, the same run ends in a lasting quorum of 5."),
        "{conclusion}"
    );
}

#[test]
fn without_the_grace_a_failover_takes_further_rounds() {
    let [on, off] = sweep(FAILOVER, "voter_grace").map(|it| it.unwritable_ms.quantiles().expect("runs").median);
    assert!((13_000..14_500).contains(&on) && (28_000..48_000).contains(&off), "{on} ms, {off} ms");
    let (steps, conclusion) = explanation(&play(&format!("{FAILOVER}; rule voter_grace off"), 300));
    assert!(steps.contains("still in flight") && !steps.contains("delayed or lost"), "{steps}");
    assert!(conclusion.contains("With “voter_grace” on, the same run reaches its lasting quorum"), "{conclusion}");
}

#[test]
fn an_outsider_that_is_not_admitted_needs_100_seconds_to_join() {
    let join_delay = |player: &Player| {
        let victory = player.events().iter().rfind(|it| it.kind == EventKind::Victory).expect("a victory");
        assert_eq!(victory.quorum.len(), 3);
        victory.at.since(Time::from_ms(20_000))
    };
    let changed = play(&format!("{LATECOMER}; rule admit_outsider off"), 150);
    assert!(join_delay(&play(LATECOMER, 150)) < Span::from_ms(50));
    assert_eq!(join_delay(&changed).0 / 1_000_000, 100);
    let (steps, conclusion) = explanation(&changed);
    assert!(
        steps.contains("ignored mon.c's proposal") && conclusion.ends_with("100.0 s sooner."),
        "{steps}{conclusion}"
    );

    let far_behind = play(&format!("{}; rule admit_outsider off", LATECOMER.replace("40", "90000")), 30);
    let (_, conclusion) = explanation(&far_behind);
    assert!(conclusion.contains("whose epoch is behind") && conclusion.ends_with("quorum of 3."), "{conclusion}");
}

#[test]
fn a_conclusion_names_only_the_rules_that_matter() {
    let conclusion = |text: &str| explanation(&play(text, 300)).1;
    let harmless = conclusion(&format!("{FAILOVER}; rule admit_outsider off; rule majority off"));
    assert!(!harmless.contains('“'), "{harmless}");
    let one_of_two = conclusion(&format!("{FAILOVER}; rule admit_outsider off; rule voter_grace off"));
    assert!(one_of_two.contains("voter_grace") && !one_of_two.contains("admit_outsider"), "{one_of_two}");
}

#[test]
fn a_second_active_leader_is_reported_once() {
    let player = play("monitors 4; rule majority off; at 10s partition a b | c d", 200);
    assert_eq!(count_violations(&player, Property::OneLeaderActive), 1);
}

#[test]
fn only_a_complete_rule_line_is_a_statement() {
    let off = RulesOff::from_iter([ElectionRule::WaitForAll]);
    for text in [
        "monitors 5; Rule WAIT_FOR_ALL off; rule majority on",
        r#"{"monscope":1,"monitors":5,"rules_off":["wait_for_all"]}"#,
    ] {
        assert_eq!(read(text).rules_off, off);
        assert_eq!(read(text).to_text(), "monitors 5\nrule wait_for_all off\n");
    }
    for prose in [
        "Rule of thumb: use five.",
        "rule of thumb is five",
        "- Rule 1: keep calm.",
        "Role: leader",
        "Rule 5",
        "Rule: majority wins",
        "Rules: majority vote",
        "Rule majority wins",
        "rules are on",
    ] {
        for text in [format!("monitors 5; {prose}"), format!("{prose}; monitors 5")] {
            let error = try_read(&text).expect_err(&text);
            let line = if text.starts_with("monitors") { "line 2," } else { "line 1," };
            assert!(error.starts_with(line), "{text}: {error}");
        }
        let fenced = format!("{prose}; ```; monitors 5; ```; {prose}");
        assert_eq!(read(&fenced).to_text(), "monitors 5\n", "{fenced}");
        let beside_status = format!("mon: 3 daemons, quorum x,y,z (age 2h); {prose}");
        assert_eq!(read(&beside_status).rules_off, RulesOff::default(), "{beside_status}");
    }
    for (lines, expected) in [
        ("rule wait_for_al off", "did you mean `wait_for_all`?"),
        ("rule majority of", "`on` or `off`"),
        ("rule majority=off", "`on` or `off`"),
        ("compare rule majority", "`on` or `off`"),
        ("rule majority off; compare until 60s; compare strategy connectivity", "only in Luminous"),
        ("rules majority off", "did you mean `rule`?"),
        ("rule majority off; rule majority on", "more than once"),
        ("edition modern; rule majority off", "only in Luminous"),
        ("edition modern; compare rule majority off", "only in Luminous"),
        ("rule majority off; compare edition modern", "only in Luminous"),
        ("rule majority off; compare strategy connectivity", "only in Luminous"),
    ] {
        let error = try_read(&format!("monitors 5; {lines}")).expect_err(lines);
        assert!(error.contains(expected), "{lines}: {error}");
    }
}

#[test]
fn experiments_keep_the_rules_or_refuse_a_later_release() {
    let compared = read("monitors 5; rule majority off; compare rule majority on; compare rule voter_grace off");
    assert_eq!(scenario::parse(&compared.to_json()).as_ref(), Ok(&compared));
    assert_eq!(compared.second_run().map(|it| it.rules_off), Ok(RulesOff::from_iter([ElectionRule::VoterGrace])));
    assert_eq!(compared.variant(&[Change::Monitors(3)]).map(|it| it.rules_off), Ok(compared.rules_off));
    for (text, vary) in [
        ("monitors 5; rule majority off", "strategy=classic,connectivity"),
        ("monitors 5; rule majority off", "edition=luminous,modern"),
        ("monitors 5; edition modern", "majority=on,off"),
    ] {
        assert!(try_sweep(text, vary).is_err_and(|error| error.contains("only in Luminous")), "{vary}");
    }
    let note = try_sweep("monitors 5; rule majority off", "voter_grace=on,off").expect("a sweep").release_note();
    assert_eq!(note.text(Lang::En), "Simulated release: Luminous. Not Ceph: the rule “majority” is off.");

    let search = Search::new(&compared, &SearchSpec::new("leaders >= 2")).expect("a search");
    let found = search.scan(0..200).hit.and_then(|run| search.shrink(run, Lang::En)).expect("two leaders");
    assert_eq!(found.scenario.rules_off, compared.rules_off);
    let mut what_if = WhatIf::at(&Player::new(read("monitors 3; rule majority off")));
    while what_if.work(100_000) {}
    assert!(what_if.tolerated_failures() == 2 && what_if.cases().iter().all(|case| case.survives() == Some(true)));
}

#[test]
fn a_later_release_or_a_strategy_in_the_settings_turns_the_rules_back_on() {
    let original = Scenario::of(3);
    let mut unchecked = Settings::of(&original);
    unchecked.set(Setting::Rule(ElectionRule::Majority), "false");
    let (changed, _) = unchecked.apply(&original).expect("valid settings");
    assert!(changed.rules_off.contains(ElectionRule::Majority) && !unchecked.restores_rules());
    let choices: [fn(&mut Settings); 2] =
        [|it| it.select_release("Squid"), |it| it.set(Setting::Strategy, "connectivity")];
    for choose in choices {
        let mut settings = Settings::of(&changed);
        choose(&mut settings);
        assert!(settings.restores_rules());
        assert_eq!(settings.apply(&changed).map(|(scenario, _)| scenario.rules_off), Some(RulesOff::NONE));
    }
}

#[test]
fn turning_a_rule_off_in_the_settings_hides_the_notes() {
    let player = Player::new(scenario::gallery::find("leader-dies").expect("a story").scenario());
    for (is_on, keeps_notes) in [("true", true), ("false", false)] {
        let mut settings = Settings::of(player.scenario());
        settings.set(Setting::Rule(ElectionRule::Majority), is_on);
        let (restarted, removed) = player.rerun_with(&settings, false).expect("valid settings");
        assert_eq!((!restarted.notes.is_empty(), !removed.story), (keeps_notes, keeps_notes));
    }
}

#[test]
fn a_second_winner_is_not_called_stale() {
    let mut player =
        play("monitors 3; rule majority off; latency 50ms; at 10s partition a | b c; at 40s restart b", 45);
    player.advance_to(Time::from_ms(45_120));
    assert_eq!(player.world().monitor(MonId(1)).state, State::Leader);
    let line = stage_verdict(&Scene::with_focus(&player), player.now(), Lang::En).line.text();
    assert!(line.starts_with("Quorum a") && !line.contains("still thinks"), "{line}");
}

#[test]
fn a_leader_that_has_exited_is_explained() {
    let (_, conclusion) = explanation(&play("monitors 3; rule majority off; at 10s quorum exit c", 100));
    assert!(conclusion.contains("mon.c exited the quorum. Exiting only makes mon.c ignore"), "{conclusion}");
}

#[test]
fn images_say_that_a_rule_is_off_and_practice_is_refused() {
    for (line, is_off) in [("rule voter_grace off", true), ("rule voter_grace on", false)] {
        let mut player = play(&format!("{FAILOVER}; {line}"), 30);
        let sequence = Sequence::from_scenario(player.scenario(), None, None);
        let options =
            SequenceOptions { width: 700.0, text_scale: 1.0, lang: Lang::En, is_touch: false, expanded_rows: None };
        let pictures = [
            image::picture(&player, &image_options()).shapes,
            image::ring(&gather(&player), &image_options()).shapes,
            SequenceLayout::new(&sequence, &options).body,
        ];
        for shapes in pictures {
            assert_eq!(text_of(&shapes).contains("Not Ceph: the rule “voter_grace” is off."), is_off);
        }
        assert_eq!(Practice::new(&mut player, Some(MonId(1)), Time::ZERO).is_none(), is_off);
        assert_eq!(Practice::refusal(&player) == phrase::PracticeNeedsRules, is_off);
    }
}

#[test]
fn no_combination_of_rules_and_faults_panics() {
    let flavours = Vec::from_iter(random_faults::flavours().into_iter().filter(|it| it.edition == Default::default()));
    for seed in 0..u64::from(scaled(60)) {
        let mask = 1 + seed % 15;
        let rules_off = ElectionRule::ALL.into_iter().filter(|rule| mask >> *rule as u8 & 1 == 1).collect();
        let scenario =
            Scenario { rules_off, ..random_faults::scenario(flavours[seed as usize % flavours.len()], seed) };
        let (end, mut player) = (random_faults::end_time(&scenario), Player::new(scenario));
        while player.now() < end && player.world().last_event() < 20_000 {
            player.advance_to(player.now() + Span::from_secs(20));
            image::picture(&player, &image_options());
        }
        captions::caption(&Phases::analyzed(&player), &player, Lang::Zh);
        let mut paths = BTreeSet::new();
        for event in player.events().iter().filter(|it| it.kind.is_handled() && paths.insert(it.path)) {
            assert!(why::explain(&player, event.id, Lang::Zh).is_some(), "seed {seed}");
            assert!(DecisionCode::new(Listings::embedded(), &player, event.id, Lang::En).is_some(), "seed {seed}");
        }
        // The other rules are about progress, so turning them off can only let two candidates win one epoch.
        let is_safe = player.world().violations().iter().all(|(_, property)| *property == Property::OneVictory);
        assert!(
            is_safe || rules_off.contains(ElectionRule::Majority),
            "seed {seed}: {:?}",
            player.world().violations()
        );
    }
}

#[test]
fn a_comparison_states_the_failure_that_the_rule_causes() {
    for (text, expected) in [
        (
            "monitors 3; at 10s partition a | b c; rule majority off; compare rule majority on".to_owned(),
            "More than one leader is working with “majority off”, but not with “Ceph”.",
        ),
        (
            format!("{SPLIT}; rule majority off; rule voter_grace off; compare rule majority on"),
            "conflicting commit with “majority off”, but not with “majority on”.",
        ),
        (
            format!("{SPLIT}; at 45s heal; rule majority off; compare rule majority on"),
            "conflicting commit with “majority off”",
        ),
        (
            format!("{LATECOMER}; rule admit_outsider off; compare rule admit_outsider on"),
            "quorum is smaller with “admit_outsider off”",
        ),
    ] {
        let sentence = verdict(&text, 80);
        assert!(sentence.contains(expected), "{sentence}");
    }
}

#[test]
fn repeated_elections_in_one_run_come_before_the_blocked_time() {
    for seed in 0..scaled(30) {
        for seconds in [20, 60] {
            let sentence = verdict(&format!("{FAILOVER}; seed {seed}; compare rule wait_for_all off"), seconds);
            assert_eq!(sentence, "Elections keep repeating with “wait_for_all off”, but not with “Ceph”.", "{seed}");
        }
    }
    let strategies = "monitors 5; edition modern; at 30s cut a - b; at 90s heal; compare strategy connectivity";
    assert!(verdict(strategies, 80).starts_with("Elections keep repeating with “classic”"));
    let sentence = verdict("monitors 3; at 30s cut a - b; compare at 30s kill b c", 90);
    assert!(sentence.contains("repeating with “no action”, and there is no quorum with “kill"), "{sentence}");
}

#[test]
fn a_comparison_reports_repeated_elections_only_while_just_one_run_has_them() {
    let strategies = "monitors 5; edition modern; at 30s cut a - b; at 90s heal; compare strategy connectivity";
    for (text, seconds) in [
        (strategies, 31),
        (strategies, 120),
        ("monitors 5; rule wait_for_all off; compare latency 20ms..60ms", 60),
        ("monitors 5; at 10s kill a; compare rule voter_grace off", 300),
    ] {
        let sentence = verdict(text, seconds);
        assert!(!sentence.contains("repeating"), "{text} at {seconds} s: {sentence}");
    }
}

#[test]
fn a_label_names_ceph_once() {
    let scenario = read(
        "monitors 3; rule majority off; rule voter_grace off; \
         compare rule majority on; compare latency 20ms; compare rule voter_grace on",
    );
    assert_eq!(comparison::labels(&scenario, Lang::En)[1], "Ceph + latency 20ms");
}

#[test]
fn the_conditions_of_one_line_describe_one_leader() {
    for (conditions, is_true) in [
        ("leader a quorum a", true),
        ("leader b quorum b c", true),
        ("leader b serving left_out", true),
        ("leader a quorum b c", false),
        ("quorum a leader b", false),
    ] {
        let text =
            format!("{SPLIT}; rule majority off; expect at 42s {conditions}; expect by 42s leaders >= 2 {conditions}");
        let mut player = Player::new(read(&text));
        player.add_breakpoint(&format!("leaders >= 2 {conditions}")).expect("a valid breakpoint");
        let mut has_stopped = false;
        while player.now() < Time::from_ms(45_000) {
            player.step();
            has_stopped |= player.triggered_breakpoint().is_some();
        }
        let results =
            Vec::from_iter(player.expectations().rows().iter().map(|(_, met)| *met == ExpectationStatus::Passed));
        assert_eq!((results, has_stopped), (vec![is_true; 2], is_true), "{conditions}");
    }
}

#[test]
fn a_voter_shows_its_time_left_in_every_size_of_label() {
    let scene = gather(&play(&format!("{FAILOVER}; latency 20ms..60ms"), 22));
    let voter = &scene.monitors[2];
    let time_left = Lang::En.span_left(voter.timer.and_then(|timer| timer.at).expect("a timer").since(scene.now));
    for detail in [Detail::Full, Detail::Short, Detail::Tiny, Detail::Name] {
        let context =
            LabelContext { usual_epoch: voter.epoch.expect("an epoch"), ..LabelContext::new(&scene, Lang::En) };
        let lines = label(voter, detail, context).lines;
        assert!(lines.iter().any(|it| it.line.text().contains(&time_left)), "{detail:?}: {lines:?}");
    }
}

#[test]
fn a_narrow_image_counts_the_rules_that_are_off() {
    let notice = |width| image::rules_notice(RulesOff::from_iter(ElectionRule::ALL), width, 1.0, Lang::En);
    assert!(text_of(notice(900.0).as_slice()).contains("“admit_outsider” are off"));
    assert!(text_of(notice(320.0).as_slice()).contains("4 of the election rules are off"));
}

#[test]
fn a_conflict_is_explained_once_and_remains_after_a_heal() {
    for wipe in ["", "at 2s kill c; at 3s wipe c; at 4s restart c;"] {
        let text = format!("{SPLIT}; {wipe} rule majority off; at 80s heal; at 130s kill c");
        assert!(explanation(&play(&text, 70)).1.contains("Conflicting commits"), "{text}");
        assert!(!explanation(&play(&text, 200)).1.contains("onflicting commit"), "{text}");
        for seconds in [120, 200] {
            assert!(explanation(&play(&text, seconds)).1.contains("the copies still conflict"), "{text}");
        }
    }
}

#[test]
fn repeated_elections_mention_the_missing_wait_even_if_nothing_is_blamed() {
    let (_, conclusion) = explanation(&play("monitors 3; seed 11; rule wait_for_all off; at 10s cut c - a", 200));
    assert!(conclusion.contains("With “wait_for_all” off"), "{conclusion}");
}

#[test]
fn the_missing_wait_is_a_complete_explanation_of_repeated_elections() {
    for seed in 0..scaled(50) {
        for fault in ["", "at 10s cut a - c"] {
            let (_, text) = explanation(&play(&format!("monitors 5; seed {seed}; rule wait_for_all off; {fault}"), 90));
            let is_explained = text.contains("is left out, and calls a new election");
            let is_vague = text.contains("The victories go to") || text.contains("has not established");
            assert!(if is_explained { !is_vague } else { !fault.is_empty() }, "seed {seed}: {text}");
        }
    }
}

#[test]
fn the_majority_rule_is_not_blamed_for_a_lost_race() {
    for others in ["", "rule voter_grace off"] {
        for seed in (0..scaled(50)).chain([908]) {
            let text = format!("monitors 5; seed {seed}; rule majority off; at 13.4s kill a; {others}");
            let (_, conclusion) = explanation(&play(&text, 400));
            assert!(!(conclusion.contains("“majority”") && conclusion.contains("sooner")), "{text}: {conclusion}");
        }
    }
}

#[test]
fn separate_quorums_on_a_working_network_are_explained() {
    let (_, conclusion) = explanation(&play(&format!("{FAILOVER}; seed 4; rule majority off"), 100));
    assert!(conclusion.contains("A monitor in a quorum does not probe"), "{conclusion}");
    let (_, conclusion) = explanation(&play(&format!("{SPLIT}; rule majority off"), 100));
    assert!(conclusion.contains("partitioned") && !conclusion.contains("does not probe"), "{conclusion}");
}

#[test]
fn conclusions_do_not_depend_on_the_order_of_analysis_or_on_an_undone_action() {
    let text = format!(
        "{FAILOVER}; rule voter_grace off; rule admit_outsider off; \
         at 200s restart a; at 330s kill b; at 500s restart b; at 610s kill a"
    );
    let conclusions = |episodes: &Episodes, player: &Player| {
        Vec::from_iter(episodes.started(player).map(|episode| episode.conclusion.cloned()))
    };
    let mut player = play(&text, 800);
    let mut newest_first = Episodes::default();
    for earlier_count in 0..10 {
        newest_first.complete(&player, earlier_count);
    }
    let expected = conclusions(&analyze_episodes(&player), &player);
    assert!(expected.iter().flatten().filter(|it| it.rule_blame.is_some()).count() >= 2, "{expected:?}");
    assert_eq!(conclusions(&newest_first, &player), expected);

    let mut episodes = analyze_episodes(&player);
    for mon in [MonId(1), MonId(2)] {
        player.apply(Action::Kill(vec![mon])).expect("a valid action");
        player.advance_to(player.now() + Span::from_secs(200));
        episodes.complete(&player, usize::MAX);
        assert_eq!(conclusions(&episodes, &player), conclusions(&analyze_episodes(&player), &player));
        undo(&mut player);
    }
}

#[test]
fn the_captions_of_a_partition_stay_clear_of_a_long_notice() {
    let player = play(&format!("{SPLIT}; rule majority off; rule voter_grace off; rule admit_outsider off"), 45);
    let picture = image::ring(&gather(&player), &ImageOptions { width: 864.0, ..image_options() });
    let caption = picture.shapes.iter().find(|it| text_of(std::slice::from_ref(it)).starts_with("1 of 3"));
    let [_, baseline, size, _] = caption.expect("a caption").at[0];
    assert!(baseline - size >= 18.0, "the caption starts at {}", baseline - size);
}
