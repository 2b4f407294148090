//! The phase bar, and the captions of phases.

use monscope_core::input::read;
use monscope_core::mon::{Kind, MonId, Span, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::conclusion::Outcome;
use monscope_core::player::lead_in::LeadIn;
use monscope_core::player::phases::{PhaseKind, Phases};
use monscope_core::scenario::gallery;
use monscope_core::sim::{Action, How};
use monscope_core::text::Lang;
use monscope_view::episodes::captions;
use monscope_view::timeline::phase_bar::{PhaseBar, SegmentKind};

fn player(text: &str) -> Player {
    Player::new(read(text).expect("a valid scenario"))
}

/// The phases that start at or after `from`, up to `until`, without the steady ones.
fn phase_kinds(text: &str, from: u64, until: u64) -> Vec<PhaseKind> {
    let mut player = player(text);
    player.seek(Time::from_ms(from * 1_000));
    let range = Time::from_ms(from * 1_000)..Time::from_ms(until * 1_000);
    let phases = Phases::new(&player);
    phases.all().iter().filter(|it| range.contains(&it.start) && !it.kind.is_steady()).map(|it| it.kind).collect()
}

#[test]
fn old_proposals_that_a_quorum_ignores_are_not_an_election() {
    let text = "monitors 5\nedition modern\nmin_mon_release tentacle\nstrategy connectivity\nlatency 40ms\n\
        at 30s cut a - b\nat 105s heal";
    let mut player = player(text);
    player.seek(Time::from_ms(105_000));
    assert!(player.world().wire().scheduled_flights().any(|flight| flight.message.body.kind() == Kind::Propose));
    assert_eq!(phase_kinds(text, 105, 140), []);
    player.seek(Time::from_ms(140_000));
    let bar = PhaseBar::new(&player, &Phases::analyzed(&player));
    assert_eq!(bar.segments.iter().map(|it| it.kind).collect::<Vec<_>>(), [SegmentKind::Rest(Outcome::Quorum)]);
}

#[test]
fn the_phases_can_follow_the_minority() {
    let mut player = player("monitors 5\nat 12s partition a b | c d e");
    player.seek(Time::from_ms(40_000));
    let mut phases = Phases::new(&player);
    assert_eq!(phases.focus(&player).phase, Some(PhaseKind::Quorum));
    phases.follow_side_of(Some(MonId(1)));
    assert!(phases.update(&player));
    assert_eq!(phases.focus(&player).side, [MonId(0), MonId(1)]);
    assert_eq!(
        captions::caption(&phases, &player, Lang::En).text(),
        "A quorum needs 3 monitors, but this side has only 2."
    );

    // The next partition starts with its largest side again.
    let (minority, majority) = (vec![MonId(1)], [0, 2, 3, 4].map(MonId).to_vec());
    for action in [Action::Heal(None), Action::Partition { groups: vec![minority, majority.clone()], how: How::Drop }] {
        player.apply(action).expect("a valid action");
        phases.update(&player);
    }
    assert_eq!(phases.focus(&player).side, majority);
}

#[test]
fn the_bar_hides_the_phases_after_a_question() {
    let mut player = player("monitors 3\nat 12s kill 0\nask 12s \"Who leads next?\" 0 1*");
    player.hold_at_question_from(Time::ZERO);
    player.seek(Time::from_ms(12_000));
    let last = |player: &Player| PhaseBar::new(player, &Phases::analyzed(player)).segments.last().map(|it| it.kind);
    assert_eq!(last(&player), Some(SegmentKind::Phase(PhaseKind::Blocked)), "Detect should be hidden");
    player.hold_at_question_from(Time::from_ms(13_000));
    assert_eq!(last(&player), Some(SegmentKind::Rest(Outcome::Quorum)));
}

#[test]
fn every_story_that_is_not_about_starting_up_opens_on_a_settled_cluster() {
    let mut startups = Vec::new();
    for entry in gallery::GALLERY {
        let Some(LeadIn { start, first_note_at }) = LeadIn::for_scenario(&entry.scenario()) else {
            startups.push(entry.slug);
            continue;
        };
        let mut player = Player::new(entry.scenario());
        player.seek(start);
        let bar = PhaseBar::new(&player, &Phases::analyzed(&player));
        assert!(
            bar.segments.iter().map(|it| it.kind).eq([SegmentKind::Rest(Outcome::Quorum)]),
            "{}: {bar:?}",
            entry.slug
        );
        assert!(first_note_at.since(start) <= Span::from_secs(3), "{}", entry.slug);
        player.seek(first_note_at);
        assert_eq!(player.current_step(), Some(0), "{}", entry.slug);
    }
    startups.sort_unstable();
    assert_eq!(
        startups,
        [
            "cold-start",
            "late-victory",
            "lone-monitor",
            "new-cluster",
            "timer-while-probing",
            "two-victories",
            "why-wait-for-all"
        ]
    );
}
