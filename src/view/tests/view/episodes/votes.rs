//! Checks each vote of a round against the candidate's `acked_me`, and each reason against the monitors' states.

use monscope_core::mon::{Kind, MonId, Monitor, Span, State, Strategy};
use monscope_core::player::Player;
use monscope_core::player::episodes::step::{ProposalReason, Step, StepKind};
use monscope_core::player::episodes::votes::{Advantage, Obstruction, Round, Vote, VoteResult};
use monscope_core::sim::{EventKind, LinkState, Loss, MonSet, Share};
use monscope_core::text::Lang;
use monscope_view::episodes::vote_rows;

use super::{analyze_episodes, play_until};

/// Checks a round at the player's position. `voters` are the monitors that the candidate has counted.
pub(super) fn is_round_true(round: &Round, voter_count: usize, voters: MonSet, player: &Player) -> bool {
    let proposer = player.replay_event(round.proposal).expect("a handled event").after;
    let members = proposer.monmap.members.iter().filter_map(|member| player.world().owner(member.addr));
    // `acked_me` holds ranks, which name the voters only while all monitors agree on the monmap.
    let has_one_monmap = player.world().monitors().iter().all(|it| it.monmap.members == proposer.monmap.members);
    (proposer.id, proposer.elector.epoch(), proposer.elector.electing_me()) == (round.candidate, round.epoch, true)
        && members.eq(round.votes.iter().map(|vote| vote.mon))
        && round.voters().len() == voter_count
        && (!has_one_monmap || round.voters() == voters)
        && round.votes.iter().all(|vote| is_vote_true(vote, round, player))
}

fn is_vote_true(vote: &Vote, round: &Round, player: &Player) -> bool {
    let (world, candidate) = (player.world(), round.candidate);
    if vote.mon == candidate {
        return (vote.result, vote.event) == (VoteResult::Counted, round.proposal);
    }
    let (event, process) = (player.known_event(vote.event).expect("a recorded event"), world.process(vote.mon));
    let is_delivery = |kind| (event.kind, event.message) == (EventKind::Deliver, Some(kind));
    let handler = || player.replay_event(vote.event).expect("a delivery");
    let rank_in = |monitor: &Monitor, mon| monitor.monmap.rank_of_addr(world.monitor(mon).addr);
    let mut effects = player.events().iter().rev().take_while(|it| it.id > vote.event);
    let has_acked =
        effects.any(|it| (it.cause, it.message, it.message_epoch) == (Some(vote.event), Some(Kind::Ack), round.epoch));
    let was_declined = is_delivery(Kind::Propose) && !has_acked;
    let is_of_round = event.id > round.proposal
        && event.message_epoch == round.epoch
        && [(event.mon, event.peer), (event.peer, event.mon)].contains(&(Some(vote.mon), Some(candidate)));
    is_of_round
        && match vote.result {
            VoteResult::Counted => is_delivery(Kind::Ack),
            VoteResult::Down => !process.up,
            VoteResult::Paused => process.paused_by.is_some() && event.kind != EventKind::Deliver,
            VoteResult::Exited => process.exited_by.is_some(),
            VoteResult::WasDown => {
                let mut at_proposal = player.clone();
                at_proposal.go_to_event(round.proposal) && !at_proposal.world().process(vote.mon).up && process.up
            }
            VoteResult::HadExited => was_declined && !handler().before.elector.participating(),
            VoteResult::Probing => was_declined && event.state_before == State::Probing,
            VoteResult::Synchronizing => was_declined && event.state_before == State::Synchronizing,
            VoteResult::Undelivered(kind, obstruction) => {
                let (from, to) = if kind == Kind::Ack { (vote.mon, candidate) } else { (candidate, vote.mon) };
                let flight = world.wire().flights().find(|flight| flight.sent_by == vote.event);
                let is_cut = world.wire().cuts().any(|cut| cut == (from, to) || cut == (to, from));
                event.message == Some(kind)
                    && match obstruction {
                        Obstruction::InFlight => flight.is_some_and(|flight| flight.due.is_some()),
                        Obstruction::Retransmitting if world.wire().link(from, to).loss == Share::ALL => {
                            flight.is_some()
                        }
                        Obstruction::SlowLink | Obstruction::Retransmitting | Obstruction::Delayed => {
                            let is_link_slow = world.wire().latency_of(from, to).1 >= Span::from_secs(1);
                            flight.is_some_and(|flight| flight.due >= Some(event.at + Span::from_secs(1)))
                                && is_link_slow == (obstruction == Obstruction::SlowLink)
                        }
                        Obstruction::Cut if event.loss == Some(Loss::EndDied) => {
                            let mut at_loss = player.clone();
                            at_loss.go_to_event(vote.event) && at_loss.world().wire().link(from, to).cut_by.is_some()
                        }
                        Obstruction::Cut => event.loss == Some(Loss::Cut) || flight.is_some() && is_cut,
                        Obstruction::Reconnecting => {
                            flight.is_some() && world.wire().state_of(world.now(), from, to) != LinkState::Open
                        }
                        Obstruction::Filtered | Obstruction::Dropped => event.loss == Some(Loss::Action),
                        Obstruction::Lost => event.loss == Some(Loss::Network),
                        Obstruction::SessionClosed => event.kind == EventKind::Drop,
                    }
            }
            VoteResult::AckIgnored => {
                is_delivery(Kind::Ack) && (event.state.is_searching() || !handler().before.elector.participating())
            }
            VoteResult::NewerEpoch(epoch) => was_declined && epoch == event.epoch_before && epoch > round.epoch,
            VoteResult::CalledElection(epoch) => was_declined && epoch == event.epoch && epoch > event.epoch_before,
            VoteResult::Outranks(advantage) => {
                let peer = handler().after;
                let uses_scores = peer.elector.modern().is_some_and(|it| it.logic.strategy == Strategy::Connectivity);
                was_declined
                    // A peer that acked in an earlier epoch does not become a candidate again.
&& (peer.elector.electing_me() || peer.elector.leader_acked() == rank_in(&peer, candidate))
                    && (advantage != Advantage::Rank) == uses_scores
                    && (advantage == Advantage::Score || peer.rank < rank_in(&peer, candidate))
            }
            VoteResult::VotedFor(other) => {
                let peer = handler().before;
                was_declined && other != candidate && peer.elector.leader_acked() == rank_in(&peer, other)
            }
            VoteResult::Disallowed | VoteResult::MarkedDown => {
                let peer = handler().before;
                was_declined
                    && rank_in(&peer, candidate).is_some_and(|it| peer.monmap.disallowed_leaders().contains(it))
            }
            VoteResult::IgnoredByScore => {
                was_declined && event.epoch % 2 == 0 && handler().before.monmap.rules.strategy == Strategy::Connectivity
            }
            VoteResult::MissingFeature => {
                let [a, b] = [vote.mon, candidate].map(|mon| world.monitor(mon));
                (a.supported, a.settings.release) != (b.supported, b.settings.release)
            }
            VoteResult::OtherMonmap => {
                let send = player.known_event(event.cause.expect("a send")).expect("a recorded event");
                let sender = player.replay_event(send.cause.expect("a handler")).expect("a handled event").after;
                sender.monmap != handler().before.monmap
            }
            VoteResult::Unauthorized => event.peer.is_some_and(|sender| !world.process(sender).capable),
        }
}

