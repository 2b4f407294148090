//! Checks episodes against the trace and against a much longer run.

use monscope_core::internal::{
    Absence, Contest, Decision, EndState, Episode, LeaderReason, MonSet, Obstacle, Outcome, PhaseBar, Phases,
    ProbeReason, ProposalReason, Step, StepKind, StormCause, stage_verdict,
};
use monscope_core::mon::{Kind, MonId, RankSet, Span, State, Strategy, Timer};
use monscope_core::player::Player;
use monscope_core::sim::{Event, EventKind, World};
use monscope_core::text::Lang;
use monscope_core::view::{Scene, gather};

/// Returns ten times the period after which victories count as repeated elections: 1,200 s with default settings.
pub(super) fn long_run_duration(player: &Player) -> Span {
    let world = player.world();
    let timeouts = world.monitors().iter().map(|it| it.options.mon_lease.max(it.options.mon_election_timeout));
    let uses_scores = world.monitors().iter().any(|it| it.monmap.rules.strategy == Strategy::Connectivity);
    Span(timeouts.max().expect("a monitor").0 * 240 * if uses_scores { 3 } else { 1 })
}

fn resolve_ranks(world: &World, mon: MonId, ranks: RankSet) -> MonSet {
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
    let (size, votes_now) = (monitor.monmap.len(), monitor.elector.voters().len());
    let before = || player.look(step.event).expect("a handled event").before;
    event.at == step.at
        && match step.kind {
            StepKind::NoEffect(index) => event.index == index && effects().count() == 0,
            StepKind::Undetected => monitor.state.in_quorum() && sent(Kind::Propose).is_none(),
            StepKind::TimedOut { timer, length } => {
                let armed_at = event.cause.and_then(|id| player.known_event(id)).expect("an armed timer").at;
                event.timer == Some(timer) && sent(Kind::Probe).is_some() && event.at.since(armed_at) >= length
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
                monitor.state == State::Probing && (1..needed).contains(&found) && needed == size / 2 + 1
            }
            StepKind::Proposed(reason) => {
                let peer_rank = step.peer.and_then(|peer| monitor.monmap.rank_of_addr(world.monitor(peer).addr));
                effects().any(|it| is_send(it, Kind::Propose) && it.message_epoch == step.epoch)
                    && match reason {
                        ProposalReason::Exit => !monitor.elector.participating(),
                        ProposalReason::Enter => event.kind == EventKind::Command,
                        ProposalReason::FoundMajority | ProposalReason::FoundQuorum => {
                            event.message == Some(Kind::ProbeReply)
                        }
                        ProposalReason::LowerRank => monitor.rank < peer_rank,
                        ProposalReason::BetterCandidate => event.message == Some(Kind::Propose),
                        ProposalReason::Outsider => peer_rank.is_none_or(|rank| !before().quorum.contains(rank)),
                        ProposalReason::NoVictory => {
                            event.timer == Some(Timer::Election) && !before().elector.electing_me()
                        }
                        ProposalReason::NoMajority => (1..=size / 2).contains(&before().elector.voters().len()),
                        ProposalReason::UnexpectedVictory => event.message == Some(Kind::Victory),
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
                voters.iter().all(|voter| player.events().iter().rev().filter(is_ack).any(|it| it.mon == Some(voter)))
                    && blocked.iter().all(|voter| voters.contains(voter) && !is_counted(voter))
                    && (!is_ignored || world.process(step.mon).exited_by.is_some())
            }
            StepKind::AwaitingVotes { votes, missing, .. } => {
                votes == votes_now && votes > size / 2 && votes + missing.len() == size && !missing.is_empty()
            }
            StepKind::TooFewVotes { votes, needed } => votes == votes_now && votes < needed && needed == size / 2 + 1,
            StepKind::AwaitingVictory { candidate } => {
                monitor.elector.leader_acked() == monitor.monmap.rank_of_addr(world.monitor(candidate).addr)
            }
            StepKind::Won { quorum, monmap_size, contest } => {
                let has_won = |mon| {
                    player
                        .events()
                        .iter()
                        .rfind(|it| (it.kind, it.mon, it.epoch) == (EventKind::Victory, Some(mon), step.epoch))
                };
                has_won(step.mon).is_some_and(|it| it.id > step.event && it.quorum.len() == quorum.len())
                    && (monmap_size == 1 || (quorum.len() < monmap_size) == (event.kind == EventKind::Timer))
                    && match contest {
                        Contest::Uncontested => true,
                        Contest::Rival(rival) => has_won(rival).is_some(),
                        Contest::Outdated(epoch) => {
                            quorum.iter().any(|mon| world.monitor(mon).elector.epoch() == epoch)
                        }
                    }
            }
            StepKind::Recovering => monitor.state == State::Leader,
            StepKind::Committing => sent(Kind::Begin).is_some(),
            StepKind::Decided(Decision::Abort | Decision::ExitAfterNak | Decision::ExitAfterRemoval) => {
                !world.process(step.mon).up
            }
            StepKind::Decided(Decision::Synchronize) => monitor.state == State::Synchronizing,
            StepKind::Decided(Decision::CommitMonmap) => monitor.monmap.epoch > before().monmap.epoch,
            StepKind::Decided(Decision::CommitUpdate) => {
                monitor.store.paxos.last_committed > before().store.paxos.last_committed
            }
            StepKind::Decided(Decision::QueueRequest) => !monitor.state.in_quorum(),
            StepKind::Decided(_) => event.mon == Some(step.mon) && event.branch().is_some(),
        }
}

/// Continues the run without further actions, and classifies its outcome.
pub(super) fn long_run_outcome(player: &Player, settling_time: Span) -> Outcome {
    let settled = player.ahead(player.now() + settling_time);
    let middle = settled.ahead(player.now() + long_run_duration(player).times_milli(800));
    let end = middle.ahead(player.now() + long_run_duration(player));
    let [settled, middle, end] = [&settled, &middle, &end].map(Player::world);
    match end.serving() {
        _ if end.victories() > middle.victories() => Outcome::RepeatedElections,
        _ if end.victories() > settled.victories() || end.serving() != settled.serving() => Outcome::Undecided,
        Some(_) => Outcome::Quorum,
        None => Outcome::NoQuorum,
    }
}

/// Compares a conclusion's facts with the state at the conclusion.
pub(super) fn is_conclusion_true(result: &EndState, world: &World) -> bool {
    let is_cut = |a, b| world.wire().cuts().any(|cut| cut == (a, b) || cut == (b, a));
    let can_vote = |mon| {
        let process = world.process(mon);
        process.up && process.paused_by.is_none() && world.monitor(mon).elector.participating()
    };
    match result {
        EndState::Quorum(quorum) => {
            let leader = world.monitor(quorum.leader);
            let mut absent =
                quorum.absent.iter().flat_map(|(absence, mons)| mons.iter().map(move |mon| (absence, mon)));
            let mut lower_ranks = leader.quorum.iter().filter(|rank| Some(*rank) < leader.rank);
            world.serving() == Some(leader.id)
                && quorum.members == resolve_ranks(world, leader.id, leader.quorum)
                && (quorum.reason == LeaderReason::Score
                    || lower_ranks.all(|rank| leader.monmap.disallowed_leaders().contains(rank)))
                && absent.all(|(absence, mon)| match absence {
                    Absence::Down | Absence::Paused | Absence::Exited => !can_vote(mon),
                    Absence::Unreachable | Absence::UnreachableAndIgnored => is_cut(mon, leader.id),
                    _ => can_vote(mon),
                })
        }
        EndState::NoQuorum(Some(Obstacle::NoMajority { available, monmap_size })) => {
            let voters = world.by_addr().filter(|mon| world.seat_of(*mon).is_some() && can_vote(*mon));
            *available == voters.collect() && available.len() <= monmap_size / 2
        }
        EndState::NoQuorum(_) => world.serving().is_none(),
        EndState::RepeatedElections { cause: Some(StormCause::Rivals { mons, .. }), .. } => {
            mons.iter().any(|a| mons.iter().any(|b| is_cut(a, b)))
        }
        EndState::RepeatedElections { winners, .. } => !winners.is_empty(),
        EndState::Undecided => true,
    }
}

pub(super) fn assert_well_formed(episode: &Episode<'_>, player: &Player) {
    assert!(episode.steps().count() <= 7);
    assert!(
        episode.all_steps.is_sorted_by_key(|step| step.event) && episode.steps().is_sorted_by_key(|step| step.moment)
    );
    for lang in Lang::ALL {
        let text = episode.text(player, *lang);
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
    let lines = [verdict.headline, verdict.line, verdict.since, phases.caption(player, Lang::En)];
    let bar = PhaseBar::new(player, phases);
    let segment = bar.segments[bar.current_index];
    assert!((segment.start..=segment.end).contains(&player.now()), "{bar:?} at {}", player.now());
    (lines.map(|line| line.text()).join(" / ") + " / " + &segment.kind.label(Lang::En)).replace(char::is_numeric, "")
}
