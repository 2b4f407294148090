//! Derives possible steps from the events of a run and the branches that they took.

use std::cmp::Reverse;

use super::MonSet;
use super::step::{Contest, Decision, ProbeReason, ProposalReason, Step, StepKind};
use crate::mon::{Branch, Kind, MonId, Monitor, RankSet, Span, State, Strategy, Timer};
use crate::player::Player;
use crate::player::phases::reader::PhaseClassifier;
use crate::player::phases::{PhaseKind, followed_side};
use crate::sim::{Event, EventKind, World};

/// How far a clock jump must move a timeout for a step to mention the jump.
const MIN_NOTABLE_JUMP: Span = Span::from_secs(1);

#[derive(Clone, Debug)]
pub(super) struct Observer {
    pub classifier: PhaseClassifier,
    /// Every possible step, in order.
    pub steps: Vec<Step>,
    first_event: u32,
    /// The monitors that were candidates before the latest simulation step.
    candidates: MonSet,
    /// The actual lengths of the timers before the latest simulation step, for monitors whose clocks have jumped.
    moved_timers: Vec<(MonId, Timer, Span)>,
    /// The latest acks for each candidate.
    acks: Vec<Acks>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Acks {
    epoch: u32,
    voters: MonSet,
    blocked: MonSet,
}

impl Observer {
    /// Creates an observer that records steps from `first_event` on.
    pub fn new(world: &World, first_event: u32) -> Self {
        Self {
            classifier: PhaseClassifier::new(world, None),
            steps: Vec::new(),
            first_event,
            candidates: MonSet::EMPTY,
            moved_timers: Vec::new(),
            acks: vec![Acks::default(); world.monitors().len()],
        }
    }

    /// Advances `run` by one simulation step, and records what happened.
    pub fn step(&mut self, run: &mut Player) {
        let next_action = run.script().get(run.applied_action_count()).filter(|next| Some(next.at) == run.next_at());
        let is_redundant = next_action.is_some_and(|entry| run.world.is_redundant(&entry.action));
        let (old_leader, was_in_burst) = (run.world.leader(), self.classifier.is_in_burst());
        self.candidates = run.world.by_addr().filter(|mon| run.world.monitor(*mon).elector.electing_me()).collect();
        self.moved_timers.clear();
        for monitor in run.world.monitors().iter().filter(|monitor| run.world.process(monitor.id).jump.is_some()) {
            let length_of = |timer| Some((monitor.id, timer, monitor.armed(timer)?.length));
            self.moved_timers.extend(Timer::ALL.into_iter().filter_map(length_of));
        }
        run.step_without_history();
        let (world, events) = (&run.world, run.trace.events());
        self.classifier.process_step(events, world);
        let Some(trigger) = events.first().filter(|_| world.last_event() >= self.first_event) else { return };

        let first_new_index = self.steps.len();
        if trigger.kind == EventKind::User {
            let has_no_effect = is_redundant && events.len() == 1;
            let kind = if has_no_effect { StepKind::NoEffect(trigger.index) } else { StepKind::Undetected };
            self.steps.push(new_step(trigger, trigger.mon.unwrap_or_default(), kind));
        }
        for event in events {
            self.record_event(event, events, world);
        }
        let may_start_wait = was_in_burst || self.steps.len() > first_new_index;
        let state = match world.leader() {
            Some(leader) if old_leader != Some(leader) => Some((world.monitor(leader), StepKind::Recovering)),
            _ if may_start_wait && self.classifier.idle_kind() == Some(PhaseKind::Wait) => waiting_step(world),
            _ => None,
        };
        if let Some((monitor, kind)) = state {
            let event = self.steps[first_new_index..].last().map_or(trigger.id, |step| step.event);
            self.steps.push(Step { event, epoch: monitor.elector.epoch(), ..new_step(trigger, monitor.id, kind) });
        }
    }

