//! Tests sequence diagrams against the trace, and checks that their text fits.

use monscope_core::input::read;
use monscope_core::mon::{Kind, Span, Time};
use monscope_core::player::Player;
use monscope_core::player::phases::Phases;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::scenario::{Scenario, gallery};
use monscope_core::sim::{Event, EventKind};
use monscope_core::text::Lang;

use super::labels::Labels;
use super::rows::{DeliveryOutcome, GapEnd, RowContent};
use super::*;
use crate::draw::text_width::text_width;
use crate::draw::{Anchor, Form, Palette};

fn parse_scenario(text: &str) -> Scenario {
    read(text).expect("a valid scenario")
}

fn failover_scenario(monitor_count: usize) -> Scenario {
    parse_scenario(&format!("monitors {monitor_count}\nat 12s kill a"))
}

fn build_layout(sequence: &Sequence, width: f32, lang: Lang, is_expanded: bool) -> SequenceLayout {
    let expanded_rows = is_expanded.then(|| sequence.rows.iter().map(|row| row.event.get()).collect());
    SequenceLayout::new(
        sequence,
        &SequenceOptions { width, text_scale: 0.9, lang, is_touch: is_expanded, expanded_rows },
    )
}

fn describe_rows(sequence: &Sequence) -> Vec<String> {
    sequence.rows.iter().map(|row| Labels { sequence, lang: Lang::En }.describe_row(row)).collect()
}

#[test]
fn failover_rows_describe_each_step() {
    let rows = describe_rows(&Sequence::from_scenario(&gallery::first(), None, None));
    let rows: Vec<_> = rows.iter().filter_map(|row| Some(row.split_once(": ")?.1)).collect();
    assert_eq!(rows.len(), 14, "{rows:#?}");
    assert_eq!(rows[..3], ["kill mon.a", "7.3 s until mon.b's lease timeout fires", "16 probes (4 lost), 12 replies"]);
    assert_eq!(rows[3], "propose 5 from mon.b to mon.a, mon.c, mon.d and mon.e; lost on the way to mon.a");
    assert_eq!(
        rows[9..],
        [
            "ack 5 from mon.e to mon.b; 4 of 5 votes, 3 needed",
            "4.9 s until mon.b's election timer fires; it has no vote from mon.a",
            "victory 6 from mon.b to mon.c, mon.d and mon.e",
            "Paxos: 3 collect, 3 last, 3 lease",
            "quorum b c d e",
        ]
    );
}

