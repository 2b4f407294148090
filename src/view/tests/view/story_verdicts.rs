//! The verdicts of the built-in stories.

use monscope_core::input;
use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::gallery::{GALLERY, find};
use monscope_core::text::Lang;
use monscope_view::stage::scene_of_player::gather;
use monscope_view::stage::verdict::verdict;

fn read_story(slug: &str) -> Scenario {
    let entry = find(slug).unwrap_or_else(|| panic!("no built-in scenario {slug}"));
    input::read(entry.text).unwrap_or_else(|error| panic!("{slug}: {error}"))
}

/// The verdict is the text above the stage.
#[test]
fn the_outage_verdict_is_consistent_at_every_second() {
    for entry in GALLERY {
        let scenario = read_story(entry.slug);
        let last = scenario.script.iter().map(|scripted| scripted.at).max();
        let end = last.unwrap_or_default() + Span::from_secs(60);
        let mut player = Player::new(scenario);
        let mut instants: Vec<Time> = (0..=end.0 / 1_000_000).map(|s| Time(s * 1_000_000)).collect();
        // Errors are most likely immediately after an action.
        let script = player.script().iter();
        instants
            .extend(script.flat_map(|scripted| [scripted.at, scripted.at + Span(1), scripted.at + Span::from_ms(4)]));
        instants.sort();
        for at in instants {
            player.advance_to(at);
            let scene = gather(&player).with_all_details();
            let texts = verdict(&scene, at, Lang::En);
            let texts = [texts.headline, texts.count, texts.line, texts.since].map(|line| line.text());
            let context = format!("{} at {at}: {texts:?}", entry.slug);
            assert!(!texts.concat().contains("0.00 s"), "{context}");
            assert!(!texts.concat().contains(" 0.0 s"), "{context}");
            let names_a_leader = texts[0].contains("leads in") || texts[0].ends_with("working leaders");
            assert_eq!(names_a_leader, scene.unwritable_since.is_none(), "{context}");
            if let (Some(cause), Some(since)) = (&scene.outage_cause, scene.unwritable_since) {
                assert!(cause.at <= since, "the cause should not be later than the outage: {context}");
                assert!(at.since(since) <= cause.unwritable, "{context}");
                assert!(cause.unwritable <= at.since(cause.at), "{context}");
            }
            let number = texts[1].strip_prefix("for ");
            assert!(number.is_none_or(|number| !texts[3].contains(number)), "the number is repeated: {context}");
        }
    }
}

/// An outage starts at the action, even if no monitor has detected it yet.
#[test]
fn an_outage_is_attributed_to_the_action_that_started_it() {
    for (slug, at_ms, count, cause) in [
        ("leader-dies", 15_000, "for 3.0 s", "Cause: the scenario killed mon.a."),
        ("peon-dies", 15_000, "for 3.0 s", "Cause: the scenario killed mon.e."),
        ("leader-cut-off", 15_000, "for 3.0 s", "Cause: the scenario partitioned the network: a b | c d e."),
        ("paused-leader", 28_000, "for 3.0 s", "Cause: the scenario paused mon.a."),
        ("commit-lost-leader", 20_900, "for 0.90 s", "Cause: the scenario cut b → a."),
    ] {
        let mut player = Player::new(read_story(slug));
        player.advance_to(Time::from_ms(at_ms));
        let texts = verdict(&gather(&player), player.now(), Lang::En);
        let texts = [texts.headline, texts.count, texts.since].map(|line| line.text());
        assert_eq!(texts, ["Map updates blocked ", count, cause], "{slug}");
    }
}
