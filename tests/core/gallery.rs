//! The built-in scenarios do what they say: every expectation is met, and not only with the seed they are shown with.

use monscope_core::mon::{MonId, Rank, RankSet, Span, Time};
use monscope_core::player::{Met, Player};
use monscope_core::scenario::gallery::{FIRST, GALLERY, Group, find, first};
use monscope_core::scenario::{self, Action, Scenario, When};
use monscope_core::view::wording::Lang;
use monscope_core::view::{gather, verdict};

fn read(slug: &str) -> Scenario {
    let entry = find(slug).unwrap_or_else(|| panic!("{slug} is not there"));
    scenario::read(entry.text).unwrap_or_else(|error| panic!("{slug}: {error}"))
}

/// Plays until a second after the last expectation; what was not met.
fn unmet(scenario: &Scenario) -> Vec<String> {
    let last = scenario.expects.iter().map(|expect| expect.when.time()).max();
    let mut player = Player::new(scenario.clone());
    player.advance_to(last.unwrap_or(Time::ZERO) + Span::from_secs(1));
    let rows = player.score().rows().iter();
    let unmet = rows.filter(|(_, met)| *met != Met::Yes);
    unmet.map(|(expect, _)| scenario.expect_line(expect)).collect()
}

/// The page begins with it before it can read any document.
#[test]
fn the_first_one_is_what_its_text_says() {
    assert_eq!(first(), read(FIRST));
}

#[test]
fn every_expectation_is_met() {
    for entry in GALLERY {
        assert_eq!(unmet(&read(entry.slug)), [""; 0], "{}", entry.slug);
    }
}

/// A reader may well change the seed: what is said must hold for the cluster, not for one run.
#[test]
fn every_expectation_is_met_with_other_seeds() {
    for entry in GALLERY {
        let mut scenario = read(entry.slug);
        for seed in 100..130 {
            scenario.seed = seed;
            assert_eq!(unmet(&scenario), [""; 0], "{} with seed {seed}", entry.slug);
        }
    }
}

/// Playback stops at the last note and cannot be continued, so that frame must show the result.
#[test]
fn the_last_note_is_checked_at_its_own_time() {
    for entry in GALLERY {
        let scenario = read(entry.slug);
        let last = scenario.notes.last().expect("a story has notes").at;
        let is_checked = scenario.expects.iter().any(|expect| expect.when == When::At(last) && !expect.never);
        assert!(is_checked, "{}: no `expect at` line at {last}", entry.slug);
    }
}

#[test]
fn a_story_ends_with_a_working_quorum_unless_its_point_is_the_loss_of_quorum() {
    for entry in GALLERY {
        let scenario = read(entry.slug);
        let last = scenario.notes.last().expect("a story has notes").at;
        let mut player = Player::new(scenario);
        player.advance_to(last);
        assert_eq!(player.world().serving().is_none(), entry.slug == "joining", "{}", entry.slug);
    }
}

#[test]
fn each_is_told_and_checked_and_has_a_name_of_its_own() {
    assert!(GALLERY.len() >= 9);
    for (place, entry) in GALLERY.iter().enumerate() {
        let scenario = read(entry.slug);
        assert_eq!(scenario.title, entry.title());
        assert!(!scenario.title.is_empty(), "{}", entry.slug);
        assert!(scenario.notes.len() >= 2 && scenario.expects.len() >= 2, "{}", entry.slug);
        assert!(GALLERY[..place].iter().all(|other| other.title() != entry.title()));
        assert!(GALLERY[..place].iter().all(|other| other.headline() != entry.headline()));
        // What is printed is the same scenario.
        assert_eq!(scenario::read(&scenario.to_text()).as_ref(), Ok(&scenario), "{}", entry.slug);
        assert_eq!(scenario::read(&scenario.to_json()).as_ref(), Ok(&scenario), "{}", entry.slug);
    }
}

#[test]
fn the_list_has_every_scenario_in_its_group_with_a_line_about_it() {
    let listed = Group::ALL.into_iter().flat_map(Group::entries);
    assert!(listed.eq(GALLERY), "the groups are in the order of the list");
    for group in Group::ALL {
        let title = Lang::En.say(group.title());
        assert!(group.entries().count() > 1, "{title}");
    }
    for entry in GALLERY {
        let line = entry.line;
        // As wide as a column of the list.
        assert!(line.ends_with('.') && line.len() <= 60, "{line}");
        assert!(!line.contains('`') && line != entry.headline(), "{line}");
    }
}

#[test]
fn a_search_finds_what_notes_speak_of() {
    let found = |words: &str| -> Vec<&str> {
        let found = GALLERY.iter().filter(|entry| entry.speaks_of(words, Lang::default()));
        found.map(|entry| entry.slug).collect()
    };
    assert_eq!(found("").len(), GALLERY.len());
    assert_eq!(found("MTU leases"), ["wrong-mtu"]);
    assert!(found("tiebreaker").contains(&"two-sites"));
    assert_eq!(found("latency"), [""; 0], "settings are no words for people");
}

