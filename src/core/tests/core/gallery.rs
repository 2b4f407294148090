//! Checks the expectations, notes and metadata of the built-in scenarios.

use monscope_core::input;
use monscope_core::lesson::LessonPath;
use monscope_core::lesson::outline::{LearnEntry, ListedLesson};
use monscope_core::mon::{ElectionRule, MonId, Rank, RankSet, Span, Time};
use monscope_core::player::{ExpectationStatus, Player};
use monscope_core::scenario::gallery::{FIRST, GALLERY, Group, find, first};
use monscope_core::scenario::{Scenario, When};
use monscope_core::sim::Action;
use monscope_core::text::{Lang, phrase};
use monscope_test_support::cases::scaled;

fn read_story(slug: &str) -> Scenario {
    let entry = find(slug).unwrap_or_else(|| panic!("no built-in scenario {slug}"));
    input::read(entry.text).unwrap_or_else(|error| panic!("{slug}: {error}"))
}

/// Plays until one second after the last expectation, and returns those that failed.
fn unmet_expectations(scenario: &Scenario) -> Vec<String> {
    let last = scenario.expects.iter().map(|expect| expect.when.time()).max();
    let mut player = Player::new(scenario.clone());
    player.advance_to(last.unwrap_or(Time::ZERO) + Span::from_secs(1));
    let rows = player.expectations().rows().iter();
    let unmet = rows.filter(|(_, met)| *met != ExpectationStatus::Passed);
    unmet.map(|(expect, _)| scenario.expect_line(expect)).collect()
}

/// The page starts with this scenario before it can parse any text.
#[test]
fn the_hardcoded_first_scenario_matches_its_text() {
    assert_eq!(first(), read_story(FIRST));
}

#[test]
fn every_expectation_is_met() {
    for entry in GALLERY {
        assert_eq!(unmet_expectations(&read_story(entry.slug)), [""; 0], "{}", entry.slug);
    }
}

/// Readers can change the seed, so a story's claims must not depend on it. The effect of `voter_grace` is a matter of
/// chance, so a new seed removes the notes of its story. `comparisons.rs` checks that its own seed is typical.
#[test]
fn every_expectation_is_met_with_other_seeds() {
    for entry in GALLERY.iter().filter(|entry| entry.rule() != Some(ElectionRule::VoterGrace)) {
        let mut scenario = read_story(entry.slug);
        // The extra seeds give some stories a slow election or a rare race.
        for seed in (100..100 + u64::from(scaled(30))).chain([12, 16, 49, 55, 80]) {
            scenario.seed = seed;
            assert_eq!(unmet_expectations(&scenario), [""; 0], "{} with seed {seed}", entry.slug);
        }
    }
}

/// Playback stops at the last note and cannot be continued, so that frame must show the result.
#[test]
fn the_last_note_is_checked_at_its_own_time() {
    for entry in GALLERY {
        let scenario = read_story(entry.slug);
        let last = scenario.notes.last().expect("a story has notes").at;
        let is_checked = scenario.expects.iter().any(|expect| expect.when == When::At(last) && !expect.never);
        assert!(is_checked, "{}: no `expect at` line at {last}", entry.slug);
    }
}

#[test]
fn a_story_ends_with_a_working_quorum_unless_its_point_is_the_loss_of_quorum() {
    for entry in GALLERY {
        let scenario = read_story(entry.slug);
        let last = scenario.notes.last().expect("a story has notes").at;
        let mut player = Player::new(scenario);
        player.advance_to(last);
        assert_eq!(player.world().serving().is_none(), entry.slug == "joining", "{}", entry.slug);
    }
}

#[test]
fn every_story_has_notes_expectations_and_a_unique_title_and_round_trips() {
    assert!(GALLERY.len() >= 9);
    for (index, entry) in GALLERY.iter().enumerate() {
        let scenario = read_story(entry.slug);
        assert_eq!(scenario.title, entry.title());
        assert!(!scenario.title.is_empty(), "{}", entry.slug);
        assert!(scenario.notes.len() >= 2 && scenario.expects.len() >= 2, "{}", entry.slug);
        assert!(GALLERY[..index].iter().all(|other| other.title() != entry.title()));
        assert!(GALLERY[..index].iter().all(|other| other.headline() != entry.headline()));
        assert_eq!(input::read(&scenario.to_text()).as_ref(), Ok(&scenario), "{}", entry.slug);
        assert_eq!(input::read(&scenario.to_json()).as_ref(), Ok(&scenario), "{}", entry.slug);
    }
}

