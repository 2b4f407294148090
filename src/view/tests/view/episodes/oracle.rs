//! Checks episodes against the trace and against a much longer run.

use monscope_core::mon::paxos::Phase;
use monscope_core::mon::{Branch, ElectionRule, Kind, MonId, RankSet, Span, State, Strategy, Timer};
use monscope_core::player::Player;
use monscope_core::player::episodes::Episode;
use monscope_core::player::episodes::conclusion::Outcome;
use monscope_core::player::episodes::step::{
    Contest, Decision, PeerStatus, ProbeReason, ProposalReason, Remark, Step, StepKind,
};
use monscope_core::player::episodes::votes::Advantage;
use monscope_core::player::phases::Phases;
use monscope_core::sim::{Action, Event, EventKind, LinkState, MonSet, Property, Session, Share, World};
use monscope_core::text::Lang;
use monscope_view::episodes::{EpisodeText, captions};
use monscope_view::stage::headline::stage_verdict;
use monscope_view::stage::scene::Scene;
use monscope_view::stage::scene_of_player::gather;
use monscope_view::timeline::phase_bar::PhaseBar;

use super::votes;

/// Returns ten times the period after which victories count as repeated elections: 1,200 s with default settings.
pub(super) fn long_run_duration(player: &Player) -> Span {
    let world = player.world();
    let timeouts = world.monitors().iter().map(|it| it.options.mon_lease.max(it.options.mon_election_timeout));
    let uses_scores = world.monitors().iter().any(|it| it.monmap.rules.strategy == Strategy::Connectivity);
    Span(timeouts.max().expect("a monitor").0 * 240 * if uses_scores { 3 } else { 1 })
}

pub(super) fn resolve_ranks(world: &World, mon: MonId, ranks: RankSet) -> MonSet {
    ranks.iter().filter_map(|rank| world.owner(world.monitor(mon).monmap.addr(rank)?)).collect()
}

