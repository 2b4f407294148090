//! Tracks bursts and divides them into phases. A burst is a period in which election or update messages are in flight.

use std::cmp::Reverse;

use super::{Phase, PhaseKind};
use crate::mon::{Kind, MonId, Time};
use crate::sim::MonSet;

/// One step of the simulation: its time, and the id of its first event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Step {
    pub(crate) first_event: u32,
    pub(crate) at: Time,
}

impl Step {
    pub(crate) const fn start_of(phase: &Phase) -> Self {
        Self { first_event: phase.first_event, at: phase.start }
    }

    /// Creates a phase of `kind` that starts at this step.
    pub(crate) const fn to_phase(self, kind: PhaseKind) -> Phase {
        let Self { first_event, at: start } = self;
        Phase { kind, start, end: None, first_event, round: 0, candidate: None, epoch: 0, timeout: None }
    }

    /// Returns whether this step precedes `other`, or there is no other step.
    fn comes_first(self, other: Option<Self>) -> bool {
        other.is_none_or(|other| self < other)
    }
}

/// Returns whether this kind of message indicates activity, such as an election or an update. Leases and pings do not,
/// because even an idle cluster sends them periodically.
pub(crate) const fn is_non_periodic(kind: Kind) -> bool {
    !matches!(kind, Kind::Lease | Kind::LeaseAck | Kind::Ping)
}

/// One monitor's candidacy in one epoch.
#[derive(Clone, Copy, Debug)]
struct Candidacy {
    candidate: MonId,
    rank: u8,
    epoch: u32,
    /// The monitors that sent an ack.
    voters: MonSet,
    first_ack: Option<Step>,
}

/// The election victory within a burst.
#[derive(Clone, Copy, Debug)]
pub(super) struct Victory {
    pub(crate) step: Step,
    pub(crate) winner: MonId,
    pub(crate) epoch: u32,
    /// The step in which the last victory message arrived.
    pub(crate) last_delivery_step: Option<Step>,
}

/// A period of continuous message traffic, with the step at which each stage of the election first occurred.
#[derive(Clone, Debug)]
pub(super) struct Burst {
    pub(crate) start: Step,
    first_probe: Option<Step>,
    first_proposal: Option<Step>,
    first_update: Option<Step>,
    candidacies: Vec<Candidacy>,
    pub(crate) victory: Option<Victory>,
    /// Whether the quorum has kept working throughout, with no monitor trying to join it.
    pub(crate) is_quorum_undisturbed: bool,
}

impl Burst {
    pub(crate) const fn new(start: Step) -> Self {
        Self {
            start,
            first_probe: None,
            first_proposal: None,
            first_update: None,
            candidacies: Vec::new(),
            victory: None,
            is_quorum_undisturbed: false,
        }
    }

    /// Records that a message of this kind is in flight.
    pub(crate) fn record_message(&mut self, kind: Kind, step: Step) {
        let first_occurrence = match kind {
            Kind::Probe | Kind::ProbeReply | Kind::Sync => &mut self.first_probe,
            Kind::Propose | Kind::Nak => &mut self.first_proposal,
            Kind::Begin | Kind::Accept | Kind::Commit | Kind::Forward | Kind::Join => &mut self.first_update,
            _ => return,
        };
        first_occurrence.get_or_insert(step);
    }

    /// Records that `candidate` proposed itself or, if `voter` is given, that `voter` acked it.
    pub(crate) fn record_candidate(
        &mut self,
        candidate: MonId,
        rank: u8,
        epoch: u32,
        voter: Option<MonId>,
        step: Step,
    ) {
        let is_same = |candidacy: &Candidacy| candidacy.candidate == candidate && candidacy.epoch == epoch;
        let index = match self.candidacies.iter().rposition(is_same) {
            Some(index) => index,
            None => {
                self.candidacies.push(Candidacy { candidate, rank, epoch, voters: MonSet::EMPTY, first_ack: None });
                self.candidacies.len() - 1
            }
        };

        if let Some(voter) = voter {
            let candidacy = &mut self.candidacies[index];
            candidacy.voters.insert(voter);
            candidacy.first_ack.get_or_insert(step);
        }
    }

    /// Returns the candidacy that the phases describe. Prefers the winner, if it received an ack in this burst.
    /// Otherwise prefers, in order: having any ack, a higher epoch, more acks, and a lower rank.
    fn leading_candidacy(&self) -> Option<&Candidacy> {
        self.candidacies.iter().max_by_key(|candidacy| {
            let is_acked = candidacy.first_ack.is_some();
            let is_winner = self.victory.is_some_and(|victory| victory.winner == candidacy.candidate);
            (is_acked && is_winner, is_acked, candidacy.epoch, candidacy.voters.len(), Reverse(candidacy.rank))
        })
    }

    /// Returns the burst's phases in order. A burst that only delivered messages left over from an earlier one has no
    /// phases.
    pub(crate) fn phases(&self) -> Vec<Phase> {
        // A repaired link releases old probes and proposals, which are not an election if the monitors ignore them.
        let mut phases = if self.is_quorum_undisturbed { Vec::new() } else { self.election_phases() };

        let election_start = phases.first().map(Step::start_of);
        if let Some(step) = self.first_update
            && step.comes_first(election_start)
        {
            phases.insert(0, step.to_phase(PhaseKind::Commit));
        }
        phases
    }

    /// Returns the phases from Probe to Recover. Omits Probe or Propose if the stage after it began no later.
    fn election_phases(&self) -> Vec<Phase> {
        let leading_candidacy = self.leading_candidacy();
        let vote_start = leading_candidacy.and_then(|candidacy| candidacy.first_ack);
        let propose_start = self.first_proposal.filter(|step| step.comes_first(vote_start));
        let probe_start = self.first_probe.filter(|step| step.comes_first(propose_start.or(vote_start)));

        let mut phases = Vec::new();
        if let Some(step) = probe_start {
            phases.push(step.to_phase(PhaseKind::Probe));
        }

        let candidate = leading_candidacy.map(|candidacy| candidacy.candidate);
        let epoch = leading_candidacy.map_or(0, |candidacy| candidacy.epoch);
        if let Some(step) = propose_start {
            phases.push(Phase { candidate, epoch, ..step.to_phase(PhaseKind::Propose) });
        }
        if let Some(step) = vote_start {
            phases.push(Phase { candidate, epoch, ..step.to_phase(PhaseKind::Vote) });
        }

        if let Some(Victory { step, winner, epoch, last_delivery_step }) = self.victory {
            let candidate = Some(winner);
            phases.push(Phase { candidate, epoch, ..step.to_phase(PhaseKind::Victory) });
            if let Some(step) = last_delivery_step {
                phases.push(Phase { candidate, epoch, ..step.to_phase(PhaseKind::Recover) });
            }
        }
        phases
    }
}
