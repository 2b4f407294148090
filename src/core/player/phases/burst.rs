//! Tracks bursts and divides them into phases. A burst is a period in which election or update messages are in flight.

use super::{Phase, PhaseKind};
use crate::mon::{Kind, MonId, RankSet, Time};

/// One step of the simulation: its time, and the id of its first event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Step {
    pub first_event: u32,
    pub at: Time,
}

impl Step {
    /// Creates a phase of `kind` that starts at this step.
    pub const fn to_phase(self, kind: PhaseKind) -> Phase {
        let Self { first_event, at: start } = self;
        Phase { kind, start, end: None, first_event, round: 0, candidate: None, epoch: 0, timeout: None }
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
    /// The monitors that sent an ack, as bits indexed by `MonId` rather than by rank.
    voters: RankSet,
    first_ack: Option<Step>,
}

/// The election victory within a burst.
#[derive(Clone, Copy, Debug)]
pub(super) struct Victory {
    pub step: Step,
    pub winner: MonId,
    pub epoch: u32,
    /// The step in which the last victory message arrived.
    pub last_delivery_step: Option<Step>,
}

/// A period of continuous message traffic, with the step at which each stage of the election first occurred.
#[derive(Clone, Debug)]
pub(super) struct Burst {
    pub start: Step,
    first_probe: Option<Step>,
    first_proposal: Option<Step>,
    first_update: Option<Step>,
    candidacies: Vec<Candidacy>,
    pub victory: Option<Victory>,
    /// Whether the quorum has kept working throughout, with no monitor trying to join it.
    pub is_quorum_undisturbed: bool,
}

impl Burst {
    pub const fn new(start: Step) -> Self {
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
    pub fn record_message(&mut self, kind: Kind, step: Step) {
        let first_occurrence = match kind {
            Kind::Probe | Kind::ProbeReply | Kind::Sync => &mut self.first_probe,
            Kind::Propose | Kind::Nak => &mut self.first_proposal,
            Kind::Begin | Kind::Accept | Kind::Commit | Kind::Forward | Kind::Join => &mut self.first_update,
            _ => return,
        };
        first_occurrence.get_or_insert(step);
    }

    /// Records that `candidate` proposed itself or, if `voter` is given, that `voter` acked it.
    pub fn record_candidate(&mut self, candidate: MonId, rank: u8, epoch: u32, voter: Option<MonId>, step: Step) {
        let existing_index =
            self.candidacies.iter().rposition(|candidacy| (candidacy.candidate, candidacy.epoch) == (candidate, epoch));
        let index = existing_index.unwrap_or_else(|| {
            self.candidacies.push(Candidacy { candidate, rank, epoch, voters: RankSet::EMPTY, first_ack: None });
            self.candidacies.len() - 1
        });
        if let Some(voter) = voter {
            let candidacy = &mut self.candidacies[index];
            candidacy.voters.0 |= 1 << voter.0;
            candidacy.first_ack.get_or_insert(step);
        }
    }

    /// Returns the candidacy that the phases describe. Prefers the winner, if it received an ack in this burst.
    /// Otherwise prefers, in order: having any ack, a higher epoch, more acks, and a lower rank.
    fn leading_candidacy(&self) -> Option<&Candidacy> {
        self.candidacies.iter().max_by_key(|candidacy| {
            let is_acked = candidacy.first_ack.is_some();
            let is_winner = self.victory.is_some_and(|victory| victory.winner == candidacy.candidate);
            (
                is_acked && is_winner,
                is_acked,
                candidacy.epoch,
                candidacy.voters.0.count_ones(),
                std::cmp::Reverse(candidacy.rank),
            )
        })
    }

    /// Returns the burst's phases in order. A burst that only delivered messages left over from an earlier one has no
    /// phases.
    pub fn phases(&self) -> Vec<Phase> {
        // A repaired link releases old probes and proposals, which are not an election if the monitors ignore them.
        if self.is_quorum_undisturbed {
            return self.first_update.map(|step| step.to_phase(PhaseKind::Commit)).into_iter().collect();
        }
        let leading_candidacy = self.leading_candidacy();
        let vote_start = leading_candidacy.and_then(|candidacy| candidacy.first_ack);
        let propose_start = self.first_proposal.filter(|step| vote_start.is_none_or(|vote_start| *step < vote_start));
        let probe_start =
            self.first_probe.filter(|step| propose_start.or(vote_start).is_none_or(|next_start| *step < next_start));
        let election_start = probe_start.or(propose_start).or(vote_start).or(self.victory.map(|victory| victory.step));
        let commit_start = self.first_update.filter(|step| election_start.is_none_or(|next_start| *step < next_start));
        let make_candidate_phase = |step: Option<Step>, kind| {
            Some(Phase {
                candidate: leading_candidacy.map(|candidacy| candidacy.candidate),
                epoch: leading_candidacy.map_or(0, |candidacy| candidacy.epoch),
                ..step?.to_phase(kind)
            })
        };
        let make_winner_phase = |step: Option<Step>, kind| {
            let victory = self.victory?;
            Some(Phase { candidate: Some(victory.winner), epoch: victory.epoch, ..step?.to_phase(kind) })
        };
        let phases = [
            commit_start.map(|step| step.to_phase(PhaseKind::Commit)),
            probe_start.map(|step| step.to_phase(PhaseKind::Probe)),
            make_candidate_phase(propose_start, PhaseKind::Propose),
            make_candidate_phase(vote_start, PhaseKind::Vote),
            make_winner_phase(self.victory.map(|victory| victory.step), PhaseKind::Victory),
            make_winner_phase(self.victory.and_then(|victory| victory.last_delivery_step), PhaseKind::Recover),
        ];
        phases.into_iter().flatten().collect()
    }
}