/// Moves `player` to a step, and compares the step with the events and the state there.
pub(super) fn is_step_true(step: &Step, player: &mut Player) -> bool {
    assert!(player.go_to_event(step.event));
    let (world, event) = (player.world(), player.known_event(step.event).expect("a recorded event"));
    let monitor = world.monitor(step.mon);
    let effects = || player.events().iter().rev().take_while(|it| it.id > step.event);
    let is_send = |it: &Event, kind| it.kind == EventKind::Send && it.message == Some(kind);
    let sent = |kind| effects().find(|it| is_send(it, kind) && it.mon == Some(step.mon));
    let size = monitor.monmap.len();
    let is_off = |rule| player.scenario().rules_off.contains(rule);
    let before = || player.replay_event(step.event).expect("a handled event").before;
    let is_round_true = |round| {
        let victory = effects().find(|it| it.kind == EventKind::Victory);
        let ranks = match step.kind {
            StepKind::Acked { .. } | StepKind::Waiting { .. } => monitor.elector.voters(),
            _ => victory.map_or_else(|| before().elector.voters(), |victory| victory.quorum),
        };
        votes::is_round_true(round, ranks.len(), resolve_ranks(world, step.mon, ranks), player)
    };
    event.at == step.at
        && step.round.as_ref().is_none_or(is_round_true)
        && step.remarks.iter().all(|remark| is_remark_true(*remark, step, player))
        && match step.kind {
            StepKind::NoEffect(index) => event.script_index() == Some(index) && effects().count() == 0,
            StepKind::Undetected(mons) => {
                !mons.is_empty()
                    && mons.iter().all(|mon| world.monitor(mon).state.in_quorum())
                    && !effects().any(|it| is_send(it, Kind::Propose))
            }
            StepKind::TimedOut { timer, length, awaited } => {
                let armed_at = event.cause.and_then(|id| player.known_event(id)).expect("an armed timer").at;
                event.timer == Some(timer)
                    && sent(Kind::Probe).is_some()
                    && event.at.since(armed_at) >= length
                    && (!awaited.is_empty() || timer == Timer::Collect)
                    && (timer != Timer::LeaseAck
                        || resolve_ranks(world, step.mon, before().paxos.acked_lease).0 & awaited.0 == 0)
            }
            StepKind::TimedOutAfterJump { is_early } => {
                let armed = event.timer.and_then(|timer| before().armed(timer)).expect("an armed timer");
                let options = &monitor.options;
                let configured = if event.timer == Some(Timer::Sync) {
                    options.mon_sync_timeout
                } else {
                    options.mon_lease.times_milli(2_000)
                };
                sent(Kind::Probe).is_some()
                    && world.process(step.mon).jump.is_some()
                    && is_early == (armed.length < configured)
            }
            StepKind::Probed(reason) => {
                sent(Kind::Probe).is_some() && (reason == ProbeReason::Started) == (event.kind == EventKind::Boot)
            }
            StepKind::FoundTooFew { found, needed } => {
                (monitor.state, needed) == (State::Probing, size / 2 + 1)
                    && (1..needed).contains(&found)
                    && !is_off(ElectionRule::Majority)
            }
            StepKind::Proposed(reason) => {
                let peer_rank = step.peer.and_then(|peer| monitor.monmap.rank_of_addr(world.monitor(peer).addr));
                (size == 1 || effects().any(|it| is_send(it, Kind::Propose) && it.message_epoch == step.epoch))
                    && match reason {
                        ProposalReason::Exit => !monitor.elector.participating(),
                        ProposalReason::Enter => event.kind == EventKind::Command,
                        ProposalReason::FoundMajority => {
                            event.message == Some(Kind::ProbeReply) && before().outside_quorum.len() >= size / 2
                        }
                        ProposalReason::FoundNoPeer => {
                            event.timer == Some(Timer::Probe) && before().outside_quorum.len() == 1
                        }
                        ProposalReason::FoundPeer | ProposalReason::FoundQuorum | ProposalReason::FoundOwnQuorum => {
                            event.message == Some(Kind::ProbeReply)
                        }
                        ProposalReason::Outranks(Advantage::Rank | Advantage::RankAtEqualScore) => {
                            monitor.rank < peer_rank
                        }
                        ProposalReason::Outranks(Advantage::Eligibility) => {
                            peer_rank.is_some_and(|rank| monitor.monmap.disallowed_leaders().contains(rank))
                        }
                        ProposalReason::NewerAck => {
                            event.message == Some(Kind::Ack) && event.message_epoch > event.epoch_before
                        }
                        ProposalReason::NewMonmap => monitor.monmap.epoch > before().monmap.epoch,
                        ProposalReason::Outranks(Advantage::Score) | ProposalReason::ChangedScores => {
                            event.message == Some(Kind::Propose)
                        }
                        ProposalReason::Outsider => {
                            event.epoch_before + 1 == step.epoch
                                && peer_rank.is_none_or(|rank| !before().quorum.contains(rank))
                        }
                        ProposalReason::NoVictory(candidate, _) => {
                            candidate
                                == resolve_ranks(world, step.mon, before().elector.leader_acked().into_iter().collect())
                                    .iter()
                                    .next()
                                && event.timer == Some(Timer::Election)
                                && !before().elector.electing_me()
                        }
                        ProposalReason::NoMajority => (1..=size / 2).contains(&before().elector.voters().len()),
                        ProposalReason::UnexpectedVictory | ProposalReason::WeakerWinner => {
                            event.message == Some(Kind::Victory)
                        }
                        ProposalReason::Unknown => true,
                    }
            }
            StepKind::Acked { voters, blocked, is_ignored, .. } => {
                let is_ack =
                    |it: &&Event| is_send(it, Kind::Ack) && (it.peer, it.message_epoch) == (Some(step.mon), step.epoch);
                let is_counted = |voter| {
                    monitor.elector.epoch() == step.epoch
                        && resolve_ranks(world, step.mon, monitor.elector.voters()).contains(voter)
                };
                let recent = || player.events().iter().rev().take_while(|it| step.at.since(it.at) < Span::from_ms(500));
                !voters.is_empty()
                    && voters.iter().all(|voter| recent().filter(is_ack).any(|it| it.mon == Some(voter)))
                    && blocked.iter().all(|voter| voters.contains(voter) && !is_counted(voter))
                    && (!is_ignored || world.process(step.mon).exited_by.is_some())
            }
            StepKind::Waiting { .. } => step.round.is_some() && monitor.elector.electing_me(),
            StepKind::DelayedProposal { quorum_epoch } => {
                let sender = step.peer.expect("a sender");
                let is_later_victory =
                    |it: &Event| (it.kind, it.mon) == (EventKind::Victory, step.peer) && Some(it.epoch) > quorum_epoch;
                event.message == Some(Kind::Propose)
                    && world.monitor(sender).elector.epoch() == step.epoch
                    && (quorum_epoch.is_none() || !player.events().iter().any(is_later_victory))
            }
            StepKind::AckedLate => {
                let candidate = &world.monitor(step.peer.expect("a candidate")).elector;
                sent(Kind::Ack).is_some()
                    && !(candidate.electing_me() && candidate.participating() && candidate.epoch() == step.epoch)
            }
            StepKind::Folded { rounds, victories, winners } => {
                let has_won =
                    |mon| player.events().iter().any(|it| (it.kind, it.mon) == (EventKind::Victory, Some(mon)));
                step.round.is_some() && (winners.len()..=rounds).contains(&victories) && winners.iter().all(has_won)
            }
            StepKind::AwaitingVictory { candidate } => {
                monitor.elector.leader_acked() == monitor.monmap.rank_of_addr(world.monitor(candidate).addr)
            }
            StepKind::Won { quorum, monmap_size, contest, is_immediate } => {
                let has_won = |mon| {
                    player
                        .events()
                        .iter()
                        .rfind(|it| (it.kind, it.mon, it.epoch) == (EventKind::Victory, Some(mon), step.epoch))
                };
                has_won(step.mon).is_some_and(|it| it.id > step.event && it.quorum.len() == quorum.len())
                    && is_immediate == (event.kind != EventKind::Timer)
                    && match quorum.len() {
                        _ if monmap_size == 1 => true,
                        votes if votes <= monmap_size / 2 => is_off(ElectionRule::Majority) && !is_immediate,
                        votes => is_immediate == (votes == monmap_size || is_off(ElectionRule::WaitForAll)),
                    }
                    && match contest {
                        Contest::Uncontested => true,
                        Contest::Rival(rival) => [rival, step.mon]
                            .iter()
                            .all(|mon| has_won(*mon).is_some_and(|it| it.quorum.len() > size / 2)),
                        Contest::Outdated(epoch) => {
                            quorum.iter().any(|mon| world.monitor(mon).elector.epoch() == epoch)
                        }
                    }
            }
            StepKind::Recovering => monitor.state == State::Leader,
            StepKind::Committing => sent(Kind::Begin).is_some(),
            StepKind::Decided(Decision::Abort(_) | Decision::ExitAfterNak | Decision::ExitAfterRemoval) => {
                !world.process(step.mon).up
            }
            StepKind::Decided(Decision::Synchronize) => monitor.state == State::Synchronizing,
            StepKind::Decided(Decision::CommitMonmap) => monitor.monmap.epoch > before().monmap.epoch,
            StepKind::Decided(Decision::CommitUpdate) => {
                monitor.store.paxos.last_committed > before().store.paxos.last_committed
            }
            StepKind::Decided(Decision::CommitConflict(version)) => {
                // The invariant does not apply once a store has been wiped.
                let has_wipe = player.scenario().script.iter().any(|it| matches!(it.action, Action::Wipe(..)));
                let is_violation =
                    |it: &Event| it.violated_property() == Some(Property::Committed) && !it.is_due_to_duplicate();
                monitor.store.paxos.last_committed == version && (has_wipe || effects().any(is_violation))
            }
            StepKind::Decided(Decision::IgnoreOutsider) => {
                event.message_epoch < step.epoch && monitor.elector.epoch() == step.epoch && effects().count() == 0
            }
            StepKind::Decided(Decision::ForwardRequest) => monitor.state == State::Peon,
            StepKind::Decided(Decision::QueueRequest) => !monitor.state.in_quorum(),
            StepKind::Decided(_) => event.mon == Some(step.mon) && event.branch().is_some(),
        }
}

