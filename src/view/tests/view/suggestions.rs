//! What the conclusion of the reader's own fault suggests next.

use monscope_core::mon::{MonId, Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::gallery::{self, GALLERY};
use monscope_core::sim::Action;
use monscope_core::text::Lang;
use monscope_test_support::cases::sample;
use monscope_view::learn::suggestion::suggest;
use monscope_view::stage::menu::cut_off;

use crate::episodes::analyze_episodes;

/// Each of the three experiments can be preceded by a repair.
const MAX_SUGGESTIONS: usize = 6;

/// Applies `action` and then every suggestion, and returns their labels.
fn follow_suggestions(mut player: Player, action: Action) -> Vec<String> {
    let mut labels = Vec::new();
    let mut actions = vec![action];
    loop {
        for action in actions {
            player.take_over(action).expect("a valid action");
        }
        player.advance_to(player.now() + Span::from_secs(60));

        let episodes = analyze_episodes(&player);
        let episode = episodes.current(&player).expect("an episode");
        let Some(suggestion) = suggest(&episode, &player, Lang::En) else { return labels };
        labels.push(suggestion.label);
        assert!(labels.len() <= MAX_SUGGESTIONS, "{}: {labels:?}", player.scenario().title);
        actions = suggestion.actions;
    }
}

fn first_screen() -> Player {
    let mut player = Player::new(gallery::first());
    player.seek(Time::from_ms(5_000));
    player
}

#[test]
fn each_experiment_is_suggested_once_and_on_a_healthy_cluster() {
    let partition = "Partition mon.a from the others";
    let exit = "Run quorum exit on mon.a";
    let cut_off_two = cut_off(&first_screen(), &[MonId(0), MonId(1)]).expect("a partition");

    for (action, labels) in [
        (Action::Kill(vec![MonId(0)]), &["Restart mon.a", partition, "Heal all", exit][..]),
        (Action::Kill(vec![MonId(3)]), &["Restart mon.d", partition, "Heal all", exit]),
        (cut_off_two, &["Heal all", "Restart mon.a", exit]),
        (Action::QuorumExit(MonId(0)), &["Let mon.a rejoin the quorum", "Restart mon.a", partition]),
    ] {
        assert_eq!(follow_suggestions(first_screen(), action), labels);
    }
}

#[test]
fn a_cluster_without_a_quorum_gets_no_suggestion() {
    let kill_three = Action::Kill(vec![MonId(0), MonId(1), MonId(2)]);
    assert_eq!(follow_suggestions(first_screen(), kill_three), [""; 0]);
}

#[test]
fn the_suggestions_are_valid_and_come_to_an_end_in_any_story() {
    for story in sample(GALLERY) {
        let mut player = Player::new(story.scenario());
        player.seek(Time::from_ms(25_000));
        follow_suggestions(player, Action::Kill(vec![MonId(0)]));
    }
}