#[test]
fn every_story_is_listed_in_its_group_with_a_short_description() {
    let listed = Group::ALL.into_iter().flat_map(Group::entries);
    assert!(listed.eq(GALLERY), "the groups are in the order of the list");
    for group in Group::ALL {
        let title = Lang::En.text(group.title());
        assert!(group.entries().count() > 1, "{title}");
    }
    for entry in GALLERY {
        let line = entry.summary;
        // The description must fit in a column of the list.
        assert!(line.ends_with('.') && line.len() <= 60, "{line}");
        assert!(!line.contains('`') && line != entry.headline(), "{line}");
    }
}

#[test]
fn each_rule_has_a_short_story_in_its_own_topic_and_under_a_lesson() {
    let names = include_str!("../../../../www/course/lessons.txt").lines();
    let paths = names.filter_map(|name| LessonPath::parse(&format!("course/{name}/lesson.en.txt")));
    let lessons = ListedLesson::list(paths.collect(), include_str!("../../../../www/course/topics.txt"), Lang::En);
    let topics = LearnEntry::by_topic(&lessons, "", Lang::En);
    let nested: Vec<_> = topics.iter().flat_map(|(_, entries)| entries).flat_map(|entry| entry.stories("")).collect();
    let (_, entries) = topics.iter().find(|(topic, _)| *topic == phrase::LearnRules).expect("the topic");
    assert_eq!(entries.len(), ElectionRule::ALL.len());
    for (entry, rule) in entries.iter().zip(ElectionRule::ALL) {
        let LearnEntry::Story(story) = entry else { panic!("{entry:?}") };
        assert_eq!(story.rule(), Some(rule));
        assert!(story.notes().count() <= 6 && nested.contains(entry), "{}", story.slug);
        assert!(story.scenario().second_run().expect("a comparison").rules_off.is_empty(), "{}", story.slug);
    }
}

#[test]
fn search_matches_notes_but_not_settings() {
    let found = |words: &str| -> Vec<&str> {
        let found = GALLERY.iter().filter(|entry| entry.matches_query(words, Lang::default()));
        found.map(|entry| entry.slug).collect()
    };
    assert_eq!(found("").len(), GALLERY.len());
    assert_eq!(found("MTU leases"), ["wrong-mtu"]);
    assert!(found("tiebreaker").contains(&"two-sites"));
    assert_eq!(found("latency"), [""; 0], "search should not match settings");
}

/// The known failure modes: ID, the scenario that demonstrates it, and the expectations that prove it.
const FAILURE_MODES: &[(&str, &str, &[&str])] = &[
    ("FAIL-1", "broken-link", &["by 60s leaders >= 2", "by 60s leader 1", "by 100s victories >= 6"]),
    ("FAIL-2", "two-victories", &["by 8s victories >= 2 branch HVIC-4 mon 2 two_leaders"]),
    ("FAIL-3", "old-proposal", &["by 13s branch PROPOSE-5a branch PROPOSE-7a mon 2"]),
    ("FAIL-4", "stale-deferral", &["by 16s branch PROPOSE-7b mon 2", "at 20s leader none"]),
    ("FAIL-5", "late-victory", &["by 1s branch HVIC-5 mon 2 branch HVIC-4 mon 2", "by 2s victories >= 2"]),
    ("FAIL-6", "stale-answers", &["by 21.6s branch REPLY-10a mon 1", "at 35s never branch LEASE-TIMEOUT mon 2"]),
    ("FAIL-7", "timer-while-probing", &["at 6s state 2 probing", "by 6.5s state 2 electing branch EXPIRE-2a mon 2"]),
    ("FAIL-8", "quorum-exit-enter", &["at 50s leader none branch DISPATCH-1 mon 0", "by 53s leader 1 quorum 1 2 3 4"]),
    ("FAIL-9", "one-way-link", &["by 60s leader 1 quorum 1 2", "by 100s victories >= 6"]),
    (
        "FAIL-10",
        "too-old",
        &[
            "by 12.5s state 4 down branch HANDLE-NAK-3 mon 4",
            "by 12.5s leader none branch PROPOSE-3 mon 0 branch PROPOSE-6b mon 0",
        ],
    ),
    ("FAIL-11", "two-sites", &["at 110s branch A-CONN-1 mon 4", "at 118s elections == 0 from 100s to 118s"]),
    ("FAIL-12", "strategy-mismatch", &["at 79s leader 0 quorum 0 1 state 2 electing monmap_epoch 2 1"]),
];