/// Asserts that a diagram matches the events of a separate simulation of the same scenario.
fn check_against_trace(name: &str, scenario: &Scenario, sequence: &Sequence) {
    let mut player = Player::new(scenario.clone());
    let end_time =
        sequence.rows.iter().map(|row| row.at).chain(sequence.messages.iter().map(|message| message.at)).max();
    let end_time = end_time.expect("the diagram has rows");
    player.advance_to(end_time + Span::from_secs(3));
    let events = player.events();
    let events_from = |first_id: u32| &events[first_id as usize - 1..];
    let events_caused_by = |cause: &Event, kind| {
        let cause = cause.id;
        events_from(cause.get()).iter().filter(move |event| event.cause == Some(cause) && event.kind == kind)
    };
    for message in &sequence.messages {
        for transfer in &message.transfers {
            let expected_send =
                (EventKind::Send, Some(message.kind), message.epoch, Some(transfer.from), Some(transfer.to));
            let is_matching_send = |event: &&Event| {
                (event.kind, event.message, event.message_epoch, event.mon, event.peer) == expected_send
            };
            let send = events_from(message.event.get()).iter().find(is_matching_send).expect("each copy was sent");
            assert!(send.at == message.at || message.is_merged(), "{name}: {message:?}");
            let find_delivery = || events_caused_by(send, EventKind::Deliver).next();
            let is_acked = |delivery: &Event| {
                let mut step_events = events_from(delivery.id.get()).iter().take_while(|event| event.at == delivery.at);
                step_events.any(|event| {
                    (event.cause, event.kind, event.message) == (Some(delivery.id), EventKind::Send, Some(Kind::Ack))
                })
            };
            let matches_trace = match transfer.outcome {
                DeliveryOutcome::Received => {
                    find_delivery().is_some_and(|event| message.kind != Kind::Propose || is_acked(event))
                }
                DeliveryOutcome::Unanswered => find_delivery().is_some_and(|event| !is_acked(event)),
                DeliveryOutcome::Lost => events_caused_by(send, EventKind::Drop).next().is_some(),
                DeliveryOutcome::Undelivered => find_delivery().is_none_or(|event| event.at > end_time),
            };
            assert!(matches_trace, "{name}: {transfer:?} of {message:?}");
        }
        if let (Some(votes), Some(ack)) = (&message.votes, message.transfers.first()) {
            assert!(votes.voters.contains(ack.from) && votes.voters.contains(ack.to), "{name}: {message:?}");
            assert!(votes.voters.is_subset(votes.eligible_voters), "{name}: {message:?}");
        }
    }
    assert!(sequence.rows.is_sorted_by_key(|row| row.at), "{name}");
    for row in &sequence.rows {
        let context = format!("{name}: {row:?}");
        let RowContent::Gap { span, end } = &row.content else {
            assert_eq!(events_from(row.event.get())[0].at, row.at, "{context}");
            if let RowContent::Quorum(members) = &row.content {
                let mut victories =
                    events.iter().filter(|event| event.kind == EventKind::Victory && event.at <= row.at);
                assert!(victories.any(|victory| victory.quorum.len() == members.len()), "{context}");
            }
            continue;
        };
        let gap_end_time = row.at + *span;
        assert!(
            sequence.messages.iter().all(|message| message.at <= row.at || message.at >= gap_end_time),
            "{context}"
        );
        let mut events_at_gap_end = events.iter().filter(|event| event.at == gap_end_time);
        match end {
            GapEnd::Timer { monitor, timer, missing_voters } => {
                assert!(
                    events_at_gap_end.clone().any(|event| (event.mon, event.timer) == (Some(*monitor), Some(*timer))),
                    "{context}"
                );
                // The winner's quorum consists of all monitors that are not listed as missing.
                if let Some(victory) =
                    events_at_gap_end.find(|event| (event.kind, event.mon) == (EventKind::Victory, Some(*monitor)))
                {
                    let mut replay = Player::new(scenario.clone());
                    replay.advance_to(gap_end_time);
                    let monmap_size = replay.world().monitor(*monitor).monmap.len();
                    assert_eq!(victory.quorum.len() + missing_voters.len(), monmap_size, "{context}");
                }
            }
            GapEnd::Arrival(monitor, kind) => {
                assert!(
                    events_at_gap_end.any(|event| (event.mon, event.message) == (Some(*monitor), Some(*kind))),
                    "{context}"
                );
            }
            GapEnd::Other => assert!(events_at_gap_end.next().is_some(), "{context}"),
        }
    }
    // Every election message must be drawn, unless its sender is listed as hidden.
    let first_event = sequence.rows[0].event.get();
    let is_election_kind = |kind| matches!(kind, Kind::Propose | Kind::Ack | Kind::Victory | Kind::Nak);
    let election_sends = events_from(first_event).iter().filter(|event| {
        event.kind == EventKind::Send && event.at < end_time && event.message.is_some_and(is_election_kind)
    });
    let drawn_count = sequence
        .messages
        .iter()
        .filter(|message| is_election_kind(message.kind))
        .map(|message| message.transfers.len())
        .sum();
    assert!(
        election_sends.filter(|event| event.mon.is_some_and(|mon| !sequence.hidden_monitors.contains(mon))).count()
            <= drawn_count,
        "{name}"
    );
}

fn check_text_fits(name: &str, layout: &SequenceLayout) {
    for shape in layout.header.iter().chain(&layout.body) {
        let (Form::Text(line, weight, anchor), [x, y, size, _]) = (&shape.form, shape.at[0]) else { continue };
        let width = text_width(line.text().trim_end(), size, *weight > 400, 0.9);
        let left = match anchor {
            Anchor::Start => x,
            Anchor::Middle => x - width / 2.0,
            Anchor::End => x - width,
        };
        let fits = left >= 0.0 && left + width <= layout.size.0 + 0.5 && y <= layout.size.1;
        assert!(fits && size >= 12.0 && !line.text().contains('{'), "{name}, {:?}: {line:?}", layout.size);
    }
}