    fn record_event(&mut self, event: &Event, events: &[Event], world: &World) {
        let Some(mon) = event.mon.filter(|_| event.kind.is_handled()) else { return };
        let effects = || events.iter().filter(|effect| effect.cause == Some(event.id));
        let sent = |kind| effects().find(|effect| effect.kind == EventKind::Send && effect.message == Some(kind));
        let monitor = world.monitor(mon);
        let mut steps = Vec::new();
        let has_aborted = effects().any(|effect| effect.kind == EventKind::Abort);
        if let Some(decision) = if has_aborted { Some(Decision::Abort) } else { decision(event) } {
            steps.push(new_step(event, mon, StepKind::Decided(decision)));
        } else if sent(Kind::Begin).is_some() {
            steps.push(new_step(event, mon, StepKind::Committing));
        }
        if event.state == State::Probing && sent(Kind::Probe).is_some() {
            let moved = self.moved_timers.iter().find(|(owner, timer, _)| (*owner, Some(*timer)) == (mon, event.timer));
            steps.push(new_step(event, mon, probe_step(event, monitor, moved.map(|(.., length)| *length))));
        }
        if let Some(proposal) = sent(Kind::Propose) {
            let kind = StepKind::Proposed(proposal_reason(event, self.candidates.contains(mon)));
            steps.push(Step { epoch: proposal.message_epoch, ..new_step(event, mon, kind) });
        }
        if let Some(&Event { peer: Some(candidate), message_epoch: epoch, .. }) = sent(Kind::Ack) {
            let acks = &mut self.acks[candidate.index()];
            if acks.epoch != epoch {
                *acks = Acks { epoch, ..Acks::default() };
            }
            acks.voters.insert(mon);
            let link = world.wire().link(mon, candidate);
            if link.cut_by.is_some() || link.loses(Kind::Ack) {
                acks.blocked.insert(mon);
            }
            let kind = StepKind::Acked {
                voters: acks.voters,
                blocked: acks.blocked,
                strategy: monitor.elector.modern().map_or(Strategy::Classic, |elector| elector.logic.strategy),
                is_ignored: world.process(candidate).up && !world.monitor(candidate).elector.participating(),
            };
            steps.push(Step { epoch, ..new_step(event, candidate, kind) });
        }
        if let Some(victory) = effects().find(|effect| effect.kind == EventKind::Victory) {
            steps.push(Step { epoch: victory.epoch, ..new_step(event, mon, victory_step(victory, monitor, world)) });
        }
        for step in steps {
            // The rounds on the smaller side of a partition would interleave with those that can succeed.
            let is_routine = !matches!(step.kind, StepKind::Decided(_) | StepKind::Won { .. });
            if is_routine && !matches!(event.kind, EventKind::Boot | EventKind::Command) && !is_on_main_side(world, mon)
            {
                continue;
            }
            let flights =
                world.wire().flying().filter(|flight| flight.sent_by > event.id && flight.message.from == mon);
            let first_arrival = flights.filter_map(|flight| flight.due).min().unwrap_or(event.at);
            self.steps.push(Step { moment: event.at + Span(first_arrival.since(event.at).0 * 2 / 3), ..step });
        }
    }
}

const fn new_step(event: &Event, mon: MonId, kind: StepKind) -> Step {
    let Event { id, at, peer, epoch, .. } = *event;
    Step { event: id, at, moment: at, mon, peer, epoch, kind, is_listed: false, has_caption: false }
}

/// Returns false only if another side of a partition has a majority.
fn is_on_main_side(world: &World, mon: MonId) -> bool {
    let side = followed_side(world, None);
    let running_count = side.iter().filter(|mon| world.is_running(**mon)).count();
    side.contains(&mon) || running_count < world.monitor(mon).monmap.majority()
}

fn decision(event: &Event) -> Option<Decision> {
    let changes_monmap = event.branches().any(|branch| branch == Branch::MonMonmap);
    event.branches().find_map(|branch| {
        Some(match branch {
            Branch::Reply7 | Branch::Reply8 => Decision::Synchronize,
            Branch::Reply10b => Decision::AskToJoin,
            Branch::HandleNak3 => Decision::ExitAfterNak,
            Branch::Boot5a | Branch::Preinit => Decision::ExitAfterRemoval,
            Branch::Probe1 => Decision::RejectOldPeer,
            Branch::ProbeFsid => Decision::IgnoreOtherCluster,
            Branch::AConn1 => Decision::IgnoreMarkedDown,
            Branch::AConn2 => Decision::IgnoreByScore,
            Branch::RequestWait if event.kind == EventKind::Command => Decision::QueueRequest,
            Branch::RequestJoin1 if event.kind == EventKind::Command => Decision::RejectRequest,
            Branch::RequestRemove1
            | Branch::RequestRules1
            | Branch::RequestLast
            | Branch::RequestStretch
            | Branch::RequestNoStretch
            | Branch::RequestUnknown
            | Branch::RequestNowhere
            | Branch::RequestDataSite => Decision::RejectRequest,
            Branch::CommitFinish1 if changes_monmap => Decision::CommitMonmap,
            Branch::CommitFinish1 => Decision::CommitUpdate,
            Branch::HandleLast7Previous => Decision::ProposeUncommitted,
            Branch::C5Degrade => Decision::MarkSiteDown,
            Branch::C5Recover => Decision::MarkSiteUp,
            _ => return None,
        })
    })
}

fn probe_step(event: &Event, monitor: &Monitor, actual_length: Option<Span>) -> StepKind {
    let options = &monitor.options;
    let timed_out = |timer, configured: Span| match actual_length.unwrap_or(configured) {
        length if length.0.abs_diff(configured.0) < MIN_NOTABLE_JUMP.0 => StepKind::TimedOut { timer, length },
        length => StepKind::TimedOutAfterJump { is_early: length < configured },
    };
    let reason = event.branches().find_map(|branch| match branch {
        Branch::MonMonmap | Branch::Dispatch6 | Branch::Reply2 => Some(ProbeReason::NewMonmap),
        Branch::Chunk5 => Some(ProbeReason::Synchronized),
        Branch::ProbeTimeout => Some(ProbeReason::Retry),
        _ => None,
    });
    match event.timer {
        Some(timer @ (Timer::LeaseTimeout | Timer::LeaseAck)) => {
            timed_out(timer, options.mon_lease.times_milli(options.mon_lease_ack_timeout_factor))
        }
        Some(timer @ (Timer::Collect | Timer::Accept)) => {
            timed_out(timer, options.mon_lease.times_milli(options.mon_accept_timeout_factor))
        }
        Some(Timer::Sync) => timed_out(Timer::Sync, options.mon_sync_timeout),
        _ if event.kind == EventKind::Boot => StepKind::Probed(ProbeReason::Started),
        _ => StepKind::Probed(reason.unwrap_or(ProbeReason::Unknown)),
    }
}

fn proposal_reason(event: &Event, was_candidate: bool) -> ProposalReason {
    let reason = event.branches().find_map(|branch| {
        Some(match branch {
            Branch::Exit1 => ProposalReason::Exit,
            Branch::Enter2 => ProposalReason::Enter,
            Branch::Reply11c => ProposalReason::FoundMajority,
            Branch::Reply10a => ProposalReason::FoundQuorum,
            Branch::Propose6b | Branch::AClassic1b => ProposalReason::LowerRank,
            Branch::ADisallow1b | Branch::AConn6b => ProposalReason::BetterCandidate,
            Branch::Propose5a | Branch::APrefix2a | Branch::AConn4a => ProposalReason::Outsider,
            Branch::Expire2a | Branch::AEnd2a if was_candidate => ProposalReason::NoMajority,
            Branch::Expire2a | Branch::AEnd2a => ProposalReason::NoVictory,
            Branch::Hvic4 | Branch::AClaim3 | Branch::AClaim4 => ProposalReason::UnexpectedVictory,
            _ => return None,
        })
    });
    reason.unwrap_or(ProposalReason::Unknown)
}

fn victory_step(victory: &Event, winner: &Monitor, world: &World) -> StepKind {
    let quorum = world.resolve_ranks(winner, victory.quorum);
    let is_rival = |other: &&Monitor| {
        other.id != winner.id && other.state == State::Leader && other.elector.epoch() == victory.epoch
    };
    let newest_epoch =
        quorum.iter().filter(|mon| *mon != winner.id).map(|mon| world.monitor(mon).elector.epoch()).max();
    let contest = match (newest_epoch, world.monitors().iter().find(is_rival)) {
        (Some(epoch), _) if epoch > victory.epoch => Contest::Outdated(epoch),
        (_, Some(rival)) => Contest::Rival(rival.id),
        _ => Contest::Uncontested,
    };
    StepKind::Won { quorum, monmap_size: winner.monmap.len(), contest }
}

/// Describes what the monitors are waiting for while no election messages are in flight.
fn waiting_step(world: &World) -> Option<(&Monitor, StepKind)> {
    let in_state = |state| {
        world.monitors().iter().filter(move |monitor| {
            monitor.state == state
                && monitor.elector.participating()
                && world.is_running(monitor.id)
                && is_on_main_side(world, monitor.id)
        })
    };
    let candidates = in_state(State::Electing).filter(|monitor| monitor.elector.electing_me());
    let strength =
        |monitor: &&Monitor| (monitor.elector.voters().len(), monitor.elector.epoch(), Reverse(monitor.rank));
    if let Some(candidate) = candidates.max_by_key(strength) {
        let (voters, needed) = (candidate.elector.voters(), candidate.monmap.majority());
        let missing = world.resolve_ranks(candidate, RankSet(candidate.monmap.others(None).0 & !voters.0));
        let kind = match voters.len() {
            votes if votes < needed => StepKind::TooFewVotes { votes, needed },
            votes => StepKind::AwaitingVotes { votes, missing, timeout: candidate.options.mon_election_timeout },
        };
        return Some((candidate, kind));
    }
    let voter = in_state(State::Electing).find_map(|monitor| {
        let candidate = world.owner(monitor.monmap.addr(monitor.elector.leader_acked()?)?)?;
        Some((monitor, StepKind::AwaitingVictory { candidate }))
    });
    voter.or_else(|| {
        let members = in_state(State::Probing).filter(|monitor| monitor.rank.is_some());
        let monitor = members.max_by_key(|monitor| monitor.outside_quorum.len())?;
        let (found, needed) = (monitor.outside_quorum.len(), monitor.monmap.majority());
        (found < needed).then_some((monitor, StepKind::FoundTooFew { found, needed }))
    })
}