#[test]
fn every_known_failure_mode_has_a_story() {
    let ids = FAILURE_MODES.iter().map(|(id, _, _)| (*id).to_owned());
    assert!(ids.eq((1..=12).map(|number| format!("FAIL-{number}"))));
    for (id, slug, expectations) in FAILURE_MODES {
        let scenario = read_story(slug);
        let expects = scenario.expects.iter();
        let lines: Vec<_> = expects.map(|expect| scenario.expect_line(expect)).collect();
        for expected in *expectations {
            let line = format!("expect {expected}");
            assert!(lines.contains(&line), "{id}: {line} is not in {slug}: {lines:#?}");
        }
    }
}

/// Makes the leader call an election at 90 s. Returns the resulting leader, quorum and number of victories.
fn elect_again(scenario: Scenario) -> (MonId, RankSet, u32) {
    let mut player = Player::new(scenario);
    player.advance_to(Time::from_ms(90_000));
    let leader = player.world().leader().expect("one site has a quorum");
    let before = player.world().victories();
    let result = player.apply(Action::QuorumEnter(leader));
    assert!(result.is_ok());
    player.advance_to(Time::from_ms(118_000));
    assert_eq!(player.world().leader(), Some(leader));
    let quorum = player.world().monitor(leader).quorum;
    (leader, quorum, player.world().victories() - before)
}

/// FAIL-11 without A-CONN-1: the monmap disallows the same leaders, but stretch mode is off. During an election, the
/// tiebreaker follows the other site into a newer epoch and rejects its own side's victory.
#[test]
fn without_stretch_mode_the_tiebreaker_rejects_a_victory() {
    let mut stretched = read_story("two-sites");
    let latency = Span::from_ms(40);
    stretched.network.latency = (latency, latency);
    let (leader, quorum, victories) = elect_again(stretched.clone());
    assert_eq!(victories, 1);
    let mut unstretched = stretched;
    let lost = (0..5).map(MonId).filter(|mon| !quorum.contains(Rank(mon.0)));
    unstretched.disallowed = lost.chain(unstretched.tiebreaker.take()).collect();
    unstretched.monitors.iter_mut().for_each(|mon| mon.location = None);
    assert_eq!(elect_again(unstretched), (leader, quorum, 2));
}

#[test]
fn no_action_follows_the_last_note_and_backticks_enclose_only_commands() {
    for entry in GALLERY {
        let scenario = read_story(entry.slug);
        let last = scenario.notes.iter().map(|note| note.at).max();
        let late = scenario.script.iter().find(|scripted| Some(scripted.at) > last);
        assert_eq!(late, None, "{}", entry.slug);
        for note in scenario.notes {
            let mut commands = note.text.split('`').skip(1).step_by(2);
            let is_command =
                |words: &str| ["quorum ", "ceph ", "monscope "].iter().any(|start| words.starts_with(start));
            assert!(
                commands.all(is_command) && note.text.matches('`').count() % 2 == 0,
                "{}: {}",
                entry.slug,
                note.text
            );
        }
    }
}

/// Such a line cannot fail, and authors copy the stories.
#[test]
fn no_expectation_about_a_fault_is_met_before_it() {
    for entry in GALLERY {
        let scenario = read_story(entry.slug);
        // A fault at 0 s is part of the startup.
        let mut actions = scenario.clone();
        actions.script.retain(|entry| entry.at > Time::ZERO);
        let Some(fault) = actions.first_fault() else { continue };
        let mut player = Player::new(scenario.clone());
        player.advance_to(Time(fault.at.0 - 1));
        for (expect, met) in player.expectations().rows().iter().filter(|(expect, _)| expect.when.time() > fault.at) {
            assert_eq!(*met, ExpectationStatus::Pending, "{}: {}", entry.slug, scenario.expect_line(expect));
        }
    }
}