fn is_remark_true(remark: Remark, step: &Step, player: &Player) -> bool {
    let world = player.world();
    let events_of = |mon| player.events().iter().rev().filter(move |it| it.mon == Some(mon));
    let sent_by = |mon, kind| events_of(mon).filter(move |it| (it.kind, it.message) == (EventKind::Send, Some(kind)));
    let last_victory = |mon| events_of(mon).find(|it| it.kind == EventKind::Victory);
    match remark {
        Remark::Likewise(mons) => {
            let mut later = player.clone();
            later.advance_to(step.at);
            let recent = || later.events().iter().rev().take_while(|it| step.at.since(it.at) < Span::from_secs(1));
            mons.iter().all(|mon| recent().any(|it| (it.mon, it.state) == (Some(mon), State::Probing)))
        }
        Remark::WasPaused => player.script().iter().any(|entry| entry.at == step.at),
        Remark::InMinority => {
            let is_connected = |peer: &MonId| world.wire().link(step.mon, *peer).cut_by.is_none();
            let voters = world.by_addr().filter(|mon| world.monmap_rank(*mon).is_some()).filter(is_connected);
            voters.count() < world.monitor(step.mon).monmap.majority()
        }
        Remark::SteppedDown(mon) => {
            events_of(mon).any(|it| (it.state_before, it.state) == (State::Leader, State::Electing))
        }
        Remark::OutrankedEarlier(mon, weaker) => {
            step.peer == Some(mon) && sent_by(weaker, Kind::Propose).any(|it| it.peer == Some(mon))
        }
        Remark::OldMonmap => world.monitors().iter().any(|it| it.monmap.epoch > world.monitor(step.mon).monmap.epoch),
        Remark::SlowerRival(rival, voters) => {
            !voters.is_empty()
                && voters.iter().all(|it| it == rival || sent_by(it, Kind::Ack).any(|ack| ack.peer == Some(rival)))
                && world.monitor(rival).elector.voters().len() > world.monitor(rival).monmap.len() / 2
                && sent_by(rival, Kind::Propose).next().is_some_and(|it| it.message_epoch + 1 == step.epoch)
        }
        Remark::DelayedAck(voter) => sent_by(voter, Kind::Ack).any(|it| {
            it.message_epoch + 1 == step.epoch
                && (step.at.since(it.at) >= Span::from_secs(1) || world.wire().link(voter, step.mon).last_cut.is_some())
        }),
        Remark::MarkedDown(peer) => {
            world.has_taken(Branch::C5Degrade, None)
                && resolve_ranks(world, step.mon, world.monitor(step.mon).monmap.disallowed_leaders()).contains(peer)
        }
        Remark::Reordered => world.wire().counts()[Kind::Victory as usize] > 0,
        Remark::Backoff => world.wire().session() == Session::Messenger,
        Remark::SlowProposal(sender, voter) => sent_by(sender, Kind::Propose)
            .any(|it| it.peer == Some(voter) && step.at.since(it.at) >= Span::from_secs(1)),
        Remark::AbandonedRound => player.current_round(step.mon).is_none(),
        Remark::ScoreDisagreement => world.has_taken(Branch::AConn7b2, None) || world.has_taken(Branch::AConn6b, None),
        Remark::LaterRounds(sender, epoch) => world.monitor(sender).elector.epoch() == epoch,
        Remark::ScoresChanged(voters) => {
            voters.iter().all(|voter| sent_by(voter, Kind::Ack).any(|it| it.peer == Some(step.mon)))
        }
        Remark::LowerScore(voter, _) => {
            world.monitor(voter).rank < world.monitor(step.mon).rank
                && sent_by(voter, Kind::Ack).any(|it| it.peer == Some(step.mon))
        }
        Remark::RaisedEpoch(mons, epoch) => {
            let latest = |mon| sent_by(mon, Kind::Propose).map(|it| it.message_epoch).find(|it| *it < step.epoch);
            mons.iter().all(|mon| latest(mon).is_some()) && mons.iter().filter_map(latest).max() == Some(epoch)
        }
        Remark::LostVoters(mons) => mons.iter().all(|mon| {
            let is_cut = world.wire().cuts().any(|cut| cut == (mon, step.mon) || cut == (step.mon, mon));
            (is_cut || !world.process(mon).up || world.process(mon).paused_by.is_some())
                && sent_by(mon, Kind::Ack).any(|it| (it.peer, it.message_epoch + 1) == (Some(step.mon), step.epoch))
        }),
        Remark::EarlierProbe => player.known_event(step.event).is_some_and(|it| {
            (it.mon, it.state_before, it.message) == (Some(step.mon), State::Probing, Some(Kind::ProbeReply))
        }),
        Remark::ProposedAt(at, epoch, weaker) => events_of(step.mon)
            .any(|it| weaker.is_none_or(|mon| it.peer == Some(mon)) && (it.at, it.epoch) == (at, epoch)),
        // The leader keeps its quorum until the monmap is committed.
        Remark::NewMonmap => {
            (world.monitor(step.mon).state != State::Leader) == (step.kind == StepKind::Decided(Decision::CommitMonmap))
        }
        Remark::Rival(rival) => last_victory(rival).is_some() && last_victory(step.mon).is_some(),
        Remark::LeftQuorum(mons) => mons
            .iter()
            .map(|mon| world.monitor(mon))
            .all(|it| (it.state, it.elector.epoch()) != (State::Peon, step.epoch)),
        Remark::MissedEpoch(epoch) => step.epoch < epoch && player.events().iter().rev().any(|it| it.epoch == epoch),
        Remark::Peer(peer, status) => match status {
            PeerStatus::Unreachable(_) => [(peer, step.mon), (step.mon, peer)].iter().any(|&(from, to)| {
                let link = world.wire().link(from, to);
                link.cut_by.is_some()
                    || link.filter.is_some()
                    || world.wire().state_of(step.at, from, to) != LinkState::Open
            }),
            PeerStatus::Slow(_) => world
                .wire()
                .scheduled_flights()
                .any(|it| [it.message.from, it.to].contains(&peer) && it.due >= Some(it.sent + Span::from_secs(1))),
            PeerStatus::Follows(other) => sent_by(peer, Kind::Ack).any(|it| it.peer == Some(other)),
            PeerStatus::Down => !world.process(peer).up,
            PeerStatus::Paused => world.process(peer).paused_by.is_some(),
            // Only a voter depends on a monitor that ignores acks. A cut explains any other silence.
            PeerStatus::Exited => {
                let is_voter = player.known_event(step.event).is_some_and(|it| it.timer == Some(Timer::Election));
                world.process(peer).exited_by.is_some()
                    && (is_voter || world.wire().link(peer, step.mon).cut_by.is_none())
            }
            PeerStatus::AckCycle(mons) => mons
                .iter()
                .all(|mon| sent_by(mon, Kind::Ack).next().and_then(|ack| ack.peer).is_some_and(|it| mons.contains(it))),
            PeerStatus::Lossy => world.wire().link(peer, step.mon).loss > Share::NONE,
            PeerStatus::Probing => world.monitor(peer).state.is_searching(),
            PeerStatus::Candidate(epoch) => {
                sent_by(peer, Kind::Propose).next().is_some_and(|it| it.message_epoch == epoch)
            }
            PeerStatus::WonWithout => {
                last_victory(peer).is_some_and(|it| !resolve_ranks(world, peer, it.quorum).contains(step.mon))
            }
            PeerStatus::VictoryMissing => {
                let send = sent_by(peer, Kind::Victory).find(|it| it.peer == Some(step.mon));
                send.is_some_and(|send| !events_of(step.mon).any(|it| it.cause == Some(send.id)))
            }
            PeerStatus::VictoryInFlight => world.wire().scheduled_flights().any(|it| {
                (it.message.from, it.to, it.message.body.kind()) == (peer, step.mon, Kind::Victory)
                    && it.due < Some(it.sent + Span::from_secs(1))
            }),
            PeerStatus::WonEarlier(epoch) => events_of(step.mon).any(|it| {
                (it.message, it.peer, it.message_epoch) == (Some(Kind::Victory), Some(peer), epoch) && it.epoch > epoch
            }),
            PeerStatus::AwaitingPaxos(peons) => {
                !peons.contains(peer) && world.monitor(peer).paxos.phase != Phase::Active
            }
        },
    }
}