#[test]
fn rows_match_the_trace_and_their_text_fits() {
    let gallery_scenarios = GALLERY.iter().map(|entry| (entry.slug.to_owned(), entry.scenario()));
    let failovers = [2, 3, 9, 13].map(|count| (format!("{count} monitors"), failover_scenario(count)));
    for (name, scenario) in gallery_scenarios.chain(failovers) {
        for (from, to) in [(None, None), (Some(Time::ZERO), Some(Time::from_ms(45_000)))] {
            let sequence = Sequence::from_scenario(&scenario, from, to);
            // A single monitor leads without an election.
            assert_eq!(sequence.is_empty(), scenario.monitors.len() == 1, "{name}");
            if sequence.is_empty() {
                continue;
            }
            check_against_trace(&name, &scenario, &sequence);
            for (width, lang, is_expanded) in
                [(360.0, Lang::Zh, false), (416.0, Lang::En, true), (700.0, Lang::En, false)]
            {
                check_text_fits(&name, &build_layout(&sequence, width, lang, is_expanded));
            }
        }
    }
}

#[test]
fn a_large_cluster_shares_lifelines_and_rows() {
    let layout = build_layout(&Sequence::from_scenario(&failover_scenario(31), None, None), 360.0, Lang::En, false);
    check_text_fits("31 monitors", &layout);
    let svg = layout.to_svg("<b>", Lang::En, &Palette::default());
    for text in
        [">29 voters<", ">29 × ack 5<", "30 of 31 votes, 16 needed", "Sequence diagram: &lt;b&gt;</title><desc>"]
    {
        assert!(svg.contains(text), "{text}");
    }
    assert!(layout.areas.len() <= 12, "{:#?}", layout.areas);
}

#[test]
fn election_storm_is_truncated_with_a_footnote() {
    let storm = parse_scenario("monitors 3\nat 12s kill a b");
    let sequence = Sequence::from_scenario(&storm, None, None);
    assert_eq!(
        build_layout(&sequence, 700.0, Lang::En, false).footnotes,
        ["Later rounds are omitted: a diagram shows at most 6."]
    );

    let mut player = Player::new(storm);
    player.advance_to(Time::from_ms(60_000));
    let phases = Phases::new(&player);
    let sequence = Sequence::new(&player, &phases, &SequenceRounds::current(&phases, &player));
    assert!(sequence.omits_earlier_rounds && sequence.omits_later_rounds);
    assert!(sequence.current_row(&phases, &player).is_some());
}

#[test]
fn seeking_to_a_row_makes_it_current() {
    let mut player = Player::new(gallery::first());
    player.advance_to(Time::from_ms(13_000));
    let mut phases = Phases::new(&player);
    let rounds = SequenceRounds::current(&phases, &player);
    let sequence = Sequence::new(&player, &phases, &rounds);
    // Skip the last two rows: the first Paxos message is sent in the same step as the victory, so a seek by time cannot
    // separate them.
    for (index, row) in sequence.rows.iter().enumerate().take(sequence.rows.len() - 2) {
        player.seek(row.seek_target().at);
        phases.update(&player);
        assert_eq!(SequenceRounds::current(&phases, &player), rounds);
        assert_eq!(sequence.current_row(&phases, &player), Some(index));
    }
}

#[test]
fn nothing_after_a_question_is_shown() {
    let mut lesson = gallery::first();
    lesson.questions = parse_scenario("monitors 5\nask 19.39s \"Who wins?\" \"b\"* \"c\"").questions;
    let mut player = Player::new(lesson);
    player.hold_at_question_from(Time::ZERO);
    player.advance_to(Time::from_ms(13_000));
    let phases = Phases::new(&player);
    let sequence = Sequence::new(&player, &phases, &SequenceRounds::current(&phases, &player));
    assert!(sequence.rows.iter().all(|row| row.at <= Time::from_ms(19_390)), "{:#?}", describe_rows(&sequence));
    let proposals: Vec<_> = sequence.messages.iter().filter(|message| message.kind == Kind::Propose).collect();
    assert_eq!(proposals.len(), 4);
    assert!(proposals.iter().all(|proposal| proposal.is_emphasized), "emphasis would give away the winner");
}