/// Returns whether the steps say why each running monitor's vote is missing from the rounds that they report on.
pub(super) fn are_missing_votes_explained(steps: &[&Step], text: &str, player: &Player) -> bool {
    let rounds =
        steps.iter().filter(|step| !matches!(step.kind, StepKind::Acked { .. })).filter_map(|it| it.round.as_ref());
    let mut rows = rounds.flat_map(|round| vote_rows(round, player, Lang::En));
    rows.all(|row| row.result == VoteResult::Counted || row.result.is_absence() || text.contains(&row.sentence))
}

/// Returns whether no monitor is named in more steps than it sent acks.
pub(super) fn is_each_ack_listed_once(steps: &[&Step], player: &Player) -> bool {
    let acks = steps.iter().flat_map(|step| {
        let voters = if let StepKind::Acked { voters, .. } = step.kind { voters } else { MonSet::EMPTY };
        voters.iter().map(|voter| (Some(voter), Some(step.mon), step.epoch))
    });
    let acks: Vec<_> = acks.collect();
    acks.iter().all(|ack| {
        let sends = player.events().iter().filter(|it| (it.kind, it.message) == (EventKind::Send, Some(Kind::Ack)));
        let send_count = sends.filter(|it| (it.mon, it.peer, it.message_epoch) == *ack).count();
        acks.iter().filter(|other| *other == ack).count() <= send_count.max(1)
    })
}

fn current_results(script: &str, seconds: u64, candidate: u8) -> Vec<VoteResult> {
    let player = play_until(script, seconds);
    let round = player.current_round(MonId(candidate)).expect(script);
    let voters: MonSet =
        player.world().monitor(round.candidate).elector.voters().iter().map(|it| MonId(it.0)).collect();
    assert!(is_round_true(&round, voters.len(), voters, &player), "{script}: {round:?}");
    round.votes.iter().map(|vote| vote.result).collect()
}