/// Continues the run without further actions, and classifies its outcome.
pub(super) fn long_run_outcome(player: &Player, settling_time: Span) -> Outcome {
    let settled = player.fork_until(player.now() + settling_time);
    let middle = settled.fork_until(player.now() + long_run_duration(player).times_milli(800));
    let end = middle.fork_until(player.now() + long_run_duration(player));
    let [settled, middle, end] = [&settled, &middle, &end].map(Player::world);
    match end.serving() {
        _ if end.victories() > middle.victories() => Outcome::RepeatedElections,
        _ if end.victories() > settled.victories() || end.serving() != settled.serving() => Outcome::Undecided,
        Some(_) if end.serving_leaders().count() > 1 => Outcome::SeveralLeaders,
        Some(_) => Outcome::Quorum,
        None => Outcome::NoQuorum,
    }
}

pub(super) fn assert_well_formed(episode: &Episode<'_>, player: &Player) {
    assert!(episode.steps().count() <= 10);
    let sentences: Vec<_> =
        EpisodeText::new(episode, player, Lang::En).steps.iter().map(|step| step.text.text()).collect();
    let steps: Vec<_> = episode.steps().collect();
    assert!(votes::are_missing_votes_explained(&steps, &sentences.concat(), player), "{sentences:#?}");
    let is_partial_victory = |step: &&Step| match step.kind {
        StepKind::Won { quorum, monmap_size, contest: Contest::Uncontested, .. } => quorum.len() < monmap_size,
        _ => false,
    };
    let says_any = |phrases: &[&str]| phrases.iter().any(|phrase| sentences.concat().contains(phrase));
    let gives_rule = says_any(&["a majority wins", "any number of votes wins"]);
    assert!(gives_rule || !steps.iter().any(is_partial_victory), "{sentences:#?}");
    for rule in player.scenario().rules_off.iter() {
        let contradictions: &[&str] = match rule {
            ElectionRule::Majority => &["needed)", "found a majority", "no majority", "majority wins at the timeout"],
            ElectionRule::WaitForAll => &["majority wins at the timeout"],
            ElectionRule::AdmitOutsider => &["to admit it"],
            _ => &[],
        };
        assert!(!says_any(contradictions), "{sentences:#?}");
    }
    assert!(votes::is_each_ack_listed_once(&steps, player), "{sentences:#?}");
    assert!(
        episode.all_steps.is_sorted_by_key(|step| step.event) && episode.steps().is_sorted_by_key(|step| step.moment)
    );
    for lang in Lang::ALL {
        let text = EpisodeText::new(episode, player, *lang);
        for sentence in text.steps.iter().map(|step| step.text.text()).chain([text.latest(*lang)]) {
            let has_gap = ["  ", " ,", " .", "?", " 0.00 s"].iter().any(|gap| sentence.contains(gap));
            assert!(sentence.ends_with(['.', '。']) && !sentence.starts_with(' ') && !has_gap, "{sentence}");
        }
    }
}

/// Returns the headline, the caption and the current segment of the phase bar, without their numbers.
pub(super) fn screen_text(player: &Player, phases: &mut Phases) -> String {
    phases.update(player);
    phases.episodes.complete(player, 0);
    let verdict = stage_verdict(&Scene { focus: phases.focus(player), ..gather(player) }, player.now(), Lang::En);
    let lines = [verdict.headline, verdict.line, verdict.since, captions::caption(phases, player, Lang::En)];
    let bar = PhaseBar::new(player, phases);
    let segment = bar.segments[bar.current_index];
    assert!((segment.start..=segment.end).contains(&player.now()), "{bar:?} at {}", player.now());
    (lines.map(|line| line.text()).join(" / ") + " / " + &segment.kind.label(Default::default(), Lang::En))
        .replace(char::is_numeric, "")
}