/// Ways in which elections are known to fail, each with an id: the scenario that shows each, and
/// its expectations that say so.
const FAILURES: &[(&str, &str, &[&str])] = &[
    ("FAIL-1", "broken-link", &["by 60s leaders >= 2", "by 60s leader 1", "by 100s victories >= 6"]),
    ("FAIL-2", "two-victories", &["by 8s victories >= 2 branch HVIC-4 mon 2 two_leaders"]),
    ("FAIL-3", "old-proposal", &["by 13s branch PROPOSE-5a mon 2 branch PROPOSE-7a mon 2"]),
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
fn every_known_failure_is_shown() {
    let ids = FAILURES.iter().map(|(id, _, _)| (*id).to_owned());
    assert!(ids.eq((1..=12).map(|number| format!("FAIL-{number}"))));
    for (id, slug, said) in FAILURES {
        let scenario = read(slug);
        let expects = scenario.expects.iter();
        let lines: Vec<_> = expects.map(|expect| scenario.expect_line(expect)).collect();
        for expected in *said {
            let line = format!("expect {expected}");
            assert!(lines.contains(&line), "{id}: {line} is not in {slug}: {lines:#?}");
        }
    }
}

/// Calls an election at 90 s, at the monitor that leads; who leads then, with whom, and how many victories it took.
fn elect_again(scenario: Scenario) -> (MonId, RankSet, u32) {
    let mut player = Player::new(scenario);
    player.advance_to(Time::from_ms(90_000));
    let leader = player.world().leader().expect("one site has a quorum");
    let before = player.world().victories();
    let asked = player.apply(Action::QuorumEnter(leader));
    assert!(asked.is_ok());
    player.advance_to(Time::from_ms(118_000));
    assert_eq!(player.world().leader(), Some(leader));
    let quorum = player.world().monitor(leader).quorum;
    (leader, quorum, player.world().victories() - before)
}

/// FAIL-11 as it was before A-CONN-1: a cluster whose map says the same of who may lead, and nothing of stretch mode.
/// In the middle of an election the tiebreaker follows the others into a newer epoch, and refuses its own side's claim.
#[test]
fn without_its_rule_the_tiebreaker_refuses_a_victory() {
    let mut stretched = read("two-sites");
    let latency = Span::from_ms(40);
    stretched.network.latency = (latency, latency);
    let (leader, quorum, victories) = elect_again(stretched.clone());
    assert_eq!(victories, 1);
    let mut without = stretched;
    let lost = (0..5).map(MonId).filter(|mon| !quorum.contains(Rank(mon.0)));
    without.disallowed = lost.chain(without.tiebreaker.take()).collect();
    without.monitors.iter_mut().for_each(|mon| mon.location = None);
    assert_eq!(elect_again(without), (leader, quorum, 2));
}

/// What the page says above the stage, at every second of every scenario.
#[test]
fn what_is_said_of_an_outage_is_true_at_every_second() {
    for entry in GALLERY {
        let scenario = read(entry.slug);
        let last = scenario.script.iter().map(|deed| deed.at).max();
        let end = last.unwrap_or_default() + Span::from_secs(60);
        let mut player = Player::new(scenario);
        let mut instants: Vec<Time> = (0..=end.0 / 1_000_000).map(|s| Time(s * 1_000_000)).collect();
        // Right after something was done, most can go wrong.
        let deeds = player.script().iter();
        instants.extend(deeds.flat_map(|deed| [deed.at, deed.at + Span(1), deed.at + Span::from_ms(4)]));
        instants.sort();
        for at in instants {
            player.advance_to(at);
            let scene = gather(&player);
            let said = verdict(&scene, at, Lang::En);
            let said = [said.headline, said.count, said.line, said.since].map(|line| line.text());
            let here = format!("{} at {at}: {said:?}", entry.slug);
            assert!(!said.concat().contains("0.00 s"), "{here}");
            assert!(!said.concat().contains(" 0.0 s"), "{here}");
            assert_eq!(said[0].contains("leads in"), scene.unwritable_since.is_none(), "{here}");
            if let (Some(because), Some(since)) = (&scene.because, scene.unwritable_since) {
                assert!(because.at <= since, "a cause that came later: {here}");
                assert!(at.since(since) <= because.unwritable, "{here}");
                assert!(because.unwritable <= at.since(because.at), "{here}");
            }
            let number = said[1].strip_prefix("for ");
            assert!(number.is_none_or(|number| !said[3].contains(number)), "said twice: {here}");
        }
    }
}

/// Each begins with what was done, whoever has noticed, and names it.
#[test]
fn the_cause_of_an_outage_is_what_was_done_then() {
    for (slug, at_ms, count, because) in [
        ("leader-dies", 15_000, "for 3.0 s", "Cause: the scenario killed mon.a."),
        ("peon-dies", 15_000, "for 3.0 s", "Cause: the scenario killed mon.e."),
        ("leader-cut-off", 15_000, "for 3.0 s", "Cause: the scenario partitioned the network: a b | c d e."),
        ("paused-leader", 28_000, "for 3.0 s", "Cause: the scenario paused mon.a."),
        ("commit-lost-leader", 20_900, "for 0.90 s", "Cause: the scenario cut b → a."),
    ] {
        let mut player = Player::new(read(slug));
        player.advance_to(Time::from_ms(at_ms));
        let said = verdict(&gather(&player), player.now(), Lang::En);
        let said = [said.headline, said.count, said.since].map(|line| line.text());
        assert_eq!(said, ["Map updates blocked ", count, because], "{slug}");
    }
}

#[test]
fn notes_are_plain_words_or_commands_and_tell_of_all_that_is_done() {
    for entry in GALLERY {
        let scenario = read(entry.slug);
        let last = scenario.notes.iter().map(|note| note.at).max();
        let late = scenario.script.iter().find(|deed| Some(deed.at) > last);
        assert_eq!(late, None, "{}", entry.slug);
        for note in scenario.notes {
            // Only a command stands between backticks.
            let mut commands = note.text.split('`').skip(1).step_by(2);
            let known = |words: &str| ["quorum ", "ceph ", "monscope "].iter().any(|start| words.starts_with(start));
            assert!(commands.all(known) && note.text.matches('`').count() % 2 == 0, "{}: {}", entry.slug, note.text);
        }
    }
}