#[test]
fn each_missing_vote_has_its_reason() {
    use VoteResult::*;
    let restart = "monitors 5; at 10s kill c d e; at 43s restart c";
    assert_eq!(current_results(restart, 46, 0), [Counted, Counted, WasDown, Down, Down]);
    assert_eq!(current_results(restart, 46, 2), [NewerEpoch(13), NewerEpoch(13), Counted, Down, Down]);
    assert_eq!(current_results("monitors 3; at 10s kill a b; at 45s restart a", 46, 0), [Counted, Down, Probing]);
    let exit = "monitors 3; at 10s quorum exit b; at 12s quorum enter b";
    assert_eq!(current_results(exit, 11, 0), [Counted, Exited, Counted]);
    assert_eq!(current_results(exit, 13, 0), [Counted, HadExited, Counted]);
    assert_eq!(current_results(exit, 13, 1), [Outranks(Advantage::Rank), Counted, VotedFor(MonId(0))]);
    assert_eq!(current_results("monitors 2; at 10s quorum exit a", 11, 0), [Counted, AckIgnored]);
    for (fault, result) in [
        ("pause c", Paused),
        ("cut a -> c", Undelivered(Kind::Propose, Obstruction::Cut)),
        ("cut c -> a", Undelivered(Kind::Ack, Obstruction::Cut)),
        ("filter a - c ack", Undelivered(Kind::Ack, Obstruction::Filtered)),
        ("latency a - c 3s", Undelivered(Kind::Propose, Obstruction::SlowLink)),
        ("latency a - c 700ms", Undelivered(Kind::Ack, Obstruction::InFlight)),
        ("loss a - c 1; session messenger", Undelivered(Kind::Propose, Obstruction::Retransmitting)),
        ("loss a - c 1; session lossy", Undelivered(Kind::Propose, Obstruction::Lost)),
    ] {
        let script = format!("monitors 3; at 10s {fault}; at 10s quorum enter a");
        assert_eq!(current_results(&script, 11, 0), [Counted, Counted, result], "{fault}");
    }
    assert_eq!(play_until("monitors 3", 10).current_round(MonId(0)), None);
}

#[test]
fn a_restarted_monitor_is_the_first_to_propose_and_a_heal_lists_every_ack() {
    for seed in 0..25 {
        let last_steps = |actions: &str| {
            let player = play_until(&format!("monitors 5; seed {seed}; {actions}"), 80);
            analyze_episodes(&player).current(&player).expect("an episode").steps().cloned().collect::<Vec<_>>()
        };
        let steps = last_steps("at 10s kill a; at 40s restart a");
        let first_proposal = steps.iter().find(|step| matches!(step.kind, StepKind::Proposed(_))).expect("a proposal");
        assert_eq!(
            (first_proposal.mon, first_proposal.kind),
            (MonId(0), StepKind::Proposed(ProposalReason::FoundQuorum)),
            "seed {seed}"
        );
        let steps = last_steps("at 10s partition a b | c d e; at 45s heal");
        // mon.b acked before the heal, unless that starts a new round.
        let has_all_acks = |step: &Step| match step.kind {
            StepKind::Acked { voters, .. } => (2..5).all(|id| voters.contains(MonId(id))),
            _ => false,
        };
        assert!(steps.iter().any(has_all_acks), "seed {seed}");
    }
}

#[test]
fn the_folded_step_counts_only_the_rounds_that_have_ended() {
    let script = "monitors 5; edition modern; strategy connectivity; at 10s cut a - b; at 12s cut c - d; at 70s kill e";
    let mut player = play_until(script, 70);
    let (episodes, prior_victories, mut counts) = (analyze_episodes(&player), player.world().victories(), Vec::new());
    while !episodes.is_settled(&player) {
        player.advance_to(player.now() + Span::from_secs(1));
        let victories = episodes.current(&player).expect("an episode").steps().map(|step| match step.kind {
            StepKind::Folded { rounds, victories, .. } => {
                counts.push(rounds);
                victories
            }
            kind => usize::from(matches!(kind, StepKind::Won { .. })),
        });
        assert_eq!(victories.sum::<usize>(), (player.world().victories() - prior_victories) as usize);
    }
    counts.dedup();
    assert!(counts.len() > 3 && counts.is_sorted(), "{counts:?}");
}