#[test]
fn vote_count_rises_even_if_acks_arrive_out_of_order() {
    for seed in 0..20 {
        let scenario = parse_scenario(&format!("monitors 5\nseed {seed}\nlatency 20ms..60ms\nat 12s kill a"));
        let sequence = Sequence::from_scenario(&scenario, None, None);
        let mut counts = [1; 5];
        for message in &sequence.messages {
            // A candidate that starts over discards its votes.
            if message.kind == Kind::Propose {
                counts[message.sender.index()] = 1;
            }
            if let Some(votes) = &message.votes {
                let previous = std::mem::replace(&mut counts[message.transfers[0].to.index()], votes.voters.len());
                assert!(votes.voters.len() >= previous, "seed {seed}: {:#?}", describe_rows(&sequence));
            }
        }
        assert_eq!(counts[1], 4, "seed {seed}");
    }
}

#[test]
fn header_draws_the_former_leader_like_the_other_monitors() {
    let layout = build_layout(&Sequence::from_scenario(&gallery::first(), None, None), 416.0, Lang::En, false);
    let circles: Vec<_> = layout.header.iter().filter(|shape| !matches!(shape.form, Form::Text(..))).collect();
    assert_eq!(circles.len(), 5);
    assert!(circles.iter().all(|circle| circle.pen == circles[0].pen));
}

fn current_sequence(player: &Player, phases: &Phases) -> Sequence {
    Sequence::new(player, phases, &SequenceRounds::current(phases, player))
}

#[test]
fn header_shows_the_ranks_that_decided_the_election() {
    for (action, expected) in [("remove a", &[None, Some(0), Some(1)][..]), ("boot d", &[0, 1, 2, 3].map(Some))] {
        let mut player = Player::new(parse_scenario(&format!("monitors 3\nat 10s {action}")));
        player.advance_to(Time::from_ms(40_000));
        let sequence = current_sequence(&player, &Phases::new(&player));
        let ranks: Vec<_> = sequence.participants.iter().map(|participant| participant.rank).collect();
        assert_eq!(ranks, expected, "{action}");
    }
}

#[test]
fn current_row_matches_the_cluster_when_seeking_backward() {
    for action in ["kill a", "kill e", "kill a b c", "kill a b c d e", "partition a b | c d e", "cut a - b"] {
        let mut player = Player::new(parse_scenario(&format!("monitors 5\nat 10s {action}")));
        player.advance_to(Time::from_ms(40_000));
        let mut phases = Phases::new(&player);
        for seconds in (1..40).rev().step_by(2) {
            player.seek(Time::from_ms(seconds * 1_000));
            phases.update(&player);
            let (sequence, context) = (current_sequence(&player, &phases), format!("{action}, at {seconds} s"));
            let row = sequence.current_row(&phases, &player).map(|index| &sequence.rows[index]);
            assert_eq!(row.is_none(), action == "kill a b c d e" && seconds > 10, "{context}");
            let Some(row) = row else { continue };
            assert!(row.at <= player.now(), "{context}");
            match &row.content {
                RowContent::Quorum(members) => {
                    assert!(members.iter().all(|mon| player.world().monitor(mon).state.in_quorum()), "{context}");
                }
                // Captions count the votes only while a candidate is waiting.
                RowContent::Gap { end: GapEnd::Timer { monitor, missing_voters, .. }, .. }
                    if !missing_voters.is_empty() =>
                {
                    let elector = &player.world().monitor(*monitor).elector;
                    let acks = sequence.messages.iter().filter(|message| {
                        (message.kind, message.epoch) == (Kind::Ack, elector.epoch())
                            && message.at <= row.at
                            && message.transfers[0].to == *monitor
                    });
                    let tally = acks.rev().find_map(|ack| ack.votes.as_ref()).map_or(1, |votes| votes.voters.len());
                    assert_eq!(tally, elector.voters().len(), "{context}");
                }
                _ => {}
            }
        }
    }
}
