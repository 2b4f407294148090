//! Compares the story `two-victories`, message by message, with the shortest trace that the model checker finds.

use monscope_core::input;
use monscope_core::mon::{Kind, Rank, Time};
use monscope_core::player::Player;
use monscope_core::scenario::gallery;
use monscope_core::sim::EventKind;
use monscope_mon_test_support::model_checker::{Rules, SearchConfig, search};

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn the_story_matches_the_shortest_trace_to_two_victories() {
    let luminous = Rules::new(None, 3, &[], &[]);
    let result = search(SearchConfig::lossy_first_boot(luminous));
    let [_, _, two_victories] = result.traces;
    let trace = two_victories.expect("FAIL-2 is found");
    assert_eq!(trace.len(), 9);
    let sent: Vec<SentMessage> = trace
        .iter()
        .flat_map(|step| &step.sent)
        .map(|(from, to, message)| (*from, *to, message.kind(), message.epoch()))
        .collect();
    assert_eq!(sent, story_messages("two-victories", sent.len()));
}

/// Sender, receiver, kind and epoch.
type SentMessage = (Rank, Rank, Kind, u32);

/// Returns the first election messages of a story. Epochs are renumbered from 1, as with an empty store.
fn story_messages(slug: &str, limit: usize) -> Vec<SentMessage> {
    let entry = gallery::find(slug).expect("a built-in scenario");
    let mut player = Player::new(input::read(entry.text).expect("a valid scenario"));
    player.advance_to(Time::from_ms(60_000));
    let events = player.events().iter();
    let sends = events.filter(|event| event.kind == EventKind::Send);
    let election_messages = sends.filter_map(|event| {
        let kind = event.message?;
        let is_election = matches!(kind, Kind::Propose | Kind::Ack | Kind::Victory | Kind::Nak);
        let rank = |mon| player.starting_rank(mon);
        is_election.then_some((rank(event.mon?), rank(event.peer?), kind, event.message_epoch))
    });
    let sent: Vec<SentMessage> = election_messages.take(limit).collect();
    let epoch_offset = sent.first().map_or(0, |(_, _, _, epoch)| epoch - 1);
    let renumber = |(from, to, kind, epoch)| (from, to, kind, epoch - epoch_offset);
    sent.into_iter().map(renumber).collect()
}
